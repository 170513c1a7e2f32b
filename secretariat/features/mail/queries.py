"""Query the mailings and messages of the outbox."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from hashlib import sha256
from itertools import groupby
from operator import attrgetter
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, Select, bindparam, case, distinct, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import MAX_SEARCH_LENGTH, normalize
from secretariat.db.attachment_chunk_deduplication import assemble_blobs, prefetch_small_blob_pieces
from secretariat.db.change_journal import journal_change, unpack_row_values
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import alias, cache_statement
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.rows import MailAttachment, MailingRow, MessageRow, OutgoingMessage
from secretariat.features.mail.rules.message_states import (
    BILLING_MAILING_KINDS,
    NEEDS_REVIEW_STATES,
    REMINDER_MAILING_KINDS,
    UNDELIVERED_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.recipient_ids import NO_PARTY_ID, to_recipient_id
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries.addressees import (
    DUES_RECIPIENT_ROLES,
    LETTER_RECIPIENT_ROLES,
    load_addressees,
)
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel, ContactRoleKind
from secretariat.net.smtp_replies import NONEXISTENT_ADDRESS_REASONS, BounceReason, classify_reply

TEXT_MEDIA_TYPE = "text/plain"
HTML_MEDIA_TYPE = "text/html"
_MAX_RESULTS = 50
_SHARED_CHANNELS = (Channel.EMAIL, Channel.PAPER)
_NOT_RECEIVED_STATES = UNDELIVERED_STATES | {MessageState.WITHDRAWN}
_BAD_ADDRESS_REASONS = NONEXISTENT_ADDRESS_REASONS | {BounceReason.MALFORMED}
_FILE = MessageFile.__table__.c
_PARTS = (
    select(*_FILE)
    .where(_FILE.message_id.between(bindparam("first"), bindparam("last")))
    .order_by(_FILE.message_id, _FILE.position)
)

_StateCounts = dict[int, dict[MessageState, int]]
"""Numbers of messages, by mailing id and then by state."""


@cache_statement
def _is_current() -> ColumnElement[bool]:
    """Build the SQL condition for messages that were neither withdrawn by a user nor resent."""
    later = alias(Message, "later")
    is_listed = (Message.state != MessageState.WITHDRAWN) | Message.reply.in_(tuple(StaleReason))
    return is_listed & ~exists().where(later.replaces_id == Message.id)


def load_mailings(session: Session, search: str = "", mailing_id: int | None = None) -> tuple[MailingRow, ...]:
    """Load the mailings with their message counts, newest first.

    ``search`` keeps those with all its words in the title, a subject or a recipient.
    """
    counted = _is_current() if mailing_id is None else _is_current() & (Message.mailing_id == mailing_id)
    emails, letters = _count_messages(session, counted)
    recipients = _summarize_recipients(session, counted)

    words = normalize(search)[:MAX_SEARCH_LENGTH].split()
    matching_ids: frozenset[int] = frozenset()
    if words:
        matching_ids = _search_by_recipient(session, words) | _search_by_subject(session, words)

    query = select(Mailing).order_by(Mailing.created_at.desc(), Mailing.id.desc())
    if mailing_id is not None:
        query = query.where(Mailing.id == mailing_id)

    rows = []
    for mailing in session.scalars(query):
        if mailing.id not in recipients:
            continue
        if mailing.id in matching_ids or _contains_all_words(mailing.title, words):
            first_name, recipient_count = recipients[mailing.id]
            row = copy_fields(
                MailingRow,
                mailing,
                emails=emails[mailing.id],
                letters=letters[mailing.id],
                reader=first_name,
                reader_count=recipient_count or 1,
            )
            rows.append(row)
    return tuple(rows)


def _count_messages(session: Session, condition: ColumnElement[bool]) -> tuple[_StateCounts, _StateCounts]:
    """Count the e-mails and the letters that match a condition, and return them in that order."""
    emails: _StateCounts = defaultdict(dict)
    letters: _StateCounts = defaultdict(dict)
    keys = (Message.mailing_id, Message.channel, Message.state)
    query = select(*keys, func.count()).where(condition)
    for mailing_id, channel, state, count in session.execute(query.group_by(*keys)):
        counts = emails[mailing_id] if channel is Channel.EMAIL else letters[mailing_id]
        counts[state] = counts.get(state, 0) + count

    # Each member of a family has a row, but their e-mail or envelope counts once.
    shared = query.where(Message.addressed_to != "", Message.address != "", Message.channel.in_(_SHARED_CHANNELS))
    for mailing_id, channel, state, count in session.execute(shared.group_by(*keys, func.lower(Message.address))):
        counts = emails[mailing_id] if channel is Channel.EMAIL else letters[mailing_id]
        counts[state] -= count - 1
    return emails, letters


def _summarize_recipients(session: Session, condition: ColumnElement[bool]) -> dict[int, tuple[str, int]]:
    """Load (alphabetically first recipient, number of recipients) by mailing id. Second parents do not count."""
    is_recipient = ~Message.is_parent_copy
    first_name = func.coalesce(func.min(case((is_recipient, Message.name))), func.min(Message.name))
    party_count = func.count(distinct(case((is_recipient, Message.party_id))))
    guest_count = func.count(case((is_recipient & Message.party_id.is_(None), Message.id)))

    query = select(Message.mailing_id, first_name, party_count + guest_count).where(condition)
    rows = session.execute(query.group_by(Message.mailing_id))
    return {mailing_id: (name, count) for mailing_id, name, count in rows}


def _contains_all_words(text: str, words: Collection[str]) -> bool:
    if not words:
        return True
    normalized = normalize(text)
    return all(word in normalized for word in words)


def load_withdrawn_mailing_ids(session: Session) -> frozenset[int]:
    """Load the ids of the mailings whose messages were all withdrawn."""
    has_messages = exists().where(Message.mailing_id == Mailing.id, _is_current())
    return frozenset(session.scalars(select(Mailing.id).where(~has_messages)))


def _search_by_recipient(session: Session, words: Iterable[str]) -> frozenset[int]:
    """Return the ids of the mailings with a recipient whose name or address has all the words."""
    query = select(Message.mailing_id).distinct().outerjoin(Party, Party.id == Message.party_id)
    return frozenset(session.scalars(query.where(*map(_matches_recipient, words))))


def _search_by_subject(session: Session, words: Collection[str]) -> frozenset[int]:
    """Return the ids of the mailings with a message whose subject has all the words."""
    subjects = session.execute(select(Message.mailing_id, Message.subject).distinct())
    return frozenset(mailing_id for mailing_id, subject in subjects if _contains_all_words(subject, words))


def _matches_recipient(word: str) -> ColumnElement[bool]:
    """Build the SQL condition that a word is in a recipient's name, contacts, address or tracking number."""
    person = alias(Party, "person")
    people = select(Contact.organisation_id).join(person, person.id == Contact.person_id)
    by_name = Party.folded_name.contains(word, autoescape=True) | Message.name.icontains(word, autoescape=True)
    by_person = Message.party_id.in_(people.where(person.folded_name.contains(word, autoescape=True)))
    by_tracking = (Message.channel == Channel.REGISTERED) & Message.reply.icontains(word, autoescape=True)
    return by_name | by_person | by_tracking | Message.address.icontains(word, autoescape=True)


