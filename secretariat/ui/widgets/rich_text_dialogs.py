"""Ask for the address of a link, and for the width and the description of a picture."""

from __future__ import annotations

import re

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.rich_text import MarkdownRun, clean_link
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.text_pictures import PictureWidth
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.segmented_control import SegmentedControl

_DIALOG_WIDTH = 520
_EMAIL_ADDRESS = re.compile(r"[^\s@:/]+@[^\s@:/]+\.\w+")
_BARE_SITE = re.compile(r"[\w-]+(\.[\w-]+)+([/?#]\S*)?")


def _complete_address(typed: str) -> str:
    """Return the link for a typed web or e-mail address, or an empty string if it is neither."""
    if _EMAIL_ADDRESS.fullmatch(typed):
        return clean_link(f"mailto:{typed}")
    return clean_link(f"https://{typed}" if _BARE_SITE.fullmatch(typed) else typed)


class RichTextLinkDialog(ModalDialog):
    """The address of a link and, unless text is selected, its text. ``chosen`` gives both; no address removes it."""

    chosen = Signal(str, str)

    def __init__(self, parent: QWidget, link: str, *, asks_text: bool) -> None:
        super().__init__(parent, _("Link"))
        self.address = QLineEdit(link.removeprefix("mailto:"))
        self._address_row = FieldRow(_("Web or e-mail address"), self.address)
        self.text = QLineEdit()
        self.text.setPlaceholderText(_("Optional"))
        text_row = FieldRow(_("Text to display"), self.text)
        fill_layout(self.body, self._address_row, text_row)
        text_row.setVisible(asks_text)

        if link:
            self.add_button(_("Remove the link"), on=lambda: self._finish(""))
        self.add_form_buttons(_("Apply"), on=self._submit, is_default=True)
        self.fit_height_to_content(_DIALOG_WIDTH)
        self.address.setFocus()

    def _submit(self) -> None:
        if link := _complete_address(self.address.text().strip()):
            self._finish(link)
        else:
            self._address_row.set_state("error", _("Enter an address such as www.example.org."))
            self.fit_height_to_content(_DIALOG_WIDTH)

    def _finish(self, link: str) -> None:
        self.chosen.emit(link, collapse_spaces(self.text.text()) or self.address.text().strip())
        self.accept()


class RichTextPictureDialog(ModalDialog):
    """The width and the description of a picture. ``chosen`` gives the changed picture."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget, picture: MarkdownRun) -> None:
        super().__init__(parent, _("Picture"))
        self._picture = picture
        self.widths = SegmentedControl([(width.value, _(width.label)) for width in PictureWidth])
        self.widths.choose(picture.width or "")
        self.description = QLineEdit(picture.text)
        self.description.setPlaceholderText(_("Optional"))
        hint = _("It replaces the picture for those who cannot see it. It is not printed.")
        fill_layout(
            self.body, FieldRow(_("Width"), self.widths), FieldRow(_("Description"), self.description, help=hint)
        )
        self.add_form_buttons(_("Apply"), on=self._submit, is_default=True)
        self.fit_height_to_content(_DIALOG_WIDTH)
        self.description.setFocus()

    def _submit(self) -> None:
        description = collapse_spaces(self.description.text())
        self.chosen.emit(self._picture._replace(text=description, width=PictureWidth(self.widths.current())))
        self.accept()
