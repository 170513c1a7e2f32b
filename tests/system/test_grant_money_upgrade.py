"""Test that grants show the same figures once their money is in the ledger, and that nothing is counted twice."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.grants.queries import load_grant
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from tests.helpers.early_books import DATABASES, insert_row, open_upgraded_book
from tests.helpers.kept_items import read_lines

pytestmark = pytest.mark.upgrade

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
        insert_row(connection, "expense", label=f"Ligne {nature}", year=2025, nature=nature, paid=paid)
        insert_row(connection, "expense_share", expense_id=expense_id, percent=50, planned=10_000)


@pytest.fixture(params=DATABASES)
def app(request: pytest.FixtureRequest, clock: FixedClock) -> Iterator[Application]:
    with open_upgraded_book(_fill, request.param, request, clock) as upgraded:
        yield upgraded


def test_grants_keep_their_figures_and_texts_and_the_ledger_gains_only_missing_transactions(app: Application) -> None:
    with app.store.read() as unit:
        first = load_grant(unit.session, 1)
        second = load_grant(unit.session, 2)
        titles = unit.session.scalars(sa.text("SELECT title FROM kept_item")).all()

    assert (first.granted, first.received, first.awaited) == (5000, 4500, 0)
    assert "Un poste" in first.note
    assert [payment.paid_on for payment in second.payments] == [date(2026, 2, 3), date(2026, 9, 1)]
    assert [row.balance for row in app.ledger.receivables(ReceivableFilter())] == [second.awaited]
    assert [row.amount for row in app.ledger.transactions(TransactionFilter())] == [600, 700, -420, 3000]
    assert "Dépense prévue\u00a0: Ligne 68" in titles, "nothing was paid, so it has no transaction"


def test_a_funder_whose_payment_is_kept_is_named_but_is_no_person_to_erase(app: Application) -> None:
    assert "Financeur : Région" in read_lines(app, "Somme reçue hors des comptes")
    assert not app.privacy.people()
