"""Test that upgrading a file from revision 0016 changes the dues figures of no day."""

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

OLD_REVISION = "0016"
# The former rule: a cancelled payment or due counted on no day, even before its cancellation.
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


def read_old_figures(engine: sa.Engine) -> tuple[Figures, dict[str, int]]:
    """Read with raw SQL each due's (amount, paid) by day, and each payment's remaining credit."""
    with engine.connect() as connection:
        owed = {}
        for day in DAYS:
            dues = connection.execute(sa.text(OWED), {"day": day})
            owed[day] = {reference: (int(amount), int(paid)) for reference, amount, paid in dues}
        return owed, {number: int(credit) for number, credit in connection.execute(sa.text(CREDIT))}


def read_upgraded_figures(app: Application) -> tuple[Figures, dict[str, int]]:
    """Compute the same values as ``read_old_figures`` through the current application."""
    result: Figures = {}
    for day in DAYS:
        ledger = DuesBalanceSql(day)
        with app.store.read() as unit:
            query = ledger.select_dues(Due.reference, ledger.amount, ledger.paid).where(
                is_due_active(day), Due.called_on <= day
            )
            dues = unit.session.execute(query)
            result[day] = {reference: (int(amount * 100), int(paid * 100)) for reference, amount, paid in dues}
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

    create_at_revision(OLD_REVISION, target, tmp_path, monkeypatch)
    store = Store.open(target)
    with store.write("Sample") as unit:
        _fill(unit.session.connection(), random.Random(7))

    before = read_old_figures(store.engine)
    dues_by_day, credit_by_payment = before
    assert len(dues_by_day[DAYS[-1]]) > 30
    assert any(credit_by_payment.values())
    store.close()

    monkeypatch.undo()
    application = Application(Store.open(target))
    assert read_upgraded_figures(application) == before
    application.close()


def test_demonstration_copied_into_the_old_schema_keeps_every_figure(
    demonstration: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision(OLD_REVISION, file, tmp_path, monkeypatch)
    with raw_connection(file, mode="rw") as connection:
        connection.execute("PRAGMA foreign_keys = OFF")
        connection.execute(f"ATTACH '{demonstration}' AS full")
        for (table,) in connection.execute("SELECT name FROM main.sqlite_master WHERE type = 'table'").fetchall():
            if table not in ("alembic_version", "sqlite_sequence"):
                shape = connection.execute(
                    "SELECT name, \"notnull\" FROM pragma_table_info(?, 'main')", (table,)
                ).fetchall()
                columns = ", ".join(f'"{name}"' for name, _is_required in shape)
                condition = " AND ".join(f'"{name}" IS NOT NULL' for name, is_required in shape if is_required)
                source = FORMER_TABLES.get(table, f'full."{table}"')
                query = f"SELECT {columns} FROM {source} WHERE {condition}"
                connection.execute(f'INSERT OR REPLACE INTO main."{table}" ({columns}) {query}')
        connection.execute("PRAGMA user_version = 0")
        connection.commit()

    before = read_old_figures(sa.create_engine(f"sqlite:///{file}"))
    monkeypatch.undo()

    application = Application(Store.open(file))
    assert read_upgraded_figures(application) == before
    assert build_integrity_report(application)["integrity"] == "ok"
    assert any(row.method == "cheque" for row in application.dues.payments())
    assert not application.dues.undeposited_cheques().ids, "cheques from before the upgrade count as deposited"
    application.close()


def test_old_actions_on_payments_can_no_longer_be_undone_but_a_change_to_a_due_can(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision(OLD_REVISION, file, tmp_path, monkeypatch)

    entries = (
        ("Credit used", ["allocation insert"], None),
        ("Payment cancelled", ["payment update", "due update"], None),
        ("Payment recorded", ["payment insert", "allocation insert"], None),
        ("Payment recorded", ["payment insert", "allocation insert"], 4),
        ("Members imported", ["payment block", "allocation block"], None),
        ("Due cancelled", ["due update"], None),
    )
    with raw_connection(file, mode="rw") as connection:
        for id_, (message, changes, undone_by) in enumerate(entries, start=1):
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
        undoable_flags = [row[0] for row in connection.execute("SELECT is_undoable FROM journal_entry ORDER BY id")]
    assert undoable_flags == [0, 0, 0, 0, 0, 1]
    with pytest.raises(NothingToUndoError):
        application.undo(1)
    application.close()


def _fill(connection: sa.Connection, rng: random.Random) -> None:
    """Add members with three years of dues, and payments that are partial, excessive, unallocated or cancelled."""
    tables = sa.MetaData()
    tables.reflect(
        connection, only=["category", "scale", "campaign", "party", "membership", "due", "payment", "allocation"]
    )

    def add(table: str, **values: Any) -> int:
        row = {
            column.name: _get_placeholder(column)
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
                amount=rng.choice([30000, 45050, 60000]),
                starts_on=date(year, 1, 1),
                ends_on=date(year, 12, 31),
                called_on=called_on,
                due_on=date(year, 2, 28),
                cancelled_on=date(year, 9, 1) if rng.random() < 0.1 else None,
            )
            for part in _draw_payment_amounts(rng):
                paid_on = called_on + timedelta(days=rng.randrange(300))
                payment = add(
                    "payment",
                    party_id=party,
                    number=f"{due}-{part}",
                    paid_on=paid_on,
                    amount=part,
                    method="cheque",
                    cancelled_on=paid_on + timedelta(days=40) if rng.random() < 0.2 else None,
                )
                if given := rng.choice([0, part, part, part - 1000]):
                    add("allocation", payment_id=payment, due_id=due, amount=given)


def _draw_payment_amounts(rng: random.Random) -> Iterator[int]:
    yield from rng.choice([(), (30000,), (10000, 12050), (15000,)])


def _get_placeholder(column: sa.Column[Any]) -> Any:
    """Return a placeholder value for a required column."""
    kinds: tuple[tuple[type, Any], ...] = ((sa.Boolean, False), (sa.Date, date(2025, 1, 1)), (sa.Integer, 1))
    return next((value for kind, value in kinds if isinstance(column.type, kind)), "")
