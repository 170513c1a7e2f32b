"""Test which proxies count, under each rule of the statutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.association.rules import BlankProxyPolicy, HolderDeparturePolicy, Statutes
from secretariat.features.meetings.rules.proxies import (
    Handover,
    ProxyContext,
    ProxyStatus,
    ReceivedProxy,
    evaluate_proxies,
)
from secretariat.features.meetings.rules.stays import Stay
from tests.helpers.statutes import usual_statutes

pytestmark = pytest.mark.quick

NOON = datetime(2027, 6, 17, 12, tzinfo=UTC)
PRESIDENT = 1

# Three members who hold proxies.
A = 2
B = 3
C = 4
GIVERS = range(10, 40)
HOLDERS = [None, PRESIDENT, A, B, C, 20, 21]
VOTERS = frozenset({PRESIDENT, A, B, C, *GIVERS})


def build_proxy(
    id_: int, holder: int | None, giver: int | None = None, minutes: int | None = None, **more: object
) -> ReceivedProxy:
    """Build a proxy; by default, proxy 1 is from the first of ``GIVERS`` and received at 12:01, and so on."""
    received = NOON + timedelta(minutes=id_ if minutes is None else minutes)
    values: dict[str, object] = {"dated_on": date(2027, 6, 10), **more}
    return ReceivedProxy(id=id_, giver_id=giver or 9 + id_, holder_id=holder, received_at=received, **values)  # type: ignore[arg-type]


def make_context(
    statutes: Statutes | None = None, present: tuple[int, ...] = (PRESIDENT, A, B, C), **more: object
) -> ProxyContext:
    stays = {party: Stay() for party in present}
    values: dict[str, object] = {"president_id": PRESIDENT, "stays": stays, **more}
    return ProxyContext(statutes=statutes or usual_statutes(), voter_ids=VOTERS, **values)  # type: ignore[arg-type]


def proxy_statuses(proxies: list[ReceivedProxy], context: ProxyContext, position: int = 0) -> dict[int, ProxyStatus]:
    return {verdict.proxy_id: verdict.standing for verdict in evaluate_proxies(proxies, context, position)}


NAMED = [
    build_proxy(1, A),
    build_proxy(2, A),
    build_proxy(3, A),
    build_proxy(4, B),
    build_proxy(5, B),
    build_proxy(6, C),
]
BLANK = [build_proxy(7, None), build_proxy(8, None), build_proxy(9, None)]


def test_blank_proxies_go_to_the_president_up_to_the_limit() -> None:
    """A's third proxy and the third blank one exceed the limit of two."""
    statuses = proxy_statuses(NAMED + BLANK, make_context(usual_statutes(blank_proxies=BlankProxyPolicy.TO_PRESIDENT)))
    assert sum(status is ProxyStatus.COUNTS for status in statuses.values()) == 7
    assert [id_ for id_, status in statuses.items() if status is ProxyStatus.UNUSED] == [3, 9]


def test_blank_proxies_do_not_count_when_the_statutes_make_them_void() -> None:
    statuses = proxy_statuses(NAMED + BLANK, make_context(usual_statutes(blank_proxies=BlankProxyPolicy.VOID)))
    assert sum(status is ProxyStatus.COUNTS for status in statuses.values()) == 5
    assert [statuses[id_] for id_ in (7, 8, 9)] == [ProxyStatus.BLANK_VOID] * 3


def test_president_can_be_exempt_from_the_proxy_limit() -> None:
    rules = usual_statutes(blank_proxies=BlankProxyPolicy.TO_PRESIDENT, president_is_capped=False)
    statuses = proxy_statuses(NAMED + BLANK, make_context(rules))
    assert sum(status is ProxyStatus.COUNTS for status in statuses.values()) == 8


def test_proxy_over_the_limit_can_be_reassigned() -> None:
    assert proxy_statuses(NAMED, make_context())[3] is ProxyStatus.UNUSED
    handover = Handover(holder_id=C, position=0, entered_at=NOON + timedelta(hours=1))
    reassigned = replace(NAMED[2], handovers=(handover,))
    assert proxy_statuses([*NAMED[:2], reassigned, *NAMED[3:]], make_context())[3] is ProxyStatus.COUNTS


