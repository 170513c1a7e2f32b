"""Load the text, annexes and results of a meeting under the names that its seal gives them.

The keys are a file format. When a table or a column changes, change how a value is read here, never its key or meaning.
A key may be added: the versions that were finished without it ignore it.

See docs/design/meetings.md#seals.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from sqlalchemy.orm import Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingMinutes
from secretariat.features.meetings.models.voting import (
    Candidate,
    CandidateVotes,
    Election,
    ElectionRound,
    Resolution,
    VoteCount,
)
from secretariat.features.meetings.queries.meetings import load_minutes_record
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally


def load_record_to_seal(session: Session, meeting: Meeting) -> dict[str, Any]:
    """Load, as plain values, what finishing seals and what verification compares with that seal."""
    minutes = load_minutes_record(session, meeting.id)
    annexes = load_records_by(session, Annex.meeting_id, meeting.id)
    resolutions = load_records_by(session, Resolution.meeting_id, meeting.id)
    elections = load_records_by(session, Election.meeting_id, meeting.id)

    return {
        "meeting": {"reference": meeting.reference, "title": meeting.title, "date": meeting.held_on.isoformat()},
        "minutes": None if minutes is None else _describe_text(minutes),
        "annexes": [{"title": annex.title, "file_name": annex.file_name, "digest": annex.digest} for annex in annexes],
        "resolutions": [_describe_resolution(session, resolution) for resolution in resolutions],
        "elections": [_describe_election(session, election) for election in elections],
    }


def _describe_text(minutes: MeetingMinutes) -> dict[str, Any]:
    return {
        "text": minutes.body,
        "chair": minutes.chaired_by,
        "secretary": minutes.secretary,
        "left_out": minutes.left_out or [],
        "scrutineers": minutes.scrutineers,
        "closing_hour": minutes.closes.isoformat() if minutes.closes else "",
        "lists_agenda": minutes.lists_agenda,
    }


def _describe_resolution(session: Session, resolution: Resolution) -> dict[str, Any]:
    """Describe a resolution. Its ``votes`` are those proclaimed, None if there are none."""
    votes = None
    by_college: dict[str, VoteTally] = defaultdict(VoteTally)
    if resolution.figures:
        votes = _describe_tally(VoteTally.from_json(resolution.figures["tally"]))
        for count in load_records_by(session, VoteCount.resolution_id, resolution.id):
            by_college[count.college] += VoteTally(
                for_count=count.for_count,
                against_count=count.against_count,
                abstention_count=count.abstention_count,
                blank_count=count.blank_count,
                null_count=count.null_count,
            )

    return {
        "number": resolution.number,
        "title": resolution.title,
        "text": resolution.text,
        "outcome": resolution.state.value,
        "is_stated_unanimous": _is_stated_unanimous(resolution),
        "votes": votes,
        "colleges": [{"name": name, "votes": _describe_tally(by_college[name])} for name in sorted(by_college)],
    }


def _describe_tally(tally: VoteTally) -> dict[str, int]:
    return {
        "for": tally.for_count,
        "against": tally.against_count,
        "abstention": tally.abstention_count,
        "blank": tally.blank_count,
        "null": tally.null_count,
    }


def _is_stated_unanimous(vote: Resolution | Election) -> bool:
    return vote.stated is not None and bool(vote.stated["is_unanimous"])


def _describe_election(session: Session, election: Election) -> dict[str, Any]:
    """Describe an election. Its ``votes`` are those on the whole list, each None if it was not stated."""
    candidates = load_records_by(session, Candidate.election_id, election.id)
    names = {candidate.id: candidate.name for candidate in candidates}
    rounds = load_records_by(session, ElectionRound.election_id, election.id)

    return {
        "title": election.title,
        "seats": election.seats,
        "is_stated_unanimous": _is_stated_unanimous(election),
        "votes": {
            "for": election.for_count,
            "against": election.against_count,
            "abstention": election.abstention_count,
        },
        "candidates": [_describe_candidate(candidate) for candidate in candidates],
        "rounds": [_describe_round(session, round_, names) for round_ in rounds],
    }


def _describe_candidate(candidate: Candidate) -> dict[str, Any]:
    return {
        "name": candidate.name,
        "is_elected": candidate.elected_in is not None,
        "offices": [office.value for office in candidate.offices],
        "other_office": candidate.title,
    }


def _describe_round(session: Session, round_: ElectionRound, names: dict[int, str]) -> dict[str, Any]:
    counts = load_records_by(session, CandidateVotes.round_id, round_.id)
    return {
        "ballots": round_.ballot_count,
        "blank": round_.blank_count,
        "null": round_.null_count,
        "candidates": [
            {"name": names.get(count.candidate_id), "for": count.votes, "against": count.against} for count in counts
        ],
    }
