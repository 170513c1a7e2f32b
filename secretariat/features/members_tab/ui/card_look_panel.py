"""Edit the look of membership cards: the logo, the colour, the picture, the texts and the square code."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.association.rows import CardDesign, LogoAndColour
from secretariat.features.association.ui.shared.colour_field import ColourField
from secretariat.features.association.ui.shared.image_field import ImageField
from secretariat.features.members.card_content import MAX_BACK_LENGTH, MAX_LINE_LENGTH, CardStyle
from secretariat.features.members.commands import ChangeCardStyle
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_IMAGE_SIZE = QSize(104, 66)


class CardLookPanel(Panel):
    """The choices that all cards share, each saved in the file.

    Emits ``typed`` while a text changes, ``saved`` after each change of the file, and ``refused`` when it shows an
    error. Texts are saved by ``save_texts``.
    """

    typed = Signal()
    saved = Signal()
    refused = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__("surface", margins=(0, 0, 12, 0), spacing=6)
        self._context = context
        self._saved_style: CardStyle | None = None

        self.error = ResultStrip("bad")
        self.logo = ImageField(context, _("Logo"), _IMAGE_SIZE)
        self.colour = ColourField()
        self.picture = ImageField(context, _("Background picture"), _IMAGE_SIZE)
        self._picture_label = label(_("Background picture"), "strong")

        self.form = FormWidget()
        self.form.add_text("line", _("Free line"))
        self.line = self.form.get_control("line", QLineEdit)
        self.line.setMaxLength(MAX_LINE_LENGTH)
        self.line.setPlaceholderText(_("Your phone number or your site, for example"))
        self.form.add_paragraphs("back_text", _("Text of the back"), height=64)
        self.back_text = self.form.get_control("back_text", QPlainTextEdit)
        self.back_text.setPlaceholderText(_("Optional, {count} characters at most", count=MAX_BACK_LENGTH))
        self.form.add_checkbox("has_code", _("Square code"), text=_("Print it, to scan members at the entrance"))

        self.add(
            self.error,
            label(_("Logo"), "strong"),
            self.logo,
            label(_("Colour, also used on letters"), "strong"),
            self.colour,
            self._picture_label,
            self.picture,
            self.form,
            None,
        )
        for widget in (self.error, self._picture_label, self.picture):
            widget.hide()

        app = context.opened
        self.logo.chosen.connect(lambda image: self._change(lambda: app.association.set_logo(image)))
        self.colour.chosen.connect(lambda colour: self._change(lambda: app.association.set_colour(colour)))
        self.picture.chosen.connect(lambda image: self._change(lambda: app.cards.set_picture(image)))
        self.logo.refused.connect(self._show_error)
        self.picture.refused.connect(self._show_error)
        self.form.changed.connect(self._on_field_changed)
        restrict(Permission.COMMON, self)

    def show_look(self, look: LogoAndColour, style: CardStyle) -> None:
        """Show what the file holds. The texts are filled only once, since the user may be typing."""
        if self._saved_style is None:
            self.form.set_values({"line": style.line, "back_text": style.back_text, "has_code": style.has_code})
        self._saved_style = style

        self.logo.show_image(look.logo)
        self.colour.show_colours(look.colour, look.logo_colours)
        self.picture.show_image(style.picture)
        for widget in (self._picture_label, self.picture):
            widget.setVisible(style.design is CardDesign.PICTURE)

    def build_style(self) -> CardStyle:
        """Return the style of the file, with the texts as they are typed."""
        assert self._saved_style is not None
        typed = ChangeCardStyle(**self.form.values())
        return replace(self._saved_style, **{key: getattr(typed, key) for key in self.form.fields})

    def choose_design(self, design: CardDesign) -> None:
        """Save a design; for that with a picture, ask for the picture if there is none."""
        if self._saved_style is None or design is self._saved_style.design:
            return
        if design is CardDesign.PICTURE and self._saved_style.picture is None:
            self.picture.choose_button.click()
        else:
            self._save(ChangeCardStyle(design=design))

    def save_texts(self) -> None:
        """Save the texts that were changed. They are not saved while typing, which would fill the history."""
        saved = self._saved_style
        if saved is None:
            return
        typed = self.build_style()
        changes = {
            key: getattr(typed, key) for key in ("line", "back_text") if getattr(typed, key) != getattr(saved, key)
        }
        if changes:
            self._saved_style = typed
            self._save(ChangeCardStyle(**changes))

    def _on_field_changed(self, key: str) -> None:
        if self._saved_style is None:
            return
        if key == "has_code":
            self._save(ChangeCardStyle(has_code=self.form.value(key)))
        elif len(text := self.back_text.toPlainText()) > MAX_BACK_LENGTH:
            self.back_text.setPlainText(text[:MAX_BACK_LENGTH])
            self.back_text.moveCursor(QTextCursor.MoveOperation.End)
            self._show_error(_("The back holds {count} characters. The rest was left out.", count=MAX_BACK_LENGTH))
        self.typed.emit()

    def _save(self, command: ChangeCardStyle) -> None:
        cards = self._context.opened.cards
        self._change(lambda: cards.change_style(command))

    def _change(self, change: Callable[[], None]) -> None:
        self.error.hide()
        act(
            self._context,
            lambda _progress: change(),
            on_done=lambda _none: self.saved.emit(),
            on_refused=lambda error: self._show_error(str(error)),
            owner=self,
        )

    def _show_error(self, text: str) -> None:
        self.error.set_result("bad", text)
        self.error.show()
        self.refused.emit()
