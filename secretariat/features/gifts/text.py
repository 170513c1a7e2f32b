"""Describe the state of tax receipts and of their declaration."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_money
from secretariat.core.money import EUR
from secretariat.features.gifts.rows import GiftDeclaration, TaxReceiptRow


def format_declaration(declaration: GiftDeclaration) -> str:
    """Format the two figures that the tax office asks for."""
    return ngettext(
        "{count} tax receipt for a total of {total}",
        "{count} tax receipts for a total of {total}",
        declaration.count,
        total=format_money(declaration.total, EUR),
    )


def format_declaration_deadline(declaration: GiftDeclaration) -> str:
    """Say whether and by when a year's receipts are to be declared."""
    if not declaration.count:
        return _("Without a tax receipt, there is nothing to declare.")
    if declaration.is_declared:
        return _("These figures were declared to the tax office.")
    return _("Declare these two figures online to the tax office by {date}.", date=format_date(declaration.deadline))


def format_receipt_state(receipt: TaxReceiptRow) -> str:
    if receipt.cancelled_on is not None:
        return pgettext("tax receipt", "Cancelled")
    return _("Receipt to cancel") if receipt.must_be_cancelled else pgettext("tax receipt", "Issued")
