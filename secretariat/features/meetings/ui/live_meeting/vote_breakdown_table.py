"""Edit the counts of a vote in a table, by participation mode or by college."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.rules.vote_enums import VOTE_CHANNEL_LABELS, BallotChoice, VoteChannel
from secretariat.features.meetings.ui.live_meeting.vote_count_entry_model import (
    UNGROUPED,
    CountGroup,
    VoteCountEntryModel,
)
from secretariat.features.meetings.ui.shared.vote_text import BLANK_AND_NULL
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    clear_layout,
    divider_line,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel

_CHANNEL_ICONS = {
    VoteChannel.ROOM: ("user", "ok"),
    VoteChannel.REMOTE: ("video", "info"),
    VoteChannel.PROXY: ("sign", "plum"),
    VoteChannel.ELECTRONIC: ("globe", "info"),
    VoteChannel.POSTAL: ("mail", "neutral"),
}


class VoteBreakdownCell(VoteCountField):
    """Edit the count of one choice in one group of voters."""

    changed = Signal(object, object, int)

    def __init__(self, group: CountGroup, choice: BallotChoice, name: str) -> None:
        super().__init__(name, 64)
        self._group = group
        self.choice = choice
        self.textEdited.connect(lambda text: self.changed.emit(self._group, self.choice, int(text or 0)))

    def show_votes(self, votes: int | None) -> None:
        """Show a count unless the user is editing the cell; None clears it."""
        if not self.hasFocus() or votes is None:
            self.setText("" if votes is None else str(votes))


class VoteBreakdownTable(CardPanel):
    """Show a row per group and a column per choice. Emits ``ended`` on Enter in the last cell."""

    changed = Signal(object, object, int)
    ended = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 8, 16, 8), spacing=0, parent=parent)
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=0)
        self._grid.setHorizontalSpacing(12)
        self._grid.setVerticalSpacing(3)
        self.add(self._grid)
        self._cells: dict[tuple[CountGroup, BallotChoice], VoteBreakdownCell] = {}
        self._votes_labels: dict[CountGroup, QLabel] = {}
        self._layout_key: tuple[object, ...] = ()

    def show_entry(self, entry: VoteCountEntryModel, *, is_locked: bool, has_ballots: bool) -> None:
        """Show the counts of a vote, reusing the cells if possible so that typing is not interrupted."""
        choices = tuple(choice for choice in BallotChoice if has_ballots or choice not in BLANK_AND_NULL)
        groups = _list_groups(entry)
        layout_key = (groups, choices, is_locked)
        if layout_key != self._layout_key:
            self._build(groups, choices, is_locked)
            self._layout_key = layout_key

        advance = {count.counted_as: count.tally for count in entry.advance}
        voting = [group for group in groups if group.counted_as not in advance]
        # If a single group votes, the overall counts are its own: show them as placeholders.
        implied = {voting[0]: entry.counts.get(UNGROUPED)} if len(voting) == 1 else {}
        for (group, choice), cell in self._cells.items():
            tally = entry.counts.get(group) or advance.get(group.counted_as)
            total = implied.get(group)
            cell.setPlaceholderText("" if total is None else str(total.get_votes(choice)))
            cell.show_votes(None if tally is None else tally.get_votes(choice))
            cell.setReadOnly(is_locked or group.counted_as in advance)

        for group, votes_label in self._votes_labels.items():
            if entry.has_colleges:
                votes = entry.voters.count_college_votes(group.college)
            else:
                votes = entry.voters.count_channel_votes(group.counted_as)
            votes_label.setText(str(votes))

    def take_focus(self, choice: BallotChoice) -> None:
        """Focus the first cell of a choice."""
        cell = next((cell for (_group, cell_choice), cell in self._cells.items() if cell_choice == choice), None)
        if cell is not None:
            cell.setFocus()

    def _move_focus(self, cell: VoteBreakdownCell, step: int) -> None:
        order = [other for other in self._cells.values() if not other.isReadOnly()]
        index = order.index(cell) + step if cell in order else 0
        if index >= len(order):
            self.ended.emit()
        elif index >= 0:
            order[index].setFocus()

    def _build(self, groups: Sequence[CountGroup], choices: Sequence[BallotChoice], is_locked: bool) -> None:
        clear_layout(self._grid)
        self._cells = {}
        self._votes_labels = {}

        has_colleges = any(group.college for group in groups)
        heads = [_("By college") if has_colleges else _("By attendance mode")]
        heads += [*(_(choice.label) for choice in choices), _("Votes")]
        for index, text in enumerate(heads):
            heading = label(text, "group" if index == 0 else "small")
            side = Qt.AlignmentFlag.AlignLeft if index == 0 else Qt.AlignmentFlag.AlignRight
            self._grid.addWidget(heading, 0, index, side)

        for number, group in enumerate(groups, start=1):
            row_index = 2 * number  # A divider takes the row above.
            self._grid.addWidget(divider_line(), row_index - 1, 0, 1, len(heads))
            name, holder = self._build_row_header(group)
            self._grid.addWidget(holder, row_index, 0)
            for index, choice in enumerate(choices, start=1):
                cell = VoteBreakdownCell(group, choice, f"{name}, {_(choice.label)}")
                cell.changed.connect(self.changed)
                cell.moved.connect(self._move_focus)
                self._cells[group, choice] = cell
                self._grid.addWidget(cell, row_index, index, Qt.AlignmentFlag.AlignRight)
            votes = label("0", "strong")
            self._votes_labels[group] = votes
            self._grid.addWidget(votes, row_index, len(heads) - 1, Qt.AlignmentFlag.AlignRight)

        self._grid.setColumnStretch(0, 1)

    @staticmethod
    def _build_row_header(group: CountGroup) -> tuple[str, QWidget]:
        college, counted_as = group
        name = college or _(VOTE_CHANNEL_LABELS[counted_as])
        icon, token = _CHANNEL_ICONS.get(counted_as, ("people", "text2"))
        return name, wrap_layout(row(ThemedIcon(icon, token, 16), label(name), None, spacing=8))


def _list_groups(entry: VoteCountEntryModel) -> tuple[CountGroup, ...]:
    if entry.has_colleges:
        return tuple(CountGroup(college, VoteChannel.ALL) for college in entry.detail.colleges)
    return tuple(CountGroup("", channel) for channel in _CHANNEL_ICONS if entry.voters.count_channel_voters(channel))
