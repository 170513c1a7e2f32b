"""Correct vote counts from the minutes editor: election rounds, rival versions, grades and roll calls."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.commands import CorrectEarlierRound, CorrectRollCall, CorrectVote
from secretariat.features.meetings.minutes.rules.completeness_checks import is_for_or_against
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, ResolutionFact, RoundFact
from secretariat.features.meetings.minutes.rules.multi_option_vote_text import format_stage_title
from secretariat.features.meetings.ui.minutes.fact_dialogs import MinutesLocation
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.vote_dialogs import (
    format_resolution_label,
    open_mandate_end_dialog,
    open_vote_count_dialog,
)
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.rules.enums import BallotChoice, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage, build_grade_key
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.text.multi_option_vote_results import format_proposal_name
from secretariat.ui.widgets.count_and_money_fields import CountEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField

Correction = tuple[str, Callable[[MinutesLocation], object]]
"""The label of a correction and the function that opens its dialog."""

_NEUTRAL_CHOICES = (BallotChoice.ABSTENTION, BallotChoice.BLANK, BallotChoice.NULL)
_MAX_HEIGHT = 620


def iter_resolution_corrections(fact: ResolutionFact) -> Iterator[Correction]:
    """Yield the available corrections of a resolution's vote counts.

    Yield nothing for counts imported from a file after the meeting.
    """
    count = _("Count of the vote")
    if fact.tally is not None and fact.instant is None:
        return
    for stage, _figures in fact.rounds[: fact.stage.number - 1]:
        yield (
            f"{count} · {format_stage_title(stage)}",
            partial(open_proposal_counts_dialog, fact=fact, number=stage.number),
        )
    last = f"{count} · {format_stage_title(fact.stage)}" if fact.stage.number > 1 else count
    if fact.roll_call:
        yield _("Answer to the roll call"), partial(open_roll_call_dialog, fact=fact)
    elif fact.tally is not None and fact.stage.tally_keys:
        yield last, partial(open_proposal_counts_dialog, fact=fact, number=fact.stage.number)
    elif fact.tally is not None or is_for_or_against(fact):
        yield last, partial(open_vote_count_dialog, fact=fact)
    if fact.election is not None:
        yield from iter_election_corrections(fact.election)


def iter_election_corrections(fact: ElectionFact) -> Iterator[Correction]:
    """Yield the available corrections of an election's rounds and of the end date of its mandates."""
    for round_fact in fact.rounds:
        title = _("Count of round {number}", number=round_fact.number) if fact.rounds[1:] else _("Count of the vote")
        yield title, partial(open_round_dialog, election=fact, fact=round_fact)
    if fact.elected:
        yield (
            _("End of the mandates"),
            partial(open_mandate_end_dialog, election_id=fact.id, ends_on=fact.mandate_ends_on),
        )


def _build_count_field() -> CountEdit:
    return CountEdit(minimum=0, max_digits=6)


def open_round_dialog(location: MinutesLocation, election: ElectionFact, fact: RoundFact) -> FactDialog:
    """Open a dialog to correct the ballots and candidates' votes of a closed round, advance votes included."""
    height = min(290 + (70 if fact.is_approved else 35) * len(fact.candidates), _MAX_HEIGHT)
    dialog = location.build_dialog(_("Count of round {number}", number=fact.number), election.title, height)
    form = dialog.form
    ballot_labels = {"ballot_count": _("Ballots in the box"), "blank_count": _("Blank"), "null_count": _("Null")}
    values = {key: getattr(fact, key) for key in ballot_labels}
    for key, name in ballot_labels.items():
        form.add(key, name, _build_count_field(), 4)
    for candidate in sorted(fact.candidates, key=lambda candidate: -candidate.votes):
        name = candidate.person if fact.is_approved else candidate.who.text
        form.add(
            f"yes_{candidate.id}", _("Yes to {name}", name=name) if fact.is_approved else name, _build_count_field(), 6
        )
        values[f"yes_{candidate.id}"] = candidate.votes
        if fact.is_approved:
            form.add(f"no_{candidate.id}", _("No to {name}", name=name), _build_count_field(), 6)
            values[f"no_{candidate.id}"] = candidate.against

    def build_command(typed: dict[str, Any]) -> RecordRound:
        return RecordRound(
            round_id=fact.id,
            ballot_count=typed["ballot_count"] or 0,
            blank_count=typed["blank_count"] or 0,
            null_count=typed["null_count"] or 0,
            votes={candidate.id: typed[f"yes_{candidate.id}"] or 0 for candidate in fact.candidates},
            against={candidate.id: no for candidate in fact.candidates if (no := typed.get(f"no_{candidate.id}"))},
        )

    call = location.context.opened.minutes.correct_round
    return dialog.open_with(location.build_draft_name("round", fact.id), values, build_command, call, "ballot_count")


