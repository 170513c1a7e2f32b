"""Prevent Undo from reopening a vote of a closed meeting."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.live_meeting.models import LiveMeeting
from secretariat.features.meetings.voting.models import Election, ElectionRound, Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState, RoundState


def check_undo_does_not_reopen_vote(unit: WriteUnit) -> None:
    """Raise ``UserError`` if an undo reopens a vote of a meeting that stays closed."""
    for meeting_id, opened_at in _iter_opened_votes(unit) if unit.kind == "undo" else ():
        live_meeting = find_record_by(unit.session, LiveMeeting.meeting_id, meeting_id)
        if live_meeting is not None and live_meeting.closed_at and opened_at and opened_at < live_meeting.closed_at:
            raise UserError(N_("The sitting is closed: undo that first, or correct this vote in the minutes."))


def _iter_opened_votes(unit: WriteUnit) -> Iterator[tuple[int, datetime | None]]:
    """Yield (meeting id, opening time) for each changed resolution or round that exists and is open."""
    for id_ in unit.find_changed_rows(Resolution, Resolution.state.key):
        if (vote := unit.session.get(Resolution, id_)) and vote.state is ResolutionState.OPEN:
            yield vote.meeting_id, vote.opened_at
    for id_ in unit.find_changed_rows(ElectionRound, ElectionRound.state.key):
        if (round_ := unit.session.get(ElectionRound, id_)) and round_.state is RoundState.OPEN:
            yield unit.get(Election, round_.election_id).meeting_id, round_.opened_at
