"""Load the member data that decides eligibility for dues reductions."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.features.dues.models import Allocation, Payment
from secretariat.features.dues.queries.balance_sql import is_allocation_active
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.reductions import ReductionCriteria, compute_group_ranks
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.rules import PartyKind, State


def load_reduction_criteria(session: Session) -> dict[int, ReductionCriteria]:
    """Load the data that reduction rules need for active, non-honorary members, by party id.

    Runs four SQL statements.
    """
    members = session.execute(
        select(Party.id, Party.kind, Party.founded_on, Membership.joined_on)
        .join(Membership, Membership.party_id == Party.id)
        .join(Category, Category.id == Membership.category_id)
        .where(Membership.state == State.ACTIVE, Party.is_archived.is_(False), Category.is_honorary.is_(False))
    ).all()
    parents = session.execute(select(Party.id, Party.parent_id).where(Party.parent_id.is_not(None)))
    ranks = compute_group_ranks(
        (row.id for row in sorted(members, key=lambda row: (row.joined_on or date.min, row.id))),
        {id_: parent_id for id_, parent_id in parents if parent_id is not None},
    )
    rejoined_ids = set(
        session.scalars(
            select(Membership.party_id).group_by(Membership.party_id).having(func.count(Membership.joined_on) > 1)
        )
    )
    credit_query = (
        select(Payment.party_id, func.sum(Allocation.amount, type_=Cents), func.max(Payment.amount))
        .join(Payment, Payment.id == Allocation.payment_id)
        .where(Allocation.due_id.is_(None), is_allocation_active())
        .group_by(Payment.party_id)
    )
    prepayments = {party_id: (credit, advance) for party_id, credit, advance in session.execute(credit_query)}
    criteria = {}
    for id_, kind, founded_on, joined_on in members:
        credit, advance = prepayments.get(id_, (ZERO, ZERO))
        criteria[id_] = ReductionCriteria(
            founded_on=founded_on,
            is_organisation=kind is PartyKind.ORGANISATION,
            group_rank=ranks[id_],
            first_joined_on=None if id_ in rejoined_ids else joined_on,
            credit=credit,
            advance=advance,
        )
    return criteria
