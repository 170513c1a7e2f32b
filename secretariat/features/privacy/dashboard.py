"""Give the home page the personal data requests and the yearly retention review."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.features.privacy import FEATURE
from secretariat.features.privacy.queries.reminders import load_privacy_reminders
from secretariat.features.privacy.routes import DataRequestsRoute, PeopleToEraseRoute
from secretariat.features.privacy.rows import DataRequestRow, PrivacyReminders
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    TodoItem,
    Urgency,
)

_URGENT_DAYS = 3
_SOON_DAYS = 10


def iter_privacy_todos(reminders: PrivacyReminders, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for each open personal data request, and one if retention periods have expired."""
    for request in reminders.requests:
        yield _build_request_todo(request, today)

    if count := reminders.lapsed_count:
        yield TodoItem(
            key="data-lapsed",
            urgency=Urgency.UPCOMING,
            icon="lock",
            tone="info",
            title=_("Do the yearly review of personal data"),
            detail=ngettext(
                "The retention period has ended for {count} person",
                "The retention period has ended for {count} people",
                count,
            ),
            verb=_("See"),
            route=PeopleToEraseRoute(),
        )


def _build_request_todo(request: DataRequestRow, today: date) -> TodoItem:
    days_left = (request.due_on - today).days
    if days_left <= _URGENT_DAYS:
        urgency = Urgency.URGENT
    elif days_left <= _SOON_DAYS:
        urgency = Urgency.TODAY
    else:
        urgency = Urgency.UPCOMING

    is_late = days_left < 0
    day = locale_formatting.format_short_day_month(request.due_on, today)
    return TodoItem(
        key=f"data-request:{request.id}",
        icon="lock",
        tone="bad" if is_late else "warn",
        urgency=urgency,
        title=_("Answer {name} about personal data", name=request.name),
        detail=_(request.kind.label),
        when=_("too late since {day}", day=day) if is_late else _("until {date}", date=day),
        is_late=is_late,
        verb=_("Open"),
        route=DataRequestsRoute(request.id),
    )


@TODO_ITEMS.implement(FEATURE, order=70)
def _load_privacy_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_privacy_todos(app.store.query(load_privacy_reminders, now.date()), now.date())
