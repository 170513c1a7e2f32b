"""Provide the base dialog: a title, a body and buttons, over a dimmed window."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QTimer, Signal
from PySide6.QtGui import (
    QHideEvent,
    QKeyEvent,
    QKeySequence,
    QMoveEvent,
    QPainter,
    QPaintEvent,
    QPen,
    QResizeEvent,
    QShortcut,
    QShowEvent,
)
from PySide6.QtWidgets import QDialog, QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.ui import theme
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.help_request import request_help
from secretariat.ui.widgets.basic_controls import button, column, divider_line, icon_button, label, row, set_shown
from secretariat.ui.widgets.draft_autosave_badge import FormDraft
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.validated_form_grid import FormWidget

SHORT_WINDOW_HEIGHT = 600
"""Windows below this height use tighter layouts."""


def _compute_available_size(window: QWidget) -> QSize:
    is_short_window = window.height() < theme.current().px(SHORT_WINDOW_HEIGHT)
    return window.size() - QSize(48, 12 if is_short_window else 48)


class DialogBackdrop(QWidget):
    """Dim the window behind a dialog, without intercepting the mouse."""

    window_resized = Signal()

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setGeometry(window.rect())
        window.installEventFilter(self)
        self.show()
        self.raise_()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Keep the backdrop covering the window when the window is resized."""
        if event.type() == QEvent.Type.Resize and isinstance(watched, QWidget):
            self.setGeometry(watched.rect())
            self.window_resized.emit()
        return False

    def paintEvent(self, event: QPaintEvent) -> None:
        """Dim the window behind the dialog."""
        painter = QPainter(self)
        painter.fillRect(event.rect(), theme.current().color("scrim"))
        painter.end()


