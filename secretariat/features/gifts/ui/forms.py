"""Build the side forms of the gifts page."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.countries import parse_country_code
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.money import EUR
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.gifts.commands import CancelTaxReceipt, IssueTaxReceipt, SaveEntitlement
from secretariat.features.gifts.rows import (
    DonorDetails,
    DonorRow,
    EntitlementRow,
    Gift,
    GiftBook,
    TaxReceiptRow,
    is_ready_for_receipt,
    list_pending_in,
)
from secretariat.features.gifts.rules import BeneficiaryQuality
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.ui.context import UiContext
from secretariat.ui.kit.file_button import FileButton
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget

_MAX_LISTED_NAMES = 8


def _list_methods() -> list[tuple[PaymentMethod, str]]:
    return [(method, _(text)) for method, text in PAYMENT_METHOD_LABELS.items() if method is not PaymentMethod.UNKNOWN]


def _show_fields_for(form: FormWidget, choice: ComboField, value: object, *keys: str) -> None:
    """Show some fields only while a choice has a value."""

    def update() -> None:
        for key in keys:
            form.fields[key].setHidden(choice.value() != value)

    choice.currentIndexChanged.connect(lambda _index: update())
    update()


def build_entitlement_form(context: UiContext, entitlement: EntitlementRow) -> FormPanel:
    """Build the form in which the association states that it may issue tax receipts, and completes its identity."""
    form = FormWidget()
    quality = ComboField([(None, ""), *((kind, _(kind.label)) for kind in BeneficiaryQuality)])
    form.add("quality", _("Type of organisation"), quality, required=True)
    form.add_text("decree", _("Decree"), help=_("Its date, and that of its publication."))
    _add_identity_fields(form, entitlement)
    _add_signatory_fields(form, context, entitlement)
    form.add_checkbox("is_confirmed", _("Confirmation"), text=_("We may issue tax receipts"))

    stored = {key: value for key, value in asdict(entitlement).items() if key in form.fields}
    form.set_values(stored | entitlement.missing)
    _show_fields_for(form, quality, BeneficiaryQuality.PUBLIC_UTILITY, "decree")
    warning = _(
        "Only an association of general interest may issue tax receipts: it must be non-profit and not serve a small "
        "circle of people. An undue receipt is fined. If in doubt, ask the tax office for a ruling (“rescrit”)."
    )

    def build_command(values: Mapping[str, Any]) -> SaveEntitlement:
        fields = dict(values)
        fields["signature"] = Path(values["signature"]) if values["signature"] else None
        if entitlement.purpose and fields["purpose"] == entitlement.purpose:
            del fields["purpose"]  # it may have been changed in the settings meanwhile
        return SaveEntitlement(version=entitlement.version, **fields)

    return FormPanel(
        form,
        build_command,
        title=_("Tax receipts"),
        hint=warning,
        verb=_("Save"),
        drafts=context.drafts,
        draft_name="tax-entitlement",
    )


def _add_identity_fields(form: FormWidget, entitlement: EntitlementRow) -> None:
    """Add the association's purpose, and its address and RNA number if they are missing."""
    purpose = QPlainTextEdit()
    form.add("purpose", _("Purpose, as in the statutes"), purpose, required=True)
    purpose.setFixedHeight(64)

    if "city" in entitlement.missing:
        form.add_text("street", _("Address of the association"), required=True)
        form.add_text("postcode", _("Postcode"), span=4, required=True)
        form.add_text("city", _("Town"), span=8, required=True)
    if "rna" in entitlement.missing:
        form.add_text("rna", _("RNA number"), required=True, help=_("W and nine digits"))


def _add_signatory_fields(form: FormWidget, context: UiContext, entitlement: EntitlementRow) -> None:
    form.add_text("signatory_name", _("Signed by"), span=6, required=True)
    form.add_text("signatory_title", _("Position"), span=6, required=True)

    current = _("Replace the image…") if entitlement.has_signature else ""
    signature = FileButton(context, _("Image of the signature"), current, [(_("Images"), "*.png *.jpg *.jpeg")])
    hint = _("Without it, receipts are printed and signed by hand.")
    form.add("signature", _("Image of the signature"), signature, help=hint)


def build_tax_receipt_form(context: UiContext, donor: DonorRow, gift: Gift, *, is_yearly: bool) -> FormPanel:
    """Build the form that issues the receipt of a gift, or of all its donor's gifts of that calendar year."""
    of_year = list_pending_in(donor, gift.given_on.year)

    form = FormWidget()
    kind = ComboField([("person", _("An individual")), ("company", _("A business"))])
    form.add("scope", _("Receipt for"), ComboField(_list_scopes(gift, of_year, is_yearly=is_yearly)))
    form.add("kind", _("Donor"), kind)
    country = _add_donor_fields(form, donor)
    if any(other.lacks_method for other in of_year):
        form.add("method", pgettext("gift", "Paid by"), ComboField([(None, ""), *_list_methods()]))

    details = {key: value for key, value in asdict(donor.details).items() if key in form.fields}
    details["kind"] = "company" if donor.details.is_company else "person"
    details["country"] = donor.details.foreign_country
    if donor.details.is_minor:
        details["name"] = ""
    form.set_values(details)

    _show_fields_for(form, kind, "company", "legal_form", "siren")
    _mark_required_fields(form, country.text())
    country.textChanged.connect(lambda text: _mark_required_fields(form, text))

    def build_command(values: Mapping[str, Any]) -> IssueTaxReceipt:
        fields = dict(values)
        chosen = of_year if fields.pop("scope") == "year" else [gift]
        keys = tuple(other.key for other in chosen)
        return IssueTaxReceipt(gift_keys=keys, is_company=fields.pop("kind") == "company", **fields)

    return FormPanel(
        form,
        build_command,
        title=_("Tax receipt"),
        hint=_("The receipt gets its number now and cannot be changed afterwards."),
        verb=_("Issue the receipt"),
        drafts=context.drafts,
        draft_name=f"tax-receipt:{gift.transaction_id}",
    )


