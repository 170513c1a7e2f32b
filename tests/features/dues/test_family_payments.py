"""Test that the money of one family is treated as such, whether or not its members form a household."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.dues.commands import (
    CancelPayment,
    Cheque,
    CorrectPayment,
    EditPayment,
    RecordPayment,
    ReserveCredit,
)
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.backdating import on_day
from tests.helpers.club import create_club
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import Families, add_families, add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.other_debts import add_sale


@pytest.fixture
def family(app: Application) -> Families:
    """Add Hugo and Léa, who owe 40 each. Their guardian makes them a family."""
    create_club(app)
    return add_families(app)


def pay_together(app: Application, party_ids: list[int]) -> list[int]:
    """Mark members as paid by cheque, accept a single cheque if that is offered, and return the amounts."""
    with answering(lambda _question: True):
        app.dues.mark_paid(party_ids, PaymentMethod.CHEQUE, app.today)
    return [int(payment.amount) for payment in app.dues.payments()]


def test_children_of_one_guardian_may_share_a_cheque(app: Application, family: Families) -> None:
    assert pay_together(app, [family.hugo, family.lea]) == [80]


def test_members_who_only_share_an_email_pay_a_cheque_each(app: Application, family: Families) -> None:
    paul = add_person(app, "Paul Barbier", email="barbier@example.org")

    assert pay_together(app, [paul, family.jean_pierre]) == [40, 40]


def test_unrelated_members_pay_a_cheque_each(app: Application, family: Families) -> None:
    assert pay_together(app, [family.hugo, family.jean_pierre]) == [40, 40]


def test_the_cheques_of_a_mother_and_her_child_entered_together_are_no_duplicates(
    app: Application, family: Families
) -> None:
    app.members.set_guardian(family.hugo, family.monique)
    app.dues.mark_paid([family.monique, family.hugo], PaymentMethod.CHEQUE, app.today)

    assert [payment.amount for payment in app.dues.payments()] == [40, 40]


def sum_owed(app: Application, party_id: int) -> Decimal:
    """Return what a member owes beyond her held cheques."""
    return sum((due.unpaid for due in app.dues.member_dues(party_id)), Decimal(0))


def is_reminded(app: Application, party_id: int) -> bool:
    """Return whether a member would get a reminder on the last day of Léa's childhood."""
    with on_day(app, date(2027, 6, 30)):
        (addressee,) = app.dues_letters.prepare_reminders([party_id]).addressees
    return not addressee.exclusion_reason


def pay_total_for_hugo_only(app: Application, family: Families, **fields: Any) -> None:
    """Pay what both children owe, and answer that it is only for Hugo, who keeps the rest as credit."""
    with answering(lambda question: "Hugo" in question.alternative):
        pay(app, family.hugo, 80, keep_credit=True, **fields)


def test_the_excess_of_a_new_payment_pays_a_sisters_due_if_confirmed(app: Application, family: Families) -> None:
    with answering(lambda question: "Léa Chevalier" in question.text):
        pay(app, family.hugo, 75, keep_credit=True)

    assert sum_owed(app, family.lea) == 5
    assert app.dues.payment_draft(family.hugo).credit == 0


def test_the_excess_of_several_cheques_pays_a_sisters_due_once(app: Application, family: Families) -> None:
    cheques = (Cheque(Decimal(50), "1"), Cheque(Decimal(50), "2", app.today + timedelta(days=30)))
    with answering(lambda _question: True):
        pay(app, family.hugo, 100, keep_credit=True, method=PaymentMethod.CHEQUE, cheques=cheques)

    (due,) = app.dues.member_dues(family.lea)
    assert due.paid == 10
    assert due.held == 30


def test_an_excess_pays_the_payers_own_due_before_a_sisters(app: Application, family: Families) -> None:
    (due,) = app.dues.member_dues(family.hugo)
    with answering(lambda _question: True):
        pay(app, family.hugo, 40, keep_credit=True, allocation={due.id: Decimal(10)})

    assert sum_owed(app, family.hugo) == 0
    assert sum_owed(app, family.lea) == 40


def test_a_debt_that_a_brothers_credit_covers_is_not_reminded(app: Application, family: Families) -> None:
    pay_total_for_hugo_only(app, family)

    assert not is_reminded(app, family.lea)
    assert is_reminded(app, family.jean_pierre)


def test_a_debt_that_the_surplus_of_a_brothers_held_cheque_covers_is_not_reminded(
    app: Application, family: Families
) -> None:
    pay_total_for_hugo_only(app, family, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 7, 15))

    assert not is_reminded(app, family.lea)
    assert is_reminded(app, family.jean_pierre)


def test_a_debt_above_a_brothers_credit_is_reminded_once_that_is_used(app: Application, family: Families) -> None:
    pay(app, family.hugo, 45, keep_credit=True)

    assert not is_reminded(app, family.lea)
    (debt,) = (row for row in app.dues.debts_detail(date(2027, 6, 30)).rows if row.party_id == family.lea)
    assert debt.held is not None
    assert "Hugo Chevalier a une avance" in debt.held.text

    with answering(lambda _question: True):
        app.dues.use_credit(family.hugo)

    assert sum_owed(app, family.lea) == 35
    assert is_reminded(app, family.lea)


