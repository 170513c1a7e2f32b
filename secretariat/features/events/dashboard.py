"""Give the home page the events to prepare, the tickets to refund and the count of events held."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime, timedelta
from itertools import groupby

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.routes import (
    EventRoute,
    EventsRoute,
)
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.events import FEATURE
from secretariat.features.events.queries.events import load_event_rows
from secretariat.features.events.queries.tickets import load_registrations_to_refund
from secretariat.features.events.rows.events import EventRow, RegistrationBalanceRow
from secretariat.features.events.rules.events import EventMode, EventStatus
from secretariat.features.events.rules.tickets import ZERO
from secretariat.features.members.queries.season_members import load_common_season
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    UPCOMING_DATES,
    KeyFigure,
    MonthChart,
    TodoItem,
    UpcomingDate,
    Urgency,
)

_IGNORED_EVENT_STATUSES = frozenset({EventStatus.CANCELLED, EventStatus.POSTPONED, EventStatus.DRAFT})
_MAX_EVENTS_TO_PREPARE = 2  # the others appear under the upcoming dates
_MAX_NAMES_SHOWN = 2
_MID_MONTH_DAY = 15  # after this day, the chart counts the month as past


def iter_event_todos(events: Iterable[EventRow], today: date) -> Iterator[TodoItem]:
    """Yield to-do items for today's events and for the first ones of the coming week."""
    next_week = today + timedelta(days=7)
    prepared_count = 0
    for event in sorted(events, key=lambda row: row.starts_at):
        if event.status in _IGNORED_EVENT_STATUSES or event.ends_on < today or event.starts_on > next_week:
            continue

        is_today = event.starts_on <= today <= event.ends_on
        has_participants = event.counts.expected + event.counts.waiting > 0
        if is_today and event.status is not EventStatus.HELD:
            yield TodoItem(
                key=f"event:{event.id}",
                urgency=Urgency.TODAY,
                icon="scan",
                tone="info",
                title=_("Check people in: {title}", title=event.title),
                detail=_format_event_summary(event),
                when=locale_formatting.format_time(event.starts_at.time()),
                verb=_("Check people in"),
                route=EventRoute(event.id),
            )
        elif not is_today and has_participants and prepared_count < _MAX_EVENTS_TO_PREPARE:
            prepared_count += 1
            yield TodoItem(
                key=f"event:{event.id}",
                urgency=Urgency.UPCOMING,
                icon="calendar",
                tone="info",
                title=_("Prepare: {title}", title=event.title),
                detail=_format_event_summary(event),
                when=_format_upcoming_date(event.starts_on, today),
                verb=_("Open"),
                route=EventRoute(event.id),
            )


