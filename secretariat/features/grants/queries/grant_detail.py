"""Load one grant with its expenses, co-funders, files, answers and the vote on its accounts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.money import round_half_up
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.grants.models import ActionBudget, Grant, GrantFile
from secretariat.features.grants.queries import book
from secretariat.features.grants.queries.grants import get_grant_row, load_grants
from secretariat.features.grants.rows import AccountsVote, GrantDetail, GrantFileRow, GrantRow, sum_optional_amounts
from secretariat.features.grants.rules import QUESTIONS, ZERO, AidType, GrantStatus
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import find_accounts_year
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.members.models import Membership, Party

_DE_MINIMIS_YEARS = 3

_CARRIED_OVER_KEYS = frozenset(
    question.key for questions in QUESTIONS.values() for question in questions if question.is_lasting
)

_VOID_MEETING_STATES = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)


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
