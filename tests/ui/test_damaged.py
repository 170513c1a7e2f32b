"""Test that a damaged file is reported when it is opened, and repaired if the user agrees."""

from __future__ import annotations

import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from secretariat.db.backups.repair import RepairResult
from secretariat.db.file_checks import passes_integrity_check
from secretariat.db.legal_numbers import SkippedNumbers
from secretariat.features.association.commands import SetTemplate
from secretariat.shell.ui.database_recovery import AlteredFileBanner, format_repair_summary
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.ui.windows import settle


def _damage(file: Path, text: bytes, other: bytes) -> None:
    content = file.read_bytes()
    assert text in content
    file.write_bytes(content.replace(text, other, 1))


@pytest.fixture
def question_titles(window: MainWindow, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Answer yes to every question and collect the titles."""
    questions: list[str] = []

    def answer(_parent: object, title: str, _text: str, **_options: object) -> bool:
        questions.append(title)
        return True

    monkeypatch.setattr(window.context, "ask", answer)
    return questions


def test_a_damaged_file_is_repaired_on_demand_and_opened(
    window: MainWindow, demonstration: Path, home: Path, question_titles: list[str]
) -> None:
    file = Path(shutil.copy(demonstration, home / "amis.secretariat"))
    content = bytearray(file.read_bytes())
    content[40_960:49_152] = bytes(8_192)  # wipes 8 KiB well after the header
    file.write_bytes(content)

    window.open_target(str(file))
    settle(window)

    assert len(question_titles) == 1
    assert "amis.secretariat" in question_titles[0]
    assert window.context.app is not None
    assert passes_integrity_check(file)


def test_altered_file_shows_a_banner_whose_button_repairs_it(
    window: MainWindow, demonstration: Path, home: Path, question_titles: list[str]
) -> None:
    file = Path(shutil.copy(demonstration, home / "amis.secretariat"))
    _damage(file, b"Camille Morel", b"Camille Motel")
    window.open_target(str(file))
    settle(window)

    (banner,) = window.findChildren(AlteredFileBanner)
    assert banner.strip.isVisible()

    banner.repair_button.click()
    settle(window)
    assert len(question_titles) == 1
    assert window.context.app is not None
    assert not window.context.app.store.is_altered
    assert not window.findChildren(AlteredFileBanner)


REPAIRED = RepairResult(read=3_004, copied=0, unsure=3_004, copied_at=None, kept=None, skipped=SkippedNumbers({}))


def test_repair_summary_counts_unverified_rows() -> None:
    assert "3 004 n’ont pas pu être vérifiées" in format_repair_summary(REPAIRED).replace("\u202f", " ")
    assert "Aucune" not in format_repair_summary(replace(REPAIRED, unsure=0))


def test_repair_summary_counts_lost_rows() -> None:
    assert "Paiements (55)" in format_repair_summary(replace(REPAIRED, lost={"payment": 55, "allocation": 55}))


def test_repair_summary_gives_no_upper_bound_when_a_loss_could_not_be_counted() -> None:
    summary = format_repair_summary(replace(REPAIRED, lost={"payment": 55, "meeting": 0}))
    assert "au plus" not in summary
    assert "Réunions" in summary


def test_backup_can_be_restored_over_an_altered_file(
    window: MainWindow, demonstration: Path, home: Path, question_titles: list[str]
) -> None:
    """An altered file cannot be backed up first, and that must not stop the restore."""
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


def test_damaged_backup_is_refused_and_replaced_and_an_older_one_can_be_restored(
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
    assert status.created_at is not None
    assert not status.is_damaged
    assert not list(home.glob("amis-avant-restauration-*"))

    window.opening.restore(older)
    settle(window)
    assert len(list(home.glob("amis-avant-restauration-*"))) == 1
