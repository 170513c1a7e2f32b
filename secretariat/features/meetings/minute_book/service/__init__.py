"""Sign, approve and seal minutes, and correct them with errata (decision 050)."""

from __future__ import annotations

from datetime import date
from zoneinfo import ZoneInfo

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.db.attachments import load_attachment_content
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import query_method
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.minute_book import queries
from secretariat.features.meetings.minute_book.documents import build_minute_book_listing
from secretariat.features.meetings.minute_book.models import Seal
from secretariat.features.meetings.minute_book.queries.minutes_approval import find_approving_meeting, load_approval_row
from secretariat.features.meetings.minute_book.rows import ApprovalRow, SealRow, SignedDocumentRow
from secretariat.features.meetings.minute_book.service.generate_official_documents import (
    MinutesOutputActions,
    check_minutes_signed,
)
from secretariat.features.meetings.minute_book.service.integrity_verification import MinuteBookVerificationActions
from secretariat.features.meetings.minute_book.service.sign_and_seal import (
    archive_signed_document,
    seal_document,
)
from secretariat.features.meetings.minutes import queries as minutes_queries
from secretariat.features.meetings.minutes.queries.draft_and_completeness_checks import load_checks_for_facts
from secretariat.features.meetings.minutes.rules.minutes_generator import render_minutes
from secretariat.features.meetings.minutes.service.save_text_and_annexes import get_or_create_minutes
from secretariat.features.meetings.models import Meeting, MeetingMinutes
from secretariat.features.meetings.rules import (
    HELD_MEETING_STATES,
    LOCKED_MINUTES,
    MeetingState,
    MinutesState,
    awaits_closing,
)
from secretariat.features.meetings.service import mark_meeting_ended
from secretariat.features.meetings.service.minutes_lock import check_minutes_not_sealed
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.printed_list import write_listing


class MinutesStateError(UserError):
    """The minutes cannot move from their current state to the requested one."""


class MeetingNotHeldError(MinutesStateError):
    """The meeting is not recorded as held."""


class MinutesIncompleteError(MinutesStateError):
    """The minutes lack mandatory information (AG-34)."""


class EmptyErratumError(UserError):
    """The text of the erratum is empty."""


