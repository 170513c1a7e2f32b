"""Write a booklet as a Word document. Its texts and figures can be edited; the bars of its charts are pictures."""

from __future__ import annotations

import io
from collections.abc import Sequence

from docx.enum.style import WD_STYLE_TYPE
from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT, WD_ROW_HEIGHT_RULE
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_TAB_ALIGNMENT, WD_TAB_LEADER
from docx.shared import Mm, Pt
from docx.table import Table
from docx.text.paragraph import Paragraph
from PIL import ImageOps

from secretariat.core.i18n import _
from secretariat.pdf import bar_charts
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.booklet import KEY_FIGURES_PER_ROW, BarChart, Booklet, BookletFigure
from secretariat.pdf.booklet_pdf import COVER_PHOTO_HEIGHT, TILE_GAP, TILE_WIDTH, fit_value_size
from secretariat.pdf.colours import choose_fill_colours
from secretariat.pdf.docx_elements import (
    add_grid,
    add_picture,
    add_rule,
    add_text,
    parse_element,
    rule_cell,
    set_spacer,
    shade_cell,
)
from secretariat.pdf.docx_layout import DocxLayout
from secretariat.pdf.image_sanitizing import open_picture
from secretariat.pdf.styles import HAIRLINE, PANEL, TEXT_WIDTH

_COVER_PIXELS_PER_MM = 7
_CONTENTS_STYLE = "toc 1"


def write_booklet_docx(target: Target, booklet: Booklet) -> None:
    """Write a DOCX file, atomically if it is a path. Raises ``InfrastructureError`` on a disk error."""
    layout = _BookletLayout(booklet)
    layout.add_cover()
    layout.add_front_page()
    layout.add_chapters()
    layout.save(target)


