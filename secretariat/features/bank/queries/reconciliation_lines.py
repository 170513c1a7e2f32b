"""Load the unmatched bank lines with their proposals."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.bank.queries.conditions import build_unmatched_filter, select_bank_movements
from secretariat.features.bank.queries.matching_context import load_matching_context
from secretariat.features.bank.rows import (
    ReconciliationLineRow,
)
from secretariat.features.bank.rules.deposit_contents import is_cheque_deposit, iter_deposit_contents
from secretariat.features.bank.rules.matching_engine import propose_matches, propose_member_matches
from secretariat.features.bank.rules.matching_types import BankMovement, MatchingContext
from secretariat.features.bank.rules.proposals import NAMED_SCORE, BankLineShare, BankMatchProposal
from secretariat.features.ledger.bank_models import BankLine
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.rules.kinds import ZERO

_MAX_UNMATCHED_LINES = 20_000  # lines that get proposals, the oldest first


def load_unmatched_lines(session: Session, today: date | None = None) -> tuple[ReconciliationLineRow, ...]:
    """Load the unmatched bank lines with their proposals, oldest first.

    Lines in a currency other than the association's get no proposal.
    """
    rows, _context = load_proposals(session, today)
    return rows


def load_proposals(session: Session, today: date | None) -> tuple[tuple[ReconciliationLineRow, ...], MatchingContext]:
    """Load the unmatched lines with their proposals, and the context from which these were made."""
    if not (rows := load_line_rows(session, build_unmatched_filter())):
        return (), MatchingContext()
    own_currency = load_currency(session).code
    context = load_matching_context(session, rows[0].line.booked_on, today, [row.line for row in rows])
    lines = [row.line for row in rows if row.currency == own_currency]
    proposals = propose_matches(lines, context)
    deposits = dict(iter_deposit_contents(lines, proposals, context))

    proposed = (
        replace(row, proposals=proposals.get(row.id, ()), deposit=deposits.get(row.id, row.deposit)) for row in rows
    )
    return tuple(proposed), context


def load_unmatched_dates(session: Session) -> tuple[date, ...]:
    """Load the date of each unmatched bank line, oldest first, without computing proposals."""
    return tuple(session.scalars(select(BankLine.booked_on).where(build_unmatched_filter()).order_by("booked_on")))


def load_unmatched_deposit_dates(session: Session, since: date) -> list[date]:
    """Load the dates of the unmatched lines that say that they are deposits of cheques, from a date on."""
    rows = load_line_rows(session, build_unmatched_filter(), BankLine.amount > ZERO, BankLine.booked_on >= since)
    return [row.line.booked_on for row in rows if is_cheque_deposit(row.line)]


def load_member_proposals(session: Session, today: date, line_id: int, party_id: int) -> tuple[BankMatchProposal, ...]:
    """Load the match proposals for a bank line that the user attributed to a member."""
    rows = load_line_rows(session, BankLine.id == line_id)
    if not rows:
        return ()
    line = rows[0].line
    return propose_member_matches(line, party_id, load_matching_context(session, line.booked_on, today, [line]))


def load_line_rows(
    session: Session, *conditions: ColumnElement[bool], limit: int | None = _MAX_UNMATCHED_LINES
) -> list[ReconciliationLineRow]:
    """Load the bank lines that meet the conditions, oldest first, without proposals or shares."""
    own_currency = load_currency(session).code
    open_on = load_first_unlocked_date(session)
    result = session.execute(select_bank_movements(Account.currency).where(*conditions).limit(limit))
    lines = ((BankMovement(*line), currency) for *line, currency in result)
    return [
        ReconciliationLineRow(
            id=line.id,
            account_id=line.account_id,
            currency=currency or own_currency,
            line=line,
            counts_on=open_on if line.booked_on < open_on else None,
        )
        for line, currency in lines
    ]


def load_probable_payment_dates(session: Session) -> dict[int, date]:
    """Return, by party id, the date of an unmatched bank line that probably pays some of the member's dues."""
    if session.scalar(select(BankLine.id).where(build_unmatched_filter(), BankLine.amount > ZERO).limit(1)) is None:
        return {}

    dates = {}
    for row in load_unmatched_lines(session):
        for share in _iter_best_shares(row.proposals):
            # Only the share of a due has no label.
            if share.party_id and share.receivable_id and share.amount > 0 and not share.label:
                dates[share.party_id] = row.line.booked_on
    return dates


def _iter_best_shares(proposals: Sequence[BankMatchProposal]) -> Iterator[BankLineShare]:
    """Yield the shares of the proposals that tie for the best score, if more than the amount supports them."""
    for proposal in proposals:
        if proposal.score == proposals[0].score and proposal.score >= NAMED_SCORE:
            yield from proposal.shares
