"""Write a booklet as a PDF."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.pdf import bar_charts
from secretariat.pdf.accessibility_tags import CHAPTER, PARAGRAPH, TITLE
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import (
    Block,
    BlockSlice,
    PlacedBox,
    PlacedText,
    Strip,
    gap,
    paragraph,
    sum_strip_heights,
)
from secretariat.pdf.booklet import KEY_FIGURES_PER_ROW, BarChart, Booklet, BookletChapter, BookletFigure
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.colours import choose_fill_colours
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import draw_footer, draw_running_head
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.markdown_layout import lay_out_markdown
from secretariat.pdf.multipage_document import NEXT_TOP, draw_block_slice, paginate_document
from secretariat.pdf.styles import HAIRLINE, INK, MARGIN, MM, PANEL, RIGHT, TEXT_WIDTH, WHITE
from secretariat.pdf.table_layout import Align, PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.text_wrapping import break_lines, fit_line, fit_lines
from secretariat.pdf.writer import PdfWriter, create_pdf

COVER_PHOTO_HEIGHT = 128.0
_COVER_TOP = 58.0  # under the logo and the name
_COVER_PANEL_HEIGHT = 76.0
_EMBLEM_SIDE = 22.0
_TILE_HEIGHT = 31.0
TILE_GAP = 4.0
TILE_WIDTH = (TEXT_WIDTH + TILE_GAP) / KEY_FIGURES_PER_ROW - TILE_GAP
_TILE_TEXT_WIDTH = TILE_WIDTH - 8.0
_MAX_UNBROKEN_ROWS = 15


def write_booklet_pdf(target: Target, booklet: Booklet) -> int:
    """Write the booklet and return its page count. Raises ``PdfWriteError``."""
    head = booklet.letterhead
    with create_pdf(target, title=booklet.title, author=head.name) as pdf:
        body: list[Block] = []
        titles: dict[int, str] = {}  # by the index of the chapter's first block
        for chapter in booklet.chapters:
            if chapter.title:
                titles[len(body)] = chapter.title
            body += _lay_out_chapter(pdf, booklet, chapter)
        body_pages = _paginate(pdf, body)
        entries = [
            (titles[run.block], index)
            for index, runs in enumerate(body_pages)
            for run in runs
            if run.block in titles and not run.start
        ]

        # The numbers of the table of contents do not change its length, which tells where the chapters start.
        first_number = 2 + len(_paginate(pdf, _lay_out_front(booklet, entries)))
        front = _lay_out_front(booklet, [(title, first_number + index) for title, index in entries])
        pages = [(front, runs) for runs in _paginate(pdf, front)] + [(body, runs) for runs in body_pages]

        page_count = len(pages) + 1
        _add_cover(pdf, booklet, page_count)
        for number, (blocks, runs) in enumerate(pages, start=2):
            canvas = pdf.new_canvas()
            draw_running_head(canvas, head, booklet.title)
            for run in runs:
                draw_block_slice(canvas, blocks[run.block], run)
            draw_footer(canvas, head, page=number, page_count=page_count)
            pdf.add_page(canvas, may_be_back=True)
        return page_count


def _paginate(pdf: PdfWriter, blocks: Sequence[Block]) -> list[list[BlockSlice]]:
    return [runs for runs in paginate_document(pdf, blocks, first_top=NEXT_TOP) if runs]


def _add_cover(pdf: PdfWriter, booklet: Booklet, page_count: int) -> None:
    """Add the cover. It keeps the margins, since office printers cannot print to the edge."""
    head = booklet.letterhead
    canvas = pdf.new_canvas()
    used = draw_emblem(
        pdf, canvas, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=24.0, side=_EMBLEM_SIDE
    )
    left = MARGIN + used + 6.0
    name = fit_lines(head.name, Face.BOLD, 19.0, 11.0, RIGHT - left, 2)
    baseline = 37.4 - 3.7 * (len(name.lines) - 1) - (3.0 if head.tagline else 0.0)
    canvas.tag(PARAGRAPH)
    for line in name.lines:
        canvas.draw_spans(left, baseline, line, size=name.size)
        baseline += 7.4
    if head.tagline:
        tagline = fit_line(head.tagline, Face.REGULAR, (11.0, 10.0, 9.0), RIGHT - left)
        canvas.tag(PARAGRAPH)
        canvas.draw_spans(left, baseline - 0.6, tagline.lines[0], size=tagline.size, scale=tagline.scale)
    if head.is_demonstration:
        draw_demonstration_tag(canvas, x=RIGHT, y=12.0, size=8.5, align="right")

    top = _COVER_TOP + COVER_PHOTO_HEIGHT / 3
    if booklet.cover_photo:
        photo = pdf.add_image(booklet.cover_photo)
        ratio = photo.width / photo.height
        canvas.draw_cropped_image(photo.name, ratio, MARGIN, _COVER_TOP, TEXT_WIDTH, COVER_PHOTO_HEIGHT)
        top = _COVER_TOP + COVER_PHOTO_HEIGHT

    fill, ink = choose_fill_colours(head.accent)
    canvas.draw_rect(MARGIN, top, TEXT_WIDTH, _COVER_PANEL_HEIGHT, fill=fill)
    title, year = booklet.cover_titles
    canvas.tag(TITLE)
    canvas.draw_text(MARGIN + 12, top + 22, f"{title} ", face=Face.SEMIBOLD, size=28.0, fill=ink)
    canvas.draw_text(MARGIN + 12, top + 43, year, face=Face.BOLD, size=48.0, fill=ink)
    for rank, text in enumerate(booklet.lines):
        canvas.tag(PARAGRAPH)
        canvas.draw_text(MARGIN + 12, top + 57 + 6.5 * rank, text, size=12.0, fill=ink)

    draw_footer(canvas, head, page=1, page_count=page_count)
    pdf.add_page(canvas)


def _build_heading(title: str, accent: str) -> list[Strip]:
    lines = paragraph(title, size=17.0, pitch=8.0, face=Face.BOLD, keeps_with_next=True, mark=CHAPTER)
    rule = PlacedBox(MARGIN, 1.0, 16.0, 1.1, fill=choose_fill_colours(accent).fill)
    return [*(line._replace(keeps_with_next=True) for line in lines), Strip(4.0, boxes=(rule,), keeps_with_next=True)]


def _lay_out_front(booklet: Booklet, entries: Sequence[tuple[str, int]]) -> list[Block]:
    """Lay out the key figures, then the table of contents from (title, page number) pairs."""
    accent = booklet.letterhead.accent
    strips: list[Strip] = []
    if figures := booklet.key_figures:
        strips += (gap(4.0), *_build_heading(_("Key figures"), accent), gap(2.0))
        for start in range(0, len(figures), KEY_FIGURES_PER_ROW):
            strips.append(_build_tiles(figures[start : start + KEY_FIGURES_PER_ROW], accent))
    if booklet.note:
        strips += paragraph(booklet.note, size=8.5, pitch=4.2, face=Face.ITALIC)

    if booklet.has_contents:
        strips += (gap(10.0), *_build_heading(_("Table of contents"), accent))
        for title, number in entries:
            *lines, last = paragraph(title, wide=TEXT_WIDTH - 12, size=11.0, pitch=7.2)
            x = RIGHT - measure_text(str(number), Face.SEMIBOLD, 11.0) / MM
            page = PlacedText(x, last.texts[0].baseline, ((Face.SEMIBOLD, str(number)),), 11.0, PARAGRAPH)
            rule = PlacedBox(MARGIN, last.height - 0.15, TEXT_WIDTH, 0.15, fill=HAIRLINE)
            strips += (*lines, last._replace(texts=(*last.texts, page), boxes=(rule,)))
    return [Block(tuple(strips))]


def fit_value_size(figures: Sequence[BookletFigure]) -> float:
    """Return the font size of a row of key figures, which are read together: that at which the longest fits."""
    return min(fit_lines(figure.value, Face.BOLD, 24.0, 9.0, _TILE_TEXT_WIDTH, 1).size for figure in figures)


def _build_tiles(figures: Sequence[BookletFigure], accent: str) -> Strip:
    value_size = fit_value_size(figures)
    boxes: list[PlacedBox] = []
    texts = []
    for index, figure in enumerate(figures):
        x = MARGIN + index * (TILE_WIDTH + TILE_GAP)
        boxes += (
            PlacedBox(x, 0.0, TILE_WIDTH, _TILE_HEIGHT, fill=PANEL),
            PlacedBox(x, 0.0, 1.2, _TILE_HEIGHT, fill=choose_fill_colours(accent).fill),
        )
        label = fit_lines(figure.label, Face.MEDIUM, 9.5, 7.0, _TILE_TEXT_WIDTH, 2)
        for rank, line in enumerate(label.lines):
            texts.append(PlacedText(x + 5.0, 18.0 + 4.2 * rank, line, label.size, None if rank else PARAGRAPH))
        texts.append(PlacedText(x + 5.0, 11.5, ((Face.BOLD, figure.value),), value_size, PARAGRAPH))
        if figure.comparison:
            fitted = fit_lines(figure.comparison, Face.REGULAR, 8.5, 6.0, _TILE_TEXT_WIDTH, 1)
            texts.append(PlacedText(x + 5.0, 27.2, fitted.lines[0], fitted.size, PARAGRAPH))
    return Strip(_TILE_HEIGHT + TILE_GAP, tuple(texts), boxes=tuple(boxes))


def _lay_out_chapter(pdf: PdfWriter, booklet: Booklet, chapter: BookletChapter) -> list[Block]:
    accent = booklet.letterhead.accent
    blocks = [Block(tuple(_build_heading(chapter.title, accent)))] if chapter.title else []
    for part in chapter.parts:
        if isinstance(part, BarChart):
            blocks.append(Block((gap(4.0), *_lay_out_chart(part, accent), gap(2.5))))
        else:
            blocks += map(_keep_table_together, lay_out_markdown(part, pdf, booklet.pictures, is_in_chapter=True))
    return [*blocks, Block((gap(9.0),))]


def _keep_table_together(block: Block) -> Block:
    if block.header is None or len(block.strips) > _MAX_UNBROKEN_ROWS:
        return block
    *rows, last = block.strips
    return replace(block, strips=(*(row._replace(keeps_with_next=True) for row in rows), last))


def _lay_out_chart(chart: BarChart, accent: str) -> list[Strip]:
    """Lay out a chart's title and legend, then its bars and its table as one strip."""
    geometry = bar_charts.measure_chart(chart)
    header, *rows = _build_chart_table(chart, geometry)
    table_top = geometry.height if chart.is_vertical else 0.0

    def draw(canvas: PdfCanvas, top: float) -> None:
        if len(chart.drawn_series) > 1:
            _draw_legend(canvas, chart, accent, top - 2.0)
        if chart.is_vertical:
            bar_charts.draw_bars(canvas, chart, accent, MARGIN, top)
        else:
            bar_charts.draw_bars(canvas, chart, accent, MARGIN + geometry.widths[0], top + header.height)

        top += table_top
        for strip in (header, *rows):
            strip.draw(canvas, top)
            top += strip.height

    title = paragraph(chart.title, pitch=6.5, face=Face.SEMIBOLD, keeps_with_next=True)
    return [*title, Strip(table_top + sum_strip_heights([header, *rows]), draws=draw)]


