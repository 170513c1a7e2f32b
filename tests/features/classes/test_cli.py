"""Test the ``classes`` commands."""

import json
import shutil
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run
from tests.helpers.document_text import read_document_lines


@pytest.fixture
def file(club_demonstration: Path, tmp_path: Path) -> Path:
    return Path(shutil.copy(club_demonstration, tmp_path / "club.secretariat"))


def test_a_schedule_changes_only_by_the_options_given(run: Run, file: Path) -> None:
    options = ("--slot", "jeudi 18h-19h30 Salle des fêtes", "--slot", "Monday", "--places", "", "--first-day", "9/9")
    assert run("--db", file, "classes", "schedule", "orientation", *options).code == 0

    listed = json.loads(run("--db", file, "classes", "list", "--json").out)[1]
    assert listed["slots"] == [
        {"weekday": 1, "starts": None, "ends": None, "place": ""},
        {"weekday": 4, "starts": "18:00:00", "ends": "19:30:00", "place": "Salle des fêtes"},
    ]
    assert (listed["teacher"], listed["places"], listed["first_day"][5:]) == ("Yann Moreau", None, "09-09")


def test_an_unknown_class_day_or_field_is_refused(run: Run, file: Path, tmp_path: Path) -> None:
    assert "Tango" in run("--db", file, "classes", "schedule", "Tango").err
    assert "demain" in run("--db", file, "classes", "schedule", "Orientation", "--slot", "demain 18h").err
    assert "Taille" in run("--db", file, "classes", "print", tmp_path / "a.pdf", "--field", "Taille").err


def test_a_list_and_the_timetable_are_written(run: Run, file: Path, tmp_path: Path) -> None:
    assert run("--db", file, "classes", "print", tmp_path / "a.pdf", "Orientation", "--field", "niveau").code == 0
    assert run("--db", file, "classes", "timetable", tmp_path / "b.pdf").code == 0

    assert "Niveau" in " ".join(read_document_lines(tmp_path / "a.pdf"))
    assert "Marche nordique" not in " ".join(read_document_lines(tmp_path / "a.pdf"))
    assert "Marche nordique" in " ".join(read_document_lines(tmp_path / "b.pdf"))
