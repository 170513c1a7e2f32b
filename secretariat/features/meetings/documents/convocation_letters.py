"""Build the mailing that convenes a meeting: its letters, enclosures and addressees."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cache, cached_property
from typing import Any, ClassVar, Self

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, Reason, _, document_language, for_document, ngettext
from secretariat.core.locale_formatting import format_date, format_long_date, format_short_date, join_details
from secretariat.core.progress import Progress
from secretariat.core.tones import OptionalTone
from secretariat.features.association.rows import SignerRow
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.association.signers import select_signers
from secretariat.features.mail.correspondence import Correspondence, ObstacleSource
from secretariat.features.mail.family_letters import number_envelope_letters
from secretariat.features.mail.rows import Addressee, Enclosure, MailAttachment
from secretariat.features.mail.sender_details import SenderDetail, find_missing_sender_details
from secretariat.features.mail.text.template_engine import render_subject
from secretariat.features.meetings.documents.calendar_event import build_meeting_calendar_event
from secretariat.features.meetings.documents.convocation_content import ConvocationBuilder, offers_proxy_form
from secretariat.features.meetings.documents.convocation_values import ConvocationOptions
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.convocation import (
    build_convocation_letter,
    build_convocation_pdfs,
    write_convocations,
)
from secretariat.features.meetings.rows import ConvocationDraft, MeetingDetail, RecipientRow, group_by_envelope
from secretariat.features.meetings.rules.convocation import NO_ADDRESS, NO_SIGNATORY
from secretariat.features.meetings.text.letter_templates import CONVOCATION, get_convocation_template
from secretariat.features.meetings.text.meeting_phrases import (
    format_convocation_gaps,
    format_meeting_time,
    format_to_meeting,
)
from secretariat.features.members.rules.members import Channel
from secretariat.formats.icalendar_writer import build_calendar_bytes
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.attendance_sheet import write_attendance_sheet
from secretariat.pdf.letter_content import Letter, LetterLink

_CONVOCATION_KEY = "convocation"
_CALENDAR_KEY = "date"


@dataclass(frozen=True, kw_only=True)
class ConvocationLetters(Correspondence):
    """Produce the convocation of each recipient; ``documents`` maps enclosure keys to attached files."""

    letter_key: ClassVar[str] = _CONVOCATION_KEY

    draft: ConvocationDraft
    documents: Mapping[str, MailAttachment] = field(default_factory=dict)

    @property
    def mailing_kind(self) -> str:
        """Record short and full convocations alike, since both convene the meeting."""
        return CONVOCATION.name

    def with_body(self, body: str) -> Self:
        """Return a copy that uses ``body`` as the template of this kind of convocation.

        Raises ``InvalidTemplateError`` if ``body`` is faulty or omits a required field.
        """
        draft = replace(self.draft, templates={**self.draft.templates, self.kind: body})
        updated = replace(self, body=body, draft=draft)
        # Compile now, so that an invalid template is rejected at once.
        updated._get_builder(by_email=True)
        return updated

    def with_pictures(self, pictures: Mapping[str, bytes]) -> Self:
        return replace(self, draft=replace(self.draft, pictures=pictures))

    @property
    def signers(self) -> Sequence[SignerRow]:
        return self.draft.signers

    @property
    def chosen_signers(self) -> Sequence[SignerRow]:
        return select_signers(self.signers, self.draft.signer_choice)

    @property
    def is_informal(self) -> bool:
        return self.draft.meeting.is_informal

    def list_missing_sender_details(self) -> list[SenderDetail]:
        lacks_signer = not self.chosen_signers
        return find_missing_sender_details(self.draft.association, lacks_signer=lacks_signer)

    def with_signer(self, choice: str) -> Self:
        draft = replace(self.draft, signer_choice=choice)
        if _list_gaps(draft) == _list_gaps(self.draft):
            return replace(self, draft=draft)
        return replace(self, draft=draft, obstacle=_format_obstacle(draft), remedy=_find_remedy(draft))

    def format_status(self, addressees: Collection[Addressee]) -> tuple[str, OptionalTone]:
        """Return a label and a tone saying whether the convocation meets the notice period."""
        if not self.draft.meeting.shows_deadline:
            return super().format_status(addressees)
        days = (self.draft.issued_on - self.draft.meeting.sending.last_on).days
        if days <= 0:
            return _("In time"), "ok"
        if self.draft.meeting.sending.is_advised:
            return _("Recommended date passed"), "warn"
        return ngettext("Deadline missed by {count} day", "Deadline missed by {count} days", days), "warn"

    def format_shared_contents(self, keys: Collection[str]) -> str:
        return _("with each member’s convocation") if _CONVOCATION_KEY in keys else ""

    def format_variant_name(self, addressee: Addressee) -> str:
        """Label the addressee as a voter or non-voter for an assembly; return "" for other meetings."""
        if self.draft.meeting.kind not in ASSEMBLIES:
            return ""
        return _("Voters") if self._rows[addressee.party_id].may_vote else _("Not entitled to vote")

    @document_language()
    def build_merge_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return self._get_builder(by_email=False, is_in_bcc=addressee.is_in_bcc).build_values(
            self._rows[addressee.party_id]
        )

    @document_language()
    def format_printed_subject(self, addressee: Addressee) -> str:
        return self._get_builder(by_email=False).shared_content.title

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build one convocation; the e-mail version gets its own subject and any video link."""
        letters = self._get_builder(
            by_email=by_email, is_parent_copy=addressee.is_second_parent, is_in_bcc=addressee.is_in_bcc
        )
        meeting = self.draft.meeting
        shared = letters.shared_content
        row = self._address_row(addressee)
        letter = build_convocation_letter(shared, letters.build_letter(row))
        if not by_email:
            return letter

        subject = render_subject(self.subject, letters.build_values(row))
        if self.is_erratum:
            subject = _("Corrected: {subject}", subject=subject)
        elif meeting.postponements:
            subject = _("New date: {subject}", subject=subject)

        opening, *others = letter.parts
        if meeting.video_link:
            others.insert(0, LetterLink(label=_("Join the meeting by video"), address=meeting.video_link))
        sender_lines = (shared.letterhead.name, *shared.letterhead.address_lines)
        return replace(
            letter, subject=subject, parts=(opening, *others), sender_lines=sender_lines, letterhead=shared.letterhead
        )

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return the selected attachments: the personal convocation PDF, then the meeting's documents.

        Takes the PDF out of the cache that ``prerender_attachments`` fills.
        """
        personal_files: tuple[MailAttachment, ...] = ()
        if _CONVOCATION_KEY in keys:
            if addressee.party_id not in self._prerendered:
                self.prerender_attachments((addressee,), keys)
            # A short convocation is not offered as an enclosure, but a letter on paper still needs its PDF.
            labels = {enclosure.key: for_document(enclosure.label) for enclosure in self.enclosures}
            label = labels.get(_CONVOCATION_KEY, _("Convocation"))
            name = addressee.format_file_name(label)
            personal_files = (MailAttachment(name=name, content=self._prerendered.pop(addressee.party_id)),)
        return (*personal_files, *(file for key, file in self.documents.items() if key in keys))

    @document_language()
    def prerender_attachments(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Render and cache the convocation PDFs in one batch, if ``keys`` selects the convocation."""
        if _CONVOCATION_KEY in keys:
            recipients = []
            for addressee in addressees:
                letters = self._get_builder(by_email=False, is_in_bcc=addressee.is_in_bcc)
                recipients.append(letters.build_letter(self._address_row(addressee), addressee.delivery_mention))
            pages = build_convocation_pdfs(self._get_builder(by_email=False).shared_content, recipients)
            self._prerendered.update(zip((addressee.party_id for addressee in addressees), pages, strict=True))

    @document_language()
    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        """Write the convocations to one PDF, grouped in one envelope per organisation or household.

        The documents follow the last letter of each envelope. Hand-delivered letters come last, with the list of
        receipts to sign (AG-9).
        """
        from secretariat.pdf.enclosures import write_with_enclosures

        letters = self._get_builder(by_email=False)
        by_id = {addressee.party_id: addressee for addressee in addressees}
        rows = [row for row in self.draft.recipients if row.id in by_id]
        handed = [row for row in rows if by_id[row.id].channel is Channel.HAND]
        attachments = self._list_printable_attachments(keys)

        recipients = []
        attachments_per_letter = []
        for rank, envelope in enumerate(_sort_into_envelopes(rows, handed, by_id), start=1):
            group = [by_id[row.id] for row in envelope]
            for addressee in number_envelope_letters(group, rank):
                row = self._address_row(addressee)
                recipients.append(letters.build_letter(row, by_id[row.id].delivery_mention, addressee.envelope_note))
                attachments_per_letter.append(attachments if row.id == envelope[-1].id else [])

        if handed:
            receipts = io.BytesIO()
            write_attendance_sheet(receipts, letters.build_receipt_list(handed))
            attachments_per_letter[-1] = [*attachments_per_letter[-1], (_("Receipts to sign"), receipts.getvalue())]

        write_with_enclosures(
            target,
            lambda file, pages_of: write_convocations(
                file, letters.shared_content, recipients, progress=progress, pages_of=pages_of
            ),
            attachments_per_letter,
        )

    def _list_printable_attachments(self, keys: Collection[str]) -> list[tuple[str, bytes]]:
        """Return the title and content of each selected file that is a PDF."""
        from secretariat.pdf.enclosures import is_pdf

        titles = {enclosure.key: for_document(enclosure.label) for enclosure in self.enclosures}
        files = {**self.documents, **{file.name: file for file in self.attached_files}}
        return [
            (titles.get(key, key), file.content) for key, file in files.items() if key in keys and is_pdf(file.content)
        ]

    def _address_row(self, addressee: Addressee) -> RecipientRow:
        """Return a member's row, addressed and greeted as in this e-mail or envelope."""
        row = self._rows[addressee.party_id]
        if row.family is None:
            return row
        return replace(row, family=addressee.family, address_lines=addressee.address_lines)

    @cached_property
    def _prerendered(self) -> dict[int, bytes]:
        """Return the PDFs rendered in advance and not used yet, by party id."""
        return {}

    @cached_property
    def _rows(self) -> Mapping[int, RecipientRow]:
        return {row.id: row for row in self.draft.recipients}

    @cached_property
    def _builders(self) -> dict[ConvocationOptions, ConvocationBuilder]:
        return {}

    def _get_builder(
        self, *, by_email: bool, is_parent_copy: bool = False, is_in_bcc: bool = False
    ) -> ConvocationBuilder:
        options = ConvocationOptions(
            joins_files=bool(self.documents),
            is_erratum=self.is_erratum,
            by_email=by_email,
            is_parent_copy=is_parent_copy,
            is_in_bcc=is_in_bcc,
        )
        if options not in self._builders:
            self._builders[options] = ConvocationBuilder(self.draft, options)
        return self._builders[options]


