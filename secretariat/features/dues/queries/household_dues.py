"""Load whom the dues of households cover."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Due, DueCover
from secretariat.features.dues.rows import CoveredMember
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.rules import ENDED


def is_due_of(party_ids: Collection[int | None]) -> ColumnElement[bool]:
    """Build the SQL condition that a due counts for one of the parties, who holds it or is covered by it."""
    covering = select(DueCover.due_id).where(DueCover.party_id.in_(party_ids)).correlate(None)
    return Due.party_id.in_(party_ids) | Due.id.in_(covering)


def has_household_dues() -> ColumnElement[bool]:
    """Build the SQL condition that any due covers several members, which saves a query where none does."""
    return select(func.max(DueCover.id)).correlate(None).scalar_subquery().is_not(None)


def load_covered_members(session: Session, *conditions: ColumnElement[bool]) -> dict[int, tuple[CoveredMember, ...]]:
    """Load by due id the members other than its holder whom a due covers, for the dues matching the conditions."""
    is_member = exists().where(Membership.party_id == Party.id, Membership.state.not_in(ENDED)).correlate(Party)
    number = select(func.max(Membership.number)).where(Membership.party_id == Party.id).correlate(Party)
    query = (
        select(DueCover.due_id, Party.id, number.scalar_subquery(), Party.name, Party.is_archived | ~is_member)
        .join(Party, Party.id == DueCover.party_id)
        .join(Due, Due.id == DueCover.due_id)
        .where(DueCover.party_id != Due.party_id, *conditions)  # a merge can make them the same
        .order_by(DueCover.id)
    )
    covered: dict[int, dict[int, CoveredMember]] = {}
    for due_id, party_id, member_number, name, has_left in session.execute(query):
        covered.setdefault(due_id, {})[party_id] = CoveredMember(
            party_id=party_id, number=member_number or "", name=name, has_left=has_left
        )
    return {due_id: tuple(members.values()) for due_id, members in covered.items()}
