"""Record, total and print volunteer hours."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import fields, replace
from pathlib import Path
from typing import Any

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, document_language
from secretariat.core.locale_formatting import format_duration, format_short_date
from secretariat.core.money import InvalidAmountError, check_amount
from secretariat.core.progress import Progress
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_currency, load_financial_years, load_stationery
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.meetings.queries.live_meeting import load_meeting_durations
from secretariat.features.members.models import Party
from secretariat.features.volunteering import documents, queries
from secretariat.features.volunteering.annex import build_volunteering_annex
from secretariat.features.volunteering.commands import SaveHours, SetHourRate
from secretariat.features.volunteering.models import HourRate, VolunteerHours
from secretariat.features.volunteering.occasions import load_unrecorded_occasions
from secretariat.features.volunteering.rows import VolunteerOccasion
from secretariat.pdf.sectioned_summary import write_summaries, write_summary


class NoHoursError(UserError):
    """Raised when there are no volunteer hours to print."""

    def __init__(self, year: str) -> None:
        super().__init__(N_("No volunteer hours are recorded for {year}. Enter some first."), year=year)


class NoHoursToRecordError(UserError):
    """Raised when the hours are already recorded, or their duration is unknown."""


class VolunteeringService(BaseService):
    """Record, total and print volunteer hours."""

    hours = query_method(queries.load_hours_rows)
    hours_year = query_method(queries.load_hours_year)

    def save_hours(self, command: SaveHours) -> int:
        """Add or update a volunteer hours entry and return its id."""
        with self._store.write() as unit:
            assert command.person_id is not None
            person = unit.get(Party, command.person_id)
            unit.label(N_("Hours of {person} recorded"), person=person.name)
            return unit.save(VolunteerHours, command.hours_id, command).id

    def add_hours_in_bulk(self, entries: Sequence[SaveHours]) -> None:
        """Insert many new volunteer hours entries in one action."""
        names = [field.name for field in fields(SaveHours) if field.name not in ("hours_id", "version")]
        with self._store.write(N_("Volunteer hours")) as unit:
            unit.insert_rows(VolunteerHours, [{name: getattr(entry, name) for name in names} for entry in entries])

    def remove_hours(self, hours_id: int, version: int | None = None) -> None:
        """Delete a volunteer hours entry."""
        with self._store.write() as unit:
            row = unit.load(VolunteerHours, hours_id, version)
            unit.label(N_("Hours of {person} removed"), person=unit.get(Party, row.person_id).name)
            unit.delete(row)

    def set_hour_rate(self, command: SetHourRate) -> None:
        """Set or delete the hourly rate starting on a date, which revalues the hours from that date on.

        Raises ``ValidationError``.
        """
        assert command.since is not None
        with self._store.write(N_("Hourly rate from {date} changed"), date=format_short_date(command.since)) as unit:
            row = find_record_by(unit.session, HourRate.since, command.since)
            if command.amount is None:
                if row is None:
                    raise ValidationError(
                        {"amount": UserError(N_("No rate starts on that date. Enter an amount to create one."))}
                    )
                unit.delete(row)
                return

            try:
                amount = check_amount(command.amount, load_currency(unit.session))
            except InvalidAmountError as error:
                raise ValidationError({"amount": error}) from None
            row = row or HourRate(since=command.since)
            row.amount = amount
            unit.add(row)

    @document_language()
    def print_hours(
        self,
        target: Path,
        year: int,
        progress: Progress | None = None,
        *,
        person_id: int | None = None,
        is_attestation: bool = False,
    ) -> int:
        """Write the timesheets or certificates of one volunteer or all to a PDF; return the number of pages.

        Covers the season that starts in ``year``. Raises ``NoHoursError`` if it has no hours to print.
        """
        with self._store.read() as unit:
            year_hours = queries.load_hours_year(unit.session, year)
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)

        build_document = documents.build_volunteer_certificate if is_attestation else documents.build_timesheet
        summaries = [
            build_document(lines, year_hours.period, letter_stationery)
            for lines in documents.group_entries_by_person(year_hours)
            if person_id in (None, lines[0].person_id)
        ]
        if not summaries:
            raise NoHoursError(year_hours.period.label)
        return write_summaries(target, summaries, progress)

    @document_language()
    def print_hours_annex(self, target: Path, year: int) -> int:
        """Write the volunteering annex to the accounts as a PDF and return the number of pages.

        Covers the financial year whose key is ``year``, or the current one if that has not begun. Raises
        ``NoHoursError``.
        """
        with self._store.read() as unit:
            years = load_financial_years(unit.session)
            covered = years.find(min(years.get(year).starts_on, self._today(unit)))
            period = MembershipPeriod(
                year=covered.starts_on.year, starts_on=covered.starts_on, ends_on=covered.ends_on, label=covered.label
            )

            year_hours = queries.load_period_hours(unit.session, period)
            periods = queries.load_hours_by_rate(unit.session, period.starts_on, period.ends_on)
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)

        if not year_hours.entries:
            raise NoHoursError(period.label)
        return write_summary(target, build_volunteering_annex(year_hours, period.label, periods, letter_stationery))

    def occasions(self, year: int) -> tuple[VolunteerOccasion, ...]:
        """Return the meetings and events of the season that starts in ``year`` whose hours are not recorded yet."""
        with self._store.read() as unit:
            return load_unrecorded_occasions(
                unit.session, year, self._store.clock.now(), load_meeting_durations(unit.session)
            )

    def record_hours(self, year: int, keys: Collection[str], default_minutes: int = 0) -> int:
        """Record volunteer hours for each attendee of the chosen occasions; return the total minutes.

        The occasions belong to the season that starts in ``year``. ``default_minutes`` applies to those of unknown
        duration. Raises ``NoHoursToRecordError`` if none is left to record.
        """
        with self._store.write() as unit:
            # Acts as a lock, so two workstations cannot both record.
            unit.take_number("hours from presences")
            unrecorded = load_unrecorded_occasions(unit.session, year, unit.now, load_meeting_durations(unit.session))

            chosen = [
                replace(occasion, minutes=occasion.minutes or default_minutes)
                for occasion in unrecorded
                if occasion.key in keys and (occasion.minutes or default_minutes > 0)
            ]
            if not chosen:
                raise NoHoursToRecordError(N_("These hours are already recorded, or their meeting has no end time."))

            rows = []
            for occasion in chosen:
                rows += _build_attendance_entries(occasion)
            unit.insert_rows(VolunteerHours, rows)

            minutes = sum(occasion.total_minutes for occasion in chosen)
            unit.label(N_("{time} recorded from attendance"), time=format_duration(minutes))
            return minutes


def _build_attendance_entries(occasion: VolunteerOccasion) -> list[dict[str, Any]]:
    return [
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
        for person_id, organisation_id in occasion.people
    ]
