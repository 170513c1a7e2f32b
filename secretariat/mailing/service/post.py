"""What the postman asks: the next e-mail that is due, and to write down how it ended.

An e-mail is claimed before its text leaves and ended after the answer. Whatever happens in between, nobody sends it a
second time: it is found uncertain, and a person decides.
"""

from __future__ import annotations

import time
from collections import namedtuple
from collections.abc import Collection, Sequence
from datetime import date, datetime, timedelta
from hashlib import sha256
from operator import attrgetter
from typing import Any

from sqlalchemy import Select, Update, and_, bindparam, func, or_, select, update

from secretariat.association.reads import time_zone
from secretariat.mailing import reads
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rows import DueMessage
from secretariat.mailing.rules import BY_ITSELF, MessageState, Moot
from secretariat.mailing.rules.replies import next_attempt
from secretariat.mailing.service.base import OutboxPart
from secretariat.store.journal import counter
from secretariat.store.types import UtcDateTime
from secretariat.store.units import WriteUnit

_LONGEST = timedelta(minutes=3)  # an answer that is still awaited then is found uncertain, and may yet come
_TELL_S = 2.0
_AHEAD = 32

Ended = tuple[str, MessageState, str]
"""The number of an e-mail, how it ended, and the server's words."""


class PostActions(OutboxPart):
    """These actions are the program's own: they are in nobody's history, and screens hear of them now and then."""

    _leaving: tuple[Mailing, str, reads.PartsAhead] | None = None

    def _under_way(self, unit: WriteUnit, mailing_id: int) -> tuple[Mailing, str, reads.PartsAhead]:
        """A mailing, to be looked at, the time zone, its next contents: kept for all its e-mails of one round."""
        found = self._leaving
        if found is None or found[0].id != mailing_id:
            copy = Mailing(id=mailing_id, **Mailing.told_by(unit.get(Mailing, mailing_id)))
            found = self._leaving = copy, time_zone(unit.session), reads.PartsAhead(_AHEAD)
        return found

    def next_message(self, sender: str, ended: Ended | None = None) -> DueMessage | None:
        """Take the next e-mail that is due from an address: from now on nobody else sends it.

        What says something that is no longer so stays here for good. How the one before ``ended`` is written down with
        it: that takes half the time.
        """
        with self._store.write("") as unit:
            self._be_quiet(unit)
            before = self._end(unit, *ended) if ended is not None else None
            while claimed := _claim(unit, sender):
                message, *others = claimed
                mailing, _zone, ahead = self._under_way(unit, message.mailing_id)
                if before is not None and before != mailing.id:
                    self._tell_if_left(unit, before)
                before, number = mailing.id, message.number
                if not (moot := self._moot(unit, mailing, claimed)):
                    content = reads.content(unit.session, message, others, ahead)
                    return DueMessage(number=number, kind=mailing.kind, content=content)
                if moot in (Moot.MERGED, Moot.DECEASED):  # the others who read there still get theirs
                    ids = [row.id for row in claimed if self._moot(unit, mailing, [row]) is moot]
                    held = {"state": MessageState.WITHDRAWN, "reply": moot, "attempts": _COLUMNS.attempts - 1}
                    unit.session.connection().execute(_CHANGE.where(_COLUMNS.id.in_(ids)).values(held))
                    _become(unit, number, {MessageState.SENDING}, MessageState.WAITING, more=-1)
                else:
                    _become(unit, number, {MessageState.SENDING}, MessageState.WITHDRAWN, more=-1, reply=moot)
            if before is not None:
                self._tell_if_left(unit, before)
        return None

    def put_back(self, number: str, *, lets_others_pass: bool = False) -> None:
        """Nothing was sent, and its reader is not to blame: it waits as before, or lets the others leave first."""
        with self._store.write("") as unit:
            state = MessageState.LATER if lets_others_pass else MessageState.WAITING
            next_at = next_attempt(1, unit.now) if lets_others_pass else None
            _become(unit, number, {MessageState.SENDING}, state, more=-1, next_at=next_at)

    def end(self, number: str, state: MessageState, reply: str = "") -> None:
        """Write down what a server answered, or that nobody knows."""
        with self._store.write("") as unit:
            self._be_quiet(unit)
            if (mailing_id := self._end(unit, number, state, reply)) is not None:
                self._tell_if_left(unit, mailing_id)

    def _end(self, unit: WriteUnit, number: str, state: MessageState, reply: str) -> int | None:
        """The id of its mailing, unless the end of this e-mail was known already."""
        next_at = None
        if state is MessageState.LATER:
            attempts = unit.session.scalar(select(Message.attempts).where(Message.number == number).limit(1))
            next_at = next_attempt(attempts or 1, unit.now)
        # Somebody may have given up waiting for this answer; he does not have it sent again by itself.
        known = {MessageState.SENDING} | ({MessageState.UNCERTAIN} if next_at is None else set())
        if state is MessageState.LATER and next_at is None:
            state = MessageState.REFUSED
        zone = self._leaving[1] if self._leaving else time_zone(unit.session)
        sent_on = self._store.clock.today(zone) if state is MessageState.ACCEPTED else None
        if not (ended := _become(unit, number, known, state, reply=reply, next_at=next_at, sent_on=sent_on)):
            return None
        if time.monotonic() - self._told_at > _TELL_S:
            self._told_at = time.monotonic()
            unit.tell(Message)
        return int(ended[0].mailing_id)

    def tell(self) -> None:
        """Have screens and other seats look at the messages as they are now: a round is over."""
        self._leaving = None
        with self._store.write("") as unit:
            self._be_quiet(unit)
            unit.tell(Message)

    def find_cut(self) -> int:
        """Find what was on its way when a program or a line was cut: it is uncertain from now on; how many."""
        with self._store.read() as unit:
            long_ago = self._store.clock.now() - _LONGEST
            lost = (Message.state == MessageState.SENDING, Message.state_at <= long_ago)
            numbers = unit.session.scalars(select(Message.number).where(*lost).distinct()).all()
        for number in numbers:
            self.end(number, MessageState.UNCERTAIN)
        return len(numbers)

    def doubt_waiting(self, *, but_own: bool = False) -> None:
        """The file comes from a copy: what waited then may have left since, or been held back. A person decides.

        ``but_own`` leaves alone what was written at this seat, or by a colleague in this very file.
        """
        waiting = select(Message.number).join(Mailing).where(Message.state.in_(BY_ITSELF))
        with self._store.read() as unit:
            elsewhere = (Mailing.seat != self._store.seat, Mailing.written_in != self._file_mark())
            numbers = set(unit.session.scalars(waiting.where(*elsewhere) if but_own else waiting))
        if numbers:
            with self._store.write("") as unit:
                for number in numbers:
                    _become(unit, number, BY_ITSELF, MessageState.UNCERTAIN)

    def next_due(self, senders: Collection[str]) -> datetime | None:
        """When there will be something to do for these addresses; an instant that has passed: now."""
        at = func.coalesce(Message.next_at, Mailing.held_until, Mailing.created_at)
        with self._store.read() as unit:
            due = unit.session.scalar(_waiting(func.min(at)).where(Mailing.sender.in_(senders)))
            sent = unit.session.scalar(select(func.min(Message.state_at)).where(Message.state == MessageState.SENDING))
        return min(filter(None, (due, sent and sent + _LONGEST)), default=None)

    def lacks_account(self, senders: Collection[str]) -> bool:
        """Whether something that was written at this seat waits for an address that it does not have."""
        own = (Mailing.seat == self._store.seat, Mailing.sender.not_in(senders))
        with self._store.read() as unit:
            return unit.session.scalar(_waiting(Message.id).where(*own).limit(1)) is not None

    def sent_since(self, sender: str, since: datetime) -> int:
        """How many e-mails a server took from an address."""
        lately = (Mailing.created_at > since - timedelta(days=7), Message.state_at > since)
        count = select(func.count(Message.number.distinct())).join(Mailing).where(Mailing.sender == sender, *lately)
        with self._store.read() as unit:
            return unit.session.scalar(count.where(Message.state == MessageState.ACCEPTED)) or 0

    def unread_from(self, mailbox: str) -> int:
        """The number of the first message that was not looked at in a mailbox; 0: none ever was."""
        with self._store.read() as unit:
            return unit.session.scalar(select(counter.c.next).where(counter.c.series == _series(mailbox))) or 0

    def keep_read(self, mailbox: str, last: int) -> None:
        """Every seat goes on after this message."""
        with self._store.write("") as unit:
            unit.take_number(_series(mailbox))
            unit.keep_numbers(_series(mailbox), last)


