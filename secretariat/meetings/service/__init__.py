"""Meetings: prepare, convene, hold and write up; one method per action."""

from __future__ import annotations

from datetime import date

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import squeeze
from secretariat.bodies.records import Body
from secretariat.bodies.rules import BodyKind
from secretariat.mailing.rules import BY_ITSELF, STILL_HERE
from secretariat.meetings import reads
from secretariat.meetings.commands import SaveMeeting
from secretariat.meetings.reads.absences import absence_rows, absence_warnings
from secretariat.meetings.reads.conveners import convener
from secretariat.meetings.reads.electors import joined_days
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import AbsenceRow, MeetingRow, MeetingSheet, RollSheet
from secretariat.meetings.rules import ENDINGS, SERIES, MeetingState, Reason, awaits_closing, reference_of
from secretariat.meetings.rules.watching import watch
from secretariat.meetings.service.agenda import AgendaActions
from secretariat.meetings.service.base import refuse_ended, refuse_over
from secretariat.meetings.service.convocations import ConvocationActions, convene, hold_convocations
from secretariat.meetings.service.minutes import MinutesActions
from secretariat.meetings.service.roll import RollActions
from secretariat.meetings.service.sealing import refuse_signed
from secretariat.store.units import WriteUnit

_BODY_OF = {
    MeetingKind.BOARD: BodyKind.BOARD,
    MeetingKind.BUREAU: BodyKind.BUREAU,
    MeetingKind.COMMISSION: BodyKind.COMMISSION,
}


class MeetingInUse(Refusal):
    """Something was issued or written for the meeting: it is cancelled, not removed."""


class WrongStep(Refusal):
    """The meeting cannot go to that state from where it stands."""


class MeetingsService(AgendaActions, ConvocationActions, RollActions, MinutesActions):
    """Everything about meetings; the parts stand beside it."""

    def meetings(self) -> tuple[MeetingRow, ...]:
        """Every meeting: those to come, then the past ones from the latest."""
        with self._store.read() as unit:
            return reads.meeting_rows(unit.session, self._today(unit))

    def sheet(self, meeting_id: int) -> MeetingSheet:
        """Everything about one meeting but its roll."""
        with self._store.read() as unit:
            return self._sheet(unit, meeting_id)

    def sheet_and_roll(self, meeting_id: int) -> tuple[MeetingSheet, RollSheet]:
        """One meeting with its roll, of the same moment."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            roll = self._roll(unit, meeting)
            return reads.meeting_sheet(unit.session, meeting, self._today(unit), roll.quorum), roll

    def watch(self, meeting_id: int) -> tuple[Reason, ...]:
        """What to look at before an assembly that could be taken over, or before a board: seats lost by absences."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.kind not in ASSEMBLIES:
                return absence_warnings(unit.session, meeting)
            return watch(
                self._roll(unit, meeting).entries,
                reads.statutes_of(unit.session, meeting),
                held_on=meeting.held_on,
                joined=joined_days(unit.session),
                proxies=self._proxies(unit.session, meeting_id),
            )

    def absences(self, on: date | None = None) -> tuple[AbsenceRow, ...]:
        """Who sits on a day (today) and has missed as many meetings without excuse as the statutes bear (CA-6)."""
        with self._store.read() as unit:
            return absence_rows(unit.session, on or self._today(unit))

    def find(self, reference: str) -> int:
        """The id of the meeting with a reference; raises ``NotFound``."""
        with self._store.read() as unit:
            meeting = reads.meeting_by_reference(unit.session, reference.strip().upper())
            if meeting is None:
                raise NotFound(
                    N_("No meeting has the reference “{reference}”: look at the list of meetings."), reference=reference
                )
            return meeting.id

    def save_meeting(self, command: SaveMeeting) -> int:
        """Add a meeting, with the next reference of its kind and year, or change one; its id.

        Who convenes a new one is taken from the statutes when it is not said.
        """
        assert command.held_on is not None
        title = squeeze(command.title) or default_title(command.kind, command.held_on)
        message = N_("{title} changed") if command.meeting_id else N_("{title} added")
        with self._store.write(message, title=title) as unit:
            body_id = command.body_id or self._body_id(unit, command.kind)
            if command.meeting_id is not None:
                refuse_ended(unit.get(Meeting, command.meeting_id))
                meeting = unit.save(Meeting, command.meeting_id, command, title=title, body_id=body_id)
                if unit.changed(Meeting, *Meeting.announced()):
                    hold_convocations(unit, meeting, BY_ITSELF)
                return meeting.id
            meeting = add_meeting(unit, command, title=title, body_id=body_id)
            if command.with_typical_agenda:
                self._begin_agenda(unit, meeting)
            return meeting.id

    def remove_meeting(self, meeting_id: int, version: int | None = None) -> None:
        """Remove a meeting for which nothing was issued or written; raises :class:`MeetingInUse`."""
        with self._store.write("") as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(N_("{title} removed"), title=meeting.title)
            if meeting.state is not MeetingState.DRAFT or reads.has_papers(unit.session, meeting_id):
                raise MeetingInUse(
                    N_("“{title}” has convocations, a roll or minutes: they are kept. Cancel the meeting instead."),
                    title=meeting.title,
                )
            self._drop_votes(unit, meeting_id, None)
            for row in (
                *reads.agenda_records(unit.session, meeting_id),
                *reads.document_records(unit.session, meeting_id),
            ):
                unit.delete(row)
            used = N_("“{title}” has proxies or decisions: remove them first, or cancel the meeting.")
            unit.delete(meeting, while_used=MeetingInUse(used, title=meeting.title))

    def convene(self, meeting_id: int, version: int | None = None, on: date | None = None) -> None:
        """Record that members were convened by other means (today): the meeting keeps its own rules."""
        with self._store.write("") as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(N_("{title} convened"), title=meeting.title)
            if meeting.state is not MeetingState.DRAFT:
                raise WrongStep(N_("“{title}” is convened already."), title=meeting.title)
            refuse_signed(meeting)
            convene(unit, meeting, on or self._today(unit), made=unit.now)

    def end_meeting(self, meeting_id: int, state: MeetingState, version: int | None = None) -> None:
        """Record that the meeting was held (closed), failed for want of a quorum, or is cancelled."""
        with self._store.write("") as unit:
            meeting = unit.load(Meeting, meeting_id, version)
            unit.label(_ENDING_LABELS.get(state, ""), title=meeting.title)
            if awaits_closing(meeting.state, meeting.minutes_state):
                raise WrongStep(N_("The sitting of “{title}” is open: resume it, and close it."), title=meeting.title)
            end(unit, meeting, state, self._today(unit))

    def _body_id(self, unit: WriteUnit, kind: MeetingKind) -> int:
        body_kind = BodyKind.ASSEMBLY if kind in ASSEMBLIES else _BODY_OF[kind]
        body = reads.body_of_kind(unit.session, body_kind)
        return body.id if body else unit.add(Body(kind=body_kind, name=_(body_kind.label))).id


