"""Load and search the mailings of the outbox, with their numbers of messages."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date, datetime

from sqlalchemy import ColumnElement, case, distinct, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import MAX_SEARCH_LENGTH, normalize
from secretariat.features.mail.hookspecs import MAILING_TOPICS
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.messages import FAMILY_CHANNELS, is_current_message, matches_recipient
from secretariat.features.mail.rows import MailingRow, SentMailing
from secretariat.features.mail.rules.kinds import REPORT_MAILING_KINDS
from secretariat.features.mail.rules.message_states import (
    MessageState,
)
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import Channel

_StateCounts = dict[int, dict[MessageState, int]]
"""Numbers of messages, by mailing id and then by state."""


def load_sent_mailings(session: Session, kind: str, first_on: date, last_on: date) -> list[SentMailing]:
    """Load the mailings of a kind that reached somebody between two dates inclusive, oldest first.

    Sending an undelivered message again is not another mailing.
    """
    first_sent_on = func.min(Message.sent_on)
    query = (
        select(Mailing.id, Mailing.title, first_sent_on, func.count())
        .join(Message)
        .where(Mailing.kind == kind, Message.sent_on.between(first_on, last_on), Message.replaces_id.is_(None))
        .group_by(Mailing.id, Mailing.title)
        .order_by(first_sent_on, Mailing.id)
    )
    return [
        SentMailing(id=id_, title=title, sent_on=sent_on, reader_count=count)
        for id_, title, sent_on, count in session.execute(query)
        if sent_on is not None
    ]


def announces_past_date(session: Session, mailing: Mailing | MailingRow, now: datetime) -> bool:
    """Return whether a mailing announces an event or meeting that has begun since it was prepared."""
    topic = next((topic for topic in MAILING_TOPICS.all() if topic.table == mailing.about_table), None)
    if topic is None or mailing.about_id is None or mailing.kind in REPORT_MAILING_KINDS:
        return False
    starts_at = topic.find_start(session, mailing.about_id)
    return starts_at is not None and mailing.created_at < starts_at < now


def load_mailings(session: Session, search: str = "", mailing_id: int | None = None) -> tuple[MailingRow, ...]:
    """Load the mailings with their message counts, newest first.

    ``search`` keeps those with all its words in the title, a subject or a recipient.
    """
    counted = is_current_message() if mailing_id is None else is_current_message() & (Message.mailing_id == mailing_id)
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
                reader_count=recipient_count or 1,  # a mailing may hold only copies for second parents
                defaulted=("hold",),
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
    shared = query.where(Message.addressed_to != "", Message.address != "", Message.channel.in_(FAMILY_CHANNELS))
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
    has_messages = exists().where(Message.mailing_id == Mailing.id, is_current_message())
    return frozenset(session.scalars(select(Mailing.id).where(~has_messages)))


def _search_by_recipient(session: Session, words: Iterable[str]) -> frozenset[int]:
    """Return the ids of the mailings with a recipient whose name or address has all the words."""
    query = select(Message.mailing_id).distinct().outerjoin(Party, Party.id == Message.party_id)
    return frozenset(session.scalars(query.where(*map(matches_recipient, words))))


def _search_by_subject(session: Session, words: Collection[str]) -> frozenset[int]:
    """Return the ids of the mailings with a message whose subject has all the words."""
    subjects = session.execute(select(Message.mailing_id, Message.subject).distinct())
    return frozenset(mailing_id for mailing_id, subject in subjects if _contains_all_words(subject, words))
