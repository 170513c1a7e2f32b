"""Test the shares that statutes may give as a quorum."""

from fractions import Fraction

import pytest

from secretariat.features.meetings.minutes.rules.number_spelling import spell_fraction_with_article
from secretariat.features.meetings.statutes.rules.blanks import SHARES


@pytest.mark.parametrize("percent", [15, 30, 35, 40])
def test_a_quorum_given_as_a_percentage_can_be_chosen_and_is_printed_as_one(percent: int) -> None:
    share = Fraction(percent, 100)

    assert str(share) in SHARES
    assert spell_fraction_with_article(share).split() == [str(percent), "%"]
