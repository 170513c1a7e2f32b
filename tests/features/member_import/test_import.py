"""Test importing a list of members: all or nothing, only once, as one undo step, and how its lines are matched."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import event

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError
from secretariat.core.progress import Progress
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.errors import NoNameColumnError
from secretariat.features.member_import.mapping_overrides import InvalidMemberMappingError
from secretariat.features.member_import.rows import LineStatus, MemberImportAction
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.rules.members import ContactRoleKind
from secretariat.formats.table_reader import UnreadableFileError
from tests.helpers import member_imports
from tests.helpers.services.import_files import counts, create_association, csv_file, names
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

HEADERS = ("Raison sociale", "CP", "Ville", "Courriel", "SIRET", "Effectif", "Domaines")
ROWS = (
    HEADERS,
    ("Menuiserie Océane", "17000", "La Rochelle", "contact@menuiserie.fr", "12345678200010", "12", "Bois, Mer"),
    ("Garage de l'Étoile", "79000", "Niort", "garage@etoile.fr", "", "4", ""),
    ("Les Jardins d'Ana", "86000", "Poitiers", "", "", "", "Bois"),
)


@pytest.fixture
def source(tmp_path: Path) -> Path:
    return csv_file(tmp_path / "liste.csv", ROWS)


def _find_party_id(app: Application, name: str) -> int:
    return next(row.id for row in app.overview.rows() if row.name == name)


def test_an_import_is_one_undo_step(app: Application, source: Path) -> None:
    create_association(app)
    assert_undoable(app, lambda: member_imports.import_file(app, source))
    assert app.history()[0].label


def test_the_same_file_twice_creates_and_changes_nothing(app: Application, source: Path) -> None:
    member_imports.import_file(create_association(app), source)
    before = dump_tables(app.store)
    entries = len(app.history())

    report = member_imports.import_file(app, source)
    assert counts(report) == {"unchanged": 3}
    assert report.was_imported
    assert dump_tables(app.store) == before
    assert len(app.history()) == entries


def test_a_dry_run_writes_nothing(app: Application, source: Path) -> None:
    before = dump_tables(create_association(app).store)
    report = member_imports.import_file(app, source, dry_run=True)
    assert counts(report) == {"new": 3}
    assert not report.is_written
    assert dump_tables(app.store) == before


def test_a_broken_file_writes_nothing(app: Application, tmp_path: Path) -> None:
    before = dump_tables(create_association(app).store)
    broken = tmp_path / "liste.xlsx"
    broken.write_bytes(b"PK\x03\x04" + b"broken" * 50)
    with pytest.raises(UnreadableFileError):
        member_imports.import_file(app, broken)
    assert dump_tables(app.store) == before


@pytest.mark.parametrize("stop_at", range(6))
def test_a_cancelled_import_leaves_everything_as_before(app: Application, source: Path, stop_at: int) -> None:
    create_association(app)
    before = dump_tables(app.store)
    with pytest.raises(OperationCancelledError):
        member_imports.import_file(app, source, progress=_CancellingProgress(stop_at))
    assert dump_tables(app.store) == before
    assert member_imports.import_file(app, source).to_create == 3


class _CancellingProgress(Progress):
    """A progress that cancels itself after ``update_count`` updates."""

    def __init__(self, update_count: int) -> None:
        super().__init__()
        self._left = update_count

    def update(self, done: int, total: int, text: str = "") -> None:
        if not self._left:
            self.cancel()
        self._left -= 1
        super().update(done, total, text)


def test_changes_are_previewed_field_by_field_and_imported_as_one_undo_step(app: Application, source: Path) -> None:
    member_imports.import_file(create_association(app), source)
    later = csv_file(
        source.parent / "suite.csv",
        (
            HEADERS,
            ("Menuiserie Océane", "17000", "La Rochelle", "neuf@menuiserie.fr", "12345678200010", "15", "Mer, Voile"),
            ("Garage de l'Étoile", "79000", "Niort", "", "", "4", ""),
            ("Les Saules", "16000", "Angoulême", "", "", "", ""),
        ),
    )

    report = member_imports.import_file(app, later, dry_run=True)
    assert counts(report) == {"new": 1, "changed": 1, "unchanged": 1}
    changes = {difference.label: (difference.before, difference.after) for difference in report.lines[0].differences}
    assert changes == {
        "E-mail": ("contact@menuiserie.fr", "neuf@menuiserie.fr"),
        "Effectif": ("12", "15"),
        "Domaines": ("Bois, Mer", "Bois, Mer, Voile"),
    }

    assert_undoable(app, lambda: member_imports.import_file(app, later))
    detail = app.members.member(_find_party_id(app, "Menuiserie Océane"))
    assert (detail.email, detail.domains) == ("neuf@menuiserie.fr", ("Bois", "Mer", "Voile"))
    assert [row.count for row in detail.headcounts] == [15]
    assert app.members.member(_find_party_id(app, "Garage de l'Étoile")).email == "garage@etoile.fr"


def test_an_empty_cell_does_not_clear_the_stored_value(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", ROWS))
    rows = (HEADERS, ("Menuiserie Océane", "17000", "", "", "12345678200010", "", ""))
    assert counts(member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows))) == {"unchanged": 1}


def test_unreadable_values_give_warnings_and_are_kept_in_the_notes(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Société", "Courriel", "Tél.", "SIRET", "Effectif"),
        ("Les Roseaux", "pas de mail", "voir Ana", "12345678200011", "une dizaine"),
    )

    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    detail = app.members.member(_find_party_id(app, "Les Roseaux"))
    assert (detail.email, detail.phone, detail.siret) == ("", "", "")
    assert detail.headcounts == ()
    assert all(text in detail.notes for text in ("pas de mail", "voir Ana", "12345678200011", "une dizaine"))
    assert report.warnings == 4


def test_a_date_that_cannot_be_read_does_not_refuse_the_member(app: Application, tmp_path: Path) -> None:
    dates = ("31/02/2024", "03/12", "1204", "mars 2019", "n/a", "?", "-", "03-mars-24")
    rows = (("Société", "Date d'adhésion"), *((f"Membre {text}", text) for text in dates))

    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    assert counts(report) == {"new": len(dates)}
    assert [line.line for line in report.lines if line.warnings] == [2, 3, 4]
    assert any("mars 2019" in note and "01/03/2019" in note for note in report.notes)

    members = {row.name: app.members.member(row.id) for row in app.overview.rows()}
    for text in dates[:4]:
        assert text in members[f"Membre {text}"].notes

    days = {
        name: member.membership.joined_on
        for name, member in members.items()
        if member.membership and member.notes == ""
    }
    assert {name: day for name, day in days.items() if day} == {"Membre 03-mars-24": date(2024, 3, 3)}


def test_lines_without_a_name_or_with_impossible_dates_are_refused_with_their_line(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Société", "Courriel", "Date d'adhésion", "Date de départ"),
        ("", "seul@exemple.fr", "", ""),
        ("Les Saules", "", "01/03/2024", "01/03/2020"),
        ("Les Frênes", "", "01/03/2024", ""),
    )

    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    refused = {line.line: line.reasons for line in report.lines if line.status is LineStatus.REFUSED}
    assert list(refused) == [2, 3]
    assert all(reasons for reasons in refused.values())
    assert names(app) == ["Les Frênes"]
    assert any(re.search(r"\b2\b", text) for text in report.problems())


def test_columns_with_unknown_headers_can_be_mapped_explicitly(app: Application, tmp_path: Path) -> None:
    rows = (("Machin", "Truc"), ("Les Roseaux", "roseaux@marais.fr"))
    path = csv_file(tmp_path / "liste.csv", rows)
    with pytest.raises(NoNameColumnError):
        member_imports.import_file(create_association(app), path)

    report = member_imports.import_file(app, path, {"machin": "name", "Truc": "E-mail"})
    assert counts(report) == {"new": 1}
    assert app.overview.rows()[0].email == "roseaux@marais.fr"


@pytest.mark.parametrize("override", [{"Bidule": "name"}, {"Société": "bidule"}], ids=["column", "field"])
def test_an_unknown_column_or_field_is_refused(app: Application, tmp_path: Path, override: dict[str, str]) -> None:
    path = csv_file(tmp_path / "liste.csv", (("Société", "CP"), ("Les Roseaux", "16000")))
    with pytest.raises(InvalidMemberMappingError):
        member_imports.import_file(create_association(app), path, override)


def test_a_column_mapping_is_remembered_for_the_same_headers(app: Application, tmp_path: Path) -> None:
    first = csv_file(tmp_path / "a.csv", (("Machin", "Truc"), ("Les Roseaux", "16000")))
    member_imports.import_file(create_association(app), first, {"Machin": "name", "Truc": "postcode"})
    again = csv_file(tmp_path / "b.csv", (("Machin", "Truc"), ("Les Saules", "17000")))
    source = app.imports.read_source(again)
    assert source.mapping.is_remembered
    assert counts(member_imports.import_file(app, again)) == {"new": 1}


def test_a_number_that_another_member_holds_is_not_taken(app: Application, tmp_path: Path) -> None:
    first_report = member_imports.import_file(
        create_association(app), csv_file(tmp_path / "a.csv", (("Numéro d'adhérent", "Société"), ("7", "Les Roseaux")))
    )
    assert first_report.to_create == 1

    rows = (("Numéro d'adhérent", "Société"), ("7", "Les Saules"), ("8", "Les Frênes"), ("8", "Les Aulnes"))
    report = member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows))
    numbers = {row.name: row.number for row in app.overview.rows()}
    assert counts(report) == {"doubtful": 1, "new": 2}
    assert len(set(numbers.values())) == 4
    assert (numbers["Les Roseaux"], numbers["Les Frênes"]) == ("7", "8")


def test_a_number_that_lost_its_leading_zeros_is_the_same(app: Application, tmp_path: Path) -> None:
    rows = (("Numéro d'adhérent", "Société"), ("0146", "Les Roseaux"), ("0147", "Les Frênes"))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", rows))

    rows = (("Numéro d'adhérent", "Société"), ("146", "Les Roseaux"), ("147", "Les Saules"), ("00147", "Les Aulnes"))
    report = member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows))
    assert counts(report) == {"unchanged": 1, "doubtful": 2}
    numbers = {row.name: row.number for row in app.overview.rows()}
    assert (numbers["Les Roseaux"], numbers["Les Frênes"]) == ("0146", "0147")
    assert len({number.lstrip("0") for number in numbers.values()}) == 4

    # The same holds between two new lines of one file.
    fresh = (("Numéro d'adhérent", "Société"), ("0200", "Les Ormes"), ("200", "Les Charmes"))
    report = member_imports.import_file(app, csv_file(tmp_path / "c.csv", fresh))
    assert report.to_create == 2
    assert "200" in report.lines[1].warnings[0]


def test_a_doubtful_line_is_created_merged_or_left_out(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", ROWS))
    rows = (("Société", "CP", "Ville", "Courriel"), ("Menuiserie Oceanne", "17000", "Rochelle", "m@oceane.fr"))
    source = app.imports.read_source(csv_file(tmp_path / "b.csv", rows))

    # By default the line creates a member, and names its likely duplicate.
    line = member_imports.preview(app, source).lines[0]
    assert (line.status, line.choice) == (LineStatus.DOUBTFUL, MemberImportAction.CREATE)
    assert line.duplicate is not None
    assert line.duplicate.name == "Menuiserie Océane"

    skipped = member_imports.preview(app, source, choices={2: MemberImportAction.SKIP})
    assert (skipped.to_create, skipped.to_change) == (0, 0)

    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping, choices={2: MemberImportAction.MERGE}))
    assert len(names(app)) == 3
    assert any(row.email == "m@oceane.fr" for row in app.overview.rows())


def test_an_edit_made_after_the_preview_is_taken_into_account_by_the_import(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", ROWS))
    rows = (HEADERS, ("Menuiserie Océane", "17000", "La Rochelle", "neuf@menuiserie.fr", "12345678200010", "", ""))
    source = app.imports.read_source(csv_file(tmp_path / "b.csv", rows))
    assert member_imports.preview(app, source).to_change == 1

    detail = app.members.member(_find_party_id(app, "Menuiserie Océane"))
    app.members.edit_member(EditMember(party_id=detail.id, version=detail.version, email="neuf@menuiserie.fr"))
    assert member_imports.run(app, ImportMembers(source=source, mapping=source.mapping)).to_change == 0


def test_categories_colleges_and_groups_are_found_or_made(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Société", "Catégorie", "Collège", "Groupe"),
        ("Filiale", "Entreprises", "Fondateurs", "Maison mère"),
        ("Maison mère", "entreprises", "fondateurs", ""),
    )

    create_association(app)
    assert_undoable(app, lambda: member_imports.import_file(app, csv_file(tmp_path / "liste.csv", rows)))
    assert [row.name for row in app.members.categories()] == ["Entreprises"]
    assert [row.name for row in app.members.colleges()] == ["Fondateurs"]
    assert app.members.member(_find_party_id(app, "Filiale")).parent == "Maison mère"


def test_contacts_are_added_and_changed_by_their_name(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "Nom", "Prénom", "Fonction", "E-mail du contact")
    first = csv_file(tmp_path / "a.csv", (headers, ("Tonnelier", "Aubert", "Claire", "Gérante", "claire@tonnelier.fr")))
    member_imports.import_file(create_association(app), first)

    later = csv_file(
        tmp_path / "b.csv",
        (
            headers,
            ("Tonnelier", "AUBERT", "Claire", "Présidente", "claire@tonnelier.fr"),
        ),
    )

    assert_undoable(app, lambda: member_imports.import_file(app, later))
    party = _find_party_id(app, "Tonnelier")
    assert [contact.function for contact in app.members.member(party).contacts] == ["Présidente"]

    other = csv_file(tmp_path / "c.csv", (headers, ("Tonnelier", "Roux", "Max", "", "")))
    assert_undoable(app, lambda: member_imports.import_file(app, other))
    assert {contact.name for contact in app.members.member(party).contacts} == {"Claire Aubert", "Max Roux"}


EXPORT_HEADERS = (
    "Nom de l’organisation",
    "État",
    "Départ",
    "Contact 1 – prénom",
    "Contact 1 – nom de famille",
    "Contact 1 – rôles",
    "Contact 1 – depuis",
    "Contact 2 – prénom",
    "Contact 2 – nom de famille",
    "Contact 2 – rôles",
    "Contact 2 – depuis",
)


def test_changed_roles_and_start_dates_of_contacts_are_imported(app: Application, tmp_path: Path) -> None:
    def line(first: str, second: str, since: str) -> tuple[str, ...]:
        return ("Tonnelier", "Actif", "", "Claire", "Aubert", first, "01/02/2020", "Max", "Roux", second, since)

    rows = (EXPORT_HEADERS, line("Titulaire", "Suppléant", "01/02/2020"))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", rows))
    later = csv_file(tmp_path / "b.csv", (EXPORT_HEADERS, line("Suppléant", "Titulaire, Facturation", "01/03/2021")))

    assert len(member_imports.import_file(app, later, dry_run=True).lines[0].differences) == 3

    assert_undoable(app, lambda: member_imports.import_file(app, later))
    contacts = {contact.name: contact for contact in app.members.member(_find_party_id(app, "Tonnelier")).contacts}
    assert contacts["Claire Aubert"].roles == (ContactRoleKind.ALTERNATE,)
    assert contacts["Max Roux"].roles == (ContactRoleKind.REPRESENTATIVE, ContactRoleKind.INVOICING)
    assert contacts["Max Roux"].since == date(2021, 3, 1)
    assert counts(member_imports.import_file(app, later)) == {"unchanged": 1}


def test_two_representatives_on_one_line_change_no_role_and_give_a_warning(app: Application, tmp_path: Path) -> None:
    line = ("Tonnelier", "", "", "Claire", "Aubert", "Titulaire", "", "Max", "Roux", "Suppléant", "")
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", (EXPORT_HEADERS, line)))
    both = csv_file(tmp_path / "b.csv", (EXPORT_HEADERS, (*line[:9], "Titulaire", "")))
    report = member_imports.import_file(app, both)
    assert counts(report) == {"unchanged": 1}
    assert report.warnings == 1


def test_a_departure_date_that_is_not_applied_gives_a_warning(app: Application, tmp_path: Path) -> None:
    rows = (EXPORT_HEADERS, ("Tonnelier", "Actif", *[""] * 9))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", rows))

    # The member is still active.
    rows = (EXPORT_HEADERS, ("Tonnelier", "Actif", "31/12/2025", *[""] * 8))
    report = member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows))
    assert counts(report) == {"unchanged": 1}
    assert "31/12/2025" in report.lines[0].warnings[0]

    # The member resigns, on a day before the first import.
    rows = (EXPORT_HEADERS, ("Tonnelier", "Démissionnaire", "31/12/2025", *[""] * 8))
    report = member_imports.import_file(app, csv_file(tmp_path / "c.csv", rows))
    assert counts(report) == {"changed": 1}
    assert report.warnings == 1
    assert "31/12/2025" in report.lines[0].warnings[0], "a departure cannot precede the last recorded state"


def test_the_number_of_sql_statements_does_not_grow_with_the_list(app: Application, tmp_path: Path) -> None:
    create_association(app)
    few = _count_import_statements(app, csv_file(tmp_path / "a.csv", _build_rows("A", 20)))
    many = _count_import_statements(app, csv_file(tmp_path / "b.csv", _build_rows("B", 400)))
    assert many <= few + 2


def _build_rows(letter: str, count: int) -> list[tuple[str, ...]]:
    rows = [(f"{letter}{number}", "16000", "Angoulême", f"{letter}{number}@exemple.fr") for number in range(count)]
    return [("Société", "CP", "Ville", "Courriel"), *rows]


def _count_import_statements(app: Application, path: Path) -> int:
    statements: list[str] = []

    def count(_connection: object, _cursor: object, statement: str, *_rest: object) -> None:
        statements.append(statement)

    event.listen(app.store.engine, "before_cursor_execute", count)
    try:
        member_imports.import_file(app, path)
    finally:
        event.remove(app.store.engine, "before_cursor_execute", count)
    return len(statements)


def test_members_typed_by_hand_are_recognised(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", (("Société",), ("Les Roseaux",))))
    category = app.members.categories()[0].id
    app.members.add_member(AddMember(name="Les Saules", category_id=category, siret="12345678200010"))
    rows = (("Société", "SIRET"), ("LES SAULES", "123 456 782 00010"))
    assert counts(member_imports.import_file(app, csv_file(tmp_path / "b.csv", rows))) == {"unchanged": 1}


def test_a_profession_goes_to_the_person_or_the_contact_and_otherwise_to_a_custom_field(
    app: Application, tmp_path: Path
) -> None:
    file = tmp_path / "adherents.csv"
    file.write_text(
        "Raison sociale;Prénom;Nom de famille;Profession\n"
        "Brume;Léa;Guérin;Architecte\n;Noé;Petit;Luthier\nSeule;;;Menuiserie\n",
        "utf-8",
    )

    member_imports.import_file(create_association(app), file)
    rows = {row.name: app.members.member(row.id) for row in app.overview.rows()}
    (contact,) = rows["Brume"].contacts
    assert (contact.profession, contact.function) == ("Architecte", "Architecte")
    assert rows["Brume"].profession == ""
    assert rows["Noé Petit"].profession == "Luthier"
    assert rows["Seule"].extra == {"Profession": "Menuiserie"}


def test_a_number_given_twice_never_blocks_the_next_list(app: Application, tmp_path: Path) -> None:
    create_association(app)
    lines = [("Numéro", "Nom", "Prénom", "E-mail", "Ville")]
    lines += [("A1", "Aubert", "Alice", "alice@example.org", ""), ("A1", "Berger", "Bruno", "bruno@example.org", "")]
    member_imports.import_file(app, csv_file(tmp_path / "a.csv", lines))
    numbers = {row.name: row.number for row in app.overview.rows()}

    again = [lines[0], *((*line[:4], "Cognac") for line in lines[1:])]
    report = member_imports.import_file(app, csv_file(tmp_path / "b.csv", again))
    assert report.to_change == 2
    assert "conserve son numéro" in " ".join(warning for line in report.lines for warning in line.warnings)
    assert {row.name: row.number for row in app.overview.rows()} == numbers
    assert {row.city for row in app.overview.rows()} == {"Cognac"}
