"""Test presence and quorum at a given moment of a meeting, and that no voting rule uses a float."""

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


def build_roll(count: int, without_vote: int = 0, votes: int = 1) -> tuple[RollEntry, ...]:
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


def build_electors(entries: tuple[RollEntry, ...]) -> list[Elector]:
    return [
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


def compute_snapshot(
    entries: tuple[RollEntry, ...],
    statutes: Statutes,
    movements: list[MovementEvent],
    proxies: list[ReceivedProxy],
    at: datetime = OPENING,
) -> PresenceSnapshot:
    return compute_presence_snapshot(
        at=at,
        electors=build_electors(entries),
        movements=movements,
        proxies=proxies,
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


def build_proxy(id_: int, giver: int, holder: int) -> ReceivedProxy:
    return ReceivedProxy(id=id_, giver_id=giver, holder_id=holder, received_at=EARLIER + timedelta(seconds=id_))


ROOM = range(10, 41)
REMOTE = range(50, 62)
GIVERS = range(70, 79)
# Members 10 and 11, who leave, hold three proxies in all. The other proxies are held by members who stay.
HOLDERS = (10, 10, 11, 20, 21, 22, 23, 24, 25)


def test_an_assembly_of_184_reaches_its_quorum_then_loses_it() -> None:
    entries = build_roll(184, without_vote=6)
    statutes = usual_statutes(quorum=Fraction(1, 4), quorum_base=QuorumBase.ROLL_UP_TO_DATE)
    movements = [arrival(party) for party in ROOM] + [arrival(party, ParticipationMode.REMOTE) for party in REMOTE]
    proxies = [build_proxy(id_, giver, holder) for id_, (giver, holder) in enumerate(zip(GIVERS, HOLDERS, strict=True))]

    # 31 in the room, 12 remote and 9 represented make 52, where 45 are needed.
    at_opening = compute_snapshot(entries, statutes, movements, proxies).quorum
    assert (at_opening.base, at_opening.threshold) == (178, 45)
    assert (at_opening.room, at_opening.remote, at_opening.represented) == (31, 12, 9)
    assert at_opening.counted == 52
    assert at_opening.is_reached

    present_only = usual_statutes(
        quorum=Fraction(1, 4), quorum_base=QuorumBase.ROLL_UP_TO_DATE, quorum_counts_represented=False
    )
    without_proxies = compute_snapshot(entries, present_only, movements, proxies).quorum
    assert without_proxies.counted == 43
    assert not without_proxies.is_reached

    # Ten members leave, with three proxies.
    departures = [departure(party, 60) for party in range(10, 20)]
    later = compute_snapshot(entries, statutes, movements + departures, proxies, OPENING + timedelta(minutes=60)).quorum
    assert (later.room + later.remote, later.represented, later.counted) == (33, 6, 39)
    assert not later.is_reached


def test_remote_members_do_not_count_for_the_quorum_if_the_statutes_exclude_them() -> None:
    entries = build_roll(10)
    statutes = usual_statutes(quorum=Fraction(1, 2), quorum_counts_remote=False)
    movements = [arrival(party) for party in range(1, 5)] + [
        arrival(party, ParticipationMode.REMOTE) for party in range(5, 8)
    ]
    snapshot = compute_snapshot(entries, statutes, movements, [])
    assert snapshot.quorum.counted == 4
    assert not snapshot.quorum.is_reached
    assert snapshot.votes == 7


def test_attendance_equal_to_the_quorum_has_a_margin_of_zero() -> None:
    arrivals = [arrival(party) for party in range(1, 6)]
    snapshot = compute_snapshot(build_roll(10), usual_statutes(quorum=Fraction(1, 2)), arrivals, [])
    assert snapshot.quorum.margin == 0


def test_quorum_based_on_votes_counts_weighted_votes() -> None:
    snapshot = compute_snapshot(
        build_roll(4, votes=3),
        usual_statutes(quorum=Fraction(1, 2), quorum_base=QuorumBase.VOTES),
        [arrival(1), arrival(2)],
        [],
    )
    assert (snapshot.quorum.base, snapshot.quorum.threshold, snapshot.quorum.counted) == (12, 6, 6)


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
    movements = [
        MovementEvent(
            party_id=party,
            kind=MovementKind.ARRIVED if comes else MovementKind.LEFT,
            mode=mode,
            at=OPENING + timedelta(minutes=at),
        )
        for party, mode, comes, at in moves
    ]
    proxies = [build_proxy(id_, giver, holder) for id_, (giver, holder) in enumerate(proxy_forms) if giver != holder]
    at = OPENING + timedelta(minutes=minute)

    snapshot = compute_snapshot(build_roll(12, without_vote=3), usual_statutes(quorum=quorum), movements, proxies, at)
    assert not set(snapshot.present) & set(snapshot.represented)
    assert set(snapshot.represented.values()) <= set(snapshot.present)
    assert snapshot.votes <= 9  # three of the twelve members have no vote
    assert sum(snapshot.votes_of(party) for party in snapshot.present) == snapshot.votes
    room_votes = count_votes_by(snapshot, ParticipationMode.ROOM)
    remote_votes = count_votes_by(snapshot, ParticipationMode.REMOTE)
    proxy_votes = sum(snapshot.electors[party].votes for party in snapshot.represented)
    assert snapshot.votes == room_votes + remote_votes + proxy_votes

    # What comes later never changes what was true before.
    later = MovementEvent(
        party_id=4, kind=MovementKind.ARRIVED, mode=ParticipationMode.ROOM, at=at + timedelta(minutes=1)
    )
    assert (
        compute_snapshot(
            build_roll(12, without_vote=3), usual_statutes(quorum=quorum), [*movements, later], proxies, at
        )
        == snapshot
    )


def _list_rule_files() -> list[Path]:
    paths: list[Path] = []
    for module in (association_rules, proxies_rules, sitting_rules, voting_rules):
        path = Path(module.__file__ or "")
        paths += sorted(path.parent.glob("*.py")) if path.name == "__init__.py" else [path]
    return paths


@pytest.mark.parametrize("file", _list_rule_files(), ids=lambda path: f"{path.parent.parent.name}-{path.stem}")
def test_voting_rules_use_no_float(file: Path) -> None:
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
def test_advance_voter_counts_once_for_the_quorum_and_only_if_the_statutes_allow_it(
    rules: dict[str, bool], counted: int, advance: int
) -> None:
    """Members 1, 2 and 3 are present. Advance votes come from 3, 4 (represented by 1), 5, and 9 (a non-voter)."""
    entries = (*build_roll(8), *build_roll(9, without_vote=9)[8:])
    statutes = replace(usual_statutes(quorum=Fraction(1, 2), proxies_allowed=True), **rules)

    snapshot = compute_presence_snapshot(
        at=OPENING,
        electors=build_electors(entries),
        movements=[arrival(1), arrival(2), arrival(3)],
        proxies=[build_proxy(1, giver=4, holder=1)],
        statutes=statutes,
        figures=compute_quorum_figures(entries, statutes),
        opened_at=OPENING,
        advance={3, 4, 5, 9},
    )

    assert (snapshot.quorum.counted, snapshot.quorum.advance) == (counted, advance)
