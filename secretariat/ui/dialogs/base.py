"""The frame of every dialog: a sheet over a veil, its title, its body, its buttons at the bottom right."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QTimer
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

from secretariat.base.i18n import _
from secretariat.ui import theme
from secretariat.ui.drafts import Drafts
from secretariat.ui.widgets.basics import button, column, icon_button, label, line, row, set_shown
from secretariat.ui.widgets.draft_pill import DraftPill
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.recording import records

LOW = 600
"""In a window that is less high, every line counts."""


class Veil(QWidget):
    """Dims the window behind a dialog; decoration only."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setGeometry(window.rect())
        window.installEventFilter(self)
        self.show()
        self.raise_()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Resize and isinstance(watched, QWidget):
            self.setGeometry(watched.rect())
        return False

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.fillRect(event.rect(), theme.current().color("scrim"))
        painter.end()


class SheetDialog(QDialog):
    """A window-modal sheet: fill ``body`` and ``footer``; ``size`` is the design's, less on small windows."""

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
        self._veil: Veil | None = None
        self._wanted, self._was_cornered = size, False
        self._typed_in: Form | None = None
        self.title = label(title, "title", wrap=True)
        self.subtitle = label(subtitle, "small", wrap=True)
        set_shown(self.subtitle, bool(subtitle))
        self.head = row((column(self.title, self.subtitle, spacing=2), 1), spacing=12, margins=(26, 18, 20, 14))
        if is_closable:
            close = icon_button("x", _("Close"), on=self.reject)
            self.head.addWidget(close, 0, Qt.AlignmentFlag.AlignTop)
        self.body = column(spacing=12, margins=(26, 4, 26, 20))
        self.footer = row(None, margins=(26, 14, 26, 16))
        self._rule = line()
        self.setLayout(column(self.head, (self.body, 1), self._rule, self.footer, spacing=0, margins=(1,)))

    def add_button(
        self,
        text: str,
        kind: str = "secondary",
        *,
        icon: str = "",
        on: Callable[..., Any] | None = None,
        is_default: bool = False,
    ) -> QPushButton:
        """Add a button at the bottom right, which calls ``on`` when pressed. The default one answers Entrée."""
        made = button(text, kind, icon=icon, on=on)
        self.footer.addWidget(made)
        if is_default:
            made.setDefault(True)
            made.setAutoDefault(True)
        return made

    def open(self) -> None:
        """Stand over the window until it is closed; nothing is left of it then."""
        self.finished.connect(self.deleteLater)
        super().open()

    def keep_typed(self, drafts: Drafts, name: str, form: Form) -> None:
        """Keep what is typed in a form until the dialog is accepted or it is forgotten on purpose; called once the form
        shows what it starts from, over which is shown what was kept before."""
        pill = DraftPill(drafts, name, form)
        self._typed_in = form

        def forget() -> None:
            pill.forget()
            self.reject()

        drop = button(_("Forget it"), "quiet", compact=True, on=forget, tip=_("Close and forget what was typed"))
        for at, widget in enumerate((pill, drop), 1):
            self.head.insertWidget(at, widget, 0, Qt.AlignmentFlag.AlignTop)
        set_shown(drop, not pill.isHidden())
        form.changed.connect(lambda _key: drop.setVisible(not pill.isHidden()))
        self.accepted.connect(pill.forget)
        if (find := getattr(self.parentWidget(), "find_everywhere", None)) is not None:

            def answer_call() -> None:
                """The telephone does not wait, and nothing is lost by closing."""
                self.reject()
                find()

            QShortcut(QKeySequence("Ctrl+K"), self, autoRepeat=False).activated.connect(answer_call)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if self._typed_in is not None and records(event):  # from beside the form too
            self._typed_in.submitted.emit()
        else:
            super().keyPressEvent(event)

    def set_subtitle(self, text: str) -> None:
        """Say more below the title."""
        self.subtitle.setText(text)
        self.subtitle.setVisible(bool(text))

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(look.color("border"), 1))
        painter.setBrush(look.color("surface"))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(0.5, 0.5, -0.5, -0.5), 12, 12)
        painter.end()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        window = self.parentWidget()
        if window is not None and window.isVisible():
            is_low = window.height() < theme.current().px(LOW)
            room = window.size() - QSize(48, 12 if is_low else 48)
            hint = self._wanted or self.sizeHint().expandedTo(QSize(440, 0))
            self.resize(hint.boundedTo(room).expandedTo(self.minimumSizeHint().boundedTo(room)))
            self.move(window.mapToGlobal(window.rect().center()) - self.rect().center())
            if self._veil is None:
                self._veil = Veil(window)
        elif self._wanted is not None:
            self.resize(self._wanted)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """What it comes to hold may make it larger: it stays in the middle, and on the screen."""
        super().resizeEvent(event)
        self._centre()

    def moveEvent(self, event: QMoveEvent) -> None:
        """Under X11 a new sheet is at times told to stand in the corner: its lists would open over their fields."""
        super().moveEvent(event)
        if event.pos().isNull() and self._veil is not None and not self._was_cornered:
            self._was_cornered = True  # once: a window manager may really want it there
            QTimer.singleShot(0, self, self._centre)

    def _centre(self) -> None:
        if self._veil is not None and (window := self.parentWidget()) is not None:
            self.move(window.mapToGlobal(window.rect().center()) - self.rect().center())

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        if self._veil is not None:
            self._veil.hide()
            self._veil.deleteLater()
            self._veil = None