def _sort_into_envelopes(
    rows: list[RecipientRow], handed: list[RecipientRow], addressees: Mapping[int, Addressee]
) -> list[Sequence[RecipientRow]]:
    """Return the envelopes in printing order: plain post, registered post, then the ``handed`` letters."""
    handed_ids = {row.id for row in handed}
    posted = [row for row in rows if row.id not in handed_ids and not addressees[row.id].delivery_mention]
    # Each recipient signs for their own letter.
    registered = [(row,) for row in rows if addressees[row.id].delivery_mention]
    return [*group_by_envelope(posted), *registered, *group_by_envelope(handed)]


def build_convocation_letters(
    draft: ConvocationDraft, subject: str, documents: Mapping[int, MailAttachment], *, is_erratum: bool, now: datetime
) -> ConvocationLetters:
    """Build the convocation mailing of a draft, or its corrected version if ``is_erratum``.

    ``documents`` maps the ids of the meeting documents to their files.
    """
    meeting = draft.meeting
    template = get_convocation_template(is_informal=meeting.is_informal)
    outbox_title = _("Convocation {to_meeting}", to_meeting=format_to_meeting(meeting.kind, meeting.committee))
    addressees = [*(_build_addressee(row, is_erratum) for row in draft.recipients), *draft.departing]

    return ConvocationLetters(
        template=template,
        subject=subject,
        body=draft.templates[template.name],
        title=_format_mailing_title(meeting, is_erratum),
        outbox_title=join_details(outbox_title, _("corrected") if is_erratum else ""),
        subtitle=_format_mailing_subtitle(meeting),
        about_table=Meeting.__tablename__,
        about_id=meeting.id,
        is_erratum=is_erratum,
        stamp=draft.stamp,
        addressees=tuple(sorted(addressees, key=_addressee_sort_key)),
        enclosures=_list_enclosures(draft, documents, now),
        obstacle=_format_obstacle(draft),
        remedy=_find_remedy(draft),
        draft=draft,
        documents={_format_document_key(document_id): file for document_id, file in documents.items()},
    )


