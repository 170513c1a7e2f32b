"""Determine how far back the membership history is complete."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.remembered_reads import read_once
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import Membership, MembershipState
from secretariat.features.members.rules.members import State
from secretariat.features.members.rules.membership_history_completeness import MembershipHistoryCoverage


def load_list_entry_date(session: Session, now: datetime) -> date:
    """Load the day on which the first member was entered, or that of ``now`` if there was none by then."""
    return min(_load_first_entry_time(session) or now, now).astimezone(ZoneInfo(load_time_zone(session))).date()


@read_once(Membership)
def _load_first_entry_time(session: Session) -> datetime | None:
    return session.scalar(
        select(journal_entry.c.at)
        .join(journal_change, journal_change.c.entry_id == journal_entry.c.id)
        .where(journal_change.c.table_name == Membership.__tablename__)
        .order_by(journal_change.c.first_id, journal_change.c.id)
        .limit(1)
    )


def load_member_coverage(session: Session, now: datetime) -> MembershipHistoryCoverage:
    """Load the periods that the list of members covers; a file without members covers only today."""
    entered_on = load_list_entry_date(session, now)
    undated_member = session.scalar(
        select(Membership.id)
        .join(MembershipState)
        .where(Membership.joined_on.is_(None), MembershipState.state == State.ACTIVE)
        .where(MembershipState.since <= entered_on)
        .limit(1)
    )
    if undated_member is not None:  # earlier years cannot be counted without every joining date
        return MembershipHistoryCoverage(entered_on)

    departures = select(Membership.left_on).where(Membership.left_on < entered_on, Membership.joined_on.is_not(None))
    return MembershipHistoryCoverage(entered_on, tuple(filter(None, session.scalars(departures.distinct()))))


def precedes_member_list(session: Session, day: date) -> bool:
    """Return whether a day is older than the first member's entry. Joining dates may then be mere dates of entry."""
    next_day = datetime.combine(day + timedelta(days=1), time(12), UTC)
    return day < load_list_entry_date(session, next_day)


def load_undated_entries_after(session: Session, day: date) -> dict[int, date]:
    """Load by id the day of entry of the memberships that have no joining date and were entered after a day."""
    entered_on = func.min(MembershipState.since)
    query = (
        select(MembershipState.membership_id, entered_on.label("entered_on"))
        .join(Membership)
        .where(Membership.joined_on.is_(None), MembershipState.state == State.ACTIVE)
        .group_by(MembershipState.membership_id)
        .having(entered_on > day)
    )
    return {row.membership_id: row.entered_on for row in session.execute(query)}
