"""Show the recipients, their channels and the exclusions on the left of the composer."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from functools import partial

from PySide6.QtCore import QModelIndex, QPoint, QTimer, Signal
from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.email_validation import check_email
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.locale_formatting import format_shortened_names, join_details
from secretariat.core.name_matching import NameChoice, NameMatches
from secretariat.features.mail.composer_hookspecs import RecipientGroup
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.ui.composer.excluded_recipients_panel import ExcludedRecipientsPanel
from secretariat.features.mail.ui.composer.recipients import (
    EMAIL_AND_PAPER,
    IMMEDIATE_REMEDIES,
    ComposerRecipient,
    DeliveryChannels,
    RecipientExclusion,
    RecipientSelection,
    format_exclusion_reason,
)
from secretariat.features.mail.ui.shared.delivery_status_text import CHANNEL_ICONS
from secretariat.features.members.rules.members import Channel
from secretariat.ui.kit.menus import build_grouped_menu, popup_under_button
from secretariat.ui.theme import with_tabular_figures
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    make_stack,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_delegate import PADDING
from secretariat.ui.widgets.table_model import RowTableModel

# (narrow window, wide window)
_WIDTHS = (300, 392)
_WIDTHS_WITH_DETAIL = (392, 408)
_MAX_UNRENEWED_NAMES = 4
_MIN_DETAIL_WIDTH = 92
_MAX_DETAIL_WIDTH = 136
# The pages of the bar above the table.
_CHANNEL_FILTER, _SEARCH, _ADD_MEMBER, _EXCLUDED = range(4)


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


def _format_readers(addressee: Addressee, copy_addresses: Mapping[int, str]) -> str:
    """Say who reads a member's mail. A copy comes first, so that a narrow column does not hide it."""
    reader = _("Addressed to {name}", name=addressee.addressed_to) if addressee.addressed_to else addressee.person
    if address := copy_addresses.get(addressee.party_id):
        return join_details(_("+ copy to {address}", address=address), reader)
    return reader


def build_recipient_columns(
    recipients: RecipientSelection, detail_title: str, detail_width: int
) -> tuple[TableColumn, ...]:
    """Build the checkbox, name and channel columns, and a detail column if it has a title."""
    name = TableColumn(
        key="name",
        title=lambda: pgettext("mail", "Recipient"),
        text=lambda row: row.addressee.name,
        kind="two_lines",
        width=150,
        stretch=1,
        second=lambda row: _format_readers(row.addressee, recipients.copy_addresses),
        tip=lambda row: _format_readers(row.addressee, recipients.copy_addresses),
        sort=lambda row: row.addressee.sort_key,
    )
    detail = TableColumn(
        key="detail",
        title=lambda: detail_title,
        text=lambda row: row.addressee.detail,
        kind="amount",
        width=detail_width,
        is_sortable=False,
    )
    channel_column = TableColumn(
        key="ways",
        title=lambda: _("Channel"),
        text=lambda row: _format_channels_short(recipients.get_channels(row)),
        kind="icon_text",
        width=132,
        sign=lambda row: next((CHANNEL_ICONS[channel] for channel in recipients.get_channels(row)), ""),
    )

    columns = [checkbox_column(recipients.is_selected), name]
    if detail_title:
        columns.append(detail)
    return (*columns, channel_column)


class _RecipientPicker(NamePicker[int]):
    """Choose a member or, with ``accepts_addresses``, a whole e-mail address, which ``address_chosen`` carries."""

    address_chosen = Signal(str)
    accepts_addresses = False

    def __init__(self) -> None:
        super().__init__(hint=_("Name or number"))

    def outsider(self) -> str:
        with suppress(InvalidIdentifierError):
            return check_email(self.text()) if self.accepts_addresses else ""
        return ""

    def format_outsider_line(self, text: str) -> str:
        return _("Write to {name}", name=text) if self.outsider() else ""

    def _match(self) -> NameMatches[int]:
        # The member whose record holds this address may receive mail at another one.
        return NameMatches() if self.outsider() else super()._match()

    def _choose(self, chosen: NameChoice[int] | str) -> None:
        if isinstance(chosen, str):
            address = self.outsider()
            self.clear()
            self.address_chosen.emit(address)
        else:
            super()._choose(chosen)


