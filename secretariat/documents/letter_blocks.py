"""The parts of a letter as measured lines."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from secretariat.base.i18n import _
from secretariat.documents.blocks import Block, PlacedBox, PlacedPicture, PlacedText, Strip, gap, height_of, paragraph
from secretariat.documents.flow import break_lines
from secretariat.documents.fonts import Face, width
from secretariat.documents.ink import Ink, web_address
from secretariat.documents.letter_parts import (
    AgendaItem,
    Coupon,
    Image,
    Link,
    News,
    Part,
    Points,
    Settling,
    Table,
    Words,
)
from secretariat.documents.page import Paper
from secretariat.documents.proxy_form import draw_cut_line
from secretariat.documents.qr import qr_code
from secretariat.documents.signatures import Signatory, signature_strips
from secretariat.documents.structure import (
    CHAPTER,
    FIRST_ITEM,
    ITEM_BODY,
    ITEM_PARAGRAPH,
    NEXT_ITEM,
    PARAGRAPH,
    PART,
    TITLE,
    picture_mark,
)
from secretariat.documents.styles import BORDER, INK, INK_SOFT, MARGIN, MM, RIGHT, TEXT_WIDTH, WHITE
from secretariat.documents.tables import Align, Column, TableShape, roomy

_PANEL_X = 26.0
_PANEL_WIDE = 160.0
_CODE_SIDE = 24.0
_IMAGE_HIGH = 50.0
_CODE_ROOM = _CODE_SIDE + 8.0


def title_block(title: str, subtitle: str) -> Block:
    """What the letter is about."""
    strips = [
        Strip(6.5, (PlacedText(MARGIN, 6.0, line, 14.0, INK, None if rank else TITLE),), keeps_with_next=True)
        for rank, line in enumerate(break_lines(title, 14.0, TEXT_WIDTH, Face.BOLD))
    ]
    if subtitle:
        strips += [Strip(0.9, keeps_with_next=True)]
        strips += paragraph(subtitle, size=9.5, pitch=5.2, fill=INK_SOFT)
    return Block(tuple(strips))


def part_block(part: Part, accent: str, is_first: bool, is_last: bool) -> Block:
    """A part; the first one begins with the salutation, and signatures never stand without lines of the last one."""
    if isinstance(part, Words) and part.is_boxed:
        return Block(tuple(_boxed(part)), accent=accent)
    if isinstance(part, Settling):
        return Block(tuple(_settling(part)), accent=accent)
    if isinstance(part, Words):
        strips = _words(part, is_first=is_first)
    elif isinstance(part, Points):
        strips = _points(part, accent)
    elif isinstance(part, Table):
        strips = _table(part)
    elif isinstance(part, News):
        strips = _news(part)
    else:
        assert isinstance(part, Link)
        strips = _link(part, accent)
    if is_last and strips:
        strips[-1] = strips[-1]._replace(keeps_with_next=True)
    return Block(tuple(strips))


def image_block(part: Image, paper: Paper) -> Block:
    """A picture as wide as the text, if it is not too high then."""
    name, wide, high = paper.image(part.content)
    scale = min(TEXT_WIDTH / wide, _IMAGE_HIGH / high)
    picture = PlacedPicture(name, MARGIN, 0.0, wide * scale, high * scale, part.words)
    return Block((gap(3.6), Strip(high * scale + 1.0, pictures=(picture,))))


def signature_block(people: tuple[Signatory, ...], paper: Paper) -> Block:
    """Who signs."""
    return Block(tuple(signature_strips(paper, people)))


def coupon_block(part: Coupon) -> Block:
    """A cut line and what is filled in by hand below it, in one piece."""
    strips = [
        gap(4.0),
        Strip(14.0, draws=lambda ink, top: draw_cut_line(ink, top + 3.0)),
        *paragraph(part.title, size=11.0, pitch=6.4, face=Face.BOLD, mark=CHAPTER),
    ]
    for text in part.labels:
        left = MARGIN + width(text, Face.REGULAR, 9.7) / MM + 3.0
        line = PlacedText(MARGIN, 6.6, ((Face.REGULAR, text),), 9.7, INK, PARAGRAPH)
        strips.append(Strip(9.0, (line,), boxes=(PlacedBox(left, 7.0, max(0.0, RIGHT - left), 0.2, fill=BORDER),)))
    if part.return_text:
        strips += [Strip(2.0), *paragraph(part.return_text, size=8.5, pitch=4.3, fill=INK_SOFT)]
    return Block(tuple(strip._replace(keeps_with_next=True) for strip in strips))


def _words(part: Words, *, is_first: bool) -> list[Strip]:
    strips: list[Strip] = []
    for rank, text in enumerate(part.paragraphs):
        strips.append(gap(1.8 if rank else 3.8 if is_first else 3.6))
        strips += paragraph(text, is_markup=True, keeps_with_next=is_first and not rank)
    return strips


def _boxed(part: Words) -> list[Strip]:
    strips = [gap(4.6), Strip(2.4, keeps_with_next=True)]
    for rank, text in enumerate(part.paragraphs):
        if rank:
            strips.append(Strip(1.4))
        strips += paragraph(text, x=_PANEL_X, wide=_PANEL_WIDE, size=9.7, pitch=4.9, is_markup=True)
    strips[-1] = strips[-1]._replace(keeps_with_next=True)
    return [*strips, Strip(2.6)]


def _points(part: Points, accent: str) -> list[Strip]:
    heading = ((Face.BOLD, part.title),)
    strips = [gap(3.6), Strip(6.6, (PlacedText(MARGIN, 4.3, heading, 11.0, INK, CHAPTER),), keeps_with_next=True)]
    left = 29.0 if len(part.points) < 100 else 32.0
    begins = FIRST_ITEM
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            begins = FIRST_ITEM
            line = ((Face.BOLD, item.heading),)
            strips.append(gap(1.4))
            strips.append(Strip(5.4, (PlacedText(MARGIN, 4.0, line, 10.0, INK_SOFT, PART),), keeps_with_next=True))
        lines = paragraph(
            item.title, x=left, wide=RIGHT - left, pitch=5.05, keeps_with_next=bool(item.details), mark=ITEM_BODY
        )
        mark = PlacedText(22.7, lines[0].texts[0].baseline, ((Face.BOLD, f"{number}."),), 10.0, accent, begins)
        begins = NEXT_ITEM
        lines[0] = lines[0]._replace(texts=(mark, *lines[0].texts))
        strips += [*lines, *_details(item, left)]
    if strips[-1].is_gap:
        strips.pop()
    return strips


def _details(item: AgendaItem, left: float) -> list[Strip]:
    strips: list[Strip] = []
    for text in item.details:
        strips += paragraph(text, x=left, wide=RIGHT - left, size=9.0, pitch=4.5, fill=INK_SOFT, mark=ITEM_PARAGRAPH)
        strips.append(gap(1.2))
    return strips


def _table(part: Table) -> list[Strip]:
    rows = [*part.rows, *((part.total,) if part.total else ())]
    first = 5.0 if part.figures == set(range(1, len(part.titles))) else 1.0  # words, where all the rest is figures
    columns: Sequence[Column] = [
        Column(title=title, width=first if not rank else 1.0, align=Align.RIGHT if rank in part.figures else Align.LEFT)
        for rank, title in enumerate(part.titles)
    ]
    columns = roomy(columns, rows, wide=TEXT_WIDTH, size=9.0)
    shape = TableShape(columns, size=9.0, pitch=4.5)
    heading = paragraph(part.title, size=11.0, pitch=6.6, face=Face.BOLD, mark=CHAPTER) if part.title else []
    strips = [gap(3.6), *heading, shape.header(columns)]
    strips = [strip._replace(keeps_with_next=True) for strip in strips]
    for cells in part.rows:
        strips += shape.row(cells)
    if part.total:
        strips[-1] = strips[-1]._replace(keeps_with_next=True)
        strips += shape.row([(((Face.SEMIBOLD, text),) if text else (),) for text in part.total])
    return strips


def _settling(part: Settling) -> list[Strip]:
    """A panel in one piece: a label and its value on each line, the code at the right."""
    left = _PANEL_X + max(width(label, Face.REGULAR, 9.0) for label, _value in part.lines) / MM + 4.0
    right = RIGHT - 4.0 - (_CODE_ROOM if part.code else 0.0)
    lines = paragraph(part.title, x=_PANEL_X, wide=right - _PANEL_X, size=9.7, face=Face.SEMIBOLD, mark=CHAPTER)
    for label, value in part.lines:
        found = paragraph(value, x=left, wide=right - left, size=9.0, pitch=4.7, face=Face.SEMIBOLD)
        first = found[0].texts[0]
        named = PlacedText(_PANEL_X, first.baseline, ((Face.REGULAR, f"{label} "),), 9.0, INK_SOFT, PARAGRAPH)
        lines += [found[0]._replace(texts=(named, first._replace(mark=None))), *found[1:]]
    high = height_of(lines)
    if part.code:
        said = _("QR code that fills in the transfer")
        lines.append(Strip(max(0.0, _CODE_SIDE + 1.2 - high), draws=partial(_draw_code, part.code, said, high)))
    strips = [Strip(2.6), *lines, Strip(2.6)]
    return [gap(4.0), *(strip._replace(keeps_with_next=True) for strip in strips[:-1]), strips[-1]]


def _news(part: News) -> list[Strip]:
    """Each line behind its day, if it has one; the code stands at the right of the first."""
    days = [width(each.day, Face.REGULAR, 9.7) / MM for each in part.items if each.day]
    left, right = MARGIN + (max(days) + 4.0 if days else 0.0), RIGHT - (_CODE_ROOM if part.code else 0.0)
    strips: list[Strip] = []
    for item in part.items:
        said = " · ".join(words for words, _address in item.pieces)
        face = Face.SEMIBOLD if item.detail else Face.REGULAR
        lines = paragraph(
            said, x=left, wide=right - left, size=9.7, pitch=4.9, face=face, keeps_with_next=bool(item.detail)
        )
        if item.day:
            first = lines[0].texts[0]
            day = PlacedText(MARGIN, first.baseline, ((Face.REGULAR, f"{item.day} "),), 9.7, INK_SOFT, PARAGRAPH)
            lines[0] = lines[0]._replace(texts=(day, first._replace(mark=None)))
        strips += lines
        if item.detail:
            strips += [*paragraph(item.detail, x=left, wide=right - left, size=9.0, pitch=4.4, fill=INK_SOFT), gap(1.2)]
    if part.code:
        draw = partial(_draw_code, part.code, _("QR code that opens the first announcement"), 0.0)
        strips = [Strip(0.0, draws=draw), *strips, Strip(max(0.0, _CODE_SIDE + 2.0 - height_of(strips)))]
        strips = [*(strip._replace(keeps_with_next=True) for strip in strips[:-1]), strips[-1]]
    heading = PlacedText(MARGIN, 4.3, ((Face.BOLD, part.title),), 11.0, INK, CHAPTER)
    return [gap(3.6), *((Strip(6.6, (heading,), keeps_with_next=True),) if part.title else ()), *strips]


def _draw_code(text: str, alternative: str, above: float, ink: Ink, top: float) -> None:
    """The code beside the lines above, on white as readers need it."""
    x, y = RIGHT - 4.0 - _CODE_SIDE, top - above + max(0.6, (above - _CODE_SIDE) / 2)
    ink.box(x - 2.0, y - 2.0, _CODE_SIDE + 4.0, _CODE_SIDE + 4.0, fill=WHITE)
    ink.tag(picture_mark(alternative, x, ink.height - y - _CODE_SIDE, _CODE_SIDE))
    ink.raw(qr_code(text).operators(x, y, _CODE_SIDE, ink.height), is_read=True)


def _link(part: Link, accent: str) -> list[Strip]:
    """The words, and under them the address itself, which opens at a click."""
    address = web_address(part.address)
    strips = [gap(3.6), *paragraph(part.words, keeps_with_next=True)]
    lines = break_lines(part.address, 9.5, TEXT_WIDTH)
    for rank, line in enumerate(lines):
        text = PlacedText(MARGIN, 3.4, line, 9.5, accent, None if address or rank else PARAGRAPH)
        strips.append(Strip(4.8, (text,), keeps_with_next=rank < len(lines) - 1))
    if address:
        at = len(strips) - len(lines)
        wide = max(sum(width(text, face, 9.5) for face, text in line) for line in lines) / MM
        strips[at] = strips[at]._replace(draws=lambda ink, top: ink.link(MARGIN, top, wide, 4.8 * len(lines), address))
    return strips
