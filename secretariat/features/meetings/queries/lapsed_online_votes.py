"""Find the imported online votes that should no longer count, which only a new import can take out of a total."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import OnlineBox, OnlineVote, Recusal, Resolution
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.online_voters import has_online_votes
from secretariat.features.meetings.rules.online_voter import select_online_proxies
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.members.models import Party


def load_lapsed_online_voters(session: Session, meeting: Meeting) -> dict[str, set[int]]:
    """Load by vote key the members counted online who have since stood aside, or whose proxy has ended."""
    lapsed: dict[str, set[int]] = {}
    if not has_online_votes(session, meeting.id):
        return lapsed

    query = select(OnlineBox).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    for box in session.scalars(query.where(OnlineVote.meeting_id == meeting.id)).all():
        resolution = session.get_one(Resolution, box.resolution_id) if box.resolution_id else None
        if resolution is not None and resolution.state in (ResolutionState.WITHDRAWN, ResolutionState.NOT_PUT):
            continue

        casters = {party_id: caster_id for party_id, _votes, caster_id in box.voters}
        recused_ids = session.scalars(select(Recusal.party_id).filter_by(resolution_id=box.resolution_id))
        party_ids = casters.keys() & recused_ids
        if giver_ids := {party_id for party_id, caster_id in casters.items() if party_id != caster_id}:
            holders = select_online_proxies(load_attendance_at_vote(session, meeting, box.vote_key))
            party_ids |= {giver_id for giver_id in giver_ids if holders.get(giver_id) != casters[giver_id]}
        lapsed.setdefault(box.vote_key, set()).update(party_ids)
    return lapsed


def format_lapsed_online_vote(session: Session, party_id: int) -> str:
    return _(
        "The online votes still count those of {name}. Import the file again to correct them.",
        name=session.get_one(Party, party_id).name,
    )
