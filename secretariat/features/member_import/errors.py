"""Define the reasons why a file is refused as a list of members."""

from __future__ import annotations

from secretariat.core.errors import UserError


class NoNameColumnError(UserError):
    """Raised when no column of an imported file holds a member's name."""


class NotMemberListError(UserError):
    """Raised when an imported file seems to list something other than members. The user may import it anyway."""


class OnlinePaymentsListError(NotMemberListError):
    """Raised when an imported file is HelloAsso's list of payments, whose payers need not be members."""


class StatementListError(NotMemberListError):
    """Raised when an imported table looks like a bank statement."""


class TicketListError(NotMemberListError):
    """Raised when an imported file lists an event's tickets, whose holders are not members."""


class UnknownListKindError(UserError):
    """Raised when a list may be of payments or of enrolments, and the user has not said which."""


class UndatedPaymentsError(UserError):
    """Raised when neither a list nor the user dates the payments of a season that is over."""


class UnchosenRateError(UserError):
    """Raised when a list gives no rate for some new members, and the user has not chosen theirs."""


class UnknownInstalmentsError(UserError):
    """Raised when the user has not said whether the campaign of a list of orders has instalments."""


class UnknownDepositError(UserError):
    """Raised when the user has not said whether orders below the price are deposits."""


class UnknownTaxError(UserError):
    """Raised when neither the titles of a list nor the user say whether its amounts include the tax."""


class UnpricedSeasonError(UserError):
    """Raised when a list is for a past season whose rates the user has not given."""


class LoweredDuesError(UserError):
    """Online orders lower existing dues, and the user has not said whether they should."""


class ProtectedDuesError(UserError):
    """Raised when a list changes dues that were requested or paid, and the user has not said whether it should."""
