"""Show the three cards of the page « Comptable »: the checks, the file and the lock."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QLabel, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.roles import Permission
from secretariat.core.routes import BankLinesRoute, DuesRoute, NewPaymentRoute, PaymentsRoute, Route
from secretariat.features.accounts_tab.transaction_routes import AccountListRoute
from secretariat.features.closing.documents.accountant_archive import get_export_extension, get_export_file_name
from secretariat.features.closing.documents.export_tables import AccountingTable
from secretariat.features.closing.rows import AccountingDocumentKind, ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.closing.text import (
    format_basis,
    format_closing_issue,
    format_lock_status,
)
from secretariat.features.dues.routes import CampaignYearRoute, LateDuesRoute, NewDepositSlipRoute
from secretariat.features.ledger.routes import InvoiceReceivablesRoute, TransactionsRoute
from secretariat.features.ledger.rules.periods import DAY
from secretariat.ui.design_tokens import LabelRole
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    set_shown,
    shortcut_hint,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel

_MARGINS = (16, 12, 16, 12)
_RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


class _Remedy(NamedTuple):
    """Hold the icon of a closing issue, and the text and target of the button that resolves it."""

    icon: str
    verb: str
    route: Route
    is_serious: bool = False


def _get_remedy(issue: ClosingIssue) -> _Remedy:
    see = pgettext("books", "See")
    import_statement = _Remedy("bank", pgettext("books", "Import"), BankLinesRoute(), is_serious=True)
    remedies = {
        ClosingIssueKind.NO_OPENING: _Remedy("euro", pgettext("books", "Enter"), AccountListRoute()),
        ClosingIssueKind.NO_STATEMENT: import_statement,
        ClosingIssueKind.STATEMENT: import_statement,
        ClosingIssueKind.DISAGREEING: _Remedy("alert", _("Resolve"), BankLinesRoute()),
        ClosingIssueKind.LINES: _Remedy("link", _("Reconcile"), BankLinesRoute()),
        ClosingIssueKind.BANK_DIFFERENCE: _Remedy("alert", see, BankLinesRoute()),
        ClosingIssueKind.UNSEEN: _Remedy("alert", see, BankLinesRoute()),
        ClosingIssueKind.UNSEEN_CHEQUES: _Remedy("alert", see, BankLinesRoute()),
        ClosingIssueKind.NEGATIVE_CASH: _Remedy("alert", see, TransactionsRoute()),
        ClosingIssueKind.NEGATIVE_ONLINE: _Remedy("alert", see, TransactionsRoute()),
        ClosingIssueKind.OVERDUE_CHEQUES: _Remedy("cheque", _("Deposit"), NewDepositSlipRoute()),
        ClosingIssueKind.MARKS: _Remedy("euro", see, DuesRoute()),
        ClosingIssueKind.UNINVOICED: _Remedy("file", see, InvoiceReceivablesRoute(issue.receivable_ids)),
        ClosingIssueKind.CHEQUES: _Remedy("cheque", _("Deposit"), NewDepositSlipRoute()),
        ClosingIssueKind.KEPT: _Remedy("clock", see, NewPaymentRoute()),
        ClosingIssueKind.CREDITS: _Remedy("euro", see, PaymentsRoute()),
        ClosingIssueKind.LEFT: _Remedy("door", see, LateDuesRoute()),
    }
    return remedies[issue.lack]


def _build_amount_label() -> QLabel:
    widget = label("", "medium")
    widget.setAlignment(_RIGHT)
    return widget


def _build_wrapped_label(text: str, role: LabelRole) -> QLabel:
    """Build a word-wrapped label no taller than its text, to avoid needless scrolling."""
    widget = label(text, role)
    widget.setWordWrap(True)
    return widget


class ClosingIssuesCard(CardPanel):
    """List the closing issues. ``remedy_requested`` carries the route to the screen that resolves one."""

    remedy_requested = Signal(object)

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.title = label("", "sub")
        self.note = _build_wrapped_label("", "small")
        self._lines = column(spacing=10)
        self._shown_issues: tuple[ClosingIssue, ...] | None = None
        self.add(self.title, self._lines, self.note)

    def show_accounts(self, accounts: PeriodAccounts) -> None:
        """Show a period's issues with their action buttons."""
        issues = accounts.issues
        if issues:
            self.title.setText(ngettext("{count} item is missing", "{count} items are missing", len(issues)))
            self.note.setText(_("You can still create the file. These items will be reported to the accountant."))
        else:
            self.title.setText(_("Nothing is missing"))
            self.note.setText(_("According to what is recorded in the program."))
        self._show_issues(issues, accounts.association.currency)

    def show_warnings(self, warnings: tuple[ClosingIssue, ...], currency: str) -> None:
        """Show the issues that may make the financial report wrong, or hide the card if there is none."""
        self.title.setText(_("To check before printing"))
        self.note.hide()
        self._show_issues(warnings, currency)
        set_shown(self, bool(warnings))

    def _show_issues(self, issues: tuple[ClosingIssue, ...], currency: str) -> None:
        if self._shown_issues != issues:  # rebuild only on change, to keep the focus
            self._shown_issues = issues
            clear_layout(self._lines)
            for issue in issues:
                self._lines.addWidget(self._build_issue_row(issue, currency))
            show_added_widgets(self._lines)

    def _build_issue_row(self, issue: ClosingIssue, currency: str) -> QWidget:
        remedy = _get_remedy(issue)
        route = remedy.route if issue.transactions is None else TransactionsRoute(issue.transactions)
        if issue.season_year is not None:
            route = CampaignYearRoute(issue.season_year)

        title, detail = format_closing_issue(issue, currency)
        text_column = column(_build_wrapped_label(title, "medium"), _build_wrapped_label(detail, "small"), spacing=0)
        row_layout = row(
            IconTile(remedy.icon, "bad" if remedy.is_serious else "warn", 32), (text_column, 1), spacing=10
        )
        remedy_button = button(remedy.verb, compact=True, on=partial(self.remedy_requested.emit, route))
        row_layout.addWidget(with_accessible_name(remedy_button, f"{remedy.verb}, {title}"))
        return wrap_layout(row_layout)


