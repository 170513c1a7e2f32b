"""Test that a place has the same price whether the dues payment is entered before or after the registration."""

from contextlib import closing
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import ActionQuestion, answering
from secretariat.db.change_feed import Changes
from secretariat.db.store import Store
from secretariat.features.dues.commands import CancelPayment, EditPayment, RecordPayment
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration, SetTicketTypes
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.ui.checkin_messages import add_amount_due, build_arrival_message
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.commands import EditMember
from tests.helpers.services.event_tickets import again, pay
from tests.helpers.services.events import register
from tests.helpers.services.invoices import SIRET, due_of, settle
from tests.helpers.services.tickets_sample import prepare_workshop
from tests.helpers.version_1_2_0 import unpack_file

ON_TIME = date(2027, 2, 20)


@pytest.fixture
def place(app: Application, clock: FixedClock) -> RegistrationRow:
    """Register a member whose dues seem late at 90 €, instead of 45 €, and go to the next day."""
    event_id = prepare_workshop(app)
    app.tickets.set_ticket_types(SetTicketTypes(event_id=event_id, ticket_choices=(), late_pay_as_guests=True))
    register(app, event_id, "Atelier Brume")
    clock.instant += timedelta(days=1)
    return app.events.registrations(event_id)[0]


@pytest.fixture
def earlier_place(app: Application) -> RegistrationRow:
    """Register a late member at 45 €, before the association decides that late members pay as guests."""
    event_id = prepare_workshop(app)
    app.tickets.set_ticket_types(SetTicketTypes(event_id=event_id, ticket_choices=(), late_pay_as_guests=False))
    register(app, event_id, "Atelier Brume")
    app.tickets.set_ticket_types(SetTicketTypes(event_id=event_id, ticket_choices=(), late_pay_as_guests=True))
    return app.events.registrations(event_id)[0]


def pay_dues(app: Application, place: RegistrationRow, paid_on: date, amount: Decimal | None = None) -> int:
    assert place.organisation_id is not None
    due = due_of(app, place.organisation_id)
    amount = amount or due.balance
    app.dues.record_payment(RecordPayment(party_id=place.organisation_id, paid_on=paid_on, amount=amount))
    with app.store.read() as unit:
        return max(id_ for (id_,) in unit.session.query(Payment.id))


def agree_to_guest_price(question: ActionQuestion) -> bool:
    return "1 place passerait de 45,00 € à 90,00 €" in " ".join(question.text.split())


def invoice(app: Application, place: RegistrationRow) -> None:
    assert place.receivable_id is not None
    assert place.organisation_id is not None
    settle(app, street="1 rue Haute", postcode="35000", city="Rennes", siret=SIRET)
    address = EditMember(
        party_id=place.organisation_id, version=None, street="2 rue Basse", postcode="35000", city="Rennes"
    )
    app.members.edit_member(address)

    command = IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.OUTSIDE)
    app.service(InvoicesService).issue_invoices(command)


@pytest.mark.both_databases
def test_dues_paid_on_time_but_entered_later_give_the_member_price_with_a_notice(
    app: Application, place: RegistrationRow
) -> None:
    published_changes = list[Changes]()
    app.store.changes.subscribe(published_changes.append)

    pay_dues(app, place, ON_TIME)

    assert (again(app, place).price, again(app, place).left) == (45, 45)
    notices = " ".join(" ".join(published_changes[0].notices).split())
    assert "à jour le jour de l’inscription (Atelier Brume). 1 place passe de 90,00 € à 45,00 €" in notices


def test_dues_paid_after_the_registration_leave_the_guest_price(app: Application, place: RegistrationRow) -> None:
    pay_dues(app, place, app.today)
    assert again(app, place).price == 90


def test_undoing_the_dues_payment_restores_the_guest_price(app: Application, place: RegistrationRow) -> None:
    pay_dues(app, place, ON_TIME)
    assert again(app, place).price == 45

    app.undo()
    assert (again(app, place).price, again(app, place).left) == (90, 90)


def test_a_payment_redated_after_the_registration_restores_the_guest_price_if_the_user_agrees(
    app: Application, place: RegistrationRow
) -> None:
    payment_id = pay_dues(app, place, ON_TIME)
    assert again(app, place).price == 45

    with answering(agree_to_guest_price):
        app.dues.edit_payment(EditPayment(id=payment_id, paid_on=app.today))
    assert (again(app, place).price, again(app, place).left) == (90, 90)


