"""Create, convene, end and document meetings.

Votes, proxies and the minute book are imported inside methods, so that listing meetings does not load them.
"""

from __future__ import annotations

from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, Reason, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import query_method
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.mail.rules.message_states import QUEUED_STATES
from secretariat.features.meetings.commands import VENUE_FIELDS, SaveMeeting
from secretariat.features.meetings.decisions.mutations import unlink_tasks
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.proxies.blank_proxies import find_usual_blank_policy
from secretariat.features.meetings.proxies.mutations import changing_attendance
from secretariat.features.meetings.queries.absences import load_absence_rows, load_absence_warnings
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.convening_authority import load_convener_label
from secretariat.features.meetings.queries.electoral_roll import can_replace_roll
from secretariat.features.meetings.queries.meeting_detail import load_meeting_detail
from secretariat.features.meetings.queries.meeting_list import load_meeting_rows
from secretariat.features.meetings.queries.meetings import (
    find_meeting_by_reference,
    has_dependent_records,
    has_results,
    load_agenda_records,
    load_committee_name,
    load_document_records,
    load_minutes_record,
    load_minutes_row,
)
from secretariat.features.meetings.queries.quorum import load_expected_quorum, load_meeting_quorum
from secretariat.features.meetings.queries.voters import load_children
from secretariat.features.meetings.rows import AbsenceRow, LastMeeting, MeetingDetail, MeetingRow, RollDetail
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.states import (
    SERIES,
    MeetingState,
    format_meeting_reference,
)
from secretariat.features.meetings.service.agenda import AgendaActions
from secretariat.features.meetings.service.attendance import AttendanceActions
from secretariat.features.meetings.service.attendance_ticks import ask_whether_video_counts
from secretariat.features.meetings.service.attendance_totals import AttendanceTotalsActions
from secretariat.features.meetings.service.convocation_sending import mark_convened, withdraw_convocations
from secretariat.features.meetings.service.convocations import ConvocationActions
from secretariat.features.meetings.service.door import DoorActions
from secretariat.features.meetings.service.frozen_roll import delete_frozen_roll, offer_roll_update
from secretariat.features.meetings.service.lifecycle import MeetingStateError, ensure_committee_id, mark_meeting_ended
from secretariat.features.meetings.service.restoring import reverse_cancellation
from secretariat.features.meetings.service.roll import RollActions
from secretariat.features.meetings.service_base import (
    check_meeting_editable,
    check_minutes_not_signed,
)
from secretariat.features.meetings.text.meeting_phrases import format_default_meeting_title
from secretariat.features.meetings.text.quorum import format_quorum_count
from secretariat.features.members.rules.age import AGE_OF_MAJORITY

_ENDING_LABELS = {
    MeetingState.CLOSED: N_("{title} held"),
    MeetingState.QUORUM_FAILED: N_("{title}: quorum not reached"),
    MeetingState.CANCELLED: N_("{title} cancelled"),
}


class MeetingInUseError(UserError):
    """The meeting has dependent records, so it can be cancelled but not deleted."""


class NoAssemblyError(NotFoundError):
    """Raised when no general assembly is left to convene."""


