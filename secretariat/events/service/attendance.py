"""Who attends an event, half-day by half-day, and the papers that go with it: badges before, certificates after."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path

from secretariat.association import reads as association_reads
from secretariat.association.actions import Actions
from secretariat.base.errors import Invalid, NotFound, Refusal
from secretariat.base.formats import date_text, time_range
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.documents.badges import Badges
from secretariat.documents.completion import write_certificates
from secretariat.events import reads
from secretariat.events.commands.half_days import SaveHalfDay
from secretariat.events.printing.badges import badges
from secretariat.events.printing.completion import certificates
from secretariat.events.reads.half_days import awaited_again, half_days_sheet, presences
from secretariat.events.records import HalfDay, Presence, Registration
from secretariat.events.rows.half_days import HalfDaysSheet
from secretariat.events.rules import EventState, RegistrationState
from secretariat.events.rules.half_days import Hours, day_count
from secretariat.events.service.half_days import written_down

_GONE = N_("This half-day was changed or removed meanwhile: look at the list again.")
_OUTSIDE = N_("{day} is not a day of the event: change the half-day, or the dates of the event.")
_OFF = frozenset({EventState.CANCELLED, EventState.POSTPONED})


class HalfDayStays(Refusal):
    """Somebody attended the half-day, or it is the only one."""


class NotHeldYet(Refusal):
    """Nobody can have attended what has not taken place."""


class NoCertificate(Refusal):
    """Nothing can be certified."""


class AttendanceService(Actions):
    """The half-days of events. Those that an event is likely to have are recorded by the first action on them."""

    def sheet(self, event_id: int) -> HalfDaysSheet:
        """The half-days of an event, and who attended which. Raises ``NotFound``."""
        with self._store.read() as unit:
            return half_days_sheet(unit.session, event_id, now=self._store.clock.now())

    def awaited_again(self, event_id: int) -> frozenset[int]:
        """The registrations of those who are present, and whom the door did not see for the half-day that runs."""
        with self._store.read() as unit:
            return awaited_again(unit.session, event_id, now=self._store.clock.now())

    def save_half_day(self, command: SaveHalfDay) -> None:
        """Add a half-day, or change one: who attended it keeps it.

        Raises ``Invalid`` for a day that is none of the event's and for hours that another half-day has.
        """
        with self._store.write("") as unit:
            sheet, rows = written_down(unit, command.event_id)
            event = sheet.event
            hours = Hours((command.starts_on - event.starts_on).days, command.starts, command.ends)
            unit.label(N_("Half-day of {day} recorded"), day=date_text(command.starts_on))
            if command.replaces is not None and command.replaces not in rows:
                raise NotFound(_GONE)
            if not 0 <= hours.day < day_count(event.starts_at, event.ends_at):
                raise Invalid({"starts_on": Refusal(_OUTSIDE, day=date_text(command.starts_on))})
            if other := next((each for each in rows if each != command.replaces and each.overlaps(hours)), None):
                taken = N_("Another half-day has these hours ({hours}): change that one first.")
                raise Invalid({"starts": Refusal(taken, hours=time_range(other.starts, other.ends))})
            row = HalfDay(event_id=event.id) if command.replaces is None else rows[command.replaces]
            row.days_after, row.starts, row.ends = hours.day, hours.starts, hours.ends
            unit.add(row)

    def drop_half_day(self, event_id: int, hours: Hours) -> None:
        """Remove a half-day that nobody attended. Raises ``HalfDayStays``."""
        with self._store.write("") as unit:
            sheet, rows = written_down(unit, event_id)
            unit.label(N_("Half-day of {day} removed"), day=date_text(hours.on(sheet.event.starts_on)))
            if hours not in rows:
                raise NotFound(_GONE)
            if len(rows) == 1:
                raise HalfDayStays(N_("This is the only half-day: change its hours instead."))
            if any(hours in attended for attended in sheet.attended.values()):
                raise HalfDayStays(N_("Somebody attended this half-day: untick them first."))
            unit.delete(rows[hours])

    def note_presence(
        self, event_id: int, registration_ids: Collection[int], half_days: Collection[Hours], *, is_present: bool
    ) -> None:
        """Note that these people attended these half-days, or did not. Raises ``NotHeldYet``, ``NotFound``.

        Who attended one is present at the event; who attended none is expected again, unless the door saw them come.
        """
        with self._store.write("") as unit:
            sheet, rows = written_down(unit, event_id)
            if not rows.keys() >= set(half_days) or not sheet.attended.keys() >= set(registration_ids):
                raise NotFound(N_("The list was changed meanwhile: look at it again."))
            if is_present and (sheet.event.state in _OFF or not half_days or not set(sheet.begun) >= set(half_days)):
                raise NotHeldYet(N_("This half-day has not taken place yet: nobody attended it."))
            noted = {(each.registration_id, each.half_day_id): each for each in presences(unit.session, event_id)}
            for registration_id in registration_ids:
                person = unit.get(Registration, registration_id)
                for key in [(registration_id, rows[each].id) for each in half_days]:
                    if is_present and key not in noted:
                        unit.add(Presence(registration_id=registration_id, half_day_id=key[1]))
                    elif not is_present and key in noted:
                        unit.delete(noted[key])
                is_left = set(sheet.attended[registration_id]) - set(half_days)
                was_seen = len(rows) > 1 and (person.arrived_at is not None or person.is_walk_in)
                if is_present:
                    person.state = RegistrationState.PRESENT
                elif person.state is RegistrationState.PRESENT and not is_left and not was_seen:
                    person.state, person.arrived_at = RegistrationState.REGISTERED, None
            if len(registration_ids) == 1:
                said = N_("Attendance of {name} noted") if is_present else N_("Attendance of {name} withdrawn")
                unit.label(said, name=person.name)
            else:
                said = N_("Attendance at “{title}” noted") if is_present else N_("Attendance at “{title}” withdrawn")
                unit.label(said, title=sheet.event.title)

    def write_certificates(
        self, event_id: int, target: Path, *, only: int | None = None, progress: Progress | None = None
    ) -> int:
        """Write the « certificat de réalisation » of everybody who attended, or ``only`` that of one registration; how
        many. Raises ``NoCertificate`` before the last half-day, and where nobody attended."""
        with self._store.read() as unit:
            sheet = half_days_sheet(unit.session, event_id, now=self._store.clock.now())
            stationery = association_reads.stationery(unit.session, self._today(unit), self._store.person)
        event, last = sheet.event, sheet.half_days[-1]
        if last.day >= day_count(event.starts_at, event.ends_at):
            raise NoCertificate(_OUTSIDE, day=date_text(last.on(event.starts_on)))
        if event.state in _OFF or last not in sheet.begun:
            raise NoCertificate(N_("Certificates are made once the last half-day has taken place."))
        people = [row for row in sheet.people if sheet.attended[row.id] and only in (None, row.id)]
        if not people:
            raise NoCertificate(N_("No half-day is ticked: a certificate tells the hours that were attended."))
        write_certificates(target, certificates(stationery, sheet, people), progress=progress)
        return len(people)

    def badges(self, event_id: int, *, only: int | None = None, blank: int = 0) -> Badges:
        """The badges of those who have a place, or ``only`` that of one registration, then ``blank`` ones; to be
        written by ``documents.badges.write_badges``. Raises ``NotFound``."""
        with self._store.read() as unit:
            sheet = reads.event_sheet(unit.session, event_id, now=self._store.clock.now())
            association, logo = association_reads.association_sheet(unit.session), association_reads.logo(unit.session)
        return badges(association, logo, sheet, only=only, blank=blank)
