"""Eight members who may vote online before their assembly of 20 May 2026, and the files that tools give of it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, datetime, time
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.interchange import votes as reader
from secretariat.interchange.shapes import Asked, Row, VoteFile
from secretariat.meetings.commands import SaveMeeting
from secretariat.meetings.proxies.commands import RecordProxy
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.voting.commands import SaveCandidate, SaveElection, TakeOnlineVotes
from secretariat.meetings.voting.rules.online.reading import Answers, Reading, examine
from secretariat.members.reads import contacts
from secretariat.members.records import Category
from tests.helpers.remembered import remembered
from tests.services.meetings_sample import add_company
from tests.services.voting_sample import add_resolution, set_rule

FILES = Path(__file__).parents[1] / "interchange" / "votes"
EVENING = datetime(2026, 5, 20, 18, 30, tzinfo=ZoneInfo("Europe/Paris"))
BOXES = ("for_count", "against_count", "abstention_count")


def file_of(*lines: str, name: str = "votes.csv") -> VoteFile:
    return read("\n".join((*lines, "")).encode(), name)


def sample(name: str) -> VoteFile:
    return read((FILES / name).read_bytes(), name)


def read(data: bytes, name: str = "votes.csv") -> VoteFile:
    """As ``open_votes`` does, without a process apart."""
    about, *blocks = reader.parts(data, file_name=name)
    rows = tuple(Row(line, tuple(cells)) for block in blocks for line, cells in block)
    questions = tuple(Asked(*each) for each in about.pop("questions", ()))
    return VoteFile(name=name, content=data, questions=questions, rows=rows, **about)


@dataclass(frozen=True, kw_only=True)
class Online:
    """``members`` are parties by number, from 1; ``first`` is « Rapport moral », ``second`` « Comptes 2025 »."""

    app: Application
    clock: FixedClock
    meeting: int
    members: dict[int, int]
    first: int
    second: int

    def examine(self, *files: VoteFile, **said: Any) -> Reading:
        return examine(self.app.voting.online_ground(self.meeting), files, Answers(**said))

    def take(self, *files: VoteFile, **said: Any) -> Reading:
        command = TakeOnlineVotes(meeting_id=self.meeting, files=files, answers=Answers(**said))
        return self.app.voting.take_online_votes(command)

    def give(self, giver: int, holder: int) -> None:
        """A pouvoir, by the numbers of two members."""
        command = RecordProxy(meeting_id=self.meeting, giver_id=self.members[giver], holder_id=self.members[holder])
        self.app.proxies.record(command)

    def sit(self, *numbers: int) -> None:
        self.clock.instant = EVENING
        for number in numbers:
            self.app.sitting.check_in(CheckIn(meeting_id=self.meeting, party_id=self.members[number]))
        self.app.sitting.open_sitting(OpenSitting(meeting_id=self.meeting))

    def election(self, *names: str, **changes: Any) -> tuple[int, list[int]]:
        """Two seats of the board, and the ids of those who stand."""
        body = self.app.meetings.sheet(self.meeting).body_id
        command = SaveElection(meeting_id=self.meeting, body_id=body, seats=2, title="Élection du conseil", rounds=1)
        election = self.app.voting.save_election(replace(command, **changes))
        with self.app.store.read() as unit:
            people = {row.name: row.person_id for row in contacts(unit.session, EVENING.date())}
        commands = (SaveCandidate(election_id=election, person_id=people[name]) for name in names)
        return election, list(map(self.app.voting.save_candidate, commands))


def counts(reading: Reading) -> list[tuple[int, ...]]:
    """For, against and abstentions of each vote that is counted."""
    return [tuple(box.whole[key] for key in BOXES) for box in reading.boxes if box.whole]


def online(app: Application, clock: FixedClock, **rules: object) -> Online:
    """A week before the assembly; ``rules`` are its statutes, beside the electronic vote."""
    meeting, members, first, second = _online(app, clock)
    for name, value in rules.items():
        set_rule(app, name, value, MeetingKind.ORDINARY)
    return Online(app=app, clock=clock, meeting=meeting, members=members, first=first, second=second)


@remembered
def _online(app: Application, clock: FixedClock) -> tuple[int, dict[int, int], int, int]:
    clock.instant = EVENING.replace(day=14)
    app.association.create_association(CreateAssociation(name="Réseau Hybride", city="Rennes"))
    for name, value in (("electronic_vote_allowed", True), ("requires_up_to_date", False), ("quorum", None)):
        set_rule(app, name, value, MeetingKind.ORDINARY)
    with app.store.write("Categories") as unit:
        unit.add(Category(id=1, name="Entreprises"))
    members = {}
    for line in (FILES / "membres.csv").read_text("utf-8-sig").splitlines()[1:]:
        number, name, person, email = line.split(";")
        first_name, last_name = person.split(" ", 1)
        members[int(number)] = add_company(app, name, ("", first_name, last_name), email=email)
    meeting = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2026, 5, 20), starts=time(18), room="Salle", city="Rennes")
    )
    first, second = (add_resolution(app, meeting, title) for title in ("Rapport moral", "Comptes 2025"))
    return meeting, members, first, second
