"""Test the deadline for declaring a change to the prefecture, shown on the dashboard."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.features.association.rules import Territory
from secretariat.features.meetings.dashboard import find_pending_declaration

AMENDED = date(2027, 6, 17)
TERRITORY = next(iter(Territory))


@pytest.mark.parametrize(("today", "is_late"), [(AMENDED, False), (date(2027, 9, 20), True)])
def test_new_statutes_are_to_be_declared_within_three_months(today: date, is_late: bool) -> None:
    due = find_pending_declaration((), [AMENDED], TERRITORY, today)
    assert due is not None
    assert due.due_on == date(2027, 9, 17)
    assert due.is_late is is_late
    assert due.has_statutes
    assert not due.has_officers


@pytest.mark.parametrize("today", [date(2027, 6, 16), date(2028, 6, 17)], ids=["the day before", "a year later"])
def test_no_declaration_is_pending_before_the_change_or_long_after_it(today: date) -> None:
    assert find_pending_declaration((), [AMENDED], TERRITORY, today) is None
