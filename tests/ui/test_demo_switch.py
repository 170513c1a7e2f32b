"""Test the link of the home page that switches from one demonstration to the other."""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.startup.demo import build
from secretariat.startup.ui import unsafe_database_location_banner
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.windows import settle


def find_links(window: MainWindow) -> dict[str, QPushButton]:
    buttons = window.current_page().findChildren(QPushButton)
    return {button.text(): button for button in buttons if button.text().startswith("Essayer")}


def test_the_other_demonstration_is_built_and_the_first_is_reopened_where_it_was(
    demo_window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def build_empty_club(app: Application, _progress: object, *, profile: str) -> None:
        command = CreateAssociation(name=profile, member_kind=MemberKind.PERSONS, is_demonstration=True)
        app.association.create_association(command)

    monkeypatch.setattr(build, "build_demo", build_empty_club)
    monkeypatch.setattr(unsafe_database_location_banner, "get_default_database_folder", lambda: home)
    title = demo_window.windowTitle()

    find_links(demo_window)["Essayer avec un club"].click()
    settle(demo_window)
    assert demo_window.windowTitle().startswith("club (")

    find_links(demo_window)["Essayer avec un réseau d’entreprises"].click()
    settle(demo_window)
    assert demo_window.windowTitle() == title
    assert demo_window.settings.last_file == str(home / "demo.secretariat")


def test_real_association_has_no_link_to_a_demonstration(demo_window: MainWindow, home: Path) -> None:
    file = str(home / "amis.secretariat")
    app = demo_window.opening.new_with(file, demo_window.settings)
    app.association.create_association(CreateAssociation(name="Les Amis"))
    app.close_without_backup()
    assert find_links(demo_window)

    demo_window.open_target(file)
    settle(demo_window)
    assert not find_links(demo_window)
