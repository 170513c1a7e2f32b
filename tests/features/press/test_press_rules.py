"""Test the pure rules of the press: links and retention."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from secretariat.core.errors import UserError
from secretariat.features.press.rules import article_key, clean_web_address, is_stale

pytestmark = pytest.mark.quick

DAY = date(2027, 6, 1)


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
def test_links_that_differ_only_by_tracking_or_form_are_the_same_article(typed: str, is_same: bool) -> None:
    one, other = (article_key(clean_web_address(link), "", "", DAY) for link in ("https://eco.example/a?id=3", typed))
    assert (one == other) is is_same


@pytest.mark.parametrize("typed", ["javascript:alert(1)", "file:///c:/a.exe", "un article", "https://[", "a@b.example"])
def test_a_link_that_is_no_web_address_is_refused(typed: str) -> None:
    with pytest.raises(UserError, match="navigateur"):
        clean_web_address(typed)


def test_a_contact_is_kept_for_three_years() -> None:
    """Test rule NET-71."""
    assert not is_stale(date(2024, 6, 1), DAY)
    assert is_stale(date(2024, 6, 1) - timedelta(days=1), DAY)
