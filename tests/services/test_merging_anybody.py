"""Whoever is merged, separating restores the tables; nothing sealed or locked changes; no table is forgotten."""

from __future__ import annotations

import shutil
from collections import defaultdict
from datetime import date, timedelta
from pathlib import Path
from random import Random

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.books.rules.periods import Span
from secretariat.lives.reads.fates import Fate, fates
from secretariat.lives.rules import is_same_person
from secretariat.members.commands import NewContact
from secretariat.members.records import Party
from secretariat.store.reverting import kind_of
from secretariat.store.store import Store
from tests.helpers.proofs import rounds, takes_its_time
from tests.helpers.tables import tables_of
from tests.services.test_undo_used import make
from tests.services.twins_sample import merge

pytestmark = [pytest.mark.both_databases, pytest.mark.slow]


def test_a_merge_knows_what_to_do_with_every_column_that_names_a_record() -> None:
    """Say of a new one in ``lives/reads/fates.py`` whether it follows the record: it nearly always does."""
    assert len(fates()) > 40
    assert not [f"{column.table.name}.{column.name}" for column, fate in fates().items() if fate is None]


def test_a_row_of_every_table_that_follows_goes_to_the_kept_record_and_back(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    following = [column for column, fate in fates().items() if fate in (Fate.FOLLOWS, Fate.UNTIL_HELD)]
    with app.store.write("One of each") as unit:
        kept, absorbed = make(unit, Party), make(unit, Party)
        for column in following:
            make(unit, kind_of(column.table.name), **{column.name: absorbed})
    before, made = tables_of(app.store), merge(app, kept, absorbed)
    with app.store.read() as unit:
        left = [each for each in following if unit.session.scalar(select(each).where(each == absorbed)) is not None]
    assert not left
    app.lives.separate(made)
    assert tables_of(app.store) == before


@takes_its_time
def test_any_members_of_a_generated_file_are_merged_and_separated(demonstration: Path, tmp_path: Path) -> None:
    """Two to four of any state, with any choices, separated in any order that is allowed; under a lock, beside sealed
    minutes and a frozen roll."""
    app, random = Application(Store.open(shutil.copy(demonstration, tmp_path / "demo.secretariat"))), Random(38)
    app.meetings.freeze_roll(app.meetings.find(app.next_assembly_reference()))
    app.books.lock(until := app.today - timedelta(days=90))
    span = Span(date(2020, 1, 1), until)
    before, figures = tables_of(app.store), app.books.accounts(span).figures
    assert app.register.entries()
    with app.store.read() as unit:
        persons = list(unit.session.scalars(select(Party.id).where(Party.kind == "person").order_by(Party.id)))
    by_status = defaultdict(set)
    for row in (each for each in app.directory.rows() if each.id not in persons):
        by_status[row.status].add(row.id)
    for at in range(rounds(3, 300)):
        firms = sorted({id_ for ids in by_status.values() for id_ in random.sample(sorted(ids), min(2, len(ids)))})
        left, made = random.sample(firms if at % 3 else persons, 2 + at % 4 % 3), []
        while len(left) > 1:
            one, other = random.sample(left, 2)
            seen = app.lives.compare(one, other, kept_id=one)
            sources = {each.key: random.choice((one, other)) for each in seen.points}
            staying = frozenset(random.choice(each.calls).id for each in seen.doubles)
            made.append(merge(app, seen.kept.id, seen.absorbed.id, sources=sources, staying=staying))
            left.remove(seen.absorbed.id)
        assert app.register.verify() is None
        assert app.books.accounts(span).figures == figures
        while made:
            first = next(each for each in random.sample(made, len(made)) if not app.lives.separation(each).obstacle)
            app.lives.separate(first)
            made.remove(first)
        assert tables_of(app.store) == before
    assert app.store.integrity() == "ok"
    app.let_go()


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        ("Élodie|Lambert|", "ELODIE|LAMBERT|e@t.fr", True),
        ("Élodie|Lambert|", "Lambert|Élodie|", True),
        ("Élodie|Lambert|e@t.fr", "É.|Lambert|E@t.fr", True),
        ("Élodie|Lambert|e@t.fr", "Élodie|Martin|e@t.fr", True),
        ("Élodie|Lambert|", "Élodie|Martin|", False),
        ("Élodie|Lambert|accueil@t.fr", "Marc|Lambert|accueil@t.fr", False),
        ("Élodie|Lambert|accueil@t.fr", "|Fontanel|accueil@t.fr", False),
    ],
)
def test_who_is_the_same_person_in_two_records(one: str, other: str, is_same: bool) -> None:
    both = [
        NewContact(**dict(zip(("first_name", "last_name", "email"), each.split("|"), strict=True)))
        for each in (one, other)
    ]
    assert is_same_person(*both) is is_same_person(*reversed(both)) is is_same
