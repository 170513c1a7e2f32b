"""Stack the palette's headings and rows, and list what to draw for those in view."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_number
from secretariat.features.search.ui.draw_items import (
    DrawItem,
    DrawLayer,
    build_text_item,
    iter_highlight_items,
)
from secretariat.features.search.ui.palette_items import PaletteItem, PaletteSection
from secretariat.ui import theme

_LINE_HEIGHT = 18

_EDGE = 8

_INSET = 12

_ICON_LEFT = 20

_TEXT_LEFT = 48

RESULT_ROW_HEIGHT = 42

RESULT_HEADING_HEIGHT = 26

RESULTS_PADDING = 6

NO_ROW = -1  # the index when no row is selected or hovered


class ResultsViewport(NamedTuple):
    """Hold the selected and hovered row indexes (or ``NO_ROW``), and the scroll offset and size in logical pixels."""

    selected: int
    hovered: int
    scroll_offset: int
    width: int
    height: int
    today: date


class _LayoutRow(NamedTuple):
    """Place a row; ``content`` is the section of a heading, or the index of an item."""

    top: int
    height: int
    content: PaletteSection | int


class PaletteResultsLayout:
    """Stack result sections vertically; ``has_see_all`` adds a link to the heading of truncated groups."""

    def __init__(self, sections: Sequence[PaletteSection], *, has_see_all: bool = True) -> None:
        self.sections = sections
        self.has_see_all = has_see_all
        self.hits: list[PaletteItem] = []
        self.rows: list[_LayoutRow] = []

        heading_height = theme.current().px(RESULT_HEADING_HEIGHT)
        row_height = theme.current().px(RESULT_ROW_HEIGHT)
        top = RESULTS_PADDING
        for section in sections:
            if section.heading:
                self.rows.append(_LayoutRow(top, heading_height, section))
                top += heading_height
            for hit in section.hits:
                self.rows.append(_LayoutRow(top, row_height, len(self.hits)))
                self.hits.append(hit)
                top += row_height
        self.height = top + RESULTS_PADDING if self.rows else 0

    def get_row_top(self, index: int) -> int:
        """Return the y position of the result with this index, or 0 if there is none."""
        return next((row.top for row in self.rows if row.content == index), 0)

    def has_more(self, section: PaletteSection) -> bool:
        """Return whether a section's heading shows « Tout voir »."""
        return self.has_see_all and section.count > len(section.hits)

    def build_draw_items(self, viewport: ResultsViewport) -> set[DrawItem]:
        """Build the draw items of the headings and rows visible in the viewport."""
        return set(self._iter_visible_items(viewport))

    def _iter_visible_items(self, viewport: ResultsViewport) -> Iterator[DrawItem]:
        line_height = theme.current().px(_LINE_HEIGHT)
        for row in self.rows:
            top = row.top - viewport.scroll_offset
            if not -row.height < top < viewport.height:
                continue
            if isinstance(row.content, PaletteSection):
                yield from self._iter_heading_items(row.content, top + 2, row.height - 2, viewport.width)
            else:
                yield from self._iter_row_items(row.content, top, row.height, viewport, line_height)

    def _iter_heading_items(self, section: PaletteSection, top: int, height: int, width: int) -> Iterator[DrawItem]:
        text = section.heading
        font = ("small", 600)
        right = width - _EDGE - _INSET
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
        hit = self.hits[index]
        middle = top + (height - 1) // 2
        if index in (viewport.selected, viewport.hovered):
            background = "selected" if index == viewport.selected else "hover"
            yield DrawItem(DrawLayer.BACKGROUND, _EDGE, top, viewport.width - 2 * _EDGE, height, background)
        yield DrawItem(DrawLayer.ICON, _ICON_LEFT, middle - 7, 16, 16, "text2", hit.icon)

        text_width = viewport.width - _EDGE - _INSET - _TEXT_LEFT
        if side_note := hit.format_side_note(viewport.today):
            note = build_text_item(side_note, ("small", 0), "text2", _TEXT_LEFT, top, text_width, height, is_right=True)
            yield note
            text_width -= note.width + 16

        # The title and the detail are centred together; a title without a detail is centred alone.
        line_top = middle + 1 - (line_height if hit.detail.text else line_height // 2)
        for highlighted, font, token in ((hit.title, "bodym", "text"), (hit.detail, "small", "text2")):
            if highlighted.text:
                color = "text3" if hit.is_greyed else token
                line = build_text_item(
                    highlighted.text, (font, 0), color, _TEXT_LEFT, line_top, text_width, line_height
                )
                yield line
                yield from iter_highlight_items(line, highlighted.marks)
            line_top += line_height
