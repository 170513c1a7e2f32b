"""Render formatted lines and tables for an e-mail, as plain text and as the HTML that Outlook and Gmail both show.

Styles are inline, sizes are in pixels, and text has no colour of its own, so that a dark theme can choose it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from html import escape, unescape
from itertools import groupby
from textwrap import TextWrapper

from secretariat.core.i18n import _
from secretariat.core.rich_text import (
    BULLET,
    LINE_BREAK,
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    MarkdownTable,
    Runs,
    format_printed_address,
    get_picture,
    get_shown_text,
    join_run_texts,
)
from secretariat.core.text_pictures import PictureWidth, compute_content_id, fit_picture
from secretariat.pdf.image_sanitizing import measure_picture

PAGE_WIDTH = 600
PARAGRAPH_STYLE = "margin:0 0 12px"
CELL_STYLE = "vertical-align:top;font-family:Arial,Helvetica,sans-serif"  # Outlook's tables inherit no font
_WRAP_WIDTH = 72
_MAX_TABLE_WIDTH = 78
_HEADING_SIZES = {1: 22, 2: 18, 3: 16}
_MAX_ROOMY_COLUMNS = 3  # more need a smaller font on a telephone
_MAX_UNBROKEN_WORD = 20  # characters
_ADDRESS = re.compile(r"(https?://[^\s<>«»\"]+[^\s<>«»\".,;:!?)]|(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+)")


def render_parts_text(parts: Sequence[MarkdownPart]) -> str:
    """Render lines and tables as ``format=flowed`` text. A link is followed by its address."""
    blocks = []
    for is_list, group in groupby(parts, key=_is_item):
        texts = filter(None, map(_render_text_part, group))
        blocks.append(("\n" if is_list else "\n\n").join(texts))
    return "\n\n".join(filter(None, blocks))


def _is_item(part: MarkdownPart) -> bool:
    return isinstance(part, MarkdownLine) and part.number is not None and not part.heading


def _render_text_part(part: MarkdownPart) -> str:
    if isinstance(part, MarkdownTable):
        return _render_text_table(part)
    if picture := get_picture(part):
        return wrap_flowed(get_shown_text(picture))

    text = _render_text_runs(part.runs)
    if _is_item(part):
        marker = "-" if part.number == BULLET else f"{part.number}."
        return "   " * part.depth + wrap_flowed(f"{marker} {text}")
    return wrap_flowed(text)


def _render_text_runs(runs: Runs) -> str:
    text = ""
    for link, group in groupby(runs, key=lambda run: run.link):
        words = join_run_texts(tuple(group))
        is_hidden = link and format_printed_address(words, link)
        text += f"{words} ({link.removeprefix('mailto:')})" if is_hidden else words
    return text.replace(LINE_BREAK, "\n")


@lru_cache(maxsize=256)
def wrap_flowed(text: str) -> str:
    """Wrap a paragraph without splitting words, ending each continued line with a space."""
    wrap = TextWrapper(width=_WRAP_WIDTH, break_long_words=False, break_on_hyphens=False).wrap
    flowed = "\n".join(" \n".join(wrap(line)) for line in text.split("\n"))
    return re.sub(r"(?m)^>", " >", flowed)  # or the line would be read as a quotation


def format_labelled(label: str, value: str) -> str:
    return _("{field}: {value}", field=label, value=value) if label else value


def _render_text_table(table: MarkdownTable) -> str:
    """Render aligned columns, wrapping a long first one; if still too wide, put each cell on its own line."""
    rows = [tuple(_render_text_runs(cell).replace("\n", " ") for cell in row) for row in table.rows]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]

    available = _WRAP_WIDTH - sum(widths[1:]) - 2 * len(widths)
    if _WRAP_WIDTH // 2 < available < widths[0]:
        wrapped = _wrap_first_column(rows, available)
        widths[0] = max(available, *(len(row[0]) for row in wrapped))
    else:
        wrapped = rows

    if sum(widths) + 2 * len(widths) <= _MAX_TABLE_WIDTH:
        return "\n".join(_align_row(row, widths, table.right) for row in wrapped)

    titles, *body = rows
    # A title above empty cells labels nothing, but it is part of the text.
    lone_titles = [title for title, *cells in zip(*rows, strict=True) if title and not any(cells)]
    blocks = ["\n".join(lone_titles), *(_format_row_as_lines(titles, row) for row in body)]
    return "\n\n".join(filter(None, blocks))


def _wrap_first_column(rows: list[tuple[str, ...]], width: int) -> list[tuple[str, ...]]:
    """Spread each long first cell over several rows, the last of which has the other cells."""
    wrap = TextWrapper(width, break_long_words=False, break_on_hyphens=False).wrap
    wrapped = []
    for first_cell, *other_cells in rows:
        *lines, last_line = wrap(first_cell) or [""]
        wrapped += [(line, *[""] * len(other_cells)) for line in lines]
        wrapped.append((last_line, *other_cells))
    return wrapped


def _format_row_as_lines(titles: Sequence[str], row: Sequence[str]) -> str:
    return "\n".join(format_labelled(title, cell) for title, cell in zip(titles, row, strict=True) if cell)


def _align_row(row: Sequence[str], widths: list[int], right: Sequence[bool]) -> str:
    cells = [
        cell.rjust(width) if is_right else cell.ljust(width)
        for cell, width, is_right in zip(row, widths, right, strict=True)
    ]
    return "  ".join(cells).rstrip()


def render_parts_html(parts: Sequence[MarkdownPart], pictures: Mapping[str, bytes], accent: str) -> str:
    """Render lines and tables as HTML. A picture refers to its MIME part, or is described if ``pictures`` lacks it."""
    return "\n".join(_iter_html_blocks(parts, pictures, accent))


def _iter_html_blocks(parts: Sequence[MarkdownPart], pictures: Mapping[str, bytes], accent: str) -> Iterator[str]:
    for part, following in zip(parts, (*parts[1:], None), strict=False):
        if isinstance(part, MarkdownTable):
            yield _render_html_table(part, accent)
        elif picture := get_picture(part):
            yield _render_html_picture(picture, pictures.get(picture.image))
        elif part.heading:
            style = f"margin:20px 0 8px;font-size:{_HEADING_SIZES[part.heading]}px;line-height:1.25"
            yield f'<h{part.heading} style="{style}">{render_runs_html(part.runs)}</h{part.heading}>'
        elif part.number is not None:
            yield _render_html_item(part, is_last=following is None or not _is_item(following))
        elif part.runs:
            yield f'<p style="{PARAGRAPH_STYLE}">{render_runs_html(part.runs)}</p>'


def _render_html_item(item: MarkdownLine, *, is_last: bool) -> str:
    """Render a list item as a row: Outlook and Gmail each indent and renumber real lists in their own way."""
    marker = "•" if item.number == BULLET else f"{item.number}."
    style = f"padding:0 0 {12 if is_last else 4}px;{CELL_STYLE}"
    return (
        '<table role="presentation" cellpadding="0" cellspacing="0" border="0"><tr>'
        f'<td width="{28 + 20 * item.depth}" align="right" style="{style};white-space:nowrap">{marker}&nbsp;&nbsp;</td>'
        f'<td style="{style}">{render_runs_html(item.runs)}</td></tr></table>'
    )


def _render_html_picture(picture: MarkdownRun, content: bytes | None) -> str:
    if content is None:
        return f'<p style="{PARAGRAPH_STYLE}">{escape(get_shown_text(picture))}</p>'

    width, _height = fit_picture(picture.width or PictureWidth.FULL, measure_picture(content), PAGE_WIDTH)
    # Outlook reads only the attribute; the style lets the picture shrink with a narrow screen.
    image = (
        f'<img src="cid:{compute_content_id(content)}" alt="{escape(picture.text)}" width="{width:.0f}" '
        f'style="width:100%;max-width:{width:.0f}px;height:auto;border:0">'
    )
    return f'<p style="{PARAGRAPH_STYLE}">{image}</p>'


def find_picture_description(page: str, picture: bytes) -> str:
    """Return the description that an e-mail's HTML gives to a picture, or an empty string."""
    match = re.search(f'"cid:{compute_content_id(picture)}" alt="([^"]+)"', page)
    return unescape(match[1]) if match else ""


