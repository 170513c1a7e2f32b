"""Give each person one name in a meeting, whatever her record has become since."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.meetings.models.meetings import Roll, RollLine
from secretariat.features.meetings.models.voting import Candidate, Election


def load_stored_names(session: Session, meeting_id: int, party_ids: Collection[int] = ()) -> dict[int, str]:
    """Load by party id the names of a meeting's candidates, and of those ``party_ids`` whom its frozen roll names."""
    roll = select().select_from(RollLine).join(Roll).where(Roll.meeting_id == meeting_id)
    lines = roll.add_columns(RollLine.party_id, RollLine.name).where(RollLine.party_id.in_(party_ids))
    representatives = roll.add_columns(RollLine.person_id, RollLine.representative).where(
        RollLine.person_id.in_(party_ids), RollLine.person_id != RollLine.party_id
    )
    candidates = select(Candidate.person_id, Candidate.name).join(Election).where(Election.meeting_id == meeting_id)
    rows = (
        *((*session.execute(representatives), *session.execute(lines)) if party_ids else ()),
        *session.execute(candidates.order_by(Candidate.id.desc())),  # Her first candidacy prevails.
    )
    return {party_id: name for party_id, name in rows if party_id is not None and name}
