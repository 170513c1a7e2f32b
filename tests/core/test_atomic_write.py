"""Test that a file is written whole or not at all, and that each refusal of the disk gives a clear error."""

from __future__ import annotations

import errno
import itertools
import os
import re
import sqlite3
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

import secretariat.pdf.enclosures
import secretariat.ui
from secretariat.core import atomic_write
from secretariat.core.atomic_write import build_write_error, replace_file, write_atomically
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import set_language
from secretariat.core.workstation_settings import Settings, load_settings
from tests.helpers.discovery import (
    UI,
    find_modules,
)

pytestmark = pytest.mark.quick

_NOBODY = 65_534


@pytest.fixture(autouse=True)
def french() -> None:
    set_language("fr")


@pytest.fixture
def read_only_folder(tmp_path: Path) -> Iterator[Path]:
    """Yield a read-only folder."""
    folder = tmp_path / "Réunion d’été"
    folder.mkdir()
    folder.chmod(0o555)
    yield folder
    folder.chmod(0o755)


@contextmanager
def without_root() -> Iterator[None]:
    """Drop root privileges for the block, since root ignores file permissions."""
    was_root = os.geteuid() == 0
    if was_root:
        os.seteuid(_NOBODY)
    try:
        yield
    finally:
        if was_root:
            os.seteuid(0)


def write(target: Path, text: str = "new") -> None:
    with write_atomically(target) as partial:
        partial.write_text(text, encoding="utf-8")


def test_a_written_file_takes_the_place_of_the_old_one(tmp_path: Path) -> None:
    target = tmp_path / "Procès-verbal été.pdf"
    target.write_text("old")
    write(target)
    assert target.read_text() == "new"
    assert list(tmp_path.iterdir()) == [target]


@pytest.mark.skipif(sys.platform == "win32", reason="Windows protects folders by lists of rights")
def test_error_for_a_read_only_folder_names_the_folder_and_the_file(read_only_folder: Path) -> None:
    with pytest.raises(
        InfrastructureError, match=r"Rien ne peut être écrit dans le dossier .*Réunion d’été.*liste\.pdf"
    ):
        try:
            with without_root():
                os.open(read_only_folder / "liste.pdf", os.O_CREAT | os.O_WRONLY)
        except OSError as error:
            raise build_write_error(error, read_only_folder / "liste.pdf") from error
    assert list(read_only_folder.iterdir()) == []


def test_file_name_that_is_too_long_is_reported(tmp_path: Path) -> None:
    with pytest.raises(InfrastructureError, match="trop long"):
        write(tmp_path / ("x" * 300 + ".pdf"))
    assert list(tmp_path.iterdir()) == []


def test_not_found_error_on_a_long_path_is_reported_as_too_long(tmp_path: Path) -> None:
    """Test the error that Windows gives for a path that is too long."""
    deep = tmp_path.joinpath(*["dossier assez long"] * 15)
    deep.mkdir(parents=True)
    not_found = OSError(errno.ENOENT, "No such file or directory")
    assert "trop long" in str(build_write_error(not_found, deep / "liste.pdf"))


def test_not_found_error_on_a_short_path_is_reported_as_missing(tmp_path: Path) -> None:
    not_found = OSError(errno.ENOENT, "No such file or directory")
    assert "n’existe pas" in str(build_write_error(not_found, tmp_path / "rien" / "liste.pdf"))


def test_a_folder_in_the_way_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / "liste.pdf").mkdir()
    with pytest.raises(InfrastructureError, match=r"liste\.pdf"):
        write(tmp_path / "liste.pdf")
    assert (tmp_path / "liste.pdf").is_dir()


def _build_locked_replace(failures: int) -> Callable[[object, object], None]:
    """Return an ``os.replace`` that first fails as it does on Windows while another program has the file open."""
    attempts = itertools.count(1)
    replace = os.replace

    def failing_replace(source: object, target: object) -> None:
        if next(attempts) <= failures:
            raise PermissionError(errno.EACCES, "sharing violation")
        replace(source, target)  # type: ignore[arg-type]

    return failing_replace


