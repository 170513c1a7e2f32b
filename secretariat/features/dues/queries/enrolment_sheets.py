"""Load what the paper enrolment sheets of a season print (docs/design/members.md#enrolment-sheets)."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.locale_formatting import format_phone, format_ridet, format_siret, join_texts
from secretariat.features.association.queries import (
    load_association,
    load_association_detail,
    load_enabled_features,
    load_logo,
)
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.queries.class_places import load_waiting_rows
from secretariat.features.dues.queries.classes import load_schedules, load_stop_days
from secretariat.features.dues.queries.enrolments import load_members
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.rows.enrolment_sheets import (
    SheetActivity,
    SheetContact,
    SheetCustomField,
    SheetMember,
    SheetOffer,
    SheetRate,
)
from secretariat.features.dues.rules.classes import Schedule
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.members.models import Activity, Category, Contact, CustomField, Guardianship, Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.contacts import select_current_contacts
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.queries.member_emails import LETTER_RECIPIENT_ROLES
from secretariat.features.members.queries.season_members import load_season_members, narrow_to_parties
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_minor
from secretariat.features.members.rules.members import ENDED, ContactRoleKind, PartyKind


def load_sheet_offer(session: Session, today: date, year: int) -> SheetOffer:
    """Load the prices and the questions of the season that starts in ``year``."""
    prices = SeasonPrices(session, load_season_terms(session, today, year))
    schedules = load_schedules(session, year)
    stop_days = load_stop_days(session, today, year)
    association = load_association_detail(session)

    rates = (
        SheetRate(
            name=rate.name,
            line=line,
            measure=prices.measure,
            is_per_household=rate.is_per_household,
            is_honorary=rate.is_honorary,
        )
        for rate in session.scalars(select(Category).order_by(Category.position, Category.id))
        for line in prices.lines.get(rate.id, ())
    )
    activities = (
        SheetActivity(
            id=activity.id,
            name=activity.name,
            price=prices.activities[activity.id],
            is_supplement=activity.is_supplement,
            schedule=schedules.get(activity.id, Schedule()),
        )
        for activity in session.scalars(select(Activity).order_by(Activity.position, Activity.id))
        if activity.id in prices.activities and activity.id not in stop_days
    )

    definitions = {field.name: field for field in load_extra_fields(session)}
    fields = select(CustomField).where(CustomField.validity.is_(None)).order_by(CustomField.position, CustomField.id)
    means = select(Account.name).filter_by(kind=AccountKind.VOUCHERS, is_closed=False).order_by(Account.id)
    return SheetOffer(
        association=association,
        logo=load_logo(session),
        season=load_season(session, year),
        rates=tuple(rates),
        activities=tuple(activities),
        family_discount=prices.family_discount,
        reductions=tuple(prices.reductions),
        late_joining=prices.late_joining,
        fields=tuple(
            SheetCustomField(id=field.id, definition=definitions[field.name], use=field.sheet_use)
            for field in session.scalars(fields)
        ),
        papers=tuple(field for field in definitions.values() if field.validity is not None),
        means=tuple(session.scalars(means)),
        asks_guardians=_may_have_minors(session, today, is_club=not association.member_kind.has_organisations),
        has_tenders="newsletter" in load_enabled_features(session),
        own_text=load_association(session).sheet_text,
    )


def _may_have_minors(session: Session, today: date, *, is_club: bool) -> bool:
    """Return whether the file has a minor, or is a club's that knows nobody's age."""
    minors = select(Party.id).where(Party.born_on > add_months(today, -12 * AGE_OF_MAJORITY))
    if session.scalar(select(minors.exists() | select(Guardianship.id).exists())):
        return True
    return is_club and not session.scalar(select(select(Party.id).where(Party.born_on.is_not(None)).exists()))


def load_season_party_ids(session: Session, today: date, year: int) -> tuple[set[int], set[int]]:
    """Load the ids of the members of the season that starts in ``year``, as (all, those who are to renew).

    As for renewal letters, the latter leave out who waits for a class, and who in a club skipped the season before.
    """
    members = load_season_members(session, year)
    member_ids = {
        party_id
        for party_id, member in members.items()
        if member.is_member and member.state not in ENDED and not member.is_archived
    }
    to_renew_ids = {party_id for party_id in member_ids if members[party_id].is_to_renew}
    to_renew_ids -= {row.party_id for row in load_waiting_rows(session, year)}

    previous_year = year - 1
    if to_renew_ids and load_season_terms(session, today, previous_year).origin is DuesOrigin.AUTOMATIC:
        previous = load_season_members(session, previous_year, to_renew_ids)
        to_renew_ids -= {party_id for party_id, member in previous.items() if member.is_to_renew}
    return member_ids, to_renew_ids


def load_sheet_members(
    session: Session,
    today: date,
    season: MembershipPeriod,
    party_ids: Collection[int],
    roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES,
) -> dict[int, SheetMember]:
    """Load by party id, sorted by name, what prefills some members' sheets. The dead and the erased have none.

    ``roles`` choose the contact who reads an organisation's sheet.
    """
    choices = load_season_members(session, season.year, party_ids)
    addressees = [
        addressee
        for addressee in load_addressees(session, today, roles, choices.keys()).values()
        if addressee.refusal is None
    ]
    guardian_ids = {addressee.party_id: _find_guardian_id(addressee) for addressee in addressees}
    shown_ids = {*guardian_ids, *filter(None, guardian_ids.values())}
    parties = {
        party.id: party for party in session.scalars(select(Party).where(narrow_to_parties(Party.id, shown_ids)))
    }

    contacts: dict[tuple[int, str], SheetContact] = {}
    headcounts: dict[int, int | None] = {}
    turnovers: dict[int, int | None] = {}
    if any(addressee.is_organisation for addressee in addressees):
        contacts = _load_organisation_contacts(session, today)
        for member in load_members(session, today):
            headcounts[member.party_id] = member.headcount
            turnovers[member.party_id] = member.turnover

    members = {}
    for addressee in sorted(addressees, key=lambda addressee: (addressee.sort_key, addressee.party_id)):
        party = parties[addressee.party_id]
        choice = choices[party.id]
        reader = contacts.get((party.id, addressee.representative))
        if guardian_id := guardian_ids[party.id]:
            reader = _build_contact(parties[guardian_id])

        is_child = bool(addressee.family and addressee.family.children)
        has_guardians = is_child if is_child or party.born_on else None
        enrolled_on = max(season.starts_on, choice.joined_on or date.min)
        members[party.id] = SheetMember(
            own=_build_contact(party),
            reader=reader,
            family=addressee.family,
            is_organisation=party.kind is PartyKind.ORGANISATION,
            number=addressee.number,
            born_on=party.born_on,
            has_guardians=has_guardians,
            is_minor_in_season=is_minor(party.born_on, enrolled_on) if party.born_on else has_guardians,
            legal_form=party.legal_form,
            registry_number=format_siret(party.siret) if party.siret else format_ridet(party.ridet),
            website=party.website,
            headcount=headcounts.get(party.id),
            turnover=turnovers.get(party.id),
            category_id=choice.category_id,
            activity_ids=choice.activity_ids,
            values=party.extra,
        )
    return members


def _find_guardian_id(addressee: MemberAddressee) -> int | None:
    """Return the party id of the one adult who reads a minor's mail, or None."""
    family = addressee.family
    if family is None or not family.children:
        return None
    adult_ids = [adult.party_id for adult in family.adults]
    return family.mailbox_owner_id if family.mailbox_owner_id in adult_ids else next(iter(adult_ids), None)


def _build_contact(party: Party) -> SheetContact:
    return SheetContact(
        party_id=party.id,
        name=party.name,
        first_name=party.first_name,
        last_name=party.last_name or party.name,
        street=join_texts(party.building, party.street, party.locality, separator=", "),
        postcode=party.postcode,
        city=party.city,
        phones=tuple(format_phone(number) for number in dict.fromkeys((party.mobile, party.phone)) if number),
        email=party.email,
    )


def _load_organisation_contacts(session: Session, today: date) -> dict[tuple[int, str], SheetContact]:
    """Load the current contacts by (organisation id, name), with the details that they use at work."""
    contacts = {}
    for contact, person in session.execute(select_current_contacts(today).order_by(Contact.position.desc())):
        phone = contact.phone or person.phone or person.mobile
        contacts[contact.organisation_id, person.name] = SheetContact(
            party_id=person.id,
            name=person.name,
            function=contact.function,
            phones=(format_phone(phone),) if phone else (),
            email=contact.email or person.email,
        )
    return contacts
