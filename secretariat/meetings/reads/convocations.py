"""The convocations among all that was written: the one place that says what was sent to whom (AG-9)."""

from __future__ import annotations

from typing import Any

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import MessageState
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import IssuedRow
from secretariat.members.records import Membership, Party
from secretariat.store.statements import Query, alias, built_once

CONVOCATION = "convocation"
"""The kind of mailing that convenes."""


def written(meeting_id: int | None, *columns: Any) -> Select[Any]:
    """Everything written to convene to a meeting, or to any (``Mailing.about_id``); one message for each member."""
    query = (
        select(*columns)
        .join_from(Message, Mailing)
        .where(Mailing.kind == CONVOCATION, Mailing.about_table == Meeting.__tablename__)
    )
    return query if meeting_id is None else query.where(Mailing.about_id == meeting_id)


def convocations(meeting_id: int | None, *columns: Any) -> Select[Any]:
    """Those that stand: neither taken back, nor still here when another one was written to the same member."""
    return written(meeting_id, *columns).where(_stands())


@built_once
def _stands() -> ColumnElement[bool]:
    later, its = alias(Message, "later"), alias(Mailing, "its")
    is_followed = exists().where(
        later.party_id == Message.party_id,
        later.id > Message.id,
        later.state != MessageState.WITHDRAWN,
        its.id == later.mailing_id,
        its.kind == Mailing.kind,
        its.about_table == Mailing.about_table,
        its.about_id == Mailing.about_id,
    )
    return (Message.state != MessageState.WITHDRAWN) & (Message.sent_on.is_not(None) | ~is_followed)


def waiting_records(session: Session, meeting_id: int) -> list[Message]:
    """The convocations of a meeting of which nobody said yet that they left."""
    return list(session.scalars(_waiting(meeting_id)))


@built_once
def _waiting(meeting_id: int) -> Query:
    return convocations(meeting_id, Message).where(Message.sent_on.is_(None))


def issued_rows(session: Session, meeting_id: int) -> tuple[IssuedRow, ...]:
    """The register of convocations, the latest first (AG-9)."""
    number = (
        select(func.max(Membership.number)).where(Membership.party_id == Party.id).correlate(Party).scalar_subquery()
    )
    query = (
        written(meeting_id, Message, Mailing, Party.name, number)
        .join(Party, Party.id == Message.party_id)
        .order_by(Mailing.created_at.desc(), Party.sort_key, Message.id)
    )
    return tuple(
        made_from(
            IssuedRow,
            message,
            number=found or "",
            name=name,
            issued_at=mailing.created_at,
            is_erratum=mailing.is_erratum,
        )
        for message, mailing, name, found in session.execute(query)
    )
