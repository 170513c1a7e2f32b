"""Resolve new contacts to person records: reuse existing persons and insert new ones only once."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import func, literal_column

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.commands import NewContact
from secretariat.features.members.models import Party
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.rules.field_definitions import PERSON_FACTS
from secretariat.features.members.rules.members import PartyKind, build_party_sort_key, format_party_name

Row = dict[str, Any]


def build_contact_values(organisation_id: int, person_id: int, contact: NewContact, position: int, since: date) -> Row:
    """Build the column values of a contact.

    Phone and e-mail are stored on the contact because a person may use other ones elsewhere.
    """
    return {
        "organisation_id": organisation_id,
        "person_id": person_id,
        "function": contact.function,
        "email": contact.email,
        "phone": contact.phone,
        "position": position,
        "since": since,
    }


class ContactPersonResolver:
    """Map each contact of a batch to an existing person, or to a new one that is inserted once."""

    def __init__(self, unit: WriteUnit, contacts: Sequence[NewContact]) -> None:
        contacts = [contact for contact in contacts if contact.person_id is None]
        self._existing_ids = find_existing_persons(unit, contacts)
        self._new_contacts: list[NewContact] = []
        self._new_indexes: dict[object, int] = {}
        self._new_ids: list[int] = []

        for contact in contacts:
            key = _get_batch_key(contact)
            if key not in self._existing_ids and key not in self._new_indexes:
                self._new_indexes[key] = len(self._new_contacts)
                self._new_contacts.append(contact)

    @property
    def count(self) -> int:
        """Return the number of persons to insert."""
        return len(self._new_contacts)

    def assign_ids(self, ids: list[int]) -> None:
        """Set the party ids reserved for the new persons."""
        self._new_ids = ids

    def get_person_id(self, contact: NewContact) -> int:
        """Return the contact's person id: the one given, an existing match, or the one just inserted."""
        if contact.person_id is not None:
            return contact.person_id

        key = _get_batch_key(contact)
        if key in self._existing_ids:
            return self._existing_ids[key]
        return self._new_ids[self._new_indexes[key]]

    def build_rows(self) -> list[Row]:
        """Build the party rows of the new persons."""
        pairs = zip(self._new_ids, self._new_contacts, strict=True)
        return [build_person_values(party_id, contact) for party_id, contact in pairs]


def _get_batch_key(contact: NewContact) -> object:
    """Return what identifies a person within a batch. Contacts without an e-mail are never taken for one another."""
    return build_person_key(contact) or id(contact)


def build_person(contact: NewContact) -> Party:
    """Build the record of a new contact's person, which gets its id when it is added."""
    return Party(**_build_person_fields(contact))


def build_person_values(party_id: int, contact: NewContact) -> Row:
    """Build the column values of a new contact's person, for a bulk insertion with an id reserved beforehand."""
    return {"id": party_id, **_build_person_fields(contact)}


def _build_person_fields(contact: NewContact) -> Row:
    name = format_party_name(PartyKind.PERSON, "", contact.first_name, contact.last_name) or _("Unnamed person")
    return {
        "kind": PartyKind.PERSON,
        "name": name,
        "sort_key": build_party_sort_key(PartyKind.PERSON, name, contact.first_name, contact.last_name),
        "folded_name": name_key(name),
        # The phone is stored on the contact: see ``build_contact_values``.
        **{field: getattr(contact, field) for field in PERSON_FACTS if field != "phone"},
        "extra": {},
    }


def build_person_key(contact: NewContact) -> tuple[str, str] | None:
    """Return the ``(name key, e-mail)`` that identifies a contact's person, or None without an e-mail."""
    return (name_key(contact.first_name + contact.last_name), contact.email.lower()) if contact.email else None


def find_existing_persons(unit: WriteUnit, contacts: Sequence[NewContact]) -> dict[object, int]:
    """Return the ids of stored persons who have a contact's e-mail, keyed as by :func:`build_person_key`."""
    emails = {contact.email.lower() for contact in contacts if contact.email}

    is_person = Party.kind == literal_column("'person'")  # a literal, or the partial index is not used
    query = unit.session.query(Party.id, Party.folded_name, Party.email).filter(
        is_person, Party.id.not_in(select_absorbed_ids())
    )

    ids: dict[object, int] = {}
    for chunk in chunk_ids(emails):
        for row in query.filter(func.lower(Party.email).in_(chunk)):
            ids.setdefault((row.folded_name, row.email.lower()), row.id)
    return ids
