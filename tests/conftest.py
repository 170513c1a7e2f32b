"""What every test may ask for."""

from __future__ import annotations

import faulthandler
import gc
import itertools
import logging
import os
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from hypothesis import settings

from secretariat.base import apart, leftovers
from secretariat.base.catalogues import compile_beside, compiled_name
from secretariat.base.resources import resource
from tests.helpers import postgresql
from tests.helpers.memory import memory_folder
from tests.helpers.remembered import made_once, remember_new_files
from tests.helpers.statements import share_compiled_statements

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
# No test leaves a password in the keyring of whoever runs it, nor finds one there.
os.environ["PYTHON_KEYRING_BACKEND"] = "keyring.backends.fail.Keyring"

# A loaded computer is slow at times; how long an example takes says nothing about what it proves.
settings.register_profile("patient", deadline=None)
settings.load_profile("patient")
share_compiled_statements()
remember_new_files()
if memory := memory_folder():  # no test cuts the power: none need wait for a disk
    os.environ.setdefault("PYTEST_DEBUG_TEMPROOT", str(memory))
gc.set_threshold(50_000)
_seats = itertools.count()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--all", action="store_true", help="also run the tests marked slow")


@pytest.hookimpl(tryfirst=True)  # before ``-m slow`` reads the markers
def pytest_collection_modifyitems(session: pytest.Session, config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect slow tests, unless ``--all`` is given or their file is named on the command line."""
    selected, deselected = [], []
    for item in items:
        if _is_slow(item):
            item.add_marker(pytest.mark.slow)
            if not config.getoption("--all") and not session.isinitpath(item.path):
                deselected.append(item)
                continue
        selected.append(item)
    items[:] = selected
    config.hook.pytest_deselected(items=deselected)


def _is_slow(item: pytest.Item) -> bool:
    markers = {marker.name for marker in item.iter_markers()}
    if markers & {"slow", "postgresql", "browser"}:
        return True
    return item.path.is_relative_to(Path(__file__).parent / "ui") and "smoke" not in markers


def pytest_sessionstart() -> None:
    """A catalogue that was changed is compiled here, and not by each of the programs that the tests start."""
    for po in resource("locale").glob("*.po"):
        if not po.with_name(compiled_name(po.stem, po.read_bytes())).exists():
            compile_beside(po)


def pytest_collection_finish() -> None:
    """Modules and tests stay until the end: Python's collector need not walk them again and again."""
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def _seats_folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Nothing is written among the settings and backups of whoever runs the tests, nor read there."""
    folder = tmp_path_factory.mktemp("seats")
    os.environ["SECRETARIAT_HOME"] = str(folder / "shared")
    return folder


@pytest.fixture(autouse=True)
def _own_seat(_seats_folder: Path) -> Iterator[None]:
    """No test meets the settings or backups of another."""
    home = _seats_folder / str(next(_seats))
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SECRETARIAT_HOME", str(home))
        patch.setattr(faulthandler, "enable", lambda file: file.close())  # a crash is told here, not in a seat's log
        yield
    for log in tuple(logging.getLogger("secretariat").handlers):  # of a command that ran in this process
        logging.getLogger("secretariat").removeHandler(log)
        log.close()
    while leftovers._notes:  # one open file for each seat, and a process may have a thousand
        os.close(leftovers._notes.popitem()[1])
    shutil.rmtree(home, ignore_errors=True)


@pytest.fixture(scope="session", autouse=True)
def _readers() -> Iterator[None]:
    """Foreign files are read in a process apart, as in the program; one of them serves all tests in turn."""
    with apart.kept():
        yield


@pytest.fixture(scope="session")
def demonstration(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The demonstration association, built once."""
    from secretariat.__main__ import main

    def build(file: Path) -> None:
        assert main(["demo", str(file), "--no-window"]) == 0

    return made_once(tmp_path_factory, "demonstration", build)


@pytest.fixture(scope="session")
def server() -> Iterator[str]:
    """A PostgreSQL server of our own, with a migrated template database; its address with a place for the name."""
    import psycopg

    from secretariat.store.store import Store

    found = postgresql.programs()
    if found is None:
        pytest.skip("PostgreSQL is not installed here: its server is Debian's package postgresql")
    with postgresql.running(found) as pattern:
        with psycopg.connect(pattern.format(name="postgres"), autocommit=True) as connection:
            connection.execute("CREATE DATABASE empty")
        Store.create(pattern.format(name="empty")).close()
        yield pattern
