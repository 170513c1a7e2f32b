"""Build each document of the accountant's export as a table, for use in workbooks, PDFs and on screen."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import TypeVar

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.closing.rows import AccountingDocumentKind, PeriodAccounts
from secretariat.features.closing.rules.chart_of_accounts import JournalCode
from secretariat.features.dues.text.dues_phrases import format_means
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.formats.fec_writer import FecLine

_T = TypeVar("_T")

Cell = str | int | Decimal | date | None


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountingTable:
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
        return _("Total"), *(
            self._sum(index) if index in self.summed else None for index in range(1, len(self.headers))
        )

    def _sum(self, index: int) -> Decimal:
        return sum((cell for row in self.rows if isinstance(cell := row[index], Decimal)), ZERO)


def build_accounting_tables(accounts: PeriodAccounts) -> dict[AccountingDocumentKind, AccountingTable]:
    """Build the non-empty tables of the accountant's export, in order, apart from those of features that are off."""
    hidden = {piece for piece, feature in _OPTIONAL_DOCUMENTS.items() if feature not in accounts.features}
    return {
        piece: table for piece, build in _BUILDERS.items() if piece not in hidden and (table := build(accounts)).rows
    }


def iter_fec_lines(accounts: PeriodAccounts) -> Iterator[FecLine]:
    """Yield one FEC line per debit or credit, numbering the entries from 1.

    Entries are derived from recorded data, so their validation date is their own date.
    """
    for number, entry in enumerate(accounts.entries, start=1):
        for line in entry.lines:
            member, name = accounts.members[line.party_id] if line.party_id else ("", "")
            if member:
                party_code = f"M{member}"
            elif line.party_id:
                party_code = f"P{line.party_id}"
            else:
                party_code = ""
            yield FecLine(
                book=entry.book.value,
                book_name=_(entry.book.label),
                number=number,
                on=entry.on,
                account=line.account,
                account_name=line.account_name,
                party=party_code,
                party_name=name,
                piece=entry.piece,
                piece_on=entry.on,
                label=entry.label,
                debit=max(line.amount, ZERO),
                credit=max(-line.amount, ZERO),
                valid_on=entry.on,
            )


def _build_journal_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.entries)
    return AccountingTable(
        title=_("Journal of entries"),
        detail=ngettext("{count} entry, debit equal to credit", "{count} entries, debit equal to credit", count),
        headers=(
            (_("No."), 1),
            (_("Date"), 2),
            (pgettext("books", "Journal"), 1.4),
            (pgettext("books", "Voucher"), 3),
            (pgettext("books", "Account"), 1.6),
            (_("Account name"), 3.4),
            (_("Member"), 4),
            (pgettext("books", "Wording"), 6),
            (pgettext("books", "Debit"), 2.4),
            (pgettext("books", "Credit"), 2.4),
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
        summed=(8, 9),
    )


def _build_trial_balance_table(accounts: PeriodAccounts) -> AccountingTable:
    sums: dict[tuple[str, str], list[Decimal]] = {}
    for entry in accounts.entries:
        for line in entry.lines:
            opening, debit, credit = sums.get(key := (line.account, line.account_name), (ZERO, ZERO, ZERO))
            if entry.book is JournalCode.OPENING:
                sums[key] = [opening + line.amount, debit, credit]
            else:
                sums[key] = [opening, debit + max(line.amount, ZERO), credit + max(-line.amount, ZERO)]
    return AccountingTable(
        title=_("Trial balance"),
        detail=ngettext("{count} account, with its balance", "{count} accounts, with their balances", len(sums)),
        headers=(
            (pgettext("books", "Account"), 1.6),
            (_("Account name"), 5),
            (_("Brought forward"), 2.4),
            (pgettext("books", "Debit"), 2.4),
            (pgettext("books", "Credit"), 2.4),
            (pgettext("books", "Balance"), 2.4),
        ),
        rows=[
            (*key, opening, debit, credit, opening + debit - credit)
            for key, (opening, debit, credit) in sorted(sums.items())
        ],
        summed=(3, 2, 4, 5),
        is_pdf=True,
    )


def _build_payments_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.payments)
    return AccountingTable(
        title=pgettext("books", "Payments received"),
        detail=ngettext("{count} line, by date and payment method", "{count} lines, by date and payment method", count),
        headers=(
            (_("Date"), 2),
            (_("Receipt number"), 2.8),
            (_("No."), 1.2),
            (_("Member"), 4),
            (_("Paid by"), 2.6),
            (pgettext("payment", "Method"), 2.2),
            (_("Reference"), 3),
            (pgettext("books", "For"), 3),
            (_("Year"), 1.3),
            (pgettext("payment", "Amount"), 2.4),
            (_("Cancelled, not counted"), 2.2),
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
        summed=(9,),
    )


def _build_dues_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.dues)
    return AccountingTable(
        title=_("Dues by member"),
        detail=ngettext(
            "{count} line: requested, paid, outstanding", "{count} lines: requested, paid, outstanding", count
        ),
        headers=(
            (_("No."), 1),
            (_("Member"), 5),
            (_("Reference"), 2.6),
            (_("Year"), 1.3),
            (_("Owed before"), 2),
            (pgettext("books", "Called"), 2),
            (pgettext("books", "Settled"), 2),
            (_("Left to pay"), 2),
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
        summed=(5, 4, 6, 7),
    )


def _build_owed_table(accounts: PeriodAccounts) -> AccountingTable:
    last_on = accounts.span.last_on
    count = len(accounts.owed)
    on = min(last_on, accounts.today)
    has_bills = any(row.balance < 0 for row in accounts.owed)
    return AccountingTable(
        title=_("Owed on {date}", date=format_date(last_on)),
        detail=ngettext("{count} line, the oldest debt first", "{count} lines, the oldest debt first", count),
        headers=(
            (_("No."), 1),
            (_("Name"), 4),
            (_("Reference"), 2.8),
            (_("Category"), 3),
            (_("Due date"), 2),
            (_("Days late"), 1.6),
            (_("Owed to the association"), 2.2),
            *_list_optional_cell((_("Owed by the association"), 2.2), is_shown=has_bills),
        ),
        rows=[
            (
                _get_member_number(accounts, row.party_id),
                row.name,
                row.reference,
                row.category,
                row.due_on,
                max(0, (on - row.due_on).days) or None,
                max(row.balance, ZERO) or None,
                *_list_optional_cell(max(-row.balance, ZERO) or None, is_shown=has_bills),
            )
            for row in accounts.owed
        ],
        summed=(6, 7) if has_bills else (6,),
        is_pdf=True,
    )


def _build_invoices_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.invoices)
    return AccountingTable(
        title=_("Invoices and credit notes"),
        detail=ngettext("{count} document, by number", "{count} documents, by number", count),
        headers=(
            (_("Date"), 2),
            (pgettext("books", "Voucher"), 2.8),
            (_("No."), 1),
            (_("Member"), 5),
            (pgettext("books", "Cancels"), 2.8),
            (_("Before tax"), 2),
            (pgettext("books", "Tax"), 2),
            (_("Total"), 2),
        ),
        rows=[
            (
                invoice.issued_on,
                invoice.number,
                _get_member_number(accounts, invoice.party_id),
                invoice.name,
                invoice.cancels,
                *(-amount if invoice.cancels else amount for amount in (invoice.net, invoice.tax, invoice.total)),
            )
            for invoice in accounts.invoices
        ],
        summed=(7, 5, 6),
    )


