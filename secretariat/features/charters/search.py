"""Provide the charters to the global search."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.charters import FEATURE
from secretariat.features.charters.models import Charter
from secretariat.features.charters.routes import ChartersRoute
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, build_work_entry


@SEARCH_SOURCES.implement(FEATURE, order=75)
def iter_charter_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each charter, with its text."""
    for id_, title, kind, text in session.execute(select(Charter.id, Charter.title, Charter.kind, Charter.text)):
        yield build_work_entry(ChartersRoute(id_), title, _(kind.label), text=text)
