"""The figures of the report, as a press release tells them."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.books.rules.periods import Span
from secretariat.press.rows import Figures
from secretariat.reports.reads.participations import span_of
from secretariat.reports.service.given import figures_today, frozen_figures

_YEARS_BACK = 3  # an older report no longer says who the association is


def release_figures(session: Session, now: datetime) -> tuple[Figures, Figures | None]:
    """Those of today, and those of the last report that was frozen, on the last day of its year."""
    today = now.astimezone(ZoneInfo(time_zone(session))).date()
    spans = (span_of(session, today.year - back) for back in range(_YEARS_BACK + 1))
    begun = [span for span in spans if span.first_on <= today]
    present = _told(figures_today(session, now), today, begun[0])
    for span in begun:
        if span.last_on <= today and (frozen := frozen_figures(session, span.first_on.year)) and "members" in frozen:
            return present, _told(frozen, span.last_on, span)
    return present, None


def _told(figures: Mapping[str, int], on: date, span: Span) -> Figures:
    year = "–".join(map(str, sorted({span.first_on.year, span.last_on.year})))
    return Figures(on=on, year=year, **{key: figures.get(key, 0) for key in ("members", "jobs", "areas", "events")})
