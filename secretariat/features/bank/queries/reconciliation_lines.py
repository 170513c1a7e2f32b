"""Query unmatched bank lines with their proposals, and matched lines with their shares."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_association, load_currency, load_first_unlocked_date
from secretariat.features.bank.queries.matching_context import (
    load_counterparts,
    load_matching_context,
    load_offered_counterparts,
    select_bank_movements,
)
from secretariat.features.bank.queries.reconciliation import (
    load_online_totals,
    load_reconciliations,
    load_wrong_year_ends,
)
from secretariat.features.bank.queries.statements import iter_statement_issues, load_bank_accounts, load_bank_statements
from secretariat.features.bank.rows import (
    BankAccountDetail,
    BankOverview,
    MatchChoices,
    ReconciliationLineRow,
)
from secretariat.features.bank.rules.matching_engine import propose_matches, propose_member_matches
from secretariat.features.bank.rules.matching_types import (
    NAMED_SCORE,
    BankLineShare,
    BankMatchProposal,
    BankMovement,
    Counterpart,
    MatchingContext,
    MatchKind,
    build_payment_share,
    build_receivable_share,
    build_slip_share,
    build_typed_share,
)
from secretariat.features.events.models import Event
from secretariat.features.ledger.bank_models import BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import Account, Receivable, Split, Transaction
from secretariat.features.ledger.rules.kinds import ZERO, PaymentReversal, TransactionKind
from secretariat.features.members.models import Party

_MAX_UNMATCHED_LINES = 20_000  # lines that get proposals, the oldest first
_MAX_MATCHED_LINES = 300  # recent matches displayed per account
_MAX_EVENTS = 40


def build_unmatched_filter() -> ColumnElement[bool]:
    """Build the SQL condition that a bank line has no match."""
    return ~exists().where(BankMatch.line_id == BankLine.id)


def load_unmatched_lines(session: Session, today: date | None = None) -> tuple[ReconciliationLineRow, ...]:
    """Load the unmatched bank lines with their proposals, oldest first.

    Lines in a currency other than the association's get no proposal.
    """
    return _load_proposals(session, today)[0]


def _load_proposals(session: Session, today: date | None) -> tuple[tuple[ReconciliationLineRow, ...], MatchingContext]:
    if not (rows := _load_match_rows(session, build_unmatched_filter())):
        return (), MatchingContext()
    own_currency = load_currency(session).code
    context = load_matching_context(session, rows[0].line.booked_on, today, [row.line for row in rows])
    proposals = propose_matches((row.line for row in rows if row.currency == own_currency), context)
    return tuple(replace(row, proposals=proposals.get(row.id, ())) for row in rows), context


def _load_choices(session: Session, context: MatchingContext) -> MatchChoices:
    names = {member.id: member.name for member in context.members}
    account_ids = set(session.scalars(select(BankStatement.account_id)))
    records = (
        *(
            (build_receivable_share(owed, owed.left, names.get(owed.party_id, "")), owed.called_on)
            for owed in context.receivables
        ),
        *((build_slip_share(slip), slip.deposited_on) for slip in context.deposit_slips),
        *(
            (build_typed_share(typed), typed.booked_on)
            for typed in context.typed
            if typed.is_movable or typed.account_id in account_ids
        ),
        *(
            (build_payment_share(paid), paid.paid_on)
            for paid in context.payments
            if paid.is_awaited and not paid.is_cash
        ),
    )
    events = session.execute(select(Event.id, Event.title).order_by(Event.starts_at.desc()).limit(_MAX_EVENTS))
    return MatchChoices(
        counterparts=tuple(load_offered_counterparts(session)),
        records=records,
        awaited=frozenset(owed.category for owed in context.receivables if owed.left > 0),
        events=tuple((id_, title) for id_, title in events),
    )


def load_unmatched_dates(session: Session) -> tuple[date, ...]:
    """Load the date of each unmatched bank line, oldest first, without computing proposals."""
    return tuple(session.scalars(select(BankLine.booked_on).where(build_unmatched_filter()).order_by("booked_on")))


def load_member_proposals(session: Session, today: date, line_id: int, party_id: int) -> tuple[BankMatchProposal, ...]:
    """Load the match proposals for a bank line that the user attributed to a member."""
    rows = _load_match_rows(session, BankLine.id == line_id)
    if not rows:
        return ()
    line = rows[0].line
    return propose_member_matches(line, party_id, load_matching_context(session, line.booked_on, today, [line]))


def _load_match_rows(
    session: Session, *conditions: ColumnElement[bool], limit: int | None = _MAX_UNMATCHED_LINES
) -> list[ReconciliationLineRow]:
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


def load_matched_lines(session: Session, *conditions: ColumnElement[bool]) -> tuple[ReconciliationLineRow, ...]:
    """Load the matched, categorised or ignored bank lines that meet the conditions, oldest first."""
    payment = alias(Transaction, "original")
    query = select(BankMatch, Transaction, payment, Party.name).join(BankLine).outerjoin(Transaction)
    query = query.outerjoin(payment, payment.id == func.coalesce(Transaction.payment_id, Transaction.id))
    matches: defaultdict[int, list[Any]] = defaultdict(list)
    for entry in session.execute(
        query.outerjoin(Party, Party.id == payment.party_id).where(*conditions).order_by(BankMatch.id)
    ):
        matches[entry[0].line_id].append(entry)
    splits: defaultdict[int, list[tuple[Split, Receivable | None]]] = defaultdict(list)
    matched_ids = select(BankMatch.transaction_id).join(BankLine).where(*conditions)
    parts = select(Split, Receivable).outerjoin(Receivable, Receivable.id == Split.receivable_id)
    for split, receivable in session.execute(parts.where(Split.transaction_id.in_(matched_ids)).order_by(Split.id)):
        splits[split.transaction_id].append((split, receivable))
    counterparts = load_counterparts(session)
    open_on = load_first_unlocked_date(session)
    rows = []
    for row in _load_match_rows(session, ~build_unmatched_filter(), *conditions, limit=None):
        last = matches[row.id][-1][0]
        shares = [
            share
            for _match, transaction, original, name in matches[row.id]
            if transaction is not None
            for share in _iter_shares(row.line, transaction, original, name, splits[transaction.id], *counterparts)
        ]
        days = [
            entry[1].booked_on for entry in matches[row.id] if entry[0].is_recorded and entry[1] and entry[1].booked_on
        ]
        rows.append(
            replace(
                row,
                shares=tuple(shares) or (BankLineShare(MatchKind.IGNORED, row.line.amount),),
                matched_by=last.matched_by,
                matched_on=last.matched_on,
                is_remembered=last.is_remembered,
                counts_on=days[0] if row.counts_on and days and days[0] > row.line.booked_on else None,
                is_locked=min(days, default=open_on) < open_on,
            )
        )
    return tuple(rows)


def _iter_shares(
    line: BankMovement,
    transaction: Transaction,
    original: Transaction,
    name: str | None,
    splits: Sequence[tuple[Split, Receivable | None]],
    categories: Mapping[int, Counterpart],
    accounts: Mapping[int, Counterpart],
) -> Iterator[BankLineShare]:
    """Yield what a matched transaction is in the line's account; ``original`` is its payment, or itself."""
    kinds = {
        TransactionKind.DEPOSIT: MatchKind.SLIP,
        TransactionKind.REFUND: MatchKind.CREDIT,
        TransactionKind.REVERSAL: MatchKind.BOUNCE if original.ending is PaymentReversal.BOUNCED else MatchKind.REFUND,
    }
    whole = BankLineShare(
        kinds.get(transaction.kind, MatchKind.PAYMENT),
        transaction.amount,
        transaction_id=transaction.id,
        name=name or original.payer,
        number=original.number or "",
    )
    label = "" if transaction.description == line.text else transaction.description
    classed = whole._replace(kind=MatchKind.CLASSED, label=label)
    if transaction.account_id != line.account_id:
        for split in (split for split, _receivable in splits if split.account_id == line.account_id):
            account = None if transaction.account_id is None else accounts.get(transaction.account_id)
            yield classed._replace(amount=-split.amount, counterpart=account)
    elif transaction.kind in kinds:
        yield whole
    else:
        if settled := [(split.amount, receivable) for split, receivable in splits if receivable is not None]:
            yield whole._replace(
                amount=sum((amount for amount, _owed in settled), ZERO), label=settled[0][1].description
            )
        for split in (split for split, receivable in splits if receivable is None):
            counterpart = categories.get(split.category_id or 0) or accounts.get(split.account_id or 0)
            yield classed._replace(amount=split.amount, counterpart=counterpart, event_id=split.event_id)


