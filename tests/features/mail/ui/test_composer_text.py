"""Test the composer's summary of a mailing: its duration and its pages."""

from __future__ import annotations

from datetime import datetime

import pytest

from secretariat.features.mail.ui.send_summary_text import build_send_summary, format_sending_duration

FRIDAY = datetime(2027, 6, 4, 9, 0)


@pytest.mark.parametrize(
    ("emails", "max_emails", "hours", "expected"),
    [
        (1, 0, 1, "1\u00a0min"),
        (152, 200, 1, "3\u00a0min"),
        (500, 200, 1, "2\u00a0h"),
        (5_000, 200, 1, "fin prévue samedi"),
        (1_200, 500, 24, "fin prévue dimanche"),
    ],
)
def test_the_sending_duration_follows_the_providers_limit(
    emails: int, max_emails: int, hours: int, expected: str
) -> None:
    assert format_sending_duration(emails, FRIDAY, max_emails=max_emails, hours=hours) == expected


def test_the_summary_counts_the_pages_of_all_letters() -> None:
    assert build_send_summary(0, 31, duration_text="", pages=65)[0].text == "31\u00a0lettres, 65\u00a0pages"
