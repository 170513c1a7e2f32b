"""Supply annual report figures to press releases."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.association.queries import load_time_zone
from secretariat.features.press.rows import PressFigures
from secretariat.features.reports.queries.attendance_and_membership_sql import load_year_span
from secretariat.features.reports.service import compute_current_headlines, load_frozen_headlines

_YEARS_BACK = 3  # an older report no longer describes the association


def load_press_release_figures(session: Session, now: datetime) -> tuple[PressFigures, PressFigures | None]:
    """Return today's key figures and the year-end figures of the last frozen report (None if none)."""
    today = now.astimezone(ZoneInfo(load_time_zone(session))).date()
    spans = (load_year_span(session, today.year - back) for back in range(_YEARS_BACK + 1))
    begun = [span for span in spans if span.first_on <= today]
    present = _build_figures(compute_current_headlines(session, now), today, begun[0])
    for span in begun:
        if (
            span.last_on <= today
            and (frozen := load_frozen_headlines(session, span.first_on.year))
            and "members" in frozen
        ):
            return present, _build_figures(frozen, span.last_on, span)
    return present, None


def _build_figures(figures: Mapping[str, int], on: date, span: AccountingPeriod) -> PressFigures:
    year = "–".join(map(str, sorted({span.first_on.year, span.last_on.year})))
    return PressFigures(
        on=on, year=year, **{key: figures.get(key, 0) for key in ("members", "jobs", "areas", "events")}
    )
