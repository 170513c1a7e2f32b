"""Load the messages of the outbox, with their delivery state."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import alias, cache_statement
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.addresses import load_current_addresses
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules.kinds import BILLING_MAILING_KINDS, REMINDER_MAILING_KINDS
from secretariat.features.mail.rules.message_states import (
    NEEDS_REVIEW_STATES,
    UNDELIVERED_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.recipient_ids import to_recipient_id
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules.members import Channel
from secretariat.net.smtp_replies import NONEXISTENT_ADDRESS_REASONS, BounceReason, classify_reply

_MAX_RESULTS = 50

FAMILY_CHANNELS = (Channel.EMAIL, Channel.PAPER)
"""Channels by which the members of a family get a single e-mail or envelope."""

_NOT_RECEIVED_STATES = UNDELIVERED_STATES | {MessageState.WITHDRAWN}

_BAD_ADDRESS_REASONS = NONEXISTENT_ADDRESS_REASONS | {BounceReason.MALFORMED}


@cache_statement
def is_current_message() -> ColumnElement[bool]:
    """Build the SQL condition for messages that were neither withdrawn by a user nor resent."""
    later = alias(Message, "later")
    is_listed = (Message.state != MessageState.WITHDRAWN) | Message.reply.in_(tuple(StaleReason))
    return is_listed & ~exists().where(later.replaces_id == Message.id)


def matches_recipient(word: str) -> ColumnElement[bool]:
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
    query = _select_messages().where(Message.mailing_id == mailing_id, is_current_message())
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
    query = _select_messages().where(*about, is_current_message(), Message.state != MessageState.WITHDRAWN)
    rows = _load_rows(session, query.order_by(Message.id), on)
    return {row.party_id or row.address: row for row in rows}


def load_messages_by_document(
    session: Session, document_numbers: Collection[str], on: date
) -> Mapping[str, MessageRow]:
    """Load the latest sent or pending message for each document number, ignoring failed deliveries."""
    is_undelivered = Message.state.in_(_NOT_RECEIVED_STATES)
    query = (
        _select_messages()
        .where(Message.paper.in_(document_numbers), is_current_message(), ~is_undelivered)
        .order_by(Message.id)
    )
    return {row.paper: row for row in _load_rows(session, query, on)}


def search_posted_letters(session: Session, search: str, numbers: Sequence[str], on: date) -> tuple[MessageRow, ...]:
    """Find up to 50 posted letters that were not returned, newest first.

    Filters by the member ``numbers`` if there are any, else by the words of ``search``.
    """
    query = _select_messages().where(Message.state == MessageState.POSTED, is_current_message())
    if numbers:
        of_number = select(Membership.party_id).where(Membership.number.in_(numbers))
        query = query.where(Message.party_id.in_(of_number))
    else:
        query = query.where(*map(matches_recipient, normalize(search).split()))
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

    # Sending again may help at a new address, or at the same one if it exists and the refusal had another cause.
    may_help = address != message.address or (is_bounced and trouble not in _BAD_ADDRESS_REASONS)
    is_too_large = trouble is BounceReason.HEAVY
    can_resend = message.state not in (MessageState.UNCERTAIN, MessageState.PRINTED) and not is_too_large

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


def load_companion_messages(session: Session, message: Message) -> Sequence[Message]:
    """Load the other members' messages that are in the same state and in the same family e-mail or envelope."""
    if not message.addressed_to or not message.address or message.channel not in FAMILY_CHANNELS:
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