def iter_refund_todos(refunds_due: Iterable[RegistrationBalanceRow], today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for each event with registrations to refund."""
    for event_id, group in groupby(refunds_due, key=lambda registration: registration.event_id):
        registrations = list(group)
        first = registrations[0]
        total = -sum((registration.left for registration in registrations), ZERO)  # an overpaid balance is negative
        amount = locale_formatting.format_money(total, first.currency)
        names = ", ".join(registration.name for registration in registrations[:_MAX_NAMES_SHOWN])
        if len(registrations) > _MAX_NAMES_SHOWN:
            names += "…"

        yield TodoItem(
            key=f"refund:{event_id}",
            urgency=Urgency.TODAY,
            icon="euro",
            tone="warn",
            title=_("Refund {amount}: {title}", amount=amount, title=first.title),
            detail=join_details(names, locale_formatting.format_short_day_month(first.held_on, today)),
            verb=_("Open"),
            route=EventRoute(event_id),
        )


def iter_event_dates(events: Iterable[EventRow], today: date) -> Iterator[UpcomingDate]:
    """Yield the events planned after today."""
    for event in events:
        if event.starts_on > today and event.status not in _IGNORED_EVENT_STATUSES:
            yield UpcomingDate(
                on=event.starts_on,
                starts=event.starts_at.time(),
                title=event.title,
                detail=_format_event_summary(event, with_time=True),
                tone="ok" if event.mode is EventMode.REMOTE else "warn",
                route=EventRoute(event.id),
            )


def _format_upcoming_date(day: date, today: date) -> str:
    """Format a date as « jeu. 3 » within the next week, otherwise as « 12 juin »."""
    if today < day < today + timedelta(days=7):
        return f"{locale_formatting.format_weekday(day)[:3]}.{locale_formatting.NO_BREAK}{day.day}"
    return locale_formatting.format_short_day_month(day, today)


def _format_event_summary(event: EventRow, *, with_time: bool = False) -> str:
    """Format an event's location and attendance on one line, optionally after its start time."""
    location = _("by video") if event.mode is EventMode.REMOTE and not event.place else event.place
    start_time = locale_formatting.format_time(event.starts_at.time()) if with_time else ""

    counts = event.counts
    if not counts.registered:
        people = ""
    elif counts.present:
        people = ngettext(
            "{count} present of {registered}",
            "{count} present of {registered}",
            counts.present,
            registered=counts.registered,
        )
    else:
        people = ngettext("{count} registered", "{count} registered", counts.registered)
    return join_details(start_time, location, people)


def build_events_figure(events: Iterable[EventRow], today: date, season: MembershipPeriod) -> KeyFigure:
    """Count a season's events and attendance, ignoring cancelled, postponed and draft events."""
    season_events = [
        event
        for event in events
        if season.starts_on <= event.starts_on <= season.ends_on and event.status not in _IGNORED_EVENT_STATUSES
    ]
    held = [event for event in season_events if event.status is EventStatus.HELD]
    attendance_count = sum(event.attendance for event in held)

    monthly_counts = [0] * 12
    for event in season_events:
        monthly_counts[(event.starts_on.month - season.starts_on.month) % 12] += 1
    first_days = (add_months(season.starts_on, rank) for rank in range(12))
    month_initials = tuple(locale_formatting.format_month_year(day)[0].upper() for day in first_days)

    past_month_count = (today.month - season.starts_on.month) % 12
    if today.day > _MID_MONTH_DAY:
        past_month_count += 1

    number = locale_formatting.format_number
    return KeyFigure(
        title=_("Events held"),
        figure=_("{held} of {total}", held=number(len(held)), total=number(len(season_events))),
        sentence=ngettext(
            "{count} attendance", "{count} attendances", attendance_count, shown=number(attendance_count)
        ),
        chart=MonthChart(
            values=tuple(monthly_counts),
            labels=month_initials,
            past_count=past_month_count,
            description=_(
                "{held} events held of {total} in {year}", held=len(held), total=len(season_events), year=season.label
            ),
        ),
        route=EventsRoute(),
    )


@TODO_ITEMS.implement(FEATURE, order=24)
def _load_refund_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_refund_todos(app.store.query(load_registrations_to_refund, app.clock.now()), now.date())


@TODO_ITEMS.implement(FEATURE, order=40)
def _load_event_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    today = now.date()
    return iter_event_todos(_load_events(app, today, today + timedelta(weeks=1)), today)


@UPCOMING_DATES.implement(FEATURE, order=20)
def _load_event_dates(app: Application, now: datetime) -> Iterable[UpcomingDate]:
    today = now.date()
    # In the last month of a season, the next season's events are included.
    last_on = app.store.query(load_common_season, today + timedelta(days=31)).ends_on
    return iter_event_dates(_load_events(app, today, last_on), today)


def load_events_figure(app: Application, today: date) -> KeyFigure:
    """Load the card of this season's events."""
    season = app.store.query(load_common_season, today)
    return build_events_figure(_load_events(app, season.starts_on, season.ends_on), today, season)


def _load_events(app: Application, first_day: date, last_day: date) -> tuple[EventRow, ...]:
    return app.store.query(load_event_rows, first_day, last_day, now=app.clock.now())