class RecipientsTable(CheckableTableView):
    """List the recipients; ``channels_chosen`` carries a row and its new delivery channels."""

    channels_chosen = Signal(object, object)

    def __init__(self, recipients: RecipientSelection) -> None:
        super().__init__(
            RowTableModel(build_recipient_columns(recipients, "", _MIN_DETAIL_WIDTH)),
            recipients.is_selected,
            row_height=46,
            name=_("Recipients"),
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


class RecipientsPanel(QFrame):
    """List, filter and select the recipients of a mailing.

    ``changed`` follows a change of selection or channel. ``remedy_requested`` carries an exclusion that cannot be
    resolved here, ``added`` the id and contact name of a member to add, and ``group_added`` the ids of several.
    """

    changed = Signal()
    remedy_requested = Signal(object)
    added = Signal(int, str)
    group_added = Signal(object)

    def __init__(self, recipients: RecipientSelection) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self._recipients = recipients
        self._detail_title = ""
        self._detail_width = _MIN_DETAIL_WIDTH
        self._is_narrow = False

        self.add = button(_("Add"), "link", icon="plus", on=self.open_member_picker)
        self.groups: Sequence[RecipientGroup] = ()
        self.add_class = button(_("A class"), "link", icon="plus", on=lambda: self.offer_groups(self.add_class))
        self.add_class.hide()
        self._title = label(_("Recipients"), "sub")
        self._head = wrap_layout(row(self._title, None, self.add_class, self.add, spacing=4, margins=(16, 10, 12, 0)))
        self.chips = ChipBar()
        for key, text in (("all", _("Everybody")), ("email", _("E-mail")), ("paper", _("Paper"))):
            self.chips.add_state(key, text)
        self.search = SearchField(_("Name, number, address"))
        self.member_picker = _RecipientPicker()
        self.table = RecipientsTable(recipients)
        self._unrenewed_ids: Collection[int] = ()
        self.unrenewed_title = label("", "strong", wrap=True)
        self._unrenewed_names = label("", "small", wrap=True)
        self.untick_unrenewed = button(
            _("Untick"), "link", compact=True, on=lambda: self._on_ticked(self._list_unrenewed(), False)
        )
        self._unrenewed_panel = Panel("window", margins=(16, 10, 12, 10), spacing=4)
        self._unrenewed_panel.add(
            row(ThemedIcon("alert", "warn_fill", 16), (self.unrenewed_title, 1), self.untick_unrenewed),
            self._unrenewed_names,
        )
        set_shown(self._unrenewed_panel, False)
        self.excluded_panel = ExcludedRecipientsPanel()

        self._reason = ElidedLabel("", "strong")
        self._search_button = icon_button("search", _("Find a recipient"), on=self.open_search, key="Ctrl+F")
        self._filters = make_stack(
            wrap_layout(row(self.chips, None, self._search_button)),
            wrap_layout(row((self.search, 1), icon_button("x", _("Show all recipients"), on=self.show_all))),
            wrap_layout(row((self.member_picker, 1), icon_button("x", _("Show all recipients"), on=self.show_all))),
            wrap_layout(row(icon_button("back", _("Show all recipients"), on=self.show_all), (self._reason, 1))),
        )
        self._filters.setFixedHeight(34)

        self.setLayout(
            column(
                self._head,
                wrap_layout(row(self._filters, margins=(16, 2, 8, 6))),
                divider_line(),
                (self.table, 1),
                self._unrenewed_panel,
                self.excluded_panel,
                spacing=0,
            )
        )
        self.setFocusProxy(self.table)

        self.chips.chosen.connect(lambda _key: self._filter())
        self.search.connect_table(self.table)
        self.search.searched.connect(lambda _text: self._ensure_selection())
        self.member_picker.value_changed.connect(self._add)
        self.table.ticked.connect(self._on_ticked)
        self.table.channels_chosen.connect(self._set_channels)
        self.excluded_panel.remedy_requested.connect(self.resolve_exclusion)
        self.excluded_panel.list_requested.connect(self._show_exclusions)
        self._filter()

    # Display

    def show_recipients(self, detail_title: str, unrenewed_ids: Collection[int]) -> None:
        """Fill the table with the loaded recipients, keeping the current row."""
        self._unrenewed_ids = unrenewed_ids
        detail_width = self._measure_details()
        if (detail_title, detail_width) != (self._detail_title, self._detail_width):
            self._detail_width = detail_width
            self._detail_title = detail_title
            self._fit_width()
            new_columns = build_recipient_columns(self._recipients, detail_title, detail_width)
            self.table.rows_model().set_columns(new_columns)
            self.table.column_layout.set_columns(new_columns)
            self.table.column_layout.reset()
        self.table.rows_model().replace(list(self._recipients.all.values()))
        self._filter()
        self.update_counts()

    def set_narrow(self, is_narrow: bool, *, is_picked: bool) -> None:
        """Switch to the narrow layout, with a one-line exclusion summary and no title.

        With ``is_picked`` the title stays, because its « Ajouter » button is needed.
        """
        self._is_narrow = is_narrow
        self._head.setVisible(not is_narrow or is_picked)
        self._search_button.setVisible(not is_narrow)
        self.excluded_panel.set_compact(is_narrow)
        self._fit_width()

    def _fit_width(self) -> None:
        self._title.setHidden(self._is_narrow and bool(self.groups))  # both buttons need its room
        narrow, wide = _WIDTHS_WITH_DETAIL if self._detail_title else _WIDTHS
        self.setFixedWidth(narrow if self._is_narrow else wide + self._detail_width - _MIN_DETAIL_WIDTH)

    def _measure_details(self) -> int:
        """Return the column width, in pixels, that the longest amount needs: francs take more room than euros."""
        longest = max((row.addressee.detail for row in self._recipients.all.values()), key=len, default="")
        width = QFontMetrics(with_tabular_figures(self.table.font())).horizontalAdvance(longest) + 3 * PADDING
        return min(max(width, _MIN_DETAIL_WIDTH), _MAX_DETAIL_WIDTH)

    def update_counts(self) -> None:
        """Update the recipient counts by channel and the list of exclusions."""
        chosen = self._recipients.selected()
        self.chips.set_counts(
            {
                "all": len(chosen),
                "email": sum(map(self._recipients.gets_email, chosen)),
                "paper": sum(map(self._recipients.gets_letter, chosen)),
            }
        )
        self.excluded_panel.show_exclusions(self._recipients.exclusions(), len(self._recipients.all))
        self.table.viewport().update()
        self.table.horizontalHeader().viewport().update()
        self._show_unrenewed()

    def _list_unrenewed(self) -> list[ComposerRecipient]:
        """List the ticked recipients who have not renewed."""
        return [row for row in self._recipients.selected() if row.addressee.record_id in self._unrenewed_ids]

    def _show_unrenewed(self) -> None:
        names = [recipient.addressee.name for recipient in self._list_unrenewed()]
        title = ngettext("{count} member has not renewed", "{count} members have not renewed", len(names))
        self.unrenewed_title.setText(title)
        self._unrenewed_names.setText(format_shortened_names(names, _MAX_UNRENEWED_NAMES))
        set_shown(self._unrenewed_panel, bool(names))

    # Filters

    def reset_filters(self) -> None:
        """Reset the channel filter and the search, to show all recipients."""
        self.chips.choose("all")
        self.show_all()

    def select_recipient(self, party_id: int) -> None:
        """Select a recipient's row, resetting the filters if they hide it."""
        if not self.table.select_id(party_id):
            self.reset_filters()
            self.table.select_id(party_id)

    def open_search(self) -> None:
        """Show and focus the field that searches the recipients."""
        self._filters.setCurrentIndex(_SEARCH)
        self.search.take_focus()

    def allow_addresses(self, is_allowed: bool) -> None:
        """Let the field that adds a member also take any e-mail address, or not."""
        self.member_picker.accepts_addresses = is_allowed
        self.member_picker.setPlaceholderText(_("Name or e-mail address") if is_allowed else _("Name or number"))

    def open_member_picker(self) -> None:
        """Show and focus the field that adds a member as a recipient."""
        self._filters.setCurrentIndex(_ADD_MEMBER)
        self.member_picker.setFocus()

    def show_groups(self, groups: Sequence[RecipientGroup]) -> None:
        self.groups = groups
        self.add_class.setVisible(bool(groups))
        self._fit_width()

    def offer_groups(self, under: QWidget) -> None:
        """Open the menu of the classes that can be added."""
        items = [(group.label, partial(self.group_added.emit, group.party_ids), True) for group in self.groups]
        popup_under_button(build_grouped_menu(self, items), under)

    def _add(self, party_id: int | None) -> None:
        if party_id is not None:
            QTimer.singleShot(0, self.member_picker, self.member_picker.clear)  # it stays open for the next name
            self.added.emit(party_id, self.member_picker.matched_alias)

    def show_all(self) -> bool:
        """Close the search, member picker or exclusion list; return whether one was open."""
        was_open = self._filters.currentIndex() != _CHANNEL_FILTER
        self.search.clear()
        self._filters.setCurrentIndex(_CHANNEL_FILTER)
        self._filter()
        return was_open

    def refilter(self) -> None:
        """Reapply the channel filter, unless a search or the exclusions are shown."""
        if self._filters.currentIndex() == _CHANNEL_FILTER:
            self._filter()

    def _filter(self) -> None:
        readers = self._recipients
        channel_filters: dict[str, Callable[[ComposerRecipient], bool]] = {
            "email": readers.gets_email,
            "paper": readers.gets_letter,
        }
        self._show_only(readers.is_listed, channel_filters.get(self.chips.current()))

    def _show_only(
        self,
        test: Callable[[ComposerRecipient], bool],
        channel_filter: Callable[[ComposerRecipient], bool] | None = None,
    ) -> None:
        table = self.table
        before = self.table.current_row()
        table.blockSignals(True)  # avoid reporting an empty selection in between
        table.rows_model().set_filter("way", channel_filter)
        table.rows_model().set_filter("who", test)
        self._ensure_selection()
        table.blockSignals(False)
        if table.current_row() is not before:
            table.current_changed.emit(table.current_row())

    def _ensure_selection(self) -> None:
        """Select the first row if the current one is no longer visible."""
        if self.table.current_row() is None and self.table.rows_model().rowCount():
            self.table.selectRow(0)

    def _show_exclusions(self, exclusions: Sequence[RecipientExclusion]) -> None:
        """Show only these excluded recipients, with the reason above them."""
        reasons = {format_exclusion_reason(exclusion) for exclusion in exclusions}
        ids = {exclusion.recipient.id for exclusion in exclusions}
        self._reason.setText(reasons.pop() if len(reasons) == 1 else _("Left out"))
        self._filters.setCurrentIndex(_EXCLUDED)
        self._show_only(lambda reader: reader.id in ids)

    # User edits

    def _on_ticked(self, rows: Sequence[ComposerRecipient], is_ticked: bool) -> None:
        self._recipients.set_selected(rows, is_ticked)
        self._emit_changed()

    def _set_channels(self, reader: ComposerRecipient, channels: DeliveryChannels) -> None:
        self._recipients.set_channels(reader, channels)
        self._emit_changed()

    def set_all_on_paper(self, is_on_paper: bool) -> None:
        """Switch all recipients to paper, or back to their usual channel."""
        self._recipients.set_all_on_paper(is_on_paper)
        self._emit_changed()

    def include(self, reader: ComposerRecipient) -> None:
        """Tick and select a recipient, or show why they remain excluded."""
        self._recipients.set_selected((reader,), True)
        exclusion = self._recipients.find_exclusion(reader)
        if exclusion is not None:
            self._show_exclusions((exclusion,))
        self._emit_changed()
        self.select_recipient(reader.id)

    def resolve_exclusion(self, exclusion: RecipientExclusion) -> None:
        """Include an excluded recipient if possible, or else emit ``remedy_requested``."""
        if exclusion.remedy in IMMEDIATE_REMEDIES:
            self._recipients.set_selected((exclusion.recipient,), True)
            self._filter()
            self._emit_changed()
        else:
            self.remedy_requested.emit(exclusion)

    def _emit_changed(self) -> None:
        self.update_counts()
        self.changed.emit()
