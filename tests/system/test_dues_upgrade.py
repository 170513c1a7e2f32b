"""A file of before the days of money keeps every figure of every day."""

from __future__ import annotations

import random
from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.application.integrity_checks import build_integrity_report
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from tests.helpers.revisions import FORMER_TABLES, create_at_revision

pytestmark = pytest.mark.gate

BEFORE = "0016"
# What the program answered then: money that was cancelled since, and dues too, counted for no day.
OWED = """
    SELECT due.reference, due.amount, (
        SELECT COALESCE(SUM(allocation.amount), 0) FROM allocation JOIN payment ON payment.id = allocation.payment_id
        WHERE allocation.due_id = due.id AND payment.cancelled_on IS NULL AND payment.paid_on <= :day
    ) FROM due WHERE due.cancelled_on IS NULL AND due.called_on <= :day
"""
CREDIT = """
    SELECT payment.number, payment.amount - COALESCE(SUM(allocation.amount), 0)
    FROM payment LEFT JOIN allocation ON allocation.payment_id = payment.id
    WHERE payment.cancelled_on IS NULL GROUP BY payment.number, payment.amount
"""
DAYS = [date(2025, 1, 2) + timedelta(days=61 * step) for step in range(18)]
Figures = dict[date, dict[str, tuple[int, int]]]


def figures(engine: sa.Engine) -> tuple[Figures, dict[str, int]]:
    """Read with raw SQL each due's (amount, paid) by day, and each payment's remaining credit."""
    with engine.connect() as connection:
        owed = {
            day: {row[0]: (int(row[1]), int(row[2])) for row in connection.execute(sa.text(OWED), {"day": day})}
            for day in DAYS
        }
        return owed, {row[0]: int(row[1]) for row in connection.execute(sa.text(CREDIT))}


def figures_now(app: Application) -> tuple[Figures, dict[str, int]]:
    """Compute the same values as ``figures`` through the current application."""
    result: Figures = {}
    for day in DAYS:
        ledger = DuesBalanceSql(day)
        with app.store.read() as unit:
            query = ledger.select_dues(Due.reference, ledger.amount, ledger.paid).where(
                is_due_active(day), Due.called_on <= day
            )
            result[day] = {row[0]: (int(row[1] * 100), int(row[2] * 100)) for row in unit.session.execute(query)}
        left = sum(amount - paid for amount, paid in result[day].values())
        assert sum(row.balance for row in app.dues.debts(day)) == Decimal(left).scaleb(-2)
    return result, {row.number: int(row.credit * 100) for row in app.dues.payments() if row.cancelled_on is None}


