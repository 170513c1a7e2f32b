"""Build the rows of the transactions that match a filter."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

import msgspec
from sqlalchemy import ColumnElement, Row, Select, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import Currency
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import Query, alias
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import Account, FinanceCategory, Receivable, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_booked, is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.queries.refunds import load_refund_origins
from secretariat.features.ledger.rows.book import (
    SplitRow,
    TransactionFilter,
    TransactionRow,
)
from secretariat.features.ledger.rules.entries import FIGURE_TARGETS
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    STATEMENT_ACCOUNT_KINDS,
    ZERO,
    AccountKind,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    PaymentReversal,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.ledger.rules.refund_origins import RefundOrigin
from secretariat.features.members.models import Party

_RECEIVABLE_LABELS = {ReceivableKind.CREDIT: N_("Credit"), ReceivableKind.VAT: N_("VAT")}


class _SplitSummary(Struct):
    """Hold what the splits of one transaction give to its row.

    ``ticked_account_id`` is set if the row shows the tick of the other side of a transfer, which is ``is_cleared``.
    """

    splits: list[SplitRow] = msgspec.field(default_factory=list)
    share: Decimal = ZERO
    ticked_account_id: int | None = None
    is_cleared: bool = False

    def show_refund_under(self, debt_split: SplitRow) -> None:
        """Replace some of a refund's split on the credit with a split on the debt from which that money came."""
        splits = []
        for split in self.splits:
            amount = split.amount
            if split.receivable_kind is ReceivableKind.CREDIT:
                amount -= debt_split.amount
            if amount:
                splits.append(replace(split, amount=amount))
        self.splits = [*splits, debt_split]


def load_booked_rows(session: Session, chosen: TransactionFilter) -> tuple[TransactionRow, ...]:
    """Load the rows of the transactions that match a filter, latest first, with the share that their splits give."""
    all_accounts = session.scalars(select(Account)).all()
    accounts = {account.id: account.display_name for account in all_accounts}
    kinds = (*STATEMENT_ACCOUNT_KINDS, AccountKind.ONLINE) if chosen.account_id else STATEMENT_ACCOUNT_KINDS
    with_statement = {account.id for account in all_accounts if account.kind in kinds}

    categories = {category.id: category for category in session.scalars(select(FinanceCategory))}
    split_conditions = _build_split_conditions(chosen, list_category_ids(chosen, categories.values()))
    origins = _load_origins(session, chosen, split_conditions)
    chosen_refund_ids = {origin.refund_id for origin, debt_split in origins if debt_split.is_chosen}
    conditions = _build_conditions(chosen, split_conditions, chosen_refund_ids)

    summaries: defaultdict[int, _SplitSummary] = defaultdict(_SplitSummary)
    for split in session.execute(_select_split_rows(split_conditions).where(*conditions)):
        summary = summaries[split.transaction_id]
        summary.splits.append(_build_split_row(split, accounts, categories))
        _count_split(summary, split, chosen.account_id, with_statement)

    merged_ids = set()
    for origin, debt_split in origins:
        if (refund := summaries.get(origin.refund_id)) is None:
            continue
        refund.show_refund_under(replace(_build_split_row(debt_split, accounts, categories), amount=-origin.amount))
        if split_conditions and debt_split.is_chosen:
            _count_refund(summaries, origin, is_on_account=chosen.account_id is not None)
            merged_ids |= {origin.refund_id, origin.freed_by.transaction_id}

    currency = load_currency(session)
    return tuple(
        _build_transaction_row(row, summaries[row.id], accounts, with_statement, currency)
        for row in session.execute(_select_transactions().where(*conditions))
        if chosen.ids is not None or row.id not in merged_ids or summaries[row.id].share
    )


def _load_origins(
    session: Session, chosen: TransactionFilter, split_conditions: list[ColumnElement[bool]]
) -> list[tuple[RefundOrigin, Row[Any]]]:
    """Load the origins of the refunds in a filter's period, each with the row of the split that freed the money."""
    first_on = chosen.first_on or date.min
    last_on = chosen.last_on or LATEST
    origins = [origin for origin in load_refund_origins(session) if first_on <= origin.refunded_on <= last_on]
    if not origins:
        return []

    query = _select_split_rows(split_conditions).where(Split.id.in_({origin.freed_by.id for origin in origins}))
    rows = {row.id: row for row in session.execute(query)}
    return [(origin, rows[origin.freed_by.id]) for origin in origins]


def _count_refund(summaries: Mapping[int, _SplitSummary], origin: RefundOrigin, *, is_on_account: bool) -> None:
    """Give a refund the share of the reallocation that prepared it, unless another period counts that one."""
    reallocation = summaries.get(origin.freed_by.transaction_id)
    if reallocation is not None:
        reallocation.share += origin.amount
    if reallocation is not None or is_on_account:  # a reallocation is on no account
        summaries[origin.refund_id].share -= origin.amount


