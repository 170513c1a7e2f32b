"""Define the closed lists of tax receipts, and their error."""

from __future__ import annotations

import enum

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices

NOT_IN_NEW_CALEDONIA = N_(
    "New Caledonia has its own tax rules, so French tax receipts cannot be issued. Ask its tax office for its form."
)

GENERAL_INTEREST_WORDING = N_(
    "Charity or body of general interest of a philanthropic, educational, scientific, social, humanitarian, sporting, "
    "family or cultural character, or contributing to equality between women and men, to the promotion of the artistic "
    "heritage, to the defence of the natural environment or to the spread of French culture, language and science"
)
"""The full wording of the cerfa forms (CGI art. 200, 1, b), which is too long for a list of choices."""


class BeneficiaryQuality(TextChoices):
    """List the usual grounds on which an association may issue tax receipts (CGI art. 200 and 238 bis)."""

    GENERAL_INTEREST = "general_interest", N_("Charity or body of general interest")
    PUBLIC_UTILITY = "public_utility", N_("Association recognised as of public utility")
    AID = "aid", N_("Body that gives meals, care or housing to people in difficulty")
    WORSHIP = "worship", N_("Religious or charitable association")


class ReceiptNeed(enum.Enum):
    """List what a gift still needs with respect to its tax receipt."""

    NOTHING = enum.auto()  # it has its receipt, has no donor, or went back
    RECEIPT = enum.auto()
    DETAILS = enum.auto()  # a receipt, for which the address or another mention is missing
    CANCELLATION = enum.auto()


class TaxReceiptError(UserError):
    """Raised when a tax receipt cannot be issued, or when an action would make one untrue."""
