"""Load what the export of another season says of each membership."""

from collections.abc import Mapping
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.members.models import College, Membership, MembershipState
from secretariat.features.members.season_rows import SeasonMember


def load_membership_cells(
    session: Session, members: Mapping[int, SeasonMember], day: date, *, is_past: bool
) -> dict[int, dict[str, object]]:
    """Load by party id and field key the state and admission of a day. A past day knows of no later departure."""
    last_change = select(func.max(MembershipState.since)).where(
        MembershipState.membership_id == Membership.id, MembershipState.since <= day
    )
    query = select(Membership, College.name, last_change.scalar_subquery()).outerjoin(
        College, College.id == Membership.college_id
    )

    cells: dict[int, dict[str, object]] = {}
    for membership, college, state_since in session.execute(query):
        member = members.get(membership.party_id)
        if member is None or member.membership_id != membership.id:
            continue

        has_left_since = is_past and (member.left_on or day) > day
        cells[membership.party_id] = {
            "state": member.state,
            "state_since": state_since,
            "joined_on": member.joined_on,
            "left_on": None if has_left_since else member.left_on,
            "admitted_on": membership.admitted_on,
            "admitted_by": membership.admitted_by,
            "college": college,
        }
    return cells
