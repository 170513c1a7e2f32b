"""Each tab, the sitting and the member's editor shown for the first time, then the slowest of them once more."""

from __future__ import annotations

from collections.abc import Callable
from statistics import median

from benchmarks.ours.program import longest_freeze, show_window
from secretariat.directory.places import Sitting
from secretariat.ui.pages import TABS

_AGAIN = 5


def visit(file: str) -> dict[str, dict[str, float] | float]:
    """Seconds of the longest freeze of each ``first`` visit, and of the slowest place's visits ``again``."""
    window = show_window()
    ways: dict[str, Callable[[], object]] = {tab.key: lambda key=tab.key: window.show_tab(key) for tab in TABS}
    ways["home"] = lambda: window.open_target(file)
    first = {name: longest_freeze(window, way) for name, way in ways.items()}
    app = window.context.app
    assert app is not None
    sitting = Sitting(app.meetings.find(app.next_assembly_reference()))
    ways["sitting"] = lambda: window.go_to(sitting)
    first["sitting"] = longest_freeze(window, ways["sitting"])
    longest_freeze(window, ways["members"])
    first["editor"] = longest_freeze(window, window.current_page().edit_record)
    ways["home"] = lambda: window.show_tab("home")
    slowest = max((tab.key for tab in TABS), key=first.__getitem__)
    again = []
    for _time in range(_AGAIN):
        longest_freeze(window, ways["home" if slowest != "home" else "members"])
        again.append(longest_freeze(window, ways[slowest]))
    window.context.runner.close()
    return {"first": first, "again": median(again)}
