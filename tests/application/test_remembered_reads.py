"""Test that a query is run once in a unit of work, until its table is written."""

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.application import Application
from secretariat.db.remembered_reads import read_once, remember_reads
from secretariat.features.members.models import Category, College


def test_a_remembered_query_runs_again_only_after_its_table_changes(app: Application) -> None:
    runs = []

    @read_once(Category)
    def load_names(session: Session) -> list[str]:
        runs.append(session)
        return list(session.scalars(select(Category.name).order_by(Category.name)))

    with app.store.rehearse() as unit:
        remember_reads(unit.session)
        category = unit.add(Category(name="Amis"))
        load_names(unit.session).clear()
        unit.add(College(name="Écoles"))
        assert (load_names(unit.session), len(runs)) == (["Amis"], 1)

        category.name = "Bienfaiteurs"
        assert load_names(unit.session) == ["Bienfaiteurs"]
        unit.insert_rows(Category, [{"name": "Actifs"}])
        assert load_names(unit.session) == ["Actifs", "Bienfaiteurs"]
