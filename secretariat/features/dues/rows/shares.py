"""Define the lines of dues as letters print them, and what a certificate states."""

from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentRow, RefundRow
from secretariat.features.dues.rules.shares import DueShare, sum_shares
from secretariat.features.ledger.rules.kinds import ZERO


class NamedShare(DueShare, frozen=True, kw_only=True):
    """Hold a line of a due with its wording. A household's line belongs to no ``person``.

    ``price`` is the season's price of the rate or the activity. It is zero for a stopped activity and the other lines.
    """

    person: str
    label: str
    price: Decimal = ZERO


class CertifiedPayment(Struct, frozen=True, kw_only=True):
    """Hold the part of a payment that went to a due. The payer and the date are empty unless somebody entered them.

    ``is_from_other_home`` marks the payment of a separated parent, of which only the part and the date are shown.
    ``amount`` is what stays paid after the ``refunds``, each of which holds only what it gave back of this due.
    """

    payment: PaymentRow
    amount: Decimal
    payer: str
    paid_on: date | None
    is_from_other_home: bool = False
    refunds: tuple[RefundRow, ...] = ()

    @property
    def amount_before_refunds(self) -> Decimal:
        return sum((refund.amount for refund in self.refunds), self.amount)


class DuesCertificate(Struct, frozen=True, kw_only=True):
    """Hold what can be certified of one member for a season. ``left_on`` is a departure before its end."""

    due: DueRow
    shares: tuple[NamedShare, ...]  # of the whole due
    payments: tuple[CertifiedPayment, ...]
    left_on: date | None
    is_archived: bool
    has_family_reduction: bool = False
    supplement_ids: frozenset[int] = frozenset()

    @property
    def is_shared(self) -> bool:
        return bool(self.due.covered) or any(not share.person for share in self.shares)

    @property
    def kept_payments(self) -> tuple[PaymentRow, ...]:
        """Return the payments that were not refunded in full."""
        return tuple(part.payment for part in self.payments if part.amount)

    @property
    def has_refunds(self) -> bool:
        return any(part.refunds for part in self.payments)

    @property
    def unpaid(self) -> Decimal:
        """Return what was neither paid nor handed over."""
        return max(sum_shares(self.shares) - sum(part.amount for part in self.payments), ZERO)
