"""Test that dues requested with a future date count in the accounts only from that date."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.accounts_tab.transaction_list import TransactionListService
from secretariat.features.dues.commands import RecordPayment, StartSeason
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.backdating import on_day
from tests.helpers.due_shares import LicenceClub
from tests.helpers.services.dues_sample import build_dues_call, prepare, save_scale

CALLED_ON = date(2027, 6, 15)
YEAR = AccountingPeriod(date(2027, 1, 1), date(2027, 12, 31))


def read_owed_totals(app: Application) -> set[Decimal]:
    """Return what is owed according to each screen and to the accountant's files."""
    accounts = app.closing.accounts(YEAR)
    return {
        sum(row.owed for row in app.dues.debts_detail().rows),
        sum(row.balance for row in app.service(TransactionListService).overview().owed),
        app.ledger.report(2027).owed,
        sum(row.balance for row in accounts.owed),
        sum(row.owed for row in accounts.dues),
    }


@pytest.mark.both_databases
def test_dues_requested_with_a_future_date_count_everywhere_from_that_date(app: Application) -> None:
    members = prepare(app)
    app.dues.call_dues(build_dues_call(save_scale(app), called_on=CALLED_ON))
    asked = sum(due.called for due in app.dues.campaign_detail().rows)
    app.dues.record_payment(RecordPayment(party_id=members["Caillou"], paid_on=app.today, amount=Decimal(100)))

    with on_day(app, CALLED_ON - timedelta(days=1)):
        assert read_owed_totals(app) == {0}
        assert {entry.on for entry in app.closing.accounts(YEAR).entries} == {date(2027, 6, 1)}
        assert sum(row.balance for row in app.service(TransactionListService).overview().requested_later) == asked - 100
    with on_day(app, CALLED_ON):
        assert read_owed_totals(app) == {asked - 100}


def test_a_clubs_early_renewal_is_not_set_apart(app: Application) -> None:
    bea = LicenceClub(app).add("Bea Noel")
    app.dues.start_season(StartSeason(year=2027, rates=app.dues.rates()))
    app.dues.enrol([bea], 2027)

    overview = app.service(TransactionListService).overview()

    assert [row.year for row in overview.owed] == ["2026-2027", "2027-2028"]
