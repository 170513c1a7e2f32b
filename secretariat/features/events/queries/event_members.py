"""Tell who is a member on the day of an event."""

from collections.abc import Collection
from datetime import date

from sqlalchemy.orm import Session

from secretariat.features.members.queries.membership_history_completeness import (
    precedes_member_list,
)
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.members import State
from secretariat.features.members.season_rows import SeasonMember


def load_event_members(
    session: Session, day: date, party_ids: Collection[int | None] | None = None, *, with_later_arrivals: bool = False
) -> dict[int, SeasonMember]:
    """Load by party id the active members of an event's day, among all or the given parties.

    A joining date is often just the day on which a record was typed in. It is therefore ignored for an event that is
    older than the list of members and, with ``with_later_arrivals``, if it falls in the event's season.
    """
    known_ids = None if party_ids is None else set(filter(None, party_ids))
    if known_ids == set():
        return {}

    members = {}
    later_arrivals = {}
    for party_id, member in load_members_on(session, day, known_ids).items():
        if member.state is not State.ACTIVE or member.is_archived:
            continue
        if member.is_member:
            members[party_id] = member
        elif member.joined_on is not None and member.joined_on > day:
            later_arrivals[party_id] = member

    if not later_arrivals or precedes_member_list(session, day):
        return members | later_arrivals

    if with_later_arrivals:
        members |= {party_id: member for party_id, member in later_arrivals.items() if not member.joins_later}
    return members
