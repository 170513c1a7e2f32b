"""The lines that wait, each with what it may be; and those that were explained."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row, first_open_day
from secretariat.bank.reads import accounts, missing, statements
from secretariat.bank.reads.known import Tickets, known, movements, online_days
from secretariat.bank.records import BankAccount, BankLine, BankMatch
from secretariat.bank.rows import AccountSheet, BankSheet, MatchRow, StatementRow
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Movement
from secretariat.bank.rules.matching import Payouts, propose, propose_for
from secretariat.bank.rules.proposals import NAMED, Proposal, Share
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Payment, Refund, Slip
from secretariat.dues.rules import ZERO
from secretariat.members.records import Party

_AT_ONCE = 20_000  # lines that get proposals, the oldest first
_LAST = 300  # explained lines that the page shows of an account


def waits() -> ColumnElement[bool]:
    """Whether nothing explains a line yet."""
    return ~exists().where(BankMatch.line_id == BankLine.id)


def waiting(session: Session, today: date | None = None, tickets: Tickets | None = None) -> tuple[MatchRow, ...]:
    """The lines to decide, the oldest first. Those of another currency than the dues get no proposal."""
    rows = _rows(session, waits())
    if not rows:
        return ()
    own = currency_of(session).code
    lines = (row.line for row in rows if row.currency == own)
    found = propose(lines, known(session, rows[0].line.booked_on, today, tickets))
    return tuple(replace(row, proposals=found.get(row.id, ())) for row in rows)


def waiting_days(session: Session) -> tuple[date, ...]:
    """The day of each line to decide, the oldest first; nothing is proposed for them."""
    return tuple(session.scalars(select(BankLine.booked_on).where(waits()).order_by("booked_on")))


def proposals_for(session: Session, today: date, line_id: int, party_id: int) -> tuple[Proposal, ...]:
    """What a line may be once the user has said whose it is."""
    rows = _rows(session, BankLine.id == line_id)
    return propose_for(rows[0].line, party_id, known(session, rows[0].line.booked_on, today)) if rows else ()


def _rows(session: Session, *which: ColumnElement[bool], most: int | None = _AT_ONCE) -> list[MatchRow]:
    own, open_on = currency_of(session).code, first_open_day(session)
    found = session.execute(movements(BankLine.account_id, BankAccount.currency).where(*which).limit(most))
    lines = ((Movement(*line), account_id, currency) for *line, account_id, currency in found)
    return [
        MatchRow(
            id=line.id,
            account_id=of,
            currency=currency or own,
            line=line,
            counts_on=open_on if line.booked_on < open_on else None,
        )
        for line, of, currency in lines
    ]


def explained(session: Session, *which: ColumnElement[bool]) -> tuple[MatchRow, ...]:
    """The lines that were matched, classed or ignored, the oldest first."""
    query = (
        select(BankMatch, func.coalesce(Party.name, Payment.payer, ""), func.coalesce(Payment.number, Slip.number, ""))
        .join(BankLine)
        .outerjoin(Refund, Refund.id == BankMatch.refund_id)
        .outerjoin(Payment, Payment.id == func.coalesce(BankMatch.payment_id, Refund.payment_id))
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(Slip, Slip.id == BankMatch.slip_id)
    )
    shares: defaultdict[int, list[Share]] = defaultdict(list)
    last: dict[int, BankMatch] = {}
    open_on = first_open_day(session)
    for match, name, number in session.execute(query.where(*which).order_by(BankMatch.id)):
        last[match.line_id] = match
        shares[match.line_id].append(
            Share(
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
        for row in _rows(session, ~waits(), *which, most=None)
    )


def bank_sheet(session: Session, today: date, tickets: Tickets) -> BankSheet:
    """All that the page shows."""
    rows, findings, own = waiting(session, today, tickets), tuple(missing(session)), currency_of(session).code
    counted = select(BankLine.account_id, func.count()).where(waits()).group_by(BankLine.account_id)
    counts, sheets = dict(session.execute(counted).all()), []
    ignored = BankLine.id.in_(select(BankMatch.line_id).where(BankMatch.kind == MatchKind.IGNORED).correlate(None))
    for account in accounts(session):
        its = BankLine.account_id == account.id
        recent = select(BankMatch.line_id).join(BankLine).where(its).order_by(BankMatch.id.desc()).limit(_LAST)
        told = statements(session, account.id)
        closed = {each.closing_on or each.last_on for each in told if each.closing is not None}
        balances = len(closed) + any(each.opening is not None for each in told)
        last = max(told, key=lambda each: (each.last_on, each.id), default=None)
        sheets.append(
            AccountSheet(
                account=account,
                currency=account.currency or own,
                statement=last,
                statements=told,
                waiting_count=counts.get(account.id, 0),
                has_two_balances=balances > 1,
                waiting=tuple(row for row in rows if row.account_id == account.id),
                explained=explained(session, its, ignored | BankLine.id.in_(recent.correlate(None))),
                findings=tuple(each for each in findings if each.account.id == account.id),
                paid_out_on=_paid_out_on(session, last.last_on) if account.is_online and last else None,
                fees=_fees(session, last) if account.is_online and last else (),
            )
        )
    return BankSheet(accounts=tuple(sheets), is_demonstration=association_row(session).is_demonstration)


def at_the_bank(session: Session) -> dict[int, date]:
    """The members whose dues a line that waits may well pay, in part too, with its day."""
    if session.scalar(select(BankLine.id).where(waits(), BankLine.amount > ZERO).limit(1)) is None:
        return {}
    return {
        share.party_id: row.line.booked_on
        for row in waiting(session)
        for each in row.proposals
        if each.score == row.proposals[0].score >= NAMED
        for share in each.shares
        if share.party_id and share.due_id
    }


def typed_already(session: Session) -> set[int]:
    """The lines that wait although the accounts seem to hold their money: by a payment, slip, refund or bounce."""
    gone = set(session.scalars(select(Payment.id).where(Payment.cancelled_on.is_not(None))))
    first = ((row.id, row.proposals[0]) for row in waiting(session) if row.proposals)
    return {
        id_
        for id_, each in first
        for share in each.shares
        if each.score >= NAMED
        and ((share.slip_id or share.payment_id) if share.amount > 0 else share.refund_id or share.payment_id in gone)
    }


def _fees(session: Session, told: StatementRow) -> tuple[Decimal, ...]:
    """What was kept of the payments that a file tells: lines of money out that are nobody's."""
    its = (BankLine.account_id == told.account_id, BankLine.booked_on.between(told.first_on, told.last_on))
    return tuple(session.scalars(select(BankLine.amount).where(*its, BankLine.amount < ZERO, BankLine.email == "")))


def _paid_out_on(session: Session, last_on: date) -> date | None:
    """The day of the transfer on a statement that pays out what HelloAsso took in until a day."""
    payouts = Payouts(online_days(session))
    is_transfer = exists().where(BankMatch.line_id == BankLine.id, BankMatch.heading == Heading.TRANSFER)
    query = movements().where(~BankAccount.is_online, BankLine.booked_on >= last_on, waits() | is_transfer)
    for line in map(Movement._make, session.execute(query.limit(_AT_ONCE))):
        if (days := payouts.days(line)) and days[1] >= last_on:
            return line.booked_on
    return None
