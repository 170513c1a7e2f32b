"""What is read of the outbox."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from hashlib import sha256
from itertools import groupby
from operator import attrgetter
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, Select, bindparam, distinct, exists, func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.fields import made_from
from secretariat.base.text import fold
from secretariat.mailing.records import Mailing, Message, MessageFile
from secretariat.mailing.rows import File, MailingRow, MessageRow, OutgoingMessage
from secretariat.mailing.rules import ABOUT_MONEY, ASKING_AGAIN, NEVER_ARRIVED, TO_REDO, MessageState, Moot, Trouble
from secretariat.mailing.rules.replies import is_dead, trouble_of
from secretariat.members.reads.reaching import LETTERS_TO
from secretariat.members.reads.readers import DUES_TO, readers
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import Channel, Role
from secretariat.store.base import Record
from secretariat.store.journal import journal_change
from secretariat.store.pieces import joined, small_pieces
from secretariat.store.statements import alias, built_once

TEXT, PAGE = "text/plain", "text/html"
_SHOWN = 50
_PASSING = frozenset({Trouble.FULL, Trouble.OTHER})


@built_once
def _stands() -> ColumnElement[bool]:
    """Neither taken back by a person nor sent again since."""
    later = alias(Message, "later")
    is_here = (Message.state != MessageState.WITHDRAWN) | Message.reply.in_(tuple(Moot))
    return is_here & ~exists().where(later.replaces_id == Message.id)


def mailings(session: Session, search: str = "", mailing_id: int | None = None) -> tuple[MailingRow, ...]:
    """What was written, the latest first; with a search what has all its words in its title, a subject or a name."""
    counted = _stands() if mailing_id is None else _stands() & (Message.mailing_id == mailing_id)
    counts: dict[int, dict[bool, dict[MessageState, int]]] = defaultdict(lambda: {True: {}, False: {}})
    by_state = select(Message.mailing_id, Message.channel, Message.state, func.count()).where(counted)
    for of, channel, state, count in session.execute(by_state.group_by(*by_state.selected_columns[:3])):
        found = counts[of][channel is Channel.EMAIL]
        found[state] = found.get(state, 0) + count
    reader = func.coalesce(Message.party_id, -Message.id)
    readers = select(Message.mailing_id, func.min(Message.name), func.count(distinct(reader))).where(counted)
    who = {row[0]: row[1:] for row in session.execute(readers.group_by(Message.mailing_id))}
    words = fold(search).split()
    among = _written_to(session, words) | _about(session, words) if words else frozenset()
    query = select(Mailing).order_by(Mailing.created_at.desc(), Mailing.id.desc())
    return tuple(
        made_from(
            MailingRow,
            each,
            emails=counts[each.id][True],
            letters=counts[each.id][False],
            reader=who[each.id][0],
            reader_count=who[each.id][1],
        )
        for each in session.scalars(query if mailing_id is None else query.where(Mailing.id == mailing_id))
        if each.id in who and (each.id in among or all(word in fold(each.title) for word in words))
    )


def held_back(session: Session) -> frozenset[int]:
    """The ids of the mailings of which no message stands."""
    stands = exists().where(Message.mailing_id == Mailing.id, _stands())
    return frozenset(session.scalars(select(Mailing.id).where(~stands)))


def _written_to(session: Session, words: Iterable[str]) -> frozenset[int]:
    """The mailings to readers whose name or address has all these words."""
    query = select(Message.mailing_id).distinct().outerjoin(Party, Party.id == Message.party_id)
    return frozenset(session.scalars(query.where(*map(_goes_to, words))))


def _about(session: Session, words: Collection[str]) -> frozenset[int]:
    """The mailings that have all these words in the subject of a message."""
    subjects = session.execute(select(Message.mailing_id, Message.subject).distinct())
    return frozenset(of for of, subject in subjects if all(map(fold(subject).__contains__, words)))


def _goes_to(word: str) -> ColumnElement[bool]:
    """Whether a word is in the name of a reader, of somebody who belongs to it, in the address, or in the
    number of a registered letter."""
    person = alias(Party, "person")
    people = select(Contact.organisation_id).join(person, person.id == Contact.person_id)
    by_name = Party.folded_name.contains(word, autoescape=True) | Message.name.icontains(word, autoescape=True)
    by_person = Message.party_id.in_(people.where(person.folded_name.contains(word, autoescape=True)))
    by_tracking = (Message.channel == Channel.REGISTERED) & Message.reply.icontains(word, autoescape=True)
    return by_name | by_person | by_tracking | Message.address.icontains(word, autoescape=True)


def _messages() -> Select[Any]:
    columns: tuple[Any, ...] = (Message, Mailing.title, Mailing.kind)
    return select(*columns).select_from(Message).join(Mailing).outerjoin(Party)


def messages(session: Session, mailing_id: int, on: date) -> tuple[MessageRow, ...]:
    """The messages of a mailing in the order of names; of what was sent again the latest one."""
    query = _messages().where(Message.mailing_id == mailing_id, _stands())
    return _rows(session, query.order_by(func.coalesce(Party.sort_key, func.lower(Message.name)), Message.id), on)


def to_party(session: Session, party_id: int, on: date) -> tuple[MessageRow, ...]:
    """All that a member was written, the latest first."""
    query = _messages().where(Message.party_id == party_id, Message.state != MessageState.WITHDRAWN)
    return _rows(session, query.order_by(Mailing.created_at.desc(), Message.id.desc()), on)


def already(
    session: Session, kind: str, about_table: str, about_id: int | None, on: date
) -> Mapping[int | str, MessageRow]:
    """Who was written the same about the same, by party id, a guest by his address, with the latest message."""
    about = (Mailing.kind == kind, Mailing.about_table == about_table, Mailing.about_id == about_id)
    written = _messages().where(*about, _stands(), Message.state != MessageState.WITHDRAWN)
    rows = _rows(session, written.order_by(Message.id), on)
    return {row.party_id or row.address: row for row in rows}


def bearing(session: Session, papers: Collection[str], on: date) -> Mapping[str, MessageRow]:
    """The latest message that brought each of these numbered papers, or is to; what never arrived does not count."""
    gone = Message.state.in_(NEVER_ARRIVED | {MessageState.WITHDRAWN})
    query = _messages().where(Message.paper.in_(papers), _stands(), ~gone).order_by(Message.id)
    return {row.paper: row for row in _rows(session, query, on)}


def posted_letters(session: Session, search: str, numbers: Sequence[str], on: date) -> tuple[MessageRow, ...]:
    """Letters that were posted and did not come back, those of the latest mailing first: to members of these numbers,
    else so named."""
    query = _messages().where(Message.state == MessageState.POSTED, _stands())
    if numbers:
        of_number = select(Membership.party_id).where(Membership.number.in_(numbers))
        query = query.where(Message.party_id.in_(of_number))
    else:
        query = query.where(*map(_goes_to, fold(search).split()))
    order = (Message.sent_on.desc(), Message.mailing_id.desc(), Message.id)
    return _rows(session, query.order_by(*order).limit(_SHOWN), on)


def _rows(session: Session, query: Select[Any], on: date) -> tuple[MessageRow, ...]:
    found = session.execute(query).all()
    wanted = [(message, kind) for message, _title, kind in found if message.state in (*TO_REDO, MessageState.PRINTED)]
    addresses = present_addresses(session, wanted, on)
    return tuple(_row(message, title, kind, addresses.get(message.id, "")) for message, title, kind in found)


def _row(message: Message, title: str, kind: str, address: str) -> MessageRow:
    is_refused = message.channel is Channel.EMAIL and message.state in (MessageState.REFUSED, MessageState.LATER)
    trouble = trouble_of(message.reply) if is_refused else None
    may_help = address != message.address or trouble in _PASSING
    may_leave = message.state not in (MessageState.UNCERTAIN, MessageState.PRINTED) and trouble is not Trouble.HEAVY
    return made_from(
        MessageRow,
        message,
        party_id=message.party_id or 0,
        title=title,
        trouble=trouble,
        is_about_money=kind in ABOUT_MONEY,
        present_address=address,
        is_ready=bool(address) and may_help and may_leave,
    )


def refused_addresses(session: Session) -> dict[str, date]:
    """The addresses that do not exist, with the day that was said; one that took an e-mail since is not among them."""
    later, zone = alias(Message, "later"), ZoneInfo(time_zone(session))
    took = (later.address == Message.address, later.state == MessageState.ACCEPTED, later.state_at > Message.state_at)
    query = select(Message.address, Message.reply, Message.state_at).where(Message.state == MessageState.REFUSED)
    return {
        address.casefold(): at.astimezone(zone).date()
        for address, reply, at in session.execute(query.where(~exists().where(*took)).order_by(Message.state_at))
        if is_dead(reply)
    }


def present_addresses(
    session: Session, wanted: Iterable[tuple[Message, str]], on: date, *, by_post: bool = False
) -> dict[int, str]:
    """Where the readers of messages are written to today, by message id; with each message the kind of its mailing."""
    found: dict[int, str] = {}
    by_roles: dict[tuple[tuple[Role, ...], int | None], list[Message]] = defaultdict(list)
    for message, kind in wanted:
        by_roles[DUES_TO if kind in ABOUT_MONEY else LETTERS_TO, message.contact_id].append(message)
    for (roles, contact_id), written in by_roles.items():
        party_ids = {message.party_id for message in written if message.party_id}
        known = readers(session, on, roles, party_ids, contact_ids=[contact_id] if contact_id else ())
        for message in written:
            reader = known.get(message.party_id or 0)
            if by_post:
                found[message.id] = "\n".join(reader.address_lines) if reader is not None else ""
            elif message.party_id is None or (reader is not None and reader.contact_id != contact_id):
                # A guest, or a contact who is gone: it was meant for no colleague.
                found[message.id] = message.address
            elif reader is None:  # somebody who left since
                found[message.id] = session.get_one(Party, message.party_id).email
            else:
                found[message.id] = (
                    reader.email if message.channel is Channel.EMAIL else "\n".join(reader.address_lines)
                )
    return found


_FILE = MessageFile.__table__.c
_PARTS = (
    select(*_FILE)
    .where(_FILE.message_id.between(bindparam("first"), bindparam("last")))
    .order_by(_FILE.message_id, _FILE.position)
)


def files_of(session: Session, message: Message) -> Sequence[Any]:
    """The parts of a message; at first an e-mail for several members had them all with the first of them."""
    found = session.execute(_PARTS, {"first": message.id, "last": message.id}).all()
    if found or not message.number:
        return found
    first = session.scalar(select(func.min(Message.id)).where(Message.number == message.number))
    return session.execute(_PARTS, {"first": first, "last": first}).all()


def sharing(session: Session, message: Message) -> Sequence[Message]:
    """The other members whom the same e-mail serves; who was withdrawn from it is none of them."""
    others = (Message.number == message.number, Message.id != message.id, Message.state != MessageState.WITHDRAWN)
    return session.scalars(select(Message).where(*others).order_by(Message.id)).all() if message.number else ()


def is_followed(session: Session, message: Message, mailing: Mailing) -> bool:
    """Whether its reader was written the same about the same since, or asked for the same money."""
    if message.party_id is None or (mailing.about_id is None and mailing.kind not in ASKING_AGAIN):
        return False
    about = (Mailing.kind == mailing.kind, Mailing.about_table == mailing.about_table, Mailing.id > mailing.id)
    gone = Message.state.in_(NEVER_ARRIVED | {MessageState.WITHDRAWN})
    same = (Mailing.about_id == mailing.about_id, Message.party_id == message.party_id, Message.paper == message.paper)
    return session.scalar(select(Message.id).join(Mailing).where(*about, *same, ~gone).limit(1)) is not None


def is_mixed(session: Session, message: Message) -> bool:
    """Whether an e-mail was kept when the papers of all its members were still kept as one."""
    bare = ~exists().where(MessageFile.message_id == Message.id)
    return bool(message.number and session.scalar(select(exists().where(Message.number == message.number, bare))))


class PartsAhead:
    """The parts of messages that leave one after the other, read together: what was kept never changes."""

    def __init__(self, count: int) -> None:
        self._count = count
        self._rows: dict[int, list[Any]] = {}
        self._pieces: dict[str, bytes] = {}

    def of(self, session: Session, message: Message) -> list[tuple[Any, bytes]]:
        """Each part of a message with its content."""
        if message.id not in self._rows:
            ahead = session.execute(_PARTS, {"first": message.id, "last": message.id + self._count - 1}).all()
            self._rows = {of: list(rows) for of, rows in groupby(ahead, attrgetter("message_id"))}
            self._pieces = small_pieces(session, [each.pieces for each in ahead])
        rows = self._rows.get(message.id) or files_of(session, message)
        return list(zip(rows, joined(session, [each.pieces for each in rows], self._pieces), strict=True))


def content(
    session: Session, message: Message, others: Iterable[Message] = (), ahead: PartsAhead | None = None
) -> OutgoingMessage:
    """What somebody got, with the files of ``others``, from the copy that was kept; of older ones who and where."""
    parts = (ahead or PartsAhead(1)).of(session, message)
    said = {part.media_type: kept.decode() for part, kept in parts if not part.name}
    files = tuple(File(name=part.name, content=kept, media_type=part.media_type) for part, kept in parts if part.name)
    own = made_from(
        OutgoingMessage,
        message,
        party_id=message.party_id or 0,
        text=said.get(TEXT, ""),
        page=said.get(PAGE, ""),
        files=files,
        also_for=tuple(content(session, each) for each in others),
    )
    return replace(own, files=own.all_files, also_for=()) if own.also_for else own


def own_paper(session: Session, message_id: int) -> File | None:
    """The paper that was made for the reader of a message, if a copy of it was kept."""
    message = session.get_one(Message, message_id)
    files = content(session, message).files
    return next((each for each in files if sha256(each.content).hexdigest() == message.digest), None)


def changed_since(session: Session, mailing_id: int, kind: type[Record], which: ColumnElement[bool]) -> bool:
    """Whether one of some rows was written after a mailing was taken."""
    change = journal_change.c
    taken = select(change.entry_id).where(
        change.table_name == Mailing.__tablename__, change.first_id == mailing_id, change.operation == "insert"
    )
    since = select(change.id).where(
        change.entry_id > taken.scalar_subquery(),
        change.table_name == kind.__tablename__,
        exists().where(which, kind.id.between(change.first_id, change.last_id)),
    )
    return session.scalar(since.limit(1)) is not None


class Leaving(NamedTuple):
    """A letter or an e-mail that is about to leave for an ``address``; a reader without a record is the party 0."""

    session: Session
    mailing: Mailing
    party_ids: Collection[int]
    address: str
    at: datetime
    message_id: int | None = None

    def has_changed(self, kind: type[Record], which: ColumnElement[bool]) -> bool:
        """Whether one of some rows was written since it was."""
        return changed_since(self.session, self.mailing.id, kind, which)
