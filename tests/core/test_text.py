"""Test text normalisation, sort keys, avatar initials, elision and search keys."""

from __future__ import annotations

import unicodedata

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from secretariat.core import text_normalization as texts
from secretariat.core.i18n import _, get_language, set_language
from secretariat.core.name_initials import build_avatar_initials
from secretariat.core.text_normalization import (
    collapse_spaces,
    compute_name_keys,
    matches_search_key,
    name_key,
    normalize,
    parse_search_terms,
    search_key,
    sort_name,
    split_words,
)

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("text", "folded"),
    [
        ("Cœur", "coeur"),
        ("Strauß", "strauss"),
        ("  L’Haÿ   les\u00a0Roses ", "l'hay les roses"),
        ("ÆGIR", "aegir"),
        ("Łódź", "lodz"),
        ("Sørensen", "sorensen"),
        ("ÉVRY", "evry"),
        ("Pays\u2011Bas – Nord", "pays-bas - nord"),
        ("co\u00adopérative", "cooperative"),
    ],
)
def test_folding_forgets_case_accents_ligatures_and_kinds_of_spaces(text: str, folded: str) -> None:
    assert normalize(text) == folded


@given(st.text())
def test_folding_twice_changes_nothing(text: str) -> None:
    assert normalize(normalize(text)) == normalize(text)


@given(st.text(alphabet=st.characters(categories=["L", "N", "Z"])))
def test_composed_and_decomposed_letters_fold_alike(text: str) -> None:
    assert normalize(unicodedata.normalize("NFD", text)) == normalize(unicodedata.normalize("NFC", text))


@given(st.text(alphabet=st.characters(max_codepoint=127)))
def test_ascii_text_folds_alike_with_and_without_the_fast_path(text: str) -> None:
    assert normalize(text + " é") == normalize(f"{text} e")


@given(st.text(st.characters(max_codepoint=255)))
def test_french_letters_fold_alike_beside_any_others(text: str) -> None:
    assert normalize(f"{text} œ") == normalize(f"{normalize(text)} oe")


def test_words_leave_punctuation_out() -> None:
    assert split_words("L’Atelier (S.A.) n°3_bis") == ("l", "atelier", "s", "a", "n", "3", "bis")
    assert split_words(" — ") == ()


@given(
    st.lists(st.sampled_from(("SARL", "Les", "l’Été", "-", "S.A.", "s¨a", "a\u00a0b", "Cloud")) | st.text(max_size=3))
)
@example(["s¨a", "", "1"])
@example(["Les", "s¨a", "´"])
def test_sort_key_equals_the_normalised_name_without_its_legal_form(parts: list[str]) -> None:
    name = " ".join(parts)
    assert sort_name(name) == normalize(" ".join(texts.split_without_legal_form(name)))


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("SARL Dupont", "dupont"),
        ("Dupont SARL", "dupont"),
        ("Dupont (S.A.R.L.)", "dupont"),
        ("Dupont, SAS", "dupont"),
        ("Dupont – SCOP SARL", "dupont"),
        ("Association Les Amis du Lac", "les amis du lac"),
        ("L’Atelier", "l'atelier"),
        ("SAS", "sas"),
        ("Fondation Sainte-Marie", "fondation sainte-marie"),
        ("Œuvres & Cie", "oeuvres & cie"),
        ("", ""),
    ],
)
def test_names_sort_without_their_legal_form_but_with_their_article(name: str, key: str) -> None:
    assert sort_name(name) == key


@pytest.mark.parametrize(
    ("name", "letters"),
    [
        ("Jeanne Dupont", "JD"),
        ("Les Ateliers du Numérique", "AN"),
        ("SARL Numérix", "NU"),
        ("L’Été", "ÉT"),
        ("Émile Œil", "ÉŒ"),
        ("Anne de la Tour du Pin", "AT"),
        ("", "?"),
        ("—", "?"),
    ],
)
def test_avatar_shows_the_initials_of_the_significant_words(name: str, letters: str) -> None:
    assert build_avatar_initials(name) == letters


def test_collapsing_spaces_leaves_one_line_and_single_spaces() -> None:
    assert collapse_spaces(" a \n b\u202fc ") == "a b c"


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Écume", "Pouvoir d’Écume retiré"),
        ("Claire Aubert", "Pouvoir de Claire Aubert retiré"),
        ("Le Comptoir", "Pouvoir du Comptoir retiré"),
        ("L’Amie du numérique", "Pouvoir de l’Amie du numérique retiré"),
        ("Hélène Roy", "Pouvoir d’Hélène Roy retiré"),
        ("Horizon Systèmes", "Pouvoir d’Horizon Systèmes retiré"),
        ("Hassan Roy", "Pouvoir de Hassan Roy retiré"),
        ("Yves Roy", "Pouvoir d’Yves Roy retiré"),
        ("Yann Roy", "Pouvoir de Yann Roy retiré"),
        ("Œuvre {commune}", "Pouvoir d’Œuvre {commune} retiré"),
    ],
)
def test_french_sentences_elide_before_a_name(name: str, expected: str) -> None:
    before = get_language()
    set_language("fr")
    try:
        assert _("Proxy of {name} withdrawn", name=name) == expected
    finally:
        set_language(before)


@pytest.mark.parametrize(
    ("name", "typed"),
    [
        ("Fatou N’Diaye", "ndiaye"),
        ("Fatou NDIAYE", "n'diaye"),
        ("Yann Le Goff", "legoff"),
        ("Yann Legoff", "le goff"),
        ("Pierre De La Tour", "delatour"),
        ("Belle-Rive", "bellerive"),
        ("Bellerive", "belle-rive"),
        ("Belle Rive", "belle rive"),
        ("Sinéad O’Brien", "obrien"),
        ("Cœur de Ville", "coeur"),
        ("A.D.M.R.", "admr"),
    ],
)
def test_a_name_is_found_however_people_write_it(name: str, typed: str) -> None:
    assert matches_search_key(typed, search_key("0047", name, "Lyon"))


@pytest.mark.parametrize("typed", ["société moreau", "ste moreau", "Sté Moreau", "moreau freres"])
def test_societe_and_its_abbreviation_find_each_other(typed: str) -> None:
    assert matches_search_key(typed, search_key("ste MOREAU FRERES"))
    assert matches_search_key(typed, search_key("Société Moreau Frères"))


def test_no_word_is_found_across_two_fields() -> None:
    assert not matches_search_key("dupontlyon", search_key("Dupont", "Lyon"))


def test_digits_typed_in_groups_are_one_search_term() -> None:
    assert parse_search_terms("05 36 49 50 44") == parse_search_terms("05.36.49.50.44") == ("0536495044",)
    assert parse_search_terms("dupont 16000") == ("dupont", "16000")


@given(st.text(max_size=30))
def test_name_key_is_idempotent(text: str) -> None:
    assert name_key(name_key(text)) == name_key(text)


def test_searching_for_et_finds_an_ampersand() -> None:
    assert matches_search_key("aubier et fils", search_key("Aubier & Fils"))


@given(st.lists(st.text() | st.text(" \0\u00a0’é-.aA¨")))
def test_bulk_name_keys_equal_the_keys_of_each_name(names: list[str]) -> None:
    assert list(compute_name_keys(names)) == [(normalize(name), name_key(name)) for name in names]
