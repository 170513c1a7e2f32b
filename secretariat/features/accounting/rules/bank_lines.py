"""Define the kinds of bank matches and their categories, and read the payment method in a bank line."""

from __future__ import annotations

import enum
import re
from decimal import Decimal

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.text_normalization import normalize
from secretariat.features.finance.rules import PaymentMethod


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


REVERSAL_KINDS = (MatchKind.BOUNCE, MatchKind.REFUND)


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


CHEQUE_PATTERN = re.compile(r"\b(?:chq|cheques?|remise|bordereau)\b")
PAYOUT_PATTERN = re.compile(r"\b(?:hello ?asso|stripe|lemon ?way)")
_METHOD_PATTERNS = (
    (PaymentMethod.TRANSFER, re.compile(r"\bvir(?:t|ement)?\b")),
    (PaymentMethod.CHEQUE, re.compile(r"\b(?:chq|cheques?)\b")),
    (PaymentMethod.CARD, re.compile(r"\b(?:cb|cartes?|tpe)\b")),
    (PaymentMethod.CASH, re.compile(r"\b(?:esp|especes?|numeraire|versement|vrst)\b")),
    (PaymentMethod.CHEQUE, CHEQUE_PATTERN),
)


def detect_payment_method(text: str) -> PaymentMethod:
    """Detect the payment method from a bank line's text; ``UNKNOWN`` if no keyword is found."""
    folded = normalize(text)
    return next((method for method, pattern in _METHOD_PATTERNS if pattern.search(folded)), PaymentMethod.UNKNOWN)
