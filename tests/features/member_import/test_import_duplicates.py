"""Test which lines are the same member, which are doubtful, and which only look alike."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.rows import ImportReport, LineStatus, MemberImportAction
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rules.members import ContactRoleKind
from tests.helpers import member_imports
from tests.helpers.services.import_files import Rows, counts, create_association, csv_file, names
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.release  # imports of whole files


def _import(app: Application, path: Path, rows: Rows) -> ImportReport:
    return member_imports.import_file(app, csv_file(path, rows))


def test_people_called_martin_with_different_first_names_or_towns_stay_separate(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Nom", "Prénom", "CP", "Ville", "Courriel"),
        ("Martin", "Paul", "16000", "Angoulême", "paul@martin.fr"),
        ("Martin", "Claire", "16000", "Angoulême", "claire@martin.fr"),
        ("Martin", "Paul", "79000", "Niort", "p.martin@exemple.fr"),
    )
    assert counts(_import(create_association(app), tmp_path / "a.csv", rows)) == {"new": 3}
    assert counts(_import(app, tmp_path / "b.csv", rows)) == {"unchanged": 3}


def test_companies_called_martin_in_different_towns_stay_separate(app: Application, tmp_path: Path) -> None:
    rows = (("Société", "CP", "Ville"), ("Martin", "16000", "Angoulême"), ("Martin", "79000", "Niort"))
    assert _import(create_association(app), tmp_path / "a.csv", rows).to_create == 2
    assert counts(_import(app, tmp_path / "b.csv", rows)) == {"unchanged": 2}


def test_namesakes_with_different_emails_are_doubtful_but_created(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Nom", "Prénom", "CP", "Courriel"),
        ("Martin", "Paul", "16000", "pere@martin.fr"),
        ("Martin", "Paul", "16000", "fils@martin.fr"),
    )
    report = _import(create_association(app), tmp_path / "a.csv", rows)
    assert counts(report) == {"new": 1, "doubtful": 1}
    assert report.to_create == 2

    again = _import(app, tmp_path / "b.csv", rows)
    assert (again.to_create, again.to_change) == (0, 0)


@pytest.mark.parametrize(
    ("headers", "father", "son"),
    [
        pytest.param(
            ("Courriel", "Né le"),
            ("pere@martin.fr", "01/02/1950"),
            ("fils@martin.fr", "03/04/1980"),
            id="other email and birth date",
        ),
        pytest.param(("Né le",), ("01/02/1950",), ("03/04/1980",), id="other birth date"),
        pytest.param(("Courriel",), ("pere@martin.fr",), ("fils@martin.fr",), id="other email"),
        pytest.param(("N° adhérent",), ("12",), ("13",), id="other number"),
    ],
)
def test_a_namesake_of_the_same_place_is_not_taken_for_the_member(
    app: Application, tmp_path: Path, headers: tuple[str, ...], father: tuple[str, ...], son: tuple[str, ...]
) -> None:
    headers = ("Prénom", "Nom", "CP", "Ville", *headers)
    father_row, son_row = [("Jean", "Martin", "16000", "Angoulême", *cells) for cells in (father, son)]
    _import(create_association(app), tmp_path / "a.csv", (headers, father_row))

    assert counts(_import(app, tmp_path / "b.csv", (headers, son_row))) == {"doubtful": 1}
    assert names(app) == ["Jean Martin", "Jean Martin"]
    assert counts(_import(app, tmp_path / "c.csv", (headers, father_row, son_row))) == {"unchanged": 2}


@pytest.mark.parametrize("header", ["SIRET", "SIREN"])
def test_a_company_with_the_same_name_and_town_but_another_siret_is_doubtful(
    app: Application, tmp_path: Path, header: str
) -> None:
    headers = ("Société", "CP", "Ville", "SIRET")
    _import(
        create_association(app),
        tmp_path / "a.csv",
        (headers, ("Pharmacie Martin", "16000", "Angoulême", "73282932000074")),
    )

    number = "40483304800022" if header == "SIRET" else "404833048"
    rows = (("Société", "CP", "Ville", header), ("Pharmacie Martin", "16000", "Angoulême", number))
    report = _import(app, tmp_path / "b.csv", rows)
    assert counts(report) == {"doubtful": 1}
    assert report.to_create == 1

    # The SIREN of the first company raises no doubt.
    rows = (("Société", "CP", "Ville", "SIREN"), ("Pharmacie Martin", "16000", "Angoulême", "732829320"))
    assert counts(_import(app, tmp_path / "c.csv", rows)) != {"doubtful": 1}


def test_a_company_whose_email_changed_is_recognised(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "CP", "Ville", "Courriel")
    _import(
        create_association(app),
        tmp_path / "a.csv",
        (headers, ("Pharmacie Martin", "16000", "Angoulême", "contact@martin.fr")),
    )

    rows = (headers, ("Pharmacie Martin", "16000", "Angoulême", "accueil@martin.fr"))
    report = _import(app, tmp_path / "b.csv", rows)
    assert counts(report) == {"changed": 1}
    assert report.to_create == 0


def test_a_line_that_repeats_another_is_left_out(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Société", "CP", "Courriel"),
        ("Les Roseaux", "16000", "roseaux@marais.fr"),
        ("LES ROSEAUX", "16000", ""),
    )

    report = _import(create_association(app), tmp_path / "a.csv", rows)
    assert names(app) == ["Les Roseaux"]
    line = report.lines[1]
    assert (line.status, line.choice) == (LineStatus.DOUBTFUL, MemberImportAction.SKIP)

    # The reason names the line that is repeated.
    assert "2" in line.reasons[0]


def test_similar_names_are_doubtful_only_at_the_same_postcode_and_without_a_distinguishing_number(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Société", "CP"),
        ("Menuiserie Océane", "17000"),
        ("SARL Menuiserie Oceanne", "17000"),
        ("Menuiserie Océane 2", "17000"),
        ("Menuiserie Oceanne", "86000"),
    )

    report = _import(create_association(app), tmp_path / "a.csv", rows)
    assert [line.status for line in report.lines] == [
        LineStatus.NEW,
        LineStatus.DOUBTFUL,
        LineStatus.NEW,
        LineStatus.NEW,
    ]


def test_the_same_siret_under_another_name_is_a_change_of_name(app: Application, tmp_path: Path) -> None:
    _import(create_association(app), tmp_path / "a.csv", (("Société", "SIRET"), ("Les Roseaux", "12345678200010")))
    report = _import(app, tmp_path / "b.csv", (("Société", "SIRET"), ("Les Joncs", "12345678200010")))
    assert counts(report) == {"changed": 1}
    assert names(app) == ["Les Joncs"]


def test_two_lines_with_the_same_ridet_are_doubtful(app: Application, tmp_path: Path) -> None:
    app.association.create_association(
        CreateAssociation(name="Cluster du Caillou", territory=Territory.CALEDONIE, currency="XPF")
    )

    rows = (("Société", "RIDET"), ("Les Niaoulis", "0 123 456.001"), ("Les Banians", "0123456001"))
    report = _import(app, tmp_path / "a.csv", rows)
    assert counts(report) == {"new": 1, "doubtful": 1}
    assert "RIDET" in report.lines[1].reasons[0]

    report = _import(app, tmp_path / "b.csv", (("Société", "RIDET"), ("Les Kaoris", "0123456001")))
    assert counts(report) == {"doubtful": 1}


def test_the_ridet_of_a_renamed_member_is_recognised(app: Application, tmp_path: Path) -> None:
    app.association.create_association(
        CreateAssociation(name="Cluster du Caillou", territory=Territory.CALEDONIE, currency="XPF")
    )
    _import(app, tmp_path / "a.csv", (("Société", "RIDET"), ("Les Niaoulis", "0 123 456.001")))
    assert counts(_import(app, tmp_path / "b.csv", (("Société", "RIDET"), ("Les Kaoris", "0123456.001")))) == {
        "changed": 1
    }
    assert names(app) == ["Les Kaoris"]


def test_an_email_or_phone_shared_with_another_member_is_doubtful(app: Application, tmp_path: Path) -> None:
    _import(
        create_association(app),
        tmp_path / "a.csv",
        (("Société", "Courriel", "Tél."), ("Les Roseaux", "contact@marais.fr", "05 45 00 00 01")),
    )

    rows = (
        ("Société", "Courriel", "Tél."),
        ("Association du Marais", "contact@marais.fr", ""),
        ("Les Roseau", "", "05 45 00 00 01"),
        ("Les Frênes", "", "05 45 00 00 09"),
    )

    report = _import(app, tmp_path / "b.csv", rows)
    assert counts(report) == {"doubtful": 2, "new": 1}
    assert all(line.duplicate and line.duplicate.name == "Les Roseaux" for line in report.lines[:2])


def test_a_household_may_share_one_e_mail(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Nom", "Prénom", "Courriel"),
        ("Petit", "Léa", "famille@petit.fr"),
        ("Petit", "Jean-Baptiste", "famille@petit.fr"),
    )
    assert counts(_import(create_association(app), tmp_path / "a.csv", rows)) == {"new": 2}


TWO_CONTACTS: Rows = (
    ("Raison sociale", "SIRET", "Prénom", "Nom", "Fonction", "Email", "CP", "Ville"),
    ("Alpha", "73282932000074", "Marie", "Dupont", "Gérante", "marie@alpha.fr", "16000", "Angoulême"),
    ("ALPHA", "73282932000074", "Paul", "Martin", "Comptable", "paul@alpha.fr", "16000", "ANGOULEME"),
    ("Bêta", "", "Zoé", "Durand", "Présidente", "zoe@beta.fr", "17000", "La Rochelle"),
    ("Bêta", "", "Luc", "Petit", "", "luc@beta.fr", "17000", "La Rochelle"),
    ("Gamma", "40483304800022", "Al", "Bert", "", "", "79000", "Niort"),
    ("Gamma", "40483304800022", "Jo", "Hann", "", "", "79000", "Niort"),
)


def test_a_second_line_of_a_company_adds_a_contact(app: Application, tmp_path: Path) -> None:
    create_association(app)
    assert_undoable(app, lambda: _import(app, tmp_path / "a.csv", TWO_CONTACTS))
    assert names(app) == ["Alpha", "Bêta", "Gamma"]

    alpha, beta, gamma = (app.members.member(row.id) for row in app.overview.rows())
    assert [(contact.name, contact.function, contact.email, contact.roles) for contact in alpha.contacts] == [
        ("Marie Dupont", "Gérante", "marie@alpha.fr", (ContactRoleKind.REPRESENTATIVE,)),
        ("Paul Martin", "Comptable", "paul@alpha.fr", (ContactRoleKind.INVOICING,)),
    ]
    assert alpha.email == ""
    assert [contact.name for contact in beta.contacts] == ["Zoé Durand", "Luc Petit"]
    assert [contact.name for contact in gamma.contacts] == ["Al Bert", "Jo Hann"]


def test_the_report_warns_of_each_line_that_only_adds_a_contact(app: Application, tmp_path: Path) -> None:
    report = _import(create_association(app), tmp_path / "a.csv", TWO_CONTACTS)
    assert counts(report) == {"new": 3, "unchanged": 3}
    assert report.to_create == 3

    # The headers are line 1 of the file. Each warning cites the company's first line, just above.
    for company_line in (2, 4, 6):
        contact_line = report.lines[company_line - 1]
        assert contact_line.line == company_line + 1
        assert f"{company_line})" in contact_line.warnings[0]

    again = _import(app, tmp_path / "b.csv", [*TWO_CONTACTS, ("Delta", *[""] * 7)])
    assert (again.to_create, again.to_change) == (1, 0)


def test_lines_that_differ_by_more_than_their_contact_are_separate_companies(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Raison sociale", "Prénom", "Nom", "Email", "CP", "Effectif"),
        ("Martin", "Zoé", "Durand", "zoe@beta.fr", "17000", "3"),
        ("Martin", "Luc", "Petit", "luc@gamma.fr", "17000", "12"),
        ("Martin", "Ana", "Roux", "ana@delta.fr", "79000", "3"),
    )
    assert _import(create_association(app), tmp_path / "a.csv", rows).to_create == 3


def test_no_second_member_is_made_on_one_siret_unless_it_is_asked_for(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "SIRET", "Courriel")
    rows = (headers, ("Les Roseaux", "12345678200010", "a@marais.fr"), ("Les Joncs", "12345678200010", "b@marais.fr"))
    path = csv_file(tmp_path / "a.csv", rows)
    report = member_imports.import_file(create_association(app), path)
    assert counts(report) == {"new": 1, "doubtful": 1}
    assert report.to_create == 1

    source = app.imports.read_source(csv_file(tmp_path / "b.csv", [*rows, ("Les Saules", "", "")]))
    assert member_imports.preview(app, source).to_create == 1
    assert member_imports.preview(app, source, choices={3: MemberImportAction.CREATE}).to_create == 2


@pytest.mark.parametrize("name", ["Fontanel Claire", "Claire Fontanel", "Mme FONTANEL", "Fontanel C."])
def test_a_contact_is_recognised_however_the_list_writes_the_name(app: Application, tmp_path: Path, name: str) -> None:
    _import(
        create_association(app),
        tmp_path / "a.csv",
        (("Société", "Prénom", "Nom"), ("Ancre Médias", "Claire", "Fontanel")),
    )
    _import(app, tmp_path / "b.csv", (("Société", "Contact"), ("Ancre Médias", name)))
    contacts = app.members.member(app.overview.rows()[0].id).contacts
    assert [(contact.name, contact.roles) for contact in contacts] == [
        ("Claire Fontanel", (ContactRoleKind.REPRESENTATIVE,))
    ]


def test_an_import_changes_the_representative_only_if_the_list_has_roles(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "Contact", "Contact 1 – rôles")
    _import(create_association(app), tmp_path / "a.csv", (headers[:2], ("Ancre Médias", "Claire Fontanel")))
    _import(app, tmp_path / "b.csv", (headers[:2], ("Ancre Médias", "Max Roux")))

    def load_representatives() -> dict[str, tuple[ContactRoleKind, ...]]:
        contacts = app.members.member(app.overview.rows()[0].id).contacts
        return {contact.name: contact.roles for contact in contacts if ContactRoleKind.REPRESENTATIVE in contact.roles}

    assert list(load_representatives()) == ["Claire Fontanel"]

    report = _import(app, tmp_path / "c.csv", (headers, ("Ancre Médias", "Léa Caron", "Titulaire")))
    assert "Titulaire\u00a0: Claire Fontanel → Léa Caron" in report.lines[0].changes
    assert list(load_representatives()) == ["Léa Caron"]


def test_importing_the_same_list_again_keeps_corrections_made_since(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "Contact", "Tél.", "CP", "Ville")
    rows = (headers, ("Chez Lulu", "Petit Ana", "0549641010", "79200", "Parthenay"))
    path = csv_file(tmp_path / "a.csv", rows)
    member_imports.import_file(create_association(app), path)

    lulu = app.members.member(app.overview.rows()[0].id)
    moved = {"name": "Au Bon Pain", "postcode": "17000", "city": "La Rochelle"}
    app.members.edit_member(EditMember(party_id=lulu.id, version=lulu.version, **moved))

    assert counts(member_imports.import_file(app, path)) == {"unchanged": 1}
    later = _import(app, tmp_path / "b.csv", (*rows, ("Les Saules", *[""] * 4)))
    assert counts(later) == {"new": 1, "unchanged": 1}
    assert names(app) == ["Au Bon Pain", "Les Saules"]
    assert app.members.member(lulu.id).city == "La Rochelle"


def test_a_person_with_first_and_last_name_swapped_is_recognised(app: Application, tmp_path: Path) -> None:
    headers = ("Prénom", "Nom", "Ville")
    _import(create_association(app), tmp_path / "a.csv", (headers, ("Zyta", "Quorin", "Niort")))
    assert counts(_import(app, tmp_path / "b.csv", (headers, ("Quorin", "Zyta", "Niort")))) == {"unchanged": 1}


def test_an_abbreviated_name_is_doubtful_and_a_merge_keeps_the_full_one(app: Application, tmp_path: Path) -> None:
    existing_rows = (("Société", "CP"), ("Écume Cartographie", "17000"), ("Garage du Port", "17000"))
    _import(create_association(app), tmp_path / "a.csv", existing_rows)

    later = (("Société", "CP"), ("Écume Carto", "17000"), ("Garage du Pont", "16000"), ("Écume Carto Nord", "17000"))
    source = app.imports.read_source(csv_file(tmp_path / "b.csv", later))
    report = member_imports.preview(app, source, choices={2: MemberImportAction.MERGE})
    assert [line.status for line in report.lines] == [LineStatus.DOUBTFUL, LineStatus.NEW, LineStatus.NEW]
    assert report.lines[0].differences == [], "the whole name stays"


def test_a_list_without_postcodes_finds_duplicates_by_town(app: Application, tmp_path: Path) -> None:
    _import(
        create_association(app),
        tmp_path / "a.csv",
        (("Société", "CP", "Ville"), ("Abeille & Fils", "86000", "Poitiers")),
    )
    second = csv_file(tmp_path / "b.csv", (("Société", "Ville"), ("ABEILLE ET FILS", "Poitiers")))
    (line,) = member_imports.import_file(app, second, dry_run=True).lines
    assert line.duplicate is not None