def test_proxy_over_the_limit_at_the_opening_stays_unused_when_another_lapses() -> None:
    stays = make_context().stays | {NAMED[0].giver_id: Stay(arrives=2)}
    statuses = proxy_statuses(NAMED, make_context(stays=stays), 2)
    assert (statuses[1], statuses[2], statuses[3]) == (ProxyStatus.FALLEN, ProxyStatus.COUNTS, ProxyStatus.UNUSED)


def test_proxy_does_not_count_again_when_its_giver_arrives_and_leaves() -> None:
    proxy = NAMED[5]
    context = make_context(stays=make_context().stays | {proxy.giver_id: Stay(leaves=2)})
    assert proxy_statuses([proxy], context)[6] is ProxyStatus.FALLEN
    assert proxy_statuses([proxy], context, 3)[6] is ProxyStatus.FALLEN


def test_proxy_given_on_leaving_counts_although_its_giver_had_arrived() -> None:
    proxy = build_proxy(1, A, position=2)
    context = make_context(stays=make_context().stays | {proxy.giver_id: Stay(leaves=2)}, due_at=NOON)
    assert proxy_statuses([proxy], context, 1) == {}
    assert proxy_statuses([proxy], context, 2)[1] is ProxyStatus.COUNTS


def test_latest_proxy_of_a_giver_wins() -> None:
    older = build_proxy(1, A, giver=10)
    newer = build_proxy(2, B, giver=10, dated_on=date(2027, 6, 12))
    assert proxy_statuses([newer, older], make_context()) == {1: ProxyStatus.REPLACED, 2: ProxyStatus.COUNTS}


def test_proxies_of_the_same_day_to_different_holders_are_both_void() -> None:
    twins = [build_proxy(1, A, giver=10), build_proxy(2, B, giver=10)]
    assert set(proxy_statuses(twins, make_context()).values()) == {ProxyStatus.CONTRADICTED}


def test_proxy_entered_twice_counts_once() -> None:
    """A proxy received by e-mail and again by post still gives the member a vote."""
    twice = [build_proxy(1, A, giver=10), build_proxy(2, A, giver=10)]
    assert proxy_statuses(twice, make_context()) == {1: ProxyStatus.REPLACED, 2: ProxyStatus.COUNTS}


@pytest.mark.parametrize(
    ("proxy", "rules", "expected"),
    [
        (build_proxy(1, A, giver=99), usual_statutes(), ProxyStatus.GIVER_REFUSED),
        (build_proxy(1, 99), usual_statutes(), ProxyStatus.HOLDER_REFUSED),
        (build_proxy(1, 99), usual_statutes(proxies_members_only=False), ProxyStatus.EXPECTED),
        (build_proxy(1, A), usual_statutes(proxies_allowed=False), ProxyStatus.FORBIDDEN),
        (build_proxy(1, 20), usual_statutes(), ProxyStatus.EXPECTED),
        (build_proxy(1, None), usual_statutes(blank_proxies=BlankProxyPolicy.SHARED), ProxyStatus.IN_POT),
        (build_proxy(1, A, is_withdrawn=True), usual_statutes(), ProxyStatus.WITHDRAWN),
    ],
    ids=[
        "giver is no voter",
        "holder is no voter",
        "outside holder allowed",
        "proxies forbidden",
        "holder not arrived",
        "blank and shared",
        "withdrawn",
    ],
)
def test_proxy_status_names_the_rule_that_applies(proxy: ReceivedProxy, rules: Statutes, expected: ProxyStatus) -> None:
    assert proxy_statuses([proxy], make_context(rules))[1] is expected


def test_proxy_received_after_the_deadline_is_late() -> None:
    assert proxy_statuses([build_proxy(1, A)], make_context(due_at=NOON))[1] is ProxyStatus.LATE


