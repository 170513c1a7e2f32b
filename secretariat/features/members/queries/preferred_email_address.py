"""Choose the e-mail address of a member, by the same rule for convocations, lists and messages."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import date

from sqlalchemy import and_, select
from sqlalchemy.orm import Session

from secretariat.core.identifier_validation import has_ascii_local_part
from secretariat.features.members.models import Contact, ContactRole, Party
from secretariat.features.members.rules import ContactRoleKind

LETTER_RECIPIENT_ROLES = (ContactRoleKind.CONVOCATIONS, ContactRoleKind.REPRESENTATIVE, ContactRoleKind.ALTERNATE)
"""Contact roles that receive an organisation's letters, in order of preference."""

_People = list[tuple[int, ContactRoleKind | None, str]]


class MemberEmailResolver:
    """Choose members' e-mail addresses from the contacts on a date, loaded once for all or some parties.

    ``own_email`` is always the address on the member's record.
    """

    def __init__(self, session: Session, on: date, party_ids: Collection[int] | None = None) -> None:
        contact, role, person = Contact.__table__.c, ContactRole.__table__.c, Party.__table__.c
        is_role_held = and_(
            role.contact_id == contact.id,
            role.since.is_(None) | (role.since <= on),
            role.until.is_(None) | (role.until >= on),
        )
        query = (
            select(contact.organisation_id, contact.person_id, role.role, contact.email, person.email)
            .join(Party.__table__, person.id == contact.person_id)
            .outerjoin(ContactRole.__table__, is_role_held)
            .where(
                contact.since.is_(None) | (contact.since <= on),
                contact.until.is_(None) | (contact.until >= on),
            )
            .order_by(contact.organisation_id, contact.position, contact.id)
        )
        if party_ids is not None:
            query = query.where(contact.organisation_id.in_(party_ids) | contact.person_id.in_(party_ids))
        self._people: dict[int, _People] = defaultdict(list)
        self._work_emails: dict[int, list[str]] = defaultdict(list)
        for organisation_id, person_id, held_role, work_email, private_email in session.execute(query).yield_per(1_000):
            self._people[organisation_id].append((person_id, held_role, work_email or private_email))
            if work_email:
                self._work_emails[person_id].append(work_email)

    def get_organisation_email(
        self, party_id: int, own_email: str, roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES
    ) -> str:
        """Return the e-mail of the preferred contact, else of the organisation, else of any contact, else ``""``."""
        people = self._people.get(party_id, [])
        chosen = next((email for wanted in roles for _id, role, email in people if role is wanted), "")
        return _find_first_usable((chosen, own_email, *(email for _id, _role, email in people)))

    def get_person_email(self, party_id: int, own_email: str, organisation_id: int | None = None) -> str:
        """Return a person's e-mail at the given organisation, else ``own_email``, else any other work address."""
        organisation_emails = [
            email for id_, _role, email in self._people.get(organisation_id or 0, []) if id_ == party_id
        ]
        return _find_first_usable((*organisation_emails, own_email, *self._work_emails.get(party_id, [])))


def _find_first_usable(addresses: Iterable[str]) -> str:
    return next((address for address in addresses if address and has_ascii_local_part(address)), "")
