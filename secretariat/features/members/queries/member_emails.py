"""Choose the e-mail address of a member among its own and those of its contacts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import date

from sqlalchemy import and_, select
from sqlalchemy.orm import Session

from secretariat.core.email_validation import has_ascii_local_part
from secretariat.features.members.models import (
    Contact,
    ContactRole,
    Party,
)
from secretariat.features.members.queries.households import select_deceased_ids
from secretariat.features.members.rules.email_owners import is_general_email
from secretariat.features.members.rules.members import ContactRoleKind

LETTER_RECIPIENT_ROLES = (ContactRoleKind.CONVOCATIONS, ContactRoleKind.REPRESENTATIVE, ContactRoleKind.ALTERNATE)
"""Contact roles that receive an organisation's letters, in order of preference."""

DUES_RECIPIENT_ROLES = (ContactRoleKind.INVOICING, ContactRoleKind.REPRESENTATIVE, ContactRoleKind.ALTERNATE)
"""Contact roles that receive an organisation's dues calls, in order of preference."""


# (person id, role held or None, e-mail address), once for each role of each contact.
_People = list[tuple[int, ContactRoleKind | None, str]]


class MemberEmailResolver:
    """Choose members' e-mail addresses from the contacts on a date, loaded once for all or some parties.

    ``own_email`` is always the address on the member's record.
    """

    def __init__(self, session: Session, on: date, party_ids: Collection[int] | None = None) -> None:
        contact = Contact.__table__.c
        role = ContactRole.__table__.c
        person = Party.__table__.c

        is_role_held = and_(
            role.contact_id == contact.id,
            role.since.is_(None) | (role.since <= on),
            role.until.is_(None) | (role.until >= on),
        )
        is_gone = (contact.until < on) | contact.person_id.in_(select_deceased_ids())
        query = (
            select(contact.organisation_id, contact.person_id, role.role, contact.email, person.email)
            .add_columns(is_gone.label("is_gone"), contact.until)
            .join(Party.__table__, person.id == contact.person_id)
            .outerjoin(ContactRole.__table__, is_role_held)
            .where(contact.since.is_(None) | (contact.since <= on))
            .order_by(contact.organisation_id, contact.position, contact.id)
        )
        if party_ids is not None:
            query = query.where(contact.organisation_id.in_(party_ids) | contact.person_id.in_(party_ids))

        self._people: dict[int, _People] = defaultdict(list)
        self._work_emails: dict[int, list[str]] = defaultdict(list)
        self._left_emails: dict[int, set[str]] = defaultdict(set)
        self._deceased_emails: dict[int, set[str]] = defaultdict(set)

        for row in session.execute(query).yield_per(1_000):
            organisation_id, person_id, held_role, work_email, private_email, has_gone, until = row
            if not has_gone:
                self._people[organisation_id].append((person_id, held_role, work_email or private_email))
                if work_email:
                    self._work_emails[person_id].append(work_email)
            elif until is not None and until < on:
                self._left_emails[organisation_id].add(work_email.casefold())
            else:  # a death recorded on the person's own membership does not end the contact
                self._deceased_emails[organisation_id] |= {work_email.casefold(), private_email.casefold()}

    def is_contact(self, person_id: int, organisation_id: int) -> bool:
        """Return whether a person is alive and still a contact of an organisation."""
        return any(id_ == person_id for id_, _role, _email in self._people.get(organisation_id, ()))

    def has_left_address(self, person_id: int, email: str, organisation_id: int) -> bool:
        """Return whether an address belongs to a job that the person no longer has."""
        is_former = email.casefold() in self._left_emails.get(organisation_id, ())
        return is_former and not self.is_contact(person_id, organisation_id)

    def get_organisation_email(
        self, party_id: int, own_email: str, roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES
    ) -> str:
        """Return the e-mail of the preferred contact, else of the organisation, else of any contact, else ``""``.

        A contact who only handles invoices gets nothing else, unless the organisation has no contact for ``roles``.
        """
        people = self._people.get(party_id, [])
        if own_email.casefold() in self._deceased_emails.get(party_id, ()) and not is_general_email(own_email):
            own_email = ""

        preferred = self._find_role_email(people, roles)
        if ContactRoleKind.INVOICING not in roles and any(role in roles for _id, role, _email in people):
            people = [person for person in people if person[1] is not ContactRoleKind.INVOICING]
        return find_first_usable_email((preferred, own_email, *(email for _id, _role, email in people)))

    @staticmethod
    def _find_role_email(people: _People, roles: Sequence[ContactRoleKind]) -> str:
        """Return the e-mail, even an empty one, of the holder of the first of ``roles`` that anybody holds."""
        for wanted in roles:
            for _person_id, role, email in people:
                if role is wanted:
                    return email
        return ""

    def get_person_email(self, party_id: int, own_email: str, organisation_id: int | None = None) -> str:
        """Return a person's e-mail at the given organisation, else ``own_email``, else any other work address."""
        if organisation_id and self.has_left_address(party_id, own_email, organisation_id):
            own_email = ""
        people = [] if organisation_id is None else self._people.get(organisation_id, [])
        organisation_emails = [email for id_, _role, email in people if id_ == party_id]
        return find_first_usable_email((*organisation_emails, own_email, *self._work_emails.get(party_id, [])))


def find_first_usable_email(addresses: Iterable[str]) -> str:
    """Return the first address that is not empty and has only ASCII before its « @ », or ``""``."""
    return next((address for address in addresses if address and has_ascii_local_part(address)), "")
