"""Load the categories, colleges and domains of competence into which members are sorted."""

from __future__ import annotations

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.members.models import (
    Category,
    College,
    CompetenceDomain,
    Membership,
    PartyDomain,
)
from secretariat.features.members.rows import (
    CategoryRow,
    CollegeRow,
    DomainRow,
)


def load_categories(session: Session) -> tuple[CategoryRow, ...]:
    """Load all member categories in display order, with their membership counts."""
    used = func.count(Membership.id)
    query = (
        select(Category, used)
        .join(Membership, Membership.category_id == Category.id, isouter=True)
        .group_by(Category.id)
        .order_by(Category.position, Category.id)
    )
    return tuple(
        CategoryRow(
            id=row.id,
            version=row.version,
            name=row.name,
            position=row.position,
            is_voting=row.is_voting,
            is_honorary=row.is_honorary,
            votes=row.votes,
            is_per_household=row.is_per_household,
            used_count=count,
        )
        for row, count in session.execute(query)
    )


def load_colleges(session: Session) -> tuple[CollegeRow, ...]:
    """Load all colleges in display order, with their membership counts."""
    query = (
        select(College, func.count(Membership.id))
        .join(Membership, Membership.college_id == College.id, isouter=True)
        .group_by(College.id)
        .order_by(College.position, College.id)
    )
    return tuple(
        CollegeRow(
            id=row.id, version=row.version, name=row.name, position=row.position, weight=row.weight, used_count=count
        )
        for row, count in session.execute(query)
    )


def load_domains(session: Session) -> tuple[DomainRow, ...]:
    """Load all domains of competence in alphabetical order, with their usage counts."""
    query = (
        select(CompetenceDomain.id, CompetenceDomain.name, func.count(PartyDomain.id))
        .join(PartyDomain, PartyDomain.domain_id == CompetenceDomain.id, isouter=True)
        .group_by(CompetenceDomain.id, CompetenceDomain.name, CompetenceDomain.folded_name)
        .order_by(CompetenceDomain.folded_name)
    )
    return tuple(DomainRow(id=id_, name=name, used_count=count) for id_, name, count in session.execute(query))