@pytest.mark.parametrize("backend", ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def test_every_figure_of_every_day_is_the_same_after_the_upgrade(
    backend: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    target = str(tmp_path / "old.secretariat")
    if backend == "postgresql":
        target = request.getfixturevalue("server").format(name="olddues")
        import psycopg

        with psycopg.connect(target.replace("/olddues", "/postgres"), autocommit=True) as connection:
            connection.execute("CREATE DATABASE olddues TEMPLATE template0")
    create_at_revision(BEFORE, target, tmp_path, monkeypatch)
    store = Store.open(target)
    with store.write("Sample") as unit:
        _fill(unit.session.connection(), random.Random(7))
    before = figures(store.engine)
    assert len(before[0][DAYS[-1]]) > 30
    assert any(before[1].values())
    store.close()
    monkeypatch.undo()
    application = Application(Store.open(target))
    assert figures_now(application) == before
    application.close()


def test_the_demonstration_of_before_keeps_every_figure(
    demonstration: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision(BEFORE, file, tmp_path, monkeypatch)
    with raw_connection(file, mode="rw") as connection:
        connection.execute("PRAGMA foreign_keys = OFF")
        connection.execute(f"ATTACH '{demonstration}' AS full")
        for (table,) in connection.execute("SELECT name FROM main.sqlite_master WHERE type = 'table'").fetchall():
            if table not in ("alembic_version", "sqlite_sequence"):
                shape = connection.execute(f'PRAGMA main.table_info("{table}")').fetchall()
                columns = ", ".join(f'"{row[1]}"' for row in shape)
                held = " AND ".join(f'"{row[1]}" IS NOT NULL' for row in shape if row[3])
                source = FORMER_TABLES.get(table, f'full."{table}"')
                kept = f"SELECT {columns} FROM {source} WHERE {held}"
                connection.execute(f'INSERT OR REPLACE INTO main."{table}" ({columns}) {kept}')
        connection.execute("PRAGMA user_version = 0")
        connection.commit()
    before = figures(sa.create_engine(f"sqlite:///{file}"))
    monkeypatch.undo()
    application = Application(Store.open(file))
    assert figures_now(application) == before
    assert build_integrity_report(application)["integrity"] == "ok"
    assert any(row.method == "cheque" for row in application.dues.payments())
    assert not application.dues.undeposited_cheques().ids, "the cheques of before are at the bank"
    application.close()


def test_what_moved_money_before_can_no_longer_be_replayed_but_a_change_to_a_due_can(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision(BEFORE, file, tmp_path, monkeypatch)
    done = (
        ("Credit used", ["allocation insert"], None),
        ("Payment cancelled", ["payment update", "due update"], None),
        ("Payment recorded", ["payment insert", "allocation insert"], None),
        ("Payment recorded", ["payment insert", "allocation insert"], 4),
        ("Members imported", ["payment block", "allocation block"], None),
        ("Due cancelled", ["due update"], None),
    )
    with raw_connection(file, mode="rw") as connection:
        for id_, (message, changes, undone_by) in enumerate(done, start=1):
            connection.execute(
                "INSERT INTO journal_entry (id, at, actor, seat, kind, message, message_values, is_undoable, undone_by)"
                " VALUES (?, '2027-01-01 00:00:00', '', 'here', 'do', ?, '{}', 1, ?)",
                (id_, message, undone_by),
            )
            connection.executemany(
                "INSERT INTO journal_change (entry_id, table_name, operation, first_id, last_id)"
                " VALUES (?, ?, ?, 1, 1)",
                [(id_, *change.split()) for change in changes],
            )
        connection.commit()
    monkeypatch.undo()
    application = Application(Store.open(file, workstation="here"))
    with raw_connection(file) as connection:
        kept = [row[0] for row in connection.execute("SELECT is_undoable FROM journal_entry ORDER BY id")]
    assert kept == [0, 0, 0, 0, 0, 1]
    with pytest.raises(NothingToUndoError):
        application.undo(1)
    application.close()


def _fill(connection: sa.Connection, chance: random.Random) -> None:
    """Members with dues of three years, and payments of every kind: of two dues, in part, too much, cancelled."""
    tables = sa.MetaData()
    tables.reflect(
        connection, only=["category", "scale", "campaign", "party", "membership", "due", "payment", "allocation"]
    )

    def add(table: str, **values: Any) -> int:
        row = {
            column.name: _nothing(column)
            for column in tables.tables[table].columns
            if not column.nullable and not column.primary_key
        }
        result = connection.execute(tables.tables[table].insert().values(**row | {"version": 1} | values))
        return int(result.inserted_primary_key[0])  # type: ignore[index]

    category = add("category", name="Entreprises")
    scale = add("scale", name="Barème")
    years = {year: add("campaign", year=year, scale_id=scale) for year in (2025, 2026, 2027)}
    for rank in range(1, 16):
        party = add("party", name=f"P{rank}", kind="organisation")
        member = add("membership", party_id=party, category_id=category, state="active", number=f"{rank:04d}")
        for year, campaign in years.items():
            called_on = date(year, 1, 4)
            due = add(
                "due",
                campaign_id=campaign,
                party_id=party,
                membership_id=member,
                category_id=category,
                reference=f"COT-{year}-{rank:04d}",
                full_amount=60000,
                amount=chance.choice([30000, 45050, 60000]),
                starts_on=date(year, 1, 1),
                ends_on=date(year, 12, 31),
                called_on=called_on,
                due_on=date(year, 2, 28),
                cancelled_on=date(year, 9, 1) if chance.random() < 0.1 else None,
            )
            for part in _parts(chance):
                paid_on = called_on + timedelta(days=chance.randrange(300))
                payment = add(
                    "payment",
                    party_id=party,
                    number=f"{due}-{part}",
                    paid_on=paid_on,
                    amount=part,
                    method="cheque",
                    cancelled_on=paid_on + timedelta(days=40) if chance.random() < 0.2 else None,
                )
                if given := chance.choice([0, part, part, part - 1000]):
                    add("allocation", payment_id=payment, due_id=due, amount=given)


def _parts(chance: random.Random) -> Iterator[int]:
    yield from chance.choice([(), (30000,), (10000, 12050), (15000,)])


def _nothing(column: sa.Column[Any]) -> Any:
    """Return a placeholder value for a required column."""
    kinds: tuple[tuple[type, Any], ...] = ((sa.Boolean, False), (sa.Date, date(2025, 1, 1)), (sa.Integer, 1))
    return next((value for kind, value in kinds if isinstance(column.type, kind)), "")
