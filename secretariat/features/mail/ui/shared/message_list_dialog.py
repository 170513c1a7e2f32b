"""List the messages of a mailing or of a member."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.mail.rows import MailingRow, MessageRow
from secretariat.features.mail.rules.message_states import NEEDS_REVIEW_STATES, SENT_STATES
from secretariat.features.mail.ui.shared.message_dialogs import open_sent_message
from secretariat.features.mail.ui.table_columns import (
    build_delivery_columns,
    build_member_mail_columns,
    build_message_search_key,
)
from secretariat.features.members.rules.members import Channel
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.list_export import build_exportable_list, export_list_to_file, preview_list_print
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import row
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_LIST_SIZE = QSize(1028, 680)  # wide enough for a message dialog opened on top


class MessageListDialog(ModalDialog):
    """List and search messages; Enter opens the stored copy."""

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        title: str,
        subtitle: str,
        columns: Sequence[TableColumn],
        read: Callable[[Application], tuple[MessageRow, ...]],
    ) -> None:
        super().__init__(parent, title, subtitle, size=_LIST_SIZE)
        self.search = SearchField(_("Name, address, subject"), widths=(200, 280))
        self.chips = ChipBar()
        self.chips.add_state("all", _("All of them"))
        self.chips.add_state("redo", _("Needs checking"))

        self.model = RowTableModel(columns, search=build_message_search_key)
        self.table = RowTableView(self.model, row_height=44, lead=12, name=f"{subtitle}, {title}")
        self.table.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.search.connect_table(self.table)
        self.body.addLayout(row(self.search, self.chips, None))
        self.body.addWidget(wrap_in_card(self.table), 1)

        self._context = context
        self.returned = self.add_button(_("Mark as bounced"), icon="back", on=self._record_return)
        self.add_button(
            _("Print the list"),
            icon="printer",
            on=lambda: preview_list_print(context, self, build_exportable_list(self.table)),
        )
        self.add_button(
            _("Export"),
            icon="download",
            on=lambda: export_list_to_file(context, self, build_exportable_list(self.table)),
        )
        self.add_button(_("Close"), on=self.accept)

        self.table.activated_row.connect(lambda message: open_sent_message(self, context, message))
        self.table.current_changed.connect(lambda _message: self._update_return_button())
        self.chips.chosen.connect(self._on_filter_chosen)
        self._live = LiveQuery(self, context, read, self._show)
        self.search.setFocus()

    def _update_return_button(self) -> None:
        message = self.table.current_row()
        # Letters have their own dialog, which asks for the post office's reason.
        self.returned.setEnabled(
            message is not None and message.channel is Channel.EMAIL and message.state in SENT_STATES
        )

    @needs(Permission.COMMON)
    def _record_return(self) -> None:
        """Record a bounce that the user read in her own mailbox."""
        outbox = self._context.opened.outbox
        if (message := self.table.current_row()) is not None:
            act(self._context, lambda _progress: outbox.record_return(message.id, ""), owner=self)

    def _on_filter_chosen(self, key: str) -> None:
        self.model.set_filter(
            "state", (lambda message: message.state in NEEDS_REVIEW_STATES) if key == "redo" else None
        )

    def _show(self, messages: tuple[MessageRow, ...]) -> None:
        self.model.replace(messages)
        self._update_return_button()
        self.chips.set_counts(
            {"all": len(messages), "redo": sum(message.state in NEEDS_REVIEW_STATES for message in messages)}
        )


def open_mailing_recipients(parent: QWidget, context: UiContext, mailing: MailingRow) -> MessageListDialog:
    """Open a dialog that lists a mailing's recipients and their delivery status."""
    columns = build_delivery_columns(context.to_local_time, context.today)
    return _open(
        MessageListDialog(
            parent, context, _("Recipients"), mailing.title, columns, lambda app: app.outbox.messages(mailing.id)
        )
    )


def open_member_messages(parent: QWidget, context: UiContext, party_id: int, name: str) -> MessageListDialog:
    """Open a dialog that lists all mail sent to a member, which also serves data access requests."""
    columns = build_member_mail_columns(context.to_local_time, context.today)
    return _open(
        MessageListDialog(parent, context, _("Mail"), name, columns, lambda app: app.outbox.party_messages(party_id))
    )


def _open(dialog: MessageListDialog) -> MessageListDialog:
    dialog.open()
    return dialog
