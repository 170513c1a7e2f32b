"""What the answers of the interview give for the next assembly."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from fractions import Fraction

import pytest

from secretariat.features.association.rules import MeetingKind, Territory, resolve_statutes
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.statutes.text import StatutesScenario, compute_statute_effects

pytestmark = pytest.mark.quick


def test_a_quarter_of_the_members_is_taken_of_all_of_them_and_not_of_those_who_vote() -> None:
    day = date(2027, 6, 17)
    rules = replace(resolve_statutes((), next(iter(MeetingKind)), day), request_share=Fraction(1, 4))
    roll = [
        RollEntry(
            membership_id=at,
            party_id=at,
            number=str(at),
            name="",
            sort_key="",
            representative="",
            college="",
            votes=int(at < 12),
            may_vote=at < 12,
        )
        for at in range(20)
    ]
    case = StatutesScenario(
        held_on=day,
        territory=Territory.METROPOLE,
        ordinary=rules,
        extraordinary=rules,
        board=rules,
        roll=roll,
        extraordinary_roll=roll,
        board_count=0,
    )
    assert compute_statute_effects(case)["convener"].detail.split()[0] == "5"
