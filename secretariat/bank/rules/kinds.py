"""What a line of the bank may be."""

from __future__ import annotations

import enum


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


class Heading(enum.StrEnum):
    """What money is that is no dues; whether it came in or was spent, its sign tells."""

    GRANT = "grant"
    EVENT = "event"
    GIFT = "gift"
    FEES = "fees"
    TRANSFER = "transfer"
    """From one account of the association to another, HelloAsso being one."""
    OTHER = "other"
