"""Provide the dialogs that add a vote to the minutes or correct its counts."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from functools import partial
from itertools import pairwise
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QSizePolicy

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.commands import CorrectRollCall, CorrectVote, WriteResolution
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules.completeness_checks import is_for_or_against
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AwaitedFact,
    ElectionFact,
    ResolutionFact,
    RoundFact,
)
from secretariat.features.meetings.rows import AgendaRow
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.ui import election_dialog
from secretariat.features.meetings.ui.agenda_item_fields import format_majority_hint
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.features.meetings.ui.resolution_editor import AS_STATUTES, list_majority_options, parse_majority_key
from secretariat.features.meetings.ui.shared.vote_text import BLANK_AND_NULL, MAIN_CHOICES
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule, Verdict, VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button, label, row, wrap_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit

Correction = tuple[str, Callable[[MinutesLocation], object]]
"""The label of a correction and the function that opens its dialog."""

_OUTCOMES = (ResolutionState.ADOPTED, ResolutionState.REJECTED, ResolutionState.WITHDRAWN, ResolutionState.NOT_PUT)
_CASTING_BY_VERDICT = {Verdict.CASTING_FOR: BallotChoice.FOR.value, Verdict.CASTING_AGAINST: BallotChoice.AGAINST.value}
_CASTING_CHOICES = (BallotChoice.FOR, BallotChoice.AGAINST)
_MAX_HEIGHT = 620


def _name_count_field(choice: BallotChoice, college_rank: int) -> str:
    return f"{choice.value}_{college_rank}"


def format_resolution_label(fact: ResolutionFact) -> str:
    """Format the number and title of a resolution, e.g. « Résolution 5 · Budget 2027 »."""
    return join_details(_("Resolution {number}", number=fact.number), fact.title)


def _read_result(resolution_id: int, page: MinutesEditorData) -> object:
    """Pick from the page all that a correction of a resolution's vote overwrites."""
    results = []
    for item in page.facts.all_items:
        for fact in item.resolutions:
            if fact.id == resolution_id:
                instant = fact.instant if fact.tally else None
                results.append((fact.state, fact.tally, fact.roll_call, fact.colleges, instant))
    return results


def _read_election(election_id: int, page: MinutesEditorData) -> object:
    """Pick from the page the counts of an election and the end of its mandates."""
    results = []
    for item in page.facts.all_items:
        slates = [resolution.election for resolution in item.resolutions if resolution.election is not None]
        for fact in (*item.elections, *slates):
            if fact.id == election_id:
                results.append((fact.mandate_ends_on, [replace(round_, movements=()) for round_ in fact.rounds]))
    return results


def open_resolution_text_dialog(
    location: MinutesLocation, fact: ResolutionFact, *, is_changed: bool = False
) -> FactDialog:
    """Open a dialog to edit the voted text of a resolution.

    If ``is_changed`` or already amended, also ask for the text first presented and the amendment's author.
    """
    has_both = is_changed or bool(fact.presented_text)
    title = _("Text changed in the meeting") if has_both else _("Text of the resolution")
    dialog = location.build_dialog(title, format_resolution_label(fact), 530 if has_both else 330)
    if has_both:
        dialog.form.add_paragraphs("presented_text", _("Text presented"))
    dialog.form.add_paragraphs("text", _("Text voted"), required=True)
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


def add_procedure_field(dialog: FactDialog, span: int) -> None:
    """Add the optional way of voting to a dialog, under the key ``method``."""
    options = [(None, _("Not specified")), *((method.value, _(method.label)) for method in VoteProcedure)]
    dialog.form.add("method", _("Voting method"), ComboField(options), span)


def read_stated_result(typed: Mapping[str, Any], empty_boxes: Sequence[BallotChoice] = ()) -> StatedResult:
    """Build the statement of a result from the values of its dialog."""
    return StatedResult(
        is_unanimous=bool(typed.get("is_unanimous")),
        method=VoteProcedure(typed["method"]) if typed["method"] else None,
        at=typed.get("at"),
        empty_boxes=tuple(empty_boxes),
    )


