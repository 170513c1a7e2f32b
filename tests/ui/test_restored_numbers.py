"""Test that the window skips and names the legal numbers issued since the backup that it goes back to."""

import shutil
from pathlib import Path

import pytest

from secretariat.shell.ui import unsafe_database_location_banner
from secretariat.shell.ui.backup_recovery import adopt_backup
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.restore_report_banner import RestoreReportBanner
from tests.helpers.cli.runner import Run
from tests.helpers.services.gifts import issue_new_receipt
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.windows import settle
from tests.helpers.versions import create_small_association


@pytest.mark.parametrize("way", ["restore", "lost file", "work in a copy"])
def test_going_back_to_a_backup_skips_and_names_the_numbers(
    window: MainWindow, run: Run, home: Path, monkeypatch: pytest.MonkeyPatch, way: str
) -> None:
    monkeypatch.setattr(unsafe_database_location_banner, "get_default_database_folder", lambda: home)
    file = create_small_association(run, home / "club")
    window.open_target(str(file))
    settle(window)
    latest = get_app(window).backup_now().path
    backup = Path(shutil.copy(latest, latest.with_stem("2026-01-01_00-00-00")))  # closing may overwrite the latest
    issue_new_receipt(get_app(window))

    if way == "restore":
        window.opening.restore(backup)
    elif way == "lost file":
        window.close_association()
        settle(window)
        file.unlink()
        window.opening.recover(backup)
    else:
        adopt_backup(window, Path(shutil.copy(backup, home / "copie.secretariat")))
    settle(window)

    assert get_app(window).store.check_integrity() == "ok"
    assert issue_new_receipt(get_app(window)) == "RF-2026-0002"
    settle(window)
    report = window.findChild(RestoreReportBanner)
    assert "RF-2026-0001" in report.text.text()
    assert report.isVisibleTo(window), "the report outlives the notices of later actions"
