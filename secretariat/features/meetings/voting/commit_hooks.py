"""Refuse an undo that would reopen a vote of a closed meeting."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.live_meeting import LiveMeeting
from secretariat.features.meetings.models.voting import (
    Election,
    ElectionRound,
    Resolution,
)
from secretariat.features.meetings.rules.vote_enums import ResolutionState, RoundState


def check_undo_does_not_reopen_vote(unit: WriteUnit) -> None:
    """Raise ``UserError`` if an undo reopens a vote of a meeting that stays closed."""
    if unit.kind != "undo":
        return
    for meeting_id, opened_at in _iter_opened_votes(unit):
        live_meeting = find_record_by(unit.session, LiveMeeting.meeting_id, meeting_id)
        if live_meeting is not None and live_meeting.closed_at and opened_at and opened_at < live_meeting.closed_at:
            raise UserError(N_("The meeting is closed. Correct this vote in the minutes, or undo the closing first."))


def _iter_opened_votes(unit: WriteUnit) -> Iterator[tuple[int, datetime | None]]:
    """Yield (meeting id, opening time) for each changed resolution or round that exists and is open."""
    for resolution_id in unit.find_changed_rows(Resolution, Resolution.state.key):
        resolution = unit.session.get(Resolution, resolution_id)
        if resolution is not None and resolution.state is ResolutionState.OPEN:
            yield resolution.meeting_id, resolution.opened_at

    for round_id in unit.find_changed_rows(ElectionRound, ElectionRound.state.key):
        round_ = unit.session.get(ElectionRound, round_id)
        if round_ is not None and round_.state is RoundState.OPEN:
            yield unit.get(Election, round_.election_id).meeting_id, round_.opened_at
