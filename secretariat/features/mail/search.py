"""Give the global search the mailings."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import (
    format_long_date,
)
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail import FEATURE
from secretariat.features.mail.models import Mailing
from secretariat.features.mail.routes import MailingRoute
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    SearchEntry,
    SearchEntrySource,
    SearchGroup,
)


@SEARCH_SOURCES.implement(FEATURE, order=95)
def iter_mailing_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for the title of each mailing."""
    zone = ZoneInfo(load_time_zone(session))
    category = _("Mailings")
    for mailing_id, title, created_at in session.execute(select(Mailing.id, Mailing.title, Mailing.created_at)):
        day = created_at.astimezone(zone).date()
        yield SearchEntry(
            SearchGroup.DOCUMENTS,
            MailingRoute(mailing_id),
            SearchEntrySource(category, format_long_date(day)),
            text=title,
            detail=category,
            day=day,
        )