def _select_messages() -> Select[Any]:
    columns: tuple[Any, ...] = (Message, Mailing.title, Mailing.kind, Mailing.sender)
    return select(*columns).select_from(Message).join(Mailing).outerjoin(Party)


def load_mailing_messages(session: Session, mailing_id: int, on: date) -> tuple[MessageRow, ...]:
    """Load a mailing's messages sorted by recipient; of resent messages, only the latest."""
    query = _select_messages().where(Message.mailing_id == mailing_id, _is_current())
    return _load_rows(session, query.order_by(func.coalesce(Party.sort_key, func.lower(Message.name)), Message.id), on)


def load_party_messages(session: Session, party_id: int, on: date) -> tuple[MessageRow, ...]:
    """Load the messages addressed to a party, newest first, except withdrawn ones."""
    query = _select_messages().where(Message.party_id == party_id, Message.state != MessageState.WITHDRAWN)
    return _load_rows(session, query.order_by(Mailing.created_at.desc(), Message.id.desc()), on)


def load_previous_messages(
    session: Session, kind: str, about_table: str, about_id: int | None, on: date
) -> Mapping[int | str, MessageRow]:
    """Load each recipient's latest message of a template type about a record.

    The keys are party ids, or addresses for guests.
    """
    about = (Mailing.kind == kind, Mailing.about_table == about_table, Mailing.about_id == about_id)
    query = _select_messages().where(*about, _is_current(), Message.state != MessageState.WITHDRAWN)
    rows = _load_rows(session, query.order_by(Message.id), on)
    return {row.party_id or row.address: row for row in rows}


