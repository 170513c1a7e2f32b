"""One subsidy with what its action cost, who else pays it, and the assembly that votes its accounts."""

from __future__ import annotations

from collections import defaultdict
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.money import round_half_up
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import MeetingState, MinutesState
from secretariat.meetings.rules.subjects import Subject, year_named
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.records import Membership, Party
from secretariat.objectives.records import Action
from secretariat.subsidies.reads import financial_year, subsidies, year_holding
from secretariat.subsidies.records import Expense, ExpenseShare, Subsidy, SubsidyFile
from secretariat.subsidies.rows import AccountsVote, CostRow, FileRow, ShareRow, SubsidyRow, SubsidySheet, total
from secretariat.subsidies.rules import Aid, Standing, figures
from secretariat.subsidies.rules.figures import ZERO
from secretariat.subsidies.rules.papers import QUESTIONS

_LASTING = frozenset(each.key for questions in QUESTIONS.values() for each in questions if each.is_lasting)
_DECIDES_NOTHING = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)


def row_of(rows: tuple[SubsidyRow, ...], subsidy_id: int) -> SubsidyRow:
    """Raises ``NotFound``."""
    if (row := next((each for each in rows if each.id == subsidy_id), None)) is None:
        raise NotFound(N_("There is no subsidy {number}: look at the list again."), number=subsidy_id)
    return row


def sheet(session: Session, subsidy_id: int, today: date) -> SubsidySheet:
    """Raises ``NotFound``."""
    rows = subsidies(session, today)
    row = row_of(rows, subsidy_id)
    living = [each for each in rows if not each.refusal]
    parts = (
        (each, round_half_up(each.part_in(row.year_from, row.year_to, each.funding), row.currency))
        for each in living
        if each.action_id == row.action_id and each is not row and each.aid is not Aid.IN_KIND
    )
    costs, spare = _costs(session, row)
    files = session.scalars(select(SubsidyFile).where(SubsidyFile.subsidy_id == row.id).order_by(SubsidyFile.id))
    before = select(Expense.id).join(ExpenseShare).where(ExpenseShare.action_id == row.action_id)
    small = (each.amount for each in living if each.aid is Aid.DE_MINIMIS and 0 <= row.year_from - each.year_from < 3)
    return SubsidySheet(
        row=row,
        costs=costs,
        spare=spare,
        others=tuple(each for each in parts if each[1]),
        unrendered=tuple(
            each
            for each in rows
            if each.funder_id == row.funder_id and each is not row and each.standing is Standing.TO_RENDER
        ),
        de_minimis=total(small) if row.aid is Aid.DE_MINIMIS else ZERO,
        files=tuple(made_from(FileRow, each) for each in files),
        answers=_answers(session, row.id),
        vote=next((each for each in accounts_votes(session) if each.year == row.year_to), None),
        can_carry=not costs and session.scalar(before.where(Expense.year == row.year_from - 1).limit(1)) is not None,
        party_id=session.scalar(select(Party.id).join(Membership).where(Party.folded_name == row.funder).limit(1)),
    )


def _costs(session: Session, row: SubsidyRow) -> tuple[tuple[CostRow, ...], tuple[CostRow, ...]]:
    """The expenses of its years in which its action has a share, and the others."""
    within = Expense.year.between(row.year_from, row.year_to)
    query = select(ExpenseShare, Action.name).select_from(ExpenseShare).join(Action).join(Expense).where(within)
    by_expense = defaultdict(list)
    for share, name in session.execute(query.order_by(ExpenseShare.id)):
        by_expense[share.expense_id].append((share, name))
    none = ShareRow(action_id=row.action_id, action=row.action, percent=0, kept=ZERO, planned=ZERO)
    costs: list[CostRow] = []
    spare: list[CostRow] = []
    for expense in session.scalars(select(Expense).where(within).order_by(Expense.year, Expense.id)):
        percents = [share.percent for share, _name in by_expense[expense.id]]
        amounts = figures.shared(expense.paid, percents, row.currency)
        shares = tuple(
            made_from(ShareRow, share, action=name, kept=kept, planned=share.planned or ZERO)
            for (share, name), kept in zip(by_expense[expense.id], amounts, strict=True)
        )
        own = next((each for each in shares if each.action_id == row.action_id), none)
        twice = figures.over_shared(expense.paid, percents, row.currency)
        (spare if own is none else costs).append(
            made_from(CostRow, expense, number=len(costs) + 1, shares=shares, own=own, twice=twice)
        )
    return tuple(costs), tuple(spare)


def _answers(session: Session, subsidy_id: int) -> dict[str, str]:
    """Its own, over what the subsidies before it said of the association."""
    found: dict[str, str] = {}
    query = select(Subsidy.id, Subsidy.answers).where(Subsidy.id <= subsidy_id).order_by(Subsidy.id)
    for id_, answers in session.execute(query):
        found |= {key: text for key, text in answers.items() if id_ == subsidy_id or key in _LASTING}
    return found


def accounts_votes(session: Session) -> list[AccountsVote]:
    """The assemblies that approved accounts, or are to: of the year named, else of the one before; the latest first.

    One that was held without recording its votes is taken to have approved them.
    """
    query = (
        select(Meeting, AgendaItem.title, Resolution.state)
        .select_from(Meeting)
        .join(AgendaItem, AgendaItem.meeting_id == Meeting.id)
        .join(Resolution, Resolution.agenda_item_id == AgendaItem.id, isouter=True)
        .where(AgendaItem.subject == Subject.ACCOUNTS, Meeting.kind.in_(ASSEMBLIES))
        .where(Meeting.state.not_in(_DECIDES_NOTHING))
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
            ended = financial_year(session, year_holding(session, meeting.held_on).year - 1)
            year = financial_year(session, year_named(title, ended.starts_on) or ended.year)
            votes.append(
                AccountsVote(
                    meeting_id=meeting.id,
                    held_on=meeting.held_on,
                    year=year.year,
                    label=year.label,
                    is_approved=is_approved,
                )
            )
    return sorted(votes, key=lambda each: (-each.year, not each.is_approved))
