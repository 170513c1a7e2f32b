"""Print one table of the accountant's export."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_date, format_money, format_short_date
from secretariat.core.progress import Progress
from secretariat.features.closing.documents.export_tables import (
    AccountingTable,
    Cell,
)
from secretariat.features.closing.rows import PeriodAccounts
from secretariat.features.closing.text import (
    format_accounting_period,
    format_lock_status,
)
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.printed_list import Align, PdfColumn, PrintedList, write_listing

_MIN_LANDSCAPE_COLUMNS = 7


@document_language()
def write_accounting_table(
    target: Target,
    accounts: PeriodAccounts,
    table: AccountingTable,
    letterhead: Letterhead,
    progress: Progress | None = None,
) -> int:
    """Write an accounting table as a PDF with its period, date and totals; return the number of pages."""
    currency = accounts.association.currency
    rows = [*table.rows, table.build_totals_row()]
    numeric_columns = {index for row in rows for index, cell in enumerate(row) if isinstance(cell, (int, Decimal))}
    columns = (
        PdfColumn(title=title, width=width, align=Align.RIGHT if index in numeric_columns else Align.LEFT)
        for index, (title, width) in enumerate(table.headers)
    )

    listing = PrintedList(
        letterhead=letterhead,
        title=table.title,
        notes=build_header_notes(accounts),
        columns=tuple(columns),
        rows=[[_format_cell(cell, currency) for cell in row] for row in rows],
        is_landscape=len(table.headers) >= _MIN_LANDSCAPE_COLUMNS,
    )
    return write_listing(target, listing, progress=progress)


def build_header_notes(accounts: PeriodAccounts) -> tuple[str, ...]:
    """Return the lines under a document's title: the period, the date and, if there is one, the lock."""
    period_note = _(
        "Period {span}. Prepared on {date}.",
        span=format_accounting_period(accounts.span),
        date=format_date(accounts.today),
    )
    lock_status = format_lock_status(accounts)
    return (period_note, lock_status) if lock_status else (period_note,)


def _format_cell(cell: Cell, currency: str) -> str:
    if isinstance(cell, Decimal):
        return format_money(cell, currency)
    if isinstance(cell, date):
        return format_short_date(cell)
    if cell is None:
        return ""
    return str(cell)
