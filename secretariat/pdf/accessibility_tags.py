"""Build the structure tree that gives screen readers a document's elements in order (PDF/UA).

While a page is drawn, marks record where elements start. Letters of the same shape have the same tree except for object
numbers, so the tree is built once as a template.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate, count
from typing import NamedTuple

from secretariat.pdf.styles import MM

P = "P"
H1 = "H1"
H2 = "H2"
H3 = "H3"
BULLETS = "L/A<</O/List/ListNumbering/Disc>>"
PLAIN_LIST = "L/A<</O/List/ListNumbering/None>>"
LIST = "L"
ITEM = "LI"
LABEL = "Lbl"
BODY = "LBody"
TABLE = "Table"
ROW = "TR"
HEADING = "TH"
CELL = "TD"
UP = ""
"""In a mark's ``begins``, closes the element that was just opened."""
_ATTRIBUTES = {LIST: "/A<</O/List/ListNumbering/Decimal>>", HEADING: "/A<</O/Table/Scope/Column>>"}
# Private-use characters from here on stand for the leading digits of object numbers, which vary by letter.
_HUNDREDS = 0xE000
# Limited because viewers unpack a whole object stream to read one object.
MAX_OBJECTS_PER_STREAM = 1000


class FigureTag(NamedTuple):
    """Tag a picture with its alternative text; ``box`` is (left, bottom, right, top) in points."""

    alternative: str
    box: tuple[float, float, float, float]


class LinkTag(NamedTuple):
    """Tag text as a link to ``address``; ``box`` is the clickable area."""

    address: str
    box: tuple[float, float, float, float]


class _Mark(NamedTuple):
    keep: int
    begins: tuple[str | FigureTag | LinkTag, ...]


class StructureMark(_Mark):
    """Open nested elements inside the first ``keep`` of those already open; −1 keeps them all.

    Marks compare by identity, so that pages are fast to compare.
    """

    __slots__ = ()
    __hash__ = object.__hash__
    __eq__ = object.__eq__

    def translate(self, dx: float, dy: float) -> StructureMark:
        """Return the mark with its boxes moved by (dx, dy) points."""
        if all(isinstance(element, str) for element in self.begins):
            return self
        begins = []
        for element in self.begins:
            if not isinstance(element, str):
                left, bottom, right, top = element.box
                element = element._replace(box=(left + dx, bottom + dy, right + dx, top + dy))
            begins.append(element)
        return StructureMark(self.keep, tuple(begins))


PARAGRAPH = StructureMark(0, (P,))
# Labelled list items: the first, the following ones, the body beside the label, and a paragraph below it.
FIRST_ITEM = StructureMark(0, (LIST, ITEM, LABEL))
NEXT_ITEM = StructureMark(1, (ITEM, LABEL))
ITEM_BODY = StructureMark(2, (BODY,))
ITEM_PARAGRAPH = StructureMark(3, (P,))
# Items without labels.
FIRST_CHOICE = StructureMark(0, (PLAIN_LIST, ITEM, BODY))
NEXT_CHOICE = StructureMark(1, (ITEM, BODY))
# (first cell of a row, following cells), for the header row that opens the table and for data rows.
HEADINGS = StructureMark(0, (TABLE, ROW, HEADING)), StructureMark(2, (HEADING,))
CELLS = StructureMark(1, (ROW, CELL)), StructureMark(2, (CELL,))
TITLE = StructureMark(0, (H1,))
CHAPTER = StructureMark(0, (H2,))
PART = StructureMark(0, (H3,))


CONTINUE_PARAGRAPH = StructureMark(0, ())
"""Continues the previous paragraph, or starts one."""


def picture_mark(alternative: str, left: float, bottom: float, wide: float, high: float = 0.0) -> StructureMark:
    """Return the mark for a picture and its alternative text.

    Lengths are in mm from the page's bottom left corner; without ``high`` the picture is square.
    """
    box = (left * MM, bottom * MM, (left + wide) * MM, (bottom + (high or wide)) * MM)
    return StructureMark(0, (FigureTag(alternative, box),))


class StructureMarks(tuple[StructureMark | None, ...]):
    """Hold marks in reading order, with None for each marked-content sequence. Compared by identity."""

    __slots__ = ()
    __hash__ = object.__hash__
    __eq__ = object.__eq__


