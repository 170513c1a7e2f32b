"""Load households and guardians."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from typing import Any

from sqlalchemy import Select, exists, select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import iter_id_filters
from secretariat.features.members.models import Guardianship, HouseholdMember, Membership, Party
from secretariat.features.members.rows import RelativeRow
from secretariat.features.members.rules.age import is_adult, is_minor
from secretariat.features.members.rules.family_mail import format_guardian_name
from secretariat.features.members.rules.members import State


def load_household_ids(session: Session) -> dict[int, int]:
    """Load the household id of each person who has one, by party id."""
    return dict(session.execute(select(HouseholdMember.party_id, HouseholdMember.household_id)).all())


def load_guardian_ids(session: Session) -> dict[int, int]:
    """Load the party id of each recorded guardian, by the party id of the child, even one who is now an adult."""
    return dict(session.execute(select(Guardianship.minor_id, Guardianship.guardian_id)).all())


def load_household_id(session: Session, party_id: int) -> int | None:
    """Load the id of a person's household, or None."""
    return session.scalar(select(HouseholdMember.household_id).where(HouseholdMember.party_id == party_id))


def share_household(session: Session, party_id: int, other_id: int) -> bool:
    """Return whether two persons are in one household."""
    household_id = load_household_id(session, party_id)
    return household_id is not None and household_id == load_household_id(session, other_id)


def load_relative_ids(session: Session) -> dict[int, set[int]]:
    """Load by party id the other living persons of a person's household. Persons without a household are omitted."""
    household_ids = load_household_ids(session)
    deceased_ids = set(session.scalars(select_deceased_ids()))

    living_ids: defaultdict[int, set[int]] = defaultdict(set)  # by household
    for party_id in household_ids.keys() - deceased_ids:
        living_ids[household_ids[party_id]].add(party_id)
    return {party_id: living_ids[household_id] - {party_id} for party_id, household_id in household_ids.items()}


def load_own_relative_ids(session: Session, party_id: int) -> set[int]:
    """Load the ids of the other living persons of one person's household, without reading the other households."""
    return set(session.scalars(_select_own_relative_ids(party_id)))


def _select_own_relative_ids(party_id: int) -> Select[Any]:
    household = select(HouseholdMember.household_id).where(HouseholdMember.party_id == party_id)
    return select(HouseholdMember.party_id).where(
        HouseholdMember.household_id.in_(household),
        HouseholdMember.party_id != party_id,
        ~exists().where(Membership.party_id == HouseholdMember.party_id, Membership.state == State.DECEASED),
    )


def select_deceased_ids() -> Select[Any]:
    """Build a SELECT of the members who have died. They stay in their household, whose dues they may have paid."""
    return select(Membership.party_id).where(Membership.state == State.DECEASED).correlate(None)


def load_housemates(session: Session, party_id: int, on: date) -> tuple[RelativeRow, ...]:
    """Load the other living persons of a person's household, those who are adults on a date first."""
    others = _select_own_relative_ids(party_id)
    return tuple(sorted(_load_relatives(session, others, on), key=lambda row: row.is_minor))


def load_guardian(session: Session, party_id: int, on: date) -> RelativeRow | None:
    """Load a person's recorded guardian, whatever the person's age, or None."""
    guardian = select(Guardianship.guardian_id).where(Guardianship.minor_id == party_id)
    return next(iter(_load_relatives(session, guardian, on)), None)


def load_wards(session: Session, party_id: int, on: date) -> tuple[RelativeRow, ...]:
    """Load the children for whom a person is the guardian on a date."""
    children = select(Guardianship.minor_id).where(Guardianship.guardian_id == party_id)
    return tuple(row for row in _load_relatives(session, children, on) if row.is_minor)


def load_children(session: Session, guardian_ids: Collection[int]) -> defaultdict[int, list[Party]]:
    """Load by guardian id the persons of whom she is the recorded guardian, even those who are now adults."""
    children = defaultdict[int, list[Party]](list)
    query = select(Guardianship.guardian_id, Party).join(Party, Party.id == Guardianship.minor_id)
    for condition in iter_id_filters(Guardianship.guardian_id, guardian_ids):
        for guardian_id, child in session.execute(query.where(condition)):
            children[guardian_id].append(child)
    return children


def is_ward(child: Party, on: date) -> bool:
    """Return whether a person's recorded guardian still acts for her on a date."""
    return not is_adult(child.born_on, on)


def _load_relatives(session: Session, party_ids: Select[Any], on: date) -> list[RelativeRow]:
    query = select(
        Party,
        exists().where(Membership.party_id == Party.id),
        exists().where(Guardianship.minor_id == Party.id).correlate(Party),
    ).where(Party.id.in_(party_ids.correlate(None)))

    return [
        RelativeRow(
            party_id=party.id,
            version=party.version,
            name=format_guardian_name(party.civility, party.first_name, party.name),
            first_name=party.first_name,
            last_name=party.last_name,
            email=party.email,
            phone=party.mobile or party.phone,
            is_member=bool(is_member),
            is_minor=is_ward(party, on) if has_guardian else is_minor(party.born_on, on),
        )
        for party, is_member, has_guardian in session.execute(query.order_by(Party.sort_key, Party.id))
    ]
