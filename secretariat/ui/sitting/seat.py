"""Where the result of a vote and its button stand: below the counts, or at the foot when those have to scroll."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basics import column


class StripSeat(QWidget):
    """Holds a strip among the parts of a vote, or lends it to the ``foot``, which its owner puts below what scrolls."""

    def __init__(self, strip: QWidget) -> None:
        super().__init__()
        strip.setProperty("is_needed", True)
        self._strip, self.foot = strip, QWidget()
        self._here, self._below = column(strip), column(margins=(24, 4, 24, 0))
        self.setLayout(self._here)
        self.foot.setLayout(self._below)
        self.foot.hide()

    def pin(self, is_pinned: bool) -> None:
        """Keep the strip in sight whatever is scrolled, or give it its place back; the keyboard stays where it is."""
        if is_pinned == self.foot.isHidden():
            focus = self.window().focusWidget()
            (self._below if is_pinned else self._here).addWidget(self._strip)
            self.foot.setVisible(is_pinned)
            self.setVisible(not is_pinned)
            self._strip.show()
            if focus is not None and self._strip.isAncestorOf(focus):
                focus.setFocus()
