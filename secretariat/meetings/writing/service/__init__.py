"""Minutes written from what was recorded, and what they still lack."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.base.text import text_key
from secretariat.documents.attendance_sheet import AttendanceSheet, write_attendance_sheet
from secretariat.documents.listing import write_listing
from secretariat.documents.target import Target
from secretariat.documents.voting_papers import write_voting_papers
from secretariat.meetings.reads.minutes_drafts import minutes_draft
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import MinutesDraft
from secretariat.meetings.rules import MeetingState, Reason
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.voting.reads import resolution_of_election
from secretariat.meetings.voting.records import Election
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing import reads
from secretariat.meetings.writing.printing import decisions_listing
from secretariat.meetings.writing.printing.attendance import attendance_sheet
from secretariat.meetings.writing.printing.ballots import ballots, voting_papers
from secretariat.meetings.writing.reads import living
from secretariat.meetings.writing.reads.naming import Names
from secretariat.meetings.writing.reads.timeline import Timeline
from secretariat.meetings.writing.reads.votes import ballot_names
from secretariat.meetings.writing.reads.written import writings
from secretariat.meetings.writing.rows import MinutesPage
from secretariat.meetings.writing.rules.checker import Check, missing
from secretariat.meetings.writing.rules.facts import MeetingFacts, ResolutionFact
from secretariat.meetings.writing.service.course import CourseActions
from secretariat.meetings.writing.service.recounts import RecountActions
from secretariat.meetings.writing.service.votes import VoteActions
from secretariat.store.units import ReadUnit

_TO_VOTE = (ResolutionState.PENDING, ResolutionState.OPEN)


class NoSuchResolution(Refusal):
    """The meeting has no resolution with that number."""


class WritingService(CourseActions, VoteActions, RecountActions):
    """The papers made from what was recorded; the parts that write stand beside it."""

    def written(self) -> dict[int, str]:
        """By meeting what a search by ``is_written`` looks in: minutes, points, resolutions and decisions."""
        found: dict[int, str] = {}
        with self._store.read() as unit:
            for meeting_id, text in writings(unit.session):
                found[meeting_id] = found.get(meeting_id, "") + text_key(text)
        return found

    def page(self, meeting_id: int) -> MinutesPage:
        """All that the page of the minutes shows but what was typed."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return living.minutes_page(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def plain_minutes(self, meeting_id: int) -> str:
        """The minutes as they would be signed now: what was typed, between the sentences of the facts."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return living.plain_body(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def checks(self, meeting_id: int) -> tuple[Check, ...]:
        """All that is asked of the minutes as they are kept, met or not (AG-34, AG-38)."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return living.checks(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def facts(self, meeting_id: int) -> MeetingFacts:
        """What the minutes tell, ready to be put into other papers."""
        with self._store.read() as unit:
            return self._facts(unit, meeting_id)

    def missing(self, meeting_id: int) -> tuple[Reason, ...]:
        """What the meeting or its saved minutes still lack of what is asked of them (AG-34)."""
        with self._store.read() as unit:
            body = self._sheet(unit, meeting_id).minutes.body
            return missing(self._facts(unit, meeting_id), body)

    def attendance_sheet(self, meeting_id: int) -> AttendanceSheet:
        """What the attendance sheet is made from: to sign, or as it was once the sitting was held (AG-32)."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            sheet = sitting_reads.sitting_sheet(unit.session, meeting, now=self._store.clock.now(), today=today)
            draft = minutes_draft(unit.session, meeting, today)
            timeline = Timeline(sheet, Names(unit.session, sheet))
            return attendance_sheet(draft, sheet, self._facts(unit, meeting_id), timeline)

    def print_attendance_sheet(self, meeting_id: int, target: Target, progress: Progress | None = None) -> int:
        """Print it; the number of pages."""
        return write_attendance_sheet(target, self.attendance_sheet(meeting_id), progress=progress)

    def print_decisions(self, meeting_id: int, target: Target, progress: Progress | None = None) -> int:
        """Print the list of decisions of a meeting (CA-7); the number of pages."""
        draft, facts = self._drawn(meeting_id)
        return write_listing(target, decisions_listing(draft, facts), progress=progress)

    def print_voting_papers(
        self, meeting_id: int, target: Target, numbers: Sequence[int] = (), progress: Progress | None = None
    ) -> int:
        """Print one paper a voter for the chosen resolutions (all still to vote by default); the number of pages."""
        draft, facts = self._drawn(meeting_id)
        chosen = chosen_resolutions(facts, numbers) or [each for each in _all(facts) if each.state in _TO_VOTE]
        papers = voting_papers(draft, chosen, self._votes(meeting_id))
        return write_voting_papers(
            target, papers, title=_("Voting papers"), author=draft.association.name, progress=progress
        )

    def print_ballots(self, election_id: int, target: Target, progress: Progress | None = None) -> int:
        """Print one ballot a voter for the next round of an election; the number of pages."""
        with self._store.read() as unit:
            election = unit.get(Election, election_id)
            names, seats, most = ballot_names(unit.session, election)
            title, meeting_id, kind = election.title, election.meeting_id, election.kind
            vote = resolution_of_election(unit.session, election_id)
            numbers = () if vote is None else (vote.number,)
        if numbers:
            return self.print_voting_papers(meeting_id, target, numbers, progress)
        draft, _facts = self._drawn(meeting_id)
        papers = ballots(draft, title, names, seats, self._votes(meeting_id), most=most, kind=kind)
        return write_voting_papers(target, papers, title=title, author=draft.association.name, progress=progress)

    def _votes(self, meeting_id: int) -> list[int]:
        """The votes of each voter, the fewest first: of those who are there once the sitting is open, else of all."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.state is MeetingState.OPEN:
                now, today = self._store.clock.now(), self._today(unit)
                moment = sitting_reads.sitting_sheet(unit.session, meeting, now=now, today=today).moment()
                if voters := moment.voters():
                    return sorted(moment.electors[each].votes for each in voters)
            roll = self._roll(unit, meeting)
            return sorted(each.votes for each in roll.entries if each.may_vote)

    def _drawn(self, meeting_id: int) -> tuple[MinutesDraft, MeetingFacts]:
        with self._store.read() as unit:
            draft = minutes_draft(unit.session, unit.get(Meeting, meeting_id), self._today(unit))
            return draft, self._facts(unit, meeting_id)

    def _facts(self, unit: ReadUnit, meeting_id: int) -> MeetingFacts:
        meeting = unit.get(Meeting, meeting_id)
        return reads.meeting_facts(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))


def _all(facts: MeetingFacts) -> list[ResolutionFact]:
    return sorted((each for item in facts.all_items for each in item.resolutions), key=lambda each: each.number)


def chosen_resolutions(facts: MeetingFacts, numbers: Sequence[int]) -> list[ResolutionFact]:
    """The resolutions of these numbers, in their order. Raises :class:`NoSuchResolution`."""
    found = {each.number: each for each in _all(facts)}
    for number in numbers:
        if number not in found:
            raise NoSuchResolution(N_("This meeting has no resolution no. {number}."), number=number)
    return [found[number] for number in sorted(set(numbers))]
