"""Who reads a call for tenders, or none of them, as a list over the window."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.i18n import _, pgettext
from secretariat.mailing.rows import Addressee
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.live import Live
from secretariat.ui.mailing.desk_readers import Reader, readers_of
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_SIZE = QSize(560, 600)


class PeopleDialog(SheetDialog):
    """Entrée, a double click or the button leads to one of them."""

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        title: str,
        subtitle: str,
        verb: str,
        read: Callable[[Application], tuple[Addressee, ...]],
        chosen: Callable[[int], object],
    ) -> None:
        super().__init__(parent, title, subtitle, size=_SIZE)
        self._chosen = chosen
        self.search = SearchField(_("Name"), widths=(200, 280))
        self.model = RowsModel(_columns(), search=lambda row: row.search_key)
        self.table = RowsView(self.model, row_height=44, lead=12, name=title)
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.search.serve(self.table)
        self.body.addWidget(self.search)
        self.body.addWidget(framed(self.table), 1)
        self.add_button(_("Close"), on=self.reject)
        self.add_button(verb, "primary", on=lambda: self._go(self.table.current_row()))
        self.table.activated_row.connect(self._go)
        self._live = Live(self, context, lambda app: tuple(readers_of(read(app)).values()), self._show)
        self.search.setFocus()

    def _show(self, readers: tuple[Reader, ...]) -> None:
        self.model.replace(readers)
        if self.table.current_row() is None and readers:
            self.table.selectRow(0)

    def _go(self, reader: Reader | None) -> None:
        if reader is not None:
            self.accept()
            self._chosen(reader.id)


def _columns() -> tuple[Column, ...]:
    return (
        Column(
            key="name",
            title=lambda: pgettext("mail", "Reader"),
            text=lambda row: row.addressee.name,
            kind="two_lines",
            width=240,
            stretch=1,
            second=lambda row: row.addressee.person,
            sort=lambda row: row.addressee.sort_key,
        ),
        Column(key="email", title=lambda: _("E-mail"), text=lambda row: row.addressee.email, kind="muted", width=220),
    )
