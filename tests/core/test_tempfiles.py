"""Test that the next start removes the temporary files that a killed program left."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from secretariat.core.tempfiles import register_temp_path, remove_stale_temp_files
from secretariat.core.user_dirs import temp_registry_folder

pytestmark = pytest.mark.quick

_WRITE_TEMP_FILES = """
import os, sys
from pathlib import Path
from secretariat.core.tempfiles import register_temp_path
from secretariat.core.atomic_write import write_atomically
folder = Path(sys.argv[1])
register_temp_path(folder / "letters").mkdir()
(folder / "letters" / "1.pdf").write_text("Morel")
register_temp_path(folder / "copy.partial").write_text("Morel")
(folder / "copy.partial-journal").write_text("Morel")
(folder / "kept.csv").write_text("before")
with write_atomically(folder / "kept.csv") as partial:
    partial.write_text("Morel")
    print(flush=True)
    if sys.argv[2] == "killed":
        os._exit(1)
    sys.stdin.read()
"""


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))


def _list_names(folder: Path) -> list[str]:
    return sorted(path.name for path in folder.iterdir() if path.name != "home")


def test_the_next_start_removes_what_a_killed_program_left(tmp_path: Path) -> None:
    subprocess.run(
        [sys.executable, "-c", _WRITE_TEMP_FILES, str(tmp_path), "killed"], check=False, stdout=subprocess.DEVNULL
    )
    assert len(_list_names(tmp_path)) == 5  # the four entries that the script names, and the partial copy of kept.csv

    remove_stale_temp_files()
    assert _list_names(tmp_path) == ["kept.csv"]
    assert (tmp_path / "kept.csv").read_text() == "before"
    assert list(temp_registry_folder().iterdir()) == []


def test_truncated_registry_entry_does_not_delete_the_parent_folder(tmp_path: Path) -> None:
    """Test « …/Documents/amis.partial », which a full disk cut off after « Documents »."""
    documents = tmp_path / "Documents"
    documents.mkdir()
    (documents / "amis.secretariat").write_text("Morel")
    temp_registry_folder().mkdir(parents=True)
    (temp_registry_folder() / "ended.txt").write_bytes(os.fsencode(documents))

    remove_stale_temp_files()
    assert _list_names(documents) == ["amis.secretariat"]


@pytest.mark.skipif(sys.platform == "win32", reason="file names are always text on Windows")
def test_file_name_that_is_not_utf8_can_be_registered(tmp_path: Path) -> None:
    file = register_temp_path(tmp_path / os.fsdecode(b"caf\xe9\nancien"))
    assert file.parent == tmp_path


def test_temporary_files_of_a_running_program_are_kept(tmp_path: Path) -> None:
    command = [sys.executable, "-c", _WRITE_TEMP_FILES, str(tmp_path), "at work"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as other:
        assert other.stdout is not None
        other.stdout.readline()
        mine = register_temp_path(tmp_path / "mine")
        mine.write_text("Morel")

        remove_stale_temp_files()
        assert len(_list_names(tmp_path)) == 6  # the five entries of the other program, and "mine"
        other.communicate(b"")
    assert (tmp_path / "kept.csv").read_text() == "Morel"
