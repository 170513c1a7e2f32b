"""Test that upgrading a file from before the single ledger keeps ticket balances and counts each payment once."""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.kinds import AccountingBasis
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate

LOCKED_UNTIL = date(2026, 12, 31)
LOCKED_DAY = date(2026, 11, 5)
OPEN_DAY = date(2027, 3, 5)


class OldPlace(NamedTuple):
    """Describe a place of the old file, in cents, and what it must show after the upgrade, in euros."""

    event_id: int
    state: str
    kept: int
    typed_payments: list[tuple[int, str]]  # amount and method
    bank_lines: list[tuple[int, str]]  # amount and text
    paid: int
    left: int


# Each place costs 35 €. Event 1 is in the locked period, and event 2 after it.
PLACES = {
    "typed and banked": OldPlace(2, "present", 0, [(3500, "transfer")], [(3500, "VIR LUC")], paid=35, left=0),
    "cash beside a transfer": OldPlace(2, "present", 0, [(1000, "cash")], [(2000, "VIR ZOE")], paid=30, left=5),
    "cheque partly banked": OldPlace(2, "present", 0, [(3500, "cheque")], [(2000, "REMISE CHÈQUES")], paid=35, left=0),
    "kept": OldPlace(2, "cancelled", 2000, [(3500, "cash"), (-1000, "cash")], [], paid=25, left=-5),
    "waiting": OldPlace(2, "waiting", 0, [(3500, "cash")], [], paid=35, left=-35),
    "unpaid": OldPlace(2, "absent", 0, [], [], paid=0, left=35),
    "locked and banked": OldPlace(1, "present", 0, [], [(3500, "VIR ANA")], paid=35, left=0),
    "locked cash": OldPlace(1, "present", 0, [(3500, "cash")], [], paid=35, left=0),
}


def insert(connection: sa.Connection, table_name: str, **values: Any) -> int:
    """Insert a row, giving blank values to the required columns that are left out, and return its id."""
    table = sa.Table(table_name, sa.MetaData(), autoload_with=connection, resolve_fks=False)
    for column in table.c:
        if not (column.nullable or column.primary_key or column.server_default or column.name in values):
            kind = column.type.python_type
            values[column.name] = {date: LOCKED_DAY, datetime: datetime(2026, 10, 1)}.get(kind) or kind()
    return connection.execute(table.insert().values(values)).inserted_primary_key[0]


def fill_old_file(connection: sa.Connection) -> None:
    insert(
        connection,
        "association",
        name="Club",
        currency="EUR",
        time_zone="Europe/Paris",
        territory="metropole",
        year_kind="fixed",
        year_start_month=1,
        member_kind="persons",
    )
    account_id = insert(connection, "bank_account", name="Banque")
    statement_id = insert(connection, "bank_statement", account_id=account_id)
    insert(connection, "books_lock", until=LOCKED_UNTIL, locked_on=date(2027, 1, 9), last_line_id=99)

    for day in (LOCKED_DAY, OPEN_DAY):
        hours = dict.fromkeys(("starts_at", "ends_at"), datetime(day.year, day.month, day.day, 9))
        fields = {"kind": "training", "mode": "on_site", "state": "open", "time_zone": "Europe/Paris"}
        insert(connection, "event", uid=str(day), title="Stage", **fields, **hours)

    for name, place in PLACES.items():
        day = LOCKED_DAY if place.event_id == 1 else OPEN_DAY
        registration_id = insert(
            connection,
            "registration",
            event_id=place.event_id,
            name=name,
            state=place.state,
            price=3500,
            kept=place.kept,
        )
        for amount, method in place.typed_payments:
            insert(
                connection,
                "registration_payment",
                registration_id=registration_id,
                amount=amount,
                method=method,
                paid_on=day,
            )
        for amount, text in place.bank_lines:
            line = {
                "account_id": account_id,
                "statement_id": statement_id,
                "booked_on": day,
                "fingerprint": registration_id,
            }
            line_id = insert(connection, "bank_line", amount=amount, text=text, **line)
            match = {"kind": "classed", "heading": "event", "registration_id": registration_id, "matched_on": day}
            insert(connection, "bank_match", line_id=line_id, amount=amount, **match)


def test_upgrade_keeps_what_places_paid_and_owe_and_the_locked_income(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, clock: FixedClock
) -> None:
    target = str(tmp_path / "old.secretariat")
    with monkeypatch.context() as patch:
        create_at_revision("0032", target, tmp_path, patch)
        store = Store.open(target)
        with store.engine.execution_options(secretariat_write=True).begin() as connection:
            fill_old_file(connection)
        store.close()

    app = Application(Store.open(target, clock=clock))
    rows = [row for event_id in (1, 2) for row in app.events.registrations(event_id)]
    assert {row.name: (row.paid, row.left) for row in rows} == {
        name: (place.paid, place.left) for name, place in PLACES.items()
    }
    assert {account.kind: account.balance for account in app.ledger.accounts()} == {
        "bank": 125,
        "cash": 70,
        "cheques": 0,
    }

    # The income of the locked period stays that of its one bank line.
    with app.store.read() as unit:
        for basis in AccountingBasis:
            locked = load_entries(unit.session, basis, LOCKED_UNTIL)
            assert sum(entry.sum_postings(TargetKind.CATEGORY) for entry in locked) == -35

    # Upgraded places can be refunded like new ones.
    app.events.cancel_event(1)
    assert [row.left for row in app.events.registrations(1)] == [-35, -35]
    app.close_without_backup()
