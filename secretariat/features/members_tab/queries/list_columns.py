"""Load, for all members at once, the list's columns that come from other tables."""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.members.models import (
    SIZE_MODELS,
    Contact,
    ContactRole,
    Guardianship,
    HouseholdMember,
    Party,
)
from secretariat.features.members.rules.age import is_adult
from secretariat.features.members.rules.family_mail import format_guardian_name
from secretariat.features.members.rules.members import ContactRoleKind
from secretariat.features.members.rules.sizes import SizeMeasure

FETCH_SIZE = 1_000


class ListedGuardian(NamedTuple):
    """Hold what the member list shows of a child's legal guardian."""

    party_id: int | None
    name: str
    email: str
    phone: str


def load_household_names(session: Session) -> dict[int, str]:
    """Return, by party id, the names of all persons of the household, joined by commas."""
    query = select(HouseholdMember.household_id, Party.id, Party.name).join(Party, Party.id == HouseholdMember.party_id)
    households: dict[int, dict[int, str]] = defaultdict(dict)
    for household_id, party_id, name in session.execute(query.order_by(Party.sort_key)):
        households[household_id][party_id] = name
    return {party_id: ", ".join(names.values()) for names in households.values() for party_id in names}


def load_guardians(session: Session, on: date) -> dict[int, ListedGuardian]:
    """Return the guardian of each child who is under 18 on a date, by the child's party id."""
    child = Party.__table__.alias("child")
    columns = (Party.id, Party.civility, Party.first_name, Party.name, Party.email, Party.phone, Party.mobile)
    query = (
        select(Guardianship.minor_id, child.c.born_on, *columns)
        .join(Party, Party.id == Guardianship.guardian_id)
        .join(child, child.c.id == Guardianship.minor_id)
    )
    return {
        minor_id: ListedGuardian(id_, format_guardian_name(civility, first_name, name), email, mobile or phone)
        for minor_id, born_on, id_, civility, first_name, name, email, phone, mobile in session.execute(query)
        if not is_adult(born_on, on)
    }


def load_latest_headcounts(session: Session, on: date, measure: SizeMeasure = SizeMeasure.HEADCOUNT) -> dict[int, int]:
    """Return the latest headcount, or figure of another measure, on or before a date, by party id."""
    table = SIZE_MODELS[measure].__table__.c
    query = (
        select(table.party_id, table["count"]).where(table.counted_on <= on).order_by(table.party_id, table.counted_on)
    )
    return dict(session.execute(query).all())


def load_representative_names(session: Session, on: date) -> dict[int, tuple[str, str]]:
    """Return the (name, normalized name) of each organisation's representative on a date."""
    contact = Contact.__table__.c
    role = ContactRole.__table__.c
    person = Party.__table__.c
    query = (
        select(contact.organisation_id, person.name, person.folded_name)
        .join(ContactRole.__table__, role.contact_id == contact.id)
        .join(Party.__table__, person.id == contact.person_id)
        .where(
            role.role == ContactRoleKind.REPRESENTATIVE,
            role.since.is_(None) | (role.since <= on),
            role.until.is_(None) | (role.until >= on),
        )
        .order_by(role.id)
    )
    return {id_: (name, folded) for id_, name, folded in session.execute(query).yield_per(FETCH_SIZE)}
