"""What may not be taken back of a vote."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.meetings.sitting.records import Sitting
from secretariat.meetings.voting.records import Election, ElectionRound, Resolution
from secretariat.meetings.voting.rules.words import ResolutionState, RoundState
from secretariat.store.statements import record_with
from secretariat.store.units import WriteUnit


def refuse_left_open(unit: WriteUnit) -> None:
    """Raises ``Refusal`` where an undoing opens again a vote of a sitting that stays closed."""
    for meeting_id, opened_at in _opened(unit) if unit.kind == "undo" else ():
        sitting = record_with(unit.session, Sitting.meeting_id, meeting_id)
        if sitting is not None and sitting.closed_at and opened_at and opened_at < sitting.closed_at:
            raise Refusal(N_("The sitting is closed: undo that first, or correct this vote in the minutes."))


def _opened(unit: WriteUnit) -> Iterator[tuple[int, datetime | None]]:
    """Meeting and beginning of the resolutions and rounds that an action leaves open; it may have removed others."""
    for id_ in unit.changed(Resolution, Resolution.state.key):
        if (vote := unit.session.get(Resolution, id_)) and vote.state is ResolutionState.OPEN:
            yield vote.meeting_id, vote.opened_at
    for id_ in unit.changed(ElectionRound, ElectionRound.state.key):
        if (held := unit.session.get(ElectionRound, id_)) and held.state is RoundState.OPEN:
            yield unit.get(Election, held.election_id).meeting_id, held.opened_at
