"""Query unmatched bank lines with their proposals, and matched lines with their shares."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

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
    rows, _context = _load_proposals(session, today)
    return rows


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

    records = []
    for owed in context.receivables:
        records.append((build_receivable_share(owed, owed.left, names.get(owed.party_id, "")), owed.called_on))
    for slip in context.deposit_slips:
        records.append((build_slip_share(slip), slip.deposited_on))
    for typed in context.typed:
        if typed.is_movable or typed.account_id in account_ids:
            records.append((build_typed_share(typed), typed.booked_on))
    for payment in context.payments:
        if payment.is_awaited and not payment.is_cash:
            records.append((build_payment_share(payment), payment.paid_on))

    events = session.execute(select(Event.id, Event.title).order_by(Event.starts_at.desc()).limit(_MAX_EVENTS))
    return MatchChoices(
        counterparts=tuple(load_offered_counterparts(session)),
        records=tuple(records),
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


class _MatchRecord(NamedTuple):
    """Hold a match with its transaction, which an ignored line lacks; ``original`` is its payment, or itself."""

    match: BankMatch
    transaction: Transaction | None
    original: Transaction
    party_name: str | None


def load_matched_lines(session: Session, *conditions: ColumnElement[bool]) -> tuple[ReconciliationLineRow, ...]:
    """Load the matched, categorised or ignored bank lines that meet the conditions, oldest first."""
    records_by_line = _load_match_records(session, conditions)
    splits = _load_matched_splits(session, conditions)
    categories, accounts = load_counterparts(session)
    open_on = load_first_unlocked_date(session)

    rows = []
    for row in _load_match_rows(session, ~build_unmatched_filter(), *conditions, limit=None):
        records = records_by_line[row.id]
        shares: list[BankLineShare] = []
        recorded_days = []
        for match, transaction, original, name in records:
            if transaction is None:
                continue
            shares += _iter_shares(row.line, transaction, original, name, splits[transaction.id], categories, accounts)
            if match.is_recorded and transaction.booked_on:
                recorded_days.append(transaction.booked_on)

        counts_later = row.counts_on and recorded_days and recorded_days[0] > row.line.booked_on
        last_match = records[-1].match
        rows.append(
            replace(
                row,
                shares=tuple(shares) or (BankLineShare(MatchKind.IGNORED, row.line.amount),),
                matched_by=last_match.matched_by,
                matched_on=last_match.matched_on,
                is_remembered=last_match.is_remembered,
                counts_on=recorded_days[0] if counts_later else None,
                is_locked=any(day < open_on for day in recorded_days),
            )
        )
    return tuple(rows)


def _load_match_records(
    session: Session, conditions: Sequence[ColumnElement[bool]]
) -> defaultdict[int, list[_MatchRecord]]:
    """Load the matches of the lines that meet the conditions, by line id, oldest first."""
    payment = alias(Transaction, "original")
    query = (
        select(BankMatch, Transaction, payment, Party.name)
        .join(BankLine)
        .outerjoin(Transaction)
        .outerjoin(payment, payment.id == func.coalesce(Transaction.payment_id, Transaction.id))
        .outerjoin(Party, Party.id == payment.party_id)
    )

    records: defaultdict[int, list[_MatchRecord]] = defaultdict(list)
    for record in map(_MatchRecord._make, session.execute(query.where(*conditions).order_by(BankMatch.id))):
        records[record.match.line_id].append(record)
    return records


def _load_matched_splits(
    session: Session, conditions: Sequence[ColumnElement[bool]]
) -> defaultdict[int, list[tuple[Split, Receivable | None]]]:
    """Load the splits of the transactions that these lines confirm, by transaction id."""
    matched_ids = select(BankMatch.transaction_id).join(BankLine).where(*conditions)
    query = select(Split, Receivable).outerjoin(Receivable, Receivable.id == Split.receivable_id)

    splits: defaultdict[int, list[tuple[Split, Receivable | None]]] = defaultdict(list)
    for split, receivable in session.execute(query.where(Split.transaction_id.in_(matched_ids)).order_by(Split.id)):
        splits[split.transaction_id].append((split, receivable))
    return splits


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
        # The line is the other side of a transfer.
        account = None if transaction.account_id is None else accounts.get(transaction.account_id)
        for split, _receivable in splits:
            if split.account_id == line.account_id:
                yield classed._replace(amount=-split.amount, counterpart=account)
        return
    if transaction.kind in kinds:
        yield whole
        return

    # All the receivables make one share, named after the first.
    receivables = [receivable for _split, receivable in splits if receivable is not None]
    if receivables:
        settled = sum((split.amount for split, receivable in splits if receivable is not None), ZERO)
        yield whole._replace(amount=settled, label=receivables[0].description)

    for split, receivable in splits:
        if receivable is None:
            counterpart = categories.get(split.category_id or 0) or accounts.get(split.account_id or 0)
            yield classed._replace(amount=split.amount, counterpart=counterpart, event_id=split.event_id)


def load_bank_detail(session: Session, today: date) -> BankOverview:
    """Load the data of the bank page: each account with its statements, lines and issues."""
    rows, context = _load_proposals(session, today)
    findings = tuple(iter_statement_issues(session))
    own_currency = load_currency(session).code
    counted = select(BankLine.account_id, func.count()).where(build_unmatched_filter()).group_by(BankLine.account_id)
    counts = dict(session.execute(counted).all())

    reconciliations = load_reconciliations(session)
    # The balances are checked once all lines are matched.
    year_ends = load_wrong_year_ends(session, reconciliations.keys() - counts.keys())

    ignored = BankLine.id.in_(select(BankMatch.line_id).where(BankMatch.transaction_id.is_(None)).correlate(None))
    details = []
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
