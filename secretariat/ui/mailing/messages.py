"""A list of messages over the window: all the readers of a mailing, or all that one member was written."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.i18n import _
from secretariat.mailing.rows import MailingRow, MessageRow
from secretariat.mailing.rules import TO_REDO
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.live import Live
from secretariat.ui.mailing.columns import found_by, reader_columns, written_columns
from secretariat.ui.mailing.message import open_message
from secretariat.ui.shown_list import export_shown, list_of
from secretariat.ui.widgets.basics import row
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_SIZE = QSize(1028, 680)  # a message that is opened from it has its whole width


class MessagesDialog(SheetDialog):
    """Entrée on a line shows the exact message."""

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        title: str,
        subtitle: str,
        columns: Sequence[Column],
        read: Callable[[Application], tuple[MessageRow, ...]],
    ) -> None:
        super().__init__(parent, title, subtitle, size=_SIZE)
        self.search = SearchField(_("Name, address, subject"), widths=(200, 280))
        self.chips = ChipBar()
        self.chips.add_state("all", _("All of them"))
        self.chips.add_state("redo", _("To redo"))
        self.model = RowsModel(columns, search=found_by)
        self.table = RowsView(self.model, row_height=44, lead=12, name=f"{subtitle}, {title}")
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.search.serve(self.table)
        self.body.addLayout(row(self.search, self.chips, None))
        self.body.addWidget(framed(self.table), 1)
        self.add_button(_("Export"), icon="download", on=lambda: export_shown(context, self, list_of(self.table)))
        self.add_button(_("Close"), on=self.accept)
        self.table.activated_row.connect(lambda message: open_message(self, context, message))
        self.chips.chosen.connect(self._choose)
        self._live = Live(self, context, read, self._show)
        self.search.setFocus()

    def _choose(self, key: str) -> None:
        self.model.set_filter("state", (lambda message: message.state in TO_REDO) if key == "redo" else None)

    def _show(self, messages: tuple[MessageRow, ...]) -> None:
        self.model.replace(messages)
        self.chips.set_counts({"all": len(messages), "redo": sum(each.state in TO_REDO for each in messages)})


def open_readers(parent: QWidget, context: UiContext, mailing: MailingRow) -> MessagesDialog:
    """Who got a mailing, and what became of it."""
    columns = reader_columns(context.local, context.today)
    return _open(
        MessagesDialog(
            parent, context, _("Recipients"), mailing.title, columns, lambda app: app.outbox.messages(mailing.id)
        )
    )


def open_written(parent: QWidget, context: UiContext, party_id: int, name: str) -> MessagesDialog:
    """All that one member was written: also the answer to who asks what is known of him."""
    columns = written_columns(context.local, context.today)
    return _open(MessagesDialog(parent, context, _("Mail"), name, columns, lambda app: app.outbox.to_party(party_id)))


def _open(dialog: MessagesDialog) -> MessagesDialog:
    dialog.open()
    return dialog
