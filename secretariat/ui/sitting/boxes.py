"""The boxes of a vote: one count each, typed in digits, moved by + and −."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.voting.rules.words import CHOICE_LABELS, Choice
from secretariat.ui import theme
from secretariat.ui.draw import BarPart
from secretariat.ui.sitting import words
from secretariat.ui.sitting.digits import typed_digit
from secretariat.ui.sitting.entry import LARGEST, Outlook, VoteEntry
from secretariat.ui.widgets.basics import KeyCap, boxed, column, icon_button, label, row
from secretariat.ui.widgets.charts import StackBar

TOKENS = {
    Choice.FOR: "ok_fill",
    Choice.AGAINST: "bad_fill",
    Choice.ABSTENTION: "neutral_fill",
    Choice.BLANK: "info_fill",
    Choice.NULL: "warn_fill",
}
KEYS = {
    Qt.Key.Key_P: Choice.FOR,
    Qt.Key.Key_C: Choice.AGAINST,
    Qt.Key.Key_A: Choice.ABSTENTION,
    Qt.Key.Key_B: Choice.BLANK,
    Qt.Key.Key_N: Choice.NULL,
}
CAPS = {choice: key.name.removeprefix("Key_") for key, choice in KEYS.items()}


class Swatch(QWidget):
    """The colour of a choice; decorative, the word stands beside it."""

    def __init__(self, token: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._token = token
        self.setFixedSize(10, 16)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(theme.current().color(self._token))
        painter.drawRoundedRect(0, 3, 10, 10, 2, 2)
        painter.end()


class VoteBox(QFrame):
    """One choice: its word, its key, its count."""

    typed = Signal(object, int)
    entered = Signal(object)

    def __init__(self, choice: Choice, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.choice = choice
        self._value = 0
        self._is_fresh = True
        self._is_locked = False
        self.setProperty("votebox", True)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.figure = label("0", "giant")
        self.detail = label("", "small", wrap=True)
        self.less = icon_button("minus", _("One less"), on=lambda: self.change(-1), steps=True, kind="secondary")
        self.more = icon_button("plus", _("One more"), on=lambda: self.change(1), steps=True, kind="secondary")
        for each in (self.less, self.more):
            each.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        word = label(_(CHOICE_LABELS[choice]), "sub")
        self.setLayout(column(row(Swatch(TOKENS[choice]), word, None, KeyCap(CAPS[choice]), spacing=8),
                              row(self.figure, None, self.less, self.more, spacing=6), self.detail, spacing=0,
                              margins=(14, 8, 12, 10)))
        self.set_value(0, "")

    @property
    def value(self) -> int:
        return self._value

    def set_value(self, value: int, detail: str) -> None:
        """Show a count and what it is of."""
        self._value = value
        self.figure.setText(str(value))
        self.detail.setText(detail)
        self.setAccessibleName(f"{_(CHOICE_LABELS[self.choice])} : {value}")
        self.setAccessibleDescription(detail)

    def set_locked(self, is_locked: bool) -> None:
        """Whether the count follows from elsewhere."""
        self._is_locked = is_locked
        for each in (self.less, self.more):
            each.setVisible(not is_locked)

    def set_compact(self, is_compact: bool) -> None:
        """Take less height."""
        self.figure.setProperty("role", "hero" if is_compact else "giant")
        self.figure.style().unpolish(self.figure)
        self.figure.style().polish(self.figure)
        self.detail.setVisible(not is_compact)

    def change(self, by: int) -> None:
        """One more, one less."""
        if not self._is_locked:
            self._is_fresh = True
            self.typed.emit(self.choice, max(0, self._value + by))

    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self._is_fresh = True
        self.entered.emit(self.choice)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self.setFocus(Qt.FocusReason.MouseFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        text = typed_digit(event) or event.text()
        if self._is_locked or event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            event.ignore()
        elif text.isdigit() and text.isascii():
            number = int(text) if self._is_fresh else self._value * 10 + int(text)
            self._is_fresh = False
            if number <= LARGEST:
                self.typed.emit(self.choice, number)
        elif event.key() == Qt.Key.Key_Backspace:
            self._is_fresh = False
            self.typed.emit(self.choice, self._value // 10)
        elif event.key() == Qt.Key.Key_Delete:
            self.typed.emit(self.choice, 0)
            self._is_fresh = True
        elif text in ("+", "-", "−"):
            self.change(1 if text == "+" else -1)
        else:
            self._is_fresh = self._is_fresh or text.isalpha()  # after its own key, or R, a number begins anew
            event.ignore()


_SHARED = (Choice.FOR, Choice.AGAINST)


class CountsPanel(QWidget):
    """Shows the counts of one resolution; ``boxes`` say by their signals what is typed in them."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.boxes = {choice: VoteBox(choice) for choice in Choice}
        self.counted = label("", "strong")
        self.needed = label("", "small")
        self.bar = StackBar(thickness=16)
        votes = (Choice.FOR, Choice.AGAINST, Choice.ABSTENTION)
        self._main = row(*((self.boxes[choice], 1) for choice in votes), spacing=16)
        self._paper = boxed(row(*((self.boxes[choice], 1) for choice in (Choice.BLANK, Choice.NULL)), spacing=16))
        self.setLayout(column(self._main, self._paper, row(self.counted, None, self.needed), self.bar, spacing=12))

    def show_counts(self, entry: VoteEntry, outlook: Outlook, *, is_locked: bool, has_paper: bool) -> None:
        """The proclaimed figures where there are some, else what the counts come to now."""
        resolution = entry.sheet.resolution
        figures, decision = resolution.figures, outlook.decision
        tally = figures.tally if figures is not None else outlook.tally
        present = figures.votes_present if figures is not None else outlook.present
        plain = tally.to_json()
        for choice, box in self.boxes.items():
            votes = plain[f"{choice.value}_count"]
            box.set_value(votes, words.share_text(votes, tally) if choice in _SHARED else _("not among the votes cast"))
            box.set_locked(is_locked)
        self._paper.setVisible(has_paper or bool(tally.blank_count or tally.null_count))
        self.counted.setText(
            ngettext("{total} vote of {count} counted", "{total} votes of {count} counted", present,
                     total=tally.total)
        )  # fmt: skip
        told = figures if figures is not None else decision
        needed, base = (told.needed, told.base_count) if told is not None else (0, 0)
        is_told = bool(needed and tally.total)
        self.needed.setText(words.needed_text(needed, base, resolution.rule) if is_told else "")
        self.bar.set_parts(
            [
                BarPart(value=plain[f"{choice.value}_count"], token=TOKENS[choice], text=_(CHOICE_LABELS[choice]))
                for choice in (Choice.FOR, Choice.AGAINST, Choice.ABSTENTION, Choice.BLANK, Choice.NULL)
            ],
            total=max(present, tally.total, 1),
            mark=needed if is_told else None,
            sentence=words.tally_sentence(tally),
        )

    def can_take(self, choice: Choice) -> bool:
        """Whether the box of a choice is there to be typed in."""
        box = self.boxes[choice]
        return not (box.isHidden() or (box.parentWidget() or box).isHidden())

    def set_compact(self, is_compact: bool) -> None:
        """Take less room on a small window."""
        for box in self.boxes.values():
            box.set_compact(is_compact)
        self._main.setSpacing(8 if is_compact else 16)
