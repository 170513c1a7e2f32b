"""Define the errors raised by period locks."""

from __future__ import annotations

from secretariat.core.errors import UserError, ValidationError


class PeriodLockedError(UserError):
    """Raised when an action would change a locked period; ``payment_id`` is the payment involved, if any."""

    payment_id: int | None = None


class LockedDateError(ValidationError, PeriodLockedError):
    """Raised when an entered date is in a locked period; shown beside its field."""
