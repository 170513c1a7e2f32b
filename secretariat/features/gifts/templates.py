"""Define the letter template of tax receipts, and its merge fields."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, TemplateType

TAX_RECEIPT = TemplateType(
    name="tax_receipt",
    label=N_("Tax receipt"),
    fields=add_common_fields(
        {
            "tax_receipt": MergeField(label=N_("Number of the tax receipt"), is_personal=True),
            "gift_total": MergeField(label=N_("Amount given"), is_personal=True),
        }
    ),
)