def open_proposal_counts_dialog(location: MinutesLocation, fact: ResolutionFact, number: int) -> FactDialog:
    """Open a dialog to correct the votes for each version or grade in round ``number`` of a resolution.

    For the last round, only the votes cast in the room are edited.
    """
    (stage, figures), writing = fact.rounds[number - 1], location.context.opened.minutes
    is_last, subtitle = number == fact.stage.number, format_resolution_label(fact)
    tallies = {result.college: result.tally for result in figures.by_college} or {"": figures.tally}
    if is_last and fact.advance_count:
        subtitle = _("{resolution} · without the votes cast in advance, which stay", resolution=subtitle)
        tallies = dict.fromkeys(tallies, VoteTally()) if figures.by_college else {"": fact.in_room or VoteTally()}
    rows = len(tallies) * (
        2 * len(stage.letters) + 1 if stage.voting_method is VotingMethod.MENTIONS else len(stage.letters) // 3 + 2
    )
    dialog = location.build_dialog(_("Count of the vote"), subtitle, min(200 + 70 * rows, _MAX_HEIGHT))
    boxes, values = tuple(_iter_count_fields(stage)), {}
    for rank, (college, tally) in enumerate(tallies.items()):
        if college:
            dialog.form.add_section(college, rule=False)
        for index, (box, name, span) in enumerate(boxes):
            dialog.form.add(f"box_{rank}_{index}", name, _build_count_field(), span)
            values[f"box_{rank}_{index}"] = tally.get_votes(box)

    def build_command(typed: dict[str, Any]) -> CorrectVote | CorrectEarlierRound:
        def tally(rank: int) -> VoteTally:
            box_tallies = (
                VoteTally().with_added_votes(box_spec[0], typed[f"box_{rank}_{index}"] or 0)
                for index, box_spec in enumerate(boxes)
            )
            return sum(box_tallies, VoteTally())

        counts = tuple(GroupTally(college=college, tally=tally(rank)) for rank, college in enumerate(tallies))
        if is_last:
            return CorrectVote(meeting_id=location.meeting_id, resolution_id=fact.id, at=figures.at, counts=counts)
        return CorrectEarlierRound(resolution_id=fact.id, number=number, counts=counts)

    call: Callable[[Any], object] = writing.correct_vote if is_last else writing.correct_earlier_round
    return dialog.open_with(
        location.build_draft_name(f"proposals{number}", fact.id), values, build_command, call, "box_0_0"
    )


def _iter_count_fields(stage: VoteStage) -> Iterator[tuple[BallotChoice | str, str, int]]:
    """Yield ``(box, label, span)`` for each count field, on a 12-column grid.

    The five grades of a proposal fill two rows.
    """
    for letter in stage.letters:
        if stage.voting_method is VotingMethod.MENTIONS:
            for rank, grade in enumerate(stage.question.mentions):
                yield build_grade_key(letter, rank), f"{letter} · {grade}", 4 if rank < 3 else 6
        else:
            yield letter, format_proposal_name(stage.voting_method, letter), 6 if len(stage.letters) in (2, 4) else 4
    yield from ((choice, capitalise_first(_(choice.label)), 4) for choice in _NEUTRAL_CHOICES)


def open_roll_call_dialog(location: MinutesLocation, fact: ResolutionFact) -> FactDialog:
    """Open a dialog to correct one voter's answer in a roll-call vote."""
    dialog = location.build_dialog(_("Answer to the roll call"), format_resolution_label(fact), 280)
    answers = {party_id: choice.value for party_id, _who, choice in fact.roll_call}
    who = ComboField([(party_id, f"{who.text} · {_(choice.label)}") for party_id, who, choice in fact.roll_call])
    answer = ComboField([(choice.value, capitalise_first(_(choice.label))) for choice in tuple(BallotChoice)[:3]])
    dialog.form.add("party_id", _("Who"), who, 8)
    dialog.form.add("choice", _("Answered"), answer, 4)
    who.activated.connect(lambda _index: answer.set_value(answers[who.value()]))

    def build_command(typed: dict[str, Any]) -> CorrectRollCall:
        return CorrectRollCall(resolution_id=fact.id, party_id=typed["party_id"], choice=BallotChoice(typed["choice"]))

    first = fact.roll_call[0][0]
    values, call = {"party_id": first, "choice": answers[first]}, location.context.opened.minutes.correct_roll_call
    return dialog.open_with(location.build_draft_name("call", fact.id), values, build_command, call, "party_id")