class MinuteBookService(MinutesOutputActions, MinuteBookVerificationActions):
    """Take minutes from draft to signed, approved and sealed."""

    entries = query_method(queries.load_seal_rows)

    def approval(self, meeting_id: int) -> ApprovalRow:
        """Return the signature, approval and sealing status of the minutes of a meeting."""
        with self._store.read() as unit:
            return load_approval_row(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def sign(self, meeting_id: int, on: date | None = None, *, is_held: bool = False) -> SignedDocumentRow:
        """Sign the minutes on a date (default today): lock their text and archive them as PDF.

        ``is_held`` also records that the meeting took place. Minutes approved while still a draft become approved at
        once. Raises ``MeetingNotHeldError``, ``MinutesIncompleteError`` or ``MinutesStateError``.
        """
        with self._store.write("") as unit:
            session, meeting, today = unit.session, unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Minutes of “{title}” signed"), title=meeting.title)
            if meeting.minutes_state in LOCKED_MINUTES:
                raise MinutesStateError(N_("The minutes of “{title}” are signed already."), title=meeting.title)
            _ensure_held(unit, meeting, today, is_held=is_held)
            if (day := on or today) < meeting.held_on:
                raise MinutesStateError(
                    N_("Minutes are signed after their meeting: choose {date} or a later day."),
                    date=format_date(meeting.held_on),
                )
            facts = minutes_queries.load_meeting_facts(session, meeting, now=unit.now, today=today)
            checks = load_checks_for_facts(session, meeting, facts, today)
            if lacking := [check.text for check in checks if check.is_required and not check.is_met]:
                raise MinutesIncompleteError(
                    N_("The minutes are not signed without this: {things}."), things=format_list(lacking)
                )
            minutes = get_or_create_minutes(unit, meeting)
            minutes.body, minutes.signed_on = render_minutes(facts, minutes.body), day
            minutes.chaired_by = minutes.chaired_by or (facts.signing_chair.text if facts.signing_chair else "")
            minutes.secretary = minutes.secretary or (facts.signing_secretary.text if facts.signing_secretary else "")
            if minutes.approved_on is None and (later := find_approving_meeting(session, meeting)) is not None:
                minutes.approved_on, minutes.approved_in_id = later.held_on, later.id
            meeting.minutes_state = MinutesState.APPROVED if minutes.approved_on else MinutesState.SIGNED
            archive_signed_document(unit, meeting, day, today)
            document = queries.load_signed_document_rows(session, meeting)[0]
        self.record_fingerprint()
        return document

    def approve(self, meeting_id: int, in_meeting_id: int | None = None, on: date | None = None) -> None:
        """Mark signed minutes as approved without a recorded vote.

        The date defaults to that of the approving meeting, else today. Raises ``MinutesStateError``.
        """
        with self._store.write("") as unit:
            meeting = unit.load(Meeting, meeting_id)
            unit.label(N_("Minutes of “{title}” approved"), title=meeting.title)
            check_minutes_not_sealed(meeting)
            check_minutes_signed(meeting)
            if meeting.minutes_state is MinutesState.APPROVED:
                raise MinutesStateError(N_("The minutes of “{title}” are approved already."), title=meeting.title)
            later = None if in_meeting_id is None else unit.get(Meeting, in_meeting_id)
            if later is not None and (later.id == meeting.id or later.held_on < meeting.held_on):
                raise MinutesStateError(
                    N_("Minutes are approved by a later meeting: “{title}” is not one."), title=later.title
                )
            if (day := on or (later.held_on if later else self._today(unit))) < meeting.held_on:
                raise MinutesStateError(
                    N_("Minutes are approved after their meeting: choose {date} or a later day."),
                    date=format_date(meeting.held_on),
                )
            minutes = _load_minutes(unit, meeting)
            minutes.approved_on, minutes.approved_in_id = day, in_meeting_id
            meeting.minutes_state = MinutesState.APPROVED

    def seal(self, meeting_id: int, *, is_held: bool = False) -> SealRow:
        """Enter the minutes and their errata in the minute book for good; return the minutes' entry.

        Minutes signed by an earlier program version are archived now and may need ``is_held``, as in :meth:`sign`.
        """
        with self._store.write("") as unit:
            meeting, today = unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Minutes of “{title}” sealed"), title=meeting.title)
            if meeting.minutes_state is MinutesState.SEALED:
                raise MinutesStateError(N_("The minutes of “{title}” are sealed already."), title=meeting.title)
            check_minutes_signed(meeting)
            if load_approval_row(unit.session, meeting, today).next_step is not MinutesState.SEALED:
                raise MinutesStateError(
                    N_("The minutes of “{title}” are sealed once a later meeting has approved them."),
                    title=meeting.title,
                )
            _ensure_held(unit, meeting, today, is_held=is_held)
            _archive_legacy_minutes(unit, meeting, today)
            for document in queries.load_signed_records(unit.session, meeting_id):
                seal_document(unit, meeting, document, today)
            meeting.minutes_state = MinutesState.SEALED
            row = queries.load_seal_rows(unit.session, meeting_id)[0]
        self.record_fingerprint()
        return row

    def add_erratum(self, meeting_id: int, text: str) -> SignedDocumentRow:
        """Archive a correction of signed minutes, and seal it if the minutes are sealed."""
        if not text.strip():
            raise EmptyErratumError(N_("Write what the erratum corrects."))
        with self._store.write("") as unit:
            meeting, today = unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Erratum to “{title}” added"), title=meeting.title)
            check_minutes_signed(meeting)
            if not queries.load_signed_document_rows(unit.session, meeting):
                _ensure_held(unit, meeting, today, is_held=False)
                _archive_legacy_minutes(unit, meeting, today)
            signed = archive_signed_document(unit, meeting, today, today, erratum=text.strip())
            if meeting.minutes_state is MinutesState.SEALED:
                seal_document(unit, meeting, signed, today)
            else:
                # Detects a concurrent seal and stops the signature from being undone first.
                unit.touch(meeting)
            document = queries.load_signed_document_rows(unit.session, meeting)[-1]
        self.record_fingerprint()
        return document

    def archived_pdf(self, seal_id: int) -> bytes:
        """Return the archived PDF of a minute book entry."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(Seal, seal_id).pdf_digest)

    def print_minute_book(self, target: Target) -> int:
        """Write the index of the minute book, with fingerprints, as PDF; return the page count."""
        with self._store.read() as unit:
            session, association = unit.session, association_queries.load_association_detail(unit.session)
            listing = build_minute_book_listing(
                association,
                association_queries.load_logo(session),
                queries.load_seal_rows(session),
                ZoneInfo(association.time_zone),
                queries.load_latest_citation(session),
            )
        return write_listing(target, listing)


def _load_minutes(unit: WriteUnit, meeting: Meeting) -> MeetingMinutes:
    minutes = meeting_queries.load_minutes_record(unit.session, meeting.id)
    assert minutes is not None
    return minutes


def _ensure_held(unit: WriteUnit, meeting: Meeting, today: date, *, is_held: bool) -> None:
    """Check that the meeting took place, recording it if ``is_held``. A past date is not enough."""
    if meeting.state in HELD_MEETING_STATES:
        return
    if meeting.state is MeetingState.CANCELLED:
        raise MinutesStateError(N_("“{title}” was cancelled: it has no minutes."), title=meeting.title)
    if awaits_closing(meeting.state, meeting.minutes_state):
        raise MinutesStateError(N_("The sitting of “{title}” is still open: close it first."), title=meeting.title)
    if not is_held and meeting.held_on <= today:
        raise MeetingNotHeldError(
            N_("“{title}” is not recorded as held: say first that it took place."), title=meeting.title
        )
    mark_meeting_ended(unit, meeting, MeetingState.CLOSED, today)


def _archive_legacy_minutes(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Archive minutes signed by an earlier program version, which archived only when sealing."""
    if not queries.load_signed_records(unit.session, meeting.id):
        archive_signed_document(unit, meeting, _load_minutes(unit, meeting).signed_on or today, today)
