"""What is true at a moment of a sitting: a worked example, and what holds for any roll and any comings and goings."""

from __future__ import annotations

import ast
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from fractions import Fraction
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

import secretariat.features.association.rules as association_rules
import secretariat.features.meetings.rules.presence as sitting_rules
import secretariat.features.meetings.rules.proxies as proxies_rules
import secretariat.features.meetings.voting.rules as voting_rules
from secretariat.features.association.rules import QuorumBase, Statutes
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.presence import (
    Elector,
    MovementEvent,
    MovementKind,
    ParticipationMode,
    PresenceSnapshot,
    compute_presence_snapshot,
)
from secretariat.features.meetings.rules.proxies import ReceivedProxy
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from tests.helpers.statutes import usual_statutes

pytestmark = pytest.mark.quick

OPENING = datetime(2027, 6, 17, 16, 30, tzinfo=UTC)
EARLIER = OPENING - timedelta(hours=5)


def count_votes_by(attendance: PresenceSnapshot, mode: ParticipationMode) -> int:
    """Return the votes of the members attending in one mode, excluding proxies."""
    party_ids = [party_id for party_id, party_mode in attendance.present.items() if party_mode is mode]
    return sum(attendance.electors[party_id].votes for party_id in party_ids)


def roll(count: int, without_vote: int = 0, votes: int = 1) -> tuple[RollEntry, ...]:
    return tuple(
        RollEntry(
            membership_id=rank,
            party_id=rank,
            number=f"{rank:04d}",
            name=f"Membre {rank}",
            sort_key=f"{rank:04d}",
            representative="",
            college="",
            votes=votes if rank > without_vote else 0,
            may_vote=rank > without_vote,
            reasons=() if rank > without_vote else (("2027 dues unpaid", {}),),
        )
        for rank in range(1, count + 1)
    )


def moment(
    entries: tuple[RollEntry, ...],
    statutes: Statutes,
    steps: list[MovementEvent],
    pouvoirs: list[ReceivedProxy],
    at: datetime = OPENING,
) -> PresenceSnapshot:
    electors = [
        Elector(
            party_id=entry.party_id,
            number=entry.number,
            name=entry.name,
            sort_key=entry.sort_key,
            representative="",
            college="",
            votes=entry.votes,
            may_vote=entry.may_vote,
        )
        for entry in entries
    ]
    return compute_presence_snapshot(
        at=at,
        electors=electors,
        movements=steps,
        proxies=pouvoirs,
        statutes=statutes,
        figures=compute_quorum_figures(entries, statutes),
        opened_at=OPENING,
    )


def arrival(party_id: int, mode: ParticipationMode = ParticipationMode.ROOM, minutes: int = -10) -> MovementEvent:
    return MovementEvent(
        party_id=party_id, kind=MovementKind.ARRIVED, mode=mode, at=OPENING + timedelta(minutes=minutes)
    )


def departure(party_id: int, minutes: int) -> MovementEvent:
    at = OPENING + timedelta(minutes=minutes)
    return MovementEvent(party_id=party_id, kind=MovementKind.LEFT, mode=ParticipationMode.ROOM, at=at)


def given_to(id_: int, giver: int, holder: int) -> ReceivedProxy:
    return ReceivedProxy(id=id_, giver_id=giver, holder_id=holder, received_at=EARLIER + timedelta(seconds=id_))


ROOM = range(10, 41)
REMOTE = range(50, 62)
GIVERS = range(70, 79)
# Two of those in the room hold three pouvoirs in all, the others are spread over those who stay.
HOLDERS = (10, 10, 11, 20, 21, 22, 23, 24, 25)


def test_an_assembly_of_184_reaches_its_quorum_then_loses_it() -> None:
    """Base 178, quorum 45; 31 + 12 + 9 = 52 reached; 43 present only: not; ten leave: 39, lost."""
    entries = roll(184, without_vote=6)
    statutes = usual_statutes(quorum=Fraction(1, 4), quorum_base=QuorumBase.ROLL_UP_TO_DATE)
    steps = [arrival(party) for party in ROOM] + [arrival(party, ParticipationMode.REMOTE) for party in REMOTE]
    pouvoirs = [given_to(id_, giver, holder) for id_, (giver, holder) in enumerate(zip(GIVERS, HOLDERS, strict=True))]
    now = moment(entries, statutes, steps, pouvoirs).quorum
    assert (now.base, now.threshold) == (178, 45)
    assert (now.room, now.remote, now.represented, now.counted, now.is_reached) == (31, 12, 9, 52, True)
    present_only = usual_statutes(
        quorum=Fraction(1, 4), quorum_base=QuorumBase.ROLL_UP_TO_DATE, quorum_counts_represented=False
    )
    alone = moment(entries, present_only, steps, pouvoirs).quorum
    assert (alone.counted, alone.is_reached) == (43, False)
    departures = [departure(party, 60) for party in range(10, 20)]
    later = moment(entries, statutes, steps + departures, pouvoirs, OPENING + timedelta(minutes=60)).quorum
    assert (later.room + later.remote, later.represented, later.counted, later.is_reached) == (33, 6, 39, False)


def test_those_at_a_distance_count_only_where_the_statutes_say_so() -> None:
    entries = roll(10)
    statutes = usual_statutes(quorum=Fraction(1, 2), quorum_counts_remote=False)
    steps = [arrival(party) for party in range(1, 5)] + [
        arrival(party, ParticipationMode.REMOTE) for party in range(5, 8)
    ]
    now = moment(entries, statutes, steps, [])
    assert (now.quorum.counted, now.quorum.is_reached, now.votes) == (4, False, 7)


