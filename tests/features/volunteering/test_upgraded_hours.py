"""Test that the hours of version 1.2.0 keep their value. The expected figures are those that 1.2.0 printed."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.volunteering.queries import load_hours_by_rate
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

OWN_RATES = "INSERT INTO hour_rate (version, since, amount) VALUES (1, '2026-03-01', 1576), (1, '2026-09-15', 2003)"
BEFORE_ANY_RATE = "UPDATE hours_given SET given_on = '2023-12-31' WHERE id = 1"


def list_values(target: Path | str, year: int) -> list[tuple[Decimal | None, Decimal | None]]:
    """Upgrade an association, and list each hourly rate of a year with the value of the time at that rate."""
    app = bootstrap.open_association(target, Settings())
    try:
        with app.store.read() as unit:
            periods = load_hours_by_rate(unit.session, date(year, 1, 1), date(year, 12, 31))
    finally:
        app.close_without_backup()
    return [(period.rate, period.worth) for period in periods]


def test_hours_keep_the_minimum_wage_of_their_day(tmp_path: Path) -> None:
    file = unpack_file("cluster", tmp_path)

    assert list_values(file, 2024) == [(Decimal("11.65"), Decimal("10234.53")), (Decimal("11.88"), Decimal("1562.22"))]
    assert list_values(file, 2026) == [
        (Decimal("12.02"), Decimal("6683.12")),
        (Decimal("12.31"), Decimal("6970.54")),
        (Decimal("12.51"), Decimal("756.86")),
    ]


def check_own_rates(target: Path | str) -> None:
    assert list_values(target, 2023) == [(None, None)]
    assert list_values(target, 2026) == [
        (Decimal("12.02"), Decimal("2440.06")),
        (Decimal("15.76"), Decimal("9432.36")),
        (Decimal("20.03"), Decimal("7576.35")),
    ]


def test_the_rates_of_the_association_replace_the_minimum_wage_from_the_first_one(tmp_path: Path) -> None:
    check_own_rates(unpack_file("cluster", tmp_path, OWN_RATES, BEFORE_ANY_RATE))


@pytest.mark.postgresql
def test_hours_keep_their_rates_on_a_server(server: str) -> None:
    check_own_rates(restore_dump(server, OWN_RATES, BEFORE_ANY_RATE))


def test_hours_in_francs_get_no_minimum_wage(tmp_path: Path) -> None:
    file = unpack_file("cluster", tmp_path, "UPDATE association SET currency = 'XPF'")

    assert list_values(file, 2026) == [(None, None)]
