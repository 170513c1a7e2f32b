"""Lay out a form that is filled in by hand, as roomily as one sheet of paper allows."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache, partial
from typing import NamedTuple

from secretariat.core.structs import Struct
from secretariat.pdf.accessibility_tags import CHAPTER, PARAGRAPH, TITLE
from secretariat.pdf.block_layout import Block, PlacedBox, PlacedText, Strip, gap, paragraph
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.colours import LINE_CONTRAST, darken
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import paginate_document, write_block_pages
from secretariat.pdf.reply_page import draw_tick_box
from secretariat.pdf.styles import BORDER, HAIRLINE, MARGIN, MM, RIGHT, TEXT_WIDTH
from secretariat.pdf.text_wrapping import TextLine, break_lines, text_fits
from secretariat.pdf.writer import PdfWriter

_GUTTER = 1.6
_COLUMN_GAP = 8.0
_PADDING = 2.0
_CAPTION_SIZE = 7.0
_CAPTION_PITCH = 3.0
_NOTE_SIZE = 8.0
_TICK = "X"


class WritingBox(NamedTuple):
    """A box to write in, below its ``caption``. ``weight`` is its share of the row's width."""

    caption: str
    value: str = ""
    weight: float = 1.0


class BlankRow(Struct, frozen=True):
    """Boxes side by side. One that ``is_for_signature`` is taller."""

    blanks: tuple[WritingBox, ...]
    is_for_signature: bool = False


class TickLine(NamedTuple):
    """A line with a tick box, such as a class with its hours and its price."""

    label: str
    detail: str = ""
    price: str = ""
    is_ticked: bool = False


class TickList(Struct, frozen=True):
    """Lines to tick. They are set in two columns if they have no details, or to save a page."""

    lines: tuple[TickLine, ...]


class TickQuestion(Struct, frozen=True):
    """A question with a tick box for each of its short ``answers``; ``answer`` is the ticked one."""

    text: str
    answers: tuple[str, ...]
    answer: str = ""


class SmallPrint(Struct, frozen=True):
    """An explanation in small type."""

    text: str


class FormParagraph(Struct, frozen=True):
    """A paragraph in the form's ordinary type."""

    text: str


FormPart = BlankRow | TickList | TickQuestion | SmallPrint | FormParagraph


class HandwrittenSection(Struct, frozen=True):
    """A titled group of parts. It stays on one page unless it ``may_break``."""

    title: str
    parts: tuple[FormPart, ...]
    may_break: bool = False


class HandwrittenForm(Struct, frozen=True, kw_only=True):
    """A whole form. ``running_title`` heads its back."""

    title: str
    running_title: str
    introduction: str
    sections: tuple[HandwrittenSection, ...]


class _Density(NamedTuple):
    """The measures of a layout: ``size`` in points, the others in mm."""

    size: float
    blank_height: float
    line_padding: float
    section_gap: float
    splits_lists: bool = False

    @property
    def pitch(self) -> float:
        return self.size * 0.43

    @property
    def tick_side(self) -> float:
        return self.size * 0.39


_ROOMY = _Density(size=9.5, blank_height=11.5, line_padding=1.2, section_gap=4.5)
_MEDIUM = _Density(size=9.2, blank_height=10.8, line_padding=0.9, section_gap=3.2)
_SNUG = _Density(size=9.0, blank_height=9.6, line_padding=0.7, section_gap=2.4)
_ATTEMPTS = (
    (_ROOMY, 1),
    (_MEDIUM, 1),
    (_SNUG, 1),
    (_SNUG._replace(blank_height=9.0, line_padding=0.5, section_gap=1.8), 1),
    (_ROOMY, 2),
    (_MEDIUM, 2),
    (_SNUG, 2),
    (_SNUG._replace(size=8.0, line_padding=0.5, splits_lists=True), 2),
    (_SNUG._replace(size=6.5, line_padding=0.2, splits_lists=True), 2),
)
"""Each density with the page count for which it is accepted, in order of preference."""


def write_form(pdf: PdfWriter, head: Letterhead, form: HandwrittenForm) -> int:
    """Write a form, which starts a sheet of paper, and return its page count."""
    return write_block_pages(pdf, head, form.running_title, _lay_out_form(pdf, head, form))


def count_form_pages(pdf: PdfWriter, head: Letterhead, form: HandwrittenForm) -> int:
    """Return the page count of a form without writing it."""
    return len(paginate_document(pdf, _lay_out_form(pdf, head, form)))


