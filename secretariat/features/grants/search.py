"""Give the global search the grants."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.grants import FEATURE
from secretariat.features.grants.queries import load_grants
from secretariat.features.grants.routes import GrantsRoute
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, build_work_entry


@SEARCH_SOURCES.implement(FEATURE, order=65)
def iter_grant_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each grant, which is also found by its funder and its note."""
    for row in load_grants(session):
        yield build_work_entry(
            GrantsRoute(row.id),
            row.title,
            _("Grant from a funder"),
            row.funder,
            text=row.note,
            facts=row.funder,
            kind=_("Grants"),
        )
