"""Check, just before sending, whether a queued message is out of date."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import date, datetime
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import bindparam, select

from secretariat.core.name_comparison import is_named_in
from secretariat.core.text_normalization import split_words
from secretariat.db.change_journal import journal_change, unpack_row_values
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.hookspecs import StaleChecks, find_mailing_kinds
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.addresses import has_other_readers
from secretariat.features.mail.queries.contents import load_message_content
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.queries.unsubscribed import SECOND_PARENT_PURPOSE, load_unsubscribed_since_mailing
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.members.models import Consent, Contact, Guardianship, HouseholdMember, Membership, Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.contacts import load_contact_emails
from secretariat.features.members.queries.family_directory import FamilyDirectory
from secretariat.features.members.queries.merges import is_absorbed
from secretariat.features.members.queries.readers import DECEASED_IDS
from secretariat.features.members.rules.members import ENDED, Purpose, State

# Built once, on plain columns: these run before every e-mail.
_contact = Contact.__table__.c
_membership = Membership.__table__.c
_change = journal_change.c
_LATEST_STATE = select(_membership.state).order_by(_membership.id.desc()).limit(1)
_STATE_OF_PARTY = _LATEST_STATE.where(_membership.party_id == bindparam("party_id"))
_CONTACTS_DECEASED_AS_MEMBERS = select(_contact.person_id, _contact.email).where(
    _contact.organisation_id == bindparam("party_id"),
    _contact.until.is_(None) | (_contact.until >= bindparam("queued_on")),
    _LATEST_STATE.where(_membership.party_id == _contact.person_id).scalar_subquery() == State.DECEASED,
)
_QUEUING_ENTRY = select(_change.entry_id).where(
    _change.table_name == Mailing.__tablename__,
    _change.first_id == bindparam("mailing_id"),
    _change.operation == "insert",
)
_FIRST_QUEUING_ENTRY = _QUEUING_ENTRY.order_by(_change.entry_id).limit(1).correlate(None).scalar_subquery()
_RELATIVE_IDS = select(Message.__table__.c.relative_ids).where(Message.__table__.c.id == bindparam("message_id"))
_FAMILY_CHANGE_SINCE_QUEUING = (
    select(_change.id)
    .where(
        _change.entry_id > _FIRST_QUEUING_ENTRY,
        _change.table_name.in_((Guardianship.__tablename__, HouseholdMember.__tablename__)),
    )
    .limit(1)
)
_CONSENT_CHANGE_SINCE_QUEUING = (
    select(_change.id)
    .where(_change.entry_id > _FIRST_QUEUING_ENTRY, _change.table_name == Consent.__tablename__)
    .limit(1)
)
_ENDING_CONTACTS = select(*_contact).where(
    (_contact.organisation_id == bindparam("party_id")) | (_contact.person_id == bindparam("party_id")),
    _contact.until.is_not(None),
)
_CONTACTS_DELETED_SINCE_QUEUING = select(_change.before).where(
    _change.entry_id > _FIRST_QUEUING_ENTRY, _change.table_name == Contact.__tablename__, _change.operation == "delete"
)


class _ContactLink(NamedTuple):
    """Identify a person's link to an organisation, which may have been deleted since."""

    organisation_id: int
    person_id: int
    work_email: str


def is_for_deceased(message: PendingMessage) -> bool:
    """Return whether a reader has died, be it a member, a relative or the contact addressed at an organisation."""
    execute = message.session.connection().execute
    for party_id in {*message.party_ids, *_load_relative_ids(message)}:
        values = {"party_id": party_id, "queued_on": message.mailing.created_at.date()}
        if execute(_STATE_OF_PARTY, values).scalar() is State.DECEASED:
            return True
        for person_id, email in execute(_CONTACTS_DECEASED_AS_MEMBERS, values).all():
            if _is_addressed_to(message, person_id, email):
                return True

    deceased_ids = set(execute(DECEASED_IDS).scalars())
    if not deceased_ids:
        return False
    if not deceased_ids.isdisjoint(message.party_ids):
        return True

    # Contacts that ended before the queuing are left out: a successor may have taken over the address.
    links = _find_departed_contacts(message, deceased_ids if message.has_guest else message.party_ids)
    return any(
        link.person_id in deceased_ids and _is_addressed_to(message, link.person_id, link.work_email) for link in links
    )


def has_contact_left(message: PendingMessage) -> bool:
    """Return whether the mail goes to a contact who has left the organisation since it was queued."""
    session = message.session
    address = message.address.casefold()
    for organisation_id, person_id, work_email in _find_departed_contacts(message, message.party_ids):
        remaining = load_contact_emails(session, organisation_id, _to_local_date(message, message.at))
        if person_id in remaining or address in remaining.values():  # came back, or a colleague took the address over
            continue

        if organisation_id in message.party_ids:
            is_general_address = session.get_one(Party, organisation_id).email.casefold() == address
            if not is_general_address and _is_addressed_to(message, person_id, work_email):
                return True
        elif work_email and address == work_email.casefold():
            # A member in their own right chose the address on their record.
            member = load_addressees(session, message.at.date(), party_ids=[person_id]).get(person_id)
            if member is None or member.email.casefold() != address:
                return True
    return False


