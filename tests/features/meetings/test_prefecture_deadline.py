"""Test the deadline for declaring a change to the prefecture, shown on the dashboard."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.features.association.rules import Territory
from secretariat.features.committees.rows import DeclarationRow
from secretariat.features.committees.rules import compute_declaration_deadline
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


def build_undeclared_change(day: date, today: date) -> DeclarationRow:
    deadline = compute_declaration_deadline(day, TERRITORY)
    days_left = (deadline.rolled - today).days
    return DeclarationRow(changed_on=day, deadline=deadline, days_left=days_left, declared_on=None, receipt="")


def test_a_recent_change_of_officers_takes_the_deadline_of_an_old_undeclared_one() -> None:
    today = date(2028, 4, 5)
    changes = [build_undeclared_change(day, today) for day in (date(2028, 3, 25), date(2027, 6, 1))]

    due = find_pending_declaration(changes, (), TERRITORY, today)
    assert due is not None
    assert (due.changed_on, due.due_on, due.is_late) == (date(2027, 6, 1), date(2027, 9, 1), True)


def test_a_change_of_officers_stays_pending_until_it_is_marked_as_declared() -> None:
    today = date(2028, 4, 5)
    due = find_pending_declaration([build_undeclared_change(date(2027, 6, 1), today)], (), TERRITORY, today)
    assert due is not None
    assert (due.changed_on, due.is_late) == (date(2027, 6, 1), True)
