"""Group persons into households, within a unit of work."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Household, HouseholdMember, Party
from secretariat.features.members.queries.households import share_household
from secretariat.features.members.rules.members import PartyKind


def group_into_household(unit: WriteUnit, party_ids: Collection[int]) -> int:
    """Put persons in one household, together with those who already live with them, and return its id.

    Raises ``UserError`` for fewer than two persons, or for an organisation.
    """
    return group_into_households(unit, [party_ids])[0]


def group_into_households(unit: WriteUnit, groups: Sequence[Collection[int]]) -> list[int]:
    """Do what :func:`group_into_household` does for many groups at once. No two may have people of one household."""
    if any(len(set(group)) < 2 for group in groups):
        raise UserError(N_("Select at least two people to make a household."))
    persons = load_persons(unit, {party_id for group in groups for party_id in group})

    household_ids = {}
    links: dict[int, list[HouseholdMember]] = defaultdict(list)
    for condition in iter_id_filters(HouseholdMember.party_id, persons):
        their_households = select(HouseholdMember.household_id).where(condition)
        for link in unit.session.scalars(
            select(HouseholdMember).where(HouseholdMember.household_id.in_(their_households))
        ):
            household_ids[link.party_id] = link.household_id
            links[link.household_id].append(link)

    former_ids = [sorted({household_ids[id_] for id_ in group if id_ in household_ids}) for group in groups]
    new_households = iter(unit.add_all([Household() for ids in former_ids if not ids]))
    # The oldest of their households takes in the others.
    kept_ids = [ids[0] if ids else next(new_households).id for ids in former_ids]

    new_links = []
    for group, ids, household_id in zip(groups, former_ids, kept_ids, strict=True):
        for link in (link for former_id in ids[1:] for link in links[former_id]):
            link.household_id = household_id
        newcomer_ids = sorted({id_ for id_ in group if id_ not in household_ids})
        new_links += [HouseholdMember(household_id=household_id, party_id=id_) for id_ in newcomer_ids]
    unit.add_all(new_links)

    for former_id in (former_id for ids in former_ids for former_id in ids[1:]):
        unit.delete(unit.get(Household, former_id))
    return kept_ids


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


def load_persons(unit: WriteUnit, party_ids: Collection[int]) -> dict[int, Party]:
    """Load records by party id. Raises ``UserError`` if one is an organisation's, or no longer exists."""
    parties: dict[int, Party] = {}
    for condition in iter_id_filters(Party.id, party_ids):
        parties |= {party.id: party for party in unit.session.scalars(select(Party).where(condition))}

    for party_id in party_ids:
        party = unit.get(Party, party_id)
        if party.kind is not PartyKind.PERSON:
            raise UserError(N_("“{name}” is an organisation. Choose a person."), name=party.name)
    return parties
