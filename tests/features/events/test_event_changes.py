"""Check that places, refunds, messages and calendars follow a change to an event."""

import re
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.db.change_feed import Changes
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration, SetTicketTypes
from secretariat.features.events.queries.tickets import load_registrations_to_refund
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.repetition import Frequency
from secretariat.features.events.rules.tickets import TicketChoice
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.rules.members import Channel
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.proofreading import proofread_letter
from tests.helpers.services.event_tickets import pay
from tests.helpers.services.events import draft, edited
from tests.helpers.services.mail_sample import add_association
from tests.helpers.services.tickets_sample import HELLOASSO, TWELVE_TICKETS, build_list_import
from tests.helpers.tables import assert_undoable

DAY = date(2027, 6, 15)


def create_meal(app: Application, price: int = 20, **fields: object) -> int:
    """Create a meal at ``price`` euros, for which Anne and then Luc register."""
    add_association(app)
    meal = app.events.create_event(draft("Repas", DAY, guest_price=Decimal(price), **fields))
    for name in ("Anne Roy", "Luc Blin"):
        app.events.register(RegisterParticipant(event_id=meal, name=name, email=f"{name[0]}@ami.example"))
    return meal


def edit_meal(app: Application, meal: int, price: int = 20, **fields: object) -> None:
    app.events.edit_event(edited(app, meal, guest_price=Decimal(price), **fields))


def edit_place(app: Application, row: RegistrationRow, **fields: object) -> None:
    app.tickets.edit_registration(
        EditRegistration(registration_id=row.id, version=row.version, name=row.name, **fields)
    )


def list_balances(app: Application, meal: int) -> list[Decimal]:
    return [row.left for row in app.events.registrations(meal)]


def read_messages(app: Application, meal: int, kind: str) -> dict[str, str]:
    """Return by name the text for each recipient who is ticked."""
    text = app.event_letters.prepare_mailing(meal, kind)
    ticked = [addressee for addressee in text.addressees if not addressee.exclusion_reason]
    return {addressee.name: " ".join(proofread_letter(text, addressee)[1].split()) for addressee in ticked}


def send_confirmations(app: Application, meal: int) -> None:
    text = app.event_letters.prepare_mailing(meal, "registration")
    queue_mailing(
        app, text, {addressee.party_id: (Channel.EMAIL,) for addressee in text.addressees}, enclosures=(), held_s=0
    )
    assert read_messages(app, meal, "registration") == {}


@pytest.mark.both_databases
def test_unpaid_places_follow_a_new_price_with_a_notice(app: Application) -> None:
    meal = create_meal(app, 0)
    published_changes = list[Changes]()
    app.store.changes.subscribe(published_changes.append)

    assert_undoable(app, lambda: edit_meal(app, meal, 20))
    assert list_balances(app, meal) == [20, 20]
    assert "2 places passent de 0,00 € à 40,00 €" in " ".join(" ".join(published_changes[0].notices).split())


@pytest.mark.parametrize(("agrees", "balance"), [(False, 0), (True, -5)], ids=["declined", "agreed"])
def test_a_paid_place_follows_a_new_price_only_if_the_user_agrees(app: Application, agrees: bool, balance: int) -> None:
    meal = create_meal(app, price=20)
    pay(app, app.events.registrations(meal)[0], 20)

    with answering(lambda question: agrees and "Anne Roy" in question.text):
        edit_meal(app, meal, 15)
    assert list_balances(app, meal) == [balance, 15]


def test_a_price_set_by_hand_stays_even_after_it_equalled_the_rate(app: Application) -> None:
    meal = create_meal(app, price=20)
    anne, luc = app.events.registrations(meal)
    edit_place(app, anne, price=Decimal(10))
    edit_place(app, luc, price=Decimal(20), note="Sans sel")

    edit_meal(app, meal, 10)
    edit_meal(app, meal, 30)
    assert list_balances(app, meal) == [10, 30]


def test_a_place_priced_by_an_online_order_ignores_a_new_price(app: Application) -> None:
    meal = create_meal(app, 90)
    command = build_list_import(meal, HELLOASSO, TWELVE_TICKETS[1])
    app.tickets.import_participants(replace(command, records_payments=False))

    with answering(lambda _question: True):
        edit_meal(app, meal, 30)
    assert sorted(row.price for row in app.events.registrations(meal)) == [30, 30, 90]


def test_a_place_offered_on_the_attendance_list_stays_free(app: Application) -> None:
    create_club(app)
    add_person(app, "Anne Roy")
    meal = app.events.create_event(draft(member_price=Decimal(20)))
    app.events.save_attendance(meal, [replace(line, is_present=True) for line in app.events.attendance_list(meal)])

    edit_meal(app, meal, member_price=Decimal(25))
    assert list_balances(app, meal) == [0]