def test_a_debt_above_the_surplus_of_a_brothers_held_cheque_is_reminded(app: Application, family: Families) -> None:
    pay(app, family.hugo, 45, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 7, 15), keep_credit=True)

    assert is_reminded(app, family.lea)


def test_lowering_a_due_names_the_relative_who_gets_the_credit(app: Application, family: Families) -> None:
    pay(app, family.hugo, 80)
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    (due,) = app.dues.member_dues(family.lea)
    set_due_amount(app, due, 25, "Blessée")

    notice, about_payment = notices
    assert "15,00" in notice
    assert "Hugo Chevalier" in notice
    assert "ce que règle le paiement" in about_payment


def test_a_brothers_credit_that_is_to_be_refunded_stops_no_reminder(app: Application, family: Families) -> None:
    pay_total_for_hugo_only(app, family)
    (payment,) = app.dues.payments()
    app.dues.reserve_credit(ReserveCredit(id=payment.id, version=payment.version, is_to_refund=True))

    assert is_reminded(app, family.lea)


@pytest.fixture
def club(app: Application) -> RenewingClub:
    """Return a club in September, where Anne and Paul live together, owe nothing and are to renew for 40 each."""
    club = RenewingClub(app)
    pay(app, club.paul, 40)
    app.members.group_into_household([club.anne, club.paul])
    club.open_next_season()
    club.go_to(date(2027, 9, 10))
    return club


@pytest.mark.parametrize("door", ["payment", "edit", "correction"])
def test_an_excess_renews_a_relative_until_the_payment_is_cancelled(
    app: Application, club: RenewingClub, door: str
) -> None:
    whole = RecordPayment(
        party_id=club.anne, paid_on=app.today, amount=Decimal(80), method=PaymentMethod.CHEQUE, keep_credit=True
    )
    with answering(lambda question: "Paul Fabre" in question.text and question.highlights_alternative):
        payment_id = app.dues.record_payment(whole if door == "payment" else replace(whole, amount=Decimal(40)))
        if door == "edit":
            app.dues.edit_payment(EditPayment(id=payment_id, amount=whole.amount))
        elif door == "correction":
            app.dues.correct_payment(CorrectPayment(id=payment_id, version=None, payment=whole))

    assert club.balances(club.anne) == club.balances(club.paul) == {2026: 0, 2027: 0}
    assert app.dues.payment_draft(club.anne).credit == 0

    app.dues.cancel_payment(CancelPayment(id=payment_id, version=None, reason="Erreur"))
    assert club.balances(club.paul) == {2026: 0}


def test_the_excess_of_an_income_in_the_category_of_dues_renews_a_relative(
    app: Application, club: RenewingClub
) -> None:
    with app.store.read() as unit:
        dues = SplitDraft(Decimal(80), category_id=load_category_id(unit.session, CategoryKey.DUES))
    with answering(lambda _question: True):
        app.ledger.save_transaction(
            SaveTransaction(id=None, version=None, paid_on=app.today, splits=(dues,), party_id=club.anne)
        )

    assert club.balances(club.anne) == club.balances(club.paul) == {2026: 0, 2027: 0}


@pytest.mark.parametrize(("amount", "takes_main_button"), [(80, False), (90, False), (50, True)])
def test_an_excess_that_is_kept_or_too_small_renews_nobody(
    app: Application, club: RenewingClub, amount: int, takes_main_button: bool
) -> None:
    with answering(lambda question: question.highlights_alternative == takes_main_button):
        pay(app, club.anne, amount, keep_credit=True)

    assert (club.balances(club.paul), app.dues.payment_draft(club.anne).credit) == ({2026: 0}, amount - 40)


@pytest.mark.parametrize("is_held", [False, True])
def test_an_excess_renews_a_relative_on_the_payers_household_rate(
    app: Application, club: RenewingClub, is_held: bool
) -> None:
    app.dues.enrol([club.michel], 2027, with_household=False)
    command = RecordPayment(
        party_id=club.michel,
        paid_on=app.today,
        amount=Decimal(220),
        method=PaymentMethod.CHEQUE,
        deposit_from=date(2027, 10, 10) if is_held else None,
        keep_credit=True,
    )
    with answering(lambda question: "Annie Duval" in question.text):
        app.dues.record_payment(command)

    assert load_enrolment(app, club.annie, 2027)
    assert sum_owed(app, club.annie) == 0
    assert sum(part.amount for part in app.dues.payments()[0].parts) == 215


def test_an_excess_renews_no_relative_before_the_payer_herself(app: Application, club: RenewingClub) -> None:
    sale_id = add_sale(app, "Maillot", 45, party_id=club.anne)
    with answering(lambda _question: True):
        pay(app, club.anne, 85, keep_credit=True, allocation={sale_id: Decimal(45)})

    assert club.balances(club.paul) == {2026: 0}


def test_an_excess_pays_what_a_relative_has_bought(app: Application, club: RenewingClub) -> None:
    add_sale(app, "Sortie", 12, party_id=club.paul)
    with answering(lambda question: "Paul Fabre" in question.text):
        pay(app, club.anne, 52, keep_credit=True)

    assert (app.dues.other_debts(), app.dues.payment_draft(club.anne).credit) == ((), 0)
