"""What people see and say of what was written: posted, returned, refused, sent again."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.association.reads import code_reader, time_zone
from secretariat.association.rules.codes import CodeStanding
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze
from secretariat.interchange.reports import read_report
from secretariat.mailing import reads
from secretariat.mailing.records import Mailing, Message, MessageFile
from secretariat.mailing.rows import MailingRow, MessageRow, OutgoingMessage
from secretariat.mailing.rules import BY_A_PERSON, HELD_S, REACHED, TO_REDO, MessageState, Moot
from secretariat.mailing.rules.replies import TOO_HEAVY
from secretariat.mailing.service.base import OutboxPart, names_of, row_of
from secretariat.members.rules import Channel
from secretariat.store.units import WriteUnit

_MOST_LOOKED_AT = 200
_LEFT = {
    Channel.EMAIL: MessageState.ACCEPTED,
    Channel.PAPER: MessageState.POSTED,
    Channel.REGISTERED: MessageState.POSTED,
    Channel.HAND: MessageState.HANDED,
}


class NothingToSay(Refusal):
    """No message is left of which this could be said."""


class WrongDay(Refusal):
    """Nothing can have left or come back on that day."""


class FollowingActions(OutboxPart):
    """The list of what was written, and what became of it where only a person knows."""

    def mailings(self, search: str = "") -> tuple[MailingRow, ...]:
        """What was written, the latest first; a search looks for people as well as for titles and subjects."""
        with self._store.read() as unit:
            return reads.mailings(unit.session, search)

    def mailing(self, mailing_id: int) -> MailingRow:
        """One of them. Raises ``NotFound``, also when it was taken back."""
        with self._store.read() as unit:
            for row in reads.mailings(unit.session, mailing_id=mailing_id):
                return row
        raise NotFound(N_("There is no such mailing, or it was held back."))

    def messages(self, mailing_id: int) -> tuple[MessageRow, ...]:
        """The messages of a mailing in the order of names; of what was sent again the latest one."""
        with self._store.read() as unit:
            return reads.messages(unit.session, mailing_id, self._today(unit))

    def to_party(self, party_id: int) -> tuple[MessageRow, ...]:
        """All that a member was written, the latest first."""
        with self._store.read() as unit:
            return reads.to_party(unit.session, party_id, self._today(unit))

    def already(self, kind: str, about_table: str, about_id: int | None) -> Mapping[int | str, MessageRow]:
        """Who was written the same about the same, by party id, a guest by his address, with the latest message."""
        with self._store.read() as unit:
            return reads.already(unit.session, kind, about_table, about_id, self._today(unit))

    def refused_addresses(self) -> Mapping[str, date]:
        """The e-mail addresses that do not exist, as their server said last, with that day; in lower case."""
        with self._store.read() as unit:
            return reads.refused_addresses(unit.session)

    def content(self, message_id: int) -> OutgoingMessage:
        """The exact message that somebody got, with its files."""
        with self._store.read() as unit:
            message = unit.get(Message, message_id)
            return reads.content(unit.session, message, reads.sharing(unit.session, message))

    def posted_letters(self, text: str) -> tuple[MessageRow, ...]:
        """Letters that may have come back: to the member of a code that was scanned, else to those so named."""
        with self._store.read() as unit:
            today = self._today(unit)
            code = code_reader(unit.session, today).read(text)
            if code is not None and (code.standing is CodeStanding.UNKNOWN or code.is_badge) and code.refusal:
                raise code.refusal
            return reads.posted_letters(unit.session, text, code.member_numbers if code else (), today)

    def record_left(self, mailing_id: int, on: date | None = None, message_ids: Collection[int] | None = None) -> int:
        """« C’est posté », « Tout est parti »: note what a person sent, all of it or these messages; how many.

        What is uncertain is said to have arrived only by its id. Raises ``NothingToSay``.
        """
        with self._store.write(N_("Mail sent")) as unit:
            mailing = unit.get(Mailing, mailing_id)
            unit.label(N_("“{title}” posted or sent"), title=mailing.title)
            day = self._past(unit, on)
            query = select(Message).where(Message.mailing_id == mailing_id)
            if message_ids is None:
                query = query.where(Message.state.in_(BY_A_PERSON))
            else:
                states = BY_A_PERSON | {MessageState.UNCERTAIN}
                query = query.where(Message.id.in_(message_ids), Message.state.in_(states))
            found = unit.session.scalars(query).all()
            if not found:
                raise NothingToSay(N_("All of this mailing has left already."))
            zone = ZoneInfo(time_zone(unit.session))
            made_on = max(message.state_at.astimezone(zone).date() for message in found)
            if day < made_on:
                raise WrongDay(
                    N_("These messages were made on {day}: they cannot have left before."), day=date_text(made_on)
                )
            for message in found:
                message.state, message.state_at, message.sent_on = _LEFT[message.channel], unit.now, day
            self._tell_if_left(unit, mailing_id)
            return len(found)

    def untrue_letters(self, mailing_id: int) -> tuple[int, ...]:
        """The ids of the letters to be posted that say what is no longer so; of some hundreds, nothing is said."""
        with self._store.read() as unit:
            mailing = unit.get(Mailing, mailing_id)
            query = select(Message.id, Message.party_id, Message.address).where(Message.mailing_id == mailing_id)
            found = unit.session.execute(query.where(Message.state == MessageState.PRINTED)).all()
            asked = found if len(found) <= _MOST_LOOKED_AT else ()
            return tuple(each.id for each in asked if self._moot(unit, mailing, [each]))

    def keep_letters(self, message_ids: Collection[int]) -> None:
        """« Ne pas poster »: these letters stay here for good. Raises ``NothingToSay``."""
        with self._store.write(N_("Mail sent")) as unit:
            query = select(Message).where(Message.id.in_(message_ids), Message.state == MessageState.PRINTED)
            if not (found := unit.session.scalars(query.with_for_update()).all()):
                raise NothingToSay(N_("This letter is not waiting to be posted any more."))
            unit.label(N_("The letter to {name} will not be posted"), name=names_of(found))
            for message in found:
                moot = self._moot(unit, unit.get(Mailing, message.mailing_id), [message])
                message.state, message.state_at, message.reply = MessageState.WITHDRAWN, unit.now, moot or Moot.KEPT
            unit.is_undoable = False  # its reader may be written to anew: he would get two
            self._tell_if_left(unit, found[0].mailing_id)

    def record_return(self, message_id: int, reason: str, on: date | None = None) -> None:
        """« Lettre revenue »: note that a letter came back, or an e-mail, with a ``ReturnReason`` or in other words."""
        with self._store.write(N_("Letter returned")) as unit:
            message = unit.get(Message, message_id)
            unit.label(N_("Letter to {name} returned"), name=message.name)
            if message.state not in REACHED:
                raise NothingToSay(N_("Only what was sent can come back."))
            message.state = MessageState.REFUSED if message.channel is Channel.EMAIL else MessageState.RETURNED
            message.state_at, message.returned_on = unit.now, self._past(unit, on)
            message.return_reason = reason.strip()

    def stop_trying(self, message_id: int) -> None:
        """An e-mail that its reader's server puts off is refused from now on: another way can be taken.

        Raises ``NothingToSay``.
        """
        with self._store.write(N_("Mail sent")) as unit:
            message = unit.get(Message, message_id)
            unit.label(N_("E-mail to {name} not tried again"), name=message.name)
            waiting = select(Message).where(Message.number == message.number, Message.state == MessageState.LATER)
            if not (found := unit.session.scalars(waiting.with_for_update()).all()):
                raise NothingToSay(N_("This e-mail is not waiting for another attempt any more."))
            for each in found:
                each.state, each.state_at, each.next_at = MessageState.REFUSED, unit.now, None
            unit.is_undoable = False  # he may be written to anew: he would get two
            self._tell_if_left(unit, message.mailing_id)

    def record_tracking(self, message_id: int, number: str) -> None:
        """Note the number that the post gave a registered letter. Raises ``NothingToSay``."""
        with self._store.write(N_("Number of a registered letter noted")) as unit:
            message = unit.get(Message, message_id)
            if message.channel is not Channel.REGISTERED or message.state is MessageState.WITHDRAWN:
                raise NothingToSay(N_("Only a registered letter has such a number."))
            message.reply = squeeze(number).upper()

    def _past(self, unit: WriteUnit, on: date | None) -> date:
        today = self._today(unit)
        if on is not None and on > today:
            raise WrongDay(N_("This day is still to come: say it once it has happened."))
        return on or today

    def held_back(self) -> frozenset[int]:
        """The ids of the mailings that were held back whole."""
        with self._store.read() as unit:
            return reads.held_back(unit.session)

    def take_report(self, content: bytes) -> MessageRow | None:
        """Read a failure report: the message that it speaks of, now refused; nothing when it quotes none of ours."""
        report = read_report(content)
        if report is None:
            return None
        with self._store.write(N_("Failure report read")) as unit:
            self._be_quiet(unit)  # a server said it
            query = select(Message).where(Message.number.in_(report.numbers), Message.number != "")
            found = unit.session.scalars(query).all()
            for message in found:
                if message.state is MessageState.REFUSED:
                    continue  # read before
                unit.label(N_("E-mail to {name} refused"), name=message.name)
                message.state, message.state_at, message.reply = MessageState.REFUSED, unit.now, report.reply
                message.returned_on = self._today(unit)
            if not found:
                return None
        first = found[0]
        rows = self.to_party(first.party_id) if first.party_id else self.messages(first.mailing_id)
        return next((row for row in rows if row.id == first.id), None)

    def send_again(self, message_ids: Collection[int], *, held_s: int = HELD_S, by_post: bool = False) -> int:
        """Write the same text and files to the address of today, the postal one if asked; to how many members.

        E-mails wait ``held_s`` seconds, so that this can still be undone. Whoever got it already, or was written to
        again since, is left alone. Raises ``NothingToSay``.
        """
        with self._store.write(N_("Sent again")) as unit:
            session = unit.session
            # On a server another seat may be doing the same: wait for it, then look at what is left.
            own = (Message.id.in_(message_ids), Message.state.in_(TO_REDO), Message.reply != TOO_HEAVY)
            found = session.scalars(select(Message).where(*own).order_by(Message.id).with_for_update()).all()
            replaced = set(session.scalars(select(Message.replaces_id).where(Message.replaces_id.in_(message_ids))))
            left = [message for message in found if message.id not in replaced]
            if not left:
                raise NothingToSay(N_("Nobody is left to write to again."))
            mailings = [unit.get(Mailing, message.mailing_id) for message in left]
            wanted = zip(left, (mailing.kind for mailing in mailings), strict=True)
            addresses = reads.present_addresses(session, wanted, self._today(unit), by_post=by_post)
            written: dict[tuple[str, str], str] = {}  # two members who share an address and a text share a message
            for message, mailing in zip(left, mailings, strict=True):
                if by_post and not addresses[message.id]:
                    raise NothingToSay(N_("{name} has no postal address: complete the record."), name=message.name)
                copy = made_from(
                    OutgoingMessage,
                    message,
                    address=addresses[message.id] or message.address,
                    replaces_id=message.id,
                    channel=Channel.PAPER if by_post else message.channel,
                    party_id=message.party_id or 0,
                )
                if copy.channel is not Channel.EMAIL:  # an e-mail is looked at when it leaves
                    self._refuse_untrue(unit, message, mailing)
                next_at = unit.now + timedelta(seconds=held_s) if copy.channel is Channel.EMAIL else None
                _write_again(unit, message, mailing, copy, written, next_at=next_at)
            unit.label(N_("“{title}” sent again to {name}"), title=mailings[0].title, name=names_of(left))
            return len(left)

    def _refuse_untrue(self, unit: WriteUnit, message: Message, mailing: Mailing) -> None:
        if moot := self._moot(unit, mailing, [message]):
            raise NothingToSay(moot.label)
        if reads.is_followed(unit.session, message, mailing):
            raise NothingToSay(N_("{name} was written to again since: this one is not sent."), name=message.name)
        if reads.is_mixed(unit.session, message):
            raise NothingToSay(N_("This e-mail holds the papers of several members: write to this one anew."))


def _write_again(
    unit: WriteUnit,
    message: Message,
    mailing: Mailing,
    copy: OutgoingMessage,
    written: dict[tuple[str, str], str],
    *,
    next_at: datetime | None,
) -> None:
    row, address = row_of(copy, mailing.sender), copy.address
    again = unit.add(Message(**row, mailing_id=mailing.id, state_at=unit.now, next_at=next_at))
    if message.number and (known := written.get((message.number, address))):
        again.number = known
    written[message.number, address] = again.number
    for part in reads.files_of(unit.session, message):
        unit.add(MessageFile(**MessageFile.told_by(part) | {"message_id": again.id}))
