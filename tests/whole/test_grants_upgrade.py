"""Grants show the same figures once their money is in the book, and nothing is counted twice."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.grants.rules import GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.rows import ReceivableFilter, TransactionFilter
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.slow  # upgrades of old files

_ANY = {bool: False, int: 0, str: "", date: date(2025, 1, 1)}
_GRANT = {"funder_id": 1, "action_id": 1, "aid": "money", "year_from": 2025, "gap_percent": 10, "asked": 100}


def _insert(connection: sa.Connection, name: str, /, **given: Any) -> None:
    table = sa.Table(name, sa.MetaData(), autoload_with=connection, resolve_fks=False)
    needed = [
        column for column in table.columns if not (column.nullable or column.server_default or column.primary_key)
    ]
    values = {column.name: _ANY[column.type.python_type] for column in needed}
    values |= {column.name: 1 for column in needed if column.foreign_keys or column.name == "version"}
    connection.execute(table.insert().values(values | given))


def _fill(connection: sa.Connection) -> None:
    _insert(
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
    _insert(connection, "books_lock", until=date(2025, 12, 31), last_line_id=9)
    _insert(connection, "funder", name="Région", papers="{}")
    _insert(connection, "task", text="Animation")
    _insert(connection, "bank_account")
    _insert(connection, "bank_statement")
    lines = (
        (date(2025, 4, 15), 300_000, "grant"),
        (date(2025, 6, 2), -42_000, "other"),
        (date(2026, 2, 3), 70_000, "grant"),
    )
    for line_id, (day, amount, heading) in enumerate(lines, 1):
        _insert(connection, "bank_line", booked_on=day, amount=amount, fingerprint=str(line_id))
        _insert(connection, "bank_match", line_id=line_id, kind="classed", amount=amount, heading=heading)
    _insert(connection, "subsidy", **_GRANT, year_to=2025, granted=500_000, answers='{"gap:2": "Un poste"}')
    _insert(connection, "subsidy", **_GRANT, year_to=2026, granted=200_001, answers="{}")
    for subsidy_id, kind, day, amount, line_id in (
        (1, "decision", date(2025, 3, 15), None, None),
        (1, "advance", None, 300_000, 1),
        (1, "balance", date(2025, 12, 20), 150_000, None),
        (2, "decision", date(2025, 3, 15), None, None),
        (2, "advance", date(2026, 1, 28), 70_000, None),
        (2, "advance", date(2026, 9, 1), 60_000, None),
        (2, "advance", None, 60_000, None),
    ):
        _insert(
            connection, "subsidy_step", subsidy_id=subsidy_id, kind=kind, done_on=day, amount=amount, line_id=line_id
        )
    for expense_id, (nature, paid) in enumerate((("62", 42_000), ("64", 900_000), ("68", 0)), 1):
        _insert(connection, "expense", label=nature, year=2025, nature=nature, paid=paid)
        _insert(connection, "expense_share", expense_id=expense_id, percent=50, planned=10_000)


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> Iterator[Application]:
    target = str(tmp_path / "old.secretariat")
    if request.param == "postgresql":
        import psycopg

        server = request.getfixturevalue("server")
        target = server.format(name="oldgrants")
        with psycopg.connect(server.format(name="postgres"), autocommit=True) as connection:
            connection.execute("CREATE DATABASE oldgrants TEMPLATE template0")
    with monkeypatch.context() as patch:
        create_at_revision("0032", target, tmp_path, patch)
        store = Store.open(target)
        with store.engine.execution_options(secretariat_write=True).begin() as connection:
            _fill(connection)
        store.close()
    app = Application(Store.open(target))
    yield app
    app.close_without_backup()


def test_grants_keep_their_figures_and_the_book_gains_only_what_it_lacked(upgraded: Application) -> None:
    first, second = (upgraded.service(GrantsService).detail(id_) for id_ in (1, 2))
    assert (first.row.granted, first.row.received, first.row.awaited) == (5000, 4500, 0)
    assert first.row.step(GrantStepKind.BALANCE).done_on == date(2025, 12, 20)
    assert (first.actual_cost, first.planned, first.answers[f"gap:{first.lines[0].id}"]) == (4710, 300, "Un poste")
    assert [step.done_on for step in second.row.advances] == [date(2026, 2, 3), date(2026, 9, 1), None]
    assert [row.balance for row in upgraded.ledger.receivables(ReceivableFilter())] == [second.row.awaited]
    assert [row.amount for row in upgraded.ledger.transactions(TransactionFilter())] == [600, 700, -420, 3000]
    assert len(upgraded.ledger.conversion_notes()) == 6