def _build_deposit_slips_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len({cheque.deposit_slip for cheque in accounts.cheques})
    has_unpaid = any(cheque.unpaid_on for cheque in accounts.cheques)
    return AccountingTable(
        title=_("Cheque deposits"),
        detail=ngettext("{count} slip, cheque by cheque", "{count} slips, cheque by cheque", count),
        headers=(
            (pgettext("books", "Voucher"), 2.6),
            (_("Date"), 2),
            (_("Paid by"), 4),
            (_("Bank"), 3),
            (_("Cheque no."), 2),
            (pgettext("payment", "Amount"), 2.2),
            *_list_optional_cell((_("Unpaid on"), 2), is_shown=has_unpaid),
        ),
        rows=[
            (
                cheque.deposit_slip,
                cheque.on,
                cheque.name,
                cheque.bank,
                cheque.cheque_number,
                cheque.amount,
                *_list_optional_cell(cheque.unpaid_on, is_shown=has_unpaid),
            )
            for cheque in accounts.cheques
        ],
        summed=(5,),
        is_pdf=True,
    )


def _build_bank_lines_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.lines)
    waiting = sum(line.is_waiting for line in accounts.lines)
    detail = ngettext("{count} matched line", "{count} matched lines", count)
    if waiting:
        detail = ngettext("{count} line, unmatched", "{count} lines, {some} unmatched", count, some=waiting)
    # separate column: the payout is also a line
    has_online = any(line.is_online for line in accounts.lines)
    return AccountingTable(
        title=_("Bank statements"),
        detail=detail,
        headers=(
            (_("Date"), 2),
            (pgettext("books", "Account"), 2.6),
            (pgettext("books", "Statement"), 3),
            (pgettext("books", "Wording"), 7),
            (pgettext("payment", "Amount"), 2.2),
            *_list_optional_cell((_("Paid online"), 2.2), is_shown=has_online),
            (_("Matched with"), 4),
        ),
        rows=[
            (
                line.on,
                line.account,
                line.file_name,
                line.text,
                None if line.is_online else line.amount,
                *_list_optional_cell(line.amount if line.is_online else None, is_shown=has_online),
                ", ".join(line.pieces),
            )
            for line in accounts.lines
        ],
        summed=(4, 5) if has_online else (4,),
    )


def _build_receipts_table(accounts: PeriodAccounts) -> AccountingTable:
    count = len(accounts.receipts)
    return AccountingTable(
        title=_("Supporting documents"),
        detail=ngettext("{count} file attached to a transaction", "{count} files attached to transactions", count),
        headers=(
            (_("Date"), 2),
            (pgettext("books", "Voucher"), 2.6),
            (pgettext("books", "Wording"), 6),
            (pgettext("payment", "Amount"), 2.2),
            (_("File"), 5),
        ),
        rows=[(row.on, row.piece, row.description, row.amount, row.file_name) for row in accounts.receipts],
        summed=(3,),
    )


def _build_hours_table(accounts: PeriodAccounts) -> AccountingTable:
    return AccountingTable(
        title=_("Volunteering, for the annex"),
        detail=_("Volunteer hours at the rate then in force (not in the journal)"),
        headers=(
            (_("Since"), 2),
            (_("Until"), 2),
            (_("Hours"), 1.6),
            (_("Hourly rate"), 2),
            (pgettext("books", "Debit") + " 864000", 2.4),
            (pgettext("books", "Credit") + " 875000", 2.4),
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
        summed=(4, 5),
        is_pdf=True,
    )


def _list_optional_cell(cell: _T, *, is_shown: bool) -> list[_T]:
    return [cell] if is_shown else []


def _get_member_number(accounts: PeriodAccounts, party_id: int | None) -> str:
    if party_id is None:
        return ""
    return accounts.members.get(party_id, ("", ""))[0]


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