def open_result_dialog(location: MinutesLocation, fact: AwaitedFact | ResolutionFact | ElectionFact) -> None:
    """Open the boxes of a vote or an election that has no result yet."""
    if isinstance(fact, AwaitedFact) and fact.is_election:
        open_minutes_election_dialog(location)
    elif isinstance(fact, AwaitedFact):
        open_vote_count_dialog(location)
    elif isinstance(fact, ElectionFact):
        open_minutes_election_dialog(location, fact.id)
    elif fact.election is not None:
        open_minutes_election_dialog(location, fact.election.id)
    else:
        open_vote_count_dialog(location, fact)


def open_minutes_election_dialog(location: MinutesLocation, election_id: int | None = None) -> None:
    """Open the dialog of a new election at the cursor, or of ``election_id``."""
    is_awaited = any(item.awaited for item in location.page.facts.items if item.id == location.item_id)

    def add_actions(dialog: FactDialog) -> None:
        add_removal_actions(dialog, location, election_id=election_id)
        _offer_next_vote(dialog, location, election_id=election_id)

    election_dialog.open_election_dialog(
        location.parent,
        location.meeting_id,
        location.item_id,
        election_id,
        spot=location.spot,
        add_actions=add_actions if election_id or is_awaited else None,
    )


def open_vote_count_dialog(location: MinutesLocation, fact: ResolutionFact | None = None) -> FactDialog:
    """Open a dialog to enter the result of a vote; without ``fact``, of one that has no record yet.

    Everything is optional, except when correcting the counts of a vote that was recorded live.
    """
    minutes = location.context.opened.minutes
    meeting = location.page.live_meeting
    is_live = fact is not None and fact.tally is not None and not fact.is_typed_up
    item = _find_unvoted_item(location) if fact is None else None
    tallies = _get_tallies_by_college(location, fact)
    dialog = _create_vote_dialog(location, fact, item, len(tallies), is_live=is_live)
    form = dialog.form

    values: dict[str, Any] = {}
    if item is not None:
        values["text"] = item.details or get_standard_resolution_text(item.subject, meeting.meeting.kind, item.title)
    near = location.at
    if fact is not None:
        location.watch(dialog, partial(_read_result, fact.id))
        values = _get_stated_values(fact)
        if fact.is_missing and not fact.text:
            values["text"] = location.page.check_context.usual_texts.get(fact.id, "")
        if fact.instant and fact.tally:
            near = fact.instant
            values["at"] = location.to_local_time(near)

    if not is_live:
        # An item's own vote is renamed with the item, where its type is checked.
        asks_title = item is None and all(row.title != values.get("title") for row in meeting.meeting.agenda)
        _add_statement_fields(form, asks_title=asks_title)
    values |= _add_count_fields(dialog, tallies, fact)
    _add_majority_hint(dialog, location, fact)
    if not is_live:
        majorities = [(key, text) for key, text in list_majority_options() if key != AS_STATUTES]
        form.add("majority", _("Majority"), ComboField([(None, _("Keep the majority applied")), *majorities]))
        add_procedure_field(dialog, 8)
    form.add_time("at", _("Time"), span=4, required=is_live)
    if meeting.statutes.casting_vote:
        options = [(None, "—"), *((choice.value, _(choice.label).capitalize()) for choice in _CASTING_CHOICES)]
        form.add("casting", _("Chair’s vote in a tie"), ComboField(options), 8)
        values["casting"] = _CASTING_BY_VERDICT.get(fact.verdict) if fact is not None and fact.verdict else None

    if not is_live and (fact or item):
        add_removal_actions(dialog, location, resolution_id=fact.id if fact else None)
        _offer_next_vote(dialog, location, resolution_id=fact.id if fact else None)
        dialog.widen()  # even for the last vote, so that the buttons stay in place
    _hide_rare_fields(dialog, tallies)

    build_command = partial(_build_vote_correction, location, fact, list(tallies), near, is_live=is_live)
    if fact is not None:
        draft_name = location.build_draft_name("vote", fact.id)
    else:
        draft_name = location.build_draft_name("new", location.item_id)
    focus_key = _name_count_field(BallotChoice.FOR, 0) if fact or item else "title"
    return dialog.open_with(draft_name, values, build_command, minutes.correct_vote, focus_key)


