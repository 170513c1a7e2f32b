"""Define the errors that end an action with a message to the user instead of a traceback."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.i18n import N_, _, screen_language


class SecretariatError(Exception):
    """Carry a user-facing message: an ``N_`` template and its values, translated when displayed."""

    def __init__(self, message: str, **values: object) -> None:
        super().__init__(message)
        self.message = message
        self.values = values

    @screen_language()
    def __str__(self) -> str:
        return _(self.message, **self.values) if self.values else _(self.message)


class UserError(SecretariatError):
    """Raised when a request is rejected for a reason that the user can correct; nothing was changed."""


class NotFoundError(UserError):
    """Raised when the requested record does not exist, or no longer exists."""


class StaleRecordError(UserError):
    """Raised when someone else changed the record after it was read."""

    def __init__(self, message: str | None = None, **values: object) -> None:
        super().__init__(
            message or N_("This record was changed in the meantime. Reopen it, then make your change again."),
            **values,
        )


class DuplicatePaymentError(UserError):
    """Raised when a similar payment exists; the user must confirm that the new one is distinct."""


class ValidationError(UserError):
    """Raised when fields of a request are invalid; ``errors`` maps each field name to its error."""

    def __init__(self, errors: Mapping[str, UserError]) -> None:
        self.errors = dict(errors)
        first = next(iter(self.errors.values()))
        super().__init__(first.message, **first.values)


class InfrastructureError(SecretariatError):
    """Raised for system failures such as a full disk, locked file or unreachable server; a retry may succeed."""


class ReopenRequiredError(InfrastructureError):
    """Raised when the file is no longer the one that was opened; it must be reopened, as retrying cannot help."""


class OperationCancelledError(Exception):
    """Raised when the user stops an action, which then changes nothing. Never displayed."""
