"""Hold the assemblies of ``assemblies.toml`` from the attendance list, on the night and afterwards."""

import shutil
import tomllib
from collections.abc import Iterator
from dataclasses import astuple, dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.db.store import Store
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import RecordPresence, RecordStay, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind
from secretariat.features.meetings.rules.vote_keys import build_election_key, build_vote_key, split_vote_key
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.queries.elections import load_candidate_votes, load_candidates, load_rounds
from secretariat.features.meetings.voting.queries.voters import load_vote_voters
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.commands import NewGuardian
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services import evoting_sample
from tests.helpers.services.holding import name_chair
from tests.helpers.setup_cache import skip_file_checks

pytestmark = pytest.mark.release

Table = dict[str, Any]

ASSEMBLIES = tomllib.loads(Path(__file__).with_name("assemblies.toml").read_text("utf-8"))["assembly"]
OPENS_AT = datetime(2027, 1, 23, 17, tzinfo=UTC)
HELD_ON = OPENS_AT.date()
ADULTS = ("Anne", "Bruno", "Claire", "David", "Emma", "Fanny", "Gilles", "Ivan", "Jules", "Karim")
CHILDREN = {"Hugo": date(2015, 3, 2), "Lola": date(2010, 3, 2)}
MANDATE_ENDS = {"Bruno": None, "Claire": HELD_ON, "David": date(2029, 1, 1)}
TITLES = ("Budget", "Modification des statuts", "Élection du conseil")
CHOICE_WORDS = {"for": "Pour", "against": "Contre", "abstention": "Abstention"}


@dataclass(frozen=True)
class Club:
    file: Path
    people: dict[str, int]
    board_id: int
    meeting_id: int
    item_ids: list[int]


@pytest.fixture(scope="module")
def club(tmp_path_factory: pytest.TempPathFactory) -> Club:
    file = tmp_path_factory.mktemp("assembly") / "club.secretariat"
    app = Application(Store.create(file, clock=FixedClock(OPENS_AT - timedelta(days=30))))
    create_club(app)

    births = {name: date(1960 + index, 1, 1) for index, name in enumerate(ADULTS)} | CHILDREN
    people = {name: add_person(app, f"{name} Martin", born_on=born_on) for name, born_on in births.items()}
    # Each has a parent of her own. Version 1.2.0 wrongly gave a parent one limit of proxies for each child.
    for child, parent in zip(CHILDREN, ("Odile", "Paul"), strict=True):
        app.members.set_guardian(people[child], NewGuardian(first_name=parent, last_name="Martin"))

    board_id = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    for name, ends_on in MANDATE_ENDS.items():
        app.committees.save_mandate(
            SaveMandate(
                committee_id=board_id, person_id=people[name], starts_on=date(2026, 1, 1), planned_end_on=ends_on
            )
        )

    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=HELD_ON, starts=time(18), video_link="https://example.org/ag")
    )
    items = (
        SaveAgendaItem(meeting_id=meeting_id, title=TITLES[0], details="Le budget est adopté."),
        SaveAgendaItem(meeting_id=meeting_id, title=TITLES[1], details="Adopté.", subject=AgendaSubject.STATUTES),
        SaveAgendaItem(meeting_id=meeting_id, title=TITLES[2]),
    )
    item_ids = [app.meetings.save_agenda_item(item) for item in items]

    app.close_without_backup()
    return Club(file, people, board_id, meeting_id, item_ids)


@pytest.fixture
def clock() -> FixedClock:
    return FixedClock(OPENS_AT - timedelta(days=7))


@pytest.fixture
def app(club: Club, clock: FixedClock, tmp_path: Path) -> Iterator[Application]:
    with skip_file_checks():
        app = Application(Store.open(shutil.copy(club.file, tmp_path), clock=clock))
    yield app
    with skip_file_checks():
        app.close_without_backup()


