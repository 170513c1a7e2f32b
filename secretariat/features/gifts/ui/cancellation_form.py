"""Build the form that cancels a tax receipt."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.features.gifts.commands import CancelTaxReceipt
from secretariat.features.gifts.rows import (
    TaxReceiptRow,
)
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget


def build_receipt_cancellation_form(context: UiContext, receipt: TaxReceiptRow) -> FormPanel:
    form = FormWidget()
    form.add_text("reason", pgettext("dues", "Reason"), required=True)
    return FormPanel(
        form,
        lambda values: CancelTaxReceipt(id=receipt.id, **values),
        title=_("Cancel the tax receipt {number}", number=receipt.number),
        hint=_("Tell {name} not to use this receipt. You can then issue another one.", name=receipt.donor.name),
        verb=_("Cancel the receipt"),
        drafts=context.drafts,
        draft_name=f"tax-receipt-cancelled:{receipt.id}",
    )
