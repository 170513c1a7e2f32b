"""Test that the form of an enrolment says where the money of a lowered due goes, and refunds only what is left."""

from dataclasses import replace
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.dues.commands import RecordPayment, StartSeason
from secretariat.features.dues.rows.enrolment_form import EnrolmentQuote
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.services.siblings import JOINED_ON, MARCH, PAID_ON, SEASON, Siblings

pytestmark = pytest.mark.both_databases


@pytest.fixture
def club(app: Application) -> Siblings:
    return Siblings(app)


def lower_and_refund(club: Siblings, *, is_mistake: bool = True) -> tuple[EnrolmentQuote, Decimal]:
    """Take 24 off Léo's due, ask for the refund and say yes to all; return the form's quote and the sum refunded."""
    club.go_to(MARCH)
    command = club.build_change(club.leo, "Enfant", is_mistake=is_mistake)
    quote = club.app.dues.quote_enrolment(command)
    with answering(lambda _question: True):
        club.app.dues.save_enrolment(replace(command, refund_method=PaymentMethod.TRANSFER))
    refunds = [refund.amount for payment in club.app.dues.payments() for refund in payment.refunds]
    return quote, sum(refunds, Decimal(0))


@pytest.mark.parametrize("is_mistake", [True, False])
def test_money_that_returns_to_a_payer_who_owes_is_not_refunded(club: Siblings, is_mistake: bool) -> None:
    club.pay(club.manon, 166, 150, has_typed_shares=True)

    quote, refunded = lower_and_refund(club, is_mistake=is_mistake)

    assert (quote.excess, refunded, quote.freed.passed_on) == (8, 8, {"Manon Roux": 16})
    assert club.read_balances() == (0, 0, 0)


@pytest.mark.parametrize("is_mistake", [True, False])
@pytest.mark.parametrize(("paid_for_manon", "left"), [(10, 0), (150, 8)])
def test_money_that_saving_offers_to_a_relative_is_not_refunded(
    club: Siblings, is_mistake: bool, paid_for_manon: int, left: int
) -> None:
    club.pay(club.leo, 166, 0)
    club.pay(club.manon, 0, paid_for_manon)

    quote, refunded = lower_and_refund(club, is_mistake=is_mistake)

    assert (quote.excess, refunded) == (left, left)
    assert (quote.freed.passed_on, quote.freed.offered) == ({}, {"Manon Roux": 24 - left})
    assert club.read_balances() == (0, 166 - paid_for_manon - 24 + left, 0)


def test_the_quote_follows_payments_that_a_correction_shares_again(club: Siblings) -> None:
    club.pay(club.leo, 166, 50)
    club.go_to(MARCH)
    club.pay(club.manon, 0, 116)

    quote, refunded = lower_and_refund(club)

    assert (quote.excess, refunded, quote.freed.passed_on) == (24, 24, {})
    assert club.read_balances() == (0, 0, 0)


def test_the_quote_names_her_own_due_that_takes_the_money_unless_it_is_refunded(club: Siblings) -> None:
    club.pay(club.leo, 166, 166)
    club.go_to(MARCH)
    club.app.dues.start_season(StartSeason(year=SEASON + 1, rates=club.app.dues.rates()))
    club.app.dues.enrol([club.leo], SEASON + 1)

    quote, refunded = lower_and_refund(club)

    assert (quote.excess, refunded) == (24, 24)
    assert quote.freed.spent_unless_refunded == {"Léo Roux": 24}


def test_freed_money_completes_its_own_sale_before_it_is_offered_to_a_relative(club: Siblings) -> None:
    services = next(category for category in club.app.ledger.categories() if category.key is CategoryKey.SERVICES)
    sale = SaveReceivable(
        called_on=JOINED_ON, amount=Decimal(50), category_id=services.id, description="Kimono", party_id=club.leo
    )
    shares = {club.get_due_id(club.leo): Decimal(166), club.app.ledger.save_receivable(sale): Decimal(26)}
    club.app.dues.record_payment(
        RecordPayment(party_id=club.leo, paid_on=PAID_ON, amount=Decimal(192), allocation=shares)
    )

    quote, refunded = lower_and_refund(club, is_mistake=False)

    assert (club.read_balances(), club.app.dues.other_debts()) == ((0, 166, 0), ())
    assert (quote.freed.passed_on, quote.freed.offered, refunded) == ({"Léo Roux": 24}, {}, 0)
