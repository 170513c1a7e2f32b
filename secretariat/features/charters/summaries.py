"""Summarise the charters for the dashboard and the search."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.charters.models import Charter, CharterEdition
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.charters.rows import LobbyingSummary
from secretariat.features.charters.text import format_lobbying_status
from secretariat.hookspecs.dashboard import TodoItem, Urgency
from secretariat.hookspecs.search import SearchEntry, build_work_entry


def iter_lobbying_todos(lobbying: LobbyingSummary | None, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item once a person nears or exceeds the HATVP lobbying threshold."""
    if lobbying is not None and lobbying.is_near_limit:
        yield TodoItem(
            key="lobbying",
            icon="sign",
            tone="warn",
            urgency=Urgency.WEEK,
            detail=format_lobbying_status(lobbying)[0],
            title=_("Check the registration with the HATVP lobbying register")
            if lobbying.is_over_limit
            else _("The HATVP lobbying threshold is near"),
            when=_("until {date}", date=locale_formatting.format_short_day_month(lobbying.declare_by, today))
            if lobbying.is_over_limit
            else "",
            verb=_("See"),
            route=ChartersRoute(lobbying.rows[0].pledge_id),
        )


def iter_charter_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each charter, with the text of its latest edition."""
    texts = dict(
        session.execute(select(CharterEdition.pledge_id, CharterEdition.text).order_by(CharterEdition.number)).all()
    )
    for id_, title, kind in session.execute(select(Charter.id, Charter.title, Charter.kind)):
        yield build_work_entry(ChartersRoute(id_), title, _(kind.label), text=texts.get(id_, ""))
