"""End an election and seat its winners."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.voting.mandate_sync import reapply_elections
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.seat_checks import check_seats_allowed
from secretariat.features.meetings.voting.unrenewed_terms import settle_unrenewed_terms


def end_started_elections(unit: WriteUnit, meeting: Meeting) -> None:
    """Close each election of a meeting that had a round, since no round follows the meeting's closing.

    Raises the errors of ``check_seats_allowed``.
    """
    running = select(Election).where(Election.meeting_id == meeting.id, Election.is_closed.is_(False))
    for election in unit.session.scalars(running.order_by(Election.id)).all():
        if election_queries.load_rounds(unit.session, election.id):
            end_election(unit, meeting, election)


def end_election(unit: WriteUnit, meeting: Meeting, election: Election) -> tuple[int, ...]:
    """Close an election, create the winners' mandates from the meeting's date and return their ids.

    Raises the errors of ``check_seats_allowed``.
    """
    with reapply_elections(unit, meeting.held_on):
        settle_unrenewed_terms(unit.session, meeting, election)
        check_seats_allowed(unit, meeting, election)
        election.is_closed = True
    return tuple(
        row.mandate_id for row in election_queries.load_candidates(unit.session, election.id) if row.mandate_id
    )
