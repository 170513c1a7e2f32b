"""Decide the votes of a meeting again after its attendance, its proxies, its online votes or their order changed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.meetings import load_elections, load_resolutions
from secretariat.features.meetings.queries.vote_order import load_decided_keys, load_vote_titles
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.voting.service.elections import decide_election_again
from secretariat.features.meetings.voting.service.resolution_records import renumber_resolutions
from secretariat.features.meetings.voting.service.resolution_results import decide_resolution_again


def decide_votes_again(unit: WriteUnit, meeting: Meeting) -> None:
    """Count each vote again, announce a result that changes, and number the resolutions in the order of the votes."""
    renumber_resolutions(unit.session, meeting.id)
    for resolution in load_resolutions(unit.session, meeting.id):
        unit.notices.extend(decide_resolution_again(unit, meeting, resolution))
    for election in load_elections(unit.session, meeting.id):
        unit.notices.extend(decide_election_again(unit, meeting, election))


@contextmanager
def reordering_votes(unit: WriteUnit, meeting: Meeting) -> Iterator[None]:
    """Allow a change of the order of the votes, then decide them again.

    Asks first if that changes who took part in a vote that has a result, and raises ``UserError`` if it is declined.
    """
    before = _load_voter_ids(unit.session, meeting)
    yield

    unit.session.flush()
    after = _load_voter_ids(unit.session, meeting)
    if changed := [key for key in before if before[key] != after[key]]:
        question = ActionQuestion(
            title=_("Change the order of the votes?"),
            text=_(
                "Some people arrived or left during the meeting. In this order, “{title}” no longer has the same "
                "voters, and its result may change.",
                title=load_vote_titles(unit.session, meeting.id)[changed[0]],
            ),
            proposed=_("Change the order"),
            alternative=_("Keep the order"),
            has_default=False,
            needs_consent=True,
        )
        if chooses_alternative(question):
            raise UserError(N_("The order of the votes is kept."))

    decide_votes_again(unit, meeting)


def _load_voter_ids(session: Session, meeting: Meeting) -> dict[str, set[int]]:
    """Load who was present or represented at each vote that has a result."""
    return {key: {*row.present, *row.represented} for key, row in load_vote_attendances(session, meeting).items()}


def load_vote_attendances(session: Session, meeting: Meeting) -> dict[str, PresenceSnapshot]:
    """Load the attendance at each vote that has a result, without the proxies that did not count in it."""
    keys = load_decided_keys(session, meeting.id)
    if not keys:
        return {}

    attendance = load_attendance_list(session, meeting, meeting.held_on)
    return {key: replace(attendance.at_vote(key), evaluated_proxies=()) for key in keys}
