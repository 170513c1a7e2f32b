"""Show the list of invoices and credit notes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QPushButton

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, MemberRoute, Route
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.invoices.routes import InvoiceRoute
from secretariat.features.invoices.rows import InvoiceBook, InvoicedDebt, ListedInvoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.ui.actions import print_invoice_copy, send_invoices
from secretariat.features.invoices.ui.credit_note_form import build_credit_note_form, build_partial_credit_note_form
from secretariat.features.invoices.ui.invoice_form import build_invoice_form
from secretariat.features.ledger.routes import InvoiceReceivablesRoute
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.actions import act
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button

if TYPE_CHECKING:
    from secretariat.application import Application


class InvoicesPage(ListPage[ListedInvoice]):
    """List the invoices and credit notes. They are issued from what is owed, and never edited or deleted."""

    permission = Permission.MONEY
    title = N_("Invoices")
    search_hint = N_("Name or reference")
    empty_icon = "file"
    empty_title = N_("No invoice")
    empty_hint = N_("To issue an invoice, right-click a due, a participant in an event or an amount to receive.")

    def build_empty_actions(self) -> list[QPushButton]:
        return [button(_("See the dues"), "primary", on=lambda: self.context.go_to(DuesRoute()))]

    def load(self, app: Application) -> Sequence[ListedInvoice]:
        return app.service(InvoicesService).listed_invoices()

    def add_columns(self, columns: Columns[ListedInvoice]) -> None:
        columns.add_text("number", _("No."), lambda row: row.invoice.number, width=136, is_brief=True)
        columns.add_date("issued_on", _("Date"), lambda row: row.invoice.issued_on)
        columns.add_name("name", _("Name"), lambda row: row.invoice.name)
        columns.add_text("reference", _("Reference"), lambda row: row.debt.reference, width=136, kind="muted")
        columns.add_number("total", _("Total"), lambda row: row.signed_total, _format_total, width=120)
        columns.add_status("state", pgettext("dues", "State"), _get_status, width=150)

    def list_filters(self) -> list[tuple[str, str, Callable[[ListedInvoice], bool]]]:
        return [
            ("open", pgettext("dues", "To collect"), lambda row: row.invoice.is_active and row.debt.balance > 0),
            ("credit_notes", _("Credit notes"), lambda row: row.invoice.is_credit_note),
        ]

    def format_footer(self, rows: Sequence[ListedInvoice]) -> str:
        count = super().format_footer(rows)
        total = sum((row.signed_total for row in rows), ZERO)
        return f"{count} · {format_money(total, rows[0].currency)}" if rows else count

    def summarize(self, row: ListedInvoice) -> RecordSummary:
        invoice = row.invoice
        return RecordSummary(
            invoice.number,
            (invoice.name, format_short_date(invoice.issued_on)),
            {
                _("Invoice details"): "\n".join(text for text, _amount in invoice.lines),
                _("Total"): f"{_format_total(row)} · {_(invoice.taxation.label)}",
                _("Order number"): invoice.order_reference,
                _("Invoice that is cancelled"): invoice.cancels,
                _("Invoice that is lowered"): invoice.lowers,
                _("Credit note to deduct"): "\n".join(
                    f"{note.number} · {format_money(note.total, row.currency)}" for note in invoice.lowered_by
                ),
                _("Reason of the credit note"): invoice.reason,
                _("Credit note"): invoice.cancelled_by,
            },
            _get_status(row),
        )

    def list_actions(self, row: ListedInvoice) -> list[MenuItem]:
        context = self.context
        invoice = row.invoice
        print_copy = partial(print_invoice_copy, self, context, invoice)

        actions: list[MenuItem] = [
            (_("Send"), partial(send_invoices, context, (row.id,)), self.permission),
            (_("Print…"), print_copy, True),
        ]
        if invoice.is_active and row.debt.balance > 0:
            pay = partial(open_payment_form, self, context, receivable_id=invoice.receivable_ids[0])
            actions.append((_("Record a payment…"), pay, self.permission))
        if invoice.is_active and row.debt.paid:
            title = _("Print {number} with its payments…", number=invoice.number)
            actions.append((title, partial(print_copy, is_updated=True), True))

        if invoice.is_active:
            actions.append((_("Cancel the invoice by a credit note…"), partial(self._cancel, row), self.permission))
            actions.append((_("Issue a partial credit note…"), partial(self._lower, row), self.permission))
        elif row.debt.is_invoiceable and not invoice.lowers:
            route = InvoiceReceivablesRoute(invoice.receivable_ids)
            actions.append((_("Invoice again…"), partial(self.go_to, route), self.permission))

        if row.is_for_member:
            actions.append((_("Open the record"), partial(context.go_to, MemberRoute(invoice.party_id)), True))
        return actions

    def go_to(self, route: Route) -> None:
        """Select a route's invoice, or open the form for its receivables that have none."""
        if isinstance(route, InvoiceRoute):
            self.select_row(route.invoice_id)
        elif isinstance(route, InvoiceReceivablesRoute):
            service = self.context.opened.service(InvoicesService)

            def load(_progress: object) -> tuple[list[InvoicedDebt], InvoiceBook]:
                debts = service.debts_to_invoice(route.receivable_ids)
                return debts, service.invoices([debt.party_id for debt in debts])

            act(self.context, load, on_done=lambda loaded: self._offer_invoices(route, *loaded), owner=self)

    @needs(Permission.MONEY)
    def _offer_invoices(self, route: InvoiceReceivablesRoute, debts: Sequence[InvoicedDebt], book: InvoiceBook) -> None:
        asked_ids = set(route.receivable_ids)
        issued_ids = [row.id for row in book.rows if row.is_active and asked_ids.intersection(row.receivable_ids)]
        offered = [debt for debt in debts if debt.is_invoiceable]
        if issued_ids and not offered:
            self.select_row(issued_ids[0])
            return
        if not debts:
            return

        def on_issued(invoice_ids: tuple[int, ...]) -> None:
            self.select_row(invoice_ids[-1])
            send_invoices(self.context, invoice_ids)

        form = build_invoice_form(offered or debts, book, self.context)  # the service says why there is nothing
        self.pane.show_form(form, self.context.opened.service(InvoicesService).issue_invoices, on_issued)

    def _cancel(self, row: ListedInvoice) -> None:
        self.pane.show_form(
            build_credit_note_form(row.invoice, row.currency, self.context.drafts),
            self.context.opened.service(InvoicesService).credit_invoice,
            lambda note_id: send_invoices(self.context, (note_id,)),
        )

    def _lower(self, row: ListedInvoice) -> None:
        self.pane.show_form(
            build_partial_credit_note_form(row.invoice, row.currency, self.context.drafts),
            self.context.opened.service(InvoicesService).lower_invoice,
            lambda note_id: send_invoices(self.context, (note_id,)),
        )


def _format_total(row: ListedInvoice) -> str:
    return format_money(row.signed_total, row.currency)


def _get_status(row: ListedInvoice) -> PillSpec:
    if row.invoice.is_credit_note:
        return PillSpec(text=_("Credit note"), tone="plum")
    if row.invoice.cancelled_by:
        return PillSpec(text=pgettext("invoice", "Cancelled"))
    if row.debt.held and not row.debt.unpaid:
        return PillSpec(text=_("Deferred cheques"), tone="info", sign="done")
    if row.debt.balance > 0:
        return PillSpec(text=pgettext("dues", "To collect"), tone="info", sign="wait")
    return PillSpec(text=pgettext("invoice", "Paid"), tone="ok", sign="done")
