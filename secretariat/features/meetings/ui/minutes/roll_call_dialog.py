"""Correct an answer to a roll call from the minutes."""

from __future__ import annotations

from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.commands import CorrectRollCall
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    ResolutionFact,
)
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.features.meetings.ui.minutes.vote_dialog_parts import (
    format_resolution_label,
    read_vote_result,
)
from secretariat.features.meetings.ui.shared.vote_text import MAIN_CHOICES
from secretariat.ui.widgets.combo_field import ComboField


def open_roll_call_dialog(location: MinutesLocation, fact: ResolutionFact) -> FactDialog:
    """Open a dialog to correct one voter's answer in a roll-call vote."""
    dialog = location.build_dialog(_("Answer to the roll call"), format_resolution_label(fact), 280)
    location.watch(dialog, partial(read_vote_result, fact.id))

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
