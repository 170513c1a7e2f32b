"""Record a contact's change of employer or death.

History stays with the former organisation, and board seats are left to the board.
"""

from __future__ import annotations

from datetime import date, timedelta

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.new_mandates import copy_mandate
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.service.registrations import promote_waiting
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem, RollLine
from secretariat.features.meetings.queries.meetings import load_roll_record
from secretariat.features.meetings.service.agenda_items import insert_agenda_item
from secretariat.features.members.models import Consent, Contact, Party
from secretariat.features.members.mutations.contacts import end_contact, set_roles
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.members.queries.merges import resolve_merged_party_id
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from secretariat.features.merge.commands import BecomeContact, ChangeFirm, RecordDeath
from secretariat.features.merge.departure_queries import (
    find_next_board_meeting,
    find_next_meeting,
    find_personal_membership,
    iter_upcoming_registrations,
    load_death_impact,
    load_departure_impact,
    load_person_contacts,
)
from secretariat.features.merge.rows import DepartureImpact
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.mutations import flag_tasks_of_deceased

_MAX_TASK_LENGTH = 200


def add_person_as_contact(unit: WriteUnit, person: Party, command: ChangeFirm | BecomeContact) -> Party:
    """Make a person a contact of an organisation and return it. Raises ``ValidationError``."""
    firm = unit.get(Party, resolve_merged_party_id(unit.session, command.organisation_id))
    contacts = unit.session.query(Contact).filter_by(organisation_id=firm.id).all()

    if firm.kind is not PartyKind.ORGANISATION:
        raise _build_field_error("organisation_id", N_("“{name}” is a person: choose an organisation."), name=firm.name)
    if any(contact.person_id == person.id and (contact.until or date.max) >= command.since for contact in contacts):
        message = N_("{person} is a contact of {name} already.")
        raise _build_field_error("organisation_id", message, person=person.name, name=firm.name)

    values = Contact.column_values(
        command, skipped=("contact_id", "successor_id", "registrations", "clubs", "resigns")
    ) | {
        "organisation_id": firm.id,
        "person_id": person.id,
        "position": len(contacts),
    }
    unit.add(Contact(**values))
    return firm


def _check_firm_change(unit: WriteUnit, contact: Contact, person: Party, since: date, today: date) -> None:
    """Refuse a move of a contact who has left, who is already due to move, or who arrived after ``since``."""
    if contact.until is not None and contact.until < since:
        raise ContactChangeError(
            N_("{person} left on {date} already."), person=person.name, date=format_short_date(contact.until)
        )

    if contact.until is not None and contact.until >= today:
        next_day = contact.until + timedelta(days=1)
        planned = unit.session.query(Contact).filter_by(person_id=person.id, since=next_day).first()
        if planned is not None:
            raise ContactChangeError(
                N_("{person} is already due to join {name} on {date}. First remove the contact from that record."),
                person=person.name,
                name=unit.get(Party, planned.organisation_id).name,
                date=format_short_date(next_day),
            )

    if contact.since is not None and since < contact.since:
        raise _build_field_error(
            "since",
            N_("{person} has only been a contact there since {date}. Choose a later date."),
            person=person.name,
            date=format_short_date(contact.since),
        )


def change_firm(unit: WriteUnit, command: ChangeFirm, today: date) -> None:
    """Move a contact to another organisation, with the chosen registrations and clubs.

    Raises ``ValidationError``, ``ContactChangeError``, or a ``UserError`` for a stale record.
    """
    contact = unit.load(Contact, command.contact_id, command.version)
    person = unit.get(Party, contact.person_id)
    since = command.since
    _check_firm_change(unit, contact, person, since, today)

    impact = load_departure_impact(unit.session, contact.id, since, today, command.organisation_id)
    firm = add_person_as_contact(unit, person, command)
    unit.label(
        N_("{person} goes from {former} to {name}"), person=person.name, former=impact.former_firm.name, name=firm.name
    )
    if since > today:
        unit.label(
            N_("{person} will go from {former} to {name} on {day}"),
            person=person.name,
            former=impact.former_firm.name,
            name=firm.name,
            day=format_short_date(since),
        )

    if contact.email and person.email.lower() == contact.email.lower():
        # For a future move, clear it: mail then uses the address of the contact valid on each date.
        person.email = command.email if since <= today else ""
    end_contact(unit, contact, since)
    if impact.is_representative:
        replace_representative(unit, impact, command.successor_id, since, today)
    _hand_over_registrations(unit, impact, command, firm)

    for affiliation in impact.clubs:
        follows = affiliation.is_open and affiliation.id in command.clubs
        _leave_club(unit, unit.get(Mandate, affiliation.id), since, firm if follows else None)
    if impact.seats:
        title = _("Mandate of {person}, who leaves {name}", person=impact.name, name=impact.former_firm.name)
        refer_seats_to_board(unit, impact, title, since, today)