def _lay_out_form(pdf: PdfWriter, head: Letterhead, form: HandwrittenForm) -> list[Block]:
    accent = darken(head.accent, LINE_CONTRAST)
    for density, page_limit in _ATTEMPTS:
        blocks = [_lay_out_title(form)]
        for section in form.sections:
            blocks += (Block((gap(density.section_gap),)), _lay_out_section(section, density, accent))
        if len(paginate_document(pdf, blocks)) <= page_limit:
            break
    return blocks


def _lay_out_title(form: HandwrittenForm) -> Block:
    title = paragraph(form.title, size=17.0, pitch=7.0, face=Face.BOLD, mark=TITLE)
    return Block((*title, *paragraph(form.introduction, size=9.0, pitch=4.6)))


@lru_cache(maxsize=256)  # most sections are the same on all the forms of a batch
def _lay_out_section(section: HandwrittenSection, density: _Density, accent: str) -> Block:
    heading = PlacedText(MARGIN + 3.4, 4.0, ((Face.BOLD, section.title),), 10.5, CHAPTER)
    rule_x = heading.x + measure_text(section.title, Face.BOLD, heading.size) / MM + 2.5
    boxes = (PlacedBox(MARGIN, 0.6, 1.5, 4.2, fill=accent), PlacedBox(rule_x, 2.6, RIGHT - rule_x, 0.3, fill=accent))

    strips = []
    for part in section.parts:
        match part:
            case BlankRow():
                strips.append(_lay_out_blanks(part, density))
            case TickList():
                strips += _lay_out_list(part.lines, density)
            case TickQuestion():
                strips += _lay_out_question(part, density)
            case FormParagraph():
                strips += [*paragraph(part.text, size=density.size, pitch=density.pitch), Strip(density.line_padding)]
            case SmallPrint():
                strips += [Strip(0.6), *paragraph(part.text, size=_NOTE_SIZE, pitch=3.7), Strip(0.6)]

    if not section.may_break:
        strips[:-1] = [strip._replace(keeps_with_next=True) for strip in strips[:-1]]
    return Block(tuple(strips), header=Strip(6.2, (heading,), boxes=boxes))


def _place_lines(lines: Sequence[TextLine], x: float, top: float, size: float, pitch: float) -> list[PlacedText]:
    """Place the lines of one paragraph below ``top``."""
    return [
        PlacedText(x, top + (rank + 0.5) * pitch + size * 0.125, line, size, None if rank else PARAGRAPH)
        for rank, line in enumerate(lines)
    ]


def _lay_out_blanks(row: BlankRow, density: _Density) -> Strip:
    unit = (TEXT_WIDTH - _GUTTER * (len(row.blanks) - 1)) / sum(blank.weight for blank in row.blanks)
    writing_height = density.blank_height - _CAPTION_PITCH
    if row.is_for_signature:
        writing_height *= 2.2

    texts = []
    frames = []
    height = 0.0
    left = MARGIN
    for blank in row.blanks:
        inner_width = blank.weight * unit - 2 * _PADDING
        caption = break_lines(blank.caption, _CAPTION_SIZE, inner_width)
        caption_height = len(caption) * _CAPTION_PITCH
        texts += _place_lines(caption, left + _PADDING, 0.5, _CAPTION_SIZE, _CAPTION_PITCH)
        height = max(height, caption_height + writing_height)

        if blank.value:
            size = next((size for size in (10.0, 9.0) if text_fits(blank.value, Face.SEMIBOLD, size, inner_width)), 8.0)
            lines = break_lines(blank.value, size, inner_width, Face.SEMIBOLD)
            texts += _place_lines(lines, left + _PADDING, caption_height + 1.3, size, size * 0.43)
            height = max(height, caption_height + len(lines) * size * 0.43 + 2.2)

        frames.append((left, blank.weight * unit))
        left += blank.weight * unit + _GUTTER

    def draw_frames(canvas: PdfCanvas, top: float) -> None:
        for x, width in frames:
            canvas.draw_rect(x, top, width, height, radius=1.2, stroke=BORDER)

    return Strip(height + _GUTTER, tuple(texts), draws=draw_frames)


