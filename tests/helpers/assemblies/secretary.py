"""Enter a history of assemblies through the services that the window calls."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from functools import partial
from pathlib import Path

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation, SetStatute
from secretariat.features.association.rules import MeetingKind, MembershipYearKind
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.commands import RecordDeclaration, SaveBoard, SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.minutes.commands import RecordExternalConvocation
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.convocation import PostponementRow
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedCandidate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.members.rules.members import Channel
from tests.helpers.assemblies.history import (
    FIRST_BOARD,
    FOUNDED_ON,
    FOUNDERS,
    NOTICE_DAYS,
    TERM,
    Assembly,
    Convocation,
    Mistake,
)
from tests.helpers.club import CHOIR_RATES
from tests.helpers.departures import record_departure
from tests.helpers.families import add_person
from tests.helpers.services.holding import name_chair
from tests.helpers.services.meetings_sample import convoke, mark_convocations_sent
from tests.helpers.services.paper_assembly import correct_date

Step = tuple[date, Callable[[], None]]


class Club:
    """Create a club with its founders, its statutes and its first board.

    Without ``has_end_dates``, mandates have no end date.
    """

    def __init__(self, app: Application, *, has_end_dates: bool = True) -> None:
        self.app = app
        self.has_end_dates = has_end_dates
        self.member_ids: dict[str, int] = {}
        self.move_clock(FOUNDED_ON)

        association = CreateAssociation(
            name="Amicale des Tilleuls",
            street="8, place des Ateliers",
            postcode="63000",
            city="Clermont-Ferrand",
            member_kind=MemberKind.PERSONS,
            year_kind=MembershipYearKind.FIXED,
            year_start_month=9,
        )
        InitialSetup(association, CHOIR_RATES).perform(app)
        for name, value in (("quorum", "1/2"), ("notice_days", NOTICE_DAYS)):
            app.association.set_statute(
                SetStatute(meeting_kind=MeetingKind.ORDINARY, name=name, value=value, effective_on=FOUNDED_ON)
            )
        self.add_members(FOUNDERS)

        self.board_id = app.committees.save_committee(
            SaveCommittee(name="Conseil d’administration", kind=CommitteeKind.BOARD)
        )
        for name, function in FIRST_BOARD.items():
            mandate = SaveMandate(
                committee_id=self.board_id,
                person_id=self.member_ids[name],
                function=function,
                starts_on=FOUNDED_ON,
                planned_end_on=FOUNDED_ON + TERM if has_end_dates else None,
            )
            app.committees.save_mandate(mandate)
        app.committees.record_declaration(RecordDeclaration(changed_on=FOUNDED_ON, declared_on=FOUNDED_ON))

    def move_clock(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime.combine(day, time(20), UTC))

    def add_members(self, names: tuple[str, ...]) -> None:
        for name in names:
            self.member_ids[name] = add_person(self.app, name, joined_on=self.app.today)

    def play(self, steps: list[Step]) -> None:
        """Run each step with the clock on its day. Steps of the same day keep their order."""
        for day, action in sorted(steps, key=lambda step: step[0]):
            self.move_clock(day)
            action()


class Secretary:
    """Enter one assembly. ``letters`` receives the PDF of each convocation that the program prints."""

    def __init__(self, club: Club, assembly: Assembly, folder: Path) -> None:
        self.assembly = assembly
        self.meeting_id = 0
        self.letters: list[bytes] = []
        self._club = club
        self._app = club.app
        self._folder = folder
        self._election_id: int | None = None

    def list_steps(self) -> list[Step]:
        """Return the actions to enter the assembly and what follows it, each with its day."""
        assembly = self.assembly
        steps: list[Step] = []
        if not assembly.is_convened_outside:
            steps += [(letter.sent_on, partial(self._convene, letter)) for letter in assembly.convocations]

        steps.append((assembly.held_on + timedelta(days=20), self._change_members))
        steps.append((assembly.typed_on, self._type_up))
        if assembly.mistake is not Mistake.NONE:
            steps.append((assembly.corrected_on, self._correct))
        if assembly.promoted:
            steps.append((assembly.promoted_on + timedelta(days=2), self._promote))
            steps.append((assembly.promoted_on + timedelta(days=9), self._correct_promotion))
        return steps

    def _promote(self) -> None:
        """Record and declare the promotion, three days too early."""
        committees = self._app.committees
        day = self.assembly.promoted_on - timedelta(days=3)
        person_id = self._club.member_ids[self.assembly.promoted]
        line = next(line for line in committees.board_lines(day) if line.person == person_id)
        line = replace(line, seat=Seat.BOTH, offices=(MandateFunction.SECRETARY,))
        committees.save_board(SaveBoard(lines=(line,), changed_on=day))
        committees.record_declaration(RecordDeclaration(changed_on=day, declared_on=self._app.today))

    def _correct_promotion(self) -> None:
        self._app.committees.move_change(self.assembly.promoted_on - timedelta(days=3), self.assembly.promoted_on)

    def record_declaration(self) -> None:
        """Mark the assembly as declared today. The window uses the date in the file, which may still be wrong."""
        meeting = self._app.meetings.detail(self.meeting_id)
        declaration = RecordDeclaration(changed_on=meeting.held_on, declared_on=self._app.today)
        self._app.committees.record_declaration(declaration)

    def _save_meeting(self, day: date) -> None:
        meetings = self._app.meetings
        command = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=day, starts=time(18), room="Salle des fêtes")
        if self.meeting_id:
            meetings.save_meeting(replace(command, meeting_id=self.meeting_id))
            return

        self.meeting_id = meetings.save_meeting(command)
        self._vote_item_id, self._election_item_id = (
            meetings.save_agenda_item(SaveAgendaItem(meeting_id=self.meeting_id, title=title))
            for title in ("Approbation des comptes", "Élection du conseil d’administration")
        )

    def _convene(self, convocation: Convocation) -> None:
        self._save_meeting(convocation.planned_on)

        target = self._folder / f"convocations-{convocation.sent_on}.pdf"
        convoke(self._app, self.meeting_id, target)
        mark_convocations_sent(self._app, self.meeting_id)
        self.letters.append(target.read_bytes())

    def _change_members(self) -> None:
        self._club.add_members(self.assembly.joining)
        record_departure(self._app, self._club.member_ids[self.assembly.resigning], writes_off=False)

    def _type_up(self) -> None:
        typed = _make_mistake(self.assembly)
        if typed.is_convened_outside:
            self._save_meeting(typed.held_on)
            self._enter_convocations(typed)

        name_chair(self._app, self.meeting_id, typed.present[0], typed.present[1])
        self._enter_attendance(typed)
        self._enter_vote(typed)
        self._enter_election(typed)
        self._app.minute_book.finish(self.meeting_id)

    def _correct(self) -> None:
        assembly = self.assembly
        self._app.minute_book.correct(self.meeting_id)

        match assembly.mistake:
            case Mistake.DATE:
                correct_date(self._app, self.meeting_id, assembly.held_on)
            case Mistake.ATTENDANCE:
                self._enter_attendance(assembly)
                self._enter_vote(assembly)
            case Mistake.VOTE:
                self._enter_vote(assembly)
            case Mistake.ELECTED_PERSON:
                self._enter_election(assembly)

        self._app.minute_book.finish(self.meeting_id)

    def _enter_convocations(self, typed: Assembly) -> None:
        *cancelled, final = typed.convocations
        postponements = [PostponementRow(planned_on=row.planned_on, convened_on=row.sent_on) for row in cancelled]
        self._app.minutes.record_external_convocation(
            RecordExternalConvocation(
                meeting_id=self.meeting_id,
                sent_on=final.sent_on,
                channel=Channel.PAPER,
                postponements=tuple(postponements),
            )
        )

    def _enter_attendance(self, typed: Assembly) -> None:
        meetings = self._app.meetings
        if typed.has_totals:
            totals = AttendanceTotals(present=len(typed.present), represented=len(typed.proxies))
            meetings.record_totals(self.meeting_id, totals)
            return

        ids = self._club.member_ids
        tick = partial(RecordPresence, meeting_id=self.meeting_id)
        for name in typed.present:
            meetings.record_presence(tick(presence=AttendanceStatus.PRESENT, party_id=ids[name]))
        for name, holder in typed.proxies.items():
            meetings.record_presence(
                tick(presence=AttendanceStatus.REPRESENTED, party_id=ids[name], holder_id=ids[holder])
            )

    def _enter_vote(self, typed: Assembly) -> None:
        recorded = self._app.voting.resolutions(self.meeting_id)
        tally = VoteTally(
            for_count=typed.for_count, against_count=typed.against_count, abstention_count=typed.abstention_count
        )
        self._app.voting.record_vote(
            RecordVote(
                meeting_id=self.meeting_id,
                resolution_id=recorded[0].id if recorded else None,
                agenda_item_id=self._vote_item_id,
                text="L’assemblée approuve les comptes.",
                counts=(GroupTally(tally=tally),),
            )
        )

    def _enter_election(self, typed: Assembly) -> None:
        ids = self._club.member_ids
        candidates = []
        for name, function in typed.board.items():
            offices = () if function is MandateFunction.MEMBER else (function,)
            if name != typed.sharing:
                candidates.append(StatedCandidate(person=ids[name], offices=offices))

        command = RecordElection(
            meeting_id=self.meeting_id,
            election_id=self._election_id,
            agenda_item_id=self._election_item_id,
            committee_id=self._club.board_id,
            candidates=tuple(candidates),
            sharing_ids=frozenset([ids[typed.sharing]] if typed.sharing else []),
            stated=StatedResult(is_unanimous=True),
            ends_on=self.assembly.held_on + TERM if self._club.has_end_dates else None,
        )

        # She answers only the rows that the table marks.
        for outcome in self._app.voting.preview_board(command).outcomes:
            if outcome.is_undecided:
                stays = outcome.person_id in {ids[name] for name in typed.board}
                command = command.answer(outcome.person_id, stays=stays, seat=Seat.NONE)
        self._election_id = self._app.voting.record_election(command)


def _make_mistake(assembly: Assembly) -> Assembly:
    """Return the assembly as the secretary first types it."""
    match assembly.mistake:
        case Mistake.DATE:
            # Prefer a date a month too late, whose roll has other members, unless that day is still to come.
            wrong_on = assembly.held_on + timedelta(days=30)
            if wrong_on > assembly.typed_on:
                wrong_on = assembly.held_on - timedelta(days=2)
            *cancelled, final = assembly.convocations
            return replace(assembly, convocations=(*cancelled, replace(final, planned_on=wrong_on)))
        case Mistake.ATTENDANCE:
            return replace(assembly, present=assembly.present[:-1])
        case Mistake.VOTE:
            return replace(assembly, against_count=assembly.against_count + 1)
        case Mistake.ELECTED_PERSON:
            board = dict(assembly.board)
            _name, function = board.popitem()
            board[assembly.present[-1]] = function
            return replace(assembly, board=board)
        case Mistake.NONE:
            return assembly
