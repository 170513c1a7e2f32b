"""Test the journal on both databases: undo and redo, version checks, numbering, and commits seen by polling."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.core.errors import StaleRecordError
from secretariat.db.errors import UndoConflictError
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.members.models import Category, College, CompetenceDomain
from tests.helpers.services.undo import add_category
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = [pytest.mark.gate(postgresql=True), pytest.mark.both_databases]


def test_an_insert_an_update_and_a_delete_are_undone_and_redone(app: Application) -> None:
    category = assert_undoable(app, lambda: add_category(app, "Entreprises"))

    def remove() -> None:
        with app.store.write("Removed") as unit:
            unit.delete(unit.load(Category, category))

    def rename() -> None:
        with app.store.write("Renamed") as unit:
            unit.load(Category, category).name = "Sociétés"

    assert_undoable(app, rename)
    assert_undoable(app, remove)


def test_a_block_of_rows_is_one_undo_step(app: Application) -> None:
    def bulk() -> None:
        with app.store.write("Imported") as unit:
            ids = unit.allocate_ids(College, 12)
            unit.insert_rows(College, [{"id": id_, "name": f"Collège {id_}"} for id_ in ids])

    assert_undoable(app, bulk)


def test_bulk_insert_is_undone_and_redone_once_a_later_edit_is_undone(app: Application) -> None:
    with app.store.write("Imported") as unit:
        ids = unit.allocate_ids(College, 3)
        unit.insert_rows(College, [{"id": id_, "name": f"L’Écol\\e {id_} ' \" %s ? :x"} for id_ in ids])
    imported = dump_tables(app.store)

    with app.store.write("Renamed") as unit:
        unit.load(College, ids[1]).name = "Autre"
    with pytest.raises(UndoConflictError):
        app.undo(app.undo_log.next_undo() - 1)  # type: ignore[operator]

    app.undo()
    assert dump_tables(app.store) == imported
    app.undo()
    assert not dump_tables(app.store)["college"]

    app.redo()
    assert dump_tables(app.store) == imported


def test_bulk_insert_stores_a_value_shared_by_all_rows_unchanged(app: Application) -> None:
    for count in (1, 2, 400):
        name = f'L\'été, "100 %" ; -- ? :x {count}'
        with app.store.write("Imported") as unit:
            ids = unit.allocate_ids(CompetenceDomain, count)
            rows = [{"id": id_, "name": f"{name} {id_}", "folded_name": name} for id_ in ids]
            unit.insert_rows(CompetenceDomain, rows)
        with app.store.read() as unit:
            domains = unit.session.query(CompetenceDomain).filter(CompetenceDomain.id.in_(ids))
            assert {(row.name, row.folded_name) for row in domains} == {(f"{name} {id_}", name) for id_ in ids}


def test_a_refused_action_changes_nothing(app: Application) -> None:
    before = dump_tables(app.store)
    with pytest.raises(RuntimeError), app.store.write("Half done") as unit:
        unit.add(Category(name="Écoles"))
        raise RuntimeError
    assert dump_tables(app.store) == before
    assert app.undo_log.next_undo() is None


def test_edit_based_on_an_older_version_is_refused(app: Application) -> None:
    category = add_category(app, "Écoles")
    with app.store.write("Renamed") as unit:
        unit.load(Category, category, 1).name = "Labos"
    with other_workstation(app) as other, pytest.raises(StaleRecordError), other.store.write("Renamed") as unit:
        unit.load(Category, category, 1).name = "Autres"


def test_undo_is_refused_after_another_workstation_changed_the_row(app: Application, target: str) -> None:
    category = add_category(app, "Écoles")
    other = Application(Store.open(target, clock=app.clock, actor="Autre", workstation="seat-2"))
    with other.store.write("Renamed elsewhere") as unit:
        unit.load(Category, category).name = "Labos"
    other.close()
    with pytest.raises(UndoConflictError):
        app.undo()


def test_there_is_nothing_to_undo_or_redo_in_a_new_file(app: Application) -> None:
    with pytest.raises(NothingToUndoError):
        app.undo()
    with pytest.raises(NothingToUndoError):
        app.redo()


def test_undo_and_redo_return_the_label_shown_in_the_history(app: Application) -> None:
    with app.store.write("{name} renamed", name="Écoles") as unit:
        unit.add(Category(name="Écoles", position=0))
    assert app.undo() == app.redo() == app.history()[-1].label == "Écoles renamed"


def test_redo_ends_with_the_next_action(app: Application) -> None:
    add_category(app, "Écoles")
    app.undo()
    add_category(app, "Labos")
    with pytest.raises(NothingToUndoError):
        app.redo()


def test_an_action_of_the_past_is_undone_while_its_rows_are_untouched(app: Application) -> None:
    add_category(app, "Écoles")
    entry = app.undo_log.next_undo()
    add_category(app, "Labos")
    app.undo(entry)
    with app.store.read() as unit:
        assert [row.name for row in unit.session.query(Category)] == ["Labos"]


def test_another_workstation_receives_each_commit_once_by_polling(app: Application, target: str) -> None:
    other = Store.open(target, clock=app.clock, workstation="seat-2")
    seen = []
    other.changes.subscribe(seen.append)

    category = add_category(app, "Écoles")
    other.poll()
    assert other.poll() == []
    other.close()

    assert [(change.label, dict(change.tables)) for change in seen] == [
        ("Category Écoles added", {"category": frozenset({category})})
    ]


def test_a_number_taken_by_a_failed_action_leaves_no_gap_in_its_series(app: Application) -> None:
    taken = []
    for _ in range(3):
        with app.store.write("Number") as unit:
            taken.append(unit.take_number("COT-2027"))
    with pytest.raises(RuntimeError), app.store.write("Number") as unit:
        unit.take_number("COT-2027")
        raise RuntimeError
    with app.store.write("Number") as unit:
        taken.append(unit.take_number("COT-2027"))
    assert taken == [1, 2, 3, 4]


def test_window_receives_the_commits_of_a_command_on_the_same_workstation(app: Application, target: str) -> None:
    window = Store.open(target, clock=app.clock, workstation=app.store.workstation)
    seen = []
    window.changes.subscribe(seen.append)

    add_category(app, "Écoles")
    with window.write("Seen at once") as unit:
        unit.add(Category(name="Labos"))

    window.poll()
    window.close()
    assert [change.label for change in seen] == ["Seen at once", "Category Écoles added"]
