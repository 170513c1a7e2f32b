"""Check that the winners of an election may take their seats."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.eligibility import (
    filter_disqualifying_warnings,
    find_conflicting_mandates,
    load_seated_organisation_ids,
)
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat


class IneligibleCandidateError(UserError):
    """Raised when the statutes reject a candidate that does not meet their conditions."""


class SeatNotAllowedError(UserError):
    """Raised when a winner already has a mandate, or the organisation has reached its seat limit."""


def check_no_conflicts(unit: WriteUnit, meeting: Meeting, election: Election) -> None:
    """Raise ``SeatNotAllowedError`` if a new winner has a mandate in the way. Call it before seating the winners."""
    committee = unit.get(Committee, election.committee_id)
    if committee.kind is CommitteeKind.BUREAU:
        return  # An office typed up late ends where the next one starts.

    conflicts = find_conflicting_mandates(unit.session, meeting, election)
    for candidate in election_queries.load_candidates(unit.session, election.id):
        if keeps_seat(candidate) and candidate.mandate_id is None and candidate.person_id in conflicts:
            raise SeatNotAllowedError(
                N_("In “{body}”, {person} {reason}."),
                body=committee.name,
                person=candidate.name,
                reason=format_reasons((conflicts[candidate.person_id],)),
            )


def check_seat_limits(session: Session, meeting: Meeting, election: Election) -> None:
    """Raise ``SeatNotAllowedError`` if the election leaves a winner's organisation with too many seats."""
    winners = [row for row in election_queries.load_candidates(session, election.id) if keeps_seat(row)]
    limit = association_queries.load_statutes_on(session, MeetingKind.BOARD, meeting.held_on).seats_per_organisation
    winner_ids = {row.person_id for row in winners}
    organisation_ids = load_seated_organisation_ids(session, election.committee_id, meeting.held_on, winner_ids)

    for candidate in winners:
        is_at_limit = limit is not None and organisation_ids.count(candidate.organisation_id) >= limit
        if candidate.organisation_id and is_at_limit:
            raise SeatNotAllowedError(
                N_(
                    "{organisation} already has the maximum number of seats ({limit}). Withdraw the candidacy of "
                    "{person}."
                ),
                organisation=candidate.organisation or candidate.name,
                limit=limit,
                person=candidate.name,
            )
        organisation_ids.append(candidate.organisation_id)


def check_candidates_eligible(session: Session, meeting: Meeting, election: Election, today: date) -> None:
    """Raise ``IneligibleCandidateError`` if the statutes enforce conditions that a candidate fails."""
    if not load_meeting_statutes(session, meeting).barred_candidates_refused:
        return

    for row in election_queries.load_election_row(session, election, today).candidates:
        if reasons := filter_disqualifying_warnings(row.warnings):
            raise IneligibleCandidateError(
                N_("{name} is not eligible: {reasons}."), name=row.name, reasons=format_reasons(reasons)
            )
