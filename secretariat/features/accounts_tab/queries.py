"""Load the lines, balances and choices of the page « Opérations »."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.db.column_types import Cents
from secretariat.features.accounts_tab.transaction_rows import (
    VAT_ROW_ID,
    BookLine,
    BookListing,
)
from secretariat.features.ledger.models import (
    Account,
    Invoice,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_category_rows,
    load_imported_account_ids,
)
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.queries.entries import load_accounting_basis, load_entries, load_money_held
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.rows.book import (
    ReceivableRow,
    SplitRow,
    TransactionFilter,
    TransactionRow,
)
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AccountKind,
    AdjustmentKind,
    BookFigure,
    CategoryKind,
    ReceivableKind,
)
from secretariat.features.ledger.rules.periods import DAY

_KindByCategory = Mapping[int | None, CategoryKind]


def load_book_listing(session: Session, chosen: TransactionFilter, today: date) -> BookListing:
    """Load the lines that match a filter, latest first."""
    kinds: _KindByCategory = {category.id: category.kind for category in load_category_rows(session)}
    lines = tuple(
        BookLine(row.id, row.search_key, row, *_divide_share(row, chosen, kinds))
        for row in load_transaction_rows(session, chosen)
    )

    has_only_dates = chosen == TransactionFilter(first_on=chosen.first_on, last_on=chosen.last_on, basis=chosen.basis)
    if has_only_dates:
        # Like the report, stop today: an advance is no income until its season has really started.
        return BookListing(
            lines=lines,
            cleared_balance=None,
            held_at_start=load_money_held(session, min(chosen.first_on - DAY, today)) if chosen.first_on else ZERO,
            held_at_end=load_money_held(session, min(chosen.last_on or today, today)),
        )

    cleared_balance = None
    account = None
    if chosen.account_id is not None and chosen.account_id not in load_imported_account_ids(session):
        account = session.get(Account, chosen.account_id)
    if account is not None and account.kind is not AccountKind.CHEQUES:
        cleared_balance = load_cleared_balance(session, account.id)
    return BookListing(lines=lines, cleared_balance=cleared_balance)


def _divide_share(row: TransactionRow, chosen: TransactionFilter, kinds: _KindByCategory) -> tuple[Decimal, Decimal]:
    """Return a row's share as (income, expense): by direction on one account, otherwise by the kind of its category."""
    if chosen.account_id is not None or chosen.figure not in (None, BookFigure.RESULT):
        return max(row.share, ZERO), max(ZERO - row.share, ZERO)

    splits = [split for split in row.splits if _is_chosen(split, chosen, kinds)]
    expenses = [
        split
        for split in splits
        if kinds.get(split.category_id) is CategoryKind.EXPENSE or split.receivable_kind is ReceivableKind.VAT
    ]
    if expenses and len(expenses) == len(splits):
        return ZERO, ZERO - row.share
    expense = ZERO - sum((split.amount for split in expenses), ZERO)
    return row.share + expense, expense


def _is_chosen(split: SplitRow, chosen: TransactionFilter, kinds: _KindByCategory) -> bool:
    pairs = (
        (chosen.category_id, split.category_id),
        (chosen.category_kind, kinds.get(split.category_id)),
        (chosen.event_id, split.event_id),
        (chosen.grant_id, split.grant_id),
        (chosen.receivable_id, split.receivable_id),
    )
    return split.account_id is None and all(wanted in (None, value) for wanted, value in pairs)


def load_cleared_balance(session: Session, account_id: int) -> Decimal:
    """Load an account's balance without the lines that are not ticked; its opening balance counts as ticked."""
    opened_on = session.scalar(select(Account.opened_on).where(Account.id == account_id))
    since_opening = (is_booked(), Transaction.booked_on >= (opened_on or date.min))
    direct = select(func.sum(Transaction.amount, type_=Cents)).where(Transaction.account_id == account_id)
    transfers = select_splits(func.sum(Split.amount, type_=Cents)).where(Split.account_id == account_id)

    balance = load_account_balances(session).get(account_id, ZERO)
    unticked_in = session.scalar(direct.where(*since_opening, ~Transaction.is_cleared)) or ZERO
    unticked_out = session.scalar(transfers.where(*since_opening, ~Split.is_cleared)) or ZERO
    return balance - unticked_in + unticked_out


def iter_vat_rows(session: Session, today: date) -> Iterator[ReceivableRow]:
    """Yield one row for the VAT collected and not yet paid to the State, if there is any."""
    sources = (
        select(Invoice.id).where(Invoice.tax != 0),
        select(ReceivableAdjustment.id).where(ReceivableAdjustment.kind == AdjustmentKind.VAT),
        select(Receivable.id).where(Receivable.taxation.is_not(None)),
    )
    if not any(session.scalar(source.limit(1)) for source in sources):
        return

    entries = load_entries(session, load_accounting_basis(session), today)
    balance = sum((entry.sum_postings(TargetKind.VAT) for entry in entries), ZERO)
    if balance < 0:
        yield ReceivableRow(
            id=VAT_ROW_ID,
            version=0,
            kind=ReceivableKind.VAT,
            reference="",
            description=_("VAT collected"),
            party_id=None,
            name=_("Tax office"),
            category_id=None,
            category="",
            event_id=None,
            grant_id=None,
            called_on=today,
            due_on=today,
            is_cancelled=False,
            amount=balance,
            paid=ZERO,
        )
