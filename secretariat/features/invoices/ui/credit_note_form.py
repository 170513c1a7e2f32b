"""Build the forms that cancel or lower an invoice by a credit note."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency
from secretariat.features.invoices.commands import CreditInvoice, LowerInvoice
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget


def build_credit_note_form(invoice: InvoiceRow, currency_code: str, drafts: FormDrafts) -> FormPanel:
    """Build the form that cancels an invoice by a credit note."""
    form = FormWidget()
    form.add_text("reason", pgettext("dues", "Reason"), required=True, help=_("Printed on the credit note."))

    answers = [
        (None, _("To choose")),
        ("no", _("No, it is no longer owed")),
        ("yes", _("Yes, I will invoice it again")),
    ]
    form.add(
        "is_still_owed", _("Is the amount still owed?"), ComboField(answers), missing=_("Say if it is still owed.")
    )
    if len(invoice.receivable_ids) > 1:
        hint = _("To credit a single place, issue a partial credit note instead.")
        form.add_widget(label(hint, "small", wrap=True))

    total = format_money(invoice.remainder, currency_code)
    sentence = _(
        "The credit note cancels all of invoice {number} of {total}, issued to {name}.",
        number=invoice.number,
        total=total,
        name=invoice.name,
    )

    def build_command(values: Mapping[str, Any]) -> CreditInvoice:
        return CreditInvoice(id=invoice.id, reason=values["reason"], is_still_owed=values["is_still_owed"] == "yes")

    return FormPanel(
        form,
        build_command,
        title=_("Credit note"),
        hint=sentence,
        verb=_("Issue the credit note"),
        drafts=drafts,
        draft_name=f"invoice-credited:{invoice.id}",
    )


def build_partial_credit_note_form(invoice: InvoiceRow, currency_code: str, drafts: FormDrafts) -> FormPanel:
    """Build the form that lowers an invoice by a sum, or by one of its places."""
    form = FormWidget()
    amount = PriceEdit(currency=get_currency(currency_code))
    amount.set_taxation(invoice.taxation if invoice.taxation.rate else None)
    if len(invoice.shares) > 1:
        totals = {share.receivable_id: share.total for share in invoice.shares}
        names = [(share.receivable_id, share.text.rpartition(" – ")[2]) for share in invoice.shares]
        places = ComboField([(None, _("All the places")), *names])
        form.add("receivable_id", _("Place to credit"), places, help=_("The person stays registered."))
        places.currentIndexChanged.connect(lambda _index: amount.set_value(totals.get(places.currentData())))

    form.add("amount", _("Amount of the credit note"), amount, required=True)
    form.add_text("reason", pgettext("dues", "Reason"), required=True, help=_("Printed on the credit note."))

    sentence = _(
        "The credit note lowers invoice {number} of {total}, issued to {name}. Any overpayment becomes an advance.",
        number=invoice.number,
        total=format_money(invoice.remainder, currency_code),
        name=invoice.name,
    )
    return FormPanel(
        form,
        lambda values: LowerInvoice(id=invoice.id, **values),
        title=_("Partial credit note"),
        hint=sentence,
        verb=_("Issue the credit note"),
        drafts=drafts,
        draft_name=f"invoice-lowered:{invoice.id}",
    )
