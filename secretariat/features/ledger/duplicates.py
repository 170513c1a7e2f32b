"""Detect money that is already in the book, whichever feature recorded it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from sqlalchemy import BindParameter, ColumnElement, Select, bindparam, false, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY, chunk_ids, iter_id_filters
from secretariat.db.statement_cache import Query, alias, bind_ids, cache_statement
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.bank_models import BankMatch
from secretariat.features.ledger.commands import SplitDraft, clean_cheque_number
from secretariat.features.ledger.models import Receivable, Split, Transaction
from secretariat.features.ledger.rules.duplicates import (
    STATEMENT_WINDOW,
    DuplicateKey,
    DuplicateReason,
    KeyKind,
    Movement,
    PaidDebt,
    find_duplicate_reason,
)
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, ReceivableKind, TransactionKind
from secretariat.features.members.models import Party

_RECEIVED_KINDS = (TransactionKind.PAYMENT, TransactionKind.OTHER)
_COMPARED_KINDS = (*_RECEIVED_KINDS, TransactionKind.REFUND)
_CHEQUE_NUMBER = func.ltrim(Transaction.cheque_number, "0")


class DuplicateChequeError(UserError):
    """Raised when a cheque with the same bank and number exists; the value ``number`` identifies its payment."""


class NewMoney(NamedTuple):
    """Hold a transaction that is not saved yet, or is being replaced, with as many of its splits as are known."""

    transaction: Transaction
    splits: Collection[SplitDraft] = ()


class Duplicate(NamedTuple):
    """Hold the recorded transaction that new money may be."""

    transaction: Transaction
    reason: DuplicateReason


def get_payer_name(unit: WriteUnit, payment: Transaction) -> str:
    """Return the name of the party or outside payer who made a payment."""
    return payment.payer if payment.party_id is None else unit.get(Party, payment.party_id).name


def check_new_cheques(unit: WriteUnit, cheques: Collection[tuple[str, str]], excluded_id: int | None = None) -> None:
    """Raise ``DuplicateChequeError`` if the book has one of these cheques, each given as (number, bank)."""
    keys = {(number.lstrip("0"), name_key(bank)) for number, bank in cheques if number and bank}
    if not keys:
        return

    numbers = [number for number, _bank in keys]
    query = _select_received(excluded_id).where(Transaction.cheque_number != "")
    if len(numbers) == 1:  # a file may hold more cheques than a statement takes parameters
        query = query.where(_CHEQUE_NUMBER.in_(numbers))

    for payment in unit.session.scalars(query).all():
        if (payment.cheque_number.lstrip("0"), name_key(payment.bank)) in keys:
            raise DuplicateChequeError(
                N_("This cheque was already entered: {name}, {date}."),
                name=get_payer_name(unit, payment) or payment.description or payment.number,
                date=format_short_date(payment.paid_on),
                number=payment.number,
            )


def check_not_duplicate(
    unit: WriteUnit,
    money: NewMoney,
    *,
    is_on_statement: bool = False,
    is_another: bool = False,
    excluded_ids: Collection[int] = (),
) -> None:
    """Raise ``UserError`` if an income, an expense or a transfer repeats a recorded one.

    The same cheque of the same bank always raises ``DuplicateChequeError``. What :func:`find_duplicates` finds raises
    ``DuplicatePaymentError``, unless the user said that this one ``is_another``.
    """
    transaction = money.transaction
    if transaction.amount > 0:
        check_new_cheques(unit, [(transaction.cheque_number, transaction.bank)], transaction.id)
    if is_another:
        return

    (duplicate,) = find_duplicates(unit.session, [money], is_on_statement=is_on_statement, excluded_ids=excluded_ids)
    if duplicate is not None:
        raise build_duplicate_error(unit, duplicate)


def find_duplicates(
    session: Session, entries: Sequence[NewMoney], *, is_on_statement: bool = False, excluded_ids: Collection[int] = ()
) -> list[Duplicate | None]:
    """Return for each entry the recorded transaction that it may be, or None.

    The entries are not compared with each other, and a transaction is returned for one of them at most.
    ``excluded_ids`` are the transactions that the caller knows to be other money, such as a file's earlier lines.
    """
    if not entries:
        return []

    with session.no_autoflush:
        movements = _build_movements(session, entries, is_on_statement=is_on_statement)
        recorded = _load_candidates(session, movements)
    for transaction_id in (*excluded_ids, *(entry.transaction.id for entry in entries)):
        recorded.pop(transaction_id, None)

    ids_by_key: dict[DuplicateKey, list[int]] = defaultdict(list)
    for transaction_id, movement in recorded.items():
        for key in movement.iter_keys():
            ids_by_key[key].append(transaction_id)

    duplicates: list[Duplicate | None] = []
    for movement in movements:
        candidate_ids = {id_ for key in movement.iter_keys() for id_ in ids_by_key.get(key, ()) if id_ in recorded}
        matches = [(reason, id_) for id_ in candidate_ids if (reason := find_duplicate_reason(movement, recorded[id_]))]
        if not matches:
            duplicates.append(None)
            continue

        reason, transaction_id = min(matches)
        del recorded[transaction_id]
        duplicates.append(Duplicate(session.get_one(Transaction, transaction_id), reason))
    return duplicates


def build_duplicate_error(unit: WriteUnit, duplicate: Duplicate) -> DuplicatePaymentError:
    """Build the error that names a recorded transaction. Its text also serves for a line that an import leaves out."""
    transaction = duplicate.transaction
    name = get_payer_name(unit, transaction)

    if duplicate.reason is DuplicateReason.WAITING_CHEQUE:
        message = N_(
            "A cheque of {amount} from {name}, received on {date}, is already recorded and is still to be deposited: "
            "payment {number}."
        )
    elif duplicate.reason is DuplicateReason.INCOME_FOR_DUES:
        message = N_(
            "An income of {amount} is already recorded on {date}, but pays nothing that is owed. If it is the same "
            "money, open it in Accounts › Transactions and save it again: you will be offered to pay with it."
        )
    elif transaction.amount < 0:
        message = N_("An expense of {amount} is already recorded on {date}.")
    elif not name:
        message = N_("A transaction of {amount} is already recorded on {date}.")
    elif transaction.number:
        message = N_("{amount} from {name} are recorded already, received on {date}: payment {number}.")
    else:
        message = N_("A payment of {amount} from {name} is already recorded on {date}.")

    return DuplicatePaymentError(
        message,
        amount=format_money(abs(transaction.amount), load_currency(unit.session)),
        name=name,
        date=format_short_date(transaction.paid_on),
        number=transaction.number or "",
    )


def _load_candidates(session: Session, movements: Sequence[Movement]) -> dict[int, Movement]:
    """Load by id the recorded transactions among which any duplicate of some movements is."""
    transactions = _load_similar_transactions(session, movements)
    if not transactions:
        return {}

    splits: dict[int, list[SplitDraft]] = defaultdict(list)
    for condition in iter_id_filters(Split.transaction_id, [transaction.id for transaction in transactions]):
        for split in session.scalars(select(Split).where(condition)):
            draft = SplitDraft(split.amount, split.receivable_id, split.category_id, split.account_id)
            splits[split.transaction_id].append(draft)

    # A cheque on a slip is on a statement through that slip.
    banked_ids = {transaction.slip_id or transaction.id for transaction in transactions}
    matched_ids = set[int | None]()
    for condition in iter_id_filters(BankMatch.transaction_id, banked_ids):
        matched_ids.update(session.scalars(select(BankMatch.transaction_id).where(condition)))

    entries = [NewMoney(transaction, splits[transaction.id]) for transaction in transactions]
    recorded = {}
    for transaction, movement in zip(transactions, _build_movements(session, entries), strict=True):
        slip = session.get(Transaction, transaction.slip_id) if transaction.slip_id else None
        recorded[transaction.id] = replace(
            movement,
            bank_on=(slip or transaction).booked_on,
            is_on_statement=(slip or transaction).id in matched_ids,
            waits_from=None if slip or transaction.is_cleared else transaction.deposit_from,
        )
    return recorded


def _load_similar_transactions(session: Session, movements: Sequence[Movement]) -> Sequence[Transaction]:
    """Load the transactions that may share a key with some movements, unless they were banked long before.

    Most members pay the same amount, so the amount alone would load everybody's payments.
    """
    key_values: dict[KeyKind, set[Hashable]] = defaultdict(set)
    for movement in movements:
        for key in movement.iter_keys():
            key_values[key.kind].add(key.value)
    amounts = {amount for movement in movements for amount in (movement.amount, -movement.amount)}
    first_on = min(movement.paid_on for movement in movements) - STATEMENT_WINDOW

    # A file may hold more amounts, payers and cheques than a statement takes parameters.
    if len(amounts) + sum(map(len, key_values.values())) > MAX_IDS_IN_QUERY:
        query = _select_compared().where(_is_recent() | (Transaction.cheque_number != ""))
        return session.scalars(query, {"first_on": first_on}).all()

    with_other_payers = any(movement.may_repeat_other_payer for movement in movements)
    query = _select_similar(frozenset(key_values), with_other_payers=with_other_payers)
    parameters = {kind.name: list(values) for kind, values in key_values.items()}
    return session.scalars(query, {"first_on": first_on, "amounts": list(amounts), **parameters}).all()


def _select_compared() -> Select[Transaction]:
    return select(Transaction).where(Transaction.kind.in_(_COMPARED_KINDS), Transaction.cancelled_on.is_(None))


@cache_statement
def _select_similar(kinds: frozenset[KeyKind], *, with_other_payers: bool) -> Select[Transaction]:
    """Build the query whose parameters are ``first_on``, ``amounts`` and the values of each kind, under its name."""
    has_key = {kind: _may_have_key(kind, with_other_payers) for kind in KeyKind if kind in kinds}
    is_same_cheque = has_key.pop(KeyKind.CHEQUE, false())
    has_same_amount = Transaction.amount.in_(bindparam("amounts", expanding=True))
    return _select_compared().where(is_same_cheque | (has_same_amount & or_(false(), *has_key.values()) & _is_recent()))


def _may_have_key(kind: KeyKind, with_other_payers: bool) -> ColumnElement[bool]:
    """Build a condition that holds at least for the transactions to which ``Movement.iter_keys`` gives such a key."""
    values: BindParameter[Any] = bindparam(kind.name, expanding=True)
    match kind:
        case KeyKind.CHEQUE:
            return _CHEQUE_NUMBER.in_(values)
        case KeyKind.DEBITED_ACCOUNT:
            return Transaction.amount < ZERO
        case KeyKind.SOURCE_ACCOUNT:
            return _has_split(Split.account_id.is_not(None))
        case KeyKind.PARTY:
            return Transaction.party_id.in_(values) | Transaction.guardian_id.in_(values)
        case KeyKind.NAME:
            return Transaction.party_id.is_(None)
        case KeyKind.DEBT:
            return Transaction.id.in_(select(Split.transaction_id).where(Split.receivable_id.in_(values)))
        case KeyKind.CATEGORY:
            grant_ids = select(Receivable.id).where(Receivable.kind == ReceivableKind.GRANT)
            is_in_category = _has_split(Split.category_id.in_(values) | Split.receivable_id.in_(grant_ids))
            return is_in_category if with_other_payers else Transaction.party_id.is_(None) & is_in_category


def _is_recent() -> ColumnElement[bool]:
    """Build the condition that a transaction was banked from ``first_on``, is still to be, or is a plain income."""
    first_on = bindparam("first_on", type_=Transaction.booked_on.type)
    slip = alias(Transaction, "slip")
    is_banked_since = select(slip.id).where(slip.id == Transaction.slip_id, slip.paid_on >= first_on).exists()
    is_waiting = Transaction.deposit_from.is_not(None) & Transaction.slip_id.is_(None)
    is_income = _has_split(Split.category_id.is_not(None))
    return (Transaction.booked_on >= first_on) | is_banked_since | is_waiting | is_income


def _has_split(condition: ColumnElement[bool]) -> ColumnElement[bool]:
    return select(Split.id).where(Split.transaction_id == Transaction.id, condition).exists()


def _build_movements(session: Session, entries: Sequence[NewMoney], *, is_on_statement: bool = False) -> list[Movement]:
    debts = _load_debts(session, (split.receivable_id for entry in entries for split in entry.splits))

    movements = []
    for transaction, splits in entries:
        movement = Movement(
            amount=transaction.amount,
            paid_on=transaction.paid_on,
            method=transaction.method or PaymentMethod.UNKNOWN,
            account_id=transaction.account_id,
            source_account_id=next((split.account_id for split in splits if split.account_id), None),
            party_id=transaction.party_id,
            guardian_id=transaction.guardian_id,
            payer=transaction.payer or "",
            cheque_number=clean_cheque_number(transaction.cheque_number or "").lstrip("0"),
            category_ids=frozenset(split.category_id for split in splits if split.category_id),
            debts=tuple(debts[split.receivable_id] for split in splits if split.receivable_id in debts),
            is_on_statement=is_on_statement,
        )
        if movement.source_account_id is not None and movement.amount < 0:
            movement = replace(
                movement,
                amount=-movement.amount,
                account_id=movement.source_account_id,
                source_account_id=movement.account_id,
            )
        movements.append(movement)
    return movements


def _load_debts(session: Session, receivable_ids: Iterable[int | None]) -> dict[int | None, PaidDebt]:
    debts: dict[int | None, PaidDebt] = {}
    for ids in chunk_ids(set(filter(None, receivable_ids))):
        debts |= {debt.id: debt for debt in map(PaidDebt._make, session.execute(_select_debts(), {"ids": ids}))}
    return debts


@cache_statement
def _select_debts() -> Query:
    return select(
        Receivable.id, Receivable.kind, Receivable.finance_category_id, Receivable.starts_on, Receivable.ends_on
    ).where(Receivable.id.in_(bind_ids("ids")))


def _select_received(excluded_id: int | None) -> Select[Transaction]:
    query = select(Transaction).where(Transaction.kind.in_(_RECEIVED_KINDS), Transaction.amount > ZERO)
    query = query.where(Transaction.cancelled_on.is_(None))
    if excluded_id is not None:
        query = query.where(Transaction.id != excluded_id)
    return query.order_by(Transaction.id)
