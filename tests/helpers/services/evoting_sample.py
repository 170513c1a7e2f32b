"""Provide a sample assembly of 20 May 2026 with eight online voters, and exports of e-voting tools."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, datetime, time
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.rules.import_analysis import preview_vote_import
from secretariat.features.evoting.rules.import_preview import VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.service import EvotingService
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.features.members.models import Category
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.formats import evoting_results_reader as reader
from secretariat.formats.table_types import Row, VoteFile, VoteFileQuestion
from tests.helpers.services.meetings_sample import add_company
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.setup_cache import cached_setup

FILES = Path(__file__).parents[2] / "formats" / "votes"
EVENING = datetime(2026, 5, 20, 18, 30, tzinfo=ZoneInfo("Europe/Paris"))
COUNT_FIELDS = ("for_count", "against_count", "abstention_count")


def build_vote_file(*lines: str, name: str = "votes.csv") -> VoteFile:
    return parse_vote_file("\n".join((*lines, "")).encode(), name)


def load_sample_votes(name: str) -> VoteFile:
    return parse_vote_file((FILES / name).read_bytes(), name)


def parse_vote_file(data: bytes, name: str = "votes.csv") -> VoteFile:
    """Parse an e-voting export in this process, without the sandbox."""
    metadata, *blocks = reader.stream_vote_file(data, file_name=name)
    rows = tuple(Row(line, tuple(cells)) for block in blocks for line, cells in block)
    questions = tuple(VoteFileQuestion(*question) for question in metadata.pop("questions", ()))
    return VoteFile(name=name, content=data, questions=questions, rows=rows, **metadata)


@dataclass(frozen=True, kw_only=True)
class EvotingSample:
    """Drive an assembly with online voting.

    ``members`` maps member numbers (from 1) to party ids. ``first`` and ``second`` are the ids of the resolutions
    « Rapport moral » and « Comptes 2025 ».
    """

    app: Application
    clock: FixedClock
    meeting: int
    members: dict[int, int]
    first: int
    second: int

    def examine(self, *files: VoteFile, **answers: Any) -> VoteImportPreview:
        return preview_vote_import(
            self.app.service(EvotingService).load_import_context(self.meeting), files, VoteImportOptions(**answers)
        )

    def import_votes(self, *files: VoteFile, **answers: Any) -> VoteImportPreview:
        command = ImportOnlineVotes(meeting_id=self.meeting, files=files, answers=VoteImportOptions(**answers))
        return self.app.service(EvotingService).import_online_votes(command)

    def give_proxy(self, giver: int, holder: int) -> None:
        """Record a proxy between two members, given by member number."""
        command = RecordProxy(meeting_id=self.meeting, giver_id=self.members[giver], holder_id=self.members[holder])
        self.app.proxies.record(command)

    def open_meeting(self, *numbers: int) -> None:
        """Check in the members with these numbers and open the meeting."""
        self.clock.instant = EVENING
        for number in numbers:
            self.app.live_meeting.check_in(MeetingCheckIn(meeting_id=self.meeting, party_id=self.members[number]))
        self.app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=self.meeting))

    def add_election(self, *names: str, **changes: Any) -> tuple[int, list[int]]:
        """Add an election for two board seats; return its id and the ids of its candidates."""
        body = self.app.meetings.detail(self.meeting).body_id
        command = SaveElection(meeting_id=self.meeting, body_id=body, seats=2, title="Élection du conseil", rounds=1)
        election = self.app.voting.save_election(replace(command, **changes))
        with self.app.store.read() as unit:
            people = {row.name: row.person_id for row in load_contacts(unit.session, EVENING.date())}
        commands = [SaveCandidate(election_id=election, person_id=people[name]) for name in names]
        return election, [self.app.voting.save_candidate(command) for command in commands]


def counts(reading: VoteImportPreview) -> list[tuple[int, ...]]:
    """Return ``(for, against, abstentions)`` for each counted vote."""
    return [tuple(box.total_counts[key] for key in COUNT_FIELDS) for box in reading.boxes if box.total_counts]


def prepare_evoting(app: Application, clock: FixedClock, **rules: object) -> EvotingSample:
    """Create the sample six days before the assembly; ``rules`` are additional statute rules."""
    meeting, members, first, second = _create_assembly(app, clock)
    for name, value in rules.items():
        set_rule(app, name, value, MeetingKind.ORDINARY)
    return EvotingSample(app=app, clock=clock, meeting=meeting, members=members, first=first, second=second)


@cached_setup
def _create_assembly(app: Application, clock: FixedClock) -> tuple[int, dict[int, int], int, int]:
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
