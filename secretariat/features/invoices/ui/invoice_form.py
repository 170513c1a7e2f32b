"""Build the form that issues invoices."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, fields
from typing import Any

from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _, ngettext
from secretariat.core.identifier_validation import check_iban, check_ridet, check_siret
from secretariat.core.locale_formatting import format_money
from secretariat.core.postcode_lookup import check_postcode
from secretariat.features.association.commands import CompleteSender
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.invoices.commands import IssueInvoices, SaveDebtor
from secretariat.features.invoices.rows import DebtorDetails, InvoiceBook, InvoicedDebt
from secretariat.features.invoices.rules import find_order_reference, group_by_invoice
from secretariat.features.invoices.text import format_plain_invoice_warning, format_undeliverable_invoice_warning
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.members import PartyKind
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator


def _list_addressed(offered: Sequence[InvoicedDebt]) -> Sequence[InvoicedDebt]:
    """List the debts whose address need not be typed, or else those of the first invoice."""
    addressed = [debt for debt in offered if debt.non_member is None or debt.non_member.street]
    return addressed or group_by_invoice(offered)[0]


def _add_debtor_fields(form: FormWidget, details: DebtorDetails, territory: Territory, *, is_new: bool) -> None:
    if is_new:
        kinds = [(PartyKind.ORGANISATION, _("A business")), (PartyKind.PERSON, _("An individual"))]
        form.add("kind", _("Issued to"), ComboField(kinds))
    form.add_text("street", _("Address"), required=True)
    form.add_text("postcode", _("Postcode"), span=4)
    form.add_text("city", _("Town"), span=8, required=True)
    form.add_text("country", _("Country"), help=_("Leave empty for France."))
    if territory is Territory.METROPOLE:
        form.add_text("siret", _("SIRET"), help=_("Optional"))
    form.add_text("email", _("E-mail"), help=_("Optional"))
    form.set_values({key: value for key, value in asdict(details).items() if key in form.fields})


def build_invoice_form(offered: Sequence[InvoicedDebt], book: InvoiceBook, context: UiContext) -> FormPanel:
    """Build the form that issues invoices, preselecting the tax of the prices or of the last one alike."""
    debts = _list_addressed(offered)
    count = len(group_by_invoice(debts))
    non_member = debts[0].non_member if count == 1 else None

    form = FormWidget()
    taxes = _add_tax_field(form, book, book.propose_taxation(debts))
    if count == 1:
        form.add_text("order_reference", _("Order number"), help=_("Optional"))
        form.set_values({"order_reference": find_order_reference(debts, book.rows)})
    if non_member is not None:
        _add_debtor_fields(form, non_member, book.seller.territory, is_new=debts[0].party_id is None)

    left_out = ", ".join(dict.fromkeys(debt.name for debt in offered if debt not in debts))
    if left_out:
        missing = _("Invoice these one by one, to type their address: {names}.", names=left_out)
        form.add_widget(label(missing, "small", tone="warn", wrap=True))
    _add_seller_fields(form, taxes, book.seller)
    _add_tax_notices(form, taxes, debts, book)

    def build_command(values: Mapping[str, Any]) -> IssueInvoices:
        debtor_keys = {field.name for field in fields(DebtorDetails)}
        debtor_values = {key: value for key, value in values.items() if key in debtor_keys}
        debtor = None if non_member is None else SaveDebtor(**asdict(non_member) | debtor_values)
        seller_values = {
            key.removeprefix("seller_"): value for key, value in values.items() if key.startswith("seller_")
        }
        return IssueInvoices(
            due_ids=tuple(debt.id for debt in debts),
            taxation=values["taxation"],
            order_reference=values.get("order_reference"),
            debtor=debtor,
            seller=CompleteSender(territory=book.seller.territory, **seller_values),
        )

    return FormPanel(
        form,
        build_command,
        title=_("Invoice") if count == 1 else _("Invoices"),
        hint=_describe_invoices(debts, count, book.currency),
        verb=ngettext("Issue the invoice", "Issue the invoices", count),
        drafts=context.drafts,
        draft_name=f"due-invoiced:{debts[0].id}:{len(debts)}",
    )


def _add_seller_fields(form: FormWidget, taxes: ComboField, seller: AssociationDetail) -> None:
    """Add a field for each detail of the association that an invoice prints and that was never entered."""
    if not (seller.siret or seller.ridet):
        _add_seller_number_field(form, taxes, seller.territory)

    if not seller.has_address:
        check = make_field_validator(lambda text: check_postcode(text, seller.territory.value))
        form.add_text("seller_street", _("Address of the association"), seller.street, required=True)
        form.add_text("seller_postcode", _("Postcode"), seller.postcode, span=4, check=check)
        form.add_text("seller_city", _("Town"), seller.city, span=8, required=True)

    if not seller.iban:
        hint = _("Optional. Needed to be paid by transfer.")
        form.add_text("seller_iban", _("IBAN of the association"), check=make_field_validator(check_iban), help=hint)


def _add_seller_number_field(form: FormWidget, taxes: ComboField, territory: Territory) -> None:
    """Add the field for the SIRET or RIDET, which only an invoice with tax needs."""
    if territory is Territory.METROPOLE:
        key = "seller_siret"
        form.add_text(key, _("SIRET of the association"), required=True, check=make_field_validator(check_siret))
    else:
        key = "seller_ridet"
        form.add_text(key, _("RIDET of the association"), required=True, check=make_field_validator(check_ridet))

    def follow_tax() -> None:
        is_taxed = taxes.currentIndex() >= 0 and bool(Taxation(taxes.currentData()).rate)
        form.set_required(key, is_taxed)
        form.fields[key].setVisible(is_taxed or bool(form.value(key)))

    taxes.currentIndexChanged.connect(lambda _index: follow_tax())
    follow_tax()


def _add_tax_field(form: FormWidget, book: InvoiceBook, proposed: Taxation | None) -> ComboField:
    territory = book.seller.territory
    taxes = ComboField([(regime, _(regime.label)) for regime in Taxation if regime.territory is territory])
    taxes.setCurrentIndex(taxes.findData(proposed) if proposed else -1)
    form.add(
        "taxation",
        _("VAT") if territory is Territory.METROPOLE else _("TGC"),
        taxes,
        required=True,
        help=_("If in doubt, ask your accountant. The amount owed does not change: it includes the tax."),
    )
    return taxes


def _add_tax_notices(form: FormWidget, taxes: ComboField, debts: Sequence[InvoicedDebt], book: InvoiceBook) -> None:
    """Add the notice and the warning about electronic invoicing, which follow the chosen tax."""
    notice = label("", "small", wrap=True)
    warning = label("", "small", tone="warn", wrap=True)
    form.add_widget(notice)
    form.add_widget(warning)
    typed_keys = form.fields.keys() & {"siret", "email"}  # of a debtor who is not a member

    def update_notices() -> None:
        taxation = Taxation(taxes.currentData()) if taxes.currentIndex() >= 0 else None
        notice.setText(_(taxation.e_invoicing_notice) if taxation else "")
        if taxation is None or not taxation.is_vat:
            warning.setText("")
        elif not typed_keys:
            warning.setText(format_undeliverable_invoice_warning(debts, book, taxation))
        else:
            is_addressed = any(form.value(key) for key in typed_keys)
            warning.setText("" if is_addressed else format_plain_invoice_warning([debts[0].name]))

    for key in typed_keys:
        form.get_control(key, QLineEdit).textChanged.connect(lambda _text: update_notices())
    taxes.currentIndexChanged.connect(lambda _index: update_notices())
    update_notices()


def _describe_invoices(debts: Sequence[InvoicedDebt], invoice_count: int, currency: str) -> str:
    name = debts[0].name
    if len(debts) > 1:
        name += ", " + ngettext("{count} place", "{count} places", len(debts))
    return ngettext(
        "{name}, {total}. The invoice gets its number now. Only a credit note can cancel it.",
        "{count} invoices, {total}. They get their numbers now. Only credit notes can cancel them.",
        invoice_count,
        name=name,
        total=format_money(sum((debt.amount for debt in debts), ZERO), currency),
    )