def _hand_over_registrations(unit: WriteUnit, impact: DepartureImpact, command: ChangeFirm, firm: Party) -> None:
    """Move the chosen registrations to the new organisation, and create a task for each of the others."""
    for affiliation in impact.registrations:
        if affiliation.id in command.registrations:
            registration = unit.get(Registration, affiliation.id)
            registration.organisation_id = firm.id
            registration.organisation_name = firm.name
            registration.email = command.email
        else:
            message = _("Ask who comes in place of {person}: {event}", person=impact.name, event=affiliation.title)
            add_departure_task(unit, impact, command.since, message)


def refer_seats_to_board(unit: WriteUnit, impact: DepartureImpact, title: str, since: date, today: date) -> None:
    """Put a departing person's seats on the next board agenda, or create a task if none is planned."""
    if (board := find_next_board_meeting(unit.session, today)) is None:
        add_departure_task(unit, impact, since, _("To put before the board: {subject}", subject=title))
    else:
        insert_agenda_item(
            unit, board, MeetingAgendaItem(title=title, details="\n".join(seat.title for seat in impact.seats))
        )


def replace_representative(
    unit: WriteUnit, impact: DepartureImpact, successor_id: int | None, since: date, today: date
) -> None:
    """Make the successor the organisation's representative, also on the next assembly's roll.

    Without a successor, a task is created instead, unless the organisation is no longer a member. Raises
    ``ContactChangeError`` if the successor is not a contact of the organisation.
    """
    firm = impact.former_firm
    successor = next((colleague for colleague in impact.colleagues if colleague.id == successor_id), None)
    if successor is not None:
        _make_representative(unit, firm.id, successor.id, since, today)
        if impact.is_convened:
            text = _("Send the convocation to {person}: {title}", person=successor.name, title=impact.assembly)
            add_departure_task(unit, impact, today, text)
    elif successor_id is not None:
        raise ContactChangeError(
            N_("This person is no longer a contact at {name}. Choose another one."), name=firm.name
        )
    elif not impact.has_firm_left:
        text = _("Seat to fill: ask who represents {name} after {person}", name=firm.name, person=impact.name)
        add_departure_task(unit, impact, since, text)

    assembly = find_next_meeting(unit.session, max(since, today), Meeting.kind.in_(ASSEMBLIES))
    roll = None if assembly is None else load_roll_record(unit.session, assembly.id)
    if roll is not None:
        for line in unit.session.query(RollLine).filter_by(roll_id=roll.id, party_id=firm.id):
            line.representative = successor.name if successor else ""
            line.person_id = unit.get(Contact, successor.id).person_id if successor else firm.id
            line.correction = _("{person} left on {date}", person=impact.name, date=format_short_date(since))


def _make_representative(unit: WriteUnit, firm_id: int, contact_id: int, since: date, today: date) -> None:
    """Give a contact the role of representative, in place of that of alternate. Other roles are kept."""
    roles = [ContactRoleKind.REPRESENTATIVE]
    for contact in load_contacts(unit.session, max(since, today), organisation_ids=[firm_id]):
        if contact.id == contact_id:
            roles += [role for role in contact.roles if role is not ContactRoleKind.ALTERNATE]
    set_roles(unit, unit.get(Contact, contact_id), roles, since)


