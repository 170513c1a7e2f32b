"""Check the figures of a typed-up election against the attendance."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import AssemblyPart, AttendanceStatus
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.models import Election
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.rules.election_winners import (
    InconsistentCountsError,
)
from secretariat.features.meetings.voting.rules.enums import BallotChoice
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityBaseTotals,
    MajorityRule,
    VoteTally,
    decide_by_majority,
)


def check_against_attendance(
    session: Session, meeting: Meeting, count: int, at: datetime
) -> tuple[MajorityRule, MajorityBaseTotals]:
    """Return the majority that applies. Raises ``InconsistentCountsError`` if ``count`` exceeds the votes present."""
    if not count:
        return MajorityRule(), MajorityBaseTotals()
    rule = queries.build_majority_rule(queries.load_statutes_for_part(session, meeting, AssemblyPart.ORDINARY))
    moment = queries.load_attendance_at(session, meeting, AssemblyPart.ORDINARY, at, meeting.held_on, from_list=True)
    voters = queries.load_electorate(session, meeting, moment)
    bases = queries.load_counting_rules(session, meeting, rule, voters).bases
    # The time of the vote is unknown, and some may have left since.
    attendance = meeting_queries.load_attendance_records(session, meeting.id)
    left = (
        row.votes
        for row in attendance
        if row.presence is AttendanceStatus.PRESENT and row.party_id not in voters.channels
    )
    present = voters.votes + sum(left)
    if 0 < present < count:
        raise InconsistentCountsError(
            N_(
                "You entered {count} votes, but those present have only {present}. Correct the figures or the"
                " attendance."
            ),
            count=count,
            present=present,
        )
    return rule, bases


def find_count_problem(session: Session, meeting: Meeting, election: Election, at: datetime) -> str:
    """Say why the stored figures no longer fit the attendance; empty if they do."""
    if election.stated is None or election.is_by_board:
        return ""
    tally = VoteTally(
        for_count=election.for_count or 0,
        against_count=election.against_count or 0,
        abstention_count=election.abstention_count or 0,
    )
    count = tally.total
    for round_ in election_queries.load_rounds(session, election.id):
        best = max((row.votes for row in election_queries.load_candidate_votes(session, round_.id)), default=0)
        count = max(count, round_.ballot_count, best + round_.blank_count + round_.null_count)
    try:
        rule, bases = check_against_attendance(session, meeting, count, at)
    except InconsistentCountsError as error:
        return str(error)
    if election.for_count is not None and not decide_by_majority(tally, rule, bases, BallotChoice.FOR).is_adopted:
        return _("These figures elect nobody. Check the votes for and against.")
    return ""
