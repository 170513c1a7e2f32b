"""Query grants, their payments and their deadlines."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.money import Currency, get_currency
from secretariat.core.text_normalization import normalize
from secretariat.features.accounting.models import BankLine, BankMatch
from secretariat.features.accounting.rules.bank_lines import BankCategory
from secretariat.features.association.queries import load_association, load_enabled_features
from secretariat.features.association.rules import MembershipPeriod, compute_membership_period
from secretariat.features.grants.models import Expense, ExpenseShare, Funder, Grant, GrantStep
from secretariat.features.grants.rows import (
    GrantBankLine,
    GrantDeadline,
    GrantRow,
    GrantsOverview,
    GrantStepRow,
    GrantYearTotal,
    ReceivedInstalmentRow,
    sum_optional_amounts,
)
from secretariat.features.grants.rules import AHEAD_DAYS, GrantStatus, shares_and_funding_limits
from secretariat.features.tasks.models import Task

IS_FUNDABLE = Task.party_id.is_(None) & (
    Task.term.is_not(None)
    | Task.objective_id.is_not(None)
    | Task.id.in_(select(Grant.action_id).union(select(ExpenseShare.action_id)))
)
"""Selects the tasks that a grant may fund. A task about a member is left out, because it is erased with the member."""


def load_grant_currency(session: Session) -> Currency:
    """Load the association's currency, in which all grant amounts are expressed."""
    return get_currency(load_association(session).currency)


def load_financial_year_containing(session: Session, day: date) -> MembershipPeriod:
    """Return the financial year that contains a date."""
    association = load_association(session)
    return compute_membership_period(association.year_kind, association.year_start_month, day)


def load_financial_year(session: Session, year: int) -> MembershipPeriod:
    """Return the financial year that begins in a calendar year."""
    return load_financial_year_containing(session, date(year, 12, 31))


def load_grant_bank_lines(session: Session) -> dict[int, GrantBankLine]:
    """Load the incoming bank lines categorised as grants, by line id, oldest first."""
    query = (
        select(BankLine.id, BankLine.booked_on, BankLine.text, BankMatch.amount)
        .join(BankMatch)
        .where(BankMatch.heading == BankCategory.GRANT, BankMatch.amount > 0)
        .order_by(BankLine.booked_on, BankLine.id)
    )
    lines: dict[int, GrantBankLine] = {}
    for id_, on, text, amount in session.execute(query):
        lines[id_] = GrantBankLine(id=id_, on=on, text=text, amount=amount + (lines[id_].amount if id_ in lines else 0))
    return lines


def load_grants(session: Session, today: date) -> tuple[GrantRow, ...]:
    """Load all grants: those with a report due, then running ones, then closed ones (latest first)."""
    query = select(Grant, Funder.name, Task.text).select_from(Grant).join(Funder).join(Task)
    if not (records := session.execute(query).all()):
        return ()
    steps, grant_currency = _load_steps(session), load_grant_currency(session)
    rows = []
    for grant, funder, action in records:
        first, last = (load_financial_year(session, year) for year in (grant.year_from, grant.year_to))
        rows.append(
            copy_fields(
                GrantRow,
                grant,
                funder=funder,
                action=action,
                closed_on=last.ends_on,
                currency=grant_currency,
                today=today,
                years=first.label if first == last else f"{first.year}-{last.ends_on.year}",
                steps=tuple(steps[grant.id]),
                needs_convention=False,
            )
        )
    return tuple(sorted((replace(row, needs_convention=_needs_agreement(row, rows)) for row in rows), key=_sort_key))


def _load_steps(session: Session) -> dict[int, list[GrantStepRow]]:
    records = session.scalars(select(GrantStep).order_by(GrantStep.id)).all()
    lines = load_grant_bank_lines(session) if any(record.line_id for record in records) else {}
    steps = defaultdict(list)
    for step in records:
        line = lines.get(step.line_id or 0)
        overrides = {"done_on": line.on, "amount": line.amount} if line else {"line_id": None}
        steps[step.subsidy_id].append(copy_fields(GrantStepRow, step, **overrides))
    return steps


