"""Add runs, pictures, tables and rules to a Word document, where python-docx needs raw XML or care."""

from __future__ import annotations

import io
import re
from collections.abc import Sequence
from typing import Any

from docx.document import Document
from docx.enum.text import WD_LINE_SPACING
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.section import _Header
from docx.shared import Mm, Pt, RGBColor
from docx.table import Table, _Cell
from docx.text.paragraph import Paragraph
from docx.text.run import Run
from PIL import Image

from secretariat.core.rich_text import LINE_BREAK
from secretariat.pdf.styles import HAIRLINE, TEXT_WIDTH

NOT_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")


def parse_element(xml: str) -> Any:
    return parse_xml(re.sub(r"^<[\w:]+", rf"\g<0> {nsdecls('w')}", xml))


def to_rgb(colour: str) -> RGBColor:
    return RGBColor.from_string(colour[1:].upper())


def add_text(
    paragraph: Paragraph, text: str, *, is_bold: bool = False, size: float | None = None, colour: str = ""
) -> Run:
    run = paragraph.add_run(NOT_XML.sub("", text).replace(LINE_BREAK, "\n"))
    if is_bold:
        run.bold = True
    if size is not None:
        run.font.size = Pt(size)
    if colour:
        run.font.color.rgb = to_rgb(colour)
    return run


def add_picture(paragraph: Paragraph, content: bytes, max_width: float, max_height: float, alternative: str) -> float:
    """Add a picture as large as fits a box in mm, and return its width."""
    with Image.open(io.BytesIO(content), formats=("PNG", "JPEG")) as picture:
        width = min(max_width, max_height * picture.width / picture.height)
        height = width * picture.height / picture.width
        file = io.BytesIO(content)
        if picture.format == "JPEG" and content[6:10] != b"JFIF":  # python-docx misreads other kinds of JPEG
            file = io.BytesIO()
            picture.convert("RGB").save(file, "JPEG", quality=90)

    shape = paragraph.add_run().add_picture(file, Mm(width), Mm(height))
    shape._inline.attrib.update({f"dist{side}": "0" for side in "TBLR"})  # or LibreOffice adds a margin
    shape._inline.docPr.set("descr", NOT_XML.sub("", alternative))
    return width


def add_grid(container: Document | _Header, row_count: int, widths: Sequence[float], padding: float = 0.0) -> Table:
    """Add a table without borders whose rows are not split between pages. Lengths are in mm."""
    if isinstance(container, Document):
        table = container.add_table(row_count, len(widths))
    else:  # a header needs the table's width
        table = container.add_table(row_count, len(widths), Mm(TEXT_WIDTH))
    table.autofit = False

    sides = "".join(
        f'<w:{side} w:w="{Mm(padding).twips}" w:type="dxa"/>' for side in ("top", "left", "bottom", "right")
    )
    table._tbl.tblPr.find(qn("w:tblLayout")).addnext(parse_element(f"<w:tblCellMar>{sides}</w:tblCellMar>"))
    set_widths(table, widths)
    for row in table.rows:
        row._tr.get_or_add_trPr().append(parse_element("<w:cantSplit/>"))
    return table


def set_widths(table: Table, widths: Sequence[float]) -> None:
    for column, width in zip(table.columns, widths, strict=True):
        column.width = Mm(width)
    for row in table.rows:
        for cell, width in zip(row.cells, widths, strict=True):
            cell.width = Mm(width)


def shade_cell(cell: _Cell, colour: str) -> None:
    cell._tc.get_or_add_tcPr().append(parse_element(f'<w:shd w:val="clear" w:color="auto" w:fill="{colour[1:]}"/>'))


def set_spacer(paragraph: Paragraph, height: float) -> Paragraph:
    """Give an empty paragraph an exact height in mm. Word tables have no margins above and below."""
    paragraph.paragraph_format.line_spacing = Mm(height)
    paragraph.paragraph_format.line_spacing_rule = WD_LINE_SPACING.EXACTLY
    return paragraph


def add_rule(paragraph: Paragraph, side: str, colour: str = HAIRLINE, *, weight: float = 0.5) -> None:
    border = f'<w:{side} w:val="single" w:sz="{weight * 8:.0f}" w:space="5" w:color="{colour[1:]}"/>'
    paragraph._p.get_or_add_pPr().append(parse_element(f"<w:pBdr>{border}</w:pBdr>"))


def rule_cell(cell: _Cell, side: str, colour: str, *, weight: float = 0.5) -> None:
    """Draw one border of a cell, before it is shaded. ``weight`` is in points."""
    border = f'<w:{side} w:val="single" w:sz="{weight * 8:.0f}" w:color="{colour[1:]}"/>'
    cell._tc.get_or_add_tcPr().append(parse_element(f"<w:tcBorders>{border}</w:tcBorders>"))
