"""Lay out the parts of a letter as blocks of measured lines."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from itertools import dropwhile, groupby

from secretariat.core.i18n import _
from secretariat.core.rich_text import MarkdownLine, MarkdownPart, format_markdown
from secretariat.pdf.accessibility_tags import (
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
from secretariat.pdf.block_layout import (
    Block,
    PlacedBox,
    PlacedText,
    Strip,
    gap,
    paragraph,
    sum_strip_heights,
)
from secretariat.pdf.canvas import PdfCanvas, to_link_url
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letter_content import (
    LetterLink,
    LetterList,
    LetterListItem,
    LetterParagraphs,
    LetterPart,
    LetterTable,
    PaymentInstructions,
    ReplyCoupon,
)
from secretariat.pdf.qr import QrCode, encode_transfer, qr_code
from secretariat.pdf.reply_page import draw_cut_line
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import BORDER, MARGIN, MM, RIGHT, TEXT_WIDTH, WHITE
from secretariat.pdf.table_layout import Align, PdfColumn, PdfTableLayout, fit_column_widths
from secretariat.pdf.text_wrapping import break_lines
from secretariat.pdf.writer import PdfWriter

_PANEL_X = 26.0
_PANEL_WIDTH = 160.0
_CODE_SIDE = 24.0
_CODE_X = RIGHT - 4.0 - _CODE_SIDE
_CODE_COLUMN_WIDTH = _CODE_SIDE + 8.0
_RichLayout = Callable[[str, float], list[Strip]]  # lays out Markdown from a left edge


def build_title_block(title: str, subtitle: str) -> Block:
    """Lay out a letter's subject and subtitle."""
    strips = [
        Strip(6.5, (PlacedText(MARGIN, 6.0, line, 14.0, None if rank else TITLE),), keeps_with_next=True)
        for rank, line in enumerate(break_lines(title, 14.0, TEXT_WIDTH, Face.BOLD))
    ]
    if subtitle:
        strips += [Strip(0.9, keeps_with_next=True)]
        strips += paragraph(subtitle, size=9.5, pitch=5.2)
    return Block(tuple(strips))


def build_part_block(
    part: LetterPart,
    accent: str,
    is_first: bool,
    is_last: bool,
    pdf: PdfWriter,
    pictures: tuple[tuple[str, bytes], ...],
) -> Block:
    """Lay out one part of a letter's body.

    The first part starts with the salutation; the end of the last stays on the page of the signatures.
    """
    lay_out_rich = partial(_lay_out_rich_text, pdf, dict(pictures))
    if isinstance(part, LetterParagraphs) and part.is_boxed:
        return Block(tuple(_lay_out_boxed_paragraphs(part, lay_out_rich)), accent=accent)
    if isinstance(part, PaymentInstructions):
        return Block(tuple(_lay_out_payment_details(part)), accent=accent)

    if isinstance(part, LetterParagraphs):
        strips = _lay_out_paragraphs(part, lay_out_rich, is_first=is_first)
    elif isinstance(part, LetterList):
        strips = _lay_out_numbered_list(part)
    elif isinstance(part, LetterTable):
        strips = _lay_out_table(part)
    else:
        assert isinstance(part, LetterLink)
        strips = _lay_out_link(part)

    if is_last and strips:
        strips[-1] = strips[-1]._replace(keeps_with_next=True)
    return Block(tuple(strips))


def build_signature_block(people: tuple[DocumentSignatory, ...], pdf: PdfWriter) -> Block:
    """Lay out a letter's signatories."""
    return Block(tuple(build_signature_strips(pdf, people)))


def build_coupon_block(part: ReplyCoupon) -> Block:
    """Lay out a reply coupon, a cut line and fields to fill in by hand, kept on one page."""
    strips = [
        gap(4.0),
        Strip(14.0, draws=lambda canvas, top: draw_cut_line(canvas, top + 3.0)),
        *paragraph(part.title, size=11.0, pitch=6.4, face=Face.BOLD, mark=CHAPTER),
    ]

    for text in part.labels:
        left = MARGIN + measure_text(text, Face.REGULAR, 9.7) / MM + 3.0
        line = PlacedText(MARGIN, 6.6, ((Face.REGULAR, text),), 9.7, PARAGRAPH)
        strips.append(Strip(9.0, (line,), boxes=(PlacedBox(left, 7.0, max(0.0, RIGHT - left), 0.2, fill=BORDER),)))
    if part.return_text:
        strips += [Strip(2.0), *paragraph(part.return_text, size=8.5, pitch=4.3)]
    return Block(tuple(strip._replace(keeps_with_next=True) for strip in strips))


