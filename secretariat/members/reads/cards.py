"""The cards of members, and whose names they bear."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet, logo
from secretariat.association.rows import AssociationSheet
from secretariat.association.rules import Period, membership_period
from secretariat.members.reads import former_numbers, present_memberships, ranked_contacts
from secretariat.members.records import Category, College, ContactRole, Membership, Party
from secretariat.members.rows import CardRow, CardsDraft
from secretariat.members.rules import Role, State


class CardContact(NamedTuple):
    """A present contact of an organisation; its ``rank`` stays when others leave."""

    rank: int
    person_id: int
    name: str
    is_representative: bool

    def number(self, member_number: str) -> str:
        """That of the contact's own card: ``0042-02``."""
        return f"{member_number}-{self.rank:02d}"


def card_contacts(session: Session) -> dict[int, list[CardContact]]:
    """The present contacts of each organisation, by its party id."""
    is_held = (ContactRole.role == Role.REPRESENTATIVE, ContactRole.until.is_(None))
    representatives = set(session.scalars(select(ContactRole.contact_id).where(*is_held)))
    found: dict[int, list[CardContact]] = {}
    for rank, contact in ranked_contacts(session):
        if contact.until is None:
            made = CardContact(rank, contact.person_id, contact.name, contact.id in representatives)
            found.setdefault(contact.organisation_id, []).append(made)
    return found


def card_bearers(session: Session) -> dict[str, int]:
    """The party that each card names, by its number: a contact, the representative of a member, else the member."""
    contacts, bearers = card_contacts(session), dict[str, int]()
    for party_id, number in session.execute(present_memberships(Membership.party_id, Membership.number)):
        people = contacts.get(party_id, ())
        bearers |= {each.number(number): each.person_id for each in people}
        bearers[number] = next((each.person_id for each in people if each.is_representative), party_id)
    return bearers | {old: bearers[now] for old, now in former_numbers(session).items() if now in bearers}


def year_of_cards(association: AssociationSheet, day: date) -> str:
    """What the membership year of a day is called: « 2027 », « 2026-2027 »."""
    return membership_period(association.year_kind, association.year_start_month, day).label


def cards_draft(
    session: Session, day: date, party_ids: Collection[int] | None = None, *, with_contacts: bool = False
) -> CardsDraft:
    """The cards of the active members (or of these) for the year of a day, or those of their contacts."""
    association = association_sheet(session)
    cards = _cards(session, association, day, party_ids, with_contacts)
    year = year_of_cards(association, day)
    return CardsDraft(association=association, logo=logo(session), year_label=year, cards=cards)


def _cards(
    session: Session,
    association: AssociationSheet,
    day: date,
    party_ids: Collection[int] | None,
    with_contacts: bool,
) -> tuple[CardRow, ...]:
    query = (
        select(Membership, Party.name, Category.name, College.name)
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .outerjoin(College, College.id == Membership.college_id)
        .where(Membership.state == State.ACTIVE)
        .order_by(Party.sort_key, Membership.number, Membership.id)
    )
    people = card_contacts(session)
    rows: list[CardRow] = []
    for membership, name, category, college in session.execute(query):
        if party_ids is not None and membership.party_id not in party_ids:
            continue
        contacts = people.get(membership.party_id, [])
        period: Period = membership_period(
            association.year_kind, association.year_start_month, day, membership.joined_on
        )
        holders = [(each.number(membership.number), each.name) for each in contacts]
        if not with_contacts or not holders:
            representative = next((each.name for each in contacts if each.is_representative), "")
            holders = [(membership.number, representative)]
        rows += [
            CardRow(
                party_id=membership.party_id,
                number=number,
                name=name,
                holder=holder,
                category=category,
                college=college or "",
                year_label=period.label,
                valid_until=period.ends_on,
            )
            for number, holder in holders
        ]
    return tuple(rows)