def add_meeting(unit: WriteUnit, command: SaveMeeting, *, title: str, body_id: int) -> Meeting:
    """A new meeting without an agenda, under the next reference of its kind and year."""
    assert command.held_on is not None
    rules = association_reads.statutes_on(unit.session, command.kind, command.held_on)
    year = command.held_on.year
    number = unit.take_number(f"meeting-{year}-{SERIES[command.kind]}")
    return unit.save(
        Meeting,
        None,
        command,
        title=title,
        body_id=body_id,
        reference=reference_of(command.kind, year, number),
        time_zone=association_reads.time_zone(unit.session),
        convened_by=squeeze(command.convened_by) or convener(unit.session, rules, command.held_on),
    )


def end(unit: WriteUnit, meeting: Meeting, state: MeetingState, today: date) -> None:
    """Give a meeting one of its ``ENDINGS``. Raises :class:`WrongStep` and ``MeetingEnded``."""
    if state not in ENDINGS:
        raise WrongStep(N_("A meeting ends as held, without a quorum, or cancelled."))
    refuse_over(meeting)
    if state is not MeetingState.CANCELLED and meeting.held_on > today:
        raise WrongStep(N_("“{title}” has not taken place yet: change its date first."), title=meeting.title)
    if meeting.statutes is None and state is not MeetingState.CANCELLED:
        meeting.statutes = reads.statutes_of(unit.session, meeting).to_json()
    meeting.state = state
    if state is MeetingState.CANCELLED:
        hold_convocations(unit, meeting, STILL_HERE)


_ENDING_LABELS = {
    MeetingState.CLOSED: N_("{title} held"),
    MeetingState.QUORUM_FAILED: N_("{title}: quorum not reached"),
    MeetingState.CANCELLED: N_("{title} cancelled"),
}


def default_title(kind: MeetingKind, held_on: date) -> str:
    """« Assemblée générale ordinaire 2027 », « Conseil d’administration »."""
    label = _(kind.label)
    return f"{label} {held_on.year}" if kind in ASSEMBLIES else label
