"""Produce the minutes' PDF, certified extracts, the prefecture filing pack and the cover letters."""

from __future__ import annotations

import io
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.file_names import ensure_folder, find_unused_path, guess_media_type, safe_file_name
from secretariat.core.i18n import N_, _, document_language, ngettext
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.progress import Progress
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.db.attachments import load_attachment_content
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.documents import build_officers_list, write_officers
from secretariat.features.committees.queries.declarations import load_change_to_declare
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.queries.officer_notices import (
    build_remaining_bureau_notices,
    build_vacant_office_notices,
)
from secretariat.features.committees.queries.signatories import load_signatories_on
from secretariat.features.committees.rows import OfficersDiff
from secretariat.features.committees.rules import CommitteeKind, compute_declaration_deadline
from secretariat.features.mail.addressees import build_addressee, find_already_sent_reason
from secretariat.features.mail.rows import Enclosure, MailAttachment
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.meetings.finished_minutes.queries.former_names import (
    load_association_of_the_day,
    restore_officer_names,
)
from secretariat.features.meetings.finished_minutes.queries.last_version import has_only_text_changes
from secretariat.features.meetings.finished_minutes.queries.seals import load_current_documents, load_latest_citation
from secretariat.features.meetings.finished_minutes.queries.snapshot_for_sealing import load_embedded_annexes
from secretariat.features.meetings.finished_minutes.rows import FilingPack, PostMeetingTasks, SignedDocumentRow
from secretariat.features.meetings.finished_minutes.rules import SealKind
from secretariat.features.meetings.minute_book.documents import (
    MinutesLetters,
    build_extract_source_notes,
    build_filing_guide,
)
from secretariat.features.meetings.minute_book.queries.post_meeting_tasks import (
    load_adopted_resolutions,
    load_earlier_meetings_to_declare,
    load_minutes_recipients,
    load_post_meeting_tasks,
    load_sent_minutes,
)
from secretariat.features.meetings.minute_book.queries.quoted_text import load_draft_text, load_quoted_text
from secretariat.features.meetings.minutes.documents.minutes import build_full_minutes
from secretariat.features.meetings.minutes.documents.quotable_minutes import (
    WHOLE_TEXT_NOTICE,
    QuotableMinutes,
    VotePassage,
    build_certified_extract,
    needs_whole_text,
)
from secretariat.features.meetings.minutes.queries.minutes import load_annexes, load_meeting_facts
from secretariat.features.meetings.minutes.rules.attendance_text import format_signing_line
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.service.minutes import NoSuchResolutionError
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes, write_minutes_docx
from secretariat.features.meetings.queries.meetings import is_short_minutes_started
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules.states import LOCKED_MINUTES
from secretariat.features.meetings.service_base import MeetingsServiceBase
from secretariat.features.meetings.short_minutes.queries import load_page as load_short_minutes_page
from secretariat.features.meetings.short_minutes.queries import load_short_minutes_document
from secretariat.features.meetings.text.letter_templates import MINUTES, MINUTES_REVIEW
from secretariat.features.members.rows import MemberAddressee
from secretariat.pdf.atomic_file_output import Target, open_pdf_output
from secretariat.pdf.enclosures import count_pdf_pages
from secretariat.pdf.signature_blocks import DocumentSignatory


class MinutesNotFinishedError(UserError):
    """The minutes are still a draft."""


def check_minutes_finished(meeting: Meeting) -> None:
    """Raise ``MinutesNotFinishedError`` if the minutes are still editable."""
    if meeting.minutes_state not in LOCKED_MINUTES:
        raise MinutesNotFinishedError(
            N_("The minutes of “{title}” are still a draft. Finish them first."), title=meeting.title
        )


