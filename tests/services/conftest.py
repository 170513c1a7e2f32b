"""Fixtures of the service tests: each test gets a fresh, migrated database."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.store.store import Store
from tests.helpers.lent_database import NAME, lent_database

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run tests marked ``both_databases`` on SQLite and PostgreSQL, unless they parametrize ``target`` themselves."""
    test = metafunc.definition
    chooses_target = any("target" in marker.args[0] for marker in test.iter_markers("parametrize"))
    if "target" in metafunc.fixturenames and test.get_closest_marker("both_databases") and not chooses_target:
        databases = ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)]
        metafunc.parametrize("target", databases, indirect=True)


@pytest.fixture(scope="session")
def empty_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A migrated file that each test copies."""
    file = tmp_path_factory.mktemp("template") / "empty.secretariat"
    Store.create(file).close()
    return file


@pytest.fixture
def target(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """A fresh, migrated, empty database: the path of a file, or the address of a server's database."""
    if getattr(request, "param", "sqlite") == "sqlite":
        file = tmp_path / "test.secretariat"
        shutil.copy(request.getfixturevalue("empty_file"), file)
        yield str(file)
        return
    pattern: str = request.getfixturevalue("server")
    lent = lent_database(pattern.partition("host=")[2])
    yield pattern.format(name=NAME)
    lent.clear()


@pytest.fixture
def clock() -> FixedClock:
    """Tuesday 1 June 2027, noon in Paris."""
    return FixedClock(NOON)


@pytest.fixture
def app(target: str, clock: FixedClock) -> Iterator[Application]:
    """An open, empty association database."""
    application = Application(Store.open(target, clock=clock, actor="Camille Morel", seat="seat-1"))
    yield application
    application.let_go()  # the copy that closing makes has its own tests
