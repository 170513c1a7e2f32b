"""What a line of the bank may be."""

from __future__ import annotations

import enum
from decimal import Decimal

from secretariat.base.i18n import N_, Labelled


class MatchKind(enum.StrEnum):
    """What explains a line, or a part of it."""

    PAYMENT = "payment"
    SLIP = "slip"
    CLASSED = "classed"
    """No dues: it has a :class:`Heading`."""
    IGNORED = "ignored"
    BOUNCE = "bounce"
    """A payment that the bank took back."""
    REFUND = "refund"
    """A payment that the association gave back."""
    CREDIT = "credit"
    """Credit that was paid back; its payment stays."""


class Heading(Labelled):
    """What money is that is no dues; whether it came in or was spent, its sign tells."""

    GRANT = "grant", N_("Grant")
    EVENT = "event", N_("Event")
    GIFT = "gift", N_("Gift")
    FEES = "fees", N_("Bank fees")
    TRANSFER = "transfer", N_("Internal transfer")
    """From one account of the association to another, HelloAsso being one."""
    OTHER = "other", N_("Something else")

    def fits(self, amount: Decimal) -> bool:
        """Whether it is offered for a line: money that was spent is no grant and no gift."""
        return amount > 0 or self not in (Heading.GRANT, Heading.GIFT)
