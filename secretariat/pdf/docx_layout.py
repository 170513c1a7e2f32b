"""Build a Word document with python-docx, using the sizes and colours of the PDFs."""

from __future__ import annotations

import io
import math
import re
from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import Any, NamedTuple

import docx
from docx.document import Document
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_LINE_SPACING, WD_TAB_ALIGNMENT
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.section import _Footer, _Header
from docx.shared import Mm, Pt, RGBColor
from docx.table import Table, _Cell
from docx.text.paragraph import Paragraph
from docx.text.run import Run
from PIL import Image

from secretariat.core.clock import read_system_time
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.rich_text import (
    BULLET,
    LINE_BREAK,
    MAX_LIST_DEPTH,
    MarkdownLine,
    MarkdownRun,
    MarkdownTable,
    Runs,
    compute_column_weights,
    format_printed_address,
    get_shown_text,
    join_run_texts,
    parse_markdown,
)
from secretariat.pdf.colours import choose_dark_colour, choose_fill_colours
from secretariat.pdf.image_reduction import LOGO_LIMITS, SIGNATURE_LIMITS, reduce_stored_image
from secretariat.pdf.image_sanitizing import measure_picture
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.logo import MAX_LOGO_ASPECT_RATIO, build_logo_initials
from secretariat.pdf.logo_colours import is_pale_logo
from secretariat.pdf.markdown_layout import MARGIN_TIME_PATTERN, fit_printed_picture
from secretariat.pdf.signature_blocks import DocumentSignatory
from secretariat.pdf.styles import (
    BORDER,
    HAIRLINE,
    INK,
    MARGIN,
    PAGE_HEIGHT,
    PAGE_WIDTH,
    PANEL,
    TEXT_WIDTH,
)

_FONT = "Arial"  # the closest to the PDFs' Inter among the fonts that every computer has
_NOT_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
_LIST_INDENT = 6.0
_EMBLEM_SIDE = 11.0
_SIGNATURES_PER_ROW = 3
_LONG_FOOTER_LINE = 95  # characters
_MAX_UNSPLIT_ROWS = 7  # a table up to this long, header included, stays on one page


class _Style(NamedTuple):
    """Hold a paragraph style: its size in points, and its line height and the space before it in mm."""

    size: float
    pitch: float
    before: float = 0.0
    is_bold: bool = False


_STYLES = {
    "Normal": _Style(size=10.0, pitch=5.0),
    "Body Text": _Style(size=10.0, pitch=5.0, before=1.8),
    "Title": _Style(size=14.0, pitch=6.6, is_bold=True),
    "Subtitle": _Style(size=9.5, pitch=4.9),
    "Heading 1": _Style(size=13.0, pitch=6.4, before=3.4, is_bold=True),
    "Heading 2": _Style(size=11.5, pitch=5.8, before=3.4, is_bold=True),
    "Heading 3": _Style(size=10.5, pitch=5.4, before=3.4, is_bold=True),
    "List Bullet": _Style(size=10.0, pitch=5.0, before=1.8),
    "List Number": _Style(size=10.0, pitch=5.0, before=1.8),
    "Caption": _Style(size=8.5, pitch=4.4, before=1.0),
    "Table Text": _Style(size=9.0, pitch=4.4),
    "Header": _Style(size=8.5, pitch=4.4),
    "Footer": _Style(size=7.5, pitch=3.6),
}


