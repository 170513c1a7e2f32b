"""Test the pure rules of charters: lobbying thresholds and names."""

from __future__ import annotations

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.charters.rules import (
    compute_lobbying_deadline,
    find_most_active_lobbyist,
    organisation_name_key,
)

pytestmark = pytest.mark.quick

DAY = date(2027, 6, 1)


def test_accounts_closed_on_31_december_are_declared_by_31_march() -> None:
    assert compute_lobbying_deadline(date(2026, 12, 31)) == date(2027, 3, 31)
    assert compute_lobbying_deadline(date(2027, 11, 30)) == date(2028, 2, 29)


@given(st.dates(date(2000, 1, 1), date(2100, 1, 1)))
def test_the_declaration_is_due_at_the_end_of_the_third_month(closing: date) -> None:
    due = compute_lobbying_deadline(closing)
    assert (due + timedelta(days=1)).day == 1
    assert (due.year - closing.year) * 12 + due.month - closing.month == 3


def test_approaches_are_counted_by_person_over_twelve_months() -> None:
    """Test rule NET-44."""
    approaches = [
        ("Léa Ursin", date(2026, 6, 1)),
        ("Léa Ursin", date(2026, 6, 2)),
        ("URSIN Lea", DAY),
        ("Hugo Odin", DAY),
    ]
    assert find_most_active_lobbyist(approaches, DAY) == ("Léa Ursin", 2)
    assert find_most_active_lobbyist([("Yann Le Goff", DAY), ("Legoff Yann", DAY)], DAY) == ("Yann Le Goff", 2)
    assert find_most_active_lobbyist([], DAY) == ("", 0)


def test_an_organisation_is_the_same_without_its_legal_form() -> None:
    assert (
        organisation_name_key("SAS Ocre-Design")
        == organisation_name_key("ocre design")
        != organisation_name_key("Ocre Dessin")
    )
