"""Tell who is a member on the day of an event."""

from collections.abc import Collection
from datetime import UTC, date, datetime, time, timedelta

from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_association
from secretariat.features.association.rules import compute_membership_period
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage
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

    if not later_arrivals or _precedes_member_list(session, day):
        return members | later_arrivals

    if with_later_arrivals:
        association = load_association(session)
        season = compute_membership_period(association.year_kind, association.year_start_month, day)
        members |= {
            id_: member for id_, member in later_arrivals.items() if (member.joined_on or day) <= season.ends_on
        }
    return members


def _precedes_member_list(session: Session, day: date) -> bool:
    next_day = datetime.combine(day + timedelta(days=1), time(12), UTC)
    return day < load_member_coverage(session, next_day).entered_on
