"""Show the four cards of the accounting screen: closing issues, dues balance, export documents and lock."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.routes import BankLinesRoute, NewPaymentRoute, PaymentsRoute, Route
from secretariat.features.accounting.documents import get_export_extension, get_export_file_name
from secretariat.features.accounting.documents.export_tables import AccountingTable
from secretariat.features.accounting.rows import AccountingDocumentKind, ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.accounting.rules.journal_entries import DuesBalanceTerm
from secretariat.features.accounting.text import (
    format_balance_term,
    format_closing_issue,
    format_journal_difference,
    format_lock_status,
)
from secretariat.features.dues.routes import LateDuesRoute, NewDepositSlipRoute
from secretariat.features.finance.rules.periods import DAY
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_layout_spacing,
    set_shown,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel

_MARGINS = (16, 12, 16, 12)
_RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


def _get_remedy(lack: ClosingIssueKind) -> tuple[str, str, Route | AccountingDocumentKind | None]:
    """Return ``(icon, button text, target)`` for an issue; a None target means unlocking the period."""
    return {
        ClosingIssueKind.NO_STATEMENT: ("bank", pgettext("books", "Import"), BankLinesRoute()),
        ClosingIssueKind.STATEMENT: ("bank", pgettext("books", "Import"), BankLinesRoute()),
        ClosingIssueKind.DISAGREEING: ("alert", _("See to it"), BankLinesRoute()),
        ClosingIssueKind.BANK_DIFFERENCE: ("alert", pgettext("books", "See"), BankLinesRoute()),
        ClosingIssueKind.LATER: ("clock", pgettext("books", "See"), BankLinesRoute()),
        ClosingIssueKind.UNSEEN: ("alert", pgettext("books", "See"), PaymentsRoute()),
        ClosingIssueKind.TWICE: ("link", pgettext("books", "Match"), BankLinesRoute()),
        ClosingIssueKind.LATE_LINES: ("lock", _("Unlock…"), None),
        ClosingIssueKind.CHEQUES: ("cheque", _("Bring to the bank"), NewDepositSlipRoute()),
        ClosingIssueKind.KEPT: ("clock", pgettext("books", "See"), NewPaymentRoute()),
        ClosingIssueKind.BOUNCES: ("alert", _("See to it"), BankLinesRoute()),
        ClosingIssueKind.GONE_BACK: ("alert", pgettext("books", "See"), PaymentsRoute()),
        ClosingIssueKind.LINES: ("link", _("Explain"), BankLinesRoute()),
        ClosingIssueKind.SLIPS: ("cheque", pgettext("books", "Match"), BankLinesRoute()),
        ClosingIssueKind.CREDITS: ("euro", pgettext("books", "See"), PaymentsRoute()),
        ClosingIssueKind.LEFT: ("door", pgettext("books", "See"), LateDuesRoute()),
        ClosingIssueKind.PLACES: ("calendar", pgettext("books", "See"), AccountingDocumentKind.PLACES),
    }[lack]


def find_supporting_document(accounts: PeriodAccounts, term: DuesBalanceTerm) -> AccountingDocumentKind | None:
    """Return the export document that details a total, or None if a regular screen should be opened.

    A document is needed where the screen would show another figure, for all years or for today.
    """
    if term is DuesBalanceTerm.CALLED:
        years = {due.year for due in accounts.dues if due.called}
        is_earlier = any(due.owed_before and due.year == accounts.year for due in accounts.dues)
        return AccountingDocumentKind.DUES if accounts.dues and (is_earlier or years != {accounts.year}) else None
    if term is DuesBalanceTerm.OWED_AFTER:
        return AccountingDocumentKind.OWED if accounts.is_over and accounts.total(term).amount else None
    return AccountingDocumentKind.PAYMENTS if term is not DuesBalanceTerm.OWED_BEFORE and accounts.payments else None


def _build_amount_label(role: str = "medium") -> QLabel:
    widget = label("", role)
    widget.setAlignment(_RIGHT)
    return widget


def _build_wrapped_label(text: str, role: str) -> QLabel:
    """Build a word-wrapped label no taller than its text, to avoid needless scrolling."""
    widget = label(text, role)
    widget.setWordWrap(True)
    return widget


class ClosingIssuesCard(CardPanel):
    """List the closing issues. ``remedy_requested`` carries a route, a document, or None for unlocking."""

    remedy_requested = Signal(object)

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.title, self.note = label("", "sub"), _build_wrapped_label("", "small")
        self._lines = column(spacing=10)
        self._displayed_state: object = None
        self.add(self.title, self._lines, self.note)

    def show_accounts(self, accounts: PeriodAccounts, *, can_write: bool) -> None:
        """Show a period's issues with their action buttons.

        In a locked period, statement issues have no action; the others are resolved on an unlocked date.
        """
        gaps, is_locked = accounts.gaps, accounts.locking is not None
        missing = ngettext("{count} thing is missing", "{count} things are missing", len(gaps))
        self.title.setText(missing if gaps else _("Nothing is missing"))
        self.note.setText(
            _("Nothing is blocked: what remains is pointed out to the accountant.")
            if gaps
            else _("According to what is recorded in the program.")
        )
        if self._displayed_state != (gaps, is_locked):  # rebuild only on change, to keep the focus
            self._displayed_state = (gaps, is_locked)
            clear_layout(self._lines)
            for gap in gaps:
                is_open = not is_locked or gap.lack not in (
                    ClosingIssueKind.NO_STATEMENT,
                    ClosingIssueKind.STATEMENT,
                    ClosingIssueKind.DISAGREEING,
                )
                # unlocking restores the lines' dates
                needs_unlock = is_locked and gap.lack in (ClosingIssueKind.BANK_DIFFERENCE, ClosingIssueKind.LATER)
                self._lines.addWidget(self._build_issue_row(gap, accounts, can_write and is_open, needs_unlock))
            show_added_widgets(self._lines)

    def _build_issue_row(
        self, gap: ClosingIssue, accounts: PeriodAccounts, has_remedy: bool, needs_unlock: bool
    ) -> QWidget:
        (icon, verb, target), (title, detail) = (
            _get_remedy(ClosingIssueKind.LATE_LINES if needs_unlock else gap.lack),
            format_closing_issue(gap, accounts.association.currency, has_bank="bank" in accounts.features),
        )
        text_column = column(_build_wrapped_label(title, "medium"), _build_wrapped_label(detail, "small"), spacing=0)
        row_layout = row(IconTile(icon, "bad" if icon == "bank" else "warn", 32), (text_column, 1), spacing=10)
        if has_remedy:
            remedy = button(verb, compact=True, on=partial(self.remedy_requested.emit, target))
            row_layout.addWidget(with_accessible_name(remedy, f"{verb}, {title}"))
        return wrap_layout(row_layout)


class DuesBalanceCard(CardPanel):
    """Show the dues balance; ``term_chosen`` carries the term whose link was clicked."""

    term_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS)
        self.title = ElidedLabel("", "sub")
        self.amounts = {
            term: _build_amount_label("strong" if term is DuesBalanceTerm.OWED_AFTER else "medium")
            for term in DuesBalanceTerm
        }
        self.links = {
            term: button("", "link", compact=True, on=partial(self.term_chosen.emit, term)) for term in DuesBalanceTerm
        }
        self._marks = {term: ThemedIcon("check", "ok") for term in DuesBalanceTerm}
        names = {term: label("", "strong" if term is DuesBalanceTerm.OWED_AFTER else "") for term in DuesBalanceTerm}
        self._labels = {term: (label("", "medium"), names[term], ElidedLabel("", "small")) for term in DuesBalanceTerm}
        grid = QGridLayout()
        set_layout_spacing(grid)
        grid.setVerticalSpacing(2)
        grid.addWidget(self.title, 0, 0, 1, 3)
        grid.addWidget(label(_("as on the screen"), "small"), 0, 4, 1, 2)
        for index, term in enumerate(DuesBalanceTerm, start=1):
            sign, name, count = self._labels[term]
            grid.addWidget(sign, 2 * index, 0)
            grid.addLayout(row(name, (count, 1)), 2 * index, 1)
            grid.addWidget(self.amounts[term], 2 * index, 2)
            grid.addWidget(self._marks[term], 2 * index, 4)
            grid.addWidget(self.links[term], 2 * index, 5, Qt.AlignmentFlag.AlignLeft)
            grid.setRowMinimumHeight(2 * index, 28)
        grid.addWidget(divider_line(), 2 * len(DuesBalanceTerm) - 1, 0, 1, 6)
        grid.setColumnStretch(1, 1)
        for index, width in ((0, 14), (3, 4), (5, 170)):
            grid.setColumnMinimumWidth(index, width)
        self.add(grid)

    def show_accounts(self, accounts: PeriodAccounts) -> None:
        """Show a period's totals, each linked to the screen or list with the same figure."""
        year = accounts.year
        self.title.setText(_("The accounts of dues {year}", year=year).strip())
        has_calls = accounts.association.member_kind.has_organisations
        screens = {
            DuesBalanceTerm.OWED_BEFORE: _("Period before"),
            DuesBalanceTerm.OWED_AFTER: pgettext("dues", "To collect") if has_calls else _("Not paid"),
            DuesBalanceTerm.CALLED: _("Campaign {year}", year=year) if has_calls else _("Dues"),
        }
        for total in accounts.totals:
            term, texts, difference = (
                total.term,
                format_balance_term(accounts, total),
                format_journal_difference(accounts, total),
            )
            for widget, text in zip(self._labels[term], texts, strict=True):
                widget.setText(text)
            self.amounts[term].setText(format_money(abs(total.amount), accounts.association.currency))
            self._marks[term].set_picture(*(("alert", "bad") if difference else ("check", "ok")))
            link = _("See the detail") if find_supporting_document(accounts, term) else screens.get(term, _("Payments"))
            link = _("{difference} · Report it", difference=difference) if difference else link
            self.links[term].setText(link)
            self.links[term].setAccessibleDescription(f"{texts[1]}, {self.amounts[term].text()}")


