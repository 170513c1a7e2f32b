"""End or merge the household and the guardianships of a person together."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Guardianship, HouseholdMember
from secretariat.features.members.mutations.guardians import end_guardianships
from secretariat.features.members.mutations.households import group_into_household, remove_from_household
from secretariat.features.members.queries.households import load_housemates


def unlink_person(unit: WriteUnit, party_id: int) -> set[int]:
    """End a person's household and guardianships, as child and as guardian; return the ids of their relatives."""
    relative_ids = {row.party_id for row in load_housemates(unit.session, party_id, unit.now.date())}
    remove_from_household(unit, party_id)
    for link in unit.session.scalars(select(Guardianship).filter_by(minor_id=party_id)).all():
        relative_ids.add(link.guardian_id)
        unit.delete(link)
    end_guardianships(unit, party_id)
    return relative_ids


def merge_family_links(unit: WriteUnit, kept_id: int, absorbed_id: int) -> None:
    """Prepare a merge: join two households, and drop the guardianships that would be reflexive or double."""
    session = unit.session
    both = (kept_id, absorbed_id)
    household_links = session.scalars(select(HouseholdMember).where(HouseholdMember.party_id.in_(both))).all()
    both_have_household = len(household_links) == len(both)
    if both_have_household:
        group_into_household(unit, both)
        remove_from_household(unit, absorbed_id)

    # One guardianship stays: that of the kept record, if it has a valid one.
    links = session.scalars(select(Guardianship).where(Guardianship.minor_id.in_(both))).all()
    valid_links = {link.minor_id: link for link in links if link.guardian_id not in both}
    kept_link = valid_links.get(kept_id) or valid_links.get(absorbed_id)
    for link in links:
        if link is not kept_link:
            unit.delete(link)
