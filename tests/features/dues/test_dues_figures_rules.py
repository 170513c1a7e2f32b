"""What is said of a campaign in one figure."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction

import pytest

from secretariat.features.dues.rows.dues import CampaignFigures, DuesTotal

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("collected", "hundredths"), [("0", 0), ("889.90", 88), ("999.99", 99), ("1000", 100)])
def test_the_part_that_came_in_is_one_figure_and_whole_only_at_the_end(collected: str, hundredths: int) -> None:
    """The first page and the campaign say the same."""
    nothing = DuesTotal(amount=Decimal(0), count=0)
    figures = CampaignFigures(
        called=DuesTotal(amount=Decimal(1000), count=9),
        collected=DuesTotal(amount=Decimal(collected), count=1),
        to_come=nothing,
        late=nothing,
        partly_count=0,
    )
    assert figures.share == Fraction(hundredths, 100)
