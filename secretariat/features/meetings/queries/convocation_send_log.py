"""Query the convocation messages, the only record of what was sent to whom (AG-9)."""

from __future__ import annotations

from typing import Any

from sqlalchemy import ColumnElement, Row, Select, exists, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import Query, alias, cache_statement
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.meetings.models.meetings import Meeting, Postponement
from secretariat.features.meetings.rules.convocation import ManualSending
from secretariat.features.members.rules.members import Channel

CONVOCATION = "convocation"
"""The mailing kind of convocations."""


def select_all_convocations(meeting_id: int | None, *columns: Any) -> Select[Any]:
    """Build a query for all convocation messages of a meeting, or of every meeting if None."""
    query = (
        select(*columns)
        .join_from(Message, Mailing)
        .where(Mailing.kind == CONVOCATION, Mailing.about_table == Meeting.__tablename__, ~Message.is_parent_copy)
    )
    return query if meeting_id is None else query.where(Mailing.about_id == meeting_id)


def select_current_convocations(meeting_id: int | None, *columns: Any) -> Select[Any]:
    """Build a query for the convocations to the final date, neither withdrawn nor superseded while unsent."""
    return select_all_convocations(meeting_id, *columns).where(_is_current())


@cache_statement
def _is_current() -> ColumnElement[bool]:
    later = alias(Message, "later")
    later_mailing = alias(Mailing, "its")
    is_followed = exists().where(
        later.party_id == Message.party_id,
        later.id > Message.id,
        later.state != MessageState.WITHDRAWN,
        later_mailing.id == later.mailing_id,
        later_mailing.kind == Mailing.kind,
        later_mailing.about_table == Mailing.about_table,
        later_mailing.about_id == Mailing.about_id,
    )
    gives_former_date = exists().where(
        Postponement.meeting_id == Mailing.about_id, Postponement.last_mailing_id >= Mailing.id
    )
    return (
        (Message.state != MessageState.WITHDRAWN) & ~gives_former_date & (Message.sent_on.is_not(None) | ~is_followed)
    )


def get_manual_sending(message: Message | Row[Any]) -> ManualSending | None:
    """Return the sending that a message belongs to, or None if it is unsent or went through a mail server."""
    if message.sent_on is None or (message.channel is Channel.EMAIL and message.attempts):
        return None
    return ManualSending(mailing_id=message.mailing_id, channel=message.channel, sent_on=message.sent_on)


def load_unsent_convocations(session: Session, meeting_id: int) -> list[Message]:
    """Load the convocation messages of a meeting that are not marked as sent."""
    return list(session.scalars(_select_unsent(meeting_id)))


@cache_statement
def _select_unsent(meeting_id: int) -> Query:
    return select_current_convocations(meeting_id, Message).where(Message.sent_on.is_(None))
