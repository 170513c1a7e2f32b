"""Taking finished messages into the outbox, and taking them back before they leave."""

from __future__ import annotations

import pickle
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from tempfile import TemporaryFile
from typing import IO, Any
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, case, func, select, update

from secretariat.association.reads import time_zone
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.formats import date_text, time_text
from secretariat.base.i18n import N_, _
from secretariat.base.identifiers import WrongIdentifier, check_email
from secretariat.base.progress import Progress
from secretariat.mailing.commands import TakeMailing
from secretariat.mailing.reads import PAGE, TEXT, content, is_mixed, present_addresses
from secretariat.mailing.records import Mailing, Message, MessageFile
from secretariat.mailing.rows import File, OutgoingMessage
from secretariat.mailing.rules import BY_A_PERSON, COPY, STILL_HERE, MessageState, Moot
from secretariat.mailing.rules.replies import MISSPELT, TOO_HEAVY, trouble_of
from secretariat.mailing.service.base import OutboxPart, names_of, row_of
from secretariat.members.rules import Channel
from secretariat.store.attachments import LARGEST
from secretariat.store.journal import Image, journal_change
from secretariat.store.pieces import Packer, keep_pieces
from secretariat.store.undo import UndoLog
from secretariat.store.units import WriteUnit

_BACK = "mailing.take_back"
_BLOCK = 250


class NothingToSend(Refusal):
    """There is no message, or none that could leave."""


class LeftAlready(Refusal):
    """A part of the mailing has left: nobody can call it back."""


class TakingActions(OutboxPart):
    """What comes into the outbox, waits there, and may be held back."""

    def register_counters(self, log: UndoLog) -> None:
        """Undoing a mailing holds it back as long as nothing of it has left."""
        log.register(_BACK, self._take_back)
        log.guard(_keep_sent)

    def take(self, command: TakeMailing, progress: Progress | None = None) -> int:
        """Take a mailing, all of it or nothing; its id. Raises ``NothingToSend``.

        Its messages are asked for one by one and wait in a passing file until the last one is made: none of them is
        held in memory, and nobody else waits meanwhile.
        """
        with TemporaryFile() as waiting:
            count = _put_by(command, waiting, progress)
            waiting.seek(0)
            with self._store.write(N_("“{title}” given to the outbox"), title=command.title) as unit:
                held_until = unit.now + timedelta(seconds=command.held_s)
                mailing = Mailing(**Mailing.told_by(command), created_at=unit.now, held_until=held_until)
                mailing.created_by, mailing.seat, mailing.written_in = unit.actor, unit.seat, self._file_mark()
                unit.add(mailing)
                self._when_taken(unit, mailing, command.stamp)
                for start in range(0, count, _BLOCK):
                    block = [pickle.load(waiting) for _each in range(start, min(count, start + _BLOCK))]
                    _store(unit, mailing.id, block)
                _replace_waiting(unit, mailing)
                unit.countered_by(_BACK, id=mailing.id)
                return mailing.id

    def take_back(self, mailing_id: int) -> str:
        """« Retenir »: undo the taking of a mailing; its label. Raises ``LeftAlready``."""
        change = journal_change.c
        of_mailing = (change.table_name == Mailing.__tablename__, change.first_id == mailing_id)
        taken = select(change.entry_id).where(*of_mailing, change.operation == "insert")
        with self._store.read() as unit:
            entry_id = unit.session.scalar(taken)
        if entry_id is None:
            raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
        log = UndoLog(self._store)
        self.register_counters(log)
        return log.undo(entry_id)

    def _take_back(self, unit: WriteUnit, values: Mapping[str, Any]) -> None:
        mailing = unit.get(Mailing, int(values["id"]))
        own = Message.mailing_id == mailing.id
        is_here = Message.state.in_({MessageState.WAITING, MessageState.REFUSED, *BY_A_PERSON})
        unit.session.execute(
            update(Message)
            .where(own, is_here, Message.attempts == 0)
            .values(state=MessageState.WITHDRAWN, state_at=unit.now, version=Message.version + 1)
        )
        if unit.session.scalar(select(func.count()).where(own, Message.state != MessageState.WITHDRAWN)):
            raise LeftAlready(
                N_("“{title}” has begun to leave: what was sent cannot be called back. “Suspend” keeps the rest here."),
                title=mailing.title,
            )
        _give_back(unit, mailing)

    def pause(self, mailing_id: int) -> None:
        """« Suspendre »: nothing more of a mailing leaves; the message under way is finished."""
        self._hold(mailing_id, N_("“{title}” suspended"), is_paused=True)

    def go_on(self, mailing_id: int) -> None:
        """« Reprendre »."""
        self._hold(mailing_id, N_("“{title}” goes on leaving"), is_paused=False)

    def give_up(self, mailing_id: int) -> None:
        """« Ne pas envoyer le reste »: what still waits stays here for good, letters too. Raises ``NothingToSend``."""
        with self._store.write(N_("Mailing given up")) as unit:
            mailing = unit.get(Mailing, mailing_id)
            waiting = select(Message).where(Message.mailing_id == mailing_id, Message.state.in_(STILL_HERE))
            if not (rest := unit.session.scalars(waiting.with_for_update()).all()):
                raise NothingToSend(N_("Nothing of this mailing is waiting any more."))
            unit.label(N_("The rest of “{title}” will not be sent"), title=mailing.title)
            for message in rest:
                message.state, message.state_at, message.reply = MessageState.WITHDRAWN, unit.now, Moot.GIVEN_UP
            unit.is_undoable = False  # its readers may be written to anew: they would get two

    def send_copy(self, message_id: int, sender: str) -> int:
        """« Je n’ai rien reçu »: the very e-mail once more, to the address of today, as a mailing of its own; its id.

        The first one stays what proves the day of sending.
        """
        with self._store.read() as unit:
            message = unit.get(Message, message_id)
            mailing = unit.get(Mailing, message.mailing_id)
            address = present_addresses(unit.session, [(message, mailing.kind)], self._today(unit))[message_id]
            if not address or is_mixed(unit.session, message):
                address = message.address
            copy = replace(content(unit.session, message), address=address, replaces_id=None)
            title = _("Copy: {title}", title=mailing.title)
        return self.take(TakeMailing(kind=COPY, title=title, sender=sender, messages=[copy]))

    def _hold(self, mailing_id: int, said: str, *, is_paused: bool) -> None:
        with self._store.write(said) as unit:
            mailing = unit.get(Mailing, mailing_id)
            unit.label(said, title=mailing.title)
            mailing.is_paused = is_paused