def _series(mailbox: str) -> str:
    return f"mailbox-{sha256(mailbox.encode()).hexdigest()[:32]}"


def _claim(unit: WriteUnit, sender: str) -> list[Any]:
    """Put the next e-mail that is due on its way; a row for each of its readers, none when nothing is due."""
    execute, asked = unit.session.connection().execute, {"sender": sender, "now": unit.now}
    for query, claim in _NEXT:
        # On a server somebody else may have had it first.
        while not (claimed := execute(claim, asked).all()) and execute(query, asked).first() is not None:
            continue
        if claimed:
            return sorted((_Claimed(*each) for each in claimed), key=attrgetter("id"))
    return []


def _become(
    unit: WriteUnit,
    number: str,
    states: Collection[MessageState],
    state: MessageState,
    *,
    more: int = 0,
    reply: str = "",
    next_at: datetime | None = None,
    sent_on: date | None = None,
) -> Sequence[Any]:
    """Change the state of an e-mail, if it is one of these two still; ``more`` attempts were made.

    Gives its mailing, for each of its readers.
    """
    changed = unit.session.connection().execute(
        _BECOME,
        {
            "of": number,
            "either": min(states),
            "other": max(states),
            "to": state,
            "at": unit.now,
            "more": more,
            "said": reply,
            "again": next_at,
            "left": sent_on,
        },
    )
    return changed.all()


