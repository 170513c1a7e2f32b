"""Test the warnings shown before an assembly that could be taken over."""

from __future__ import annotations

from datetime import date
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.i18n import Reason
from secretariat.features.meetings.rules.electoral_roll import build_electoral_roll
from secretariat.features.meetings.rules.takeover_warnings import find_takeover_warnings
from tests.helpers.rules.roll import DAY, voter
from tests.helpers.statutes import usual_statutes

pytestmark = pytest.mark.quick

LONG_AGO = date(2020, 1, 1)


def find_warnings(count: int, recent: int = 0, proxies: dict[int, int] | None = None, **rules: object) -> list[Reason]:
    """Return the warnings for ``count`` voters, of whom ``recent`` joined lately.

    By default, they start at a tenth of recent voters and at a twentieth of the votes held by proxy.
    """
    voters = [voter(rank) for rank in range(1, count + 1)]
    statutes = usual_statutes(**rules)  # type: ignore[arg-type]
    roll = build_electoral_roll(voters, reference_on=DAY, requires_up_to_date=True)
    joined = {rank: date(2027, 5, 1) if rank <= recent else LONG_AGO for rank in range(1, count + 1)}
    return list(find_takeover_warnings(roll, statutes, held_on=DAY, joined=joined, proxies=proxies or {}))


def test_surge_of_admissions_gives_a_warning_from_the_threshold_of_the_statutes() -> None:
    assert find_warnings(100, recent=9) == []
    ((message, values),) = find_warnings(100, recent=10)
    assert message.startswith("Voters who joined since")
    assert values == {"date": "17/03/2027", "count": 10, "total": 100}


def test_warning_about_admissions_can_be_switched_off() -> None:
    assert find_warnings(100, recent=100, admissions_watch=None) == []


@pytest.mark.parametrize(("joined_on", "is_recent"), [(date(2027, 3, 17), False), (date(2027, 3, 18), True)])
def test_a_voter_is_recent_under_three_months_before_the_meeting(joined_on: date, is_recent: bool) -> None:
    roll = build_electoral_roll([voter(1)], reference_on=DAY, requires_up_to_date=True)
    warnings = find_takeover_warnings(roll, usual_statutes(), held_on=DAY, joined={1: joined_on}, proxies={})
    assert bool(warnings) == is_recent


def test_warning_about_concentrated_proxies_gives_the_holder_and_the_votes() -> None:
    # Voters 2 to 5 give their proxies to voter 1.
    proxies = dict.fromkeys(range(2, 6), 1)
    assert find_warnings(100, proxies=proxies) == []
    ((message, values),) = find_warnings(100, proxies={**proxies, 6: 1})
    assert message.startswith("Proxies in the hands of")
    assert values == {"name": "Société 1", "count": 5, "votes": 5, "total": 100}


def test_warning_about_proxies_can_be_switched_off() -> None:
    assert find_warnings(100, proxies=dict.fromkeys(range(2, 7), 1), proxies_watch=None) == []


def test_proxy_of_a_non_voter_does_not_count_towards_the_warning() -> None:
    assert find_warnings(10, proxies={99: 1}, proxies_watch=Fraction(1, 100)) == []


def test_members_awaiting_the_board_are_counted() -> None:
    roll = build_electoral_roll(
        [voter(1), voter(2, is_admission_decided=False)],
        reference_on=DAY,
        requires_up_to_date=True,
        admissions_by_board=True,
    )
    assert [entry.may_vote for entry in roll] == [True, False]
    ((message, values),) = find_takeover_warnings(roll, usual_statutes(), held_on=DAY, joined={}, proxies={})
    assert message.startswith("Members whom the board")
    assert values == {"count": 1}


@given(st.integers(1, 60), st.data())
def test_share_of_recent_members_is_compared_exactly_with_the_threshold(count: int, data: st.DataObject) -> None:
    recent = data.draw(st.integers(0, count))
    share = Fraction(data.draw(st.integers(1, 20)), 20)
    result = find_warnings(count, recent=recent, admissions_watch=share)
    assert bool(result) == (recent > 0 and Fraction(recent, count) >= share)
