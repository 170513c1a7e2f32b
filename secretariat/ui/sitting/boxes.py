"""The boxes of a vote: one count each, typed in digits, moved by + and −."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QFrame, QGridLayout, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import clauses
from secretariat.meetings.voting.phrases.proposals import counts_line, proposal_name, share_of
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.questions import LETTERS, Stage
from secretariat.meetings.voting.rules.words import CHOICE_LABELS, Choice, Way
from secretariat.ui import theme
from secretariat.ui.draw import BarPart
from secretariat.ui.sitting import words
from secretariat.ui.sitting.digits import typed_digit
from secretariat.ui.sitting.entry import LARGEST, Outlook, VoteEntry
from secretariat.ui.widgets.basics import KeyCap, clear, column, icon_button, label, row, show_added, spaced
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
CAPS = "".join(map(chr, KEYS)) + LETTERS + "SM"
"""Every letter that a digit may follow over a vote."""
_OF_LETTERS = ("info_fill", "plum_fill", "accent", "warn_fill")  # neither green nor red: no version is against
_ACROSS, _HUNDRED = 4, 100


def keys_of(stage: Stage) -> dict[Qt.Key, Choice | str]:
    """The key of each count; between proposals their letters, and S for abstention."""
    if not stage.boxes:
        return dict(KEYS.items())
    letters = {Qt.Key(ord(letter)): letter for letter in stage.letters}
    return {**letters, Qt.Key.Key_S: Choice.ABSTENTION, Qt.Key.Key_N: Choice.NULL}


def token_of(choice: Choice | str) -> str:
    """The colour of a choice or of a version."""
    return TOKENS[choice] if isinstance(choice, Choice) else _OF_LETTERS[LETTERS.index(choice) % len(_OF_LETTERS)]


def word_of(choice: Choice | str) -> str:
    """« Pour », « Version B »."""
    return _(CHOICE_LABELS[choice]) if isinstance(choice, Choice) else proposal_name(Way.VERSIONS, choice)


def counted_in(stage: Stage) -> tuple[Choice | str, ...]:
    """What is counted apart in a vote for or against, or between versions; blank and null ballots come last."""
    return (*stage.boxes, *tuple(Choice)[2:]) if stage.boxes else tuple(Choice)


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

    def __init__(self, choice: Choice | str, key: str, *, is_line: bool = False) -> None:
        super().__init__()
        self.choice = choice
        self._is_line = is_line
        self._value = self._own = 0
        self._is_fresh = True
        self._is_locked = False
        self.setProperty("votebox", True)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.figure = label("0", "title" if is_line else "giant")
        self.detail = label("", "small", wrap=True)
        self.less = icon_button("minus", _("One less"), on=lambda: self.change(-1), steps=True, kind="secondary")
        self.more = icon_button("plus", _("One more"), on=lambda: self.change(1), steps=True, kind="secondary")
        for each in (self.less, self.more):
            each.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        head, cap = (Swatch(token_of(choice)), label(word_of(choice), "sub")), [KeyCap(key)] if key else []
        if is_line:
            count = self.figure, self.less, self.more
            self.setLayout(row(*head, (self.detail, 1), *count, *cap, margins=(14, 4, 12, 4)))
        else:
            self.setLayout(
                column(
                    row(*head, None, *cap, spacing=8),
                    row(self.figure, None, self.less, self.more, spacing=4),
                    self.detail,
                    spacing=0,
                    margins=(14, 8, 10, 10),
                )
            )
        self.set_value(0, "")

    @property
    def value(self) -> int:
        return self._value

    def set_value(self, value: int, detail: str, early: int = 0) -> None:
        """Show a count and what it is of; ``early`` of its votes were cast in advance, and are not typed."""
        self._value, self._own = value, value - early
        self.figure.setText(str(value))
        self.detail.setText(detail)
        self.setAccessibleName(f"{word_of(self.choice)} : {value}")
        self.setAccessibleDescription(detail)

    def set_locked(self, is_locked: bool) -> None:
        """Whether the count follows from elsewhere."""
        self._is_locked = is_locked
        for each in (self.less, self.more):
            each.setVisible(not is_locked)

    def set_compact(self, is_compact: bool) -> None:
        """Take less height."""
        if self._is_line:
            return
        self.figure.setProperty("role", "hero" if is_compact else "giant")
        self.figure.style().unpolish(self.figure)
        self.figure.style().polish(self.figure)
        self.detail.setVisible(not is_compact)

    def change(self, by: int) -> None:
        """One more, one less."""
        if not self._is_locked:
            self._is_fresh = True
            self.typed.emit(self.choice, max(0, self._own + by))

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
            number = int(text) if self._is_fresh else self._own * 10 + int(text)
            self._is_fresh = False
            if number <= LARGEST:
                self.typed.emit(self.choice, number)
        elif event.key() == Qt.Key.Key_Backspace:
            self._is_fresh = False
            self.typed.emit(self.choice, self._own // 10)
        elif event.key() == Qt.Key.Key_Delete:
            self.typed.emit(self.choice, 0)
            self._is_fresh = True
        elif text in ("+", "-", "−"):
            self.change(1 if text == "+" else -1)
        else:
            self._is_fresh = self._is_fresh or text.isalpha()  # after its own key, or R, a number begins anew
            event.ignore()


_PAPERS = (Choice.BLANK, Choice.NULL)


class CountsPanel(QWidget):
    """The counts of a vote for or against, or between versions; ``typed`` and ``entered`` are those of its boxes."""

    typed = Signal(object, int)
    entered = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.boxes: dict[Choice | str, VoteBox] = {}
        self.counted = label("", "strong")
        self.needed = label("", "small")
        self.bar = StackBar(thickness=16)
        self._is_compact = self._has_hundreds = False
        self._main = QGridLayout()
        spaced(self._main, spacing=12)
        self._paper = row(spacing=12)
        self._all = column(self._main, self._paper, row(self.counted, None, self.needed), self.bar, spacing=12)
        self.setLayout(self._all)

    def show_counts(self, entry: VoteEntry, outlook: Outlook, *, is_locked: bool, has_paper: bool) -> None:
        """The proclaimed figures where there are some, else what the counts come to now."""
        resolution = entry.sheet.resolution
        figures, stage = resolution.figures, resolution.stage
        if tuple(self.boxes) != counted_in(stage):
            self._build(stage)
        tally = figures.tally if figures is not None else outlook.tally
        present = figures.votes_present if figures is not None else outlook.present
        if (has_hundreds := present >= _HUNDRED) != self._has_hundreds:
            self._has_hundreds = has_hundreds
            self.set_compact(self._is_compact)
        told = figures or outlook.decision
        early = sum((each.tally for each in entry.advance), Tally())
        for choice, box in self.boxes.items():
            votes, before = tally.of(choice), early.of(choice)
            said = "" if choice in _PAPERS else words.share_text(votes, tally, is_short=bool(stage.boxes))
            if choice is Choice.ABSTENTION:
                said = _("not among those cast") if stage.boxes else _("not among the votes cast")
            if told is not None and told.ranking is not None and told.by_college and choice in stage.boxes:
                said = _("{percent} of the votes weighed", percent=share_of(told.ranking, choice))
            if entry.is_veiled:
                votes, before, said = votes - before, 0, ""
            elif before:
                said = clauses((said, _("{count} cast in advance", count=before)))
            box.set_value(votes, said, before)
            box.set_locked(is_locked)
            if choice in _PAPERS:
                box.setVisible(has_paper or bool(tally.blank_count or tally.null_count))
        self.counted.setText(
            words.ballots_text(tally.total, present)
            if entry.is_veiled
            else ngettext(
                "{total} vote of {count} counted", "{total} votes of {count} counted", present, total=tally.total
            )
        )
        needed, base = (told.needed, told.base_count) if told is not None else (0, 0)
        is_told = bool(needed and tally.total) and not entry.is_veiled
        self.needed.setText(words.needed_text(needed, base, resolution.rule) if is_told else "")
        # The version that leads comes first: the mark tells how far it has to reach.
        order = sorted(self.boxes, key=lambda each: -tally.of(each) if each in stage.boxes else 0)
        parts = [BarPart(value=tally.of(each), token=token_of(each), text=word_of(each)) for each in order]
        sentence = counts_line(stage, tally) if stage.boxes else words.tally_sentence(tally)
        if entry.is_veiled:
            parts, sentence = [BarPart(value=tally.total, token="neutral_fill")], self.counted.text()
        self.bar.set_parts(
            parts, total=max(present, tally.total, 1), mark=needed if is_told else None, sentence=sentence
        )

    def can_take(self, choice: Choice | str) -> bool:
        """Whether the box of a choice is there to be typed in."""
        return choice in self.boxes and not self.boxes[choice].isHidden()

    def set_compact(self, is_compact: bool) -> None:
        """Take less room on a small window; there, and for figures of three digits, four boxes stand two by two."""
        self._is_compact = is_compact
        main = [box for choice, box in self.boxes.items() if choice not in _PAPERS]
        is_tight = len(main) == _ACROSS and (is_compact or self._has_hundreds)
        across = 1 if len(main) > _ACROSS else 2 if is_tight else len(main)
        for at, box in enumerate(main):
            self._main.removeWidget(box)
            self._main.addWidget(box, *divmod(at, across))
        for at in range(_ACROSS):
            self._main.setColumnStretch(at, int(at < across))
        self._all.setSpacing(6 if is_compact else 12)
        self._main.setSpacing(4 if across == 1 else 8 if is_compact else 12)
        for box in self.boxes.values():
            box.set_compact(is_compact)

    def _build(self, stage: Stage) -> None:
        clear(self._main)
        clear(self._paper)
        keys = {choice: key.name.removeprefix("Key_") for key, choice in keys_of(stage).items()}
        is_line = len(stage.boxes) >= _ACROSS
        self.boxes = {
            each: VoteBox(each, keys.get(each, ""), is_line=is_line or each in _PAPERS) for each in counted_in(stage)
        }
        for choice, box in self.boxes.items():
            box.typed.connect(self.typed)
            box.entered.connect(self.entered)
            if choice in _PAPERS:
                self._paper.addWidget(box, 1)
        self.set_compact(self._is_compact)
        show_added(self._main)