@pytest.mark.parametrize(
    ("leaves", "away", "back"),
    [
        (HolderDeparturePolicy.LAPSE, ProxyStatus.LAPSED, ProxyStatus.LAPSED),
        (HolderDeparturePolicy.SUSPEND, ProxyStatus.SUSPENDED, ProxyStatus.COUNTS),
        (HolderDeparturePolicy.PASS_ON, ProxyStatus.TO_REASSIGN, ProxyStatus.TO_REASSIGN),
    ],
)
def test_statutes_decide_what_happens_to_a_proxy_when_its_holder_leaves(
    leaves: HolderDeparturePolicy, away: ProxyStatus, back: ProxyStatus
) -> None:
    context = make_context(usual_statutes(holder_leaves=leaves), stays={A: Stay(leaves=2, arrives=3)})
    statuses = [proxy_statuses([build_proxy(1, A)], context, position)[1] for position in (1, 2, 3)]
    assert statuses == [ProxyStatus.COUNTS, away, back]


def test_reassigned_proxy_ranks_after_those_the_new_holder_already_has() -> None:
    direct = build_proxy(7, B, position=2)
    passed = replace(build_proxy(1, A), handovers=(Handover(holder_id=B, position=4, entered_at=NOON),))
    stays = make_context().stays | {A: Stay(leaves=3)}
    context = make_context(usual_statutes(holder_leaves=HolderDeparturePolicy.PASS_ON, max_proxies=1), stays=stays)

    assert proxy_statuses([passed, direct], context, 3)[1] is ProxyStatus.TO_REASSIGN
    assert proxy_statuses([passed, direct], context, 4) == {1: ProxyStatus.UNUSED, 7: ProxyStatus.COUNTS}


def test_represented_holder_passes_a_proxy_on_only_if_the_statutes_allow_it() -> None:
    direct = build_proxy(1, B, giver=A)
    held = build_proxy(2, A, giver=11)
    context = make_context(present=(B,))
    assert proxy_statuses([direct, held], context)[2] is ProxyStatus.EXPECTED

    context = replace(context, statutes=replace(context.statutes, proxies_pass_on=True))
    assert proxy_statuses([direct, held], context)[2] is ProxyStatus.COUNTS
    assert {verdict.holder_id for verdict in evaluate_proxies([direct, held], context)} == {B}


@given(
    st.lists(st.tuples(st.sampled_from(GIVERS), st.sampled_from(HOLDERS), st.integers(0, 90))),
    st.sampled_from(list(BlankProxyPolicy)),
    st.one_of(st.none(), st.integers(0, 3)),
    st.dictionaries(st.sampled_from([A, B, *GIVERS]), st.tuples(st.integers(0, 6), st.integers(1, 6)), max_size=8),
    st.integers(0, 7),
)
def test_proxy_never_counts_twice_or_beyond_the_limit(
    proxy_forms: list[tuple[int, int | None, int]],
    blank: BlankProxyPolicy,
    limit: int | None,
    visits: dict[int, tuple[int, int]],
    position: int,
) -> None:
    proxies = [
        build_proxy(number, holder, giver=giver, minutes=minutes, dated_on=date(2027, 6, 1 + minutes % 20))
        for number, (giver, holder, minutes) in enumerate(proxy_forms, start=1)
        if holder != giver
    ]
    stays = {party: Stay(arrives=arrives, leaves=leaves) for party, (arrives, leaves) in visits.items()}
    context = make_context(usual_statutes(blank_proxies=blank, max_proxies=limit), stays=make_context().stays | stays)

    counting = [verdict for verdict in evaluate_proxies(proxies, context, position) if verdict.counts]
    assert len({verdict.giver_id for verdict in counting}) == len(counting)
    assert all(not context.is_present(verdict.giver_id, position) for verdict in counting)
    assert all(
        verdict.holder_id is not None and context.is_present(verdict.holder_id, position) for verdict in counting
    )
    for holder in {verdict.holder_id for verdict in counting}:
        assert limit is None or sum(verdict.holder_id == holder for verdict in counting) <= limit
