"""Place the result strip of a vote below the counts, or pin it below the scroll area."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basic_controls import column


class ResultStripSlot(QWidget):
    """Hold a strip inline, or move it to ``foot``, which the owner places below the scroll area."""

    def __init__(self, strip: QWidget) -> None:
        super().__init__()
        strip.setProperty("is_needed", True)
        self._strip = strip
        self.foot = QWidget()
        self._inline_layout = column(strip)
        self._foot_layout = column(margins=(24, 4, 24, 0))
        self.setLayout(self._inline_layout)
        self.foot.setLayout(self._foot_layout)
        self.foot.hide()

    def pin(self, is_pinned: bool) -> None:
        """Move the strip to the fixed footer or back inline, preserving the keyboard focus."""
        was_pinned = not self.foot.isHidden()
        if is_pinned == was_pinned:
            return

        focus = self.window().focusWidget()
        layout = self._foot_layout if is_pinned else self._inline_layout
        layout.addWidget(self._strip)
        self.foot.setVisible(is_pinned)
        self.setVisible(not is_pinned)
        self._strip.show()
        if focus is not None and self._strip.isAncestorOf(focus):
            focus.setFocus()
