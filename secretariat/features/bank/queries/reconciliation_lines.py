"""Query unmatched bank lines with their proposals, and matched lines with their shares."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.features.accounting.models import BankLine, BankMatch
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.association.queries import load_association, load_currency, load_first_unlocked_date
from secretariat.features.bank.queries import iter_statement_issues, load_bank_accounts, load_bank_statements
from secretariat.features.bank.queries.matching_context import (
    load_matching_context,
    load_online_daily_totals,
    select_bank_movements,
)
from secretariat.features.bank.rows import BankAccountDetail, BankOverview, ReconciliationLineRow, StatementRow
from secretariat.features.bank.rules.matching_engine import PayoutFinder, propose_matches, propose_member_matches
from secretariat.features.bank.rules.matching_types import NAMED_SCORE, BankLineShare, BankMatchProposal, BankMovement
from secretariat.features.finance.models import Account, DepositSlip, Payment, Refund
from secretariat.features.finance.rules import ZERO, AccountKind
from secretariat.features.members.models import Party

_MAX_UNMATCHED_LINES = 20_000  # lines that get proposals, the oldest first
_MAX_MATCHED_LINES = 300  # recent matches displayed per account


def build_unmatched_filter() -> ColumnElement[bool]:
    """Build the SQL condition that a bank line has no match."""
    return ~exists().where(BankMatch.line_id == BankLine.id)


def load_unmatched_lines(
    session: Session, today: date | None = None, *, with_tickets: bool = False
) -> tuple[ReconciliationLineRow, ...]:
    """Load the unmatched bank lines with their proposals, oldest first.

    Lines in a currency other than the association's get no proposal.
    """
    rows = _load_match_rows(session, build_unmatched_filter())
    if not rows:
        return ()
    own_currency = load_currency(session).code
    lines = (row.line for row in rows if row.currency == own_currency)
    proposals = propose_matches(
        lines, load_matching_context(session, rows[0].line.booked_on, today, with_tickets=with_tickets)
    )
    return tuple(replace(row, proposals=proposals.get(row.id, ())) for row in rows)


def load_unmatched_dates(session: Session) -> tuple[date, ...]:
    """Load the date of each unmatched bank line, oldest first, without computing proposals."""
    return tuple(session.scalars(select(BankLine.booked_on).where(build_unmatched_filter()).order_by("booked_on")))


def load_member_proposals(session: Session, today: date, line_id: int, party_id: int) -> tuple[BankMatchProposal, ...]:
    """Load the match proposals for a bank line that the user attributed to a member."""
    rows = _load_match_rows(session, BankLine.id == line_id)
    return (
        propose_member_matches(rows[0].line, party_id, load_matching_context(session, rows[0].line.booked_on, today))
        if rows
        else ()
    )


def _load_match_rows(
    session: Session, *conditions: ColumnElement[bool], limit: int | None = _MAX_UNMATCHED_LINES
) -> list[ReconciliationLineRow]:
    own_currency, open_on = load_currency(session).code, load_first_unlocked_date(session)
    result = session.execute(
        select_bank_movements(BankLine.account_id, Account.currency).where(*conditions).limit(limit)
    )
    lines = ((BankMovement(*line), account_id, currency) for *line, account_id, currency in result)
    return [
        ReconciliationLineRow(
            id=line.id,
            account_id=account_id,
            currency=currency or own_currency,
            line=line,
            counts_on=open_on if line.booked_on < open_on else None,
        )
        for line, account_id, currency in lines
    ]


def load_matched_lines(session: Session, *conditions: ColumnElement[bool]) -> tuple[ReconciliationLineRow, ...]:
    """Load the matched, categorised or ignored bank lines that meet the conditions, oldest first."""
    query = (
        select(
            BankMatch,
            func.coalesce(Party.name, Payment.payer, ""),
            func.coalesce(Payment.number, DepositSlip.number, ""),
        )
        .join(BankLine)
        .outerjoin(Refund, Refund.id == BankMatch.refund_id)
        .outerjoin(Payment, Payment.id == func.coalesce(BankMatch.payment_id, Refund.payment_id))
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(DepositSlip, DepositSlip.id == BankMatch.slip_id)
    )
    shares: defaultdict[int, list[BankLineShare]] = defaultdict(list)
    last: dict[int, BankMatch] = {}
    open_on = load_first_unlocked_date(session)
    for match, name, number in session.execute(query.where(*conditions).order_by(BankMatch.id)):
        last[match.line_id] = match
        shares[match.line_id].append(
            BankLineShare(
                match.kind,
                match.amount,
                payment_id=match.payment_id,
                slip_id=match.slip_id,
                heading=match.heading,
                label=match.label,
                name=name,
                number=number,
                refund_id=match.refund_id,
                registration_id=match.registration_id,
            )
        )
    return tuple(
        replace(
            row,
            shares=tuple(shares[row.id]),
            matched_by=last[row.id].matched_by,
            matched_on=last[row.id].matched_on,
            is_remembered=last[row.id].is_remembered,
            counts_on=last[row.id].counts_on,
            is_locked=(last[row.id].counts_on or row.line.booked_on) < open_on,
        )
        for row in _load_match_rows(session, ~build_unmatched_filter(), *conditions, limit=None)
    )


def load_bank_detail(session: Session, today: date) -> BankOverview:
    """Load the data of the bank page: each account with its statements, lines and issues."""
    rows, findings, own_currency = (
        load_unmatched_lines(session, today, with_tickets=True),
        tuple(iter_statement_issues(session)),
        load_currency(session).code,
    )
    counted = select(BankLine.account_id, func.count()).where(build_unmatched_filter()).group_by(BankLine.account_id)
    counts, details = dict(session.execute(counted).all()), []
    ignored = BankLine.id.in_(select(BankMatch.line_id).where(BankMatch.kind == MatchKind.IGNORED).correlate(None))
    for account in load_bank_accounts(session):
        in_account = BankLine.account_id == account.id
        recent = (
            select(BankMatch.line_id)
            .join(BankLine)
            .where(in_account)
            .order_by(BankMatch.id.desc())
            .limit(_MAX_MATCHED_LINES)
        )
        account_statements = load_bank_statements(session, account.id)
        closed = {
            statement.closing_on or statement.last_on
            for statement in account_statements
            if statement.closing is not None
        }
        balances = len(closed) + any(statement.opening is not None for statement in account_statements)
        last = max(account_statements, key=lambda statement: (statement.last_on, statement.id), default=None)
        details.append(
            BankAccountDetail(
                account=account,
                currency=account.currency or own_currency,
                statement=last,
                statements=account_statements,
                waiting_count=counts.get(account.id, 0),
                has_two_balances=balances > 1,
                unmatched=tuple(row for row in rows if row.account_id == account.id),
                matched=load_matched_lines(session, in_account, ignored | BankLine.id.in_(recent.correlate(None))),
                findings=tuple(finding for finding in findings if finding.account.id == account.id),
                paid_out_on=_find_payout_date(session, last.last_on) if account.is_online and last else None,
                fees=_load_online_fees(session, last) if account.is_online and last else (),
            )
        )
    return BankOverview(accounts=tuple(details), is_demonstration=load_association(session).is_demonstration)


def load_probable_payment_dates(session: Session) -> dict[int, date]:
    """Return, by party id, the date of an unmatched bank line that probably pays some of the member's dues."""
    if session.scalar(select(BankLine.id).where(build_unmatched_filter(), BankLine.amount > ZERO).limit(1)) is None:
        return {}
    return {
        share.party_id: row.line.booked_on
        for row in load_unmatched_lines(session)
        for proposal in row.proposals
        if proposal.score == row.proposals[0].score >= NAMED_SCORE
        for share in proposal.shares
        if share.party_id and share.due_id
    }


