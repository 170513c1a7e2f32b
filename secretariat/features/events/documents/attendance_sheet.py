"""Build the attendance sheet of an event."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_long_date,
    format_money,
    format_short_day_month,
    format_time,
    format_time_range,
    join_details,
)
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.events.documents.event_phrases import format_event_venue, format_place_payment
from secretariat.features.events.rows.events import EventDetail, EventRow, RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import OCCUPYING_STATES
from secretariat.features.events.rules.half_days import HalfDayHours, count_event_days
from secretariat.pdf.attendance_sheet import MAX_SIGNING_COLUMNS, AttendanceSheetContent, AttendanceSheetRow

# Blank lines are for those who come without having registered: at least ``SPARE_LINES``, and enough to fill a page.
SPARE_LINES = 6
FIRST_PAGE_LINES = 11


def build_event_attendance_sheet(
    association: AssociationDetail,
    logo: bytes | None,
    detail: EventDetail,
    half_days: Sequence[HalfDayHours] = (),
    members: Sequence[str] = (),
) -> AttendanceSheetContent:
    """Build an event's sign-in sheet: participants by family name, then blank lines.

    Arrival times are included. With ``half_days``, the trainer also signs for each one. The names of
    ``members`` are listed if nobody is registered.
    """
    event = detail.row
    signing = _build_signature_headings(event, half_days)
    hours = f"{format_time(event.starts_at.time())} – {format_time(event.ends_at.time())}"
    days = format_long_date(event.starts_on)
    if event.ends_on != event.starts_on:
        days = f"{days} – {format_long_date(event.ends_on)}"
    venue = format_event_venue(detail)

    people = sorted((row for row in detail.registrations if row.state in OCCUPYING_STATES), key=last_name_sort_key)
    if members and not people:
        headcount = (_("Members"), str(len(members)))
        rows = [AttendanceSheetRow(number=str(number), name=name) for number, name in enumerate(members, start=1)]
    else:
        headcount = (pgettext("events", "Registered"), str(len(people)))
        rows = [
            _build_row(number, person, detail.currency, shows_arrival=not signing, is_for_funder=bool(half_days))
            for number, person in enumerate(people, start=1)
        ]

    return AttendanceSheetContent(
        letterhead=build_letterhead(association, logo),
        title=_("Attendance sheet: {meeting}", meeting=event.title),
        running_title=f"{days} · {event.title}",
        facts=tuple(fact for fact in (f"{days}, {hours}", venue) if fact),
        rows=tuple(rows),
        spare_line_count=max(SPARE_LINES, FIRST_PAGE_LINES - len(rows)),
        totals=(
            headcount,
            (pgettext("events", "Present"), str(event.counts.present or "")),
        ),
        headings=(
            _("Name and organisation") if association.member_kind.has_organisations else _("Name"),
            "",
            _("Signature"),
        ),
        signing=signing,
        leader=_("Trainer") if half_days else "",
    )


def _build_row(
    number: int, row: RegistrationRow, currency: str, *, shows_arrival: bool, is_for_funder: bool
) -> AttendanceSheetRow:
    """Build a participant's line with what she has to pay, or its price for a funder. It has no contact details."""
    arrival = format_time(row.arrived_at.time()) if row.arrived_at is not None and shows_arrival else ""
    price = format_money(row.price, currency) if row.price else ""
    detail = join_details(row.organisation_name, price if is_for_funder else format_place_payment(row, currency))
    return AttendanceSheetRow(number=str(number), name=row.name, detail=detail, note=arrival)


def _build_signature_headings(event: EventRow, half_days: Sequence[HalfDayHours]) -> tuple[str, ...]:
    """Return one heading per half-day, as funders require, or else per day of a multi-day event."""
    if len(half_days) > 1:
        first = event.starts_on
        return tuple(
            f"{format_short_day_month(half_day.compute_date(first))}\n"
            f"{format_time_range(half_day.starts, half_day.ends)}"
            for half_day in half_days
        )

    day_count = count_event_days(event.starts_at, event.ends_at)
    if not 1 < day_count <= MAX_SIGNING_COLUMNS:
        return ()
    return tuple(format_short_day_month(event.starts_on + timedelta(days=offset)) for offset in range(day_count))
