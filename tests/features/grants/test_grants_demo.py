"""Test the grants of the demonstration."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.grants.service import GrantsService


@pytest.fixture
def service(demo: Path) -> Iterator[GrantsService]:
    app = Application(Store.open(demo))
    yield app.service(GrantsService)
    app.close_without_backup()


def test_no_demonstration_grant_is_claimed_twice_or_above_its_ceiling(service: GrantsService) -> None:
    details = [service.detail(row.id) for row in service.overview().rows]
    assert {(detail.claimed_twice, detail.over_ceiling) for detail in details} == {(0, 0)}
    assert {float(detail.actual_cost) for detail in details} > {36_000, 63_450, 166_600}
