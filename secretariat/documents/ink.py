"""What is drawn on a page, with what is read of it; in millimetres from the top left corner."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import quote

from secretariat.documents.encoding import Encoder, colour
from secretariat.documents.flow import Line
from secretariat.documents.fonts import Face, width
from secretariat.documents.structure import GO_ON, TITLE, Link, Mark, Marks, P, flat, picture_mark
from secretariat.documents.styles import INK, MM

HEAD = "/Artifact<</Type/Pagination/Subtype/Header>>BDC"
FOOT = "/Artifact<</Type/Pagination/Subtype/Footer>>BDC"
ORNAMENT = "/Artifact BMC"
_READ = "read"

# How far the control points of a quarter circle lie along its tangents.
_ROUND = 0.5523


def web_address(link: str) -> str:
    """What a click on a typed link opens: in signs that every program takes; nothing for other texts."""
    text = link.strip()
    if " " in text or "." not in text:
        return ""
    return quote(text if "://" in text else f"https://{text}", safe=":/?#[]@!$&'()*+,;=%~")


class Ink:
    """Collects the drawing operators of one page or one shared part of pages, and what is read of them.

    Texts belong to the element that :meth:`tag` began last; lines and boxes are ornaments.
    """

    __slots__ = (
        "_aside",
        "_count",
        "_encoder",
        "_end",
        "_fill",
        "_is_brief",
        "_is_plain",
        "_marks",
        "_open",
        "_ops",
        "_places",
        "_streams",
        "_under",
        "height",
        "width",
    )

    def __init__(self, encoder: Encoder, width: float, height: float, *, is_brief: bool = False) -> None:
        self._encoder = encoder
        self._is_brief = is_brief
        # Paragraphs told as one have a space between them.
        self._end = " " if is_brief else ""
        self._is_plain = False
        self.width = width
        self.height = height
        self._ops: list[str] = []
        self._fill = ""
        # What is open: a piece of marked content, an ornament, or nothing.
        self._open = ""
        self._aside = ""
        self._count = 0
        self._places: list[int] = []
        self._marks: list[Mark | Marks | None] = []
        self._streams: list[str | list[PlacedPart]] = []
        self._under: list[PlacedPart] = []

    def tag(self, mark: Mark) -> None:
        """What is written next belongs to the elements that begin here."""
        if not self._aside:
            if self._is_brief and mark is not TITLE and isinstance(mark.begins[-1], str):
                if self._is_plain:
                    return
                self._is_plain, mark = True, GO_ON
            else:
                self._is_plain = False
            if self._open:
                self._ops.append("EMC")
                self._open = ""
            self._marks.append(mark)

    @contextmanager
    def aside(self, what: str) -> Iterator[None]:
        """What is written meanwhile is not read: ``HEAD`` and ``FOOT`` stand on each page, an ``ORNAMENT`` repeats."""
        around, self._aside = self._aside, self._aside or what
        self._close()
        yield
        self._close()
        self._aside = around

    def _close(self) -> None:
        if self._open:
            self._ops.append("EMC")
            self._open = ""

    def _read(self) -> None:
        """Open a piece of marked content."""
        if self._aside:
            self._adorn()
            return
        self._close()
        self._places.append(len(self._ops))
        self._ops.append(f"/P<</MCID {self._count}>>BDC")
        self._marks.append(None)
        self._count += 1
        self._open = _READ

    def _adorn(self) -> None:
        """Open an ornament."""
        kind = self._aside or ORNAMENT
        if self._open != kind:
            self._close()
            self._ops.append(kind)
            self._open = kind

    def finished(self) -> tuple[list[str | list[PlacedPart]], tuple[Mark | Marks | None, ...]]:
        """The streams of the page, its own and shared ones, and what they say."""
        self._flush()
        return [self._under, *self._streams] if self._under else self._streams, tuple(self._marks)

    def _flush(self) -> None:
        self._close()
        if self._ops:
            self._streams.append("\n".join(self._ops))
            self._ops = []

    def part(self) -> Part:
        """The drawing as something that pages share."""
        self._close()
        return Part(self._ops, self._places, tuple(flat(self._marks)))

    def raw(self, operators: str, *, is_read: bool = False) -> None:
        """Operators as they are; they leave colours as they found them."""
        if not is_read:
            self._adorn()
        elif self._open != _READ:
            self._read()
        self._ops.append(operators)

    def text(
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
        """One line of text, its baseline at ``y``; ``align`` says which end or middle stands at ``x``."""
        self.line(x, y, ((face, text),), size=size, fill=fill, scale=scale, align=align, spacing=spacing)

    def line(
        self,
        x: float,
        y: float,
        line: Line,
        *,
        size: float,
        fill: str = INK,
        scale: float = 1.0,
        align: str = "left",
        spacing: float = 0.0,
    ) -> None:
        """One line of pieces in several faces; ``scale`` condenses it, ``spacing`` (pt) spreads its letters."""
        if self._open != _READ:
            self._read()
        left = x * MM
        if align != "left":
            wide = sum(width(text, face, size) + len(text) * spacing for face, text in line) * scale
            left -= wide if align == "right" else wide / 2
        if len(line) == 1:
            ((face, text),) = line
            show = self._encoder.show(text + self._end, face, size)
        else:
            if self._end and line:
                face, text = line[-1]
                line = (*line[:-1], (face, text + self._end))
            show = " ".join([self._encoder.show(text, face, size) for face, text in line])
        ops = f"BT 1 0 0 1 {left:.2f} {(self.height - y) * MM:.2f} Tm "
        if fill != self._fill:
            self._fill = fill
            ops = f"{colour(fill)} rg {ops}"
        if scale != 1.0:
            ops += f"{scale * 100:.3f} Tz {show} 100 Tz ET"
        elif spacing:
            ops += f"{spacing:g} Tc {show} 0 Tc ET"
        else:
            ops += f"{show} ET"
        self._ops.append(ops)

    def rule(
        self, x1: float, y1: float, x2: float, y2: float, *, stroke: str, weight: float = 0.5, dash: str = ""
    ) -> None:
        """A straight line; ``weight`` in points, ``dash`` as the PDF operator wants it."""
        self._adorn()
        self._ops.append(
            f"q {colour(stroke)} RG {weight:g} w {dash + ' d ' if dash else ''}"
            f"{x1 * MM:.2f} {(self.height - y1) * MM:.2f} m {x2 * MM:.2f} {(self.height - y2) * MM:.2f} l S Q"
        )

    def box(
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
        """A rectangle by its top left corner, with round corners when ``radius`` (mm) says so."""
        self._adorn()
        left, right = x * MM, (x + wide) * MM
        top, bottom = (self.height - y) * MM, (self.height - y - high) * MM
        paint = {(True, True): "B", (True, False): "f", (False, True): "S"}[bool(fill), bool(stroke)]
        style = (f"{colour(fill)} rg " if fill else "") + (f"{colour(stroke)} RG {weight:g} w " if stroke else "")
        if radius:
            path = rounded(left, bottom, right, top, radius * MM)
        else:
            path = f"{left:.2f} {bottom:.2f} {right - left:.2f} {top - bottom:.2f} re"
        self._ops.append(f"q {style}{path} {paint} Q")

    def link(self, x: float, y: float, wide: float, high: float, target: str) -> None:
        """What is written next opens an address, as does a click on this place of the page."""
        left, bottom = x * MM, (self.height - y - high) * MM
        address = target.replace("\\", "%5C").replace("(", "%28").replace(")", "%29")
        self.tag(Mark(0, (P, Link(address, (left, bottom, left + wide * MM, bottom + high * MM)))))

    def use(self, part: Part, *, dx: float = 0.0, dy: float = 0.0, is_under: bool = False) -> None:
        """Draw a shared part, moved right and down by millimetres, ``is_under`` all that is the page's own."""
        placed = part.placed(self._count, dx * MM, -dy * MM)
        self._count += part.count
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

    def picture(self, name: str, x: float, y: float, wide: float, high: float, *, alternative: str = "") -> None:
        """Draw an image made by :meth:`Paper.image` into a box; without words for who hears it, it is an ornament."""
        bottom = self.height - y - high
        if alternative:
            self.tag(picture_mark(alternative, x, bottom, wide, high))
            self._read()
        else:
            self._adorn()
        self._ops.append(f"q {wide * MM:.2f} 0 0 {high * MM:.2f} {x * MM:.2f} {bottom * MM:.2f} cm /{name} Do Q")