class ExportDocumentRow(QWidget):
    """Show one export document with its check box, description, format and total."""

    preview_requested = Signal()
    siren_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.tick = QCheckBox()
        self.tick.setChecked(True)
        self.title = ElidedLabel("", "medium")
        self.detail = ElidedLabel("", "small")
        self.siret_button = button(
            _("Give the SIRET"), "link", compact=True, on=self.siren_requested.emit, needs=Permission.COMMON
        )
        self.kind = Pill(small=True)
        self.amount = with_accessible_name(_build_amount_label(), "", min_width=104)
        self.preview_button = icon_button("file", _("Look at it"), compact=True, on=self.preview_requested.emit)

        text_column = column(self.title, self.detail, spacing=0)
        self.setLayout(row(self.tick, (text_column, 1), self.siret_button, self.kind, self.amount, self.preview_button))

    def show_table(self, accounts: PeriodAccounts, document: AccountingDocumentKind, table: AccountingTable) -> None:
        """Show a document's summary, noting when a missing SIREN turns the FEC into a workbook."""
        kind = {".txt": "FEC", ".pdf": "PDF"}.get(get_export_extension(accounts, document, table), "Excel")
        detail = table.detail
        lacks_siren = document is AccountingDocumentKind.JOURNAL and accounts.lacks_siret
        if lacks_siren:
            detail = _("Enter the SIRET to get the FEC file") + f" · {detail}"
        elif kind == "FEC":
            detail = f"{get_export_file_name(accounts, document, table)} · {detail}"

        set_shown(self.siret_button, lacks_siren)
        self.title.setText(table.title)
        self.detail.setText(detail)
        self.kind.set_state(kind)
        self.amount.setText(format_money(table.total, accounts.association.currency))
        self.tick.setAccessibleName(table.title)
        self.preview_button.setAccessibleDescription(table.title)


