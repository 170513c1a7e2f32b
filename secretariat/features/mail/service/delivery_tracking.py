"""List sent mail, record posted, returned and bounced messages, and resend them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import func, select

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date
from secretariat.core.signed_qr_codes import CodeStatus
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_code_reader, load_time_zone
from secretariat.features.mail.holds import add_holds
from secretariat.features.mail.hookspecs import UNSUBSCRIBE_HANDLERS
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries.addresses import load_bounced_addresses, load_current_addresses
from secretariat.features.mail.queries.contents import (
    load_message_content,
    load_message_files,
)
from secretariat.features.mail.queries.mailings import load_mailings, load_withdrawn_mailing_ids
from secretariat.features.mail.queries.messages import (
    is_superseded,
    load_companion_messages,
    load_mailing_messages,
    load_party_messages,
    load_sibling_messages,
    search_posted_letters,
)
from secretariat.features.mail.queries.unsubscribed import load_unsubscribed_ids
from secretariat.features.mail.rows import MailingRow, MessageRow, OutgoingMessage
from secretariat.features.mail.rules.message_states import (
    MANUAL_SEND_STATES,
    NEEDS_REVIEW_STATES,
    SEND_DELAY_S,
    SENT_STATE_BY_CHANNEL,
    SENT_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.mail.rules.recipient_ids import to_recipient_id
from secretariat.features.mail.service.outbox_service_base import (
    OutboxBase,
    build_message_columns,
    format_recipient_names,
)
from secretariat.features.members.rules.members import Channel
from secretariat.formats.bounce_parser import parse_bounce
from secretariat.net.smtp_replies import TOO_LARGE_REPLY

_MAX_STALE_CHECKS = 200


class MessageStateError(UserError):
    """Raised when no message is in a state that allows the action."""


class InvalidMailDateError(UserError):
    """Raised when a sending or return date is impossible."""


class DeliveryTrackingActions(OutboxBase):
    """List mailings and record the delivery outcomes that users report."""

    def mailings(self, search: str = "") -> tuple[MailingRow, ...]:
        """Return the mailings, newest first; ``search`` matches recipients, titles and subjects."""
        with self._store.read() as unit:
            return add_holds(unit.session, self._store, load_mailings(unit.session, search))

    def mailing(self, mailing_id: int) -> MailingRow:
        """Return one mailing. Raises ``NotFoundError`` if it does not exist or was withdrawn."""
        with self._store.read() as unit:
            rows = add_holds(unit.session, self._store, load_mailings(unit.session, mailing_id=mailing_id))
        if not rows:
            raise NotFoundError(N_("This mailing does not exist or was cancelled."))
        return rows[0]

    def messages(self, mailing_id: int) -> tuple[MessageRow, ...]:
        """Return a mailing's messages sorted by recipient; of resent messages, only the latest."""
        with self._store.read() as unit:
            return load_mailing_messages(unit.session, mailing_id, self._today(unit))

    def party_messages(self, party_id: int) -> tuple[MessageRow, ...]:
        """Return the messages addressed to a party, newest first."""
        with self._store.read() as unit:
            return load_party_messages(unit.session, party_id, self._today(unit))

    def bounced_addresses(self) -> Mapping[str, date]:
        """Return the e-mail addresses last reported as nonexistent, in lower case, with the bounce date."""
        with self._store.read() as unit:
            return load_bounced_addresses(unit.session)

    def unsubscribed_ids(self) -> set[int]:
        """Return the ids of the parties whose address asked for no more news."""
        with self._store.read() as unit:
            return load_unsubscribed_ids(unit.session, self._today(unit))

    def message_content(self, message_id: int) -> OutgoingMessage:
        """Return a message exactly as it was sent, with its attachments."""
        with self._store.read() as unit:
            message = unit.get(Message, message_id)
            return load_message_content(unit.session, message, load_sibling_messages(unit.session, message))

    def search_posted_letters(self, text: str) -> tuple[MessageRow, ...]:
        """Find posted letters by scanned member code or by name, in order to record a return.

        Raises the ``UserError`` of a scanned code that is unknown or is a badge.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            code = load_code_reader(unit.session, today).read(text)
            if code is not None and (code.status is CodeStatus.UNKNOWN or code.is_badge) and code.error:
                raise code.error
            return search_posted_letters(unit.session, text, code.member_numbers if code else (), today)

    def mark_sent(
        self,
        mailing_id: int,
        on: date | None = None,
        message_ids: Collection[int] | None = None,
        *,
        state: MessageState | None = None,
    ) -> int:
        """Record that a user sent a mailing's letters and drafts (« C’est posté »); return their count.

        ``message_ids`` limits the action, and is the only way to confirm uncertain e-mails. ``state`` limits it
        to the letters or to the drafts. Raises ``MessageStateError`` or ``InvalidMailDateError``.
        """
        with self._store.write(N_("Mail sent")) as unit:
            mailing = unit.get(Mailing, mailing_id)
            day = self._resolve_past_date(unit, on)

            query = select(Message).where(Message.mailing_id == mailing_id)
            if state is not None:
                query = query.where(Message.state == state)
            if message_ids is None:
                query = query.where(Message.state.in_(MANUAL_SEND_STATES))
            else:
                states = MANUAL_SEND_STATES | {MessageState.UNCERTAIN}
                query = query.where(Message.id.in_(message_ids), Message.state.in_(states))
            messages = unit.session.scalars(query).all()
            if not messages:
                raise MessageStateError(N_("All the messages of this mailing have already been sent."))

            zone = ZoneInfo(load_time_zone(unit.session))
            created_on = max(message.state_at.astimezone(zone).date() for message in messages)
            if day < created_on:
                raise InvalidMailDateError(
                    N_("These messages were prepared on {day}. The date of sending cannot be earlier."),
                    day=format_date(created_on),
                )

            for message in messages:
                message.state = SENT_STATE_BY_CHANNEL[message.channel]
                message.state_at = unit.now
                message.sent_on = day

            _label_confirmation(unit, mailing, len(messages))
            self._notify_if_fully_sent(unit, mailing_id)
            return len(messages)

    def find_stale_letters(self, mailing_id: int, *, checks_all: bool = False) -> tuple[int, ...]:
        """Return the ids of a mailing's unposted letters that are out of date.

        Without ``checks_all``, returns nothing if more than 200 letters would have to be checked.
        """
        with self._store.read() as unit:
            mailing = unit.get(Mailing, mailing_id)
            query = select(Message.id, Message.party_id, Message.address).where(Message.mailing_id == mailing_id)
            messages = unit.session.execute(query.where(Message.state == MessageState.PRINTED)).all()
            if len(messages) > _MAX_STALE_CHECKS and not checks_all:
                return ()
            return tuple(message.id for message in messages if self._find_stale_reason(unit, mailing, [message]))

    def withdraw_letters(self, message_ids: Collection[int]) -> None:
        """Withdraw printed letters permanently (« Ne pas poster »).

        Raises ``MessageStateError`` if none is waiting to be posted.
        """
        with self._store.write(N_("Mail sent")) as unit:
            query = select(Message).where(Message.id.in_(message_ids), Message.state == MessageState.PRINTED)
            if not (messages := unit.session.scalars(query.with_for_update()).all()):
                raise MessageStateError(N_("This letter is not waiting to be posted any more."))

            unit.label(N_("The letter to {name} will not be posted"), name=format_recipient_names(messages))
            for message in messages:
                stale_reason = self._find_stale_reason(unit, unit.get(Mailing, message.mailing_id), [message])
                message.state = MessageState.WITHDRAWN
                message.state_at = unit.now
                message.reply = stale_reason or StaleReason.KEPT
            unit.is_undoable = False  # if a new letter follows, an undo would produce a duplicate
            self._notify_if_fully_sent(unit, messages[0].mailing_id)

    def record_return(self, message_id: int, reason: str) -> None:
        """Record that a letter or e-mail was returned; ``reason`` is a ``ReturnReason`` or free text.

        Raises ``MessageStateError`` if the message was not sent.
        """
        with self._store.write(N_("Letter returned")) as unit:
            message = unit.get(Message, message_id)
            unit.label(N_("Letter to {name} returned"), name=message.name)
            if message.state not in SENT_STATES:
                raise MessageStateError(N_("Only a message that was sent can be marked as returned."))

            for returned in (message, *load_companion_messages(unit.session, message)):
                returned.state = MessageState.REFUSED if message.channel is Channel.EMAIL else MessageState.RETURNED
                returned.state_at = unit.now
                returned.returned_on = self._today(unit)
                returned.return_reason = reason.strip()

    def stop_retrying(self, message_id: int) -> None:
        """Mark a deferred e-mail as refused, so that another channel can be used.

        Raises ``MessageStateError`` if no retry is pending.
        """
        with self._store.write(N_("Mail sent")) as unit:
            message = unit.get(Message, message_id)
            unit.label(N_("E-mail to {name} not tried again"), name=message.name)
            waiting = select(Message).where(Message.number == message.number, Message.state == MessageState.LATER)
            if not (messages := unit.session.scalars(waiting.with_for_update()).all()):
                raise MessageStateError(N_("This e-mail is not waiting for another attempt any more."))

            for deferred in messages:
                deferred.state = MessageState.REFUSED
                deferred.state_at = unit.now
                deferred.next_at = None
            unit.is_undoable = False  # if a new message follows, an undo would produce a duplicate
            self._notify_if_fully_sent(unit, message.mailing_id)

    def forget_refusals(self, mailing_id: int) -> int:
        """Erase the server's replies to a mailing's refused e-mails, so that their addresses are used again.

        Returns the number of addresses. Raises ``MessageStateError`` if there is none.
        """
        with self._store.write(N_("Mail sent")) as unit:
            unit.label(N_("Bounces of “{title}” dismissed"), title=unit.get(Mailing, mailing_id).title)
            refused = select(Message).where(
                Message.mailing_id == mailing_id,
                Message.state == MessageState.REFUSED,
                Message.reply.not_in(("", TOO_LARGE_REPLY)),
            )
            if not (messages := unit.session.scalars(refused.with_for_update()).all()):
                raise MessageStateError(N_("This mailing has no bounces to dismiss."))

            for message in messages:
                message.reply = ""
            return len({message.address for message in messages})

    def record_tracking(self, message_id: int, number: str) -> None:
        """Record the tracking number of a registered letter. Raises ``MessageStateError`` for other messages."""
        with self._store.write(N_("Tracking number saved")) as unit:
            message = unit.get(Message, message_id)
            if message.channel is not Channel.REGISTERED or message.state is MessageState.WITHDRAWN:
                raise MessageStateError(N_("Only a registered letter has a tracking number."))
            message.reply = collapse_spaces(number).upper()

    def _resolve_past_date(self, unit: WriteUnit, on: date | None) -> date:
        today = self._today(unit)
        if on is not None and on > today:
            raise InvalidMailDateError(N_("This date is in the future. Choose today or an earlier date."))
        return on or today

    def withdrawn_mailing_ids(self) -> frozenset[int]:
        """Return the ids of the mailings whose messages were all withdrawn."""
        with self._store.read() as unit:
            return load_withdrawn_mailing_ids(unit.session)

    def import_unsubscribe_reply(self, content: bytes, *, is_automatic: bool = False) -> str:
        """Honour a raw e-mail that asks for no more mail, and return a notice; empty for any other e-mail.

        With ``is_automatic`` the change cannot be undone. Raises ``UserError`` if the sender is unknown.
        """
        for handler in UNSUBSCRIBE_HANDLERS.all():
            if notice := handler.process(self._store, content, is_automatic):
                return notice
        return ""

    def import_bounce_report(self, content: bytes) -> MessageRow | None:
        """Parse a bounce report, mark the message that it quotes as refused, and return that message.

        Returns None if the report matches no message.
        """
        report = parse_bounce(content)
        if report is None:
            return None

        with self._store.write(N_("Failure report read")) as unit:
            self._mark_automatic(unit)  # reported by a server, not by the user
            query = select(Message).where(Message.number.in_(report.message_ids), Message.number != "")
            messages = unit.session.scalars(query).all()
            if not messages:
                return None

            for message in messages:
                if message.state is MessageState.REFUSED:
                    continue  # already processed
                unit.label(N_("E-mail to {name} refused"), name=message.name)
                message.state = MessageState.REFUSED
                message.state_at = unit.now
                message.reply = report.reply
                message.returned_on = self._today(unit)

        first = messages[0]
        rows = self.party_messages(first.party_id) if first.party_id else self.messages(first.mailing_id)
        return next((row for row in rows if row.id == first.id), None)

    def resend(self, message_ids: Collection[int], *, held_s: int = SEND_DELAY_S, by_post: bool = False) -> int:
        """Resend failed messages to the recipients' current addresses and return their count.

        Deferred e-mails are tried without waiting for their turn. Delivered or already resent messages are skipped.
        Raises ``MessageStateError`` if they cannot be resent.

        Args:
            held_s: Seconds for which e-mails wait, so that the action can be undone.
            by_post: Send paper letters to the postal addresses.
        """
        with self._store.write(N_("Sent again")) as unit:
            failed = _lock_failed_messages(unit, message_ids)
            deferred: Sequence[Message] = ()
            if not by_post:
                query = select(Message).where(Message.id.in_(message_ids), Message.state == MessageState.LATER)
                deferred = unit.session.scalars(query.with_for_update()).all()
            if not (resent := [*failed, *deferred]):
                raise MessageStateError(N_("There is nobody left to resend this message to."))

            send_at = unit.now + timedelta(seconds=held_s)
            for message in deferred:
                message.next_at = send_at
            self._replace_failed_messages(unit, failed, send_at, by_post=by_post)

            title = unit.get(Mailing, resent[0].mailing_id).title
            unit.label(N_("“{title}” sent again to {name}"), title=title, name=format_recipient_names(resent))
            return len(resent)

    def _replace_failed_messages(
        self, unit: WriteUnit, messages: Sequence[Message], send_at: datetime, *, by_post: bool
    ) -> None:
        """Add a copy of each message for its recipient's current address; e-mails wait until ``send_at``."""
        mailings = [unit.get(Mailing, message.mailing_id) for message in messages]
        message_kinds = [(message, mailing.kind) for message, mailing in zip(messages, mailings, strict=True)]
        addresses = load_current_addresses(unit.session, message_kinds, self._today(unit), by_post=by_post)

        new_numbers: dict[tuple[str, str], str] = {}
        for message, mailing in zip(messages, mailings, strict=True):
            if by_post and not addresses[message.id]:
                raise MessageStateError(N_("{name} has no postal address: complete the record."), name=message.name)

            copy = copy_fields(
                OutgoingMessage,
                message,
                address=addresses[message.id] or message.address,
                replaces_id=message.id,
                channel=Channel.PAPER if by_post else message.channel,
                party_id=to_recipient_id(message.party_id),
                defaulted=("text", "page", "files", "pictures", "also_for"),
            )
            if copy.channel is not Channel.EMAIL:  # e-mails are checked when they are sent
                self._check_not_stale(unit, message, mailing)
            next_at = send_at if copy.channel is Channel.EMAIL else None
            _add_replacement(unit, message, mailing, copy, new_numbers, next_at=next_at)

    def _check_not_stale(self, unit: WriteUnit, message: Message, mailing: Mailing) -> None:
        if stale_reason := self._find_stale_reason(unit, mailing, [message]):
            raise MessageStateError(stale_reason.label)
        if is_superseded(unit.session, message, mailing):
            raise MessageStateError(
                N_("This message is not resent, because {name} has a more recent one."), name=message.name
            )


