"""Build each document of the accountant's export as a table, for use in workbooks, PDFs and on screen."""

from __future__ import annotations

import enum
from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from operator import itemgetter
from typing import NamedTuple

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.structs import Struct
from secretariat.features.closing.documents.fec_lines import iter_fec_lines
from secretariat.features.closing.rows import AccountingDocumentKind, PeriodAccounts
from secretariat.features.closing.rules.chart_of_accounts import JournalCode
from secretariat.features.dues.text.payment_phrases import format_means
from secretariat.features.ledger.rules.kinds import ZERO

Cell = str | int | Decimal | date | None


class AccountingTable(Struct, frozen=True, kw_only=True):
    """Hold one export document; ``detail`` briefly describes its content.

    ``headers`` are ``(title, relative width)`` pairs. ``summed`` lists the indexes of the columns with a total, the
    main one first.
    """

    title: str
    detail: str
    headers: tuple[tuple[str, float], ...]
    rows: Sequence[tuple[Cell, ...]]
    summed: tuple[int, ...]
    is_pdf: bool = False

    @property
    def total(self) -> Decimal:
        return self._sum(self.summed[0])

    def build_totals_row(self) -> tuple[Cell, ...]:
        """Build the final row, with the sum of each totalled column."""
        sums = [self._sum(index) if index in self.summed else None for index in range(1, len(self.headers))]
        return _("Total"), *sums

    def _sum(self, index: int) -> Decimal:
        cells = (row[index] for row in self.rows)
        return sum((cell for cell in cells if isinstance(cell, Decimal)), ZERO)


class _Total(enum.Enum):
    """List the totals that a column may have. The main one also stands for the whole document."""

    MAIN = enum.auto()
    OTHER = enum.auto()


class _Column(NamedTuple):
    title: str
    width: float
    total: _Total | None = None
    is_shown: bool = True


def build_accounting_tables(accounts: PeriodAccounts) -> dict[AccountingDocumentKind, AccountingTable]:
    """Build the non-empty tables of the accountant's export, in order, apart from those of features that are off."""
    tables = {}
    for document, build in _BUILDERS.items():
        if document in _OPTIONAL_DOCUMENTS and _OPTIONAL_DOCUMENTS[document] not in accounts.features:
            continue
        table = build(accounts)
        if table.rows:
            tables[document] = table
    return tables


def _build_table(
    *, title: str, detail: str, columns: Sequence[_Column], rows: list[tuple[Cell, ...]], is_pdf: bool = False
) -> AccountingTable:
    """Build a table from rows that have a cell for every column, leaving out the columns that are not shown."""
    shown = [column for column in columns if column.is_shown]
    if len(shown) < len(columns):
        get_shown_cells = itemgetter(*(index for index, column in enumerate(columns) if column.is_shown))
        rows = [get_shown_cells(row) for row in rows]

    main_totals = [index for index, column in enumerate(shown) if column.total is _Total.MAIN]
    other_totals = [index for index, column in enumerate(shown) if column.total is _Total.OTHER]
    return AccountingTable(
        title=title,
        detail=detail,
        headers=tuple((column.title, column.width) for column in shown),
        rows=rows,
        summed=(*main_totals, *other_totals),
        is_pdf=is_pdf,
    )


def _build_journal_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.entries)
    return _build_table(
        title=_("Journal of entries"),
        detail=ngettext("{count} entry, debit equal to credit", "{count} entries, debit equal to credit", count),
        columns=(
            _Column(_("No."), 1),
            _Column(_("Date"), 2),
            _Column(pgettext("books", "Journal"), 1.4),
            _Column(pgettext("books", "Voucher"), 3),
            _Column(pgettext("books", "Account"), 1.6),
            _Column(_("Account name"), 3.4),
            _Column(_("Member"), 4),
            _Column(pgettext("books", "Wording"), 6),
            _Column(pgettext("books", "Debit"), 2.4, _Total.MAIN),
            _Column(pgettext("books", "Credit"), 2.4, _Total.OTHER),
        ),
        rows=[
            (
                line.number,
                line.on,
                line.book,
                line.piece,
                line.account,
                line.account_name,
                f"{line.party} {line.party_name}".strip(),
                line.label,
                line.debit or None,
                line.credit or None,
            )
            for line in iter_fec_lines(accounts)
        ],
    )


def _build_trial_balance_table(accounts: PeriodAccounts) -> AccountingTable:
    sums: dict[tuple[str, str], tuple[Decimal, Decimal, Decimal]] = {}
    for entry in accounts.entries:
        for line in entry.lines:
            account = (line.account, line.account_name)
            opening, debit, credit = sums.get(account, (ZERO, ZERO, ZERO))
            if entry.book is JournalCode.OPENING:
                opening += line.amount
            else:
                debit += max(line.amount, ZERO)
                credit += max(-line.amount, ZERO)
            sums[account] = (opening, debit, credit)

    return _build_table(
        title=_("Trial balance"),
        detail=ngettext("{count} account, with its balance", "{count} accounts, with their balances", len(sums)),
        columns=(
            _Column(pgettext("books", "Account"), 1.6),
            _Column(_("Account name"), 5),
            _Column(_("Brought forward"), 2.4, _Total.OTHER),
            _Column(pgettext("books", "Debit"), 2.4, _Total.MAIN),
            _Column(pgettext("books", "Credit"), 2.4, _Total.OTHER),
            _Column(pgettext("books", "Balance"), 2.4, _Total.OTHER),
        ),
        rows=[
            (number, name, opening, debit, credit, opening + debit - credit)
            for (number, name), (opening, debit, credit) in sorted(sums.items())
        ],
        is_pdf=True,
    )


