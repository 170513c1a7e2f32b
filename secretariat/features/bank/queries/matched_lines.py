"""Load the matched bank lines with their shares."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.bank.queries.conditions import build_unmatched_filter
from secretariat.features.bank.queries.counterparts import load_counterparts
from secretariat.features.bank.queries.reconciliation_lines import load_line_rows
from secretariat.features.bank.rows import (
    ReconciliationLineRow,
)
from secretariat.features.bank.rules.matching_types import BankMovement, Counterpart
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Receivable, Split, Transaction
from secretariat.features.ledger.rules.kinds import ZERO, PaymentReversal, TransactionKind
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.features.members.models import Party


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
    for row in load_line_rows(session, ~build_unmatched_filter(), *conditions, limit=None):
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
        cheque_number=original.cheque_number,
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
            counterpart = None
            if split.category_id is not None:
                counterpart = categories.get(split.category_id)
            elif split.account_id is not None:
                counterpart = accounts.get(split.account_id)
            part = ResultPart(split.event_id, split.activity_id)
            yield classed._replace(amount=split.amount, counterpart=counterpart, part=part)
