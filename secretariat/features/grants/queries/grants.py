"""Query grants, their payments and their deadlines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.money import Currency, get_currency, round_half_up
from secretariat.core.text_normalization import normalize
from secretariat.features.association.queries import load_association, load_association_detail, load_first_unlocked_date
from secretariat.features.association.rules import ASSEMBLIES, compute_membership_period
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.grants.models import ActionBudget, ExpenseShare, Funder, Grant, GrantFile, GrantStep
from secretariat.features.grants.queries import book
from secretariat.features.grants.rows import (
    AccountsVote,
    GrantDeadline,
    GrantDetail,
    GrantFileRow,
    GrantIncomeRow,
    GrantRow,
    GrantsOverview,
    GrantStepRow,
    GrantYearTotal,
    sum_optional_amounts,
)
from secretariat.features.grants.rules import (
    AGREEMENT_THRESHOLD,
    AHEAD_DAYS,
    AUDITOR_THRESHOLD,
    PAYMENT_STEPS,
    QUESTIONS,
    SALARIES_BUDGET_THRESHOLD,
    SALARIES_THRESHOLD,
    ZERO,
    AidType,
    GrantStatus,
    GrantStepKind,
    compute_grant_period,
    convert_threshold,
)
from secretariat.features.ledger.queries.accounts import load_account_rows, load_category_rows
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, find_accounts_year
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.members.models import Membership, Party
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.queries import IS_PLANNED

IS_FUNDABLE = Task.party_id.is_(None) & (
    IS_PLANNED
    | Task.id.in_(select(Grant.action_id).union(select(ExpenseShare.action_id), select(ActionBudget.action_id)))
)
"""Selects the tasks that a grant may fund. A task about a member is left out, because it is erased with the member."""
_DE_MINIMIS_YEARS = 3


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
                needs_convention=False,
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


_CARRIED_OVER_KEYS = frozenset(
    question.key for questions in QUESTIONS.values() for question in questions if question.is_lasting
)
_VOID_MEETING_STATES = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)


def get_grant_row(rows: tuple[GrantRow, ...], subsidy_id: int) -> GrantRow:
    """Return the grant with this id among ``rows``. Raises ``NotFoundError`` if there is none."""
    if (row := next((candidate for candidate in rows if candidate.id == subsidy_id), None)) is None:
        raise NotFoundError(N_("There is no grant {number}. Check the number in the list."), number=subsidy_id)
    return row


def load_grant_detail(session: Session, subsidy_id: int, today: date) -> GrantDetail:
    """Load a grant with its expenses, co-funders, files and answers. Raises ``NotFoundError`` if it is missing."""
    rows = load_grants(session, today)
    row = get_grant_row(rows, subsidy_id)
    not_refused = [other for other in rows if not other.refusal]

    costs, other_costs = book.load_costs(session, row)
    lines = book.load_statement_lines(session, row, costs)
    files = session.scalars(select(GrantFile).where(GrantFile.subsidy_id == row.id).order_by(GrantFile.id))
    last_budget = select(ActionBudget.id).filter_by(action_id=row.action_id, year=row.previous_year)

    return GrantDetail(
        row=row,
        costs=costs,
        other_costs=other_costs,
        lines=lines,
        receipts=book.load_receipts(session, row),
        co_funding=tuple(_iter_co_funding(row, not_refused)),
        unreported=tuple(
            other
            for other in rows
            if other.funder_id == row.funder_id and other is not row and other.standing is GrantStatus.TO_RENDER
        ),
        de_minimis=_sum_de_minimis(row, not_refused),
        files=tuple(copy_fields(GrantFileRow, file) for file in files),
        answers=_load_answers(session, row.id),
        vote=next((vote for vote in load_accounts_votes(session) if vote.ends_on == row.closed_on), None),
        can_carry=not any(line.planned for line in lines) and session.scalar(last_budget.limit(1)) is not None,
        party_id=session.scalar(select(Party.id).join(Membership).where(Party.folded_name == row.funder).limit(1)),
    )


def _iter_co_funding(row: GrantRow, grants: Sequence[GrantRow]) -> Iterator[tuple[GrantRow, Decimal]]:
    """Yield the other grants in money for the same action, each with its part within a grant's years."""
    for other in grants:
        if other.action_id != row.action_id or other is row or other.aid is AidType.IN_KIND:
            continue
        if part := round_half_up(other.prorate(row.year_from, row.year_to, other.funding), row.currency):
            yield other, part


def _sum_de_minimis(row: GrantRow, grants: Sequence[GrantRow]) -> Decimal:
    """Add up the de minimis aid of the three years up to a grant's first; zero if the grant is another aid."""
    if row.aid is not AidType.DE_MINIMIS:
        return ZERO
    return sum_optional_amounts(
        other.amount
        for other in grants
        if other.aid is AidType.DE_MINIMIS and 0 <= row.year_from - other.year_from < _DE_MINIMIS_YEARS
    )


def _load_answers(session: Session, subsidy_id: int) -> dict[str, str]:
    """Load a grant's answers; those about the association default to the answers of earlier grants."""
    merged: dict[str, str] = {}
    query = select(Grant.id, Grant.answers).where(Grant.id <= subsidy_id).order_by(Grant.id)
    for id_, answers in session.execute(query):
        merged |= {key: text for key, text in answers.items() if id_ == subsidy_id or key in _CARRIED_OVER_KEYS}
    return merged


def load_accounts_votes(session: Session) -> list[AccountsVote]:
    """Load the assemblies that approved or will vote on the accounts, latest financial year first.

    The year is the one in the agenda item's title, else the year before the meeting. An assembly held without recorded
    votes counts as having approved the accounts.
    """
    query = (
        select(Meeting, MeetingAgendaItem.title, Resolution.state)
        .select_from(Meeting)
        .join(MeetingAgendaItem, MeetingAgendaItem.meeting_id == Meeting.id)
        .join(Resolution, Resolution.agenda_item_id == MeetingAgendaItem.id, isouter=True)
        .where(MeetingAgendaItem.subject == AgendaSubject.ACCOUNTS, Meeting.kind.in_(ASSEMBLIES))
        .where(Meeting.state.not_in(_VOID_MEETING_STATES))
        .order_by(Meeting.held_on.desc(), Meeting.id.desc())
    )

    years = load_association_detail(session).financial_years
    votes = []
    for meeting, title, state in session.execute(query).all():
        has_final_minutes = meeting.minutes_state not in (MinutesState.NONE, MinutesState.DRAFT)
        is_held = meeting.state is MeetingState.CLOSED or has_final_minutes
        is_approved = state is ResolutionState.ADOPTED or (is_held and state is None)
        if is_approved or not is_held:
            year = find_accounts_year(title, years, meeting.held_on)
            votes.append(
                AccountsVote(
                    meeting_id=meeting.id,
                    held_on=meeting.held_on,
                    year=year.key,
                    ends_on=year.ends_on,
                    label=year.label,
                    is_approved=is_approved,
                )
            )
    return sorted(votes, key=lambda vote: (-vote.ends_on.toordinal(), not vote.is_approved))
