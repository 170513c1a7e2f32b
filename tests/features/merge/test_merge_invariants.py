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
from secretariat.db.partial_revert import get_model_class
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.commands import NewContact
from secretariat.features.members.models import OnMerge, Party
from secretariat.features.merge.policies import get_merge_policies
from secretariat.features.merge.rules import is_same_person
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.undo_used import make
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.tables import dump_tables

pytestmark = [pytest.mark.both_databases, pytest.mark.gate]


def test_a_merge_knows_what_to_do_with_every_column_that_names_a_record() -> None:
    """A new one nearly always needs ``info=FOLLOWS_MERGE`` on its column."""
    assert len(get_merge_policies()) > 40
    assert not [
        f"{column.table.name}.{column.name}" for column, policy in get_merge_policies().items() if policy is None
    ]


def test_a_row_of_every_table_that_follows_goes_to_the_kept_record_and_back(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    following = [
        column for column, policy in get_merge_policies().items() if policy in (OnMerge.FOLLOWS, OnMerge.UNTIL_HELD)
    ]
    with app.store.write("One of each") as unit:
        kept = make(unit, Party)
        absorbed = make(unit, Party)
        for column in following:
            make(unit, get_model_class(column.table.name), **{column.name: absorbed})
    before = dump_tables(app.store)
    merge_id = merge(app, kept, absorbed)
    with app.store.read() as unit:
        left = [
            column for column in following if unit.session.scalar(select(column).where(column == absorbed)) is not None
        ]
    assert not left
    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == before


@long_timeout
@pytest.mark.release
def test_any_members_of_a_generated_file_are_merged_and_separated(demonstration: Path, tmp_path: Path) -> None:
    """Two to four of any state, with any choices, separated in any order that is allowed; under a lock, beside sealed
    minutes and a frozen roll."""
    app = Application(Store.open(shutil.copy(demonstration, tmp_path / "demo.secretariat")))
    random = Random(38)
    app.meetings.freeze_roll(app.meetings.find(app.meetings.next_assembly_reference()))
    app.closing.lock(until := app.today - timedelta(days=90))
    span = AccountingPeriod(date(2020, 1, 1), until)
    before = dump_tables(app.store)
    figures = app.closing.accounts(span).figures
    assert app.minute_book.entries()
    with app.store.read() as unit:
        persons = list(unit.session.scalars(select(Party.id).where(Party.kind == "person").order_by(Party.id)))
    by_status = defaultdict(set)
    for row in (row for row in app.overview.rows() if row.id not in persons):
        by_status[row.status].add(row.id)
    for at in range(rounds(3, 300)):
        firms = sorted({id_ for ids in by_status.values() for id_ in random.sample(sorted(ids), min(2, len(ids)))})
        left = random.sample(firms if at % 3 else persons, 2 + at % 4 % 3)
        merge_ids = []
        while len(left) > 1:
            one, other = random.sample(left, 2)
            seen = app.merge.compare(one, other, kept_id=one)
            sources = {point.key: random.choice((one, other)) for point in seen.differences}
            staying = frozenset(random.choice(duplicate.calls).id for duplicate in seen.duplicate_dues)
            merge_ids.append(merge(app, seen.kept.id, seen.absorbed.id, sources=sources, staying=staying))
            left.remove(seen.absorbed.id)
        assert app.minute_book.verify() is None
        assert app.closing.accounts(span).figures == figures
        while merge_ids:
            first = next(
                merge_id
                for merge_id in random.sample(merge_ids, len(merge_ids))
                if not app.merge.preview_unmerge(merge_id).obstacle
            )
            app.merge.unmerge(first)
            merge_ids.remove(first)
        assert dump_tables(app.store) == before
    assert app.store.check_integrity() == "ok"
    app.close_without_backup()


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
        NewContact(**dict(zip(("first_name", "last_name", "email"), party_id.split("|"), strict=True)))
        for party_id in (one, other)
    ]
    assert is_same_person(*both) is is_same_person(*reversed(both)) is is_same
