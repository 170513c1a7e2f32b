"""Offer the actions on invoices in the menus of dues."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TypeVar

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.ui.shared.hookspecs import DueMenuAction
from secretariat.features.invoices.commands import CreditInvoice, LowerInvoice
from secretariat.features.invoices.rows import InvoiceBook, InvoicedDebt
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.ui.actions import print_invoice_copy, send_invoices
from secretariat.features.invoices.ui.credit_note_form import build_credit_note_form, build_partial_credit_note_form
from secretariat.features.invoices.ui.invoice_form import build_invoice_form
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.form_panel import FormPanel

C = TypeVar("C")


class InvoiceMenu:
    """Add the actions on invoices to the menus of a view of dues. New invoices are opened for sending."""

    def __init__(self, view: QWidget, context: UiContext, show_form: Callable[[FormPanel], object]) -> None:
        self._view = view
        self._context = context
        self._show_form = show_form
        self._service = context.opened.service(InvoicesService)
        self._book: InvoiceBook | None = None
        LiveQuery(view, context, lambda app: app.service(InvoicesService).invoices(), self._keep_book)

    def _keep_book(self, book: InvoiceBook) -> None:
        self._book = book

    def build_actions(self, dues: Sequence[DueRow]) -> list[DueMenuAction]:
        """Build the actions on some dues. For a single due, each invoice and credit note can be sent or printed."""
        book = self._book
        if book is None:
            return []

        due_ids = {due.id for due in dues}
        documents = [row for row in book.rows if due_ids.intersection(row.receivable_ids)]
        active = [row for row in documents if row.is_active]
        invoiced_ids = {due_id for row in active for due_id in row.receivable_ids}
        uninvoiced = [due for due in dues if due.called and not due.is_cancelled and due.id not in invoiced_ids]

        actions: list[DueMenuAction] = []
        if uninvoiced:
            text = ngettext("Issue the invoice…", "Issue the {count} invoices of this list…", len(uninvoiced))
            actions.append((text, partial(self._issue, uninvoiced)))

        if len(dues) > 1:
            if active:
                text = ngettext("Send or print the invoice", "Send or print {count} invoices", len(active))
                actions.append((text, partial(send_invoices, self._context, tuple(row.id for row in active))))
            return actions

        for row in documents:
            actions += self._list_document_actions(row, dues[0])
        for row in active:
            actions.append((_("Cancel the invoice by a credit note…"), partial(self._cancel, row, book.currency)))
            actions.append((_("Issue a partial credit note…"), partial(self._lower, row, book.currency)))
        return actions

    def _list_document_actions(self, invoice: InvoiceRow, due: DueRow) -> list[DueMenuAction]:
        print_copy = partial(print_invoice_copy, self._view, self._context, invoice)
        actions: list[DueMenuAction] = [
            (_("Send {number}", number=invoice.number), partial(send_invoices, self._context, (invoice.id,))),
            (_("Print {number}…", number=invoice.number), print_copy),
        ]
        if invoice.is_active and due.paid:
            title = _("Print {number} with its payments…", number=invoice.number)
            actions.append((title, partial(print_copy, is_updated=True)))
        return actions

    @needs(Permission.MONEY)
    def _issue(self, dues: Sequence[DueRow]) -> None:
        def show_form(book: InvoiceBook) -> None:
            debts = [_build_debt(due, book) for due in dues]
            self._open(build_invoice_form(debts, book, self._context), self._service.issue_invoices)

        party_ids = [due.party_id for due in dues]
        act(self._context, lambda _progress: self._service.invoices(party_ids), on_done=show_form, owner=self._view)

    @needs(Permission.MONEY)
    def _cancel(self, invoice: InvoiceRow, currency_code: str) -> None:
        form = build_credit_note_form(invoice, currency_code, self._context.drafts)

        def issue_credit_note(command: CreditInvoice) -> tuple[int, ...]:
            return (self._service.credit_invoice(command),)

        self._open(form, issue_credit_note)

    @needs(Permission.MONEY)
    def _lower(self, invoice: InvoiceRow, currency_code: str) -> None:
        form = build_partial_credit_note_form(invoice, currency_code, self._context.drafts)

        def issue_credit_note(command: LowerInvoice) -> tuple[int, ...]:
            return (self._service.lower_invoice(command),)

        self._open(form, issue_credit_note)

    def _open(self, panel: FormPanel, save: Callable[[C], tuple[int, ...]]) -> None:
        context = self._context

        def on_saved(invoice_ids: tuple[int, ...]) -> None:
            panel.close_after_save()
            send_invoices(context, invoice_ids)

        self._show_form(panel)
        panel.recorded.connect(lambda command: panel.execute_command(context, command, save, on_saved))


def _build_debt(due: DueRow, book: InvoiceBook) -> InvoicedDebt:
    return InvoicedDebt(
        id=due.id,
        non_member=None,
        is_due=True,
        event_id=None,
        reference=due.reference,
        description="",
        party_id=due.party_id,
        name=due.name,
        starts_on=due.starts_on,
        ends_on=due.ends_on,
        due_on=due.due_on,
        amount=due.called,
        paid=due.paid,
        balance=due.balance,
        held=due.held,
        last_paid_on=due.last_paid_on,
        is_invoiceable=True,
        taxation=book.season_taxations.get(due.year),
    )
