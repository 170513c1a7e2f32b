"""Draw on a PDF page and tag its content for screen readers, in mm from the top left corner."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import quote

from secretariat.pdf.accessibility_tags import (
    CONTINUE_PARAGRAPH,
    KEEP_ALL,
    TITLE,
    UP,
    LinkTag,
    P,
    StructureMark,
    StructureMarks,
    flatten_marks,
    picture_mark,
)
from secretariat.pdf.font_subset_encoding import PdfTextEncoder
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import INK, MM, format_pdf_colour
from secretariat.pdf.text_wrapping import TextLine

HEADER_ARTIFACT = "/Artifact<</Type/Pagination/Subtype/Header>>BDC"
FOOTER_ARTIFACT = "/Artifact<</Type/Pagination/Subtype/Footer>>BDC"
ARTIFACT = "/Artifact BMC"
_CONTENT = "read"
_PAINT_OPERATORS = {(True, True): "B", (True, False): "f", (False, True): "S"}  # by (is filled, is stroked)

# How far the control points of a quarter circle lie along its tangents.
_BEZIER_CIRCLE = 0.5523


def to_link_url(link: str) -> str:
    """Return a typed link as a percent-encoded URL, https by default, or "" if the text is not a link."""
    text = link.strip()
    if " " in text or "." not in text:
        return ""
    return quote(text if "://" in text else f"https://{text}", safe=":/?#[]@!$&'()*+,;=%~")


class PdfCanvas:
    """Collect the drawing operators and structure tags of a page or of a shared drawing.

    Text belongs to the element last started by ``tag``; rules and boxes are artifacts.
    """

    __slots__ = (
        "_artifact_kind",
        "_content_count",
        "_content_indexes",
        "_encoder",
        "_fill",
        "_is_brief",
        "_is_merging",
        "_line_end",
        "_marks",
        "_open",
        "_ops",
        "_streams",
        "_under",
        "height",
        "width",
    )

    def __init__(self, encoder: PdfTextEncoder, width: float, height: float, *, is_brief: bool = False) -> None:
        self._encoder = encoder
        self._is_brief = is_brief
        # In brief mode paragraphs are merged into one element, so each needs a trailing space.
        self._line_end = " " if is_brief else ""
        self._is_merging = False  # in brief mode, the content drawn next joins the merged paragraph
        self.width = width
        self.height = height

        self._ops: list[str] = []
        self._fill = ""
        # The open marked-content sequence: content, an artifact, or "" for none.
        self._open = ""
        self._artifact_kind = ""  # set within an ``artifact`` block
        self._content_count = 0
        self._content_indexes: list[int] = []  # of the operators that open marked content
        self._marks: list[StructureMark | StructureMarks | None] = []
        self._streams: list[str | list[PlacedDrawing]] = []
        self._under: list[PlacedDrawing] = []

    def tag(self, mark: StructureMark) -> None:
        """Start the structure elements to which the content drawn next belongs."""
        if self._artifact_kind:
            return

        if self._is_brief and mark is not TITLE and isinstance(mark.begins[-1], str):
            if self._is_merging:
                return
            self._is_merging = True
            mark = CONTINUE_PARAGRAPH
        else:
            self._is_merging = False

        if self._open:
            self._ops.append("EMC")
            self._open = ""
        self._marks.append(mark)

    @contextmanager
    def artifact(self, kind: str) -> Iterator[None]:
        """Mark everything drawn in the block as an artifact, which screen readers skip.

        ``kind`` is ``HEADER_ARTIFACT``, ``FOOTER_ARTIFACT`` or ``ARTIFACT``.
        """
        outer = self._artifact_kind
        self._artifact_kind = self._artifact_kind or kind
        self._close()
        yield
        self._close()
        self._artifact_kind = outer

    def _close(self) -> None:
        if self._open:
            self._ops.append("EMC")
            self._open = ""

    def _begin_content(self) -> None:
        """Open a marked-content sequence, or an artifact inside an ``artifact`` block."""
        if self._artifact_kind:
            self._begin_artifact()
            return
        self._close()
        self._content_indexes.append(len(self._ops))
        self._ops.append(f"/P<</MCID {self._content_count}>>BDC")
        self._marks.append(None)
        self._content_count += 1
        self._open = _CONTENT

    def _begin_artifact(self) -> None:
        kind = self._artifact_kind or ARTIFACT
        if self._open != kind:
            self._close()
            self._ops.append(kind)
            self._open = kind

    def finish(self) -> tuple[list[str | list[PlacedDrawing]], tuple[StructureMark | StructureMarks | None, ...]]:
        """Return the page's content streams, own and shared, and its structure marks."""
        self._flush()
        streams = [self._under, *self._streams] if self._under else self._streams
        return streams, tuple(self._marks)

    def _flush(self) -> None:
        self._close()
        if self._ops:
            self._streams.append("\n".join(self._ops))
            self._ops = []

    def to_shared_drawing(self) -> SharedDrawing:
        """Return the content as a drawing that several pages can reuse."""
        self._close()
        return SharedDrawing(self._ops, self._content_indexes, tuple(flatten_marks(self._marks)))

    def add_operators(self, operators: str, *, is_read: bool = False) -> None:
        """Append raw PDF operators, as tagged content if ``is_read``. They must restore the colours."""
        if not is_read:
            self._begin_artifact()
        elif self._open != _CONTENT:
            self._begin_content()
        self._ops.append(operators)

    def draw_text(
        self,
        x: float,
        y: float,
        text: str,
        *,
        face: Face = Face.REGULAR,
        size: float = 10.0,
        fill: str = INK,
        scale: float = 1.0,
        align: str = "left",
        spacing: float = 0.0,
    ) -> None:
        """Draw one line of text with its baseline at ``y``, aligned left, right or centred on ``x``."""
        self.draw_spans(x, y, ((face, text),), size=size, fill=fill, scale=scale, align=align, spacing=spacing)

    def draw_spans(
        self,
        x: float,
        y: float,
        line: TextLine,
        *,
        size: float,
        fill: str = INK,
        scale: float = 1.0,
        align: str = "left",
        spacing: float = 0.0,
    ) -> None:
        """Draw one line of (face, text) spans. ``scale`` condenses it; ``spacing`` is letter spacing in pt."""
        if self._open != _CONTENT:
            self._begin_content()

        left = x * MM
        if align != "left":
            wide = sum(measure_text(text, face, size) + len(text) * spacing for face, text in line) * scale
            left -= wide if align == "right" else wide / 2

        if len(line) == 1:
            ((face, text),) = line
            show = self._encoder.encode_text(text + self._line_end, face, size)
        else:
            if self._line_end and line:
                face, text = line[-1]
                line = (*line[:-1], (face, text + self._line_end))
            show = " ".join([self._encoder.encode_text(text, face, size) for face, text in line])

        ops = f"BT 1 0 0 1 {left:.2f} {(self.height - y) * MM:.2f} Tm "
        if fill != self._fill:
            self._fill = fill
            ops = f"{format_pdf_colour(fill)} rg {ops}"
        if scale != 1.0:
            ops += f"{scale * 100:.3f} Tz {show} 100 Tz ET"
        elif spacing:
            ops += f"{spacing:g} Tc {show} 0 Tc ET"
        else:
            ops += f"{show} ET"
        self._ops.append(ops)

    def draw_rule(
        self, x1: float, y1: float, x2: float, y2: float, *, stroke: str, weight: float = 0.5, dash: str = ""
    ) -> None:
        """Draw a straight line. ``weight`` is in points and ``dash`` holds PDF dash operands."""
        self._begin_artifact()
        dashing = f"{dash} d " if dash else ""
        self._ops.append(
            f"q {format_pdf_colour(stroke)} RG {weight:g} w {dashing}"
            f"{x1 * MM:.2f} {(self.height - y1) * MM:.2f} m {x2 * MM:.2f} {(self.height - y2) * MM:.2f} l S Q"
        )

    def draw_rect(
        self,
        x: float,
        y: float,
        wide: float,
        high: float,
        *,
        radius: float = 0.0,
        fill: str = "",
        stroke: str = "",
        weight: float = 0.5,
    ) -> None:
        """Draw a rectangle from its top left corner, with corners rounded by ``radius`` mm."""
        self._begin_artifact()
        left = x * MM
        right = (x + wide) * MM
        top = (self.height - y) * MM
        bottom = (self.height - y - high) * MM

        paint = _PAINT_OPERATORS[bool(fill), bool(stroke)]
        style = ""
        if fill:
            style += f"{format_pdf_colour(fill)} rg "
        if stroke:
            style += f"{format_pdf_colour(stroke)} RG {weight:g} w "

        if radius:
            path = build_rounded_rect_path(left, bottom, right, top, radius * MM)
        else:
            path = f"{left:.2f} {bottom:.2f} {right - left:.2f} {top - bottom:.2f} re"
        self._ops.append(f"q {style}{path} {paint} Q")

    def add_link(self, x: float, y: float, wide: float, high: float, target: str) -> None:
        """Make this rectangle a link to ``target``, and tag the text drawn next as that link."""
        left = x * MM
        bottom = (self.height - y - high) * MM
        address = target.replace("\\", "%5C").replace("(", "%28").replace(")", "%29")
        self.tag(StructureMark(0, (P, LinkTag(address, (left, bottom, left + wide * MM, bottom + high * MM)))))

    def draw_link(self, x: float, y: float, line: TextLine, address: str, *, size: float) -> None:
        """Draw underlined spans as a link inside the current element. ``address`` is percent-encoded."""
        left = x * MM
        bottom = (self.height - y) * MM - size * 0.25
        right = left + sum(measure_text(text, face, size) for face, text in line)
        self.tag(StructureMark(KEEP_ALL, (LinkTag(address, (left, bottom, right, bottom + size * 1.2)),)))
        self.draw_spans(x, y, line, size=size)
        self.tag(StructureMark(KEEP_ALL, (UP,)))
        self.draw_rule(x, y + 0.6, right / MM, y + 0.6, stroke=INK, weight=0.4)

    def draw_shared(self, part: SharedDrawing, *, dx: float = 0.0, dy: float = 0.0, is_under: bool = False) -> None:
        """Draw a shared drawing moved right and down in mm; with ``is_under``, beneath the page's own content."""
        placed = part.place_at(self._content_count, dx * MM, -dy * MM)
        self._content_count += part.count
        self._marks.append(placed.marks)
        if is_under:
            self._close()
            self._under.append(placed)
            return

        if self._ops:
            self._flush()
        if self._streams and isinstance(self._streams[-1], list):
            self._streams[-1].append(placed)
        else:
            self._streams.append([placed])

    def draw_image(self, name: str, x: float, y: float, wide: float, high: float, *, alternative: str = "") -> None:
        """Draw an image from ``PdfWriter.add_image`` into a box. Without alternative text it is an artifact."""
        bottom = self.height - y - high
        if alternative:
            self.tag(picture_mark(alternative, x, bottom, wide, high))
            self._begin_content()
        else:
            self._begin_artifact()
        self._ops.append(f"q {wide * MM:.2f} 0 0 {high * MM:.2f} {x * MM:.2f} {bottom * MM:.2f} cm /{name} Do Q")

    def draw_cropped_image(self, name: str, ratio: float, x: float, y: float, wide: float, high: float) -> None:
        """Fill a box with the middle of a decorative image whose width is ``ratio`` times its height."""
        full_width = max(wide, high * ratio)
        full_height = full_width / ratio
        bottom = self.height - y - high
        self.add_operators(f"q {x * MM:.2f} {bottom * MM:.2f} {wide * MM:.2f} {high * MM:.2f} re W n")
        self.draw_image(name, x - (full_width - wide) / 2, y - (full_height - high) / 2, full_width, full_height)
        self.add_operators("Q")


