"""Show the candidates of an election with fields for their votes, or their yes and no counts."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.tones import Tone
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.text.meeting_phrases import format_reasons, join_clauses
from secretariat.features.meetings.ui.live_meeting.meeting_data import ElectionRoundPreview
from secretariat.features.meetings.voting.rows import CandidateRow, ElectionRow, RoundRow
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome, keeps_seat
from secretariat.features.members.rules.members import Gender
from secretariat.ui import theme
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import (
    Pill,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.layout_containers import CardPanel

_FIELD_WIDTH = 60
_BAR_WIDTH = 120
_SHORT_BAR_WIDTH = 56
_RESULT_WIDTH = 140
_WITHDRAW_WIDTH = 28


class _Status(NamedTuple):
    """Describe the pill that shows a candidate's result."""

    text: str
    tone: Tone
    sign: str


class _CandidateLine(QWidget):
    """Show one candidate or list below a separator."""

    def __init__(self, name: str, detail: str, warning: str, *, is_by_approval: bool) -> None:
        super().__init__()
        self.rule = divider_line()
        self.state = Pill(small=True)

        yes = _("Yes for {name}", name=name) if is_by_approval else _("Votes of {name}", name=name)
        self.votes_field = VoteCountField(yes, _FIELD_WIDTH)
        self.against_field: VoteCountField | None = None
        self.fields = [self.votes_field]
        self.bars = [StackBar(thickness=6, sentence=yes)]
        if is_by_approval:
            no = _("No for {name}", name=name)
            self.against_field = VoteCountField(no, _FIELD_WIDTH)
            self.fields.append(self.against_field)
            self.bars.append(StackBar(thickness=6, sentence=no))
            # Placeholders repeat the headings, which scroll away.
            self.votes_field.setPlaceholderText(_("Yes"))
            self.against_field.setPlaceholderText(_("No"))

        labels = [label(name, "medium", wrap=True)]
        if detail:
            labels.append(label(detail, "small", wrap=True))
        if warning:
            labels.append(label(warning, "small", tone="warn", wrap=True))

        self.bars_box = wrap_layout(column(None, *self.bars, None, spacing=3))
        result = _with_width(wrap_layout(row(self.state, None, spacing=0)), _RESULT_WIDTH)
        self.end = row(spacing=0)
        inside = row(
            (column(*labels, spacing=0), 1),
            *self.fields,
            self.bars_box,
            result,
            _with_width(wrap_layout(self.end), _WITHDRAW_WIDTH),
            margins=(20, 4, 8, 4),
        )
        self.setLayout(column(self.rule, inside, spacing=0))


def _with_width(widget: QWidget, width: int) -> QWidget:
    widget.setFixedWidth(theme.current().px(width))
    return widget


@dataclass(frozen=True, slots=True, kw_only=True)
class _CandidateScores:
    """Hold the votes of the latest round by candidate id; ``no`` is empty unless the election is by approval."""

    yes: dict[int, int]
    no: dict[int, int]
    winner_ids: set[int]
    """Candidates who are elected, or would be if the round were closed now."""
    tied_ids: tuple[int, ...]
    are_fields_filled: bool
    is_round_closed: bool
    has_preview: bool

    @property
    def is_by_approval(self) -> bool:
        return bool(self.no)

    @property
    def has_outcome(self) -> bool:
        """Return whether the round has an outcome, final or previewed."""
        return self.is_round_closed or self.has_preview


def _describe_winner(candidate: CandidateRow, scores: _CandidateScores) -> _Status | None:
    """Return the status of a candidate who is or would be elected, else ``None``."""
    is_woman = candidate.gender is Gender.WOMAN
    is_elected = candidate.elected_in is not None
    if is_elected and not keeps_seat(candidate):
        return _Status(_("Declines the seat"), "neutral", "")
    if scores.is_by_approval and candidate.id in scores.winner_ids and (is_elected or scores.are_fields_filled):
        return _Status(pgettext("woman", "Elected") if is_woman else pgettext("man", "Elected"), "ok", "done")
    if is_elected:
        text = _("She is elected in round {number}") if is_woman else _("Elected in round {number}")
        return _Status(text.format(number=candidate.elected_in), "ok", "done")
    if candidate.id in scores.winner_ids:
        return _Status(_("She would be elected") if is_woman else _("Would be elected"), "info", "part")
    return None