def _find_departed_contacts(message: PendingMessage, party_ids: Collection[int]) -> Iterator[_ContactLink]:
    """Yield these parties' contacts that end, or were deleted, after the queuing."""
    connection = message.session.connection()
    for party_id in party_ids:
        for row in connection.execute(_ENDING_CONTACTS, {"party_id": party_id}).all():
            was_planned = row.until >= _to_local_date(message, message.mailing.created_at)
            if was_planned or message.has_changed(Contact, Contact.id == row.id):
                yield _ContactLink(row.organisation_id, row.person_id, row.email)

    for packed in connection.scalars(_CONTACTS_DELETED_SINCE_QUEUING, {"mailing_id": message.mailing.id}).all():
        values = unpack_row_values(packed)
        if values and {values["organisation_id"], values["person_id"]} & {*party_ids}:
            yield _ContactLink(values["organisation_id"], values["person_id"], values["email"])


def _to_local_date(message: PendingMessage, instant: datetime) -> date:
    return instant.astimezone(ZoneInfo(load_time_zone(message.session))).date()


def _load_relative_ids(message: PendingMessage) -> list[int]:
    return message.session.connection().scalar(_RELATIVE_IDS, {"message_id": message.message_id}) or []


def has_family_changed(message: PendingMessage) -> bool:
    """Return whether a change of guardian or household since the queuing gives the mail to somebody else."""
    session = message.session
    if message.is_parent_copy:
        children = load_addressees(session, message.at.date(), party_ids=message.party_ids, with_non_members=True)
        second_parent_emails = [child.family.second_parent_email for child in children.values() if child.family]
        return message.address not in second_parent_emails

    if session.connection().scalar(_FAMILY_CHANGE_SINCE_QUEUING, {"mailing_id": message.mailing.id}) is None:
        return False

    relative_ids = _load_relative_ids(message)
    if message.mailing.about_table == "meeting" and message.is_email and not relative_ids:
        return False  # A minor who votes herself is convened at her own address.

    is_shared_email = bool(relative_ids) and message.is_email
    for reader in load_addressees(session, message.at.date(), party_ids=message.party_ids).values():
        if has_other_readers(reader, (*relative_ids, *message.party_ids)):
            return True
        if is_shared_email and reader.email.casefold() != message.address.casefold():
            return True
    return False


def _is_addressed_to(message: PendingMessage, person_id: int, work_email: str) -> bool:
    person = message.session.get(Party, person_id)
    if person is None:
        return False
    if message.is_email:
        is_own_address = message.address.casefold() in (work_email.casefold(), person.email.casefold())
        return is_own_address or _greets_at_general_address(message, person)
    return is_named_in(person.name, message.address)


def _greets_at_general_address(message: PendingMessage, person: Party) -> bool:
    """Return whether an e-mail goes to the organisation's own address and names the person in its first line."""
    session = message.session
    record = session.get(Message, message.message_id) if message.message_id else None
    if record is None or record.party_id is None:
        return False
    organisation = session.get_one(Party, record.party_id)
    if organisation.email.casefold() != message.address.casefold():
        return False

    greeting = load_message_content(session, record).text.partition("\n")[0]
    return any(
        is_named_in(name, greeting, ignored=split_words(organisation.name))
        for name in (person.first_name, person.last_name)
    )


def has_membership_ended(message: PendingMessage) -> bool:
    """Return whether a recipient has left the association since the message was queued."""
    execute = message.session.connection().execute
    return any(
        execute(_STATE_OF_PARTY, {"party_id": party_id}).scalar() in ENDED
        and message.has_changed(Membership, Membership.state.in_(ENDED) & (Membership.party_id == party_id))
        for party_id in message.party_ids
    )


def has_unsubscribed(message: PendingMessage) -> bool:
    """Return whether the reader of an e-mail to a group has asked for no more news since it was queued.

    Somebody who had asked before was included on purpose.
    """
    if not (message.mailing.leaves_out_unsubscribed and message.is_email):
        return False
    session = message.session
    if session.connection().scalar(_CONSENT_CHANGE_SINCE_QUEUING, {"mailing_id": message.mailing.id}) is None:
        return False

    purpose = SECOND_PARENT_PURPOSE if message.is_parent_copy else Purpose.NEWSLETTER
    party_ids = load_unsubscribed_since_mailing(session, message.mailing.id, purpose)
    if party_ids and not message.is_parent_copy:
        party_ids |= FamilyDirectory(session, _to_local_date(message, message.at)).find_mailbox_borrowers(party_ids)
    return not party_ids.isdisjoint(message.party_ids)


MEMBERS_ONLY: StaleChecks = {has_membership_ended: StaleReason.LEFT}
"""The check for every kind of mail that is sent to somebody because they are a member."""


def find_stale_reason(message: PendingMessage) -> StaleReason | None:
    """Return the reason why a queued message must no longer be sent, or None if it is still valid."""
    # A second parent's copy has no party of its own, so it is checked against the children.
    if message.has_guest and (child_ids := _load_relative_ids(message)):
        message = message._replace(party_ids=child_ids, is_parent_copy=True)

    if is_absorbed(message.session, message.party_ids):
        return StaleReason.MERGED
    if is_for_deceased(message):
        return StaleReason.DECEASED
    if has_contact_left(message):
        return StaleReason.CONTACT
    if has_family_changed(message):
        return StaleReason.FAMILY
    if has_unsubscribed(message):
        return StaleReason.CONSENT

    for kind in find_mailing_kinds(message.mailing.kind, message.mailing.about_table):
        for applies, reason in kind.stale_checks.items():
            if applies(message):
                return reason
    return None
