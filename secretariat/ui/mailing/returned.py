"""« Lettre revenue »: scan the code on the letter or type a name, then say why it came back."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.mailing.rows import MessageRow
from secretariat.mailing.rules import ReturnReason
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.live import Live
from secretariat.ui.mailing import words
from secretariat.ui.scans import TakesScans
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import FieldRow, SearchField
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_SIZE = QSize(600, 560)
_PAUSE_MS = 150


class ReturnedDialog(SheetDialog, TakesScans):
    """Stays open: letters come back several at a time."""

    def __init__(self, parent: QWidget, context: UiContext) -> None:
        hint = _("Type a name, or scan the code of a paper inside.")
        super().__init__(parent, _("Letter returned"), hint, size=_SIZE)
        self._context = context
        self.search = SearchField(_("Name or code"), delay=_PAUSE_MS)
        self.model = RowsModel(self._columns(), search=lambda _row: "")
        self.table = RowsView(self.model, row_height=44, lead=12, name=_("Letters posted"))
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.reason = Segment([(each.value, _(each.label)) for each in ReturnReason], name=_("Why"), stretch=True)
        self.said = label("", "small", wrap=True)
        self._field = FieldRow(_("Letter"), self.search)
        self.body.addWidget(self._field)
        self.body.addWidget(framed(self.table), 1)
        self.body.addWidget(FieldRow(_("Why it came back"), self.reason))
        self.body.addWidget(self.said)
        self.add_button(_("Close"), on=self.accept)
        self.record = self.add_button(_("Note the return"), "primary", icon="check", on=self._record, is_default=True)
        self._live = Live(self, context, self._read, self._show)
        self.search.searched.connect(lambda _text: self._live.again())
        self.search.left_down.connect(self.table.setFocus)
        self.table.current_changed.connect(lambda letter: self.record.setEnabled(letter is not None))
        self.record.setEnabled(False)
        self.search.setFocus()

    def take_scan(self, code: str) -> bool:
        """Look for the letters of whom a code names."""
        self.search.setText(code)
        return True

    def _columns(self) -> tuple[Column, ...]:
        context = self._context
        return (
            Column(
                key="name",
                title=lambda: _("Recipient"),
                kind="two_lines",
                width=240,
                stretch=1,
                second=lambda row: f"{row.title} · {words.what_became(row, context.local, context.today())}",
            ),
        )

    def _read(self, app: Application) -> tuple[MessageRow, ...] | Refusal:
        try:
            return app.outbox.posted_letters(self.search.text().strip())
        except Refusal as refusal:
            return refusal

    def _show(self, found: tuple[MessageRow, ...] | Refusal) -> None:
        if isinstance(found, Refusal):
            self._field.set_state("error", str(found))
            found = ()
        else:
            self._field.set_state("")
        self.model.replace(found)
        if len(found) == 1:
            self.table.selectRow(0)

    def _record(self) -> None:
        letter: MessageRow | None = self.table.current_row()
        if letter is None:
            return
        app, reason = self._context.opened, ReturnReason(self.reason.current())

        def done(_none: object) -> None:
            self.said.setText(_("{name}: return noted. The next one?", name=letter.name))
            self.search.clear()
            self.search.setFocus()

        act(
            self._context,
            lambda _progress: app.outbox.record_return(letter.id, reason),
            on_done=done,
            on_refused=lambda refusal: self._field.set_state("error", str(refusal)),
            owner=self,
        )


def open_returned(parent: QWidget, context: UiContext) -> ReturnedDialog:
    """Ask over the window."""
    dialog = ReturnedDialog(parent, context)
    dialog.open()
    return dialog