class CandidateVoteCountsCard(CardPanel):
    """Show one line per candidate or list, rebuilt when the candidates change."""

    typed = Signal(str)
    moved = Signal(object, int)
    withdraw_requested = Signal(int)
    reordered = Signal()

    def __init__(self) -> None:
        super().__init__(margins=(1, 6, 1, 2), spacing=0)
        self.lines: dict[int, _CandidateLine] = {}
        self.order: list[int] = []
        self._layout_key: tuple[object, ...] = ()
        self._bar_boxes: list[QWidget] = []
        self._is_compact = False
        self.is_sorted = False
        self._rows = column(spacing=0)
        self.add(self._rows)

    @property
    def fields(self) -> dict[int, VoteCountField]:
        """Return the votes (or yes) field of each candidate by id, in ballot order."""
        return {id_: line.votes_field for id_, line in self.lines.items()}

    @property
    def against_fields(self) -> dict[int, VoteCountField]:
        """Return the « no » field of each candidate by id; empty except in an approval election."""
        return {id_: line.against_field for id_, line in self.lines.items() if line.against_field is not None}

    @property
    def boxes(self) -> list[VoteCountField]:
        """Return the enabled count fields from top to bottom."""
        return [field for id_ in self.order for field in self.lines[id_].fields if field.isEnabled()]

    def set_compact(self, is_compact: bool) -> None:
        """Shorten the bars for a small window."""
        self._is_compact = is_compact
        for bar_box in self._bar_boxes:
            _with_width(bar_box, _SHORT_BAR_WIDTH if is_compact else _BAR_WIDTH)

    def show_candidates(self, election: ElectionRow, round_: RoundRow | None) -> bool:
        """Show the candidates of an election and return whether the fields were rebuilt."""
        is_list = election.kind is ElectionKind.LIST
        is_fixed = election.is_closed or round_ is not None
        listed = [
            candidate
            for candidate in election.candidates
            if candidate.withdrawn_at is None or candidate.elected_in is not None
        ]
        if is_list:
            listed = _find_list_leaders(listed)
        withdrawable_ids = []
        if not is_fixed and not is_list:
            withdrawable_ids = [candidate.id for candidate in listed if candidate.withdrawn_at is None]

        identities = [(candidate.id, candidate.name, candidate.warnings) for candidate in listed]
        layout_key = (election.id, election.kind, identities, withdrawable_ids, round_.id if round_ else None)
        is_new = layout_key != self._layout_key
        if is_new:
            self._layout_key = layout_key
            self._build(election, listed, withdrawable_ids)

        for candidate in listed:
            for field in self.lines[candidate.id].fields:
                field.setEnabled(round_ is None or candidate.elected_in is None)
        return is_new

    def show_result(self, election: ElectionRow, preview: ElectionRoundPreview | None, expressed: int) -> None:
        """Show each candidate's actual or projected result; sort an approval election once fully counted."""
        scores = self._collect_scores(election, preview.outcome if preview is not None else None)
        is_sorted = self._sort_by_approval(scores)
        self.is_sorted = is_sorted and scores.has_preview

        for candidate in election.candidates:
            if (line := self.lines.get(candidate.id)) is None:
                continue
            for bar, field, token in zip(line.bars, line.fields, ("ok_fill", "bad_fill"), strict=False):
                bar.set_parts([BarPart(value=field.number, token=token)], total=max(expressed, field.number, 1))

            # A stronger line separates the winners from the others.
            is_first_loser = bool(scores.winner_ids) and self.order.index(candidate.id) == len(scores.winner_ids)
            set_prop(line.rule, strong=is_sorted and is_first_loser)

            status = _describe_winner(candidate, scores)
            if status is None:
                status = self._describe_unelected(candidate.id, scores, election.seats, is_sorted=is_sorted)
            line.state.set_state(*status)

    def _collect_scores(self, election: ElectionRow, outcome: RoundOutcome | None) -> _CandidateScores:
        """Combine the typed votes, the online votes and the previewed outcome of the latest round."""
        last_round = election.round_rows[-1] if election.round_rows else None
        figures = last_round.figures if last_round is not None else None
        tied_ids = figures.level if figures is not None else ()
        if outcome is not None and outcome.tie is not None:
            tied_ids = outcome.tie.contender_ids
        elected_ids = {candidate.id for candidate in election.candidates if keeps_seat(candidate)}

        yes = {id_: field.number for id_, field in self.fields.items()}
        no = {id_: field.number for id_, field in self.against_fields.items()}
        if last_round is not None and figures is None:  # in an open round, the fields hold only the votes of the room
            yes = {id_: votes + last_round.online.votes.get(id_, 0) for id_, votes in yes.items()}
            no = {id_: votes + last_round.online.against.get(id_, 0) for id_, votes in no.items()}

        return _CandidateScores(
            yes=yes,
            no=no,
            winner_ids=elected_ids | set(outcome.elected if outcome else ()),
            tied_ids=tied_ids,
            are_fields_filled=all(field.text() for field in self.boxes),
            is_round_closed=figures is not None,
            has_preview=outcome is not None,
        )

    def _sort_by_approval(self, scores: _CandidateScores) -> bool:
        """Sort a fully counted approval election; return whether it is one, and its winners now come first."""
        yes = scores.yes
        no = scores.no
        winner_ids = scores.winner_ids

        if not scores.is_by_approval or not (scores.is_round_closed or scores.are_fields_filled):
            return False
        if scores.has_outcome:
            # Winners come first, then those with more yes than no votes; each group is sorted by its yes votes.
            self._reorder(sorted(self.lines, key=lambda id_: (id_ not in winner_ids, yes[id_] <= no[id_], -yes[id_])))
        return set(self.order[: len(winner_ids)]) == winner_ids

    def _describe_unelected(
        self, candidate_id: int, scores: _CandidateScores, seats: int, *, is_sorted: bool
    ) -> _Status:
        """Return the status that explains why a candidate has no seat; its text may be empty."""
        if candidate_id in scores.tied_ids:
            return _Status(_("Tied"), "warn", "act")

        is_counted = all(field.text() for field in self.lines[candidate_id].fields)
        if scores.is_by_approval and is_counted and scores.has_outcome:
            yes = scores.yes[candidate_id]
            no = scores.no[candidate_id]
            if yes <= no:
                return _Status(_("More no votes") if yes < no else _("Yes and no tied"), "bad", "none")
            if is_sorted:
                rank = self.order.index(candidate_id) + 1
                text = ngettext("No. {rank} for {count} seat", "No. {rank} for {count} seats", seats, rank=rank)
                return _Status(text, "neutral", "none")
        return _Status("", "neutral", "")

    def _reorder(self, order: list[int]) -> None:
        if order != self.order:
            self.order = order
            for id_ in order:
                self._rows.removeWidget(self.lines[id_])
                self._rows.addWidget(self.lines[id_])
            self.reordered.emit()

    def _build(self, election: ElectionRow, listed: Sequence[CandidateRow], withdrawable_ids: Sequence[int]) -> None:
        clear_layout(self._rows)
        is_by_approval = election.kind is ElectionKind.APPROVAL
        is_list = election.kind is ElectionKind.LIST
        titles = [_("Yes"), _("No")] if is_by_approval else [_("Votes")]
        heads = [_build_heading(text) for text in titles]
        self._bar_boxes = [QWidget()]
        result = _with_width(label(_("Result"), "small"), _RESULT_WIDTH + _WITHDRAW_WIDTH + 8)
        first = label(_("Lists") if is_list else _("Candidates"), "small")
        self._rows.addWidget(wrap_layout(row((first, 1), *heads, *self._bar_boxes, result, margins=(20, 2, 8, 6))))

        self.lines = {}
        for candidate in listed:
            if is_list:
                candidate_line = _build_list_line(election, candidate.list_name)
            else:
                warning = format_reasons(candidate.warnings)
                candidate_line = _CandidateLine(
                    candidate.name, candidate.organisation, warning, is_by_approval=is_by_approval
                )
            self.lines[candidate.id] = candidate_line

            for field in candidate_line.fields:
                field.textEdited.connect(self.typed)
                field.moved.connect(self.moved)
            if candidate.id in withdrawable_ids:
                candidate_line.end.addWidget(self._build_withdraw_button(candidate))
            self._bar_boxes.append(candidate_line.bars_box)
            self._rows.addWidget(candidate_line)

        self.order = list(self.lines)
        if not listed:
            self._rows.addWidget(wrap_layout(row(label(_("No candidates yet."), "muted"), margins=(20, 4, 8, 8))))
        self.set_compact(self._is_compact)
        show_added_widgets(self._rows)

    def _build_withdraw_button(self, candidate: CandidateRow) -> QWidget:
        is_elected = candidate.elected_in is not None
        tooltip = _("{name} declines the seat") if is_elected else _("Withdraw {name}")
        return icon_button(
            "x",
            tooltip.format(name=candidate.name),
            on=lambda: self.withdraw_requested.emit(candidate.id),
            compact=True,
        )


def _build_list_line(election: ElectionRow, list_name: str) -> _CandidateLine:
    members = [candidate for candidate in election.active_candidates if candidate.list_name == list_name]
    names = ", ".join(member.name for member in members)
    warnings = [f"{member.name}, {format_reasons(member.warnings)}" for member in members if member.warnings]
    return _CandidateLine(list_name, names, join_clauses(warnings), is_by_approval=False)


def _build_heading(text: str) -> QLabel:
    heading = label(text, "small")
    heading.setFixedWidth(_FIELD_WIDTH)
    heading.setAlignment(Qt.AlignmentFlag.AlignRight)
    return heading


def _find_list_leaders(candidates: list[CandidateRow]) -> list[CandidateRow]:
    """Return the first candidate of each list, who carries the list's votes."""
    leaders: dict[str, CandidateRow] = {}
    for candidate in sorted(candidates, key=lambda candidate: (candidate.list_name, candidate.position)):
        leaders.setdefault(candidate.list_name, candidate)
    return list(leaders.values())
