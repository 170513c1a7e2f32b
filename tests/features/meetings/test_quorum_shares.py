"""Test the shares that statutes may give as a quorum."""

from fractions import Fraction

import pytest

from secretariat.features.meetings.minutes.rules.number_spelling import spell_fraction_with_article
from secretariat.features.meetings.statutes.rules.blanks import MAJORITY, SHARES


@pytest.mark.parametrize("percent", [2, 15, 30, 33, 40, 45, 51, 66, 90])
def test_a_quorum_given_as_a_percentage_can_be_chosen_and_is_printed_as_one(percent: int) -> None:
    share = Fraction(percent, 100)

    assert str(share) in SHARES
    assert spell_fraction_with_article(share).split() == [str(percent), "%"]


@pytest.mark.parametrize("share", ["4/5", "11/20", "51/100"])
def test_an_unusual_majority_can_be_chosen(share: str) -> None:
    assert (share, False) in MAJORITY.options