def test_a_quorum_exactly_reached_is_reached() -> None:
    assert (
        moment(
            roll(10), usual_statutes(quorum=Fraction(1, 2)), [arrival(party) for party in range(1, 6)], []
        ).quorum.margin
        == 0
    )


def test_votes_weigh_in_the_quorum_where_they_are_its_base() -> None:
    now = moment(
        roll(4, votes=3),
        usual_statutes(quorum=Fraction(1, 2), quorum_base=QuorumBase.VOTES),
        [arrival(1), arrival(2)],
        [],
    )
    assert (now.quorum.base, now.quorum.threshold, now.quorum.counted) == (12, 6, 6)


MOVES = st.lists(
    st.tuples(st.integers(1, 12), st.sampled_from(list(ParticipationMode)), st.booleans(), st.integers(-60, 120)),
    max_size=40,
)
PROXY_FORMS = st.lists(st.tuples(st.integers(1, 12), st.integers(1, 12)), max_size=14)


@given(
    MOVES, PROXY_FORMS, st.integers(-60, 180), st.sampled_from([None, Fraction(1, 4), Fraction(1, 2), Fraction(2, 3)])
)
def test_votes_never_exceed_the_roll_and_nobody_is_counted_twice(
    moves: list[tuple[int, ParticipationMode, bool, int]],
    proxy_forms: list[tuple[int, int]],
    minute: int,
    quorum: Fraction | None,
) -> None:
    steps = [
        MovementEvent(
            party_id=party,
            kind=MovementKind.ARRIVED if comes else MovementKind.LEFT,
            mode=mode,
            at=OPENING + timedelta(minutes=at),
        )
        for party, mode, comes, at in moves
    ]
    pouvoirs = [given_to(id_, giver, holder) for id_, (giver, holder) in enumerate(proxy_forms) if giver != holder]
    at = OPENING + timedelta(minutes=minute)
    now = moment(roll(12, without_vote=3), usual_statutes(quorum=quorum), steps, pouvoirs, at)
    assert not set(now.present) & set(now.represented)
    assert set(now.represented.values()) <= set(now.present)
    assert now.votes <= 9
    assert sum(now.votes_of(party) for party in now.present) == now.votes
    assert now.votes == count_votes_by(now, ParticipationMode.ROOM) + count_votes_by(
        now, ParticipationMode.REMOTE
    ) + sum(now.electors[party].votes for party in now.represented)
    # What comes later never changes what was true before.
    later = MovementEvent(
        party_id=4, kind=MovementKind.ARRIVED, mode=ParticipationMode.ROOM, at=at + timedelta(minutes=1)
    )
    assert moment(roll(12, without_vote=3), usual_statutes(quorum=quorum), [*steps, later], pouvoirs, at) == now


def _files() -> list[Path]:
    paths: list[Path] = []
    for module in (association_rules, proxies_rules, sitting_rules, voting_rules):
        path = Path(module.__file__ or "")
        paths += sorted(path.parent.glob("*.py")) if path.name == "__init__.py" else [path]
    return paths


@pytest.mark.parametrize("file", _files(), ids=lambda path: f"{path.parent.parent.name}-{path.stem}")
def test_no_rule_of_votes_uses_a_float(file: Path) -> None:
    tree = ast.parse(file.read_text(encoding="utf-8"))
    floats = [
        node.lineno
        for node in ast.walk(tree)
        if (isinstance(node, ast.Constant) and isinstance(node.value, float))
        or (isinstance(node, ast.Name) and node.id == "float")
        or (isinstance(node, ast.BinOp) and isinstance(node.op, ast.Div) and "Fraction" not in ast.unparse(node))
    ]
    assert floats == []


@pytest.mark.parametrize(
    ("rules", "counted", "advance"),
    [
        ({}, 4, 0),
        ({"quorum_counts_advance": True}, 5, 2),
        ({"quorum_counts_advance": True, "advance_vote_prevails": False}, 5, 1),
        ({"quorum_counts_advance": True, "quorum_counts_represented": False}, 5, 2),
    ],
)
def test_who_voted_in_advance_counts_once_and_only_where_the_statutes_say_so(
    rules: dict[str, bool], counted: int, advance: int
) -> None:
    """One to three are there; one of them voted before, as did 4, whom 1 represents, 5, and 9 without a vote."""
    entries = (*roll(8), *roll(9, without_vote=9)[8:])
    statutes = replace(usual_statutes(quorum=Fraction(1, 2), proxies_allowed=True), **rules)
    electors = [
        Elector(
            party_id=entry.party_id,
            number=entry.number,
            name=entry.name,
            sort_key=entry.sort_key,
            representative="",
            college="",
            votes=entry.votes,
            may_vote=entry.may_vote,
        )
        for entry in entries
    ]
    now = compute_presence_snapshot(
        at=OPENING,
        electors=electors,
        movements=[arrival(1), arrival(2), arrival(3)],
        proxies=[given_to(1, giver=4, holder=1)],
        statutes=statutes,
        figures=compute_quorum_figures(entries, statutes),
        opened_at=OPENING,
        advance={3, 4, 5, 9},
    )
    assert (now.quorum.counted, now.quorum.advance) == (counted, advance)
