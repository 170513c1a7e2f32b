"""Test the enrolments that a payment makes, or no longer makes, once a mistake is corrected."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import CancelPayment, EditPayment, RecordPayment
from secretariat.features.ledger.rules.kinds import AccountingBasis, PaymentMethod
from tests.helpers.histories.facts import Enrol, Fact, Join, Leave, OpenSeason, Pay
from tests.helpers.histories.treasurer import FIRST_DAY, RENEWAL_DAY, Bookkeeping, Treasurer

pytestmark = pytest.mark.release

OCTOBER = date(2027, 10, 5)
DECEMBER_END = date(2027, 12, 31)
JANUARY = date(2028, 1, 20)
MARCH = date(2028, 3, 8)


@pytest.fixture
def treasurer(app: Application) -> Treasurer:
    """Return the treasurer of a club where Bea has her own rate, and Lou and Mia share one. Only Mia has a discount."""
    treasurer = Treasurer(app, Bookkeeping(AccountingBasis.ACCRUAL, closes_in_december=True))
    enter(
        treasurer,
        Join(FIRST_DAY, "Bea Noel", 2026, "Adulte"),
        Join(FIRST_DAY, "Cyril Ozan", 2026, "Adulte"),
        Join(FIRST_DAY, "Lou Marin", 2026, "Foyer"),
        Join(FIRST_DAY, "Mia Marin", 2026, "Foyer", housemate="Lou Marin", percent_off=10),
        OpenSeason(RENEWAL_DAY, 0),
    )
    return treasurer


def enter(treasurer: Treasurer, *facts: Fact) -> None:
    for fact in facts:
        treasurer.go_to(fact.day)
        fact.enter(treasurer)


def renew_then_add_class(treasurer: Treasurer, payer: str, dancer: str) -> int:
    """Enter a payment in October and a licence of 50 in January, go to March, and return the payment's id."""
    payment = Pay(OCTOBER, 1, payer, Decimal(10), PaymentMethod.CASH, 2027, is_ticked=True)
    enter(treasurer, payment, Enrol(JANUARY, dancer, 2027, starts=("Licence",)))
    treasurer.go_to(MARCH)
    return treasurer.transaction_ids[1]


def read_debts(treasurer: Treasurer, day: date) -> dict[str, Decimal]:
    return {debt.name: debt.balance for debt in treasurer.app.dues.debts(day) if "2027-2028" in debt.label}


def test_a_cancelled_payment_leaves_the_renewal_with_the_date_of_the_class(treasurer: Treasurer) -> None:
    payment_id = renew_then_add_class(treasurer, "Bea Noel", "Bea Noel")

    version = treasurer.find_payment(1).version
    treasurer.app.dues.cancel_payment(CancelPayment(id=payment_id, version=version, reason="Erreur"))

    assert (read_debts(treasurer, DECEMBER_END), read_debts(treasurer, JANUARY)) == ({}, {"Bea Noel": 110})


def test_a_payment_given_to_another_member_leaves_the_renewal_with_the_date_of_the_class(treasurer: Treasurer) -> None:
    payment_id = renew_then_add_class(treasurer, "Bea Noel", "Bea Noel")

    treasurer.app.dues.edit_payment(EditPayment(id=payment_id, party_id=treasurer.member_ids["Cyril Ozan"]))

    assert read_debts(treasurer, DECEMBER_END) == {"Cyril Ozan": 50}
    assert read_debts(treasurer, JANUARY) == {"Bea Noel": 110, "Cyril Ozan": 50}


def test_a_payment_redated_after_the_class_does_not_delay_the_renewal(treasurer: Treasurer) -> None:
    payment_id = renew_then_add_class(treasurer, "Bea Noel", "Bea Noel")

    treasurer.app.dues.edit_payment(EditPayment(id=payment_id, paid_on=MARCH))

    debts = [read_debts(treasurer, day) for day in (DECEMBER_END, JANUARY, MARCH)]
    assert debts == [{}, {"Bea Noel": 110}, {"Bea Noel": 100}]


def test_a_redated_payment_leaves_the_shared_due_to_the_sister_who_came_first(treasurer: Treasurer) -> None:
    payment_id = renew_then_add_class(treasurer, "Mia Marin", "Lou Marin")
    assert read_debts(treasurer, MARCH) == {"Mia Marin": 58}

    treasurer.app.dues.edit_payment(EditPayment(id=payment_id, paid_on=MARCH))

    debts = [read_debts(treasurer, day) for day in (DECEMBER_END, JANUARY, MARCH)]
    assert debts == [{}, {"Lou Marin": 70}, {"Lou Marin": 60}]


def test_a_class_of_one_sister_does_not_keep_the_other_enrolled_by_a_wrong_payment(treasurer: Treasurer) -> None:
    payment_id = renew_then_add_class(treasurer, "Mia Marin", "Lou Marin")

    treasurer.app.dues.edit_payment(EditPayment(id=payment_id, party_id=treasurer.member_ids["Cyril Ozan"]))

    rows = treasurer.app.dues.season_list(2027).rows
    assert {row.name: row.asked for row in rows if row.is_enrolled} == {"Lou Marin": 70, "Cyril Ozan": 60}


def test_a_payment_given_to_a_member_who_has_left_since_enrols_her(treasurer: Treasurer) -> None:
    payment = Pay(OCTOBER, 1, "Cyril Ozan", Decimal(60), PaymentMethod.CASH, 2027, is_ticked=True)
    enter(treasurer, payment, Leave(JANUARY, "Bea Noel"))

    bea_id = treasurer.member_ids["Bea Noel"]
    treasurer.app.dues.edit_payment(EditPayment(id=treasurer.transaction_ids[1], party_id=bea_id))

    rows = treasurer.app.dues.season_list(2027).rows
    assert {row.name: row.paid for row in rows if row.is_enrolled} == {"Bea Noel": 60}


@pytest.mark.parametrize("is_ticked", [True, False])
def test_a_payment_that_seemed_to_pay_nothing_renews_once_a_false_advance_is_cancelled(
    treasurer: Treasurer, is_ticked: bool
) -> None:
    twice = [Pay(RENEWAL_DAY, number, "Bea Noel", Decimal(60), PaymentMethod.CASH, 2026) for number in (1, 2)]
    enter(treasurer, *twice)
    if is_ticked:
        enter(treasurer, Pay(OCTOBER, 3, "Bea Noel", Decimal(60), PaymentMethod.CASH, 2027, is_ticked=True))
    else:
        treasurer.go_to(OCTOBER)
        command = RecordPayment(party_id=treasurer.member_ids["Bea Noel"], paid_on=OCTOBER, amount=Decimal(60))
        treasurer.app.dues.record_payment(
            replace(command, allocation={}, is_allocation_proposed=True, keep_credit=True)
        )
    assert not treasurer.app.dues.season_list(2027).totals.asked

    duplicate = treasurer.find_payment(2)
    treasurer.app.dues.cancel_payment(CancelPayment(id=duplicate.id, version=duplicate.version, reason="Erreur"))

    totals = treasurer.app.dues.season_list(2027).totals
    assert (totals.asked, totals.received) == (60, 60)
