"""Load the data of membership cards and find their holders."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.signed_qr_codes import ScannedCodeVerifier
from secretariat.features.association.queries import load_association_detail, load_code_reader, load_logo
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import MembershipPeriod, compute_membership_period
from secretariat.features.members.hookspecs import LATER_JOINERS
from secretariat.features.members.models import Category, College, ContactRole, Membership, Party
from secretariat.features.members.queries import iter_ranked_contacts, load_former_numbers, select_current_memberships
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.rows import CardRow, CardsDraft
from secretariat.features.members.rules import ContactRoleKind, State


class CardContact(NamedTuple):
    """Hold a current contact of an organisation. Its ``rank`` does not change when other contacts leave."""

    rank: int
    person_id: int
    name: str
    is_representative: bool

    def format_card_number(self, member_number: str) -> str:
        """Return the number of the contact's own card, e.g. ``0042-02``."""
        return f"{member_number}-{self.rank:02d}"


def load_card_contacts(session: Session) -> dict[int, list[CardContact]]:
    """Load the current contacts of each organisation, by the organisation's party id."""
    is_held = (ContactRole.role == ContactRoleKind.REPRESENTATIVE, ContactRole.until.is_(None))
    representatives = set(session.scalars(select(ContactRole.contact_id).where(*is_held)))
    contacts: dict[int, list[CardContact]] = {}
    for rank, contact in iter_ranked_contacts(session):
        if contact.until is None:
            card_contact = CardContact(rank, contact.person_id, contact.name, contact.id in representatives)
            contacts.setdefault(contact.organisation_id, []).append(card_contact)
    return contacts


def load_card_holders(session: Session) -> dict[str, int]:
    """Map each card number to its holder's party id: a contact, the representative or else the member."""
    contacts, bearers = load_card_contacts(session), dict[str, int]()
    former_numbers, merged_numbers = load_former_identities(session).numbers, load_former_numbers(session)
    for party_id, number in session.execute(select_current_memberships(Membership.party_id, Membership.number)):
        people = contacts.get(party_id, ())
        bearers |= {contact.format_card_number(number): contact.person_id for contact in people}
        bearers[number] = next((contact.person_id for contact in people if contact.is_representative), party_id)
        for old in former_numbers.get(party_id, ()):
            bearers[old] = bearers[number]
            if old not in merged_numbers:  # after a merge, the ranks of the contacts are no longer those printed
                bearers |= {contact.format_card_number(old): contact.person_id for contact in people}
    return bearers


def load_door_code_reader(session: Session, on: date, meetings: Collection[str] = ()) -> ScannedCodeVerifier:
    """Return a verifier of codes on a date that also accepts last year's card of an active member."""
    numbers = set(session.scalars(select(Membership.number).where(Membership.state == State.ACTIVE)))
    numbers.update([old for old, current in load_former_numbers(session).items() if current in numbers])
    return replace(load_code_reader(session, on, meetings), active_numbers=frozenset(numbers))


def format_card_year(association: AssociationDetail, day: date) -> str:
    """Return the label of the membership year that contains a date, e.g. « 2027 » or « 2026-2027 »."""
    return compute_membership_period(association.year_kind, association.year_start_month, day).label


def load_cards_draft(
    session: Session, day: date, party_ids: Collection[int] | None = None, *, with_contacts: bool = False
) -> CardsDraft:
    """Load the cards of all active members, or of ``party_ids``, for the membership year of a date.

    Those who join for a later year get none.
    With ``with_contacts``, each contact of an organisation gets a card instead.
    """
    association = load_association_detail(session)
    cards = _load_card_rows(session, association, day, party_ids, with_contacts)
    year = format_card_year(association, day)
    return CardsDraft(association=association, logo=load_logo(session), year_label=year, cards=cards)


def _load_card_rows(
    session: Session,
    association: AssociationDetail,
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
    people = load_card_contacts(session)
    year = compute_membership_period(association.year_kind, association.year_start_month, day).year
    later_ids = {party_id for load in LATER_JOINERS.all() for party_id in load(session, year)}
    rows: list[CardRow] = []
    for membership, name, category, college in session.execute(query):
        if party_ids is not None and membership.party_id not in party_ids:
            continue
        contacts = people.get(membership.party_id, [])
        period: MembershipPeriod = compute_membership_period(
            association.year_kind, association.year_start_month, day, membership.joined_on
        )
        if membership.party_id in later_ids or (membership.joined_on or date.min) > period.ends_on:
            continue
        holders = [(contact.format_card_number(membership.number), contact.name) for contact in contacts]
        if not with_contacts or not holders:
            representative = next((contact.name for contact in contacts if contact.is_representative), "")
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
