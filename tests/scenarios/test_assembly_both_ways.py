"""Play generated assemblies live and typed up afterwards, and compare their quorum, results and mandates."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.db.store import Store
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import BlankProxyPolicy, MajorityBase, MeetingKind, TieBreak
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.minutes.commands import CorrectOpening, CorrectVote
from secretariat.features.meetings.offices.commands import StatedBallots, StatedCandidate, TypeUpElection
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind
from secretariat.features.meetings.voting.commands import RecordCounts, RecordRound, SaveCandidate, SaveElection
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.setup_cache import skip_file_checks

OPENS_AT = datetime(2027, 1, 23, 17, tzinfo=UTC)
HELD_ON = OPENS_AT.date()
ADULTS = tuple(f"Anne {letter}ubert" for letter in "ABCDFGHJLM")
CHILDREN = {"Hugo Petit": date(2015, 3, 2), "Léa Grand": date(2010, 3, 2)}
NAMES = (*ADULTS, *CHILDREN)
CHAIR = ADULTS[0]
MANDATE_ENDS = {ADULTS[1]: None, ADULTS[2]: HELD_ON, ADULTS[3]: date(2029, 1, 1)}
VOTED_TITLES = ("Budget", "Modification des statuts")
ELECTION_TITLE = "Élection du conseil"
MODES = {AttendanceStatus.PRESENT: ParticipationMode.ROOM, AttendanceStatus.REMOTE: ParticipationMode.REMOTE}
# None leaves the statutes silent.
RULES: dict[str, tuple[object, ...]] = {
    "quorum": (None, "1/4", "1/2", "3/4"),
    "quorum_counts_represented": (None, True, False),
    "quorum_counts_remote": (None, None, True, False),
    "max_proxies": (None, 1, 2),
    "blank_proxies": (None, *BlankProxyPolicy),
    "voting_age": (None, 18),
    "guardian_votes": (None, False),
    "majority": (None, "1/2", "2/3"),
    "majority_is_strict": (True, False),
    "majority_base": (None, *MajorityBase),
    "casting_vote": (True, False),
    "first_round_is_absolute": (True, False),
    "tie_break": (TieBreak.OLDEST,),
}


@dataclass(frozen=True)
class Assembly:
    """Describe what happened. Ballots are drawn for all members, and cut to the number of votes in the room."""

    rules: dict[MeetingKind, dict[str, object]]
    attendance: dict[str, AttendanceStatus]
    early_proxies: dict[str, str | None]
    check_in_proxies: dict[str, str]
    counts_video: bool
    choices: dict[str, list[BallotChoice]]
    casting: BallotChoice
    candidates: list[str]
    seats: int
    is_list_vote: bool
    ballots: list[list[str]]

    def count_choices(self, title: str, votes: int) -> tuple[GroupTally, ...]:
        tally = VoteTally()
        for choice in self.choices[title][:votes]:
            tally = tally.with_added_votes(choice, 1)
        return (GroupTally(tally=tally),)

    def count_ballots(self, name: str, votes: int) -> int:
        return sum(name in ballot for ballot in self.ballots[:votes])


@st.composite
def assemblies(draw: st.DrawFn) -> Assembly:
    # Uniform draws: the first examples of ordinary strategies would all be nearly empty rooms.
    random = draw(st.randoms(use_true_random=True))
    others = random.sample(NAMES[1:], len(NAMES) - 1)
    attendees = others[: random.randint(2, 7)]
    holders = [CHAIR, *attendees[:2], others[-1]]  # The last one is absent.
    early_givers = random.sample(others[2:-3], 4)  # Some come after all.
    candidates = random.sample(ADULTS[1:6], random.randint(2, 4))
    is_list_vote = random.choice([True, False])
    seats = len(candidates) if is_list_vote else random.randint(1, len(candidates))

    return Assembly(
        rules={
            kind: {name: random.choice(values) for name, values in RULES.items()}
            for kind in (MeetingKind.ORDINARY, MeetingKind.EXTRAORDINARY)
        },
        attendance={CHAIR: AttendanceStatus.PRESENT} | {name: random.choice(list(MODES)) for name in attendees},
        early_proxies={giver: random.choice([*holders, None]) for giver in early_givers},
        check_in_proxies={giver: random.choice(holders) for giver in others[-3:-1]},
        counts_video=random.choice([True, False]),
        choices={
            title: random.choices(list(BallotChoice), (12, 6, 2, 1, 1), k=len(NAMES))
            for title in (*VOTED_TITLES, ELECTION_TITLE)
        },
        casting=random.choice([BallotChoice.FOR, BallotChoice.AGAINST]),
        candidates=candidates,
        seats=seats,
        is_list_vote=is_list_vote,
        ballots=[random.sample(candidates, random.randint(1, seats)) for _name in NAMES],
    )


@dataclass(frozen=True)
class Club:
    file: Path
    people: dict[str, int]
    board_id: int
    meeting_id: int
    item_ids: dict[str, int]
    election_item_id: int


@pytest.fixture(scope="module")
def club(tmp_path_factory: pytest.TempPathFactory) -> Club:
    file = tmp_path_factory.mktemp("assembly") / "club.secretariat"
    app = Application(Store.create(file, clock=FixedClock(OPENS_AT - timedelta(days=30))))
    create_club(app)

    births = {name: date(1960 + index, 1, 1) for index, name in enumerate(ADULTS)} | CHILDREN
    people = {name: add_person(app, name, born_on=born_on) for name, born_on in births.items()}
    for child in CHILDREN:
        app.members.set_guardian(people[child], people[CHAIR])

    board_id = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    for name, ends_on in MANDATE_ENDS.items():
        app.committees.save_mandate(
            SaveMandate(body_id=board_id, person_id=people[name], starts_on=date(2026, 1, 1), planned_end_on=ends_on)
        )

    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=HELD_ON, starts=time(18), video_link="https://example.org/ag")
    )
    item_ids = {
        title: app.meetings.save_agenda_item(
            SaveAgendaItem(meeting_id=meeting_id, title=title, details=f"{title} : oui.")
        )
        for title in VOTED_TITLES
    }
    election_item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=ELECTION_TITLE))

    app.close_without_backup()
    return Club(file, people, board_id, meeting_id, item_ids, election_item_id)


@contextmanager
def open_prepared_copy(club: Club, assembly: Assembly, folder: Path, clock: FixedClock) -> Iterator[Application]:
    """Open a copy of the club, with the statutes and the proxies received before the day."""
    with skip_file_checks():
        app = Application(Store.open(shutil.copy(club.file, folder), clock=clock))
    try:
        app.association.set_statute(
            *(
                SetStatute(meeting_kind=kind, name=name, value=value)
                for kind, rules in assembly.rules.items()
                for name, value in rules.items()
                if value is not None
            )
        )
        for giver, holder in assembly.early_proxies.items():
            record_proxy(app, club, giver, holder)
        yield app
    finally:
        with skip_file_checks():
            app.close_without_backup()


def record_proxy(app: Application, club: Club, giver: str, holder: str | None) -> None:
    holder_id = club.people[holder] if holder else None
    command = RecordProxy(meeting_id=club.meeting_id, giver_id=club.people[giver], holder_id=holder_id)
    app.proxies.record(command, even_if_void=True)


def play_live(app: Application, clock: FixedClock, club: Club, assembly: Assembly) -> int:
    """Hold the assembly with the computer in the room, and return the number of votes."""
    meeting_id = club.meeting_id
    voting = app.voting

    # Prepare the election and the resolutions.
    election_id = voting.save_election(
        SaveElection(
            meeting_id=meeting_id,
            agenda_item_id=club.election_item_id,
            body_id=club.board_id,
            seats=assembly.seats,
            title=ELECTION_TITLE,
            kind=ElectionKind.TOGETHER if assembly.is_list_vote else ElectionKind.SEVERAL,
        )
    )
    candidates = {
        voting.save_candidate(SaveCandidate(election_id=election_id, person_id=club.people[name])): name
        for name in assembly.candidates
    }

    voting.create_resolutions_from_agenda(meeting_id)

    # Check the members in, with the proxies that they bring.
    clock.instant = OPENS_AT - timedelta(minutes=10)
    for giver, holder in assembly.check_in_proxies.items():
        record_proxy(app, club, giver, holder)
    arrivals = [
        MeetingCheckIn(meeting_id=meeting_id, party_id=club.people[name], mode=MODES[status])
        for name, status in assembly.attendance.items()
    ]
    app.live_meeting.check_in_all(meeting_id, arrivals)

    clock.instant = OPENS_AT
    with answering(lambda _question: assembly.counts_video):
        app.live_meeting.open_meeting(
            OpenLiveMeeting(meeting_id=meeting_id, chair_id=club.people[CHAIR], chaired_by=CHAIR)
        )
    room = app.live_meeting.snapshot(meeting_id)
    votes = len(room.present) + len(room.represented)

    for resolution in voting.resolutions(meeting_id):
        app.live_meeting.vote_without_quorum(meeting_id, "Urgence")
        voting.open_vote(resolution.id)
        voting.record_counts(
            RecordCounts(resolution_id=resolution.id, counts=assembly.count_choices(resolution.title, votes))
        )
        voting.proclaim(resolution.id, casting=assembly.casting if resolution.rule.has_casting_vote else None)

    if not assembly.is_list_vote:
        app.live_meeting.vote_without_quorum(meeting_id, "Urgence")
        round_id = voting.open_round(election_id)
        scores = {id_: assembly.count_ballots(name, votes) for id_, name in candidates.items()}
        voting.record_round(RecordRound(round_id=round_id, ballot_count=votes, votes=scores))
        voting.close_round(round_id)
        if not voting.election(election_id).is_closed:
            voting.close_election(election_id, leaves_vacant=True)

    app.live_meeting.close_meeting(meeting_id)
    return votes


def type_up(app: Application, club: Club, assembly: Assembly, votes: int) -> None:
    """Enter the assembly from the attendance sheet and the counts noted on paper."""
    meeting_id = club.meeting_id
    tick = RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=club.people[CHAIR])
    for presence in MODES:
        party_ids = [club.people[name] for name, status in assembly.attendance.items() if status is presence]
        app.meetings.record_presences(party_ids, replace(tick, presence=presence))

    for giver, holder in assembly.check_in_proxies.items():
        proxy = replace(tick, presence=AttendanceStatus.REPRESENTED, holder_id=club.people[holder])
        app.meetings.record_presences([club.people[giver]], proxy)
    # The other question is whether the assembly went ahead without its quorum.
    with answering(lambda question: assembly.counts_video or "visio" not in question.title):
        app.meetings.settle_quorum(meeting_id)

    app.minutes.correct_opening(CorrectOpening(meeting_id=meeting_id, chaired_by=CHAIR, secretary=""))
    for title, item_id in club.item_ids.items():
        app.minutes.correct_vote(
            CorrectVote(
                meeting_id=meeting_id,
                agenda_item_id=item_id,
                at=OPENS_AT,
                counts=assembly.count_choices(title, votes),
                casting=assembly.casting,
                stated=StatedResult(),
            )
        )

    election = TypeUpElection(
        meeting_id=meeting_id,
        agenda_item_id=club.election_item_id,
        body_id=club.board_id,
        seats=assembly.seats,
        candidates=tuple(
            StatedCandidate(person=club.people[name], votes=(assembly.count_ballots(name, votes),))
            for name in assembly.candidates
        ),
        rounds=(StatedBallots(ballot_count=votes),),
    )

    if assembly.is_list_vote:
        tally = assembly.count_choices(ELECTION_TITLE, votes)[0].tally
        election = replace(
            election,
            candidates=tuple(replace(candidate, votes=()) for candidate in election.candidates),
            rounds=(StatedBallots(blank_count=tally.blank_count, null_count=tally.null_count),),
            for_count=tally.for_count,
            against_count=tally.against_count,
            abstention_count=tally.abstention_count,
            casting=assembly.casting,
        )

    app.minutes.type_up_election(election)


def read_quorum(app: Application, club: Club) -> object:
    facts = app.minutes.facts(club.meeting_id)
    assert facts.quorum is not None
    return replace(facts.quorum, reason=""), facts.attendance.represented, facts.attendance.held_proxies


def read_results(app: Application, club: Club) -> object:
    results = []
    for resolution in app.voting.resolutions(club.meeting_id):
        if resolution.title == ELECTION_TITLE:  # Its result is compared through the mandates.
            continue
        figures = resolution.figures
        assert figures is not None
        results.append((resolution.text, resolution.state, replace(figures, quorum=replace(figures.quorum, reason=""))))
    return results


def read_mandates(app: Application, club: Club) -> object:
    mandates = app.committees.mandates(club.board_id)
    return sorted((row.person, row.starts_on, row.planned_end_on, row.ended_on, row.is_sitting) for row in mandates)


# Shrinking would replay hundreds of files; the printed assembly is short enough to read.
@settings(max_examples=20, derandomize=True, phases=[Phase.generate], suppress_health_check=list(HealthCheck))
@given(assembly=assemblies())
def test_an_assembly_gives_the_same_outcome_live_and_typed_up(
    club: Club, tmp_path_factory: pytest.TempPathFactory, assembly: Assembly
) -> None:
    clock = FixedClock(OPENS_AT - timedelta(days=7))
    with (
        open_prepared_copy(club, assembly, tmp_path_factory.mktemp("live"), clock) as live,
        open_prepared_copy(club, assembly, tmp_path_factory.mktemp("typed"), clock) as typed,
    ):
        votes = play_live(live, clock, club, assembly)
        clock.instant += timedelta(days=7)
        type_up(typed, club, assembly, votes)

        assert read_quorum(typed, club) == read_quorum(live, club)
        assert read_results(typed, club) == read_results(live, club)
        assert read_mandates(typed, club) == read_mandates(live, club)
