"""A person leaves an organisation for another: the past stays with the first, and nothing is decided for the board."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.bodies.records import Mandate
from secretariat.events.records import Registration
from secretariat.lives.commands import BecomeContact, ChangeFirm
from secretariat.lives.reads.departures import departure, next_board, next_meeting
from secretariat.lives.rows import Departure
from secretariat.lives.rules import CannotMove
from secretariat.meetings.reads import roll_record
from secretariat.meetings.records import AgendaItem, Meeting, RollLine
from secretariat.members import reads as members
from secretariat.members.changes.editing import end_contact, set_roles
from secretariat.members.records import Contact, Party
from secretariat.members.rules import PartyKind, Role
from secretariat.notes.records import Task
from secretariat.store.units import WriteUnit

AddItem = Callable[[WriteUnit, Meeting, AgendaItem], None]
_TASK_LETTERS = 200


def join(unit: WriteUnit, person: Party, command: ChangeFirm | BecomeContact) -> Party:
    """Make a person a contact of an organisation; that organisation. Raises ``Invalid``."""
    firm = unit.get(Party, members.survivor(unit.session, command.organisation_id))
    contacts = unit.session.query(Contact).filter_by(organisation_id=firm.id).all()
    if firm.kind is not PartyKind.ORGANISATION:
        raise _wrong("organisation_id", N_("“{name}” is a person: choose an organisation."), name=firm.name)
    if any(each.person_id == person.id and (each.until or date.max) >= command.since for each in contacts):
        said = N_("{person} is a contact of {name} already.")
        raise _wrong("organisation_id", said, person=person.name, name=firm.name)
    told = Contact.told_by(command) | {"organisation_id": firm.id, "person_id": person.id, "position": len(contacts)}
    unit.add(Contact(**told))
    return firm


def change_firm(unit: WriteUnit, command: ChangeFirm, today: date, add_item: AddItem) -> None:
    """Raises ``Invalid``, ``CannotMove``, ``StaleRecord``."""
    contact = unit.load(Contact, command.contact_id, command.version)
    person, since = unit.get(Party, contact.person_id), command.since
    if contact.until is not None and contact.until < since:
        raise CannotMove(N_("{person} left on {date} already."), person=person.name, date=short_date(contact.until))
    if contact.until is not None and contact.until >= today:
        goes_to = unit.session.query(Contact).filter_by(person_id=person.id, since=contact.until + timedelta(days=1))
        if (planned := goes_to.first()) is not None:
            said = N_("{person} is to go to {name} on {date}: first remove this contact from that record.")
            raise CannotMove(
                said,
                person=person.name,
                name=unit.get(Party, planned.organisation_id).name,
                date=short_date(contact.until + timedelta(days=1)),
            )
    if contact.since is not None and since < contact.since:
        raise _wrong(
            "since",
            N_("{person} is known there since {date} only: choose a later day."),
            person=person.name,
            date=short_date(contact.since),
        )
    had = departure(unit.session, contact.id, since, today, command.organisation_id)
    firm = join(unit, person, command)
    unit.label(N_("{person} goes from {former} to {name}"), person=person.name, former=had.leaves.name, name=firm.name)
    if since > today:
        unit.label(
            N_("{person} will go from {former} to {name} on {day}"),
            person=person.name,
            former=had.leaves.name,
            name=firm.name,
            day=short_date(since),
        )
    if contact.email and person.email.lower() == contact.email.lower():
        # Until a day that lies ahead, and from then on, letters go where the contact of their day says.
        person.email = command.email if since <= today else ""
    end_contact(unit, contact, since)
    if had.is_representative:
        hand_over(unit, had, command.successor_id, since, today)
    for each in had.registrations:
        if each.id in command.registrations:
            place = unit.get(Registration, each.id)
            place.organisation_id, place.organisation_name, place.email = firm.id, firm.name, command.email
        else:
            said = _("Ask who comes in place of {person}: {event}", person=had.name, event=each.title)
            remind(unit, had, since, said)
    for each in had.clubs:
        follows = each.is_open and each.id in command.clubs
        _leave_club(unit, unit.get(Mandate, each.id), since, firm if follows else None)
    if had.seats:
        title = _("Mandate of {person}, who leaves {name}", person=had.name, name=had.leaves.name)
        tell_board(unit, had, title, since, today, add_item)


def tell_board(unit: WriteUnit, had: Departure, title: str, since: date, today: date, add_item: AddItem) -> None:
    """The seats go on the agenda of the board's next meeting; without one, that is a task."""
    if (board := next_board(unit.session, today)) is None:
        remind(unit, had, since, _("To put before the board: {subject}", subject=title))
    else:
        add_item(unit, board, AgendaItem(title=title, details="\n".join(each.title for each in had.seats)))


def hand_over(unit: WriteUnit, had: Departure, successor_id: int | None, since: date, today: date) -> None:
    """The organisation gets another representative, on the roll of its next assembly too; else that is a task."""
    successor = next((each for each in had.colleagues if each.id == successor_id), None)
    if successor is not None:
        held = members.contacts(unit.session, max(since, today), organisation_ids=[had.leaves.id])
        roles = (role for each in held if each.id == successor.id for role in each.roles if role is not Role.ALTERNATE)
        set_roles(unit, unit.get(Contact, successor.id), [Role.REPRESENTATIVE, *roles], since)
    elif successor_id is not None:
        raise CannotMove(N_("This person is no contact of {name} any more: choose another."), name=had.leaves.name)
    else:
        remind(
            unit,
            had,
            since,
            _("Seat to fill: ask who represents {name} after {person}", name=had.leaves.name, person=had.name),
        )
    if successor is not None and had.is_convened:
        remind(
            unit, had, today, _("Send the convocation to {person}: {title}", person=successor.name, title=had.assembly)
        )
    assembly = next_meeting(unit.session, max(since, today), Meeting.kind.in_(ASSEMBLIES))
    if (roll := assembly and roll_record(unit.session, assembly.id)) is not None:
        for line in unit.session.query(RollLine).filter_by(roll_id=roll.id, party_id=had.leaves.id):
            line.representative = successor.name if successor else ""
            line.correction = _("{person} left on {date}", person=had.name, date=short_date(since))


def _leave_club(unit: WriteUnit, mandate: Mandate, since: date, follows_to: Party | None) -> None:
    """The years there stay counted for the former organisation."""
    if mandate.starts_on >= since and follows_to is not None:
        mandate.organisation_id = follows_to.id
        return
    if follows_to is not None:
        unit.add(Mandate(**Mandate.told_by(mandate) | {"organisation_id": follows_to.id, "starts_on": since}))
    mandate.ended_on, mandate.end_reason = max(since - timedelta(days=1), mandate.starts_on), _("Changed organisation")


def remind(unit: WriteUnit, had: Departure, on: date, text: str) -> None:
    """A task on the record of the organisation that is left."""
    unit.add(Task(text=text[:_TASK_LETTERS], party_id=had.leaves.id, due_on=on, author=unit.actor))


def _wrong(field: str, message: str, **values: object) -> Invalid:
    return Invalid({field: Refusal(message, **values)})
