"""Enter vote totals by hand or from a result file, for tools that only list the voters."""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.tones import OptionalTone, Tone
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.import_checks import count_expected_votes
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.evoting.rules.polls import NO_COLLEGE
from secretariat.features.evoting.rules.totals_checks import compute_remaining_votes, find_totals_mismatch
from secretariat.features.evoting.ui.import_preview import build_poll_title_label, may_show_result
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import BALLOT_COUNT_KEY, BLANK, NULL
from secretariat.features.meetings.voting.text import format_turnout
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

PollCollegeKey = tuple[str, str]
"""A (poll key, college) pair."""


class _FieldKey(NamedTuple):
    poll_key: str
    college: str
    answer: str


class _Field(VoteCountField):
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if is_submit_key(event):
            event.ignore()
        else:
            super().keyPressEvent(event)


class VoteTotalsCard(CardPanel):
    """Edit the totals of each poll.

    ``totals_edited`` carries a poll key and its counts by college. ``ended`` is emitted by Enter in the last field.
    """

    totals_edited = Signal(str, object)
    ended = Signal()
    field_focused = Signal(object)

    def __init__(self) -> None:
        super().__init__(margins=(16, 12), spacing=8)
        self.turnout = label("", "small")
        self.fields: dict[_FieldKey, VoteCountField] = {}
        self._status_labels: dict[PollCollegeKey, QLabel] = {}
        self._boxes: dict[str, BallotBox] = {}
        self._votes: dict[PollCollegeKey, int] = {}
        self._unbalanced: list[PollCollegeKey] = []  # the totals that do not add up yet, in display order
        self._shape: object = None  # what the fields were built for

        self._polls = column(spacing=8)
        self._hint = wrap_layout(
            row(KeyCap("R"), (label(_("This key fills the box with the remaining votes"), "small"), 1))
        )
        self.add(row(label(_("Totals from the voting site"), "sub"), None, self.turnout), self._polls, self._hint)

    def show_preview(
        self, preview: VoteImportPreview, import_context: VoteImportContext, edited_polls: frozenset[str]
    ) -> None:
        """Show each poll's totals. Totals from a file may be hidden; those of ``edited_polls`` never are."""
        self.turnout.setText(format_turnout(preview.voter_count, preview.votes) if preview.voter_count else "")
        self._boxes = {box.poll.key: box for box in preview.boxes}

        shape = [
            (box.poll.key, box.poll.title, box.poll.colleges, _get_field_keys(box, edited_polls))
            for box in preview.boxes
        ]
        if shape != self._shape:
            self._shape = shape
            self._build(edited_polls)

        self._unbalanced = []
        for (key, college), status_label in self._status_labels.items():
            box = self._boxes[key]
            votes = count_expected_votes(box, college, import_context)
            self._votes[key, college] = votes
            self._show_counts(box, college)

            text, tone = _format_totals_status(box, college, votes)
            status_label.setText(text)
            set_prop(status_label, tone=tone)
            if tone != "ok":
                self._unbalanced.append((key, college))

        self._hint.setVisible(bool(self.fields))

    def _show_counts(self, box: BallotBox, college: str) -> None:
        counts = box.counts.get(college, Counter())
        for key, field in self.fields.items():
            if (key.poll_key, key.college) == (box.poll.key, college) and field.number != counts.get(key.answer, 0):
                field.setText(str(counts.get(key.answer) or ""))

    def take_focus(self) -> None:
        """Focus the first empty field of the first totals that do not add up."""
        fields = list(self.fields.values())
        if self._unbalanced:
            first = self._unbalanced[0]
            fields = [field for key, field in self.fields.items() if (key.poll_key, key.college) == first]
        if fields:
            self._focus_field(next((field for field in fields if not field.text()), fields[0]))

    def _focus_field(self, field: VoteCountField) -> None:
        field.setFocus()
        self.field_focused.emit(field)

    def _build(self, edited_polls: frozenset[str]) -> None:
        clear_layout(self._polls)
        self.fields = {}
        self._status_labels = {}
        for index, box in enumerate(self._boxes.values()):
            if index:
                self._polls.addWidget(divider_line())
            for college in box.poll.colleges:
                self._polls.addWidget(self._build_poll_block(box, college, _get_field_keys(box, edited_polls)))
        show_added_widgets(self._polls)
        set_tab_order(self, tuple(self.fields.values()))

    def _build_poll_block(self, box: BallotBox, college: str, keys: tuple[str, ...]) -> QWidget:
        poll = box.poll
        grid = QGridLayout()
        set_layout_spacing(grid, spacing=2)
        grid.setHorizontalSpacing(8)
        column_count = 2 if poll.is_election else 3

        for index, key in enumerate(keys):
            field = _Field(", ".join(filter(None, (poll.name, college, poll.count_labels[key]))))
            field.textEdited.connect(partial(self._emit_totals, poll.key))
            field.moved.connect(self._move_focus)
            self.fields[_FieldKey(poll.key, college, key)] = field

            # Each answer takes two rows of the grid: its label, then its field.
            row_index, column_index = divmod(index, column_count)
            grid.addWidget(ElidedLabel(poll.count_labels[key], "small"), 2 * row_index, column_index)
            grid.addWidget(field, 2 * row_index + 1, column_index)

        for index in range(column_count):
            grid.setColumnStretch(index, 1)
        status_label = label("", "small")
        self._status_labels[poll.key, college] = status_label
        college_labels = [label(college, "caption")] if college != NO_COLLEGE else []
        return wrap_layout(column(row(build_poll_title_label(poll), status_label), *college_labels, grid, spacing=4))

    def _read_counts(self, key: str) -> dict[str, dict[str, int]]:
        counts: dict[str, dict[str, int]] = {}
        for (field_poll, college, name), field in self.fields.items():
            if field_poll == key:
                counts.setdefault(college, {})[name] = field.number
        return counts

    def _emit_totals(self, key: str, _text: str = "") -> None:
        self.totals_edited.emit(key, self._read_counts(key))

    def _move_focus(self, field: VoteCountField, step: int) -> None:
        order = list(self.fields.values())
        index = order.index(field) + step
        if index >= len(order):
            self.ended.emit()
        elif index >= 0:
            self._focus_field(order[index])

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Fill the focused field with the remaining votes when R is pressed."""
        focused_key = next((field_key for field_key, field in self.fields.items() if field is self.focusWidget()), None)
        if event.key() != Qt.Key.Key_R or focused_key is None:
            super().keyPressEvent(event)
            return

        key, college, name = focused_key
        rest = compute_remaining_votes(
            self._boxes[key].poll, self._read_counts(key)[college], name, self._votes[key, college]
        )
        self.fields[focused_key].setText(str(rest))
        self._emit_totals(key)


def _get_field_keys(box: BallotBox, edited_polls: frozenset[str]) -> tuple[str, ...]:
    """Return the keys of the answers that get a field; none while totals from a file must stay hidden.

    Blank and null get one only in a secret ballot or an election, or if they are already counted.
    """
    if box.total_counts and box.poll.key not in edited_polls and not may_show_result(box):
        return ()
    has_all = box.poll.is_secret or box.poll.is_election
    return tuple(key for key in box.poll.count_labels if has_all or key not in (BLANK, NULL) or key in box.total_counts)


def _format_totals_status(box: BallotBox, college: str, votes: int) -> tuple[str, OptionalTone]:
    """Return the (text, tone) showing whether totals add up, e.g. « reste 7 voix »."""
    counts = box.counts.get(college, Counter())
    if box.poll.is_election:
        text = ngettext("{count} ballot", "{count} ballots", counts.get(BALLOT_COUNT_KEY, votes))
        if not counts:
            return text, ""
        return text, "bad" if find_totals_mismatch(box.poll, counts, votes) else "ok"

    rest = votes - VoteTally.from_json(counts).total
    if rest < 0:
        return ngettext("{count} vote too many", "{count} votes too many", -rest), "bad"
    if rest:
        return ngettext("{count} vote left", "{count} votes left", rest), "warn" if counts else ""
    if not votes:
        return "", ""
    tone: Tone = "warn" if find_totals_mismatch(box.poll, counts, votes) else "ok"
    return _("{at} of {count}", at=votes, count=votes), tone
