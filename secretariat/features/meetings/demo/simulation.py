"""Simulate the demo assemblies: check-ins, proxies, resolutions and the board's election."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from random import Random
from typing import NamedTuple

from secretariat.application import Application
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.demo import ELECTED_LOT, TERM_YEARS
from secretariat.features.committees.demo_board import DemoBoard
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.demo.simulator import SECRETARY, LiveMeetingSimulator, enter_in_minute_book
from secretariat.features.meetings.live_meeting.commands import (
    MeetingCheckOut,
    OpenLiveMeeting,
    TakeNote,
)
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.agenda_titles import guess_subject
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.voting.commands import RecordRound, SaveCandidate, SaveElection

ASSEMBLY_NOTES = (
    "La coprésidence salue les adhérents présents, en salle et à distance, et remercie l’équipe bénévole : un "
    "club très suivi, un salon réussi, et un réseau qui n’a jamais compté autant d’organisations.",
    "Un adhérent demande que les ateliers aient lieu aussi le matin : le bureau en prend note.",
)
FORMER_AGENDA = (
    "Rapport moral",
    "Approbation des comptes",
    "Quitus au conseil d’administration",
    "Budget prévisionnel",
)

_OBJECTIVES_NOTE = (
    "Le rapport moral soumet au vote trois objectifs\u00a0: faire travailler les adhérents ensemble, aider les"
    " entreprises à grandir et à recruter, rendre la filière plus sobre."
)
_MAX_IN_ROOM = 48
_MAX_REMOTE = 12
_MAX_PROXIES = 8
_MAX_EXCUSED = 9


class _Dissent(NamedTuple):
    against: int = 0
    abstentions: int = 0


# The votes that are not in favour, for each resolution of the assembly in turn.
_DISSENT = (
    _Dissent(),
    _Dissent(),
    _Dissent(abstentions=2),
    _Dissent(against=1, abstentions=1),
    _Dissent(abstentions=1),
    _Dissent(),
    _Dissent(against=3, abstentions=4),
    _Dissent(against=5, abstentions=2),
    _Dissent(),
)
# The resolutions, counted from 0, after which a member leaves.
_DEPARTURE_RANK = 2
_DEPARTURE_WITH_PROXY_RANK = 4
_OUTGOING_LOT = 1  # counted from 0, like ``ELECTED_LOT``; an election counts its lot from 1


def simulate_assembly(meeting: LiveMeetingSimulator, random: Random, board: DemoBoard, convened_on: date) -> None:
    """Simulate an assembly: about sixty check-ins, proxies, departures, resolutions and a two-round election."""
    app = meeting.app
    meeting_id = meeting.meeting_id
    chair = board.people[0]
    election_id, candidates = _prepare_election(meeting, board, convened_on)
    resolutions = app.voting.create_resolutions_from_agenda(meeting_id)
    app.meetings.convene(meeting_id, on=convened_on)

    # The chair's organisation comes first, so that it is in the room.
    voters = [entry.party_id for entry in app.meetings.roll(meeting_id).entries if entry.may_vote]
    random.shuffle(voters)
    if chair.organisation_id in voters:
        voters.remove(chair.organisation_id)
        voters.insert(0, chair.organisation_id)

    room_count = min(_MAX_IN_ROOM, len(voters) // 2)
    remote_count = min(_MAX_REMOTE, len(voters) // 10)
    in_room_ids = voters[:room_count]
    remote_ids = voters[room_count : room_count + remote_count]
    _record_absences(meeting, voters[room_count + remote_count :], in_room_ids)

    meeting.check_in(remote_ids, meeting.time_at(18, 12), ParticipationMode.REMOTE)
    meeting.check_in(in_room_ids[:-2], meeting.time_at(18, 14))
    app.live_meeting.open_meeting(
        OpenLiveMeeting(
            meeting_id=meeting_id,
            chair_id=in_room_ids[0] if in_room_ids[0] == chair.organisation_id else None,
            chaired_by=chair.name,
            secretary=SECRETARY,
            tellers=f"{board.people[1].name}, {board.people[4].name}",
            at=meeting.time_at(18, 35),
        )
    )
    for text in (*ASSEMBLY_NOTES, _OBJECTIVES_NOTE):
        app.live_meeting.take_note(TakeNote(meeting_id=meeting_id, text=text))
    meeting.check_in(in_room_ids[-2:], meeting.time_at(18, 44))  # two latecomers

    _simulate_resolutions(meeting, resolutions, in_room_ids)
    _simulate_election(meeting, election_id, candidates, meeting.time_at(19, 58))

    app.live_meeting.check_out(
        MeetingCheckOut(meeting_id=meeting_id, party_id=remote_ids[-1], at=meeting.time_at(20, 16))
    )
    app.live_meeting.close_meeting(meeting_id, meeting.time_at(20, 24))
    meeting.write_minutes(chair.name)


def _record_absences(meeting: LiveMeetingSimulator, absent_ids: list[int], holder_ids: list[int]) -> None:
    """Record a proxy for the first absent members, two per holder, and excuse the next ones."""
    giver_ids = absent_ids[: min(_MAX_PROXIES, len(absent_ids) // 3)]
    for rank, giver_id in enumerate(giver_ids):
        meeting.app.proxies.record(
            RecordProxy(
                meeting_id=meeting.meeting_id,
                giver_id=giver_id,
                holder_id=holder_ids[rank // 2],
                dated_on=meeting.held_on - timedelta(days=6 + rank % 4),
                received_at=meeting.time_at(10, 3 * rank) - timedelta(days=4),
            )
        )

    if excused_ids := absent_ids[len(giver_ids) : len(giver_ids) + _MAX_EXCUSED]:
        meeting.excuse(excused_ids)


def _simulate_resolutions(meeting: LiveMeetingSimulator, resolution_ids: Sequence[int], in_room_ids: list[int]) -> None:
    """Vote on the resolutions. A member leaves after the third, and another, who gives a proxy, after the fifth."""
    votes: int | None = None
    for rank, resolution_id in enumerate(resolution_ids):
        dissent = _DISSENT[rank % len(_DISSENT)]
        opened_at = meeting.time_at(18, 50) + timedelta(minutes=7 * rank)
        votes = meeting.vote(
            resolution_id, opened_at, against=dissent.against, abstentions=dissent.abstentions, votes=votes
        )

        if rank in (_DEPARTURE_RANK, _DEPARTURE_WITH_PROXY_RANK):
            departure = MeetingCheckOut(
                meeting_id=meeting.meeting_id,
                party_id=in_room_ids[-3 - rank],
                holder_id=in_room_ids[-4 - rank] if rank == _DEPARTURE_WITH_PROXY_RANK else None,
                at=opened_at + timedelta(minutes=4),
            )
            meeting.app.live_meeting.check_out(departure)
            votes = None  # the next vote counts those present again


def simulate_older_assembly(meeting: LiveMeetingSimulator, random: Random, board: DemoBoard) -> None:
    """Simulate a short assembly with just over a third of the voters and a few resolutions."""
    app = meeting.app
    meeting_id = meeting.meeting_id
    chair = board.people[0].name

    for title in FORMER_AGENDA:
        text = get_standard_resolution_text(guess_subject(title), MeetingKind.ORDINARY)
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title, details=text))
    resolutions = app.voting.create_resolutions_from_agenda(meeting_id)
    app.meetings.convene(meeting_id, on=meeting.held_on - timedelta(days=22))

    voters = [entry.party_id for entry in app.meetings.roll(meeting_id).entries if entry.may_vote]
    meeting.check_in(random.sample(voters, k=len(voters) * 3 // 8), meeting.time_at(18, 10))
    app.live_meeting.open_meeting(
        OpenLiveMeeting(meeting_id=meeting_id, chaired_by=chair, secretary=SECRETARY, at=meeting.time_at(18, 35))
    )

    votes: int | None = None
    for rank, resolution_id in enumerate(resolutions):
        votes = meeting.vote(resolution_id, meeting.time_at(19, 15 * rank), abstentions=rank, votes=votes)

    app.live_meeting.close_meeting(meeting_id, meeting.time_at(20, 5))
    meeting.write_minutes(chair)
    enter_in_minute_book(meeting)


def prepare_next_assembly(app: Application, board: DemoBoard, meeting_id: int, today: date) -> None:
    """Add resolutions, the election of the outgoing third and the first proxies to the next assembly."""
    detail = app.meetings.detail(meeting_id)
    agenda_item_id = next((row.id for row in detail.agenda if row.ballot is Ballot.SECRET), None)
    outgoing = board.get_lot_members(_OUTGOING_LOT)
    election_id = app.voting.save_election(
        SaveElection(
            meeting_id=meeting_id,
            body_id=board.id,
            seats=len(outgoing),
            title="Élection au conseil d’administration",
            agenda_item_id=agenda_item_id,
            lot=_OUTGOING_LOT + 1,
        )
    )
    for rank, person in enumerate((*outgoing[:3], *board.others[-4:])):
        _add_candidate(app, election_id, person, today - timedelta(days=2 + rank))

    app.voting.create_resolutions_from_agenda(meeting_id)
    voters = [entry.party_id for entry in app.meetings.roll(meeting_id).entries if entry.may_vote]
    for rank, giver in enumerate(voters[5:8]):
        app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=giver, holder_id=voters[rank], dated_on=today))


def _prepare_election(meeting: LiveMeetingSimulator, board: DemoBoard, convened_on: date) -> tuple[int, list[int]]:
    """Create the election of a third of the board, with two more candidates than seats.

    Returns (election id, candidate ids).
    """
    app = meeting.app
    agenda = app.meetings.detail(meeting.meeting_id).agenda
    elected = board.get_lot_members(ELECTED_LOT)
    election_id = app.voting.save_election(
        SaveElection(
            meeting_id=meeting.meeting_id,
            body_id=board.id,
            seats=len(elected),
            title="Élection au conseil d’administration",
            agenda_item_id=next((row.id for row in agenda if row.ballot is Ballot.SECRET), None),
            lot=ELECTED_LOT + 1,
            mandate_ends_on=date(meeting.held_on.year + TERM_YEARS, 6, 12),
        )
    )

    people = (*elected, *board.others[-2:])
    return election_id, [
        _add_candidate(app, election_id, person, convened_on + timedelta(days=rank))
        for rank, person in enumerate(people)
    ]


def _add_candidate(app: Application, election_id: int, person: CommitteePersonChoice, on: date) -> int:
    return app.voting.save_candidate(
        SaveCandidate(
            election_id=election_id,
            person_id=person.person_id,
            organisation_id=person.organisation_id,
            received_on=on,
            statement="Je souhaite faire avancer la mutualisation entre adhérents.",
        )
    )


def _simulate_election(meeting: LiveMeetingSimulator, election_id: int, candidates: list[int], at: datetime) -> None:
    """Fill all seats but one in the first round, and the last one in the second, after a withdrawal."""
    voting = meeting.app.voting
    *elected_ids, runoff_winner_id, runoff_loser_id, withdrawn_id = candidates
    ballots = meeting.app.live_meeting.snapshot(meeting.meeting_id).votes
    votes_cast = ballots - 2  # one ballot is blank and one is null

    # Candidates get a falling percentage of the votes cast. The last three miss the absolute majority.
    percentages = {candidate_id: 88 - 5 * rank for rank, candidate_id in enumerate(elected_ids)}
    percentages |= {runoff_winner_id: 44, runoff_loser_id: 31, withdrawn_id: 12}
    votes = _compute_votes(votes_cast, percentages)

    first = voting.open_round(election_id, at)
    voting.record_round(RecordRound(round_id=first, ballot_count=ballots, blank_count=1, null_count=1, votes=votes))
    voting.close_round(first, at + timedelta(minutes=8))

    voting.withdraw_candidate(withdrawn_id)
    second = voting.open_round(election_id, at + timedelta(minutes=9))
    votes = _compute_votes(votes_cast, percentages={runoff_winner_id: 58, runoff_loser_id: 39})
    blank = ballots - sum(votes.values())
    voting.record_round(RecordRound(round_id=second, ballot_count=ballots, blank_count=blank, votes=votes))
    voting.close_round(second, at + timedelta(minutes=16))

    voting.close_election(election_id)


def _compute_votes(votes_cast: int, percentages: dict[int, int]) -> dict[int, int]:
    """Turn each candidate's percentage of the votes cast into a number of votes, rounded down."""
    return {candidate_id: votes_cast * percentage // 100 for candidate_id, percentage in percentages.items()}
