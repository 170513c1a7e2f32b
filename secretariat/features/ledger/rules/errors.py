"""Define the errors that several modules of the book raise."""

from __future__ import annotations

from secretariat.core.errors import UserError


class PartlyRefundedError(UserError):
    """Raised when a payment cannot be changed or cancelled because part of it was refunded."""


class NotEditableError(UserError):
    """Raised when a record of the book must be changed elsewhere, or cannot be changed any more."""