def _lay_out_list(lines: Sequence[TickLine], density: _Density) -> list[Strip]:
    """Lay out the rows of a list. Two columns are read downwards, as a list is."""
    has_details = any(line.detail for line in lines)
    column_count = 2 if len(lines) > 1 and (density.splits_lists or not has_details) else 1
    width = (TEXT_WIDTH - _COLUMN_GAP * (column_count - 1)) / column_count
    price_width = max(measure_text(line.price, Face.SEMIBOLD, density.size) for line in lines) / MM + 2.0

    # In one column, the details are aligned beside the labels. In two, each goes below its label.
    text_width = width - density.tick_side - _PADDING - price_width
    label_width = text_width
    if has_details and column_count == 1:
        widest = max(measure_text(line.label, Face.REGULAR, density.size) for line in lines) / MM + 1.0
        label_width = min(widest, text_width * 0.45)

    row_count = -(-len(lines) // column_count)
    strips = []
    for row in range(row_count):
        cells = [
            _lay_out_line(line, MARGIN + column * (width + _COLUMN_GAP), width, label_width, text_width, density)
            for column, line in enumerate(lines[row::row_count])
        ]
        strips.append(_join_cells(cells, width, density))
    strips[-1] = strips[-1]._replace(height=strips[-1].height + _GUTTER)
    return strips


class _Cell(NamedTuple):
    """A laid out line of a list, whose tick box is at ``left``."""

    left: float
    height: float
    texts: list[PlacedText]


def _lay_out_line(
    line: TickLine, left: float, width: float, label_width: float, text_width: float, density: _Density
) -> _Cell:
    size = density.size
    pitch = density.pitch
    top = density.line_padding
    label_x = left + density.tick_side + _PADDING

    label = break_lines(line.label, size, label_width)
    texts = _place_tick(left, density) if line.is_ticked else []
    texts += _place_lines(label, label_x, top, size, pitch)
    line_count = len(label)

    if line.detail and label_width < text_width:
        detail = break_lines(line.detail, size - 1, text_width - label_width - 4.0)
        texts += _place_lines(detail, label_x + label_width + 4.0, top, size - 1, pitch)
        line_count = max(line_count, len(detail))
    elif line.detail:
        detail = break_lines(line.detail, size - 0.5, left + width - label_x)
        texts += _place_lines(detail, label_x, top + line_count * pitch, size - 0.5, pitch)
        line_count += len(detail)

    if line.price:
        price_x = left + width - measure_text(line.price, Face.SEMIBOLD, size) / MM
        texts += _place_lines([((Face.SEMIBOLD, line.price),)], price_x, top, size, pitch)
    return _Cell(left, line_count * pitch + 2 * top, texts)


def _join_cells(cells: Sequence[_Cell], width: float, density: _Density) -> Strip:
    height = max(cell.height for cell in cells)
    return Strip(
        height,
        tuple(text for cell in cells for text in cell.texts),
        boxes=tuple(PlacedBox(cell.left, height - 0.1, width, 0.15, fill=HAIRLINE) for cell in cells),
        draws=partial(_draw_tick_boxes, [cell.left for cell in cells], density),
    )


def _lay_out_question(question: TickQuestion, density: _Density) -> list[Strip]:
    """Lay out a question with its answers on the right, or below it if they need more than half of the width."""
    size = density.size
    indent = density.tick_side + 1.5
    widths = [indent + measure_text(answer, Face.REGULAR, size) / MM + 4.0 for answer in question.answers]
    if sum(widths) > TEXT_WIDTH / 2:
        lines = [TickLine(answer, is_ticked=answer == question.answer) for answer in question.answers]
        return [*paragraph(question.text, size=size, keeps_with_next=True), *_lay_out_list(lines, density)]

    left = RIGHT - sum(widths) + 4.0
    text = break_lines(question.text, size, left - MARGIN - 4.0)
    texts = _place_lines(text, MARGIN, density.line_padding, size, density.pitch)
    box_lefts = []
    for answer, width in zip(question.answers, widths, strict=True):
        if answer == question.answer:
            texts += _place_tick(left, density)
        texts += _place_lines([((Face.REGULAR, answer),)], left + indent, density.line_padding, size, density.pitch)
        box_lefts.append(left)
        left += width

    height = len(text) * density.pitch + 2 * density.line_padding
    return [Strip(height, tuple(texts), draws=partial(_draw_tick_boxes, box_lefts, density))]


def _place_tick(left: float, density: _Density) -> list[PlacedText]:
    """Place the mark of a ticked box. It is text, so that screen readers announce it."""
    x = left + (density.tick_side - measure_text(_TICK, Face.BOLD, density.size) / MM) / 2
    return _place_lines([((Face.BOLD, _TICK),)], x, density.line_padding, density.size, density.pitch)


def _draw_tick_boxes(lefts: Sequence[float], density: _Density, canvas: PdfCanvas, top: float) -> None:
    y = top + density.line_padding + (density.pitch - density.tick_side) / 2
    for left in lefts:
        draw_tick_box(canvas, left, y, density.tick_side)