def load_messages_by_document(
    session: Session, document_numbers: Collection[str], on: date
) -> Mapping[str, MessageRow]:
    """Load the latest sent or pending message for each document number, ignoring failed deliveries."""
    is_undelivered = Message.state.in_(_NOT_RECEIVED_STATES)
    query = (
        _select_messages()
        .where(Message.paper.in_(document_numbers), _is_current(), ~is_undelivered)
        .order_by(Message.id)
    )
    return {row.paper: row for row in _load_rows(session, query, on)}


def search_posted_letters(session: Session, search: str, numbers: Sequence[str], on: date) -> tuple[MessageRow, ...]:
    """Find up to 50 posted letters that were not returned, newest first.

    Filters by the member ``numbers`` if there are any, else by the words of ``search``.
    """
    query = _select_messages().where(Message.state == MessageState.POSTED, _is_current())
    if numbers:
        of_number = select(Membership.party_id).where(Membership.number.in_(numbers))
        query = query.where(Message.party_id.in_(of_number))
    else:
        query = query.where(*map(_matches_recipient, normalize(search).split()))
    order = (Message.sent_on.desc(), Message.mailing_id.desc(), Message.id)
    return _load_rows(session, query.order_by(*order).limit(_MAX_RESULTS), on)


def _load_rows(session: Session, query: Select[Any], on: date) -> tuple[MessageRow, ...]:
    rows = session.execute(query).all()
    unsettled = [
        (message, kind)
        for message, _title, kind, _sender in rows
        if message.state in (*NEEDS_REVIEW_STATES, MessageState.PRINTED)
    ]
    addresses = load_current_addresses(session, unsettled, on)
    return tuple(
        _build_row(message, title, kind, sender, addresses.get(message.id, "")) for message, title, kind, sender in rows
    )


def _build_row(message: Message, title: str, kind: str, sender: str, address: str) -> MessageRow:
    is_bounced = message.channel is Channel.EMAIL and message.state in (MessageState.REFUSED, MessageState.LATER)
    trouble = classify_reply(message.reply, sender=sender, recipient=message.address).reason if is_bounced else None
    if trouble in NONEXISTENT_ADDRESS_REASONS and message.state is MessageState.LATER:  # the reply is still in doubt
        trouble = BounceReason.OTHER

    may_help = address != message.address or (is_bounced and trouble not in _BAD_ADDRESS_REASONS)
    can_resend = (
        message.state not in (MessageState.UNCERTAIN, MessageState.PRINTED) and trouble is not BounceReason.HEAVY
    )

    return copy_fields(
        MessageRow,
        message,
        party_id=to_recipient_id(message.party_id),
        title=title,
        trouble=trouble,
        is_about_money=kind in BILLING_MAILING_KINDS,
        present_address=address,
        is_ready=bool(address) and may_help and can_resend,
    )


def load_bounced_addresses(session: Session) -> dict[str, date]:
    """Load the e-mail addresses reported as nonexistent, in lower case, with the date of the bounce.

    An address that has accepted an e-mail since then is left out. The stored replies are read anew each time, so that
    a better classification also applies to old files.
    """
    later = alias(Message, "later")
    zone = ZoneInfo(load_time_zone(session))
    accepted_later = (
        later.address == Message.address,
        later.state == MessageState.ACCEPTED,
        later.state_at > Message.state_at,
    )
    query = (
        select(Message.address, Message.reply, Message.state_at, Mailing.sender)
        .join_from(Message, Mailing)
        .where(Message.state == MessageState.REFUSED, ~exists().where(*accepted_later))
        .order_by(Message.state_at)
    )

    return {
        address.casefold(): bounced_at.astimezone(zone).date()
        for address, reply, bounced_at, sender in session.execute(query)
        if classify_reply(reply, sender=sender, recipient=address).reason in NONEXISTENT_ADDRESS_REASONS
    }


def load_current_addresses(
    session: Session, message_kinds: Iterable[tuple[Message, str]], on: date, *, by_post: bool = False
) -> dict[int, str]:
    """Load the current address of each message's recipient, by message id.

    Args:
        message_kinds: Pairs of a message and the kind of its mailing.
        by_post: Return postal addresses, whatever the channel of the message.
    """
    by_roles: dict[tuple[tuple[ContactRoleKind, ...], int | None], list[Message]] = defaultdict(list)
    for message, kind in message_kinds:
        roles = DUES_RECIPIENT_ROLES if kind in BILLING_MAILING_KINDS else LETTER_RECIPIENT_ROLES
        by_roles[roles, message.contact_id].append(message)

    addresses: dict[int, str] = {}
    for (group_roles, contact_id), group in by_roles.items():
        party_ids = {message.party_id for message in group if message.party_id}
        recipients = load_addressees(
            session, on, group_roles, party_ids, contact_ids=[contact_id] if contact_id else (), with_non_members=True
        )

        for message in group:
            reader = recipients.get(message.party_id) if message.party_id is not None else None
            if by_post:
                addresses[message.id] = _format_envelope(message, reader) if reader is not None else ""
            elif reader is None or reader.contact_id != contact_id:
                # A guest, or a contact who has left: do not redirect the message to a colleague.
                addresses[message.id] = message.address
            elif message.channel is Channel.EMAIL:
                addresses[message.id] = reader.email
            else:
                addresses[message.id] = _format_envelope(message, reader)
    return addresses


