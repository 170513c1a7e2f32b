"""Find who is a member on the day of an event."""

from collections.abc import Collection
from datetime import UTC, date, datetime, timedelta

from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_year_starting_in
from secretariat.features.members.queries.membership_history_completeness import (
    load_list_entry_date,
    precedes_member_list,
)
from secretariat.features.members.queries.season_members import MemberFinder, load_common_season, load_members_on
from secretariat.features.members.rules.members import State
from secretariat.features.members.season_rows import SeasonMember


def load_event_members(
    session: Session,
    day: date,
    party_ids: Collection[int | None] | None = None,
    *,
    with_later_arrivals: bool = False,
    find_members: MemberFinder | None = None,
) -> dict[int, SeasonMember]:
    """Load by party id the active members of an event's day, among all or the given parties.

    A joining date is often just the day on which a record was typed in. One in the event's season is therefore ignored
    if the event is older than the list of members, or ``with_later_arrivals``. One in a later season is ignored only if
    it may date from the typing of that list. Those who ask about many days pass ``find_members``, from
    ``load_member_finder``.
    """
    known_ids = None
    if party_ids is not None:
        known_ids = {party_id for party_id in party_ids if party_id}
        if not known_ids:
            return {}

    members = {}
    later_arrivals = {}
    candidates = find_members(day, known_ids) if find_members else load_members_on(session, day, known_ids)
    for party_id, member in candidates.items():
        if member.state is not State.ACTIVE or member.is_archived:
            continue
        if member.is_member:
            members[party_id] = member
        elif member.joined_on is not None and member.joined_on > day:
            later_arrivals[party_id] = member

    is_before_list = bool(later_arrivals) and precedes_member_list(session, day)
    for party_id, member in later_arrivals.items():
        if member.joins_later:
            is_counted = is_before_list and _may_be_entry_date(session, member.joined_on or day)
        else:
            is_counted = is_before_list or with_later_arrivals
        if is_counted:
            members[party_id] = member
    return members


def _may_be_entry_date(session: Session, joined_on: date) -> bool:
    """Return whether a joining date lies between the day on which the list was entered and the end of that season."""
    season_eve = load_common_season(session, joined_on).starts_on - timedelta(days=1)
    return precedes_member_list(session, season_eve) and not precedes_member_list(session, joined_on)


def load_attendance_members(session: Session, day: date) -> dict[int, SeasonMember]:
    """Load by party id the members to tick at an event, with their groups.

    Nothing is known of the groups before the list of members was entered. An earlier event of that season therefore
    takes those of the day of entry.
    """
    members = load_event_members(session, day, with_later_arrivals=True)
    entered_on = load_list_entry_date(session, datetime(day.year + 2, 1, 1, tzinfo=UTC))
    if entered_on <= day:
        return members

    season = load_year_starting_in(session, day.year)
    if day < season.starts_on:
        season = load_year_starting_in(session, day.year - 1)
    if entered_on > season.ends_on:
        return members
    return load_members_on(session, entered_on, members.keys())
