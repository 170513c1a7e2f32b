"""« Enregistrer sous »: names that every system takes, with an ending, over nothing that was not agreed to."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.startup.ui.main_window import MainWindow
from secretariat.startup.ui.new_association_dialog import NewAssociationDialog
from secretariat.ui.dialogs import file_chooser
from secretariat.ui.dialogs.file_chooser import ask_save_file

KINDS = (("Classeur Excel", "*.xlsx"), ("CSV pour Excel", "*.csv *.txt"))


@pytest.fixture
def choose(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str]]:
    """Stub the file dialog and return the list from which it pops (path, filter) answers."""
    answers: list[tuple[str, str]] = []
    monkeypatch.setattr(file_chooser, "choose_path", lambda *_arguments: answers.pop())
    return answers


@pytest.mark.parametrize(
    ("typed", "kind", "name"),
    [
        ("Liste : été 2027 ?.xlsx", "Classeur Excel (*.xlsx)", "Liste-été 2027.xlsx"),
        ("liste", "CSV pour Excel (*.csv *.txt)", "liste.csv"),
        ("liste.TXT", "CSV pour Excel (*.csv *.txt)", "liste.TXT"),
        ("Assemblée du 17.06", "Classeur Excel (*.xlsx)", "Assemblée du 17.06.xlsx"),
        ("fin. ", "Classeur Excel (*.xlsx)", "fin.xlsx"),
        ("con.xlsx", "", "_con.xlsx"),
    ],
)
def test_the_chosen_name_is_one_that_travels(
    choose: list[tuple[str, str]], tmp_path: Path, typed: str, kind: str, name: str
) -> None:
    choose.append((str(tmp_path / typed), kind))
    path = ask_save_file(None, "Exporter", "liste.xlsx", KINDS)
    assert path is not None
    assert path.name == name


def test_a_name_that_was_completed_replaces_nothing(choose: list[tuple[str, str]], tmp_path: Path) -> None:
    (tmp_path / "liste.csv").write_text("kept")
    choose.append((str(tmp_path / "liste"), "CSV pour Excel (*.csv *.txt)"))
    assert ask_save_file(None, "Exporter", "liste.csv", KINDS) == tmp_path / "liste (2).csv"


def test_giving_up_gives_no_file(choose: list[tuple[str, str]]) -> None:
    choose.append(("", ""))
    assert ask_save_file(None, "Exporter", "liste.csv", KINDS) is None


def test_the_file_of_an_association_gets_a_name_that_travels(window: MainWindow) -> None:
    dialog = NewAssociationDialog(window, window.context)
    dialog.name.edit.setText("AG: amis ?")
    assert dialog.file().name == "ag-amis.secretariat"
    dialog.deleteLater()
