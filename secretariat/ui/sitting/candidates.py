"""The candidates of an election in the sitting: a line each, with their votes, or their yes and no."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QWidget

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.meetings.phrases import clauses, reasons_text
from secretariat.meetings.voting.rows import CandidateRow, ElectionRow, RoundRow
from secretariat.meetings.voting.rules.elections import RoundOutcome, keeps_seat
from secretariat.meetings.voting.rules.words import ElectionKind
from secretariat.members.rules import Gender
from secretariat.ui import theme
from secretariat.ui.draw import BarPart
from secretariat.ui.sitting.digits import CountField
from secretariat.ui.sitting.reading import Preview
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Pill, boxed, clear, column, icon_button, label, line, row, show_added
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.panels import Card

_FIELD, _BARS, _SHORT_BARS, _RESULT, _LEAVE = 60, 120, 56, 140, 28


class _Line(QWidget):
    """One candidate, or one list, below a hairline."""

    def __init__(self, name: str, detail: str, warning: str, *, is_approved: bool) -> None:
        super().__init__()
        self.rule, self.state = line(), Pill(small=True)
        yes = _("Yes to {name}", name=name) if is_approved else _("Votes of {name}", name=name)
        self.fields = [CountField(yes, _FIELD)]
        self.bars = [StackBar(thickness=6, sentence=yes)]
        if is_approved:
            self.fields.append(CountField(no := _("No to {name}", name=name), _FIELD))
            self.bars.append(StackBar(thickness=6, sentence=no))
        said = [label(name, "medium", wrap=True), *([label(detail, "small", wrap=True)] if detail else [])]
        said += [label(warning, "small", tone="warn", wrap=True)] if warning else []
        for field, word in zip(self.fields, (_("Yes"), _("No")) if is_approved else (), strict=False):
            field.setPlaceholderText(word)  # the headings scroll away
        self.drawn = boxed(column(None, *self.bars, None, spacing=3))
        result = _sized(boxed(row(self.state, None, spacing=0)), _RESULT)
        self.end = row(spacing=0)
        inside = row(
            (column(*said, spacing=0), 1),
            *self.fields,
            self.drawn,
            result,
            _sized(boxed(self.end), _LEAVE),
            margins=(20, 4, 8, 4),
        )
        self.setLayout(column(self.rule, inside, spacing=0))


def _sized(widget: QWidget, width: int) -> QWidget:
    widget.setFixedWidth(theme.current().px(width))
    return widget


@dataclass(frozen=True, slots=True, kw_only=True)
class _CandidateScores:
    """The votes of the latest round by candidate id; ``no`` is empty unless the election is by approval."""

    yes: dict[int, int]
    no: dict[int, int]
    winner_ids: set[int]
    """Candidates who are elected, or would be if the round were closed now."""
    tied_ids: tuple[int, ...]
    are_fields_filled: bool
    is_round_closed: bool
    has_preview: bool


def _describe_winner(candidate: CandidateRow, scores: _CandidateScores) -> tuple[str, str, str] | None:
    """Return the status (text, tone, sign) of a candidate who is or would be elected, else ``None``."""
    is_woman, is_elected = candidate.gender is Gender.WOMAN, candidate.elected_in is not None
    if is_elected and not keeps_seat(candidate):
        return _("Declines the seat"), "neutral", ""
    if scores.no and candidate.id in scores.winner_ids and (is_elected or scores.are_fields_filled):
        return pgettext("woman", "Elected") if is_woman else pgettext("man", "Elected"), "ok", "done"
    if is_elected:
        text = _("She is elected in round {number}") if is_woman else _("Elected in round {number}")
        return text.format(number=candidate.elected_in), "ok", "done"
    if candidate.id in scores.winner_ids:
        return _("She would be elected") if is_woman else _("Would be elected"), "info", "part"
    return None


class CandidatesCard(Card):
    """A line for each candidate, of lists for the first of each; made again when others stand."""

    typed = Signal(str)
    moved = Signal(object, int)
    withdraw_asked = Signal(int)
    arranged = Signal()

    def __init__(self) -> None:
        super().__init__(margins=(1, 6, 1, 2), spacing=0)
        self.lines: dict[int, _Line] = {}
        self.order: list[int] = []
        self._shape: tuple[object, ...] = ()
        self._drawn: list[QWidget] = []
        self._is_compact = self.is_sorted = False
        self._rows = column(spacing=0)
        self.add(self._rows)

    @property
    def fields(self) -> dict[int, CountField]:
        """The votes of each, or the yes, in the order of the ballot."""
        return {id_: each.fields[0] for id_, each in self.lines.items()}

    @property
    def noes(self) -> dict[int, CountField]:
        """Empty, unless each candidate is approved."""
        return {id_: field for id_, each in self.lines.items() for field in each.fields[1:]}

    @property
    def boxes(self) -> list[CountField]:
        """All that is typed, from top to bottom."""
        return [field for id_ in self.order for field in self.lines[id_].fields if field.isEnabled()]

    def set_compact(self, is_compact: bool) -> None:
        """A small window has shorter bars."""
        self._is_compact = is_compact
        for each in self._drawn:
            _sized(each, _SHORT_BARS if is_compact else _BARS)

    def show_candidates(self, election: ElectionRow, round_: RoundRow | None) -> bool:
        """Show who stands, in the open round where there is one; whether the fields were made again."""
        is_list, is_fixed = election.kind is ElectionKind.LIST, election.is_closed or round_ is not None
        shown = [each for each in election.candidates if each.withdrawn_at is None or each.elected_in is not None]
        if is_list:
            shown = _heads(shown)
        leaving = [] if is_fixed or is_list else [each.id for each in shown if each.withdrawn_at is None]
        named = [(each.id, each.name, each.warnings) for each in shown]
        shape = (election.id, election.kind, named, leaving, round_ and round_.id)
        if is_new := shape != self._shape:
            self._shape = shape
            self._build(election, shown, leaving)
        for each in shown:
            for field in self.lines[each.id].fields:
                field.setEnabled(round_ is None or each.elected_in is None)
        return is_new

    def show_result(self, election: ElectionRow, preview: Preview | None, expressed: int) -> None:
        """Say what became of each, or would; approved candidates are sorted once the last box is full."""
        scores = self._collect_scores(election, preview.outcome if preview is not None else None)
        is_sorted = self._sort_by_approval(scores)
        self.is_sorted = is_sorted and scores.has_preview
        for candidate in election.candidates:
            if (widget := self.lines.get(candidate.id)) is None:
                continue
            for bar, field, token in zip(widget.bars, widget.fields, ("ok_fill", "bad_fill"), strict=False):
                bar.set_parts([BarPart(value=field.number, token=token)], total=max(expressed, field.number, 1))
            # A stronger line separates the winners from the others.
            set_prop(widget.rule, strong=is_sorted and 0 < len(scores.winner_ids) == self.order.index(candidate.id))
            status = _describe_winner(candidate, scores)
            if status is None:
                status = self._describe_unelected(candidate.id, scores, election.seats, is_sorted=is_sorted)
            widget.state.set_state(*status)

    def _collect_scores(self, election: ElectionRow, outcome: RoundOutcome | None) -> _CandidateScores:
        """Combine the typed votes, the online votes and the previewed outcome of the latest round."""
        last_round = election.round_rows[-1] if election.round_rows else None
        figures = last_round.figures if last_round is not None else None
        tied_ids = figures.level if figures is not None else ()
        if outcome is not None and outcome.tie is not None:
            tied_ids = outcome.tie.contender_ids
        elected_ids = {candidate.id for candidate in election.candidates if keeps_seat(candidate)}
        yes = {id_: field.number for id_, field in self.fields.items()}
        no = {id_: field.number for id_, field in self.noes.items()}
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
        yes, no, winner_ids = scores.yes, scores.no, scores.winner_ids
        if not no or not (scores.is_round_closed or scores.are_fields_filled):
            return False
        if scores.is_round_closed or scores.has_preview:
            self._arrange(sorted(self.lines, key=lambda id_: (id_ not in winner_ids, yes[id_] <= no[id_], -yes[id_])))
        return set(self.order[: len(winner_ids)]) == winner_ids

    def _describe_unelected(
        self, candidate_id: int, scores: _CandidateScores, seats: int, *, is_sorted: bool
    ) -> tuple[str, str, str]:
        """Return the status (text, tone, sign) that explains why a candidate has no seat; the text may be empty."""
        if candidate_id in scores.tied_ids:
            return _("As many votes"), "warn", "act"
        is_counted = all(field.text() for field in self.lines[candidate_id].fields)
        if scores.no and is_counted and (scores.is_round_closed or scores.has_preview):
            yes, no = scores.yes[candidate_id], scores.no[candidate_id]
            if yes <= no:
                return _("More no") if yes < no else _("As many no"), "bad", "none"
            if is_sorted:
                rank = self.order.index(candidate_id) + 1
                text = ngettext("No. {rank} for {count} seat", "No. {rank} for {count} seats", seats, rank=rank)
                return text, "neutral", "none"
        return "", "neutral", ""

    def _arrange(self, order: list[int]) -> None:
        if order != self.order:
            self.order = order
            for id_ in order:
                self._rows.removeWidget(self.lines[id_])
                self._rows.addWidget(self.lines[id_])
            self.arranged.emit()

    def _build(self, election: ElectionRow, shown: Sequence[CandidateRow], leaving: Sequence[int]) -> None:
        clear(self._rows)
        is_approved, is_list = election.kind is ElectionKind.APPROVAL, election.kind is ElectionKind.LIST
        heads = [_head(text) for text in ((_("Yes"), _("No")) if is_approved else (_("Votes"),))]
        self._drawn = [QWidget()]
        result = _sized(label(_("Result"), "small"), _RESULT + _LEAVE + 8)
        first = label(_("Lists") if is_list else _("Candidates"), "small")
        self._rows.addWidget(boxed(row((first, 1), *heads, *self._drawn, result, margins=(20, 2, 8, 6))))
        self.lines = {}
        for each in shown:
            names = ", ".join(other.name for other in election.standing if other.list_name == each.list_name)
            said = (each.list_name, names) if is_list else (each.name, each.organisation)
            warning = reasons_text(each.warnings)
            if is_list:
                warned = (one for one in election.standing if one.list_name == each.list_name and one.warnings)
                warning = clauses([f"{one.name}, {reasons_text(one.warnings)}" for one in warned])
            own = self.lines[each.id] = _Line(*said, warning, is_approved=is_approved)
            for field in own.fields:
                field.textEdited.connect(self.typed)
                field.moved.connect(self.moved)
            if each.id in leaving:
                own.end.addWidget(self._leave_button(each))
            self._drawn.append(own.drawn)
            self._rows.addWidget(own)
        self.order = list(self.lines)
        if not shown:
            self._rows.addWidget(boxed(row(label(_("Nobody stands yet."), "muted"), margins=(20, 4, 8, 8))))
        self.set_compact(self._is_compact)
        show_added(self._rows)

    def _leave_button(self, candidate: CandidateRow) -> QWidget:
        is_elected = candidate.elected_in is not None
        said = _("{name} declines the seat") if is_elected else _("Withdraw {name}")
        return icon_button(
            "x", said.format(name=candidate.name), on=lambda: self.withdraw_asked.emit(candidate.id), compact=True
        )


def _head(text: str) -> QLabel:
    made = label(text, "small")
    made.setFixedWidth(_FIELD)
    made.setAlignment(Qt.AlignmentFlag.AlignRight)
    return made


def _heads(candidates: list[CandidateRow]) -> list[CandidateRow]:
    """The first of each list, who stands for the whole of it in the counts."""
    found: dict[str, CandidateRow] = {}
    for each in sorted(candidates, key=lambda each: (each.list_name, each.position, each.id)):
        found.setdefault(each.list_name, each)
    return list(found.values())
