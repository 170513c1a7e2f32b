"""Load the people who may be chosen to hold a mandate."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import alias
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.members.models import Contact, Erasure, Membership, Party, PartyMerge
from secretariat.features.members.queries.search_details import load_search_details
from secretariat.features.members.rules.members import PartyKind


def load_person_choices(session: Session, on: date, kept_ids: Sequence[int] = ()) -> tuple[CommitteePersonChoice, ...]:
    """Load every person for selection: once per organisation represented, or once if there is none.

    Merged and erased people are left out, except ``kept_ids``, whom the records being edited already name.
    """
    gone_ids = select(PartyMerge.absorbed_id).union(select(Erasure.party_id).where(Erasure.party_id.is_not(None)))

    person = alias(Party, "person")
    organisation = alias(Party, "organisation")
    query = (
        select(person.id, person.name, person.civility, organisation.id, organisation.name)
        .outerjoin(Contact, (Contact.person_id == person.id) & Contact.until.is_(None))
        .outerjoin(organisation, organisation.id == Contact.organisation_id)
        .where(person.kind == PartyKind.PERSON, person.id.not_in(gone_ids) | person.id.in_(kept_ids))
        .order_by(person.sort_key, person.id, organisation.sort_key)
    )

    details = load_search_details(session, on)
    return tuple(
        CommitteePersonChoice(
            person_id=person_id,
            name=name,
            civility=civility,
            organisation_id=organisation_id,
            organisation=organisation_name or "",
            search_key=search_key(name, organisation_name or ""),
            details=details.get(person_id, ""),
        )
        for person_id, name, civility, organisation_id, organisation_name in session.execute(query)
    )


def load_organisation_names(session: Session) -> dict[int, str]:
    """Load by id the names of the organisations that somebody may represent."""
    represented_ids = select(Contact.organisation_id).union(
        select(Mandate.organisation_id), select(Membership.party_id)
    )
    query = select(Party.id, Party.name).where(Party.kind == PartyKind.ORGANISATION, Party.id.in_(represented_ids))
    return {row.id: row.name for row in session.execute(query.order_by(Party.sort_key))}
