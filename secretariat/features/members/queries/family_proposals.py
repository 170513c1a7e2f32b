"""Propose families in an association that an earlier version created (docs/design/members.md#families)."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.association.queries import load_association
from secretariat.features.members.models import Guardianship, Membership, Party
from secretariat.features.members.queries.households import load_guardian_ids, load_relative_ids
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rows import ProposedFamily
from secretariat.features.members.rules.families import PersonGroups, Resident, iter_family_links
from secretariat.features.members.rules.members import ENDED, PartyKind


def load_proposed_families(session: Session, today: date) -> tuple[ProposedFamily, ...]:
    """Load the families that current members and their guardians seem to make; none once the user has answered."""
    association = load_association(session)
    if not association.needs_family_review or not association.member_kind.has_persons:
        return ()

    residents = _load_residents(session)
    relative_ids = load_relative_ids(session)
    existing = PersonGroups((party_id, *others) for party_id, others in relative_ids.items())
    proposed = PersonGroups(existing.list_groups())
    for party_ids in iter_family_links(residents, load_guardian_ids(session), today):
        # Two households that the user keeps apart may be those of separated parents.
        housed_ids = relative_ids.keys() & {id_ for party_id in party_ids for id_ in proposed.get(party_id)}
        if len({existing.get(party_id) for party_id in housed_ids}) <= 1:
            proposed.join(party_ids)

    new_groups = [group for group in proposed.list_groups() if group != existing.get(min(group))]
    families = []
    for group in new_groups:
        names = session.scalars(select(Party.name).where(Party.id.in_(group)).order_by(Party.sort_key))
        families.append(ProposedFamily(party_ids=tuple(sorted(group)), names=tuple(names)))
    return tuple(families)


def _load_residents(session: Session) -> list[Resident]:
    """Load the persons who are current members, and their guardians."""
    member_ids = select_current_memberships(Membership.party_id).where(Membership.state.not_in(ENDED))
    guardian_ids = select(Guardianship.guardian_id).where(Guardianship.minor_id.in_(member_ids))
    query = select(Party).where(
        Party.kind == PartyKind.PERSON,
        Party.is_archived.is_(False),
        Party.id.in_(member_ids) | Party.id.in_(guardian_ids),
    )
    persons = session.scalars(query.order_by(Party.sort_key))
    return [copy_fields(Resident, person, ref=person.id, household_rate="") for person in persons]
