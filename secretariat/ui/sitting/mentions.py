"""A vote by mentions: a line for each proposal, which opens as five boxes, and the computation below."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QFocusEvent, QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.base.i18n import _
from secretariat.meetings.voting.phrases.proposals import Told, mention_steps, other_ranking
from secretariat.meetings.voting.rules.mentions import majority_mention
from secretariat.meetings.voting.rules.questions import Stage, mention_box
from secretariat.meetings.voting.rules.words import CHOICE_LABELS, Choice, CountedAs
from secretariat.ui import draw, theme
from secretariat.ui.draw import BarPart
from secretariat.ui.sitting.entry import ALL_TOGETHER, Place, VoteEntry
from secretariat.ui.sitting.places import PlaceCell
from secretariat.ui.sitting.resolution import shortened
from secretariat.ui.widgets.basics import Pill, boxed, clear, column, label, line, named, row, show_added
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Card

TONES = ("ok", "info", "neutral", "warn", "bad")
"""Of each mention, from the best."""
_ASIDE = (Choice.ABSTENTION, Choice.BLANK, Choice.NULL)
_BAR, _PILL, _CELL = 12, 92, 44


class ProfileBar(QWidget):
    """The votes of a proposal by mention, each with its figure, and a mark at the half; the keyboard opens it."""

    reached = Signal(bool)  # from behind

    def __init__(self) -> None:
        super().__init__()
        self._parts: list[BarPart] = []
        self._total = 0
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setMinimumSize(120, theme.current().px(36))

    def show_profile(self, name: str, mentions: Sequence[str], profile: Sequence[int], total: int) -> None:
        """Show votes from the best mention, out of so many."""
        self._total = max(total, sum(profile))
        self._parts = [
            BarPart(value=votes, token=f"{tone}_fill", text=word)
            for tone, word, votes in zip(TONES, mentions, profile, strict=True)
        ]
        self.setAccessibleName(", ".join([name, *(f"{part.text} {part.value}" for part in self._parts)]))
        self.update()

    def focusInEvent(self, event: QFocusEvent) -> None:
        self.reached.emit(event.reason() == Qt.FocusReason.BacktabFocusReason)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter, look = QPainter(self), theme.current()
        top, is_counted = self.height() - _BAR - 4, any(part.value for part in self._parts)
        draw.draw_stack_bar(
            painter,
            QRectF(0, top, self.width(), _BAR),
            self._parts,
            self._total,
            self._total / 2 if is_counted else None,
        )
        painter.setFont(font := look.font("small", 600))
        painter.setPen(look.color("text"))
        shown = [part for part in self._parts if part.value]
        widths = [QFontMetrics(font).horizontalAdvance(str(part.value)) + 6 for part in shown]
        left = free = 0.0
        for at, part in enumerate(shown):
            wide = self.width() * part.value / self._total
            # Above its part, unless that would hide a neighbour's figure.
            x = min(max(left + (wide - widths[at]) / 2, free), self.width() - sum(widths[at:]))
            painter.drawText(QRectF(x, 0, widths[at], top - 3), int(Qt.AlignmentFlag.AlignCenter), str(part.value))
            left, free = left + wide, x + widths[at]
        painter.end()


class _Cell(PlaceCell):
    entered = Signal(object)

    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self.entered.emit(self.choice)


class _Line(QWidget):
    def __init__(self, stage: Stage, letter: str) -> None:
        super().__init__()
        question = stage.question
        self.cells = [
            _Cell(ALL_TOGETHER, mention_box(letter, rank), f"{letter}, {word}")
            for rank, word in enumerate(question.mentions)
        ]
        for cell, word in zip(self.cells, question.mentions, strict=True):
            cell.setMinimumWidth(_CELL)
            cell.setMaximumWidth(4 * _CELL)
            cell.setToolTip(word)
        names = [label(word, "caption") for word in question.mentions]
        own = (column(name, cell, spacing=1) for name, cell in zip(names, self.cells, strict=True))
        self.boxes = boxed(row(*((each, 1) for each in own), spacing=6))
        self.bar, self.mention = ProfileBar(), Pill(small=True)
        text = label(shortened(question.text_of(letter)), wrap=True)
        text.setMinimumWidth(1)
        result = boxed(row(self.mention, None, spacing=0))
        result.setMinimumWidth(theme.current().px(_PILL))
        middle = boxed(column(self.bar, self.boxes, spacing=0))
        middle.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        for name in names:
            name.ensurePolished()
        middle.setMinimumWidth(sum(max(_CELL, name.sizeHint().width()) for name in names) + 24)
        self.setLayout(row(label(letter, "strong"), (text, 1), (middle, 2), result, margins=(20, 4, 12, 4)))
        self.setMinimumHeight(theme.current().px(54))
        self.boxes.hide()


class MentionsPanel(QWidget):
    """``typed`` gives the place, the box and its votes; ``ended`` by Entrée in the last box, or once all is counted.

    Its owner places the ``steps`` of the computation.
    """

    typed = Signal(object, object, int)
    entered = Signal(object)
    ended = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.lines: dict[str, _Line] = {}
        self.cells: dict[Choice | str, _Cell] = {}
        self._shape: tuple[object, ...] = ()
        self._shown: tuple[VoteEntry, Told | None, bool] | None = None
        self.legend, self.half = Legend(), label(_("the upright line marks half of the votes"), "small")
        self.college = named(ComboField(), _("College"), most=220)
        self.college.activated.connect(lambda _at: self._shown and self.show_entry(*self._shown))
        self._rows = column(spacing=0)
        self.counted = label("", "small")
        self._aside = {each: _Cell(ALL_TOGETHER, each, _(CHOICE_LABELS[each])) for each in _ASIDE}
        foot = row(self.college, self.counted, None, margins=(20, 3, 12, 3))
        for choice, cell in self._aside.items():
            cell.setFixedWidth(_CELL + 4)
            foot.addWidget(label(_(CHOICE_LABELS[choice]), "small"))
            foot.addWidget(self._connected(cell))
        card = Card(margins=(1,), spacing=0)
        card.add(row((self.legend, 1), self.half, margins=(20, 3, 16, 3)), self._rows, line(), foot)
        self.steps = Card(margins=(20, 10, 20, 12), spacing=6)
        self.said = [label("", wrap=True) for _step in range(3)]
        self._steps = [
            boxed(row((label(str(at), "strong", tone="accent"), Qt.AlignmentFlag.AlignTop), (each, 1), spacing=12))
            for at, each in enumerate(self.said, start=1)
        ]
        self.steps.add(label(_("The computation"), "strong"), *self._steps)
        self.setLayout(column(card))

    @property
    def place(self) -> Place:
        """Whose votes are typed: those of the college that is chosen, or of all."""
        return (self.college.value() or "", CountedAs.ALL)

    def show_entry(self, entry: VoteEntry, told: Told | None, is_locked: bool) -> None:
        """Show the counts and what they come to; the line that is open shows what was typed in the room."""
        self._shown, stage = (entry, told, is_locked), entry.sheet.resolution.stage
        if (shape := (entry.sheet.resolution.id, stage)) != self._shape:
            self._shape = shape
            self._build(stage)
        self.college.set_options([(name, name) for name in entry.sheet.colleges])
        self.college.setCurrentIndex(max(self.college.currentIndex(), 0))
        self.college.setVisible(entry.has_colleges)
        whole, own = entry.of_college(self.place[0]), entry.tally(self.place)
        figures = entry.sheet.resolution.figures
        present = figures.votes_present if figures and not entry.has_colleges else entry.present(self.place[0])
        self.counted.setText(_("{total} of {count} counted", total=whole.total, count=present))
        for box, cell in self.cells.items():
            cell.setReadOnly(is_locked)
            if cell.number != own.of(box):
                cell.setText(str(own.of(box) or ""))
        valid = present - whole.total + whole.expressed
        ranking = told.ranking if told is not None and not entry.is_veiled else None
        for letter, each in self.lines.items():
            profile = stage.profile(own if entry.is_veiled else whole, letter)
            each.bar.show_profile(letter, stage.question.mentions, profile, whole.expressed if figures else valid)
            each.bar.setFocusPolicy(Qt.FocusPolicy.NoFocus if is_locked else Qt.FocusPolicy.StrongFocus)
            if ranking is not None and any(profile) and sum(profile) == whole.expressed:
                rank = majority_mention(ranking.profiles[letter])
                each.mention.set_state(stage.question.mentions[rank], TONES[rank])
            else:
                each.mention.set_state("")
        if is_locked:
            self.open_line("")
        steps = [*mention_steps(stage, told)] if told is not None and ranking is not None else []
        if told is not None and steps and any(each.counted_as is CountedAs.ELECTRONIC for each in entry.advance):
            steps.append(other_ranking(told))
        for at, (holder, said) in enumerate(zip(self._steps, self.said, strict=True)):
            said.setText(steps[at] if at < len(steps) else "")
            holder.setVisible(bool(said.text()))
        self.steps.setVisible(bool(steps))

    def set_counted(self, is_counted: bool) -> None:
        """Tell whether nothing is left to type."""
        last = list(self.lines.values())[-1].cells[-1]
        for cell in self.cells.values():
            cell.ends = is_counted or cell is last

    def go_to(self, box: Choice | str) -> None:
        """Give the keyboard to a box, or to the first one of a letter."""
        cell = self.cells.get(box) or self.lines[box].cells[0]
        if not isinstance(box, Choice):
            self.lines[box[0]].boxes.show()
        cell.setFocus()
        self._enter(cell.choice)

    def open_line(self, letter: str) -> None:
        """One line at most is open."""
        for own, each in self.lines.items():
            each.boxes.setVisible(own == letter)
            each.bar.setVisible(own != letter)

    def _enter(self, box: Choice | str) -> None:
        self.open_line("" if isinstance(box, Choice) else box[0])
        self.entered.emit(box)

    def _move(self, cell: _Cell, by: int) -> None:
        order = [box for box in self.cells if not isinstance(box, Choice)]
        at = order.index(cell.choice) + by if cell.choice in order else len(order) - 1
        if not by:
            self.ended.emit()
        elif 0 <= at < len(order):
            self.go_to(order[at])

    def _connected(self, cell: _Cell) -> _Cell:
        cell.changed.connect(lambda _place, box, votes: self.typed.emit(self.place, box, votes))
        cell.entered.connect(self._enter)
        cell.moved.connect(self._move)
        return cell

    def _build(self, stage: Stage) -> None:
        clear(self._rows)
        self.lines = {letter: _Line(stage, letter) for letter in stage.letters}
        self.cells = {cell.choice: self._connected(cell) for each in self.lines.values() for cell in each.cells}
        self.cells.update(self._aside.items())
        for each in self.lines.values():
            each.bar.reached.connect(lambda is_back, cells=each.cells: self.go_to(cells[-1 if is_back else 0].choice))
            self._rows.addWidget(line())
            self._rows.addWidget(each)
        show_added(self._rows)
        words = zip(TONES, stage.question.mentions, strict=True)
        self.legend.set_parts([BarPart(value=1, token=f"{tone}_fill", text=word) for tone, word in words])