def _list_scopes(gift: Gift, of_year: list[Gift], *, is_yearly: bool) -> list[tuple[str, str]]:
    """List what a receipt may cover, the proposed choice first: one gift, or all those of its calendar year."""
    amount = format_money(gift.amount, EUR)
    single = ("gift", _("The gift of {date} ({amount})", date=format_short_date(gift.given_on), amount=amount))
    if len(of_year) <= 1:
        return [single]

    total = format_money(sum((other.amount for other in of_year), ZERO), EUR)
    text = _("The {count} gifts of {year} ({amount})", count=len(of_year), year=str(gift.given_on.year), amount=total)
    yearly = ("year", text)
    return [yearly, single] if is_yearly else [single, yearly]


def _add_donor_fields(form: FormWidget, donor: DonorRow) -> QLineEdit:
    """Add the donor's name and address, and return the control of the country."""
    name_help = _("This member is a minor. Enter the adult who paid.") if donor.details.is_minor else ""
    form.add_text("name", _("Full name"), required=True, help=name_help)
    form.add_text("legal_form", _("Legal form"))
    form.add_text("siren", _("SIREN"))

    form.add_text("street", _("Address"), required=True)
    form.add_text("postcode", _("Postcode"), span=6)
    form.add_text("city", _("Town"), span=6, required=True)
    country = QLineEdit()
    form.add("country", _("Country"), country, help=_("Leave empty for France."))
    if donor.party_id is None:
        form.add_text("email", _("E-mail"), help=_("Optional. Used to send the receipt."))
    return country


def _mark_required_fields(form: FormWidget, country: str) -> None:
    """Mark the fields that a receipt requires in a country. A company's fields are hidden for an individual."""
    blank = DonorDetails(name="", is_company=True, country=parse_country_code(country) or "FR")
    required = blank.list_missing_fields()
    for key, field in form.fields.items():
        field.mark_required(key in required)


def build_yearly_receipts_form(context: UiContext, book: GiftBook) -> FormPanel:
    """Build the form that issues one receipt per donor; its command is the calendar year."""
    shown_year = book.declaration.period.starts_on.year
    years = {gift.given_on.year for donor in book.all_donors for gift in donor.pending} or {shown_year}

    form = FormWidget()
    choice = ComboField([(year, str(year)) for year in sorted(years, reverse=True)])
    form.add("year", _("Gifts of the calendar year"), choice)
    summary = label("", wrap=True)
    warning = label("", "small", tone="warn", wrap=True)
    form.add_widget(summary)
    form.add_widget(warning)

    def update_summary() -> None:
        summary_text, warning_text = _describe_yearly_receipts(book, choice.value())
        summary.setText(summary_text)
        warning.setText(warning_text)

    form.set_values({"year": shown_year if shown_year in years else max(years)})
    choice.currentIndexChanged.connect(lambda _index: update_summary())
    update_summary()
    return FormPanel(
        form,
        lambda values: values["year"],
        title=_("Receipts of the year"),
        hint=_("Each donor gets one receipt for the gifts that have none yet."),
        verb=_("Issue the receipts"),
        drafts=context.drafts,
        draft_name="tax-receipts",
    )


def _describe_yearly_receipts(book: GiftBook, calendar_year: int) -> tuple[str, str]:
    """Return the number and total of the receipts that are ready, and a warning about the other donors, if any."""
    ready_totals = []
    names = []
    for donor in book.all_donors:
        gifts = list_pending_in(donor, calendar_year)
        if not gifts:
            continue
        if is_ready_for_receipt(donor.details, gifts):
            ready_totals.append(sum((gift.amount for gift in gifts), ZERO))
        else:
            names.append(donor.details.name)

    summary = ngettext(
        "{count} tax receipt for a total of {total}",
        "{count} tax receipts for a total of {total}",
        len(ready_totals),
        total=format_money(sum(ready_totals, ZERO), EUR),
    )
    if not names:
        return summary, ""

    warning = ngettext(
        "Details are missing for {count} donor ({names}). Issue that receipt from the list of donors.",
        "Details are missing for {count} donors ({names}). Issue their receipts from the list of donors.",
        len(names),
        names=format_list(names) if len(names) <= _MAX_LISTED_NAMES else ", ".join(names[:_MAX_LISTED_NAMES]) + "…",
    )
    return summary, warning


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