class DocxLayout:
    """Fill an A4 document that starts with a letterhead, and has running heads and numbered footers."""

    def __init__(self, head: Letterhead, title: str, mark: str) -> None:
        self.file = docx.Document()
        self._lists: dict[int, tuple[int, int]] = {}  # depth: (Word's list identifier, next number)
        self._define_styles()
        self._set_properties(head, title)
        self._bullets = self._define_list(BULLET)

        section = self.file.sections[0]
        section.page_width = Mm(PAGE_WIDTH)
        section.page_height = Mm(PAGE_HEIGHT)
        section.left_margin = section.right_margin = Mm(MARGIN)
        section.top_margin = Mm(24)
        section.bottom_margin = Mm(22)
        section.header_distance = Mm(13)
        section.footer_distance = Mm(8)

        section.different_first_page_header_footer = True
        _add_letterhead(section.first_page_header, head)
        running_head = section.header.paragraphs[0]
        _add_rule(running_head, "bottom")
        _add_text(running_head, head.name, is_bold=True)
        _add_text(running_head, f"\t{title}")
        for footer in (section.first_page_footer, section.footer):
            _fill_footer(footer, head, mark)

    def add_title(self, title: str, lines: Sequence[str]) -> None:
        """Add the title and the lines of details under it."""
        paragraph = self.file.add_paragraph(style="Title")
        _add_text(paragraph, title)
        for line in lines:
            paragraph = self.file.add_paragraph(style="Subtitle")
            _add_text(paragraph, line)
        paragraph.paragraph_format.space_after = Mm(4.8)

    def add_markdown(self, text: str, images: Mapping[str, bytes]) -> None:
        """Add Markdown text. A time that the PDF prints in the margin starts its paragraph."""
        hour = ""
        self._lists = {}
        for part in parse_markdown(text):
            if isinstance(part, MarkdownTable) or part.number is None:
                self._lists = {}

            if isinstance(part, MarkdownTable):
                self._add_table(part)
            elif margin_time := _find_margin_time(part, text):
                hour = margin_time
            elif len(part.runs) == 1 and part.runs[0].image in images:
                self._add_figure(images[part.runs[0].image], part.runs[0])
            elif part.runs:
                self._add_line(part, hour)
                hour = ""

    def _add_line(self, line: MarkdownLine, hour: str) -> None:
        paragraph = self._add_paragraph(line)
        if hour and line.number is None:  # the time hangs in the margin
            paragraph.paragraph_format.first_line_indent = Mm(-14)
            paragraph.paragraph_format.tab_stops.add_tab_stop(Mm(0))
            _add_text(paragraph, f"{hour}\t", size=8.0).bold = False
        elif hour:
            _add_text(paragraph, f"{hour} ", size=8.0).bold = False
        _add_runs(paragraph, line.runs)

    def add_columns(self, rows: Sequence[Sequence[str]], widths: Sequence[float]) -> None:
        """Add Markdown texts in columns of the given widths in mm."""
        if not rows:
            return

        text_style = self.file.styles["Table Text"].style_id
        for row, texts in zip(_add_grid(self.file, len(rows), widths).rows, rows, strict=True):
            for cell, text in zip(row.cells, texts, strict=False):
                paragraph = cell.paragraphs[0]
                paragraph._p.style = text_style
                paragraph.paragraph_format.space_after = Mm(0.4)
                for line in parse_markdown(text):
                    if isinstance(line, MarkdownLine):
                        _add_runs(paragraph, line.runs)
        _set_spacer(self.file.add_paragraph(), 0.5)  # Word joins tables that touch

    def add_signatures(self, people: Sequence[DocumentSignatory]) -> None:
        """Add signatories three per row, on the same page as the last paragraph."""
        if not people:
            return
        self.file.paragraphs[-1].paragraph_format.keep_with_next = True

        # A lone signatory goes in the right-hand column.
        count = min(_SIGNATURES_PER_ROW, len(people))
        widths = [100.0, TEXT_WIDTH - 100.0] if count == 1 else [TEXT_WIDTH / count] * count
        table = _add_grid(self.file, math.ceil(len(people) / count), widths)

        for rank, person in enumerate(people):
            cell = table.cell(rank // count, 1 if count == 1 else rank % count)
            names = cell.paragraphs[0]
            names.paragraph_format.space_before = Mm(4.5)
            _add_text(names, f"{person.role}\n" if person.role else "")
            _add_text(names, person.name, is_bold=True)
            if person.image:
                alternative = _("Signature of {name}", name=person.name or person.role)
                signature = reduce_stored_image(person.image, SIGNATURE_LIMITS)
                _add_picture(cell.add_paragraph(), signature, 40.0, 16.0, alternative)
            else:
                names.paragraph_format.space_after = Mm(20)

    def _define_styles(self) -> None:
        styles = self.file.styles
        for fonts in styles.element.xpath(".//w:rFonts"):
            fonts.attrib.clear()
            fonts.attrib.update({qn(f"w:{script}"): _FONT for script in ("ascii", "hAnsi", "cs")})
        for language in styles.element.xpath(".//w:lang"):
            language.set(qn("w:val"), "fr-FR")

        styles.add_style("Table Text", WD_STYLE_TYPE.PARAGRAPH, builtin=False).base_style = styles["Normal"]
        link = styles.add_style("Hyperlink", WD_STYLE_TYPE.CHARACTER, builtin=True).font
        link.color.rgb = _to_rgb(INK)
        link.underline = True

        for name, (size, pitch, before, is_bold) in _STYLES.items():
            style = styles[name]
            for unwanted in style.element.xpath("w:rPr | w:pPr/*[not(self::w:outlineLvl or self::w:numPr)]"):
                unwanted.getparent().remove(unwanted)
            style.font.size = Pt(size)
            style.font.bold = is_bold
            style.font.color.rgb = _to_rgb(INK)

            layout = style.paragraph_format
            layout.space_before = Mm(before)
            layout.space_after = Mm(0)
            layout.line_spacing = Mm(pitch)
            layout.line_spacing_rule = WD_LINE_SPACING.AT_LEAST
            layout.keep_with_next = is_bold
            layout.widow_control = True
            if name in ("Header", "Footer"):
                layout.tab_stops.add_tab_stop(Mm(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT)

    def _set_properties(self, head: Letterhead, title: str) -> None:
        """Replace what the library's template says about itself."""
        properties = self.file.core_properties
        properties.title, properties.author = (_NOT_XML.sub("", text)[:255] for text in (title, head.name))
        properties.comments = ""
        properties.language = "fr-FR"
        properties.created = properties.modified = read_system_time()

        relations = self.file.part.package.rels
        for key in [key for key, relation in relations.items() if relation.reltype == RELATIONSHIP_TYPE.THUMBNAIL]:
            del relations[key]
        for setting in self.file.settings.element.xpath(".//w:compatSetting[@w:name='compatibilityMode']"):
            setting.set(qn("w:val"), "15")  # or Word shows « Mode de compatibilité »

    def _define_list(self, start: int) -> int:
        """Define bullets (``BULLET``) or a numbering from ``start``, and return Word's identifier for it."""
        numbering = self.file.part.numbering_part.element
        identifier = 1 + max(map(int, numbering.xpath("w:abstractNum/@w:abstractNumId")))

        levels = ""
        for depth in range(MAX_LIST_DEPTH + 1):
            number_format = "bullet" if start == BULLET else "decimal"
            label = "•" if start == BULLET else f"%{depth + 1}."
            levels += (
                f'<w:lvl w:ilvl="{depth}"><w:start w:val="{start or 1}"/>'
                f'<w:numFmt w:val="{number_format}"/><w:lvlText w:val="{label}"/>'
                f'<w:pPr><w:ind w:left="{Mm(_LIST_INDENT * (depth + 1)).twips}" w:hanging="{Mm(5.6).twips}"/></w:pPr>'
                "</w:lvl>"
            )

        definition = _parse(f'<w:abstractNum w:abstractNumId="{identifier}">{levels}</w:abstractNum>')
        numbering.xpath("w:abstractNum")[-1].addnext(definition)
        return int(numbering.add_num(identifier).numId)

    def _add_paragraph(self, line: MarkdownLine) -> Paragraph:
        if line.heading or line.number is None:
            return self.file.add_paragraph(style=f"Heading {line.heading}" if line.heading else "Body Text")

        # A number that does not follow the previous one starts a new Word list.
        depth = min(line.depth, MAX_LIST_DEPTH)
        identifier, expected = self._lists.get(depth, (self._bullets, BULLET))
        if line.number == BULLET:
            identifier = self._bullets
        elif line.number != expected:
            identifier = self._define_list(line.number)
        self._lists = {outer: state for outer, state in self._lists.items() if outer < depth}
        next_number = BULLET if line.number == BULLET else line.number + 1
        self._lists[depth] = (identifier, next_number)

        paragraph = self.file.add_paragraph(style="List Bullet" if line.number == BULLET else "List Number")
        numbering = paragraph._p.get_or_add_pPr().get_or_add_numPr()
        numbering.get_or_add_ilvl().val = depth
        numbering.get_or_add_numId().val = identifier
        return paragraph

    def _add_figure(self, content: bytes, run: MarkdownRun) -> None:
        caption = "" if run.width else run.text
        paragraph = self.file.add_paragraph(style="Body Text")
        if not run.width:
            paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        paragraph.paragraph_format.keep_with_next = bool(caption)
        width, height = fit_printed_picture(run, measure_picture(content))
        _add_picture(paragraph, content, width, height, run.text)
        if caption:
            paragraph = self.file.add_paragraph(style="Caption")
            paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
            _add_text(paragraph, caption)

    def _add_table(self, source: MarkdownTable) -> None:
        weights = compute_column_weights(source.rows)
        _set_spacer(self.file.add_paragraph(), 2.4).paragraph_format.keep_with_next = True
        table = _add_grid(self.file, len(source.rows), [TEXT_WIDTH * part / sum(weights) for part in weights], 1.2)
        text_style = self.file.styles["Table Text"].style_id
        is_short = len(source.rows) <= _MAX_UNSPLIT_ROWS

        for rank, (row, cells) in enumerate(zip(table.rows, source.rows, strict=True)):
            is_header = rank == 0
            is_last = rank == len(source.rows) - 1
            if is_header:
                row._tr.get_or_add_trPr().append(_parse("<w:tblHeader/>"))

            rule_colour = BORDER if is_header else HAIRLINE
            border = f'<w:bottom w:val="single" w:sz="4" w:color="{rule_colour[1:]}"/>'
            for cell, runs, is_right in zip(row.cells, cells, source.right, strict=True):
                cell._tc.get_or_add_tcPr().append(_parse(f"<w:tcBorders>{border}</w:tcBorders>"))
                paragraph = cell.paragraphs[0]
                paragraph._p.style = text_style
                paragraph.alignment = WD_ALIGN_PARAGRAPH.RIGHT if is_right else None
                if is_header or (is_short and not is_last):
                    paragraph.paragraph_format.keep_with_next = True

                if is_header:
                    _shade(cell, PANEL)
                    _add_runs(paragraph, tuple(run._replace(is_bold=True) for run in runs))
                else:
                    _add_runs(paragraph, runs)

        _set_spacer(self.file.add_paragraph(), 1.2)


def _find_margin_time(line: MarkdownLine, text: str) -> str:
    """Return the time if a line holds only a margin time that starts a line of the source ``text``, else ""."""
    match = MARGIN_TIME_PATTERN.fullmatch(join_run_texts(line.runs))
    return match["time"] if match and f"\n{match[0]}" in f"\n{text}" else ""


def _parse(xml: str) -> Any:
    return parse_xml(re.sub(r"^<[\w:]+", rf"\g<0> {nsdecls('w')}", xml))


def _to_rgb(colour: str) -> RGBColor:
    return RGBColor.from_string(colour[1:].upper())


def _add_text(
    paragraph: Paragraph, text: str, *, is_bold: bool = False, size: float | None = None, colour: str = ""
) -> Run:
    run = paragraph.add_run(_NOT_XML.sub("", text).replace(LINE_BREAK, "\n"))
    if is_bold:
        run.bold = True
    if size is not None:
        run.font.size = Pt(size)
    if colour:
        run.font.color.rgb = _to_rgb(colour)
    return run


def _add_runs(paragraph: Paragraph, runs: Runs) -> None:
    for link, group in groupby(runs, key=lambda run: run.link):
        linked = tuple(group)
        parent = paragraph._p
        if link:
            parent = _parse("<w:hyperlink/>")
            parent.set(qn("r:id"), paragraph.part.relate_to(link, RELATIONSHIP_TYPE.HYPERLINK, is_external=True))
            paragraph._p.append(parent)

        for source in linked:
            run = _add_text(paragraph, get_shown_text(source), is_bold=source.is_bold)
            if source.is_italic:
                run.italic = True
            if link:
                run.style = "Hyperlink"
                parent.append(run._r)
        if link:
            _add_text(paragraph, format_printed_address(join_run_texts(linked), link))


def _add_picture(paragraph: Paragraph, content: bytes, max_width: float, max_height: float, alternative: str) -> float:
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
    shape._inline.docPr.set("descr", _NOT_XML.sub("", alternative))
    return width


def _add_grid(container: Document | _Header, row_count: int, widths: Sequence[float], padding: float = 0.0) -> Table:
    """Add a table without borders whose rows are not split between pages. Lengths are in mm."""
    if isinstance(container, Document):
        table = container.add_table(row_count, len(widths))
    else:  # a header needs the table's width
        table = container.add_table(row_count, len(widths), Mm(TEXT_WIDTH))
    table.autofit = False

    sides = "".join(
        f'<w:{side} w:w="{Mm(padding).twips}" w:type="dxa"/>' for side in ("top", "left", "bottom", "right")
    )
    table._tbl.tblPr.find(qn("w:tblLayout")).addnext(_parse(f"<w:tblCellMar>{sides}</w:tblCellMar>"))
    _set_widths(table, widths)
    for row in table.rows:
        row._tr.get_or_add_trPr().append(_parse("<w:cantSplit/>"))
    return table


def _set_widths(table: Table, widths: Sequence[float]) -> None:
    for column, width in zip(table.columns, widths, strict=True):
        column.width = Mm(width)
    for row in table.rows:
        for cell, width in zip(row.cells, widths, strict=True):
            cell.width = Mm(width)


def _shade(cell: _Cell, colour: str) -> None:
    cell._tc.get_or_add_tcPr().append(_parse(f'<w:shd w:val="clear" w:color="auto" w:fill="{colour[1:]}"/>'))


def _set_spacer(paragraph: Paragraph, height: float) -> Paragraph:
    """Give an empty paragraph an exact height in mm. Word tables have no margins above and below."""
    paragraph.paragraph_format.line_spacing = Mm(height)
    paragraph.paragraph_format.line_spacing_rule = WD_LINE_SPACING.EXACTLY
    return paragraph


def _add_rule(paragraph: Paragraph, side: str, colour: str = HAIRLINE, *, weight: float = 0.5) -> None:
    border = f'<w:{side} w:val="single" w:sz="{weight * 8:.0f}" w:space="5" w:color="{colour[1:]}"/>'
    paragraph._p.get_or_add_pPr().append(_parse(f"<w:pBdr>{border}</w:pBdr>"))


def _add_letterhead(header: _Header, head: Letterhead) -> None:
    table = _add_grid(header, 1, (_EMBLEM_SIDE, TEXT_WIDTH - _EMBLEM_SIDE))
    emblem, names = table.rows[0].cells

    width = _EMBLEM_SIDE
    paragraph = emblem.paragraphs[0]
    if head.logo:
        alternative = _("Logo of {name}", name=head.name)
        logo = reduce_stored_image(head.logo, LOGO_LIMITS)
        width = _add_picture(paragraph, logo, _EMBLEM_SIDE * MAX_LOGO_ASPECT_RATIO, _EMBLEM_SIDE, alternative)
        if is_pale_logo(head.logo):
            _shade(emblem, choose_dark_colour(head.accent))
    else:
        fill, ink = choose_fill_colours(head.accent)
        _shade(emblem, fill)
        paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        paragraph.paragraph_format.space_before = paragraph.paragraph_format.space_after = Mm(1.8)
        _add_text(paragraph, build_logo_initials(head.name), is_bold=True, size=14.0, colour=ink)
    _set_widths(table, (width, TEXT_WIDTH - width))

    name = names.paragraphs[0]
    details = names.add_paragraph(style="Header")
    name.paragraph_format.left_indent = details.paragraph_format.left_indent = Mm(3.5)
    name.paragraph_format.space_before = Mm(0.8)
    name.paragraph_format.tab_stops.add_tab_stop(Mm(TEXT_WIDTH - width), WD_TAB_ALIGNMENT.RIGHT)
    _add_text(name, head.name, is_bold=True, size=12.0)
    if head.is_demonstration:
        _add_text(name, "\t" + _("Demonstration").upper(), is_bold=True, size=8.5)
    _add_text(details, join_details(head.tagline, *head.address_lines[:2]))

    spacer = header.paragraphs[0]  # a header must end with a paragraph
    if head.rule_colour:
        _add_rule(spacer, "bottom", head.rule_colour, weight=1.5)
        _set_spacer(spacer, 1.0).paragraph_format.space_after = Mm(9.0)
    else:
        _set_spacer(spacer, 12.0)
    table._tbl.addnext(spacer._p)


def _fill_footer(footer: _Footer, head: Letterhead, mark: str) -> None:
    lines = head.footer_lines or (head.name,)
    first = lines[0]
    second = lines[1] if len(lines) > 1 else ""

    paragraph = footer.paragraphs[0]
    _add_rule(paragraph, "top")
    _add_text(paragraph, f"{first}\t")
    for piece in re.split("(NUMPAGES|PAGE)", _("Page {page} of {count}", page="PAGE", count="NUMPAGES")):
        if piece in ("PAGE", "NUMPAGES"):
            paragraph._p.append(_parse(f'<w:fldSimple w:instr="{piece}"><w:r><w:t>1</w:t></w:r></w:fldSimple>'))
        else:
            _add_text(paragraph, piece)

    _add_text(paragraph, f"\n{second}", size=6.0 if len(second) > _LONG_FOOTER_LINE else None)
    if head.is_demonstration:
        _add_text(paragraph, "\t" + _("Demonstration: not a real document"), is_bold=True, size=6.5)
    if mark:
        _add_text(paragraph, f"\n{mark}", size=6.5)
