"""What may not be taken back of a vote."""

from __future__ import annotations

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.meetings.sitting.records import Sitting
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.store.statements import record_with
from secretariat.store.units import WriteUnit


def refuse_left_open(unit: WriteUnit) -> None:
    """Raises ``Refusal`` where an undoing opens again a vote of a sitting that stays closed."""
    for id_ in unit.changed(Resolution, Resolution.state.key) if unit.kind == "undo" else ():
        if (vote := unit.session.get(Resolution, id_)) is None:  # it goes with the action that made it
            continue
        sitting = record_with(unit.session, Sitting.meeting_id, vote.meeting_id)
        closed_at = sitting.closed_at if sitting is not None else None
        if vote.state is ResolutionState.OPEN and vote.opened_at and closed_at and vote.opened_at < closed_at:
            raise Refusal(N_("The sitting is closed: undo that first, or correct this vote in the minutes."))
