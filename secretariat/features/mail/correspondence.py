"""Define the input of the composer (« Écrire »): a template, its addressees and their documents."""

from __future__ import annotations

import enum
import re
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import Any, ClassVar, Self

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import DOCUMENT_LANGUAGE, N_, _, document_language, for_document, for_screen, get_language
from secretariat.core.locale_formatting import format_date, format_list, join_details
from secretariat.core.progress import Progress
from secretariat.core.tones import OptionalTone
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import SignatoryRow, Stationery
from secretariat.features.mail.family_letters import (
    add_children_note,
    address_second_parents,
    address_together,
    combine_letters,
    group_addressees,
    number_envelope_letters,
)
from secretariat.features.mail.rows import Addressee, Enclosure, MailAttachment
from secretariat.features.mail.rules.message_states import BILLING_MAILING_KINDS, NEWS_MAILING_KINDS
from secretariat.features.mail.sender_details import SenderDetail, find_missing_sender_details
from secretariat.features.mail.text.merge_fields import (
    MEMBER_FACT_FIELDS,
    build_association_values,
    build_recipient_values,
    format_place_and_date,
)
from secretariat.features.mail.text.template_engine import (
    BOX,
    BOX_END,
    Placeholder,
    TemplateType,
    compile_template,
    find_custom_merge_fields,
    guard_empty_values,
    render_subject,
)
from secretariat.features.mail.text.template_parser import (
    describe_condition_results,
    evaluate_condition,
    find_personal_conditions,
)
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel, infer_gender
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import build_letter_pdfs, write_letters
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory

LETTER = "letter"
"""Enclosure key of the letter itself when it is attached to an e-mail."""


def build_signatory(name: str, title: str = "", *, is_default: bool = True) -> SignatoryRow:
    """Build a signatory who is not among the association's."""
    return SignatoryRow(id=0, version=0, name=name, title=title, position=0, is_default=is_default, signature=None)


