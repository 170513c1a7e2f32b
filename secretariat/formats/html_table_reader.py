"""Read the HTML tables that some programs save with the extension ``.xls``."""

from __future__ import annotations

from html.parser import HTMLParser

from secretariat.formats.markup_table_reader import COLUMN_LIMIT
from secretariat.formats.table_types import Row

_LINE_BREAK_TAGS = frozenset({"br", "p", "div", "li"})


def read_html_table(text: str) -> list[Row]:
    """Return the rows of the largest table of an HTML page."""
    parser = _HtmlTableParser()
    parser.feed(text)
    parser.close()
    return max(parser.tables, key=len, default=[])


class _HtmlTableParser(HTMLParser):
    """Collect the rows of each table. A table within a cell is a table of its own."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.tables: list[list[Row]] = []
        self._table = _TableBuilder()  # What comes before the first table goes here, and is not kept.
        self._outer_tables: list[_TableBuilder] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "table":
            self._start_table()
        elif tag == "tr":
            self._table.start_row()
        elif tag in ("td", "th"):
            self._table.start_cell(_parse_span(dict(attrs).get("colspan")))
        elif tag in _LINE_BREAK_TAGS:
            self._table.add_text("\n")

    def handle_endtag(self, tag: str) -> None:
        if tag == "table":
            self._end_table()
        elif tag == "tr":
            self._table.end_row()
        elif tag in ("td", "th"):
            self._table.end_cell()
        elif tag in _LINE_BREAK_TAGS:
            self._table.add_text("\n")

    def handle_data(self, data: str) -> None:
        # In HTML, a line break of the source is only a space.
        self._table.add_text(data.replace("\n", " "))

    def _start_table(self) -> None:
        if self._table.is_in_cell:
            self._outer_tables.append(self._table)
        else:
            self._table.end_row()

        self._table = _TableBuilder()
        self.tables.append(self._table.rows)

    def _end_table(self) -> None:
        self._table.end_row()
        if self._outer_tables:
            self._table = self._outer_tables.pop()


class _TableBuilder:
    """Build the rows of one table, numbered as a spreadsheet would."""

    def __init__(self) -> None:
        self.rows: list[Row] = []
        self._line = 0
        self._cells: list[str] | None = None
        self._text: list[str] | None = None
        self._span = 1

    @property
    def is_in_cell(self) -> bool:
        return self._text is not None

    def start_row(self) -> None:
        self.end_row()
        self._line += 1
        self._cells = []

    def start_cell(self, span: int) -> None:
        if self._cells is not None:
            self.end_cell()
            self._span = span
            self._text = []

    def add_text(self, text: str) -> None:
        if self._text is not None:
            self._text.append(text)

    def end_cell(self) -> None:
        if self._text is not None and self._cells is not None:
            lines = "".join(self._text).split("\n")
            self._cells.append("\n".join(filter(None, (" ".join(part.split()) for part in lines))))
            self._cells.extend([""] * (self._span - 1))
        self._text = None

    def end_row(self) -> None:
        self.end_cell()
        if self._cells is not None and any(self._cells):
            self.rows.append(Row(self._line, tuple(self._cells)))
        self._cells = None


def _parse_span(colspan: str | None) -> int:
    """Return the number of columns that a cell takes; 1 if ``colspan`` is missing or invalid."""
    try:
        span = int(colspan or 1)
    except ValueError:
        return 1
    return max(1, min(span, COLUMN_LIMIT))