def _add_statement_fields(form: FormWidget, *, asks_title: bool) -> None:
    """Add the fields of a vote that is typed up afterwards: its text, and its result if no figures were kept."""
    if asks_title:
        form.add_text("title", _("Title"), required=True)
    form.add_paragraphs("text", _("Text voted"))

    form.add_checkbox("is_unanimous", _("Without figures"), text=_("Unanimously"), span=4)
    # Qt ignores clicks beyond the text of a check box, so the box must not stretch further.
    form.fields["is_unanimous"].control.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)
    outcomes = [(state.value, capitalise_first(_(state.label))) for state in _OUTCOMES]
    form.add("outcome", _("Result"), ComboField([(None, _("Calculated from the votes")), *outcomes]), 8)


def _build_vote_correction(
    location: MinutesLocation,
    fact: ResolutionFact | None,
    colleges: list[str],
    near: datetime,
    typed: dict[str, Any],
    *,
    is_live: bool,
) -> CorrectVote:
    def tally(rank: int) -> VoteTally:
        return VoteTally(
            for_count=typed[_name_count_field(BallotChoice.FOR, rank)] or 0,
            against_count=typed[_name_count_field(BallotChoice.AGAINST, rank)] or 0,
            abstention_count=typed[_name_count_field(BallotChoice.ABSTENTION, rank)] or 0,
            blank_count=typed[_name_count_field(BallotChoice.BLANK, rank)] or 0,
            null_count=typed[_name_count_field(BallotChoice.NULL, rank)] or 0,
        )

    ranks = range(len(colleges))
    empty = [choice for choice in BallotChoice if any(typed[_name_count_field(choice, rank)] is None for rank in ranks)]
    return CorrectVote(
        meeting_id=location.meeting_id,
        resolution_id=fact.id if fact else None,
        agenda_item_id=location.item_id,
        title=typed.get("title", ""),
        text=typed.get("text"),
        at=_resolve_time(location, typed, near),
        counts=tuple(GroupTally(college=college, tally=tally(rank)) for rank, college in enumerate(colleges)),
        casting=BallotChoice(typed["casting"]) if typed.get("casting") else None,
        stated=None if is_live else read_stated_result(typed, empty),
        outcome=ResolutionState(typed["outcome"]) if typed.get("outcome") else None,
        majority=parse_majority_key(typed["majority"]) if typed.get("majority") else None,
        spot=None if fact else location.spot,
    )


def _resolve_time(location: MinutesLocation, typed: Mapping[str, Any], near: datetime) -> datetime:
    """Return the instant of a vote. Without a typed hour, it only orders the vote and is never printed."""
    if typed.get("at") is None:
        return near
    if location.page.live_meeting.opened_at is not None:
        return location.to_instant(typed["at"], near)
    facts = location.page.facts
    return datetime.combine(facts.held_on, typed["at"], ZoneInfo(facts.time_zone))


def _get_stated_values(fact: ResolutionFact) -> dict[str, Any]:
    has_outcome = fact.state in _OUTCOMES and (fact.tally is None or fact.is_partial or fact.is_unanimous)
    return {
        "title": fact.title,
        "text": fact.text,
        "is_unanimous": fact.is_unanimous,
        "outcome": fact.state.value if has_outcome and fact.is_typed_up else None,
        "method": fact.method.value if fact.method and fact.is_typed_up else None,
    }


