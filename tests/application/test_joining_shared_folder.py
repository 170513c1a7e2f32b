"""Test joining a shared folder, moving to another and leaving it, and that a copy never passes for the folder."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from secretariat.__main__ import main
from secretariat.core.clock import read_system_time
from secretariat.core.encryption import EncryptionKey, register_key
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.user_dirs import cache_folder, logs_folder, temp_registry_folder
from secretariat.core.workstation_settings import Settings
from secretariat.db.errors import ReadOnlyError
from secretariat.db.file_encryption import change_file_key
from secretariat.db.sharing.shared_folder import NotPublishedError
from secretariat.db.sharing.sharing_links import list_links, start_sharing
from tests.helpers.encrypted_files import needs_sqlcipher
from tests.helpers.shared_association import Volunteer, create_club, list_amounts, pay

pytestmark = pytest.mark.release


def read_files(*folders: Path) -> dict[Path, bytes]:
    """Return the content of the files in some folders, apart from the program's temporary files and log."""
    files = [file for folder in folders for file in folder.rglob("*") if file.is_file()]
    ignored = cache_folder(), logs_folder(), temp_registry_folder()
    return {file: file.read_bytes() for file in files if not any(map(file.is_relative_to, ignored))}


def copy_folder(shared_file: Path, destination: Path) -> Path:
    return shutil.copytree(shared_file.parent, destination) / shared_file.name


def work(volunteer: Volunteer, amount: int) -> None:
    pay(volunteer.open(), amount)
    volunteer.close()


def open_choosing(volunteer: Volunteer, file: Path, answer: str) -> ActionQuestion:
    """Open a file, give an answer by its label to the one question that is expected, and return that question."""
    questions = []

    def choose(question: ActionQuestion) -> bool:
        questions.append(question)
        return bool([question.proposed, question.alternative].index(answer))

    with answering(choose):
        volunteer.open(file=file)
    (question,) = questions
    return question


def list_departures(volunteer: Volunteer) -> list[str]:
    names = [note.name for note in volunteer.open().shared_folder.departures]
    volunteer.close()
    return names


def run(volunteer: Volunteer, file: Path, *command: str) -> int:
    volunteer.close()
    return main(["--db", str(file), *command])


def test_a_newcomer_is_asked_once_before_she_joins(marie: Volunteer, paul: Volunteer, shared_file: Path) -> None:
    question = open_choosing(paul, shared_file, "Rejoindre le partage")
    assert str(shared_file.parent) in question.text
    assert not question.has_default  # no service synchronises that folder
    pay(paul.app, 1)

    with answering(lambda question: pytest.fail(question.title)):
        work(paul, 2)
        assert list_amounts(marie.open(file=shared_file)) == [1, 2]


@pytest.mark.parametrize("folder", ["Downloads/Bureau", "Téléchargements/OneDrive/Bureau", "Desktop/marked"])
def test_looking_at_a_downloaded_folder_changes_nothing(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path, folder: str
) -> None:
    work(marie, 1)
    copy = copy_folder(shared_file, tmp_path / folder)
    if copy.parent.name == "marked":
        Path(f"{copy}:Zone.Identifier").write_text("[ZoneTransfer]\nZoneId=3\n")
    paul.activate()
    before = read_files(tmp_path)

    question = open_choosing(paul, copy, "Consulter seulement")
    assert "téléchargé" in question.text
    assert question.highlights_alternative
    assert list_amounts(paul.app) == [1]
    with pytest.raises(ReadOnlyError, match="n’en est qu’une copie"):
        pay(paul.app, 2)
    paul.close()
    assert read_files(tmp_path) == before


@pytest.mark.parametrize("name", ["Club.secretariat", "alone.secretariat"])
def test_looking_at_a_copy_of_her_folder_leaves_the_sharing_where_it_is(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path, name: str
) -> None:
    work(marie, 1)
    copy = copy_folder(shared_file, tmp_path / "stick").with_name(name)
    shutil.copyfile(shared_file, copy)
    before = read_files(tmp_path)

    with pytest.raises(ReadOnlyError, match="est une copie de votre association partagée"):
        pay(marie.open(file=copy), 2)
    marie.close()
    assert read_files(tmp_path) == before

    work(marie, 3)
    assert list_amounts(paul.open()) == [1, 3]


