"""Test how a query is parsed, and how the matching text is excerpted and highlighted."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.i18n import set_language
from secretariat.core.search_excerpts import build_excerpt, highlight_matches, iter_plain_paragraphs, split_sentences
from secretariat.core.search_query import parse_search_query
from secretariat.core.search_words import generate_typos, generate_word_forms, tokenize

pytestmark = pytest.mark.quick


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def list_highlights(text: str, typed: str) -> list[str]:
    return [text[start:end] for start, end in highlight_matches(text, parse_search_query(typed)).marks]


def test_digits_written_in_groups_make_one_token() -> None:
    text = "L’Œuvre doit 4\u202f200,00\u00a0€ et 12,50 € : 06 39 98 12 01 ou +33 5 36 49 77 10, en 2027 12 fois"
    assert " ".join(tokenize(text)) == "l oeuvre doit 4200 et 12c50 0639981201 ou 0536497710 en 2027 12 fois"


@pytest.mark.parametrize(
    "family", ["relance relancer relances relancees", "local locaux", "vote voter votants", "payer paie payait"]
)
def test_the_forms_of_a_word_cover_its_family(family: str) -> None:
    assert all(set(family.split()) <= generate_word_forms(word) for word in family.split())


def test_the_forms_of_a_word_leave_out_an_unrelated_word_that_starts_alike() -> None:
    assert "votre" not in generate_word_forms("vote")


@pytest.mark.parametrize("typed", ["tramontagne", "tramontne", "tramontame", "tramnotane"])
def test_a_typo_differs_by_one_letter(typed: str) -> None:
    assert "tramontane" in generate_typos(typed)
    assert "tramontane" not in generate_typos(f"x{typed}")


@pytest.mark.parametrize("typed", ["06 39 98", "06.39.98", "+33 6 39 98", "+33 (0)6 39 98", "0033 6 39 98"])
def test_a_number_is_the_same_however_it_is_dialled(typed: str) -> None:
    assert parse_search_query(typed).phone_digits == "063998"
    assert list_highlights("Rappeler au 06 39 98 12 01", typed) == ["06 39 98"]


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("13/4", ("j0413",)),
        ("13/04/27", ("j0413", "2027")),
        ("1er juin", ("j0601",)),
        ("29 févr.", ("j0229",)),
        ("13 avril 1998", ("j0413", "1998")),
        ("31/4", ()),
        ("12 voix", ()),
    ],
)
def test_only_an_existing_day_is_parsed_as_a_date(typed: str, day: tuple[str, ...]) -> None:
    assert parse_search_query(typed).day == day


def test_the_words_are_marked_as_they_are_written_and_so_are_their_synonyms() -> None:
    assert list_highlights("Les RELANCES de l’été, un rappel", "relancer ete") == ["RELANCES", "été", "rappel"]


def test_a_long_sentence_is_shown_from_a_little_before_the_word() -> None:
    line = build_excerpt(
        "Après un très long échange " * 5 + "une seconde relance partira.", parse_search_query("relance")
    )
    assert line.text.startswith("… ")
    assert [line.text[start:end] for start, end in line.marks] == ["relance"]
    assert line.marks[0][0] < 45


def test_an_abbreviation_or_an_item_number_does_not_end_a_sentence() -> None:
    assert split_sentences("2. Budget\nM. Hamon parle (art. 14). Il propose.") == [
        "2. Budget",
        "M. Hamon parle (art. 14).",
        "Il propose.",
    ]


def test_minutes_are_indexed_without_markdown_and_times() -> None:
    body = "Ouverture.\n\n[12 h 04]\n\n## 2. Budget\n\n- **Pour** : 3 \\* 2\n\n| a | b |\n|---|---|\n| c | d |"
    assert list(iter_plain_paragraphs(body)) == [
        ("", "Ouverture."),
        ("2. Budget", "2. Budget"),
        ("2. Budget", "Pour : 3 * 2"),
        ("2. Budget", "a · b\n\nc · d"),
    ]


@given(st.text(), st.text('ab é1 20+,."/'))
def test_highlights_are_in_order_and_within_the_excerpt(text: str, typed: str) -> None:
    excerpt = build_excerpt(f"{text} {typed}", parse_search_query(typed))
    bounds = [bound for mark in excerpt.marks for bound in mark]
    assert bounds == sorted(bounds)
    assert all(0 <= bound <= len(excerpt.text) for bound in bounds)


def test_a_number_that_starts_with_two_zeros_is_also_sought_as_typed() -> None:
    assert parse_search_query("00123456").terms[0].synonyms == (("00123456",),)
