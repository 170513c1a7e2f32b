"""Start the program. Each function reports the ``perf_counter`` instant at which the user stops waiting."""

from __future__ import annotations

import os
import time
from pathlib import Path

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication

from benchmarks.child import print_result
from benchmarks.scenarios.driver import flush_painting, run_program, type_letter, wait_until, wait_until_open
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.live_query import LiveQuery


def start_to_list(file: str) -> float:
    def scenario(window: MainWindow) -> float:
        wait_until_open(window)
        window.show_tab("members")
        page = window.current_page()
        wait_until(page.model.rowCount)
        unfiltered_count = page.model.rowCount()
        type_letter(page.toolbar.search, "z")
        wait_until(lambda: page.model.rowCount() < unfiltered_count)
        flush_painting()
        return time.perf_counter()

    return run_program(["open", file], scenario)


def start_to_home(file: str) -> float:
    return run_program(["open", file], _wait_for_home)


def start_club_demo_to_home(file: str) -> float:
    return run_program(["demo", file, "--club"], _wait_for_home)


def start_new_association_to_home(file: str) -> float:
    def scenario(window: MainWindow) -> float:
        window.context.ask_save = lambda *_arguments: Path(file)
        window.context.choose = lambda _parent, _question: True  # no backup in the user's OneDrive
        QTimer.singleShot(0, _fill_creation_page)  # runs in the dialog's own event loop
        window.create_association()

        _wait_for_cards(window)
        assert window.page("home").first_steps.steps, "a new association is offered its first steps"
        return time.perf_counter()

    return run_program([], scenario)


def _fill_creation_page() -> None:
    dialog = QApplication.activeModalWidget()
    flush_painting()
    dialog.name.edit.setText("Club de judo")
    dialog.actor.edit.setText("Camille Martin")

    # Keep the file out of the user's own folders.
    dialog.choose_location()
    dialog.start_button.click()


def _wait_for_home(window: MainWindow) -> float:
    _wait_for_cards(window)
    assert window.page("home").today.visible_items(), "the demonstrations always have something to do"
    return time.perf_counter()


def _wait_for_cards(window: MainWindow) -> None:
    wait_until_open(window)
    page = window.page("home")
    # The result of one query may add others.
    while loading := [query for query in page.findChildren(LiveQuery) if query.is_loading]:
        wait_until(lambda: not any(query.is_loading for query in loading))
    flush_painting()


def start_demo(file: str) -> None:
    def scenario(_window: MainWindow) -> None:
        print_result(time.perf_counter())
        os._exit(0)  # returning would wait for the whole demonstration to be built, in every round

    run_program(["demo", file], scenario)