class ExportDocumentRow(QWidget):
    """Show one export document with its check box, description, format and total."""

    preview_requested = Signal()
    siren_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.tick = QCheckBox()
        self.tick.setChecked(True)
        self.title, self.detail = ElidedLabel("", "medium"), ElidedLabel("", "small")
        self.complete = button(_("Give the SIRET"), "link", compact=True, on=self.siren_requested.emit)
        self.kind, self.amount = Pill(small=True), with_accessible_name(_build_amount_label(), "", min_width=104)
        self.preview_button = icon_button("file", _("Look at it"), compact=True, on=self.preview_requested.emit)
        text_column = column(self.title, self.detail, spacing=0)
        self.setLayout(row(self.tick, (text_column, 1), self.complete, self.kind, self.amount, self.preview_button))

    def show_table(self, accounts: PeriodAccounts, piece: AccountingDocumentKind, table: AccountingTable) -> None:
        """Show a document's summary, noting when a missing SIREN turns the FEC into a workbook."""
        kind, detail = (
            {".txt": "FEC", ".pdf": "PDF"}.get(get_export_extension(accounts, piece, table), "Excel"),
            table.detail,
        )
        lacks_siren = piece is AccountingDocumentKind.JOURNAL and accounts.wants_fec and not accounts.has_fec
        if lacks_siren or kind == "FEC":
            first = _("No FEC without the SIREN") if lacks_siren else get_export_file_name(accounts, piece, table)
            detail = f"{first} · {detail}"
        set_shown(self.complete, lacks_siren)
        self.title.setText(table.title)
        self.detail.setText(detail)
        self.kind.set_state(kind)
        self.amount.setText(format_money(table.total, accounts.association.currency))
        self.tick.setAccessibleName(table.title)
        self.preview_button.setAccessibleDescription(table.title)


