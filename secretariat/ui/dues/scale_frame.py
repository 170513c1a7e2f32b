"""What stands around a scale: the others, its figures, its buttons; on a narrow window, one line for the three."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QButtonGroup, QPushButton, QWidget

from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.dues.rows import ScaleRow
from secretariat.dues.rows.scales import ForecastSheet
from secretariat.ui.dues.scale_forecast import WIDTH, ForecastPanel, Total
from secretariat.ui.widgets.basics import KeyCap, boxed, button, clear, column, icon_button, line, named, row
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.split import NARROW, PanelSplit

_LIST_WIDTH, _NAME_WIDTH = 200, 140
_WITH_LIST = 1340


class ScaleFrame(QWidget):
    """Lays out the ``body`` of a scale, in which its ``head`` (name, day, prorata) stands second.

    ``chosen`` gives a scale that is picked, the other signals what a button is for.
    """

    chosen = Signal(object)
    new_asked = Signal()
    save_asked = Signal()
    delete_asked = Signal()
    copy_asked = Signal()
    print_asked = Signal()

    def __init__(self, body: Panel, head: QWidget, vote: QWidget) -> None:
        super().__init__()
        self._body, self._head, self._is_narrow, self.may_record = body, head, False, False
        self._scales: Sequence[ScaleRow] = ()
        self._group, self._list = QButtonGroup(self), column(spacing=2)
        self.new = button(_("New scale"), icon="plus", on=self.new_asked.emit)
        side = Panel("surface", margins=(12, 14, 12, 12), spacing=8)
        side.setFixedWidth(_LIST_WIDTH)
        self.draft = button("", "nav", tip=_("It is not recorded yet."))
        self.draft.setCheckable(True)
        self.draft.hide()
        self._group.addButton(self.draft)
        side.add(column(self.draft, self._list, spacing=2), self.new, None)
        self._side = boxed(row(side, line(vertical=True), spacing=0))
        self.delete = icon_button("trash", _("Delete the scale"), kind="danger", on=self.delete_asked.emit)
        self.copy = button(_("Duplicate"), icon="file", on=self.copy_asked.emit)
        self.print = button(_("Print for the assembly"), icon="printer", on=self.print_asked.emit)
        self._save = button(_("Save the scale"), "primary", icon="check", on=self.save_asked.emit)
        self._cap = KeyCap("Ctrl+Return")
        foot = Panel("surface", margins=(16, 10, 16, 10))
        foot.add(row(vote, None, self.delete, self.copy, self.print, self._save, self._cap))
        self._foot = boxed(column(line(), foot, spacing=0))
        self._middle = column((ScrollColumn(body), 1), self._foot, spacing=0)
        self.panel = ForecastPanel()
        self.split = PanelSplit(boxed(row(self._side, (self._middle, 1), spacing=0)), self.panel)
        self.setLayout(column(self._make_bar(), (self.split, 1), spacing=0))
        self.panel.closed.connect(self.close_detail)
        self.split.show_panel(WIDTH)

    def _make_bar(self) -> QWidget:
        self.choice = named(ComboField(), _("Scale"), width=172)
        self.choice.activated.connect(lambda at: self.chosen.emit(self._scales[at]))
        self._add = icon_button("plus", _("New scale"), on=self.new_asked.emit, kind="secondary")
        self.total, self.detail = Total(is_line=True), button(_("Detail"), "link", on=self._toggle_detail)
        self._short_save = button(_("Save"), "primary", icon="check", on=self.save_asked.emit)
        bar = Panel("surface", margins=(16, 8, 16, 8))
        bar.add(row(self.choice, self._add, 8, (self.total, 1), self.detail, self._short_save))
        self._bar = boxed(column(bar, line(), spacing=0))
        self._bar.hide()
        return self._bar

    @property
    def record(self) -> QPushButton:
        """The button that saves, wherever it stands."""
        return self._short_save if self._is_narrow else self._save

    def show_scales(self, scales: Sequence[ScaleRow], shown: ScaleRow | None) -> None:
        """List the scales; while a new one is typed, none is the one ``shown``, and the new one comes first."""
        self._scales = scales
        self.draft.setVisible(shown is None)
        self.draft.setChecked(shown is None)
        clear(self._list)
        for scale in scales:
            choice = button(scale.name, "nav", tip=_("In force from {day}", day=short_date(scale.effective_on)))
            choice.setCheckable(True)
            choice.clicked.connect(partial(self._pick, scale))
            choice.setChecked(shown is not None and scale.id == shown.id)
            self._group.addButton(choice)
            self._list.addWidget(choice)
        self.choice.set_options([(scale.id, scale.name) for scale in scales])
        self.choice.set_value(shown.id if shown is not None else 0)

    def name_draft(self, name: str) -> None:
        """What the scale that is not saved yet is called, in the list and in the choice."""
        name = name.strip() or _("New scale")
        self.draft.setText(self.fontMetrics().elidedText(name, Qt.TextElideMode.ElideRight, _NAME_WIDTH))
        self.choice.setPlaceholderText(name)

    def _pick(self, scale: ScaleRow, _checked: bool = False) -> None:
        self.chosen.emit(scale)

    def set_standing(self, *, is_saved: bool, is_used: bool, is_read_only: bool) -> None:
        """Offer what may be done with the scale that is shown."""
        self.may_record = not (is_used or is_read_only)
        self.copy.setVisible(is_used)  # any other is the latest, which « Nouveau barème » copies, or may be changed
        self.delete.setVisible(is_saved and self.may_record)
        self._show_record()

    def show_forecast(self, sheet: ForecastSheet | None) -> None:
        self.panel.show_sheet(sheet)
        self.total.show_sheet(sheet)

    def set_waiting(self) -> None:
        """The figures are those of before, until the next ones are shown."""
        for each in (self.total, self.panel.total):
            each.setEnabled(False)

    def close_detail(self) -> bool:
        """Take away the panel that covers the amounts; false when there is none."""
        is_covering = self._is_narrow and self.split.is_panel_shown
        if is_covering:
            self.detail.setFocus()
            self.split.hide_panel()
        return is_covering

    def _toggle_detail(self) -> None:
        if not self.close_detail():
            self.split.show_panel(WIDTH)

    def _show_record(self) -> None:
        self._short_save.setVisible(self.may_record and self._is_narrow)
        for each in (self._save, self._cap):
            each.setVisible(self.may_record and not self._is_narrow)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_narrow, has_list = self.width() < NARROW, self.width() >= _WITH_LIST
        self._side.setVisible(has_list)
        self._bar.setVisible(not has_list)
        for each in (self.detail, self.panel.shut):
            each.setVisible(is_narrow)
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            (self._body.content if is_narrow else self._middle).addWidget(self._foot)  # the amounts have the room
            self._body.content.removeWidget(self._head)
            self._body.content.insertWidget(2 if is_narrow else 1, self._head)  # and come first
            self._show_record()
            if is_narrow:
                self.split.hide_panel()
            else:
                self.split.show_panel(WIDTH)
