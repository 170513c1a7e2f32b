"""Fixtures of the service tests: each test gets a fresh, migrated database."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from tests.helpers.reusable_database import NAME, get_reusable_database
from tests.helpers.services.clock import NOON


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run tests marked ``both_databases`` on SQLite and PostgreSQL, unless they parametrize ``target`` themselves."""
    test = metafunc.definition
    chooses_target = any("target" in marker.args[0] for marker in test.iter_markers("parametrize"))
    if "target" in metafunc.fixturenames and test.get_closest_marker("both_databases") and not chooses_target:
        databases = ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)]
        metafunc.parametrize("target", databases, indirect=True)


@pytest.fixture(scope="session")
def empty_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a migrated file for tests to copy."""
    file = tmp_path_factory.mktemp("template") / "empty.secretariat"
    Store.create(file).close()
    return file


@pytest.fixture
def target(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """Yield the file path or server URL of a fresh, migrated, empty database."""
    if getattr(request, "param", "sqlite") == "sqlite":
        file = tmp_path / "test.secretariat"
        shutil.copy(request.getfixturevalue("empty_file"), file)
        yield str(file)
        return
    pattern: str = request.getfixturevalue("server")
    database = get_reusable_database(pattern.partition("host=")[2])
    yield pattern.format(name=NAME)
    database.clear()


@pytest.fixture
def clock() -> FixedClock:
    """Return a clock fixed on Tuesday 1 June 2027, noon in Paris."""
    return FixedClock(NOON)


@pytest.fixture
def app(target: str, clock: FixedClock) -> Iterator[Application]:
    """Yield an application open on an empty database."""
    application = Application(Store.open(target, clock=clock, actor="Camille Morel", workstation="seat-1"))
    yield application
    application.close_without_backup()  # skips the backup on close, which has its own tests