def _build_chart_table(chart: BarChart, geometry: bar_charts.ChartGeometry) -> list[Strip]:
    titles, *rows = chart.list_cells()
    figure_align = Align.CENTER if chart.is_vertical else Align.RIGHT
    columns = [
        PdfColumn(title=title, width=width, align=figure_align if index else Align.LEFT)
        for index, (title, width) in enumerate(zip(titles, geometry.widths, strict=True))
    ]
    inset = 0.6 if chart.is_vertical else 1.2  # twelve months leave little room
    table = PdfTableLayout(columns, size=bar_charts.TEXT_SIZE, inset=inset)

    strips = [add_background(table.build_header(columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)]
    for label, *texts in rows:
        lines = break_lines(label, bar_charts.TEXT_SIZE, geometry.widths[0] - 2 * inset)
        blank_lines = [()] * (geometry.line_count - len(lines))
        strips += table.build_row([(*lines, *blank_lines), *texts])
    return strips


def _draw_legend(canvas: PdfCanvas, chart: BarChart, accent: str, baseline: float) -> None:
    colour = bar_charts.choose_bar_colour(accent)
    x = RIGHT
    with canvas.artifact(ARTIFACT):
        for series, fill, stroke in zip(reversed(chart.drawn_series), (WHITE, colour), (INK, colour), strict=True):
            x -= measure_text(series.title, Face.REGULAR, 8.5) / MM
            canvas.draw_text(x, baseline, series.title, size=8.5)
            canvas.draw_rect(x - 4.0, baseline - 2.4, 2.6, 2.6, fill=fill, stroke=stroke)
            x -= 8.0
