"""The half-days of an event as they are written down, by hand or by the door."""

from __future__ import annotations

from datetime import datetime

from secretariat.events.reads.half_days import at_the_door, half_days_sheet, presences, recorded
from secretariat.events.records import Event, HalfDay, Presence, Registration
from secretariat.events.rows.half_days import HalfDaysSheet
from secretariat.events.rules.half_days import Hours
from secretariat.store.units import WriteUnit


class Signing:
    """The half-day for which the door ticks people at an instant; made before anything is changed of them."""

    def __init__(self, unit: WriteUnit, sheet: HalfDaysSheet, hours: Hours, row: HalfDay) -> None:
        self._unit, self._attended, self._hours, self._id = unit, sheet.attended, hours, row.id

    def has(self, person: Registration) -> bool:
        return self._hours in self._attended.get(person.id, ())

    def has_another(self, person: Registration) -> bool:
        return any(each != self._hours for each in self._attended.get(person.id, ()))

    def tick(self, person: Registration) -> None:
        self._unit.add(Presence(registration_id=person.id, half_day_id=self._id))

    def untick(self, person: Registration) -> None:
        for each in self._unit.session.query(Presence).filter_by(registration_id=person.id, half_day_id=self._id).all():
            self._unit.delete(each)


def signing(unit: WriteUnit, event: Event, at: datetime | None = None) -> Signing | None:
    """Nothing where people sign for no half-days, or for one, and once those of the day are over."""
    if (hours := at_the_door(unit.session, event, at or unit.now)) is None:
        return None
    sheet, rows = written_down(unit, event.id)
    return Signing(unit, sheet, hours, rows[hours])


def written_down(unit: WriteUnit, event_id: int) -> tuple[HalfDaysSheet, dict[Hours, HalfDay]]:
    """The sheet of an event, which is held until the end of the unit, and its half-days, with the tables made to say
    just what the sheet says: what was only likely or understood is written, what no longer counts is removed."""
    unit.session.get(Event, event_id, with_for_update=True)
    sheet = half_days_sheet(unit.session, event_id, now=unit.now)
    rows = recorded(unit.session, event_id) or {
        each: unit.add(HalfDay(event_id=event_id, days_after=each.day, starts=each.starts, ends=each.ends))
        for each in sheet.half_days
    }
    missing = {(person, rows[each].id) for person, attended in sheet.attended.items() for each in attended}
    for presence in presences(unit.session, event_id):
        if (key := (presence.registration_id, presence.half_day_id)) in missing:
            missing.remove(key)
        else:
            unit.delete(presence)
    for registration_id, half_day_id in sorted(missing):
        unit.add(Presence(registration_id=registration_id, half_day_id=half_day_id))
    return sheet, rows