class ObstacleSource(enum.Enum):
    """Data that the user must edit to unblock a correspondence."""

    TEXT = enum.auto()
    SUBJECT = enum.auto()  # the meeting or press release that the mail is about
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
    """

    letter_key: ClassVar[str] = LETTER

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

    @property
    def kind(self) -> str:
        """Return the name of the template type."""
        return self.template.name

    @property
    def mailing_kind(self) -> str:
        """Return the kind under which the outbox records these letters."""
        return self.kind

    @property
    def mailing_title(self) -> str:
        """Return ``outbox_title``, else the subject if it has no merge fields, else the title."""
        plain_subject = "" if "{" in self.subject else self.subject
        return self.outbox_title or plain_subject or for_document(self.title)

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
    def signers(self) -> Sequence[SignatoryRow]:
        """Return the possible signatories; those marked as default sign the letters."""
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
        """List what these letters should say about their sender, but cannot."""
        return []

    def list_signer_choices(self) -> list[tuple[str, str]]:
        """List the possible signatures as (key for ``with_sole_signer``, label); the empty key is the default."""
        defaults = [signer for signer in self.signers if signer.is_default]
        choices = [("", format_list([signer.name for signer in defaults]) or _("Nobody"))]
        for signer in self.signers:
            if [signer] != defaults:  # the only default signatory is already the first choice
                choices.append((signer.name, f"{signer.name} · {signer.title}"))
        return choices

    def with_sole_signer(self, name: str) -> Self:
        """Return a copy signed only by the named signatory, or self if the name is unknown."""
        if not any(signer.name == name for signer in self.signers):
            return self
        return self.with_signers(tuple(replace(signer, is_default=signer.name == name) for signer in self.signers))

    def with_signers(self, signers: tuple[SignatoryRow, ...]) -> Self:
        """Return a copy with these signatories. The base class has none and returns self."""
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
        """Return the words that end « 3 familles recevront un seul e-mail, … », or an empty string."""
        has_papers = any(enclosure.is_personal and enclosure.key in keys for enclosure in self.enclosures)
        return _("with each member’s documents") if has_papers else ""

    def format_variant_name(self, addressee: Addressee) -> str:
        """Return the name of the text variant that the addressee gets, if passages are conditional."""
        return ""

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
        """Return whether a family gets one letter, which adds up what concerns the addressee's ``joint_ids``."""
        return False

    def join_addressees(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Return the one addressee of a family's joint letter, or the group itself if each has a letter."""
        if len(group) == 1 or group[0].family is None or not self.has_joint_letters:
            return list(group)
        names = format_list([addressee.name for addressee in group])
        party_ids = tuple(addressee.party_id for addressee in group)
        return [replace(address_together(group)[0], name=names, joint_ids=party_ids)]

    def build_group_attachments(
        self, group: Sequence[Addressee], keys: Collection[str]
    ) -> list[tuple[MailAttachment, ...]]:
        """Build the files of each member of one e-mail. A joint letter is among the files of them all."""
        joint = self.join_addressees(group)[0]
        if not joint.joint_ids or self.letter_key not in keys:
            return [self.build_attachments(addressee, keys) for addressee in group]

        letter = self.build_enclosures(joint, {self.letter_key})
        other_keys = set(keys) - {self.letter_key}
        return [(*letter, *self.build_attachments(addressee, other_keys)) for addressee in group]

    @document_language()
    def build_email_letter(self, group: Sequence[Addressee]) -> Letter:
        """Build the one e-mail of a group from ``group_addressees``. Raises as ``build_letter`` does."""
        addressees = address_together(self.join_addressees(group))
        letters = [(addressee.name, self.build_letter(addressee, by_email=True)) for addressee in addressees]
        is_about_money = len(letters) > 1 and self.kind in BILLING_MAILING_KINDS
        letter = combine_letters(letters, is_about_money=is_about_money)
        if is_about_money:  # the usual subject states one member's amount
            letter = replace(letter, subject=f"{self.mailing_title} – {format_list([name for name, _text in letters])}")
        return add_children_note(letter, addressees[0].family)

    def list_parent_copies(self, emailed: Sequence[Addressee]) -> list[list[Addressee]]:
        """List, for each second parent who gets a copy of these e-mails, the children whom it concerns."""
        is_news = self.mailing_kind.partition(":")[0] in NEWS_MAILING_KINDS
        # A custom field may hold a personal ballot link or code.
        if not is_news or not self.with_parent_copies or find_custom_merge_fields(f"{self.subject} {self.body}"):
            return []
        return address_second_parents(emailed)

    def address_envelope(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Return the addressees of the letters in one envelope: one if it serves them all, else one for each."""
        lines = address_together(group)[0].address_lines
        return [replace(addressee, address_lines=lines) for addressee in group] if len(group) > 1 else list(group)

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


@dataclass(frozen=True, kw_only=True)
class LetterCorrespondence(Correspondence):
    """Render ordinary letters to members; subclasses add their own merge fields and placeholders.

    ``readers`` holds the possible recipients by party id. ``is_signed`` tells whether the signatories sign.
    """

    is_signed: ClassVar[bool] = True

    stationery: Stationery
    readers: Mapping[int, MemberAddressee]

    @property
    def signers(self) -> Sequence[SignatoryRow]:
        """Return the signatories, or else the writer. A quick message may be left unsigned on purpose."""
        if not self.is_signed:
            return ()
        writer = self.stationery.actor
        if self.stationery.signatories or self.is_quick_message or not writer:
            return self.stationery.signatories
        return (build_signatory(writer),)

    def list_missing_sender_details(self) -> list[SenderDetail]:
        stationery = self.stationery
        needs_signer = self.is_signed and not self.is_quick_message
        return find_missing_sender_details(stationery.association, stationery.signatories, needs_signer=needs_signer)

    def with_signers(self, signers: tuple[SignatoryRow, ...]) -> Self:
        return replace(self, stationery=replace(self.stationery, signatories=signers))

    @property
    def has_member_details(self) -> bool:
        """Return whether the text quotes a field of one member's record, which a joint letter could not fill."""
        text = f"{self.subject} {self.body}"
        tags = re.findall(r"\{[{%].*?[%}]\}", text)  # {{ … }} and {% … %}
        names = set(re.findall(r"\w+", " ".join(tags)))
        return bool(find_custom_merge_fields(text)) or not names.isdisjoint(("member", "number", *MEMBER_FACT_FIELDS))

    def is_member(self, addressee: Addressee) -> bool:
        """Return whether the addressee is greeted as a member."""
        return True

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the merge values specific to this type of letter."""
        return {}

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the content that replaces a placeholder in the addressee's letter, or return None."""
        return None

    def build_factur_x(self, addressee: Addressee) -> bytes:
        """Return the Factur-X invoice data to embed in the addressee's individual PDF, or empty bytes."""
        return b""

    def format_subtitle(self, addressee: Addressee) -> str:
        """Return the line printed below the subject of the addressee's letter."""
        return ""

    def with_body(self, body: str) -> Self:
        """Return a copy with a new body, after checking that it compiles as a template."""
        compile_template(self.template, body)
        return replace(self, body=body)

    @document_language()
    def build_merge_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Combine the merge values of the association, the recipient and this type of letter."""
        reader = self.readers[addressee.party_id]
        if addressee.family is not None and addressee.family is not reader.family:
            reader = replace(reader, family=addressee.family)
        return {
            **build_association_values(self.stationery.association, self.stationery.on),
            **build_recipient_values(reader, self._used_member_fields, is_member=self.is_member(addressee)),
            **self.build_extra_values(addressee),
        }

    def format_variant_name(self, addressee: Addressee) -> str:
        """Describe how the template conditions that vary between recipients apply to this addressee."""
        if not self._varying_conditions:
            return ""
        values = self.build_merge_values(addressee)
        return describe_condition_results(
            [(condition, evaluate_condition(condition, values)) for condition in self._varying_conditions]
        )

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Render the template for one addressee, with subject, address, references and signatories."""
        stationery = self.stationery
        reader = self.readers[addressee.party_id]

        values = {**self.build_merge_values(addressee), "by_email": by_email}
        if by_email and addressee.family is None and addressee.email.casefold() in self._shared_addresses:
            values |= build_recipient_values(replace(reader, civility=""), (), is_member=self.is_member(addressee))
            values["greeting"] = _("Hello,")
        values = guard_empty_values(self.template, values)

        number = reader.number if addressee.family is None or len(addressee.family.members) == 1 else ""

        return Letter(
            subject=render_subject(self.subject, values),
            subtitle=join_details(self.format_subtitle(addressee), addressee.delivery_mention),
            parts=self._build_parts(addressee, values),
            signatories=tuple(
                DocumentSignatory(role=signatory.title, name=signatory.name, image=signatory.signature)
                for signatory in self.signers
                if signatory.is_default
            ),
            place_and_date=format_place_and_date(stationery.association.city, stationery.on),
            address_lines=addressee.address_lines or (addressee.name,),
            reference_lines=self._build_reference_lines(addressee, number),
            sender_lines=(stationery.association.name, *self.head.address_lines),
        )

    def _build_reference_lines(self, addressee: Addressee, member_number: str) -> tuple[str, ...]:
        lines = []
        if self.stationery.actor:
            lines.append(_("Handled by {name}", name=self.stationery.actor))
        if member_number:
            lines.append(_("Member no. {number}", number=member_number))
        if addressee.envelope_note:
            lines.append(addressee.envelope_note)
        return tuple(lines)

    def _build_page(self, addressee: Addressee) -> Letter:
        return add_children_note(self.build_letter(addressee, by_email=False), addressee.family)

    def address_envelope(self, group: Sequence[Addressee]) -> list[Addressee]:
        """Return one addressee if the letter is a joint one, or if the letters say the same."""
        group = self.join_addressees(group)
        if len(group) > 1 and not any(addressee.document_number for addressee in group):
            together = address_together(group)
            if len({self.build_letter(addressee, by_email=False) for addressee in together}) == 1:
                return together[:1]
        return super().address_envelope(group)

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return the addressee's letter as a PDF attachment, if ``keys`` selects it."""
        if LETTER not in keys:
            return ()
        if addressee.party_id not in self._prerendered:
            self.prerender_attachments((addressee,), keys)

        if addressee.document_number:
            title = f"{_(self.template.label)} {addressee.document_number}"
        else:
            title = self.mailing_title
        name = safe_file_name(f"{title} - {addressee.name}")
        return (MailAttachment(name=f"{name}.pdf", content=self._prerendered.pop(addressee.party_id)),)

    @document_language()
    def prerender_attachments(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Render and cache the addressees' letter PDFs in one batch, if ``keys`` selects the letter."""
        if LETTER in keys:
            title = _(self.template.label)
            pages = build_letter_pdfs(self.head, addressees, self._build_page, title=title)
            self._prerendered.update(zip((addressee.party_id for addressee in addressees), pages, strict=True))

    @document_language()
    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        """Write the letters to one printable PDF; the selected PDF enclosures follow the last one of each envelope."""
        from secretariat.pdf.enclosures import write_with_enclosures

        printed_keys = self.filter_printed_keys(keys)
        printed: list[Addressee] = []
        enclosures: list[list[tuple[str, bytes]]] = []
        for rank, group in enumerate(group_addressees(addressees), start=1):
            letters = number_envelope_letters(self.address_envelope(group), rank)
            printed += letters
            if printed_keys:
                enclosures += [[] for _letter in letters[1:]]
                enclosures.append(self._build_printed_enclosures(group, printed_keys))

        write_with_enclosures(
            target,
            lambda file, pages_of: self._write(file, printed, progress, pages_of),
            enclosures,
        )

    def _build_printed_enclosures(self, group: Sequence[Addressee], keys: Collection[str]) -> list[tuple[str, bytes]]:
        """Build the PDFs that go in one envelope, as (name, content), each only once."""
        from secretariat.pdf.enclosures import is_pdf

        files = (file for addressee in group for file in self.build_attachments(addressee, keys))
        return list(dict.fromkeys((file.name, file.content) for file in files if is_pdf(file.content)))

    def _write(
        self,
        target: Target,
        addressees: Sequence[Addressee],
        progress: Progress | None = None,
        pages_of: Any = None,
    ) -> None:
        write_letters(
            target,
            self.head,
            addressees,
            self._build_page,
            title=_(self.template.label),
            progress=progress,
            pages_of=pages_of,
            factur_x=self.build_factur_x(addressees[0]) if len(addressees) == 1 else b"",
        )

    def _build_parts(self, addressee: Addressee, values: Mapping[str, Any]) -> tuple[LetterPart, ...]:
        """Build the letter body from the rendered paragraphs and the content of the placeholders."""
        parts: list[LetterPart] = []
        is_boxed = False
        for placeholder, paragraphs in compile_template(self.template, self.body).render_sections(values):
            if placeholder in (BOX, BOX_END):
                is_boxed = placeholder == BOX
            elif placeholder is not None and (part := self.build_placeholder_part(placeholder, addressee)) is not None:
                parts.append(part)

            # Consecutive paragraphs form one part, unless a box starts or ends between them.
            last = parts[-1] if parts else None
            if isinstance(last, LetterParagraphs) and last.is_boxed == is_boxed:
                parts[-1] = replace(last, paragraphs=(*last.paragraphs, *paragraphs))
            elif paragraphs:
                parts.append(LetterParagraphs(paragraphs=paragraphs, is_boxed=is_boxed))
        return tuple(parts)

    @cached_property
    def _prerendered(self) -> dict[int, bytes]:
        """Return the cache of PDFs rendered in advance and not yet used, by party id."""
        return {}

    @cached_property
    def head(self) -> Letterhead:
        """Return the association's letterhead."""
        return build_letterhead(self.stationery.association, self.stationery.logo)

    @cached_property
    def _shared_addresses(self) -> frozenset[str]:
        """Return the e-mail addresses shared by recipients with different greetings.

        These recipients get a neutral greeting, so that their e-mails merge into one.
        """
        uses_first_name = "greeting" in self.body
        people = set()
        for addressee in self.addressees:
            reader = self.readers[addressee.party_id]
            if addressee.family is None:
                greeting = reader.first_name if uses_first_name else infer_gender(reader.civility)
                people.add((addressee.email.casefold(), greeting))

        counts = Counter(address for address, _greeting in people if address)
        return frozenset(address for address, count in counts.items() if count > 1)

    @cached_property
    def _used_member_fields(self) -> list[str]:
        """Return the member fields used in the template; for speed, only these are formatted."""
        return [field for field in MEMBER_FACT_FIELDS if field in self.body or field in self.subject]

    @cached_property
    def _varying_conditions(self) -> list[str]:
        """Return the template conditions that are true for only some addressees."""
        conditions = find_personal_conditions(self.body)
        if not conditions:
            return []

        all_values = [self.build_merge_values(addressee) for addressee in self.addressees]
        return [
            condition
            for condition in conditions
            if len({evaluate_condition(condition, values) for values in all_values}) > 1
        ]
