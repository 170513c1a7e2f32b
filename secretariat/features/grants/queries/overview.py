"""Load the overview of all grants, with the public money received each year."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.features.association.queries import load_association_detail, load_first_unlocked_date
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.grants.queries import book
from secretariat.features.grants.queries.grants import IS_FUNDABLE, load_grant_currency, load_grants
from secretariat.features.grants.rows import (
    GrantIncomeRow,
    GrantRow,
    GrantsOverview,
    GrantYearTotal,
    sum_optional_amounts,
)
from secretariat.features.grants.rules import (
    AUDITOR_THRESHOLD,
    SALARIES_BUDGET_THRESHOLD,
    SALARIES_THRESHOLD,
    convert_threshold,
)
from secretariat.features.ledger.queries.accounts import load_account_rows, load_category_rows
from secretariat.features.tasks.models import Task


def compute_grant_year_total(session: Session, rows: tuple[GrantRow, ...], period: FinancialYear) -> GrantYearTotal:
    """Compute the public money received in a financial year and the legal thresholds that it exceeds."""
    grant_currency = load_grant_currency(session)
    income = [income for income in book.load_grant_income(session) if period.starts_on <= income.on <= period.ends_on]
    counted_ids = {row.id for row in rows if row.aid.is_counted}
    received = sum_optional_amounts(payment.amount for payment in income if payment.subsidy_id in counted_ids)
    budget = max(received, book.load_year_expenses(session, period))

    def exceeds(amount: Decimal, threshold: int) -> bool:
        return amount > convert_threshold(threshold, grant_currency)

    return GrantYearTotal(
        year=period.key,
        label=period.label,
        received=received,
        unlinked=sum_optional_amounts(payment.amount for payment in income if payment.subsidy_id is None),
        needs_auditor=exceeds(received, AUDITOR_THRESHOLD),
        must_disclose_salaries=(exceeds(received, SALARIES_THRESHOLD) and exceeds(budget, SALARIES_BUDGET_THRESHOLD)),
    )


def load_unlinked_income(session: Session) -> tuple[GrantIncomeRow, ...]:
    """Load the income of the category of grants that can still be tied to one, oldest first."""
    open_on = load_first_unlocked_date(session)
    return tuple(
        income for income in book.load_grant_payments(session)[None] if income.amount > 0 and income.on >= open_on
    )


def load_grants_overview(session: Session, today: date) -> GrantsOverview:
    """Load all grants with the yearly totals, and what their forms offer."""
    rows = load_grants(session, today)
    years = load_association_detail(session).financial_years
    year = years.find(today)
    return GrantsOverview(
        rows=rows,
        totals=tuple(compute_grant_year_total(session, rows, period) for period in (years.find_previous(year), year)),
        unlinked_income=load_unlinked_income(session),
        accounts=tuple(load_account_rows(session)),
        categories=tuple(load_category_rows(session)),
        funders=tuple(sorted({row.funder for row in rows}, key=normalize)),
        actions=tuple(sorted(set(session.scalars(select(Task.text).where(IS_FUNDABLE))), key=normalize)),
        year=year.starts_on.year,
        currency=load_grant_currency(session),
    )
