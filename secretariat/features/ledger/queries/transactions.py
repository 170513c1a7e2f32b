"""Load the one list of transactions. An event's result, a grant's statement and the donors are filters on it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.money import Currency, round_half_up
from secretariat.core.text_normalization import search_key
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import FinanceCategory
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.queries.booked_rows import list_category_ids, load_booked_rows
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.refunds import load_refund_origins
from secretariat.features.ledger.queries.result_parts import load_charged_entries, load_spread_entries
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
    ZERO,
    BookFigure,
    PaymentMethod,
    TransactionKind,
)
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod
from secretariat.features.ledger.rules.refund_origins import RefundOrigin
from secretariat.features.ledger.rules.result_parts import find_part
from secretariat.features.members.models import Party
from secretariat.features.members.queries.dues_options import load_class_names

_CAUSE_LABELS = {
    EntryCause.CALLED: N_("amount owed"),
    EntryCause.CHANGED: N_("amount changed"),
    EntryCause.CANCELLED: N_("no longer owed"),
    EntryCause.INVOICED: N_("VAT of the invoice"),
    EntryCause.CREDITED: N_("VAT of the credit note"),
    EntryCause.BEGUN: N_("start of the period"),
    EntryCause.AHEAD: N_("paid in advance"),
}


def load_transaction_rows(session: Session, chosen: TransactionFilter) -> tuple[TransactionRow, ...]:
    """Load the transactions that count and match a filter, latest first.

    A reallocation moves no money, so it is listed only under what it concerns, and not beside the refund that it
    prepared. The shares of a figure of the financial report add up to it, with expenses negative.
    """
    if not chosen.is_report_figure:
        return load_booked_rows(session, chosen)
    if chosen.figure is BookFigure.BALANCE:
        return (*load_booked_rows(session, chosen), _load_opening_row(session, chosen))
    return tuple(sorted(_load_entry_rows(session, chosen), key=_get_sort_key, reverse=True))


def _get_sort_key(row: TransactionRow) -> tuple[date, int]:
    return row.booked_on, row.id if row.is_transaction else row.position


def _load_entry_rows(session: Session, chosen: TransactionFilter) -> list[TransactionRow]:
    """Load a row for each entry in a figure of the report: its transaction, or else the change of a receivable."""
    categories = {category.id: category for category in session.scalars(select(FinanceCategory))}
    category_ids = list_category_ids(chosen, categories.values())
    kinds = FIGURE_TARGETS[chosen.figure or BookFigure.RESULT]
    currency = load_currency(session)
    names = dict(session.execute(select(Party.id, Party.name)).all())

    first_on = chosen.first_on or date.min
    last_on = chosen.last_on or LATEST
    entries = _load_chosen_entries(session, chosen, AccountingPeriod(first_on, last_on), category_ids)
    debts = _load_debts(session, entries)

    rows = []
    transaction_shares = {}
    postings_by_transaction = {}
    for position, entry in enumerate(entries, start=1):
        postings = _filter_postings(entry, kinds, category_ids)
        share = ZERO - sum(posting.amount for posting in postings)
        if not share:
            continue
        if entry.transaction_id is not None:
            transaction_shares[entry.transaction_id] = share
            postings_by_transaction[entry.transaction_id] = postings
            continue

        name = entry.name if entry.party_id is None else names.get(entry.party_id, entry.name)
        debt = None if entry.receivable_id is None else debts.get(entry.receivable_id)
        label = _describe_entry(entry, name, debt, currency)
        row = _build_derived_row(BookRowKind.AMOUNT_OWED, position, entry.on, label, share, currency, entry.voucher)
        split = _build_entry_split(entry, postings[0], share, categories)
        rows.append(replace(row, name=name, party_id=entry.party_id, splits=(split,)))

    for origin in load_refund_origins(session):
        reallocation_id = origin.freed_by.transaction_id
        if reallocation_id in postings_by_transaction and first_on <= origin.refunded_on <= last_on:
            # The figure keeps its total, and shows the refund instead of the reallocation that prepared it.
            part = _compute_refunded_share(origin, postings_by_transaction[reallocation_id], currency)
            transaction_shares[reallocation_id] -= part
            transaction_shares[origin.refund_id] = transaction_shares.get(origin.refund_id, ZERO) + part

    shares = {id_: share for id_, share in transaction_shares.items() if share}
    return [*rows, *_load_rows_with_shares(session, chosen, shares)]


def _load_chosen_entries(
    session: Session, chosen: TransactionFilter, period: AccountingPeriod, category_ids: list[int] | None
) -> list[BookEntry]:
    """Load a period's entries, with only the postings of the filter's grant or part of the result if it has one."""
    entries = load_entries(
        session,
        chosen.basis,
        period.last_on,
        first_on=period.first_on,
        category_ids=category_ids,
        with_history=chosen.part is not None,
    )
    if chosen.charged_grant_id is not None:
        return load_charged_entries(session, entries, chosen.charged_grant_id)
    if chosen.part is None:
        return entries

    class_ids = load_class_names(session)
    return [
        entry._replace(postings=tuple(one for one in entry.postings if find_part(one, class_ids) == chosen.part))
        for entry in load_spread_entries(session, entries, period)
    ]


def _compute_refunded_share(origin: RefundOrigin, postings: Collection[Posting], currency: Currency) -> Decimal:
    """Return the part that a refund paid out of a reallocation's share in a figure, given its postings there."""
    if any(posting.target.kind in FIGURE_TARGETS[BookFigure.CREDITS] for posting in postings):
        return origin.amount
    freed = origin.freed_by
    taken = sum((posting.amount for posting in postings if posting.receivable_id == freed.receivable_id), ZERO)
    return round_half_up(taken * origin.amount / freed.amount, currency)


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
    return [replace(row, share=shares[row.id]) for row in load_booked_rows(session, chosen) if row.id in shares]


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
    return _build_derived_row(
        BookRowKind.OPENING_BALANCE,
        position=1,
        on=chosen.first_on,
        label=label,
        share=balance,
        currency=load_currency(session),
    )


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