def find_already_recorded_lines(session: Session) -> set[int]:
    """Return the ids of unmatched bank lines whose money seems to be in the accounts already.

    The money may be recorded as a payment, a deposit slip, a refund or a bounce.
    """
    cancelled_ids = set(session.scalars(select(Payment.id).where(Payment.cancelled_on.is_not(None))))
    best_proposals = ((row.id, row.proposals[0]) for row in load_unmatched_lines(session) if row.proposals)
    return {
        id_
        for id_, proposal in best_proposals
        for share in proposal.shares
        if proposal.score >= NAMED_SCORE
        and (
            (share.slip_id or share.payment_id)
            if share.amount > 0
            else share.refund_id or share.payment_id in cancelled_ids
        )
    }


def _load_online_fees(session: Session, statement: StatementRow) -> tuple[Decimal, ...]:
    """Load the fees in an online statement's period: the debits that have no payer e-mail."""
    conditions = (
        BankLine.account_id == statement.account_id,
        BankLine.booked_on.between(statement.first_on, statement.last_on),
    )
    return tuple(
        session.scalars(select(BankLine.amount).where(*conditions, BankLine.amount < ZERO, BankLine.email == ""))
    )


def _find_payout_date(session: Session, last_on: date) -> date | None:
    """Return the date of the bank transfer that pays out HelloAsso's receipts up to ``last_on``, or None."""
    payouts = PayoutFinder(load_online_daily_totals(session))
    is_transfer = exists().where(BankMatch.line_id == BankLine.id, BankMatch.heading == BankCategory.TRANSFER)
    query = select_bank_movements().where(
        ~(Account.kind == AccountKind.ONLINE).label("is_online"),
        BankLine.booked_on >= last_on,
        build_unmatched_filter() | is_transfer,
    )
    for line in map(BankMovement._make, session.execute(query.limit(_MAX_UNMATCHED_LINES))):
        if (days := payouts.find_period(line)) and days[1] >= last_on:
            return line.booked_on
    return None
