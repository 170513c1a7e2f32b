"""Provide the buttons that end every form: « Effacer la saisie », « Fermer » and the main button."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import Pill, button, row, shortcut_hint, wrap_layout
from secretariat.ui.widgets.draft_autosave_badge import FormDraft


class FormFooter(QWidget):
    """Show a row of ``buttons``. A draft is announced at their left, or above them if there is no room."""

    close_button: QPushButton
    discard_button: QPushButton

    def __init__(self, margins: tuple[int, ...] = ()) -> None:
        super().__init__()
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.main_button: QPushButton | None = None
        self._draft_bar: QWidget | None = None
        self.buttons = row(None)
        self.box = row((self.buttons, 1), spacing=4, margins=margins)
        self.setLayout(self.box)

    def add_form_buttons(
        self,
        verb: str,
        *,
        on: Callable[[], object] | None,
        on_close: Callable[[], object],
        icon: str = "check",
        needs: Permission | None = None,
    ) -> QPushButton:
        """End the row with « Fermer » and the main button, and return the latter."""
        self.close_button = button(_("Close"), on=on_close, tip=shortcut_hint(_("Close"), "Esc"))
        tip = _("Shortcut: Ctrl+Enter")
        self.main_button = button(verb, "primary", icon=icon, on=on, needs=needs, tip=tip)
        self.buttons.addWidget(self.close_button)
        self.buttons.addWidget(self.main_button)
        return self.main_button

    def add_secondary(self, widget: QWidget) -> None:
        """Add a widget at the right of the row, but before the form's two buttons."""
        if self.main_button is None:
            self.buttons.insertWidget(-1, widget)  # at the end
        else:
            self.buttons.insertWidget(self.buttons.indexOf(self.close_button), widget)

    def press_main_button(self) -> bool:
        """Click the main button, as Ctrl+Enter does; return False if none is shown."""
        if self.main_button is None or self.main_button.isHidden():
            return False
        self.main_button.click()
        return True

    def follow_draft(self, draft: FormDraft, close: Callable[[], object]) -> None:
        """Offer to discard a draft and ``close`` the form. Call it before the draft begins."""

        def discard() -> None:
            draft.end()
            close()

        self.offer_discard(discard)
        draft.kept_changed.connect(self.set_has_draft)

    def offer_discard(self, discard: Callable[[], object]) -> None:
        """Say what « Effacer la saisie » does; :meth:`set_has_draft` shows it."""
        self._discard = discard
        if self._draft_bar is None:
            tip = _("Close and discard what was typed")
            self.discard_button = button(_("Discard the draft"), "quiet", compact=True, on=self._on_discard, tip=tip)
            pill = Pill(_("Draft kept"), "neutral", "none", small=True)
            self._draft_bar = wrap_layout(row(pill, self.discard_button, None, spacing=4))
            self._draft_bar.hide()
            self.box.insertWidget(0, self._draft_bar)

    def set_has_draft(self, has_draft: bool) -> None:
        if self._draft_bar is None:
            return
        was_shown = not self._draft_bar.isHidden()
        if has_draft != was_shown:
            self._draft_bar.setVisible(has_draft)
            self._place_draft_bar()

    def minimumSizeHint(self) -> QSize:
        """Leave out the draft's width, so that typing never widens a form."""
        return QSize(self.buttons.minimumSize().width() + self._get_side_margins(), super().minimumSizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_draft_bar()
        focused = self.window().focusWidget()
        if focused is not None and 0 < event.oldSize().height() < self.height():
            scroll_into_view(focused)  # the new line may cover the field being typed in

    def _on_discard(self) -> None:
        self._discard()

    def _get_side_margins(self) -> int:
        margins = self.box.contentsMargins()
        return margins.left() + margins.right()

    def _place_draft_bar(self) -> None:
        if self._draft_bar is not None and not self._draft_bar.isHidden():
            needed = self._draft_bar.sizeHint().width() + self.box.spacing() + self.buttons.sizeHint().width()
            fits = needed + self._get_side_margins() <= self.width()
            self.box.setDirection(QBoxLayout.Direction.LeftToRight if fits else QBoxLayout.Direction.TopToBottom)
