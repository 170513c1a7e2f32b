"""The same pages as ReportLab's guide has them made: a story of paragraphs and tables for each, in one document.

Fonts are embedded once and styles made once; plain cells are plain strings; discs and bars are small flowables that
draw on the canvas, not drawings. Unlike ours, the file is neither tagged nor made to be archived.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, BinaryIO
from xml.sax.saxutils import escape

from reportlab.lib.colors import HexColor, white
from reportlab.lib.pagesizes import A4
from reportlab.lib.styles import ParagraphStyle
from reportlab.lib.units import mm
from reportlab.platypus import Flowable, PageBreak, Paragraph, SimpleDocTemplate, Spacer, Table, TableStyle

from secretariat.documents import styles
from secretariat.documents.fonts import Face, font
from secretariat.documents.member_year import YearPage, YearWords

ACCENT, PANEL, SOFT, RULE = map(HexColor, (styles.ACCENT, styles.PANEL, styles.INK_SOFT, styles.HAIRLINE))
PLAIN, STRONG, BOLD = (font(face.value).fontName for face in (Face.REGULAR, Face.SEMIBOLD, Face.BOLD))
TITLE = ParagraphStyle("title", fontName=BOLD, fontSize=18, leading=22, spaceAfter=8)
TEXT = ParagraphStyle("text", fontName=PLAIN, fontSize=10.5, leading=15, textColor=SOFT, spaceAfter=12)
HEADING = ParagraphStyle("heading", fontName=BOLD, fontSize=11.5, leading=14, spaceBefore=14, spaceAfter=4)
SMALL = ParagraphStyle("small", fontName=PLAIN, fontSize=8.5, leading=11, textColor=SOFT)
NAME = ParagraphStyle("name", fontName=PLAIN, fontSize=8.5, leading=9)
ALL = ((0, 0), (-1, -1))
CELLS = TableStyle([("FONT", *ALL, PLAIN, 9.5), ("VALIGN", *ALL, "MIDDLE"), ("LEFTPADDING", *ALL, 0)])
FIGURES = TableStyle(
    [
        ("BACKGROUND", *ALL, PANEL),
        ("FONT", (0, 0), (-1, 0), BOLD, 20),
        ("FONT", (0, 1), (-1, 1), PLAIN, 8.5),
        ("TEXTCOLOR", (0, 0), (-1, 0), ACCENT),
        ("INNERGRID", *ALL, 0, PANEL),
        ("LINEAFTER", *ALL, 8, white),
    ]
)
RULED = TableStyle([("LINEBELOW", *ALL, 0.5, RULE), ("ALIGN", (-1, 0), (-1, -1), "RIGHT")], parent=CELLS)
MATRIX = TableStyle([("FONT", (0, 0), (-1, 0), PLAIN, 7.5)], parent=RULED)
COSTS = TableStyle(
    [
        ("ALIGN", (1, 0), (-1, -1), "RIGHT"),
        ("LINEABOVE", (0, -1), (-1, -1), 0.5, SOFT),
        ("FONT", (0, -1), (-1, -1), STRONG, 9.5),
    ],
    parent=CELLS,
)
COLUMNS = TableStyle([("VALIGN", *ALL, "TOP"), ("LEFTPADDING", *ALL, 0), ("TOPPADDING", *ALL, 14)])
COMING = TableStyle(
    [
        ("BACKGROUND", *ALL, PANEL),
        ("LINEBEFORE", (0, 0), (0, -1), 3, ACCENT),
        ("LEFTPADDING", *ALL, 12),
        ("FONT", (0, 0), (0, -1), STRONG, 9.5),
    ],
    parent=CELLS,
)


class Disc(Flowable):
    def __init__(self, count: int) -> None:
        super().__init__()
        self.count, self.width, self.height = count, 5.2 * mm, 5.2 * mm

    def draw(self) -> None:
        self.canv.setFillColor(ACCENT)
        self.canv.circle(2.6 * mm, 2.6 * mm, 2.6 * mm, stroke=0, fill=1)
        self.canv.setFillColor(white)
        self.canv.setFont(STRONG, 8.5)
        self.canv.drawCentredString(2.6 * mm, 1.55 * mm, str(self.count))


class Bar(Flowable):
    def __init__(self, count: int, most: int) -> None:
        super().__init__()
        self.count, self.width, self.height = count, 34 * mm * count / most, 3 * mm

    def draw(self) -> None:
        self.canv.setFont(STRONG, 9.5)
        self.canv.drawString(self.width + 2 * mm, 1, str(self.count))
        self.canv.setFillColor(ACCENT)
        self.canv.roundRect(0, 0, self.width, self.height, 2, stroke=0, fill=1)


def write_stories(file: BinaryIO, words: YearWords, pages: Sequence[YearPage]) -> None:
    head = words.letterhead

    def frame(canvas: Any, document: Any) -> None:
        canvas.saveState()
        canvas.setFont(BOLD, 14)
        canvas.drawString(37 * mm, 276.6 * mm, head.name)
        canvas.setFont(PLAIN, 8.5)
        canvas.drawString(37 * mm, 270.8 * mm, head.tagline)
        canvas.drawRightString(190 * mm, 270.8 * mm, pages[document.page - 1].reference)
        canvas.setFont(PLAIN, 7.5)
        for rank, line in enumerate(head.footer_lines):
            canvas.drawString(20 * mm, (13 - 4 * rank) * mm, line)
        canvas.line(20 * mm, 18 * mm, 190 * mm, 18 * mm)
        canvas.setFillColor(ACCENT)
        canvas.roundRect(20 * mm, 269 * mm, 13 * mm, 13 * mm, 8, stroke=0, fill=1)
        canvas.setFont(BOLD, 14)
        canvas.drawRightString(190 * mm, 276.6 * mm, words.year)
        canvas.restoreState()

    story = [each for page in pages for each in (*_story(words, page), PageBreak())]
    margins = {"leftMargin": 18 * mm, "rightMargin": 18 * mm, "topMargin": 34 * mm, "bottomMargin": 18 * mm}
    SimpleDocTemplate(file, pagesize=A4, **margins).build(story[:-1], onFirstPage=frame, onLaterPages=frame)


def _story(words: YearWords, page: YearPage) -> Iterator[Flowable]:
    yield Paragraph(escape(page.title), TITLE)
    yield Paragraph(escape(page.sentence), TEXT)
    if page.figures:
        yield Table(list(zip(*page.figures, strict=True)), 170 * mm / len(page.figures), style=FIGURES)
        yield Paragraph(page.events_title, HEADING)
    if page.matrix:
        rows = [
            [
                Paragraph(escape(name), NAME) if len(name) > 22 else name,
                *(Disc(count) if count else "" for count in counts),
                sum(counts),
            ]
            for name, counts in page.matrix
        ]
        yield Table([["", *words.months, ""], *rows], [40 * mm, *[10 * mm] * 13], 7.4 * mm, style=MATRIX)
    if page.events:
        yield Table(page.events, (46 * mm, 114 * mm, 10 * mm), 7.4 * mm, style=RULED)
    if page.figures:
        left: list[Flowable] = []
        right: list[Flowable] = [Paragraph(words.costs_title, HEADING)]
        if page.people:
            most = max(count for _name, count in page.people)
            bars = [(name, Bar(count, most)) for name, count in page.people]
            left = [Paragraph(words.people_title, HEADING), Table(bars, (34 * mm, 42 * mm), 6.6 * mm, style=CELLS)]
        if page.costs:
            rows = [("", *words.cost_columns), *page.costs]
            right.append(Table(rows, (44 * mm, 20 * mm, 22 * mm), 5.5 * mm, style=COSTS))
        right.append(Paragraph(page.costs_remark, SMALL))
        yield Table([[left, right]], (82 * mm, 88 * mm), style=COLUMNS)
    yield Spacer(0, 6 * mm)
    if page.coming:
        yield Table([(page.coming_title, page.coming_remark), *page.coming], (57 * mm, 113 * mm), style=COMING)
    if page.call:
        yield Paragraph(escape(page.call), HEADING)
    yield Spacer(0, 4 * mm)
    yield Paragraph(escape(f"{words.correction} {words.signer}"), SMALL)
