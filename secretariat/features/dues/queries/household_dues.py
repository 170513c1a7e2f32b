"""Load whom the dues of households cover, and who may come to share one."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import BindParameter, ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.rows.dues import CoveredMember
from secretariat.features.members.models import HouseholdMember, Membership, Party
from secretariat.features.members.rules.members import ENDED


def is_due_of(party_ids: Collection[int | None] | BindParameter[Any]) -> ColumnElement[bool]:
    """Build the SQL condition that a due counts for one of the parties, who holds it or is covered by it."""
    covering = select(Enrolment.due_id).where(Enrolment.party_id.in_(party_ids)).correlate(None)
    return Due.party_id.in_(party_ids) | Due.id.in_(covering)


def select_covered() -> Select[Any, int]:
    """Select the (due id, party id) of each enrolment whose due another member of the household holds."""
    due = alias(Due, "shared")
    query = select(Enrolment.due_id, Enrolment.party_id).join(due, due.id == Enrolment.due_id)
    return query.where(Enrolment.party_id != due.party_id)


def is_shared_due() -> ColumnElement[bool]:
    """Build the SQL condition that the selected due covers several members, which saves a query where none does."""
    return exists().where(Enrolment.due_id == Due.id, Enrolment.party_id != Due.party_id).correlate_except(Enrolment)


def load_covered_members(session: Session, *conditions: ColumnElement[bool]) -> dict[int, tuple[CoveredMember, ...]]:
    """Load by due id the members other than its holder whom a due covers, for the dues matching the conditions."""
    is_member = exists().where(Membership.party_id == Party.id, Membership.state.not_in(ENDED)).correlate(Party)
    number = select(func.max(Membership.number)).where(Membership.party_id == Party.id).correlate(Party)
    query = (
        select(Enrolment.due_id, Party.id, number.scalar_subquery(), Party.name, Party.is_archived | ~is_member)
        .join(Party, Party.id == Enrolment.party_id)
        .join(Due, Due.id == Enrolment.due_id)
        .where(Enrolment.party_id != Due.party_id, *conditions)
        .order_by(Enrolment.id)
    )

    covered: dict[int, dict[int, CoveredMember]] = {}
    for due_id, party_id, member_number, name, has_left in session.execute(query):
        covered.setdefault(due_id, {})[party_id] = CoveredMember(
            party_id=party_id, number=member_number or "", name=name, has_left=has_left
        )
    return {due_id: tuple(members.values()) for due_id, members in covered.items()}


def load_related_ids(session: Session, year: int, party_ids: Collection[int]) -> set[int]:
    """Return the parties with all who are linked to them by a household or by a shared due.

    Only the dues of the season that starts in ``year`` count, and a household that they left during it still does.
    """
    related_ids = set(party_ids)
    while True:
        is_related = (Enrolment.year == year) & Enrolment.party_id.in_(related_ids)
        present = select(HouseholdMember.household_id).where(HouseholdMember.party_id.in_(related_ids))
        former = select(Enrolment.former_household_id).where(is_related)
        households = present.correlate(None).union(former.correlate(None))
        dues = select(Enrolment.due_id).where(is_related)

        housemates = select(HouseholdMember.party_id).where(HouseholdMember.household_id.in_(households))
        leavers = select(Enrolment.party_id).where(
            Enrolment.year == year, Enrolment.former_household_id.in_(households)
        )
        sharers = select(Enrolment.party_id).where(Enrolment.due_id.in_(dues.correlate(None)))
        linked_ids = set(session.scalars(housemates.union(leavers, sharers)))
        if linked_ids <= related_ids:
            return related_ids
        related_ids |= linked_ids
