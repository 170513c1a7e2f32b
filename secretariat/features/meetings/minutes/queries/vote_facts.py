"""Load a meeting's resolutions and elections for the minutes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association.rules import EmptyCollegePolicy
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import PROTOCOL_ORDER, MandateFunction
from secretariat.features.meetings.minutes.queries.attendance_facts import MeetingAttendance
from secretariat.features.meetings.minutes.queries.participant_names import ParticipantNames
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    CandidateFact,
    CollegeFact,
    ElectionFact,
    ResolutionFact,
    RoundFact,
    VoteFact,
)
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import (
    Candidate,
    CandidateVotes,
    Election,
    ElectionRound,
    Recusal,
    Resolution,
)
from secretariat.features.meetings.offices.count_checks import find_count_problem
from secretariat.features.meetings.offices.statements import load_departures, load_remarks, load_statement
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import load_resolutions
from secretariat.features.meetings.queries.online_voters import load_online_voters
from secretariat.features.meetings.queries.vote_order import get_vote_key, load_vote_order
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState, VoteChannel
from secretariat.features.meetings.text.name_formatting import FormattedName
from secretariat.features.meetings.voting.queries.elections import load_candidates, load_seat_outcomes
from secretariat.features.meetings.voting.queries.resolutions import find_roll_shortfall
from secretariat.features.meetings.voting.queries.typed_elections import (
    EMPTY_ABSTENTIONS_KEY,
    EMPTY_AGAINST_KEY,
    describe_missing_votes,
    read_answer_count,
)
from secretariat.features.meetings.voting.queries.voters import load_vote_voters
from secretariat.features.meetings.voting.rules.election_winners import find_tie_break_used, keeps_seat
from secretariat.features.meetings.voting.rules.for_against_majority import deserialize_fraction
from secretariat.features.meetings.voting.rules.imported_ballots import AWAITS_ROOM_MESSAGE
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.rules.stated_result import StatedResult


def load_votes(session: Session, meeting: Meeting) -> dict[str, Resolution | Election]:
    """Load the votes by key, in order. A meeting that was adjourned has only those that it took."""
    records: dict[str, Resolution | Election] = {}
    for record in (*load_records_by(session, Election.meeting_id, meeting.id), *load_resolutions(session, meeting.id)):
        records[get_vote_key(record)] = record

    votes = {key: records[key] for key in load_vote_order(session, meeting.id)}
    if meeting.state is MeetingState.QUORUM_FAILED:
        return {key: record for key, record in votes.items() if _is_decided(record)}
    return votes


def _is_decided(record: Resolution | Election) -> bool:
    if isinstance(record, Election):
        return record.is_closed
    return record.state in (ResolutionState.ADOPTED, ResolutionState.REJECTED)


def load_vote_facts(
    session: Session, meeting: Meeting, attendance: MeetingAttendance, convened_ids: Collection[int]
) -> tuple[VoteFact, ...]:
    """Load the votes in order. ``convened_ids`` are the items of the agenda as convened."""
    facts = []
    for key, record in load_votes(session, meeting).items():
        subject: ResolutionFact | ElectionFact
        if isinstance(record, Resolution):
            subject = _load_resolution(session, record, attendance)
            statutes = load_statutes_for_subject(session, meeting, record.part, record.subject)
        else:
            subject = _load_election(session, record, attendance.names)
            statutes = attendance.statutes

        is_of_meeting = not (isinstance(record, Election) and record.is_by_board)
        fact = VoteFact(
            key=key,
            subject=subject,
            is_off_agenda=is_of_meeting and bool(convened_ids) and record.agenda_item_id not in convened_ids,
        )
        if _is_decided(record):
            has_quorum_rule = is_of_meeting and statutes.quorum is not None
            quorum = attendance.build_quorum(key, statutes) if has_quorum_rule else None
            fact = replace(fact, quorum=quorum, problem=_find_problem(session, meeting, record))
        facts.append(fact)
    return tuple(facts)


def _find_problem(session: Session, meeting: Meeting, record: Resolution | Election) -> str:
    """Say why a result does not fit the attendance, which may have been corrected since; empty if it does."""
    if isinstance(record, Election):
        if any(row.is_undecided for row in load_seat_outcomes(record)):  # The former board was typed afterwards.
            return _("Open the election, and say who stays in office.")
        return find_count_problem(session, meeting, record)

    cast = VoteFigures.from_json(record.figures).tally.total if record.figures else 0
    if cast and cast > load_vote_voters(session, meeting, record).electorate.votes:
        return _("There are more votes than voters. Correct the figures.")

    if record.figures is not None:
        figures = VoteFigures.from_json(record.figures)
        awaits_casting = figures.is_tie and figures.rule.has_casting_vote and figures.casting is None
        return _(TIED_VOTE) if awaits_casting and record.stated is not None else ""

    voters = load_vote_voters(session, meeting, record)
    if voters.online.voters:  # They were imported after the result was entered.
        return _(AWAITS_ROOM_MESSAGE)
    if record.state is ResolutionState.ADOPTED and (shortfall := find_roll_shortfall(record, voters.electorate)):
        message, values = shortfall
        return _(message, **values)
    return ""


def _load_resolution(session: Session, record: Resolution, attendance: MeetingAttendance) -> ResolutionFact:
    names = attendance.names
    # A result without a statement was counted during a sitting, by an earlier version.
    stated = StatedResult.from_json(record.stated) or StatedResult(method=record.method if record.figures else None)
    fact = ResolutionFact(
        number=record.number,
        title=record.title,
        text=record.text,
        state=record.state,
        method=stated.method,
        base=record.base,
        fraction=deserialize_fraction(record.fraction),
        is_strict=record.is_strict,
        article=record.article,
        recused=tuple(
            (names.format_party(recusal.party_id), recusal.reason)
            for recusal in load_records_by(session, Recusal.resolution_id, record.id)
        ),
        online=_describe_online_votes(session, get_vote_key(record)),
        explanation=record.explanation,
        is_unanimous=stated.is_unanimous,
        empty_boxes=stated.empty_boxes,
    )
    if record.figures is None:
        return fact

    figures = VoteFigures.from_json(record.figures)
    loses_empty_college = attendance.statutes.empty_college is EmptyCollegePolicy.LOST
    return replace(
        fact,
        tally=figures.tally,
        verdict=figures.verdict,
        needed=figures.needed,
        score=figures.score,
        colleges=tuple(
            CollegeFact(
                college=college.college,
                weight=college.weight,
                tally=college.tally,
                is_lost=loses_empty_college and not college.tally.expressed,
            )
            for college in figures.by_college
        ),
        is_partial=bool(stated.empty_boxes) and figures.difference != 0,
    )


def _describe_online_votes(session: Session, key: str, number: int = 1) -> str:
    votes = Counter[VoteChannel]()
    for voter in load_online_voters(session, key, number).values():
        votes[voter.channel] += voter.votes

    sentences = []
    if online := votes.total() - votes[VoteChannel.POSTAL]:
        sentences.append(ngettext("One vote was cast online.", "{count} votes were cast online.", online))
    if postal := votes[VoteChannel.POSTAL]:
        sentences.append(ngettext("One vote was cast by post.", "{count} votes were cast by post.", postal))
    return join_sentences(*sentences)


def _load_election(session: Session, record: Election, names: ParticipantNames) -> ElectionFact:
    candidates = sorted(load_candidates(session, record.id), key=_get_protocol_rank)
    named = {row.id: names.format_candidate(row) for row in candidates}
    elected = sorted(filter(keeps_seat, candidates), key=lambda candidate: candidate.elected_in or 0)
    rounds = load_records_by(session, ElectionRound.election_id, record.id, ElectionRound.number)
    stated = StatedResult.from_json(record.stated)
    committee = session.get_one(Committee, record.committee_id)

    lists: dict[str, list[FormattedName]] = {}
    if record.kind is ElectionKind.LIST:
        for candidate in candidates:
            lists.setdefault(candidate.list_name, []).append(named[candidate.id])

    return ElectionFact(
        title=record.title,
        committee=committee.name,
        seats=record.seats,
        is_secret=stated.is_secret if stated else record.is_secret or None,
        is_missing=not record.is_closed,
        mandate_ends_on=record.mandate_ends_on,
        lists=tuple((name, tuple(lists[name])) for name in sorted(lists)),
        statement=load_statement(session, record),
        remarks=load_remarks(session, record),
        departures=load_departures(session, record),
        online=_describe_online_votes(session, get_vote_key(record)) if record.is_closed and not rounds else "",
        candidates=tuple(named[row.id] for row in candidates if row.withdrawn_at is None),
        rounds=tuple(_load_round(session, record, round_, candidates, named) for round_ in rounds),
        elected=tuple(named[row.id] for row in elected),
    )


def _get_protocol_rank(candidate: Candidate) -> int:
    return PROTOCOL_ORDER[candidate.offices[0] if candidate.offices else MandateFunction.MEMBER]


def _load_round(
    session: Session,
    election: Election,
    record: ElectionRound,
    candidates: Sequence[Candidate],
    named: Mapping[int, FormattedName],
) -> RoundFact:
    figures: dict[str, Any] = record.figures or {}
    counts = {row.candidate_id: row for row in load_records_by(session, CandidateVotes.round_id, record.id)}
    tie_broken_ids = figures.get("by_tie_break", ())
    votes = {candidate_id: row.votes for candidate_id, row in counts.items()}
    is_by_list = election.kind is ElectionKind.LIST

    return RoundFact(
        number=record.number,
        ballot_count=record.ballot_count,
        blank_count=record.blank_count,
        null_count=record.null_count,
        candidates=tuple(
            CandidateFact(
                who=FormattedName(text=candidate.list_name) if is_by_list else named[candidate.id],
                votes=counts[candidate.id].votes,
                against=read_answer_count(election, EMPTY_AGAINST_KEY, candidate.id, counts[candidate.id].against),
                abstentions=read_answer_count(
                    election, EMPTY_ABSTENTIONS_KEY, candidate.id, counts[candidate.id].abstentions
                ),
                is_elected=candidate.elected_in == record.number,
            )
            for candidate in candidates
            if candidate.id in counts
        ),
        online=_describe_online_votes(session, get_vote_key(election), record.number),
        missing=describe_missing_votes(session, election, record),
        is_approved=election.kind is ElectionKind.APPROVAL,
        votes_present=0 if election.is_by_board else figures.get("votes_present", 0),
        needed=figures["needed"] if figures.get("is_absolute") else 0,
        tie_break=find_tie_break_used(candidates, votes, tie_broken_ids, election.tie_break),
        tie_broken=tuple(named[candidate_id] for candidate_id in tie_broken_ids),
    )