def _hide_rare_fields(dialog: FactDialog, tallies: Mapping[str, VoteTally]) -> None:
    """Put the majority and the blank and null votes behind a link, unless they are filled or the ballot is written."""
    form = dialog.form
    keys = [_name_count_field(choice, rank) for choice in BLANK_AND_NULL for rank in range(len(tallies))]
    link_text = _("More options")
    if "majority" in form.fields:
        keys.insert(0, "majority")
        link_text = _("Another majority, blank and null votes")

    def set_shown(is_shown: bool) -> None:
        for key in keys:
            form.fields[key].setVisible(is_shown)
        link_row.setVisible(not is_shown)

    def expand() -> None:
        set_shown(True)
        form.focus(keys[0])

    def update(_key: str = "") -> None:
        method = form.value("method") if "method" in form.fields else None
        if method in (VoteProcedure.SECRET, VoteProcedure.PAPER) or any(form.value(key) for key in keys):
            set_shown(True)

    link_row = wrap_layout(row(button(link_text, "link", compact=True, on=expand), None))
    form.add_widget(link_row)
    set_shown(False)
    form.changed.connect(update)
    QTimer.singleShot(0, form, update)  # once the values and any draft are in the form


def add_removal_actions(
    dialog: FactDialog, location: MinutesLocation, *, resolution_id: int | None = None, election_id: int | None = None
) -> None:
    """Add the buttons that say that no vote took place, or that the whole agenda item should go."""
    minutes = location.context.opened.minutes
    item_id = location.item_id
    if item_id is not None:
        dialog.add_secondary_action(_("Delete the item"), partial(minutes.remove_topic, item_id))
    drop = partial(
        minutes.drop_result, location.meeting_id, item_id, resolution_id=resolution_id, election_id=election_id
    )
    dialog.add_secondary_action(_("No vote"), drop, "minus")


def _get_tallies_by_college(location: MinutesLocation, fact: ResolutionFact | None) -> dict[str, VoteTally]:
    """Return the recorded votes of the room by college, sorted by name; without colleges the only key is empty."""
    meeting = location.page.live_meeting
    colleges = [""]
    if meeting.statutes.votes_by_college:
        colleges = sorted({elector.college for elector in meeting.electors if elector.may_vote}) or colleges
    recorded = {"": fact.in_room} if fact is not None else {}
    if fact is not None and not fact.advance_count:  # the figures of a college do not tell its votes in advance apart
        recorded |= {result.college: result.tally for result in fact.colleges}
    return {college: recorded.get(college) or VoteTally() for college in colleges}


def _create_vote_dialog(
    location: MinutesLocation, fact: ResolutionFact | None, item: AgendaRow | None, college_count: int, *, is_live: bool
) -> FactDialog:
    subtitle = item.title if item else ""
    if fact is not None:
        subtitle = format_resolution_label(fact)
    if fact is not None and fact.advance_count:
        subtitle = _("{resolution} · excluding votes cast in advance, which are kept", resolution=subtitle)
    height = min((360 if is_live else 550) + 70 * college_count, _MAX_HEIGHT)
    return location.build_dialog(_("Vote count") if is_live else _("Vote"), subtitle, height)


def _find_item(location: MinutesLocation) -> AgendaRow | None:
    return next((item for item in location.page.live_meeting.meeting.agenda if item.id == location.item_id), None)


def _find_unvoted_item(location: MinutesLocation) -> AgendaRow | None:
    """Return the agenda item under the cursor, unless it has a resolution already."""
    if any(item.resolutions for item in location.page.facts.items if item.id == location.item_id):
        return None
    return _find_item(location)


