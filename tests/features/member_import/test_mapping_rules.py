"""Test mapping each column of a file to a field."""

from __future__ import annotations

import pytest

from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.mapping_overrides import resolve_field_key
from secretariat.features.members.fields.importable_fields import FIELDS
from secretariat.formats.table_reader import ParsedTable, read_table

pytestmark = pytest.mark.quick


def _parse_table(*lines: str, has_header: bool | None = None) -> ParsedTable:
    return read_table("\n".join(lines).encode(), has_header=has_header)


def _detect_keys(*lines: str) -> dict[str, str]:
    table = _parse_table(*lines)
    return dict(zip(table.headers, detect_column_mapping(table).keys, strict=True))


@pytest.mark.parametrize(
    ("header", "key"),
    [
        ("Raison sociale", "name"),
        ("RAISON SOCIALE", "name"),
        ("Société", "name"),
        ("CP", "postcode"),
        ("Code postal", "postcode"),
        ("code_postal", "postcode"),
        ("Commune", "city"),
        ("Ville", "city"),
        ("Courriel", "email"),
        ("Adresse e-mail", "email"),
        ("Mél", "email"),
        ("Tél.", "phone"),
        ("Portable", "mobile"),
        ("Effectif", "headcount"),
        ("Nb salariés", "headcount"),
        ("N° SIRET", "siret"),
        ("Code APE", "ape"),
        ("Date d'adhésion", "joined_on"),
        ("Catégorie", "category"),
        ("Collège", "college"),
        ("Site web", "website"),
        ("N° adhérent", "number"),
        ("Domaines de compétence", "domains"),
        ("Observations", "notes"),
        ("IBAN", "iban"),
        ("Nom du contact", "contact.1.last_name"),
        ("E-mail du contact", "contact.1.email"),
        ("Pays", "country"),
        ("Prénom du représentant", "contact.1.first_name"),
        ("Forme juridique", "legal_form"),
        ("Nb sal.", "headcount"),
        ("Nombre de salariés au 31/12", "headcount"),
        ("Resp.", "contact.1.name"),
        ("Gérante", "contact.1.name"),
        ("Mail resp.", "contact.1.email"),
        ("Raison soc.", "name"),
        ("Port.", "mobile"),
        ("Cotis.", "extra"),
        ("Adh.", "extra"),
        ("Date création", "extra"),
    ],
)
def test_usual_french_headers_are_known(header: str, key: str) -> None:
    cell = {"headcount": "12", "contact.1.email": "claire@example.org"}.get(key, "Texte")
    assert _detect_keys(f"Sigle;{header}", f"ABC;{cell}")[header] == key


def test_the_titles_of_our_exports_are_known() -> None:
    for field in FIELDS:
        assert resolve_field_key(field.label) == field.key, field.label
        assert resolve_field_key(field.title.format(number=field.number)) == field.key, field.title


def test_no_header_belongs_to_two_fields() -> None:
    keys_by_header: dict[str, str] = {}
    for field in FIELDS:
        for header in field.headers:
            name = header.replace(" ", "")
            assert keys_by_header.setdefault(name, field.key) == field.key, (
                f"{header}: {keys_by_header[name]} and {field.key}"
            )


def test_nom_is_the_organisation_alone_and_the_family_name_beside_a_first_name() -> None:
    assert _detect_keys("Nom;CP", "Les Roseaux;16000")["Nom"] == "name"
    assert _detect_keys("Nom;Prénom;CP", "Martin;Paul;16000")["Nom"] == "last_name"


@pytest.mark.parametrize(
    ("headers", "keys"),
    [
        ("Nom;CP;Ville;Nom;Prénom;Email", ("name", "postcode", "city", "last_name", "first_name", "email")),
        ("Nom;Prénom;CP;Nom", ("last_name", "first_name", "postcode", "name")),
        ("Société;Nom;CP;Nom;Prénom", ("name", "", "postcode", "last_name", "first_name")),
        ("Nom;Prénom;Nom", ("", "first_name", "last_name")),
        ("Nom;CP;Nom", ("name", "postcode", "")),
    ],
)
def test_of_two_columns_called_nom_the_one_beside_the_first_name_is_the_last_name(
    headers: str, keys: tuple[str, ...]
) -> None:
    assert detect_column_mapping(_parse_table(headers, ";".join(["Texte"] * len(keys)))).keys == keys


