"""Provide what the dialogs of votes and elections in the minutes share."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    ResolutionFact,
)
from secretariat.ui.widgets.value_edits import CountEdit

MAX_DIALOG_HEIGHT = 620


def format_resolution_label(fact: ResolutionFact) -> str:
    """Format the number and title of a resolution, e.g. « Résolution 5 · Budget 2027 »."""
    return join_details(_("Resolution {number}", number=fact.number), fact.title)


def read_vote_result(resolution_id: int, page: MinutesEditorData) -> object:
    """Pick from the page all that a correction of a resolution's vote overwrites."""
    results = []
    for item in page.facts.all_items:
        for fact in item.resolutions:
            if fact.id == resolution_id:
                instant = fact.instant if fact.tally else None
                results.append((fact.state, fact.tally, fact.roll_call, fact.colleges, instant))
    return results


def read_election_result(election_id: int, page: MinutesEditorData) -> object:
    """Pick from the page the counts of an election and the end of its mandates."""
    results = []
    for item in page.facts.all_items:
        slates = [resolution.election for resolution in item.resolutions if resolution.election is not None]
        for fact in (*item.elections, *slates):
            if fact.id == election_id:
                results.append((fact.mandate_ends_on, [replace(round_, movements=()) for round_ in fact.rounds]))
    return results


def build_count_field() -> CountEdit:
    return CountEdit(minimum=0, max_digits=6)