@dataclass(frozen=True)
class Secretary:
    """Enter one assembly as its screens would."""

    app: Application
    club: Club
    assembly: Table

    def prepare(self) -> None:
        self.app.association.set_statute(
            *(
                SetStatute(meeting_kind=kind, name=name, value=value)
                for kind in (MeetingKind.ORDINARY, MeetingKind.EXTRAORDINARY)
                for name, value in self.assembly[kind.value].items()
            )
        )
        for giver, holder in self.assembly["proxies"].items():
            command = RecordProxy(
                meeting_id=self.club.meeting_id,
                giver_id=self.club.people[giver],
                holder_id=self.club.people.get(holder),
            )
            self.app.proxies.record(command, even_if_void=True)

    def open_doors(self) -> None:
        votes = self.assembly["votes"]
        returning = votes[0].get("then_leave", {}).keys()
        latecomers = {name for vote in votes for name in vote.get("then_arrive", ())} - returning
        for name in (*self.assembly["present"], *self.assembly["video"]):
            if name not in latecomers:
                self.tick(name)
        for giver, holder in self.assembly["door_proxies"].items():
            self.mark(giver, AttendanceStatus.REPRESENTED, holder_id=self.club.people[holder])

        name_chair(self.app, self.club.meeting_id, "Anne Martin")
        self.settle_quorum()

    def settle_quorum(self) -> None:
        # The other question is whether the assembly went ahead without its quorum.
        with answering(lambda question: self.assembly["counts_video"] or "visio" not in question.title):
            self.app.meetings.settle_quorum(self.club.meeting_id)

    def tick(self, name: str, arrived_after: str | None = None) -> None:
        presence = AttendanceStatus.REMOTE if name in self.assembly["video"] else AttendanceStatus.PRESENT
        self.mark(name, presence, arrived_after=arrived_after)

    def mark(self, name: str, presence: AttendanceStatus, **values: Any) -> None:
        party_id = self.club.people[name]
        command = RecordPresence(meeting_id=self.club.meeting_id, presence=presence, party_id=party_id, **values)
        self.app.meetings.record_presences([party_id], command)

    def prepare_votes(self) -> list[str]:
        """Prepare the three votes, import their online ballots, and return their keys."""
        meeting_id = self.club.meeting_id
        votes = self.assembly["votes"]
        keys = [
            build_vote_key(self.app.voting.record_vote(RecordVote(meeting_id=meeting_id, agenda_item_id=item_id)))
            for item_id in self.club.item_ids[:2]
        ]
        keys.append(build_election_key(self.app.voting.record_election(self.build_election(votes[2]))))

        if "online" in votes[0]:
            numbers = {entry.party_id: entry.number for entry in self.app.meetings.roll(meeting_id).entries}
            lines = [
                ";".join([numbers[self.club.people[name]], *(format_choice(vote["online"][name]) for vote in votes)])
                for name in votes[0]["online"]
            ]
            evoting_sample.import_votes(self.app, meeting_id, ";".join(["Numéro", *TITLES]), *lines)
        return keys

    def build_election(self, vote: Table) -> RecordElection:
        return RecordElection(
            meeting_id=self.club.meeting_id,
            agenda_item_id=self.club.item_ids[2],
            committee_id=self.club.board_id,
            seats=vote["seats"],
            kind=ElectionKind.SEVERAL if "scores" in vote else ElectionKind.TOGETHER,
            candidates=tuple(
                StatedCandidate(person=self.club.people[name], is_elected="room" in vote) for name in vote["candidates"]
            ),
            is_held=False,
        )

    def record_vote(self, vote: Table, key: str) -> None:
        resolution_id, election_id = split_vote_key(key)
        casting = BallotChoice(self.assembly["casting"])
        if resolution_id is not None:
            counts = (GroupTally(tally=build_tally(vote["room"])),)
            self.app.voting.record_vote(
                RecordVote(meeting_id=self.club.meeting_id, resolution_id=resolution_id, counts=counts, casting=casting)
            )
            return

        election = replace(self.build_election(vote), election_id=election_id, is_held=True)
        if "scores" in vote:
            scores = [
                StatedCandidate(person=self.club.people[name], votes=(count,)) for name, count in vote["scores"].items()
            ]
            election = replace(
                election, candidates=tuple(scores), rounds=(StatedBallots(ballot_count=vote["ballots"]),)
            )
        else:
            tally = build_tally(vote["room"])
            election = replace(
                election,
                rounds=(StatedBallots(blank_count=tally.blank_count, null_count=tally.null_count),),
                for_count=tally.for_count,
                against_count=tally.against_count,
                abstention_count=tally.abstention_count,
                casting=casting,
            )

        # She answers only the rows that the table marks, as they were answered at the live count.
        ended_ids = {self.club.people[line.split()[0]] for line in self.assembly["mandates"] if not line.endswith("-")}
        outcomes = self.app.voting.preview_board(election).outcomes
        leaving_ids = frozenset(row.person_id for row in outcomes if row.is_undecided) & ended_ids
        self.app.voting.record_election(replace(election, leaving_ids=leaving_ids))

    def record_movements(self, vote: Table, key: str) -> None:
        """Record who came and went after a vote."""
        people = self.club.people
        rows = {row.party_id: row for row in self.app.meetings.attendance(self.club.meeting_id)}
        for name in vote.get("then_arrive", ()):
            row = rows[people[name]]
            if row.left_after is None:
                self.tick(name, key)
            else:
                self.app.meetings.record_stay(
                    RecordStay(
                        attendance_id=row.attendance_id,
                        arrived_after=key,
                        left_after=row.left_after,
                        holder_id=row.departure_holder_id,
                    )
                )

        for name, holder in vote.get("then_leave", {}).items():
            row = rows[people[name]]
            self.app.meetings.record_stay(
                RecordStay(
                    attendance_id=row.attendance_id,
                    arrived_after=row.arrived_after,
                    left_after=key,
                    holder_id=people.get(holder),
                )
            )

        for giver, holder in vote.get("then_pass_on", {}).items():
            proxy = [
                row for row in self.app.proxies.detail(self.club.meeting_id).rows if row.giver_id == people[giver]
            ][-1]
            self.app.proxies.assign(proxy.id, people[holder])
        self.settle_quorum()