@pytest.mark.parametrize(
    ("header", "first", "second", "key"),
    [
        pytest.param("N°;Société", "12;Alpha", "7;Bêta", "number", id="unordered numbers"),
        pytest.param("Nº;Société", "A-012;Alpha", "A-013;Bêta", "number", id="numbers with a prefix"),
        pytest.param("N°;Société", "1;Alpha", "2;Bêta", "", id="line numbers"),
        pytest.param("N°;Société", "5;Alpha", "5;Bêta", "", id="repeated number"),
        pytest.param("N°;Rue;Société", "12;rue Haute;Alpha", "7;rue Basse;Bêta", "street", id="house numbers"),
    ],
)
def test_a_number_column_is_the_member_number_unless_it_counts_lines_or_houses(
    header: str, first: str, second: str, key: str
) -> None:
    assert detect_column_mapping(_parse_table(header, first, second)).keys[0] == key


def test_a_title_is_a_civility_or_a_function_according_to_what_it_holds() -> None:
    assert _detect_keys("Titre;Nom;Prénom", "Mme;Aubert;Claire")["Titre"] == "civility"
    assert _detect_keys("Titre;Nom;Prénom", "Gérante;Aubert;Claire")["Titre"] == "function"


def test_an_answer_by_yes_or_no_is_not_a_name() -> None:
    keys = _detect_keys("company;company_name;email", "yes;Acme;a@b.fr", "no;;c@d.fr")
    assert (keys["company"], keys["company_name"]) == ("", "name")


def test_the_size_class_of_sirene_is_not_a_headcount() -> None:
    assert (
        _detect_keys("siret;trancheEffectifsEtablissement", "12345678200010;12")["trancheEffectifsEtablissement"]
        == "extra"
    )


def test_a_file_without_headers_is_mapped_from_its_cells() -> None:
    table = _parse_table(
        "Martin;Paul;paul@martin.fr;16000;Angoulême;06 12 34 56 78",
        "Durand;Léa;lea@durand.fr;79000;Niort;06 12 34 56 79",
        has_header=False,
    )
    assert detect_column_mapping(table).keys == ("last_name", "first_name", "email", "postcode", "city", "phone")


@pytest.mark.parametrize("club", ["BILLARD DU LOIRET", "US SARAN"])
@pytest.mark.parametrize(
    "layout", ["{licence};{club};{first};{last};R2", "{club};{first};{licence};{last}", "{last};{first};{club}"]
)
def test_a_club_named_on_every_line_of_a_file_without_headers_is_nobodys_name(layout: str, club: str) -> None:
    people = (("013951 Z", "HELENE", "LEFEVRE"), ("152871 Y", "JEAN NOEL", "GARNIER"), ("113701 R", "LOIC", "MORVAN"))
    lines = (layout.format(licence=licence, club=club, first=first, last=last) for licence, first, last in people)
    keys = dict(zip(layout.split(";"), detect_column_mapping(_parse_table(*lines, has_header=False)).keys, strict=True))
    assert (keys["{first}"], keys["{last}"]) == ("first_name", "last_name")
    assert "name" not in keys.values()


def test_choosing_a_single_column_field_for_another_column_clears_the_first() -> None:
    mapping = MemberColumnMapping(keys=("siret", "", "street")).with_column(1, "siret")
    assert mapping.keys == ("", "siret", "street")
    assert mapping.with_column(0, "street").keys == ("street", "siret", "street")


def test_a_field_is_named_by_its_key_its_title_or_a_header() -> None:
    assert [resolve_field_key(name) for name in ("siret", "N° SIRET", "Code postal", "")] == [
        "siret",
        "siret",
        "postcode",
        "",
    ]


@pytest.mark.parametrize(("header", "key"), [("Nom & prénom", "listed_name"), ("Prénom et nom", "full_name")])
def test_a_column_with_both_names_is_mapped_in_the_order_of_its_header(header: str, key: str) -> None:
    """« Nom & prénom » is the title on the screens of Paheko."""
    assert _detect_keys(f"{header};Ville", "Aubert Claire;Cognac")[header] == key


def test_a_column_of_people_with_their_civility_is_no_column_of_organisations() -> None:
    assert _detect_keys("Adhérent;Ville", "Mme Claire AUBERT;Cognac", "M. Paul CARON;Niort")["Adhérent"] == "full_name"
    assert _detect_keys("Adhérent;Ville", "Atelier Aubert;Cognac", "M. Paul CARON;Niort")["Adhérent"] == "name"
