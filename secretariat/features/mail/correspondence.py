"""Define the base class of what the composer (« Écrire ») sends: a template, its addressees and their documents."""

from __future__ import annotations

import enum
from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, ClassVar, Self

from secretariat.core.i18n import DOCUMENT_LANGUAGE, N_, _, document_language, for_document, for_screen, get_language
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.progress import Progress
from secretariat.core.tones import OptionalTone
from secretariat.features.association.rows import SignerRow
from secretariat.features.association.signers import list_signer_choices
from secretariat.features.mail.family_letters import (
    add_children_note,
    address_second_parents,
    address_together,
    combine_letters,
)
from secretariat.features.mail.routes import ComposerOrigin
from secretariat.features.mail.rows import Addressee, Enclosure, MailAttachment
from secretariat.features.mail.rules.kinds import BILLING_MAILING_KINDS, is_news_mailing, leaves_out_unsubscribed
from secretariat.features.mail.sender_details import SenderDetail
from secretariat.features.mail.text.template_types import TemplateType, find_custom_merge_fields
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.letter_content import Letter

LETTER_KEY = "letter"
"""Enclosure key of the letter itself when it is attached to an e-mail, unless ``letter_key`` is overridden."""


class ObstacleSource(enum.Enum):
    """List what the user may have to edit before a correspondence can be sent."""

    TEXT = enum.auto()
    SUBJECT = enum.auto()  # the meeting that the mail is about
    SENDER = enum.auto()


