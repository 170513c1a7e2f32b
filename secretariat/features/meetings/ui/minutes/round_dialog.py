"""Correct the counts of a round of an election from the minutes."""

from __future__ import annotations

from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    ElectionFact,
    RoundFact,
)
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.features.meetings.ui.minutes.vote_dialog_parts import (
    MAX_DIALOG_HEIGHT,
    build_count_field,
    read_election_result,
)
from secretariat.features.meetings.voting.commands import RecordRound


def open_round_dialog(location: MinutesLocation, election: ElectionFact, fact: RoundFact) -> FactDialog:
    """Open a dialog to correct the ballots and candidates' votes of a closed round, advance votes included."""
    height = min(290 + (70 if fact.is_approved else 35) * len(fact.candidates), MAX_DIALOG_HEIGHT)
    dialog = location.build_dialog(_("Count of round {number}", number=fact.number), election.title, height)
    location.watch(dialog, partial(read_election_result, election.id))
    form = dialog.form

    ballot_labels = {"ballot_count": _("Ballots in the box"), "blank_count": _("Blank"), "null_count": _("Null")}
    values = {key: getattr(fact, key) for key in ballot_labels}
    for key, name in ballot_labels.items():
        form.add(key, name, build_count_field(), 4)

    for candidate in sorted(fact.candidates, key=lambda candidate: -candidate.votes):
        name = candidate.person if fact.is_approved else candidate.who.text
        form.add(
            f"yes_{candidate.id}", _("Yes for {name}", name=name) if fact.is_approved else name, build_count_field(), 6
        )
        values[f"yes_{candidate.id}"] = candidate.votes
        if fact.is_approved:
            form.add(f"no_{candidate.id}", _("No for {name}", name=name), build_count_field(), 6)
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
