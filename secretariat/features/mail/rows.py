"""Define the data shown by the composer and the outbox."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import NamedTuple

import msgspec

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import Reason, _
from secretariat.core.structs import Struct
from secretariat.features.mail.rules.message_states import HoldReason, MessageState, SendingHaltReason
from secretariat.features.mail.rules.recipient_ids import has_party_record
from secretariat.features.members.rules.family_mail import FamilyMail
from secretariat.features.members.rules.members import Channel
from secretariat.net.smtp_replies import TOO_LARGE_REPLY, BounceReason


class Addressee(Struct, frozen=True, kw_only=True):
    """Hold a recipient as listed in the composer.

    ``name`` is the member and ``person`` the contact who opens the letter. An empty ``email`` or ``address_lines``
    disables that channel. With an ``exclusion_reason`` the addressee is skipped until the user includes them. For a
    guest, who has no party record, ``party_id`` is a stand-in id (see ``rules.recipient_ids``).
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
    document_number: str = ""  # such as an invoice number
    exclusion_reason: Reason | None = None
    may_be_included: bool = True
    contact_id: int | None = None
    has_bounced: bool = False  # gets a paper letter because the e-mail address bounced
    family: FamilyMail | None = None
    envelope_note: str = ""  # printed on the letters that share an envelope
    joint_ids: tuple[int, ...] = ()  # the parties of a family whom this one letter serves
    member_id: int | None = None  # set for a further contact of an organisation, whose ``party_id`` is a stand-in
    is_second_parent: bool = False  # gets a copy of a child's mail, without the personal documents
    is_in_bcc: bool = False  # gets a text and files that name no reader

    @property
    def record_id(self) -> int:
        """Return the party in whose record the mail is filed; the stand-in id for a guest."""
        return self.member_id or self.party_id

    @property
    def addressed_to(self) -> str:
        """Return the adults' names if the mail is for a child or for several members, else an empty string."""
        return "" if self.family is None or self.family.is_for_one_adult else self.family.name

    def format_file_name(self, title: str) -> str:
        """Return the name of this addressee's PDF."""
        return safe_file_name(title if self.is_in_bcc else f"{title} - {self.name}") + ".pdf"

    @property
    def delivery_mention(self) -> str:
        """Return the delivery note printed on a registered letter, or an empty string."""
        return format_delivery_mention(self.channel)


class ExtraRecipient(NamedTuple):
    """Name a further contact of a member or, without ``member_id``, an e-mail address typed in the composer.

    Among the recipients added by hand, it is stored as text under a stand-in id.
    """

    member_id: int | None
    name: str

    def to_text(self) -> str:
        """Return the form that drafts store: ``member id:name``, with nothing before the colon for an address."""
        return f"{self.member_id or ''}:{self.name}"

    @classmethod
    def from_text(cls, text: str) -> ExtraRecipient:
        member_id, _separator, name = text.partition(":")
        return cls(int(member_id) if member_id else None, name)


def format_delivery_mention(channel: Channel) -> str:
    """Return « Lettre recommandée avec avis de réception » for registered mail, else an empty string."""
    return _("Registered letter with acknowledgement of receipt") if channel is Channel.REGISTERED else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Enclosure:
    """Describe an optional attachment, either personalised or the same for all recipients.

    Attributes:
        detail: Description shown instead of the default one.
        make: Builds the files for a party id, if the correspondence does not generate them itself. They go with e-mails
            only.
    """

    key: str
    label: str
    is_personal: bool = True
    is_selected: bool = True
    is_printed: bool = True  # also printed after paper letters
    is_email_only: bool = False  # not offered when everything goes on paper
    has_common_version: bool = False  # a personal one that can also be made for nobody in particular, in Bcc
    detail: str = ""
    make: Callable[[int], tuple[MailAttachment, ...]] | None = field(default=None, compare=False)


class MailAttachment(Struct, frozen=True, kw_only=True):
    """Hold the name and content of a file attached to a message."""

    name: str
    content: bytes
    media_type: str = "application/pdf"

    @property
    def is_pdf(self) -> bool:
        return self.media_type == "application/pdf"


