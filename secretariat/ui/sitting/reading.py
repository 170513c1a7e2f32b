"""Everything that the window of a sitting shows, read in one go away from the window."""

from __future__ import annotations

from dataclasses import dataclass, field

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.bodies.rows import MandateRow
from secretariat.bodies.rules import SEATED
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.voting.rows import Doubt, ElectionRow, ResolutionRow, VoterRow, VoteSheet
from secretariat.meetings.voting.rules.elections import RoundOutcome
from secretariat.meetings.voting.rules.electorate import ways_in_advance
from secretariat.meetings.voting.rules.words import RoundState
from secretariat.ui.sitting.agenda import points_of


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    """What the counts of an open round would give, or why they cannot be true."""

    outcome: RoundOutcome | None
    obstacle: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Read:
    """A sitting with its votes; ``current`` is the key of the point in the middle."""

    association: str
    sheet: SittingSheet
    resolutions: tuple[ResolutionRow, ...]
    elections: tuple[ElectionRow, ...]
    current: str
    vote: VoteSheet | None
    preview: Preview | None
    round_voters: tuple[VoterRow, ...] = ()
    in_office: tuple[MandateRow, ...] = ()  # until the opening
    ahead: dict[int, set[str]] = field(default_factory=dict)
    doubt: Doubt | None = None  # the first one on the vote in the middle


def read_sitting(app: Application, meeting_id: int, wanted: str) -> Read:
    """Read a sitting; the point asked for is shown, else the one that runs, else the first that is not done."""
    sheet = app.sitting.sheet(meeting_id)
    resolutions = app.voting.resolutions(meeting_id)
    elections = app.voting.elections(meeting_id)
    points = points_of(sheet.meeting.agenda, resolutions, elections)
    current = wanted
    if all(point.key != wanted for point in points):  # at the « end » too: a vote may have come back, or been added
        running = [point for point in points if point.is_running]
        votes = [point for point in points if point.resolution is not None or point.election is not None]
        waiting = [point for point in votes if not point.is_done]
        first = next(iter(running or waiting or (() if votes or wanted == "end" else points)), None)
        current = first.key if first is not None else ("end" if votes or wanted == "end" else "")
    point = next((each for each in points if each.key == current), None)
    vote = app.voting.vote_sheet(point.resolution.id) if point is not None and point.resolution is not None else None
    takes_files = bool(ways_in_advance(sheet.statutes)) and sheet.closed_at is None
    doubts = app.voting.doubts(meeting_id) if takes_files and point is not None else ()
    return Read(
        ahead=app.voting.voted_ahead(meeting_id) if takes_files else {},
        doubt=next((each for each in doubts if point is not None and each.poll == point.poll), None),
        association=app.association.sheet().name,
        sheet=sheet,
        in_office=() if sheet.opened_at is not None else _in_office(app, sheet),
        resolutions=resolutions,
        elections=elections,
        current=current,
        vote=vote,
        preview=_preview(app, point.election) if point is not None and point.election is not None else None,
        round_voters=_round_voters(app, point.election) if point is not None and point.election is not None else (),
    )


def _in_office(app: Application, sheet: SittingSheet) -> tuple[MandateRow, ...]:
    mandates = app.bodies.mandates(on=sheet.meeting.held_on)
    return tuple(each for each in mandates if each.is_sitting and each.body_kind in SEATED)


def _round_voters(app: Application, election: ElectionRow) -> tuple[VoterRow, ...]:
    rounds = election.round_rows
    is_open = bool(rounds) and rounds[-1].state is RoundState.OPEN
    return app.voting.round_voters(rounds[-1].id) if is_open else ()


def _preview(app: Application, election: ElectionRow) -> Preview | None:
    rounds = election.round_rows
    if not rounds or rounds[-1].state is not RoundState.OPEN or not rounds[-1].ballot_count:
        return None
    try:
        return Preview(outcome=app.voting.preview_round(rounds[-1].id), obstacle="")
    except Refusal as refusal:
        return Preview(outcome=None, obstacle=str(refusal))
