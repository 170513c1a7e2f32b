"""Lay out the Markdown of the text editors: headings, emphasis, lists, tables, links, pictures."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from operator import itemgetter

from markdown_it.tree import SyntaxTreeNode

from secretariat.core.i18n import _
from secretariat.core.rich_text import (
    MarkdownRun,
    Runs,
    compute_column_weights,
    get_markdown_parser,
    iter_inline_runs,
    join_run_texts,
)
from secretariat.core.text_pictures import PictureWidth, fit_picture
from secretariat.pdf.accessibility_tags import BODY, BULLETS, ITEM, LABEL, LIST, P, StructureMark
from secretariat.pdf.block_layout import Block, PlacedBox, PlacedPicture, PlacedText, Strip, gap
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import BODY_PITCH, BODY_SIZE, HAIRLINE, MARGIN, MM, PANEL, TEXT_WIDTH
from secretariat.pdf.table_layout import Align, PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.text_wrapping import TextLine, break_spans, to_spans
from secretariat.pdf.writer import EmbeddedImage, PdfWriter

_HEADINGS = {"h1": (13.0, 6.4), "h2": (11.5, 5.8), "h3": (10.5, 5.4)}  # size in points, line height in mm
_INDENT = 6.0
_MARKER_GAP = 5.2
_SHORT_TABLE = 45.0  # mm; a table up to this height stays on one page
_HOUR_SIZE = 8.0
_HOUR_GAP = 2.5
MARGIN_TIME_PATTERN = re.compile(r"\[(?P<time>\d{1,2}(?::\d\d|\sh(?:\s\d\d)?))\]")
"""Matches a paragraph like « [19 h 12] », printed in the next line's margin. Typed brackets are escaped."""


def lay_out_markdown(
    text: str,
    pdf: PdfWriter | None = None,
    images: Mapping[str, bytes] | None = None,
    *,
    left: float = MARGIN,
    is_in_chapter: bool = False,
) -> list[Block]:
    """Convert Markdown to layout blocks. Raw HTML is printed literally, and a link is followed by its address.

    A picture shows ``images[name]``, a PNG or JPEG that is added to ``pdf``. With ``is_in_chapter``, headings are
    tagged one level lower.
    """
    writer = _MarkdownLayout(pdf, images or {}, top_level=2 if is_in_chapter else 1)
    writer.add_children(SyntaxTreeNode(get_markdown_parser().parse(text)), left)
    writer.close_block()
    return writer.blocks


