"""Send and print invoices."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.invoices.routes import SendInvoicesRoute
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs


@needs(Permission.MONEY)
def send_invoices(context: UiContext, invoice_ids: tuple[int, ...]) -> None:
    context.go_to(SendInvoicesRoute(invoice_ids))


def print_invoice_copy(owner: QWidget, context: UiContext, invoice: InvoiceRow, *, is_updated: bool = False) -> None:
    """Preview and print an invoice again, without marking it as sent."""
    write = partial(context.opened.service(InvoicesService).write_invoice, invoice.id, is_updated=is_updated)
    preview_print(
        context,
        owner,
        write,
        title=invoice.number,
        file_name=f"{invoice.number}.pdf",
        progress_title=_("Preparing the messages"),
    )
