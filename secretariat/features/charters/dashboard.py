"""Remind the user of the lobbying threshold on the home page."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.charters import FEATURE
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.charters.rows import LobbyingSummary
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import format_lobbying_status
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem, Urgency


def iter_lobbying_todos(lobbying: LobbyingSummary | None, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item once a person nears or exceeds the HATVP lobbying threshold."""
    if lobbying is None or not lobbying.is_near_limit:
        return

    if lobbying.is_over_limit:
        title = _("Check the registration with the HATVP lobbying register")
        when = _("until {date}", date=locale_formatting.format_short_day_month(lobbying.declare_by, today))
    else:
        title = _("The HATVP lobbying threshold is near")
        when = ""

    status, _advice = format_lobbying_status(lobbying)
    yield TodoItem(
        key="lobbying",
        icon="sign",
        tone="warn",
        urgency=Urgency.WEEK,
        detail=status,
        title=title,
        when=when,
        verb=_("See"),
        route=ChartersRoute(lobbying.rows[0].pledge_id),
    )


@TODO_ITEMS.implement(FEATURE, order=71)
def _load_lobbying_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_lobbying_todos(app.service(ChartersService).lobbying(), now.date())
