"""Provide the menu actions and forms to issue, send and cancel dues invoices."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.routes import SendInvoicesRoute
from secretariat.features.association.rules import Territory
from secretariat.features.dues.commands import CreditInvoice, IssueInvoices
from secretariat.features.dues.rows import DueRow
from secretariat.features.dues.rows.invoices import InvoiceBook, InvoiceRow
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.invoice_tax import Taxation
from secretariat.features.dues.text.undeliverable_invoice_warning import format_undeliverable_invoice_warning
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.kit.side_panel_form import SideForm
from secretariat.ui.pdf_preview_and_printing import preview_print
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget

DueMenuAction = tuple[str, Callable[[], object]]


def build_invoice_actions(
    owner: QWidget,
    dues: Sequence[DueRow],
    book: InvoiceBook,
    context: UiContext,
    open_form: Callable[[SideForm], object],
) -> list[DueMenuAction]:
    """Build the (label, callback) menu actions for the invoices of some dues.

    For a single due, each invoice and credit note can be sent or printed again.
    """
    due_ids = {due.id for due in dues}
    documents = [row for row in book.rows if row.due_id in due_ids]
    active = [row for row in documents if row.is_active]
    invoiced = {row.due_id for row in active}
    actions: list[DueMenuAction] = []
    if uninvoiced := [due for due in dues if due.called and not due.is_cancelled and due.id not in invoiced]:
        text = ngettext("Issue the invoice…", "Issue the {count} invoices of this list…", len(uninvoiced))
        actions.append((text, lambda: open_form(build_invoice_form(uninvoiced, book, context.drafts))))
    if len(dues) > 1:
        text = ngettext("Send or print the invoice", "Send or print {count} invoices", len(active))
        route = SendInvoicesRoute(tuple(row.id for row in active))
        return [*actions, (text, partial(context.go_to, route))] if active else actions
    for row in documents:
        actions.append((_("Send {number}", number=row.number), partial(context.go_to, SendInvoicesRoute((row.id,)))))
        actions.append((_("Print {number}…", number=row.number), partial(_print_invoice, owner, context, row)))
        if row.is_active and dues[0].paid:
            title = _("Print {number} with what was paid…", number=row.number)
            actions.append((title, partial(_print_invoice, owner, context, row, is_updated=True)))
    for row in active:
        actions.append(
            (
                _("Cancel the invoice by a credit note…"),
                lambda row=row: open_form(build_credit_note_form(row, book.currency, context.drafts)),  # type: ignore[misc]
            )
        )
    return actions


def _print_invoice(owner: QWidget, context: UiContext, invoice: InvoiceRow, *, is_updated: bool = False) -> None:
    """Preview and print an invoice again, without marking it as sent."""
    write = partial(context.opened.dues_letters.write_invoice, invoice.id, is_updated=is_updated)
    preview_print(
        context,
        owner,
        write,
        title=invoice.number,
        file_name=f"{invoice.number}.pdf",
        progress_title=_("Writing the messages"),
    )


def build_invoice_form(dues: Sequence[DueRow], book: InvoiceBook, drafts: FormDrafts) -> SideForm:
    """Build the form that issues invoices for dues, preselecting the tax of the last invoice."""
    form = FormWidget()
    taxes = ComboField([(regime, _(regime.label)) for regime in Taxation if regime.territory is book.territory])
    taxes.setCurrentIndex(taxes.findData(book.rows[-1].taxation) if book.rows else -1)
    form.add(
        "taxation",
        _("VAT") if book.territory is Territory.METROPOLE else _("TGC"),
        taxes,
        required=True,
        help=_("Your accountant knows which. The amount that is owed stays the same: it holds the tax."),
    )
    if len(dues) == 1:
        form.add("order_reference", _("Member’s order number"), QLineEdit(), help=_("If the member gave you one."))
    form.add_widget(reform := label("", "small", wrap=True))
    form.add_widget(warning := label("", "small", tone="warn", wrap=True))

    def update_notices() -> None:
        taxation = Taxation(taxes.currentData()) if taxes.currentIndex() >= 0 else None
        reform.setText(_(taxation.e_invoicing_notice) if taxation else "")
        warning.setText(format_undeliverable_invoice_warning(dues, book, taxation) if taxation else "")

    taxes.currentIndexChanged.connect(lambda _index: update_notices())
    update_notices()
    total = format_money(sum((due.called for due in dues), ZERO), book.currency)
    sentence = ngettext(
        "{name}, {total}. The invoice gets its number now, and is never changed: only a credit note cancels it.",
        "{count} dues, {total}. The invoices get their numbers now, and never change: only credit notes cancel them.",
        len(dues),
        name=dues[0].name,
        total=total,
    )

    def build_command(values: Mapping[str, Any]) -> IssueInvoices:
        return IssueInvoices(due_ids=tuple(due.id for due in dues), **values)

    verb = ngettext("Issue the invoice", "Issue the invoices", len(dues))
    return SideForm(
        _("Invoice") if len(dues) == 1 else _("Invoices"),
        sentence,
        form,
        build_command,
        verb=verb,
        drafts=drafts,
        draft_name=f"due-invoiced:{dues[0].id}:{len(dues)}",
    )


def build_credit_note_form(invoice: InvoiceRow, currency_code: str, drafts: FormDrafts) -> SideForm:
    """Build the form that cancels an invoice by a credit note."""
    form = FormWidget()
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(), required=True, help=_("Printed on the credit note."))
    total = format_money(invoice.total, currency_code)
    sentence = _(
        "{number}, {total} to {name}: the credit note cancels all of it. The due stays owed, and can be "
        "changed or invoiced again.",
        number=invoice.number,
        total=total,
        name=invoice.name,
    )

    def build_command(values: Mapping[str, Any]) -> CreditInvoice:
        return CreditInvoice(id=invoice.id, reason=values["reason"])

    return SideForm(
        _("Credit note"),
        sentence,
        form,
        build_command,
        verb=_("Issue the credit note"),
        drafts=drafts,
        draft_name=f"invoice-credited:{invoice.id}",
    )