class _MarkdownLayout:
    """Collect the strips of a Markdown tree. A table gets its own block so that its header can repeat."""

    def __init__(self, pdf: PdfWriter | None, images: Mapping[str, bytes], *, top_level: int) -> None:
        self._pdf = pdf
        self._top_level = top_level  # of the heading that the text is under
        self._images = images
        self.blocks: list[Block] = []
        self._strips: list[Strip] = []
        # The number of open structure elements around the next one, and those to open with it.
        self._depth = 0
        self._pending: tuple[str, ...] = ()
        self._headings: list[str] = []  # tags of the enclosing headings
        self._hour = ""

    def _start_element(self, *kinds: str) -> StructureMark:
        """Return the mark that starts the next element, inside the current list item if any."""
        mark = StructureMark(self._depth, (*self._pending, *kinds))
        self._depth += len(self._pending)
        self._pending = ()
        return mark

    def close_block(self) -> None:
        """End the current block, if it has any strips."""
        if self._strips:
            self.blocks.append(Block(tuple(self._strips)))
            self._strips = []

    def add_children(self, node: SyntaxTreeNode, left: float) -> None:
        """Lay out a node's children, starting ``left`` mm from the page edge."""
        for child in node.children:
            self._add_node(child, left)

    def _add_node(self, node: SyntaxTreeNode, left: float) -> None:
        if node.type == "heading":
            self._add_heading(node, left)
        elif node.type == "paragraph":
            self._add_paragraph(node, left)
        elif node.type in ("bullet_list", "ordered_list"):
            self._add_list(node, left)
        elif node.type == "table":
            self._add_table(node, left)
        elif node.type == "blockquote":
            self.add_children(node, left + _INDENT)
        elif node.type == "hr":
            rule = PlacedBox(left, 1.5, MARGIN + TEXT_WIDTH - left, 0.15, fill=HAIRLINE)
            self._strips += [gap(2.0), Strip(3.0, boxes=(rule,))]
        elif node.children:
            self.add_children(node, left)
        elif node.content:
            self._strips.append(gap(1.8))
            self._add_text((MarkdownRun(node.content.rstrip("\n")),), left)

    def _add_heading(self, node: SyntaxTreeNode, left: float) -> None:
        size, pitch = _HEADINGS.get(node.tag, _HEADINGS["h3"])
        self._strips.append(gap(3.4 if self._top_level == 1 else 5.5))

        # The document's title is H1, and tagged heading levels must not skip a number.
        self._headings = [*(tag for tag in self._headings if tag < node.tag), node.tag]
        runs = tuple(run._replace(is_bold=True) for run in _read_runs(node))
        mark = self._start_element(f"H{len(self._headings) + self._top_level}")
        self._add_text(runs, left, size, pitch, keeps_with_next=True, mark=mark)

    def _add_paragraph(self, node: SyntaxTreeNode, left: float) -> None:
        """Lay out a paragraph. Outside lists and quotations, it may be a margin time or a picture."""
        is_top_level = node.level == 0
        margin_time = MARGIN_TIME_PATTERN.fullmatch(node.children[0].content) if is_top_level else None
        if margin_time:
            self._hour = margin_time["time"]
            return

        self._strips.append(gap(1.8))
        runs = _read_runs(node)
        is_picture = is_top_level and len(runs) == 1 and runs[0].image in self._images
        if is_picture and self._pdf is not None:
            self._add_picture(self._pdf.add_image(self._images[runs[0].image]), runs[0])
        else:
            is_title = is_top_level and all(run.is_bold for run in runs if run.text.strip())
            self._add_text(runs, left, keeps_with_next=is_title)

    def _add_picture(self, image: EmbeddedImage, run: MarkdownRun) -> None:
        name, width_px, height_px = image
        width, height = fit_picture(run.width or PictureWidth.FULL, (width_px, height_px), TEXT_WIDTH)
        picture = PlacedPicture(name, MARGIN, 0.0, width, height, run.text or _("Photo"))
        self._strips.append(Strip(height + 1.0, pictures=(picture,)))

    def _add_list(self, node: SyntaxTreeNode, left: float) -> None:
        # Items keep their own numbers, as in the editor: Markdown would join two lists that follow each other.
        numbers = [int(item.info) for item in node.children if item.info]
        kind = LIST if node.type == "ordered_list" else BULLETS
        begins = self._start_element(kind, ITEM, LABEL)
        outer_depth = self._depth
        digits = len(str(max(numbers, default=1)))
        indent = _INDENT + (digits - 1) * measure_text("0", Face.REGULAR, BODY_SIZE) / MM

        for rank, item in enumerate(node.children):
            self._depth = outer_depth + 2
            self._pending = (BODY,)
            marker = f"{numbers[rank]}." if numbers else "•"
            before = len(self._strips)
            block_count = len(self.blocks)

            # The marker is placed before the rest is laid out, because a table closes the current block.
            for child in item.children[:1]:
                self._add_node(child, left + indent)
            has_marker = self._add_marker(marker, before, left + _INDENT - _MARKER_GAP, begins)
            if has_marker:
                begins = StructureMark(outer_depth + 1, (ITEM, LABEL))
            for child in item.children[1:]:
                self._add_node(child, left + indent)

            if len(self.blocks) > block_count:  # a table has ended the tagged list, so the next item starts another
                outer_depth = 0
                begins = StructureMark(0, (kind, ITEM, LABEL))

        self._depth = outer_depth
        self._pending = ()

    def _add_marker(self, marker: str, first_index: int, x: float, mark: StructureMark) -> bool:
        """Put an item's bullet or number before the first text from that strip on; return whether there is one."""
        for index in range(first_index, len(self._strips)):
            strip = self._strips[index]
            if strip.texts:
                text = strip.texts[-1]
                placed = PlacedText(x, text.baseline, ((Face.REGULAR, marker),), text.size, mark)
                self._strips[index] = strip._replace(texts=(placed, *strip.texts))
                return True
        return False

    def _add_table(self, node: SyntaxTreeNode, left: float) -> None:
        rows = [list(row.children) for part in node.children for row in part.children]
        if not rows:
            return

        head = rows[0]
        texts = [[_read_runs(cell) for cell in row] for row in rows]
        columns = [
            PdfColumn(title=_join_text(to_spans(cell)), width=share, align=_get_alignment(node_cell))
            for cell, share, node_cell in zip(texts[0], compute_column_weights(texts), head, strict=True)
        ]
        wide = MARGIN + TEXT_WIDTH - left
        total_width = sum(column.width for column in columns)
        shape = PdfTableLayout(columns, left=left, wide=wide, size=9.0, pitch=4.4)

        strips: list[Strip] = []
        for row in texts[1:]:
            cells = [
                break_spans(to_spans(cell), 9.0, wide * column.width / total_width - 2.4)
                for cell, column in zip(row, columns, strict=True)
            ]
            strips += _mark_links(shape.build_row(cells), row)
        if sum(strip.height for strip in strips) <= _SHORT_TABLE:
            strips[:-1] = [strip._replace(keeps_with_next=True) for strip in strips[:-1]]

        self._strips.append(gap(2.4))
        self.close_block()
        header = add_background(shape.build_header(columns), left=left, wide=wide, fill=PANEL)
        if strips:
            self.blocks.append(Block(tuple(strips), header=header))
        else:
            self.blocks.append(Block((header,)))

        self._strips.append(gap(1.2))
        self._depth = 0  # a table is tagged outside any list
        self._pending = ()

    def _add_text(
        self,
        runs: Runs,
        left: float,
        size: float = BODY_SIZE,
        pitch: float = BODY_PITCH,
        *,
        keeps_with_next: bool = False,
        mark: StructureMark | None = None,
    ) -> None:
        mark = mark or self._start_element(P)
        lines = break_spans(to_spans(runs), size, MARGIN + TEXT_WIDTH - left)

        strips = []
        last = len(lines) - 1
        baseline = pitch / 2 + size * 0.12
        for rank, line in enumerate(lines):
            texts = [PlacedText(left, baseline, line, size, None if rank else mark)]

            if self._hour:
                x = MARGIN - _HOUR_GAP - measure_text(self._hour, Face.REGULAR, _HOUR_SIZE) / MM
                hour = PlacedText(x, baseline, ((Face.REGULAR, f"{self._hour} "),), _HOUR_SIZE, mark)
                texts = [hour, texts[0]._replace(mark=None)]
                self._hour = ""

            keeps = keeps_with_next if rank == last else rank in (0, last - 1)
            strips.append(Strip(pitch, tuple(texts), keeps_with_next=keeps))
        self._strips += _mark_links(strips, [runs])