def build_tally(counts: list[int]) -> VoteTally:
    for_count, against, abstentions, blank, null = counts
    return VoteTally(
        for_count=for_count, against_count=against, abstention_count=abstentions, blank_count=blank, null_count=null
    )


def format_choice(choice: str | list[str]) -> str:
    return CHOICE_WORDS[choice] if isinstance(choice, str) else ", ".join(f"{name} Martin" for name in choice)


def read_attendance(app: Application, club: Club, key: str) -> Table:
    names = {party_id: name for name, party_id in club.people.items()}
    resolution_id, election_id = split_vote_key(key)
    with app.store.read() as unit:
        meeting = unit.get(Meeting, club.meeting_id)
        vote = unit.get(Resolution, resolution_id) if resolution_id else unit.get(Election, election_id)
        electorate, quorum, _online = load_vote_voters(unit.session, meeting, vote)
        represented = load_attendance_at_vote(unit.session, meeting, key).represented

    return {
        "votes": electorate.votes,
        "quorum": [quorum.counted, quorum.threshold or 0, quorum.base],
        "represented": {names[giver]: names[holder] for giver, holder in represented.items()},
    }


def read_election_result(app: Application, key: str) -> Table:
    """Read the scores or, for a vote on the whole list, its tally and whether it elected anybody."""
    _resolution_id, election_id = split_vote_key(key)
    with app.store.read() as unit:
        election = unit.get(Election, election_id)
        candidates = load_candidates(unit.session, election_id)
        rounds = load_rounds(unit.session, election_id)
        if election.kind is ElectionKind.SEVERAL:
            names = {candidate.id: candidate.name.split()[0] for candidate in candidates}
            return {
                "scores": {
                    names[row.candidate_id]: row.votes for row in load_candidate_votes(unit.session, rounds[0].id)
                }
            }

        tally = [election.for_count, election.against_count, election.abstention_count]
        spoiled = [sum(row.blank_count for row in rounds), sum(row.null_count for row in rounds)]
        return {"tally": [*tally, *spoiled], "is_adopted": bool(candidates[0].elected_in)}


def read_results(app: Application, club: Club) -> list[Table]:
    return [
        {"tally": list(astuple(row.figures.tally)), "needed": row.figures.needed, "is_adopted": row.figures.is_adopted}
        for row in app.voting.resolutions(club.meeting_id)
        if row.figures is not None
    ]


def read_mandates(app: Application, club: Club) -> list[str]:
    return sorted(
        f"{row.person.split()[0]} {row.starts_on} {row.planned_end_on or '-'} {row.ended_on or '-'}"
        for row in app.committees.mandates(club.board_id)
    )


@pytest.mark.parametrize("delay", [timedelta(), timedelta(days=7)], ids=["on the night", "a week later"])
@pytest.mark.parametrize("assembly", ASSEMBLIES, ids=lambda assembly: assembly["name"])
def test_the_list_gives_the_voters_results_and_mandates_of_the_live_count(
    app: Application, clock: FixedClock, club: Club, assembly: Table, delay: timedelta
) -> None:
    secretary = Secretary(app, club, assembly)
    secretary.prepare()
    keys = secretary.prepare_votes()
    clock.instant = OPENS_AT + delay
    secretary.open_doors()

    for vote, key in zip(assembly["votes"], keys, strict=True):
        secretary.record_vote(vote, key)
        secretary.record_movements(vote, key)

    assert [read_attendance(app, club, key) for key in keys] == [vote["attendance"] for vote in assembly["votes"]]
    assert [*read_results(app, club), read_election_result(app, keys[2])] == [
        vote["result"] for vote in assembly["votes"]
    ]
    assert read_mandates(app, club) == assembly["mandates"]
