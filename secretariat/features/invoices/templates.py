"""Define the letter templates of invoices and credit notes, and their merge fields."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.dues.text.letter_template_types import OWED_FIELDS, PAYMENT_INSTRUCTIONS
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, Placeholder, TemplateType

PARTIES = Placeholder(
    mark="[émetteur et client]", label=N_("Issuer and customer"), origin=N_("details as of the invoice date")
)
INVOICE_LINES = Placeholder(
    mark="[détail de la facture]", label=N_("Invoice details"), origin=N_("details as of the invoice date")
)
_INVOICE_FIELDS = {
    "invoice": MergeField(label=N_("Number of the invoice or credit note"), is_personal=True),
    "invoice_total": MergeField(label=N_("Total with tax"), is_personal=True),
}
DUES_INVOICE = TemplateType(
    name="invoice",
    label=N_("Invoice"),
    fields=add_common_fields(
        _INVOICE_FIELDS
        | {name: OWED_FIELDS[name] for name in ("received", "owed")}
        | {
            "pay_by": MergeField(
                label=N_("Day by which to pay"),
                is_personal=True,
                if_so=N_("there is time to pay"),
                if_not=N_("it is to be paid at once"),
            ),
            "for_dues": MergeField(if_so=N_("the invoice is for dues"), if_not=N_("the invoice is for something else")),
            "cheques_held": MergeField(
                if_so=N_("cheques kept for later cover the invoice"),
                if_not=N_("cheques kept for later do not cover the invoice"),
            ),
            "in_euros": MergeField(if_so=N_("the dues are in euros"), if_not=N_("the dues are not in euros")),
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(PARTIES, INVOICE_LINES, PAYMENT_INSTRUCTIONS),
)
_CREDIT_FIELDS = {
    "still_owed": MergeField(
        label=N_("Amount that is still owed"),
        is_personal=True,
        if_so=N_("the amount is still owed"),
        if_not=N_("the amount is no longer owed"),
    ),
    "credit_reason": MergeField(label=N_("Reason of the credit note"), is_personal=True),
}
DUES_CREDIT_NOTE = TemplateType(
    name="credit_note",
    label=N_("Credit note"),
    fields=add_common_fields(
        _INVOICE_FIELDS
        | {"cancelled_invoice": MergeField(label=N_("Invoice that is cancelled"), is_personal=True)}
        | _CREDIT_FIELDS,
        MergeFieldOrigin.DUES,
    ),
    placeholders=(PARTIES, INVOICE_LINES),
    required_fields=(("cancelled_invoice",),),
)
PARTIAL_CREDIT_NOTE = TemplateType(
    name="partial_credit_note",
    label=N_("Partial credit note"),
    fields=add_common_fields(
        _INVOICE_FIELDS
        | {"credit_reason": _CREDIT_FIELDS["credit_reason"]}
        | {"lowered_invoice": MergeField(label=N_("Invoice that is lowered"), is_personal=True)},
        MergeFieldOrigin.DUES,
    ),
    placeholders=(PARTIES, INVOICE_LINES),
    required_fields=(("lowered_invoice",),),
)


def get_template(invoice: InvoiceRow) -> TemplateType:
    if invoice.lowers:
        return PARTIAL_CREDIT_NOTE
    return DUES_CREDIT_NOTE if invoice.cancels else DUES_INVOICE
