"""Test that a column is mapped to the member only if it describes the member, and phones by their label."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.core.member_kind import MemberKind
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.row_parser import MemberRowParser
from secretariat.formats.table_reader import read_table

pytestmark = pytest.mark.quick


def _detect(*lines: str, kind: MemberKind = MemberKind.BOTH) -> MemberColumnMapping:
    return detect_column_mapping(read_table("\n".join(lines).encode()), member_kind=kind)


def _parse(*lines: str) -> list[MemberImportDraft]:
    table = read_table("\n".join(lines).encode())
    parser = MemberRowParser(
        table, detect_column_mapping(table), today=date(2026, 11, 24), territory=Territory.METROPOLE
    )
    return list(parser.iter_drafts())


@pytest.mark.parametrize("kind", MemberKind)
@pytest.mark.parametrize("whose", ["Contact confiance - {}", "Binôme - {}", "{} du covoitureur", "{} (nourrice)"])
def test_columns_that_share_an_unknown_word_are_somebody_elses(whose: str, kind: MemberKind) -> None:
    headers = f"Nom;Prénom;Téléphone;{whose.format('Nom')};{whose.format('Téléphone')}"
    mapping = _detect(headers, "Aubert;Alice;0612340101;Giraud;0698760101", kind=kind)
    assert mapping.keys == ("last_name", "first_name", "phone", "extra", "extra")
    assert not mapping.roles


@pytest.mark.parametrize("header", ["E-mail du conseiller principal", "Mail suivi", "E-mail"])
def test_an_email_repeated_on_every_line_is_not_the_members(header: str) -> None:
    lines = [f"Atelier {letter};conseil@example.org" for letter in "ABCDEFGH"]
    assert _detect(f"Raison sociale;{header}", *lines).keys == ("name", "extra")


@pytest.mark.parametrize("pattern", ["Membre - {}", "Fiche : {}", "{} (Facturation)", "Adresse - {}"])
def test_affix_of_neighbouring_columns_does_not_change_their_fields(pattern: str) -> None:
    headers = ";".join(map(pattern.format, ("Rue", "Code postal", "Ville", "Pays")))
    lines = ("Aubert;Alice;12 rue Haute;79000;Niort;France", "Caron;Paul;3 rue Basse;79510;Coulon;France")
    assert _detect(f"Nom;Prénom;{headers}", *lines).keys[2:] == ("street", "postcode", "city", "country")


def test_five_digits_between_a_street_and_a_town_are_a_postcode_to_check() -> None:
    mapping = _detect("Société;Rue;Zone;Ville", "Tannerie;12 rue Haute;79021;Niort Cedex")
    assert mapping.keys[2] == "postcode"
    assert mapping.unsure == {2}


def test_guardian_is_found_in_a_club() -> None:
    headers = "Nom de l'enfant;Prénom de l'enfant;Nom et prénom du responsable légal;Téléphone du responsable légal"
    mapping = _detect(headers, "Aubert;Léo;Aubert Claire;0612345601", kind=MemberKind.PERSONS)
    assert mapping.keys[:2] == ("last_name", "first_name")
    assert mapping.roles == {2: ColumnRole.GUARDIAN, 3: ColumnRole.GUARDIAN_PHONE}


def test_label_decides_which_number_is_the_mobile_else_its_first_digits() -> None:
    drafts = _parse(
        "First Name;Last Name;Phone 1 - Label;Phone 1 - Value;Phone 2 - Label;Phone 2 - Value",
        "Claire;Aubert;Mobile;0612345601;Work;0545123401",
        "Paul;Caron;Work;0612345602;Mobile;0612345612",
        "Eve;Roux;;0612345603;;0545123403",
        "Marc;Blanc;Work Fax;0545123404;Mobile;0612345604",
    )
    assert [(draft.values.get("phone"), draft.values.get("mobile")) for draft in drafts] == [
        ("+33545123401", "+33612345601"),
        ("+33612345602", "+33612345612"),
        ("+33545123403", "+33612345603"),
        (None, "+33612345604"),
    ]


def test_english_columns_of_a_person_do_not_go_to_the_notes() -> None:
    (draft,) = _parse(
        "First Name;Last Name;Job Title;Mobile Phone;addressLocality;E-mail;E-mail 2",
        "Claire;Aubert;Libraire;0612345601;Niort;c@example.org;claire@example.net",
    )
    assert [draft.values[key] for key in ("profession", "mobile", "city")] == ["Libraire", "+33612345601", "Niort"]
    assert list(draft.values["extra"].values()) == ["claire@example.net"]
    assert "notes" not in draft.values


@pytest.mark.parametrize("header", ["Nom du Garage / Raison Sociale", "Nom du garage", "Nom de la brasserie"])
def test_a_name_column_beside_a_managers_name_is_the_organisation(header: str) -> None:
    mapping = _detect(
        f"{header};Nom du Dirigeant;Prénom du Dirigeant;Dirigeant Complet;Email de Contact;Site Web / Formulaire",
        "Néotech;MARTIN;Camille;Camille Martin;contact@neotech.example;www.neotech.example",
        "Le Relais;CARON;Paul;Paul Caron;contact@relais.example;www.relais.example",
    )
    assert mapping.keys == ("name", "contact.1.last_name", "contact.1.first_name", "extra", "email", "website")


def test_organisation_takes_its_own_number_and_the_house_number_comes_first() -> None:
    (draft, _other) = _parse(
        "Organisation - Nom;Organisation - ID;Personne - Nom;Personne - ID;"
        "Organisation - Nom de rue/route;Organisation - Numéro de maison",
        "Néotech;4581;Camille Martin;101;rue des Lilas;3",
        "Le Relais;4582;Paul Caron;238;avenue de Paris;4",
    )
    assert (draft.name, draft.values["number"], draft.values["street"]) == ("Néotech", "4581", "3 rue des Lilas")


@pytest.mark.parametrize(("last", "key"), [("Blanc;Marc", "extra"), ("Aubert;Alice", "number")])
def test_number_that_different_people_share_is_no_member_number(last: str, key: str) -> None:
    lines = ("Aubert;Alice;7", "Caron;Paul;4", "Roux;Eve;10", "Roy;Luc;9", f"{last};7")
    assert _detect("Nom;Prénom;N°", *lines).keys[2] == key


def test_guardians_address_is_not_a_second_one_of_the_member() -> None:
    headers = "Nom;Prénom;E-mail;Mail du responsable légal à contacter (si différent du mail principal)"
    mapping = _detect(headers, "Aubert;Léo;leo@example.org;claire@example.org", kind=MemberKind.PERSONS)
    assert mapping.keys[2:] == ("email", "extra")
    assert mapping.roles == {3: ColumnRole.GUARDIAN_EMAIL}


def test_contact_of_a_child_is_the_guardian() -> None:
    headers = "Nom;Prénom;Date de naissance;Nom du contact 1;Tél. du contact 1"
    mapping = _detect(headers, "Aubert;Léo;10/01/2018;AUBERT Claire;0612345601", kind=MemberKind.PERSONS)
    assert mapping.roles == {3: ColumnRole.GUARDIAN, 4: ColumnRole.GUARDIAN_PHONE}


def test_the_town_of_an_agency_is_not_the_members_town() -> None:
    assert _detect("Nom;Prénom;Ville de l'agence", "Aubert;Alice;Niort", "Caron;Paul;Coulon").keys[2] == "extra"


@pytest.mark.parametrize(
    ("header", "first", "second", "key"),
    [
        ("Etat de dossier", "Dossier finalisé", "Dossier annulé", "state"),
        ("Statut fédéral", "Qualifié", "Refusé", "state"),
        ("Statut du paiement", "Payé", "Refusé", "extra"),
        ("Individu.AutoriseMailInfoMouvement", "Oui", "Non", "accepts_newsletter"),
        ("Accepte la convocation par e-mail", "Oui", "Non", "extra"),
    ],
)
def test_state_and_newsletter_columns_are_recognised_under_other_headers(
    header: str, first: str, second: str, key: str
) -> None:
    assert _detect(f"Nom;Prénom;{header}", f"Aubert;Alice;{first}", f"Caron;Paul;{second}").keys[2] == key


@pytest.mark.parametrize("kind", [MemberKind.PERSONS, MemberKind.BOTH])
@pytest.mark.parametrize("header", ["Parent", "Parents", "Parent 1"])
def test_parent_of_a_person_is_the_guardian(header: str, kind: MemberKind) -> None:
    assert _detect(f"Nom;Prénom;{header}", "Roux;Léa;Isabelle Roux", kind=kind).roles == {2: ColumnRole.GUARDIAN}


def test_parent_of_a_company_is_its_group() -> None:
    assert _detect("Société;Parent", "Néotech;Pierre Fabre", "Le Relais;Yves Rocher").keys == ("name", "parent")


@pytest.mark.parametrize("header", ["Club", "Association", "Nom du club"])
def test_club_with_its_number_and_a_correspondent_is_the_member(header: str) -> None:
    mapping = _detect(
        f"Numéro;{header};Email officiel club;Nom;Prénom;Email principal correspondant",
        "512341;Étoile des Marais;512341@example.org;ROUSSEL;Hélène;helene@example.org",
        "512342;Football Club Bressan;512342@example.org;BENALI;Karim;karim@example.org",
    )
    assert mapping.keys == ("number", "name", "email", "last_name", "first_name", "contact.1.email")


def test_club_of_players_is_not_the_member() -> None:
    assert "name" not in _detect("Licence;Club;Nom;Prénom", "5123;ES Marais;Roux;Anne", "5124;FC Bresse;Roy;Luc").keys
    lines = [f"Roux;{name};01/02/2016;Groupe de Niort" for name in ("Léa", "Tom", "Zoé")]
    assert "name" not in _detect("Nom;Prénom;Date de naissance;Structure.Nom", *lines).keys


def test_date_of_eight_digits_may_start_with_the_year() -> None:
    drafts = _parse("Nom;Prénom;Date de naissance", "Roux;Léa;19600102", "Roy;Luc;20101112", "Guy;Eva;19101960")
    assert [draft.values["born_on"] for draft in drafts] == [date(1960, 1, 2), date(2010, 11, 12), date(1960, 10, 19)]
