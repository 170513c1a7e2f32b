"""Set, end or merge the household and the guardianships of a person together."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.models import Guardianship, HouseholdMember
from secretariat.features.members.mutations.guardians import (
    end_guardianships,
    release_guardian,
    set_guardian,
    set_guardian_details,
)
from secretariat.features.members.mutations.households import (
    group_into_household,
    move_to_household,
    remove_from_household,
)
from secretariat.features.members.queries.households import load_housemates, share_household


def link_relatives(unit: WriteUnit, party_id: int, command: AddMember | EditMember) -> None:
    """Give a person the household and the guardian that a command names.

    Raises ``UserError`` if the command puts her in two households.
    """
    housemate_id = command.housemate_id
    if isinstance(housemate_id, int):
        move_to_household(unit, party_id, housemate_id)
    elif housemate_id is None and isinstance(command, EditMember):
        remove_from_household(unit, party_id)

    if not isinstance(command.guardian, Unchanged):
        set_guardian(unit, party_id, command.guardian, joins_family=command.joins_guardian_family)
    if isinstance(housemate_id, int) and not share_household(unit.session, party_id, housemate_id):
        raise UserError(
            N_(
                "The legal guardian belongs to another family. Clear “Same family as…”, or untick “Same family as "
                "the legal guardian”."
            )
        )

    if command.guardian_details is not None:
        set_guardian_details(unit, party_id, command.guardian_details)


def unlink_person(unit: WriteUnit, party_id: int) -> set[int]:
    """End a person's household and guardianships, as child and as guardian; return the ids of their relatives."""
    relative_ids = {row.party_id for row in load_housemates(unit.session, party_id, unit.now.date())}
    remove_from_household(unit, party_id)
    for link in unit.session.scalars(select(Guardianship).filter_by(minor_id=party_id)).all():
        relative_ids.add(link.guardian_id)
        unit.delete(link)
        release_guardian(unit, link.guardian_id)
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
            release_guardian(unit, link.guardian_id)
