"""Record whether the chair lets advance votes count after their text or proxy changed."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.meetings.models.live_meeting import LiveMeetingNote
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.voting.advance_vote_text import format_chair_ruling
from secretariat.features.meetings.voting.mutations import set_tally
from secretariat.features.meetings.voting.queries import imported_ballots as advance_vote_queries
from secretariat.features.meetings.voting.queries.advance_vote_issues import (
    build_ruling_key,
    compute_text_digest,
    find_advance_vote_issues,
)
from secretariat.features.meetings.voting.queries.resolutions import build_tally, load_count_records, load_named_votes
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import NO_COLLEGE
from secretariat.features.meetings.voting.service.imported_election_ballots import delete_imported_boxes
from secretariat.features.meetings.voting.service.service_base import VoteStateError, VotingServiceBase
from secretariat.features.meetings.voting.service.vote_reset import clear_resolution_votes


class ChairRulingRequiredError(UserError):
    """Raised when advance votes still need the chair's ruling."""


class AdvanceVoteRulingActions(VotingServiceBase):
    """Read and rule on the advance votes of polls that are not open yet."""

    advance_vote_issues = query_method(find_advance_vote_issues)
    advance_polls_by_party = query_method(advance_vote_queries.load_advance_polls_by_party)

    def record_chair_ruling(self, meeting_id: int, issue: AdvanceVoteIssue, *, are_counted: bool) -> None:
        """Keep or discard questioned advance votes, and add a note for the minutes.

        Raises ``VoteStateError`` if the issue no longer exists.
        """
        message = N_("Votes cast in advance kept") if are_counted else N_("Votes cast in advance set aside")
        with self._store.write(message) as unit:
            self._lock_meeting(unit, meeting_id)

            if issue not in find_advance_vote_issues(unit.session, meeting_id):
                raise VoteStateError(
                    N_("A decision was already taken on these votes, or they have changed in the meantime.")
                )

            boxes = advance_vote_queries.load_pending_ballot_boxes(unit.session, meeting_id)[issue.poll]
            poll_record = _load_poll(unit, boxes[0])

            if are_counted:
                key = build_ruling_key(issue.poll, issue.giver_id)
                text = poll_record.text if isinstance(poll_record, Resolution) else ""
                for box in boxes:
                    file = unit.get(OnlineVote, box.online_vote_id)
                    file.meanings = {**file.meanings, key: compute_text_digest(text)}
            elif (
                issue.giver_id is not None
                and isinstance(poll_record, Resolution)
                and issue.set_aside < _sum_votes(boxes)
            ):
                _remove_giver_vote(unit, poll_record.id, issue.giver_id, boxes)
            else:
                if isinstance(poll_record, Resolution):
                    clear_resolution_votes(unit, poll_record)
                delete_imported_boxes(unit, boxes)

            unit.touch(poll_record)
            note = format_chair_ruling(issue, are_counted=are_counted)
            unit.add(
                LiveMeetingNote(
                    meeting_id=meeting_id, agenda_item_id=poll_record.agenda_item_id, at=unit.now, text=note
                )
            )


def check_no_pending_ruling(unit: WriteUnit, meeting_id: int, poll: str) -> None:
    """Raise ``ChairRulingRequiredError`` if a poll's advance votes await the chair's ruling."""
    if any(issue.poll == poll for issue in find_advance_vote_issues(unit.session, meeting_id)):
        raise ChairRulingRequiredError(N_("The chair must first decide whether the votes cast in advance count."))


def _load_poll(unit: WriteUnit, box: OnlineBox) -> Election | Resolution:
    if box.resolution_id is not None:
        return unit.get(Resolution, box.resolution_id)
    assert box.election_id is not None
    return unit.get(Election, box.election_id)


def _sum_votes(boxes: list[OnlineBox]) -> int:
    return sum(votes for box in boxes for _party_id, votes, _caster_id in box.voters)


def _remove_giver_vote(unit: WriteUnit, resolution_id: int, giver_id: int, boxes: list[OnlineBox]) -> None:
    """Remove a proxy giver's non-secret vote from the named votes, the counts and its imported box."""
    vote = load_named_votes(unit.session, resolution_id)[giver_id]
    meeting = unit.get(Meeting, unit.get(Resolution, resolution_id).meeting_id)
    attendance = load_attendance_at(unit.session, meeting, AssemblyPart.ORDINARY, unit.now, meeting.held_on)
    box = next(box for box in boxes if any(party_id == giver_id for party_id, _votes, _caster_id in box.voters))
    college = NO_COLLEGE if NO_COLLEGE in box.counts else attendance.electors[giver_id].college

    for row in load_count_records(unit.session, resolution_id):
        if (row.college, row.counted_as) == (college, vote.counted_as):
            set_tally(row, build_tally(row).with_added_votes(vote.choice, -vote.votes))

    remaining = VoteTally.from_json(box.counts[college]).with_added_votes(vote.choice, -vote.votes)
    box.counts = {**box.counts, college: remaining.to_json()}
    box.voters = [[party_id, votes, caster_id] for party_id, votes, caster_id in box.voters if party_id != giver_id]
    unit.delete(vote)
