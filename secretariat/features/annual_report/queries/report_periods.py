"""Convert instants and dates to the seasons that reports cover."""

from __future__ import annotations

from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.annual_report.queries.counted_records import load_year_span
from secretariat.features.annual_report.text import format_report_year
from secretariat.features.association.queries import load_time_zone
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage


def to_association_date(session: Session, instant: datetime) -> date:
    """Convert an instant to a date in the association's time zone."""
    return instant.astimezone(ZoneInfo(load_time_zone(session))).date()


def find_association_year(session: Session, day: date) -> int:
    """Return the starting year of the season that contains a date."""
    return day.year - 1 if day < load_year_span(session, day.year).first_on else day.year


def load_elapsed_span(session: Session, year: int, today: date) -> AccountingPeriod:
    """Return the span of the season starting in ``year``, up to today. Raises ``UserError`` if it has not begun."""
    span = load_year_span(session, year)
    if today < span.first_on:
        raise UserError(
            N_("{year} has not started. Choose this year or an earlier one."), year=format_report_year(span.first_on)
        )
    return AccountingPeriod(span.first_on, min(span.last_on, today))


def load_last_typable_year(session: Session, now: datetime) -> int:
    """Return the last year for which figures can be typed: it is over, and the file began during it or later."""
    first_year = find_association_year(session, load_member_coverage(session, now).entered_on)
    return min(first_year, find_association_year(session, to_association_date(session, now)) - 1)
