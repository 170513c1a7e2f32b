"""Test switching from one demonstration to the other, and opening one that is too old."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.rules.rates import Rate
from secretariat.shell.demo import build
from secretariat.shell.ui import unsafe_database_location_banner
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.families import add_person
from tests.helpers.ui.windows import settle


def find_links(window: MainWindow) -> dict[str, QPushButton]:
    buttons = window.current_page().findChildren(QPushButton)
    return {button.text(): button for button in buttons if button.text().startswith("Essayer")}


def build_empty_club(app: Application, _progress: object, *, profile: str) -> None:
    command = CreateAssociation(name=profile, member_kind=MemberKind.PERSONS, is_demonstration=True)
    app.association.create_association(command)
    app.store.make_history_permanent()


def test_the_other_demonstration_is_built_and_the_first_is_reopened_where_it_was(
    demo_window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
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


@pytest.mark.gate
def test_the_club_is_built_in_the_window_without_any_question(
    demo_window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch, qtbot: QtBot
) -> None:
    monkeypatch.setattr(unsafe_database_location_banner, "get_default_database_folder", lambda: home)
    questions: list[str] = []
    demo_window.context.choose = lambda _parent, question: questions.append(question.title)

    find_links(demo_window)["Essayer avec un club"].click()
    qtbot.waitUntil(lambda: bool(questions) or "Marcheurs" in demo_window.windowTitle(), timeout=300_000)
    settle(demo_window)

    assert questions == []


def test_a_demonstration_in_which_the_user_has_worked_is_reopened_instead_of_replaced(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(build, "build_demo", build_empty_club)
    monkeypatch.setattr(unsafe_database_location_banner, "get_default_database_folder", lambda: home)
    window.opening.make_demonstration("club")
    settle(window)
    rate_id = window.context.opened.dues.add_rate(Rate(name="Normal", amount=Decimal(40)), None)
    member_id = add_person(window.context.opened, "Anne Roy", category_id=rate_id)
    window.close_association()
    settle(window)

    window.opening.make_demonstration("club")
    settle(window)

    assert list(window.context.opened.members.active_ids()) == [member_id]


def test_real_association_has_no_link_to_a_demonstration(demo_window: MainWindow, home: Path) -> None:
    file = str(home / "amis.secretariat")
    app = demo_window.opening.new_with(file, demo_window.settings)
    app.association.create_association(CreateAssociation(name="Les Amis"))
    app.close_without_backup()
    assert find_links(demo_window)

    demo_window.open_target(file)
    settle(demo_window)
    assert not find_links(demo_window)