def _add_majority_hint(dialog: FactDialog, location: MinutesLocation, fact: ResolutionFact | None) -> None:
    hint = label("", "small", wrap=True)
    dialog.form.add_widget(hint)

    def hide_if_replaced(key: str) -> None:
        if key == "majority":
            hint.setVisible(not dialog.form.value(key))

    dialog.form.changed.connect(hide_if_replaced)

    if fact is not None:
        rule = MajorityRule(fraction=fact.fraction, base=fact.base, is_strict=fact.is_strict, article=fact.article)
        hint.setText(format_majority_hint(rule))
    elif (item := _find_item(location)) is not None:
        voting = location.context.opened.voting
        item_id = item.id if item.subject in SPECIAL_RULE_SUBJECTS else None  # Amendments share their majority.
        act(
            location.context,
            lambda _progress: voting.load_item_majorities(location.meeting_id, item.part, item_id),
            on_done=lambda rules: hint.setText(format_majority_hint(rules[item.subject])),
            owner=hint,
        )


def _iter_missing_votes(
    page: MinutesEditorData,
) -> Iterator[tuple[int | None, AwaitedFact | ResolutionFact | ElectionFact]]:
    """Yield each vote or election that has no result, after the id of its agenda item."""
    for item in page.facts.items:
        if item.awaited is not None:
            yield item.id, item.awaited
        yield from ((item.id, fact.election or fact) for fact in item.resolutions if fact.is_missing)
        yield from ((item.id, election) for election in item.elections if election.is_missing)


def _offer_next_vote(
    dialog: FactDialog, location: MinutesLocation, *, resolution_id: int | None = None, election_id: int | None = None
) -> None:
    """Add a button that saves the vote or election and opens the next one that has no result."""
    for (item_id, fact), (next_item_id, following) in pairwise(_iter_missing_votes(location.page)):
        if isinstance(fact, ResolutionFact):
            is_current = fact.id == resolution_id
        elif isinstance(fact, ElectionFact):
            is_current = fact.id == election_id
        else:
            is_current = item_id == location.item_id and resolution_id is None and election_id is None
        if is_current:
            next_location = replace(location, item_id=next_item_id, spot=None)
            dialog.add_follow_up(
                _("Save and go to the next vote"), partial(open_result_dialog, next_location, following)
            )


def _add_count_fields(
    dialog: FactDialog, tallies: Mapping[str, VoteTally], fact: ResolutionFact | None
) -> dict[str, int | None]:
    """Add one field per college and choice to the dialog, and return their initial values by field name."""
    values: dict[str, int | None] = {}
    for rank, (college, tally) in enumerate(tallies.items()):
        if college:
            dialog.form.add_section(college, rule=False)
        for choice in BallotChoice:
            field_name = _name_count_field(choice, rank)
            span = 6 if choice in BLANK_AND_NULL else 4
            dialog.form.add(field_name, _(choice.label).capitalize(), _build_count_field(), span)
            is_known = tally.total and fact is not None and choice not in fact.empty_boxes
            values[field_name] = tally.get_votes(choice) if is_known else None
    return values


def open_mandate_end_dialog(location: MinutesLocation, election_id: int, ends_on: date | None) -> FactDialog:
    """Open a dialog to set the end date of the mandates given by an election."""
    dialog = location.build_dialog(_("End of the mandates"), height=260)
    dialog.form.add(
        "ends_on", _("The mandates end on"), DateEdit(DateTense.COMING, today=location.context.today), 6, required=True
    )
    location.watch(dialog, partial(_read_election, election_id))
    end = partial(location.context.opened.minutes.set_mandate_end, election_id)
    return dialog.open_with(
        location.build_draft_name("mandates", election_id), {"ends_on": ends_on}, lambda values: values["ends_on"], end
    )


