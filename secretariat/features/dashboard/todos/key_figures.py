"""Compute the dashboard's key figures: members over the year, events by month, the next assembly."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable
from datetime import date, timedelta

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.dashboard.todos import IGNORED_EVENT_STATUSES, EventFigures, MemberFigures
from secretariat.features.events.rows import EventRow
from secretariat.features.events.rules import EventStatus
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.member_directory.rows import MemberRow
from secretariat.features.members.rules import State
from secretariat.features.members.rules.membership_history_completeness import MembershipHistoryCoverage


def compute_member_figures(
    rows: Iterable[MemberRow], today: date, coverage: MembershipHistoryCoverage
) -> MemberFigures:
    """Count the members today and at those of the last eleven month ends that ``coverage`` includes."""
    ends = [*_list_month_ends(today, 11), today]
    if not coverage.covers(ends[0], today):
        ends = [*(end for end in ends[:-1] if end >= coverage.entered_on), today]
    counts = [0] * len(ends)
    joined = left = unreachable = 0
    candidates: list[str] = []
    for row in rows:
        if row.state is State.CANDIDATE:
            candidates.append(row.name)
        is_active = row.state is State.ACTIVE
        if not is_active and row.left_on is None:
            continue
        if is_active and not row.email and not (row.postcode and row.city):
            unreachable += 1
        first = bisect_left(ends, row.joined_on) if row.joined_on is not None else 0
        after = len(ends) if is_active or row.left_on is None else bisect_left(ends, row.left_on)
        for index in range(first, after):
            counts[index] += 1
        joined += is_active and row.joined_on is not None and row.joined_on.year == today.year
        left += row.left_on is not None and not is_active and row.left_on.year == today.year
    return MemberFigures(
        count=counts[-1],
        joined_count=joined,
        left_count=left,
        candidates=tuple(candidates),
        unreachable_count=unreachable,
        is_year_covered=coverage.covers(date(today.year, 1, 1), today),
        trend=tuple(counts),
    )


def _list_month_ends(today: date, count: int) -> list[date]:
    first = today.replace(day=1)
    return [add_months(first, -months_back) - timedelta(days=1) for months_back in range(count - 1, -1, -1)]


def compute_event_figures(events: Iterable[EventRow], today: date) -> EventFigures:
    """Count this year's events and attendance, ignoring cancelled, postponed and draft events."""
    year_events = [
        event for event in events if event.starts_on.year == today.year and event.status not in IGNORED_EVENT_STATUSES
    ]
    months = [0] * 12
    for event in year_events:
        months[event.starts_on.month - 1] += 1
    held = [event for event in year_events if event.status is EventStatus.HELD]
    return EventFigures(
        year=today.year,
        total=len(year_events),
        held=len(held),
        attendance_count=sum(event.counts.present for event in held),
        months=tuple(months),
    )


def find_next_assembly(meetings: Iterable[MeetingRow], today: date) -> MeetingRow | None:
    """Return the nearest general assembly that is not over, or None."""
    coming = [
        meeting
        for meeting in meetings
        if meeting.kind in ASSEMBLIES
        and meeting.held_on >= today
        and meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED, MeetingState.OPEN)
    ]
    return min(coming, key=lambda meeting: meeting.held_on, default=None)
