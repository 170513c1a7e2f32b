"""Build the form that issues one tax receipt."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from PySide6.QtWidgets import QLineEdit

from secretariat.core.countries import parse_country_code
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import EUR
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.gifts.commands import IssueTaxReceipt
from secretariat.features.gifts.rows import (
    DonorDetails,
    DonorRow,
    Gift,
    list_pending_in,
)
from secretariat.features.gifts.ui.dependent_fields import show_fields_for
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget


def _list_methods() -> list[tuple[PaymentMethod, str]]:
    return [(method, _(text)) for method, text in PAYMENT_METHOD_LABELS.items() if method is not PaymentMethod.UNKNOWN]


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

    show_fields_for(form, kind, "company", "legal_form", "siren")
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