def test_a_price_set_by_hand_ignores_the_dues_payment(app: Application, place: RegistrationRow) -> None:
    command = EditRegistration(registration_id=place.id, version=place.version, name=place.name, price=Decimal(70))
    app.tickets.edit_registration(command)
    pay_dues(app, place, ON_TIME)
    assert again(app, place).price == 70


def test_a_paid_place_keeps_the_guest_price_if_the_user_declines(app: Application, place: RegistrationRow) -> None:
    pay(app, place, 90)
    questions = list[ActionQuestion]()

    def decline(question: ActionQuestion) -> bool:
        questions.append(question)
        return False

    with answering(decline):
        pay_dues(app, place, ON_TIME)

    assert (again(app, place).price, again(app, place).left) == (90, 0)
    assert "à jour le jour de l’inscription" in questions[-1].text


def test_an_invoiced_place_is_credited_and_gets_the_member_price_if_the_user_agrees(
    app: Application, place: RegistrationRow
) -> None:
    invoice(app, place)
    with answering(lambda asked: not asked.needs_consent and "Atelier Brume" in asked.text and "45,00" in asked.text):
        pay_dues(app, place, ON_TIME)
    assert (again(app, place).left, again(app, place).is_invoiced) == (45, True)


def test_paying_part_of_late_dues_does_not_raise_a_price(app: Application, earlier_place: RegistrationRow) -> None:
    with answering(lambda question: pytest.fail(question.text)):
        pay_dues(app, earlier_place, ON_TIME, Decimal(10))
    assert again(app, earlier_place).price == 45


def test_ticking_a_dues_payment_on_a_statement_does_not_raise_a_price(
    app: Application, earlier_place: RegistrationRow
) -> None:
    payment_id = pay_dues(app, earlier_place, ON_TIME, Decimal(10))
    with answering(lambda question: pytest.fail(question.text)):
        app.ledger.set_cleared([payment_id], True)
    assert again(app, earlier_place).price == 45


def test_a_price_that_the_user_kept_is_not_asked_about_again(app: Application, place: RegistrationRow) -> None:
    pay(app, place, 90)
    with answering(lambda _question: False):
        payment_id = pay_dues(app, place, ON_TIME)

    with answering(lambda question: pytest.fail(question.text)):
        app.ledger.set_cleared([payment_id], True)
        app.dues.edit_payment(EditPayment(id=payment_id, paid_on=ON_TIME + timedelta(days=1)))

    assert again(app, place).price == 90


@pytest.mark.parametrize(("agrees", "price"), [(True, 90), (False, 45)])
def test_a_cancelled_payment_raises_the_price_only_if_the_user_agrees(
    app: Application, place: RegistrationRow, agrees: bool, price: int
) -> None:
    payment_id = pay_dues(app, place, ON_TIME)
    assert again(app, place).price == 45

    with answering(lambda question: agrees and agree_to_guest_price(question)):
        app.dues.cancel_payment(CancelPayment(id=payment_id, version=1, reason="Erreur"))
    assert again(app, place).price == price


def test_a_late_member_keeps_the_member_price_in_a_new_association(app: Application) -> None:
    event_id = prepare_workshop(app, has_late_rule=False)

    result = app.events.add_walk_in(RegisterParticipant(event_id=event_id, name="Atelier Brume"))

    assert (result.left, result.is_late) == (45, False)


def test_the_check_in_says_why_a_late_member_pays_the_guest_price(app: Application, place: RegistrationRow) -> None:
    result = app.events.check_in(place.id)

    message = add_amount_due(build_arrival_message(result), result, "EUR")

    assert result.left == 90
    assert "sa cotisation est en retard" in message.detail


@pytest.mark.upgrade
@pytest.mark.parametrize(("guest_price", "is_kept"), [("member_price", False), ("member_price + 100", True)])
def test_the_upgrade_keeps_the_rule_only_where_it_may_have_set_a_price(
    tmp_path: Path, guest_price: str, is_kept: bool
) -> None:
    changes = (
        "UPDATE association SET member_kind = 'both', late_pay_as_guests = 1",
        f"UPDATE event SET guest_price = {guest_price}",
    )
    with closing(Application(Store.open(unpack_file("club", tmp_path, *changes)))) as app:
        assert app.tickets.late_pay_as_guests() is is_kept
