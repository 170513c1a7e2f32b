"""The papers of a charter or a manifesto: the text to sign, and the wall of its signatories."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from secretariat.base.i18n import _
from secretariat.base.text import unbroken
from secretariat.documents.blocks import Block, PlacedBox, PlacedText, Strip, gap, height_of, paragraph
from secretariat.documents.fonts import Face, width
from secretariat.documents.ink import Ink
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import NothingToPrint, Paper, new_paper
from secretariat.documents.stacked import laid_out, write_stacked
from secretariat.documents.structure import PARAGRAPH, TITLE
from secretariat.documents.styles import BORDER, HAIRLINE, INK, INK_SOFT, MARGIN, MM, RIGHT, TEXT_WIDTH
from secretariat.documents.target import Target

_TEXT_SIZES = (13.0, 12.0, 11.0, 10.0, 9.0)
_WALLS = ((2, 14.0), (2, 12.0), (3, 10.0), (3, 9.0), (3, 8.0), (3, 7.0))  # columns and size, the roomiest first
_DENSE = 8.0
_GUTTER, _FIRST_ROOM, _NEXT_ROOM = 6.0, 236.0, 248.0


@dataclass(frozen=True, slots=True, kw_only=True)
class SigningSheet:
    """A text for one signatory: the ``undertaking`` names him, ``blanks`` are filled in by hand, ``choices`` ticked."""

    title: str
    subtitle: str
    text: str
    undertaking: str
    blanks: tuple[str, ...]
    choices: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Wall:
    """Signatories to put up, each a name, a day and who signed; the ``note`` closes the list."""

    title: str
    subtitle: str
    count: str
    names: Sequence[tuple[str, str, str]]
    note: str = ""


def write_signing_sheets(target: Target, head: Letterhead, sheets: Sequence[SigningSheet]) -> None:
    """Each on one page where a size of type allows it. Raises ``NothingToPrint``, ``CannotWrite``."""
    if not sheets:
        raise NothingToPrint
    with new_paper(target, title=sheets[0].title, author=head.name) as paper:
        for sheet in sheets:
            for size in _TEXT_SIZES:
                blocks = (_heading(sheet.title, sheet.subtitle, head.accent), _text(sheet.text, size), _foot(sheet))
                if len(laid_out(paper, blocks)) == 1:
                    break
            write_stacked(paper, head, sheet.title, blocks)
            paper.end_section()


def write_wall(target: Target, head: Letterhead, wall: Wall) -> int:
    """The names down two or three columns, as large as the fewest pages allow; how many pages."""
    with new_paper(target, title=wall.title, author=head.name) as paper:
        tries = (_wall(wall, head, columns, size) for columns, size in _WALLS)
        return write_stacked(paper, head, wall.title, min(tries, key=partial(_page_count, paper)))


def _page_count(paper: Paper, blocks: Sequence[Block]) -> int:
    return len(laid_out(paper, blocks))


def _heading(title: str, subtitle: str, accent: str) -> Block:
    return Block(
        (
            *paragraph(unbroken(title), size=22.0, pitch=10.0, face=Face.BOLD, fill=accent, mark=TITLE),
            *paragraph(subtitle, size=10.5, pitch=6.0, fill=INK_SOFT),
            Strip(5.0, boxes=(PlacedBox(MARGIN, 3.0, TEXT_WIDTH, 0.3, fill=HAIRLINE),)),
        )
    )


def _text(text: str, size: float) -> Block:
    lines = filter(str.strip, unbroken(text).splitlines())
    return Block(
        tuple(strip for each in lines for strip in (gap(size * 0.25), *paragraph(each, size=size, pitch=size / 2)))
    )


def _foot(sheet: SigningSheet) -> Block:
    strips = [Strip(9.0, boxes=(PlacedBox(MARGIN, 6.0, TEXT_WIDTH, 0.3, fill=HAIRLINE),))]
    strips += paragraph(sheet.undertaking, size=10.5, pitch=5.4, face=Face.SEMIBOLD)
    for choice in sheet.choices:
        lines = paragraph(choice, x=MARGIN + 6.5, wide=TEXT_WIDTH - 6.5, size=9.7)
        strips += [Strip(2.0), lines[0]._replace(boxes=(PlacedBox(MARGIN, 0.6, 3.6, 3.6, stroke=INK),)), *lines[1:]]
    for label in sheet.blanks:
        left = MARGIN + width(label, Face.REGULAR, 9.7) / MM + 3.0
        said = PlacedText(MARGIN, 7.0, ((Face.REGULAR, label),), 9.7, INK_SOFT, PARAGRAPH)
        strips.append(Strip(9.0, (said,), boxes=(PlacedBox(left, 8.0, RIGHT - left, 0.2, fill=BORDER),)))
    named = PlacedText(MARGIN + 3.0, 9.0, ((Face.REGULAR, _("Signature")),), 9.0, INK_SOFT, PARAGRAPH)
    strips.append(Strip(32.0, (named,), boxes=(PlacedBox(MARGIN, 4.0, 90.0, 28.0, stroke=BORDER),)))
    return Block((*(strip._replace(keeps_with_next=True) for strip in strips[:-1]), strips[-1]))


def _wall(wall: Wall, head: Letterhead, columns: int, size: float) -> tuple[Block, ...]:
    heading = _heading(wall.title, wall.subtitle, head.accent)
    count = Block((*paragraph(wall.count, size=15.0, pitch=8.0, face=Face.BOLD), Strip(3.0)))
    note = Block((gap(3.0), *paragraph(wall.note, size=9.0, pitch=4.5, fill=INK_SOFT)) if wall.note else ())
    wide = (TEXT_WIDTH - _GUTTER * (columns - 1)) / columns
    heights = [height_of(_entry(each, MARGIN, wide, size)) for each in wall.names]
    room, pages, start = _FIRST_ROOM - height_of((*heading.strips, *count.strips)), [], 0
    while start < len(heights):
        # The last page has columns of about the same height.
        even = sum(heights[start:]) / columns + max(heights[start:])
        placed: list[tuple[float, Strip]] = []
        for rank in range(columns):
            top, x = 0.0, MARGIN + rank * (wide + _GUTTER)
            while start < len(heights) and (not top or top + heights[start] <= min(room, even - 0.01)):
                for strip in _entry(wall.names[start], x, wide, size):
                    placed.append((top, strip))
                    top += strip.height
                start += 1
        high = max(top + strip.height for top, strip in placed)
        pages.append(Block((Strip(high, draws=partial(_draw, placed)),)))
        room = _NEXT_ROOM
    return heading, count, *pages, note


def _entry(entry: tuple[str, str, str], x: float, wide: float, size: float) -> list[Strip]:
    name, day, signer = entry
    small, pitch = max(size * 0.68, 6.0), size * 0.42
    used = width(day, Face.REGULAR, small) / MM
    lines = paragraph(name, x=x, wide=wide - used - 1.5, size=size, pitch=pitch, face=Face.SEMIBOLD)
    dated = PlacedText(x + wide - used, lines[-1].texts[0].baseline, ((Face.REGULAR, day),), small, INK_SOFT, PARAGRAPH)
    lines[-1] = lines[-1]._replace(texts=(*lines[-1].texts, dated))
    if signer:
        lines += paragraph(signer, x=x, wide=wide, size=small, pitch=small * 0.44, fill=INK_SOFT)
    return [*lines, Strip(size * (0.14 if size > _DENSE else 0.02))]


def _draw(placed: Sequence[tuple[float, Strip]], ink: Ink, top: float) -> None:
    for below, strip in placed:
        strip.draw(ink, top + below)
