"""Provide shared test setup: search everywhere."""

from __future__ import annotations

from secretariat.features.search.ui.palette import SearchPalette
from secretariat.hookspecs.search import SearchGroup
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.windows import settle


def ask(window: MainWindow, text: str = "") -> SearchPalette:
    window.find_everywhere(text)
    settle(window)
    assert window.search_palette is not None
    return window.search_palette


def titles(palette: SearchPalette, group: SearchGroup | None = None) -> list[str]:
    return [
        hit.title.text for part in palette.results_view.sections if group in (None, part.group) for hit in part.hits
    ]
