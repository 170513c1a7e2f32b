"""Decide whether two movements of money may be the same one, entered twice (docs/design/money.md#ledger)."""

from __future__ import annotations

import enum
from collections.abc import Hashable, Iterator
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.name_comparison import list_name_rotations
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import PaymentMethod, ReceivableKind

STATEMENT_WINDOW = timedelta(days=10)
"""Longest usual delay between a payment and its bank line. Instalments are further apart."""

DEPOSIT_WINDOW = timedelta(days=180)
"""Longest usual delay before a cheque is banked. A club that makes no slips gets the next season's cheque later."""

DEBT_MARGIN = timedelta(days=120)
"""Longest usual delay between the period of a due or a grant and its payment, before or after."""

_CHEQUE_METHODS = (PaymentMethod.CHEQUE, PaymentMethod.UNKNOWN)
_SEPARATELY_PAID_KINDS = (ReceivableKind.TICKET, ReceivableKind.GRANT)


class DuplicateReason(enum.IntEnum):
    """List why money may repeat a recorded transaction, the strongest reason first."""

    SAME_CHEQUE = enum.auto()
    WAITING_CHEQUE = enum.auto()
    """The new money may be the deposit of the payer's cheque that is held or waits for its slip."""
    SIMILAR = enum.auto()
    INCOME_FOR_DUES = enum.auto()
    """The new payment is for a due whose money seems to have been entered as a plain income."""


class KeyKind(enum.Enum):
    """The details that a movement may have in common with its duplicate."""

    CHEQUE = enum.auto()
    DEBITED_ACCOUNT = enum.auto()
    SOURCE_ACCOUNT = enum.auto()
    PARTY = enum.auto()
    NAME = enum.auto()
    DEBT = enum.auto()
    CATEGORY = enum.auto()


class DuplicateKey(NamedTuple):
    """A value under which movements are indexed. Only a cheque number goes without an amount."""

    kind: KeyKind
    value: Hashable
    amount: Decimal | None = None


class PaidDebt(NamedTuple):
    """Hold a receivable that a movement settles, with the period that it is for."""

    id: int
    kind: ReceivableKind
    category_id: int | None
    starts_on: date
    ends_on: date


class Movement(Struct, frozen=True, kw_only=True):
    """Hold what is compared of a transaction, whether new or recorded.

    Attributes:
        amount: Negative for money that leaves. A transfer between accounts is positive, and seen from its target.
        bank_on: When it reached the bank, if that is known and is not ``paid_on``.
        cheque_number: Without its leading zeros.
        category_ids: The categories that its splits go to directly, not through a debt.
        waits_from: For a cheque that is held or waits for its slip, the day from which it may be deposited.
    """

    amount: Decimal
    paid_on: date
    bank_on: date | None = None
    method: PaymentMethod
    account_id: int | None
    source_account_id: int | None = None
    party_id: int | None
    guardian_id: int | None = None
    payer: str
    cheque_number: str
    category_ids: frozenset[int]
    debts: tuple[PaidDebt, ...]
    is_on_statement: bool
    waits_from: date | None = None

    @property
    def has_known_payer(self) -> bool:
        """Return whether somebody named the payer. A statement's wording is no name to compare."""
        return self.party_id is not None or (bool(self.payer) and not self.is_on_statement)

    @property
    def may_repeat_other_payer(self) -> bool:
        """Return whether a category is enough to make this new movement repeat the money of another party."""
        return self.amount < 0 or not self.has_known_payer or bool(self._list_grant_category_ids())

    def iter_keys(self) -> Iterator[DuplicateKey]:
        """Yield values of which a movement shares at least one with any duplicate, for indexing."""
        if self.cheque_number:
            yield DuplicateKey(KeyKind.CHEQUE, self.cheque_number)
        if self.amount < 0:
            yield DuplicateKey(KeyKind.DEBITED_ACCOUNT, self.account_id, self.amount)
        for kind, value in _list_payer_keys(self):
            yield DuplicateKey(kind, value, self.amount)
        if self.guardian_id is not None:
            yield DuplicateKey(KeyKind.PARTY, self.guardian_id, self.amount)
        for category_id in self.category_ids | self._list_grant_category_ids():
            yield DuplicateKey(KeyKind.CATEGORY, category_id, self.amount)

    def _list_grant_category_ids(self) -> set[int | None]:
        return {debt.category_id for debt in self.debts if debt.kind is ReceivableKind.GRANT}


