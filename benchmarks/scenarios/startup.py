"""Start the program. Each function returns the ``perf_counter`` instant at which the user stops waiting."""

from __future__ import annotations

import time

from benchmarks.scenarios.driver import flush_painting, run_program, type_letter, wait_until, wait_until_open
from secretariat.startup.ui.main_window import MainWindow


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
    def scenario(window: MainWindow) -> float:
        wait_until_open(window)
        wait_until(window.page("home").today.visible_items)  # this card is filled last
        flush_painting()
        return time.perf_counter()

    return run_program(["open", file], scenario)


def start_demo(file: str) -> float:
    return run_program(["demo", file], lambda _window: time.perf_counter())
