"""Define the user's actions on the attendance list of a meeting."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_logo
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.mutations import add_person_by_name
from secretariat.features.meetings.commands import RecordPresence, RecordStay
from secretariat.features.meetings.documents.attendance_sheet import build_attendance_sheet
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.proxies.mutations import (
    changing_attendance,
    delete_given_proxies,
    set_departure_proxy,
    set_proxy_holder,
)
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot
from secretariat.features.meetings.queries.attendance import build_attendance_rows, load_possible_delegates
from secretariat.features.meetings.queries.attendance_list import apply_ticks, load_attendance_list
from secretariat.features.meetings.queries.electoral_roll import load_frozen_entries
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_minutes_association,
    load_roll_record,
)
from secretariat.features.meetings.queries.roll_update import load_roll_differences
from secretariat.features.meetings.queries.vote_order import find_last_decided_vote, load_vote_titles
from secretariat.features.meetings.rows import AttendanceDetail, MeetingAttendanceRow
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.states import ABSENT_OR_EXCUSED, ATTENDING_STATUSES, AttendanceStatus
from secretariat.features.meetings.service.attendance_ticks import (
    check_video_allowed,
    label_presences,
    mark_parties,
    offer_children,
    set_presence,
    settle_proxies_of_absentees,
)
from secretariat.features.meetings.service.frozen_roll import ensure_frozen_roll, offer_roll_update
from secretariat.features.meetings.service_base import MeetingsServiceBase, check_minutes_not_signed, lock_meeting
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, write_attendance_sheet


class AttendanceActions(MeetingsServiceBase):
    """Manage the attendance list of a meeting.

    Every change raises ``MinutesLockedError`` once the minutes are finished.
    """

    def attendance(self, meeting_id: int) -> tuple[MeetingAttendanceRow, ...]:
        """Return the attendance of everyone expected at a meeting, followed by the guests."""
        return self.attendance_detail(meeting_id).rows

    def attendance_detail(self, meeting_id: int) -> AttendanceDetail:
        """Return the attendance list with its votes and what counts it, from one consistent read."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            counting = load_attendance_list(unit.session, meeting, self._today(unit))
            records = load_attendance_records(unit.session, meeting_id)
            return AttendanceDetail(
                meeting=self._load_detail(unit, meeting_id),
                rows=build_attendance_rows(counting, records, is_assembly=meeting.kind in ASSEMBLIES),
                counting=counting,
                vote_titles=load_vote_titles(unit.session, meeting_id),
                last_vote=find_last_decided_vote(unit.session, meeting, self._today(unit)),
                possible_delegates=load_possible_delegates(unit.session, meeting, counting),
            )

    def reload_ticks(self, detail: AttendanceDetail) -> AttendanceDetail:
        """Return an attendance list as it now stands, provided that only its ticks have changed."""
        with self._store.read() as unit:
            records = load_attendance_records(unit.session, detail.meeting.id)
            counting = apply_ticks(detail.counting, records)
            rows = build_attendance_rows(counting, records, is_assembly=detail.meeting.kind in ASSEMBLIES)
            meeting = replace(detail.meeting, presences=Counter(row.presence for row in records if row.votes))
            return replace(detail, meeting=meeting, rows=rows, counting=counting)

    def attendance_sheet(self, meeting_id: int) -> AttendanceSheetContent:
        """Build the sheet to sign, with the proxies and whatever the list already says (AG-32)."""
        with self._store.read() as unit:
            association = load_minutes_association(unit.session, meeting_id)
            logo = load_logo(unit.session)
        return build_attendance_sheet(self.attendance_detail(meeting_id), association, logo)

    @document_language()
    def print_attendance_sheet(self, meeting_id: int, target: Target, progress: Progress | None = None) -> int:
        """Print a meeting's attendance sheet and return the number of pages."""
        return write_attendance_sheet(target, self.attendance_sheet(meeting_id), progress=progress)

    def record_presence(self, command: RecordPresence) -> int:
        """Record or change one person's attendance and return the id of the record."""
        with self._store.write() as unit:
            meeting = lock_meeting(unit, command.meeting_id)
            check_minutes_not_signed(meeting)
            if command.attendance_id is None and command.party_id is None:
                command = self._match_forgotten_member(unit, meeting, command)
            if command.party_id is not None:
                self._prepare_ticks(unit, meeting, [command.party_id], command.presence)
                return self._mark(unit, meeting, [command.party_id], command)[0].id

            if command.attendance_id is None:
                guest = Attendance(meeting_id=meeting.id, name=collapse_spaces(command.name), votes=0)
            else:
                guest = unit.load(Attendance, command.attendance_id)
            label_presences(unit, [guest], command.presence)
            with changing_attendance(unit, meeting, self._today(unit), is_tick=True):
                set_presence(guest, command)
                unit.add(guest)
            return guest.id

    def record_presences(self, party_ids: Sequence[int], command: RecordPresence, *, checks_roll: bool = True) -> None:
        """Record the same attendance status for several parties in one undoable step; offer a parent's children.

        Without ``checks_roll``, the caller knows that the frozen roll agrees with the records.
        """
        with self._store.write(N_("Attendance recorded")) as unit:
            meeting = lock_meeting(unit, command.meeting_id)
            check_minutes_not_signed(meeting)
            if ticked_ids := settle_proxies_of_absentees(unit, meeting, party_ids, command.presence, self._today(unit)):
                self._prepare_ticks(unit, meeting, ticked_ids, command.presence, checks_roll=checks_roll)
                entries = self._load_roll(unit, meeting).entries
                child_ids = offer_children(unit, meeting, ticked_ids, entries, command.presence)
                self._mark(unit, meeting, [*ticked_ids, *child_ids], command)

    def record_stay(self, command: RecordStay) -> None:
        """Record a late arrival or an early departure. Raises ``UserError`` if the leaver's proxy would not count."""
        with self._store.write() as unit:
            attendance = unit.load(Attendance, command.attendance_id)
            meeting = unit.get(Meeting, attendance.meeting_id)
            unit.label(N_("Arrival or departure of {name} recorded"), name=attendance.name)
            if attendance.presence not in ATTENDING_STATUSES:
                raise UserError(N_("Tick {name} as present first."), name=attendance.name)

            with changing_attendance(unit, meeting, self._today(unit)):
                attendance.arrived_after = command.arrived_after
                attendance.left_after = command.left_after
                set_departure_proxy(unit, meeting, attendance, command.holder_id)

    def remove_presence(self, attendance_id: int) -> None:
        """Delete an attendance record."""
        with self._store.read() as unit:
            meeting_id = unit.get(Attendance, attendance_id).meeting_id
        self.clear_presences(meeting_id, [attendance_id])

    def clear_presences(self, meeting_id: int, attendance_ids: Sequence[int]) -> None:
        """Delete several attendance records in one undoable step, with the proxies of those who were represented."""
        with self._store.write(N_("Attendance recorded")) as unit:
            meeting = lock_meeting(unit, meeting_id)
            rows = [row for row in load_attendance_records(unit.session, meeting_id) if row.id in attendance_ids]
            if len(rows) == 1:
                unit.label(N_("Attendance of {name} removed"), name=rows[0].name)

            with changing_attendance(unit, meeting, self._today(unit), is_tick=True):
                giver_ids = {row.party_id for row in rows if row.presence is AttendanceStatus.REPRESENTED}
                delete_given_proxies(unit, meeting, giver_ids)
                for row in rows:
                    unit.delete(row)

    def _mark(
        self, unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], command: RecordPresence
    ) -> list[Attendance]:
        """Give parties an attendance status, with their proxy if they are represented, and return their lines."""
        today = self._today(unit)
        with changing_attendance(unit, meeting, today, is_tick=True):
            lines = mark_parties(unit, meeting, party_ids, self._load_roll(unit, meeting).entries, command)
            label_presences(unit, lines, command.presence)
            if command.presence is AttendanceStatus.REPRESENTED:
                set_proxy_holder(unit, meeting, party_ids, _ensure_holder_id(unit, command), today)
        return lines

    def _prepare_ticks(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        party_ids: Sequence[int],
        presence: AttendanceStatus,
        *,
        checks_roll: bool = True,
    ) -> None:
        """Offer to update a roll that denies one of these parties her vote, or freeze it at an assembly's first tick.

        Replies noted in advance leave the roll a forecast.
        """
        today = self._today(unit)
        check_video_allowed(unit, meeting, party_ids, presence)
        if checks_roll and presence not in ABSENT_OR_EXCUSED and (roll := load_roll_record(unit.session, meeting.id)):
            voter_ids = {entry.party_id for entry in load_frozen_entries(unit.session, roll.id) if entry.may_vote}
            voteless_ids = set(party_ids) - voter_ids
            if voteless_ids and any(row.party_id in voteless_ids for row in self._load_missing_voters(unit, meeting)):
                offer_roll_update(unit, meeting, today)

        if meeting.kind in ASSEMBLIES and meeting.held_on <= today and presence in ATTENDING_STATUSES:
            ensure_frozen_roll(unit, meeting, today)
            if meeting.held_on == today and meeting.statutes is None:  # The statutes that it adopts do not bind it.
                meeting.statutes = build_statutes_snapshot(unit.session, meeting)

    def _match_forgotten_member(self, unit: WriteUnit, meeting: Meeting, guest: RecordPresence) -> RecordPresence:
        """Offer to update the roll if a guest is a voter whom it lacks; once updated, return the member's command."""
        words = sorted(normalize(guest.name).split())
        missing = self._load_missing_voters(unit, meeting)
        matches = [entry for entry in missing if sorted(normalize(entry.name).split()) == words]
        if len(matches) != 1:
            return guest

        member = matches[0]
        offer_roll_update(unit, meeting, self._today(unit))
        if any(entry.party_id == member.party_id for entry in self._load_roll(unit, meeting).entries):
            return replace(guest, party_id=member.party_id, name=member.name)
        return guest

    def _load_missing_voters(self, unit: WriteUnit, meeting: Meeting) -> list[RollEntry]:
        """Load the voters whom the frozen roll omits, or lists with other rights than their records give."""
        differences = load_roll_differences(unit.session, meeting, self._today(unit))
        return [difference.after for difference in differences if difference.after and difference.after.may_vote]


def _ensure_holder_id(unit: WriteUnit, command: RecordPresence) -> int:
    """Return the party who receives a proxy, after giving a record to a guest who was known only by name."""
    if command.holder_id is not None:
        return command.holder_id

    guest = unit.get(Attendance, command.holder_attendance_id)
    guest.party_id = guest.party_id or add_person_by_name(unit, guest.name).id
    return guest.party_id
