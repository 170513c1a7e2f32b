"""Load the data of membership cards and find their holders."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.signed_qr_codes import ScannedCodeVerifier
from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.queries import (
    has_rolling_seasons,
    load_association,
    load_association_detail,
    load_code_reader,
    load_logo,
)
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import MembershipPeriod, compute_membership_period
from secretariat.features.members.card_content import CardStyle
from secretariat.features.members.models import College, ContactRole, Membership, Party
from secretariat.features.members.queries.card_fields import (
    load_card_details,
    load_card_field_titles,
    load_chosen_card_fields,
)
from secretariat.features.members.queries.contacts import iter_ranked_contacts
from secretariat.features.members.queries.dues_options import load_rate_names
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.queries.member_numbers import load_former_numbers
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.photos import load_photos
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rows import CardRow, CardsDraft
from secretariat.features.members.rules.members import ContactRoleKind, State
from secretariat.features.members.season_rows import SeasonMember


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
    contacts = load_card_contacts(session)
    former_numbers = load_former_identities(session).numbers
    merged_numbers = load_former_numbers(session)

    holder_ids: dict[str, int] = {}
    for party_id, number in session.execute(select_current_memberships(Membership.party_id, Membership.number)):
        people = contacts.get(party_id, ())
        holder_ids |= {contact.format_card_number(number): contact.person_id for contact in people}
        holder_ids[number] = next((contact.person_id for contact in people if contact.is_representative), party_id)

        for old_number in former_numbers.get(party_id, ()):
            holder_ids[old_number] = holder_ids[number]
            if old_number not in merged_numbers:  # after a merge, the ranks of the contacts are no longer those printed
                holder_ids |= {contact.format_card_number(old_number): contact.person_id for contact in people}
    return holder_ids


def load_door_code_reader(session: Session, on: date, meetings: Collection[str] = ()) -> ScannedCodeVerifier:
    """Return a verifier of codes on a date that also accepts last year's card of an active member."""
    numbers = set(session.scalars(select(Membership.number).where(Membership.state == State.ACTIVE)))
    numbers.update([old_number for old_number, current in load_former_numbers(session).items() if current in numbers])
    return replace(load_code_reader(session, on, meetings), active_numbers=frozenset(numbers))


def format_card_year(association: AssociationDetail, day: date) -> str:
    """Return the label of the membership year that contains a date, e.g. « 2027 » or « 2026-2027 »."""
    return compute_membership_period(association.year_kind, association.year_start_month, day).label


def load_current_member_ids(session: Session, day: date) -> set[int]:
    """Load the party ids of the active members, without those who join after the membership year of a date."""
    return set(_load_current_members(session, day))


def load_default_card_ids(session: Session, day: date) -> set[int]:
    """Load the party ids of the current members enrolled for the season of a date, or of all if none is."""
    members = _load_current_members(session, day)
    return {party_id for party_id, member in members.items() if member.is_enrolled} or set(members)


def load_latest_card_days(session: Session, today: date, party_ids: Collection[int]) -> dict[int, date]:
    """Return by party id the first day of the next season for those who are enrolled for it, and else today."""
    days = dict.fromkeys(party_ids, today)
    if has_rolling_seasons(session):
        return days

    association = load_association_detail(session)
    running = compute_membership_period(association.year_kind, association.year_start_month, today)
    next_on = running.ends_on + timedelta(days=1)
    members = load_members_on(session, next_on, party_ids, with_coming=True)
    return days | {party_id: next_on for party_id, member in members.items() if member.is_enrolled}


def _load_current_members(session: Session, day: date) -> dict[int, SeasonMember]:
    members = load_members_on(session, day, with_coming=True)
    return {id_: member for id_, member in members.items() if member.state is State.ACTIVE and not member.joins_later}


def load_cards_draft(
    session: Session, day: date, party_ids: Collection[int], *, with_contacts: bool = False
) -> CardsDraft:
    """Load the cards of ``party_ids`` for the membership year of a date.

    Applicants and former members get none, because a card attests membership.
    With ``with_contacts``, each contact of an organisation gets a card instead.
    """
    association = load_association_detail(session)
    cards = _load_card_rows(session, association, day, set(party_ids), with_contacts)
    year = format_card_year(association, day)
    return CardsDraft(
        association=association,
        logo=load_logo(session),
        style=_load_card_style(session),
        year_label=year,
        cards=cards,
        field_titles=load_card_field_titles(session),
        field_keys=tuple(load_chosen_card_fields(session)),
    )


def _load_card_style(session: Session) -> CardStyle:
    association = load_association(session)
    digest = association.card_picture_digest
    return CardStyle(
        design=association.card_design,
        picture=load_attachment_content(session, digest) if digest else None,
        line=association.card_line,
        back_text=association.card_back_text,
        has_code=association.card_has_code,
    )


def _load_card_rows(
    session: Session,
    association: AssociationDetail,
    day: date,
    party_ids: Collection[int],
    with_contacts: bool,
) -> tuple[CardRow, ...]:
    query = (
        select(Membership, Party.name, College.name)
        .join(Party, Party.id == Membership.party_id)
        .outerjoin(College, College.id == Membership.college_id)
        .order_by(Party.sort_key, Membership.number, Membership.id)
    )

    people = load_card_contacts(session)
    members = load_members_on(session, day, party_ids, with_coming=True)
    card_states = (State.ACTIVE, State.SUSPENDED)
    membership_ids = {member.membership_id for member in members.values() if member.state in card_states}
    details = load_card_details(session, members)
    photos = load_photos(session, party_ids)
    rates = load_rate_names(session)

    rows: list[CardRow] = []
    for membership, name, college in session.execute(query):
        if membership.id not in membership_ids:
            continue
        contacts = people.get(membership.party_id, [])
        period: MembershipPeriod = compute_membership_period(
            association.year_kind, association.year_start_month, day, membership.joined_on
        )

        rows += [
            CardRow(
                party_id=membership.party_id,
                number=number,
                name=name,
                holder=holder,
                category=rates[members[membership.party_id].category_id] if len(rates) > 1 else "",
                college=college or "",
                year_label=period.label,
                valid_until=min(period.ends_on, membership.left_on or date.max),
                details=tuple(details.get(membership.party_id, ())),
                photo=photos.get(membership.party_id),
            )
            for number, holder in _list_holders(membership.number, contacts, with_contacts)
        ]
    return tuple(rows)


def _list_holders(member_number: str, contacts: list[CardContact], with_contacts: bool) -> list[tuple[str, str]]:
    """List the (card number, holder's name) of a member's cards: one per contact, or one for the representative."""
    if with_contacts and contacts:
        return [(contact.format_card_number(member_number), contact.name) for contact in contacts]
    representative = next((contact.name for contact in contacts if contact.is_representative), "")
    return [(member_number, representative)]