def _needs_agreement(row: GrantRow, rows: list[GrantRow]) -> bool:
    funder_grants = [
        other
        for other in rows
        if other.funder_id == row.funder_id and other.aid.is_counted and (other.granted or other is row)
    ]
    limit = shares_and_funding_limits.convert_threshold(shares_and_funding_limits.AGREEMENT_THRESHOLD, row.currency)
    years = range(row.year_from, row.year_to + 1)
    return row.aid.is_counted and any(
        sum_optional_amounts(other.prorate(year, year) for other in funder_grants) > limit for year in years
    )


def _sort_key(row: GrantRow) -> tuple[int, int, int]:
    if row.is_over:
        return 2, -row.year_to, row.id
    is_report_due = row.standing is GrantStatus.TO_RENDER
    return (0, row.report_due_on.toordinal(), row.id) if is_report_due else (1, row.year_from, row.id)


def load_grant_deadlines(session: Session, today: date, days: int = AHEAD_DAYS) -> tuple[GrantDeadline, ...]:
    """Load the grant deadlines that are overdue or due within ``days``, earliest first."""
    upcoming = (
        deadline for row in load_grants(session, today) for deadline in row.deadlines if deadline.days_left <= days
    )
    return tuple(sorted(upcoming, key=lambda deadline: deadline.due_on))


def load_received_instalments(session: Session, first_on: date, last_on: date) -> tuple[ReceivedInstalmentRow, ...]:
    """Load the grant instalments received between two dates inclusive, oldest first."""
    return _collect_received(load_grants(session, last_on), first_on, last_on)


def _collect_received(rows: tuple[GrantRow, ...], first_on: date, last_on: date) -> tuple[ReceivedInstalmentRow, ...]:
    payments = (
        copy_fields(
            ReceivedInstalmentRow,
            row,
            id=instalment.id,
            subsidy_id=row.id,
            on=instalment.done_on,
            amount=instalment.amount,
        )
        for row in rows
        for instalment in row.instalments
        if instalment.done_on and first_on <= instalment.done_on <= last_on
    )
    return tuple(sorted(payments, key=lambda payment: (payment.on, payment.id)))


def compute_grant_year_total(session: Session, rows: tuple[GrantRow, ...], year: int) -> GrantYearTotal:
    """Compute the public money received in a financial year and the legal thresholds that it exceeds.

    The year's budget is estimated from the recorded expenses.
    """
    period, grant_currency = load_financial_year(session, year), load_grant_currency(session)
    received = sum_optional_amounts(
        payment.amount
        for payment in _collect_received(rows, period.starts_on, period.ends_on)
        if payment.aid.is_counted
    )
    budget = max(received, session.scalar(select(func.sum(Expense.paid)).where(Expense.year == year)) or 0)
    return GrantYearTotal(
        year=year,
        label=period.label,
        received=received,
        loose=sum_optional_amounts(
            line.amount for line in load_unlinked_grant_lines(session) if period.starts_on <= line.on <= period.ends_on
        ),
        needs_auditor=received
        > shares_and_funding_limits.convert_threshold(shares_and_funding_limits.AUDITOR_THRESHOLD, grant_currency),
        tells_salaries=received
        > shares_and_funding_limits.convert_threshold(shares_and_funding_limits.SALARIES_THRESHOLD, grant_currency)
        and budget
        > shares_and_funding_limits.convert_threshold(
            shares_and_funding_limits.SALARIES_BUDGET_THRESHOLD, grant_currency
        ),
    )


def load_unlinked_grant_lines(session: Session) -> tuple[GrantBankLine, ...]:
    """Load the bank lines categorised as grants but linked to none; empty while bank statements are off."""
    if "bank" not in load_enabled_features(session):
        return ()
    linked_ids = set(session.scalars(select(GrantStep.line_id)))
    return tuple(line for line in load_grant_bank_lines(session).values() if line.id not in linked_ids)


def load_grants_overview(session: Session, today: date) -> GrantsOverview:
    """Load all grants with the yearly totals, unlinked bank lines, and names of funders and actions."""
    rows, year = load_grants(session, today), load_financial_year_containing(session, today).year
    return GrantsOverview(
        rows=rows,
        totals=tuple(compute_grant_year_total(session, rows, total_year) for total_year in (year - 1, year)),
        unlinked_lines=load_unlinked_grant_lines(session),
        funders=tuple(sorted({row.funder for row in rows}, key=normalize)),
        actions=tuple(sorted(set(session.scalars(select(Task.text).where(IS_FUNDABLE))), key=normalize)),
        year=year,
        currency=load_grant_currency(session),
    )