class MeetingsService(
    AgendaActions, ConvocationActions, RollActions, AttendanceActions, AttendanceTotalsActions, DoorActions
):
    """Manage meetings, with the agenda, convocation, roll and attendance actions of the base classes."""

    minutes = query_method(load_minutes_row)

    def meetings(self) -> tuple[MeetingRow, ...]:
        """Return all meetings: upcoming ones first, then past ones from the latest."""
        with self._store.read() as unit:
            return load_meeting_rows(unit.session, self._today(unit))

    def last_meetings(self) -> tuple[LastMeeting, ...]:
        """Return the latest meeting of each kind and committee, the most recent first."""
        query = select(Meeting).where(Meeting.state != MeetingState.CANCELLED)
        latest: dict[tuple[MeetingKind, int], LastMeeting] = {}
        with self._store.read() as unit:
            for meeting in unit.session.scalars(query.order_by(Meeting.held_on.desc(), Meeting.id.desc())):
                venue = {name: getattr(meeting, name) for name in VENUE_FIELDS}
                latest.setdefault((meeting.kind, meeting.committee_id), copy_fields(LastMeeting, meeting, venue=venue))
        return tuple(latest.values())

    def detail(self, meeting_id: int) -> MeetingDetail:
        """Return the full detail of a meeting, except its electoral roll."""
        with self._store.read() as unit:
            return self._load_detail(unit, meeting_id)

    def detail_and_roll(self, meeting_id: int) -> tuple[MeetingDetail, RollDetail]:
        """Return the detail and the electoral roll of a meeting from one consistent read."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            roll = self._load_roll(unit, meeting)
            return load_meeting_detail(unit.session, meeting, self._today(unit)), roll

    def quorum(self, meeting_id: int, roll: RollDetail | None = None) -> QuorumCount:
        """Count a meeting's quorum: as announced, then as it was at the opening.

        Pass the ``roll`` if it is already loaded.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            roll = roll or self._load_roll(unit, meeting)
            return load_expected_quorum(unit.session, meeting, roll, self._today(unit))

    def settle_quorum(self, meeting_id: int, *, counts_video: bool | None = None) -> bool:
        """Ask what a ticked attendance list leaves open, and return whether the meeting has now been adjourned.

        The questions are whether members on video count, and what followed a missed quorum. The first is asked
        once, and ``counts_video`` only corrects its answer. Raises ``MinutesLockedError`` if the minutes are finished.
        """
        with self._store.write(N_("Attendance recorded")) as unit:
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            with changing_attendance(unit, meeting, today):
                states = load_attendance_list(unit.session, meeting, today).list_states()
                if counts_video is not None:
                    meeting.counts_video = counts_video
                    return False
                if meeting.counts_video is None and any(state.quorum.video_counts for state in states):
                    meeting.counts_video = ask_whether_video_counts()
            quorum = load_meeting_quorum(unit.session, meeting, self._load_roll(unit, meeting), today)

            if meeting.state is MeetingState.QUORUM_FAILED:
                # Ticks added since may have made the quorum.
                second_id = unit.session.scalar(select(Meeting.id).where(Meeting.first_meeting_id == meeting_id))
                if quorum.is_reached and second_id is None and _ask_whether_held(quorum):
                    meeting.state = MeetingState.CLOSED
                return False

            is_missed = bool(quorum.room or quorum.remote) and not quorum.is_reached
            is_undecided = meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED)
            if not (is_missed and is_undecided) or has_results(unit.session, meeting_id):
                return False

            meeting.went_ahead = _ask_whether_held(quorum)
            if not meeting.went_ahead:
                unit.label(_ENDING_LABELS[MeetingState.QUORUM_FAILED], title=meeting.title)
                mark_meeting_ended(unit, meeting, MeetingState.QUORUM_FAILED, today)
            return not meeting.went_ahead

    def minors_without_guardian(self, meeting_id: int) -> dict[int, str]:
        """Return the names, by party id, of the members who are minors at an assembly and have no recorded guardian."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            minors = load_children(unit.session, AGE_OF_MAJORITY, meeting.held_on) if meeting.kind in ASSEMBLIES else {}
            return {party_id: minor.name for party_id, minor in minors.items() if not minor.guardian}

    def list_warnings(self, meeting_id: int) -> tuple[Reason, ...]:
        """Return the warnings about the absences of a committee's members; none for an assembly."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return () if meeting.kind in ASSEMBLIES else load_absence_warnings(unit.session, meeting)

    def absences(self, on: date | None = None) -> tuple[AbsenceRow, ...]:
        """Return the committee members at the limit of unexcused absences on a date, default today (CA-6)."""
        with self._store.read() as unit:
            return load_absence_rows(unit.session, on or self._today(unit))

    def find(self, reference: str) -> int:
        """Return the id of the meeting with a reference. Raises ``NotFoundError`` if there is none."""
        with self._store.read() as unit:
            meeting = find_meeting_by_reference(unit.session, reference.strip().upper())
            if meeting is None:
                raise NotFoundError(
                    N_("No meeting has the reference “{reference}”. Check it in the list of meetings."),
                    reference=reference,
                )
            return meeting.id

    def next_assembly_reference(self) -> str:
        """Return the reference of the next general assembly that is not convened yet. Raises ``NoAssemblyError``."""
        for row in self.meetings():
            if row.state is MeetingState.DRAFT and not row.is_past and row.kind in ASSEMBLIES:
                return row.reference
        raise NoAssemblyError(N_("There is no assembly to convene. Create one first."))

    def save_meeting(self, command: SaveMeeting) -> int:
        """Add or change a meeting and return its id.

        A new meeting gets the next reference of its kind and calendar year and, by default, the convening authority set
        by the statutes. Changing a date that was announced records a postponement.

        A change raises ``MeetingEndedError`` or ``MinutesLockedError``, or ``ValidationError`` if the new date is
        refused.
        """
        from secretariat.features.meetings.planning.agenda_creation import create_default_agenda

        with self._store.write() as unit:
            committee_id = command.committee_id or ensure_committee_id(unit, command.kind)
            title = _choose_title(unit, command, committee_id)
            unit.label(N_("{title} changed") if command.meeting_id else N_("{title} added"), title=title)
            if command.meeting_id is not None:
                self._change_meeting(unit, unit.get(Meeting, command.meeting_id), command, title, committee_id)
                return command.meeting_id

            meeting = add_meeting(unit, command, title=title, committee_id=committee_id)
            if command.with_typical_agenda:
                create_default_agenda(unit, meeting)
            return meeting.id

    def add_held_meeting(self, command: SaveMeeting) -> int:
        """Add a meeting that has taken place, and return its id. It has no agenda, and minutes with usual headings."""
        from secretariat.features.meetings.planning.agenda_creation import create_minutes_headings

        with self._store.write() as unit:
            committee_id = command.committee_id or ensure_committee_id(unit, command.kind)
            title = _choose_title(unit, command, committee_id)
            unit.label(N_("{title} added"), title=title)
            meeting = add_meeting(unit, command, title=title, committee_id=committee_id)
            create_minutes_headings(unit, meeting)
            _copy_closing_hour(unit, meeting, None)
            return meeting.id

    def _change_meeting(
        self, unit: WriteUnit, meeting: Meeting, command: SaveMeeting, title: str, committee_id: int
    ) -> None:
        from secretariat.features.meetings.service.date_correction import changing_date

        check_meeting_editable(meeting)
        today = self._today(unit)
        former_on = meeting.held_on
        former_end = meeting.ends
        changes_roll = (command.roll_on, command.kind) != (meeting.roll_on, meeting.kind)

        with changing_date(unit, meeting, today):
            unit.save(
                Meeting,
                meeting.id,
                command,
                title=title,
                committee_id=committee_id,
                skipped=("with_typical_agenda", "meeting_id"),
            )
            if unit.find_changed_rows(Meeting, *Meeting.list_announced_columns()):
                withdraw_convocations(unit, meeting, QUEUED_STATES)

        _copy_closing_hour(unit, meeting, former_end)
        if changes_roll and meeting.held_on == former_on:  # A new date has already updated the roll.
            offer_roll_update(unit, meeting, today)

    def remove_meeting(self, meeting_id: int, version: int | None = None) -> None:
        """Delete a draft meeting. Raises ``MeetingInUseError`` if it has dependent records."""
        from secretariat.features.meetings.voting.service.vote_removal import delete_prepared_votes

        with self._store.write() as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(N_("{title} removed"), title=meeting.title)

            if meeting.held_on <= self._today(unit) and can_replace_roll(unit.session, meeting):
                delete_frozen_roll(unit, meeting)  # A tick that was taken back leaves its roll behind.
            if meeting.state is not MeetingState.DRAFT or has_dependent_records(unit.session, meeting_id):
                raise MeetingInUseError(
                    N_(
                        "“{title}” cannot be deleted, because it has convocations, an electoral roll or minutes. "
                        "Cancel the meeting instead."
                    ),
                    title=meeting.title,
                )

            delete_prepared_votes(unit, meeting_id, None)
            agenda = load_agenda_records(unit.session, meeting_id)
            documents = load_document_records(unit.session, meeting_id)
            for row in (*agenda, *documents):
                unit.delete(row)
            unlink_tasks(unit, meeting_id)

            message = N_("“{title}” has proxies or decisions. Delete them first, or cancel the meeting.")
            unit.delete(meeting, while_used=MeetingInUseError(message, title=meeting.title))

    def convene(self, meeting_id: int, version: int | None = None, on: date | None = None) -> None:
        """Mark a meeting as convened outside the program (default today) and freeze its statutes.

        Raises ``MeetingStateError`` unless it is a draft, and ``MinutesLockedError`` if its minutes are finished.
        """
        with self._store.write() as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(N_("{title} convened"), title=meeting.title)
            if meeting.state is not MeetingState.DRAFT:
                raise MeetingStateError(N_("“{title}” has already been convened."), title=meeting.title)
            check_minutes_not_signed(meeting)
            mark_convened(unit, meeting, on or self._today(unit), issued_at=unit.now)

    def end_meeting(self, meeting_id: int, state: MeetingState, version: int | None = None) -> None:
        """Record that the meeting was held (closed), failed for want of a quorum, or is cancelled.

        Raises the errors of ``mark_meeting_ended``.
        """
        with self._store.write() as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(_ENDING_LABELS.get(state, ""), title=meeting.title)
            mark_meeting_ended(unit, meeting, state, self._today(unit))

    def restore_meeting(self, meeting_id: int, version: int | None = None) -> None:
        """Restore a cancelled meeting. Raises the errors of ``reverse_cancellation``."""
        with self._store.write() as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(N_("Meeting “{title}” restored"), title=meeting.title)
            reverse_cancellation(unit, meeting, self._today(unit))


