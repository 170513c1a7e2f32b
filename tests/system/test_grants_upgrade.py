"""Test that grants show the same figures once their money is in the ledger, and that nothing is counted twice."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.features.grants.rules import GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from tests.helpers.old_rows import insert_row, open_upgraded

pytestmark = pytest.mark.gate

_GRANT = {"funder_id": 1, "action_id": 1, "aid": "money", "year_from": 2025, "gap_percent": 10, "asked": 100}


def _fill(connection: sa.Connection) -> None:
    insert_row(
        connection,
        "association",
        time_zone="Europe/Paris",
        currency="EUR",
        year_kind="civil",
        year_start_month=1,
        territory="metropole",
        departements="[]",
        enabled_features='["grants"]',
    )
    insert_row(connection, "books_lock", until=date(2025, 12, 31), last_line_id=9)
    insert_row(connection, "funder", name="Région", papers="{}")
    insert_row(connection, "task", text="Animation")

    insert_row(connection, "bank_account")
    insert_row(connection, "bank_statement")
    lines = (
        (date(2025, 4, 15), 300_000, "grant"),
        (date(2025, 6, 2), -42_000, "other"),
        (date(2026, 2, 3), 70_000, "grant"),
    )
    for line_id, (day, amount, heading) in enumerate(lines, 1):
        insert_row(connection, "bank_line", booked_on=day, amount=amount, fingerprint=str(line_id))
        insert_row(connection, "bank_match", line_id=line_id, kind="classed", amount=amount, heading=heading)

    insert_row(connection, "subsidy", **_GRANT, year_to=2025, granted=500_000, answers='{"gap:2": "Un poste"}')
    insert_row(connection, "subsidy", **_GRANT, year_to=2026, granted=200_001, answers="{}")
    for subsidy_id, kind, day, amount, line_id in (
        (1, "decision", date(2025, 3, 15), None, None),
        (1, "advance", None, 300_000, 1),
        (1, "balance", date(2025, 12, 20), 150_000, None),
        (2, "decision", date(2025, 3, 15), None, None),
        (2, "advance", date(2026, 1, 28), 70_000, None),
        (2, "advance", date(2026, 9, 1), 60_000, None),
        (2, "advance", None, 60_000, None),
    ):
        insert_row(
            connection, "subsidy_step", subsidy_id=subsidy_id, kind=kind, done_on=day, amount=amount, line_id=line_id
        )

    for expense_id, (nature, paid) in enumerate((("62", 42_000), ("64", 900_000), ("68", 0)), 1):
        insert_row(connection, "expense", label=nature, year=2025, nature=nature, paid=paid)
        insert_row(connection, "expense_share", expense_id=expense_id, percent=50, planned=10_000)


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded_app(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Application]:
    yield from open_upgraded("0032", _fill, tmp_path, request)


def test_grants_keep_their_figures_and_the_ledger_gains_only_missing_transactions(upgraded_app: Application) -> None:
    first, second = (upgraded_app.service(GrantsService).detail(id_) for id_ in (1, 2))
    assert (first.row.granted, first.row.received, first.row.awaited) == (5000, 4500, 0)
    assert first.row.step(GrantStepKind.BALANCE).done_on == date(2025, 12, 20)
    assert (first.actual_cost, first.planned) == (4710, 300)
    assert first.answers[f"gap:{first.lines[0].id}"] == "Un poste"
    assert [step.done_on for step in second.row.advances] == [date(2026, 2, 3), date(2026, 9, 1), None]
    assert [row.balance for row in upgraded_app.ledger.receivables(ReceivableFilter())] == [second.row.awaited]
    assert [row.amount for row in upgraded_app.ledger.transactions(TransactionFilter())] == [600, 700, -420, 3000]
    assert len(upgraded_app.ledger.conversion_notes()) == 6
