"""Minutes are signed, approved by a later meeting, then sealed, and corrected by errata (decision 050)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, NoReturn
from zoneinfo import ZoneInfo

from secretariat.association import reads as association_reads
from secretariat.association.actions import reading
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, enumeration
from secretariat.base.i18n import N_
from secretariat.documents.listing import write_listing
from secretariat.documents.target import Target
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import Meeting, Minutes
from secretariat.meetings.register import reads
from secretariat.meetings.register.printing import register_listing
from secretariat.meetings.register.reads.approving import adopted_in, approval_row
from secretariat.meetings.register.records import Seal
from secretariat.meetings.register.rows import ApprovalRow, PaperRow, SealRow
from secretariat.meetings.register.service.afterwards import AfterwardsActions, refuse_unsigned
from secretariat.meetings.register.service.guard import SealStays, refuse_replaying
from secretariat.meetings.register.service.keeping import KEEP_SEAL, archive, enter
from secretariat.meetings.register.service.proving import ProvingActions
from secretariat.meetings.rules import HELD, LOCKED_MINUTES, MeetingState, MinutesState, awaits_closing
from secretariat.meetings.service import end
from secretariat.meetings.service.sealing import refuse_sealed
from secretariat.meetings.writing import reads as writing_reads
from secretariat.meetings.writing.reads.living import checks_on
from secretariat.meetings.writing.rules.minutes import plain_text
from secretariat.meetings.writing.service.text import minutes_of
from secretariat.store.attachments import content_of
from secretariat.store.undo import UndoLog
from secretariat.store.units import WriteUnit


class MinutesStep(Refusal):
    """The minutes cannot go to that state from where they stand."""


class NotHeld(MinutesStep):
    """Nobody said that the meeting took place."""


class MinutesIncomplete(MinutesStep):
    """Something that all minutes must state is missing (AG-34)."""


class NothingToRead(Refusal):
    """An erratum without words."""


class RegisterService(AfterwardsActions, ProvingActions):
    """The one path from a draft to the register."""

    entries = reading(reads.seal_rows)

    def register_counters(self, undo_log: UndoLog) -> None:
        """Tell that seals stay, and that what is sealed is not changed by undoing what led to it."""
        undo_log.register(KEEP_SEAL, _refuse_unsealing)
        undo_log.guard(refuse_replaying)

    def approval(self, meeting_id: int) -> ApprovalRow:
        """Where the minutes stand, with the days of each step."""
        with self._store.read() as unit:
            return approval_row(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def sign(self, meeting_id: int, on: date | None = None, *, is_held: bool = False) -> PaperRow:
        """The chair and the secretary sign on a day (today): the text is locked, and archived as PDF.

        ``is_held`` records with it that the meeting took place. Minutes that were approved while they were a draft
        are approved at once. Raises :class:`NotHeld`, :class:`MinutesIncomplete` and :class:`MinutesStep`.
        """
        with self._store.write("") as unit:
            session, meeting, today = unit.session, unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Minutes of “{title}” signed"), title=meeting.title)
            if meeting.minutes_state in LOCKED_MINUTES:
                raise MinutesStep(N_("The minutes of “{title}” are signed already."), title=meeting.title)
            _hold(unit, meeting, today, is_held=is_held)
            if (day := on or today) < meeting.held_on:
                raise MinutesStep(
                    N_("Minutes are signed after their meeting: choose {date} or a later day."),
                    date=date_text(meeting.held_on),
                )
            facts = writing_reads.meeting_facts(session, meeting, now=unit.now, today=today)
            found = checks_on(session, meeting, facts, today)
            if lacking := [each.text for each in found if each.is_required and not each.is_met]:
                raise MinutesIncomplete(
                    N_("The minutes are not signed without this: {things}."), things=enumeration(lacking)
                )
            minutes = minutes_of(unit, meeting)
            minutes.body, minutes.signed_on = plain_text(facts, minutes.body), day
            minutes.chaired_by = minutes.chaired_by or (facts.signing_chair.text if facts.signing_chair else "")
            minutes.secretary = minutes.secretary or (facts.signing_secretary.text if facts.signing_secretary else "")
            if minutes.approved_on is None and (later := adopted_in(session, meeting)) is not None:
                minutes.approved_on, minutes.approved_in_id = later.held_on, later.id
            meeting.minutes_state = MinutesState.APPROVED if minutes.approved_on else MinutesState.SIGNED
            archive(unit, meeting, day, today)
            paper = reads.paper_rows(session, meeting)[0]
        self.remember()
        return paper

    def approve(self, meeting_id: int, in_meeting_id: int | None = None, on: date | None = None) -> None:
        """Signed minutes were approved without a vote recorded here: by which meeting, on which day (its own, else
        today). Raises :class:`MinutesStep`."""
        with self._store.write("") as unit:
            meeting = unit.load(Meeting, meeting_id)
            unit.label(N_("Minutes of “{title}” approved"), title=meeting.title)
            refuse_sealed(meeting)
            refuse_unsigned(meeting)
            if meeting.minutes_state is MinutesState.APPROVED:
                raise MinutesStep(N_("The minutes of “{title}” are approved already."), title=meeting.title)
            later = None if in_meeting_id is None else unit.get(Meeting, in_meeting_id)
            if later is not None and (later.id == meeting.id or later.held_on < meeting.held_on):
                raise MinutesStep(
                    N_("Minutes are approved by a later meeting: “{title}” is not one."), title=later.title
                )
            if (day := on or (later.held_on if later else self._today(unit))) < meeting.held_on:
                raise MinutesStep(
                    N_("Minutes are approved after their meeting: choose {date} or a later day."),
                    date=date_text(meeting.held_on),
                )
            minutes = _minutes(unit, meeting)
            minutes.approved_on, minutes.approved_in_id = day, in_meeting_id
            meeting.minutes_state = MinutesState.APPROVED

    def seal(self, meeting_id: int, *, is_held: bool = False) -> SealRow:
        """Enter the minutes in the register for good, and their errata after them; the line of the minutes.

        Minutes signed by an earlier version are archived now, and may need ``is_held`` as :meth:`sign` does.
        """
        with self._store.write("") as unit:
            meeting, today = unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Minutes of “{title}” sealed"), title=meeting.title)
            if meeting.minutes_state is MinutesState.SEALED:
                raise MinutesStep(N_("The minutes of “{title}” are sealed already."), title=meeting.title)
            refuse_unsigned(meeting)
            if approval_row(unit.session, meeting, today).next_step is not MinutesState.SEALED:
                raise MinutesStep(
                    N_("The minutes of “{title}” are sealed once a later meeting has approved them."),
                    title=meeting.title,
                )
            _hold(unit, meeting, today, is_held=is_held)
            _archive_former(unit, meeting, today)
            for paper in reads.signed_records(unit.session, meeting_id):
                enter(unit, meeting, paper, today)
            meeting.minutes_state = MinutesState.SEALED
            row = reads.seal_rows(unit.session, meeting_id)[0]
        self.remember()
        return row

    def erratum(self, meeting_id: int, text: str) -> PaperRow:
        """Correct signed minutes by another paper that says what is corrected; it is sealed as soon as they are."""
        if not text.strip():
            raise NothingToRead(N_("Write what the erratum corrects."))
        with self._store.write("") as unit:
            meeting, today = unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Erratum to “{title}” added"), title=meeting.title)
            refuse_unsigned(meeting)
            if not reads.paper_rows(unit.session, meeting):
                _hold(unit, meeting, today, is_held=False)
                _archive_former(unit, meeting, today)
            signed = archive(unit, meeting, today, today, erratum=text.strip())
            if meeting.minutes_state is MinutesState.SEALED:
                enter(unit, meeting, signed, today)
            else:
                unit.touch(meeting)  # against a seal of another seat, and so that the signature is not undone first
            paper = reads.paper_rows(unit.session, meeting)[-1]
        self.remember()
        return paper

    def archived_pdf(self, seal_id: int) -> bytes:
        """The PDF of a line of the register, as it was archived."""
        with self._store.read() as unit:
            return content_of(unit.session, unit.get(Seal, seal_id).pdf_digest)

    def print_register(self, target: Target) -> int:
        """Print the list of all that is sealed, with the fingerprints; the number of pages."""
        with self._store.read() as unit:
            session, sheet = unit.session, association_reads.association_sheet(unit.session)
            listing = register_listing(
                sheet,
                association_reads.logo(session),
                reads.seal_rows(session),
                ZoneInfo(sheet.time_zone),
                reads.latest_mark(session),
            )
        return write_listing(target, listing)


def _minutes(unit: WriteUnit, meeting: Meeting) -> Minutes:
    minutes = meeting_reads.minutes_record(unit.session, meeting.id)
    assert minutes is not None
    return minutes


def _hold(unit: WriteUnit, meeting: Meeting, today: date, *, is_held: bool) -> None:
    """Only a meeting that took place has minutes; that its day is past does not say so."""
    if meeting.state in HELD:
        return
    if meeting.state is MeetingState.CANCELLED:
        raise MinutesStep(N_("“{title}” was cancelled: it has no minutes."), title=meeting.title)
    if awaits_closing(meeting.state, meeting.minutes_state):
        raise MinutesStep(N_("The sitting of “{title}” is still open: close it first."), title=meeting.title)
    if not is_held and meeting.held_on <= today:
        raise NotHeld(N_("“{title}” is not recorded as held: say first that it took place."), title=meeting.title)
    end(unit, meeting, MeetingState.CLOSED, today)


def _archive_former(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """An earlier version archived nothing before the seal."""
    if not reads.signed_records(unit.session, meeting.id):
        archive(unit, meeting, _minutes(unit, meeting).signed_on or today, today)


def _refuse_unsealing(unit: WriteUnit, values: Mapping[str, Any]) -> NoReturn:
    raise SealStays(
        N_("No. {number} of the register stays: what is sealed is corrected by an erratum, never taken back."),
        number=values["number"],
    )
