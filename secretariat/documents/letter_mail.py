"""A letter as an e-mail: plain text for any reader, and a page that old mail programs and dark themes show well."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from html import escape
from textwrap import TextWrapper
from urllib.parse import unquote

from secretariat.base.i18n import _, language
from secretariat.base.paths import content_id
from secretariat.documents.ink import web_address
from secretariat.documents.letter_parts import (
    Image,
    Letter,
    Link,
    News,
    NewsItem,
    Part,
    Points,
    Settling,
    Table,
    Words,
)
from secretariat.documents.styles import ACCENT

_WIDE = 72
_TOO_WIDE = 78
_BLANK = "……………"
_ADDRESS = re.compile(r"https?://[^\s<>«»\"]+[^\s<>«»\".,;:!?)]|[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_LINE = "margin:0 0 12px"
_CELL = "padding:4px 12px 4px 0;vertical-align:top"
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


def plain_text(letter: Letter) -> str:
    """The letter in lines that flow again where a reader is narrow (``format=flowed``); a link has its own line."""
    body, coupons = letter.apart()
    blocks = [block for part in body for block in _text_blocks(part)]
    blocks += ["\n".join(filter(None, (each.name, each.role))) for each in letter.signatories]
    blocks += [block for part in coupons for block in _text_blocks(part)]
    # What follows this line is the signature, for programs that know one.
    foot = "\n".join(("-- ", *letter.sender_lines)) if letter.sender_lines else ""
    return "\n\n".join(filter(None, (*blocks, foot))) + "\n"


def _text_blocks(part: Part) -> Iterator[str]:
    if isinstance(part, Words):
        yield from map(_flowed, part.paragraphs)
    elif isinstance(part, Points):
        yield "\n".join([part.title, *_text_points(part)])
    elif isinstance(part, Table):
        yield "\n".join(filter(None, (part.title, _text_table(part))))
    elif isinstance(part, Settling):
        yield "\n".join([part.title, *(_named(label, value) for label, value in part.lines)])
    elif isinstance(part, Link):
        yield f"{part.words}\n{part.address}"
    elif isinstance(part, News):
        yield "\n".join(filter(None, (part.title, *map(_text_news, part.items))))
    elif isinstance(part, Image):
        yield part.words
    else:
        yield "\n".join([part.title, *(_named(label, _BLANK) for label in part.labels)])
        yield _flowed(part.return_text)


def _text_points(part: Points) -> Iterator[str]:
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            yield f"\n{item.heading}"
        yield _flowed(f"{number}. {item.title}")
        yield from map(_flowed, item.details)


def _text_table(part: Table) -> str:
    """Columns under their titles, a long first one on several lines; where they are too wide, a line for each cell."""
    rows = [part.titles, *part.rows, *((part.total,) if part.total else ())]
    widths = [max(len(row[rank]) for row in rows) for rank in range(len(part.titles))]
    if widths[0] > (room := _WIDE - sum(widths[1:]) - 2 * len(widths)) > _WIDE // 2:
        widths[0], wrap, nothing = room, TextWrapper(room).wrap, ("",) * (len(widths) - 1)
        cut = [(wrap(row[0]) or [""], row[1:]) for row in rows]
        rows = [
            (line, *(rest if at == len(lines) else nothing)) for lines, rest in cut for at, line in enumerate(lines, 1)
        ]
    if sum(widths) + 2 * len(widths) > _TOO_WIDE:
        return "\n\n".join(
            "\n".join(_named(title, cell) for title, cell in zip(part.titles, row, strict=True) if cell)
            for row in rows[1:]
        )
    return "\n".join(
        "  ".join(
            cell.rjust(wide) if rank in part.figures else cell.ljust(wide)
            for rank, (cell, wide) in enumerate(zip(row, widths, strict=True))
        ).rstrip()
        for row in rows
    )


def _text_news(item: NewsItem) -> str:
    """A line of news; a page is named by its address, a message that is ready by its subject."""
    said = [
        _("{words} (subject “{subject}”)", words=words, subject=unquote(address.partition("?subject=")[2]))
        if address.startswith("mailto:")
        else words
        for words, address in item.pieces
    ]
    pages = [address for _words, address in item.pieces if address and not address.startswith("mailto:")]
    return "\n".join(filter(None, (_flowed(" ".join(filter(None, (item.day, " · ".join(said))))), item.detail, *pages)))


@lru_cache(maxsize=256)
def _flowed(text: str) -> str:
    """A paragraph in lines that end with a space where the next one goes on; a word is never cut."""
    wrap = TextWrapper(width=_WIDE, break_long_words=False, break_on_hyphens=False).wrap
    return "\n".join(" \n".join(wrap(line)) for line in _bare(text).split("\n"))


def _named(label: str, value: str) -> str:
    return _("{field}: {value}", field=label, value=value)


def _bare(text: str) -> str:
    return text.replace("<b>", "").replace("</b>", "")


def web_page(letter: Letter) -> str:
    """The letter as a page: simple tables, styles on the spot, no colour that a dark theme would hide, no picture."""
    above, coupons = letter.apart()
    body = [_web_part(part) for part in above]
    body += [
        _line("<br>".join(filter(None, (f"<b>{escape(each.name)}</b>", escape(each.role)))))
        for each in letter.signatories
    ]
    body += [_web_part(part) for part in coupons]
    if letter.sender_lines:
        body.append(f'<p style="{_LINE};font-size:13px">{"<br>".join(map(_web_text, letter.sender_lines))}</p>')
    return _PAGE.format(language=language(), title=escape(letter.subject), body="\n".join(body))


def _web_part(part: Part) -> str:
    if isinstance(part, Words):
        lines = "\n".join(_line(_web_text(text)) for text in part.paragraphs)
        return _panel(lines) if part.is_boxed else lines
    if isinstance(part, Points):
        return _web_points(part)
    if isinstance(part, Table):
        total = [_row(part.total, part.figures, "td", "font-weight:bold;")] if part.total else []
        rows = [_row(part.titles, part.figures, "th", "font-weight:bold;border-bottom:1px solid #888888;")]
        heading = _line(f"<b>{escape(part.title)}</b>") if part.title else ""
        return heading + _table([*rows, *(_row(row, part.figures, "td") for row in part.rows), *total])
    if isinstance(part, Settling):
        rows = [_row((label, value), (), "td") for label, value in part.lines]
        return _panel(f"{_line(f'<b>{escape(part.title)}</b>')}\n{_table(rows)}")
    if isinstance(part, Link):
        address = escape(web_address(part.address) or part.address)
        return _line(f'{escape(part.words)}<br>\n<a href="{address}">{escape(part.address)}</a>')
    if isinstance(part, News):
        return _web_news(part)
    if isinstance(part, Image):
        shown = f'<img src="cid:{content_id(part.name)}" alt="{escape(part.words)}" style="max-width:100%">'
        return _line(shown)
    rows = [_row((label, _BLANK), (), "td") for label in part.labels]
    return f"{_line(f'<b>{escape(part.title)}</b>')}\n{_table(rows)}\n{_line(_web_text(part.return_text))}"


def _web_points(part: Points) -> str:
    rows = []
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            rows.append(f'<tr><td colspan="2" style="{_CELL};font-weight:bold">{escape(item.heading)}</td></tr>')
        text = "<br>".join(map(escape, (item.title, *item.details)))
        rank = f'<td width="36" style="{_CELL};white-space:nowrap">{number}.</td>'
        rows.append(f'<tr>{rank}<td style="{_CELL}">{text}</td></tr>')
    return f"{_line(f'<b>{escape(part.title)}</b>')}\n{_table(rows)}"


def _web_news(part: News) -> str:
    """Days stand in a column; what opens at a click is underlined by the mail program."""
    heading = _line(f"<b>{escape(part.title)}</b>") if part.title else ""
    said = []
    for item in part.items:
        pieces = " · ".join(
            f'<a href="{escape(_opened(address))}">{escape(words)}</a>' if address else escape(words)
            for words, address in item.pieces
        )
        said.append((escape(item.day), "<br>".join(filter(None, (pieces, escape(item.detail))))))
    if not any(day for day, _text in said):
        return heading + "\n".join(_line(text) for _day, text in said)
    return heading + _table(
        [
            f'<tr><td style="{_CELL};white-space:nowrap">{day}</td><td style="{_CELL}">{text}</td></tr>'
            for day, text in said
        ]
    )


def _opened(address: str) -> str:
    return address if address.startswith("mailto:") else web_address(address) or address


@lru_cache(maxsize=256)
def _web_text(text: str) -> str:
    """Escaped but for bold, its addresses made to be clicked."""

    def opened(found: re.Match[str]) -> str:
        address = found[0]
        return f'<a href="{address if "://" in address else f"mailto:{address}"}">{address}</a>'

    marked = escape(text, quote=False).replace("&lt;b&gt;", "<b>").replace("&lt;/b&gt;", "</b>")
    return _ADDRESS.sub(opened, marked.replace("\n", "<br>\n"))


def _line(content: str) -> str:
    return f'<p style="{_LINE}">{content}</p>'


def _panel(content: str) -> str:
    """A bar at the left, as on paper."""
    cell = f'<td style="border-left:4px solid {ACCENT};padding:4px 0 0 12px">'
    return _table([f"<tr>{cell}\n{content}\n</td></tr>"])


def _table(rows: Sequence[str]) -> str:
    start = '<table cellpadding="0" cellspacing="0" border="0" style="border-collapse:collapse;margin:0 0 12px">'
    return "\n".join([start, *rows, "</table>"])


def _row(cells: Iterable[str], figures: Iterable[int], tag: str, style: str = "") -> str:
    made = (
        f'<{tag} align="{"right" if rank in figures else "left"}" style="{style}{_CELL}">{_web_text(cell)}</{tag}>'
        for rank, cell in enumerate(cells)
    )
    return f"<tr>{''.join(made)}</tr>"
