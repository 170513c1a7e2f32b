"""Claim queued e-mails for the mail sender and record the outcome of each.

An e-mail is claimed before transmission and finished after the server's reply. If interrupted in between, it is never
resent automatically: it becomes uncertain and a user decides.
"""

from __future__ import annotations

import time
from collections import namedtuple
from collections.abc import Collection, Sequence
from datetime import date, datetime, timedelta
from hashlib import sha256
from operator import attrgetter
from typing import Any, NamedTuple

from sqlalchemy import Select, Update, and_, bindparam, func, or_, select, update

from secretariat.db.change_journal import counter, journal_change
from secretariat.db.column_types import UtcDateTime
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.holds import CLOCK_TOLERANCE, IS_HELD, build_hold_parameters
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.contents import MessagePartsCache, load_message_content
from secretariat.features.mail.queries.former_signers import list_former_signers
from secretariat.features.mail.refusal_streak import RefusalStreak, RefusedEmail
from secretariat.features.mail.rows import ClaimedEmail
from secretariat.features.mail.rules.message_states import (
    PERSONAL_STALE_REASONS,
    QUEUED_STATES,
    HoldReason,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.smtp import compute_retry_time
from secretariat.features.mail.service.outbox_service_base import OutboxBase
from secretariat.net.smtp_replies import RefusalScope, classify_reply

_SENDING_TIMEOUT = timedelta(minutes=3)  # after this an e-mail is uncertain, although the reply may still arrive
_NOTIFY_INTERVAL_S = 2.0
_PREFETCH_COUNT = 32
_MAX_MAILING_AGE = timedelta(days=7)  # older mailings are left out when recent e-mails are counted

_LAST_CHANGE_ID = select(func.max(journal_change.c.id))
_COLUMNS = Message.__table__.c
_Claimed = namedtuple("_Claimed", _COLUMNS.keys())  # type: ignore[misc]  # a read-only row of ``Message``
_UPDATE_MESSAGE = update(Message.__table__).values(version=_COLUMNS.version + 1)  # type: ignore[arg-type]
# Built once, because building the statement takes longer than executing it.
_UPDATE_STATE = (
    _UPDATE_MESSAGE.where(
        _COLUMNS.number == bindparam("message_number"),
        _COLUMNS.state.in_((bindparam("old_state"), bindparam("other_old_state"))),
    )
    .values(
        state=bindparam("new_state"),
        state_at=bindparam("new_state_at"),
        attempts=_COLUMNS.attempts + bindparam("attempts_delta"),
        reply=bindparam("new_reply"),
        next_at=bindparam("new_next_at"),
        sent_on=bindparam("new_sent_on"),
    )
    .returning(_COLUMNS.mailing_id)
)


class SendOutcome(NamedTuple):
    """Hold the ``Message-ID`` of an e-mail, its resulting state and the server's reply."""

    number: str
    state: MessageState
    reply: str


class _CachedMailing(NamedTuple):
    """Hold a detached copy of the mailing that is being sent, and what sending its e-mails reads each time."""

    mailing: Mailing
    time_zone: str
    parts: MessagePartsCache


class SendQueueActions(OutboxBase):
    """Manage the send queue. These actions are in no undo history, and notify screens only periodically."""

    _mailing_cache: _CachedMailing | None = None
    _signers_check: tuple[object, bool] = (None, False)  # (what the last answer depends on, that answer)
    _notified_at = 0.0  # the ``time.monotonic`` at which screens were last told of sent e-mails

    def _load_cached_mailing(self, unit: WriteUnit, mailing_id: int) -> _CachedMailing:
        """Load a mailing, unless it is the last one used in this delivery run."""
        cached = self._mailing_cache
        if cached is None or cached.mailing.id != mailing_id:
            copy = Mailing(id=mailing_id, **Mailing.column_values(unit.get(Mailing, mailing_id)))
            cached = _CachedMailing(copy, load_time_zone(unit.session), MessagePartsCache(_PREFETCH_COUNT))
            self._mailing_cache = cached
        return cached

    def _has_former_signer(self, unit: WriteUnit, mailing: Mailing, time_zone: str) -> bool:
        """Return whether a mailing's signature is no longer valid. Mandates are read again only after a change."""
        today = self._store.clock.today(time_zone)
        key = (mailing.id, today, unit.session.connection().scalar(_LAST_CHANGE_ID))
        checked_key, has_former_signer = self._signers_check
        if checked_key != key:
            has_former_signer = bool(list_former_signers(unit.session, mailing, today))
            self._signers_check = (key, has_former_signer)
        return has_former_signer

    def claim_next_email(self, sender: str, previous_outcome: SendOutcome | None = None) -> ClaimedEmail | None:
        """Claim the next due e-mail of a sender address, so that no other workstation sends it.

        Stale e-mails are withdrawn on the way. ``previous_outcome`` is recorded in the same transaction, which halves
        the time. Returns None if nothing is due.
        """
        with self._store.write_upkeep("") as unit:
            self._mark_automatic(unit)
            previous_mailing_id = None
            if previous_outcome is not None:
                previous_mailing_id = self._record_outcome(unit, *previous_outcome)

            while claimed := _claim(unit, sender, build_hold_parameters(self._store)):
                message, *others = claimed
                mailing, time_zone, parts_cache = self._load_cached_mailing(unit, message.mailing_id)
                if previous_mailing_id is not None and previous_mailing_id != mailing.id:
                    self._notify_if_fully_sent(unit, previous_mailing_id)
                previous_mailing_id = mailing.id

                stale_reason = self._find_stale_reason(unit, mailing, claimed)
                # One that is sent again was signed in time.
                if not (stale_reason or message.replaces_id) and self._has_former_signer(unit, mailing, time_zone):
                    stale_reason = StaleReason.SIGNATURE
                if stale_reason is None:
                    content = load_message_content(unit.session, message, others, parts_cache)
                    return ClaimedEmail(number=message.number, kind=mailing.kind, content=content)
                self._release_stale_email(unit, mailing, claimed, stale_reason)

            if previous_mailing_id is not None:
                self._notify_if_fully_sent(unit, previous_mailing_id)
        return None

    def _release_stale_email(
        self, unit: WriteUnit, mailing: Mailing, claimed: Sequence[Any], stale_reason: StaleReason
    ) -> None:
        """Hold or withdraw a claimed e-mail that is out of date, and take back the attempt that the claim counted."""
        number = claimed[0].number
        sending = {MessageState.SENDING}

        is_about_signer = stale_reason is StaleReason.SIGNATURE
        if not is_about_signer and self._find_stale_reason(unit, mailing, claimed, at=mailing.held_until) is None:
            # Only the date makes it stale, and the clock may be wrong.
            _change_state(unit, number, sending, MessageState.WAITING, attempts_delta=-1, reply=HoldReason.DATE)
        elif stale_reason in PERSONAL_STALE_REASONS:
            ids = [row.id for row in claimed if self._find_stale_reason(unit, mailing, [row]) is stale_reason]
            withdrawal = {"state": MessageState.WITHDRAWN, "reply": stale_reason, "attempts": _COLUMNS.attempts - 1}
            unit.session.connection().execute(_UPDATE_MESSAGE.where(_COLUMNS.id.in_(ids)).values(withdrawal))
            _change_state(unit, number, sending, MessageState.WAITING, attempts_delta=-1)
        else:
            _change_state(unit, number, sending, MessageState.WITHDRAWN, attempts_delta=-1, reply=stale_reason)

    def requeue(self, number: str, *, defer: bool = False, reply: str = "") -> None:
        """Return a claimed but unsent e-mail to the queue, without counting an attempt.

        ``number`` is its ``Message-ID``. With ``defer``, other e-mails are sent first.
        """
        with self._store.write_upkeep("") as unit:
            state = MessageState.LATER if defer else MessageState.WAITING
            next_at = compute_retry_time(1, unit.now) if defer else None
            _change_state(unit, number, {MessageState.SENDING}, state, attempts_delta=-1, reply=reply, next_at=next_at)

    def has_accepted_others(self, number: str) -> bool:
        """Return whether the server has accepted an e-mail of the same sender since this one was queued."""
        with self._store.read() as unit:
            mailing = unit.session.scalar(select(Mailing).join(Message).where(Message.number == number).limit(1))
            if mailing is None:
                return False
            since = (Mailing.sender == mailing.sender, Message.state_at >= mailing.created_at)
            accepted = select(Message.id).join(Mailing).where(Message.state == MessageState.ACCEPTED, *since)
            return unit.session.scalar(accepted.limit(1)) is not None

    def keep_queued(self, emails: Collection[RefusedEmail]) -> None:
        """Queue again e-mails whose refusal may be the sender's problem; the next run tries them after the others.

        A refusal that blames the sender counts as no attempt. The other e-mails are retried less and less often, and
        stay refused after the last attempt.
        """
        with self._store.write_upkeep("") as unit:
            for email in emails:
                message = unit.session.scalar(select(Message).where(Message.number == email.number).limit(1))
                # A user may have resent or erased it in the meantime.
                if message is None or unit.session.scalar(select(Message.id).where(Message.replaces_id == message.id)):
                    continue

                blames_sender = email.refusal.scope is RefusalScope.SENDER
                is_due = blames_sender or message.attempts <= 1
                next_at = unit.now if is_due else compute_retry_time(message.attempts, unit.now)
                if next_at:
                    _change_state(
                        unit,
                        email.number,
                        {MessageState.REFUSED, MessageState.LATER},
                        MessageState.LATER,
                        attempts_delta=-1 if blames_sender else 0,
                        reply=email.reply,
                        next_at=next_at,
                    )

    def load_refusal_streak(self, sender: str) -> RefusalStreak:
        """Load a sender's deferred e-mails, and their permanent refusals after which no e-mail was accepted."""
        deferred = _select_queued(Message.number, Message.reply, Message.state_at).where(
            Message.state == MessageState.LATER, Mailing.sender == sender, Message.reply != ""
        )
        accepted = select(func.max(Message.state_at)).join(Mailing)
        with self._store.read() as unit:
            rows = unit.session.execute(deferred).all()
            accepted = accepted.where(Message.state == MessageState.ACCEPTED, Mailing.sender == sender)
            accepted_at = unit.session.scalar(accepted) if rows else None

        doubted_replies = []
        for row in rows:
            is_permanent = classify_reply(row.reply).scope is not RefusalScope.LATER
            if is_permanent and (accepted_at is None or accepted_at <= row.state_at):
                doubted_replies.append(row.reply)
        return RefusalStreak({row.number: row.reply for row in rows}, doubted_replies)

    def record_outcome(self, number: str, state: MessageState, reply: str = "") -> None:
        """Record the resulting state and server reply of the e-mail whose ``Message-ID`` is ``number``."""
        with self._store.write_upkeep("") as unit:
            self._mark_automatic(unit)
            if (mailing_id := self._record_outcome(unit, number, state, reply)) is not None:
                self._notify_if_fully_sent(unit, mailing_id)

    def _record_outcome(self, unit: WriteUnit, number: str, state: MessageState, reply: str) -> int | None:
        """Record an e-mail's outcome and return its mailing id, or None if an outcome was already recorded."""
        next_at = None
        if state is MessageState.LATER:
            attempts = unit.session.scalar(select(Message.attempts).where(Message.number == number).limit(1))
            next_at = compute_retry_time(attempts or 1, unit.now)

        # A late reply may settle an uncertain e-mail, but must not schedule an automatic retry.
        from_states = {MessageState.SENDING}
        if next_at is None:
            from_states.add(MessageState.UNCERTAIN)
            if state is MessageState.LATER:  # there is no attempt left
                state = MessageState.REFUSED

        zone = self._mailing_cache.time_zone if self._mailing_cache else load_time_zone(unit.session)
        sent_on = self._store.clock.today(zone) if state is MessageState.ACCEPTED else None
        updated = _change_state(unit, number, from_states, state, reply=reply, next_at=next_at, sent_on=sent_on)
        if not updated:
            return None

        if time.monotonic() - self._notified_at > _NOTIFY_INTERVAL_S:
            self._notified_at = time.monotonic()
            unit.mark_table_changed(Message)
        return int(updated[0].mailing_id)

    def finish_delivery_run(self) -> None:
        """Clear the mailing cache and make screens and other workstations reload the messages."""
        self._mailing_cache = None
        with self._store.write_upkeep("") as unit:
            self._mark_automatic(unit)
            unit.mark_table_changed(Message)

    def mark_interrupted_uncertain(self) -> int:
        """Mark e-mails stuck in sending after a crash or disconnection as uncertain; return their count."""
        with self._store.read() as unit:
            now = self._store.clock.now()
            # A claim dated in the future comes from a wrong clock, and would otherwise stay stuck until that date.
            is_recent = (Message.state_at > now - _SENDING_TIMEOUT) & (Message.state_at <= now + CLOCK_TOLERANCE)
            is_stuck = (Message.state == MessageState.SENDING, ~is_recent)
            numbers = unit.session.scalars(select(Message.number).where(*is_stuck).distinct()).all()

        for number in numbers:
            self.record_outcome(number, MessageState.UNCERTAIN)
        return len(numbers)

    def mark_queued_uncertain(self, *, except_own: bool = False) -> None:
        """Mark queued e-mails as uncertain because the database is a copy or a restored backup.

        They may have been sent or withdrawn since, so a user decides. ``except_own`` skips e-mails queued at this
        workstation or in this very file.
        """
        waiting = select(Message.number).join(Mailing).where(Message.state.in_(QUEUED_STATES))
        with self._store.read() as unit:
            elsewhere = (
                Mailing.workstation != self._store.workstation,
                Mailing.written_in != self._get_file_identity(),
            )
            numbers = set(unit.session.scalars(waiting.where(*elsewhere) if except_own else waiting))

        if numbers:
            with self._store.write_upkeep("") as unit:
                for number in numbers:
                    _change_state(unit, number, QUEUED_STATES, MessageState.UNCERTAIN)
                if self._store.is_shared:  # without a journal entry, the next copy would queue them again
                    self._mark_automatic(unit)
                    unit.mark_table_changed(Message)

    def find_next_due_time(self, senders: Collection[str]) -> datetime | None:
        """Return when the queue next needs processing for these senders, or None; a past time means now."""
        due_at = func.coalesce(Message.next_at, Mailing.held_until, Mailing.created_at)
        with self._store.read() as unit:
            query = _select_queued(func.min(due_at)).where(Mailing.sender.in_(senders), ~IS_HELD)
            queued_due_at = unit.session.scalar(query, build_hold_parameters(self._store))
            claimed_at = unit.session.scalar(
                select(func.min(Message.state_at)).where(Message.state == MessageState.SENDING)
            )

        due_times: list[datetime] = []
        if queued_due_at is not None:
            due_times.append(queued_due_at)
        if claimed_at is not None:  # an interrupted e-mail needs a run too, which marks it as uncertain
            due_times.append(claimed_at + _SENDING_TIMEOUT)
        return min(due_times, default=None)

    def is_sender_account_missing(self, senders: Collection[str]) -> bool:
        """Return whether e-mails queued at this workstation need a sender address not in ``senders``."""
        conditions = (Message.workstation == self._store.workstation, Mailing.sender.not_in(senders))
        with self._store.read() as unit:
            return unit.session.scalar(_select_queued(Message.id).where(*conditions).limit(1)) is not None

    def count_sent_since(self, sender: str, since: datetime) -> int:
        """Count the e-mails from a sender address that were accepted after the given time."""
        lately = (Mailing.created_at > since - _MAX_MAILING_AGE, Message.state_at > since)
        count = select(func.count(Message.number.distinct())).join(Mailing).where(Mailing.sender == sender, *lately)
        with self._store.read() as unit:
            return unit.session.scalar(count.where(Message.state == MessageState.ACCEPTED)) or 0

    def load_mailbox_position(self, mailbox: str) -> int:
        """Return the number of the first unexamined message in a mailbox, or 0 if it was never read."""
        query = select(counter.c.next).where(counter.c.series == _build_counter_name(mailbox))
        with self._store.read() as unit:
            return unit.session.scalar(query) or 0

    def save_mailbox_position(self, mailbox: str, last: int) -> None:
        """Save the number of the last examined message in a mailbox, so that all workstations resume after it."""
        with self._store.write_upkeep("") as unit:
            unit.take_number(_build_counter_name(mailbox))
            unit.reserve_numbers(_build_counter_name(mailbox), last)


def _build_counter_name(mailbox: str) -> str:
    return f"mailbox-{sha256(mailbox.encode()).hexdigest()[:32]}"


def _claim(unit: WriteUnit, sender: str, hold_parameters: dict[str, Any]) -> list[Any]:
    """Mark the next due e-mail as sending; return one row per recipient, or none if nothing is due."""
    execute = unit.session.connection().execute
    parameters = {"sender": sender, "now": unit.now, **hold_parameters}
    for query, claim in _CLAIM_STATEMENTS:
        claimed = execute(claim, parameters).all()
        # On a server another workstation may have claimed it first: try again while anything is due.
        while not claimed and execute(query, parameters).first() is not None:
            claimed = execute(claim, parameters).all()
        if claimed:
            return sorted((_Claimed(*row) for row in claimed), key=attrgetter("id"))
    return []


def _change_state(
    unit: WriteUnit,
    number: str,
    states: Collection[MessageState],
    state: MessageState,
    *,
    attempts_delta: int = 0,
    reply: str = "",
    next_at: datetime | None = None,
    sent_on: date | None = None,
) -> Sequence[Any]:
    """Change the state of an e-mail if it is still in one of ``states`` (at most two).

    Returns one row with the mailing id per recipient.
    """
    changed = unit.session.connection().execute(
        _UPDATE_STATE,
        {
            "message_number": number,
            # The statement has a fixed number of parameters: a single state fills both.
            "old_state": min(states),
            "other_old_state": max(states),
            "new_state": state,
            "new_state_at": unit.now,
            "attempts_delta": attempts_delta,
            "new_reply": reply,
            "new_next_at": next_at,
            "new_sent_on": sent_on,
        },
    )
    return changed.all()


def _select_queued(*columns: Any) -> Select[Any]:
    query = select(*columns).select_from(Message).join(Mailing, Mailing.id == Message.mailing_id)
    return query.where(Message.state.in_(QUEUED_STATES), Mailing.is_paused.is_(False))


def _build_claim_statements(state: MessageState) -> tuple[Select[Any], Update]:
    """Build the statements that find and claim the next due e-mail in a state."""
    now = bindparam("now", type_=UtcDateTime())
    is_due = and_(*(or_(until.is_(None), until <= now) for until in (Mailing.held_until, Message.next_at)))
    query = _select_queued(Message.number).where(Message.state == state, Mailing.sender == bindparam("sender"), is_due)

    # Deferred e-mails take turns, so that those refused each time do not hold back the others.
    order = (Message.next_at, Message.id) if state is MessageState.LATER else (Message.id,)
    query = query.where(~IS_HELD).order_by(*order).limit(1).correlate(None)

    # The UPDATE tests the state again, so that two workstations cannot both claim the e-mail.
    claim = _UPDATE_MESSAGE.where(_COLUMNS.number == query.scalar_subquery(), _COLUMNS.state == state).values(
        state=MessageState.SENDING, state_at=now, attempts=_COLUMNS.attempts + 1, reply="", next_at=None, sent_on=None
    )
    return query, claim.returning(*_COLUMNS)


# One query per state, so that the next e-mail is found without scanning the whole queue.
_CLAIM_STATEMENTS = tuple(map(_build_claim_statements, (MessageState.WAITING, MessageState.LATER)))
