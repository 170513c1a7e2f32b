"""Test the collected share of a campaign."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction

import pytest

from secretariat.features.dues.rows.campaigns import CampaignFigures
from secretariat.features.dues.rows.dues import DuesTotal

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("collected", "hundredths"), [("0", 0), ("889.90", 88), ("999.99", 99), ("1000", 100)])
def test_the_collected_share_is_rounded_down_and_is_full_only_when_all_is_paid(collected: str, hundredths: int) -> None:
    nothing = DuesTotal(amount=Decimal(0), count=0)
    figures = CampaignFigures(
        called=DuesTotal(amount=Decimal(1000), count=9),
        collected=DuesTotal(amount=Decimal(collected), count=1),
        to_come=nothing,
        late=nothing,
        partly_count=0,
    )
    assert figures.share == Fraction(hundredths, 100)
