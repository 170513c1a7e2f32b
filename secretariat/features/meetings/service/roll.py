"""Freeze the electoral roll of a meeting and record attendance."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.mutations import add_person_by_name
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.models.meetings import Attendance, Meeting, Roll, RollLine
from secretariat.features.meetings.proxies.mutations import (
    changing_attendance,
    delete_given_proxies,
    has_ticked_attendance,
    set_proxy_holder,
)
from secretariat.features.meetings.queries.attendance import load_attendance_rows
from secretariat.features.meetings.queries.electoral_roll import (
    can_replace_roll,
    load_college_weights,
    load_frozen_entries,
    load_roll_detail,
    serialize_reasons,
)
from secretariat.features.meetings.queries.meetings import (
    load_attendance_record,
    load_attendance_records,
    load_meeting_statutes,
    load_roll_record,
)
from secretariat.features.meetings.queries.members_to_convene import load_unrenewed_names
from secretariat.features.meetings.queries.roll_update import load_roll_differences, load_updated_roll
from secretariat.features.meetings.rows import MeetingAttendanceRow, RollDetail
from secretariat.features.meetings.rules.electoral_roll import (
    RollDifference,
    RollEntry,
    compare_rolls,
    find_guardian_note,
)
from secretariat.features.meetings.rules.presence import MODE_BY_ATTENDANCE
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.service_base import MeetingsServiceBase, check_minutes_not_signed
from secretariat.features.meetings.text.roll_update import build_admissions_question, build_update_question
from secretariat.features.members.models import Guardianship, Party
from secretariat.features.members.rules.name_parsing import build_name_sort_key


class RollFrozenError(UserError):
    """The roll of the meeting is frozen already."""


class NoRollError(UserError):
    """Only assemblies have an electoral roll."""


class AttendanceLockedError(UserError):
    """The attendance comes from the check-ins of a closed meeting and cannot be edited here."""


class RollActions(MeetingsServiceBase):
    """Manage the electoral roll and the attendance of a meeting.

    Every change raises ``MinutesLockedError`` once the minutes are finished. Changes of attendance raise
    ``AttendanceLockedError`` if they contradict the check-ins of a closed live meeting.
    """

    def roll(self, meeting_id: int) -> RollDetail:
        """Return the frozen electoral roll of a meeting, or else its current forecast."""
        with self._store.read() as unit:
            return self._load_roll(unit, unit.get(Meeting, meeting_id))

    def unrenewed_names(self, meeting_id: int) -> tuple[str, ...]:
        """Load the names of those who would be convened to an assembly although they have not renewed."""
        with self._store.read() as unit:
            return load_unrenewed_names(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def freeze_roll(self, meeting_id: int) -> None:
        """Store the current electoral roll, so that later payments no longer change it (AG-14).

        Raises ``NoRollError`` unless the meeting is an assembly, and ``RollFrozenError`` if the roll is already frozen.
        """
        with self._store.write() as unit:
            meeting = unit.get(Meeting, meeting_id)
            unit.label(N_("Roll of “{title}” frozen"), title=meeting.title)
            if meeting.kind not in ASSEMBLIES:
                raise NoRollError(
                    N_("Only a general assembly has an electoral roll. At this meeting, the committee’s members vote.")
                )

            check_minutes_not_signed(meeting)
            if load_roll_record(unit.session, meeting_id) is not None:
                raise RollFrozenError(N_("The roll of “{title}” is already frozen."), title=meeting.title)
            ensure_frozen_roll(unit, meeting, self._today(unit))

    def roll_differences(self, meeting_id: int) -> tuple[RollDifference, ...]:
        """List what ``update_roll`` would change; empty if the roll cannot be updated."""
        with self._store.read() as unit:
            return load_roll_differences(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def update_roll(self, meeting_id: int) -> None:
        """Draw up the roll of a typed-up meeting again for its reference date, after showing what would change.

        Raises ``RollFrozenError`` if this roll cannot be updated.
        """
        with self._store.write(N_("Electoral roll updated")) as unit:
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            check_minutes_not_signed(meeting)
            frozen = self._load_roll(unit, meeting)
            if not frozen.can_be_updated:
                raise RollFrozenError(N_("Only the roll of a meeting typed up afterwards can be updated."))

            updated = load_updated_roll(unit.session, meeting, today)
            admitted = [entry.name for entry in updated.entries if entry.is_admitted]
            if admitted and chooses_alternative(build_admissions_question(admitted)):
                updated = load_updated_roll(unit.session, meeting, today, keeps_admissions=False)

            if not chooses_alternative(build_update_question(frozen, updated)):
                _replace_roll(unit, meeting, updated, today)

    def attendance(self, meeting_id: int) -> tuple[MeetingAttendanceRow, ...]:
        """Return the attendance of everyone expected at a meeting, followed by the guests."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return load_attendance_rows(unit.session, meeting, self._load_roll(unit, meeting), self._today(unit))

    def record_presence(self, command: RecordPresence) -> int:
        """Record or change one person's attendance and return the id of the record."""
        presence = _(command.presence.label)
        with self._store.write() as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            check_minutes_not_signed(meeting)
            if command.attendance_id is None and command.party_id is None:
                command = self._match_forgotten_member(unit, meeting, command)
            elif command.party_id is not None:
                self._offer_missing_votes(unit, meeting, [command.party_id], command.presence)

            attendance = self._find_or_build_attendance(unit, command)
            self._check_against_check_ins(unit, command.meeting_id, [attendance.party_id], command.presence)
            unit.label(N_("{name}: {presence}"), name=attendance.name, presence=presence)

            with changing_attendance(unit, meeting, self._today(unit)):
                attendance.presence = command.presence
                attendance.title = command.title.strip() or attendance.title
                unit.add(attendance)
                if attendance.party_id is not None:
                    self._freeze_at_first_tick(unit, meeting, command.presence)
                    self._record_proxies(unit, meeting, [attendance.party_id], command)
            return attendance.id

    def record_presences(self, party_ids: Sequence[int], command: RecordPresence) -> None:
        """Record the same attendance status for several parties in one undoable step; offer a parent's children."""
        with self._store.write(N_("Attendance recorded")) as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            check_minutes_not_signed(meeting)
            self._check_against_check_ins(unit, meeting.id, party_ids, command.presence)

            party_ids = _settle_proxies_of_absentees(unit, meeting, party_ids, command.presence, self._today(unit))
            if party_ids:
                self._offer_missing_votes(unit, meeting, party_ids, command.presence)
                self._freeze_at_first_tick(unit, meeting, command.presence)

            expected = {entry.party_id: entry for entry in self._load_roll(unit, meeting).entries}
            ids_to_mark = dict.fromkeys(party_ids)
            if command.presence in MODE_BY_ATTENDANCE:
                marked_ids = {row.party_id for row in load_attendance_records(unit.session, meeting.id)}
                unmarked = (entry for entry in expected.values() if entry.party_id not in marked_ids)
                ids_to_mark |= dict.fromkeys(offer_children(unit, party_ids, unmarked))

            _label_presences(unit, list(ids_to_mark), command.presence)
            with changing_attendance(unit, meeting, self._today(unit)):
                for attendance in load_attendance_records(unit.session, meeting.id):
                    if attendance.party_id in ids_to_mark:
                        del ids_to_mark[attendance.party_id]
                        attendance.presence = command.presence
                unit.insert_rows(
                    Attendance,
                    [
                        _build_attendance_values(unit, meeting, party_id, expected.get(party_id), command.presence)
                        for party_id in ids_to_mark
                    ],
                )
                self._record_proxies(unit, meeting, party_ids, command)

    def _record_proxies(
        self, unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], command: RecordPresence
    ) -> None:
        if command.presence is not AttendanceStatus.REPRESENTED:
            return

        holder_id = command.holder_id
        if holder_id is None:
            assert command.holder_attendance_id is not None
            guest = unit.load(Attendance, command.holder_attendance_id)
            holder_id = guest.party_id or add_person_by_name(unit, guest.name).id
            guest.party_id = holder_id
        set_proxy_holder(unit, meeting, party_ids, holder_id, self._today(unit))

    def remove_presence(self, attendance_id: int) -> None:
        """Delete an attendance record."""
        with self._store.write() as unit:
            attendance = unit.load(Attendance, attendance_id)
            unit.label(N_("Attendance of {name} removed"), name=attendance.name)
            self._delete_presences(unit, unit.get(Meeting, attendance.meeting_id), [attendance])

    def clear_presences(self, meeting_id: int, attendance_ids: Sequence[int]) -> None:
        """Delete several attendance records in one undoable step."""
        with self._store.write(N_("Attendance recorded")) as unit:
            rows = [row for row in load_attendance_records(unit.session, meeting_id) if row.id in attendance_ids]
            if len(rows) == 1:
                unit.label(N_("Attendance of {name} removed"), name=rows[0].name)
            self._delete_presences(unit, unit.get(Meeting, meeting_id), rows)

    def _delete_presences(self, unit: WriteUnit, meeting: Meeting, rows: Sequence[Attendance]) -> None:
        with changing_attendance(unit, meeting, self._today(unit)):
            self._check_against_check_ins(unit, meeting.id, [row.party_id for row in rows], None)
            if has_ticked_attendance(unit, meeting):
                giver_ids = {row.party_id for row in rows if row.presence is AttendanceStatus.REPRESENTED}
                delete_given_proxies(unit, meeting, giver_ids)
            for row in rows:
                unit.delete(row)

    def admit_voters(self, meeting_id: int, party_ids: Sequence[int]) -> None:
        """State that members could vote at a meeting that is typed up, whatever their records say of that day."""
        with self._store.write(N_("Right to vote confirmed")) as unit:
            meeting = unit.get(Meeting, meeting_id)
            check_minutes_not_signed(meeting)
            self._check_against_check_ins(unit, meeting_id, party_ids, AttendanceStatus.PRESENT)
            ensure_frozen_roll(unit, meeting, self._today(unit))
            roll = load_roll_record(unit.session, meeting_id)
            assert roll is not None

            entries = {entry.party_id: entry for entry in load_frozen_entries(unit.session, roll.id)}
            with changing_attendance(unit, meeting, self._today(unit)):
                for line in load_records_by(unit.session, RollLine.roll_id, roll.id):
                    if line.party_id in party_ids and not line.may_vote:
                        entry = entries[line.party_id].admit()
                        entries[line.party_id] = entry
                        line.may_vote = True
                        line.is_admitted = True
                        line.votes = entry.votes
                        line.reasons = serialize_reasons(entry.reasons)
                        line.correction = _("Right to vote confirmed")
                _copy_votes_to_attendance(unit, meeting, entries.values())

    def _offer_missing_votes(
        self, unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], presence: AttendanceStatus
    ) -> None:
        """Offer to update the frozen roll if that would give a vote to one of the parties being ticked."""
        roll = load_roll_record(unit.session, meeting.id)
        if roll is None or presence in (AttendanceStatus.ABSENT, AttendanceStatus.EXCUSED):
            return

        voters = select(RollLine.party_id).where(RollLine.roll_id == roll.id, RollLine.may_vote)
        voteless_ids = set(party_ids).difference(unit.session.scalars(voters))
        if voteless_ids and any(entry.party_id in voteless_ids for entry in self._load_missing_voters(unit, meeting)):
            offer_roll_update(unit, meeting, self._today(unit))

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

    def _freeze_at_first_tick(self, unit: WriteUnit, meeting: Meeting, presence: AttendanceStatus) -> None:
        """Freeze an assembly's roll once somebody has attended. Replies noted in advance leave it a forecast."""
        today = self._today(unit)
        if meeting.kind in ASSEMBLIES and meeting.held_on <= today and presence in MODE_BY_ATTENDANCE:
            ensure_frozen_roll(unit, meeting, today)

    def _check_against_check_ins(
        self, unit: WriteUnit, meeting_id: int, party_ids: Sequence[int | None], presence: AttendanceStatus | None
    ) -> None:
        """Reject changes to the attendees of a closed meeting, whose minutes and quorum use check-ins."""
        from secretariat.features.meetings.queries.live_meeting import find_meeting_attendees

        if not any(party_ids):  # guests are always typed by hand
            return
        attendees = find_meeting_attendees(unit.session, unit.get(Meeting, meeting_id), unit.now)
        is_attending = presence in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE, AttendanceStatus.REPRESENTED)
        if attendees and (is_attending or not attendees.isdisjoint(party_ids)):
            raise AttendanceLockedError(
                N_(
                    "Attendance was recorded during the sitting. "
                    "To correct it, open the minutes and choose “Arrival or departure”."
                )
            )

    def _find_or_build_attendance(self, unit: WriteUnit, command: RecordPresence) -> Attendance:
        if command.attendance_id is not None:
            return unit.load(Attendance, command.attendance_id)
        if command.party_id is None:
            return Attendance(
                meeting_id=command.meeting_id,
                name=command.name.strip(),
                organisation=command.organisation.strip(),
                title=command.title.strip(),
                presence=command.presence,
                votes=0,
            )

        existing = load_attendance_record(unit.session, command.meeting_id, command.party_id)
        if existing is not None:
            return existing

        roll = self._load_roll(unit, unit.get(Meeting, command.meeting_id))
        expected = {entry.party_id: entry for entry in roll.entries}.get(command.party_id)
        return Attendance(
            meeting_id=command.meeting_id,
            party_id=command.party_id,
            name=command.name.strip() or unit.get(Party, command.party_id).name,
            organisation=command.organisation.strip() or (expected.representative if expected else ""),
            presence=command.presence,
            votes=expected.votes if expected else 0,
        )