def _format_envelope(message: Message, reader: MemberAddressee) -> str:
    """Return a recipient's postal address, under the message's names as long as these adults read the mail."""
    lines = reader.address_lines
    family = reader.family
    if lines and family and message.addressed_to and not has_other_readers(reader, message.relative_ids):
        lines = (message.addressed_to, *family.street_lines)
    return "\n".join(lines)


def has_other_readers(reader: MemberAddressee, relative_ids: Collection[int] | None) -> bool:
    """Return whether a member's mail now goes to an adult who is not among the relatives of an earlier message."""
    adults = reader.family.adults if reader.family else ()
    return not {adult.party_id for adult in adults} <= {reader.party_id, *(relative_ids or ())}


def load_companion_messages(session: Session, message: Message) -> Sequence[Message]:
    """Load the other members' messages that are in the same state and in the same family e-mail or envelope."""
    if not message.addressed_to or not message.address or message.channel not in _SHARED_CHANNELS:
        return ()
    query = select(Message).where(
        Message.mailing_id == message.mailing_id,
        Message.channel == message.channel,
        Message.address == message.address,
        Message.addressed_to == message.addressed_to,
        Message.state == message.state,
        Message.id != message.id,
    )
    return session.scalars(query).all()


def load_message_files(session: Session, message: Message) -> Sequence[Any]:
    """Load the stored parts of a message.

    Older versions stored all parts of a shared e-mail with its first message, which is the fallback.
    """
    parts = session.execute(_PARTS, {"first": message.id, "last": message.id}).all()
    if parts or not message.number:
        return parts
    first = session.scalar(select(func.min(Message.id)).where(Message.number == message.number))
    return session.execute(_PARTS, {"first": first, "last": first}).all()


def load_sibling_messages(session: Session, message: Message) -> Sequence[Message]:
    """Load the other members' messages that are sent in the same e-mail, except withdrawn ones."""
    others = (Message.number == message.number, Message.id != message.id, Message.state != MessageState.WITHDRAWN)
    return session.scalars(select(Message).where(*others).order_by(Message.id)).all() if message.number else ()


def is_superseded(session: Session, message: Message, mailing: Mailing) -> bool:
    """Return whether the recipient has a later message of the same kind about the same record or debt."""
    if message.party_id is None or (mailing.about_id is None and mailing.kind not in REMINDER_MAILING_KINDS):
        return False
    about = (Mailing.kind == mailing.kind, Mailing.about_table == mailing.about_table, Mailing.id > mailing.id)
    is_undelivered = Message.state.in_(_NOT_RECEIVED_STATES)
    same = (Mailing.about_id == mailing.about_id, Message.party_id == message.party_id, Message.paper == message.paper)
    return session.scalar(select(Message.id).join(Mailing).where(*about, *same, ~is_undelivered).limit(1)) is not None


def has_combined_attachments(session: Session, message: Message) -> bool:
    """Return whether a shared e-mail has the old format that stores all members' documents together."""
    has_no_files = ~exists().where(MessageFile.message_id == Message.id)
    return bool(
        message.number and session.scalar(select(exists().where(Message.number == message.number, has_no_files)))
    )


class MessagePartsCache:
    """Prefetch the parts of consecutive messages, which is safe because stored parts never change."""

    def __init__(self, count: int) -> None:
        self._count = count
        self._rows: dict[int, list[Any]] = {}
        self._pieces: dict[str, bytes] = {}

    def load_parts(self, session: Session, message: Message) -> list[tuple[Any, bytes]]:
        """Return (part row, content) for each part of a message, prefetching the next messages."""
        if message.id not in self._rows:
            prefetched = session.execute(_PARTS, {"first": message.id, "last": message.id + self._count - 1}).all()
            self._rows = {message_id: list(rows) for message_id, rows in groupby(prefetched, attrgetter("message_id"))}
            self._pieces = prefetch_small_blob_pieces(session, [part.pieces for part in prefetched])
        rows = self._rows.get(message.id) or load_message_files(session, message)
        return list(zip(rows, assemble_blobs(session, [part.pieces for part in rows], self._pieces), strict=True))


