"""Load the members who are offered when a payer is chosen."""

from __future__ import annotations

from collections import defaultdict
from datetime import date

from sqlalchemy import case, func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import search_key
from secretariat.features.members.models import (
    Contact,
    Membership,
    Party,
)
from secretariat.features.members.queries.search_details import load_search_details
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.rules.members import ENDED


def load_payer_rows(session: Session, on: date) -> tuple[PayerRow, ...]:
    """Load the unarchived current and former members, sorted by name with former members last."""
    has_left = func.min(case((Membership.state.in_(ENDED), 1), else_=0))
    search_columns = (Party.short_name, Party.siret, Party.ridet)
    query = (
        select(Party.id, func.max(Membership.number), Party.name, Party.sort_key, has_left, *search_columns)
        .join(Membership, Membership.party_id == Party.id)
        .where(Party.is_archived.is_(False))
        .group_by(Party.id, Party.name, Party.sort_key, *search_columns)
        .order_by(has_left, Party.sort_key, Party.id)
    )

    people: defaultdict[int, list[str]] = defaultdict(list)
    contacts = select(Contact.organisation_id, Party.name).join(Party, Party.id == Contact.person_id)
    for organisation_id, name in session.execute(contacts.where(Contact.until.is_(None)).order_by(Contact.position)):
        people[organisation_id].append(name)

    details = load_search_details(session, on)
    return tuple(
        PayerRow(
            party_id=id_,
            number=number,
            name=name,
            sort_key=sort_key,
            search_key=search_key(name, number, *people[id_], *others),
            people=tuple(people[id_]),
            has_left=bool(is_gone),
            details=details.get(id_, ""),
        )
        for id_, number, name, sort_key, is_gone, *others in session.execute(query)
    )
