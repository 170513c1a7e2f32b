"""Time given, noted from who was present (NET-53)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal
from secretariat.base.formats import duration
from secretariat.base.i18n import N_
from secretariat.bodies.records import HoursGiven
from secretariat.bodies.rows import Occasion
from secretariat.meetings.reads.hours import occasions
from secretariat.meetings.sitting.reads import lengths


class NothingToNote(Refusal):
    """The hours were noted already, or their length is not known."""


class PresenceHoursService(Actions):
    """Proposes hours from presences, and notes those that somebody confirms."""

    def occasions(self, year: int) -> tuple[Occasion, ...]:
        """The sittings of a year whose time is still to note."""
        with self._store.read() as unit:
            return occasions(unit.session, year, self._store.clock.now(), lengths(unit.session))

    def note(self, year: int, keys: Collection[str], length: int = 0) -> int:
        """One line for each person of these occasions, in one step; the minutes. Raises :class:`NothingToNote`.

        ``length`` is, in minutes, that of those whose own is not known.
        """
        with self._store.write("") as unit:
            unit.take_number("hours from presences")  # two seats take turns: the second finds them noted
            found = occasions(unit.session, year, unit.now, lengths(unit.session))
            chosen = [
                replace(each, minutes=each.minutes or length)
                for each in found
                if each.key in keys and (each.minutes or length > 0)
            ]
            if not chosen:
                raise NothingToNote(N_("These hours are noted already, or their sitting has no hour of end."))
            unit.insert_rows(
                HoursGiven,
                [
                    {
                        "person_id": person_id,
                        "organisation_id": organisation_id,
                        "body_id": each.body_id,
                        "event_id": each.event_id,
                        "given_on": each.on,
                        "minutes": each.minutes,
                        "task": "",
                        "is_from_presence": True,
                    }
                    for each in chosen
                    for person_id, organisation_id in each.people
                ],
            )
            minutes = sum(each.total_minutes for each in chosen)
            unit.label(N_("{time} noted from presences"), time=duration(minutes))
            return minutes