def _format_mailing_title(meeting: MeetingDetail, is_erratum: bool) -> str:
    to_meeting = format_to_meeting(meeting.kind, meeting.committee)
    if is_erratum:
        return _("Send a corrected convocation {to_meeting}", to_meeting=to_meeting)
    if meeting.has_unannounced_date:
        return _("Announce the new date")
    return _("Convene {to_meeting}", to_meeting=to_meeting)


def _format_mailing_subtitle(meeting: MeetingDetail) -> str:
    when = format_meeting_time(meeting.held_on, meeting.starts)
    if not meeting.shows_deadline:
        return when
    last_day = format_long_date(meeting.sending.last_on)
    if meeting.sending.is_advised:
        return _("{when} · recommended sending date: {last} at the latest", when=when, last=last_day)
    return _("{when} · send by {last}", when=when, last=last_day)


def _format_document_key(document_id: int) -> str:
    return f"document-{document_id}"


def _list_enclosures(draft: ConvocationDraft, document_ids: Collection[int], now: datetime) -> tuple[Enclosure, ...]:
    meeting = draft.meeting
    enclosures = []
    if not meeting.is_informal:
        label = _("Convocation and proxy form") if offers_proxy_form(meeting) else _("Convocation")
        enclosures.append(Enclosure(key=_CONVOCATION_KEY, label=label))

    titles = {document.id: document.title for document in meeting.documents}
    for document_id in document_ids:
        enclosures.append(
            Enclosure(key=_format_document_key(document_id), label=titles[document_id], is_personal=False)
        )
    return (*enclosures, _build_calendar_enclosure(draft, now))


