"""Lay out the scale sub-tab: the list of scales, the expected total and the buttons."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QButtonGroup, QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.roles import Permission
from secretariat.features.dues.rows.scales import ScaleRow
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.list_panel_splitter import NARROW
from secretariat.ui.widgets.page_header import PageHeader

_LIST_WIDTH = 200
_NAME_WIDTH = 140
_MIN_WIDTH_FOR_LIST = 1340
_UNSAVED_SCALE_ID = 0  # matches no option, so that the combo box shows its placeholder


class ScaleFrame(QWidget):
    """Lay out the ``body`` of the scale editor, whose second item is ``head`` (name, date, prorata).

    ``chosen`` carries the selected scale; the other signals relay the buttons.
    """

    chosen = Signal(object)
    new_requested = Signal()
    save_requested = Signal()
    delete_requested = Signal()
    copy_requested = Signal()

    def __init__(self, body: Panel, head: QWidget) -> None:
        super().__init__()
        self._body = body
        self._head = head
        self._is_narrow = False
        self.can_save = False
        self._scales: Sequence[ScaleRow] = ()

        self._group = QButtonGroup(self)
        self._list = column(spacing=2)
        self.new = button(_("New scale"), icon="plus", on=self.new_requested.emit, needs=Permission.MONEY)
        side = Panel("surface", margins=(12, 14, 12, 12), spacing=8)
        side.setFixedWidth(_LIST_WIDTH)
        self.draft = button("", "nav", tip=_("This scale is not saved yet."))
        self.draft.setCheckable(True)
        self.draft.hide()
        self._group.addButton(self.draft)
        side.add(column(self.draft, self._list, spacing=2), None)
        self._side = wrap_layout(row(side, divider_line(vertical=True), spacing=0))

        self.delete = icon_button(
            "trash", _("Delete the scale"), kind="danger", on=self.delete_requested.emit, needs=Permission.MONEY
        )
        self.copy = button(_("Duplicate"), icon="file", on=self.copy_requested.emit, needs=Permission.MONEY)
        self._save = button(
            _("Save the scale"), "primary", icon="check", on=self.save_requested.emit, needs=Permission.MONEY
        )
        self._cap = KeyCap("Ctrl+Return")
        foot = Panel("surface", margins=(16, 10, 16, 10))
        foot.add(row(None, self.delete, self.copy, self._save, self._cap))
        self._foot = wrap_layout(column(divider_line(), foot, spacing=0))

        # Below the rows, which must not move when a warning comes or goes during typing.
        self.left_out = label("", "small", tone="warn", wrap=True)
        self.left_out.setContentsMargins(16, 4, 16, 4)
        self.left_out.hide()
        self._middle = column((ScrollColumn(body), 1), self.left_out, self._foot, spacing=0)
        content = row(self._side, (self._middle, 1), spacing=0)
        self.setLayout(column(self._make_bar(), (content, 1), spacing=0))

    def _make_bar(self) -> QWidget:
        self.choice = with_accessible_name(ComboField(), _("Scale"), width=172)
        self.choice.activated.connect(lambda index: self.chosen.emit(self._scales[index]))
        self.total = label("", "strong")
        self._short_save = button(
            _("Save"), "primary", icon="check", on=self.save_requested.emit, needs=Permission.MONEY
        )

        header = PageHeader(_("Rates"))
        header.add_filters(self.choice)
        header.add_note(self.total)
        header.add_actions(self.new)
        header.add_main_action(self._short_save)
        return header

    @property
    def save_button(self) -> QPushButton:
        """Return the save button of the current layout."""
        return self._short_save if self._is_narrow else self._save

    def show_scales(self, scales: Sequence[ScaleRow], selected: ScaleRow | None) -> None:
        """List the scales and select one; with None, the unsaved new scale is listed first."""
        self._scales = scales
        self.draft.setVisible(selected is None)
        self.draft.setChecked(selected is None)

        clear_layout(self._list)
        for scale in scales:
            choice = button(scale.name, "nav", tip=_("In force from {day}", day=format_short_date(scale.effective_on)))
            choice.setCheckable(True)
            choice.clicked.connect(partial(self._on_scale_clicked, scale))
            choice.setChecked(selected is not None and scale.id == selected.id)
            self._group.addButton(choice)
            self._list.addWidget(choice)

        self.choice.set_options([(scale.id, scale.name) for scale in scales])
        self.choice.set_value(selected.id if selected is not None else _UNSAVED_SCALE_ID)

    def set_draft_name(self, name: str) -> None:
        """Show the name of the unsaved scale in the list and the combo box."""
        name = name.strip() or _("New scale")
        self.draft.setText(self.fontMetrics().elidedText(name, Qt.TextElideMode.ElideRight, _NAME_WIDTH))
        self.choice.setPlaceholderText(name)

    def _on_scale_clicked(self, scale: ScaleRow, _checked: bool = False) -> None:
        self.chosen.emit(scale)

    def update_buttons(self, *, is_saved: bool, is_used: bool) -> None:
        """Show the save, delete and duplicate buttons that apply to the current scale."""
        self.can_save = not is_used
        self.copy.setVisible(is_used)  # an unused scale can be edited, or copied with « Nouvelle grille »
        self.delete.setVisible(is_saved and self.can_save)
        self._update_save_buttons()

    def show_total(self, total: str, warning: str = "") -> None:
        """Show the expected total in the bar, and a warning below the amounts."""
        self.total.setText(total)
        self.left_out.setText(warning)
        self.left_out.setVisible(bool(warning))

    def _update_save_buttons(self) -> None:
        self._short_save.setVisible(self.can_save and self._is_narrow)
        for widget in (self._save, self._cap):
            widget.setVisible(self.can_save and not self._is_narrow)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Collapse the list of scales into the bar as the window narrows."""
        super().resizeEvent(event)
        is_narrow = self.width() < NARROW
        has_list = self.width() >= _MIN_WIDTH_FOR_LIST
        self._side.setVisible(has_list)
        self.choice.setVisible(not has_list)
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            # In a narrow window the foot scrolls with the body, and the amounts come before the head.
            foot_layout = self._body.content if is_narrow else self._middle
            foot_layout.addWidget(self._foot)
            self._body.content.removeWidget(self._head)
            self._body.content.insertWidget(2 if is_narrow else 1, self._head)
            self._update_save_buttons()