def _build_attendance_values(
    unit: WriteUnit, meeting: Meeting, party_id: int, entry: RollEntry | None, presence: AttendanceStatus
) -> dict[str, Any]:
    """Build the columns of a new attendance record; ``entry`` is None for a party who is not on the roll."""
    return {
        "meeting_id": meeting.id,
        "party_id": party_id,
        "name": entry.name if entry else unit.get(Party, party_id).name,
        "organisation": entry.representative if entry else "",
        "presence": presence,
        "represented_by": "",
        "votes": entry.votes if entry else 0,
    }


def _label_presences(unit: WriteUnit, party_ids: Sequence[int], presence: AttendanceStatus) -> None:
    if len(party_ids) == 1:
        unit.label(N_("{name}: {presence}"), name=unit.get(Party, party_ids[0]).name, presence=_(presence.label))
    elif party_ids:
        unit.label(N_("{count} people marked “{presence}”"), count=len(party_ids), presence=_(presence.label))


def _settle_proxies_of_absentees(
    unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], presence: AttendanceStatus, today: date
) -> Sequence[int]:
    """Offer to delete the proxies of represented parties being marked absent or excused; return the ids to mark."""
    if presence not in (AttendanceStatus.ABSENT, AttendanceStatus.EXCUSED) or not has_ticked_attendance(unit, meeting):
        return party_ids

    givers = {
        row.party_id: row.name
        for row in load_attendance_records(unit.session, meeting.id)
        if row.party_id in party_ids and row.presence is AttendanceStatus.REPRESENTED
    }
    if not givers:
        return party_ids

    question = ActionQuestion(
        title=_("Keep the proxy?"),
        text=_(
            "A proxy is recorded for {names}. Whoever keeps a proxy still counts as represented.",
            names=format_list(list(givers.values())),
        ),
        proposed=_("Keep the proxy"),
        alternative=_("Delete the proxy"),
    )
    if not chooses_alternative(question):
        return [party_id for party_id in party_ids if party_id not in givers]

    with changing_attendance(unit, meeting, today):
        delete_given_proxies(unit, meeting, givers.keys())
    unit.session.flush()
    return party_ids