def _replace_waiting(unit: WriteUnit, mailing: Mailing) -> None:
    """What is written again about the same thing takes the place of what still waits for the same readers."""
    if mailing.about_id is None:
        return
    again = select(Message.party_id).where(Message.mailing_id == mailing.id)
    guests = select(Message.address).where(Message.mailing_id == mailing.id, Message.party_id.is_(None))
    is_reader = Message.party_id.in_(again) | (Message.party_id.is_(None) & Message.address.in_(guests))
    is_here = Message.state.in_({MessageState.WAITING, *BY_A_PERSON}) & (Message.attempts == 0)
    withdrawn = {"state": MessageState.WITHDRAWN, "state_at": mailing.created_at, "version": Message.version + 1}
    unit.session.execute(update(Message).where(_earlier(mailing), is_here, is_reader).values(withdrawn))
    # What it speaks of can no longer be unmade: it was told.
    unit.images.append(Image(mailing.about_table, mailing.about_id, mailing.about_id, "update", {}, {}))


def _give_back(unit: WriteUnit, mailing: Mailing) -> None:
    """What had made place for a mailing that was held back waits again."""
    was = case(
        (Message.channel != Channel.EMAIL, MessageState.PRINTED),
        (Message.number == "", MessageState.DRAFTED),
        else_=MessageState.WAITING,
    )
    replaced = (Message.state == MessageState.WITHDRAWN, Message.state_at == mailing.created_at)
    waiting = {"state": was, "state_at": unit.now, "version": Message.version + 1}
    unit.session.execute(update(Message).where(_earlier(mailing), *replaced).values(waiting))
    unit.tell(Message)


def _earlier(mailing: Mailing) -> ColumnElement[bool]:
    """The messages of earlier mailings that said the same about the same thing."""
    same = select(Mailing.id).where(
        Mailing.kind == mailing.kind, Mailing.about_table == mailing.about_table, Mailing.about_id == mailing.about_id
    )
    return Message.mailing_id.in_(same) & (Message.mailing_id < mailing.id)