def find_duplicate_reason(new: Movement, recorded: Movement) -> DuplicateReason | None:
    """Return why a new movement may be a recorded one, or None if they are distinct."""
    has_same_payer = _has_same_payer(new, recorded)
    if new.cheque_number and recorded.cheque_number:
        if new.cheque_number != recorded.cheque_number or (new.amount > 0) != (recorded.amount > 0):
            return None
        # The cheque may have been recorded under a namesake, on another date, or with another amount.
        return DuplicateReason.SAME_CHEQUE if has_same_payer or new.amount == recorded.amount else None

    is_other_line = new.is_on_statement and recorded.is_on_statement
    if new.amount != recorded.amount or is_other_line or _has_other_means(new, recorded):
        return None

    if has_same_payer and _may_be_deposit(new, recorded) and not _pay_separate_debts(new, recorded):
        return DuplicateReason.WAITING_CHEQUE
    if _is_near(new, recorded) and _is_similar(new, recorded, has_same_payer=has_same_payer):
        return DuplicateReason.SIMILAR

    # A funder goes by many names, and few grants have the same amount.
    if _may_be_income_for(new, recorded, ReceivableKind.GRANT):
        return DuplicateReason.SIMILAR
    if has_same_payer and _may_be_income_for(new, recorded, ReceivableKind.DUE):
        return DuplicateReason.INCOME_FOR_DUES
    return None


def _list_payer_keys(movement: Movement) -> list[tuple[KeyKind, Hashable]]:
    """List what identifies the other side: its record or its name, the debts that it pays, or a transfer's account."""
    keys: list[tuple[KeyKind, Hashable]] = [(KeyKind.DEBT, debt.id) for debt in movement.debts]
    if movement.party_id is not None:
        keys.append((KeyKind.PARTY, movement.party_id))
    elif rotations := list_name_rotations(movement.payer):
        keys.append((KeyKind.NAME, min(rotations)))
    if movement.source_account_id is not None:
        keys.append((KeyKind.SOURCE_ACCOUNT, movement.source_account_id))
    return keys


def _has_same_payer(one: Movement, other: Movement) -> bool:
    # Two children of one guardian are two payers, since siblings often pay the same amount on the same day.
    if (one.party_id and one.party_id == other.guardian_id) or (other.party_id and other.party_id == one.guardian_id):
        return True
    return not set(_list_payer_keys(one)).isdisjoint(_list_payer_keys(other))


def _has_other_means(one: Movement, other: Movement) -> bool:
    """Return whether two movements differ in their means or, where it tells more, in their account."""
    methods = {one.method, other.method} - {PaymentMethod.UNKNOWN}
    # The means of a debit is only deduced from its bank line's text.
    is_deduced = one.amount < 0 and (one.is_on_statement or other.is_on_statement)
    if len(methods) > 1 and not is_deduced:
        return True

    # Somebody's cheque changes account when it is deposited, and a list may not say where a payment went.
    is_from_payer = one.amount > 0 and (one.has_known_payer or other.has_known_payer)
    follows_means = is_from_payer and PaymentMethod.VOUCHER not in methods
    return not follows_means and one.account_id != other.account_id


def _may_be_deposit(new: Movement, cheque: Movement) -> bool:
    if cheque.waits_from is None or new.method not in _CHEQUE_METHODS:
        return False
    return cheque.paid_on <= new.paid_on <= cheque.waits_from + DEPOSIT_WINDOW


def _is_near(one: Movement, other: Movement) -> bool:
    window = STATEMENT_WINDOW if one.is_on_statement or other.is_on_statement else timedelta(0)
    return any(abs(one.paid_on - day) <= window for day in (other.paid_on, other.bank_on) if day)


def _is_similar(one: Movement, other: Movement, *, has_same_payer: bool) -> bool:
    """Return whether two movements have one payer or, for an expense or when a payer is unknown, one category.

    An expense on a statement needs neither, since a line is often categorised without its receipt.
    """
    if one.amount < 0 and (one.is_on_statement or other.is_on_statement):
        return True
    if has_same_payer:
        return not _pay_separate_debts(one, other)

    are_other_payers = one.amount > 0 and one.has_known_payer and other.has_known_payer
    return not are_other_payers and not one.category_ids.isdisjoint(other.category_ids)


def _pay_separate_debts(one: Movement, other: Movement) -> bool:
    """Return whether each movement pays its own place or grant. A company often pays two places on one day."""
    ids = {debt.id for debt in one.debts if debt.kind in _SEPARATELY_PAID_KINDS}
    other_ids = {debt.id for debt in other.debts if debt.kind in _SEPARATELY_PAID_KINDS}
    return bool(ids and other_ids) and ids.isdisjoint(other_ids)


def _may_be_income_for(payment: Movement, income: Movement, kind: ReceivableKind) -> bool:
    """Return whether an income is in the category and the period of a debt of some kind that a payment settles."""
    debts = [debt for debt in payment.debts if debt.kind is kind and debt.category_id in income.category_ids]
    return any(debt.starts_on - DEBT_MARGIN <= income.paid_on <= debt.ends_on + DEBT_MARGIN for debt in debts)
