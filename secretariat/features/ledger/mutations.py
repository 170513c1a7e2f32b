"""Add and change accounts, receivables, transactions and their splits within a unit of work."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from decimal import Decimal
from itertools import chain, count
from typing import TypeVar

from sqlalchemy import select

from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import (
    Account,
    Credit,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Refund,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import is_held, select_splits
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind
from secretariat.features.ledger.rules.numbering import format_payment_series, format_serial_number

T = TypeVar("T", bound=Transaction)
R = TypeVar("R", bound=Receivable)
_FIRST_LEDGER_NUMBERS = {
    AccountKind.BANK: 512000,
    AccountKind.SAVINGS: 512100,
    AccountKind.CASH: 530000,
    AccountKind.ONLINE: 511500,
    AccountKind.CHEQUES: 511200,
    AccountKind.VOUCHERS: 511800,
}


def add_account(unit: WriteUnit, kind: AccountKind, name: str = "") -> Account:
    """Add an account under the first free account number of its kind."""
    taken = set(unit.session.scalars(select(Account.ledger_number)))
    number = next(str(number) for number in count(_FIRST_LEDGER_NUMBERS[kind]) if str(number) not in taken)
    return unit.add(Account(name=name, kind=kind, ledger_number=number))


def add_receivable(unit: WriteUnit, receivable: R, series: str) -> R:
    """Save a receivable under the next reference of a series, such as « REC-2027-0012 ».

    Its period and due date default to ``called_on``.
    """
    series = f"{series}-{receivable.called_on.year}"
    receivable.reference = format_serial_number(series, unit.take_number(series))
    receivable.starts_on = receivable.starts_on or receivable.called_on
    receivable.ends_on = receivable.ends_on or receivable.starts_on
    receivable.due_on = receivable.due_on or receivable.called_on
    return unit.add(receivable)


def add_transaction(unit: WriteUnit, transaction: T, splits: Iterable[SplitDraft]) -> T:
    """Save a transaction with its splits. It counts from ``paid_on`` unless ``booked_on`` is set."""
    transaction.booked_on = transaction.booked_on or transaction.paid_on
    replace_splits(unit, unit.add(transaction), splits)
    return transaction


def add_transactions(unit: WriteUnit, splits_by_transaction: Mapping[T, Collection[SplitDraft]]) -> None:
    """Save new transactions of one class, whose ``booked_on`` is set, with their splits."""
    unit.add_all(list(splits_by_transaction))
    with unit.batch():
        _touch_receivables(unit, _add_splits(unit, splits_by_transaction))


def take_payment_number(unit: WriteUnit, paid_on: date) -> str:
    """Take the next number of a payment's year, which blocks other workstations until the action commits."""
    series = format_payment_series(paid_on.year)
    return format_serial_number(series, unit.take_number(series))


def replace_splits(unit: WriteUnit, transaction: Transaction, splits: Iterable[SplitDraft]) -> None:
    """Give a transaction new splits; those with one destination are merged.

    Raises ``ValueError`` unless they add up to the transaction's amount.
    """
    replace_split_groups(unit, {transaction: list(splits)})


def replace_split_groups(unit: WriteUnit, drafts_by_transaction: Mapping[T, Collection[SplitDraft]]) -> None:
    """Do what :func:`replace_splits` does for several transactions."""
    former = _load_splits(unit, drafts_by_transaction)
    receivable_ids = {split.receivable_id for split in former}

    # The other side of a transfer stays cleared if its account and amount are unchanged.
    cleared_sides = {(split.transaction_id, split.account_id, split.amount) for split in former if split.is_cleared}

    unit.delete(*former)
    with unit.batch():
        _touch_receivables(unit, receivable_ids | _add_splits(unit, drafts_by_transaction, cleared_sides))


def _add_splits(
    unit: WriteUnit,
    drafts_by_transaction: Mapping[T, Collection[SplitDraft]],
    cleared_sides: Collection[tuple[int, int | None, Decimal]] = (),
) -> set[int | None]:
    """Give splits to transactions that have none, and return the ids of the receivables that they settle."""
    crediting_ids = [
        transaction.payment_id or transaction.id
        for transaction, drafts in drafts_by_transaction.items()
        if any(map(_is_kept_as_credit, drafts))
    ]
    credit_ids = _get_or_create_credit_ids(unit, crediting_ids)

    receivable_ids = set()
    for transaction, drafts in drafts_by_transaction.items():
        amounts: dict[SplitDraft, Decimal] = {}
        for draft in drafts:
            destination = draft._replace(amount=ZERO)
            if _is_kept_as_credit(draft):
                destination = SplitDraft(ZERO, credit_ids[transaction.payment_id or transaction.id])
            amounts[destination] = amounts.get(destination, ZERO) + draft.amount
        if sum(amounts.values(), ZERO) != transaction.amount:
            raise ValueError("the splits of a transaction must add up to its amount")

        for destination, amount in amounts.items():
            if amount:
                split = Split(
                    transaction_id=transaction.id,
                    amount=amount,
                    receivable_id=destination.receivable_id,
                    category_id=destination.category_id,
                    account_id=destination.account_id,
                    event_id=destination.event_id,
                    activity_id=destination.activity_id,
                    is_cleared=(transaction.id, destination.account_id, amount) in cleared_sides,
                )
                unit.add_later(split)
                receivable_ids.add(destination.receivable_id)
    return receivable_ids


