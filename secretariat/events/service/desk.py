"""The registration desk: places given in order, and people checked in at the door."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.association.actions import Actions
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import time_text
from secretariat.base.i18n import N_
from secretariat.base.text import as_name, bare, is_same_name, squeeze
from secretariat.events import reads
from secretariat.events.commands import Register
from secretariat.events.reads.tickets import footing_of, moneys, prices_of
from secretariat.events.records import Event, Registration
from secretariat.events.rows import CheckIn, Placed, Promoted, RegistrationRow
from secretariat.events.rules import TAKES_REGISTRATIONS, EventState, RegistrationState, free_places, gives_places
from secretariat.events.rules.tickets import ZERO, Footing, paid_of
from secretariat.events.service.half_days import signing
from secretariat.members.records import Party
from secretariat.members.rules import Gender, gender_of
from secretariat.store.units import WriteUnit

_MARKS = frozenset(
    {
        RegistrationState.REGISTERED,
        RegistrationState.CONFIRMED,
        RegistrationState.EXCUSED,
        RegistrationState.ABSENT,
    }
)


class AlreadyRegistered(Refusal):
    """The person is on the list of this event."""


class AlreadyPresent(Refusal):
    """The person was checked in before."""


class NotPresent(Refusal):
    """The person was not checked in."""


class RegistrationsClosed(Refusal):
    """The event takes no registrations."""


class WrongMark(Refusal):
    """The registration cannot enter this state."""


class RegistrationDesk(Actions):
    """Registrations and attendance of events."""

    def register(self, command: Register) -> Placed:
        """Put a person on the list, or on the waiting list when the event is full."""
        with self._store.write(N_("{name} registered")) as unit:
            event = locked(unit, command.event_id)
            _refuse_closed(event)
            row = _only_line(unit, event, command)
            if _put_on_list(unit, event, row) is RegistrationState.WAITING:
                unit.label(N_("{name} put on the waiting list of “{title}”"), name=row.name, title=event.title)
            else:
                unit.label(N_("{name} registered for “{title}”"), name=row.name, title=event.title)
            return replace(_placed(unit, row, ()), is_late=_footing(unit, event, row) is Footing.LATE)

    def add_walk_in(self, command: Register, at: datetime | None = None) -> CheckIn:
        """Add somebody who came without registering, present at once, even when no place is left."""
        with self._store.write(N_("{name} added at the door")) as unit:
            event = locked(unit, command.event_id)
            _refuse_cancelled(event)
            row = _only_line(unit, event, command)
            half_day = signing(unit, event, at)
            row.is_walk_in = True
            row.state = RegistrationState.PRESENT
            row.arrived_at = _arrival(unit, event, at)
            unit.label(N_("{name} added at the door of “{title}”"), name=row.name, title=event.title)
            unit.add(row)
            if half_day:
                half_day.tick(row)
            return _checked(unit, row, event)

    def check_in(self, registration_id: int, at: datetime | None = None) -> CheckIn:
        """Note that a person has arrived; somebody from the waiting list takes a place by being there.

        Where people sign for several half-days, the one that they come for is ticked, and they come again for the next.
        """
        with self._store.write(N_("{name} checked in")) as unit:
            row, event = _both(unit, registration_id)
            unit.label(N_("{name} checked in"), name=row.name)
            _refuse_cancelled(event)
            half_day = signing(unit, event, at)
            is_here = half_day.has(row) if half_day else row.state is RegistrationState.PRESENT
            if is_here and row.arrived_at is None:
                raise AlreadyPresent(N_("{name} is noted as present already."), name=row.name)
            if is_here and row.arrived_at is not None:
                raise AlreadyPresent(
                    N_("{name} is already here, checked in at {time}."),
                    name=row.name,
                    time=time_text(row.arrived_at.astimezone(ZoneInfo(event.time_zone)).time()),
                )
            had_waited = row.state is RegistrationState.WAITING
            row.state = RegistrationState.PRESENT
            row.arrived_at = _arrival(unit, event, at)
            if half_day:
                half_day.tick(row)
            return replace(_checked(unit, row, event), had_waited=had_waited)

    def undo_check_in(self, registration_id: int, version: int | None = None) -> Placed:
        """Note that a person has not arrived after all; who came without registering leaves the list."""
        with self._store.write(N_("Check-in of {name} withdrawn")) as unit:
            row, event = _both(unit, registration_id, version)
            unit.label(N_("Check-in of {name} withdrawn"), name=row.name)
            half_day = signing(unit, event)
            stays = half_day is not None and half_day.has_another(row)
            if row.state is not RegistrationState.PRESENT or (half_day and stays and not half_day.has(row)):
                raise NotPresent(N_("{name} was not checked in."), name=row.name)
            row.arrived_at = None
            if half_day:
                half_day.untick(row)
            if stays:
                return _placed(unit, row, ())
            row.state = RegistrationState.CANCELLED if row.is_walk_in else RegistrationState.WAITING
            unit.session.flush()
            if not row.is_walk_in and free_places(event.capacity, reads.states_of(unit.session, event.id)) != 0:
                row.state = RegistrationState.REGISTERED
            return _placed(unit, row, promote_waiting(unit, event))

    def cancel_registration(self, registration_id: int, version: int | None = None) -> Placed:
        """Withdraw a registration; the first person waiting takes the place."""
        with self._store.write(N_("Registration of {name} withdrawn")) as unit:
            row, event = _both(unit, registration_id, version)
            unit.label(N_("Registration of {name} withdrawn"), name=row.name)
            if row.state is RegistrationState.CANCELLED:
                raise WrongMark(N_("The registration of {name} is withdrawn already."), name=row.name)
            row.state = RegistrationState.CANCELLED
            row.arrived_at = None
            return _placed(unit, row, promote_waiting(unit, event))

    def mark_registration(self, registration_id: int, state: RegistrationState, version: int | None = None) -> Placed:
        """Note a person as registered, confirmed, excused or absent; a freed place goes to the first one waiting."""
        with self._store.write(N_("Registration of {name} changed")) as unit:
            row, event = _both(unit, registration_id, version)
            unit.label(N_("Registration of {name} changed"), name=row.name)
            if state not in _MARKS:
                raise WrongMark(N_("A registration is marked registered, confirmed, excused or absent."))
            if state is row.state:
                raise WrongMark(N_("{name} is in this state already."), name=row.name)
            had_a_place = row.state is not RegistrationState.WAITING and unit.now >= event.starts_at
            if state is RegistrationState.ABSENT and not had_a_place:
                raise WrongMark(N_("Only who has a place when the event begins can be absent: “Mark as excused”."))
            takes = state in {RegistrationState.REGISTERED, RegistrationState.CONFIRMED}
            row.state, row.arrived_at = RegistrationState.WAITING if takes else state, None
            unit.session.flush()
            if takes and free_places(event.capacity, reads.states_of(unit.session, event.id)) != 0:
                row.state = state
            return _placed(unit, row, promote_waiting(unit, event))


def promote_waiting(unit: WriteUnit, event: Event) -> tuple[Promoted, ...]:
    """Give free places to those waiting, first come first served, and tell who they are.

    Once the event has begun nobody is given a place that they were not told of.
    """
    unit.session.flush()
    if not gives_places(event.state, event.starts_at, unit.now):
        return ()
    free = free_places(event.capacity, reads.states_of(unit.session, event.id))
    found = [unit.get(Registration, each) for each in reads.waiting_ids(unit.session, event.id, free)]
    for row in found:
        row.state = RegistrationState.REGISTERED
    unit.session.flush()
    return tuple(
        made_from(Promoted, row, registration_id=row.id, phone=reads.phone_of(unit.session, row)) for row in found
    )


def locked(unit: WriteUnit, event_id: int) -> Event:
    """The event, held until the end of the unit: two seats never give the last place twice."""
    event = unit.session.get(Event, event_id, with_for_update=True)
    if event is None:
        raise NotFound(N_("This event no longer exists: it was deleted elsewhere."))
    return event


def _both(unit: WriteUnit, registration_id: int, version: int | None = None) -> tuple[Registration, Event]:
    event = locked(unit, unit.get(Registration, registration_id).event_id)
    return unit.load(Registration, registration_id, version), event


def _refuse_closed(event: Event) -> None:
    if event.state not in TAKES_REGISTRATIONS:
        raise RegistrationsClosed(
            N_("“{title}” takes no more registrations: reopen it, or add the person at the door."), title=event.title
        )


def _refuse_cancelled(event: Event) -> None:
    if event.state is EventState.CANCELLED:
        raise RegistrationsClosed(N_("“{title}” is cancelled: nobody is checked in."), title=event.title)


def _registration(unit: WriteUnit, event: Event, command: Register) -> Registration:
    row = Registration(
        event_id=event.id,
        person_id=command.person_id,
        organisation_id=command.organisation_id,
        name=as_name(squeeze(command.name)),
        organisation_name=squeeze(command.organisation_name),
        email=squeeze(command.email),
        note=squeeze(command.note),
        registered_at=unit.now,
        state=RegistrationState.REGISTERED,
    )
    if command.person_id is not None:
        person = unit.get(Party, command.person_id)
        row.name = row.name or person.name
        row.email = row.email or person.email
    row.folded_name = bare(row.name)
    if command.organisation_id is not None and not row.organisation_name:
        organisation = unit.get(Party, command.organisation_id)
        # A member of whom nobody is known comes under its own name: it is not said twice.
        row.organisation_name = "" if organisation.folded_name == row.folded_name else organisation.name
    elif command.organisation_id is None and command.person_id is None:
        # A stand is often taken under the member's own name.
        row.organisation_id = reads.member_named(unit.session, row.organisation_name or row.name)
    row.price = prices_of(unit.session, event).of_place(_footing(unit, event, row))
    return row


def _footing(unit: WriteUnit, event: Event, row: Registration) -> Footing:
    return footing_of(unit.session, row, event, prices_of(unit.session, event))


def _put_on_list(unit: WriteUnit, event: Event, row: Registration) -> RegistrationState:
    is_full = free_places(event.capacity, reads.states_of(unit.session, event.id)) == 0
    row.state = RegistrationState.WAITING if is_full else RegistrationState.REGISTERED
    return unit.add(row).state


def _only_line(unit: WriteUnit, event: Event, command: Register) -> Registration:
    """The new line, or the withdrawn one that still holds the person's money. Raises :class:`AlreadyRegistered`."""
    row = _registration(unit, event, command)
    same = list(_lines_of(unit, event, row))
    if any(each.state is not RegistrationState.CANCELLED for each in same):
        raise AlreadyRegistered(N_("{name} is already on the list of “{title}”."), name=row.name, title=event.title)
    former = next((unit.get(Registration, each.id) for each in same if each.paid), None)
    if former is None:
        return row
    former.registered_at, former.is_walk_in = unit.now, False
    for name in Registration.told_by(command).keys() - {"name"}:
        setattr(former, name, getattr(row, name) or getattr(former, name))
    return former


