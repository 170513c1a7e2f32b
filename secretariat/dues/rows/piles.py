"""Payments as they are typed in a row, and the slips that cheques go to the bank on."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.dues.rules import ZERO, Charge, PaymentMethod


@dataclass(frozen=True, slots=True, kw_only=True)
class Owing:
    """What is known of a member before its payment is typed.

    ``dues`` count the cheques that are kept as paid, ``owed`` does not. ``expected`` are parts by due id, ``labels``
    the years of these dues; ``paid_by`` gives the last year in which others paid for it, by their names.
    """

    dues: tuple[Charge, ...] = ()
    owed: Decimal = ZERO
    expected: Mapping[int, Decimal] = field(default_factory=dict)
    labels: Mapping[int, str] = field(default_factory=dict)
    bank: str = ""
    bank_year: int = 0
    paid_by: Mapping[str, int] = field(default_factory=dict)
    search_key: str = ""

    @property
    def left(self) -> Decimal:
        """What no payment was typed for."""
        return sum((due.balance for due in self.dues), ZERO)

    @property
    def amount(self) -> Decimal:
        """What its payment is expected to be."""
        return sum(self.expected.values(), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class Share:
    """The part of a payment that goes to one due, and what is ``left`` of that now."""

    party_id: int
    name: str
    label: str
    reference: str
    amount: Decimal
    left: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class PileLine:
    """One payment of a pile or of a slip; a cheque may not go to the bank before ``kept_until``."""

    id: int
    version: int
    party_id: int | None
    name: str
    paid_on: date
    amount: Decimal
    method: PaymentMethod
    cheque_number: str
    bank: str
    reference: str
    kept_until: date | None
    shares: tuple[Share, ...]

    @property
    def credit(self) -> Decimal:
        """What goes to no due."""
        return self.amount - sum((share.amount for share in self.shares), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class SlipRow:
    """A slip; it ``is_matched`` once its line of the bank was found."""

    id: int
    number: str
    deposited_on: date
    account: str
    cheque_count: int
    total: Decimal
    cancelled_on: date | None
    is_matched: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptCheque:
    """A cheque that is not received yet, for it was to be kept ``until`` a day, which may have come.

    ``party_ids`` are who gave it and whose dues it is for; ``spare`` is what of it these dues no longer owe.
    """

    id: int
    number: str  # of the payment
    name: str
    amount: Decimal
    paid_on: date
    until: date
    party_ids: frozenset[int]
    spare: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Waiting:
    """The cheques that may go to the bank and are on no slip, the first of them ``since`` a day.

    Of those that are ``kept``, the ones whose day has come are among them.
    """

    ids: tuple[int, ...] = ()
    total: Decimal = ZERO
    since: date | None = None
    currency: str = "EUR"
    kept: tuple[KeptCheque, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PileSheet:
    """A pile on a day: its lines in the order of their entry, the other cheques that wait, the latest slips, and the
    ``number`` that the next one would have."""

    lines: tuple[PileLine, ...]
    waiting: Waiting
    slips: tuple[SlipRow, ...]
    number: str
    banks: tuple[str, ...]
    currency: str
    on: date
