"""Give the global search the calls for tenders."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.models import Tender
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    SearchEntry,
    SearchEntrySource,
    SearchGroup,
)


@SEARCH_SOURCES.implement(FEATURE, order=90)
def iter_tender_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for the title of each call for tenders."""
    category = _("Calls for tenders")
    for tender_id, title, until in session.execute(select(Tender.id, Tender.title, Tender.answer_by)):
        yield SearchEntry(
            SearchGroup.DOCUMENTS,
            NewsletterRoute(tender_id),
            SearchEntrySource(category),
            text=title,
            detail=category,
            day=until,
            about=category,
        )
