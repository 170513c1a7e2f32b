"""Test the charters of the demonstration."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.service import ChartersService


@pytest.fixture
def service(demo: Path) -> Iterator[ChartersService]:
    app = Application(Store.open(demo))
    yield app.service(ChartersService)
    app.close_without_backup()


def test_the_signatories_of_the_charter_are_counted(service: ChartersService) -> None:
    charter, _manifesto = service.charters()
    detail = service.detail(charter.id)
    counts = [detail.count_members((SignatureStatus(name),)) for name in ("signed", "outdated", "unsigned")]
    assert detail.count_members() == 184
    assert counts == [121, 40, 23]
    assert len(detail.to_ask) == 63