def test_the_following_sessions_take_a_new_price_and_a_new_option(app: Application) -> None:
    next_day = DAY + timedelta(days=7)
    meal = create_meal(app, frequency=Frequency.WEEKLY, repeat_until=next_day)
    (later,) = app.events.rows(next_day, next_day)
    app.events.register(RegisterParticipant(event_id=later.id, name="Eve Sol"))
    edit_place(app, app.events.registrations(later.id)[0], options={"Vin": "Oui"})

    with answering(lambda _question: True):
        edit_meal(app, meal, 30)
        for options in ((TicketChoice("Vin", Decimal(4)),), ()):  # an option that is no longer sold stays owed
            app.tickets.set_ticket_types(
                SetTicketTypes(event_id=meal, ticket_choices=options, late_pay_as_guests=False)
            )
            assert list_balances(app, later.id) == [34]


def test_a_paid_participant_left_on_the_waiting_list_is_owed_a_refund_after_the_event(
    app: Application, clock: FixedClock
) -> None:
    meal = create_meal(app, 90, capacity=2)
    waiting_ticket = TWELVE_TICKETS[1].replace("Validé", "Liste d'attente")
    app.tickets.import_participants(build_list_import(meal, HELLOASSO, waiting_ticket))
    assert app.store.query(load_registrations_to_refund, app.clock.now()) == ()

    clock.instant += timedelta(days=60)
    (refund,) = app.store.query(load_registrations_to_refund, app.clock.now())
    assert refund.left == min(list_balances(app, meal)) == -90
    message = read_messages(app, meal, "registration")[refund.name]
    assert "rembourser 90,00 €" in message
    assert "se libérera" not in message


def test_a_change_of_date_tells_the_waiting_list_that_it_still_waits(app: Application) -> None:
    meal = create_meal(app, capacity=1)
    edit_meal(app, meal, starts_on=date(2027, 6, 17), ends_on=date(2027, 6, 17))
    messages = read_messages(app, meal, "event_change")
    assert "reste confirmée" in messages["Anne Roy"]
    assert re.search(r"Pour qui\W+Anne Roy", messages["Anne Roy"]), "her company may read it in her place"
    assert "Vous êtes toujours en liste d’attente." in messages["Luc Blin"]
    assert "votre place" not in messages["Luc Blin"]

    text = app.event_letters.prepare_mailing(meal, "event_change")
    assert [addressee.name for addressee in text.addressees if text.build_attachments(addressee, ["date"])] == [
        "Anne Roy"
    ]
    assert [addressee.name for addressee in text.addressees if "attente" in addressee.detail] == ["Luc Blin"]


def test_a_cancellation_message_mentions_a_refund_only_to_those_who_paid(app: Application) -> None:
    meal = create_meal(app)
    pay(app, app.events.registrations(meal)[0], 20)
    app.events.cancel_event(meal)
    messages = read_messages(app, meal, "")
    assert "rembourser 20,00 €" in messages["Anne Roy"]
    assert "rembourser" not in messages["Luc Blin"]


@pytest.mark.both_databases
def test_a_participant_promoted_from_the_waiting_list_needs_a_new_confirmation(app: Application) -> None:
    meal = create_meal(app, capacity=1)
    send_confirmations(app, meal)

    # Anne confirms her place, which needs no new message; a second place then goes to Luc.
    app.events.mark_registration(app.events.registrations(meal)[0].id, RegistrationState.CONFIRMED)
    edit_meal(app, meal, capacity=2)
    assert list(read_messages(app, meal, "registration")) == ["Luc Blin"]


def test_a_message_with_the_former_date_no_longer_counts_as_sent(app: Application) -> None:
    meal = create_meal(app)
    send_confirmations(app, meal)
    edit_meal(app, meal, starts_on=date(2027, 6, 17), ends_on=date(2027, 6, 17))
    assert len(read_messages(app, meal, "registration")) == 2
    app.undo()
    assert read_messages(app, meal, "registration") == {}


@pytest.mark.both_databases
def test_the_calendar_sequence_rises_through_undo_and_redo(app: Application, tmp_path: Path) -> None:
    meal = create_meal(app)
    target = tmp_path / "agenda.ics"
    numbers = []

    for action in (lambda: app.events.cancel_event(meal), app.undo, app.redo, app.undo, lambda: edit_meal(app, meal)):
        action()
        app.events.export_calendar(target, DAY, DAY)
        numbers += re.findall(r"SEQUENCE:(\d+)", target.read_text(encoding="utf-8"))
    assert numbers == ["1", "2", "3", "4", "5"]
