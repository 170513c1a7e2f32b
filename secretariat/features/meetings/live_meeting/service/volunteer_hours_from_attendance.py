"""Record volunteer hours from attendance (NET-53)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_duration
from secretariat.features.association.base_service import BaseService
from secretariat.features.committees.models import VolunteerHours
from secretariat.features.committees.rows import VolunteerOccasion
from secretariat.features.meetings.live_meeting.queries import load_meeting_durations
from secretariat.features.meetings.queries.volunteer_hours_from_attendance import load_unrecorded_occasions


class NoHoursToRecordError(UserError):
    """The hours are already recorded, or their duration is unknown."""


class PresenceHoursService(BaseService):
    """Suggest volunteer hours from attendance and record those that the user confirms."""

    def occasions(self, year: int) -> tuple[VolunteerOccasion, ...]:
        """Return the meetings and events of a year whose volunteer hours are not recorded yet."""
        with self._store.read() as unit:
            return load_unrecorded_occasions(
                unit.session, year, self._store.clock.now(), load_meeting_durations(unit.session)
            )

    def record_hours(self, year: int, keys: Collection[str], default_minutes: int = 0) -> int:
        """Record volunteer hours for each attendee of the chosen occasions; return the total minutes.

        ``default_minutes`` applies to occasions of unknown duration. Raises ``NoHoursToRecordError``.
        """
        with self._store.write("") as unit:
            # Acts as a lock, so two workstations cannot both record.
            unit.take_number("hours from presences")
            unrecorded = load_unrecorded_occasions(unit.session, year, unit.now, load_meeting_durations(unit.session))
            chosen = [
                replace(occasion, minutes=occasion.minutes or default_minutes)
                for occasion in unrecorded
                if occasion.key in keys and (occasion.minutes or default_minutes > 0)
            ]
            if not chosen:
                raise NoHoursToRecordError(N_("These hours are noted already, or their sitting has no hour of end."))
            unit.insert_rows(
                VolunteerHours,
                [
                    {
                        "person_id": person_id,
                        "organisation_id": organisation_id,
                        "body_id": occasion.body_id,
                        "event_id": occasion.event_id,
                        "given_on": occasion.on,
                        "minutes": occasion.minutes,
                        "task": "",
                        "is_from_presence": True,
                    }
                    for occasion in chosen
                    for person_id, organisation_id in occasion.people
                ],
            )
            minutes = sum(occasion.total_minutes for occasion in chosen)
            unit.label(N_("{time} noted from presences"), time=format_duration(minutes))
            return minutes
