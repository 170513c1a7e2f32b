"""Provide the base class and helpers shared by the parts of the outbox service."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam, select

from secretariat.core.locale_formatting import format_shortened_names
from secretariat.db.journal_actions import FULLY_SENT_MESSAGE
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.mail.hookspecs import find_mailing_kinds
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rows import OutgoingMessage
from secretariat.features.mail.rules.message_states import (
    IN_PROGRESS_STATES,
    MANUAL_SEND_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.recipient_ids import to_recipient_id
from secretariat.features.mail.stale_mail import find_stale_reason
from secretariat.features.members.rules.members import Channel
from secretariat.formats.eml_writer import generate_message_id

_MAX_NAMED_RECIPIENTS = 3

# Messages are sent in id order, so descending order finds a pending one fast. Abandoned ones count as unsent.
_FIND_UNSENT = (
    select(Message.id)
    .where(Message.mailing_id == bindparam("mailing"))
    .where(
        Message.state.in_(IN_PROGRESS_STATES | MANUAL_SEND_STATES)
        | Message.reply.in_((StaleReason.GIVEN_UP.value, StaleReason.KEPT.value))
    )
    .order_by(Message.id.desc())
    .limit(1)
)


class OutboxBase(BaseService):
    """Hold the helpers shared by the outbox actions."""

    def _get_file_identity(self) -> str:
        """Return the inode and name of the database file, which differ for a copy; empty on a server."""
        file = self._store.file
        return f"{file.stat().st_ino}:{file.name}" if file is not None else ""

    def _mark_automatic(self, unit: WriteUnit) -> None:
        """Mark the unit as done by the program, so that the user is not notified and cannot undo it."""
        unit.workstation = ""
        unit.is_undoable = False

    def _find_stale_reason(
        self,
        unit: ReadUnit,
        mailing: Mailing,
        messages: Sequence[Message | Row[*tuple[Any, ...]]],
        at: datetime | None = None,
    ) -> StaleReason | None:
        """Return why the messages of one letter or e-mail must no longer be sent, now or ``at`` a time, or None.

        Only the ``id``, ``party_id`` and ``address`` of each message are read.
        """
        party_ids = [to_recipient_id(message.party_id) for message in messages]
        first = messages[0]
        now = at or self._store.clock.now()
        return find_stale_reason(PendingMessage(unit.session, mailing, party_ids, first.address, now, first.id))

    def _notify_if_fully_sent(self, unit: WriteUnit, mailing_id: int) -> None:
        """Run the ``on_sent`` hook of a mailing's kind if none of its messages remains to be sent."""
        unit.session.flush()
        if unit.session.scalar(_FIND_UNSENT, {"mailing": mailing_id}) is not None:
            return

        mailing = unit.get(Mailing, mailing_id)
        change_count = len(unit.row_changes)
        for kind in find_mailing_kinds(mailing.kind, mailing.about_table):
            kind.on_sent(unit, mailing)
        unit.session.flush()
        if len(unit.row_changes) > change_count and not unit.message:
            unit.label(FULLY_SENT_MESSAGE, title=mailing.title)


def format_recipient_names(messages: Collection[Message]) -> str:
    """Join the names of the first three recipients, with an ellipsis if there are more."""
    return format_shortened_names([message.name for message in messages], _MAX_NAMED_RECIPIENTS)


def build_message_columns(message: OutgoingMessage, sender: str) -> dict[str, Any]:
    """Return the column values of a new message.

    An e-mail gets a ``Message-ID``, except a draft (no ``sender``), which gets it from the mail client.
    """
    is_email = message.channel is Channel.EMAIL
    if not is_email:
        state = MessageState.PRINTED
    elif sender:
        state = MessageState.WAITING
    else:
        state = MessageState.DRAFTED
    number = generate_message_id(sender) if is_email and sender else ""
    party_id = message.party_id if message.has_record else None
    batch = message.batch if state is MessageState.DRAFTED else None  # a copy may leave by another way
    return Message.column_values(message, skipped=("text", "page", "pictures", "files", "also_for")) | {
        "party_id": party_id,
        "state": state,
        "number": number,
        "batch": batch,
    }
