"""Give the global search the events, their guests and their ticket payments."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import (
    format_long_date,
    format_short_day_month,
    join_details,
)
from secretariat.core.routes import EventRoute
from secretariat.features.association.queries import load_time_zone
from secretariat.features.events import FEATURE
from secretariat.features.events.letter_templates import REMINDER
from secretariat.features.events.models import CustomEventKind, Event, Registration
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rules.events import NOT_COUNTED, RegistrationState
from secretariat.hookspecs.palette import PaletteSuggestion
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    SearchEntry,
    SearchEntrySource,
    SearchGroup,
    SearchRank,
    build_note_entry,
)

if TYPE_CHECKING:
    from secretariat.application import Application


_SOON = timedelta(days=30)


@SEARCH_SOURCES.implement(FEATURE, order=35)
def iter_event_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each event, with its venue and description."""
    query = select(
        Event.id,
        Event.title,
        Event.starts_at,
        Event.time_zone,
        Event.place,
        Event.city,
        Event.host,
        Event.description,
        Event.kind,
        CustomEventKind.name,
    )
    rows = session.execute(query.outerjoin(CustomEventKind, CustomEventKind.id == Event.kind_id))

    for id_, title, starts_at, zone, venue, city, host, description, kind, custom_kind in rows:
        day = starts_at.astimezone(ZoneInfo(zone)).date()
        detail = join_details(format_long_date(day), venue)
        yield SearchEntry(
            SearchGroup.OCCASIONS,
            EventRoute(id_),
            SearchEntrySource(title, detail),
            title,
            description,
            detail,
            day,
            facts=join_details(venue, city, host),
            about=_("participants registered date hour place programme"),
            kind=join_details(_("Event"), _(kind.label), custom_kind),
        )


@SEARCH_SOURCES.implement(FEATURE, order=55)
def iter_guest_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each guest without a record, leading to their latest event."""
    zone = ZoneInfo(load_time_zone(session))
    query = (
        select(
            Registration.name,
            Registration.organisation_name,
            Registration.email,
            Event.id,
            Event.title,
            Event.starts_at,
            Registration.id,
        )
        .join(Event, Event.id == Registration.event_id)
        .where(Registration.person_id.is_(None), Registration.state != RegistrationState.CANCELLED)
        .order_by(Event.starts_at, Registration.id)
    )

    latest = {(row.name, row.organisation_name, row.email): row for row in session.execute(query)}
    for name, firm, email, event_id, title, starts_at, id_ in latest.values():
        detail = join_details(firm, _("on the list of “{title}”", title=title))
        yield SearchEntry(
            SearchGroup.PEOPLE,
            EventRoute(event_id, id_),
            SearchEntrySource(name, detail),
            name,
            detail=detail,
            about=firm,
            email=email,
            day=starts_at.astimezone(zone).date(),
            rank=SearchRank.FORMER,
        )


@SEARCH_SOURCES.implement(FEATURE, order=50)
def iter_registration_remark_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each remark on a registration."""
    zone = ZoneInfo(load_time_zone(session))
    query = (
        select(Event.id, Event.title, Event.starts_at, Registration.name, Registration.note, Registration.id)
        .join(Event, Event.id == Registration.event_id)
        .where(Registration.note != "")
    )
    for event_id, title, starts_at, name, note, registration_id in session.execute(query):
        day = starts_at.astimezone(zone).date()
        yield build_note_entry(EventRoute(event_id, registration_id), title, _("Registration"), note, day, name)


def iter_reminder_suggestions(app: Application) -> Iterator[PaletteSuggestion]:
    """Yield the command that reminds the participants of the next event, if it is within a month."""
    today = app.today
    for event in app.events.rows(today, today + _SOON):
        if event.state not in NOT_COUNTED and event.counts.registered:
            yield PaletteSuggestion(
                title=_("Send a reminder to those registered"),
                about=event.title,
                icon="calendar",
                detail=f"{event.title} · {format_short_day_month(event.starts_on, today)}",
                route=WriteToParticipantsRoute(event.id, REMINDER.name),
                is_timely=True,
            )
            return
