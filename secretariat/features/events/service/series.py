"""Extend a change of one event to the following dates of its series (docs/design/registers.md#events)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.features.events.commands.events import EventFields
from secretariat.features.events.models import Event
from secretariat.features.events.rules.events import CALLED_OFF_STATES, local_time_to_utc
from secretariat.features.events.rules.repetition import move_series


def choose_following_events(session: Session, event: Event, title: str, *, after: datetime) -> list[Event]:
    """Ask whether an action also applies to the later dates of an event's series, and return them if it does.

    Dates that were called off are left alone. Nothing is asked if there is no other.
    """
    query = select(Event).where(
        Event.series_uid == event.series_uid,
        Event.id != event.id,
        Event.starts_at > after,
        Event.state.not_in(sorted(CALLED_OFF_STATES)),
    )
    following = list(session.scalars(query.order_by(Event.starts_at))) if event.series_uid else []
    if not following:
        return []

    text = ngettext(
        "{count} other session follows, on {last}.",
        "{count} other sessions follow, until {last}.",
        len(following),
        last=format_short_date(following[-1].starts_at.astimezone(ZoneInfo(event.time_zone)).date()),
    )

    question = ActionQuestion(
        title=title, text=text, proposed=_("This session only"), alternative=_("This session and the following")
    )
    return following if chooses_alternative(question) else []


def choose_edited_sessions(session: Session, event: Event, before: Mapping[str, Any]) -> list[Event]:
    """Offer to repeat an edit on the following dates. ``before`` holds the event's former column values."""
    is_moved = (event.starts_at, event.ends_at) != (before["starts_at"], before["ends_at"])
    if not is_moved and not _list_changed_fields(event, before):
        return []
    return choose_following_events(session, event, _("Change the following sessions too?"), after=before["starts_at"])


def extend_edit_to_series(event: Event, before: Mapping[str, Any], following: Sequence[Event]) -> None:
    """Repeat an edit on the following dates. Only what differs is copied, so a date keeps its own theme."""
    fields = _list_changed_fields(event, before)
    former_day = before["starts_at"].astimezone(ZoneInfo(event.time_zone)).date()
    days = move_series(former_day, event.first_day, [later.first_day for later in following])

    for later, day in zip(following, days, strict=True):
        for name in fields:
            setattr(later, name, getattr(event, name))
        _reschedule(later, day, event, before)


def _list_changed_fields(event: Event, before: Mapping[str, Any]) -> set[str]:
    changed = {name for name, value in Event.column_values(event).items() if value != before[name]}
    fields = changed & EventFields.__dataclass_fields__.keys()
    fields.discard("attendance_total")  # each date has its own
    if fields & {"kind", "kind_id"}:  # together they name one kind
        fields |= {"kind", "kind_id"}
    return fields


def _reschedule(later: Event, day: date, edited: Event, before: Mapping[str, Any]) -> None:
    """Move an event to a day, and give it the local hours of the edited one if these changed."""
    zone = ZoneInfo(edited.time_zone)
    starts = edited.starts_at.astimezone(zone)
    ends = edited.ends_at.astimezone(zone)
    former_start = before["starts_at"].astimezone(zone)

    # If the edited event only changed days, the later one keeps its own hours.
    shift = starts.date() - former_start.date()
    if starts == former_start + shift and ends == before["ends_at"].astimezone(zone) + shift:
        starts = later.starts_at.astimezone(zone)
        ends = later.ends_at.astimezone(zone)

    later.starts_at = local_time_to_utc(day, starts.time(), edited.time_zone)
    later.ends_at = local_time_to_utc(day + (ends.date() - starts.date()), ends.time(), edited.time_zone)