def _build_calendar_enclosure(draft: ConvocationDraft, now: datetime) -> Enclosure:
    meeting = draft.meeting
    association = draft.association

    @cache
    def build_file() -> MailAttachment:
        agenda = [item.title for item in meeting.agenda]
        entry = build_meeting_calendar_event(meeting, agenda, association.card_key, now)
        name = safe_file_name(f"{meeting.title}, {format_date(meeting.held_on)}")
        content = build_calendar_bytes([entry], name=association.name)
        return MailAttachment(name=f"{name}.ics", content=content, media_type="text/calendar")

    return Enclosure(
        key=_CALENDAR_KEY,
        label=_("Date for the calendar"),
        is_personal=False,
        is_email_only=True,
        make=lambda _party_id: (build_file(),),
    )


def _list_gaps(draft: ConvocationDraft) -> tuple[Reason, ...]:
    """List what the meeting lacks, and the signer if the chosen office is vacant although others could sign."""
    meeting = draft.meeting
    if draft.signers and not meeting.is_informal and not select_signers(draft.signers, draft.signer_choice):
        return (*meeting.gaps, (NO_SIGNATORY, {}))
    return meeting.gaps


def _format_obstacle(draft: ConvocationDraft) -> str:
    gaps = _list_gaps(draft)
    if not gaps:
        return ""
    return _(
        "The convocation is missing {what}. Add this information, then try again.", what=format_convocation_gaps(gaps)
    )


def _find_remedy(draft: ConvocationDraft) -> ObstacleSource:
    gaps = _list_gaps(draft)
    if not gaps:
        return ObstacleSource.TEXT
    if any(message in (NO_ADDRESS, NO_SIGNATORY) for message, _values in gaps):
        return ObstacleSource.SENDER
    return ObstacleSource.SUBJECT


def _addressee_sort_key(addressee: Addressee) -> tuple[str, str]:
    return addressee.sort_key, addressee.number


def _find_exclusion_reason(row: RecipientRow, is_erratum: bool) -> Reason | None:
    """Return why a recipient is left out by default: unreachable, not concerned, or already convened."""
    if row.departure is not None:
        return row.departure
    if row.address_problem is not None:
        return row.address_problem
    if row.is_candidate:
        return row.reasons[0]
    if is_erratum:
        return (N_("was sent no convocation"), {}) if row.issued_on is None else None
    if row.sent_on is not None:
        return N_("convened on {date}"), {"date": format_short_date(row.sent_on)}
    if row.issued_on is not None:
        return N_("convocation of {date} not sent yet"), {"date": format_short_date(row.issued_on)}
    return None


def _build_addressee(row: RecipientRow, is_erratum: bool) -> Addressee:
    return Addressee(
        party_id=row.id,
        name=row.name,
        sort_key=row.sort_key,
        number=row.number,
        person=row.representative,
        email=row.email,
        address_lines=row.address_lines,
        channel=row.channel,
        family=row.family,
        exclusion_reason=_find_exclusion_reason(row, is_erratum),
        may_be_included=row.address_problem is None,
    )