class OutgoingMessage(Struct, frozen=True, kw_only=True):
    """Hold a rendered message for the outbox.

    ``address`` is an e-mail address or the lines of an envelope. ``text`` and ``page`` (HTML) are the bodies of an
    e-mail, and ``pictures`` those that its page shows; a letter's PDF is in ``files``. ``also_for`` holds the messages
    of other members with the same address and text, which are sent in the same e-mail. ``addressed_to``,
    ``relative_ids``, ``receivable_ids`` and ``batch`` are as in ``Message``.
    """

    party_id: int
    name: str
    channel: Channel
    address: str
    subject: str = ""
    text: str = ""
    page: str = ""
    pictures: tuple[bytes, ...] = ()
    files: tuple[MailAttachment, ...] = ()
    digest: str = ""
    paper: str = ""
    contact_id: int | None = None
    replaces_id: int | None = None
    addressed_to: str = ""
    relative_ids: list[int] | None = None
    receivable_ids: list[int] | None = None
    is_parent_copy: bool = False
    batch: int | None = None
    also_for: tuple[OutgoingMessage, ...] = ()

    @property
    def has_record(self) -> bool:
        """Return whether the recipient has a party record."""
        return has_party_record(self.party_id)

    @property
    def all_files(self) -> tuple[MailAttachment, ...]:
        """Return the attachments of all members who share this e-mail, without duplicates."""
        if not self.also_for:
            return self.files
        return tuple({file.content: file for message in (self, *self.also_for) for file in message.files}.values())

    def with_files_of(self, others: Iterable[OutgoingMessage]) -> OutgoingMessage:
        """Return a copy that also carries the attachments of other members' messages, without duplicates."""
        return replace(self, files=replace(self, also_for=tuple(others)).all_files)


class ClaimedEmail(Struct, frozen=True, kw_only=True):
    """Hold an e-mail claimed for sending; ``number`` is its ``Message-ID``, ``kind`` that of its mailing."""

    number: str
    kind: str
    content: OutgoingMessage


class UndeliveredEmail(Struct, frozen=True, kw_only=True):
    """Hold an e-mail that the server did not accept; ``reply`` is empty if the connection was lost."""

    name: str
    address: str
    reply: str


class DeliveryResult(Struct, frozen=True, kw_only=True):
    """Hold the result of a delivery run: the number of e-mails sent and when to run again.

    ``halt`` is the reason why the rest was not sent, and ``halt_detail`` describes its cause.
    ``is_sender_refused`` tells a refusal by the server from a planned pause.
    """

    sent: int = 0
    until: datetime | None = None
    halt: SendingHaltReason | None = None
    halt_detail: str = ""
    undelivered: tuple[UndeliveredEmail, ...] = ()
    is_sender_refused: bool = False


class SentMailing(Struct, frozen=True, kw_only=True):
    """A mailing as a report counts it: the day on which it first left, and its number of recipients."""

    id: int
    title: str
    sent_on: date
    reader_count: int


class MailingRow(Struct, frozen=True, kw_only=True):
    """Hold one line of « Envois », with message counts by channel and state.

    A resent message counts once, and so does the e-mail or envelope of a family. ``reader`` names the first of
    ``reader_count`` recipients.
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
    workstation: str
    held_until: datetime | None
    is_paused: bool
    emails: Mapping[MessageState, int] = msgspec.field(default_factory=dict)
    letters: Mapping[MessageState, int] = msgspec.field(default_factory=dict)
    reader: str = ""
    reader_count: int = 0
    hold: HoldReason | None = None

    def count(self, states: Collection[MessageState]) -> int:
        """Count the e-mails and letters in the given states."""
        return sum(counts.get(state, 0) for counts in (self.emails, self.letters) for state in states)


class MessageRow(Struct, frozen=True, kw_only=True):
    """Hold one recipient's message and its delivery state.

    For failed or unposted messages, ``present_address`` is the recipient's current address. ``is_ready`` is true if
    resending may succeed, because the address changed or the refusal may not last. A user may resend the others too.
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
    addressed_to: str = ""
    batch: int | None = None
    trouble: BounceReason | None = None
    present_address: str = ""
    is_ready: bool = False
    is_about_money: bool = False

    @property
    def has_record(self) -> bool:
        """Return whether the recipient has a party record."""
        return has_party_record(self.party_id)

    @property
    def is_resendable_refusal(self) -> bool:
        """Return whether this is a refused e-mail, except one so large that its attachments were never stored."""
        return self.state is MessageState.REFUSED and self.reply != TOO_LARGE_REPLY


class EmailDraft(Struct, frozen=True, kw_only=True):
    """One e-mail that a user sends herself: a batch of readers in Bcc, or the messages to one address."""

    messages: tuple[MessageRow, ...]
    has_files: bool

    @property
    def id(self) -> int:
        """Return the id of the first message."""
        return self.messages[0].id

    @property
    def mailing_id(self) -> int:
        return self.messages[0].mailing_id

    @property
    def message_ids(self) -> frozenset[int]:
        return frozenset(message.id for message in self.messages)

    @property
    def batch(self) -> int | None:
        """Return the number of the batch, or None for a personal draft."""
        return self.messages[0].batch

    @property
    def name(self) -> str:
        """Return « Message 2 » for a batch, or else the name of the addressee."""
        first = self.messages[0]
        if first.batch is not None:
            return _("Message {number}", number=first.batch)
        return first.addressed_to or first.name
