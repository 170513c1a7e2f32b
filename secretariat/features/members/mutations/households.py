"""Group persons into households, within a unit of work."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Household, HouseholdMember, Party
from secretariat.features.members.queries.households import share_household
from secretariat.features.members.rules.members import PartyKind


def group_into_household(unit: WriteUnit, party_ids: Collection[int]) -> int:
    """Put persons in one household, together with those who already live with them, and return its id.

    Raises ``UserError`` for fewer than two persons, or for an organisation.
    """
    if len(set(party_ids)) < 2:
        raise UserError(N_("Select at least two people to make a household."))
    for party_id in party_ids:
        check_is_person(unit, party_id)

    their_households = select(HouseholdMember.household_id).where(HouseholdMember.party_id.in_(party_ids))
    links = unit.session.scalars(
        select(HouseholdMember).where(HouseholdMember.household_id.in_(their_households))
    ).all()
    household_ids = sorted({link.household_id for link in links})

    # The oldest of their households takes in the others.
    household_id = min(household_ids) if household_ids else unit.add(Household()).id
    for link in links:
        link.household_id = household_id
    for party_id in sorted(set(party_ids) - {link.party_id for link in links}):
        unit.add(HouseholdMember(household_id=household_id, party_id=party_id))

    unit.session.flush()
    for former_id in household_ids:
        if former_id != household_id:
            unit.delete(unit.get(Household, former_id))
    return household_id


def move_to_household(unit: WriteUnit, party_id: int, housemate_id: int) -> None:
    """Move one person to another's household, leaving the former housemates together."""
    if not share_household(unit.session, party_id, housemate_id):
        remove_from_household(unit, party_id)
        group_into_household(unit, (party_id, housemate_id))


def remove_from_household(unit: WriteUnit, party_id: int) -> None:
    """Take a person out of their household, if any. A household left with one person is deleted."""
    link = unit.session.scalar(select(HouseholdMember).where(HouseholdMember.party_id == party_id))
    if link is None:
        return
    household_id = link.household_id
    unit.delete(link)

    others = unit.session.scalars(select(HouseholdMember).where(HouseholdMember.household_id == household_id)).all()
    if len(others) == 1:
        unit.delete(others[0])
        unit.delete(unit.get(Household, household_id))


def check_is_person(unit: WriteUnit, party_id: int) -> None:
    """Raise ``UserError`` if the party is an organisation."""
    party = unit.get(Party, party_id)
    if party.kind is not PartyKind.PERSON:
        raise UserError(N_("“{name}” is an organisation. Choose a person."), name=party.name)