def _waiting(*columns: Any) -> Select[Any]:
    query = select(*columns).select_from(Message).join(Mailing, Mailing.id == Message.mailing_id)
    return query.where(Message.state.in_(BY_ITSELF), Mailing.is_paused.is_(False))


def _next(state: MessageState) -> tuple[Select[Any], Update]:
    """What finds the next e-mail in a state that is due, and what claims it."""
    now = bindparam("now", type_=UtcDateTime())
    is_due = and_(*(or_(until.is_(None), until <= now) for until in (Mailing.held_until, Message.next_at)))
    query = _waiting(Message.number).where(Message.state == state, Mailing.sender == bindparam("sender"), is_due)
    query = query.order_by(Message.id).limit(1).correlate(None)
    claim = _CHANGE.where(_COLUMNS.number == query.scalar_subquery(), _COLUMNS.state == state).values(
        state=MessageState.SENDING, state_at=now, attempts=_COLUMNS.attempts + 1, reply="", next_at=None, sent_on=None
    )
    return query, claim.returning(*_COLUMNS)


_COLUMNS = Message.__table__.c
_Claimed = namedtuple("_Claimed", _COLUMNS.keys())  # type: ignore[misc]  # a message, to be looked at
_CHANGE = update(Message.__table__).values(version=_COLUMNS.version + 1)  # type: ignore[arg-type]
# One state after the other: each is found in its order without looking at all that wait.
_NEXT = tuple(map(_next, (MessageState.WAITING, MessageState.LATER)))
# Written out once: making a statement takes longer than carrying it out.
_BECOME = (
    _CHANGE.where(_COLUMNS.number == bindparam("of"), _COLUMNS.state.in_((bindparam("either"), bindparam("other"))))
    .values(
        state=bindparam("to"),
        state_at=bindparam("at"),
        attempts=_COLUMNS.attempts + bindparam("more"),
        reply=bindparam("said"),
        next_at=bindparam("again"),
        sent_on=bindparam("left"),
    )
    .returning(_COLUMNS.mailing_id)
)
