"""Render a letter as an e-mail: plain text, and HTML that suits old mail programs and dark themes."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from functools import lru_cache
from html import escape
from textwrap import TextWrapper
from urllib.parse import quote

from secretariat.core.i18n import _, document_language, get_language
from secretariat.pdf.canvas import to_link_url
from secretariat.pdf.colours import LINE_CONTRAST, darken
from secretariat.pdf.letter_content import (
    Letter,
    LetterLink,
    LetterList,
    LetterParagraphs,
    LetterPart,
    LetterTable,
    PaymentInstructions,
    ReplyCoupon,
    ReplyLink,
)
from secretariat.pdf.styles import ACCENT

_WRAP_WIDTH = 72
_MAX_TABLE_WIDTH = 78
_BLANK = "……………"
_ADDRESS = re.compile(r"https?://[^\s<>«»\"]+[^\s<>«»\".,;:!?)]|[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_PARAGRAPH_STYLE = "margin:0 0 12px"
_CELL_STYLE = "padding:4px 12px 4px 0;vertical-align:top"
_PAGE = """<!DOCTYPE html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>{title}</title>
</head>
<body style="margin:0;padding:16px;font-family:Arial,Helvetica,sans-serif;font-size:15px;line-height:1.45">
<table role="presentation" width="600" cellpadding="0" cellspacing="0" border="0" style="width:100%;max-width:600px">
<tr><td style="font-family:Arial,Helvetica,sans-serif;font-size:15px;line-height:1.45">
{body}
</td></tr>
</table>
</body>
</html>
"""


@document_language()
def render_letter_text(letter: Letter) -> str:
    """Render a letter as ``format=flowed`` plain text, with each link on its own line."""
    body, coupons = letter.split_coupons()
    blocks = [block for part in body for block in _iter_text_blocks(part)]
    blocks += ["\n".join(filter(None, (signatory.name, signatory.role))) for signatory in letter.signatories]
    blocks += [block for part in coupons for block in _iter_text_blocks(part)]
    # "-- " is the signature separator that mail programs recognise.
    foot = "\n".join(("-- ", *letter.sender_lines)) if letter.sender_lines else ""
    return "\n\n".join(filter(None, (*blocks, foot))) + "\n"


def _iter_text_blocks(part: LetterPart) -> Iterator[str]:
    if isinstance(part, LetterParagraphs):
        yield from map(_wrap_flowed, part.paragraphs)
    elif isinstance(part, LetterList):
        yield "\n".join([part.title, *_iter_text_points(part)])
    elif isinstance(part, LetterTable):
        yield "\n".join(filter(None, (part.title, _render_text_table(part))))
    elif isinstance(part, PaymentInstructions):
        if part.link is not None:
            yield from _iter_text_blocks(part.link)
        yield "\n".join([part.title, *(_format_labelled(label, value) for label, value in part.lines)])
    elif isinstance(part, LetterLink):
        yield f"{part.label}\n{part.address}"
    elif isinstance(part, ReplyLink):
        text = _(
            "{subject}: write to {address} with this subject.",
            subject=part.subject,
            address=part.address,
        )
        yield _wrap_flowed(text)
    else:
        yield "\n".join([part.title, *(_format_labelled(label, _BLANK) for label in part.labels)])
        yield _wrap_flowed(part.return_text)


def _iter_text_points(part: LetterList) -> Iterator[str]:
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            yield f"\n{item.heading}"
        yield _wrap_flowed(f"{number}. {item.title}")
        yield from map(_wrap_flowed, item.details)


def _render_text_table(part: LetterTable) -> str:
    """Render aligned columns, wrapping a long first one; if still too wide, put each cell on its own line."""
    rows = [part.titles, *part.rows]
    if part.total:
        rows.append(part.total)
    widths = [max(len(row[rank]) for row in rows) for rank in range(len(part.titles))]

    available = _WRAP_WIDTH - sum(widths[1:]) - 2 * len(widths)
    if _WRAP_WIDTH // 2 < available < widths[0]:
        widths[0] = available
        rows = _wrap_first_column(rows, widths)

    if sum(widths) + 2 * len(widths) > _MAX_TABLE_WIDTH:
        return "\n\n".join(_format_row_as_lines(part.titles, row) for row in rows[1:])
    return "\n".join(_align_row(row, widths, part.figures) for row in rows)


def _wrap_first_column(rows: list[tuple[str, ...]], widths: list[int]) -> list[tuple[str, ...]]:
    """Spread each long first cell over several rows, the last of which has the other cells."""
    wrap = TextWrapper(widths[0]).wrap
    blanks = ("",) * (len(widths) - 1)
    wrapped = []
    for first_cell, *other_cells in rows:
        *lines, last_line = wrap(first_cell) or [""]
        wrapped += [(line, *blanks) for line in lines]
        wrapped.append((last_line, *other_cells))
    return wrapped


def _format_row_as_lines(titles: Sequence[str], row: Sequence[str]) -> str:
    return "\n".join(_format_labelled(title, cell) for title, cell in zip(titles, row, strict=True) if cell)


def _align_row(row: Sequence[str], widths: list[int], figures: frozenset[int]) -> str:
    cells = [
        cell.rjust(width) if rank in figures else cell.ljust(width)
        for rank, (cell, width) in enumerate(zip(row, widths, strict=True))
    ]
    return "  ".join(cells).rstrip()


@lru_cache(maxsize=256)
def _wrap_flowed(text: str) -> str:
    """Wrap a paragraph without splitting words, ending each continued line with a space."""
    wrap = TextWrapper(width=_WRAP_WIDTH, break_long_words=False, break_on_hyphens=False).wrap
    return "\n".join(" \n".join(wrap(line)) for line in _strip_bold(text).split("\n"))


def _format_labelled(label: str, value: str) -> str:
    return _("{field}: {value}", field=label, value=value)


def _strip_bold(text: str) -> str:
    return text.replace("<b>", "").replace("</b>", "")


@document_language()
def render_letter_html(letter: Letter) -> str:
    """Render a letter as e-mail HTML: simple tables, inline styles, and colours safe for dark themes."""
    above, coupons = letter.split_coupons()
    accent = darken(letter.letterhead.accent if letter.letterhead else ACCENT, LINE_CONTRAST)
    body = [_render_html_part(part, accent) for part in above]
    body += [
        _render_paragraph("<br>".join(filter(None, (f"<b>{escape(signatory.name)}</b>", escape(signatory.role)))))
        for signatory in letter.signatories
    ]
    body += [_render_html_part(part, accent) for part in coupons]
    if letter.sender_lines:
        body.append(
            f'<p style="{_PARAGRAPH_STYLE};font-size:13px">'
            f"{'<br>'.join(map(_render_html_text, letter.sender_lines))}</p>"
        )
    return _PAGE.format(language=get_language(), title=escape(letter.subject), body="\n".join(body))


def _render_html_part(part: LetterPart, accent: str) -> str:
    if isinstance(part, LetterParagraphs):
        lines = "\n".join(_render_paragraph(_render_html_text(text)) for text in part.paragraphs)
        return _render_panel(lines, accent) if part.is_boxed else lines
    if isinstance(part, LetterList):
        return _render_html_points(part)
    if isinstance(part, LetterTable):
        return _render_html_table(part)
    if isinstance(part, PaymentInstructions):
        return _render_html_payment(part, accent)
    if isinstance(part, LetterLink):
        address = escape(to_link_url(part.address) or part.address)
        return _render_paragraph(f'{escape(part.label)}<br>\n<a href="{address}">{escape(part.address)}</a>')
    if isinstance(part, ReplyLink):
        href = f"mailto:{quote(part.address, safe='@')}?subject={quote(part.subject)}"
        return _render_paragraph(f'<a href="{href}">{escape(part.subject)}</a>')
    return _render_html_coupon(part)


def _render_html_table(part: LetterTable) -> str:
    rows = [_render_row(part.titles, part.figures, "th", "font-weight:bold;border-bottom:1px solid #888888;")]
    rows += [_render_row(row, part.figures, "td") for row in part.rows]
    if part.total:
        rows.append(_render_row(part.total, part.figures, "td", "font-weight:bold;"))

    heading = _render_heading(part.title) if part.title else ""
    return heading + _render_table(rows)


def _render_html_payment(part: PaymentInstructions, accent: str) -> str:
    rows = [_render_row((label, value), (), "td") for label, value in part.lines]
    link = _render_html_part(part.link, accent) if part.link else ""
    return _render_panel(f"{link}{_render_heading(part.title)}\n{_render_table(rows)}", accent)


def _render_html_coupon(part: ReplyCoupon) -> str:
    rows = [_render_row((label, _BLANK), (), "td") for label in part.labels]
    return_text = _render_paragraph(_render_html_text(part.return_text))
    return f"{_render_heading(part.title)}\n{_render_table(rows)}\n{return_text}"


def _render_html_points(part: LetterList) -> str:
    rows = []
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            rows.append(f'<tr><td colspan="2" style="{_CELL_STYLE};font-weight:bold">{escape(item.heading)}</td></tr>')
        text = "<br>".join(map(escape, (item.title, *item.details)))
        rank = f'<td width="36" style="{_CELL_STYLE};white-space:nowrap">{number}.</td>'
        rows.append(f'<tr>{rank}<td style="{_CELL_STYLE}">{text}</td></tr>')
    return f"{_render_heading(part.title)}\n{_render_table(rows)}"


@lru_cache(maxsize=256)
def _render_html_text(text: str) -> str:
    """Escape text except its bold tags, and turn web and e-mail addresses into links."""

    def make_link(match: re.Match[str]) -> str:
        address = match[0]
        href = address if "://" in address else f"mailto:{address}"
        return f'<a href="{href}">{address}</a>'

    marked = escape(text, quote=False).replace("&lt;b&gt;", "<b>").replace("&lt;/b&gt;", "</b>")
    return _ADDRESS.sub(make_link, marked.replace("\n", "<br>\n"))


def _render_paragraph(content: str) -> str:
    return f'<p style="{_PARAGRAPH_STYLE}">{content}</p>'


def _render_heading(title: str) -> str:
    return _render_paragraph(f"<b>{escape(title)}</b>")


def _render_panel(content: str, accent: str) -> str:
    """Wrap content in a panel with a bar on the left, as in the printed letter."""
    cell = f'<td style="border-left:4px solid {accent};padding:4px 0 0 12px">'
    return _render_table([f"<tr>{cell}\n{content}\n</td></tr>"])


def _render_table(rows: Sequence[str]) -> str:
    start = '<table cellpadding="0" cellspacing="0" border="0" style="border-collapse:collapse;margin:0 0 12px">'
    return "\n".join([start, *rows, "</table>"])


def _render_row(cells: Iterable[str], figures: Container[int], tag: str, style: str = "") -> str:
    cell_tags = []
    for rank, cell in enumerate(cells):
        align = "right" if rank in figures else "left"
        cell_tags.append(f'<{tag} align="{align}" style="{style}{_CELL_STYLE}">{_render_html_text(cell)}</{tag}>')
    return f"<tr>{''.join(cell_tags)}</tr>"
