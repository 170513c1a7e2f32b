"""Test that a member's income is neither left unnoticed in the category of dues, nor counted again as her dues."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError
from secretariat.core.questions import answering
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.tables import assert_undoable

PAID_ON = date(2027, 9, 20)


@pytest.fixture
def club(app: Application) -> RenewingClub:
    """Return the club in October 2027, when Anne is still to renew."""
    club = RenewingClub(app)
    club.open_next_season()
    club.go_to(date(2027, 10, 15))
    return club


@pytest.fixture
def notices(app: Application) -> list[str]:
    seen: list[str] = []
    app.store.changes.subscribe(lambda changes: seen.extend(changes.notices))
    return seen


def build_split(app: Application, key: CategoryKey, amount: int = 40) -> SplitDraft:
    return SplitDraft(Decimal(amount), category_id=next(row.id for row in app.ledger.categories() if row.key is key))


def record_income(app: Application, party_id: int | None = None, paid_on: date = PAID_ON) -> SaveTransaction:
    """Record a sundry income of 40, and return the command that corrects it."""
    splits = (build_split(app, CategoryKey.OTHER_INCOME),)
    income = SaveTransaction(paid_on=paid_on, splits=splits, method=PaymentMethod.TRANSFER, party_id=party_id)
    return replace(income, id=app.ledger.save_transaction(income))


def file_as_dues(app: Application, income: SaveTransaction, party_id: int, *others: SplitDraft) -> None:
    splits = (build_split(app, CategoryKey.DUES), *others)
    with answering(lambda _question: True):
        app.ledger.save_transaction(replace(income, party_id=party_id, splits=splits))


@pytest.mark.parametrize("paid_on", [PAID_ON, date(2027, 6, 25)], ids=["in the season", "early"])
def test_an_income_corrected_into_dues_renews_its_member(app: Application, club: RenewingClub, paid_on: date) -> None:
    income = record_income(app, paid_on=paid_on)

    assert_undoable(app, lambda: file_as_dues(app, income, club.anne))

    assert club.balances(club.anne) == {2026: 0, 2027: 0}
    (payment,) = app.dues.payments(ids=[income.id])
    assert (payment.party_id, payment.amount, payment.credit) == (club.anne, 40, 0)


def test_an_income_corrected_into_dues_pays_the_open_due_of_its_date(app: Application, club: RenewingClub) -> None:
    file_as_dues(app, record_income(app, paid_on=date(2027, 2, 2)), club.paul)

    assert club.balances(club.paul) == {2026: 0}


def test_a_gift_beside_the_dues_stays_a_gift(app: Application, club: RenewingClub) -> None:
    income = record_income(app)

    file_as_dues(app, income, club.anne, build_split(app, CategoryKey.GIFTS, 15))

    assert club.balances(club.anne) == {2026: 0, 2027: 0}
    assert app.dues.payments(ids=[income.id])[0].credit == 0


def test_an_income_that_the_user_keeps_is_said_to_pay_no_dues(
    app: Application, club: RenewingClub, notices: list[str]
) -> None:
    income = record_income(app)

    app.ledger.save_transaction(replace(income, party_id=club.anne, splits=(build_split(app, CategoryKey.DUES),)))

    assert club.balances(club.anne) == {2026: 0}
    assert "ne règle aucune cotisation" in notices[-1]


def test_dues_beside_another_income_are_said_to_pay_nothing(
    app: Application, club: RenewingClub, notices: list[str]
) -> None:
    file_as_dues(app, record_income(app), club.anne, build_split(app, CategoryKey.OTHER_INCOME, 10))

    assert club.balances(club.anne) == {2026: 0}
    assert "ne règle aucune cotisation" in notices[-1]


def test_an_income_from_a_paid_up_member_is_said_to_pay_no_dues(
    app: Application, club: RenewingClub, notices: list[str]
) -> None:
    app.dues.mark_paid([club.anne], PaymentMethod.CASH, PAID_ON)

    file_as_dues(app, record_income(app), club.anne)

    assert "ne règle aucune cotisation" in notices[-1]


def test_marking_as_paid_asks_about_an_income_of_the_member(app: Application, club: RenewingClub) -> None:
    record_income(app, club.anne)

    with pytest.raises(DuplicatePaymentError, match="Anne Royer"):
        app.dues.mark_paid([club.anne], PaymentMethod.TRANSFER, PAID_ON)

    assert club.balances(club.anne) == {2026: 0}
    assert app.dues.mark_paid([club.anne], PaymentMethod.TRANSFER, PAID_ON, confirmed_ids=[club.anne]) == 1


def test_marking_as_paid_ignores_distant_incomes_and_those_of_others(app: Application, club: RenewingClub) -> None:
    record_income(app, club.anne, PAID_ON - timedelta(days=30))
    record_income(app, club.paul)

    assert app.dues.mark_paid([club.anne], PaymentMethod.TRANSFER, PAID_ON) == 1


def keep_in_dues_category(app: Application, party_id: int, paid_on: date) -> SaveTransaction:
    """Leave an income of 40 in the category of dues, and return the command that saves it unchanged."""
    income = replace(record_income(app, party_id, paid_on), splits=(build_split(app, CategoryKey.DUES),))
    app.ledger.save_transaction(income)
    return income


@pytest.mark.parametrize(
    "received_on", [date(2027, 6, 25), PAID_ON, date(2028, 3, 8)], ids=["before the season", "months ago", "days ago"]
)
def test_paying_asks_about_an_income_of_the_season_in_the_category_of_dues(
    app: Application, club: RenewingClub, received_on: date
) -> None:
    club.go_to(date(2028, 3, 10))
    income = keep_in_dues_category(app, club.anne, received_on)
    payment = RecordPayment(party_id=club.anne, paid_on=app.today, amount=Decimal(40), method=PaymentMethod.TRANSFER)

    with pytest.raises(DuplicatePaymentError, match="enregistrez-la de nouveau"):
        app.dues.record_payment(payment)
    with pytest.raises(DuplicatePaymentError, match="enregistrez-la de nouveau"):
        app.dues.mark_paid([club.anne], PaymentMethod.TRANSFER, app.today)

    with answering(lambda _question: True):
        app.ledger.save_transaction(income)  # as the message advises
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


def test_paying_early_ignores_an_income_in_the_dues_of_the_season_before(app: Application, club: RenewingClub) -> None:
    keep_in_dues_category(app, club.anne, date(2026, 10, 20))

    assert app.dues.mark_paid([club.anne], PaymentMethod.TRANSFER, date(2027, 7, 5), 2027) == 1


def test_paying_an_old_due_asks_about_an_income_of_its_season(app: Application, club: RenewingClub) -> None:
    keep_in_dues_category(app, club.paul, date(2026, 10, 20))
    (due,) = app.dues.member_dues(club.paul)
    payment = RecordPayment(party_id=club.paul, paid_on=app.today, amount=Decimal(40), method=PaymentMethod.TRANSFER)

    with pytest.raises(DuplicatePaymentError, match="recette"):
        app.dues.record_payment(replace(payment, allocation={due.id: due.balance}))
    with pytest.raises(DuplicatePaymentError, match="recette"):
        app.dues.mark_paid([club.paul], PaymentMethod.TRANSFER, app.today, 2026)
