"""Load one grant with its expenses, its co-funders and the assembly that votes on its accounts."""

from __future__ import annotations

from collections import defaultdict
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.money import round_half_up
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.grants.models import Expense, ExpenseShare, Grant, GrantFile
from secretariat.features.grants.queries import load_financial_year, load_financial_year_containing, load_grants
from secretariat.features.grants.rows import (
    AccountsVote,
    ExpenseShareRow,
    GrantDetail,
    GrantExpenseRow,
    GrantFileRow,
    GrantRow,
    sum_optional_amounts,
)
from secretariat.features.grants.rules import AidType, GrantStatus, shares_and_funding_limits
from secretariat.features.grants.rules.dossier_documents_and_questions import QUESTIONS
from secretariat.features.grants.rules.shares_and_funding_limits import ZERO
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.rules import MeetingState, MinutesState
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import AgendaSubject, parse_report_year
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.members.models import Membership, Party
from secretariat.features.tasks.models import Task

_CARRIED_OVER_KEYS = frozenset(
    question.key for questions in QUESTIONS.values() for question in questions if question.is_lasting
)
_VOID_MEETING_STATES = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)


def get_grant_row(rows: tuple[GrantRow, ...], subsidy_id: int) -> GrantRow:
    """Return the grant with this id among ``rows``. Raises an error if there is none."""
    if (row := next((candidate for candidate in rows if candidate.id == subsidy_id), None)) is None:
        raise NotFoundError(N_("There is no subsidy {number}: look at the list again."), number=subsidy_id)
    return row


def load_grant_detail(session: Session, subsidy_id: int, today: date) -> GrantDetail:
    """Load a grant with its expenses, co-funders, files and answers. Raises an error if it is missing."""
    rows = load_grants(session, today)
    row = get_grant_row(rows, subsidy_id)
    not_refused = [other for other in rows if not other.refusal]
    contributions = (
        (other, round_half_up(other.prorate(row.year_from, row.year_to, other.funding), row.currency))
        for other in not_refused
        if other.action_id == row.action_id and other is not row and other.aid is not AidType.IN_KIND
    )
    costs, other_costs = _load_costs(session, row)
    files = session.scalars(select(GrantFile).where(GrantFile.subsidy_id == row.id).order_by(GrantFile.id))
    action_expenses = select(Expense.id).join(ExpenseShare).where(ExpenseShare.action_id == row.action_id)
    de_minimis_amounts = (
        other.amount
        for other in not_refused
        if other.aid is AidType.DE_MINIMIS and 0 <= row.year_from - other.year_from < 3
    )
    return GrantDetail(
        row=row,
        costs=costs,
        other_costs=other_costs,
        co_funding=tuple(contribution for contribution in contributions if contribution[1]),
        unreported=tuple(
            other
            for other in rows
            if other.funder_id == row.funder_id and other is not row and other.standing is GrantStatus.TO_RENDER
        ),
        de_minimis=sum_optional_amounts(de_minimis_amounts) if row.aid is AidType.DE_MINIMIS else ZERO,
        files=tuple(copy_fields(GrantFileRow, file) for file in files),
        answers=_load_answers(session, row.id),
        vote=next((vote for vote in load_accounts_votes(session) if vote.year == row.year_to), None),
        can_carry=not costs
        and session.scalar(action_expenses.where(Expense.year == row.year_from - 1).limit(1)) is not None,
        party_id=session.scalar(select(Party.id).join(Membership).where(Party.folded_name == row.funder).limit(1)),
    )


def _load_costs(session: Session, row: GrantRow) -> tuple[tuple[GrantExpenseRow, ...], tuple[GrantExpenseRow, ...]]:
    """Load the expenses of a grant's years as (those that its action has a share of, the others)."""
    within = Expense.year.between(row.year_from, row.year_to)
    query = select(ExpenseShare, Task.text).select_from(ExpenseShare).join(Task).join(Expense).where(within)
    by_expense = defaultdict(list)
    for share, name in session.execute(query.order_by(ExpenseShare.id)):
        by_expense[share.expense_id].append((share, name))
    empty_share = ExpenseShareRow(action_id=row.action_id, action=row.action, percent=0, kept=ZERO, planned=ZERO)
    costs: list[GrantExpenseRow] = []
    other_costs: list[GrantExpenseRow] = []
    for expense in session.scalars(select(Expense).where(within).order_by(Expense.year, Expense.id)):
        percents = [share.percent for share, _name in by_expense[expense.id]]
        amounts = shares_and_funding_limits.split_expense(expense.paid, percents, row.currency)
        shares = tuple(
            copy_fields(ExpenseShareRow, share, action=name, kept=amount, planned=share.planned or ZERO)
            for (share, name), amount in zip(by_expense[expense.id], amounts, strict=True)
        )
        own = next((share_row for share_row in shares if share_row.action_id == row.action_id), empty_share)
        excess = shares_and_funding_limits.compute_overclaimed_amount(expense.paid, percents, row.currency)
        (other_costs if own is empty_share else costs).append(
            copy_fields(GrantExpenseRow, expense, number=len(costs) + 1, shares=shares, own=own, twice=excess)
        )
    return tuple(costs), tuple(other_costs)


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
    votes = []
    for meeting, title, state in session.execute(query).all():
        is_held = meeting.state is MeetingState.CLOSED or meeting.minutes_state not in (
            MinutesState.NONE,
            MinutesState.DRAFT,
        )
        is_approved = state is ResolutionState.ADOPTED or (is_held and state is None)
        if is_approved or not is_held:
            ended = load_financial_year(session, load_financial_year_containing(session, meeting.held_on).year - 1)
            year = load_financial_year(session, parse_report_year(title, ended.starts_on) or ended.year)
            votes.append(
                AccountsVote(
                    meeting_id=meeting.id,
                    held_on=meeting.held_on,
                    year=year.year,
                    label=year.label,
                    is_approved=is_approved,
                )
            )
    return sorted(votes, key=lambda vote: (-vote.year, not vote.is_approved))