def _build_payments_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.payments)
    return _build_table(
        title=pgettext("books", "Payments received"),
        detail=ngettext("{count} line, by date and payment method", "{count} lines, by date and payment method", count),
        columns=(
            _Column(_("Date"), 2),
            _Column(_("Receipt number"), 2.8),
            _Column(_("No."), 1.2),
            _Column(_("Member"), 4),
            _Column(_("Paid by"), 2.6),
            _Column(pgettext("payment", "Method"), 2.2),
            _Column(_("Reference"), 3),
            _Column(pgettext("books", "For"), 3),
            _Column(_("Year"), 1.3),
            _Column(pgettext("payment", "Amount"), 2.4, _Total.MAIN),
            _Column(_("Cancelled, not counted"), 2.2),
        ),
        rows=[
            (
                payment.on,
                payment.payment,
                _get_member_number(accounts, payment.party_id),
                payment.name,
                payment.payer if payment.payer != payment.name else "",
                format_means(payment.method, payment.means_name),
                payment.payment_reference,
                payment.reference or ("" if payment.cancelled else pgettext("payment", "Credit")),
                payment.year,
                payment.amount,
                payment.cancelled,
            )
            for payment in accounts.payments
        ],
    )


def _build_dues_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.dues)
    return _build_table(
        title=_("Dues by member"),
        detail=ngettext(
            "{count} line: requested, paid, outstanding", "{count} lines: requested, paid, outstanding", count
        ),
        columns=(
            _Column(_("No."), 1),
            _Column(_("Member"), 5),
            _Column(_("Reference"), 2.6),
            _Column(_("Year"), 1.3),
            _Column(_("Owed before"), 2, _Total.OTHER),
            _Column(pgettext("books", "Called"), 2, _Total.MAIN),
            _Column(pgettext("books", "Settled"), 2, _Total.OTHER),
            _Column(_("Left to pay"), 2, _Total.OTHER),
        ),
        rows=[
            (
                _get_member_number(accounts, due.party_id),
                due.name,
                due.reference,
                due.year,
                due.owed_before,
                due.called,
                due.settled,
                due.owed,
            )
            for due in accounts.dues
        ],
    )


def _build_owed_table(accounts: PeriodAccounts) -> AccountingTable:
    last_on = accounts.span.last_on
    parts = [(row, *part) for row in accounts.owed for part in row.parts or [(row.due_on, row.balance)]]
    parts.sort(key=lambda part: part[1])
    count = len(parts)
    on = min(last_on, accounts.today)
    has_bills = any(row.balance < 0 for row in accounts.owed)

    return _build_table(
        title=_("Owed on {date}", date=format_date(last_on)),
        detail=ngettext("{count} line, the oldest debt first", "{count} lines, the oldest debt first", count),
        columns=(
            _Column(_("No."), 1),
            _Column(_("Name"), 4),
            _Column(_("Reference"), 2.8),
            _Column(_("Category"), 3),
            _Column(_("Due date"), 2),
            _Column(_("Days late"), 1.6),
            _Column(_("Owed to the association"), 2.2, _Total.MAIN),
            _Column(_("Owed by the association"), 2.2, _Total.OTHER, is_shown=has_bills),
        ),
        rows=[
            (
                _get_member_number(accounts, row.party_id),
                row.name,
                row.reference,
                row.category,
                due_on,
                max(0, (on - due_on).days) or None,
                max(amount, ZERO) or None,
                max(-amount, ZERO) or None,
            )
            for row, due_on, amount in parts
        ],
        is_pdf=True,
    )


def _build_invoices_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.invoices)
    return _build_table(
        title=_("Invoices and credit notes"),
        detail=ngettext("{count} document, by number", "{count} documents, by number", count),
        columns=(
            _Column(_("Date"), 2),
            _Column(pgettext("books", "Voucher"), 2.8),
            _Column(_("No."), 1),
            _Column(_("Member"), 5),
            _Column(pgettext("books", "Cancels"), 2.8),
            _Column(_("Before tax"), 2, _Total.OTHER),
            _Column(pgettext("books", "Tax"), 2, _Total.OTHER),
            _Column(_("Total"), 2, _Total.MAIN),
        ),
        rows=[
            (
                invoice.issued_on,
                invoice.number,
                _get_member_number(accounts, invoice.party_id),
                invoice.name,
                invoice.credited_invoice,
                *(
                    -amount if invoice.is_credit_note else amount
                    for amount in (invoice.net, invoice.tax, invoice.total)
                ),
            )
            for invoice in accounts.invoices
        ],
    )


