"""The rules of pledges and of the press, without a file."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import UserError
from secretariat.features.charters.rules import (
    compute_declaration_deadline,
    find_most_active_lobbyist,
    organisation_name_key,
)
from secretariat.features.press.records import article_key, clean_link, is_stale
from secretariat.features.press.text import format_embargo, format_time_in_zone

DAY = date(2027, 6, 1)


def plain(text: str) -> str:
    return " ".join(text.split())


def test_accounts_closed_on_31_december_are_declared_by_31_march() -> None:
    """TV-NET-09"""
    assert compute_declaration_deadline(date(2026, 12, 31)) == date(2027, 3, 31)
    assert compute_declaration_deadline(date(2027, 11, 30)) == date(2028, 2, 29)


@given(st.dates(date(2000, 1, 1), date(2100, 1, 1)))
def test_the_declaration_is_due_at_the_end_of_the_third_month(closing: date) -> None:
    due = compute_declaration_deadline(closing)
    assert ((due + timedelta(days=1)).day, (due.year - closing.year) * 12 + due.month - closing.month) == (1, 3)


def test_approaches_are_counted_by_person_over_twelve_months() -> None:
    """NET-44"""
    signatures = [
        ("Léa Ursin", date(2026, 6, 1)),
        ("Léa Ursin", date(2026, 6, 2)),
        ("URSIN Lea", DAY),
        ("Hugo Odin", DAY),
    ]
    assert find_most_active_lobbyist(signatures, DAY) == ("Léa Ursin", 2)
    assert find_most_active_lobbyist([("Yann Le Goff", DAY), ("Legoff Yann", DAY)], DAY) == ("Yann Le Goff", 2)
    assert find_most_active_lobbyist([], DAY) == ("", 0)


def test_an_organisation_is_the_same_without_its_legal_form() -> None:
    assert (
        organisation_name_key("SAS Ocre-Design")
        == organisation_name_key("ocre design")
        != organisation_name_key("Ocre Dessin")
    )


def test_an_embargo_at_six_in_paris_ends_at_sixteen_in_noumea() -> None:
    """TV-NET-12"""
    at = datetime(2027, 3, 9, 6, tzinfo=ZoneInfo("Europe/Paris"))
    assert plain(format_time_in_zone(at, "Pacific/Noumea")) == "16 h à Nouméa"
    assert plain(format_embargo(at)) == "mardi 9 mars 2027 à 6 h, heure de Paris"
    there = at.astimezone(ZoneInfo("Pacific/Noumea"))
    assert plain(format_embargo(there)) == "mardi 9 mars 2027 à 16 h, heure de Nouméa (6 h à Paris)"
    assert plain(format_embargo(there.replace(hour=6))).endswith("(lundi 8 mars 2027 à 20 h à Paris)")


@pytest.mark.parametrize(
    ("typed", "is_same"),
    [
        ("https://www.eco.example/a?id=3&utm_source=lettre", True),
        ("eco.example/a/?id=3#suite", True),
        ("http://ECO.example/a?fbclid=x&id=3", True),
        ("https://eco.example/a?id=4", False),
        ("eco.example/b?id=3", False),
    ],
)
def test_a_link_is_one_article_with_or_without_what_follows_its_readers(typed: str, is_same: bool) -> None:
    """TV-NET-12"""
    one, other = (article_key(clean_link(link), "", "", DAY) for link in ("https://eco.example/a?id=3", typed))
    assert (one == other) is is_same


@pytest.mark.parametrize("typed", ["javascript:alert(1)", "file:///c:/a.exe", "un article", "https://[", "a@b.example"])
def test_what_is_no_web_address_is_refused(typed: str) -> None:
    with pytest.raises(UserError, match="navigateur"):
        clean_link(typed)


def test_a_contact_is_kept_for_three_years() -> None:
    """NET-71"""
    assert [is_stale(date(2024, 6, 1) - timedelta(days=back), DAY) for back in (0, 1)] == [False, True]