class PlacedDrawing:
    """Hold a shared drawing at one position, with its marked content numbered for the page."""

    __slots__ = ("content", "marks")

    def __init__(self, content: str, marks: StructureMarks) -> None:
        self.content = content
        self.marks = marks


class SharedDrawing:
    """Hold a drawing that several pages reuse, as a separate stream built once per position."""

    __slots__ = ("_content_indexes", "_marks", "_ops", "_placed", "count")

    def __init__(self, ops: list[str], content_indexes: list[int], marks: tuple[StructureMark | None, ...]) -> None:
        self._ops = ops
        self._content_indexes = content_indexes
        self._marks = marks
        self.count = len(content_indexes)
        self._placed: dict[tuple[int, float, float], PlacedDrawing] = {}

    def place_at(self, first: int, dx: float, dy: float) -> PlacedDrawing:
        """Return the drawing moved by (dx, dy) points, with its marked content numbered from ``first``."""
        drawing = self._placed.get((first, dx, dy))
        if drawing is None:
            ops = self._ops.copy()
            for number, index in enumerate(self._content_indexes, start=first):
                ops[index] = f"/P<</MCID {number}>>BDC"
            moved = f" 1 0 0 1 {dx:.2f} {dy:.2f} cm" if dx or dy else ""
            marks = StructureMarks(
                mark.translate(dx, dy) if isinstance(mark, StructureMark) else mark for mark in self._marks
            )
            drawing = self._placed[first, dx, dy] = PlacedDrawing("\n".join([f"q{moved}", *ops, "Q"]), marks)
        return drawing


def build_rounded_rect_path(left: float, bottom: float, right: float, top: float, radius: float) -> str:
    """Return the PDF path of a rectangle with rounded corners, in points."""
    pull = radius * (1 - _BEZIER_CIRCLE)
    return (
        f"{left + radius:.2f} {bottom:.2f} m {right - radius:.2f} {bottom:.2f} l "
        f"{right - pull:.2f} {bottom:.2f} {right:.2f} {bottom + pull:.2f} {right:.2f} {bottom + radius:.2f} c "
        f"{right:.2f} {top - radius:.2f} l "
        f"{right:.2f} {top - pull:.2f} {right - pull:.2f} {top:.2f} {right - radius:.2f} {top:.2f} c "
        f"{left + radius:.2f} {top:.2f} l "
        f"{left + pull:.2f} {top:.2f} {left:.2f} {top - pull:.2f} {left:.2f} {top - radius:.2f} c "
        f"{left:.2f} {bottom + radius:.2f} l "
        f"{left:.2f} {bottom + pull:.2f} {left + pull:.2f} {bottom:.2f} {left + radius:.2f} {bottom:.2f} c h"
    )
