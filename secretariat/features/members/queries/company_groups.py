"""Load the groups of companies. A group that is not a member is an organisation without a membership."""

from __future__ import annotations

from sqlalchemy import exists, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.members.models import Membership, Party, PartyName
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.rows import CompanyGroup
from secretariat.features.members.rules.company_groups import GroupNameIndex, find_group_head
from secretariat.features.members.rules.members import PartyKind


def load_company_groups(session: Session) -> dict[int, CompanyGroup]:
    """Load each company's group by party id, following the whole chain of parents.

    A head belongs to its own group. A company with neither parent nor subsidiary has no key.
    """
    parent = alias(Party, "parent")
    query = (
        select(Party.id, parent.id, parent.name)
        .join(parent, parent.id == Party.parent_id)
        .where(Party.id.not_in(select_absorbed_ids()))
    )
    parent_ids: dict[int, int] = {}
    names: dict[int, str] = {}
    for party_id, parent_id, name in session.execute(query):
        parent_ids[party_id] = parent_id
        names[parent_id] = name

    groups = {}
    for party_id in (*parent_ids, *names):
        head_id = find_group_head(party_id, parent_ids)
        groups[party_id] = CompanyGroup(head_id, names[head_id])
    return groups


def load_outside_groups(session: Session) -> tuple[CompanyGroup, ...]:
    """Load the groups that have a subsidiary and never had a membership, sorted by name."""
    subsidiary = alias(Party, "subsidiary")
    query = select(Party.id, Party.name).where(
        Party.id.in_(select(subsidiary.parent_id).where(subsidiary.parent_id.is_not(None))),
        Party.id.not_in(select_absorbed_ids()),
        Party.kind == PartyKind.ORGANISATION,
        ~exists().where(Membership.party_id == Party.id),
    )
    return tuple(CompanyGroup(*row) for row in session.execute(query.order_by(Party.sort_key, Party.id)))


def load_group_names(session: Session) -> tuple[GroupNameIndex, dict[str, int]]:
    """Load the index of the groups and members that can be named as a parent, and their party ids by recorded name."""
    parent_ids = set(session.scalars(select(Party.parent_id).where(Party.parent_id.is_not(None))))
    query = select(Party.id, Party.name).where(
        Party.id.in_(parent_ids) | exists().where(Membership.party_id == Party.id),
        Party.id.not_in(select_absorbed_ids()),
    )
    names = dict(session.execute(query).all())

    # Of two namesakes, the one that already has subsidiaries is meant.
    index = GroupNameIndex()
    ids: dict[str, int] = {}
    for party_id in sorted(names, key=lambda id_: (id_ not in parent_ids, id_)):
        ids.setdefault(names[party_id], party_id)
        if party_id in parent_ids:
            index.add_group(names[party_id])
        else:
            index.add_company(names[party_id])

    for party_id, former_name in session.execute(select(PartyName.party_id, PartyName.name).order_by(PartyName.id)):
        if party_id in names:
            index.add_company(names[party_id], alias=former_name)
    return index, ids
