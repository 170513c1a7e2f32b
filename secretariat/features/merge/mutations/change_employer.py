"""Move a contact to another organisation; history stays with the first, and board seats are left to the board."""

from __future__ import annotations

from datetime import date, timedelta

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.models import Mandate
from secretariat.features.events.models import Registration
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem, RollLine
from secretariat.features.meetings.queries import load_roll_record
from secretariat.features.meetings.service.agenda_and_documents import insert_agenda_item
from secretariat.features.members import queries as members
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.mutations.edit_member import end_contact, set_roles
from secretariat.features.members.rules import ContactRoleKind, PartyKind
from secretariat.features.merge.commands import BecomeContact, ChangeFirm
from secretariat.features.merge.queries.employer_change_impact import (
    find_next_board_meeting,
    find_next_meeting,
    load_departure_impact,
)
from secretariat.features.merge.rows import DepartureImpact
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.tasks.models import Task

_MAX_TASK_LENGTH = 200


def add_person_as_contact(unit: WriteUnit, person: Party, command: ChangeFirm | BecomeContact) -> Party:
    """Make a person a contact of an organisation and return it. Raises ``ValidationError``."""
    firm = unit.get(Party, members.resolve_merged_party_id(unit.session, command.organisation_id))
    contacts = unit.session.query(Contact).filter_by(organisation_id=firm.id).all()
    if firm.kind is not PartyKind.ORGANISATION:
        raise _build_field_error("organisation_id", N_("“{name}” is a person: choose an organisation."), name=firm.name)
    if any(contact.person_id == person.id and (contact.until or date.max) >= command.since for contact in contacts):
        message = N_("{person} is a contact of {name} already.")
        raise _build_field_error("organisation_id", message, person=person.name, name=firm.name)
    values = Contact.column_values(command) | {
        "organisation_id": firm.id,
        "person_id": person.id,
        "position": len(contacts),
    }
    unit.add(Contact(**values))
    return firm


def change_firm(unit: WriteUnit, command: ChangeFirm, today: date) -> None:
    """Move a contact to another organisation, with the chosen registrations and clubs.

    Raises ``ValidationError``, ``ContactChangeError``, or a ``UserError`` for a stale record.
    """
    contact = unit.load(Contact, command.contact_id, command.version)
    person, since = unit.get(Party, contact.person_id), command.since
    if contact.until is not None and contact.until < since:
        raise ContactChangeError(
            N_("{person} left on {date} already."), person=person.name, date=format_short_date(contact.until)
        )
    if contact.until is not None and contact.until >= today:
        next_contacts = unit.session.query(Contact).filter_by(
            person_id=person.id, since=contact.until + timedelta(days=1)
        )
        if (planned := next_contacts.first()) is not None:
            message = N_("{person} is to go to {name} on {date}: first remove this contact from that record.")
            raise ContactChangeError(
                message,
                person=person.name,
                name=unit.get(Party, planned.organisation_id).name,
                date=format_short_date(contact.until + timedelta(days=1)),
            )
    if contact.since is not None and since < contact.since:
        raise _build_field_error(
            "since",
            N_("{person} is known there since {date} only: choose a later day."),
            person=person.name,
            date=format_short_date(contact.since),
        )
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
    for affiliation in impact.registrations:
        if affiliation.id in command.registrations:
            registration = unit.get(Registration, affiliation.id)
            registration.organisation_id, registration.organisation_name, registration.email = (
                firm.id,
                firm.name,
                command.email,
            )
        else:
            message = _("Ask who comes in place of {person}: {event}", person=impact.name, event=affiliation.title)
            add_departure_task(unit, impact, since, message)
    for affiliation in impact.clubs:
        follows = affiliation.is_open and affiliation.id in command.clubs
        _leave_club(unit, unit.get(Mandate, affiliation.id), since, firm if follows else None)
    if impact.seats:
        title = _("Mandate of {person}, who leaves {name}", person=impact.name, name=impact.former_firm.name)
        refer_seats_to_board(unit, impact, title, since, today)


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

    Without a successor, a task is created instead.
    """
    successor = next((colleague for colleague in impact.colleagues if colleague.id == successor_id), None)
    if successor is not None:
        contacts = members.load_contacts(unit.session, max(since, today), organisation_ids=[impact.former_firm.id])
        roles = (
            role
            for contact in contacts
            if contact.id == successor.id
            for role in contact.roles
            if role is not ContactRoleKind.ALTERNATE
        )
        set_roles(unit, unit.get(Contact, successor.id), [ContactRoleKind.REPRESENTATIVE, *roles], since)
    elif successor_id is not None:
        raise ContactChangeError(
            N_("This person is no contact of {name} any more: choose another."), name=impact.former_firm.name
        )
    else:
        add_departure_task(
            unit,
            impact,
            since,
            _(
                "Seat to fill: ask who represents {name} after {person}",
                name=impact.former_firm.name,
                person=impact.name,
            ),
        )
    if successor is not None and impact.is_convened:
        add_departure_task(
            unit,
            impact,
            today,
            _("Send the convocation to {person}: {title}", person=successor.name, title=impact.assembly),
        )
    assembly = find_next_meeting(unit.session, max(since, today), Meeting.kind.in_(ASSEMBLIES))
    if (roll := assembly and load_roll_record(unit.session, assembly.id)) is not None:
        for line in unit.session.query(RollLine).filter_by(roll_id=roll.id, party_id=impact.former_firm.id):
            line.representative = successor.name if successor else ""
            line.correction = _("{person} left on {date}", person=impact.name, date=format_short_date(since))


def _leave_club(unit: WriteUnit, mandate: Mandate, since: date, follows_to: Party | None) -> None:
    """End a club mandate and renew it for ``follows_to``; past years stay with the former firm."""
    if mandate.starts_on >= since and follows_to is not None:
        mandate.organisation_id = follows_to.id
        return
    if follows_to is not None:
        unit.add(Mandate(**Mandate.column_values(mandate) | {"organisation_id": follows_to.id, "starts_on": since}))
    mandate.ended_on, mandate.end_reason = max(since - timedelta(days=1), mandate.starts_on), _("Changed organisation")


def add_departure_task(unit: WriteUnit, impact: DepartureImpact, on: date, text: str) -> None:
    """Create a task, due on ``on``, on the record of the organisation that a person leaves."""
    unit.add(Task(text=text[:_MAX_TASK_LENGTH], party_id=impact.former_firm.id, due_on=on, author=unit.actor))


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})
