"""A damaged file is said when it is opened, and repaired when its user wants it."""

from __future__ import annotations

import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from secretariat.db.file_checks import passes_integrity_check
from secretariat.db.repair import RepairResult
from secretariat.features.association.commands import SetTemplate
from secretariat.startup.ui.database_recovery import AlteredFileBanner, format_repair_summary
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.windows import settle


def _damage(file: Path, text: bytes, other: bytes) -> None:
    content = file.read_bytes()
    assert text in content
    file.write_bytes(content.replace(text, other, 1))


@pytest.fixture
def asked(window: MainWindow, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Answer yes to every question and collect the titles."""
    questions: list[str] = []

    def answer(_parent: object, title: str, _text: str, **_options: object) -> bool:
        questions.append(title)
        return True

    monkeypatch.setattr(window.context, "ask", answer)
    return questions


def test_a_damaged_file_is_repaired_on_demand_and_opened(
    window: MainWindow, demonstration: Path, home: Path, asked: list[str]
) -> None:
    file = Path(shutil.copy(demonstration, home / "amis.secretariat"))
    content = bytearray(file.read_bytes())
    content[40_960:49_152] = bytes(8_192)
    file.write_bytes(content)
    window.open_target(str(file))
    settle(window)
    assert len(asked) == 1
    assert "amis.secretariat" in asked[0]
    assert window.context.app is not None
    assert passes_integrity_check(file)


def test_a_file_with_one_changed_letter_says_so_and_is_repaired_from_its_strip(
    window: MainWindow, demonstration: Path, home: Path, asked: list[str]
) -> None:
    file = Path(shutil.copy(demonstration, home / "amis.secretariat"))
    _damage(file, b"Camille Morel", b"Camille Motel")
    window.open_target(str(file))
    settle(window)
    (strip,) = window.findChildren(AlteredFileBanner)
    assert strip.strip.isVisible()
    strip.repair_button.click()
    settle(window)
    assert len(asked) == 1
    assert window.context.app is not None
    assert not window.context.app.store.is_altered
    assert not window.findChildren(AlteredFileBanner)


def test_what_nobody_can_vouch_for_is_said_after_a_repair() -> None:
    repaired = RepairResult(read=3_004, copied=0, unsure=3_004, copied_at=None, kept=None)
    assert "3 004 n’ont pas pu être vérifiées" in format_repair_summary(repaired).replace("\u202f", " ")
    assert "Aucune" not in format_repair_summary(replace(repaired, unsure=0))
    assert "Paiements (55)" in format_repair_summary(replace(repaired, lost={"payment": 55, "allocation": 55}))
    uncounted = format_repair_summary(replace(repaired, lost={"payment": 55, "meeting": 0}))
    assert ("au plus" in uncounted, "Réunions" in uncounted) == (False, True)


def test_a_backup_takes_the_place_of_an_altered_file(
    window: MainWindow, demonstration: Path, home: Path, asked: list[str]
) -> None:
    """No backup is made of the altered file on the way: that stopped the restoring."""
    file = Path(shutil.copy(demonstration, home / "amis.secretariat"))
    window.open_target(str(file))
    settle(window)
    assert window.context.app is not None
    backup = window.context.app.backup_now()
    assert backup is not None
    window.close_association()
    settle(window)
    _damage(file, b"Camille Morel", b"Camille Motel")
    window.open_target(str(file))
    settle(window)
    window.context.app.association.set_template(SetTemplate(name="convocation", body="Bonjour"))
    window.opening.restore(backup.path)
    settle(window)
    assert window.context.app is not None
    assert not window.context.app.store.is_altered
    assert len(list(home.glob("amis-avant-restauration-*"))) == 1


def test_a_damaged_backup_is_refused_a_new_one_made_and_the_older_one_can_still_be_restored(
    window: MainWindow, demonstration: Path, home: Path
) -> None:
    file = Path(shutil.copy(demonstration, home / "amis.secretariat"))
    window.open_target(str(file))
    settle(window)
    assert window.context.app is not None
    backup = window.context.app.backup_now()
    assert backup is not None
    older = Path(shutil.copy(backup.path, home / "older.secretariat"))
    _damage(backup.path, b"Camille Morel", b"Camille Motel")
    window.opening.restore(backup.path)
    settle(window)
    assert window.context.app is not None
    status = window.context.app.backup_manager.status()
    assert status is not None
    assert (status.created_at is not None, status.is_damaged) == (True, False)
    assert not list(home.glob("amis-avant-restauration-*"))
    window.opening.restore(older)
    settle(window)
    assert len(list(home.glob("amis-avant-restauration-*"))) == 1
