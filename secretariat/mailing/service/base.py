"""What the parts of the outbox share."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import Any

from sqlalchemy import bindparam, select

from secretariat.association.actions import Actions
from secretariat.base.i18n import N_
from secretariat.interchange.messages import new_number
from secretariat.mailing.reads import Leaving
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rows import OutgoingMessage
from secretariat.mailing.rules import BY_A_PERSON, ON_THE_WAY, MessageState, Moot
from secretariat.members.rules import Channel
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit, WriteUnit

# The last ones leave last: whatever still waits is found at once. What was given up has not left either.
_TO_LEAVE = (
    select(Message.id)
    .where(Message.mailing_id == bindparam("mailing"))
    .where(Message.state.in_(ON_THE_WAY | BY_A_PERSON) | Message.reply.in_((Moot.GIVEN_UP.value, Moot.KEPT.value)))
    .order_by(Message.id.desc())
    .limit(1)
)

WhenTaken = Callable[[WriteUnit, Mailing, str], None]
WhenLeft = Callable[[WriteUnit, Mailing], None]
WhenDue = Callable[[Leaving], Moot | None]


class OutboxPart(Actions):
    """``when_left`` is told, in the same action, of each mailing of which nothing is left to send.

    ``when_taken`` may refuse one whose ``stamp`` says that what it speaks of has changed. ``when_due`` is asked before
    each e-mail leaves: what is no longer true for these members stays here, with the reason.
    """

    def __init__(
        self,
        store: Store,
        *,
        when_taken: WhenTaken = lambda _unit, _mailing, _stamp: None,
        when_due: WhenDue = lambda _leaving: None,
        when_left: WhenLeft = lambda _unit, _mailing: None,
    ) -> None:
        super().__init__(store)
        self._when_taken, self._when_due, self._when_left = when_taken, when_due, when_left
        self._told_at = 0.0

    def _file_mark(self) -> str:
        """What the disk knows the open file by, whoever opens it; a copy has another mark. Nothing on a server."""
        file = self._store.file
        return f"{file.stat().st_ino}:{file.name}" if file is not None else ""

    def _be_quiet(self, unit: WriteUnit) -> None:
        """Nobody here did it: it is not his to undo, and he is not told."""
        unit.seat, unit.is_undoable = "", False

    def _moot(self, unit: ReadUnit, mailing: Mailing, messages: Sequence[Any]) -> Moot | None:
        """Why the messages that are one letter or one e-mail no longer leave."""
        party_ids = [each.party_id or 0 for each in messages]
        first, now = messages[0], self._store.clock.now()
        return self._when_due(Leaving(unit.session, mailing, party_ids, first.address, now, first.id))

    def _tell_if_left(self, unit: WriteUnit, mailing_id: int) -> None:
        unit.session.flush()
        if unit.session.scalar(_TO_LEAVE, {"mailing": mailing_id}) is not None:
            return
        mailing, told = unit.get(Mailing, mailing_id), len(unit.images)
        self._when_left(unit, mailing)
        unit.session.flush()
        if len(unit.images) > told and not unit.message:
            unit.label(N_("“{title}” has left entirely"), title=mailing.title)


def names_of(messages: Collection[Message]) -> str:
    """The first three readers, by name."""
    names = [message.name for message in messages]
    return ", ".join(names[:3]) + ("…" if len(names) > 3 else "")


def row_of(message: OutgoingMessage, sender: str) -> dict[str, Any]:
    """A message as it begins; an e-mail has a ``Message-ID``, but drafts get theirs from the mail program."""
    is_email = message.channel is Channel.EMAIL
    state = MessageState.PRINTED if not is_email else MessageState.WAITING if sender else MessageState.DRAFTED
    number = new_number(sender) if is_email and sender else ""
    party_id = message.party_id if message.party_id > 0 else None
    return Message.told_by(message) | {"party_id": party_id, "state": state, "number": number}
