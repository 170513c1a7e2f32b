"""Test the effects that the answers of the statutes interview have on the next assembly."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from fractions import Fraction

import pytest

from secretariat.features.association.rules import MeetingKind, Territory, resolve_statutes
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.statutes.effects import StatutesScenario, compute_statute_effects

pytestmark = pytest.mark.quick


def test_share_needed_to_request_an_assembly_is_taken_of_all_members_not_only_voters() -> None:
    day = date(2027, 6, 17)
    rules = replace(resolve_statutes((), next(iter(MeetingKind)), day), request_share=Fraction(1, 4))
    roll = [
        RollEntry(
            membership_id=index,
            party_id=index,
            number=str(index),
            name="",
            sort_key="",
            representative="",
            college="",
            votes=int(index < 12),
            may_vote=index < 12,
        )
        for index in range(20)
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

    # A quarter of the 20 members, not of the 12 voters.
    assert compute_statute_effects(case)["convener"].detail.split()[0] == "5"