def offer_children(unit: WriteUnit, parent_ids: Sequence[int], unmarked: Iterable[RollEntry | RollLine]) -> list[int]:
    """Ask whether to tick the unmarked children for whom these parents vote, and return the ids to tick."""
    children = {entry.party_id: entry.name for entry in unmarked if find_guardian_note(entry.reasons)}
    if not children:
        return []

    ward_ids = set(unit.session.scalars(select(Guardianship.minor_id).where(Guardianship.guardian_id.in_(parent_ids))))
    offered = [party_id for party_id in children if party_id in ward_ids and party_id not in parent_ids]
    if not offered:
        return []

    question = ActionQuestion(
        title=_("Tick the children too?"),
        text=_("A parent whom you ticked votes for {names}.", names=format_list([children[id_] for id_ in offered])),
        proposed=_("Tick only the parent"),
        alternative=_("Tick the children too"),
        highlights_alternative=True,
    )
    return offered if chooses_alternative(question) else []


def ask_whether_video_counts() -> bool:
    """Ask for the chair's decision on members who attend by video, where the statutes are silent."""
    return chooses_alternative(
        ActionQuestion(
            title=_("Do the members on video count for the quorum?"),
            text=_(
                "Your statutes do not say, so the chair decides. The minutes give the quorum with and without them."
            ),
            proposed=_("Do not count these members"),
            alternative=_("Count these members"),
        )
    )


