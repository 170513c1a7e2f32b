"""Withdraw the messages of a mailing that is undone or superseded, and protect those already sent."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, case, func, select, update

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date, format_time
from secretariat.db.change_journal import RowChange
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import (
    MANUAL_SEND_STATES,
    UNSENT_STATES,
    MessageState,
)
from secretariat.features.mail.service.outbox_service_base import (
    format_recipient_names,
)
from secretariat.features.members.rules.members import Channel

WITHDRAW_ACTION = "mailing.take_back"


class AlreadySentError(UserError):
    """Raised when a mailing cannot be withdrawn because part of it was sent."""


def undo_mailing(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo a mailing by withdrawing it. Raises ``AlreadySentError`` if any of it was sent."""
    mailing = unit.get(Mailing, int(values["id"]))
    in_mailing = Message.mailing_id == mailing.id
    is_unsent = Message.state.in_({MessageState.WAITING, MessageState.REFUSED, *MANUAL_SEND_STATES})
    unit.session.execute(
        update(Message)
        .where(in_mailing, is_unsent, Message.attempts == 0)
        .values(state=MessageState.WITHDRAWN, state_at=unit.now, version=Message.version + 1)
    )

    if unit.session.scalar(select(func.count()).where(in_mailing, Message.state != MessageState.WITHDRAWN)):
        raise AlreadySentError(
            N_("“{title}” is already being sent and cannot be undone. Click “Suspend” to stop the remaining messages."),
            title=mailing.title,
        )
    _restore_superseded(unit, mailing)


def withdraw_superseded(unit: WriteUnit, mailing: Mailing) -> None:
    """Withdraw unsent earlier messages of the same kind, about the same record, to the same recipients."""
    if mailing.about_id is None:
        return

    party_ids = select(Message.party_id).where(Message.mailing_id == mailing.id)
    guests = select(Message.address).where(Message.mailing_id == mailing.id, Message.party_id.is_(None))
    is_reader = Message.party_id.in_(party_ids) | (Message.party_id.is_(None) & Message.address.in_(guests))
    is_unsent = Message.state.in_({MessageState.WAITING, *MANUAL_SEND_STATES}) & (Message.attempts == 0)

    # The mailing's creation time is how ``_restore_superseded`` finds these messages again.
    withdrawn = {"state": MessageState.WITHDRAWN, "state_at": mailing.created_at, "version": Message.version + 1}
    unit.session.execute(update(Message).where(_in_earlier_mailings(mailing), is_unsent, is_reader).values(withdrawn))

    # Journal an empty change, so that the record cannot be undone once mail refers to it. A season is no record.
    if mailing.about_table in Mailing.metadata.tables:
        unit.row_changes.append(RowChange(mailing.about_table, mailing.about_id, mailing.about_id, "update", {}, {}))


def _restore_superseded(unit: WriteUnit, mailing: Mailing) -> None:
    """Requeue the messages that a withdrawn mailing had superseded."""
    previous_state = case(
        (Message.channel != Channel.EMAIL, MessageState.PRINTED),
        (Message.number == "", MessageState.DRAFTED),
        else_=MessageState.WAITING,
    )
    replaced = (Message.state == MessageState.WITHDRAWN, Message.state_at == mailing.created_at)
    waiting = {"state": previous_state, "state_at": unit.now, "version": Message.version + 1}
    unit.session.execute(update(Message).where(_in_earlier_mailings(mailing), *replaced).values(waiting))
    unit.mark_table_changed(Message)


def _in_earlier_mailings(mailing: Mailing) -> ColumnElement[bool]:
    """Build the SQL condition for messages of earlier mailings of the same kind about the same record."""
    same = select(Mailing.id).where(
        Mailing.kind == mailing.kind, Mailing.about_table == mailing.about_table, Mailing.about_id == mailing.about_id
    )
    return Message.mailing_id.in_(same) & (Message.mailing_id < mailing.id)


def guard_sent_messages(unit: WriteUnit, images: Sequence[RowChange]) -> None:
    """Reject a redo that would send mail, and an undo of a sent message or of its address.

    Raises ``UserError`` for the redo, and ``AlreadySentError`` for the undo.
    """
    message_changes = [change for change in images if change.table == Message.__tablename__]
    inserted = {change.first_id for change in message_changes if change.operation == "insert"}
    corrected = {
        change.first_id
        for change in message_changes
        if change.operation == "update" and "address" in (change.after or {})
    }

    query = select(Message).where(Message.id.in_(inserted | corrected)).order_by(Message.id).with_for_update()
    messages = unit.session.scalars(query).all() if inserted or corrected else []

    has_missing_message = not inserted <= {message.id for message in messages}
    has_unknown_row = any(not change.first_id for change in message_changes)
    if has_missing_message or has_unknown_row:
        raise UserError(N_("A cancelled mailing cannot be redone. Open the message again, then send it."))

    if sent := [message for message in messages if message.state not in UNSENT_STATES | {MessageState.WITHDRAWN}]:
        sent_at = min(message.state_at for message in sent).astimezone(ZoneInfo(load_time_zone(unit.session)))
        raise AlreadySentError(
            N_("A message was already sent to {name} on {date} at {time}. It cannot be recalled."),
            name=format_recipient_names(sent),
            date=format_date(sent_at.date()),
            time=format_time(sent_at.time()),
        )
