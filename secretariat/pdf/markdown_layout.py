"""Lay out the Markdown that the minutes editor produces: bold, italic, lists, tables and headings."""

from __future__ import annotations

import re
from collections.abc import Sequence

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from secretariat.pdf.accessibility_tags import BODY, BULLETS, ITEM, LABEL, LIST, P, StructureMark
from secretariat.pdf.block_layout import Block, PlacedBox, PlacedText, Strip, gap
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import BODY_PITCH, BODY_SIZE, HAIRLINE, INK, INK_SOFT, MARGIN, MM, PANEL, TEXT_WIDTH
from secretariat.pdf.table_layout import Align, PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.text_wrapping import TextLine, break_spans

_HEADINGS = {"h1": (13.0, 6.4), "h2": (11.5, 5.8), "h3": (10.5, 5.4)}
BULLET_SIGNS = ("•", "–")
MAX_PICTURE_HEIGHT = 70.0  # mm
_INDENT = 6.0
_MARKER_GAP = 5.2
_SHORT_TABLE = 45.0  # mm; a table up to this height stays on one page
_HOUR_SIZE, _HOUR_GAP = 8.0, 2.5
MARGIN_TIME_PATTERN = re.compile(r"\[(\d{1,2}(?::\d\d|\sh(?:\s\d\d)?))\]")
"""Matches a paragraph like « [19 h 12] », printed in the next line's margin. Typed brackets are escaped."""


def lay_out_markdown(text: str) -> list[Block]:
    """Convert Markdown to layout blocks. Raw HTML is printed literally, and links as their text."""
    parser = MarkdownIt("commonmark", {"html": False}).enable("table")
    writer = _MarkdownLayout()
    writer.add_children(SyntaxTreeNode(parser.parse(text)), MARGIN)
    writer.close_block()
    return writer.blocks


