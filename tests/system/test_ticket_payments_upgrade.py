"""Test that upgrading a file from before the single ledger keeps ticket balances and counts each payment once."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from typing import NamedTuple

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.kinds import AccountingBasis
from tests.helpers.early_books import DATABASES, insert_row, open_upgraded_book

pytestmark = pytest.mark.upgrade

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


def fill_old_file(connection: sa.Connection) -> None:
    insert_row(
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
    account_id = insert_row(connection, "bank_account", name="Banque")
    statement_id = insert_row(connection, "bank_statement", account_id=account_id)
    insert_row(connection, "books_lock", until=LOCKED_UNTIL, locked_on=date(2027, 1, 9), last_line_id=99)

    for day in (LOCKED_DAY, OPEN_DAY):
        hours = dict.fromkeys(("starts_at", "ends_at"), datetime(day.year, day.month, day.day, 9))
        fields = {"kind": "training", "mode": "on_site", "state": "open", "time_zone": "Europe/Paris"}
        insert_row(connection, "event", uid=str(day), title="Stage", **fields, **hours)

    for name, place in PLACES.items():
        day = LOCKED_DAY if place.event_id == 1 else OPEN_DAY
        registration_id = insert_row(
            connection,
            "registration",
            event_id=place.event_id,
            name=name,
            state=place.state,
            price=3500,
            kept=place.kept,
            registered_at=datetime(2026, 10, 1),
        )
        for amount, method in place.typed_payments:
            insert_row(
                connection,
                "registration_payment",
                registration_id=registration_id,
                amount=amount,
                method=method,
                paid_on=day,
                payer_email=f"payeur{registration_id}@example.org",
            )
        for amount, text in place.bank_lines:
            line = {
                "account_id": account_id,
                "statement_id": statement_id,
                "booked_on": day,
                "fingerprint": registration_id,
            }
            line_id = insert_row(connection, "bank_line", amount=amount, text=text, **line)
            match = {"kind": "classed", "heading": "event", "registration_id": registration_id, "matched_on": day}
            insert_row(connection, "bank_match", line_id=line_id, amount=amount, **match)


@pytest.fixture(params=DATABASES)
def app(request: pytest.FixtureRequest, clock: FixedClock) -> Iterator[Application]:
    with open_upgraded_book(fill_old_file, request.param, request, clock) as upgraded:
        yield upgraded


def test_upgrade_keeps_what_places_paid_and_owe_and_the_locked_income(app: Application) -> None:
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

        note = unit.session.scalar(sa.text("SELECT note FROM ledger_transaction ORDER BY id LIMIT 1"))
    assert note == "payeur1@example.org"

    # Upgraded places can be refunded like new ones.
    app.events.cancel_event(1)
    assert [row.left for row in app.events.registrations(1)] == [-35, -35]