def _count_split(
    summary: _SplitSummary, split: Row[Any], account_id: int | None, with_statement: Collection[int]
) -> None:
    """Add a split to the share of its transaction, and note which side of a transfer gives the tick.

    Args:
        account_id: The account of the filter, if it has one.
        with_statement: The ids of the accounts that have statements.
    """
    if account_id is None:
        if split.account_id in with_statement and split.own_account_id not in with_statement:
            summary.ticked_account_id = split.account_id
            summary.is_cleared = split.is_cleared
        elif split.is_chosen and split.account_id is None:
            summary.share += split.amount
    elif split.account_id == account_id:  # the other side of a transfer moves by the opposite amount
        summary.share -= split.amount
        summary.ticked_account_id = split.account_id
        summary.is_cleared = split.is_cleared
    elif split.is_chosen and split.own_account_id == account_id:
        summary.share += split.amount


def _build_transaction_row(
    row: Row[Any],
    summary: _SplitSummary,
    accounts: Mapping[int, str],
    with_statement: Collection[int],
    currency: Currency,
) -> TransactionRow:
    name = row.party_name or row.payer
    description = row.description or _describe(row, name, summary.splits)

    if row.slip_number:  # the statement shows the slip, not its cheques
        is_cleared = row.is_slip_cleared
        is_on_statement = False
    elif summary.ticked_account_id is not None:
        is_cleared = summary.is_cleared
        is_on_statement = summary.ticked_account_id in with_statement
    else:
        is_cleared = row.is_cleared
        is_on_statement = row.account_id in with_statement

    return TransactionRow(
        id=row.id,
        version=row.version,
        kind=row.kind,
        number=row.number or "",
        booked_on=row.booked_on,
        description=description,
        party_id=row.party_id,
        name=name,
        payer_name=row.payer_name,
        guardian_id=row.guardian_id,
        grant_id=row.grant_id,
        account_id=row.account_id,
        account=accounts.get(row.account_id, ""),
        amount=row.amount,
        share=summary.share,
        splits=tuple(summary.splits),
        method=row.method,
        cheque_number=row.cheque_number,
        bank=row.bank,
        note=row.note,
        payment_id=row.payment_id,
        is_cancelled=row.cancelled_on is not None,
        is_cleared=is_cleared,
        is_on_statement=is_on_statement,
        is_bounced=row.payment_id is None and row.ending is PaymentReversal.BOUNCED,
        slip_number=row.slip_number or "",
        receipt_name=row.receipt_name,
        search_key=search_key(
            description,
            name,
            row.payer_name,
            row.number or "",
            row.cheque_number,
            format_short_date(row.booked_on),
            format_money(abs(row.amount), currency),
            *(split.destination for split in summary.splits),
        ),
    )


def list_category_ids(chosen: TransactionFilter, categories: Collection[FinanceCategory]) -> list[int] | None:
    """List the ids of the categories that a filter selects, or return None if it does not filter by category."""
    if chosen.category_id is None and chosen.category_kind is None:
        return None
    return [
        category.id
        for category in categories
        if chosen.category_id in (None, category.id) and chosen.category_kind in (None, category.kind)
    ]


def _category_id() -> ColumnElement[int]:
    return func.coalesce(Split.category_id, Receivable.finance_category_id)


def _event_id() -> ColumnElement[int]:
    return func.coalesce(Split.event_id, Receivable.event_id)


def _build_split_conditions(chosen: TransactionFilter, category_ids: list[int] | None) -> list[ColumnElement[bool]]:
    conditions: list[ColumnElement[bool]] = []
    if chosen.event_id is not None:
        conditions.append(_event_id() == chosen.event_id)
    if chosen.grant_id is not None:
        conditions.append(Receivable.grant_id == chosen.grant_id)
    if chosen.receivable_id is not None:
        conditions.append(Split.receivable_id == chosen.receivable_id)
    if category_ids is not None:
        conditions.append(_category_id().in_(category_ids))
    return conditions


def _build_conditions(
    chosen: TransactionFilter, split_conditions: list[ColumnElement[bool]], refund_ids: Collection[int]
) -> list[ColumnElement[bool]]:
    """Build the SQL conditions of a filter. ``refund_ids`` match the ``split_conditions`` by what they give back."""
    conditions = [is_booked(chosen.last_on or LATEST), Transaction.booked_on >= (chosen.first_on or date.min)]
    if chosen.ids is not None:
        return [*conditions, Transaction.id.in_(chosen.ids)]

    of_splits = select(Split.transaction_id).correlate(None)
    if split_conditions:
        settling = of_splits.outerjoin(Receivable, Receivable.id == Split.receivable_id)
        conditions.append(Transaction.id.in_(settling.where(*split_conditions)) | Transaction.id.in_(refund_ids))
    elif chosen.figure not in FIGURE_TARGETS:
        conditions.append(Transaction.kind != TransactionKind.REALLOCATION)

    if chosen.account_id is not None:
        transfers = of_splits.where(Split.account_id == chosen.account_id)
        conditions.append((Transaction.account_id == chosen.account_id) | Transaction.id.in_(transfers))
    if chosen.party_id is not None:
        of_party = alias(Transaction, "of_party")
        conditions.append(is_of_payments(select(of_party.id).where(of_party.party_id == chosen.party_id)))
    return conditions