def _build_deposit_slips_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len({cheque.deposit_slip for cheque in accounts.cheques})
    has_unpaid = any(cheque.unpaid_on for cheque in accounts.cheques)

    return _build_table(
        title=_("Cheque deposits"),
        detail=ngettext("{count} slip, cheque by cheque", "{count} slips, cheque by cheque", count),
        columns=(
            _Column(pgettext("books", "Voucher"), 2.6),
            _Column(_("Date"), 2),
            _Column(_("Paid by"), 4),
            _Column(_("Bank"), 3),
            _Column(_("Cheque no."), 2),
            _Column(pgettext("payment", "Amount"), 2.2, _Total.MAIN),
            _Column(_("Unpaid on"), 2, is_shown=has_unpaid),
        ),
        rows=[
            (
                cheque.deposit_slip,
                cheque.on,
                cheque.name,
                cheque.bank,
                cheque.cheque_number,
                cheque.amount,
                cheque.unpaid_on,
            )
            for cheque in accounts.cheques
        ],
        is_pdf=True,
    )


def _build_bank_lines_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.lines)
    waiting = sum(line.is_waiting for line in accounts.lines)
    detail = ngettext("{count} matched line", "{count} matched lines", count)
    if waiting:
        detail = ngettext("{count} line, unmatched", "{count} lines, {some} unmatched", count, some=waiting)

    # Online payments have their own column, since their payout to the bank is a line too.
    has_online = any(line.is_online for line in accounts.lines)
    return _build_table(
        title=_("Bank statements"),
        detail=detail,
        columns=(
            _Column(_("Date"), 2),
            _Column(pgettext("books", "Account"), 2.6),
            _Column(pgettext("books", "Statement"), 3),
            _Column(pgettext("books", "Wording"), 7),
            _Column(pgettext("payment", "Amount"), 2.2, _Total.MAIN),
            _Column(_("Paid online"), 2.2, _Total.OTHER, is_shown=has_online),
            _Column(_("Matched with"), 4),
        ),
        rows=[
            (
                line.on,
                line.account,
                line.file_name,
                line.text,
                None if line.is_online else line.amount,
                line.amount if line.is_online else None,
                ", ".join(line.pieces),
            )
            for line in accounts.lines
        ],
    )


def _build_receipts_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.receipts)
    return _build_table(
        title=_("Supporting documents"),
        detail=ngettext("{count} file attached to a transaction", "{count} files attached to transactions", count),
        columns=(
            _Column(_("Date"), 2),
            _Column(pgettext("books", "Voucher"), 2.6),
            _Column(pgettext("books", "Wording"), 6),
            _Column(pgettext("payment", "Amount"), 2.2, _Total.MAIN),
            _Column(_("File"), 5),
        ),
        rows=[(row.on, row.piece, row.description, row.amount, row.file_name) for row in accounts.receipts],
    )


def _build_hours_table(accounts: PeriodAccounts) -> AccountingTable:
    return _build_table(
        title=_("Volunteering, for the annex"),
        detail=_("Volunteer hours by hourly rate (not in the journal)"),
        columns=(
            _Column(_("Since"), 2),
            _Column(_("Until"), 2),
            _Column(_("Hours"), 1.6),
            _Column(_("Hourly rate"), 2),
            _Column(pgettext("books", "Debit") + " 864000", 2.4, _Total.MAIN),
            _Column(pgettext("books", "Credit") + " 875000", 2.4, _Total.OTHER),
        ),
        rows=[
            (
                period.first_on,
                period.last_on,
                locale_formatting.format_duration(period.minutes),
                period.rate,
                period.worth,
                period.worth,
            )
            for period in accounts.volunteered
        ],
        is_pdf=True,
    )


def _get_member_number(accounts: PeriodAccounts, party_id: int | None) -> str:
    if party_id is None or party_id not in accounts.parties:
        return ""
    return accounts.parties[party_id].number


_BUILDERS: dict[AccountingDocumentKind, Callable[[PeriodAccounts], AccountingTable]] = {
    AccountingDocumentKind.JOURNAL: _build_journal_table,
    AccountingDocumentKind.BALANCE: _build_trial_balance_table,
    AccountingDocumentKind.PAYMENTS: _build_payments_table,
    AccountingDocumentKind.DUES: _build_dues_table,
    AccountingDocumentKind.OWED: _build_owed_table,
    AccountingDocumentKind.INVOICES: _build_invoices_table,
    AccountingDocumentKind.SLIPS: _build_deposit_slips_table,
    AccountingDocumentKind.LINES: _build_bank_lines_table,
    AccountingDocumentKind.RECEIPTS: _build_receipts_table,
    AccountingDocumentKind.HOURS: _build_hours_table,
}
_OPTIONAL_DOCUMENTS = {AccountingDocumentKind.LINES: "bank", AccountingDocumentKind.INVOICES: "invoices"}
