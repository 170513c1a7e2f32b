"""Load what the live meeting window shows for its current point."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.vote_enums import RoundState
from secretariat.features.meetings.ui.live_meeting.agenda_points import END_POINT_KEY, AgendaPoint, build_agenda_points
from secretariat.features.meetings.voting.rows import (
    AdvanceVoteIssue,
    ElectionRow,
    ResolutionRow,
    RoundRow,
    VoteDetail,
    VoterRow,
)
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionRoundPreview:
    """Hold the projected outcome of an open round, or the reason why its counts are invalid."""

    outcome: RoundOutcome | None
    obstacle: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveMeetingData:
    """Hold a meeting and its votes; ``current_key`` is the key of the point to show."""

    association: str
    detail: LiveMeetingDetail
    resolutions: tuple[ResolutionRow, ...]
    elections: tuple[ElectionRow, ...]
    current_key: str
    vote: VoteDetail | None
    preview: ElectionRoundPreview | None
    round_voters: tuple[VoterRow, ...] = ()
    in_office: tuple[MandateRow, ...] = ()  # until the opening
    advance_polls: dict[int, set[str]] = field(default_factory=dict)
    doubt: AdvanceVoteIssue | None = None  # first doubt about the current vote


def load_live_meeting_data(app: Application, meeting_id: int, point_key: str) -> LiveMeetingData:
    """Load a meeting, and select the point of ``point_key``, else the running or first unfinished vote."""
    detail = app.live_meeting.detail(meeting_id)
    resolutions = app.voting.resolutions(meeting_id)
    elections = app.voting.elections(meeting_id)

    points = build_agenda_points(detail.meeting.agenda, resolutions, elections)
    current_key = _choose_point_key(points, point_key, has_opened=detail.opened_at is not None)
    point = next((candidate for candidate in points if candidate.key == current_key), None)

    vote = app.voting.vote_detail(point.resolution.id) if point is not None and point.resolution is not None else None
    allows_advance = bool(get_allowed_advance_channels(detail.statutes)) and detail.closed_at is None
    doubts = app.voting.advance_vote_issues(meeting_id) if allows_advance and point is not None else ()
    election = point.election if point is not None else None

    return LiveMeetingData(
        advance_polls=app.voting.advance_polls_by_party(meeting_id) if allows_advance else {},
        doubt=next((doubt for doubt in doubts if point is not None and doubt.poll == point.poll), None),
        association=app.association.detail().name,
        detail=detail,
        in_office=() if detail.opened_at is not None else _load_current_mandates(app, detail),
        resolutions=resolutions,
        elections=elections,
        current_key=current_key,
        vote=vote,
        preview=_load_round_preview(app, election) if election is not None else None,
        round_voters=_load_round_voters(app, election) if election is not None else (),
    )


def _choose_point_key(points: Sequence[AgendaPoint], requested_key: str, *, has_opened: bool) -> str:
    """Return the key of the point to show; it is empty if the meeting has no point."""
    if any(point.key == requested_key for point in points):
        return requested_key

    # This also applies when the end was requested: a vote may have been reopened or added.
    if running := [point for point in points if point.is_running]:
        return running[0].key

    # The opening creates the resolutions that were not prepared.
    votes = [point for point in points if point.has_vote or (point.lacks_vote and not has_opened)]
    if waiting := [point for point in votes if not point.is_done]:
        return waiting[0].key

    if votes or requested_key == END_POINT_KEY:
        return END_POINT_KEY
    return points[0].key if points else ""


def _load_current_mandates(app: Application, detail: LiveMeetingDetail) -> tuple[MandateRow, ...]:
    mandates = app.committees.mandates(on=detail.meeting.held_on)
    return tuple(mandate for mandate in mandates if mandate.is_sitting and mandate.body_kind in GOVERNING_KINDS)


def _get_open_round(election: ElectionRow) -> RoundRow | None:
    rounds = election.round_rows
    return rounds[-1] if rounds and rounds[-1].state is RoundState.OPEN else None


def _load_round_voters(app: Application, election: ElectionRow) -> tuple[VoterRow, ...]:
    round_ = _get_open_round(election)
    return app.voting.round_voters(round_.id) if round_ is not None else ()


def _load_round_preview(app: Application, election: ElectionRow) -> ElectionRoundPreview | None:
    round_ = _get_open_round(election)
    if round_ is None or not round_.ballot_count:
        return None
    try:
        return ElectionRoundPreview(outcome=app.voting.preview_round(round_.id), obstacle="")
    except UserError as error:
        return ElectionRoundPreview(outcome=None, obstacle=str(error))
