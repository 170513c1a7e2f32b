"""Provide a checkbox for a long text in a narrow column."""

import textwrap

from PySide6.QtWidgets import QCheckBox


class WrappedCheckBox(QCheckBox):
    """A checkbox whose text is broken into lines of ``width`` pixels. The accessible name keeps it in one piece."""

    def __init__(self, text: str, width: int) -> None:
        super().__init__()
        self.setAccessibleName(text)
        self.ensurePolished()

        lines = [text]
        length = len(text)
        while any(self.fontMetrics().horizontalAdvance(line) > width for line in lines):
            length -= 1
            lines = textwrap.wrap(text, length)
        self.setText("\n".join(lines).replace("&", "&&"))
