"""Load the one list of transactions. An event's result, a grant's statement and the donors are filters on it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Select, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.money import Currency
from secretariat.core.text_normalization import search_key
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.statement_cache import Query, alias
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import Account, FinanceCategory, Receivable, Split, Transaction
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.queries.allocations import (
    is_booked,
    is_of_payments,
    original_payment_id,
    select_splits,
)
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.rows.book import (
    BookRowKind,
    ReceivableFilter,
    ReceivableRow,
    SplitRow,
    TransactionFilter,
    TransactionRow,
)
from secretariat.features.ledger.rules.entries import FIGURE_TARGETS, BookEntry, EntryCause, Posting, TargetKind
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    STATEMENT_ACCOUNT_KINDS,
    ZERO,
    AccountKind,
    BookFigure,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    PaymentReversal,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.ledger.rules.periods import DAY
from secretariat.features.members.models import Party

_RECEIVABLE_LABELS = {ReceivableKind.CREDIT: N_("Credit"), ReceivableKind.VAT: N_("VAT")}
_CAUSE_LABELS = {
    EntryCause.CALLED: N_("amount owed"),
    EntryCause.CHANGED: N_("amount changed"),
    EntryCause.CANCELLED: N_("no longer owed"),
    EntryCause.INVOICED: N_("VAT of the invoice"),
    EntryCause.CREDITED: N_("VAT of the credit note"),
    EntryCause.BEGUN: N_("start of the period"),
    EntryCause.AHEAD: N_("paid in advance"),
}


@dataclass(slots=True)
class _SplitSummary:
    """Hold what the splits of one transaction give to its row.

    ``ticked_account_id`` is set if the row shows the tick of the other side of a transfer, which is ``is_cleared``.
    """

    splits: list[SplitRow] = field(default_factory=list)
    share: Decimal = ZERO
    ticked_account_id: int | None = None
    is_cleared: bool = False


def load_transaction_rows(session: Session, chosen: TransactionFilter) -> tuple[TransactionRow, ...]:
    """Load the transactions that count and match a filter, latest first.

    A reallocation moves no money, so it is listed only under what it concerns. A memo is listed only for its event,
    its grant or its receivable. The shares of a figure of the financial report add up to it, with expenses negative.
    """
    if not chosen.is_report_figure:
        return _load_rows(session, chosen)
    if chosen.figure is BookFigure.BALANCE:
        return (*_load_rows(session, chosen), _load_opening_row(session, chosen))
    return tuple(sorted(_load_entry_rows(session, chosen), key=_get_sort_key, reverse=True))


def _get_sort_key(row: TransactionRow) -> tuple[date, int]:
    return row.booked_on, row.id if row.is_transaction else row.position


def _load_entry_rows(session: Session, chosen: TransactionFilter) -> list[TransactionRow]:
    """Load a row for each entry in a figure of the report: its transaction, or else the change of a receivable."""
    categories = {category.id: category for category in session.scalars(select(FinanceCategory))}
    category_ids = _list_category_ids(chosen, categories.values())
    kinds = FIGURE_TARGETS[chosen.figure or BookFigure.RESULT]
    currency = load_currency(session)
    names = dict(session.execute(select(Party.id, Party.name)).all())

    first_on = chosen.first_on or date.min
    last_on = chosen.last_on or LATEST
    entries = load_entries(session, chosen.basis, last_on, first_on=first_on, category_ids=category_ids)
    debts = _load_debts(session, entries)

    rows = []
    transaction_shares = {}
    for position, entry in enumerate(entries, start=1):
        postings = _filter_postings(entry, kinds, category_ids)
        share = ZERO - sum(posting.amount for posting in postings)
        if not share:
            continue
        if entry.transaction_id is not None:
            transaction_shares[entry.transaction_id] = share
            continue

        name = entry.name if entry.party_id is None else names.get(entry.party_id, entry.name)
        debt = None if entry.receivable_id is None else debts.get(entry.receivable_id)
        label = _describe_entry(entry, name, debt, currency)
        row = _build_derived_row(BookRowKind.AMOUNT_OWED, position, entry.on, label, share, currency, entry.voucher)
        split = _build_entry_split(entry, postings[0], share, categories)
        rows.append(replace(row, name=name, party_id=entry.party_id, splits=(split,)))

    return [*rows, *_load_rows_with_shares(session, chosen, transaction_shares)]


def _load_debts(session: Session, entries: Collection[BookEntry]) -> dict[int, ReceivableRow]:
    """Load, by id, at least the receivables from which the entries come."""
    owed_ids = tuple({entry.receivable_id for entry in entries if entry.receivable_id is not None})
    if not owed_ids:
        return {}

    of_entries = ReceivableFilter(is_open=False, ids=owed_ids if len(owed_ids) <= MAX_IDS_IN_QUERY else None)
    return {row.id: row for row in load_receivable_rows(session, of_entries)}


def _filter_postings(entry: BookEntry, kinds: Collection[TargetKind], category_ids: list[int] | None) -> list[Posting]:
    return [
        posting
        for posting in entry.postings
        if posting.target.kind in kinds and (category_ids is None or posting.target.id in category_ids)
    ]


def _load_rows_with_shares(
    session: Session, chosen: TransactionFilter, shares: Mapping[int, Decimal]
) -> list[TransactionRow]:
    """Load the transactions whose ids are the keys of ``shares``, each with that share."""
    if len(shares) <= MAX_IDS_IN_QUERY:
        chosen = replace(chosen, ids=tuple(shares))
    return [replace(row, share=shares[row.id]) for row in _load_rows(session, chosen) if row.id in shares]


def _describe_entry(entry: BookEntry, name: str, debt: ReceivableRow | None, currency: Currency) -> str:
    if debt is not None and entry.cause in (EntryCause.CALLED, EntryCause.BEGUN):
        state = _describe_settlement(debt, currency)
    else:
        state = _(_CAUSE_LABELS[entry.cause])
    return join_details(name, debt.label if debt else entry.description, state)


def _describe_settlement(debt: ReceivableRow, currency: Currency) -> str:
    """Say how much of a debt is paid by now."""
    if debt.is_cancelled or not debt.amount:
        return _("no longer owed")
    if debt.balance * debt.amount <= 0:
        return pgettext("amount owed", "paid")
    if debt.paid:
        return _("{amount} left", amount=format_money(abs(debt.balance), currency))
    return pgettext("amount owed", "unpaid")


def _load_opening_row(session: Session, chosen: TransactionFilter) -> TransactionRow:
    assert chosen.first_on and chosen.account_id  # noqa: PT018
    balance = load_account_balances(session, chosen.first_on - DAY, chosen.last_on or LATEST)[chosen.account_id]
    label = _("Balance at the start")
    return _build_derived_row(BookRowKind.OPENING_BALANCE, 1, chosen.first_on, label, balance, load_currency(session))


def _build_derived_row(
    row_kind: BookRowKind, position: int, on: date, label: str, share: Decimal, currency: Currency, number: str = ""
) -> TransactionRow:
    """Build a row that is no transaction. Like a reallocation, it has no account and moves no money."""
    return TransactionRow(
        row_kind=row_kind,
        position=position,
        id=-position,  # lists need a key, which must differ from the id of every transaction
        version=0,
        kind=TransactionKind.REALLOCATION,
        number=number,
        booked_on=on,
        description=label,
        party_id=None,
        name="",
        account_id=None,
        account="",
        amount=share,
        share=share,
        splits=(),
        method=PaymentMethod.UNKNOWN,
        cheque_number="",
        bank="",
        note="",
        payment_id=None,
        is_cancelled=False,
        is_cleared=False,
        receipt_name="",
        search_key=search_key(label, number, format_short_date(on), format_money(abs(share), currency)),
    )


def _build_entry_split(
    entry: BookEntry, posting: Posting, share: Decimal, categories: Mapping[int, FinanceCategory]
) -> SplitRow:
    """Build the split that links the row of an entry to its receivable and to the category of a posting."""
    category_id = posting.target.id if posting.target.kind is TargetKind.CATEGORY else None
    return SplitRow(
        amount=share,
        receivable_id=entry.receivable_id,
        receivable_kind=None,
        reference=entry.voucher,
        category_id=category_id,
        account_id=None,
        event_id=None,
        grant_id=None,
        destination=categories[category_id].display_name if category_id else "",
    )


def _load_rows(session: Session, chosen: TransactionFilter) -> tuple[TransactionRow, ...]:
    all_accounts = session.scalars(select(Account)).all()
    accounts = {account.id: account.display_name for account in all_accounts}
    kinds = (*STATEMENT_ACCOUNT_KINDS, AccountKind.ONLINE) if chosen.account_id else STATEMENT_ACCOUNT_KINDS
    with_statement = {account.id for account in all_accounts if account.kind in kinds}

    categories = {category.id: category for category in session.scalars(select(FinanceCategory))}
    split_conditions = _build_split_conditions(chosen, _list_category_ids(chosen, categories.values()))
    conditions = _build_conditions(chosen, split_conditions)

    summaries: defaultdict[int, _SplitSummary] = defaultdict(_SplitSummary)
    for split in session.execute(_select_split_rows(split_conditions).where(*conditions)):
        summary = summaries[split.transaction_id]
        summary.splits.append(_build_split_row(split, accounts, categories))
        _count_split(summary, split, chosen.account_id, with_statement)

    currency = load_currency(session)
    return tuple(
        _build_transaction_row(row, summaries[row.id], accounts, with_statement, currency)
        for row in session.execute(_select_transactions().where(*conditions))
    )


def _count_split(summary: _SplitSummary, split: Any, account_id: int | None, with_statement: Collection[int]) -> None:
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
    row: Any, summary: _SplitSummary, accounts: Mapping[int, str], with_statement: Collection[int], currency: Currency
) -> TransactionRow:
    name = row.party_name or row.payer
    description = row.description or _describe(row, name)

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


def count_unbalanced_transactions(session: Session) -> int:
    """Count the booked transactions whose splits do not add up to their amount."""
    total = select(func.coalesce(func.sum(Split.amount), 0)).where(Split.transaction_id == Transaction.id)
    query = select(func.count(Transaction.id)).where(is_booked(), Transaction.amount != total.scalar_subquery())
    return session.scalar(query) or 0


def _list_category_ids(chosen: TransactionFilter, categories: Collection[FinanceCategory]) -> list[int] | None:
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
    chosen: TransactionFilter, split_conditions: list[ColumnElement[bool]]
) -> list[ColumnElement[bool]]:
    conditions = [is_booked(chosen.last_on or LATEST), Transaction.booked_on >= (chosen.first_on or date.min)]
    if chosen.ids is not None:
        return [*conditions, Transaction.id.in_(chosen.ids)]

    of_splits = select(Split.transaction_id).correlate(None)
    if split_conditions:
        settling = of_splits.outerjoin(Receivable, Receivable.id == Split.receivable_id)
        conditions.append(Transaction.id.in_(settling.where(*split_conditions)))
    elif chosen.figure not in FIGURE_TARGETS:
        conditions.append(Transaction.kind != TransactionKind.REALLOCATION)
    if not (chosen.event_id or chosen.grant_id or chosen.receivable_id):
        conditions.append(Transaction.kind != TransactionKind.MEMO)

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
            Split.transaction_id,
            Split.amount,
            Split.receivable_id,
            Split.account_id,
            Split.is_cleared,
            Transaction.account_id.label("own_account_id"),
            _category_id().label("category_id"),
            _event_id().label("event_id"),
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


def _build_split_row(row: Any, accounts: Mapping[int, str], categories: Mapping[int, FinanceCategory]) -> SplitRow:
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
        grant_id=row.grant_id,
        destination=destination,
        is_refundable=row.category_id is not None and _is_refundable(row, categories[row.category_id]),
    )


def _is_refundable(split: Any, category: FinanceCategory) -> bool:
    is_expense = category.kind is CategoryKind.EXPENSE
    if is_expense != (split.amount < 0):  # it is a refund itself
        return False
    if split.kind is ReceivableKind.OTHER:
        return is_expense or category.key is CategoryKey.GIFTS
    return split.kind is None


def _describe(row: Any, name: str) -> str:
    """Describe a transaction for which nobody typed a label."""
    if row.kind is TransactionKind.DEPOSIT:
        return _("Cheque deposit {number}", number=row.number)
    if row.kind is TransactionKind.REALLOCATION:
        return _("Payment of {name} reallocated", name=name)
    if row.kind is TransactionKind.REVERSAL and row.ending is PaymentReversal.BOUNCED:
        is_cheque = row.method is PaymentMethod.CHEQUE
        return _("Bounced cheque of {name}", name=name) if is_cheque else _("Rejected payment of {name}", name=name)
    if row.kind is TransactionKind.REVERSAL and row.ending is None:
        return _("Correction of the payment of {name}", name=name)
    if row.kind in (TransactionKind.REVERSAL, TransactionKind.REFUND):
        return _("Refund to {name}", name=name)
    return name
