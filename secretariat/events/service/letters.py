"""What is written about an event, and to whom, loaded when somebody writes."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.i18n import N_, Reason, _
from secretariat.base.paths import safe_file_name
from secretariat.events import reads
from secretariat.events.phrases import CHANGE, INVITATION, REGISTRATION, REMINDER, THANKS, WORDINGS
from secretariat.events.printing.letters import CALENDAR, OFF, EventLetters
from secretariat.events.reads.guests import guests
from secretariat.events.records import Event, Registration
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules import EXPECTED, TAKES_A_PLACE, EventState, EventStatus, RegistrationState
from secretariat.events.transfer import event_entry
from secretariat.interchange.calendars import calendar_bytes
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.mailing.reads import Leaving, already
from secretariat.mailing.rows import Enclosure, File, addressee, had_already
from secretariat.mailing.service.written import WritingActions
from secretariat.members.reads.reaching import LETTERS_TO
from secretariat.members.reads.readers import readers
from secretariat.members.rules import Role
from secretariat.store.journal import history

_WAITING, _THERE = RegistrationState.WAITING, frozenset({RegistrationState.PRESENT})
_WRITTEN_TO = {REGISTRATION.name: EXPECTED | {_WAITING}, CHANGE.name: TAKES_A_PLACE | {_WAITING}}


class EventLettersService(WritingActions):
    """What may be written about any event."""

    def about(self, event_id: int, kind: str = INVITATION.name, only: Collection[int] = ()) -> EventLetters:
        """A letter of a kind about an event: the invitation to the members, any other to its people.

        Without a kind it is the one that is due. Of an event that is off nothing is written but that it is.
        Thanks go to those who were there, or to all who had a place where nobody was checked in.
        The registrations that are named ``only`` are written to even if they were before. Raises ``NotFound``.
        """
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            sheet = reads.event_sheet(session, event_id, now=self._store.clock.now())
            kinds = (CHANGE,) if sheet.row.state in OFF else WORDINGS
            kind = kind or _due(session, sheet, on).name
            chosen = next((each for each in kinds if each.name == kind), CHANGE)
            had = already(session, chosen.name, Event.__tablename__, event_id, on) if chosen != CHANGE else {}
            had = {} if only and chosen != INVITATION else had
            people: dict[int, RegistrationRow] = {}
            aside: dict[int, Reason] = {}
            if chosen == INVITATION:
                registered = {row.organisation_id or row.person_id for row in sheet.registrations}
                found = readers(session, on, (Role.COMMUNICATION, *LETTERS_TO))
                aside = {each: (N_("is registered already"), {}) for each in found if each in registered}
            else:
                written_to = _WRITTEN_TO.get(chosen.name, EXPECTED)
                if chosen == THANKS:
                    written_to = _THERE if sheet.row.counts.present else TAKES_A_PLACE
                known = guests(session, event_id, on)
                meant = (row for row in sheet.registrations if row.id in only or not only)
                people = {known[row.id].party_id: row for row in meant if row.state in written_to}
                found = {party_id: known[row.id] for party_id, row in people.items()}
            event = session.get_one(Event, event_id)
            frame = self._frame(unit, chosen, found.values(), is_paper=False)
            if chosen != THANKS:
                frame["enclosures"] = (Enclosure(key=CALENDAR, label=_("Date for the calendar"), is_own=False),)
            listed = [addressee(each, aside=aside.get(id_) or had_already(had, each)) for id_, each in found.items()]
            return EventLetters(
                **frame,
                title=_(chosen.label),
                subtitle=sheet.row.title,
                called=f"{_(chosen.label)} · {sheet.row.title}",
                about_table=Event.__tablename__,
                about_id=event_id,
                kinds=kinds,
                sheet=sheet,
                people=people,
                calendar=File(
                    name=f"{safe_file_name(event.title)}.ics",
                    content=calendar_bytes([event_entry(event)], name=event.title),
                    media_type="text/calendar",
                ),
                addressees=tuple(sorted(listed, key=lambda each: each.sort_key)),
            )


def _due(session: Session, sheet: EventSheet, on: date) -> WordingKind:
    """What its people are written now."""
    if sheet.row.status is EventStatus.HELD:
        return THANKS
    return CHANGE if _is_to_tell(session, sheet, on) else REMINDER


def _is_to_tell(session: Session, sheet: EventSheet, on: date) -> bool:
    """Whether its hours or its place changed after somebody registered, and nobody was written to since."""
    event_id = sheet.row.id
    moved = _moved_at(session, event_id)
    if moved is None or all(row.registered_at > moved for row in sheet.registrations):
        return False
    told = already(session, CHANGE.name, Event.__tablename__, event_id, on)
    return all(each.state_at < moved for each in told.values())


def _moved_at(session: Session, event_id: int, states: frozenset[EventState] = frozenset()) -> datetime | None:
    """When the hours or the place of an event last changed, or it came into one of these states or out of it."""
    announced = Event.announced()
    return next(
        (
            row.at
            for row in history(session, table=Event.__tablename__, row_id=event_id)
            if row.kind != "undo"
            and not row.is_undone
            and not (row.changed.keys().isdisjoint(announced) and states.isdisjoint(row.changed.get("state", ())))
        ),
        None,
    )


def event_is_moot(it: Leaving) -> bool:
    """Whether it announces an event at an hour or a place that were changed since, or one that is off."""
    moved = _moved_at(it.session, it.mailing.about_id or 0, OFF)
    return moved is not None and moved > it.mailing.created_at


def place_is_given_up(it: Leaving) -> bool:
    """Whether all the registrations of its readers are cancelled."""
    is_guest = Registration.person_id.is_(None) & (Registration.email == it.address)
    theirs = (Registration.event_id == it.mailing.about_id, Registration.person_id.in_(it.party_ids) | is_guest)
    return set(it.session.scalars(select(Registration.state).where(*theirs))) == {RegistrationState.CANCELLED}
