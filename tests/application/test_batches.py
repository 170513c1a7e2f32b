"""Test that writes held back by a batch are seen, checked, journaled and undone like any others."""

import pytest
from sqlalchemy import select, update

from secretariat.application import Application
from secretariat.core.errors import StaleRecordError
from secretariat.features.members.models import Activity

pytestmark = pytest.mark.both_databases


@pytest.fixture
def ids(app: Application) -> list[int]:
    with app.store.write("Added") as unit, unit.batch():
        rows = [unit.add_later(Activity(name=name)) for name in ("Danse", "Judo")]
    return [row.id for row in rows]


def read(app: Application) -> list[tuple[str, int]]:
    with app.store.read() as unit:
        return [(row.name, row.version) for row in unit.session.scalars(select(Activity).order_by(Activity.id))]


def test_a_query_in_a_batch_sees_what_was_held_back(app: Application, ids: list[int]) -> None:
    with app.store.write("Changed") as unit, unit.batch():
        dance, judo = unit.get_all(Activity, ids).values()
        dance.name = "Jazz"
        unit.touch(judo)
        unit.add_later(Activity(name="Yoga"))

        seen = unit.session.execute(select(Activity.name, Activity.version).order_by(Activity.id)).all()

    assert seen == [("Jazz", 2), ("Judo", 2), ("Yoga", 1)]


def test_updates_of_a_batch_are_undone_and_redone(app: Application, ids: list[int]) -> None:
    with app.store.write("Changed") as unit, unit.batch():
        for row in unit.get_all(Activity, ids).values():
            row.name += " 2"

    app.undo()
    assert read(app) == [("Danse", 3), ("Judo", 3)]
    app.redo()
    assert read(app) == [("Danse 2", 4), ("Judo 2", 4)]


def test_a_batch_is_refused_if_one_of_its_rows_changed_meanwhile(app: Application, ids: list[int]) -> None:
    def rename() -> None:
        with app.store.write("Changed") as unit:
            rows = unit.get_all(Activity, ids)
            unit.session.connection().execute(update(Activity).filter_by(id=ids[1]).values(version=5))
            with unit.batch():
                for row in rows.values():
                    row.name += " 2"

    with pytest.raises(StaleRecordError):
        rename()
    assert read(app) == [("Danse", 1), ("Judo", 1)]