def iter_resolution_corrections(fact: ResolutionFact) -> Iterator[Correction]:
    """Yield the available corrections of a resolution's vote counts.

    Yield nothing for counts imported from a file after the meeting.
    """
    if fact.tally is not None and fact.instant is None and not fact.is_typed_up:
        return
    if fact.roll_call:
        yield _("Answer to the roll call"), partial(open_roll_call_dialog, fact=fact)
    elif fact.tally is not None or is_for_or_against(fact):
        yield _("Vote count"), partial(open_vote_count_dialog, fact=fact)
    if fact.election is not None:
        yield from iter_election_corrections(fact.election)


def iter_election_corrections(fact: ElectionFact) -> Iterator[Correction]:
    """Yield the available corrections of an election's rounds and of the end date of its mandates."""
    for round_fact in fact.rounds:
        title = _("Count of round {number}", number=round_fact.number) if len(fact.rounds) > 1 else _("Vote count")
        yield title, partial(open_round_dialog, election=fact, fact=round_fact)
    if fact.elected:
        yield (
            _("End of the mandates"),
            partial(open_mandate_end_dialog, election_id=fact.id, ends_on=fact.mandate_ends_on),
        )
    if fact.elected and fact.is_ended:
        yield (
            _("People elected, offices and departures"),
            lambda location: election_dialog.open_election_dialog(
                location.parent, location.meeting_id, election_id=fact.id
            ),
        )


def _build_count_field() -> CountEdit:
    return CountEdit(minimum=0, max_digits=6)


def open_round_dialog(location: MinutesLocation, election: ElectionFact, fact: RoundFact) -> FactDialog:
    """Open a dialog to correct the ballots and candidates' votes of a closed round, advance votes included."""
    height = min(290 + (70 if fact.is_approved else 35) * len(fact.candidates), _MAX_HEIGHT)
    dialog = location.build_dialog(_("Count of round {number}", number=fact.number), election.title, height)
    location.watch(dialog, partial(_read_election, election.id))
    form = dialog.form

    ballot_labels = {"ballot_count": _("Ballots in the box"), "blank_count": _("Blank"), "null_count": _("Null")}
    values = {key: getattr(fact, key) for key in ballot_labels}
    for key, name in ballot_labels.items():
        form.add(key, name, _build_count_field(), 4)

    for candidate in sorted(fact.candidates, key=lambda candidate: -candidate.votes):
        name = candidate.person if fact.is_approved else candidate.who.text
        form.add(
            f"yes_{candidate.id}", _("Yes for {name}", name=name) if fact.is_approved else name, _build_count_field(), 6
        )
        values[f"yes_{candidate.id}"] = candidate.votes
        if fact.is_approved:
            form.add(f"no_{candidate.id}", _("No for {name}", name=name), _build_count_field(), 6)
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


def open_roll_call_dialog(location: MinutesLocation, fact: ResolutionFact) -> FactDialog:
    """Open a dialog to correct one voter's answer in a roll-call vote."""
    dialog = location.build_dialog(_("Answer to the roll call"), format_resolution_label(fact), 280)
    location.watch(dialog, partial(_read_result, fact.id))

    answers = {party_id: choice.value for party_id, _who, choice in fact.roll_call}
    who = ComboField([(party_id, f"{name.text} · {_(choice.label)}") for party_id, name, choice in fact.roll_call])
    answer = ComboField([(choice.value, capitalise_first(_(choice.label))) for choice in MAIN_CHOICES])
    dialog.form.add("party_id", _("Who"), who, 8)
    dialog.form.add("choice", _("Answered"), answer, 4)
    who.activated.connect(lambda _index: answer.set_value(answers[who.value()]))

    def build_command(typed: dict[str, Any]) -> CorrectRollCall:
        return CorrectRollCall(resolution_id=fact.id, party_id=typed["party_id"], choice=BallotChoice(typed["choice"]))

    first_id, _name, _choice = fact.roll_call[0]
    values = {"party_id": first_id, "choice": answers[first_id]}
    call = location.context.opened.minutes.correct_roll_call
    return dialog.open_with(location.build_draft_name("call", fact.id), values, build_command, call, "party_id")
