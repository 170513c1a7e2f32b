"""Test importing lists from unknown programs: whom a cell describes, addresses, and lines that are no member."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.errors import NotMemberListError
from secretariat.features.member_import.rows import ImportReport, LineStatus, MemberImportAction
from secretariat.features.members.commands import EditMember, SaveCategory
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import PartyKind, State
from tests.helpers import member_imports
from tests.helpers.services.import_files import counts, create_association, csv_file, names

pytestmark = pytest.mark.release  # imports of whole files


def _import_rows(app: Application, folder: Path, *rows: tuple[str, ...], name: str = "liste.csv") -> ImportReport:
    return member_imports.import_file(create_association(app), csv_file(folder / name, rows))


def _load_member(app: Application, name: str) -> MemberDetail:
    return app.members.member(next(row.id for row in app.overview.rows() if row.name == name))


@pytest.mark.parametrize("header", ["Billet", "N° de billet", "Type de billet", "Ticket number", "Attendee status"])
def test_a_list_with_a_ticket_column_is_refused(app: Application, tmp_path: Path, header: str) -> None:
    with pytest.raises(NotMemberListError, match=header):
        _import_rows(app, tmp_path, ("Nom", "Prénom", header), ("Petit", "Léa", "77"))


def test_a_list_with_a_column_of_raffle_tickets_is_accepted(app: Application, tmp_path: Path) -> None:
    file = csv_file(tmp_path / "a.csv", (("Nom", "Prénom", "Billets de tombola"), ("Petit", "Léa", "5")))
    assert member_imports.import_file(create_association(app), file, {"Billets de tombola": "skip"}).new == 1


def test_an_ape_code_and_a_state_are_read_despite_surrounding_words(app: Application, tmp_path: Path) -> None:
    _import_rows(
        app,
        tmp_path,
        ("Raison sociale", "Statut", "Code APE"),
        ("Alpha", "Membre actif", "70.10Z – Activités des sièges sociaux"),
        ("Beta", "Membre radié", ""),
    )
    assert _load_member(app, "Alpha").ape == "7010Z"
    assert {row.name: row.state for row in app.overview.rows()} == {"Alpha": State.ACTIVE, "Beta": State.STRUCK_OFF}


def test_a_status_column_that_lists_kinds_of_member_is_the_category(app: Application, tmp_path: Path) -> None:
    rows = (("Alpha", "Membre actif"), ("Beta", "Membre actif"), ("Gamma", "Membre bienfaiteur"))
    _import_rows(app, tmp_path, ("Raison sociale", "Statut"), *rows)
    assert {row.name: row.category for row in app.overview.rows()} == dict(rows)


def test_a_file_without_any_contact_details_gives_a_note(app: Application, tmp_path: Path) -> None:
    report = _import_rows(app, tmp_path, ("2", "bleu"), ("3", "rouge"), ("5", "vert"), ("8", "jaune"))
    assert "vos adhérents" in " ".join(report.notes)

    report = member_imports.import_file(
        app, csv_file(tmp_path / "b.csv", (("2", "Ana", "a@b.fr"), ("3", "Léo", "l@b.fr")))
    )
    assert "vos adhérents" not in " ".join(report.notes)


def test_a_name_similar_to_a_member_who_is_also_in_the_list_is_doubtful(app: Application, tmp_path: Path) -> None:
    headers = ("Nom", "CP", "Ville")
    existing_row = ("Menuiserie Béranger", "16000", "Angoulême")
    _import_rows(app, tmp_path, headers, existing_row)
    rows = (headers, existing_row, ("Menuiserie Beranjer", "16000", "Angoulême"))
    report = member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows), dry_run=True)
    assert counts(report) == {"unchanged": 1, "doubtful": 1}


def test_a_category_that_only_the_list_knows_is_announced(app: Application, tmp_path: Path) -> None:
    create_association(app).members.save_category(SaveCategory(name="Membre d’honneur", is_honorary=True))
    rows = (("Raison sociale", "Catégorie"), ("Alpha", "Membres d'honneur"), ("Beta", "Associés"))
    (note,) = member_imports.import_file(app, csv_file(tmp_path / "a.csv", rows), dry_run=True).notes
    assert "« Associés »" in note
    assert "honneur" not in note


def test_a_phone_without_a_country_code_is_read_in_the_members_country_if_valid_there(
    app: Application, tmp_path: Path
) -> None:
    rows = (("Berliner GmbH", "Allemagne", "030 1234567"), ("Jean", "Allemagne", "06 12 34 56 78"))
    _import_rows(app, tmp_path, ("Nom", "Pays", "Téléphone"), *rows)
    assert _load_member(app, "Berliner GmbH").phone == "+49301234567"
    assert _load_member(app, "Jean").phone == "+33612345678"


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("12 rue Haute, 16100 Cognac, France", ("12 rue Haute", "16100", "Cognac")),
        ("12 rue Haute  Cognac    16100  FR", ("12 rue Haute", "16100", "Cognac")),
        ("12 rue Haute, La Rochelle, 17000, France", ("12 rue Haute", "17000", "La Rochelle")),
        ("Résidence 12345", ("Résidence 12345", "", "")),
    ],
)
def test_an_address_in_one_cell_is_split_whatever_its_order(
    app: Application, tmp_path: Path, address: str, expected: tuple[str, str, str]
) -> None:
    _import_rows(app, tmp_path, ("Nom", "Adresse"), ("Alpha SARL", address))
    alpha = _load_member(app, "Alpha SARL")
    assert (alpha.street, alpha.postcode, alpha.city) == expected


def test_a_swiss_postcode_gets_no_zero(app: Application, tmp_path: Path) -> None:
    rows = (("Aubert", "Claire", "1205", "Genève", "+41 22 345 67 10"), ("Caron", "Bruno", "1000", "Bourg", ""))
    _import_rows(app, tmp_path, ("Nom", "Prénom", "CP", "Ville", "Tél."), *rows)
    claire = _load_member(app, "Claire Aubert")
    assert (claire.postcode, claire.country, claire.departement) == ("1205", "CH", "")
    assert _load_member(app, "Bruno Caron").postcode == "01000"


def test_a_persons_contact_columns_are_kept_as_custom_fields(app: Application, tmp_path: Path) -> None:
    _import_rows(
        app,
        tmp_path,
        ("Nom", "Prénom", "Date de naissance", "Nom du contact 1", "Email du contact 1"),
        ("Petit", "Léa", "05/06/2015", "Jeanne Petit", "jeanne@example.org"),
    )
    lea = _load_member(app, "Léa Petit")
    assert (lea.kind, lea.born_on) == (PartyKind.PERSON, date(2015, 6, 5))
    assert lea.extra == {"Nom du contact 1": "Jeanne Petit", "Email du contact 1": "jeanne@example.org"}
    assert lea.email == ""


def test_an_organisation_repeated_on_every_line_is_a_custom_field_and_not_the_member(
    app: Application, tmp_path: Path
) -> None:
    people = [("Association des Rives", f"Nom{index}", "Claire") for index in range(12)]
    _import_rows(app, tmp_path, ("Nom structure", "Nom", "Prénom"), *people)
    assert len(names(app)) == 12
    assert _load_member(app, "Claire Nom3").extra == {"Nom structure": "Association des Rives"}


def test_a_manual_edit_is_kept_against_a_list_unless_the_line_is_merged(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "Ville", "Téléphone", "E-mail", "Contact", "Mail du contact")
    old = ("Alpha", "Cognac", "0545123401", "alpha@example.org", "Claire Aubert", "claire@example.org")
    _import_rows(app, tmp_path, headers, old)
    alpha = _load_member(app, "Alpha")
    app.members.edit_member(EditMember(party_id=alpha.id, version=None, city="Jarnac", phone="0545123499"))

    rows = (headers, old, ("Beta", "Niort", "", "", "", ""))
    report = member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows))
    assert counts(report) == {"unchanged": 1, "new": 1}
    assert any("Jarnac" in warning and "Cognac" in warning for warning in report.lines[0].warnings)

    rows = (headers, ("Alpha", "Saintes", *old[2:]))
    source = app.imports.read_source(csv_file(tmp_path / "c.csv", rows))
    (line,) = member_imports.preview(app, source).lines
    assert line.status == LineStatus.UNCHANGED
    assert line.is_held, "even a new value waits for the user's choice"

    command = ImportMembers(source=source, mapping=source.mapping, choices={2: MemberImportAction.MERGE})
    assert counts(member_imports.run(app, command)) == {"changed": 1}
    alpha = _load_member(app, "Alpha")
    assert (alpha.city, alpha.phone) == ("Saintes", "+33545123499")


@pytest.mark.parametrize("header", ["Nom", "Raison sociale"])
def test_titles_and_remarks_between_and_below_the_lines_are_no_members(
    app: Application, tmp_path: Path, header: str
) -> None:
    second_header = "Prénom" if header == "Nom" else "Ville"
    rows = (
        ("BUREAU", "", ""),
        ("Aubert", "Claire", "c@example.org"),
        ("Caron", "Bruno", "b@example.org"),
        ("AUTRES MEMBRES", "", ""),
        ("Delmas", "Anne", "a@example.org"),
        ("TOTAL : 3 adhérents", "", ""),
        ("Les chèques sont chez la trésorière", "", ""),
    )

    assert counts(_import_rows(app, tmp_path, (header, second_header, "E-mail"), *rows)) == {"new": 3, "refused": 4}


def test_merging_a_line_with_a_similar_name_keeps_the_stored_name(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "CP", "Ville", "Téléphone")
    _import_rows(app, tmp_path, headers, ("Ancre Réseaux", "79300", "Bressuire", ""))
    source = app.imports.read_source(
        csv_file(tmp_path / "b.csv", (headers, ("Ancre Réseauxe", "79300", "Bressuire", "0549123456")))
    )
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping, choices={2: MemberImportAction.MERGE}))
    assert _load_member(app, "Ancre Réseaux").phone == "+33549123456"


def test_companies_with_a_description_a_date_and_an_amount_are_members(app: Application, tmp_path: Path) -> None:
    headers = ("Entreprise", "Description", "Date de création", "Montant versé", "Ville")
    assert _import_rows(app, tmp_path, headers, ("Fibralis", "Réseaux", "15/01/2019", "300", "Roanne")).new == 1


def test_list_that_looks_like_tickets_can_be_imported_anyway(app: Application, tmp_path: Path) -> None:
    file = csv_file(tmp_path / "a.csv", (("Nom", "Prénom", "Billet"), ("Petit", "Léa", "77")))
    assert member_imports.import_file(create_association(app), file, {"Billet": "skip"}, anyway=True).new == 1
