"""Record the letters that the post returns."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules.message_states import ReturnReason
from secretariat.features.mail.ui.shared.delivery_status_text import format_delivery_status
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_RETURNED_LETTER_SIZE = QSize(600, 560)

_SEARCH_DELAY_MS = 150


class ReturnedLetterDialog(ModalDialog, ScanHandler):
    """Record returned letters. The dialog stays open because several usually arrive together."""

    def __init__(self, parent: QWidget, context: UiContext) -> None:
        hint = _("Type the recipient’s name, or scan the code on a document in the envelope.")
        super().__init__(parent, _("Letter returned"), hint, size=_RETURNED_LETTER_SIZE)
        self._context = context

        self.search = SearchField(_("Name or code"), delay=_SEARCH_DELAY_MS)
        self.model = RowTableModel(self._build_columns(), search=lambda _row: "")
        self.table = RowTableView(self.model, row_height=44, lead=12, name=_("Letters posted"))
        self.table.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.reason = SegmentedControl(
            [(reason.value, _(reason.label)) for reason in ReturnReason], name=_("Reason"), stretch=True
        )
        self.status_label = label("", "small", wrap=True)

        self._field = FieldRow(_("Letter"), self.search)
        self.body.addWidget(self._field)
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.body.addWidget(FieldRow(_("Reason for the return"), self.reason))
        self.body.addWidget(self.status_label)
        self.record_button = self.add_form_buttons(_("Record the return"), on=self._record_return, is_default=True)

        self._live = LiveQuery(self, context, self._load_letters, self._show_letters)
        self.search.searched.connect(lambda _text: self._live.reload())
        self.search.list_focus_requested.connect(self.table.setFocus)
        self.table.current_changed.connect(lambda letter: self.record_button.setEnabled(letter is not None))
        self.record_button.setEnabled(False)
        self.search.setFocus()

    def handle_scan(self, code: str) -> bool:
        """Search for the letters posted to the party with the scanned code."""
        self.search.setText(code)
        return True

    def _build_columns(self) -> tuple[TableColumn, ...]:
        context = self._context
        return (
            TableColumn(
                key="name",
                title=lambda: _("Recipient"),
                kind="two_lines",
                width=240,
                stretch=1,
                second=lambda row: (
                    f"{row.title} · {format_delivery_status(row, context.to_local_time, context.today())}"
                ),
            ),
        )

    def _load_letters(self, app: Application) -> tuple[MessageRow, ...] | UserError:
        try:
            return app.outbox.search_posted_letters(self.search.text().strip())
        except UserError as error:
            return error

    def _show_letters(self, result: tuple[MessageRow, ...] | UserError) -> None:
        if isinstance(result, UserError):
            self._field.set_state("error", str(result))
            result = ()
        else:
            self._field.set_state("")
        self.model.replace(result)
        if len(result) == 1:
            self.table.selectRow(0)

    def _record_return(self) -> None:
        letter: MessageRow | None = self.table.current_row()
        if letter is None:
            return
        app = self._context.opened
        reason = ReturnReason(self.reason.current())

        def on_done(_none: object) -> None:
            self.status_label.setText(
                _("The return from {name} is recorded. You can enter the next one.", name=letter.name)
            )
            self.search.clear()
            self.search.setFocus()

        act(
            self._context,
            lambda _progress: app.outbox.record_return(letter.id, reason),
            on_done=on_done,
            on_refused=lambda error: self._field.set_state("error", str(error)),
            owner=self,
        )


@needs(Permission.COMMON)
def open_returned_letter_dialog(parent: QWidget, context: UiContext) -> ReturnedLetterDialog:
    """Open the window-modal dialog that records letters returned by the post."""
    dialog = ReturnedLetterDialog(parent, context)
    dialog.open()
    return dialog
