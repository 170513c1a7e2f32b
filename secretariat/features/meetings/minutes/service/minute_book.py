"""Finish and correct minutes, and print the minute book (docs/design/meetings.md#seals)."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import load_attachment_content
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import query_method
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.departed_officers import settle_departed_officers
from secretariat.features.meetings.minutes.book_rows import ApprovalRow, SignedDocumentRow
from secretariat.features.meetings.minutes.corrections import (
    begin_correction,
    end_correction,
    has_changed_records,
    restore_last_version,
    settle_association_identity,
)
from secretariat.features.meetings.minutes.decision_subjects import settle_decision_subjects
from secretariat.features.meetings.minutes.documents.register import build_minute_book_listing
from secretariat.features.meetings.minutes.models import Seal
from secretariat.features.meetings.minutes.mutations import (
    get_or_create_minutes,
    lock_unsigned_meeting,
    store_followed_tasks,
    store_text,
)
from secretariat.features.meetings.minutes.queries.draft import load_text
from secretariat.features.meetings.minutes.queries.last_version import find_last_content, propose_signing_place
from secretariat.features.meetings.minutes.queries.minutes_approval import load_approval_row
from secretariat.features.meetings.minutes.queries.page import load_draft_page, load_quotable_page
from secretariat.features.meetings.minutes.queries.seals import (
    find_current_version,
    load_latest_citation,
    load_seal_rows,
)
from secretariat.features.meetings.minutes.rules.signing_line import format_signing_line
from secretariat.features.meetings.minutes.service.convocation_corrections import settle_unconfirmed_convocations
from secretariat.features.meetings.minutes.service.filing_pack import FilingPackActions
from secretariat.features.meetings.minutes.service.integrity_verification import MinuteBookVerificationActions
from secretariat.features.meetings.minutes.service.mailings import MinutesMailingActions
from secretariat.features.meetings.minutes.service.state_checks import check_minutes_finished
from secretariat.features.meetings.minutes.versions import add_version
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.planning.ratifications import apply_ratifications
from secretariat.features.meetings.rules.minutes_text import remove_empty_headings
from secretariat.features.meetings.rules.states import (
    HELD_MEETING_STATES,
    MeetingState,
    MinutesKind,
    MinutesState,
)
from secretariat.features.meetings.service.frozen_roll import freeze_final_roll
from secretariat.features.meetings.service.lifecycle import mark_meeting_ended
from secretariat.features.meetings.service_base import lock_meeting
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.printed_list import write_listing


class MinutesStateError(UserError):
    """The minutes cannot move from their current state to the requested one."""


class MinutesIncompleteError(MinutesStateError):
    """The minutes lack mandatory information (AG-34)."""


class MinuteBookService(FilingPackActions, MinutesMailingActions, MinuteBookVerificationActions):
    """Finish minutes, which adds them to the minute book, and correct them with new versions."""

    entries = query_method(load_seal_rows)
    signing_place = query_method(propose_signing_place)

    def approval(self, meeting_id: int) -> ApprovalRow:
        """Return the state, versions and later approval of the minutes of a meeting."""
        with self._store.read() as unit:
            return load_approval_row(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def finish(
        self,
        meeting_id: int,
        on: date | None = None,
        *,
        place: str = "",
        closes: time | None = None,
        removes_empty_headings: bool = False,
        leaves_unsent: bool = False,
        departed_stay: bool | None = None,
    ) -> SignedDocumentRow:
        """Lock the minutes and add them to the minute book, as a new version if they were corrected.

        They are dated ``on`` (default today) at ``place``, and the meeting is recorded as held, until ``closes``
        if that is given.

        It asks when unconfirmed convocations left, unless ``leaves_unsent``. After an assembly, it asks whether the
        officers who left the association stay, unless ``departed_stay`` answers. Without an answer, it refuses.

        Raises ``MinutesIncompleteError`` if mandatory information is missing. Raises ``MinutesStateError`` if the
        minutes are already finished, if their date is too early, or if the meeting is cancelled.
        """
        with self._store.write() as unit:
            meeting = lock_meeting(unit, meeting_id)
            today = self._today(unit)
            unit.label(N_("Minutes of “{title}” sealed"), title=meeting.title)
            if meeting.minutes_state is MinutesState.SEALED:
                raise MinutesStateError(N_("The minutes of “{title}” are already finished."), title=meeting.title)

            minutes = get_or_create_minutes(unit, meeting)
            minutes.closes = closes or minutes.closes
            has_met = meeting.held_on <= today  # Otherwise it is refused below, and questions would be idle.
            if has_met and minutes.kind is not MinutesKind.SHORT and not leaves_unsent:  # Notes name no convocation.
                settle_unconfirmed_convocations(unit, meeting, today)
            if has_met and meeting.kind in ASSEMBLIES:
                settle_departed_officers(unit, meeting.held_on, stay=departed_stay)
            if removes_empty_headings:
                store_text(unit, meeting, minutes, remove_empty_headings(load_text(unit.session, meeting)))
            _finish_draft(unit, meeting, on or today, collapse_spaces(place), today)
            version = find_current_version(unit.session, meeting)
            assert version is not None

        self.record_fingerprint()
        return version

    def correct(self, meeting_id: int) -> None:
        """Make finished minutes a draft again, whose text and facts can change. Their versions stay in the book.

        Raises ``MinutesNotFinishedError`` if they are still a draft.
        """
        with self._store.write() as unit:
            meeting = lock_meeting(unit, meeting_id)
            unit.label(N_("Correction of “{title}” started"), title=meeting.title)
            unit.is_undoable = False  # An undo would lock the meeting again without checking its facts.
            check_minutes_finished(meeting)

            begin_correction(unit, meeting, get_or_create_minutes(unit, meeting))
        self.record_fingerprint()

    def discard_correction(self, meeting_id: int) -> None:
        """Return to the last version of the minutes.

        Raises ``MinutesStateError`` if the minutes were never finished, or if a fact was changed since.
        """
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, meeting_id)
            unit.label(N_("Correction of “{title}” discarded"), title=meeting.title)
            unit.is_undoable = False
            content = find_last_content(unit.session, meeting_id)
            if content is None:
                raise MinutesStateError(N_("These minutes are not being corrected."))

            minutes = get_or_create_minutes(unit, meeting)
            if has_changed_records(unit.session, meeting, minutes):
                raise MinutesStateError(
                    N_("The meeting’s records were changed. Undo these changes, or finish the correction.")
                )

            restore_last_version(unit, meeting, minutes, content)

    def approve(self, meeting_id: int, in_meeting_id: int | None = None, on: date | None = None) -> None:
        """Record the later approval that the statutes ask for, if it was given without a recorded vote.

        The date defaults to that of the approving meeting, else today. Raises ``MinutesNotFinishedError`` for a draft,
        and ``MinutesStateError`` if no approval is awaited or if it would precede the meeting.
        """
        with self._store.write() as unit:
            meeting = unit.load(Meeting, meeting_id)
            unit.label(N_("Minutes of “{title}” approved"), title=meeting.title)
            check_minutes_finished(meeting)

            approval = load_approval_row(unit.session, meeting, self._today(unit))
            if not approval.asks_approval:
                raise MinutesStateError(N_("Your statutes do not ask for these minutes to be approved."))
            if approval.approved_on is not None:
                raise MinutesStateError(N_("The minutes of “{title}” are already approved."), title=meeting.title)

            later = None if in_meeting_id is None else unit.get(Meeting, in_meeting_id)
            if later is not None and (later.id == meeting.id or later.held_on < meeting.held_on):
                raise MinutesStateError(
                    N_("“{title}” cannot approve these minutes. Choose a later meeting."), title=later.title
                )
            day = on or (later.held_on if later else self._today(unit))
            if day < meeting.held_on:
                raise MinutesStateError(
                    N_("Minutes cannot be approved before the meeting. Choose {date} or a later date."),
                    date=format_date(meeting.held_on),
                )

            minutes = get_or_create_minutes(unit, meeting)
            minutes.approved_on = day
            minutes.approved_in_id = in_meeting_id

    def archived_pdf(self, seal_id: int) -> bytes:
        """Return the archived PDF of a minute book entry."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(Seal, seal_id).pdf_digest)

    @document_language()
    def print_minute_book(self, target: Target) -> int:
        """Write the index of the minute book, with fingerprints, as PDF; return the page count."""
        with self._store.read() as unit:
            session = unit.session
            association = association_queries.load_association_detail(session)
            listing = build_minute_book_listing(
                association,
                association_queries.load_logo(session),
                load_seal_rows(session),
                ZoneInfo(association.time_zone),
                load_latest_citation(session),
            )
        return write_listing(target, listing)