def freeze_final_roll(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Freeze the roll on which minutes are being finished, unless it is frozen already."""
    detail = load_roll_detail(unit.session, meeting, load_meeting_statutes(unit.session, meeting), today)
    # Without an attendance list nothing was counted, and a roll would make every member of a committee absent.
    if detail.frozen_at is None and (meeting.totals or load_attendance_records(unit.session, meeting.id)):
        save_frozen_roll(unit, meeting, detail)


def restore_roll(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Freeze a roll for minutes finished without one. Those listed with a vote keep it, whatever changed since."""
    detail = load_updated_roll(unit.session, meeting, today)
    entries = {entry.party_id: entry for entry in detail.entries}

    for row in load_attendance_records(unit.session, meeting.id):
        if row.party_id is None or not row.votes:
            continue
        if entry := entries.get(row.party_id):
            note = find_guardian_note(entry.reasons)
            entries[row.party_id] = replace(entry, votes=row.votes, may_vote=True, reasons=(note,) if note else ())
        else:
            entries[row.party_id] = RollEntry(
                membership_id=None,
                party_id=row.party_id,
                number="",
                name=row.name,
                sort_key=build_name_sort_key(row.name),
                representative=row.organisation,
                college="",
                votes=row.votes,
                may_vote=True,
            )

    save_frozen_roll(unit, meeting, replace(detail, entries=tuple(entries.values())))


def ensure_frozen_roll(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Freeze the roll of a meeting as of its reference date, unless it is frozen already."""
    if load_roll_record(unit.session, meeting.id) is not None:
        return

    detail = load_roll_detail(unit.session, meeting, load_meeting_statutes(unit.session, meeting), today)
    save_frozen_roll(unit, meeting, detail)
    if meeting.kind in ASSEMBLIES:
        # Replies noted in advance carry the votes of an earlier forecast.
        _copy_votes_to_attendance(unit, meeting, detail.entries)


def offer_roll_update(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Draw up a frozen roll again, unless something final rests on it. Asks first if a count would change.

    The roll of a meeting that is still to come becomes a forecast again.
    """
    unit.session.flush()
    if load_roll_record(unit.session, meeting.id) is None or not can_replace_roll(unit.session, meeting):
        return

    if meeting.held_on > today:
        delete_frozen_roll(unit, meeting)
        return

    frozen = load_roll_detail(unit.session, meeting, load_meeting_statutes(unit.session, meeting), today)
    updated = load_updated_roll(unit.session, meeting, today)
    affects_counts = any(difference.affects_counts for difference in compare_rolls(frozen.entries, updated.entries))
    if affects_counts and chooses_alternative(build_update_question(frozen, updated)):
        return
    _replace_roll(unit, meeting, updated, today)


def _replace_roll(unit: WriteUnit, meeting: Meeting, detail: RollDetail, today: date) -> None:
    with changing_attendance(unit, meeting, today):
        delete_frozen_roll(unit, meeting)
        save_frozen_roll(unit, meeting, detail, _("Electoral roll updated"))
        _copy_votes_to_attendance(unit, meeting, detail.entries)


def _copy_votes_to_attendance(unit: WriteUnit, meeting: Meeting, entries: Iterable[RollEntry]) -> None:
    votes = {entry.party_id: entry.votes for entry in entries}
    for row in load_attendance_records(unit.session, meeting.id):
        if row.party_id is not None:
            row.votes = votes.get(row.party_id, 0)


def delete_frozen_roll(unit: WriteUnit, meeting: Meeting) -> None:
    """Delete the frozen roll of a meeting, if it has one."""
    if (roll := load_roll_record(unit.session, meeting.id)) is not None:
        for line in load_records_by(unit.session, RollLine.roll_id, roll.id):
            unit.delete(line)
        unit.delete(roll)


def save_frozen_roll(unit: WriteUnit, meeting: Meeting, detail: RollDetail, correction: str = "") -> None:
    """Store the electoral roll of an assembly, or the member list of a committee, as frozen."""
    roll = unit.add(
        Roll(
            meeting_id=meeting.id,
            reference_on=detail.reference_on,
            frozen_at=unit.now,
            college_weights=load_college_weights(unit.session),
        )
    )
    save_roll_lines(unit, roll.id, detail.entries, correction)


def save_roll_lines(unit: WriteUnit, roll_id: int, entries: Sequence[RollEntry], correction: str = "") -> None:
    """Add entries to a stored roll; ``correction`` explains an addition made after freezing."""
    unit.insert_rows(
        RollLine,
        [
            {
                "roll_id": roll_id,
                "party_id": entry.party_id,
                "number": collapse_spaces(entry.number),
                "name": collapse_spaces(entry.name),
                "sort_key": collapse_spaces(entry.sort_key),
                "representative": collapse_spaces(entry.representative),
                "college": collapse_spaces(entry.college),
                "votes": entry.votes,
                "may_vote": entry.may_vote,
                "weight": entry.weight,
                "is_admitted": entry.is_admitted,
                "correction": correction,
                "history": [change.to_json() for change in entry.changes] or None,
                "membership_id": entry.membership_id,
                "reasons": serialize_reasons(entry.reasons),
            }
            for entry in entries
        ],
    )
