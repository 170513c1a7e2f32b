"""Offer the encodings in which a list may have been saved."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.widgets.combo_field import ComboField

_LABELS = {
    "utf-8": "UTF-8",
    "cp1252": "Windows-1252",
    "mac-roman": "Macintosh",
    "cp850": "DOS (cp850)",
    "utf-16": "UTF-16",
}


class EncodingField(ComboField):
    """The choice of a text file's encoding, which a short list may not reveal."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent=parent)
        self.setMinimumContentsLength(18)
        self.setAccessibleName(_("Encoding"))
        self.setToolTip(_("If the accents look wrong, choose another encoding."))
        self.hide()

    def show_encoding(self, encoding: str) -> None:
        """Select the encoding in which a file was read. A workbook has none, which hides the field."""
        encoding = encoding.removesuffix("-sig")
        names = dict.fromkeys((*_LABELS, encoding)) if encoding else {}
        self.set_options([(name, _("Encoding: {name}", name=_LABELS.get(name, name.upper()))) for name in names])
        self.set_value(encoding)
        self.setVisible(bool(encoding))
