"""Load all data of the live meeting window in one background job."""

from __future__ import annotations

from dataclasses import dataclass, field

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS
from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail
from secretariat.features.meetings.ui.live_meeting.meeting_state import build_agenda_points
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, ResolutionRow, VoteDetail, VoterRow
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.features.meetings.voting.rules.enums import RoundState


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionRoundPreview:
    """Hold the projected outcome of an open round, or the reason why its counts are invalid."""

    outcome: RoundOutcome | None
    obstacle: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveMeetingData:
    """Hold a meeting and its votes; ``current`` is the key of the point to show."""

    association: str
    detail: LiveMeetingDetail
    resolutions: tuple[ResolutionRow, ...]
    elections: tuple[ElectionRow, ...]
    current: str
    vote: VoteDetail | None
    preview: ElectionRoundPreview | None
    round_voters: tuple[VoterRow, ...] = ()
    in_office: tuple[MandateRow, ...] = ()  # until the opening
    advance_polls: dict[int, set[str]] = field(default_factory=dict)
    doubt: AdvanceVoteIssue | None = None  # first doubt about the current vote


def load_live_meeting_data(app: Application, meeting_id: int, point_key: str) -> LiveMeetingData:
    """Load a meeting and select the requested point, else the running or first unfinished vote."""
    detail = app.live_meeting.detail(meeting_id)
    resolutions = app.voting.resolutions(meeting_id)
    elections = app.voting.elections(meeting_id)
    points = build_agenda_points(detail.meeting.agenda, resolutions, elections)
    current = point_key
    # Also for "end": a vote may have been reopened or added.
    if all(point.key != point_key for point in points):
        running = [point for point in points if point.is_running]
        votes = [point for point in points if point.resolution is not None or point.election is not None]
        waiting = [point for point in votes if not point.is_done]
        first = next(iter(running or waiting or (() if votes or point_key == "end" else points)), None)
        current = first.key if first is not None else ("end" if votes or point_key == "end" else "")
    point = next((candidate for candidate in points if candidate.key == current), None)
    vote = app.voting.vote_detail(point.resolution.id) if point is not None and point.resolution is not None else None
    allows_advance = bool(get_allowed_advance_channels(detail.statutes)) and detail.closed_at is None
    doubts = app.voting.advance_vote_issues(meeting_id) if allows_advance and point is not None else ()
    return LiveMeetingData(
        advance_polls=app.voting.advance_polls_by_party(meeting_id) if allows_advance else {},
        doubt=next((doubt for doubt in doubts if point is not None and doubt.poll == point.poll), None),
        association=app.association.detail().name,
        detail=detail,
        in_office=() if detail.opened_at is not None else _load_current_mandates(app, detail),
        resolutions=resolutions,
        elections=elections,
        current=current,
        vote=vote,
        preview=_load_round_preview(app, point.election) if point is not None and point.election is not None else None,
        round_voters=_load_round_voters(app, point.election)
        if point is not None and point.election is not None
        else (),
    )


def _load_current_mandates(app: Application, detail: LiveMeetingDetail) -> tuple[MandateRow, ...]:
    mandates = app.committees.mandates(on=detail.meeting.held_on)
    return tuple(mandate for mandate in mandates if mandate.is_sitting and mandate.body_kind in GOVERNING_KINDS)


def _load_round_voters(app: Application, election: ElectionRow) -> tuple[VoterRow, ...]:
    rounds = election.round_rows
    is_open = bool(rounds) and rounds[-1].state is RoundState.OPEN
    return app.voting.round_voters(rounds[-1].id) if is_open else ()


def _load_round_preview(app: Application, election: ElectionRow) -> ElectionRoundPreview | None:
    rounds = election.round_rows
    if not rounds or rounds[-1].state is not RoundState.OPEN or not rounds[-1].ballot_count:
        return None
    try:
        return ElectionRoundPreview(outcome=app.voting.preview_round(rounds[-1].id), obstacle="")
    except UserError as error:
        return ElectionRoundPreview(outcome=None, obstacle=str(error))
