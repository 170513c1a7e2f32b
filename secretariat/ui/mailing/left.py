"""« C’est posté » for another day, or for some letters only; the same for drafts that were sent."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.mailing.rows import MessageRow
from secretariat.mailing.rules import MessageState
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.live import Live
from secretariat.ui.mailing.columns import found_by, reader_columns
from secretariat.ui.widgets.basics import row
from secretariat.ui.widgets.columns import tick_column
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import FieldRow, SearchField
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_SIZE = QSize(640, 600)
_BY_HAND = (MessageState.PRINTED, MessageState.DRAFTED)


class LeftDialog(SheetDialog):
    """All are ticked at first."""

    def __init__(self, parent: QWidget, context: UiContext, mailing_id: int) -> None:
        super().__init__(parent, _("What has left?"), _("Untick what is still here."), size=_SIZE)
        self._context, self._mailing_id = context, mailing_id
        self.day = DateEdit(Tense.PAST, context.today(), today=context.today)
        self.search = SearchField(_("Name"), widths=(200, 280))
        self.model = RowsModel((tick_column(), *reader_columns(context.local, context.today)), search=found_by)
        self.table = RowsView(self.model, row_height=44, lead=0, name=_("Letters and drafts"), keeps_ticks=True)
        self.search.serve(self.table)
        self._when = FieldRow(_("Left on"), self.day)
        self.body.addLayout(row((self._when, 1), (FieldRow(_("Find"), self.search), 1), spacing=16))
        self.body.addWidget(framed(self.table), 1)
        self.add_button(_("Cancel"), on=self.reject)
        self.record = self.add_button("", "primary", icon="check", on=self._record, is_default=True)
        self.table.selection_count.connect(self._count)
        self.table.setFocus()
        self._live = Live(self, context, lambda app: app.outbox.messages(mailing_id), self._show)

    def _show(self, messages: tuple[MessageRow, ...]) -> None:
        is_first = not self.model.rows
        self.model.replace([each for each in messages if each.state in _BY_HAND])
        if is_first:
            self.table.selectRow(0)  # where Space unticks
            self.table.selectAll()
        self._count(len(self.table.selected_rows()))

    def _count(self, count: int) -> None:
        self.record.setText(ngettext("Note {count} as gone", "Note {count} as gone", count))
        self.record.setEnabled(bool(count))

    def _record(self) -> None:
        try:
            day = self.day.checked_value()
        except Refusal as refusal:
            self._when.set_state("error", str(refusal))
            self.day.setFocus()
            return
        app, chosen = self._context.opened, [each.id for each in self.table.selected_rows()]
        act(
            self._context,
            lambda _progress: app.outbox.record_left(self._mailing_id, on=day, message_ids=chosen),
            on_done=lambda _none: self.accept(),
            on_refused=self._refused,
            owner=self,
        )

    def _refused(self, refusal: Refusal) -> None:
        self._when.set_state("error", str(refusal))


def open_left(parent: QWidget, context: UiContext, mailing_id: int) -> LeftDialog:
    """Ask over the window."""
    dialog = LeftDialog(parent, context, mailing_id)
    dialog.open()
    return dialog
