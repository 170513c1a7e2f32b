"""Render the ordinary letters of the composer, as e-mails or as PDFs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, ClassVar, Self

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import join_details
from secretariat.core.progress import Progress
from secretariat.features.association.letterhead_data import build_letterhead, build_signatories
from secretariat.features.association.rows import SignerRow, Stationery
from secretariat.features.association.signers import USUAL_SIGNERS, select_signers
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.family_letters import (
    add_children_note,
    address_together,
    group_addressees,
    number_envelope_letters,
)
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.sender_details import SenderDetail, find_missing_sender_details
from secretariat.features.mail.text.merge_fields import (
    MEMBER_FACT_FIELDS,
    build_association_values,
    build_neutral_values,
    build_recipient_values,
    format_place_and_date,
)
from secretariat.features.mail.text.template_conditions import (
    describe_condition_results,
    evaluate_condition,
    find_personal_conditions,
)
from secretariat.features.mail.text.template_engine import compile_template, guard_empty_values, render_subject
from secretariat.features.mail.text.template_types import (
    BOX,
    BOX_END,
    Placeholder,
    find_custom_merge_fields,
    find_names_in_tags,
    may_use_field,
)
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import infer_gender
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import build_letter_pdfs, write_letters
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart
from secretariat.pdf.letterhead import Letterhead

_MEMBER_RECORD_FIELDS = frozenset({"member", "number", *MEMBER_FACT_FIELDS})


@dataclass(frozen=True, kw_only=True)
class LetterCorrespondence(Correspondence):
    """Render ordinary letters to members; subclasses add their own merge fields and placeholders.

    ``readers`` holds the possible recipients by party id. ``is_signed`` tells whether the signatories sign.
    """

    is_signed: ClassVar[bool] = True

    stationery: Stationery
    readers: Mapping[int, MemberAddressee]
    signer_choice: str = USUAL_SIGNERS

    @property
    def signers(self) -> Sequence[SignerRow]:
        return self.stationery.signers if self.is_signed else ()

    @property
    def chosen_signers(self) -> Sequence[SignerRow]:
        """Return those who sign, which is nobody if the chosen office is vacant."""
        return select_signers(self.signers, self.signer_choice)

    @property
    def asks_for_payment(self) -> bool:
        """Return whether the text says how to pay, and so should give the association's IBAN."""
        return False

    def list_missing_sender_details(self) -> list[SenderDetail]:
        lacks_signer = self.is_signed and not self.is_quick_message and not self.chosen_signers
        return find_missing_sender_details(
            self.stationery.association, lacks_signer=lacks_signer, asks_for_payment=self.asks_for_payment
        )

    def with_signer(self, choice: str) -> Self:
        return replace(self, signer_choice=choice)

    def with_pictures(self, pictures: Mapping[str, bytes]) -> Self:
        return replace(self, stationery=replace(self.stationery, pictures=pictures))

    @property
    def has_member_details(self) -> bool:
        """Return whether the text uses a field of one member's record, which a joint letter could not fill."""
        if find_custom_merge_fields(self.full_text):
            return True
        return not _MEMBER_RECORD_FIELDS.isdisjoint(find_names_in_tags(self.full_text))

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
            **(build_neutral_values() if addressee.is_in_bcc else {}),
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
        shares_address = addressee.family is None and addressee.email.casefold() in self._shared_addresses
        if by_email and shares_address and not addressee.is_in_bcc:
            values |= build_recipient_values(replace(reader, civility=""), (), is_member=self.is_member(addressee))
            values["greeting"] = _("Hello,")
        values = guard_empty_values(self.template, values)

        is_for_one_member = addressee.family is None or len(addressee.family.members) == 1
        number = reader.number if is_for_one_member and not addressee.is_in_bcc else ""

        return Letter(
            subject=render_subject(self.subject, values),
            subtitle=join_details(self.format_subtitle(addressee), addressee.delivery_mention),
            parts=self._build_parts(addressee, values),
            signatories=build_signatories(self.chosen_signers),
            place_and_date=format_place_and_date(stationery.association.city, stationery.on),
            address_lines=() if addressee.is_in_bcc else addressee.address_lines or (addressee.name,),
            reference_lines=self._build_reference_lines(addressee, number),
            sender_lines=(stationery.association.name, *self.head.address_lines),
            letterhead=self.head,
            pictures=self._pictures,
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
        """Return one addressee per letter in a group's envelope. Identical letters are printed only once."""
        group = self.join_addressees(group)
        if len(group) > 1 and not any(addressee.document_number for addressee in group):
            together = address_together(group)
            if len({self.build_letter(addressee, by_email=False) for addressee in together}) == 1:
                return together[:1]
        return super().address_envelope(group)

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return the addressee's letter as a PDF attachment, if ``keys`` selects it."""
        if self.letter_key not in keys:
            return ()
        if addressee.party_id not in self._prerendered:
            self.prerender_attachments((addressee,), keys)

        if addressee.document_number:
            title = f"{_(self.template.label)} {addressee.document_number}"
        else:
            title = self.mailing_title
        return (
            MailAttachment(name=addressee.format_file_name(title), content=self._prerendered.pop(addressee.party_id)),
        )

    @document_language()
    def prerender_attachments(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Render and cache the addressees' letter PDFs in one batch, if ``keys`` selects the letter."""
        if self.letter_key in keys:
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

        write_with_enclosures(target, lambda file, pages_of: self._write(file, printed, progress, pages_of), enclosures)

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
        pages_of: Callable[[Addressee, int, int], None] | None = None,
    ) -> None:
        """Write the letters without enclosures, and call ``pages_of`` with each one's first page and page count."""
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
    def _pictures(self) -> tuple[tuple[str, bytes], ...]:
        return tuple((name, content) for name, content in self.stationery.pictures.items() if name in self.body)

    @cached_property
    def head(self) -> Letterhead:
        """Return the association's letterhead."""
        return build_letterhead(self.stationery.association, self.stationery.logo)

    @cached_property
    def _shared_addresses(self) -> frozenset[str]:
        """Return the e-mail addresses shared by recipients with different greetings.

        These recipients get a neutral greeting, so that their e-mails merge into one.
        """
        uses_first_name = may_use_field(self.body, "greeting")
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
        return [field for field in MEMBER_FACT_FIELDS if may_use_field(self.full_text, field)]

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


@dataclass(frozen=True, kw_only=True)
class FreeTextCorrespondence(LetterCorrespondence):
    """Letters whose template may hold a hint, which the user has to replace with a text of her own."""

    @document_language()
    def with_body(self, body: str) -> Self:
        """Return a copy with this body, blocked while it still contains the template's hint."""
        letters = super().with_body(body)
        obstacle = _("Your message is empty. Click “Edit the text” to write it.") if letters.is_blank else ""
        return replace(letters, obstacle=obstacle)
