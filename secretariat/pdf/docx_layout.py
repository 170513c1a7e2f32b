"""Build a Word document with python-docx, using the sizes and colours of the PDFs."""

from __future__ import annotations

import math
import os
import re
from collections.abc import Mapping, Sequence
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import docx
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_LINE_SPACING, WD_TAB_ALIGNMENT
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn
from docx.section import _Footer, _Header
from docx.shared import Mm, Pt
from docx.text.paragraph import Paragraph

from secretariat.core.atomic_write import write_atomically
from secretariat.core.clock import read_system_time
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.rich_text import (
    BULLET,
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
from secretariat.core.text_pictures import PictureWidth, fit_picture
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.colours import choose_dark_colour, choose_fill_colours
from secretariat.pdf.docx_elements import (
    NOT_XML,
    add_grid,
    add_picture,
    add_rule,
    add_text,
    parse_element,
    rule_cell,
    set_spacer,
    set_widths,
    shade_cell,
    to_rgb,
)
from secretariat.pdf.image_reduction import LOGO_LIMITS, SIGNATURE_LIMITS, reduce_stored_image
from secretariat.pdf.image_sanitizing import measure_picture
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.logo import MAX_LOGO_ASPECT_RATIO, build_logo_initials
from secretariat.pdf.logo_colours import is_pale_logo
from secretariat.pdf.markdown_layout import MARGIN_TIME_PATTERN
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

    def __init__(self, head: Letterhead, title: str, mark: str, *, letterhead_scale: float = 1.0) -> None:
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
        _add_letterhead(section.first_page_header, head, letterhead_scale)
        running_head = section.header.paragraphs[0]
        add_rule(running_head, "bottom")
        add_text(running_head, head.name, is_bold=True)
        add_text(running_head, f"\t{title}")
        for footer in (section.first_page_footer, section.footer):
            _fill_footer(footer, head, mark)

    def save(self, target: Target) -> None:
        """Write to a path, atomically, or to a binary file. Raises ``InfrastructureError`` on a disk error."""
        if isinstance(target, (str, os.PathLike)):
            with write_atomically(Path(target)) as partial:
                self.file.save(str(partial))
        else:
            self.file.save(target)

    def add_title(self, title: str, lines: Sequence[str]) -> None:
        """Add the title and the lines of details under it."""
        paragraph = self.file.add_paragraph(style="Title")
        add_text(paragraph, title)
        for line in lines:
            paragraph = self.file.add_paragraph(style="Subtitle")
            add_text(paragraph, line)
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
            add_text(paragraph, f"{hour}\t", size=8.0).bold = False
        elif hour:
            add_text(paragraph, f"{hour} ", size=8.0).bold = False
        _add_runs(paragraph, line.runs)

    def add_columns(self, rows: Sequence[Sequence[str]], widths: Sequence[float]) -> None:
        """Add Markdown texts in columns of the given widths in mm."""
        if not rows:
            return

        text_style = self.file.styles["Table Text"].style_id
        for row, texts in zip(add_grid(self.file, len(rows), widths).rows, rows, strict=True):
            for cell, text in zip(row.cells, texts, strict=False):
                paragraph = cell.paragraphs[0]
                paragraph._p.style = text_style
                paragraph.paragraph_format.space_after = Mm(0.4)
                for line in parse_markdown(text):
                    if isinstance(line, MarkdownLine):
                        _add_runs(paragraph, line.runs)
        set_spacer(self.file.add_paragraph(), 0.5)  # Word joins tables that touch

    def add_signatures(self, people: Sequence[DocumentSignatory]) -> None:
        """Add signatories three per row, on the same page as the last paragraph."""
        if not people:
            return
        self.file.paragraphs[-1].paragraph_format.keep_with_next = True

        # A lone signatory goes in the right-hand column.
        count = min(_SIGNATURES_PER_ROW, len(people))
        widths = [100.0, TEXT_WIDTH - 100.0] if count == 1 else [TEXT_WIDTH / count] * count
        table = add_grid(self.file, math.ceil(len(people) / count), widths)

        for rank, person in enumerate(people):
            cell = table.cell(rank // count, 1 if count == 1 else rank % count)
            names = cell.paragraphs[0]
            names.paragraph_format.space_before = Mm(4.5)
            add_text(names, f"{person.role}\n" if person.role else "")
            add_text(names, person.name, is_bold=True)
            if person.image:
                alternative = _("Signature of {name}", name=person.name or person.role)
                signature = reduce_stored_image(person.image, SIGNATURE_LIMITS)
                add_picture(cell.add_paragraph(), signature, 40.0, 16.0, alternative)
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
        link.color.rgb = to_rgb(INK)
        link.underline = True

        for name, (size, pitch, before, is_bold) in _STYLES.items():
            style = styles[name]
            for unwanted in style.element.xpath("w:rPr | w:pPr/*[not(self::w:outlineLvl or self::w:numPr)]"):
                unwanted.getparent().remove(unwanted)
            style.font.size = Pt(size)
            style.font.bold = is_bold
            style.font.color.rgb = to_rgb(INK)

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
        properties.title, properties.author = (NOT_XML.sub("", text)[:255] for text in (title, head.name))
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

        definition = parse_element(f'<w:abstractNum w:abstractNumId="{identifier}">{levels}</w:abstractNum>')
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
        width, height = fit_picture(run.width or PictureWidth.FULL, measure_picture(content), TEXT_WIDTH)
        add_picture(self.file.add_paragraph(style="Body Text"), content, width, height, run.text)

    def _add_table(self, source: MarkdownTable) -> None:
        weights = compute_column_weights(source.rows)
        set_spacer(self.file.add_paragraph(), 2.4).paragraph_format.keep_with_next = True
        table = add_grid(self.file, len(source.rows), [TEXT_WIDTH * part / sum(weights) for part in weights], 1.2)
        text_style = self.file.styles["Table Text"].style_id
        is_short = len(source.rows) <= _MAX_UNSPLIT_ROWS

        for rank, (row, cells) in enumerate(zip(table.rows, source.rows, strict=True)):
            is_header = rank == 0
            is_last = rank == len(source.rows) - 1
            if is_header:
                row._tr.get_or_add_trPr().append(parse_element("<w:tblHeader/>"))

            rule_colour = BORDER if is_header else HAIRLINE
            for cell, runs, is_right in zip(row.cells, cells, source.right, strict=True):
                rule_cell(cell, "bottom", rule_colour)
                paragraph = cell.paragraphs[0]
                paragraph._p.style = text_style
                paragraph.alignment = WD_ALIGN_PARAGRAPH.RIGHT if is_right else None
                if is_header or (is_short and not is_last):
                    paragraph.paragraph_format.keep_with_next = True

                if is_header:
                    shade_cell(cell, PANEL)
                    _add_runs(paragraph, tuple(run._replace(is_bold=True) for run in runs))
                else:
                    _add_runs(paragraph, runs)

        set_spacer(self.file.add_paragraph(), 1.2)


def _find_margin_time(line: MarkdownLine, text: str) -> str:
    """Return the time if a line holds only a margin time that starts a line of the source ``text``, else ""."""
    match = MARGIN_TIME_PATTERN.fullmatch(join_run_texts(line.runs))
    return match["time"] if match and f"\n{match[0]}" in f"\n{text}" else ""


def _add_runs(paragraph: Paragraph, runs: Runs) -> None:
    for link, group in groupby(runs, key=lambda run: run.link):
        linked = tuple(group)
        parent = paragraph._p
        if link:
            parent = parse_element("<w:hyperlink/>")
            parent.set(qn("r:id"), paragraph.part.relate_to(link, RELATIONSHIP_TYPE.HYPERLINK, is_external=True))
            paragraph._p.append(parent)

        for source in linked:
            run = add_text(paragraph, get_shown_text(source), is_bold=source.is_bold)
            if source.is_italic:
                run.italic = True
            if link:
                run.style = "Hyperlink"
                parent.append(run._r)
        if link:
            add_text(paragraph, format_printed_address(join_run_texts(linked), link))


def _add_letterhead(header: _Header, head: Letterhead, scale: float) -> None:
    side = _EMBLEM_SIDE * scale
    table = add_grid(header, 1, (side, TEXT_WIDTH - side))
    emblem, names = table.rows[0].cells

    width = side
    paragraph = emblem.paragraphs[0]
    if head.logo:
        alternative = _("Logo of {name}", name=head.name)
        logo = reduce_stored_image(head.logo, LOGO_LIMITS)
        width = add_picture(paragraph, logo, side * MAX_LOGO_ASPECT_RATIO, side, alternative)
        if is_pale_logo(head.logo):
            shade_cell(emblem, choose_dark_colour(head.accent))
    else:
        fill, ink = choose_fill_colours(head.accent)
        shade_cell(emblem, fill)
        paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
        paragraph.paragraph_format.space_before = paragraph.paragraph_format.space_after = Mm(1.8 * scale)
        add_text(paragraph, build_logo_initials(head.name), is_bold=True, size=14.0 * scale, colour=ink)
    set_widths(table, (width, TEXT_WIDTH - width))

    name = names.paragraphs[0]
    details = names.add_paragraph(style="Header")
    name.paragraph_format.left_indent = details.paragraph_format.left_indent = Mm(3.5)
    name.paragraph_format.space_before = Mm(0.8)
    name.paragraph_format.tab_stops.add_tab_stop(Mm(TEXT_WIDTH - width), WD_TAB_ALIGNMENT.RIGHT)
    add_text(name, head.name, is_bold=True, size=12.0 * scale)
    if head.is_demonstration:
        add_text(name, "\t" + _("Demonstration").upper(), is_bold=True, size=8.5)
    add_text(details, join_details(head.tagline, *head.address_lines[:2]))

    spacer = header.paragraphs[0]  # a header must end with a paragraph
    if head.rule_colour:
        add_rule(spacer, "bottom", head.rule_colour, weight=1.5)
        set_spacer(spacer, 1.0).paragraph_format.space_after = Mm(9.0)
    else:
        set_spacer(spacer, 12.0)
    table._tbl.addnext(spacer._p)


def _fill_footer(footer: _Footer, head: Letterhead, mark: str) -> None:
    lines = head.footer_lines or (head.name,)
    first = lines[0]
    second = lines[1] if len(lines) > 1 else ""

    paragraph = footer.paragraphs[0]
    add_rule(paragraph, "top")
    add_text(paragraph, f"{first}\t")
    for piece in re.split("(NUMPAGES|PAGE)", _("Page {page} of {count}", page="PAGE", count="NUMPAGES")):
        if piece in ("PAGE", "NUMPAGES"):
            paragraph._p.append(parse_element(f'<w:fldSimple w:instr="{piece}"><w:r><w:t>1</w:t></w:r></w:fldSimple>'))
        else:
            add_text(paragraph, piece)

    add_text(paragraph, f"\n{second}", size=6.0 if len(second) > _LONG_FOOTER_LINE else None)
    if head.is_demonstration:
        add_text(paragraph, "\t" + _("Demonstration: not a real document"), is_bold=True, size=6.5)
    if mark:
        add_text(paragraph, f"\n{mark}", size=6.5)
