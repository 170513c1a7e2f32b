"""Carry a change of the statutes over to the meetings that still follow them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.electoral_roll import draw_up_roll
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_resolutions, load_roll_record
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.service.frozen_roll import offer_roll_update
from secretariat.features.meetings.statutes import queries
from secretariat.features.meetings.voting.queries.resolutions import build_majority_rule, get_resolution_rule
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.service.resolution_records import set_majority_rule


@contextmanager
def sync_resolution_rules(unit: WriteUnit, convened: Sequence[Meeting] = ()) -> Iterator[None]:
    """Apply the block's changes of the statutes to the majority rules of pending resolutions, and to typed-up rolls.

    Convened meetings, except those given, and resolutions with a custom rule are left alone.
    """

    def load_default_rules() -> dict[Resolution, MajorityRule]:
        session = unit.session
        rules = {}
        for meeting in (*queries.load_unfrozen_meetings(session), *convened):
            for resolution in load_resolutions(session, meeting.id):
                if resolution.state is ResolutionState.PENDING:
                    statutes = load_statutes_for_subject(session, meeting, resolution.part, resolution.subject)
                    rules[resolution] = build_majority_rule(statutes)
        return rules

    today = load_today(unit)
    past_statutes = {
        meeting: load_meeting_statutes(unit.session, meeting)
        for meeting in (*queries.load_unfrozen_meetings(unit.session), *convened)
        if meeting.held_on <= today and load_roll_record(unit.session, meeting.id) is not None
    }
    before = load_default_rules()
    yield

    unit.session.flush()
    for resolution, rule in load_default_rules().items():
        has_default_rule = get_resolution_rule(resolution) == before[resolution]
        if has_default_rule and rule != before[resolution]:
            set_majority_rule(resolution, rule)

    for meeting, former in past_statutes.items():
        updated = load_meeting_statutes(unit.session, meeting)
        if updated == former:
            continue
        if draw_up_roll(unit.session, meeting, updated, today) != draw_up_roll(unit.session, meeting, former, today):
            offer_roll_update(unit, meeting, today)
