"""Provide the bar at the top of every page."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QEvent, QSize, Qt
from PySide6.QtWidgets import QBoxLayout, QFrame, QLabel, QWidget

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import button, column, divider_line, fill_layout, label, row, wrap_layout

_LINE_HEIGHT = 44
_MARGIN = 16


class PageHeader(QFrame):
    """Show, from left to right, a page's title, its filters, its other actions, « Exporter » and its main action.

    The filters choose what the whole page is about, such as a year. Actions on one record belong beside that record.
    """

    def __init__(self, title: str, *, export: Callable[[], object] | None = None, back: QWidget | None = None) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.title = label(title, "sub")
        self.subtitle = label("", "small")
        self.subtitle.setWordWrap(True)
        self.subtitle.hide()

        self.export_button = button(_("Export"), icon="download", on=export)
        if export is None:
            self.export_button.hide()

        self._filters = row(self.title, 4, None)
        self._actions = row(self.export_button)
        self._action_area = wrap_layout(self._actions)
        texts = row(column(None, self._filters, self.subtitle, None, spacing=0))
        texts.addStrut(_LINE_HEIGHT)
        if back is not None:
            texts.insertWidget(0, back)
        self._texts = texts
        self._line = row((texts, 1), (self._action_area, Qt.AlignmentFlag.AlignRight), margins=(_MARGIN, 2))
        self.setLayout(column(self._line, divider_line(), spacing=0))

    def minimumSizeHint(self) -> QSize:
        return QSize(max(self._measure_sides()) + 2 * _MARGIN, super().minimumSizeHint().height())

    def event(self, event: QEvent) -> bool:
        """Move the buttons to a second line rather than cut a text or widen the window."""
        is_handled = super().event(event)
        if event.type() in (QEvent.Type.Resize, QEvent.Type.LayoutRequest):
            fits = sum(self._measure_sides()) + self._line.spacing() + 2 * _MARGIN <= self.width()
            self._line.setDirection(QBoxLayout.Direction.LeftToRight if fits else QBoxLayout.Direction.TopToBottom)
        return is_handled

    def _measure_sides(self) -> tuple[int, int]:
        return self._texts.minimumSize().width(), self._actions.minimumSize().width()

    def set_subtitle(self, text: str) -> None:
        self.subtitle.setText(text)
        self.subtitle.setVisible(bool(text))

    def set_texts(self, title: str, subtitle: str = "") -> None:
        self.title.setText(title)
        self.set_subtitle(subtitle)

    def add_filters(self, *widgets: QWidget) -> None:
        """Add controls, or a badge, after the title."""
        for widget in widgets:
            self._filters.insertWidget(self._filters.count() - 1, widget)

    def add_note(self, note: QLabel) -> None:
        """Add a text about the filters, which takes the width that they leave."""
        note.setWordWrap(True)
        self._filters.insertWidget(self._filters.count() - 1, note, 100)

    def add_actions(self, *widgets: QWidget) -> None:
        """Add buttons before « Exporter »."""
        for widget in widgets:
            self._actions.insertWidget(self._actions.indexOf(self.export_button), widget)

    def add_main_action(self, *alternatives: QWidget) -> None:
        """Add the last button, a pair such as « Recette » and « Dépense », or several of which one is shown."""
        fill_layout(self._actions, *alternatives)

    def set_actions_shown(self, is_shown: bool) -> None:
        """Show or hide all the buttons, for a page whose empty state offers the only next step."""
        self._action_area.setVisible(is_shown)