def test_a_file_open_in_a_reader_is_named_and_untouched(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    target = tmp_path / "cartes.pdf"
    target.write_text("old")
    monkeypatch.setattr(os, "replace", _build_locked_replace(100))
    with pytest.raises(InfrastructureError, match=r"cartes\.pdf.*ouvert dans un autre programme.*Fermez-le"):
        write(target)
    assert target.read_text() == "old"
    assert list(tmp_path.iterdir()) == [target]


def test_replacement_is_retried_while_a_scanner_holds_the_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    waits: list[float] = []
    monkeypatch.setattr(atomic_write.sys, "platform", "win32")
    monkeypatch.setattr(atomic_write.time, "sleep", waits.append)
    monkeypatch.setattr(os, "replace", _build_locked_replace(2))
    (tmp_path / "a").write_text("new")
    replace_file(tmp_path / "a", tmp_path / "b")
    assert (tmp_path / "b").read_text() == "new"
    assert len(waits) == 2


def test_saving_settings_is_retried_while_another_process_reads_them(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(atomic_write.sys, "platform", "win32")
    monkeypatch.setattr(atomic_write.time, "sleep", lambda _seconds: None)
    monkeypatch.setattr(os, "replace", _build_locked_replace(2))
    Settings(actor="Anne").save(tmp_path / "settings.toml")
    assert load_settings(tmp_path / "settings.toml").actor == "Anne"


def test_temporarily_unreadable_settings_are_not_overwritten(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "settings.toml"
    Settings(actor="Anne").save(file)
    with monkeypatch.context() as patch:
        patch.setattr(Path, "read_text", Mock(side_effect=PermissionError))
        assert load_settings(file).actor == ""
    assert load_settings(file).actor == "Anne"


def test_no_module_moves_a_file_without_the_retrying_helper() -> None:
    # Path.replace takes one argument, unlike str.replace; the screens' table models have such a method too.
    moving = find_modules(r"\.(replace|rename)\([\w.]+\)") - find_modules(r"\.replace\(", UI)
    assert moving == {secretariat.pdf.enclosures}  # within its own temporary folder
    assert not find_modules(r"\b(partial|temporary)\w*\.(replace|rename)\(")


@pytest.mark.parametrize("name", ["demo.secretariat", "cartes.pdf"])
def test_a_database_is_never_written_over_whatever_its_name(tmp_path: Path, name: str) -> None:
    target = tmp_path / name
    with closing(sqlite3.connect(target)) as database:
        database.execute("CREATE TABLE party (name)")
    with pytest.raises(UserError, match=re.escape(f"«\u00a0{name}\u00a0» contient une association")):
        write(target)
    assert target.read_bytes().startswith(b"SQLite format 3")
    assert list(tmp_path.iterdir()) == [target]


@pytest.mark.parametrize("target_exists", [False, True])
def test_a_folder_closed_by_a_windows_access_list_is_tried_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, target_exists: bool
) -> None:
    """``os.access`` does not see access lists, so ``tempfile`` takes the refusal for a name in use."""
    target = tmp_path / "liste.csv"
    if target_exists:
        target.touch()

    refuse = Mock(side_effect=PermissionError(errno.EACCES, "Access is denied"))
    with monkeypatch.context() as patch:
        patch.setattr(tempfile, "_os", SimpleNamespace(**vars(os) | {"name": "nt", "open": refuse}))
        patch.setattr(tempfile, "TMP_MAX", 50)
        patch.setattr(os, "open", refuse)
        patch.setattr(atomic_write, "check_not_database", Mock())
        with pytest.raises(InfrastructureError, match="Choisissez un autre dossier"):
            write(target)

    assert refuse.call_count == 1


def test_tempfile_is_never_given_a_folder() -> None:
    """Only the system's temporary folder is tested for writing before ``tempfile`` uses it."""
    call = re.compile(r"(mk[sd]temp|Temporary(File|Directory))\([^)]*\bdir=")
    sources = Path(secretariat.__file__).parent.rglob("*.py")
    assert [file.name for file in sources if call.search(file.read_text("utf-8"))] == []