def _lay_out_paragraphs(part: LetterParagraphs, lay_out_rich: _RichLayout, *, is_first: bool) -> list[Strip]:
    strips = [gap(3.8 if is_first else 3.6)]
    for rank, text in enumerate(_group_rich_parts(part)):
        if isinstance(text, str):
            rich_strips = lay_out_rich(text, MARGIN)
            strips += rich_strips if rank else dropwhile(lambda strip: strip.is_gap, rich_strips)
            continue
        if rank:
            strips.append(gap(1.8))
        strips += paragraph(text.runs, keeps_with_next=is_first and not rank)
    return strips


def _lay_out_boxed_paragraphs(part: LetterParagraphs, lay_out_rich: _RichLayout) -> list[Strip]:
    strips = [gap(4.6), Strip(2.4, keeps_with_next=True)]
    for rank, text in enumerate(_group_rich_parts(part)):
        if isinstance(text, str):
            strips += lay_out_rich(text, _PANEL_X)
            continue
        if rank:
            strips.append(Strip(1.4))
        strips += paragraph(text.runs, x=_PANEL_X, wide=_PANEL_WIDTH, size=9.7, pitch=4.9)
    strips[-1] = strips[-1]._replace(keeps_with_next=True)
    return [*strips, Strip(2.6)]


def _group_rich_parts(part: LetterParagraphs) -> Iterator[MarkdownLine | str]:
    """Yield each ordinary paragraph, and the Markdown of the headings, lists, tables, links and pictures between."""
    for is_ordinary, parts in groupby(part.parts, key=_is_ordinary):
        if is_ordinary:
            yield from (line for line in parts if isinstance(line, MarkdownLine))
        else:
            yield format_markdown(parts)


def _is_ordinary(part: MarkdownPart) -> bool:
    if not isinstance(part, MarkdownLine) or part.heading or part.number is not None:
        return False
    return not any(run.link or run.image for run in part.runs)


def _lay_out_rich_text(pdf: PdfWriter, pictures: Mapping[str, bytes], markdown: str, left: float) -> list[Strip]:
    from secretariat.pdf.markdown_layout import lay_out_markdown

    strips = []
    for block in lay_out_markdown(markdown, pdf, pictures, left=left):
        if block.header:
            strips.append(block.header._replace(keeps_with_next=True))
        strips += block.strips
    return strips


def _lay_out_numbered_list(part: LetterList) -> list[Strip]:
    heading = ((Face.BOLD, part.title),)
    strips = [gap(3.6), Strip(6.6, (PlacedText(MARGIN, 4.3, heading, 11.0, CHAPTER),), keeps_with_next=True)]

    left = 29.0 if len(part.points) < 100 else 32.0
    begins = FIRST_ITEM
    for number, item in enumerate(part.points, start=1):
        if item.heading:
            begins = FIRST_ITEM
            line = ((Face.BOLD, item.heading),)
            strips.append(gap(1.4))
            strips.append(Strip(5.4, (PlacedText(MARGIN, 4.0, line, 10.0, PART),), keeps_with_next=True))

        lines = paragraph(
            item.title, x=left, wide=RIGHT - left, pitch=5.05, keeps_with_next=bool(item.details), mark=ITEM_BODY
        )
        label = PlacedText(22.7, lines[0].texts[0].baseline, ((Face.BOLD, f"{number}."),), 10.0, begins)
        begins = NEXT_ITEM
        lines[0] = lines[0]._replace(texts=(label, *lines[0].texts))
        strips += [*lines, *_lay_out_item_details(item, left)]
    if strips[-1].is_gap:
        strips.pop()
    return strips


def _lay_out_item_details(item: LetterListItem, left: float) -> list[Strip]:
    strips: list[Strip] = []
    for text in item.details:
        strips += paragraph(text, x=left, wide=RIGHT - left, size=9.0, pitch=4.5, mark=ITEM_PARAGRAPH)
        strips.append(gap(1.2))
    return strips


def _lay_out_table(part: LetterTable) -> list[Strip]:
    rows = list(part.rows)
    if part.total:
        rows.append(part.total)

    # The first column is wider if all the others hold numbers.
    widths = {0: 5.0} if part.figures == set(range(1, len(part.titles))) else {}
    if part.wide_column is not None:
        widths[part.wide_column] = 3.4
    columns: Sequence[PdfColumn] = [
        PdfColumn(
            title=title,
            width=widths.get(rank, 1.0),
            align=Align.RIGHT if rank in part.figures else Align.LEFT,
        )
        for rank, title in enumerate(part.titles)
    ]
    columns = fit_column_widths(columns, rows, wide=TEXT_WIDTH, size=9.0)
    shape = PdfTableLayout(columns, size=9.0, pitch=4.5)

    heading = paragraph(part.title, size=11.0, pitch=6.6, face=Face.BOLD, mark=CHAPTER) if part.title else []
    strips = [gap(3.6), *heading, shape.build_header(columns)]
    strips = [strip._replace(keeps_with_next=True) for strip in strips]

    for cells in part.rows:
        strips += shape.build_row(cells)
    if part.total:
        strips[-1] = strips[-1]._replace(keeps_with_next=True)
        strips += shape.build_row([(((Face.SEMIBOLD, text),) if text else (),) for text in part.total])
    return strips


