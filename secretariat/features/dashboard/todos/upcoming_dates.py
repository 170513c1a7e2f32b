"""List the dashboard's upcoming dates, and format its dates and event summaries."""

from __future__ import annotations

from datetime import date, time, timedelta

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import EventRoute, MeetingRoute
from secretariat.features.dashboard.todos import IGNORED_EVENT_STATUSES, DashboardContext, UpcomingDate
from secretariat.features.events.rows import EventRow
from secretariat.features.events.rules import EventMode
from secretariat.features.meetings.rules import MeetingState


def format_upcoming_date(day: date, today: date) -> str:
    """Format a date as « jeu. 3 » within the next week, otherwise as « 12 juin »."""
    if today < day < today + timedelta(days=7):
        return f"{locale_formatting.format_weekday(day)[:3]}.{locale_formatting.NO_BREAK}{day.day}"
    return locale_formatting.format_short_day_month(day, today)


def list_upcoming_dates(context: DashboardContext, limit: int = 3) -> tuple[UpcomingDate, ...]:
    """Return the first ``limit`` meetings and events after today, in chronological order."""
    entries: list[tuple[date, time, UpcomingDate]] = []
    for meeting in context.meetings:
        if meeting.held_on > context.today and meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED):
            parts = [
                locale_formatting.format_time(meeting.starts),
                meeting.place or (_("by video") if meeting.has_video else ""),
            ]
            if not meeting.agenda_count:
                parts.append(_("agenda to be completed"))
            entries.append(
                (
                    meeting.held_on,
                    meeting.starts,
                    UpcomingDate(
                        on=meeting.held_on,
                        title=meeting.title,
                        detail=join_details(*parts),
                        tone="plum",
                        route=MeetingRoute(meeting.id),
                    ),
                )
            )
    for event in context.events:
        if event.starts_on > context.today and event.status not in IGNORED_EVENT_STATUSES:
            entries.append(
                (
                    event.starts_on,
                    event.starts_at.time(),
                    UpcomingDate(
                        on=event.starts_on,
                        title=event.title,
                        detail=format_event_summary(event, with_time=True),
                        tone="ok" if event.mode is EventMode.REMOTE else "warn",
                        route=EventRoute(event.id),
                    ),
                )
            )
    entries.sort(key=lambda entry: entry[:2])
    return tuple(line for _day, _hour, line in entries[:limit])


def format_event_summary(event: EventRow, *, with_time: bool = False) -> str:
    """Format an event's location and attendance on one line, optionally after its start time."""
    location = _("by video") if event.mode is EventMode.REMOTE and not event.place else event.place
    counts = event.counts
    people = ""
    if counts.registered:
        people = (
            ngettext(
                "{count} present of {registered}",
                "{count} present of {registered}",
                counts.present,
                registered=counts.registered,
            )
            if counts.present
            else ngettext("{count} registered", "{count} registered", counts.registered)
        )
    return join_details(locale_formatting.format_time(event.starts_at.time()) if with_time else "", location, people)


def join_details(*parts: str) -> str:
    """Join the non-empty parts with « · »."""
    return " · ".join(part for part in parts if part)
