"""What the rules of reduction look at in members."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.dues.reads.ledger import counts
from secretariat.dues.records import Allocation, Payment
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.reductions import Circumstances, group_ranks
from secretariat.members.records import Category, Membership, Party
from secretariat.members.rules import PartyKind, State
from secretariat.store.types import Cents


def circumstances(session: Session) -> dict[int, Circumstances]:
    """Those of the active members who are not honorary, by party. Four statements."""
    members = session.execute(
        select(Party.id, Party.kind, Party.founded_on, Membership.joined_on)
        .join(Membership, Membership.party_id == Party.id)
        .join(Category, Category.id == Membership.category_id)
        .where(Membership.state == State.ACTIVE, Party.is_archived.is_(False), Category.is_honorary.is_(False))
    ).all()
    parents = session.execute(select(Party.id, Party.parent_id).where(Party.parent_id.is_not(None)))
    ranks = group_ranks(
        (row.id for row in sorted(members, key=lambda row: (row.joined_on or date.min, row.id))),
        {id_: parent_id for id_, parent_id in parents if parent_id is not None},
    )
    came_back = set(
        session.scalars(
            select(Membership.party_id).group_by(Membership.party_id).having(func.count(Membership.joined_on) > 1)
        )
    )
    held = (
        select(Payment.party_id, func.sum(Allocation.amount, type_=Cents), func.max(Payment.amount))
        .join(Payment, Payment.id == Allocation.payment_id)
        .where(Allocation.due_id.is_(None), counts())
        .group_by(Payment.party_id)
    )
    ahead = {party_id: (credit, advance) for party_id, credit, advance in session.execute(held)}
    found = {}
    for id_, kind, founded_on, joined_on in members:
        credit, advance = ahead.get(id_, (ZERO, ZERO))
        found[id_] = Circumstances(
            founded_on=founded_on,
            is_organisation=kind is PartyKind.ORGANISATION,
            group_rank=ranks[id_],
            first_joined_on=None if id_ in came_back else joined_on,
            credit=credit,
            advance=advance,
        )
    return found