def _read_runs(node: SyntaxTreeNode) -> Runs:
    return tuple(run for child in node.children if child.token for run in iter_inline_runs(child.token))


def _mark_links(strips: list[Strip], paragraphs: Sequence[Runs]) -> list[Strip]:
    """Make the links of wrapped paragraphs clickable.

    Wrapping changes only the spaces, so each link is found by its other characters.
    """
    if not any(run.link for runs in paragraphs for run in runs):
        return strips

    # Find the link of each printed character other than a space.
    printed = "".join("".join(_join_text(text.line) for strip in strips for text in strip.texts).split())
    links = [""] * len(printed)
    position = 0
    for runs in paragraphs:
        for link, group in groupby(runs, key=lambda run: run.link):
            linked = tuple(group)
            start = printed.find("".join(_join_text(to_spans(linked)).split()), position)
            if start >= 0:
                length = len("".join(join_run_texts(linked).split()))
                links[start : start + length] = [link] * length
                position = start + length

    remaining = iter(links)
    return [
        strip._replace(texts=tuple(piece for text in strip.texts for piece in _split_at_links(text, remaining)))
        for strip in strips
    ]


def _split_at_links(text: PlacedText, links: Iterator[str]) -> Iterator[PlacedText]:
    """Split a line where its link changes. ``links`` gives the link of each character other than a space."""
    characters = [(face, character) for face, span in text.line for character in span]
    owners = [None if character.isspace() else next(links) for _face, character in characters]
    if not any(owners):
        yield text
        return

    for index, owner in enumerate(owners):
        if owner is None:  # a space is part of a link only between two of its words
            following = next((later for later in owners[index:] if later is not None), "")
            owners[index] = following if index and owners[index - 1] == following else ""

    x = text.x
    mark = text.mark
    for link, group in groupby(zip(owners, characters, strict=True), key=itemgetter(0)):
        line = _merge_spans([span for _link, span in group])
        yield text._replace(x=x, line=line, mark=mark, link=link or "")
        x += _measure_line(line, text.size)
        mark = None


def _merge_spans(spans: Sequence[tuple[Face, str]]) -> TextLine:
    """Join the consecutive spans that have the same face."""
    return tuple((face, _join_text(tuple(group))) for face, group in groupby(spans, key=itemgetter(0)))


def _measure_line(line: TextLine, size: float) -> float:
    return sum(measure_text(text, face, size) for face, text in line) / MM


def _join_text(pieces: TextLine) -> str:
    return "".join(text for _face, text in pieces)


def _get_alignment(cell: SyntaxTreeNode) -> Align:
    style = str(cell.attrs.get("style", ""))
    if "right" in style:
        return Align.RIGHT
    return Align.CENTER if "center" in style else Align.LEFT
