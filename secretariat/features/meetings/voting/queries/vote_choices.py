"""Load what the vote dialog proposes."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_meeting_statutes, load_resolutions
from secretariat.features.meetings.queries.online_voters import load_online_boxes
from secretariat.features.meetings.queries.vote_order import get_vote_key, load_vote_order
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, may_decide
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.rules.voted_subjects import find_mentioned_subjects
from secretariat.features.meetings.voting.choices import VoteChoices, VoteContext
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.features.meetings.voting.queries.resolutions import (
    load_meeting_college_weights,
    load_recusal_rows,
    load_room_counts,
)
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.features.meetings.voting.rules.resolution_outcome import sum_by_college
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.meetings.voting.subject_questions import ASKED_SUBJECTS


def load_vote_context(session: Session, meeting: Meeting, key: str | None, today: date) -> VoteContext:
    """Load what a dialog needs to know about the meeting of a vote; ``key`` is None for a new one."""
    resolutions = load_resolutions(session, meeting.id)
    elections = load_records_by(session, Election.meeting_id, meeting.id)
    waiting = {get_vote_key(row) for row in resolutions if row.state is ResolutionState.PENDING}
    waiting |= {get_vote_key(row) for row in elections if not row.is_closed}
    order = load_vote_order(session, meeting.id)
    following = order[order.index(key) + 1 :] if key in order else ()

    statutes = load_meeting_statutes(session, meeting)
    has_colleges = statutes.votes_by_college
    return VoteContext(
        meeting_id=meeting.id,
        agenda=tuple((item.id, item.title) for item in load_agenda_records(session, meeting.id)),
        is_ahead=meeting.held_on > today,
        is_past=meeting.is_past_on(today),
        colleges=tuple(sorted(load_meeting_college_weights(session, meeting))) if has_colleges else (),
        totals=meeting.totals,
        next_key=next((other for other in following if other in waiting), None),
        allows_online_votes=bool(get_allowed_advance_channels(statutes)),
        has_online_votes=key is not None and bool(load_online_boxes(session, key)),
    )


def load_vote_choices(session: Session, meeting_id: int, resolution_id: int | None, today: date) -> VoteChoices:
    """Load what the dialog needs for a new vote, or for the one with ``resolution_id``."""
    meeting = session.get_one(Meeting, meeting_id)
    resolution = session.get_one(Resolution, resolution_id) if resolution_id else None
    key = get_vote_key(resolution) if resolution else None
    voted_item_ids = {row.agenda_item_id for row in load_resolutions(session, meeting_id)}

    electors = load_attendance_at_vote(session, meeting, None).electors
    voters = {party_id: elector.name for party_id, elector in electors.items()}
    if resolution is not None:
        voters |= {row.party_id: row.name for row in load_recusal_rows(session, resolution.id)}

    possible = tuple(row for row in AgendaSubject if row in ASKED_SUBJECTS and may_decide(meeting.kind, row))
    words = f"{resolution.title}. {resolution.text}" if resolution else ""
    items = load_agenda_records(session, meeting_id)
    return VoteChoices(
        context=load_vote_context(session, meeting, key, today),
        typed=load_vote_command(session, resolution) if resolution else None,
        number=resolution.number if resolution else None,
        subject=resolution.subject if resolution and resolution.subject in possible else AgendaSubject.OTHER,
        possible_subjects=possible,
        mentions_subject=bool(find_mentioned_subjects(words, meeting.kind)),
        item_texts={item.id: item.details for item in items if item.id not in voted_item_ids},
        voters=voters,
    )


def load_vote_command(session: Session, resolution: Resolution) -> RecordVote:
    """Load the command that would record a vote as it stands, with the figures of the room only."""
    stated = StatedResult.from_json(resolution.stated)
    method = stated.method if stated else resolution.method
    if resolution.state is ResolutionState.PENDING and method is VoteProcedure.SHOW_OF_HANDS:
        method = None  # It is only the column's default.
    stated = stated or StatedResult()

    # An outcome that the figures give is left to them, so that correcting them is enough.
    figures = VoteFigures.from_json(resolution.figures) if resolution.figures else None
    is_left_to_figures = figures is not None and bool(figures.needed or figures.score)
    has_outcome = resolution.state is not ResolutionState.PENDING and not is_left_to_figures
    is_implied = stated.is_unanimous and resolution.state is ResolutionState.ADOPTED

    by_college = sum_by_college(load_room_counts(session, resolution.id)) if figures else {}
    return RecordVote(
        meeting_id=resolution.meeting_id,
        resolution_id=resolution.id,
        version=resolution.version,
        agenda_item_id=resolution.agenda_item_id,
        title=resolution.title,
        text=resolution.text,
        counts=tuple(GroupTally(college=college, tally=tally) for college, tally in by_college.items()),
        empty_boxes=stated.empty_boxes,
        is_unanimous=stated.is_unanimous,
        outcome=resolution.state if has_outcome and not is_implied else None,
        method=method,
        casting=figures.casting if figures else None,
        recusals={row.party_id: row.reason for row in load_recusal_rows(session, resolution.id)},
        recused_proxy_votes=resolution.recused_proxy_votes,
        totals=resolution.totals,
        explanation=resolution.explanation,
    )
