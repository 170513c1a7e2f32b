"""Test an open association whose folder disappears, as when a stick is pulled out."""

from __future__ import annotations

import sys
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.errors import InfrastructureError
from secretariat.core.workstation_settings import Settings
from tests.helpers.shared_association import create_club, list_amounts, pay


@pytest.mark.release
@pytest.mark.skipif(sys.platform == "win32", reason="Windows does not rename a folder that has an open file")
@pytest.mark.parametrize(
    "action",
    [list_amounts, lambda app: pay(app, 1), lambda app: app.store.poll(), Application.backup_now],
    ids=["reading", "writing", "polling", "backing up"],
)
def test_a_file_whose_folder_has_gone_is_reported_as_moved_and_works_once_it_is_back(
    tmp_path: Path, action: Callable[[Application], object]
) -> None:
    folder = tmp_path / "stick"
    folder.mkdir()
    file = create_club(folder / "Club.secretariat", Settings())
    with closing(bootstrap.open_association(file, Settings())) as app:
        pay(app, 5)
        unplugged = folder.rename(tmp_path / "unplugged")
        try:
            with pytest.raises(InfrastructureError) as refusal:
                action(app)
            assert "was moved or deleted" in refusal.value.message
            assert not folder.exists()
        finally:
            unplugged.rename(folder)

        pay(app, 7)
        assert list_amounts(app) == [5, 7]