def _lay_out_payment_details(part: PaymentInstructions) -> list[Strip]:
    """Lay out an unbreakable panel of labelled values, with the QR code on the right."""
    left = _PANEL_X + max(measure_text(label, Face.REGULAR, 9.0) for label, _value in part.lines) / MM + 4.0
    code = encode_transfer(part.transfer) if part.transfer else None
    right = RIGHT - 4.0 - (_CODE_COLUMN_WIDTH if code else 0.0)

    lines = paragraph(part.title, x=_PANEL_X, wide=right - _PANEL_X, size=9.7, face=Face.SEMIBOLD, mark=CHAPTER)
    for label, value in part.lines:
        value_strips = paragraph(value, x=left, wide=right - left, size=9.0, pitch=4.7, face=Face.SEMIBOLD)
        lines += [_prefix_label(value_strips[0], label, x=_PANEL_X, size=9.0), *value_strips[1:]]

    high = sum_strip_heights(lines)
    if code:
        alt_text = _("QR code to pay by bank transfer")
        lines.append(Strip(max(0.0, _CODE_SIDE + 1.2 - high), draws=partial(_draw_code, code, alt_text, high)))

    if part.link is not None:
        lines = [*_lay_out_payment_link(part.link), Strip(1.5), *lines]
    return [gap(4.0), *_keep_together([Strip(2.6), *lines, Strip(2.6)])]


def _prefix_label(line: Strip, label: str, *, x: float, size: float) -> Strip:
    """Put a label at ``x`` before the first line of a paragraph, as part of that paragraph."""
    text = line.texts[0]
    label_text = PlacedText(x, text.baseline, ((Face.REGULAR, f"{label} "),), size, PARAGRAPH)
    return line._replace(texts=(label_text, text._replace(mark=None)))


def _keep_together(strips: list[Strip]) -> list[Strip]:
    return [*(strip._replace(keeps_with_next=True) for strip in strips[:-1]), strips[-1]]


def _lay_out_payment_link(link: LetterLink) -> list[Strip]:
    """Lay out a clickable link. Its QR code is on the left, so that a phone does not scan the bank's instead."""
    address = to_link_url(link.address)
    left = _PANEL_X + _CODE_SIDE + 6.0
    width = RIGHT - 4.0 - left
    lines = [
        *paragraph(link.label, x=left, wide=width, size=9.7, face=Face.SEMIBOLD, mark=CHAPTER),
        *paragraph(_("Scan this QR code or open this address:"), x=left, wide=width, size=9.0, pitch=4.7),
    ]

    first, *others = paragraph(link.address, x=left, wide=width, size=9.0, pitch=4.7)
    link_height = sum_strip_heights([first, *others])
    first = first._replace(
        texts=(first.texts[0]._replace(mark=None),),
        draws=lambda canvas, top: canvas.add_link(left, top, width, link_height, address),
    )
    lines += [first, *others]

    height = sum_strip_heights(lines)
    draw_code = partial(_draw_code, qr_code(address), _("QR code that opens this link"), height, x=_PANEL_X + 1.0)
    return [*lines, Strip(max(0.0, _CODE_SIDE + 2.0 - height), draws=draw_code)]


def _draw_code(
    code: QrCode, alternative: str, above: float, canvas: PdfCanvas, top: float, *, x: float = _CODE_X
) -> None:
    """Draw a QR code beside the preceding lines, on the white background that scanners need."""
    y = top - above + max(0.6, (above - _CODE_SIDE) / 2)
    canvas.draw_rect(x - 2.0, y - 2.0, _CODE_SIDE + 4.0, _CODE_SIDE + 4.0, fill=WHITE)
    canvas.tag(picture_mark(alternative, x, canvas.height - y - _CODE_SIDE, _CODE_SIDE))
    canvas.add_operators(code.operators(x, y, _CODE_SIDE, canvas.height), is_read=True)


def _lay_out_link(part: LetterLink) -> list[Strip]:
    """Lay out a link's label with the clickable address below it."""
    address = to_link_url(part.address)
    strips = [gap(3.6), *paragraph(part.label, keeps_with_next=True)]
    lines = break_lines(part.address, 9.5, TEXT_WIDTH)
    for rank, line in enumerate(lines):
        text = PlacedText(MARGIN, 3.4, line, 9.5, None if address or rank else PARAGRAPH)
        strips.append(Strip(4.8, (text,), keeps_with_next=rank < len(lines) - 1))

    if address:
        index = len(strips) - len(lines)
        wide = max(sum(measure_text(text, face, 9.5) for face, text in line) for line in lines) / MM
        strips[index] = strips[index]._replace(
            draws=lambda canvas, top: canvas.add_link(MARGIN, top, wide, 4.8 * len(lines), address)
        )
    return strips
