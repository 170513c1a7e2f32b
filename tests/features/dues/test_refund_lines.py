"""Test that a refund has one line, under what it refunds, and that the totals of money received subtract it."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import CancelPayment, RefundCredit
from secretariat.features.dues.documents.letter_blocks import build_payments_table
from secretariat.features.dues.rows.payment_lines import list_payment_lines
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import BookFigure, CategoryKey, PaymentMethod, PaymentReversal
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.account_statements import add_places, lower_due
from tests.helpers.family_club import FamilyClub
from tests.helpers.services import event_tickets
from tests.helpers.services.accounting_sample import pay

pytestmark = pytest.mark.both_databases

SEASON = AccountingPeriod(date(2026, 9, 1), date(2027, 8, 31))
REFUND = "Remboursement de cotisation à Nina Costa"


@pytest.fixture
def club(app: Application) -> FamilyClub:
    return FamilyClub(app, rule=None)


@pytest.fixture
def nina(app: Application, club: FamilyClub) -> int:
    """Return a member who paid her 150 in September. It is now February."""
    party_id = club.add("Nina Costa")
    pay(app, party_id, 150, method=PaymentMethod.TRANSFER)
    club.go_to(date(2027, 2, 5))
    return party_id


def list_lines(app: Application, chosen: TransactionFilter) -> list[tuple[str, str, Decimal]]:
    return [(row.description, row.destinations, row.share) for row in app.ledger.transactions(chosen)]


def filter_dues(app: Application) -> TransactionFilter:
    return TransactionFilter(category_id=next(row.id for row in app.ledger.categories() if row.key is CategoryKey.DUES))


def refund_credit(app: Application, amount: int) -> None:
    (row,) = app.dues.payments()
    app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=Decimal(amount), refunded_on=app.today))


def sum_listed(app: Application) -> Decimal:
    return sum((line.listed_amount for line in list_payment_lines(app.dues.payments())), Decimal(0))


def test_a_refund_of_dues_is_one_line_under_dues_in_every_list(app: Application, nina: int) -> None:
    lower_due(app, nina, 50)

    dues = filter_dues(app)
    bank_id = app.ledger.transactions(TransactionFilter())[0].account_id
    filters = (
        TransactionFilter(),
        TransactionFilter(figure=BookFigure.RESULT),
        TransactionFilter(receivable_id=app.dues.member_dues(nina)[0].id),
        dues,
        replace(dues, account_id=bank_id),
        replace(dues, party_id=nina),
    )
    for chosen in filters:
        assert list_lines(app, chosen) == [(REFUND, "Cotisations", -100), ("Nina Costa", "Cotisations", 150)], chosen
    assert list_lines(app, TransactionFilter(figure=BookFigure.CREDITS)) == []
    assert app.ledger.transactions(dues)[0].account_id == bank_id


def test_the_journal_calls_it_a_refund_of_dues(app: Application, nina: int) -> None:
    lower_due(app, nina, 50)

    labels = [" ".join(entry.label.split()) for entry in app.closing.accounts(SEASON).entries]

    assert "Remboursement de cotisation : Nina Costa" in labels
    assert not [label for label in labels if "Avance" in label or "réattribué" in label]


def test_a_later_partial_refund_leaves_the_rest_as_an_overpayment(
    app: Application, club: FamilyClub, nina: int
) -> None:
    lower_due(app, nina, 50, is_refunded=False)
    club.go_to(date(2027, 3, 5))
    refund_credit(app, 70)

    dues = filter_dues(app)
    assert list_lines(app, dues)[:2] == [
        (REFUND, "Cotisations", -70),
        ("Trop-perçu de Nina Costa gardé en avance", "Cotisations, Avance", -30),
    ]
    # Each month keeps the total that the accounts give it.
    for by_party in (None, nina):
        months = (replace(dues, last_on=date(2027, 2, 28)), replace(dues, first_on=date(2027, 3, 1)))
        shares = [[row.share for row in app.ledger.transactions(replace(one, party_id=by_party))] for one in months]
        assert shares == [[-100, 150], []]


def test_the_refund_of_a_plain_excess_stays_under_credit(app: Application, club: FamilyClub) -> None:
    pay(app, club.add("Nina Costa"), 180, keep_credit=True)
    refund_credit(app, 30)

    assert list_lines(app, TransactionFilter())[0] == ("Remboursement à Nina Costa", "Avance", -30)


def test_the_refund_of_a_place_has_a_line_and_lowers_every_total(app: Application, club: FamilyClub) -> None:
    paul = club.add("Paul Roy", "Gratuit")
    places = add_places(app, {paul: 25, club.add("Tom Roy", "Gratuit"): 18})
    pay(app, paul, 43, allocation={place.receivable_id: place.price for place in places})
    app.events.cancel_registration(places[1].id)
    event_tickets.refund(app, places[1], 18)

    (payment,) = app.dues.payments()
    assert [line.amount for line in list_payment_lines([payment])] == [-18, 43]
    assert sum_listed(app) == payment.received == sum(row.balance for row in app.ledger.accounts()) == 25
    assert sum(row.amount for row in app.closing.accounts(SEASON).payments) == 25
    assert build_payments_table([payment], "EUR").total[-1].startswith("25,00")


def test_a_place_refunded_before_its_cheque_bounces_stays_subtracted(app: Application, club: FamilyClub) -> None:
    (place,) = add_places(app, {club.add("Paul Roy", "Gratuit"): 18})
    event_tickets.refund(app, event_tickets.pay(app, place, 18, "cheque"), 18)
    (row,) = app.dues.payments()
    app.dues.cancel_payment(
        CancelPayment(id=row.id, version=row.version, reason="Rejet", ending=PaymentReversal.BOUNCED)
    )

    assert sum_listed(app) == sum(row.balance for row in app.ledger.accounts()) == -18


def test_one_refund_of_two_payments_is_one_line(app: Application, club: FamilyClub) -> None:
    (place,) = add_places(app, {club.add("Paul Roy", "Gratuit"): 18})
    event_tickets.pay(app, place, 10)
    event_tickets.refund(app, event_tickets.pay(app, place, 8), 12)

    assert [line.amount for line in list_payment_lines(app.dues.payments())] == [-12, 8, 10]
    assert [payment.received for payment in app.dues.payments()] == [0, 6]


def test_a_payment_cancelled_as_refunded_has_the_line_of_its_refund(
    app: Application, club: FamilyClub, nina: int
) -> None:
    lower_due(app, nina, 50)
    club.go_to(date(2027, 10, 5))
    (row,) = app.dues.payments()
    app.dues.cancel_payment(
        CancelPayment(id=row.id, version=row.version, reason="Départ", ending=PaymentReversal.REFUNDED)
    )

    lines = list_payment_lines(app.dues.payments())

    assert [(line.paid_on, line.listed_amount) for line in lines] == [
        (date(2027, 10, 5), -50),
        (date(2027, 2, 5), -100),
        (date(2026, 9, 10), 150),
    ]


def test_the_preview_of_a_merge_subtracts_refunds(app: Application, club: FamilyClub, nina: int) -> None:
    lower_due(app, nina, 50)

    preview = app.merge.compare(nina, club.add("Nina Kosta", "Gratuit"))

    assert "50,00 € encaissés depuis 2026" in [" ".join(effect.detail.split()) for effect in preview.effects]
