"""Render a letter as an e-mail: plain text, and HTML that suits old mail programs and dark themes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from html import escape
from urllib.parse import quote

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, document_language, get_language
from secretariat.core.rich_text import MarkdownRun, MarkdownTable
from secretariat.core.text_pictures import compute_content_id
from secretariat.pdf.canvas import to_link_url
from secretariat.pdf.colours import LINE_CONTRAST, choose_dark_colour, darken
from secretariat.pdf.image_reduction import EMAIL_LOGO_LIMITS, reduce_stored_image
from secretariat.pdf.image_sanitizing import measure_picture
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
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.logo_colours import is_pale_logo
from secretariat.pdf.rich_text_to_email import (
    CELL_STYLE,
    PAGE_WIDTH,
    PARAGRAPH_STYLE,
    format_labelled,
    render_parts_html,
    render_parts_text,
    render_runs_html,
    wrap_flowed,
)
from secretariat.pdf.styles import ACCENT, WHITE

_BLANK = "……………"
_CELL_STYLE = f"padding:4px 12px 4px 0;{CELL_STYLE}"
_LOGO_WIDTH = 160
_LOGO_HEIGHT = 56
# Outlook knows no ``max-width``, so a table that only it sees gives the page its width.
_PAGE = """<!DOCTYPE html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>{title}</title>
</head>
<body style="margin:0;padding:16px;font-family:Arial,Helvetica,sans-serif;font-size:15px;line-height:1.45">
<!--[if mso]><table role="presentation" width="{width}" cellpadding="0" cellspacing="0" border="0"><tr><td><![endif]-->
<table role="presentation" cellpadding="0" cellspacing="0" border="0"
 style="width:100%;max-width:{width}px;table-layout:fixed">
<tr><td style="font-family:Arial,Helvetica,sans-serif;font-size:15px;line-height:1.45;word-break:break-word">
{body}
</td></tr>
</table>
<!--[if mso]></td></tr></table><![endif]-->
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
        yield render_parts_text(part.parts)
    elif isinstance(part, LetterList):
        yield "\n".join([part.title, *_iter_text_points(part)])
    elif isinstance(part, LetterTable):
        yield "\n".join(filter(None, (part.title, render_parts_text([_to_markdown_table(part)]))))
    elif isinstance(part, PaymentInstructions):
        if part.link is not None:
            yield from _iter_text_blocks(part.link)
        yield "\n".join([part.title, *(format_labelled(label, value) for label, value in part.lines)])
    elif isinstance(part, LetterLink):
        yield f"{part.label}\n{part.address}"
    elif isinstance(part, ReplyLink):
        text = _(
            "{subject}: write to {address} with this subject.",
            subject=part.subject,
            address=part.address,
        )
        yield wrap_flowed(text)
    else:
        yield "\n".join([part.title, *(format_labelled(label, _BLANK) for label in part.labels)])
        yield wrap_flowed(part.return_text)


def _iter_text_points(part: LetterList) -> Iterator[str]:
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            yield f"\n{item.heading}"
        yield wrap_flowed(f"{number}. {item.title}")
        yield from map(wrap_flowed, item.details)


def _to_markdown_table(part: LetterTable) -> MarkdownTable:
    rows = [tuple((MarkdownRun(cell),) for cell in row) for row in (part.titles, *part.rows)]
    if part.total:
        rows.append(tuple((MarkdownRun(cell, is_bold=True),) for cell in part.total))
    return MarkdownTable(tuple(rows), tuple(rank in part.figures for rank in range(len(part.titles))))


@document_language()
def render_letter_html(letter: Letter) -> str:
    """Render a letter as e-mail HTML: simple tables, inline styles, and colours safe for dark themes."""
    above, coupons = letter.split_coupons()
    accent = darken(letter.letterhead.accent if letter.letterhead else ACCENT, LINE_CONTRAST)
    pictures = dict(letter.pictures)
    body = [_render_head(letter.letterhead, accent)] if letter.letterhead else []
    body += [_render_html_part(part, pictures, accent) for part in above]
    body += [
        _render_paragraph("<br>".join(filter(None, (f"<b>{escape(signatory.name)}</b>", escape(signatory.role)))))
        for signatory in letter.signatories
    ]
    body += [_render_html_part(part, pictures, accent) for part in coupons]
    if letter.sender_lines:
        body.append(
            f'<p style="{PARAGRAPH_STYLE};font-size:13px">'
            f"{'<br>'.join(map(_render_html_text, letter.sender_lines))}</p>"
        )
    return _PAGE.format(language=get_language(), title=escape(letter.subject), width=PAGE_WIDTH, body="\n".join(body))


