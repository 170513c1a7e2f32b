"""Provide the dialogs that add a vote to the minutes or correct its counts."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.commands import (
    CorrectEarlierRound,
    CorrectRollCall,
    CorrectVote,
    WriteResolution,
)
from secretariat.features.meetings.minutes.rules.completeness_checks import is_for_or_against
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, ResolutionFact, RoundFact
from secretariat.features.meetings.minutes.rules.vote_text import format_stage_title
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.ui.minutes.fact_dialogs import MinutesLocation
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.rules.enums import BallotChoice, ResolutionState, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage, build_grade_key
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.text import format_proposal_name
from secretariat.ui.widgets.count_and_money_fields import CountEdit
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField


def format_resolution_label(fact: ResolutionFact) -> str:
    """Format the number and title of a resolution, e.g. « Résolution 5 · Budget 2027 »."""
    return " · ".join(filter(None, (_("Resolution {number}", number=fact.number), fact.title)))


def open_resolution_text_dialog(
    location: MinutesLocation, fact: ResolutionFact, *, is_changed: bool = False
) -> FactDialog:
    """Open a dialog to edit the voted text of a resolution.

    If ``is_changed`` or already amended, also ask for the text first presented and the amendment's author.
    """
    has_both = is_changed or bool(fact.presented_text)
    title = _("Text changed in the sitting") if has_both else _("Text of the resolution")
    dialog = location.build_dialog(title, format_resolution_label(fact), 530 if has_both else 330)
    if has_both:
        dialog.form.add("presented_text", _("Text presented"), QPlainTextEdit())
    dialog.form.add("text", _("Text voted"), QPlainTextEdit(), required=True)
    if has_both:
        dialog.form.add("amended_by", _("Proposed by"), location.build_person_field())

    def build_command(values: dict[str, Any]) -> WriteResolution:
        name = location.resolve_full_name("amended_by", values.pop("amended_by", ""))
        formal_name = next((speaker.short_name for speaker in location.page.speakers.all if speaker.name == name), name)
        return WriteResolution(
            resolution_id=fact.id,
            amended_by=formal_name,
            **values,
            over=(fact.text, fact.presented_text, fact.amended_by),
        )

    values = {"presented_text": fact.presented_text or fact.text, "text": fact.text, "amended_by": fact.amended_by}
    name = location.build_draft_name("amendment" if has_both else "text", fact.id)
    return dialog.open_with(name, values, build_command, location.context.opened.minutes.write_resolution, "text")


def open_vote_count_dialog(location: MinutesLocation, fact: ResolutionFact | None = None) -> FactDialog:
    """Open a dialog to enter the counts and time of the vote on a resolution.

    Without ``fact``, add a vote that was not recorded at all during the meeting.
    """
    writing = location.context.opened.minutes
    is_voted = fact is not None and fact.tally is not None
    tallies = _get_tallies_by_college(location, fact)
    choices = [BallotChoice.FOR, BallotChoice.AGAINST, BallotChoice.ABSTENTION]
    if any(tally.blank_count or tally.null_count for tally in tallies.values()):
        choices += [BallotChoice.BLANK, BallotChoice.NULL]
    dialog = _create_vote_dialog(location, fact, len(tallies), is_voted=is_voted)
    near = fact.instant if fact is not None and is_voted else location.at
    values: dict[str, Any] = {"at": location.to_local_time(near)}
    if fact is None:
        values |= _suggest_resolution(location)
    values |= _add_count_fields(dialog, tallies, choices)
    dialog.form.add("at", _("Hour"), TimeEdit(), 4, required=True)
    if location.page.live_meeting.statutes.casting_vote:
        options = [(None, "—"), *((choice.value, _(choice.label).capitalize()) for choice in choices[:2])]
        dialog.form.add("casting", _("In a tie, the chair voted"), ComboField(options), 8)
    if fact is not None and fact.state is ResolutionState.PENDING:
        dialog.add_secondary_action(_("It was not put to the vote"), partial(writing.confirm_not_put, fact.id), "minus")

    def build_command(typed: dict[str, Any]) -> CorrectVote:
        def tally(rank: int) -> VoteTally:
            return sum(
                (VoteTally().with_added_votes(option, typed[f"{option.value}_{rank}"] or 0) for option in choices),
                VoteTally(),
            )

        counts = tuple(GroupTally(college=college, tally=tally(rank)) for rank, college in enumerate(tallies))
        return CorrectVote(
            meeting_id=location.meeting_id,
            resolution_id=fact.id if fact else None,
            agenda_item_id=location.item_id,
            title=typed.get("title", ""),
            text=typed.get("text", ""),
            at=location.to_instant(typed["at"], near),
            counts=counts,
            casting=BallotChoice(typed["casting"]) if typed.get("casting") else None,
            spot=None if fact else location.spot,
        )

    first = "for_0" if is_voted else ""
    return dialog.open_with(
        location.build_draft_name("vote", fact.id if fact else None), values, build_command, writing.correct_vote, first
    )


def _get_tallies_by_college(location: MinutesLocation, fact: ResolutionFact | None) -> dict[str, VoteTally]:
    """Return the recorded votes of the room by college, sorted by name; without colleges the only key is empty."""
    meeting = location.page.live_meeting
    colleges = [""]
    if meeting.statutes.votes_by_college:
        colleges = sorted({elector.college for elector in meeting.electors if elector.may_vote})
    recorded = {"": fact.in_room} if fact is not None else {}
    if fact is not None and not fact.advance_count:  # the figures of a college do not tell its votes in advance apart
        recorded |= {result.college: result.tally for result in fact.colleges}
    return {college: recorded.get(college) or VoteTally() for college in colleges}


def _create_vote_dialog(
    location: MinutesLocation, fact: ResolutionFact | None, college_count: int, *, is_voted: bool
) -> FactDialog:
    """Create the dialog of a vote, with fields for the title and the text where the resolution lacks them."""
    subtitle = format_resolution_label(fact) if fact is not None else ""
    if fact is not None and fact.advance_count:
        subtitle = _("{resolution} · without the votes cast in advance, which stay", resolution=subtitle)
    needs_text = fact is None or (not fact.text and not fact.rounds)
    height = 290 + 70 * (college_count + (fact is None)) + 130 * needs_text
    dialog = location.build_dialog(
        _("Count of the vote") if is_voted else _("Forgotten vote"), subtitle, min(height, 620)
    )
    if fact is None:
        dialog.form.add("title", _("Title"), QLineEdit(), required=True)
    if needs_text:
        dialog.form.add("text", _("Text voted"), QPlainTextEdit())
    return dialog


def _suggest_resolution(location: MinutesLocation) -> dict[str, str]:
    """Return a default title and text from the current agenda item, unless that item has a resolution already."""
    meeting = location.page.live_meeting.meeting
    agenda_item = next((item for item in meeting.agenda if item.id == location.item_id), None)
    if agenda_item is None or any(item.resolutions for item in location.page.facts.items if item.id == agenda_item.id):
        return {}
    return {"title": agenda_item.title, "text": get_standard_resolution_text(agenda_item.subject, meeting.kind)}


def _add_count_fields(
    dialog: FactDialog, tallies: Mapping[str, VoteTally], choices: Sequence[BallotChoice]
) -> dict[str, int | None]:
    """Add one field per college and choice to the dialog, and return their initial values by field name."""
    values: dict[str, int | None] = {}
    for rank, (college, tally) in enumerate(tallies.items()):
        if college:
            dialog.form.add_section(college, rule=False)
        for choice in choices:
            field_name = f"{choice.value}_{rank}"
            dialog.form.add(field_name, _(choice.label).capitalize(), CountEdit(minimum=0, max_digits=6), 4)
            values[field_name] = tally.get_votes(choice) if tally.total else None
    return values


def open_mandate_end_dialog(location: MinutesLocation, election_id: int, ends_on: date | None) -> FactDialog:
    """Open a dialog to set the end date of the mandates given by an election."""
    dialog = location.build_dialog(_("End of the mandates"), height=260)
    dialog.form.add(
        "ends_on", _("The mandates end on"), DateEdit(DateTense.COMING, today=location.context.today), 6, required=True
    )
    end = partial(location.context.opened.minutes.set_mandate_end, election_id)
    return dialog.open_with(
        location.build_draft_name("mandates", election_id), {"ends_on": ends_on}, lambda values: values["ends_on"], end
    )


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