class MinutesOutputActions(MeetingsServiceBase, LetterServiceBase):
    """Produce documents from minutes without changing the database."""

    def post_meeting_tasks(self, meeting_id: int) -> PostMeetingTasks:
        """Return the tasks left after a meeting: declaration, rule updates and mailing."""
        with self._store.read() as unit:
            return self._load_tasks(unit, unit.get(Meeting, meeting_id))

    def signed_document_pdf(self, document: SignedDocumentRow) -> bytes:
        """Return the archived PDF of finished minutes or of an erratum."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, document.pdf_digest)

    @document_language()
    def print_minutes(self, meeting_id: int, target: Target, progress: Progress | None = None) -> int:
        """Write the minutes as PDF, using the archived file once finished; return the page count."""
        with self._store.read() as unit:
            content = self._get_minutes_pdf(unit, unit.get(Meeting, meeting_id), progress)
        with open_pdf_output(target) as file:
            file.write(content)
        return count_pdf_pages(content)

    @document_language()
    def export_minutes_docx(self, meeting_id: int, target: Target, *, with_correction: bool = False) -> None:
        """Write the minutes as a Word document that says on every page that it is a draft, or a copy.

        During a correction, it is a copy of the finished version unless ``with_correction`` asks for the draft.
        A copy mentions any errata. Raises ``InfrastructureError`` on a disk error.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            documents = load_current_documents(unit.session, meeting)
            is_copy = meeting.minutes_state in LOCKED_MINUTES or (bool(documents) and not with_correction)
            load = load_quoted_text if is_copy else load_draft_text
            document = load(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit)).document

        if not is_copy:
            write_minutes_docx(target, replace(document, mark=document.state))
            return

        state = _("Copy of the minutes. The archived PDF is the original.")
        if documents and documents[0].kind is SealKind.SHORT:
            state = _("Copy of the meeting notes. The archived PDF is the original.")
        if documents and documents[0].version_number > 1:
            title = _("{title} (version {number})", title=document.title, number=documents[0].version_number)
            document = replace(document, title=title)
        if errata := documents[1:]:
            state += " " + ngettext(
                "These minutes have one erratum.", "These minutes have {count} errata.", len(errata)
            )
        write_minutes_docx(target, replace(document, state=state, mark=state))

    @document_language()
    def extract_choices(self, meeting_id: int) -> tuple[VotePassage, ...]:
        """Return the resolutions and elections that an extract can quote."""
        with self._store.read() as unit:
            return self._load_quoted_text(unit, unit.get(Meeting, meeting_id)).votes

    @document_language()
    def print_extract(
        self,
        meeting_id: int,
        numbers: Sequence[int],
        target: Target,
        *,
        with_elections: bool = False,
        name: str = "",
        quality: str = "",
        progress: Progress | None = None,
    ) -> int:
        """Write a certified extract with the chosen resolutions (AG-35); return the page count.

        ``name`` and ``quality`` identify the certifier, by default the default signatory or else the meeting's
        secretary. Raises ``UserError`` if a resolution is unknown or nothing is chosen.
        """
        with self._store.read() as unit:
            document = self._build_extract(unit, unit.get(Meeting, meeting_id), numbers, with_elections, name, quality)

        if document is None:
            raise NoSuchResolutionError(N_("Choose at least one resolution for the extract."))
        return write_minutes(target, document, progress=progress)

    @document_language()
    def build_filing_pack(self, meeting_id: int) -> FilingPack:
        """Build the documents that the prefecture and the bank need after a meeting, with a guide.

        They include the earlier changes of officers that this meeting's declaration covers.
        Raises ``MinutesNotFinishedError`` if the minutes are a draft, or if a correction has changed their records.
        """
        with self._store.read() as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            _check_ready_to_declare(unit, meeting)

            day = meeting.held_on
            current = association_queries.load_association_detail(session)
            association = load_association_of_the_day(session, meeting_id)
            draft = replace(load_minutes_draft(session, meeting, today), association=current)
            tasks = self._load_tasks(unit, meeting)

            files = [(file.name, file.content) for _label, file in self._load_signed_files(unit, meeting)]
            numbers = [resolution.number for resolution in load_adopted_resolutions(session, meeting)]
            extract = self._build_extract(unit, meeting, numbers, with_elections=True)
            if extract is not None:
                files.append((_("Certified extract") + ".pdf", _render_pdf(extract)))

            earlier_meetings = load_earlier_meetings_to_declare(session, meeting, today)
            extracts, earlier_notices = self._build_earlier_extracts(unit, earlier_meetings)
            files += extracts
            tasks, amended_on = self._add_earlier_tasks(unit, tasks, day, earlier_meetings)

            change = load_change_to_declare(session, day, today)
            first_day = change.first_changed_on or change.changed_on
            if first_day < day:
                deadline = compute_declaration_deadline(first_day, current.territory)
                tasks = replace(tasks, has_other_officers=True, deadline=deadline)
                earlier_notices.append(_format_earlier_change_notice(first_day))

            quoted = self._load_quoted_text(unit, meeting)
            change, renamed = restore_officer_names(session, meeting_id, change, quoted.document.body)
            missing = [
                *build_remaining_bureau_notices(session, day),
                *build_vacant_office_notices(session, day),
                *_list_missing_officer_details(change),
                *renamed,
                *earlier_notices,
                *_list_association_changes(association, current),
            ]
            if needs_whole_text(vote for vote in quoted.votes if vote.number in (None, *numbers)):
                missing.append(_(WHOLE_TEXT_NOTICE))

            if change.incoming or change.changed or change.unchanged:
                officers = build_officers_list(association, draft.logo, change, load_signatories_on(session, day))
                officers_pdf = io.BytesIO()
                write_officers(officers_pdf, officers)
                files.append((f"{officers.title}.pdf", officers_pdf.getvalue()))

            statutes = association_queries.load_statute_text(session, max(day, today) if tasks.amending else day)
            has_statutes = False
            if statutes is None:
                missing.append(_("The statutes are not stored in the program. Add their PDF to the folder."))
            elif amended_on and statutes.effective_on < amended_on:
                missing.append(_("The stored statutes predate this meeting. Add the updated ones to the folder."))
            else:
                has_statutes = True
                files.append((_("Statutes") + ".pdf", load_attachment_content(session, statutes.digest)))

        return _assemble_filing_pack(draft, tasks, files, missing, has_statutes=has_statutes)

    def write_filing_pack(self, pack: FilingPack, parent: Path) -> Path:
        """Write a filing pack to a new subfolder of ``parent``, and return that subfolder.

        Raises ``InfrastructureError`` on a disk error.
        """
        folder = ensure_folder(find_unused_path(parent / pack.name))
        for name, content in pack.files:
            write_untrusted_file(folder / name, content)
        return folder

    @document_language()
    def build_minutes_letters(self, meeting_id: int) -> MinutesLetters:
        """Build the mailing of finished minutes, annexes and errata to the convened members.

        Recipients who already had the latest version are excluded. Raises ``MinutesNotFinishedError`` for a draft.
        """
        with self._store.read() as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            check_minutes_finished(meeting)

            detail = self._load_detail(unit, meeting_id)
            documents = load_current_documents(session, meeting)
            recipients = [
                copy_fields(MemberAddressee, row, party_id=row.id)
                for row in load_minutes_recipients(session, meeting, today)
            ]
            sent_messages = load_sent_minutes(session, meeting, today)

            files = {
                f"document-{rank}": labelled_file
                for rank, labelled_file in enumerate(self._load_signed_files(unit, meeting))
            }
            enclosures = [Enclosure(key=key, label=label, is_personal=False) for key, (label, _file) in files.items()]
            marks = (*(document.citation for document in documents), load_latest_citation(session))

            return MinutesLetters(
                **self._load_letter_fields(unit, MINUTES, recipients, attach_letter=False, annexes=enclosures),
                title=_("Send the minutes"),
                outbox_title=_("Minutes {reference}", reference=detail.reference),
                subtitle=detail.title,
                about_table=Meeting.__tablename__,
                about_id=meeting_id,
                stamp=documents[-1].fingerprint if documents else "",
                addressees=tuple(
                    build_addressee(recipient, exclusion_reason=find_already_sent_reason(sent_messages, recipient))
                    for recipient in recipients
                ),
                detail=detail,
                marks=tuple(dict.fromkeys(marks)) if documents else (),
                documents={key: file for key, (_label, file) in files.items()},
            )

    @document_language()
    def build_review_letters(self, meeting_id: int) -> MinutesLetters:
        """Build the mailing of draft minutes to be read over. Those of an assembly go to the board, if it is known."""
        with self._store.read() as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            detail = self._load_detail(unit, meeting_id)

            rows = load_minutes_recipients(session, meeting, today)
            if meeting.kind in ASSEMBLIES:
                board_ids = _load_board_party_ids(session, today)
                rows = tuple(row for row in rows if row.id in board_ids) or rows
            recipients = [copy_fields(MemberAddressee, row, party_id=row.id) for row in rows]

            name = _("Draft minutes {reference}", reference=detail.reference)
            content = self._get_minutes_pdf(unit, meeting)
            file = MailAttachment(name=safe_file_name(f"{name}.pdf"), content=content, media_type="application/pdf")
            enclosure = Enclosure(key="document-0", label=name, is_personal=False)

            return MinutesLetters(
                **self._load_letter_fields(unit, MINUTES_REVIEW, recipients, attach_letter=False, annexes=[enclosure]),
                title=_("Send for review"),
                outbox_title=name,
                subtitle=detail.title,
                about_table=Meeting.__tablename__,
                about_id=meeting_id,
                addressees=tuple(map(build_addressee, recipients)),
                detail=detail,
                marks=(),
                documents={enclosure.key: file},
            )

    def _load_tasks(self, unit: ReadUnit, meeting: Meeting) -> PostMeetingTasks:
        return load_post_meeting_tasks(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def _add_earlier_tasks(
        self, unit: ReadUnit, tasks: PostMeetingTasks, held_on: date, earlier_meetings: Sequence[Meeting]
    ) -> tuple[PostMeetingTasks, date | None]:
        """Add to a meeting's tasks what earlier meetings left to declare.

        Return the tasks and the date of the last of these meetings that amended the statutes, if any.
        """
        amended_on = held_on if tasks.amending else None
        for earlier in reversed(earlier_meetings):
            earlier_tasks = self._load_tasks(unit, earlier)
            if earlier_tasks.amending and amended_on is None:
                amended_on = earlier.held_on
                tasks = replace(tasks, amending=earlier_tasks.amending)
            if earlier_tasks.moves_head_office:
                tasks = replace(tasks, moves_head_office=True)
        return tasks, amended_on

    def _load_facts(self, unit: ReadUnit, meeting: Meeting) -> MeetingFacts:
        return load_meeting_facts(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def _get_minutes_pdf(self, unit: ReadUnit, meeting: Meeting, progress: Progress | None = None) -> bytes:
        documents = load_current_documents(unit.session, meeting)
        if documents and meeting.minutes_state in LOCKED_MINUTES:
            return load_attachment_content(unit.session, documents[0].pdf_digest)

        if is_short_minutes_started(unit.session, meeting.id):
            page = load_short_minutes_page(unit.session, meeting)
            return _render_pdf(load_short_minutes_document(unit.session, page), progress)

        draft = load_minutes_draft(unit.session, meeting, self._today(unit))
        document = build_full_minutes(draft, self._load_facts(unit, meeting))
        document = replace(document, annexes=load_embedded_annexes(unit.session, meeting.id))
        return _render_pdf(document, progress)

    def _load_signed_files(self, unit: ReadUnit, meeting: Meeting) -> list[tuple[str, MailAttachment]]:
        """Return ``(label, file)`` for the minutes, their errata and their annexes."""
        session = unit.session
        if documents := load_current_documents(session, meeting):
            pdf = load_attachment_content(session, documents[0].pdf_digest)
        else:
            pdf = self._get_minutes_pdf(unit, meeting)
        files = [_build_labelled_file(_("Minutes {reference}", reference=meeting.reference), ".pdf", pdf)]

        for rank, erratum in enumerate(documents[1:], start=1):
            content = load_attachment_content(session, erratum.pdf_digest)
            files.append(_build_labelled_file(_("Erratum {number}", number=rank), ".pdf", content))

        for annex in load_annexes(session, meeting.id):
            if annex.digest:
                label = _("Annex {number}: {title}", number=annex.number, title=annex.title)
                content = load_attachment_content(session, annex.digest)
                files.append(_build_labelled_file(label, Path(annex.file_name).suffix, content))
        return files

    def _build_earlier_extracts(
        self, unit: ReadUnit, meetings: Sequence[Meeting]
    ) -> tuple[list[tuple[str, bytes]], list[str]]:
        """Return the ``(name, PDF)`` extracts of some meetings, and a notice for each one with unfinished minutes."""
        files = []
        notices = []
        for meeting in meetings:
            try:
                _check_ready_to_declare(unit, meeting)
            except MinutesNotFinishedError:
                notices.append(_("The minutes of “{title}” are still a draft. Finish them first.", title=meeting.title))
                continue

            numbers = [resolution.number for resolution in load_adopted_resolutions(unit.session, meeting)]
            extract = self._build_extract(unit, meeting, numbers, with_elections=True)
            if extract is not None:
                files.append((_("Certified extract") + f" {meeting.reference}.pdf", _render_pdf(extract)))
        return files, notices

    def _build_extract(
        self,
        unit: ReadUnit,
        meeting: Meeting,
        numbers: Sequence[int],
        with_elections: bool,
        name: str = "",
        quality: str = "",
    ) -> MinutesContent | None:
        draft = load_minutes_draft(unit.session, meeting, self._today(unit))
        minutes = self._load_quoted_text(unit, meeting)
        if unknown := set(numbers).difference(vote.number for vote in minutes.votes):
            raise NoSuchResolutionError(N_("This meeting has no resolution no. {number}."), number=min(unknown))
        votes = [vote for vote in minutes.votes if vote.number in numbers or (with_elections and vote.number is None)]
        if not votes:
            return None

        default = next((row for row in draft.signatories if row.is_default), None)
        signatory = DocumentSignatory(
            role=quality or (default.title if default else _("Secretary of the meeting")),
            name=name or (default.name if default else minutes.secretary),
        )
        city = association_queries.load_association_detail(unit.session).city
        return build_certified_extract(
            minutes,
            votes,
            notes=build_extract_source_notes(draft, load_current_documents(unit.session, meeting)),
            signing_line=format_signing_line(city, draft.meeting.today),
            signatory=signatory,
        )

    def _load_quoted_text(self, unit: ReadUnit, meeting: Meeting) -> QuotableMinutes:
        return load_quoted_text(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))


def _check_ready_to_declare(unit: ReadUnit, meeting: Meeting) -> None:
    """Raise ``MinutesNotFinishedError`` unless the records, which give the officers, are those of finished minutes."""
    if meeting.minutes_state in LOCKED_MINUTES or not load_current_documents(unit.session, meeting):
        check_minutes_finished(meeting)
    elif not has_only_text_changes(unit.session, meeting):
        raise MinutesNotFinishedError(N_("These minutes are being corrected. Finish the correction first."))


def _list_association_changes(former: AssociationDetail, current: AssociationDetail) -> list[str]:
    """Report a name or an address that the settings no longer give as the minutes do."""
    pairs = ((former.name, current.name), (format_registered_address(former), format_registered_address(current)))
    return [
        _(
            "These documents say “{former}” and the settings “{current}”. "
            "If it was a typo, click “Correct” in the minutes, then “Finish”.",
            former=old,
            current=new,
        )
        for old, new in pairs
        if new and old != new
    ]


def _format_earlier_change_notice(changed_on: date) -> str:
    return _(
        "This folder also covers the change of officers of {date}. If it was declared separately, "
        "record that declaration, then prepare the folder again.",
        date=format_date(changed_on),
    )


def _assemble_filing_pack(
    draft: MinutesDraft,
    tasks: PostMeetingTasks,
    files: Sequence[tuple[str, bytes]],
    missing: Sequence[str],
    *,
    has_statutes: bool,
) -> FilingPack:
    """Prefix the ``(name, content)`` files with their rank, and put the guide before them."""
    numbered = [(safe_file_name(f"{rank:02d} {name}"), content) for rank, (name, content) in enumerate(files, start=1)]
    guide = build_filing_guide(draft, tasks, [name for name, _content in numbered], missing)
    guide_file = (safe_file_name(f"00 {guide.title}.pdf"), _render_pdf(guide))
    return FilingPack(
        name=safe_file_name(_("Prefecture and bank {reference}", reference=draft.meeting.reference)),
        files=(guide_file, *numbered),
        missing=tuple(missing),
        has_statutes=has_statutes,
    )


def _load_board_party_ids(session: Session, today: date) -> set[int | None]:
    """Load the ids of the people who sit on the board or the bureau, and of the organisations that they represent."""
    party_ids: set[int | None] = set()
    for mandate in load_mandate_rows(session, today):
        if mandate.is_sitting and mandate.body_kind in (CommitteeKind.BOARD, CommitteeKind.BUREAU):
            party_ids.update((mandate.person_id, mandate.organisation_id))
    return party_ids


def _build_labelled_file(label: str, suffix: str, content: bytes) -> tuple[str, MailAttachment]:
    media_type = guess_media_type(f"a{suffix}")
    return label, MailAttachment(name=safe_file_name(label + suffix), content=content, media_type=media_type)


def _render_pdf(document: MinutesContent, progress: Progress | None = None) -> bytes:
    file = io.BytesIO()
    write_minutes(file, document, progress=progress)
    return file.getvalue()


def _list_missing_officer_details(change: OfficersDiff) -> list[str]:
    """Report officers without the profession, nationality or domicile required for filing (AG-38)."""
    officers = (*change.incoming, *change.changed, *change.unchanged)
    if not officers:
        return [_("No officer is recorded on that date. Enter the board members first.")]

    names = [
        f"{officer.first_name} {officer.last_name}".strip()
        for officer in officers
        if not (officer.profession and officer.nationality and officer.domicile)
    ]
    if not names:
        return []
    return [_("Occupation, nationality or address is missing for: {names}.", names=format_list(names))]