class PageShape(NamedTuple):
    """Describe a page without its text: its shared stream numbers (0 for an own stream) and its marks."""

    streams: tuple[int, ...]
    marks: tuple[StructureMark | StructureMarks | None, ...]


class _StructureElement:
    """Hold an element under construction. Its marked content is referenced as (page, MCID)."""

    __slots__ = ("inside", "kids", "kind", "number")

    def __init__(self, kind: str | FigureTag | LinkTag, inside: _StructureElement | None = None) -> None:
        self.kind = kind
        self.inside = inside
        self.kids: list[_StructureElement | tuple[int, int]] = []
        self.number = 0
        if inside is not None:
            inside.kids.append(self)


class SectionTemplate:
    """Hold the PDF objects common to sections of one shape: pages, parent arrays and structure elements.

    The last two digits of each object number are fixed; the leading digits are filled in for each section.
    """

    def __init__(self, pages: Sequence[PageShape]) -> None:
        self.own_stream_count = sum(page.streams.count(0) for page in pages)
        elements, parents = _build_tree(pages)
        self.hundreds = (self.own_stream_count + 2 * len(pages) + 2 * len(elements)) // 100 + 1
        self._pages = range(self.own_stream_count, self.own_stream_count + len(pages))
        for number, element in enumerate(elements, start=self.own_stream_count + 2 * len(pages)):
            element.number = number
        self.page_count = len(pages)
        links = [element for element in elements if isinstance(element.kind, LinkTag)]
        # Each link has an annotation object, numbered after the elements.
        self.links = dict(zip(count(elements[-1].number + 1), [link.number for link in links]))
        self._annotations = {element: click for click, element in self.links.items()}
        self.objects = [
            *self._serialize_pages(pages, links),
            *(f"[{' '.join([_ref(element.number) for element in page_parents])}]" for page_parents in parents),
            *(self._serialize_element(element) for element in elements),
            *(_serialize_link_annotation(link.kind, self._annotations[link.number]) for link in links),
        ]
        self.root = elements[0].number
        self._packets: dict[int, list[tuple[int, list[int], str]]] = {}

    def get_object_streams(self, length: int) -> list[tuple[int, list[int], str]]:
        """Group the objects into object streams, for object numbers with ``length`` leading digits.

        Each stream is (first number, offsets of the objects and of the end, text for ``fill_object_numbers``).
        """
        streams = self._packets.get(length)
        if streams is None:
            streams = self._packets[length] = []
            for start in range(0, len(self.objects), MAX_OBJECTS_PER_STREAM):
                texts = self.objects[start : start + MAX_OBJECTS_PER_STREAM]
                offsets = list(accumulate((_compute_filled_length(text, length) + 1 for text in texts), initial=0))
                streams.append((self.own_stream_count + start, offsets, "\n".join(texts) + "\n"))
        return streams

    def _serialize_pages(self, pages: Sequence[PageShape], links: Sequence[_StructureElement]) -> list[str]:
        texts = []
        clicks = [""] * len(pages)
        for click, link in zip(self.links, links, strict=True):
            page = next(kid[0] for kid in link.kids if not isinstance(kid, _StructureElement))
            clicks[page] += f"{_ref(click)} "
        own = iter(range(self.own_stream_count))
        for number, shape, annotation_refs in zip(self._pages, pages, clicks, strict=True):
            contents = " ".join([f"{stream} 0 R" if stream else _ref(next(own)) for stream in shape.streams])
            texts.append(
                f"<</Type/Page/Parent {PAGES} 0 R/Resources {RESOURCES} 0 "
                f"R/Tabs/S/StructParents {format_template_number(number)}"
                f"/Contents[{contents}]{f'/Annots[{annotation_refs}]' if annotation_refs else ''}>>"
            )
        return texts

    def _serialize_element(self, element: _StructureElement) -> str:
        """Serialise an element, with the page of its first marked content as its default page."""
        kind = element.kind
        if isinstance(kind, LinkTag):
            type_entries = "/S/Link"
        elif isinstance(kind, FigureTag):
            box = " ".join(f"{edge:.0f}" for edge in kind.box)
            type_entries = f"/S/Figure/Alt{format_pdf_string(kind.alternative)}/A<</O/Layout/BBox[{box}]>>"
        else:
            type_entries = f"/S/{kind}{_ATTRIBUTES.get(kind, '')}"
        page = next((kid[0] for kid in element.kids if not isinstance(kid, _StructureElement)), None)
        kids = []
        for kid in element.kids:
            if isinstance(kid, _StructureElement):
                kids.append(_ref(kid.number))
            elif kid[0] == page:
                kids.append(str(kid[1]))
            else:
                kids.append(f"<</Type/MCR/Pg {_ref(self._pages[kid[0]])}/MCID {kid[1]}>>")
        if element.number in self._annotations:
            kids.append(f"<</Type/OBJR/Obj {_ref(self._annotations[element.number])}>>")
        parent_ref = _ref(element.inside.number) if element.inside else f"{DOCUMENT} 0 R"
        page_entry = "" if page is None else f"/Pg {_ref(self._pages[page])}"
        children = kids[0] if len(kids) == 1 else f"[{' '.join(kids)}]"
        return f"<<{type_entries}/P {parent_ref}{page_entry}/K {children}>>"


