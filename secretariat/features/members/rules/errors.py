"""Define the user errors of the members feature."""

from __future__ import annotations

from secretariat.core.errors import UserError


class NumberTakenError(UserError):
    """Raised when another member holds the number."""


class NameTakenError(UserError):
    """Raised when a category or college already has the name."""


class InUseError(UserError):
    """Raised when a record to remove is still referenced elsewhere."""


class WrongStateError(UserError):
    """Raised when a membership cannot move to the requested state."""


class TwoRepresentativesError(UserError):
    """Raised when an organisation would have more than one representative at a time."""


class NoCategoryError(UserError):
    """Raised when a member has no existing category."""


class NotAdmittedError(UserError):
    """Raised when a member would become active without the board decision that the statutes require."""


class CollegeWeightsExceededError(UserError):
    """Raised when the shares of the colleges would add up to more than 100 %."""