def list_email_pictures(letter: Letter, page: str) -> list[bytes]:
    """List the pictures that a letter's HTML ``page`` shows, the logo first."""
    contents = [content for _name, content in letter.pictures]
    if letter.letterhead and (logo := _reduce_logo(letter.letterhead.logo)):
        contents.insert(0, logo)
    return [content for content in dict.fromkeys(contents) if f'"cid:{compute_content_id(content)}"' in page]


@lru_cache(maxsize=4)
def _reduce_logo(logo: bytes | None) -> bytes | None:
    """Return the logo at the size of an e-mail; None without one, or if it cannot be read."""
    if logo:
        with suppress(OSError, UserError):
            reduced = reduce_stored_image(logo, EMAIL_LOGO_LIMITS)
            measure_picture(reduced)
            return reduced
    return None


@lru_cache(maxsize=4)
def _render_head(head: Letterhead, accent: str) -> str:
    """Render the association's logo and name, above a rule in its colour."""
    style = f"padding:0 0 10px;border-bottom:3px solid {accent};font-family:Arial,Helvetica,sans-serif"
    cells = f'<td style="{style};font-size:17px;line-height:1.25"><b>{escape(head.name)}</b></td>'
    if logo := _reduce_logo(head.logo):
        pixels_across, pixels_down = measure_picture(logo)
        width = max(1, min(_LOGO_WIDTH, _LOGO_HEIGHT * pixels_across // pixels_down))
        # A transparent logo gets its own background, since the reader's may be light or dark.
        plate = choose_dark_colour(head.accent) if is_pale_logo(logo) else WHITE
        image = (
            f'<img src="cid:{compute_content_id(logo)}" alt="" width="{width}" '
            f'style="display:block;border:0;background-color:{plate}">'
        )
        cells = f'<td width="{width + 12}" style="{style}">{image}</td>{cells}'

    start = '<table role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0">'
    return f'{start}<tr>{cells}</tr></table>\n<div style="height:18px;line-height:18px">&nbsp;</div>'


def _render_html_part(part: LetterPart, pictures: Mapping[str, bytes], accent: str) -> str:
    if isinstance(part, LetterParagraphs):
        lines = render_parts_html(part.parts, pictures, accent)
        return _render_panel(lines, accent) if part.is_boxed else lines
    if isinstance(part, LetterList):
        return _render_html_points(part)
    if isinstance(part, LetterTable):
        heading = _render_heading(part.title) if part.title else ""
        return heading + render_parts_html([_to_markdown_table(part)], pictures, accent)
    if isinstance(part, PaymentInstructions):
        return _render_html_payment(part, accent)
    if isinstance(part, LetterLink):
        address = escape(to_link_url(part.address) or part.address)
        return _render_paragraph(f'{escape(part.label)}<br>\n<a href="{address}">{escape(part.address)}</a>')
    if isinstance(part, ReplyLink):
        href = f"mailto:{quote(part.address, safe='@')}?subject={quote(part.subject)}"
        return _render_paragraph(f'<a href="{href}">{escape(part.subject)}</a>')
    return _render_html_coupon(part)


def _render_html_payment(part: PaymentInstructions, accent: str) -> str:
    rows = [_render_row(label, value) for label, value in part.lines]
    link = _render_html_part(part.link, {}, accent) if part.link else ""
    return _render_panel(f"{link}{_render_heading(part.title)}\n{_render_table(rows)}", accent)


def _render_html_coupon(part: ReplyCoupon) -> str:
    rows = [_render_row(label, _BLANK) for label in part.labels]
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


def _render_html_text(text: str) -> str:
    """Escape text, and turn web and e-mail addresses into links."""
    return render_runs_html((MarkdownRun(text),))


def _render_paragraph(content: str) -> str:
    return f'<p style="{PARAGRAPH_STYLE}">{content}</p>'


def _render_heading(title: str) -> str:
    return _render_paragraph(f"<b>{escape(title)}</b>")


def _render_panel(content: str, accent: str) -> str:
    """Wrap content in a panel with a bar on the left, as in the printed letter."""
    cell = f'<td style="border-left:4px solid {accent};padding:4px 0 0 12px">'
    return _render_table([f"<tr>{cell}\n{content}\n</td></tr>"])


def _render_table(rows: Sequence[str]) -> str:
    start = '<table cellpadding="0" cellspacing="0" border="0" style="border-collapse:collapse;margin:0 0 12px">'
    return "\n".join([start, *rows, "</table>"])


def _render_row(label: str, value: str) -> str:
    label_cell = f'<td style="{_CELL_STYLE};word-break:normal">{escape(label)}</td>'
    return f'<tr>{label_cell}<td style="{_CELL_STYLE}">{render_runs_html((MarkdownRun(value),))}</td></tr>'
