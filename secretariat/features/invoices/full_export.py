"""Add the invoices and credit notes to the full export."""

from functools import partial

from secretariat.core.i18n import _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.invoices import FEATURE
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.queries.invoices import load_invoice_rows


@FULL_EXPORT.implement(FEATURE)
def _export_invoices(archive: ExportArchive) -> None:
    folder = _("Invoices")
    invoices = load_invoice_rows(archive.session)
    # The list of invoices, with its totals, is exported with each year's accounts.
    writers = InvoicesService(archive.store).list_copy_writers(invoices)
    for invoice in invoices:
        write = partial(writers[invoice.id], progress=archive.progress)
        archive.add_document((folder, f"{invoice.number} {invoice.name}.pdf"), write)
