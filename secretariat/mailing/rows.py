"""What the desk and the outbox show."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from secretariat.base.addresses import PostalAddress
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, Reason, _
from secretariat.base.text import sort_name
from secretariat.mailing.rules import Halt, MessageState, Trouble
from secretariat.members.rows import Reader
from secretariat.members.rules import Channel
from secretariat.members.rules.names import split_full_name


@dataclass(frozen=True, slots=True, kw_only=True)
class Addressee:
    """Somebody to write to, and where; who is set ``aside`` is left out until somebody includes him.

    ``name`` is the member, ``person`` who opens the letter. Without ``email`` or ``address_lines`` that way is closed.
    A guest who is no party of the file has a ``party_id`` below zero.
    """

    party_id: int
    name: str
    sort_key: str = ""
    number: str = ""
    person: str = ""
    email: str = ""
    address_lines: tuple[str, ...] = ()
    channel: Channel = Channel.EMAIL
    detail: str = ""
    paper: str = ""  # the number of what he gets, as of an invoice
    aside: Reason | None = None
    may_be_included: bool = True
    contact_id: int | None = None
    is_refused: bool = False  # his e-mail address: that is why he gets a letter

    @property
    def mention(self) -> str:
        """What a letter says of the way that it takes."""
        return mention_of(self.channel)


def mention_of(channel: Channel) -> str:
    """« Lettre recommandée avec avis de réception »; the other ways say nothing."""
    return _("Registered letter with acknowledgement of receipt") if channel is Channel.REGISTERED else ""


def stranger(key: int, name: str, email: str, *, person: str = "", is_person: bool = False) -> Reader:
    """An organisation with its ``person``, or a person, known by an e-mail address only; ``key`` is below zero."""
    told = split_full_name(name if is_person else person)
    return Reader(
        party_id=key,
        number="",
        name=name,
        sort_key=sort_name(name),
        is_organisation=not is_person,
        civility=told.civility,
        first_name=told.first_name,
        last_name=told.last_name,
        function="",
        representative=person,
        channel=Channel.EMAIL,
        email=email,
        address=PostalAddress(),
        address_lines=(),
        address_problem=(N_("has no e-mail address"), {}),
    )


def addressee(
    reader: Reader, detail: str = "", aside: Reason | None = None, *, is_registered: bool = False
) -> Addressee:
    """A reader as the desk lists him, out of reach without any address; a registered letter always goes by post."""
    is_out_of_reach = not reader.address_lines and (is_registered or not reader.email)
    if is_out_of_reach:
        aside = reader.address_problem or (N_("has no postal address"), {})
    return Addressee(
        party_id=reader.party_id,
        name=reader.name,
        sort_key=reader.sort_key,
        number=reader.number,
        person=reader.representative,
        email="" if is_registered else reader.email,
        address_lines=reader.address_lines,
        channel=Channel.REGISTERED if is_registered else reader.channel,
        detail=detail,
        aside=aside,
        contact_id=reader.contact_id,
        may_be_included=not is_out_of_reach,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Enclosure:
    """A file that may go with the text: made in each reader's name, or the same for all, unless ``detail`` says more.

    One that the text does not make itself has ``make``, which gives the files of a party; it goes with e-mails only,
    unless it has a ``page`` too: given the paper of letters, what draws it behind that of a party, if it has one.
    """

    key: str
    label: str
    is_own: bool = True
    is_on: bool = True
    is_printed: bool = True  # behind the letters on paper too
    detail: str = ""
    make: Callable[[int], tuple[File, ...]] | None = field(default=None, compare=False)
    page: Callable[[Any], Callable[[int], Callable[[int, int], object] | None]] | None = field(
        default=None, compare=False
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class File:
    """A file as it goes with a message."""

    name: str
    content: bytes
    media_type: str = "application/pdf"


@dataclass(frozen=True, slots=True, kw_only=True)
class OutgoingMessage:
    """A finished message for the outbox; ``address`` is an e-mail address, or the lines of an envelope.

    ``text`` and ``page`` (HTML) are what an e-mail says; a letter has its pages among ``files``. One e-mail may serve
    several members, who share an address and a text: what the others get in it is ``also_for``.
    """

    party_id: int
    name: str
    channel: Channel
    address: str
    subject: str = ""
    text: str = ""
    page: str = ""
    files: tuple[File, ...] = ()
    digest: str = ""
    paper: str = ""
    contact_id: int | None = None
    replaces_id: int | None = None
    also_for: tuple[OutgoingMessage, ...] = ()

    @property
    def all_files(self) -> tuple[File, ...]:
        """Those of all whom it serves, each once."""
        if not self.also_for:
            return self.files
        return tuple({file.content: file for each in (self, *self.also_for) for file in each.files}.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class DueMessage:
    """An e-mail that may leave; ``number`` is its ``Message-ID``, ``kind`` that of its mailing."""

    number: str
    kind: str
    content: OutgoingMessage


@dataclass(frozen=True, slots=True, kw_only=True)
class Round:
    """What came of delivering: how many e-mails left, and when to look again.

    ``halt`` is what keeps the others here, and ``said`` who or what caused it, in words.
    """

    sent: int = 0
    until: datetime | None = None
    halt: Halt | None = None
    said: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MailingRow:
    """One line of « Envois »: how many messages stand in each state, by channel.

    What was sent again counts once. ``reader`` is the first of ``reader_count`` members.
    """

    id: int
    version: int
    kind: str
    about_table: str
    about_id: int | None
    title: str
    sender: str
    created_at: datetime
    created_by: str
    seat: str
    held_until: datetime | None
    is_paused: bool
    emails: Mapping[MessageState, int] = field(default_factory=dict)
    letters: Mapping[MessageState, int] = field(default_factory=dict)
    reader: str = ""
    reader_count: int = 0

    def count(self, states: Collection[MessageState]) -> int:
        """How many e-mails and letters stand in these states."""
        return sum(found.get(state, 0) for found in (self.emails, self.letters) for state in states)


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageRow:
    """What one reader was written, and what became of it.

    Of what did not reach him, or is still to be posted: ``present_address`` is where he is written to today, and
    ``is_ready`` tells that sending again may help, the address being another one or the reason a passing one.
    """

    id: int
    version: int
    mailing_id: int
    title: str
    party_id: int
    name: str
    channel: Channel
    address: str
    subject: str
    state: MessageState
    state_at: datetime
    attempts: int
    next_at: datetime | None
    reply: str
    sent_on: date | None
    returned_on: date | None
    return_reason: str
    replaces_id: int | None
    paper: str = ""
    trouble: Trouble | None = None
    present_address: str = ""
    is_ready: bool = False
    is_about_money: bool = False


def had_already(written: Mapping[int | str, MessageRow], reader: Reader) -> Reason | None:
    """Why somebody is not written the same again, if he was."""
    message = written.get(reader.party_id if reader.party_id > 0 else reader.email)
    if message is None:
        return None
    if message.sent_on is None:
        return N_("has one still to leave"), {}
    return N_("was sent it on {date}"), {"date": date_text(message.sent_on)}