# Fixed numbers of the objects that all pages and elements refer to.
PAGES = 2
STRUCTURE = 3
DOCUMENT = 4
RESOURCES = 5


class PdfSection(NamedTuple):
    """Hold one letter's pages: their template, their own streams and the numbers of their shared streams."""

    stamp: SectionTemplate
    own_streams: Sequence[bytes]
    shared_numbers: frozenset[int]
    front_pages: list[int]


def _serialize_link_annotation(link: str | FigureTag | LinkTag, number: int) -> str:
    assert isinstance(link, LinkTag)
    rect = " ".join(f"{edge:.2f}" for edge in link.box)
    return (
        f"<</Type/Annot/Subtype/Link/F 4/Rect[{rect}]/Border[0 0 0]/StructParent {format_template_number(number)}"
        f"/Contents{format_pdf_string(link.address)}/A<</S/URI/URI({link.address})>>>>"
    )


def format_template_number(number: int) -> str:
    """Format a template's object number, with a placeholder for its leading digits."""
    return f"{chr(_HUNDREDS + number // 100)}{number % 100:02d}"


def _ref(number: int) -> str:
    return f"{format_template_number(number)} 0 R"


def _compute_filled_length(text: str, digits: int) -> int:
    """Return a text's length once each placeholder is replaced with ``digits`` digits."""
    return len(text) + (digits - 1) * (len(text) - len(text.encode("ascii", "ignore")))


def fill_object_numbers(text: str, digits: Sequence[str]) -> str:
    """Replace the placeholders in a template's text with the leading digits of each hundred of objects."""
    if len(digits) > 8:
        return text.translate(dict(enumerate(digits, start=_HUNDREDS)))
    for rank, prefix in enumerate(digits, start=_HUNDREDS):
        text = text.replace(chr(rank), prefix)
    return text


def format_pdf_string(text: str) -> str:
    """Return text as a PDF string: literal if it is simple ASCII, otherwise UTF-16 hexadecimal."""
    if text.isascii() and not set(text) & set("()\\"):
        return f"({text})"
    return f"<FEFF{text.encode('utf-16-be').hex().upper()}>"


def _build_tree(pages: Sequence[PageShape]) -> tuple[list[_StructureElement], list[list[_StructureElement]]]:
    """Return the elements, parents first, and for each page the parent of each marked-content sequence."""
    root = _StructureElement("Sect")
    elements = [root]
    parents = []
    stack = [root]
    for page, shape in enumerate(pages):
        page_parents: list[_StructureElement] = []
        for mark in flatten_marks(shape.marks):
            if mark is None:
                if len(stack) == 1:
                    stack.append(_StructureElement(P, root))
                    elements.append(stack[-1])
                stack[-1].kids.append((page, len(page_parents)))
                page_parents.append(stack[-1])
                continue
            if mark is CONTINUE_PARAGRAPH:
                if stack[-1].kind != P or not page_parents:
                    del stack[1:]
                continue
            if mark.keep >= 0:
                del stack[mark.keep + 1 :]
            for kind in mark.begins:
                if kind == UP:
                    stack.pop()
                    continue
                stack.append(_StructureElement(kind, stack[-1]))
                elements.append(stack[-1])
        parents.append(page_parents)
    return elements, parents


def flatten_marks(marks: Sequence[StructureMark | StructureMarks | None]) -> list[StructureMark | None]:
    """Return a page's marks with those of its shared drawings inlined."""
    flattened: list[StructureMark | None] = []
    for mark in marks:
        if isinstance(mark, StructureMarks):
            flattened.extend(mark)
        else:
            flattened.append(mark)
    return flattened
