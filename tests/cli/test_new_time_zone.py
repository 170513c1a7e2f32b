"""Test the time zone that ``new`` takes from the computer."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

import pytest

from secretariat.bootstrap import open_association
from secretariat.core import time_zones
from secretariat.core.workstation_settings import Settings
from tests.helpers.cli.runner import Run
from tests.helpers.shifted_clock import computer_in_zone


@pytest.mark.parametrize(
    ("zone", "currency", "expected"),
    [
        ("America/Martinique", "EUR", "America/Martinique"),
        ("America/Marigot", "EUR", "America/Guadeloupe"),
        ("America/La_Paz", "EUR", "Europe/Paris"),
        ("Pacific/Noumea", "EUR", "Pacific/Noumea"),
        ("Pacific/Tahiti", "XPF", "Pacific/Tahiti"),
        ("Europe/Paris", "XPF", "Pacific/Noumea"),
        ("<-04>4", "EUR", "America/Guadeloupe"),  # a zone without a name
    ],
)
def test_a_new_association_takes_the_french_zone_of_the_computer(
    run: Run, tmp_path: Path, zone: str, currency: str, expected: str
) -> None:
    file = tmp_path / "club.secretariat"
    with computer_in_zone(zone):
        assert run("new", file, "--name", "Club", "--rate", "Normal=40", "--currency", currency).code == 0

    with closing(open_association(file, Settings())) as app:
        detail = app.association.detail()
    assert (detail.time_zone, detail.currency) == (expected, currency)


@pytest.mark.parametrize(
    ("zone", "expected"),
    [
        ("America/La_Paz", "America/Guadeloupe"),
        ("America/Cayenne", "America/Cayenne"),
        ("America/Miquelon", "America/Miquelon"),
        ("Indian/Mauritius", "Indian/Reunion"),
        ("Africa/Nairobi", "Indian/Mayotte"),
        ("Pacific/Honolulu", "Pacific/Tahiti"),
        ("Pacific/Guadalcanal", "Pacific/Noumea"),
        ("America/Halifax", "Europe/Paris"),  # the hour of Guadeloupe, in winter only
        ("UTC", "Europe/Paris"),
    ],
)
def test_a_zone_that_windows_shares_between_countries_is_known_by_its_hours(
    monkeypatch: pytest.MonkeyPatch, zone: str, expected: str
) -> None:
    with computer_in_zone(zone), monkeypatch.context() as patch:
        patch.setattr("sys.platform", "win32")
        assert time_zones.detect_french_zone() == expected