class PlacedPart:
    """A part at one place of pages, its pieces of content numbered from what stands before it."""

    __slots__ = ("content", "marks")

    def __init__(self, content: str, marks: Marks) -> None:
        self.content = content
        self.marks = marks


class Part:
    """Drawing that several pages share: a stream beside their own ones, made once for each place that it takes."""

    __slots__ = ("_marks", "_ops", "_placed", "_places", "count")

    def __init__(self, ops: list[str], places: list[int], marks: tuple[Mark | None, ...]) -> None:
        self._ops = ops
        self._places = places
        self._marks = marks
        self.count = len(places)
        self._placed: dict[tuple[int, float, float], PlacedPart] = {}

    def placed(self, first: int, dx: float, dy: float) -> PlacedPart:
        """The part moved by points, its first piece of content having the number ``first``."""
        found = self._placed.get((first, dx, dy))
        if found is None:
            ops = self._ops.copy()
            for number, at in enumerate(self._places, start=first):
                ops[at] = f"/P<</MCID {number}>>BDC"
            moved = f" 1 0 0 1 {dx:.2f} {dy:.2f} cm" if dx or dy else ""
            marks = Marks(mark.moved(dx, dy) if isinstance(mark, Mark) else mark for mark in self._marks)
            found = self._placed[first, dx, dy] = PlacedPart("\n".join([f"q{moved}", *ops, "Q"]), marks)
        return found


def rounded(left: float, bottom: float, right: float, top: float, radius: float) -> str:
    """The path of a rectangle with round corners, in points."""
    pull = radius * (1 - _ROUND)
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