def _select_split_rows(split_conditions: list[ColumnElement[bool]]) -> Select[Any]:
    is_chosen: ColumnElement[bool] = Split.id.is_not(None)
    for condition in split_conditions:
        is_chosen &= condition

    return (
        select_splits(
            Split.id,
            Split.transaction_id,
            Split.amount,
            Split.receivable_id,
            Split.account_id,
            Split.is_cleared,
            Transaction.account_id.label("own_account_id"),
            _category_id().label("category_id"),
            _event_id().label("event_id"),
            func.coalesce(Split.activity_id, Receivable.activity_id).label("activity_id"),
            Receivable.kind,
            Receivable.reference,
            Receivable.grant_id,
            is_chosen.label("is_chosen"),
        )
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .order_by(Split.id)
    )


def _select_transactions() -> Query:
    original = alias(Transaction, "original")
    slip = alias(Transaction, "slip")
    columns: tuple[Any, ...] = (
        Transaction.id,
        Transaction.version,
        Transaction.kind,
        Transaction.number,
        Transaction.booked_on,
        Transaction.description,
        Transaction.account_id,
        Transaction.amount,
        Transaction.method,
        Transaction.note,
        Transaction.payment_id,
        Transaction.cancelled_on,
        Transaction.is_cleared,
        Transaction.receipt_name,
        Transaction.grant_id,
        original.party_id,
        original.payer,
        original.payer_name,
        original.guardian_id,
        original.cheque_number,
        original.bank,
        original.ending,
        Party.name.label("party_name"),
        slip.number.label("slip_number"),
        slip.is_cleared.label("is_slip_cleared"),
    )

    return (
        select(*columns)
        .join(original, original.id == original_payment_id())
        .outerjoin(Party, Party.id == original.party_id)
        .outerjoin(slip, slip.id == Transaction.slip_id)
        .order_by(Transaction.booked_on.desc(), Transaction.id.desc())
    )


def _build_split_row(row: Row[Any], accounts: Mapping[int, str], categories: Mapping[int, FinanceCategory]) -> SplitRow:
    if row.account_id is not None:
        destination = accounts[row.account_id]
    elif row.category_id is not None:
        destination = categories[row.category_id].display_name
    else:
        destination = _(_RECEIVABLE_LABELS.get(row.kind, ""))

    return SplitRow(
        amount=row.amount,
        receivable_id=row.receivable_id,
        receivable_kind=row.kind,
        reference=row.reference or "",
        category_id=row.category_id,
        account_id=row.account_id,
        event_id=row.event_id,
        activity_id=row.activity_id,
        grant_id=row.grant_id,
        destination=destination,
        is_refundable=row.category_id is not None and _is_refundable(row, categories[row.category_id]),
    )


def _is_refundable(split: Row[Any], category: FinanceCategory) -> bool:
    is_expense = category.kind is CategoryKind.EXPENSE
    if is_expense != (split.amount < 0):  # it is a refund itself
        return False
    if split.kind is ReceivableKind.OTHER:
        return is_expense or category.key is CategoryKey.GIFTS
    return split.kind is None


def _describe(row: Row[Any], name: str, splits: Collection[SplitRow]) -> str:
    """Describe a transaction for which nobody typed a label."""
    if row.kind is TransactionKind.DEPOSIT:
        return _("Cheque deposit {number}", number=row.number)
    if row.kind is TransactionKind.REALLOCATION:
        if all(split.receivable_kind is ReceivableKind.CREDIT for split in splits if split.amount > 0):
            return _("Overpayment of {name} kept as credit", name=name)
        return _("Payment of {name} reallocated", name=name)
    if row.kind is TransactionKind.REVERSAL and row.ending is PaymentReversal.BOUNCED:
        is_cheque = row.method is PaymentMethod.CHEQUE
        return _("Bounced cheque of {name}", name=name) if is_cheque else _("Rejected payment of {name}", name=name)
    if row.kind is TransactionKind.REVERSAL and row.ending is None:
        return _("Correction of the payment of {name}", name=name)
    if row.kind in (TransactionKind.REVERSAL, TransactionKind.REFUND):
        if all(split.receivable_kind is ReceivableKind.DUE for split in splits):
            return _("Refund of dues to {name}", name=name)
        return _("Refund to {name}", name=name)
    return name
