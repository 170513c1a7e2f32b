"""Open the dialogs that add or correct resolution texts, vote counts and mandate end dates in minutes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _
from secretariat.features.meetings.minutes.commands import CorrectVote, WriteResolution
from secretariat.features.meetings.minutes.rules.meeting_facts import ResolutionFact
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.ui.minutes.fact_dialogs import MinutesLocation
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.rules.enums import BallotChoice, ResolutionState
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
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