class ModalDialog(QDialog):
    """Show a frameless window-modal dialog. Fill ``body`` and ``footer``; ``size`` shrinks to fit the window."""

    help_page = ""  # the page of the guide that F1 and a « ? » open; without one, F1 opens that of the screen behind

    def __init__(
        self,
        parent: QWidget | None,
        title: str,
        subtitle: str = "",
        *,
        size: QSize | None = None,
        is_closable: bool = True,
    ) -> None:
        super().__init__(
            parent.window() if parent is not None else None, Qt.WindowType.Dialog | Qt.WindowType.FramelessWindowHint
        )
        self.setAttribute(Qt.WidgetAttribute.WA_TranslucentBackground)
        self.setWindowModality(Qt.WindowModality.WindowModal)
        self.setWindowTitle(title)
        self.setAccessibleName(title)

        self._backdrop: DialogBackdrop | None = None
        self._preferred_size = size
        self._was_recentred = False

        self.title = label(title, "title", wrap=True)
        self.subtitle = label(subtitle, "small", wrap=True)
        set_shown(self.subtitle, bool(subtitle))
        self.head = row((column(self.title, self.subtitle, spacing=2), 1), spacing=12, margins=(26, 18, 20, 14))
        if self.help_page:
            help_button = icon_button("help", _("Help"), on=lambda: request_help(self), key="F1")
            help_button.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # the keyboard has F1
            self.head.addWidget(help_button, 0, Qt.AlignmentFlag.AlignTop)
        if is_closable:
            close = icon_button("x", _("Close"), on=self.reject)
            self.head.addWidget(close, 0, Qt.AlignmentFlag.AlignTop)

        self.body = column(spacing=12, margins=(26, 4, 26, 20))
        self.form_footer = FormFooter(margins=(26, 14, 26, 16))
        self.footer = self.form_footer.buttons
        self._rule = divider_line()
        self.setLayout(column(self.head, (self.body, 1), self._rule, self.form_footer, spacing=0, margins=(1,)))

    def add_button(
        self,
        text: str,
        kind: ButtonKind = "secondary",
        *,
        icon: str = "",
        on: Callable[..., Any] | None = None,
        is_default: bool = False,
        needs: Permission | None = None,
    ) -> QPushButton:
        """Add a footer button that calls ``on`` when pressed. Enter presses the default button."""
        new_button = button(text, kind, icon=icon, on=on, needs=needs)
        if kind == "primary":
            self.footer.addWidget(new_button)
        else:
            self.form_footer.add_secondary(new_button)
        if is_default:
            new_button.setDefault(True)
            new_button.setAutoDefault(True)
        return new_button

    def add_form_buttons(
        self,
        verb: str,
        *,
        icon: str = "check",
        on: Callable[..., Any] | None = None,
        is_default: bool = False,
        needs: Permission | None = None,
    ) -> QPushButton:
        """End the footer with « Fermer » (Escape) and the main button (Ctrl+Enter), and return the latter."""
        main_button = self.form_footer.add_form_buttons(verb, on=on, on_close=self.reject, icon=icon, needs=needs)
        main_button.setDefault(is_default)
        main_button.setAutoDefault(is_default)
        return main_button

    def open(self) -> None:
        """Show the dialog over the window, and delete it once it is closed."""
        self.finished.connect(self.deleteLater)
        super().open()

    def enable_draft(self, drafts: FormDrafts, name: str, form: FormWidget) -> None:
        """Save a form's input as a draft until the dialog is accepted or the user discards the draft.

        Call it after setting the initial values: an existing draft is restored over them.
        """
        draft = FormDraft(drafts, form)
        self.form_footer.follow_draft(draft, self.reject)
        draft.begin(name)
        self.accepted.connect(draft.discard)

        # Only the main window has the global search, and the toolkit may not import its class.
        find = getattr(self.parentWidget(), "find_everywhere", None)
        if find is not None:

            def close_and_search() -> None:
                """Close the dialog and open the global search, e.g. for a phone call. The draft is kept."""
                self.reject()
                find()

            QShortcut(QKeySequence("Ctrl+K"), self, autoRepeat=False).activated.connect(close_and_search)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Press the main button of a form on Ctrl+Enter, and open the guide on F1."""
        if event.key() == Qt.Key.Key_F1:
            request_help(self)
            return

        if is_submit_key(event):
            was_pressed = self.form_footer.press_main_button()
            if was_pressed:
                return
        super().keyPressEvent(event)

    def set_title(self, text: str) -> None:
        self.setWindowTitle(text)
        self.setAccessibleName(text)
        self.title.setText(text)

    def set_subtitle(self, text: str) -> None:
        """Set the text below the title; an empty text hides it."""
        self.subtitle.setText(text)
        self.subtitle.setVisible(bool(text))

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the dialog's rounded background and border."""
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(look.color("border"), 1))
        painter.setBrush(look.color("surface"))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(0.5, 0.5, -0.5, -0.5), 12, 12)
        painter.end()

    def showEvent(self, event: QShowEvent) -> None:
        """Fit and centre the dialog in its parent window, and dim that window."""
        super().showEvent(event)
        self._fit_to_window()

    def set_preferred_size(self, size: QSize) -> None:
        """Resize the dialog within its window, whether or not it is on the screen yet."""
        self._preferred_size = size
        if self.isVisible():
            self._fit_to_window()

    def fit_height_to_content(self, width: int) -> None:
        """Give the dialog a width, in pixels at 100 %, and the height that its content then needs."""
        layout = self.layout()
        assert layout is not None
        layout.activate()
        scaled_width = theme.current().px(width)
        self.set_preferred_size(QSize(scaled_width, layout.totalHeightForWidth(scaled_width)))

    def _fit_to_window(self) -> None:
        window = self.parentWidget()
        if window is None or not window.isVisible():
            if self._preferred_size is not None:
                self.resize(self._preferred_size)
            return

        available = _compute_available_size(window)
        hint = self._preferred_size or self.sizeHint().expandedTo(QSize(440, 0))
        self.resize(hint.boundedTo(available).expandedTo(self.minimumSizeHint().boundedTo(available)))
        self.move(window.mapToGlobal(window.rect().center()) - self.rect().center())

        if self._backdrop is None:
            self._backdrop = DialogBackdrop(window)
            self._backdrop.window_resized.connect(self._follow_window)

    def _follow_window(self) -> None:
        """Fit the dialog again, since at start-up it may open before the window has its full size."""
        if self._preferred_size is not None and self.isVisible():
            self._fit_to_window()

    def event(self, event: QEvent) -> bool:
        """Return within the window after content that has since shrunk made the dialog outgrow it."""
        if event.type() == QEvent.Type.LayoutRequest and self.isVisible():
            window = self.parentWidget()
            if window is not None and window.isVisible() and self.size().boundedTo(window.size()) != self.size():
                self.resize(self.size().boundedTo(_compute_available_size(window)))
        return super().event(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the dialog centred when its content makes it grow."""
        super().resizeEvent(event)
        self._centre()

    def moveEvent(self, event: QMoveEvent) -> None:
        """Recentre a new dialog that X11 reports at (0, 0), or its drop-downs would cover their fields."""
        super().moveEvent(event)
        if event.pos().isNull() and self._backdrop is not None and not self._was_recentred:
            self._was_recentred = True  # once: a window manager may really want it there
            QTimer.singleShot(0, self, self._centre)

    def _centre(self) -> None:
        if self._backdrop is not None and (window := self.parentWidget()) is not None:
            self.move(window.mapToGlobal(window.rect().center()) - self.rect().center())

    def hideEvent(self, event: QHideEvent) -> None:
        """Remove the backdrop that dims the parent window."""
        super().hideEvent(event)
        if self._backdrop is not None:
            self._backdrop.hide()
            self._backdrop.deleteLater()
            self._backdrop = None
