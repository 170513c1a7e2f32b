"""Enter a majority judgment vote: five grade counts (« mentions ») per proposal, and the result."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QFocusEvent, QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.ui.live_meeting.resolution_card import shorten_to_first_line
from secretariat.features.meetings.ui.live_meeting.vote_count_boxes import VoteBreakdownCell
from secretariat.features.meetings.ui.live_meeting.vote_count_entry_model import (
    UNGROUPED,
    CountGroup,
    VoteCountEntryModel,
)
from secretariat.features.meetings.voting.rules.enums import CHOICE_LABELS, BallotChoice, VoteChannel
from secretariat.features.meetings.voting.rules.majority_judgment import compute_majority_grade
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage, build_grade_key
from secretariat.features.meetings.voting.text import VoteResult, explain_majority_judgment, format_belenios_ranking
from secretariat.ui import badge_and_gauge_painting, theme
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    Pill,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel

GRADE_TONES = ("ok", "info", "neutral", "warn", "bad")
"""Colour tone of each grade, from best to worst."""
_UNGRADED_CHOICES = (BallotChoice.ABSTENTION, BallotChoice.BLANK, BallotChoice.NULL)
_BAR_HEIGHT, _PILL_WIDTH, _CELL_WIDTH = 12, 92, 44


class GradeProfileBar(QWidget):
    """Paint a proposal's votes by grade with a mark at the median. Focusing it opens the count fields."""

    focused = Signal(bool)  # True if reached with Shift+Tab

    def __init__(self) -> None:
        super().__init__()
        self._parts: list[BarPart] = []
        self._total = 0
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setMinimumSize(120, theme.current().px(36))

    def show_profile(self, name: str, mentions: Sequence[str], profile: Sequence[int], total: int) -> None:
        """Show a proposal's votes per grade, best grade first, as shares of ``total``."""
        self._total = max(total, sum(profile))
        self._parts = [
            BarPart(value=votes, token=f"{tone}_fill", text=grade)
            for tone, grade, votes in zip(GRADE_TONES, mentions, profile, strict=True)
        ]
        self.setAccessibleName(", ".join([name, *(f"{part.text} {part.value}" for part in self._parts)]))
        self.update()

    def focusInEvent(self, event: QFocusEvent) -> None:
        self.focused.emit(event.reason() == Qt.FocusReason.BacktabFocusReason)

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the stacked bar of grades, its median mark and the count above each segment."""
        painter, look = QPainter(self), theme.current()
        top, is_counted = self.height() - _BAR_HEIGHT - 4, any(part.value for part in self._parts)
        badge_and_gauge_painting.draw_stack_bar(
            painter,
            QRectF(0, top, self.width(), _BAR_HEIGHT),
            self._parts,
            self._total,
            self._total / 2 if is_counted else None,
        )
        painter.setFont(font := look.font("small", 600))
        painter.setPen(look.color("text"))
        visible_parts = [part for part in self._parts if part.value]
        widths = [QFontMetrics(font).horizontalAdvance(str(part.value)) + 6 for part in visible_parts]
        left = free = 0.0
        for index, part in enumerate(visible_parts):
            part_width = self.width() * part.value / self._total
            # Centre the number above its segment unless it would overlap a neighbour.
            x = min(max(left + (part_width - widths[index]) / 2, free), self.width() - sum(widths[index:]))
            painter.drawText(QRectF(x, 0, widths[index], top - 3), int(Qt.AlignmentFlag.AlignCenter), str(part.value))
            left, free = left + part_width, x + widths[index]
        painter.end()


class _GradeCell(VoteBreakdownCell):
    entered = Signal(object)

    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self.entered.emit(self.choice)


class _ProposalLine(QWidget):
    def __init__(self, stage: VoteStage, letter: str) -> None:
        super().__init__()
        question = stage.question
        self.cells = [
            _GradeCell(UNGROUPED, build_grade_key(letter, rank), f"{letter}, {grade}")
            for rank, grade in enumerate(question.mentions)
        ]
        for cell, grade in zip(self.cells, question.mentions, strict=True):
            cell.setMinimumWidth(_CELL_WIDTH)
            cell.setMaximumWidth(4 * _CELL_WIDTH)
            cell.setToolTip(grade)
        names = [label(grade, "caption") for grade in question.mentions]
        columns = (column(name, cell, spacing=1) for name, cell in zip(names, self.cells, strict=True))
        self.boxes = wrap_layout(row(*((layout, 1) for layout in columns), spacing=6))
        self.bar, self.mention = GradeProfileBar(), Pill(small=True)
        text = label(shorten_to_first_line(question.get_proposal_text(letter)), wrap=True)
        text.setMinimumWidth(1)
        result = wrap_layout(row(self.mention, None, spacing=0))
        result.setMinimumWidth(theme.current().px(_PILL_WIDTH))
        middle = wrap_layout(column(self.bar, self.boxes, spacing=0))
        middle.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        for name in names:
            name.ensurePolished()
        middle.setMinimumWidth(sum(max(_CELL_WIDTH, name.sizeHint().width()) for name in names) + 24)
        self.setLayout(row(label(letter, "strong"), (text, 1), (middle, 2), result, margins=(20, 4, 12, 4)))
        self.setMinimumHeight(theme.current().px(54))
        self.boxes.hide()


class MajorityJudgmentPanel(QWidget):
    """Edit the grade counts of each proposal.

    ``typed`` carries the group, the box and its votes. ``ended`` is emitted on Enter in the last field, or in any field
    once all is counted. The owner adds the ``steps`` card to its own layout.
    """

    typed = Signal(object, object, int)
    entered = Signal(object)
    ended = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.lines: dict[str, _ProposalLine] = {}
        self.cells: dict[BallotChoice | str, _GradeCell] = {}
        self._layout_key: tuple[object, ...] = ()
        self._last_arguments: tuple[VoteCountEntryModel, VoteResult | None, bool] | None = None
        self.legend, self.half = Legend(), label(_("the vertical line marks half of the votes"), "small")
        self.college = with_accessible_name(ComboField(), _("College"), max_width=220)
        self.college.activated.connect(lambda _index: self._last_arguments and self.show_entry(*self._last_arguments))
        self._rows = column(spacing=0)
        self.counted = label("", "small")
        self._ungraded_cells = {
            choice: _GradeCell(UNGROUPED, choice, _(CHOICE_LABELS[choice])) for choice in _UNGRADED_CHOICES
        }
        foot = row(self.college, self.counted, None, margins=(20, 3, 12, 3))
        for choice, cell in self._ungraded_cells.items():
            cell.setFixedWidth(_CELL_WIDTH + 4)
            foot.addWidget(label(_(CHOICE_LABELS[choice]), "small"))
            foot.addWidget(self._connect_cell(cell))
        card = CardPanel(margins=(1,), spacing=0)
        card.add(row((self.legend, 1), self.half, margins=(20, 3, 16, 3)), self._rows, divider_line(), foot)
        self.steps = CardPanel(margins=(20, 10, 20, 12), spacing=6)
        self.step_labels = [label("", wrap=True) for _step in range(3)]
        self._steps = [
            wrap_layout(
                row(
                    (label(str(index), "strong", tone="accent"), Qt.AlignmentFlag.AlignTop), (step_label, 1), spacing=12
                )
            )
            for index, step_label in enumerate(self.step_labels, start=1)
        ]
        self.steps.add(label(_("How it is calculated"), "strong"), *self._steps)
        self.setLayout(column(card))

    @property
    def group(self) -> CountGroup:
        """Return the count group being edited: the selected college, or all voters."""
        return (self.college.value() or "", VoteChannel.ALL)

    def show_entry(self, entry: VoteCountEntryModel, result: VoteResult | None, is_locked: bool) -> None:
        """Show the counts and their result. The fields hold only the votes cast in the room."""
        self._last_arguments, stage = (entry, result, is_locked), entry.detail.resolution.stage
        if (layout_key := (entry.detail.resolution.id, stage)) != self._layout_key:
            self._layout_key = layout_key
            self._build(stage)
        self.college.set_options([(name, name) for name in entry.detail.colleges])
        self.college.setCurrentIndex(max(self.college.currentIndex(), 0))
        self.college.setVisible(entry.has_colleges)
        total, room_tally = entry.college_tally(self.group[0]), entry.tally(self.group)
        figures = entry.detail.resolution.figures
        present = figures.votes_present if figures and not entry.has_colleges else entry.votes_present(self.group[0])
        self.counted.setText(_("{total} of {count} counted", total=total.total, count=present))
        for box, cell in self.cells.items():
            cell.setReadOnly(is_locked)
            if cell.number != room_tally.get_votes(box):
                cell.setText(str(room_tally.get_votes(box) or ""))
        valid = present - total.total + total.expressed
        ranking = result.ranking if result is not None and not entry.hides_partial_result else None
        for letter, proposal_line in self.lines.items():
            profile = stage.get_profile(room_tally if entry.hides_partial_result else total, letter)
            proposal_line.bar.show_profile(
                letter, stage.question.mentions, profile, total.expressed if figures else valid
            )
            proposal_line.bar.setFocusPolicy(Qt.FocusPolicy.NoFocus if is_locked else Qt.FocusPolicy.StrongFocus)
            if ranking is not None and any(profile) and sum(profile) == total.expressed:
                rank = compute_majority_grade(ranking.profiles[letter])
                proposal_line.mention.set_state(stage.question.mentions[rank], GRADE_TONES[rank])
            else:
                proposal_line.mention.set_state("")
        if is_locked:
            self.open_line("")
        steps = [*explain_majority_judgment(stage, result)] if result is not None and ranking is not None else []
        if result is not None and steps and any(count.counted_as is VoteChannel.ELECTRONIC for count in entry.advance):
            steps.append(format_belenios_ranking(result))
        for index, (holder, step_label) in enumerate(zip(self._steps, self.step_labels, strict=True)):
            step_label.setText(steps[index] if index < len(steps) else "")
            holder.setVisible(bool(step_label.text()))
        self.steps.setVisible(bool(steps))

    def set_counted(self, is_counted: bool) -> None:
        """Set whether the count is complete, so that Enter in any field ends the entry."""
        last = list(self.lines.values())[-1].cells[-1]
        for cell in self.cells.values():
            cell.submits_on_enter = is_counted or cell is last

    def focus_box(self, box: BallotChoice | str) -> None:
        """Focus a count field, or the first field of the proposal with the given letter."""
        cell = self.cells.get(box) or self.lines[box].cells[0]
        if not isinstance(box, BallotChoice):
            self.lines[box[0]].boxes.show()
        cell.setFocus()
        self._on_cell_entered(cell.choice)

    def open_line(self, letter: str) -> None:
        """Show the count fields of one proposal and collapse the others."""
        for line_letter, proposal_line in self.lines.items():
            proposal_line.boxes.setVisible(line_letter == letter)
            proposal_line.bar.setVisible(line_letter != letter)

    def _on_cell_entered(self, box: BallotChoice | str) -> None:
        self.open_line("" if isinstance(box, BallotChoice) else box[0])
        self.entered.emit(box)

    def _move_focus(self, cell: _GradeCell, step: int) -> None:
        order = [box for box in self.cells if not isinstance(box, BallotChoice)]
        index = order.index(cell.choice) + step if cell.choice in order else len(order) - 1
        if not step:
            self.ended.emit()
        elif 0 <= index < len(order):
            self.focus_box(order[index])

    def _connect_cell(self, cell: _GradeCell) -> _GradeCell:
        cell.changed.connect(lambda _group, box, votes: self.typed.emit(self.group, box, votes))
        cell.entered.connect(self._on_cell_entered)
        cell.moved.connect(self._move_focus)
        return cell

    def _build(self, stage: VoteStage) -> None:
        clear_layout(self._rows)
        self.lines = {letter: _ProposalLine(stage, letter) for letter in stage.letters}
        self.cells = {
            cell.choice: self._connect_cell(cell)
            for proposal_line in self.lines.values()
            for cell in proposal_line.cells
        }
        self.cells.update(self._ungraded_cells.items())
        for proposal_line in self.lines.values():
            proposal_line.bar.focused.connect(
                lambda is_back, cells=proposal_line.cells: self.focus_box(cells[-1 if is_back else 0].choice)
            )
            self._rows.addWidget(divider_line())
            self._rows.addWidget(proposal_line)
        show_added_widgets(self._rows)
        grades = zip(GRADE_TONES, stage.question.mentions, strict=True)
        self.legend.set_parts([BarPart(value=1, token=f"{tone}_fill", text=grade) for tone, grade in grades])