class _MarkdownLayout:
    """Collect the strips of a Markdown tree. A table gets its own block so that its header can repeat."""

    def __init__(self) -> None:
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
            size, pitch = _HEADINGS.get(node.tag, _HEADINGS["h3"])
            self._strips.append(gap(3.4))
            # The document's title is H1, and tagged heading levels must not skip a number.
            self._headings = [*(tag for tag in self._headings if tag < node.tag), node.tag]
            mark = self._start_element(f"H{len(self._headings) + 1}")
            self._add_text(_collect_spans(node, is_bold=True), left, size, pitch, keeps_with_next=True, mark=mark)
        elif (
            node.type == "paragraph"
            and node.level == 0
            and (hour := MARGIN_TIME_PATTERN.fullmatch(node.children[0].content))
        ):
            self._hour = hour[1]
        elif node.type == "paragraph":
            self._strips.append(gap(1.8))
            self._add_text(_collect_spans(node), left)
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
            self._add_text(((Face.REGULAR, node.content.rstrip("\n")),), left)

    def _add_list(self, node: SyntaxTreeNode, left: float) -> None:
        number = int(node.attrs.get("start", 1) or 1)
        begins = self._start_element(LIST if node.type == "ordered_list" else BULLETS, ITEM, LABEL)
        outer_depth = self._depth
        digits = len(str(number + len(node.children) - 1)) if node.type == "ordered_list" else 1
        indent = _INDENT + (digits - 1) * measure_text("0", Face.REGULAR, BODY_SIZE) / MM
        for rank, item in enumerate(node.children):
            self._depth, self._pending = outer_depth + 2, (BODY,)
            marker = f"{number + rank}." if node.type == "ordered_list" else "•"
            before = len(self._strips)
            self.add_children(item, left + indent)
            for index in range(before, len(self._strips)):
                strip = self._strips[index]
                if strip.texts:
                    first = strip.texts[-1]
                    mark = PlacedText(
                        left + _INDENT - _MARKER_GAP, first.baseline, ((Face.REGULAR, marker),), first.size, INK, begins
                    )
                    self._strips[index] = strip._replace(texts=(mark, *strip.texts))
                    begins = StructureMark(outer_depth + 1, (ITEM, LABEL))
                    break
        self._depth, self._pending = outer_depth, ()

    def _add_table(self, node: SyntaxTreeNode, left: float) -> None:
        rows = [list(row.children) for part in node.children for row in part.children]
        if not rows:
            return
        head, *body = rows
        texts = [[_collect_spans(cell) for cell in row] for row in rows]
        columns = [
            PdfColumn(title=_join_text(cell), width=share, align=_get_alignment(node_cell))
            for cell, share, node_cell in zip(texts[0], _compute_column_weights(texts), head, strict=True)
        ]
        wide = MARGIN + TEXT_WIDTH - left
        total_width = sum(column.width for column in columns)
        shape = PdfTableLayout(columns, left=left, wide=wide, size=9.0, pitch=4.4)
        strips: list[Strip] = []
        for row in texts[1 : len(body) + 1]:
            cells = [
                break_spans(cell, 9.0, wide * column.width / total_width - 2.4)
                for cell, column in zip(row, columns, strict=True)
            ]
            strips += shape.build_row(cells)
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

    def _add_text(
        self,
        pieces: TextLine,
        left: float,
        size: float = BODY_SIZE,
        pitch: float = BODY_PITCH,
        *,
        keeps_with_next: bool = False,
        mark: StructureMark | None = None,
    ) -> None:
        mark = mark or self._start_element(P)
        lines = break_spans(pieces, size, MARGIN + TEXT_WIDTH - left)
        last, baseline = len(lines) - 1, pitch / 2 + size * 0.12
        for rank, line in enumerate(lines):
            texts = [PlacedText(left, baseline, line, size, INK, None if rank else mark)]
            if self._hour:
                x = MARGIN - _HOUR_GAP - measure_text(self._hour, Face.REGULAR, _HOUR_SIZE) / MM
                hour = PlacedText(x, baseline, ((Face.REGULAR, f"{self._hour} "),), _HOUR_SIZE, INK_SOFT, mark)
                texts, self._hour = [hour, texts[0]._replace(mark=None)], ""
            keeps = keeps_with_next if rank == last else rank in (0, last - 1)
            self._strips.append(Strip(pitch, tuple(texts), keeps_with_next=keeps))


_FACES = {
    (False, False): Face.REGULAR,
    (True, False): Face.SEMIBOLD,
    (False, True): Face.ITALIC,
    (True, True): Face.SEMIBOLD_ITALIC,
}


def _collect_spans(node: SyntaxTreeNode, *, is_bold: bool = False, is_italic: bool = False) -> TextLine:
    """Return the text under a node as (face, text) spans."""
    spans: list[tuple[Face, str]] = []
    for child in node.children:
        if child.type in ("softbreak", "hardbreak"):
            spans.append((_FACES[is_bold, is_italic], " " if child.type == "softbreak" else "\n"))
        elif child.children:
            spans += _collect_spans(
                child, is_bold=is_bold or child.type == "strong", is_italic=is_italic or child.type == "em"
            )
        elif child.content:
            spans.append((_FACES[is_bold, is_italic], child.content))
    return tuple(spans)


def _join_text(pieces: TextLine) -> str:
    return "".join(text for _face, text in pieces)


def _compute_column_weights(rows: Sequence[Sequence[TextLine]]) -> list[float]:
    """Return relative column widths from each column's longest text, damped so that none is too narrow."""
    longest = [max(len(_join_text(row[rank])) for row in rows) for rank in range(len(rows[0]))]
    most = max(longest) or 1
    return [max(length, most * 0.16, 6.0) ** 0.7 for length in longest]


def _get_alignment(cell: SyntaxTreeNode) -> Align:
    style = str(cell.attrs.get("style", ""))
    if "right" in style:
        return Align.RIGHT
    return Align.CENTER if "center" in style else Align.LEFT
