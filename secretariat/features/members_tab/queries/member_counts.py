"""Count the members and the jobs that they represent, for the published figures."""

from __future__ import annotations

from collections import Counter
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.members.models import (
    Party,
)
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.queries.list_columns import (
    load_latest_headcounts,
)
from secretariat.features.members_tab.rows import MembershipCounts


def load_member_counts(session: Session, on: date) -> MembershipCounts:
    """Compute the published membership figures as of a date: members, jobs, dues status, départements."""
    departements = dict(session.execute(select(Party.id, Party.departement)).all())
    active_ids = [
        party_id
        for party_id, member in load_members_on(session, on).items()
        if member.state is State.ACTIVE and not member.is_archived and (member.joined_on or date.min) <= on
    ]

    headcounts = load_latest_headcounts(session, on)
    dues_statuses = load_dues_statuses(session, on)
    status_counts = Counter(dues_statuses[party_id].standing for party_id in active_ids)
    return MembershipCounts(
        members=len(active_ids),
        jobs_represented=sum(headcounts.get(party_id, 0) for party_id in active_ids),
        up_to_date=sum(count for status, count in status_counts.items() if status.is_up_to_date),
        late=status_counts[DuesStatus.LATE],
        departement_count=len({departements[party_id] for party_id in active_ids} - {""}),
    )