def twin(unit: WriteUnit, event: Event, row: Registration) -> RegistrationRow | None:
    """Another line of the same person that was not withdrawn: people are on the list once."""
    return next((each for each in _lines_of(unit, event, row) if each.state is not RegistrationState.CANCELLED), None)


def _lines_of(unit: WriteUnit, event: Event, row: Registration) -> Iterator[RegistrationRow]:
    """Of the same person of the directory, or of a guest of the same name and organisation."""
    for other in reads.registration_rows(unit.session, event.id):
        if other.id == row.id:
            continue
        if row.person_id is not None and other.person_id is not None:
            is_same = other.person_id == row.person_id
        else:
            organisations = {bare(row.organisation_name), bare(other.organisation_name)}
            is_same = is_same_name(other.name, row.name) and (len(organisations) == 1 or "" in organisations)
        if is_same:
            yield other


def _placed(unit: WriteUnit, row: Registration, promoted: tuple[Promoted, ...]) -> Placed:
    unit.session.flush()
    rank = 0
    if row.state is RegistrationState.WAITING:
        rank = reads.waiting_ids(unit.session, row.event_id, None).index(row.id) + 1
    return Placed(
        name=row.name,
        state=row.state,
        rank=rank,
        promoted=promoted,
        is_member=reads.is_member(unit.session, row.organisation_id, row.person_id),
    )


def _arrival(unit: WriteUnit, event: Event, at: datetime | None) -> datetime | None:
    """The hour given, or now; who is noted once the event is over came at an hour that nobody wrote down."""
    return at or (unit.now if unit.now < event.ends_at else None)


def _checked(unit: WriteUnit, row: Registration, event: Event) -> CheckIn:
    unit.session.flush()
    person = unit.session.get(Party, row.person_id) if row.person_id is not None else None
    paid = paid_of(moneys(unit.session, Registration.id == row.id)[row.id]) if row.price else ZERO
    return made_from(
        CheckIn,
        row,
        registration_id=row.id,
        left=max(ZERO, row.price - paid),
        is_feminine=person is not None and gender_of(person.civility) is Gender.WOMAN,
        arrived_at=row.arrived_at.astimezone(ZoneInfo(event.time_zone)) if row.arrived_at else None,
        is_member=reads.is_member(unit.session, row.organisation_id, row.person_id),
    )