class _BookletLayout(DocxLayout):
    """A Word document whose first page, under a large letterhead, is a cover."""

    def __init__(self, booklet: Booklet) -> None:
        super().__init__(booklet.letterhead, booklet.title, "", letterhead_scale=1.7)
        self._booklet = booklet
        self._fill, self._ink = choose_fill_colours(booklet.letterhead.accent)

        styles = self.file.styles
        styles["Heading 1"].font.size = Pt(17)
        styles["Heading 1"].paragraph_format.space_before = Mm(9)
        styles["Heading 1"].paragraph_format.space_after = Mm(2)
        styles["Heading 2"].paragraph_format.space_before = Mm(6)
        contents = styles.add_style(_CONTENTS_STYLE, WD_STYLE_TYPE.PARAGRAPH, builtin=True)
        contents.base_style = styles["Body Text"]
        contents.font.size = Pt(11)
        contents.paragraph_format.tab_stops.add_tab_stop(Mm(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT, WD_TAB_LEADER.DOTS)

    def add_cover(self) -> None:
        booklet = self._booklet
        above = self.file.add_paragraph()
        if booklet.cover_photo:
            size = (round(TEXT_WIDTH * _COVER_PIXELS_PER_MM), round(COVER_PHOTO_HEIGHT * _COVER_PIXELS_PER_MM))
            cropped = io.BytesIO()
            with open_picture(booklet.cover_photo) as photo:
                # Transparent parts show the paper, as in the PDF.
                fitted = ImageOps.fit(photo.convert("RGBA"), size)
                opaque = fitted.convert("RGB")
                opaque.paste("white", mask=ImageOps.invert(fitted.getchannel("A")))
                opaque.save(cropped, "JPEG", quality=88)
            add_picture(above, cropped.getvalue(), TEXT_WIDTH, COVER_PHOTO_HEIGHT, _("Cover photo"))
        else:
            set_spacer(above, COVER_PHOTO_HEIGHT / 3)

        panel = add_grid(self.file, 1, [TEXT_WIDTH], padding=12.0).cell(0, 0)
        shade_cell(panel, self._fill)
        title, year = booklet.cover_titles
        heading = panel.paragraphs[0]
        heading.style = "Title"
        heading.paragraph_format.space_after = Mm(5)
        add_text(heading, f"{title}\n", size=28.0, colour=self._ink)
        add_text(heading, year, size=48.0, colour=self._ink)
        for line in booklet.lines:
            add_text(panel.add_paragraph(style="Subtitle"), line, size=12.0, colour=self._ink)

    def _start_page(self) -> None:
        set_spacer(self.file.add_paragraph(), 0.5).paragraph_format.page_break_before = True

    def _add_heading(self, title: str, style: str) -> Paragraph:
        heading = self.file.add_paragraph(style=style)
        add_rule(heading, "bottom", self._fill, weight=1.5)
        add_text(heading, title, is_bold=True, size=17.0)
        return heading

    def add_front_page(self) -> None:
        """Add the key figures and the table of contents, whose own titles are no chapters."""
        booklet = self._booklet
        if booklet.key_figures or booklet.note or booklet.has_contents:
            self._start_page()
        if figures := booklet.key_figures:
            self._add_heading(_("Key figures"), "Normal").paragraph_format.space_after = Mm(5)
            for start in range(0, len(figures), KEY_FIGURES_PER_ROW):
                self._add_tiles(figures[start : start + KEY_FIGURES_PER_ROW])
        if booklet.note:
            add_text(self.file.add_paragraph(style="Caption"), booklet.note).italic = True
        if booklet.has_contents:
            self._add_contents()

    def _add_tiles(self, figures: Sequence[BookletFigure]) -> None:
        widths = [TILE_WIDTH, TILE_GAP] * KEY_FIGURES_PER_ROW
        cells = add_grid(self.file, 1, widths[:-1], padding=1.8).rows[0].cells
        for cell, figure in zip(cells[::2], figures, strict=False):
            rule_cell(cell, "left", self._fill, weight=3.0)
            shade_cell(cell, PANEL)
            add_text(cell.paragraphs[0], figure.value, is_bold=True, size=int(fit_value_size(figures)))
            add_text(cell.add_paragraph(), figure.label, size=9.5)
            add_text(cell.add_paragraph(), figure.comparison, size=8.5)
        set_spacer(self.file.add_paragraph(), TILE_GAP)

    def _add_contents(self) -> None:
        """Add the table of contents. Only the word processor knows the page numbers, and fills them in on opening."""
        heading = self._add_heading(_("Table of contents"), "Normal").paragraph_format
        heading.space_before = Mm(10)
        heading.space_after = Mm(3)

        # LibreOffice numbers references to pages when it opens a file, but not those inside a TOC field.
        for index, chapter in enumerate(self._booklet.chapters):
            if chapter.title:
                entry = self.file.add_paragraph(style=_CONTENTS_STYLE)
                add_text(entry, f"{chapter.title}\t")
                field = rf'<w:fldSimple w:instr="PAGEREF {_name_bookmark(index)} \h"><w:r><w:t/></w:r></w:fldSimple>'
                entry._p.append(parse_element(field))

        (compatibility,) = self.file.settings.element.xpath("w:compat")
        compatibility.addprevious(parse_element('<w:updateFields w:val="true"/>'))

    def add_chapters(self) -> None:
        if self._booklet.chapters:
            self._start_page()
        for index, chapter in enumerate(self._booklet.chapters):
            if chapter.title:
                heading = self._add_heading(chapter.title, "Heading 1")
                start = parse_element(f'<w:bookmarkStart w:id="{index}" w:name="{_name_bookmark(index)}"/>')
                heading.runs[0]._r.addprevious(start)
                heading._p.append(parse_element(f'<w:bookmarkEnd w:id="{index}"/>'))
            for part in chapter.parts:
                if isinstance(part, BarChart):
                    self._add_chart(part)
                else:
                    self.add_markdown(part, self._booklet.pictures)

    def _add_chart(self, chart: BarChart) -> None:
        accent = self._booklet.letterhead.accent
        title = self.file.add_paragraph(style="Body Text")
        title.paragraph_format.space_before = Mm(4)
        title.paragraph_format.space_after = Mm(1)
        title.paragraph_format.keep_with_next = True
        add_text(title, chart.title, is_bold=True)
        if len(chart.drawn_series) > 1:
            filled, hollow = chart.drawn_series
            title.paragraph_format.tab_stops.add_tab_stop(Mm(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT)
            add_text(title, "\t■ ", colour=bar_charts.choose_bar_colour(accent))
            add_text(title, f"{filled.title}    □ {hollow.title}", size=bar_charts.TEXT_SIZE)

        geometry = bar_charts.measure_chart(chart)
        if chart.is_vertical:
            holder = self.file.add_paragraph()
            self._add_chart_table(chart, geometry)
        else:
            table = self._add_chart_table(chart, geometry)
            holder = table.cell(1, 1).merge(table.cell(len(chart.labels), 1)).paragraphs[0]
        holder.paragraph_format.keep_with_next = True
        # A picture as high as its cell would push the rows apart.
        add_picture(holder, bar_charts.render_bars(chart, accent), geometry.width, geometry.height - 0.4, chart.title)
        set_spacer(self.file.add_paragraph(), 2.5)

    def _add_chart_table(self, chart: BarChart, geometry: bar_charts.ChartGeometry) -> Table:
        rows = chart.list_cells()
        table = add_grid(self.file, len(rows), geometry.widths)
        figure_alignment = WD_ALIGN_PARAGRAPH.CENTER if chart.is_vertical else WD_ALIGN_PARAGRAPH.RIGHT
        for rank, (row, texts) in enumerate(zip(table.rows, rows, strict=True)):
            row.height = Mm(geometry.height / len(chart.labels) if rank and not chart.is_vertical else 6.6)
            row.height_rule = WD_ROW_HEIGHT_RULE.AT_LEAST
            for index, (cell, text) in enumerate(zip(row.cells, texts, strict=True)):
                rule_cell(cell, "bottom", HAIRLINE)
                if not rank:
                    shade_cell(cell, PANEL)
                cell.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.CENTER
                paragraph = cell.paragraphs[0]
                paragraph.alignment = figure_alignment if index else None
                paragraph.paragraph_format.keep_with_next = rank < len(rows) - 1
                paragraph.paragraph_format.line_spacing = 1.0
                if text:
                    add_text(paragraph, text, is_bold=not rank, size=bar_charts.TEXT_SIZE)
        return table


def _name_bookmark(chapter_index: int) -> str:
    return f"_Toc{chapter_index + 1}"
