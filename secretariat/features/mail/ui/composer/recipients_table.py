"""Show the table of recipients: the current row is previewed, and ticked rows get the message."""

from __future__ import annotations

from PySide6.QtCore import QModelIndex, QPoint, Signal

from secretariat.core.i18n import _, pgettext
from secretariat.features.mail.ui.composer.recipient_selection import (
    EMAIL_AND_PAPER,
    ComposerRecipient,
    DeliveryChannels,
    RecipientSelection,
)
from secretariat.features.mail.ui.shared.delivery_status_text import CHANNEL_ICONS
from secretariat.features.members.rules import Channel
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel


def format_channels(channels: DeliveryChannels) -> str:
    """Return the menu label of a combination of delivery channels."""
    if channels == EMAIL_AND_PAPER:
        return _("E-mail and paper")
    return _("Handed over in person") if Channel.HAND in channels else "".join(_(channel.label) for channel in channels)


def _format_channels_short(channels: DeliveryChannels) -> str:
    if channels == EMAIL_AND_PAPER:
        return _("+ paper")
    if Channel.REGISTERED in channels:
        return pgettext("short", "Registered")
    return _("In person") if Channel.HAND in channels else "".join(_(channel.label) for channel in channels)


def build_recipient_columns(recipients: RecipientSelection, detail_title: str) -> tuple[TableColumn, ...]:
    """Build the checkbox, name and channel columns, and a detail column if it has a title."""
    name = TableColumn(
        key="name",
        title=lambda: pgettext("mail", "Reader"),
        text=lambda row: row.addressee.name,
        kind="two_lines",
        width=150,
        stretch=1,
        second=lambda row: row.addressee.person,
        sort=lambda row: row.addressee.sort_key,
    )
    detail = TableColumn(
        key="detail",
        title=lambda: detail_title,
        text=lambda row: row.addressee.detail,
        kind="amount",
        width=92,
        is_sortable=False,
    )
    channel_column = TableColumn(
        key="ways",
        title=lambda: _("Channel"),
        text=lambda row: _format_channels_short(recipients.get_channels(row)),
        kind="icon_text",
        width=98,
        sign=lambda row: next((CHANNEL_ICONS[channel] for channel in recipients.get_channels(row)), ""),
    )
    return (checkbox_column(recipients.is_selected), name, *((detail,) if detail_title else ()), channel_column)


class RecipientsTable(CheckableTableView):
    """List the recipients; ``channels_chosen`` carries a row and its new delivery channels."""

    channels_chosen = Signal(object, object)

    def __init__(self, recipients: RecipientSelection) -> None:
        super().__init__(
            RowTableModel(build_recipient_columns(recipients, "")),
            recipients.is_selected,
            row_height=46,
            name=_("Readers"),
            lead=8,
        )
        self._recipients = recipients
        self.clicked.connect(self._on_clicked)
        self.activated_row.connect(lambda row: self.channels_chosen.emit(row, recipients.get_next_channels(row)))
        self.remove_requested.connect(lambda rows: self.ticked.emit(rows, False))
        self.menu_requested.connect(lambda position, rows: self._open_channel_menu(rows[0], position))

    def _on_clicked(self, index: QModelIndex) -> None:
        row = self.rows_model().row_at(index.row())
        if row is not None and self.rows_model().columns[index.column()].key == "ways":
            rect = self.visualRect(index)
            self._open_channel_menu(row, self.viewport().mapToGlobal(rect.bottomLeft()))

    def _open_channel_menu(self, row: ComposerRecipient, position: QPoint) -> None:
        """Open a menu of the recipient's available channels, with the current choice ticked."""
        menu = PlainMenu(self)
        for channels in self._recipients.list_channel_options(row):
            action = menu.addAction(
                format_channels(channels), lambda channels=channels: self.channels_chosen.emit(row, channels)
            )
            action.setCheckable(True)
            action.setChecked(channels == self._recipients.get_channels(row))
        menu.popup(position)
