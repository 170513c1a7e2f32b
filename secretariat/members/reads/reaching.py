"""Where a member is written to by e-mail: one rule for convocations, lists and messages."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import date

from sqlalchemy import and_, select
from sqlalchemy.orm import Session

from secretariat.base.identifiers import can_be_written_to
from secretariat.members.records import Contact, ContactRole, Party
from secretariat.members.rules import Role

LETTERS_TO = (Role.CONVOCATIONS, Role.REPRESENTATIVE, Role.ALTERNATE)
"""Whom letters to an organisation are addressed to: the first role that somebody holds."""

_People = list[tuple[int, Role | None, str]]


class Mailboxes:
    """The addresses of contacts on a day, read once, of all or of these parties.

    ``own`` is always the address on the member's record.
    """

    def __init__(self, session: Session, on: date, party_ids: Collection[int] | None = None) -> None:
        contact, role, person = Contact.__table__.c, ContactRole.__table__.c, Party.__table__.c
        held = and_(
            role.contact_id == contact.id,
            role.since.is_(None) | (role.since <= on),
            role.until.is_(None) | (role.until >= on),
        )
        query = (
            select(contact.organisation_id, contact.person_id, role.role, contact.email, person.email)
            .join(Party.__table__, person.id == contact.person_id)
            .outerjoin(ContactRole.__table__, held)
            .where(
                contact.since.is_(None) | (contact.since <= on),
                contact.until.is_(None) | (contact.until >= on),
            )
            .order_by(contact.organisation_id, contact.position, contact.id)
        )
        if party_ids is not None:
            query = query.where(contact.organisation_id.in_(party_ids) | contact.person_id.in_(party_ids))
        self._people: dict[int, _People] = defaultdict(list)
        self._work: dict[int, list[str]] = defaultdict(list)
        for organisation_id, person_id, held_role, at_work, private in session.execute(query).yield_per(1_000):
            self._people[organisation_id].append((person_id, held_role, at_work or private))
            if at_work:
                self._work[person_id].append(at_work)

    def of_organisation(self, party_id: int, own: str, roles: Sequence[Role] = LETTERS_TO) -> str:
        """Its contact for letters, else its own address, else any contact; empty when nobody can be written to."""
        people = self._people.get(party_id, [])
        chosen = next((email for wanted in roles for _id, role, email in people if role is wanted), "")
        return _first((chosen, own, *(email for _id, _role, email in people)))

    def of_person(self, party_id: int, own: str, organisation_id: int | None = None) -> str:
        """Who sits for an organisation at the address there; else the own address, else any other of the person."""
        there = [email for id_, _role, email in self._people.get(organisation_id or 0, []) if id_ == party_id]
        return _first((*there, own, *self._work.get(party_id, [])))


def _first(addresses: Iterable[str]) -> str:
    return next((each for each in addresses if each and can_be_written_to(each)), "")
