"""Define the errors that several modules of the book raise."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.errors import UserError

if TYPE_CHECKING:
    pass


class PartlyRefundedError(UserError):
    """Raised when a payment cannot be changed or cancelled because part of it was refunded."""


class NotEditableError(UserError):
    """Raised when a record of the book must be changed elsewhere, or cannot be changed any more."""
