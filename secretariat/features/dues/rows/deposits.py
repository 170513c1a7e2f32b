"""Define the rows of payment batches and of cheque deposit slips."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.dues.rows.payments import PaymentPart
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod


class PaymentShare(Struct, frozen=True, kw_only=True):
    """Hold the part of a payment that goes to one receivable, or to a category.

    ``left`` is what the receivable will still owe once all its held cheques are deposited.
    """

    part: PaymentPart
    party_id: int | None = None
    name: str = ""
    left: Decimal = ZERO
    receivable_id: int | None = None
    category_id: int | None = None
    event_id: int | None = None
    activity_id: int | None = None


class PaymentBatchLine(Struct, frozen=True, kw_only=True):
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
    account_id: int | None = None
    deposit_from: date | None = None
    description: str = ""
    payer_name: str = ""
    guardian_id: int | None = None

    @property
    def parts(self) -> tuple[PaymentPart, ...]:
        return tuple(share.part for share in self.shares)

    @property
    def credit(self) -> Decimal:
        """Return the part of the payment that is kept for its payer."""
        return self.amount - sum((part.amount for part in self.parts), ZERO)


class DepositSlipRow(Struct, frozen=True, kw_only=True):
    """Hold a deposit slip; ``is_matched`` is true once it is matched with a bank line."""

    id: int
    number: str
    deposited_on: date
    account: str
    cheque_count: int
    total: Decimal
    cancelled_on: date | None
    is_matched: bool


class HeldCheque(Struct, frozen=True, kw_only=True):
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


class UndepositedCheques(Struct, frozen=True, kw_only=True):
    """Summarise the cheques ready for deposit and on no slip; the oldest has waited ``since`` a date.

    ``kept`` lists the held cheques; those whose date has come are also in ``ids``.
    """

    ids: tuple[int, ...] = ()
    total: Decimal = ZERO
    since: date | None = None
    currency: str = "EUR"
    kept: tuple[HeldCheque, ...] = ()


class PaymentBatchDetail(Struct, frozen=True, kw_only=True):
    """Hold a payment batch in order of entry, other undeposited cheques, recent slips and the next slip ``number``."""

    lines: tuple[PaymentBatchLine, ...]
    waiting: UndepositedCheques
    deposit_slips: tuple[DepositSlipRow, ...]
    number: str
    currency: str
    on: date


class HeldSurplus(Struct, frozen=True, kw_only=True):
    """Hold the part of a held cheque that the member ``name`` does not owe."""

    name: str
    amount: Decimal
