"""Lists of participants that come in: read, shown with what each line will do, and taken in one action."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from sqlalchemy import func, select

from secretariat.association.actions import Actions
from secretariat.association.reads import first_open_day
from secretariat.base.collector import collector_paused
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.base.text import bare
from secretariat.events import reads
from secretariat.events.commands.tickets import ListFile, TakeList
from secretariat.events.reads.lists import ground, taken_elsewhere
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.events.rows import EventRow
from secretariat.events.rows.tickets import ListSheet, ListTaken
from secretariat.events.rules import EventState, RegistrationState
from secretariat.events.rules.lists.columns import held_in, with_all_rows
from secretariat.events.rules.lists.planning import plan
from secretariat.events.rules.lists.recognising import Sort
from secretariat.events.rules.lists.steps import ADDING, Deed, Ground, Plan, Seat, Step
from secretariat.events.rules.lists.which import likeness, names, said_of_event
from secretariat.events.service.desk import RegistrationsClosed, locked, promote_waiting
from secretariat.members.changes.persons import contact_row, person_row
from secretariat.members.commands import NewContact
from secretariat.members.records import Contact, Party
from secretariat.members.rules.names import split_full_name
from secretariat.store.units import ReadUnit, WriteUnit

_YEAR = timedelta(days=365)
_PAST = 4  # tickets are read before their event: a day gone by is as far as so many to come


class ListActions(Actions):
    """Pasted texts and files of ticket sites."""

    def open_list(self, source: Path, progress: Progress | None = None) -> ListFile:
        """Read a table of participants in any format, and tell what its columns hold.

        Raises ``UnreadableFile``, ``EnvironmentFault`` and, when the user stops it, ``Cancelled``.
        """
        from secretariat.interchange.foreign import open_table

        table = with_all_rows(open_table(source, progress=progress))
        held, is_told = held_in(table)
        return ListFile(name=source.name, table=table, held=held, is_told=is_told)

    def events_for(self, source: Path, progress: Progress | None = None) -> tuple[EventRow, ...]:
        """The events of the last and the next year that a file may be for: those whose title or day it names first,
        then the nearest. Raises as :meth:`open_list`."""
        file = self.open_list(source, progress)
        with self._store.read() as unit:
            return self._likeliest(unit, said_of_event(file.name, file.table, file.held))

    def _named_instead(self, unit: ReadUnit, file: ListFile, event: EventRow) -> EventRow | None:
        said = said_of_event(file.name, file.table, file.held)
        own = likeness(said, event.title, event.starts_on)
        named = (row for row in self._likeliest(unit, said) if names(said, row.title))
        return next((row for row in named if likeness(said, row.title, row.starts_on) > own), None)

    def _likeliest(self, unit: ReadUnit, said: str) -> tuple[EventRow, ...]:
        today = self._today(unit)
        rows = reads.event_rows(unit.session, today - _YEAR, today + _YEAR, now=self._store.clock.now())

        def rank(row: EventRow) -> tuple[int, int]:
            ahead = (row.starts_on - today).days
            return -likeness(said, row.title, row.starts_on), ahead if ahead >= 0 else -_PAST * ahead

        return tuple(sorted((row for row in rows if row.state is not EventState.CANCELLED), key=rank))

    @collector_paused()
    def examine(self, command: TakeList) -> ListSheet:
        """Look for the people of a list; ``planning.plan`` then tells what each line does. Nothing is written.

        Raises ``NotFound``, ``RegistrationsClosed`` for an event that is cancelled, and ``WrongList``.
        """
        with self._store.read() as unit:
            session, now = unit.session, self._store.clock.now()
            row = reads.event_row(session, command.event_id, now=now)
            found = ground(session, _not_cancelled(unit.get(Event, row.id)), command, now)
            return ListSheet(
                event=row,
                currency=reads.zone_and_currency(session)[1],
                ground=found,
                named=self._named_instead(unit, command.file, row) if command.file else None,
                elsewhere=taken_elsewhere(session, row.id, found),
            )

    @collector_paused()
    def take_list(self, command: TakeList) -> ListTaken:
        """Do what the ticked lines of a list say, as one action; a list that brings nothing changes nothing.

        Unknown people of known firms become their contacts, and nobody a member.
        Registrations that are closed take a list all the same. Raises as :meth:`examine`.
        """
        with self._store.write("") as unit:
            event = _not_cancelled(locked(unit, command.event_id))
            found = ground(unit.session, event, command, unit.now)
            planned = plan(found, command.answers)
            ids = _write_seats(unit, event, planned.ticked, found.today)
            _write_money(unit, found, planned.ticked, ids)
            _label(unit, event, planned)
            return ListTaken(
                plan=planned,
                added_ids=tuple(ids[each.seat.key] for each in planned.ticked if each.seat and each.deed in ADDING),
                promoted=promote_waiting(unit, event) if planned.count(Deed.WITHDRAW) else (),
            )


def _not_cancelled(event: Event) -> Event:
    if event.state is EventState.CANCELLED:
        raise RegistrationsClosed(N_("“{title}” is cancelled: restore it first."), title=event.title)
    return event


def _write_seats(unit: WriteUnit, event: Event, steps: Sequence[Step], today: date) -> dict[object, int]:
    """Bring each seat to what its last step makes of it; the ids of their registrations, by key."""
    seats = {step.seat.key: step.seat for step in steps if step.seat is not None}
    people = _write_contacts(unit, [step for step in steps if step.deed in ADDING], today)
    new: dict[object, dict[str, Any]] = {}
    for key, seat in seats.items():
        values = _columns(seat) | ({"person_id": people[key]} if key in people else {})
        if seat.id is None:
            new[key] = values | {"event_id": event.id, "registered_at": unit.now}
            continue
        row = unit.get(Registration, seat.id)
        if row.state is RegistrationState.CANCELLED and seat.state is not row.state:
            row.registered_at, row.is_walk_in = unit.now, False
        if seat.state is not RegistrationState.PRESENT:
            row.arrived_at = None
        for name, value in values.items():
            setattr(row, name, value)
    inserted = unit.insert_rows(Registration, list(new.values()))
    return {key: seat.id for key, seat in seats.items() if seat.id} | dict(zip(new, inserted, strict=True))


def _columns(seat: Seat) -> dict[str, Any]:
    who = seat.who
    named = Registration.told_by(who) | {"folded_name": bare(who.name)}
    return Registration.told_by(seat) | named | {"options": dict(seat.options) or None}


def _write_contacts(unit: WriteUnit, steps: Sequence[Step], today: date) -> dict[object, int]:
    """Make the new contacts, without any role; the ids of their persons, by the key of their seat."""
    new = [(step.seat, step.line) for step in steps if step.seat and step.seat.who.sort is Sort.NEW_CONTACT]
    if not new:
        return {}
    last = select(Contact.organisation_id, func.max(Contact.position)).group_by(Contact.organisation_id)
    positions = dict(unit.session.execute(last).all())
    ids, people, contacts = unit.allot_ids(Party, len(new)), [], []
    for id_, (seat, line) in zip(ids, new, strict=True):
        parts, firm_id = split_full_name(line.name), seat.who.organisation_id or 0
        first, family = parts.first_name, parts.last_name
        if line.number:  # its columns told which is which
            first, family = line.name.removesuffix(line.last_name).strip(), line.last_name
        contact = NewContact(first_name=first, last_name=family, email=line.own_email)
        positions[firm_id] = positions.get(firm_id, -1) + 1
        people.append(person_row(id_, contact))
        contacts.append(contact_row(firm_id, id_, contact, positions[firm_id], today))
    unit.insert_rows(Party, people)
    unit.insert_rows(Contact, contacts)
    return {seat.key: id_ for id_, (seat, _line) in zip(ids, new, strict=True)}


def _write_money(unit: WriteUnit, found: Ground, steps: Sequence[Step], ids: dict[object, int]) -> None:
    rows, open_on = [], first_open_day(unit.session)
    for step in steps:
        if step.seat is None or not step.money:
            continue
        told = RegistrationPayment.told_by(step.line) | {
            "registration_id": ids[step.seat.key],
            "amount": step.money,
            "paid_on": max(open_on, found.day(step.line) if step.money > 0 else found.today),
            "payer_email": step.line.payer_email if step.line.is_online else "",
        }
        if step.same is None:
            rows.append(told)
        else:
            noted = unit.get(RegistrationPayment, step.same.id or 0)
            for name in told.keys() - {"paid_on", "method"}:  # a file may tell neither
                setattr(noted, name, told[name])
    unit.insert_rows(RegistrationPayment, rows)


def _label(unit: WriteUnit, event: Event, planned: Plan) -> None:
    added = [each for each in planned.ticked if each.deed in ADDING]
    if not added:
        unit.label(N_("List of “{title}” brought up to date"), title=event.title)
    elif len(added) == 1:
        said = {
            Deed.REGISTER: N_("{name} registered for “{title}”"),
            Deed.WAIT: N_("{name} put on the waiting list of “{title}”"),
            Deed.PRESENT: N_("{name} checked in"),
        }
        unit.label(said[added[0].deed], name=added[0].name, title=event.title)
    elif planned.count(Deed.PRESENT) == len(added):
        unit.label(N_("{count} people noted as present at “{title}”"), count=len(added), title=event.title)
    elif planned.count(Deed.REGISTER) == len(added):
        unit.label(N_("{count} people registered for “{title}”"), count=len(added), title=event.title)
    else:
        unit.label(N_("{count} people put on the list of “{title}”"), count=len(added), title=event.title)