class ExportDocumentsCard(CardPanel):
    """Say what the accountant's file holds and offer to make it; the list of its documents opens on request."""

    def __init__(self, on_export: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.text = _build_wrapped_label("", "small")
        self.pill = Pill()
        tip = shortcut_hint(_("Create the file"), "Ctrl+E")
        self.export_button = button(_("Create the file"), "primary", icon="download", on=on_export, tip=tip)
        self.documents_button = button(_("See the documents"), "link", compact=True, on=self.show_documents)
        self.lines = {document: ExportDocumentRow() for document in AccountingDocumentKind}
        self._list = wrap_layout(column(*self.lines.values(), spacing=4))

        self.add(
            row(label(_("In the file"), "sub"), None, self.pill),
            self.text,
            row(self.export_button, self.documents_button, None),
            self._list,
        )
        self._list.hide()

    def show_documents(self) -> None:
        """Replace the link by the list of documents."""
        self._list.show()
        self.export_button.setFocus()
        self.documents_button.hide()

    def show_tables(self, accounts: PeriodAccounts, tables: Mapping[AccountingDocumentKind, AccountingTable]) -> None:
        """Describe the documents in ``tables`` and the last export, and hide the rows of the other documents."""
        for document, document_row in self.lines.items():
            set_shown(document_row, document in tables)
            if document in tables:
                document_row.show_table(accounts, document, tables[document])

        titles = ", ".join(table.title for table in tables.values())
        self.text.setText(_("One .zip file: {documents}.", documents=titles) + "\n" + format_basis(accounts))

        export = accounts.last_export
        if export is None:
            self.pill.set_state("")
        elif export.is_outdated:
            self.pill.set_state(_("To be sent again"), "warn", "act")
        else:
            self.pill.set_state(_("Made on {date}", date=format_short_date(export.made_on)), "ok", "done")

        self.export_button.setText(_("Create the file again") if export else _("Create the file"))
        if accounts.lacks_siret and self._list.isHidden():  # the journal's row asks for it
            self._list.show()
            self.documents_button.hide()

    def selected_documents(self) -> list[AccountingDocumentKind]:
        """Return the documents that are visible and ticked."""
        return [
            document
            for document, document_row in self.lines.items()
            if not document_row.isHidden() and document_row.tick.isChecked()
        ]


class PeriodLockCard(CardPanel):
    """Explain locking and offer the lock button, or show the author and date of the existing lock."""

    def __init__(self, on_lock: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=10)
        self.pill = Pill()
        self.text = _build_wrapped_label("", "small")
        self.lock = button("", icon="lock", on=on_lock, needs=Permission.MONEY)
        self.add(
            row(ThemedIcon("lock"), label(pgettext("books", "Lock"), "sub"), None, self.pill),
            self.text,
            (self.lock, Qt.AlignmentFlag.AlignLeft),
        )

    def show_accounts(self, accounts: PeriodAccounts) -> None:
        """Show whether the period is locked, and enable locking once it is over."""
        last_on = accounts.span.last_on
        lock = accounts.lock

        status = ""
        if lock:
            status = format_lock_status(accounts)
            effect = _("Transactions up to {date} can no longer be changed.", date=format_short_date(lock.until))
        else:
            until = accounts.locked_until
            if until is not None and accounts.is_start_locked:
                status = _("The accounts are already locked until {date}.", date=format_short_date(until))
            effect = _("Transactions up to {date} will no longer be editable.", date=format_short_date(last_on))
        later = _("A bounced cheque or a mistake found later is recorded after that date.")
        self.text.setText(f"{status} {effect} {later}".strip())

        if lock:
            self.pill.set_state(pgettext("books", "Locked"), "ok", "done")
        else:
            self.pill.set_state(pgettext("books", "Open"), "info", "wait")

        if accounts.is_over:
            self.lock.setText(_("Lock until {date}", date=format_short_date(last_on)))
        else:
            self.lock.setText(_("Can be locked from {date}", date=format_short_date(last_on + DAY)))
        self.lock.setEnabled(accounts.is_over)
        set_shown(self.lock, lock is None)