def _render_html_table(table: MarkdownTable, accent: str) -> str:
    """Render a table. One that is wider than the screen scrolls sideways, without widening the text around it."""
    size, padding = (15, 8) if len(table.right) <= _MAX_ROOMY_COLUMNS else (13, 4)
    rows = []
    for rank, row in enumerate(table.rows):
        tag, rule = ("td", "1px solid #cccccc") if rank else ("th", f"2px solid {accent}")
        style = f"padding:5px {padding}px;border-bottom:{rule};{CELL_STYLE};font-size:{size}px"
        cells = []
        for runs, is_right in zip(row, table.right, strict=True):
            is_figure = rank > 0 and is_right
            cell_style = f"{style};{_choose_wrapping(runs, is_figure=is_figure)}"
            align = "right" if is_right else "left"
            cells.append(f'<{tag} align="{align}" style="{cell_style}">{render_runs_html(runs)}</{tag}>')
        rows.append(f"<tr>{''.join(cells)}</tr>")

    start = '<table width="100%" cellpadding="0" cellspacing="0" border="0" style="border-collapse:collapse">'
    return "\n".join([f'<div style="{PARAGRAPH_STYLE};overflow-x:auto">{start}', *rows, "</table></div>"])


def _choose_wrapping(cell: Runs, *, is_figure: bool) -> str:
    """Return the style that keeps a cell's words and amounts whole, and breaks only what is as long as an address."""
    text = join_run_texts(cell)
    if is_figure and len(text) <= _MAX_UNBROKEN_WORD:
        return "white-space:nowrap"
    has_long_word = any(len(word) > _MAX_UNBROKEN_WORD for word in text.split())
    return "word-break:break-word" if has_long_word else "word-break:normal"


@lru_cache(maxsize=1024)
def render_runs_html(runs: Runs) -> str:
    """Render the runs of one paragraph or cell. Web and e-mail addresses in plain text become links."""
    html = ""
    for link, group in groupby(runs, key=lambda run: run.link):
        inner = ""
        for run in group:
            text = escape(run.text, quote=False) if link else _link_addresses(run.text)
            text = f"<i>{text}</i>" if run.is_italic else text
            inner += f"<b>{text}</b>" if run.is_bold else text
        html += f'<a href="{escape(link)}">{inner}</a>' if link else inner
    return re.sub(f"[\n{LINE_BREAK}]", "<br>\n", html)


def _link_addresses(text: str) -> str:
    pieces = [escape(piece, quote=False) for piece in _ADDRESS.split(text)]
    for rank in range(1, len(pieces), 2):  # the pattern's group gives every second piece
        address = pieces[rank]
        href = address if "://" in address else f"mailto:{address}"
        pieces[rank] = f'<a href="{href}">{address}</a>'
    return "".join(pieces)