def _ensure_held(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Record that the meeting took place. Raises ``MinutesStateError`` if it was cancelled."""
    if meeting.state in HELD_MEETING_STATES:
        return
    if meeting.state is MeetingState.CANCELLED:
        raise MinutesStateError(N_("“{title}” was cancelled and has no minutes."), title=meeting.title)
    mark_meeting_ended(unit, meeting, MeetingState.CLOSED, today)


def _finish_draft(unit: WriteUnit, meeting: Meeting, day: date, place: str, today: date) -> None:
    """Check the page, store what it only proposed, and add it to the minute book."""
    session = unit.session
    _ensure_held(unit, meeting, today)
    _check_signing_date(session, meeting, day, today)
    minutes = get_or_create_minutes(unit, meeting)
    if minutes.correction_identity is None:  # The settings may have changed during a correction.
        settle_association_identity(session, minutes)

    page = load_draft_page(session, meeting, today)
    if missing := [issue.text for issue in page.issues if issue.is_blocking]:
        raise MinutesIncompleteError(N_("The minutes cannot be finished yet. {reasons}"), reasons=" ".join(missing))

    minutes.chaired_by = page.header.chair
    minutes.secretary = page.header.secretary
    store_text(unit, meeting, minutes, page.text)
    store_followed_tasks(minutes, page.followed)
    settle_decision_subjects(unit, meeting)
    apply_ratifications(unit, meeting)
    freeze_final_roll(unit, meeting, today)

    if page.signing_line:
        with document_language():
            page = replace(page, signing_line=format_signing_line(place, day))
    printed = load_quotable_page(session, meeting, page)
    add_version(unit, meeting, page.header.kind, printed, place=place, dated=day, today=today)
    end_correction(minutes)
    minutes.is_outside_book = False


def _check_signing_date(session: Session, meeting: Meeting, day: date, today: date) -> None:
    """Raise ``MinutesStateError`` if minutes would be dated before their meeting or their last version."""
    earliest = meeting.held_on
    if version := find_current_version(session, meeting):
        # A version dated in the future by mistake must not block its own correction.
        earliest = max(meeting.held_on, min(version.signed_on, today))
    if day < earliest:
        raise MinutesStateError(N_("These minutes cannot be dated before {date}."), date=format_date(earliest))
