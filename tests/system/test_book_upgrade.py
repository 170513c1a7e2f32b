"""Test that the upgrade to a single ledger keeps payments, slips, debts and the totals of locked periods.

Each file of ``tests/data/books_0032`` holds the rows that the program wrote at that revision during a generated
year of bounces, refunds, slips, invoices and bank lines, and the figures that it then gave.
"""

from __future__ import annotations

import json
import lzma
from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rules.entries import PostingTarget, TargetKind
from secretariat.features.ledger.rules.kinds import AccountingBasis
from tests.helpers.early_books import open_upgraded_book

pytestmark = pytest.mark.upgrade

_LEDGER_NUMBERS = {
    PostingTarget(TargetKind.RECEIVABLE): "411000",
    PostingTarget(TargetKind.CREDIT): "419100",
    PostingTarget(TargetKind.VAT): "445710",
    PostingTarget(TargetKind.UNKNOWN_CREDIT): "471000",
    PostingTarget(TargetKind.DEFERRED_INCOME): "487000",
    PostingTarget(TargetKind.ADVANCE_DUES): "487000",
}
Upgraded = tuple[Application, dict[str, Any]]


@pytest.fixture(
    params=["first-sqlite", "second-sqlite", pytest.param("first-postgresql", marks=pytest.mark.postgresql)]
)
def upgraded(request: pytest.FixtureRequest) -> Iterator[Upgraded]:
    name, database = request.param.split("-")
    archive = Path(__file__).parents[1] / "data" / "books_0032" / f"{name}.json.xz"
    old = json.loads(lzma.decompress(archive.read_bytes()))

    def fill(connection: sa.Connection) -> None:
        for table, (columns, *rows) in old["tables"].items():
            _insert(connection, table, columns, rows)

    clock = FixedClock(datetime.fromisoformat(f"{old['today']}T10:00+00:00"))
    with open_upgraded_book(fill, database, request, clock) as app:
        yield app, old


def _insert(connection: sa.Connection, name: str, columns: list[str], rows: list[list[Any]]) -> None:
    table = sa.Table(name, sa.MetaData(), autoload_with=connection)
    connection.execute(table.delete())
    for row in rows:
        values = dict(zip(columns, row, strict=True))
        for column in table.columns:
            if column.type.python_type in (date, datetime) and values[column.name]:
                values[column.name] = column.type.python_type.fromisoformat(values[column.name])
        connection.execute(table.insert().values(values))
    if rows and connection.dialect.name == "postgresql":
        connection.execute(sa.text(f"SELECT setval('{name}_id_seq', {rows[-1][0]})"))


def _sum_by_account_number(app: Application, last_on: date) -> dict[str, Decimal]:
    numbers = {PostingTarget(TargetKind.ACCOUNT, row.id): row.ledger_number for row in app.ledger.accounts()}
    numbers |= {PostingTarget(TargetKind.CATEGORY, row.id): row.ledger_number for row in app.ledger.categories()}
    totals: Counter[str] = Counter()
    with app.store.read() as unit:
        for entry in load_entries(unit.session, AccountingBasis.ACCRUAL, last_on):
            for posting in entry.postings:
                number = numbers.get(posting.target) or _LEDGER_NUMBERS[PostingTarget(posting.target.kind)]
                totals[number] += posting.amount
    return {number: Decimal(total) for number, total in totals.items() if total}


def _join_advances(totals: dict[str, Decimal]) -> dict[str, Decimal]:
    """Add up the two accounts of advances: a due paid before its season was a credit, and is now deferred income."""
    others = {number: total for number, total in totals.items() if number not in ("419100", "487000")}
    return others | {"advances": totals.get("419100", Decimal(0)) + totals.get("487000", Decimal(0))}


def test_upgrade_keeps_payments_slips_debts_and_locked_totals(upgraded: Upgraded) -> None:
    app, old = upgraded
    assert old["payments"] == [
        [
            *map(str, (row.number, row.paid_on, row.amount, row.name, row.credit, row.cancelled_on, row.kept_until)),
            row.deposit_slip,
            [str(refund.amount) for refund in row.refunds],
        ]
        for row in app.dues.payments()
    ]

    assert old["slips"] == [
        [row.number, str(row.deposited_on), str(row.total), row.cheque_count, str(row.cancelled_on), row.is_matched]
        for row in app.dues.deposit_slips()
    ]

    for day, debts in old["debts"].items():
        assert [
            [row.reference, str(row.called), str(row.paid)] for row in app.dues.debts(date.fromisoformat(day))
        ] == debts

    for day, totals in old["totals"].items():
        expected = {number: Decimal(total) for number, total in totals.items()}
        actual = _sum_by_account_number(app, date.fromisoformat(day))
        assert _join_advances(actual) == _join_advances(expected)

    with app.store.read() as unit:
        notes = unit.session.scalars(sa.text("SELECT text FROM kept_item")).all()
    assert any("somme à identifier" in note for note in notes), "lines were left unexplained"

    # The upgraded ledger takes a new transaction.
    bank = app.ledger.accounts()[0]
    rent = app.ledger.categories()[-1]
    split = SplitDraft(Decimal(-600), category_id=rent.id)
    app.ledger.save_transaction(SaveTransaction(paid_on=app.today, account_id=bank.id, splits=(split,)))
    assert app.ledger.accounts()[0].balance == bank.balance - 600