class ExportDocumentsCard(CardPanel):
    """List the non-empty documents that can be included in the export."""

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=4)
        self.lines = {piece: ExportDocumentRow() for piece in AccountingDocumentKind}
        self.add(
            row(label(_("In the file"), "sub"), None, label(_("one .zip file, with a first page"), "small")),
            *self.lines.values(),
        )

    def show_tables(self, accounts: PeriodAccounts, tables: Mapping[AccountingDocumentKind, AccountingTable]) -> None:
        """Update the row of each export document in ``tables`` and hide the other rows."""
        for piece, document_row in self.lines.items():
            set_shown(document_row, piece in tables)
            if piece in tables:
                document_row.show_table(accounts, piece, tables[piece])

    def selected_documents(self) -> list[AccountingDocumentKind]:
        """Return the documents that are visible and ticked."""
        return [
            piece
            for piece, document_row in self.lines.items()
            if not document_row.isHidden() and document_row.tick.isChecked()
        ]


class PeriodLockCard(CardPanel):
    """Explain locking and offer the lock button, or show the author and date of the existing lock."""

    def __init__(self, on_lock: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.pill, self.text = Pill(), _build_wrapped_label("", "small")
        self.lock = button("", icon="lock", on=on_lock)
        self.add(
            row(ThemedIcon("lock"), label(pgettext("books", "Lock"), "sub"), None, self.pill),
            self.text,
            (self.lock, Qt.AlignmentFlag.AlignLeft),
        )

    def show_accounts(self, accounts: PeriodAccounts, *, can_write: bool) -> None:
        """Show whether the period is locked, and enable locking once it is over if the user can write."""
        last_on, locking, until = accounts.span.last_on, accounts.locking, accounts.locked_until
        first = format_lock_status(accounts) if locking else ""
        if not locking and until is not None and until >= accounts.span.first_on:
            first = _("The accounts are locked already, until {date}.", date=format_short_date(until))
        effect = (
            _("The accounts no longer change until {date}.", date=format_short_date(locking.until))
            if locking
            else _("Afterwards, the accounts no longer change until {date}.", date=format_short_date(last_on))
        )
        later = _(
            "An unpaid cheque or a mistake is noted on the day it is found, and the accountant’s figures stay true."
        )
        self.text.setText(f"{first} {effect} {later}".strip())
        if locking:
            self.pill.set_state(pgettext("books", "Locked"), "ok", "done")
        else:
            self.pill.set_state(pgettext("books", "Open"), "info", "wait")
        self.lock.setText(
            _("Lock until {date}", date=format_short_date(last_on))
            if accounts.is_over
            else _("Lock from {date} on", date=format_short_date(last_on + DAY))
        )
        self.lock.setEnabled(accounts.is_over and can_write)
        set_shown(self.lock, locking is None)
