"""Define the types and states of grants, their years and their legal deadline."""

from __future__ import annotations

from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, TextChoices
from secretariat.features.association.rules.financial_years import FinancialYear, FinancialYears

# Days before a deadline from which Accueil shows it, and from which it is near.
AHEAD_DAYS = 60
NEAR_DAYS = 30

MAX_GRANT_YEARS = 10


class AidType(TextChoices):
    """The types of aid. Only public money counts as a grant in the activity report (NET-10)."""

    MONEY = "money", N_("Public grant")
    IN_KIND = "in_kind", N_("In-kind aid")
    OTHER = "other", N_("Patronage or other funding")


class GrantState(TextChoices):
    """The states of a grant. They are computed, and never stored."""

    REQUESTED = "requested", N_("Answer awaited")
    REFUSED = "refused", N_("Application refused")
    GRANTED = "granted", N_("Application accepted")
    PARTLY_PAID = "partly_paid", N_("Partly paid out")
    PAID = "paid", N_("Paid out")


def compute_grant_period(years: FinancialYears, year_from: int, year_to: int) -> FinancialYear:
    """Join the financial years that a grant covers: all those that start in its calendar years.

    See docs/design/money.md#financial-years.
    """
    first = years.get(year_from)
    last = years.find(date(year_to, 12, 31))
    return FinancialYear(key=first.key, starts_on=first.starts_on, ends_on=last.ends_on)


def format_grant_title(purpose: str, period: FinancialYear) -> str:
    """Add its years to a grant's purpose, unless that already ends with them."""
    return purpose if purpose.endswith(period.label) else f"{purpose} {period.label}"


def compute_report_due_date(closed_on: date) -> date:
    """Return the legal deadline of the report to the funder: six months after the last year's end (NET-21)."""
    return add_months(closed_on, 6)
