"""Lay out the palette's headings and rows, and build the draw items of the visible ones."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_number
from secretariat.features.search.ui.incremental_repaint import (
    DrawItem,
    DrawLayer,
    build_text_item,
    iter_highlight_items,
)
from secretariat.features.search.ui.palette_items import PaletteItem, PaletteSection
from secretariat.ui import theme

RESULT_ROW_HEIGHT, RESULT_HEADING_HEIGHT, RESULTS_PADDING = 42, 26, 6
_LINE_HEIGHT, _EDGE, _INSET, _ICON_LEFT, _TEXT_LEFT = 18, 8, 12, 20, 48


class ResultsViewport(NamedTuple):
    """Hold the selected and hovered row indexes (or -1), and the scroll offset and size in logical pixels."""

    selected: int
    hovered: int
    scroll_offset: int
    width: int
    height: int
    today: date


class PaletteResultsLayout:
    """Stack result sections vertically; ``has_see_all`` adds a link to the heading of truncated groups."""

    def __init__(self, sections: Sequence[PaletteSection], *, has_see_all: bool = True) -> None:
        self.sections, self.has_see_all = sections, has_see_all
        self.hits: list[PaletteItem] = []
        # (top, height, section for a heading or index of an item)
        self.rows: list[tuple[int, int, PaletteSection | int]] = []
        look, top = theme.current(), RESULTS_PADDING
        for section in sections:
            for row in (
                *([section] if section.heading else ()),
                *range(len(self.hits), len(self.hits) + len(section.hits)),
            ):
                self.rows.append((top, look.px(RESULT_HEADING_HEIGHT if row is section else RESULT_ROW_HEIGHT), row))
                top += self.rows[-1][1]
            self.hits += section.hits
        self.height = top + RESULTS_PADDING if self.rows else 0

    def get_row_top(self, index: int) -> int:
        """Return the y position of the result with this index, or 0 if there is none."""
        return next((top for top, _height, row in self.rows if row == index), 0)

    def has_more(self, section: PaletteSection) -> bool:
        """Return whether a section's heading shows « Tout voir »."""
        return self.has_see_all and section.count > len(section.hits)

    def build_draw_items(self, viewport: ResultsViewport) -> set[DrawItem]:
        """Build the draw items of the headings and rows visible in the viewport."""
        return set(self._iter_visible_items(viewport))

    def _iter_visible_items(self, viewport: ResultsViewport) -> Iterator[DrawItem]:
        line_height = theme.current().px(_LINE_HEIGHT)
        for top, height, row in self.rows:
            if -height < (top := top - viewport.scroll_offset) < viewport.height:
                if isinstance(row, PaletteSection):
                    yield from self._iter_heading_items(row, top + 2, height - 2, viewport.width)
                else:
                    yield from self._iter_row_items(row, top, height, viewport, line_height)

    def _iter_heading_items(self, section: PaletteSection, top: int, height: int, width: int) -> Iterator[DrawItem]:
        text, font, right = section.heading, ("small", 600), width - _EDGE - _INSET
        if section.count > len(section.hits):
            text = _(
                "{group} · {shown} of {total}", group=text, shown=len(section.hits), total=format_number(section.count)
            )
        yield build_text_item(text, font, "text2", _ICON_LEFT, top, right - _ICON_LEFT, height)
        if self.has_more(section):
            yield build_text_item(
                _("See all"), font, "accent_text", _ICON_LEFT, top, right - _ICON_LEFT, height, is_right=True
            )

    def _iter_row_items(
        self, index: int, top: int, height: int, viewport: ResultsViewport, line_height: int
    ) -> Iterator[DrawItem]:
        width, today = viewport.width, viewport.today
        hit, text_width, middle = self.hits[index], width - _EDGE - _INSET - _TEXT_LEFT, top + (height - 1) // 2
        if index in (viewport.selected, viewport.hovered):
            background = "selected" if index == viewport.selected else "hover"
            yield DrawItem(DrawLayer.BACKGROUND, _EDGE, top, width - 2 * _EDGE, height, background)
        yield DrawItem(DrawLayer.ICON, _ICON_LEFT, middle - 7, 16, 16, "text2", hit.icon)
        if side_note := hit.format_side_note(today):
            yield (
                right := build_text_item(
                    side_note, ("small", 0), "text2", _TEXT_LEFT, top, text_width, height, is_right=True
                )
            )
            text_width -= right.width + 16
        top = middle + 1 - (line_height if hit.detail.text else line_height // 2)
        for highlighted, step, token in ((hit.title, "bodym", "text"), (hit.detail, "small", "text2")):
            if highlighted.text:
                piece = build_text_item(
                    highlighted.text,
                    (step, 0),
                    "text3" if hit.is_greyed else token,
                    _TEXT_LEFT,
                    top,
                    text_width,
                    line_height,
                )
                yield from (piece, *iter_highlight_items(piece, highlighted.marks))
            top += line_height