def _lock_failed_messages(unit: WriteUnit, message_ids: Collection[int]) -> list[Message]:
    """Lock and return those of the messages that failed, can be resent and have not been yet."""
    # On a server another workstation may be resending too: lock the rows, then see which remain.
    query = select(Message).where(
        Message.id.in_(message_ids), Message.state.in_(NEEDS_REVIEW_STATES), Message.reply != TOO_LARGE_REPLY
    )
    messages = unit.session.scalars(query.order_by(Message.id).with_for_update()).all()
    replaced_ids = set(unit.session.scalars(select(Message.replaces_id).where(Message.replaces_id.in_(message_ids))))
    return [message for message in messages if message.id not in replaced_ids]


def _add_replacement(
    unit: WriteUnit,
    message: Message,
    mailing: Mailing,
    copy: OutgoingMessage,
    new_numbers: dict[tuple[str, str], str],
    *,
    next_at: datetime | None,
) -> None:
    """Store ``copy`` as the replacement of a message, with the same parts.

    ``new_numbers`` maps (old ``Message-ID``, new address) to the new ``Message-ID`` and is updated, so that members who
    shared an e-mail share it again if they still have the same address.
    """
    row = build_message_columns(copy, mailing.sender)
    address = copy.address
    replacement = unit.add(
        Message(**row, mailing_id=mailing.id, state_at=unit.now, next_at=next_at, workstation=unit.workstation)
    )

    if message.number and (shared_number := new_numbers.get((message.number, address))):
        replacement.number = shared_number
    new_numbers[message.number, address] = replacement.number

    for part in load_message_files(unit.session, message):
        unit.add(MessageFile(**MessageFile.column_values(part) | {"message_id": replacement.id}))


def _label_confirmation(unit: WriteUnit, mailing: Mailing, count: int) -> None:
    """Say how many recipients a confirmation covers, unless the mailing has only one."""
    if count > 1:
        unit.label(N_("“{title}” marked as sent to {count} recipients"), title=mailing.title, count=count)
    elif unit.session.scalar(select(func.count()).where(Message.mailing_id == mailing.id)) == 1:
        unit.label(N_("“{title}” posted or sent"), title=mailing.title)
    else:
        unit.label(N_("“{title}” marked as sent to one recipient"), title=mailing.title)
