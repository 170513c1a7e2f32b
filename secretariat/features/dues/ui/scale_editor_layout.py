"""Lay out the scale editor's list of scales, forecast and buttons, collapsed into a bar in a narrow window."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QButtonGroup, QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.dues.rows import ScaleRow
from secretariat.features.dues.rows.scales import ForecastDetail
from secretariat.features.dues.ui.scale_income_forecast import WIDTH, ForecastPanel, ForecastTotalLabel
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.list_panel_splitter import NARROW, ListPanelSplitter

_LIST_WIDTH, _NAME_WIDTH = 200, 140
_MIN_WIDTH_FOR_LIST = 1340


class ScaleFrame(QWidget):
    """Lay out the ``body`` of the scale editor, whose second item is ``head`` (name, date, prorata).

    ``chosen`` carries the selected scale; the other signals relay the buttons.
    """

    chosen = Signal(object)
    new_requested = Signal()
    save_requested = Signal()
    delete_requested = Signal()
    copy_requested = Signal()
    print_requested = Signal()

    def __init__(self, body: Panel, head: QWidget, vote: QWidget) -> None:
        super().__init__()
        self._body, self._head, self._is_narrow, self.can_save = body, head, False, False
        self._scales: Sequence[ScaleRow] = ()
        self._group, self._list = QButtonGroup(self), column(spacing=2)
        self.new = button(_("New scale"), icon="plus", on=self.new_requested.emit)
        side = Panel("surface", margins=(12, 14, 12, 12), spacing=8)
        side.setFixedWidth(_LIST_WIDTH)
        self.draft = button("", "nav", tip=_("It is not recorded yet."))
        self.draft.setCheckable(True)
        self.draft.hide()
        self._group.addButton(self.draft)
        side.add(column(self.draft, self._list, spacing=2), self.new, None)
        self._side = wrap_layout(row(side, divider_line(vertical=True), spacing=0))
        self.delete = icon_button("trash", _("Delete the scale"), kind="danger", on=self.delete_requested.emit)
        self.copy = button(_("Duplicate"), icon="file", on=self.copy_requested.emit)
        self.print = button(_("Print for the assembly"), icon="printer", on=self.print_requested.emit)
        self._save = button(_("Save the scale"), "primary", icon="check", on=self.save_requested.emit)
        self._cap = KeyCap("Ctrl+Return")
        foot = Panel("surface", margins=(16, 10, 16, 10))
        foot.add(row(vote, None, self.delete, self.copy, self.print, self._save, self._cap))
        self._foot = wrap_layout(column(divider_line(), foot, spacing=0))
        self._middle = column((ScrollColumn(body), 1), self._foot, spacing=0)
        self.panel = ForecastPanel()
        self.split = ListPanelSplitter(wrap_layout(row(self._side, (self._middle, 1), spacing=0)), self.panel)
        self.setLayout(column(self._make_bar(), (self.split, 1), spacing=0))
        self.panel.closed.connect(self.close_detail)
        self.split.show_panel(WIDTH)

    def _make_bar(self) -> QWidget:
        self.choice = with_accessible_name(ComboField(), _("Scale"), width=172)
        self.choice.activated.connect(lambda index: self.chosen.emit(self._scales[index]))
        self._add = icon_button("plus", _("New scale"), on=self.new_requested.emit, kind="secondary")
        self.total, self.detail = ForecastTotalLabel(is_line=True), button(_("Detail"), "link", on=self._toggle_detail)
        self._short_save = button(_("Save"), "primary", icon="check", on=self.save_requested.emit)
        bar = Panel("surface", margins=(16, 8, 16, 8))
        bar.add(row(self.choice, self._add, 8, (self.total, 1), self.detail, self._short_save))
        self._bar = wrap_layout(column(bar, divider_line(), spacing=0))
        self._bar.hide()
        return self._bar

    @property
    def save_button(self) -> QPushButton:
        """Return the save button of the current layout."""
        return self._short_save if self._is_narrow else self._save

    def show_scales(self, scales: Sequence[ScaleRow], current: ScaleRow | None) -> None:
        """List the scales and select ``current``; with None, the unsaved new scale is listed first."""
        self._scales = scales
        self.draft.setVisible(current is None)
        self.draft.setChecked(current is None)
        clear_layout(self._list)
        for scale in scales:
            choice = button(scale.name, "nav", tip=_("In force from {day}", day=format_short_date(scale.effective_on)))
            choice.setCheckable(True)
            choice.clicked.connect(partial(self._on_scale_clicked, scale))
            choice.setChecked(current is not None and scale.id == current.id)
            self._group.addButton(choice)
            self._list.addWidget(choice)
        self.choice.set_options([(scale.id, scale.name) for scale in scales])
        self.choice.set_value(current.id if current is not None else 0)

    def set_draft_name(self, name: str) -> None:
        """Show the name of the unsaved scale in the list and the combo box."""
        name = name.strip() or _("New scale")
        self.draft.setText(self.fontMetrics().elidedText(name, Qt.TextElideMode.ElideRight, _NAME_WIDTH))
        self.choice.setPlaceholderText(name)

    def _on_scale_clicked(self, scale: ScaleRow, _checked: bool = False) -> None:
        self.chosen.emit(scale)

    def update_buttons(self, *, is_saved: bool, is_used: bool, is_read_only: bool) -> None:
        """Show the save, delete and duplicate buttons that apply to the current scale."""
        self.can_save = not (is_used or is_read_only)
        self.copy.setVisible(is_used)  # an unused scale can be edited, or copied with « Nouveau barème »
        self.delete.setVisible(is_saved and self.can_save)
        self._update_save_buttons()

    def show_forecast(self, detail: ForecastDetail | None) -> None:
        self.panel.show_detail(detail)
        self.total.show_detail(detail)

    def mark_totals_outdated(self) -> None:
        """Grey out the totals until the next forecast is shown."""
        for widget in (self.total, self.panel.total):
            widget.setEnabled(False)

    def close_detail(self) -> bool:
        """Hide the forecast panel if it covers the amounts, and return whether it did."""
        is_covering = self._is_narrow and self.split.is_panel_shown
        if is_covering:
            self.detail.setFocus()
            self.split.hide_panel()
        return is_covering

    def _toggle_detail(self) -> None:
        if not self.close_detail():
            self.split.show_panel(WIDTH)

    def _update_save_buttons(self) -> None:
        self._short_save.setVisible(self.can_save and self._is_narrow)
        for widget in (self._save, self._cap):
            widget.setVisible(self.can_save and not self._is_narrow)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Collapse the list of scales into a bar and hide the forecast as the window narrows."""
        super().resizeEvent(event)
        is_narrow, has_list = self.width() < NARROW, self.width() >= _MIN_WIDTH_FOR_LIST
        self._side.setVisible(has_list)
        self._bar.setVisible(not has_list)
        for widget in (self.detail, self.panel.close_button):
            widget.setVisible(is_narrow)
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            # more space for the amounts
            (self._body.content if is_narrow else self._middle).addWidget(self._foot)
            self._body.content.removeWidget(self._head)
            self._body.content.insertWidget(2 if is_narrow else 1, self._head)  # amounts first when narrow
            self._update_save_buttons()
            if is_narrow:
                self.split.hide_panel()
            else:
                self.split.show_panel(WIDTH)
