"""Name what a list of members may be."""

from enum import StrEnum


class ListKind(StrEnum):
    """What a file is, which decides who is enrolled and what its amounts mean."""

    CONTACTS = "contacts"
    """Contact details: nobody is enrolled by the list, and no sum is read."""
    ENROLMENTS = "enrolments"
    """The members of a season, whether they have paid or not."""
    PAYMENTS = "payments"
    """One line for each payment. No amount sets a due."""


class ListedTax(StrEnum):
    """The answers to whether a list's amounts include the tax, for the columns whose titles do not say."""

    INCLUDED = "included"
    EXCLUDED = "excluded"
    ONLY_IN_PAYMENTS = "only-in-payments"