def _is_kept_as_credit(draft: SplitDraft) -> bool:
    return bool(draft.amount) and not draft.has_destination


def delete_transaction(unit: WriteUnit, transaction: Transaction) -> None:
    """Delete a transaction that has no number, with its splits. A refund takes with it the reduction that it made."""
    if isinstance(transaction, Refund):
        _withdraw_reductions(unit, transaction)
    delete_with_splits(unit, [transaction])


def delete_with_splits(unit: WriteUnit, transactions: Collection[Transaction]) -> None:
    """Do what :func:`delete_transaction` does for several transactions, none of which is a refund."""
    splits = _load_splits(unit, transactions)
    receivable_ids = {split.receivable_id for split in splits}
    unit.delete(*splits)
    with unit.batch():
        _touch_receivables(unit, receivable_ids)
    unit.delete(*transactions)


def _withdraw_reductions(unit: WriteUnit, refund: Refund) -> None:
    for reduction in unit.session.scalars(select(ReceivableAdjustment).filter_by(payment_id=refund.id)).all():
        invoiced = select_invoiced(InvoiceItem.id).where(InvoiceItem.receivable_id == reduction.receivable_id)
        if unit.session.scalar(invoiced) is not None:  # the invoice states the reduced amount
            reduction.payment_id = None
        else:
            _touch_receivables(unit, [reduction.receivable_id])
            unit.delete(reduction)


def set_booking_date(unit: WriteUnit, transaction: Transaction, on: date | None) -> None:
    """Make a transaction count from a date, or on no date."""
    transaction.booked_on = on
    settled = select(Split.receivable_id).where(Split.transaction_id == transaction.id)
    _touch_receivables(unit, set(unit.session.scalars(settled)))


def reassign_to_party(unit: WriteUnit, row: Receivable | Transaction, party_id: int, open_on: date) -> None:
    """Move a receivable or transaction to another party.

    If it falls in the locked period, before ``open_on``, it stays booked to the original party.
    """
    booked_to = row.booked_to
    if booked_to is None and _falls_before(unit, row, open_on):
        booked_to = row.party_id
    row.party_id = party_id
    row.booked_to = None if booked_to == party_id else booked_to


def _falls_before(unit: WriteUnit, row: Receivable | Transaction, open_on: date) -> bool:
    """Return whether a transaction, a receivable, or a payment of that receivable is dated before ``open_on``."""
    if not isinstance(row, Receivable):
        return min(row.paid_on, row.booked_on or date.max) < open_on
    if row.called_on < open_on:
        return True
    if open_on == date.min:
        return False

    paid_in_advance = select_splits(Split.id).where(Split.receivable_id == row.id, Transaction.booked_on < open_on)
    return unit.session.scalar(paid_in_advance.limit(1)) is not None


def move_class_money(unit: WriteUnit, former_id: int, activity_id: int, first_on: date) -> None:
    """Give another class the income and expenses that name one, from a day on. Locked ones stay."""
    first_on = max(first_on, load_first_unlocked_date(unit.session))
    splits = select_splits(Split).where(Split.activity_id == former_id, is_held() | (Transaction.booked_on >= first_on))
    for split in unit.session.scalars(splits).all():
        split.activity_id = activity_id
        unit.touch(unit.get(Transaction, split.transaction_id))

    receivables = select(Receivable).where(Receivable.activity_id == former_id, Receivable.called_on >= first_on)
    for receivable in unit.session.scalars(receivables).all():
        receivable.activity_id = activity_id


def build_credit_values(payment_id: int, paid_on: date) -> dict[str, object]:
    """Build the column values of the receivable that holds a payment's credit."""
    return {
        "kind": Credit.__identity__,
        "payment_id": payment_id,
        "reference": f"AVO-{payment_id}",
        "amount": ZERO,
        "called_on": paid_on,
        "due_on": paid_on,
        "starts_on": paid_on,
        "ends_on": paid_on,
    }


def _get_or_create_credit_ids(unit: WriteUnit, payment_ids: Collection[int]) -> dict[int, int]:
    """Return by payment id the id of the receivable that holds its credit, which is created when first needed."""
    credits = load_record_groups(unit.session, Credit.payment_id, payment_ids)
    payments = unit.get_all(Transaction, [id_ for id_, rows in credits.items() if not rows])
    new = {id_: Credit(**build_credit_values(id_, payment.paid_on)) for id_, payment in payments.items()}
    unit.add_all(list(new.values()))
    return {id_: (rows[0] if rows else new[id_]).id for id_, rows in credits.items()}


def reserve_credit(payment: Transaction, since: date, year: int | None = None) -> None:
    """Keep a payment's credit from a date on for the season that starts in ``year`` or, by default, for a refund."""
    payment.reserved_on = min(since, payment.reserved_on or since)
    payment.reserved_year = year


def _load_splits(unit: WriteUnit, transactions: Iterable[Transaction]) -> list[Split]:
    groups = load_record_groups(unit.session, Split.transaction_id, [transaction.id for transaction in transactions])
    return list(chain(*groups.values()))


def _touch_receivables(unit: WriteUnit, receivable_ids: Collection[int | None]) -> None:
    for receivable in unit.get_all(Receivable, sorted(filter(None, receivable_ids))).values():
        unit.touch(receivable)