@dataclass(frozen=True, kw_only=True)
class Correspondence(ABC):
    """Hold a template, its addressees and a snapshot of all merge data; never query the database.

    Attributes:
        letter_key: Enclosure key of the letter itself.
        template: Template type; ``kinds`` lists the alternatives.
        body: Current text in the composer, like ``subject``.
        title: Heading of the composer, above ``subtitle``.
        outbox_title: Name in the list of mailings.
        about_table: Table of the record ``about_id`` that the mail is about.
        unrenewed_ids: Party ids of the addressees who have not renewed, and so may have left without saying so.
        detail_title: Heading of the addressees' details.
        versions_title: Heading of the names of the text variants.
        obstacle: Error sentence; nothing can be sent unless it is empty.
        remedy: What the user must edit to remove the ``obstacle``.
        is_erratum: Whether this mail replaces an earlier one.
        stamp: Fingerprint that changes with the record that the mail is about.
        attached_files: Files added in the composer, the same for all addressees.
        page: Page of the letter on which the body is printed.
        remark: Note shown to a user who edits the body.
        with_parent_copies: False if the user declined the copies to second parents.
        bcc_counterpart: Name of the template that replaces this one when the user asks for Bcc, or declines it.
        origin: How the composer opened these letters, so that it can make them again.
    """

    letter_key: ClassVar[str] = LETTER_KEY

    template: TemplateType
    body: str
    title: str
    subject: str = ""
    kinds: tuple[TemplateType, ...] = ()
    outbox_title: str = ""
    subtitle: str = ""
    about_table: str = ""
    about_id: int | None = None
    addressees: tuple[Addressee, ...] = ()
    unrenewed_ids: frozenset[int] = frozenset()
    enclosures: tuple[Enclosure, ...] = ()
    detail_title: str = ""
    versions_title: str = ""
    obstacle: str = ""
    remedy: ObstacleSource = ObstacleSource.TEXT
    is_erratum: bool = False
    stamp: str = ""
    attached_files: tuple[MailAttachment, ...] = ()
    page: int = 1
    remark: str = ""
    with_parent_copies: bool = True
    bcc_counterpart: str = ""
    origin: ComposerOrigin | None = None

    @property
    def kind(self) -> str:
        """Return the name of the template type."""
        return self.template.name

    @property
    def mailing_kind(self) -> str:
        """Return the kind under which the outbox records these letters."""
        return self.kind

    @property
    def leaves_out_unsubscribed(self) -> bool:
        """Return whether these letters, when written to a group, are not for those who unsubscribed."""
        return leaves_out_unsubscribed(self.mailing_kind)

    @property
    def is_news_for_group(self) -> bool:
        """Return whether those who unsubscribed are left out. A message to one person reaches her anyway."""
        return self.leaves_out_unsubscribed and len(self.addressees) > 1

    @property
    def mailing_title(self) -> str:
        """Return ``outbox_title``, else the subject if it has no merge fields, else the title."""
        plain_subject = "" if "{" in self.subject else self.subject
        return self.outbox_title or plain_subject or for_document(self.title)

    @property
    def full_text(self) -> str:
        """Return the subject and the body together, to search them for merge fields."""
        return f"{self.subject} {self.body}"

    @property
    def is_blank(self) -> bool:
        """Return whether the body still contains the template's hint."""
        return bool(self.template.hint) and self.template.hint in self.body

    def with_screen_labels(self) -> Self:
        """Return a copy in which the texts that only the composer shows are in the screens' language."""
        if get_language() == DOCUMENT_LANGUAGE:
            return self
        return replace(
            self,
            title=for_screen(self.title),
            subtitle=for_screen(self.subtitle),
            detail_title=for_screen(self.detail_title),
            versions_title=for_screen(self.versions_title),
            obstacle=for_screen(self.obstacle),
            remark=for_screen(self.remark),
            enclosures=for_screen(self.enclosures),
            addressees=tuple(replace(addressee, detail=for_screen(addressee.detail)) for addressee in self.addressees),
        )

    @property
    def signers(self) -> Sequence[SignerRow]:
        """Return everybody who may sign."""
        return ()

    @property
    def chosen_signers(self) -> Sequence[SignerRow]:
        """Return those who sign."""
        return ()

    @property
    def is_quick_message(self) -> bool:
        """Return whether this is a note from whoever writes it, rather than an official letter."""
        return False

    @property
    def is_informal(self) -> bool:
        """Return whether this mail can do without the association's details, unless it is printed."""
        return self.is_quick_message

    def list_missing_sender_details(self) -> list[SenderDetail]:
        """List the details of the sender that these letters print and that the user has not entered yet."""
        return []

    def find_caution(self, addressees: Sequence[Addressee]) -> tuple[str, Sequence[str]]:
        """Return what the user should know before writing to some addressees, and the names concerned, if any."""
        return "", ()

    def list_signer_choices(self) -> list[tuple[str, str]]:
        """List the ways to sign as (choice for ``with_signer``, label); the empty choice is the default."""
        return list_signer_choices(self.signers)

    def with_signer(self, choice: str) -> Self:
        """Return a copy signed by those whom a choice names. The base class is never signed and returns self."""
        return self

    def with_pictures(self, pictures: Mapping[str, bytes]) -> Self:
        """Return a copy that shows these pictures, by name, in place of those of the stored templates."""
        return self

    def with_enclosures(self, keys: Collection[str]) -> Self:
        """Return the letters whose text suits the selected enclosures. Most texts mention none, and return self."""
        return self

    def without_bounced_addresses(self, bounce_dates: Mapping[str, date]) -> Self:
        """Return a copy in which addressees whose e-mail bounced get a paper letter or are excluded.

        ``bounce_dates`` maps lower-case e-mail addresses to the date of the bounce.
        """

        def reroute(addressee: Addressee) -> Addressee:
            if addressee.family and addressee.family.second_parent_email.casefold() in bounce_dates:
                addressee = replace(addressee, family=replace(addressee.family, second_parent_email=""))

            day = bounce_dates.get(addressee.email.casefold())
            if day is None or addressee.channel is not Channel.EMAIL:
                return addressee
            if addressee.address_lines:
                return replace(addressee, channel=Channel.PAPER, has_bounced=True)
            reason = N_("its e-mail address was refused on {date}"), {"date": format_date(day)}
            return replace(addressee, exclusion_reason=addressee.exclusion_reason or reason)

        return replace(self, addressees=tuple(map(reroute, self.addressees))) if bounce_dates else self

    def format_status(self, addressees: Collection[Addressee]) -> tuple[str, OptionalTone]:
        """Return (text, tone) for the composer's header, such as a deadline status or the total requested."""
        return "", ""

    def format_shared_contents(self, keys: Collection[str]) -> str:
        """Describe what an e-mail shared by a family contains, given the selected enclosure keys; may be empty.

        The composer adds the result to a sentence such as « 3 familles recevront un seul e-mail ».
        """
        has_papers = any(enclosure.is_personal and enclosure.key in keys for enclosure in self.enclosures)
        return _("with each member’s documents") if has_papers else ""

    def format_variant_name(self, addressee: Addressee) -> str:
        """Return the name of the text variant that the addressee gets, if passages are conditional."""
        return ""

    def list_reminded_ids(self, addressee: Addressee) -> list[int]:
        """List the ids of the addressee's own debts for which this letter counts as a reminder."""
        return []

    @document_language()
    def build_attachments(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Build all files of an addressee's e-mail: enclosures, then files added in the composer.

        ``keys`` selects enclosures by key and added files by name.
        """
        attachments = list(self.build_enclosures(addressee, keys))
        for enclosure in self.enclosures:
            if enclosure.make and enclosure.key in keys:
                attachments.extend(enclosure.make(addressee.record_id))
        attachments.extend(file for file in self.attached_files if file.name in keys)
        return tuple(attachments)

    def filter_printed_keys(self, keys: Collection[str]) -> set[str]:
        """Return those of the enclosure keys whose files are printed after a paper letter."""
        return set(keys) - {self.letter_key, *(enclosure.key for enclosure in self.enclosures if enclosure.make)}

    def prerender_attachments(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Render the documents of the next few hundred addressees together, which is much faster."""
        return

    @property
    def has_joint_letters(self) -> bool:
        """Return whether the members of a family get one letter for all of them, rather than one each.

        The addressee of such a letter lists these members in ``joint_ids``.
        """
        return False

    def join_addressees(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Merge a family into a single addressee if it gets a joint letter; otherwise return the group unchanged."""
        if len(group) == 1 or group[0].family is None or not self.has_joint_letters:
            return list(group)
        names = format_list([addressee.name for addressee in group])
        party_ids = tuple(addressee.party_id for addressee in group)
        return [replace(address_together(group)[0], name=names, joint_ids=party_ids)]

    def build_group_attachments(
        self, group: Sequence[Addressee], keys: Collection[str]
    ) -> list[tuple[MailAttachment, ...]]:
        """Build the attachments of each addressee who shares one e-mail. Each gets the joint letter, if any."""
        joint = self.join_addressees(group)[0]
        if not joint.joint_ids or self.letter_key not in keys:
            return [self.build_attachments(addressee, keys) for addressee in group]

        letter = self.build_enclosures(joint, {self.letter_key})
        other_keys = set(keys) - {self.letter_key}
        return [(*letter, *self.build_attachments(addressee, other_keys)) for addressee in group]

    @document_language()
    def build_email_letter(self, group: Sequence[Addressee]) -> Letter:
        """Build the text of the e-mail that the addressees of a group share (see ``group_addressees``).

        Raises ``InvalidTemplateError``, or ``EmptyFieldError`` if a printed field is empty.
        """
        addressees = address_together(self.join_addressees(group))
        letters = [(addressee.name, self.build_letter(addressee, by_email=True)) for addressee in addressees]
        is_about_money = len(letters) > 1 and self.kind in BILLING_MAILING_KINDS
        letter = combine_letters(letters, is_about_money=is_about_money)
        if is_about_money:  # the usual subject states one member's amount
            letter = replace(letter, subject=f"{self.mailing_title} – {format_list([name for name, _text in letters])}")
        return add_children_note(letter, addressees[0].family)

    def list_parent_copies(self, emailed: Sequence[Addressee]) -> list[list[Addressee]]:
        """List the copies of these e-mails for second parents; each copy is the list of that parent's children."""
        if not self.with_parent_copies or not is_news_mailing(self.mailing_kind):
            return []
        if find_custom_merge_fields(self.full_text):  # a custom field may hold a personal ballot link or code
            return []
        return address_second_parents(emailed)

    def address_envelope(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Return one addressee per letter in a group's envelope. A personal letter is addressed to whom it greets."""
        return list(group)

    @document_language()
    def format_printed_subject(self, addressee: Addressee) -> str:
        """Return the subject line of the addressee's paper letter."""
        return self.build_letter(addressee, by_email=False).subject

    @abstractmethod
    def with_body(self, body: str) -> Self:
        """Return a copy with another body text. Raises ``InvalidTemplateError``."""

    @abstractmethod
    def build_merge_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the addressee's merge values, which fill the template and decide its conditions."""

    @abstractmethod
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build the letter for one addressee.

        Raises ``InvalidTemplateError``, or ``EmptyFieldError`` if a printed field is empty.
        """

    @abstractmethod
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Build the selected files that the correspondence itself generates for the addressee's e-mail."""

    @abstractmethod
    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        """Write one PDF with the addressees' letters in envelope order, each followed by its enclosures."""
