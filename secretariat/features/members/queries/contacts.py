"""Load the contacts of organisations."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import Row, Select, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.members.models import (
    Contact,
    ContactRole,
    Party,
)
from secretariat.features.members.queries.households import select_deceased_ids
from secretariat.features.members.rows import (
    ContactRow,
)
from secretariat.features.members.rules.field_definitions import PERSON_FACTS
from secretariat.features.members.rules.members import ContactRoleKind

RankedContact = Row[int, int, int, date | None, str]
"""A row of ``iter_ranked_contacts``."""

_ROLE_ORDER = {role: rank for rank, role in enumerate(ContactRoleKind)}


def load_contacts(
    session: Session,
    on: date,
    *,
    organisation_ids: Sequence[int] | None = None,
    person_ids: Sequence[int] | None = None,
) -> tuple[ContactRow, ...]:
    """Load the contacts of organisations, or of persons, with their roles on a date, representative first.

    Pass at most 30 000 ids. Without either filter, all contacts are loaded.
    """
    person = alias(Party, "person")
    query = select(Contact, person).join(person, person.id == Contact.person_id)
    role_query = select(ContactRole.contact_id, ContactRole.role).where(
        ContactRole.until.is_(None) | (ContactRole.until >= on),
        ContactRole.since.is_(None) | (ContactRole.since <= on),
    )

    if organisation_ids is not None:
        query = query.where(Contact.organisation_id.in_(organisation_ids))
        role_query = role_query.join(Contact, Contact.id == ContactRole.contact_id).where(
            Contact.organisation_id.in_(organisation_ids)
        )
    if person_ids is not None:
        query = query.where(Contact.person_id.in_(person_ids))
        role_query = role_query.join(Contact, Contact.id == ContactRole.contact_id).where(
            Contact.person_id.in_(person_ids)
        )

    roles: dict[int, list[ContactRoleKind]] = defaultdict(list)
    for contact_id, role in session.execute(role_query):
        roles[contact_id].append(role)

    rows = [
        ContactRow(
            id=contact.id,
            version=contact.version,
            organisation_id=contact.organisation_id,
            person_id=contact.person_id,
            name=party.name,
            function=contact.function,
            **_merge_person_fields(contact, party),
            roles=tuple(sorted(roles[contact.id], key=_ROLE_ORDER.__getitem__)),
            position=contact.position,
            since=contact.since,
            until=contact.until,
        )
        for contact, party in session.execute(query)
    ]
    return tuple(sorted(rows, key=_get_contact_sort_key))


def _get_contact_sort_key(row: ContactRow) -> tuple[int, ...]:
    role_rank = _ROLE_ORDER[row.roles[0]] if row.roles else len(_ROLE_ORDER)
    return row.organisation_id, role_rank, row.position, row.id


def _merge_person_fields(contact: Contact, party: Party) -> dict[str, Any]:
    """Return a person's fields, preferring the e-mail and phone used in the organisation."""
    facts: dict[str, Any] = {name: getattr(party, name) for name in PERSON_FACTS}
    facts["email"] = contact.email or party.email
    facts["phone"] = contact.phone or party.phone
    return facts


def iter_ranked_contacts(session: Session, organisation_id: int | None = None) -> Iterator[tuple[int, RankedContact]]:
    """Yield ``(rank, contact)`` for the current and past contacts of all organisations, or of one.

    The rank is printed on cards and does not change when others leave. A contact has ``id``, ``organisation_id``,
    ``person_id``, ``until`` and ``name``.
    """
    columns = (Contact.id, Contact.organisation_id, Contact.person_id, Contact.until, Party.name)
    query = select(*columns).join(Party, Party.id == Contact.person_id)
    if organisation_id is not None:
        query = query.where(Contact.organisation_id == organisation_id)

    ranks: dict[int, int] = defaultdict(int)
    for contact in session.execute(query.order_by(Contact.organisation_id, Contact.id)):
        ranks[contact.organisation_id] += 1
        yield ranks[contact.organisation_id], contact


def find_contact_ids_by_name(session: Session, on: date, names: Mapping[int, str]) -> list[int]:
    """Return the ids of the current contacts that match ``names``, a map of organisation id to person name."""
    organisation_ids = [organisation_id for organisation_id, name in names.items() if name]
    rows = session.execute(select_current_contacts(on).where(Contact.organisation_id.in_(organisation_ids)))
    return [contact.id for contact, person in rows if person.name == names[contact.organisation_id]]


def load_contact_emails(session: Session, organisation_id: int, on: date) -> dict[int, str]:
    """Load the lower-case e-mail address of each contact who has not left an organisation by a date, by person id."""
    rows = session.execute(select_current_contacts(on).where(Contact.organisation_id == organisation_id))
    return {person.id: (contact.email or person.email).casefold() for contact, person in rows}


def select_current_contacts(on: date) -> Select[Contact, Party]:
    """Build a SELECT of the contacts, each with its person, who are alive and have not left by a date."""
    query = select(Contact, Party).join(Party, Party.id == Contact.person_id)
    return query.where(Contact.until.is_(None) | (Contact.until >= on), Party.id.not_in(select_deceased_ids()))
