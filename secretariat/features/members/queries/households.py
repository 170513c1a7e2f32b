"""Load households and guardians."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.members.models import Guardianship, HouseholdMember


def load_household_ids(session: Session) -> dict[int, int]:
    """Load the household id of each person who has one, by party id."""
    return dict(session.execute(select(HouseholdMember.party_id, HouseholdMember.household_id)).tuples().all())


def load_guardian_ids(session: Session) -> dict[int, int]:
    """Load the party id of each recorded guardian, by the party id of the child, even one who is now an adult."""
    return dict(session.execute(select(Guardianship.minor_id, Guardianship.guardian_id)).tuples().all())
