"""Define the rows that say how a payment is shared among debts."""

from collections.abc import Mapping
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO


class PaymentShareRow(Struct, frozen=True, kw_only=True):
    """A debt that a payment pays or could pay. ``limit`` is the most that the payment can put on it."""

    debt_id: int
    reference: str
    debtor: str
    label: str  # the season of a due, or what another debt is for
    is_due: bool
    amount: Decimal
    limit: Decimal

    @property
    def field(self) -> str:
        """Return the key of this share in a form and in a ``ValidationError``."""
        return f"share_{self.debt_id}"


class PaymentSharesDraft(Struct, frozen=True, kw_only=True):
    """The shares of a payment. ``available`` is their sum, with the payment's credit."""

    id: int
    version: int
    number: str
    shares: tuple[PaymentShareRow, ...]
    available: Decimal
    currency: str


class StrandedAdvance(Struct, frozen=True, kw_only=True):
    """The advance of the member ``name``, and by due id what it would pay for the ``debtors`` of the same payment."""

    payment_id: int
    number: str
    name: str
    debtors: tuple[str, ...]
    parts: Mapping[int, Decimal]
    currency: str

    @property
    def amount(self) -> Decimal:
        return sum(self.parts.values(), ZERO)
