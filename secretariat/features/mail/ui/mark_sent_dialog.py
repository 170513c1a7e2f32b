"""Mark selected letters or drafts as sent on a chosen date (« C’est posté »)."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules import MessageState
from secretariat.features.mail.ui.table_columns import build_delivery_columns, build_message_search_key
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import row
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import FieldRow, SearchField
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.table_column import checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_SIZE = QSize(640, 600)
_MANUAL_STATES = (MessageState.PRINTED, MessageState.DRAFTED)


class MarkSentDialog(ModalDialog):
    """Ask which letters and drafts were sent, and when; all are ticked initially."""

    def __init__(self, parent: QWidget, context: UiContext, mailing_id: int) -> None:
        super().__init__(parent, _("What has left?"), _("Untick what is still here."), size=_SIZE)
        self._context, self._mailing_id = context, mailing_id
        self.day = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.search = SearchField(_("Name"), widths=(200, 280))
        self.model = RowTableModel(
            (checkbox_column(), *build_delivery_columns(context.to_local_time, context.today)),
            search=build_message_search_key,
        )
        self.table = RowTableView(self.model, row_height=44, lead=0, name=_("Letters and drafts"), keeps_ticks=True)
        self.search.connect_table(self.table)
        self._date_row = FieldRow(_("Left on"), self.day)
        self.body.addLayout(row((self._date_row, 1), (FieldRow(_("Find"), self.search), 1), spacing=16))
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.add_button(_("Cancel"), on=self.reject)
        self.record = self.add_button("", "primary", icon="check", on=self._record, is_default=True)
        self.table.selection_count.connect(self._update_button)
        self.table.setFocus()
        self._live = LiveQuery(self, context, lambda app: app.outbox.messages(mailing_id), self._show)

    def _show(self, messages: tuple[MessageRow, ...]) -> None:
        is_first = not self.model.rows
        self.model.replace([message for message in messages if message.state in _MANUAL_STATES])
        if is_first:
            self.table.selectRow(0)  # Space needs a current row to untick
            self.table.selectAll()
        self._update_button(len(self.table.selected_rows()))

    def _update_button(self, count: int) -> None:
        self.record.setText(ngettext("Note {count} as gone", "Note {count} as gone", count))
        self.record.setEnabled(bool(count))

    def _record(self) -> None:
        try:
            day = self.day.checked_value()
        except UserError as error:
            self._date_row.set_state("error", str(error))
            self.day.setFocus()
            return
        app, message_ids = self._context.opened, [message.id for message in self.table.selected_rows()]
        act(
            self._context,
            lambda _progress: app.outbox.mark_sent(self._mailing_id, on=day, message_ids=message_ids),
            on_done=lambda _none: self.accept(),
            on_refused=self._show_error,
            owner=self,
        )

    def _show_error(self, error: UserError) -> None:
        self._date_row.set_state("error", str(error))


def open_mark_sent_dialog(parent: QWidget, context: UiContext, mailing_id: int) -> MarkSentDialog:
    """Open the dialog that marks some of a mailing's letters or drafts as sent."""
    dialog = MarkSentDialog(parent, context, mailing_id)
    dialog.open()
    return dialog