def load_message_content(
    session: Session, message: Message, others: Iterable[Message] = (), parts_cache: MessagePartsCache | None = None
) -> OutgoingMessage:
    """Rebuild a message from its stored copy, adding the attachments of ``others``.

    Old messages without a stored copy have no text or files.
    """
    parts = (parts_cache or MessagePartsCache(1)).load_parts(session, message)
    bodies = {part.media_type: data.decode() for part, data in parts if not part.name}
    files = tuple(
        MailAttachment(name=part.name, content=data, media_type=part.media_type) for part, data in parts if part.name
    )

    prepared = copy_fields(
        OutgoingMessage,
        message,
        party_id=to_recipient_id(message.party_id),
        text=bodies.get(TEXT_MEDIA_TYPE, ""),
        page=bodies.get(HTML_MEDIA_TYPE, ""),
        files=files,
        also_for=tuple(load_message_content(session, sibling) for sibling in others),
    )
    return replace(prepared, files=prepared.all_files, also_for=()) if prepared.also_for else prepared


def load_personal_document(session: Session, message_id: int) -> MailAttachment | None:
    """Load the document generated for a message's recipient, or None if no copy is stored."""
    message = session.get_one(Message, message_id)
    files = load_message_content(session, message).files
    return next((file for file in files if sha256(file.content).hexdigest() == message.digest), None)


def has_changed_since_mailing(
    session: Session, mailing_id: int, model: type[Record], condition: ColumnElement[bool]
) -> bool:
    """Return whether any row of ``model`` matching the condition changed after the mailing was queued."""
    change = journal_change.c
    queued_entry = select(change.entry_id).where(*_is_insertion_of_mailing(mailing_id))
    since = select(change.id).where(
        change.entry_id > queued_entry.scalar_subquery(),
        change.table_name == model.__tablename__,
        exists().where(condition, model.id.between(change.first_id, change.last_id)),
    )
    return session.scalar(since.limit(1)) is not None


def _is_insertion_of_mailing(mailing_id: int) -> tuple[ColumnElement[bool], ...]:
    """Build the SQL conditions for the journal's change that created a mailing."""
    change = journal_change.c
    return change.table_name == Mailing.__tablename__, change.first_id == mailing_id, change.operation == "insert"


def load_changes_since_mailing(
    session: Session, mailing_id: int, model: type[Record], condition: ColumnElement[bool]
) -> dict[int, dict[str, Any]]:
    """Load the columns of the matching rows that have changed since the mailing was queued.

    Returns {row id: {column name: value when the mailing was queued}}, as the journal recorded it.
    """
    change = journal_change.c
    queued_entry = select(func.min(change.entry_id)).where(*_is_insertion_of_mailing(mailing_id))
    query = select(change.first_id, change.before, change.after).where(
        change.entry_id > queued_entry.correlate(None).scalar_subquery(),
        change.table_name == model.__tablename__,
        change.operation.in_(("insert", "update")),
        change.first_id.in_(select(model.id).where(condition)),
    )

    former: dict[int, dict[str, Any]] = {}
    latest: dict[int, dict[str, Any]] = {}
    for id_, before, after in session.execute(query.order_by(change.id)):
        written = unpack_row_values(after) or {}

        # The earliest change of a column gives its former value, which is None for an inserted row.
        former[id_] = {**dict.fromkeys(written), **(unpack_row_values(before) or {}), **former.get(id_, {})}
        latest.setdefault(id_, {}).update(written)

    return {
        id_: {name: value for name, value in values.items() if value != latest[id_].get(name)}
        for id_, values in former.items()
    }


class PendingMessage(NamedTuple):
    """Describe a letter or e-mail about to be sent, for staleness checks. A guest has ``NO_PARTY_ID``."""

    session: Session
    mailing: Mailing
    party_ids: Collection[int]
    address: str
    at: datetime
    message_id: int | None = None
    is_parent_copy: bool = False  # ``party_ids`` are then the children

    @property
    def has_guest(self) -> bool:
        """Return whether a recipient has no party record."""
        return NO_PARTY_ID in self.party_ids

    def has_changed(self, model: type[Record], condition: ColumnElement[bool]) -> bool:
        """Return whether any row of ``model`` matching the condition changed since this mail was queued."""
        return has_changed_since_mailing(self.session, self.mailing.id, model, condition)
