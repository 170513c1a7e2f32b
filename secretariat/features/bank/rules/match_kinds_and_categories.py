"""Define the kinds of bank matches and the categories of amounts other than dues."""

from __future__ import annotations

import enum
from decimal import Decimal

from secretariat.core.i18n import N_, TextChoices


class MatchKind(enum.StrEnum):
    """List the things that all or part of a bank line can be matched with."""

    PAYMENT = "payment"
    SLIP = "slip"
    CLASSED = "classed"
    """An amount other than dues, with a :class:`BankCategory`."""
    IGNORED = "ignored"
    BOUNCE = "bounce"
    """A payment returned unpaid by the bank."""
    REFUND = "refund"
    """A payment refunded by the association."""
    CREDIT = "credit"
    """Refunded credit; the original payment remains valid."""


class BankCategory(TextChoices):
    """List the categories of amounts other than dues; the amount's sign distinguishes income from expense."""

    GRANT = "grant", N_("Grant")
    EVENT = "event", N_("Event")
    GIFT = "gift", N_("Gift")
    FEES = "fees", N_("Bank fees")
    TRANSFER = "transfer", N_("Internal transfer")
    """A transfer between the association's accounts, including HelloAsso."""
    OTHER = "other", N_("Something else")

    def allows_amount(self, amount: Decimal) -> bool:
        """Return whether this category can apply to an amount; grants and gifts must be positive."""
        return amount > 0 or self not in (BankCategory.GRANT, BankCategory.GIFT)
