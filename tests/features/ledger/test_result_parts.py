"""Test the result by class or event, and the supplements of the financial report."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.closing.commands import SetClosingDate, UnlockAccounts
from secretariat.features.closing.rules.errors import PeriodLockedError
from secretariat.features.dues.commands import MergeActivities, RecordPayment
from secretariat.features.ledger.commands import RecordRefund, SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import AccountingBasis, CategoryKey, PaymentMethod
from tests.helpers.club_year import find_category
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person
from tests.helpers.financial_reports import assert_figures_equal_their_lists
from tests.helpers.services.events import draft

CASH = AccountingBasis.CASH
ACCRUAL = AccountingBasis.ACCRUAL
AUTUMN = date(2026, 11, 3)
GENERAL = ""


@pytest.fixture
def club(app: Application) -> DanceClub:
    """Return the club where Bea paid 20 for the rate, 300 for Jazz and 50 for the licence, a supplement."""
    club = DanceClub(app)
    app.dues.save_activities([replace(item, is_supplement=item.name == "Licence") for item in app.dues.activities()])
    return club


def read_parts(app: Application, year: int = 2026, basis: AccountingBasis | None = None) -> dict[str, object]:
    """Return (income, expenses) by name, after checking them against the result and their lists."""
    report = app.ledger.report(year, basis)
    assert_figures_equal_their_lists(app, report)
    return {row.name.split()[0] if row.name else GENERAL: (row.income, row.expenses) for row in report.breakdown.parts}


def read_licences(app: Application, year: int = 2026, basis: AccountingBasis | None = None) -> list[object]:
    return [(row.count, row.collected) for row in app.ledger.report(year, basis).breakdown.supplements]


def build_fee(app: Application, amount: int, on: date = AUTUMN, **part: int) -> SaveTransaction:
    category_id = find_category(app, CategoryKey.PROFESSIONAL_FEES)
    return SaveTransaction(paid_on=on, splits=(SplitDraft(Decimal(-amount), category_id=category_id, **part),))


def close_in_december(app: Application) -> None:
    app.closing.set_closing_date(SetClosingDate(month=12, transition=None))


@pytest.mark.both_databases
def test_classes_and_events_have_their_own_result_and_the_rest_is_general(club: DanceClub) -> None:
    app = club.app
    gala = app.events.create_event(draft("Gala", date(2027, 3, 1)))
    for command in (build_fee(app, 120, activity_id=club.jazz), build_fee(app, 80, event_id=gala), build_fee(app, 9)):
        app.ledger.save_transaction(command)
    sales = find_category(app, CategoryKey.SALES)
    app.dues.record_payment(
        RecordPayment(paid_on=AUTUMN, amount=Decimal(35), rest_category=sales, activity_id=club.eveil, allocation={})
    )
    bill = SaveReceivable(
        called_on=AUTUMN,
        amount=Decimal(-40),
        category_id=find_category(app, CategoryKey.RENT),
        description="Salle",
        counterparty="Mairie",
        activity_id=club.jazz,
    )
    app.ledger.save_receivable(bill)

    assert read_parts(app) == {"Éveil": (35, 0), "Jazz": (300, 120), "Gala": (0, 80), GENERAL: (70, 9)}
    assert read_parts(app, basis=ACCRUAL)["Jazz"] == (300, 160)


def test_a_partly_paid_due_is_spread_in_proportion_and_its_instalments_lose_no_cent(club: DanceClub) -> None:
    app = club.app
    jade = add_person(app, "Jade Abel", joined_on=app.today, activity_ids=(club.eveil, club.licence))

    def pay(amount: int) -> None:
        command = RecordPayment(party_id=jade, paid_on=app.today, amount=Decimal(amount), method=PaymentMethod.CASH)
        app.dues.record_payment(replace(command, is_another=True))

    pay(90)
    assert read_parts(app) == {"Éveil": (Decimal("66.66"), 0), "Jazz": (300, 0), GENERAL: (Decimal("93.34"), 0)}
    assert read_parts(app, basis=ACCRUAL)["Éveil"] == (200, 0)
    assert read_licences(app) == read_licences(app, basis=ACCRUAL) == [(2, Decimal("66.67"))]

    pay(90)
    pay(90)
    assert read_parts(app)["Éveil"] == (200, 0)
    assert read_licences(app) == [(2, 100)]


@pytest.mark.parametrize("basis", AccountingBasis)
def test_a_class_stopped_in_the_next_year_lowers_that_class_in_that_year(
    club: DanceClub, basis: AccountingBasis
) -> None:
    close_in_december(club.app)
    club.change_bea(stop=club.jazz)

    assert read_parts(club.app, 2026, basis) == {"Jazz": (300, 0), GENERAL: (70, 0)}
    assert read_parts(club.app, 2027, basis) == {"Jazz": (-300, 0), GENERAL: (0, 0)}
    assert (read_licences(club.app, 2026), read_licences(club.app, 2027)) == ([(1, 50)], [])


@pytest.mark.parametrize("basis", AccountingBasis)
def test_a_class_added_in_the_next_year_earns_in_that_year_only(club: DanceClub, basis: AccountingBasis) -> None:
    close_in_december(club.app)
    club.change_bea(add=club.eveil)
    club.app.dues.mark_paid([club.bea], PaymentMethod.TRANSFER, club.app.today)

    assert read_parts(club.app, 2026, basis) == {"Jazz": (300, 0), GENERAL: (70, 0)}
    assert read_parts(club.app, 2027, basis) == {"Éveil": (200, 0), GENERAL: (0, 0)}


@pytest.mark.both_databases
def test_a_locked_year_keeps_its_parts_until_it_is_unlocked(club: DanceClub) -> None:
    app = club.app
    close_in_december(app)
    fee_id = app.ledger.save_transaction(build_fee(app, 120, activity_id=club.jazz))
    app.closing.lock(date(2026, 12, 31))

    with pytest.raises(PeriodLockedError):
        app.ledger.save_transaction(replace(build_fee(app, 120, activity_id=club.eveil), id=fee_id))
    app.dues.merge_activities(MergeActivities(absorbed_id=club.jazz, kept_id=club.eveil, year=2026))
    assert read_parts(app) == {"Jazz": (300, 120), GENERAL: (70, 0)}
    assert read_licences(app) == [(1, 50)]

    app.closing.unlock(UnlockAccounts(first_on=date(2026, 1, 1), reason="Correction"))
    assert read_parts(app)["Éveil"] == (300, 0)


def test_the_expenses_of_a_merged_class_follow_its_pupils(club: DanceClub) -> None:
    club.app.ledger.save_transaction(build_fee(club.app, 120, activity_id=club.jazz))
    club.app.dues.merge_activities(MergeActivities(absorbed_id=club.jazz, kept_id=club.eveil, year=2026))

    assert read_parts(club.app) == {"Éveil": (300, 120), GENERAL: (70, 0)}


def test_a_class_with_expenses_can_be_removed_and_keeps_them(club: DanceClub) -> None:
    app = club.app
    app.ledger.save_transaction(build_fee(app, 120, activity_id=club.eveil))
    app.dues.save_activities([item for item in app.dues.activities() if item.name != "Éveil"])

    assert read_parts(app)["Éveil"] == (0, 120)


def test_the_refund_of_an_expense_follows_its_corrected_class(club: DanceClub) -> None:
    app = club.app
    fee_id = app.ledger.save_transaction(build_fee(app, 120, activity_id=club.jazz))
    bank = app.ledger.accounts()[0]
    app.ledger.record_refund(
        RecordRefund(transaction_id=fee_id, amount=Decimal(20), refunded_on=app.today, account_id=bank.id)
    )
    assert read_parts(app)["Jazz"] == (300, 100)

    app.ledger.save_transaction(replace(build_fee(app, 120, activity_id=club.eveil), id=fee_id))
    assert read_parts(app) == {"Éveil": (0, 100), "Jazz": (300, 0), GENERAL: (70, 0)}