def _leave_club(unit: WriteUnit, mandate: Mandate, since: date, follows_to: Party | None) -> None:
    """End a club mandate and renew it for ``follows_to``; past years stay with the former firm."""
    if mandate.starts_on >= since and follows_to is not None:
        mandate.organisation_id = follows_to.id
        return

    if follows_to is not None:
        unit.add(copy_mandate(mandate, follows_to.id, since))
    mandate.ended_on = max(since - timedelta(days=1), mandate.starts_on)
    mandate.end_reason = _("Changed organisation")


def add_departure_task(unit: WriteUnit, impact: DepartureImpact, on: date, text: str) -> None:
    """Create a task, due on ``on``, on the record of the organisation that a person leaves."""
    unit.add(Task(text=text[:_MAX_TASK_LENGTH], party_id=impact.former_firm.id, due_on=on, author=unit.actor))


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


def _check_death_date(contact: Contact, name: str, died_on: date, today: date) -> None:
    if contact.until is not None and contact.until < today:
        raise ContactChangeError(
            N_("{person} left on {date} already."), person=name, date=format_short_date(contact.until)
        )
    if died_on > today:
        message = N_("{date} is in the future. Check the date of death.")
        raise _build_field_error("died_on", message, date=format_short_date(died_on))
    if contact.since is not None and died_on < contact.since <= today:
        message = N_("{person} has only been a contact there since {date}. Choose a later date.")
        raise _build_field_error("died_on", message, person=name, date=format_short_date(contact.since))


def _cancel_upcoming_registrations(unit: WriteUnit, impact: DepartureImpact, person_id: int, today: date) -> None:
    """Cancel a person's registrations, and create a task to tell each person who gets a freed place."""
    upcoming = list(iter_upcoming_registrations(unit.session, today, Registration.person_id == person_id))
    for registration, title, _paid in upcoming:
        event = unit.session.get_one(Event, registration.event_id, with_for_update=True)
        registration.state = RegistrationState.CANCELLED
        registration.arrived_at = None
        for promoted in promote_waiting(unit, event):
            text = _("Tell {person} that a place is free: {event}", person=promoted.name, event=title)
            add_departure_task(unit, impact, today, text)


def record_death(unit: WriteUnit, command: RecordDeath, today: date) -> None:
    """End a deceased person's contacts, registrations, mandates, consents and membership.

    Raises ``ValidationError`` for an impossible date, ``ContactChangeError`` if the contact has already left, and a
    ``UserError`` for a stale record or a wrong membership state.
    """
    session = unit.session
    contact = unit.load(Contact, command.contact_id, command.version)
    day = command.died_on
    impact = load_death_impact(session, contact.id, day, today)
    person_id = contact.person_id
    _check_death_date(contact, impact.name, day, today)

    unit.label(N_("Death of {person} recorded"), person=impact.name)
    flag_tasks_of_deceased(unit, person_id)
    for person_contact in load_person_contacts(session, person_id, day):
        is_chosen_contact = person_contact is contact
        contact_impact = impact if is_chosen_contact else load_departure_impact(session, person_contact.id, day, today)
        successor_id = command.successor_id if is_chosen_contact else None
        end_contact(unit, person_contact, day)
        if contact_impact.is_representative:
            replace_representative(unit, contact_impact, successor_id, day, today)
    _cancel_upcoming_registrations(unit, impact, person_id, today)

    membership = find_personal_membership(session, person_id)
    if membership is not None:
        change_membership_state(unit, membership, State.DECEASED, day, decided_by="", reason="", today=today)
    else:
        unit.get(Party, person_id).is_deceased = True
        # Mandates read a death from the membership (CA-10). Without one, they must store it.
        for affiliation in (*impact.clubs, *impact.seats):
            mandate = unit.get(Mandate, affiliation.id)
            mandate.ended_on = max(day, mandate.starts_on)
            mandate.end_reason = _("Death")
    if impact.seats:
        refer_seats_to_board(
            unit, impact, _("Vacant seat after the death of {person}", person=impact.name), today, today
        )

    for consent in session.query(Consent).filter_by(party_id=person_id, withdrawn_on=None).all():
        consent.withdrawn_on = max(day, consent.given_on)