def test_moving_to_another_folder_tells_those_who_stay(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    work(marie, 1)
    new_file = copy_folder(shared_file, tmp_path / "Dropbox")
    open_choosing(marie, new_file, "Utiliser désormais ce dossier")
    work(marie, 2)

    assert list_departures(paul) == ["Marie"]
    assert list_amounts(paul.open()) == [1]
    open_choosing(paul, new_file, "Utiliser désormais ce dossier")
    assert list_amounts(paul.app) == [1, 2]
    assert paul.app.shared_folder.departures == []


def test_an_old_copy_at_the_known_path_receives_nothing_until_the_real_folder_is_back(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    work(marie, 1)
    old_copy = copy_folder(shared_file, tmp_path / "archive").parent
    work(marie, 2)
    real = shared_file.parent.rename(tmp_path / "unplugged")
    old_copy.rename(shared_file.parent)
    before = read_files(shared_file.parent)

    assert "une ancienne copie" in str(marie.open().store.read_only_error)
    open_choosing(marie, shared_file, "Consulter seulement")
    pay(marie.open(takes_over=True), 3)
    with pytest.raises(NotPublishedError):
        marie.close()
    assert read_files(shared_file.parent) == before

    shared_file.parent.rename(old_copy)
    real.rename(shared_file.parent)
    work(marie, 4)
    assert list_amounts(paul.open()) == [1, 2, 3, 4]


def test_an_old_copy_at_the_known_path_replaces_a_lost_folder_once_she_chooses_it(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    work(marie, 1)
    old_copy = copy_folder(shared_file, tmp_path / "archive").parent
    work(marie, 2)
    shutil.rmtree(shared_file.parent)
    old_copy.rename(shared_file.parent)

    open_choosing(marie, shared_file, "Utiliser désormais ce dossier")
    work(marie, 3)
    assert list_departures(paul) == []
    assert list_amounts(paul.open()) == [1, 2, 3]


def test_the_folder_of_another_association_at_the_known_path_receives_nothing(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    shutil.rmtree(shared_file.parent)
    shared_file.parent.mkdir()
    (tmp_path / "other").mkdir()
    start_sharing(create_club(tmp_path / "other" / shared_file.name, Settings()), shared_file.parent)
    before = read_files(shared_file.parent)

    assert not marie.open(takes_over=True).shared_folder.stop_sharing()
    with pytest.raises(NotPublishedError):
        marie.close()
    assert read_files(shared_file.parent) == before


def test_a_script_only_reads_a_folder_until_it_joins_with_yes(
    marie: Volunteer, paul: Volunteer, shared_file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(paul, shared_file, "members", "list") == 0
    assert "Durand" in capsys.readouterr().out
    assert run(paul, shared_file, "tasks", "add", "Refusée") == 1
    assert "secretariat --yes" in capsys.readouterr().err
    assert list_links() == []

    assert run(paul, shared_file, "--yes", "tasks", "add", "Première") == 0
    assert run(paul, shared_file, "tasks", "add", "Seconde") == 0
    capsys.readouterr()
    run(marie, marie.file, "tasks", "--all")
    listed = capsys.readouterr().out
    assert [title in listed for title in ("Refusée", "Première", "Seconde")] == [False, True, True]


@pytest.mark.parametrize("make_folder", [shutil.copytree, shutil.move], ids=["copied", "moved"])
def test_yes_never_moves_the_sharing(marie: Volunteer, shared_file: Path, tmp_path: Path, make_folder) -> None:
    work(marie, 1)
    make_folder(shared_file.parent, tmp_path / "stick")
    links = list_links()
    assert run(marie, tmp_path / "stick" / shared_file.name, "--yes", "tasks", "add", "Perdue") == 1
    assert list_links() == links


def test_stopping_is_told_to_each_colleague_until_he_dismisses_it(
    marie: Volunteer, paul: Volunteer, shared_file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    work(paul, 1)
    assert marie.open().shared_folder.stop_sharing()
    marie.close()
    work(paul, 2)

    assert run(paul, shared_file, "tasks", "add", "Acheter du papier") == 0
    assert "Marie travaille désormais sans ce dossier" in capsys.readouterr().err
    assert run(paul, shared_file, "check", "--acknowledge") == 0
    assert list_departures(paul) == []

    open_choosing(marie, shared_file, "Rejoindre le partage")
    marie.app.shared_folder.stop_sharing()
    marie.close()
    assert list_departures(paul) == ["Marie"]


def test_joining_again_needs_an_answer_and_clears_the_note(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    marie.open().shared_folder.stop_sharing()
    open_choosing(marie, shared_file, "Consulter seulement")
    assert list_departures(paul) == ["Marie"]

    open_choosing(marie, shared_file, "Rejoindre le partage")
    marie.close()
    assert list_departures(paul) == []


def test_stopping_without_the_stick_is_told_once_it_is_back(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    unplugged = shared_file.parent.rename(tmp_path / "unplugged")
    assert not marie.open().shared_folder.stop_sharing()
    work(marie, 1)

    unplugged.rename(shared_file.parent)
    work(marie, 2)
    assert list_departures(paul) == ["Marie"]


@needs_sqlcipher
def test_a_password_set_later_also_hides_the_name_of_who_has_left(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    paul.open().shared_folder.stop_sharing()
    paul.close()
    marie.open()
    marie.close()
    key = EncryptionKey.generate()
    register_key(key)
    change_file_key(marie.file, key, now=read_system_time(), actor="Marie", workstation="Marie")

    assert list_departures(marie) == ["Paul"]
    assert not any(b"Paul" in content for content in read_files(shared_file.parent).values())
    assert list_departures(marie) == ["Paul"]
