"""Describe a booklet: a cover, key figures, a table of contents, and chapters with charts.

``booklet_pdf`` and ``booklet_docx`` write the same content.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

import msgspec

from secretariat.core.structs import Struct

if TYPE_CHECKING:
    from secretariat.pdf.letterhead import Letterhead

KEY_FIGURES_PER_ROW = 3


class BookletFigure(NamedTuple):
    """The texts of a large figure. ``comparison`` may be empty."""

    label: str
    value: str
    comparison: str


class ChartSeries(NamedTuple):
    """One figure for each label of a chart, as printed. Without ``lengths``, the series has no bars."""

    title: str
    texts: tuple[str, ...]
    lengths: tuple[float, ...] = ()


class BarChart(Struct, frozen=True, kw_only=True):
    """Bars with the table of their figures. The first series is filled and the second is hollow.

    Attributes:
        subject: What the labels are, such as « Mois ».
        is_vertical: The bars stand above the table's columns, instead of lying in its rows.
    """

    title: str
    subject: str
    labels: tuple[str, ...]
    series: tuple[ChartSeries, ...]
    is_vertical: bool = False

    @property
    def drawn_series(self) -> list[ChartSeries]:
        return [series for series in self.series if series.lengths]

    def list_rows(self) -> list[tuple[str, ...]]:
        """List the header, then each label with its figures."""
        columns = [(self.subject, *self.labels), *((series.title, *series.texts) for series in self.series)]
        return list(zip(*columns, strict=True))

    def list_cells(self) -> list[tuple[str, ...]]:
        """List the rows as printed: with a column for each label if vertical, else with a blank one for the bars."""
        if self.is_vertical:
            return list(zip(*self.list_rows(), strict=True))
        return [(label, "", *texts) for label, *texts in self.list_rows()]


class BookletChapter(NamedTuple):
    """A chapter, whose parts are charts and Markdown texts. One without a title is not in the table of contents."""

    title: str
    parts: tuple[str | BarChart, ...]


class Booklet(Struct, frozen=True, kw_only=True):
    """The content of a booklet.

    Attributes:
        title: In the running heads and the file's properties.
        cover_titles: The two large lines of the cover.
        lines: Lines of details under them.
        note: Printed under the key figures.
        pictures: PNG or JPEG files, by the names that the chapters use.
    """

    letterhead: Letterhead
    title: str
    cover_titles: tuple[str, str]
    lines: tuple[str, ...] = ()
    cover_photo: bytes | None = None
    key_figures: tuple[BookletFigure, ...] = ()
    note: str = ""
    chapters: tuple[BookletChapter, ...]
    pictures: Mapping[str, bytes] = msgspec.field(default_factory=dict)

    @property
    def has_contents(self) -> bool:
        """Return whether there are enough chapters for a table of contents."""
        return sum(bool(chapter.title) for chapter in self.chapters) > 1
