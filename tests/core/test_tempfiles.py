"""What holds personal data for a while only does not outlive the program by more than one start."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from secretariat.core.tempfiles import register_temp_path, remove_stale_temp_files
from secretariat.core.user_dirs import temp_registry_folder

pytestmark = pytest.mark.quick

_KILLED = """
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
def _workstation(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "seat"))


def _names(folder: Path) -> list[str]:
    return sorted(path.name for path in folder.iterdir() if path.name != "seat")


def test_the_next_start_removes_what_a_killed_program_left(tmp_path: Path) -> None:
    subprocess.run([sys.executable, "-c", _KILLED, str(tmp_path), "killed"], check=False, stdout=subprocess.DEVNULL)
    assert len(_names(tmp_path)) == 5
    remove_stale_temp_files()
    assert _names(tmp_path) == ["kept.csv"]
    assert (tmp_path / "kept.csv").read_text() == "before"
    assert list(temp_registry_folder().iterdir()) == []


def test_a_note_that_a_full_disk_cut_off_costs_no_folder_above(tmp_path: Path) -> None:
    """« …/Documents/amis.partial », cut after « Documents », is the folder with everything in it."""
    documents = tmp_path / "Documents"
    documents.mkdir()
    (documents / "amis.secretariat").write_text("Morel")
    temp_registry_folder().mkdir(parents=True)
    (temp_registry_folder() / "ended.txt").write_bytes(os.fsencode(documents))
    remove_stale_temp_files()
    assert _names(documents) == ["amis.secretariat"]


@pytest.mark.skipif(sys.platform == "win32", reason="names are text there")
def test_a_name_of_an_old_system_can_be_noted(tmp_path: Path) -> None:
    file = register_temp_path(tmp_path / os.fsdecode(b"caf\xe9\nancien"))
    assert file.parent == tmp_path


def test_what_a_program_at_work_needs_stays(tmp_path: Path) -> None:
    command = [sys.executable, "-c", _KILLED, str(tmp_path), "at work"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as other:
        assert other.stdout is not None
        other.stdout.readline()
        mine = register_temp_path(tmp_path / "mine")
        mine.write_text("Morel")
        remove_stale_temp_files()
        assert len(_names(tmp_path)) == 6
        other.communicate(b"")
    assert (tmp_path / "kept.csv").read_text() == "Morel"
