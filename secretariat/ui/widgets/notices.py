"""The bars at the foot of a list: what was done and how to undo it, what is selected, what is counted."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from PySide6.QtCore import QEvent, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QResizeEvent, QShowEvent
from PySide6.QtWidgets import QFrame, QHBoxLayout, QPushButton, QSizePolicy, QStackedWidget, QWidget

from secretariat.base.i18n import _
from secretariat.ui import draw
from secretariat.ui.icons import set_icon
from secretariat.ui.pause import pause
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    boxed,
    button,
    column,
    fill,
    icon_button,
    label,
    row,
    set_shown,
)
from secretariat.ui.widgets.plain import PlainMenu

NOTICE_MS = 10_000
_STEP = 40  # pixels
_SIGNS = {"ok": "checkcircle", "warn": "alert", "bad": "errorc", "info": "info", "neutral": "info"}


class NoticeBar(QFrame):
    """One notice at a time, the newest; it stays 10 s, or as long as pointer or focus is on it; warnings stay.

    One that counts down stays to its end: what is said meanwhile stands before it, then alone.
    """

    closed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "inverse")
        self.setMinimumHeight(44)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self._on_action: Callable[[], Any] | None = None
        self._stays = False
        self._sign = Picture("check", "on_inverse", 16)
        self.text = label("", "inverse")
        self.text.setWordWrap(True)
        policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)  # what is said is read whole
        self.text.setSizePolicy(policy)
        self.action = button("", "undo", compact=True)
        self.action.clicked.connect(self._act)
        self.folder = button(_("Open the folder"), "undo", compact=True, on=self._show_folder)
        self._written: Path | None = None
        self._cap = KeyCap("Ctrl+Z", inverse=True)
        self._close = icon_button("x", _("Close the notice"), on=self.dismiss, kind="inverse", compact=True)
        self._key = boxed(row(self._cap, 8, spacing=0))
        self.setLayout(
            row(
                self._sign,
                (self.text, 1),
                self.action,
                self.folder,
                self._key,
                self._close,
                spacing=10,
                margins=(16, 6, 8, 6),
            )
        )
        self._clock = pause(self, NOTICE_MS, self._leave)
        self._seconds, self._text_at = 0, str
        self._newer: Any = None
        self._second = QTimer(self)
        self._second.setInterval(1000)
        self._second.timeout.connect(self._count_down)
        self.hide()

    def show_notice(self, notice: Any) -> None:
        """Show a ``context.Notice`` instead of the one before, or beside one that counts down."""
        if self._second.isActive() and notice.text_at is None:
            self._newer, self._written = notice, notice.written or self._written
            self.folder.setVisible(self._written is not None)
            self._cap.setVisible(not notice.is_undoable)
            self._say_seconds()
            return
        self.say(
            notice.text,
            kind=notice.kind,
            undo=notice.is_undoable,
            action=notice.action,
            on_action=notice.on_action,
            written=notice.written,
        )
        if notice.text_at is not None:
            self._stays = True
            self._clock.stop()
            self._cap.show()
            self._seconds, self._text_at = notice.seconds, notice.text_at
            self._second.start()

    def set_brief(self, is_brief: bool) -> None:
        """In a narrow place the sign and the key leave their room to the sentence."""
        for each in (self._sign, self._key):
            set_shown(each, not is_brief)

    def whole_width(self) -> int:
        """How wide it is with its sentence on one line, in steps: it does not shrink at each second counted."""
        wanted = self.minimumSizeHint().width() + self.text.fontMetrics().horizontalAdvance(self.text.text())
        return (wanted // _STEP + 2) * _STEP

    def hold_back(self) -> bool:
        """Do what a notice that counts down offers; false when there is none, or something was done since."""
        if not self._second.isActive() or (self._newer is not None and self._newer.is_undoable):
            return False
        self._act()
        return True

    def _count_down(self) -> None:
        self._seconds -= 1
        if self._seconds > 0:
            self._say_seconds()
            return
        newer = self._newer
        self.dismiss()
        if newer is not None:
            self.show_notice(newer)

    def _say_seconds(self) -> None:
        said = self._text_at(self._seconds)
        self._say(f"{self._newer.text} · {said}" if self._newer is not None else said)

    def say(
        self,
        text: str,
        *,
        kind: str = "done",
        undo: bool = False,
        action: str = "",
        on_action: Callable[[], Any] | None = None,
        written: Path | None = None,
    ) -> None:
        """Show a sentence; ``action`` names what can be done about it, ``written`` a file whose folder can be seen."""
        self._second.stop()
        self._on_action, self._written, self._newer = on_action, written, None
        self.folder.setVisible(written is not None)
        self._stays = kind == "warning"
        self._sign.set_picture("check" if kind == "done" else "alert", "on_inverse")
        self._say(text)
        self.action.setText(action or _("Undo"))
        self.action.setVisible(bool(action) or undo)
        self._cap.setVisible(undo and not action)
        self.show()
        self.raise_()
        if self._stays:
            self._clock.stop()
        else:
            self._clock.start()

    def _say(self, text: str) -> None:
        self.text.setText(text)
        self.text.setToolTip(text)
        self.text.setAccessibleName(text)
        self.setAccessibleName(text)

    def dismiss(self) -> None:
        """Take the notice away."""
        self._clock.stop()
        self._second.stop()
        self._newer = None
        self.hide()
        self.closed.emit()

    def enterEvent(self, event: Any) -> None:
        self._clock.stop()
        super().enterEvent(event)

    def leaveEvent(self, event: QEvent) -> None:
        if not self._stays and self.isVisible():
            self._clock.start()
        super().leaveEvent(event)

    def keyPressEvent(self, event: Any) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.dismiss()
            return
        super().keyPressEvent(event)

    def _act(self) -> None:
        on_action = self._on_action
        self.dismiss()
        if on_action is not None:
            on_action()

    def _show_folder(self) -> None:
        from secretariat.ui.handing import show_in_folder

        written = self._written
        if written is not None:
            show_in_folder(
                written,
                lambda: self.say(_("No window shows folders here. The file is: {path}", path=written), kind="warning"),
            )

    def _leave(self) -> None:
        if self.isAncestorOf(self.focusWidget() or self) and (self.action.hasFocus() or self.folder.hasFocus()):
            self._clock.start()
        else:
            self.dismiss()


class StatusFooter(QFrame):
    """The line below a list: counts and totals at the left, how it stands at the right, then its ``actions``."""

    def __init__(self, *actions: QWidget) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.setFixedHeight(40)
        self._actions, self._parts = actions, list[str]()
        self.left = label("", "small")
        self.right = label("", "small")
        self.setLayout(row(self.left, None, self.right, *actions, spacing=16, margins=(16, 0, 16, 0)))

    def say(self, *parts: str, right: str = "") -> None:
        """Show counts and totals, joined by a middle dot."""
        self._parts = [part for part in parts if part]
        self.right.setText(right)
        self._fit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._fit()

    def _fit(self) -> None:
        """The actions give way to the figures: the menu has them too. Then the last figures go to the tooltip."""
        self.left.setText(whole := " · ".join(self._parts))
        needed = sum(each.sizeHint().width() + 16 for each in (self.left, self.right, *self._actions)) + 32
        for each in self._actions:
            each.setVisible(needed <= self.width())
        parts, room = self._parts[:], self.width() - self.right.sizeHint().width() - 48
        while self.isVisible() and len(parts) > 1 and self.left.sizeHint().width() > room:
            parts.pop()
            self.left.setText(" · ".join((*parts, "…")))
        self.left.setToolTip(whole if parts != self._parts else "")


class BulkBar(QFrame):
    """What can be done with the ticked rows: at most five actions, the rest in « Autres actions »."""

    clear_asked = Signal()

    def __init__(
        self,
        actions: Sequence[tuple[str, str, Callable[[], Any]]],
        others: Sequence[tuple[str, str, Callable[[], Any]]] = (),
        parent: QWidget | None = None,
    ) -> None:
        """``actions`` and ``others`` are (text, pictogram, what to call)."""
        super().__init__(parent)
        self.setProperty("panel", "inverse")
        self.setFixedHeight(48)
        self.count = label("", "inverse")
        self._actions = [self._button(text, name, call) for text, name, call in actions]
        layout = row(self.count, 8, *self._actions, spacing=6, margins=(16, 0, 12, 0))
        self.setLayout(layout)
        if others:
            more = QPushButton(_("Other actions"))
            more.setProperty("kind", "inverse")
            more.setLayoutDirection(Qt.LayoutDirection.RightToLeft)
            set_icon(more, "down")
            menu = PlainMenu(more)
            for text, _name, call in others:
                menu.addAction(text, call)
            more.setMenu(menu)
            layout.addWidget(more)
        layout.addStretch(1)
        clear, cap = self._button(_("Deselect all"), "", self.clear_asked.emit), KeyCap("Esc", inverse=True)
        fill(layout, clear, cap)
        self._yielding = (cap, *reversed(self._actions), clear)

    def set_count(self, text: str) -> None:
        """Say how many: « 4 adhérents sélectionnés »."""
        self.count.setText(text)
        self._fit()

    def minimumSizeHint(self) -> QSize:
        # The actions give way before the bar is cut.
        return QSize(0, super().minimumSizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        """Hide what there is no room for: « Autres actions » holds every action, and Échap deselects."""
        layout = self.layout()
        assert layout is not None
        for each in self._yielding:
            set_shown(each, True)
        for each in self._yielding:
            layout.invalidate()
            if layout.minimumSize().width() <= self.width():
                break
            each.hide()

    def _button(self, text: str, name: str, call: Callable[[], Any]) -> QPushButton:
        return button(text, "inverse", icon=name, on=call)


class ListFoot(QStackedWidget):
    """The footer of a list, whose place the bulk bar takes from two ticked rows on."""

    def __init__(self, footer: StatusFooter, bulk: BulkBar, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.footer, self.bulk = footer, bulk
        holder = boxed(row(bulk, margins=(8, 8)))
        self.addWidget(footer)
        self.addWidget(holder)
        self.setFixedHeight(40)

    def set_selected(self, count: int, text: str) -> None:
        """Show the bar with ``text`` when two rows or more are selected, else the footer."""
        self.setCurrentIndex(1 if count > 1 else 0)
        self.setFixedHeight(64 if count > 1 else 40)
        if count > 1:
            self.bulk.set_count(text)


class ResultStrip(QFrame):
    """Inside a task: a sign, a sentence, what it means or what comes next. ``tone``: ok, warn, bad, info, neutral."""

    def __init__(self, tone: str = "info", text: str = "", detail: str = "", parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._sign = Picture("info", "info", 18)
        self.text = label("", "strong", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.setLayout(
            row(
                (self._sign, Qt.AlignmentFlag.AlignVCenter),
                (column(self.text, self.detail, spacing=1), 1),
                spacing=12,
                margins=(14, 8, 10, 8),
            )
        )
        self.set_result(tone, text, detail)

    def set_result(self, tone: str, text: str, detail: str = "") -> None:
        """Say another result; an empty text hides the strip."""
        set_prop(self, strip=tone)
        self._sign.set_picture(_SIGNS.get(tone, "info"), draw.tone_text(tone))
        self.text.setText(text)
        set_prop(self.text, tone=tone)
        self.detail.setText(detail)
        self.detail.setVisible(bool(detail))
        set_shown(self, bool(text))

    def add_action(self, widget: QWidget) -> None:
        """Put a link or a button at the right."""
        made = self.layout()
        assert isinstance(made, QHBoxLayout)
        made.addWidget(widget)