def _ask_whether_held(quorum: QuorumCount) -> bool:
    return chooses_alternative(
        ActionQuestion(
            title=_("Was the meeting adjourned?"),
            text=format_quorum_count(quorum),
            proposed=_("It was adjourned"),
            alternative=_("It went ahead"),
            highlights_alternative=quorum.is_reached,
        )
    )


def _choose_title(unit: WriteUnit, command: SaveMeeting, committee_id: int) -> str:
    """Return the typed title, or the default one. A meeting named after its committee follows a change of committee."""
    assert command.held_on is not None
    title = collapse_spaces(command.title)
    if command.meeting_id is not None:
        meeting = unit.get(Meeting, command.meeting_id)
        if meeting.committee_id != committee_id and title == load_committee_name(unit.session, meeting):
            title = ""
    return title or format_default_meeting_title(command.kind, command.held_on, unit.get(Committee, committee_id).name)


def add_meeting(unit: WriteUnit, command: SaveMeeting, *, title: str, committee_id: int) -> Meeting:
    """Create a meeting without an agenda, under the next reference of its kind and calendar year."""
    assert command.held_on is not None
    rules = association_queries.load_statutes_on(unit.session, command.kind, command.held_on)
    year = command.held_on.year
    number = unit.take_number(f"meeting-{year}-{SERIES[command.kind]}")
    zone = association_queries.load_time_zone(unit.session)

    # The minutes print who convened, so no default may stand for it.
    convener = load_convener_label(unit.session, rules, command.held_on) if rules.specifies("convening_organ") else ""
    return unit.save(
        Meeting,
        None,
        command,
        title=title,
        committee_id=committee_id,
        reference=format_meeting_reference(command.kind, year, number),
        time_zone=zone,
        blank_proxies=find_usual_blank_policy(unit.session, committee_id),
        convened_by=collapse_spaces(command.convened_by) or convener,
        skipped=("with_typical_agenda", "meeting_id"),
    )


def _copy_closing_hour(unit: WriteUnit, meeting: Meeting, former_end: time | None) -> None:
    """Give the minutes an end that was typed once it had passed, unless they have their own. Before, it is a plan."""
    if meeting.ends == former_end:
        return
    minutes = load_minutes_record(unit.session, meeting.id)
    if minutes is None or minutes.closes not in (None, former_end):
        return

    zone = ZoneInfo(association_queries.load_time_zone(unit.session))
    if meeting.ends is None or datetime.combine(meeting.held_on, meeting.ends, zone) <= unit.now:
        minutes.closes = meeting.ends
