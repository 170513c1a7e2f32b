"""Provide a club whose assemblies elect its board and its officers."""

from datetime import date, timedelta

from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.signers import select_signers
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot
from secretariat.features.meetings.rules.vote_keys import build_election_key
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.holding import name_chair


class Club:
    """Hold a club of five people and an assembly held eleven days ago."""

    def __init__(self, app):
        create_club(app)
        self.app = app
        self.day = app.today - timedelta(days=11)
        names = (("Alice Zola", "Mme"), ("Bruno Caron", "M."), ("Étienne Abeille", "M."), ("Denise Roy", "Mme"))
        self.alice, self.bruno, self.etienne, self.denise = (
            add_person(app, name, civility=civility) for name, civility in names
        )
        self.camille = add_person(app, "Camille Morel")
        self.meeting_id = self.add_meeting(self.day)

    def add_meeting(self, day: date, kind=MeetingKind.ORDINARY) -> int:
        return self.app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=day, starts=None))

    def name_first_officers(self):
        officers = ((Office.PRESIDENT, self.alice), (Office.TREASURER, self.bruno), (Office.SECRETARY, self.bruno))
        enter_officers(self.app, officers)

    def elect(self, *officers, **fields) -> int:
        """Type up an election of the bureau from ``(office, person)`` pairs, and return its id."""
        fields.setdefault("meeting_id", self.meeting_id)
        offices_by_person = {}
        for office, person in officers:
            offices_by_person.setdefault(person, []).append(office)
        candidates = tuple(
            StatedCandidate(person=person, offices=tuple(offices)) for person, offices in offices_by_person.items()
        )
        return self.app.voting.record_election(
            RecordElection(**{"committee_id": CommitteeKind.BUREAU, "candidates": candidates} | fields)
        )

    def elect_board(self, *people, **fields) -> int:
        return self.elect(
            committee_id=CommitteeKind.BOARD,
            candidates=tuple(StatedCandidate(person=person) for person in people),
            **fields,
        )

    def load_command(self, election_id) -> RecordElection:
        meeting_id = self.app.voting.election(election_id).meeting_id
        return self.app.voting.election_choices(meeting_id, None, election_id).typed

    def list_undecided(self, election_id):
        """Return the ids of the people whose row the table of an election marks."""
        outcomes = self.app.voting.preview_board(self.load_command(election_id)).outcomes
        return {row.person_id for row in outcomes if row.is_undecided}

    def let_undecided_go(self, election_id):
        """Answer « Quitte » on each marked row of an election."""
        command = self.load_command(election_id)
        for person_id in self.list_undecided(election_id):
            command = command.answer(person_id, stays=False, seat=Seat.NONE)
        self.app.voting.record_election(command)

    def remove(self, election_id):
        self.app.voting.remove_vote(self.app.voting.election(election_id).meeting_id, build_election_key(election_id))

    def statement(self, meeting_id=None):
        """Return what the minutes say about a meeting's elections, with ordinary spaces."""
        statements = self.app.minutes.election_statements(meeting_id or self.meeting_id)
        return " ".join(statements.values()).replace("\xa0", " ")

    def seats(self, kind=CommitteeKind.BOARD):
        """Return the sorted first names of those who sit on a committee."""
        (detail,) = (detail for detail in self.app.committees.overview() if detail.committee.kind is kind)
        return sorted(seat.person.split()[0] for seat in detail.seats)

    def officers(self, on=None):
        return {row.first_name: " / ".join(row.functions) for row in self.app.committees.officers(on)}

    def signatories(self):
        return [(row.name, row.title) for row in select_signers(self.app.association.signers(self.app.today))]

    def changes_to_declare(self):
        return [row.changed_on for row in self.app.committees.declarations()]


def finish_minutes(club, meeting_id):
    app = club.app
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Questions", ballot=Ballot.NONE))
    present = RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=club.alice)
    app.meetings.record_presences([club.alice, club.denise], present)
    app.meetings.admit_voters(meeting_id, [club.alice, club.denise])

    name_chair(app, meeting_id, "Alice Zola", "Denise Roy")
    app.minute_book.finish(meeting_id)
