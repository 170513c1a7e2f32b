"""Define the rows of « Relevé du compte ». A positive balance is owed to the association."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO


class AccountStatementLine(Struct, frozen=True, kw_only=True):
    """Hold a sum asked, paid or refunded. A decrease and a bounced payment are negative."""

    on: date
    label: str
    asked: Decimal = ZERO
    paid: Decimal = ZERO
    refunded: Decimal = ZERO


class AccountStatementSection(Struct, frozen=True, kw_only=True):
    """Hold the lines of the season that starts in ``year`` or, without one, of the money that pays nothing yet."""

    year: int | None
    title: str
    lines: tuple[AccountStatementLine, ...]
    balance: Decimal

    @property
    def asked(self) -> Decimal:
        return sum((line.asked for line in self.lines), ZERO)

    @property
    def paid(self) -> Decimal:
        return sum((line.paid for line in self.lines), ZERO)

    @property
    def refunded(self) -> Decimal:
        return sum((line.refunded for line in self.lines), ZERO)


class AccountStatement(Struct, frozen=True, kw_only=True):
    """Hold the account of a member or of her family on a date, latest season first.

    Attributes:
        names: By party id, the member and the relatives who have a debt or a payment in it.
        has_family: Whether the member has relatives who may share her statement.
        held: The cheques kept for later. They count as paid, since the payer has nothing more to do
            (docs/design/money.md#cheques).
        coming: The part of the balance that is for a season not yet begun.
    """

    names: dict[int, str]
    has_family: bool
    on: date
    currency: str
    sections: tuple[AccountStatementSection, ...]
    held: Decimal
    coming: Decimal

    @property
    def balance(self) -> Decimal:
        return sum((section.balance for section in self.sections), ZERO)

    @property
    def credit(self) -> Decimal:
        """Return the money that was received and pays nothing yet, which the balance deducts."""
        return ZERO - sum((section.balance for section in self.sections if section.year is None), ZERO)