def load_bank_detail(session: Session, today: date) -> BankOverview:
    """Load the data of the bank page: each account with its statements, lines and issues."""
    rows, context = _load_proposals(session, today)
    findings = tuple(iter_statement_issues(session))
    own_currency = load_currency(session).code
    counted = select(BankLine.account_id, func.count()).where(build_unmatched_filter()).group_by(BankLine.account_id)
    counts = dict(session.execute(counted).all())
    details = []
    ignored = BankLine.id.in_(select(BankMatch.line_id).where(BankMatch.transaction_id.is_(None)).correlate(None))
    reconciliations = load_reconciliations(session)
    # The balances are checked once all lines are matched.
    year_ends = load_wrong_year_ends(session, reconciliations.keys() - counts.keys())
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
        last = max(account_statements, key=lambda statement: (statement.last_on, statement.id), default=None)
        details.append(
            BankAccountDetail(
                account=account,
                currency=account.currency or own_currency,
                statement=last,
                statements=account_statements,
                waiting_count=counts.get(account.id, 0),
                reconciliation=reconciliations.get(account.id),
                wrong_year_end=year_ends.get(account.id),
                unmatched=tuple(row for row in rows if row.account_id == account.id),
                matched=load_matched_lines(session, in_account, ignored | BankLine.id.in_(recent.correlate(None))),
                findings=tuple(finding for finding in findings if finding.account.id == account.id),
                online_totals=load_online_totals(session, account.id) if account.is_online else None,
            )
        )
    return BankOverview(
        accounts=tuple(details),
        importable=load_bank_accounts(session, with_unused=True),
        choices=_load_choices(session, context),
        is_demonstration=load_association(session).is_demonstration,
    )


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
        if share.party_id and share.receivable_id and share.amount > 0 and not share.label
    }
