"""Show « Relevé du compte », to read, print or send."""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.dues.routes import SendAccountStatementRoute
from secretariat.features.dues.rows.account_statements import AccountStatement
from secretariat.features.dues.service.account_statements import AccountStatementService
from secretariat.features.dues.text.statement_phrases import (
    StatementCells,
    format_balance,
    format_section_lines,
    format_section_total,
    list_balance_notes,
    list_statement_titles,
)
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import column, label, row, set_shown
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


class _TableRow(NamedTuple):
    id: int
    section: str  # only on the first row of a section
    cells: StatementCells
    is_total: bool


class AccountStatementDialog(ModalDialog):
    """The dialog that shows the account of a member, by default with her family's."""

    help_page = "releve-du-compte"

    def __init__(self, parent: QWidget, context: UiContext, party_id: int) -> None:
        super().__init__(parent, _("Statement of account"), size=QSize(1040, 640))
        self._context = context
        self._party_id = party_id

        self.balance = label("", "fig")
        self.notes = label("", "small", wrap=True)
        self.with_family = QCheckBox(_("With the family"))
        self.with_family.setChecked(True)
        self.model = RowTableModel(_build_columns(), parent=self)
        self.table = RowTableView(self.model, name=_("Statement of account"))
        self.body.addLayout(row((column(self.balance, self.notes, spacing=2), 1), self.with_family))
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.with_family.hide()
        self.table.setFocus()

        self.add_button(_("Close"), on=self.reject)
        self.print_button = self.add_button(_("Print"), icon="printer", on=self._print)
        self.send_button = self.add_button(_("Send…"), "primary", icon="mail", on=self._send, needs=Permission.MONEY)

        self.live = LiveQuery(self, context)
        self.with_family.toggled.connect(self._load)
        self._load()

    def _load(self) -> None:
        party_id = self._party_id
        with_family = self.with_family.isChecked()

        def load(app: Application) -> AccountStatement:
            return app.service(AccountStatementService).statement(party_id, with_family=with_family)

        self.live.set_query(load, self._show)

    def _show(self, statement: AccountStatement) -> None:
        names = format_list(list(statement.names.values()))
        self.subtitle.setText(_("{names}, on {day}", names=names, day=format_short_date(statement.on)))
        set_shown(self.subtitle, True)
        set_shown(self.with_family, statement.has_family)

        notes = list_balance_notes(statement) if statement.sections else [_("Nothing has been asked or paid yet.")]
        self.balance.setText(format_balance(statement.balance, statement.currency))
        self.notes.setText(" ".join(notes))
        set_shown(self.notes, bool(notes))
        self.model.replace(_list_rows(statement))

    def _print(self) -> None:
        from secretariat.ui.pdf_output import preview_print

        service = self._context.opened.service(AccountStatementService)
        write = partial(service.write_pdf, self._party_id, with_family=self.with_family.isChecked())
        title = _("Statement of account")
        preview_print(self._context, self, write, title=title, file_name=f"{title}.pdf", progress_title=title)

    def _send(self) -> None:
        route = SendAccountStatementRoute(self._party_id, self.with_family.isChecked())
        self.accept()
        self._context.go_to(route)


def open_account_statement(parent: QWidget, context: UiContext, party_id: int) -> None:
    """Open the statement of a member."""
    AccountStatementDialog(parent, context, party_id).open()


def _list_rows(statement: AccountStatement) -> list[_TableRow]:
    rows: list[_TableRow] = []
    for section in statement.sections:
        for rank, cells in enumerate(format_section_lines(section, statement.currency)):
            rows.append(_TableRow(len(rows), "" if rank else section.title, cells, is_total=False))
        rows.append(_TableRow(len(rows), "", format_section_total(section, statement.currency), is_total=True))
    return rows


def _build_columns() -> list[TableColumn]:
    """Build the columns. None is sortable, since each total follows its lines."""

    def build_column(index: int, key: str, width: int, *, is_sum: bool = False, stretch: int = 0) -> TableColumn:
        return TableColumn(
            key=key,
            title=lambda: list_statement_titles()[index],
            text=lambda line: line.cells[index],
            tip=lambda line: line.cells[index],
            tone=lambda line: "text" if line.is_total else "text2",
            kind="amount" if is_sum else "text",
            width=width,
            stretch=stretch,
            is_sortable=False,
        )

    return [
        TableColumn(
            key="section",
            title=lambda: _("Period"),
            kind="strong",
            width=156,
            is_sortable=False,
        ),
        build_column(0, "date", 104),
        build_column(1, "detail", 240, stretch=1),
        build_column(2, "asked", 104, is_sum=True),
        build_column(3, "paid", 104, is_sum=True),
        build_column(4, "refunded", 108, is_sum=True),
    ]
