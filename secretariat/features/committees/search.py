"""Give the global search the governing bodies."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.routes import CommitteesRoute
from secretariat.features.committees import FEATURE
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import JOINABLE_KINDS
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, SearchEntrySource, SearchGroup


@SEARCH_SOURCES.implement(FEATURE, order=25)
def iter_committee_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield search entries for the governing bodies."""
    for name, kind in session.execute(select(Committee.name, Committee.kind)):
        if kind not in JOINABLE_KINDS:
            category = _("Officers and board")
            yield SearchEntry(
                SearchGroup.OCCASIONS,
                CommitteesRoute(),
                SearchEntrySource(name, category),
                name,
                detail=category,
                about=category,
            )
