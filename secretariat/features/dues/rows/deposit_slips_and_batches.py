"""Define the rows for batch entry of payments and for cheque deposit slips."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.features.dues.rules import Charge
from secretariat.features.finance.rules import ZERO, PaymentMethod


@dataclass(frozen=True, slots=True, kw_only=True)
class PayerAccount:
    """Hold a member's open dues and payment habits, used to prefill a payment.

    ``dues`` treats held cheques as paid; ``owed`` does not. ``expected`` gives amounts and ``labels`` year labels, by
    due id. ``paid_by`` maps the names of third-party payers to the last year in which they paid.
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
    def remaining(self) -> Decimal:
        """Return the balance not covered by any recorded payment or held cheque."""
        return sum((due.balance for due in self.dues), ZERO)

    @property
    def expected_amount(self) -> Decimal:
        """Return the amount that the member is expected to pay."""
        return sum(self.expected.values(), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentShare:
    """Hold the part of a payment allocated to one due; ``left`` is the due's remaining balance."""

    party_id: int
    name: str
    label: str
    reference: str
    amount: Decimal
    left: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentBatchLine:
    """Hold one payment of a batch or deposit slip; a cheque must not be deposited before ``kept_until``."""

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
    shares: tuple[PaymentShare, ...]

    @property
    def credit(self) -> Decimal:
        """Return the part of the payment that is not allocated to any due."""
        return self.amount - sum((share.amount for share in self.shares), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositSlipRow:
    """Hold a deposit slip; ``is_matched`` is true once it is matched with a bank line."""

    id: int
    number: str
    deposited_on: date
    account: str
    cheque_count: int
    total: Decimal
    cancelled_on: date | None
    is_matched: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldCheque:
    """Hold a cheque kept for deposit from the date ``until`` (possibly past), not yet counted as received.

    ``party_ids`` are the payer and the members whose dues it covers; ``spare`` is the part that is no longer owed.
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
class UndepositedCheques:
    """Summarise the cheques ready for deposit and on no slip; the oldest has waited ``since`` a date.

    ``kept`` lists the held cheques; those whose date has come are also in ``ids``.
    """

    ids: tuple[int, ...] = ()
    total: Decimal = ZERO
    since: date | None = None
    currency: str = "EUR"
    kept: tuple[HeldCheque, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentBatchDetail:
    """Hold a payment batch in order of entry, other undeposited cheques, recent slips and the next slip ``number``."""

    lines: tuple[PaymentBatchLine, ...]
    waiting: UndepositedCheques
    deposit_slips: tuple[DepositSlipRow, ...]
    number: str
    banks: tuple[str, ...]
    currency: str
    on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class UnpaidTicket:
    """Hold the amount ``left`` to pay for a place at an event, and a sentence that says who owes it."""

    event_id: int
    left: Decimal
    description: str
