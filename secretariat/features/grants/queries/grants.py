"""Query grants, their payments and their deadlines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_
from secretariat.core.money import Currency, get_currency
from secretariat.features.association.queries import load_association, load_association_detail
from secretariat.features.association.rules import compute_membership_period
from secretariat.features.grants.models import ActionBudget, ExpenseShare, Funder, Grant, GrantStep
from secretariat.features.grants.queries import book
from secretariat.features.grants.rows import GrantDeadline, GrantIncomeRow, GrantRow, GrantStepRow, sum_optional_amounts
from secretariat.features.grants.rules import (
    AGREEMENT_THRESHOLD,
    AHEAD_DAYS,
    PAYMENT_STEPS,
    ZERO,
    GrantStatus,
    GrantStepKind,
    compute_grant_period,
    convert_threshold,
)
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.queries import IS_PLANNED

IS_FUNDABLE = Task.party_id.is_(None) & (
    IS_PLANNED
    | Task.id.in_(select(Grant.action_id).union(select(ExpenseShare.action_id), select(ActionBudget.action_id)))
)
"""Selects the tasks that a grant may fund. A task about a member is left out, because it is erased with the member."""


def load_grant_currency(session: Session) -> Currency:
    """Load the association's currency, in which all grant amounts are expressed."""
    return get_currency(load_association(session).currency)


def load_activity_season(session: Session, row: GrantRow) -> int:
    """Load the starting year of the season that covers most of a grant's last financial year.

    The activity report of that season goes with the grant.
    """
    association = load_association(session)
    year = row.financial_years.find(row.closed_on)
    middle = year.starts_on + (year.ends_on - year.starts_on) / 2
    return compute_membership_period(association.year_kind, association.year_start_month, middle).year


def load_grants(session: Session, today: date) -> tuple[GrantRow, ...]:
    """Load all grants: those with a report due, then running ones, then closed ones (latest first)."""
    query = select(Grant, Funder.name, Task.text).select_from(Grant).join(Funder).join(Task)
    if not (records := session.execute(query).all()):
        return ()

    steps = defaultdict(list)
    grant_currency = load_grant_currency(session)
    for step in session.scalars(select(GrantStep).order_by(GrantStep.id)):
        steps[step.subsidy_id].append(step)
    awards = book.load_awards(session)
    payments = book.load_grant_payments(session)
    years = load_association_detail(session).financial_years

    rows = []
    for grant, funder, action in records:
        period = compute_grant_period(years, grant.year_from, grant.year_to)
        granted, given_up = awards.get(grant.id, (grant.granted_in_kind, ZERO))
        is_paid = sum_optional_amounts(payment.amount for payment in payments[grant.id]) + given_up == granted
        rows.append(
            GrantRow(
                id=grant.id,
                version=grant.version,
                funder_id=grant.funder_id,
                funder=funder,
                action_id=grant.action_id,
                action=action,
                aid=grant.aid,
                year_from=grant.year_from,
                year_to=grant.year_to,
                closed_on=period.ends_on,
                financial_years=years,
                asked=grant.asked,
                currency=grant_currency,
                today=today,
                years=period.label,
                granted=granted,
                given_up=given_up,
                refusal=grant.refusal,
                reference=grant.reference,
                cap_percent=grant.cap_percent,
                gap_percent=grant.gap_percent,
                volunteering=grant.volunteering,
                steps=tuple(_iter_steps(steps[grant.id], payments[grant.id], is_paid=is_paid)),
                needs_convention=False,  # set below, since it depends on the funder's other grants
            )
        )

    return tuple(sorted((replace(row, needs_convention=_needs_agreement(row, rows)) for row in rows), key=_sort_key))


def _iter_steps(
    steps: Sequence[GrantStep], payments: Sequence[GrantIncomeRow], *, is_paid: bool
) -> Iterator[GrantStepRow]:
    """Yield a grant's payments, each with the step that planned it, then its other steps.

    The payments still planned for a grant that is paid in full are left out.
    """
    pending = sorted(steps, key=lambda step: step.due_on or date.max)
    for payment in payments:
        is_last = is_paid and payment is payments[-1]
        plan = _find_planned_step(pending, payment, is_last=is_last)
        if plan is None:
            row = GrantStepRow(kind=GrantStepKind.BALANCE if is_last and len(payments) > 1 else GrantStepKind.ADVANCE)
        else:
            pending.remove(plan)
            row = _build_step_row(plan)
        yield replace(
            row, done_on=payment.on, amount=payment.amount, transaction_id=payment.id, account_id=payment.account_id
        )

    for step in pending:
        if not (is_paid and step.kind in PAYMENT_STEPS):
            yield _build_step_row(step)


def _find_planned_step(pending: Sequence[GrantStep], payment: GrantIncomeRow, *, is_last: bool) -> GrantStep | None:
    """Return the balance for the last payment of a paid grant, else an advance of its amount planned before it."""
    if is_last:
        for step in pending:
            if step.kind is GrantStepKind.BALANCE:
                return step

    for step in pending:
        is_same_advance = step.kind is GrantStepKind.ADVANCE and step.amount == payment.amount
        if is_same_advance and step.last_transaction_id < payment.id:
            return step
    return None


def _build_step_row(step: GrantStep) -> GrantStepRow:
    return GrantStepRow(
        id=step.id,
        version=step.version,
        kind=step.kind,
        due_on=step.due_on,
        done_on=step.done_on,
        amount=step.amount,
        transaction_id=None,
        account_id=None,
    )


def _needs_agreement(row: GrantRow, rows: list[GrantRow]) -> bool:
    """Return whether the public money from a grant's funder exceeds the threshold in one of its years."""
    funder_grants = [
        other
        for other in rows
        if other.funder_id == row.funder_id and other.aid.is_counted and (other.granted or other is row)
    ]

    limit = convert_threshold(AGREEMENT_THRESHOLD, row.currency)
    years = range(row.year_from, row.year_to + 1)
    return row.aid.is_counted and any(
        sum_optional_amounts(other.prorate(year, year) for other in funder_grants) > limit for year in years
    )


def _sort_key(row: GrantRow) -> tuple[int, int, int]:
    """Put first the grants with a report due, by deadline; then the running ones; then the closed, latest first."""
    if row.is_over:
        return 2, -row.year_to, row.id
    if row.standing is GrantStatus.TO_RENDER:
        return 0, row.report_due_on.toordinal(), row.id
    return 1, row.year_from, row.id


def load_grant_deadlines(session: Session, today: date, days: int = AHEAD_DAYS) -> tuple[GrantDeadline, ...]:
    """Load the grant deadlines that are overdue or due within ``days``, earliest first."""
    upcoming = (
        deadline for row in load_grants(session, today) for deadline in row.deadlines if deadline.days_left <= days
    )
    return tuple(sorted(upcoming, key=lambda deadline: deadline.due_on))


def get_grant_row(rows: tuple[GrantRow, ...], subsidy_id: int) -> GrantRow:
    """Return the grant with this id among ``rows``. Raises ``NotFoundError`` if there is none."""
    if (row := next((candidate for candidate in rows if candidate.id == subsidy_id), None)) is None:
        raise NotFoundError(N_("There is no grant {number}. Check the number in the list."), number=subsidy_id)
    return row