def _keep_sent(unit: WriteUnit, images: Sequence[Image]) -> None:
    """A key sends nothing again, and unmakes neither an e-mail that has left nor the address that it left for."""
    own = [each for each in images if each.table == Message.__tablename__]
    made = {each.first_id for each in own if each.operation == "insert"}
    corrected = {each.first_id for each in own if each.operation == "update" and "address" in (each.after or {})}
    query = select(Message).where(Message.id.in_(made | corrected)).order_by(Message.id).with_for_update()
    found = unit.session.scalars(query).all() if made or corrected else []
    if any(not each.first_id for each in own) or not made <= {each.id for each in found}:
        raise Refusal(N_("What was held back does not leave by “Redo”. Open it again, then send it."))
    if left := [each for each in found if each.state not in STILL_HERE | {MessageState.WITHDRAWN}]:
        at = min(each.state_at for each in left).astimezone(ZoneInfo(time_zone(unit.session)))
        raise LeftAlready(
            N_("Sent to {name} on {date} at {time} already: what has left cannot be called back."),
            name=names_of(left),
            date=date_text(at.date()),
            time=time_text(at.time()),
        )


def _put_by(command: TakeMailing, waiting: IO[bytes], progress: Progress | None) -> int:
    """Write the messages into a passing file, packed; how many there are."""
    packer, count, reply = Packer(), 0, ""
    can_leave = False
    for message in command.messages:
        reply = _obstacle(message)
        can_leave = can_leave or not reply
        fresh: dict[str, tuple[int, bytes]] = {}
        files = [_packed(each, packer, fresh, with_files=reply != TOO_HEAVY) for each in (message, *message.also_for)]
        pickle.dump((_rows(message, command.sender, reply), files, fresh), waiting)
        count += 1
        if progress is not None:
            progress.update(count, 0, _("Writing the messages"))
    if not count:
        raise NothingToSend(N_("Choose at least one person."))
    if not can_leave:
        raise NothingToSend(N_("Nothing can leave: {reason}."), reason=_(trouble_of(reply).label).lower())
    return count


def _obstacle(message: OutgoingMessage) -> str:
    """What a server would answer to an address that nobody can have, or to files that none takes."""
    if message.channel is not Channel.EMAIL:
        return ""
    try:
        check_email(message.address)
    except WrongIdentifier:
        return MISSPELT
    return TOO_HEAVY if sum(len(each.content) for each in message.all_files) > LARGEST else ""


def _packed(
    message: OutgoingMessage, packer: Packer, fresh: dict[str, tuple[int, bytes]], *, with_files: bool
) -> list[dict[str, Any]]:
    """The rows of its parts; the pieces that were not packed before are added to ``fresh``."""
    said = ((message.text, TEXT), (message.page, PAGE))
    words = [File(name="", content=text.encode(), media_type=kind) for text, kind in said if text]
    rows = []
    for position, part in enumerate([*words, *(message.files if with_files else ())]):
        pieces, new = packer.pack(part.content, like=part.media_type)
        fresh |= new
        rows.append({"position": position, "name": part.name, "media_type": part.media_type, "pieces": pieces})
    return rows


def _rows(message: OutgoingMessage, sender: str, reply: str) -> list[dict[str, Any]]:
    """A row for each member whom the message serves, all with its number."""
    first, *others = (row_of(each, sender) for each in (message, *message.also_for))
    refused = {"state": MessageState.REFUSED, "reply": reply} if reply else {}
    return [row | {"number": first["number"]} | refused for row in (first, *others)]


def _store(unit: WriteUnit, mailing_id: int, block: Sequence[tuple[Any, Any, Any]]) -> None:
    rows = [{**row, "mailing_id": mailing_id, "state_at": unit.now} for own, _files, _fresh in block for row in own]
    ids = unit.insert_rows(Message, rows)
    keep_pieces(unit.session, {digest: piece for _own, _parts, fresh in block for digest, piece in fresh.items()})
    owned = zip(ids, (parts for _own, files, _fresh in block for parts in files), strict=True)
    files = [{**part, "message_id": message_id} for message_id, parts in owned for part in parts]
    unit.insert_rows(MessageFile, files)
