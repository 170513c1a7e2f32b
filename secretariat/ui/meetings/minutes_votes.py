"""« Corriger dans la séance » and « Ajouter ici » for what was voted: texts, counts, the end of mandates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.base.dates import Tense
from secretariat.base.i18n import _
from secretariat.meetings.rules.subjects import standard_text
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import Choice, ResolutionState
from secretariat.meetings.writing.commands import CorrectVote, WriteResolution
from secretariat.meetings.writing.rules.facts import ResolutionFact
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.meetings.minutes_facts import Here
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.values import CountEdit


def called(fact: ResolutionFact) -> str:
    """« Résolution 5 · Budget 2027 »."""
    return " · ".join(filter(None, (_("Resolution {number}", number=fact.number), fact.title)))


def ask_text(here: Here, fact: ResolutionFact, *, is_changed: bool = False) -> FactDialog:
    """The text that was voted and, for one that ``is_changed`` or was, the one presented."""
    has_both = is_changed or bool(fact.presented_text)
    title = _("Text changed in the sitting") if has_both else _("Text of the resolution")
    dialog = here.dialog(title, called(fact), 530 if has_both else 330)
    if has_both:
        dialog.form.add("presented_text", _("Text presented"), QPlainTextEdit())
    dialog.form.add("text", _("Text voted"), QPlainTextEdit(), required=True)
    if has_both:
        dialog.form.add("amended_by", _("Proposed by"), here.person())

    def make(values: dict[str, Any]) -> WriteResolution:
        name = here.whole_name("amended_by", values.pop("amended_by", ""))
        calls = next((each.calls for each in here.page.speakers.all if each.name == name), name)
        return WriteResolution(
            resolution_id=fact.id, amended_by=calls, **values, over=(fact.text, fact.presented_text, fact.amended_by)
        )

    values = {"presented_text": fact.presented_text or fact.text, "text": fact.text, "amended_by": fact.amended_by}
    name = here.name("amendment" if has_both else "text", fact.id)
    return dialog.ask(name, values, make, here.context.opened.writing.write_resolution, "text")


def ask_vote(here: Here, fact: ResolutionFact | None = None) -> FactDialog:
    """The counts and the hour of a vote on a resolution, or on a text that the sitting did not record at all."""
    writing = here.context.opened.writing
    is_voted = fact is not None and fact.tally is not None
    tallies = _get_tallies_by_college(here, fact)
    choices = [Choice.FOR, Choice.AGAINST, Choice.ABSTENTION]
    if any(tally.blank_count or tally.null_count for tally in tallies.values()):
        choices += [Choice.BLANK, Choice.NULL]
    dialog = _create_vote_dialog(here, fact, len(tallies), is_voted=is_voted)
    near = fact.instant if fact is not None and is_voted else here.at
    values: dict[str, Any] = {"at": here.hour(near)}
    if fact is None:
        values |= _suggest_resolution(here)
    values |= _add_count_fields(dialog, tallies, choices)
    dialog.form.add("at", _("Hour"), TimeEdit(), 4, required=True)
    if here.page.sitting.statutes.casting_vote:
        options = [(None, "—"), *((choice.value, _(choice.label).capitalize()) for choice in choices[:2])]
        dialog.form.add("casting", _("In a tie, the chair voted"), ComboField(options), 8)
    if fact is not None and fact.state is ResolutionState.PENDING:
        dialog.offer(_("It was not put to the vote"), partial(writing.confirm_not_put, fact.id), "minus")

    def make(typed: dict[str, Any]) -> CorrectVote:
        def tally(rank: int) -> Tally:
            return sum((Tally().plus(each, typed[f"{each.value}_{rank}"] or 0) for each in choices), Tally())

        counts = tuple(Counted(college=college, tally=tally(rank)) for rank, college in enumerate(tallies))
        return CorrectVote(
            meeting_id=here.meeting_id,
            resolution_id=fact.id if fact else None,
            agenda_item_id=here.item_id,
            title=typed.get("title", ""),
            text=typed.get("text", ""),
            at=here.instant(typed["at"], near),
            counts=counts,
            casting=Choice(typed["casting"]) if typed.get("casting") else None,
            spot=None if fact else here.spot,
        )

    first = "for_0" if is_voted else ""
    return dialog.ask(here.name("vote", fact.id if fact else None), values, make, writing.correct_vote, first)


def _get_tallies_by_college(here: Here, fact: ResolutionFact | None) -> dict[str, Tally]:
    """Return the recorded votes of the room by college, sorted by name; without colleges the only key is empty."""
    meeting = here.page.sitting
    colleges = [""]
    if meeting.statutes.votes_by_college:
        colleges = sorted({elector.college for elector in meeting.electors if elector.may_vote})
    recorded = {"": fact.in_room} if fact is not None else {}
    if fact is not None and not fact.advance_count:  # the figures of a college do not tell its votes in advance apart
        recorded |= {result.college: result.tally for result in fact.colleges}
    return {college: recorded.get(college) or Tally() for college in colleges}


def _create_vote_dialog(here: Here, fact: ResolutionFact | None, college_count: int, *, is_voted: bool) -> FactDialog:
    """Create the dialog of a vote, with fields for the title and the text where the resolution lacks them."""
    subtitle = called(fact) if fact is not None else ""
    if fact is not None and fact.advance_count:
        subtitle = _("{resolution} · without the votes cast in advance, which stay", resolution=subtitle)
    needs_text = fact is None or (not fact.text and not fact.rounds)
    height = 290 + 70 * (college_count + (fact is None)) + 130 * needs_text
    dialog = here.dialog(_("Count of the vote") if is_voted else _("Forgotten vote"), subtitle, min(height, 620))
    if fact is None:
        dialog.form.add("title", _("Title"), QLineEdit(), required=True)
    if needs_text:
        dialog.form.add("text", _("Text voted"), QPlainTextEdit())
    return dialog


def _suggest_resolution(here: Here) -> dict[str, str]:
    """Return a default title and text from the current agenda item, unless that item has a resolution already."""
    meeting = here.page.sitting.meeting
    agenda_item = next((item for item in meeting.agenda if item.id == here.item_id), None)
    if agenda_item is None or any(item.resolutions for item in here.page.facts.items if item.id == agenda_item.id):
        return {}
    return {"title": agenda_item.title, "text": standard_text(agenda_item.subject, meeting.kind)}


def _add_count_fields(
    dialog: FactDialog, tallies: Mapping[str, Tally], choices: Sequence[Choice]
) -> dict[str, int | None]:
    """Add one field per college and choice to the dialog, and return their initial values by field name."""
    values: dict[str, int | None] = {}
    for rank, (college, tally) in enumerate(tallies.items()):
        if college:
            dialog.form.section(college, rule=False)
        for choice in choices:
            field_name = f"{choice.value}_{rank}"
            dialog.form.add(field_name, _(choice.label).capitalize(), CountEdit(least=0, figures=6), 4)
            values[field_name] = tally.of(choice) if tally.total else None
    return values


def ask_mandates(here: Here, election_id: int, ends_on: date | None) -> FactDialog:
    """Until when those elected sit."""
    dialog = here.dialog(_("End of the mandates"), height=260)
    dialog.form.add(
        "ends_on", _("The mandates end on"), DateEdit(Tense.COMING, today=here.context.today), 6, required=True
    )
    end = partial(here.context.opened.writing.end_mandates, election_id)
    return dialog.ask(here.name("mandates", election_id), {"ends_on": ends_on}, lambda values: values["ends_on"], end)
