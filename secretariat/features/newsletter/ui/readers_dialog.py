"""List newsletter readers in a dialog, such as those of one call for tenders."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, pgettext
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.ui.shared.recipients import ComposerRecipient, build_composer_recipients
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_SIZE = QSize(560, 600)


class NewsletterReadersDialog(ModalDialog):
    """Show a searchable list of readers and pass the id of the activated one to a callback."""

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        title: str,
        subtitle: str,
        button_label: str,
        load_addressees: Callable[[Application], tuple[Addressee, ...]],
        on_chosen: Callable[[int], object],
    ) -> None:
        super().__init__(parent, title, subtitle, size=_SIZE)
        self._on_chosen = on_chosen

        self.search = SearchField(_("Name"), widths=(200, 280))
        self.model = RowTableModel(_build_columns(), search=lambda row: row.search_key)
        self.table = RowTableView(self.model, row_height=44, lead=12, name=title)
        self.table.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.search.connect_table(self.table)

        self.body.addWidget(self.search)
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.add_form_buttons(button_label, icon="", on=lambda: self._choose_reader(self.table.current_row()))
        self.table.activated_row.connect(self._choose_reader)

        self._live = LiveQuery(
            self,
            context,
            lambda app: tuple(build_composer_recipients(load_addressees(app)).values()),
            self._show_readers,
        )
        self.search.setFocus()

    def _show_readers(self, readers: tuple[ComposerRecipient, ...]) -> None:
        self.model.replace(readers)
        if self.table.current_row() is None and readers:
            self.table.selectRow(0)

    def _choose_reader(self, reader: ComposerRecipient | None) -> None:
        if reader is not None:
            self.accept()
            self._on_chosen(reader.id)


def _build_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="name",
            title=lambda: pgettext("mail", "Recipient"),
            text=lambda row: row.addressee.name,
            kind="two_lines",
            width=240,
            stretch=1,
            second=lambda row: row.addressee.person,
            sort=lambda row: row.addressee.sort_key,
        ),
        TableColumn(
            key="email", title=lambda: _("E-mail"), text=lambda row: row.addressee.email, kind="muted", width=220
        ),
    )
