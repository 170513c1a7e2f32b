"""The course of a sitting that is closed, put right until its minutes are signed: who came and left, pauses, notes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Presence
from secretariat.meetings.sitting import reads
from secretariat.meetings.sitting.commands import TakeNote
from secretariat.meetings.sitting.records import Movement, Sitting, SittingNote, SittingPause
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.sitting.rules import Mode, MovementKind
from secretariat.meetings.sitting.service.base import WrongMoment, clock_text
from secretariat.meetings.sitting.service.closing import draw_attendance
from secretariat.meetings.sitting.service.door import NotExpected, NotInRoom
from secretariat.meetings.voting.service.course import vote_instants
from secretariat.meetings.writing.commands import CorrectMovement, CorrectOpening, CorrectPause
from secretariat.meetings.writing.reads import meeting_facts
from secretariat.meetings.writing.rows import opening_of
from secretariat.meetings.writing.rules.entries import Told, key_of
from secretariat.meetings.writing.service.restating import restate
from secretariat.meetings.writing.service.text import TextActions, draft_of, minutes_of
from secretariat.store.following import refuse_overtaken
from secretariat.store.units import WriteUnit


class NoClosedSitting(Refusal):
    """The sitting is still open, or none was recorded."""


class CourseActions(TextActions):
    """Each raises ``MinutesLocked`` once the minutes are signed, and ``WrongMoment`` for an hour that cannot be."""

    def correct_movement(self, command: CorrectMovement) -> int:
        """Record an arrival or a departure afterwards, or correct one; its id. Later votes follow: see ``restate``."""
        with self._store.write("") as unit:
            meeting, sitting = self._closed(unit, command.meeting_id)
            before = self._read(unit, meeting)
            elector = next((each for each in before.electors if each.party_id == command.party_id), None)
            if elector is None:
                raise NotExpected(N_("This person is not on the roll of the meeting: add an observer instead."))
            is_arrival = command.kind is MovementKind.ARRIVED
            label = N_("Arrival of {name} recorded") if is_arrival else N_("Departure of {name} recorded")
            unit.label(label, name=elector.name)
            may_connect = before.statutes.lets_connect(has_link=bool(meeting.video_link))
            if is_arrival and command.mode is Mode.REMOTE and not may_connect:
                raise NotInRoom(
                    N_("The statutes do not provide for taking part by video: {name} is in the room or represented."),
                    name=elector.name,
                )
            _refuse_outside(meeting, sitting, command.at, is_at_the_door=True)
            own = _movements(unit, meeting.id, command.party_id)
            movement = next((each for each in own if each.id == command.movement_id), None)
            since = command.at
            if command.movement_id is not None:
                former = unit.get(Movement, command.movement_id)
                since = min(since, former.at)
                if movement is None or former.kind is not command.kind:
                    self._remove(unit, meeting, former, before)
                    movement = None
            if movement is None:
                person = next((each.person for each in reversed(own) if each.person), elector.representative)
                rank = max((each.rank for each in own), default=0) + 1
                movement = Movement(meeting_id=meeting.id, party_id=elector.party_id, rank=rank, person=person)
            elif (proxy := _given_on_leaving(unit, movement)) is not None:
                proxy.received_at = command.at
            movement.kind, movement.mode, movement.at = command.kind, command.mode, command.at
            unit.add(movement)
            _refuse_disorder(unit, meeting, elector.party_id, elector.name)
            self._follow(unit, meeting, before, since)
            self._told(unit, meeting, key_of(Told.MOVEMENT, movement.id), command.spot)
            return movement.id

    def remove_movement(self, movement_id: int) -> None:
        """Take away an arrival or a departure that never was, with the pouvoir given on leaving."""
        with self._store.write("") as unit:
            movement = unit.get(Movement, movement_id)
            meeting, _sitting = self._closed(unit, movement.meeting_id)
            before = self._read(unit, meeting)
            unit.label(N_("Arrival or departure of {name} removed"), name=self._remove(unit, meeting, movement, before))
            self._follow(unit, meeting, before, movement.at)
            self._told(unit, meeting)

    def correct_pause(self, command: CorrectPause) -> int:
        """Record a suspension afterwards, or correct one; its id."""
        with self._store.write("") as unit:
            meeting, sitting = self._closed(unit, command.meeting_id)
            unit.label(N_("Suspension of “{title}” recorded"), title=meeting.title)
            for at in (command.from_at, command.to_at):
                _refuse_outside(meeting, sitting, at)
            taken = [at for at in vote_instants(unit.session, meeting.id) if command.from_at < at < command.to_at]
            taken += [
                each.from_at
                for each in self._read(unit, meeting).pauses
                if each.id != command.pause_id
                and each.from_at < command.to_at
                and command.from_at < (each.to_at or unit.now)
            ]
            if taken:
                raise WrongMoment(
                    N_("A vote or another suspension is recorded at {time}: check the two hours."),
                    time=clock_text(min(taken), meeting),
                )
            pause = (
                unit.get(SittingPause, command.pause_id) if command.pause_id else SittingPause(meeting_id=meeting.id)
            )
            pause.from_at, pause.to_at = command.from_at, command.to_at
            self._told(unit, meeting, key_of(Told.PAUSE, unit.add(pause).id), command.spot)
            return pause.id

    def remove_pause(self, pause_id: int) -> None:
        """Take away a suspension that never was."""
        with self._store.write(N_("Suspension removed")) as unit:
            pause = unit.get(SittingPause, pause_id)
            meeting, _sitting = self._closed(unit, pause.meeting_id)
            unit.delete(pause)
            self._told(unit, meeting)

    def correct_note(self, command: TakeNote) -> None:
        """Give the note ``note_id`` other words; it keeps its hour and its item."""
        assert command.note_id is not None
        with self._store.write(N_("Note corrected")) as unit:
            meeting = draft_of(unit, command.meeting_id)
            unit.edit(SittingNote, command.note_id, command.version).text = command.text.strip()
            self._told(unit, meeting)

    def drop_note(self, note_id: int) -> None:
        """Take a note out of the minutes."""
        with self._store.write(N_("Note removed")) as unit:
            note = unit.get(SittingNote, note_id)
            meeting = draft_of(unit, note.meeting_id)
            unit.delete(note)
            self._told(unit, meeting)

    def correct_opening(self, command: CorrectOpening) -> None:
        """Say who chaired, kept the minutes and counted, where it was, and when the sitting began and ended."""
        with self._store.write("") as unit:
            meeting = draft_of(unit, command.meeting_id)
            unit.label(N_("Officers of the sitting of “{title}” recorded"), title=meeting.title)
            if command.over is not None:
                facts = meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
                refuse_overtaken(command.over, opening_of(facts, self._read(unit, meeting)))
            chair, secretary = squeeze(command.chaired_by), squeeze(command.secretary)
            sitting, minutes = reads.sitting_record(unit.session, meeting.id), minutes_of(unit, meeting)
            if sitting is None or not reads.officers_changes(unit.session, meeting.id):  # else who took over signs
                minutes.chaired_by, minutes.secretary = chair, secretary
            if sitting is not None:
                sitting.chaired_by, sitting.secretary, sitting.tellers = chair, secretary, squeeze(command.tellers)
            if command.room is not None:
                meeting.room = squeeze(command.room)
            if sitting is not None and sitting.opened_at is not None and sitting.closed_at is not None:
                self._correct_hours(
                    unit,
                    meeting,
                    sitting,
                    command.opened_at or sitting.opened_at,
                    command.closed_at or sitting.closed_at,
                )
            elif command.ends is not None:
                meeting.ends = command.ends
            self._told(unit, meeting)

    def _correct_hours(
        self, unit: WriteUnit, meeting: Meeting, sitting: Sitting, opened_at: datetime, closed_at: datetime
    ) -> None:
        if (opened_at, closed_at) == (sitting.opened_at, sitting.closed_at):
            return
        before = self._read(unit, meeting)
        votes = vote_instants(unit.session, meeting.id)
        held = [at for at in votes if at <= (sitting.closed_at or at)]
        if late := [at for at in votes if at not in held and at <= closed_at]:
            raise WrongMoment(
                N_("A vote was taken at {time}, after the sitting: the closing comes before it."),
                time=clock_text(min(late), meeting),
            )
        held += [at for each in before.pauses for at in (each.from_at, each.to_at) if at is not None]
        outside = [at for at in held if not opened_at <= at <= closed_at]
        outside += [each.at for each in before.movements if each.at > closed_at]
        if closed_at <= opened_at:
            raise WrongMoment(N_("The sitting is closed after it was opened: check the two hours."))
        if outside:
            raise WrongMoment(
                N_("Something is recorded at {time}, which would not be in the sitting: check the two hours."),
                time=clock_text(outside[0], meeting),
            )
        sitting.opened_at, sitting.closed_at = opened_at, closed_at
        self._follow(unit, meeting, before, opened_at)

    def _closed(self, unit: WriteUnit, meeting_id: int) -> tuple[Meeting, Sitting]:
        meeting, sitting = draft_of(unit, meeting_id), reads.sitting_record(unit.session, meeting_id)
        if sitting is None or sitting.closed_at is None:
            raise NoClosedSitting(
                N_("No sitting of “{title}” was closed here: record this in the sitting, or write it."),
                title=meeting.title,
            )
        return meeting, sitting

    def _read(self, unit: WriteUnit, meeting: Meeting) -> SittingSheet:
        return reads.sitting_sheet(unit.session, meeting, now=unit.now, today=self._today(unit))

    def _remove(self, unit: WriteUnit, meeting: Meeting, movement: Movement, sheet: SittingSheet) -> str:
        name = next(each.name for each in sheet.movements if each.id == movement.id)
        if (proxy := _given_on_leaving(unit, movement)) is not None:
            unit.delete(proxy)
        unit.delete(movement)
        _refuse_disorder(unit, meeting, movement.party_id, name)
        return name

    def _follow(self, unit: WriteUnit, meeting: Meeting, before: SittingSheet, since: datetime) -> None:
        """The votes and the attendance list after a correction."""
        restate(unit, meeting, since)
        after = self._read(unit, meeting)
        assert after.opened_at is not None
        assert after.closed_at is not None
        gone = reads.collect_attendees(before) - reads.collect_attendees(after)
        for row in meeting_reads.attendance_records(unit.session, meeting.id):
            if row.party_id in gone and row.presence is not Presence.EXCUSED:
                unit.delete(row)
        draw_attendance(unit, meeting, after, opened_at=after.opened_at, closed_at=after.closed_at)


def _movements(unit: WriteUnit, meeting_id: int, party_id: int) -> list[Movement]:
    query = select(Movement).where(Movement.meeting_id == meeting_id, Movement.party_id == party_id)
    return list(unit.session.scalars(query.order_by(Movement.at, Movement.rank)))


def _given_on_leaving(unit: WriteUnit, movement: Movement) -> Proxy | None:
    query = select(Proxy).where(
        Proxy.meeting_id == movement.meeting_id,
        Proxy.giver_id == movement.party_id,
        Proxy.is_given_in_session,
        Proxy.received_at == movement.at,
    )
    return unit.session.scalar(query) if movement.kind is MovementKind.LEFT else None


def _refuse_outside(meeting: Meeting, sitting: Sitting, at: datetime, *, is_at_the_door: bool = False) -> None:
    """People come before the opening; nothing else does."""
    assert sitting.opened_at is not None
    assert sitting.closed_at is not None
    if at > sitting.closed_at or (at < sitting.opened_at and not is_at_the_door):
        raise outside_sitting(meeting, sitting.opened_at, sitting.closed_at)


def outside_sitting(meeting: Meeting, opened_at: datetime, closed_at: datetime) -> WrongMoment:
    """The refusal of an hour at which nobody sat."""
    return WrongMoment(
        N_("The sitting lasted from {start} to {end}: give an hour between them."),
        start=clock_text(opened_at, meeting),
        end=clock_text(closed_at, meeting),
    )


def _refuse_disorder(unit: WriteUnit, meeting: Meeting, party_id: int, name: str) -> None:
    """Who leaves was there, and who arrives was not, or in another way."""
    way: Mode | None = None
    for each in _movements(unit, meeting.id, party_id):
        values = {"name": name, "time": clock_text(each.at, meeting)}
        if each.kind is MovementKind.LEFT and way is None:
            raise WrongMoment(
                N_("{name} would leave at {time} without being there: correct the other line first."), **values
            )
        if each.kind is MovementKind.ARRIVED and way is each.mode:
            raise WrongMoment(
                N_("{name} would arrive at {time} while there already: correct the other line first."), **values
            )
        way = each.mode if each.kind is MovementKind.ARRIVED else None
