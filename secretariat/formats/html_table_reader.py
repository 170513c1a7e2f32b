"""Read the HTML tables that some programs save with the extension ``.xls``."""

from __future__ import annotations

from html.parser import HTMLParser

from secretariat.formats.markup_table_reader import COLUMN_LIMIT
from secretariat.formats.table_types import Row


def read_html_table(text: str) -> list[Row]:
    """Return the rows of the largest table of an HTML page."""
    parser = _HtmlTableParser()
    parser.feed(text)
    parser.close()
    return max(parser.tables, key=len, default=[])


class _HtmlTableParser(HTMLParser):
    """Collect the rows of each table, numbered within their table as a spreadsheet would."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.tables: list[list[Row]] = []
        self._line = 0
        self._cells: list[str] | None = None
        self._text: list[str] | None = None
        self._span = 1

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "table":
            self._end_row()
            self.tables.append([])
            self._line = 0
        elif tag == "tr" and self.tables:
            self._end_row()
            self._line += 1
            self._cells = []
        elif tag in ("td", "th") and self._cells is not None:
            self._end_cell()
            span = dict(attrs).get("colspan") or "1"
            self._span = min(int(span), COLUMN_LIMIT) if span.isdigit() else 1
            self._text = []
        elif tag == "br" and self._text is not None:
            self._text.append("\n")

    def handle_endtag(self, tag: str) -> None:
        if tag in ("td", "th"):
            self._end_cell()
        elif tag in ("tr", "table"):
            self._end_row()

    def handle_data(self, data: str) -> None:
        if self._text is not None:
            self._text.append(data)

    def _end_cell(self) -> None:
        if self._text is not None and self._cells is not None:
            lines = "".join(self._text).split("\n")
            self._cells.append("\n".join(filter(None, (" ".join(part.split()) for part in lines))))
            self._cells.extend([""] * (self._span - 1))
        self._text = None

    def _end_row(self) -> None:
        self._end_cell()
        if self._cells is not None and any(self._cells):
            self.tables[-1].append(Row(self._line, tuple(self._cells)))
        self._cells = None
