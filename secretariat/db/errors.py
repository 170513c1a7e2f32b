"""Define the errors of the database layer."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.roles import Role


class WrongFileError(UserError):
    """Raised when a file is not an association's database, is damaged, or comes from another version."""


class WrongPasswordError(InfrastructureError):
    """Raised when the database server rejects the user name or password."""


class MissingDatabaseError(InfrastructureError):
    """Raised when the server has no database of the given name."""


class DamagedFileError(WrongFileError):
    """Raised when a database file is corrupt and needs to be repaired."""


class ReadOnlyError(UserError):
    """Raised when a change is attempted by someone who may only read; the message says why."""

    def __init__(self, message: str = "", **values: object) -> None:
        super().__init__(message or N_("You can only read: nothing can be changed here."), **values)


class RoleError(ReadOnlyError):
    """Raised when the user's role does not allow a change; the message names whom to ask."""

    def __init__(self, role: Role, names: Sequence[str]) -> None:
        *others, last = names or [_("the person in charge of the file")]
        if others:
            people = pgettext("ask someone", "{names} or {name}").format(names=", ".join(others), name=last)
        else:
            people = last
        super().__init__(
            N_("Your role, “{role}”, does not allow this change: ask {name}."), role=_(role.label), name=people
        )


class UnknownUserError(ReadOnlyError):
    """Raised when a change is attempted by someone who has not said which user she is."""

    def __init__(self) -> None:
        super().__init__(N_("To change anything, first say who you are: click the circle at the top right."))


class DoubtfulDateError(UserError):
    """Raised when something would be dated by a computer whose date is neither plausible nor confirmed."""


class UndoConflictError(UserError):
    """Raised when the rows of an action to undo were changed afterwards."""


class UndoDependencyError(UndoConflictError):
    """Raised when later records depend on the rows created by an action to undo."""

    def __init__(self, message: str = "", **values: object) -> None:
        super().__init__(
            message or N_("This action can no longer be undone because later entries depend on it. Delete them first."),
            **values,
        )
