"""Load households and guardians."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import Select, exists, select
from sqlalchemy.orm import Session

from secretariat.features.members.models import Guardianship, HouseholdMember, Membership, Party
from secretariat.features.members.rows import RelativeRow
from secretariat.features.members.rules.age import is_adult, is_minor
from secretariat.features.members.rules.members import State


def load_household_ids(session: Session) -> dict[int, int]:
    """Load the household id of each person who has one, by party id."""
    return dict(session.execute(select(HouseholdMember.party_id, HouseholdMember.household_id)).all())


def load_guardian_ids(session: Session) -> dict[int, int]:
    """Load the party id of each recorded guardian, by the party id of the child, even one who is now an adult."""
    return dict(session.execute(select(Guardianship.minor_id, Guardianship.guardian_id)).all())


def load_relative_ids(session: Session, on: date) -> dict[int, set[int]]:
    """Load by party id a person's living housemates, guardian and wards, and the other wards of her guardian.

    Only those who are children on the date count as wards. Persons without a relative are omitted.
    """
    households: dict[int, set[int]] = {}
    for party_id, household_id in load_household_ids(session).items():
        households.setdefault(household_id, set()).add(party_id)

    families: dict[int, set[int]] = {}  # by guardian
    query = select(Guardianship.guardian_id, Party.id, Party.born_on).join(Party, Party.id == Guardianship.minor_id)
    for guardian_id, child_id, born_on in session.execute(query):
        if not is_adult(born_on, on):
            families.setdefault(guardian_id, {guardian_id}).add(child_id)

    deceased_ids = set(session.scalars(select_deceased_ids()))
    relative_ids: dict[int, set[int]] = {}
    for group in (*households.values(), *families.values()):
        for party_id in group:
            relative_ids.setdefault(party_id, set()).update(group - deceased_ids - {party_id})
    return relative_ids


def select_deceased_ids() -> Select[Any]:
    """Build a SELECT of the members who have died. They stay in their household, whose dues they may have paid."""
    return select(Membership.party_id).where(Membership.state == State.DECEASED).correlate(None)


def load_housemates(session: Session, party_id: int, on: date) -> tuple[RelativeRow, ...]:
    """Load the other living persons of a person's household, those who are adults on a date first."""
    household = select(HouseholdMember.household_id).where(HouseholdMember.party_id == party_id)
    others = select(HouseholdMember.party_id).where(
        HouseholdMember.household_id.in_(household),
        HouseholdMember.party_id != party_id,
        ~exists().where(Membership.party_id == HouseholdMember.party_id, Membership.state == State.DECEASED),
    )
    return tuple(sorted(_load_relatives(session, others, on), key=lambda row: row.is_minor))


def load_guardian(session: Session, party_id: int, on: date) -> RelativeRow | None:
    """Load a person's recorded guardian, whatever the person's age, or None."""
    guardian = select(Guardianship.guardian_id).where(Guardianship.minor_id == party_id)
    return next(iter(_load_relatives(session, guardian, on)), None)


def load_wards(session: Session, party_id: int, on: date) -> tuple[RelativeRow, ...]:
    """Load the children for whom a person is the guardian on a date."""
    children = select(Guardianship.minor_id).where(Guardianship.guardian_id == party_id)
    return tuple(row for row in _load_relatives(session, children, on) if row.is_minor)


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
            name=party.name,
            first_name=party.first_name,
            last_name=party.last_name,
            email=party.email,
            phone=party.mobile or party.phone,
            is_member=bool(is_member),
            is_minor=not is_adult(party.born_on, on) if has_guardian else is_minor(party.born_on, on),
        )
        for party, is_member, has_guardian in session.execute(query.order_by(Party.sort_key, Party.id))
    ]
