"""Find who is a member on the day of an event."""

from collections.abc import Collection
from datetime import UTC, date, datetime

from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_year_starting_in
from secretariat.features.dues.queries.enrolments import has_enrolments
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

    A joining date is often just the day on which a record was typed in. It is therefore ignored for an event that is
    older than the list of members and, with ``with_later_arrivals``, if it falls in the event's season. Those
    who ask about many days pass ``find_members``, from ``load_member_finder``.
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

    if not later_arrivals or precedes_member_list(session, day):
        return members | _drop_later_seasons(session, day, later_arrivals)

    if with_later_arrivals:
        members |= {party_id: member for party_id, member in later_arrivals.items() if not member.joins_later}
    return members


def _drop_later_seasons(session: Session, day: date, arrivals: dict[int, SeasonMember]) -> dict[int, SeasonMember]:
    """Leave out the later arrivals who really joined in a later season than the event's.

    A joining date counts as chosen by the user if it precedes the day on which the list of members was entered. Nobody
    is left out if the event's season has no enrolment.
    """
    has_later_joiner = any(member.joins_later for member in arrivals.values())
    if not (has_later_joiner and has_enrolments(session, load_common_season(session, day).year)):
        return arrivals

    remaining = {}
    entered_on = _load_list_entry_date(session, day, max_years_later=2)
    for party_id, member in arrivals.items():
        is_date_chosen = member.joined_on is not None and member.joined_on < entered_on
        if not (member.joins_later and is_date_chosen):
            remaining[party_id] = member
    return remaining


def _load_list_entry_date(session: Session, event_day: date, *, max_years_later: int) -> date:
    """Load the day on which the list of members was entered.

    It is capped just after the calendar year that comes ``max_years_later`` after the event's.
    """
    cap = datetime(event_day.year + max_years_later + 1, 1, 1, tzinfo=UTC)
    return load_list_entry_date(session, cap)


def load_attendance_members(session: Session, day: date) -> dict[int, SeasonMember]:
    """Load by party id the members to tick at an event, with their groups.

    Nothing is known of the groups before the list of members was entered. An earlier event of that season therefore
    takes those of the day of entry.
    """
    members = load_event_members(session, day, with_later_arrivals=True)
    entered_on = _load_list_entry_date(session, day, max_years_later=1)
    if entered_on <= day:
        return members

    season = load_year_starting_in(session, day.year)
    if day < season.starts_on:
        season = load_year_starting_in(session, day.year - 1)
    if entered_on > season.ends_on:
        return members
    return load_members_on(session, entered_on, members.keys())
