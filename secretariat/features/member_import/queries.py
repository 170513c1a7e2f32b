"""Load the members and families with which a list is compared."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import fields
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session, aliased

from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.features.association.queries import load_territory
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.understanding.earlier_choices import MERGED_LINES_KEY, UNDECIDED_LINES_KEY
from secretariat.features.member_import.understanding.known_records import (
    KnownContact,
    KnownFamilies,
    KnownMembers,
    KnownPerson,
    MemberIdentity,
)
from secretariat.features.members.models import Category, Contact, ImportMapping, Membership, Party
from secretariat.features.members.queries.company_groups import load_group_names
from secretariat.features.members.queries.consents import load_consents
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.queries.family_directory import load_family_contacts
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.queries.households import load_guardian_ids, load_household_ids
from secretariat.features.members.queries.member_numbers import load_former_numbers
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.queries.season_members import load_season_finder
from secretariat.features.members.rows import FormerIdentities
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.family_mail import FamilyContact
from secretariat.features.members.rules.field_definitions import PARTY_FACTS
from secretariat.features.members.rules.members import PartyKind

_ROWS_PER_FETCH = 1_000
_IDENTITY_COLUMNS = MemberIdentity._fields[: MemberIdentity._fields.index("number")]
_PERSON_COLUMNS = tuple(spec.name for spec in fields(KnownPerson) if spec.name in PARTY_FACTS)


def load_known_members(session: Session, command: ImportMembers, today: date) -> KnownMembers:
    """Load what the lines of a list are matched with."""
    former = load_former_identities(session)
    contacts = _load_contacts(session)
    family_contacts = load_family_contacts(session, today)
    layouts = session.scalars(select(ImportMapping.fields).order_by(ImportMapping.id)).all()
    undecided = (layout.get(UNDECIDED_LINES_KEY, {}).get(command.source.digest, ()) for layout in layouts)
    listed_on = date(command.answers.year, 12, 31) if command.answers.year else today

    return KnownMembers(
        identities=_load_identities(session, former, contacts, family_contacts),
        former=former,
        contacts=contacts,
        family_contacts=family_contacts,
        consents=load_consents(session),
        merged_numbers=load_former_numbers(session),
        deleted_names=_load_deleted_name_keys(session),
        previous_matches={key: id_ for layout in layouts for key, id_ in layout.get(MERGED_LINES_KEY, {}).items()},
        undecided_keys=set[int]().union(*undecided),
        groups=load_group_names(session)[0] if "parent" in command.mapping.keys else None,
        custom_fields=load_extra_fields(session, listed_on),
        territory=load_territory(session),
        season_starts_on=load_season_finder(session, today)(None).starts_on,
    )


def _load_contacts(session: Session) -> list[KnownContact]:
    firm = aliased(Party)
    query = (
        select(firm.id, firm.name, Party.id, Party.folded_name, Contact.email, Party.email, Contact.until)
        .select_from(Contact)
        .join(Party, Party.id == Contact.person_id)
        .join(firm, firm.id == Contact.organisation_id)
    )
    return list(map(KnownContact._make, session.execute(query)))


def _load_identities(
    session: Session,
    former: FormerIdentities,
    contacts: Iterable[KnownContact],
    family_contacts: Mapping[int, FamilyContact],
) -> list[MemberIdentity]:
    columns = (getattr(Party, name) for name in _IDENTITY_COLUMNS)
    query = (
        select_current_memberships(*columns, Membership.number, Membership.state, Category.name.label("rate"))
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
    )

    family_emails = {id_: [contact.email] for id_, contact in family_contacts.items() if contact.email}
    contact_emails = defaultdict(list)
    for contact in contacts:
        if contact.email:
            contact_emails[contact.organisation_id].append(contact.email)

    # In the order of the last fields of ``MemberIdentity``.
    others: Sequence[Mapping[int, Sequence[str]]]
    others = (former.names, former.emails, former.numbers, family_emails, contact_emails)
    rows = session.execute(query.order_by(Party.id)).yield_per(_ROWS_PER_FETCH)
    return [MemberIdentity._make((*row, *[texts.get(row.id, ()) for texts in others])) for row in rows]


def _load_deleted_name_keys(session: Session) -> set[str]:
    """Load the name keys of the deleted members that the journal still holds."""
    entry = journal_entry.c
    change = journal_change.c
    query = (
        select(change.table_name, change.first_id, change.before)
        .join(journal_entry, entry.id == change.entry_id)
        .where(change.table_name.in_((Party.__tablename__, Membership.__tablename__)), change.operation == "delete")
        .where(entry.kind == "do", entry.undone_by.is_(None))
    )

    deleted = [(table, id_, unpack_row_values(before) or {}) for table, id_, before in session.execute(query)]
    member_ids = {row.get("party_id") for table, _id, row in deleted if table == Membership.__tablename__}
    return {
        row.get("folded_name", "") for table, id_, row in deleted if table == Party.__tablename__ and id_ in member_ids
    }


def load_known_families(session: Session) -> KnownFamilies:
    """Load all persons, with their households and guardians."""
    is_current = Party.is_archived.is_(False) & Party.id.not_in(select_absorbed_ids())
    query = select(Party.id, Party.extra, is_current, *(getattr(Party, key) for key in _PERSON_COLUMNS))
    persons = {}
    for party_id, extra, current, *values in session.execute(query.where(Party.kind == PartyKind.PERSON)):
        persons[party_id] = KnownPerson(
            ref=party_id,
            second_email=str(extra.get(SECOND_EMAIL.name) or ""),
            is_current=bool(current),
            **dict(zip(_PERSON_COLUMNS, values, strict=True)),
        )

    households = defaultdict(list)
    for party_id, household_id in load_household_ids(session).items():
        households[household_id].append(party_id)

    return KnownFamilies(
        persons=persons,
        households=households.values(),
        guardian_ids=load_guardian_ids(session),
        household_rates=session.scalars(select(Category.name).where(Category.is_per_household)).all(),
    )
