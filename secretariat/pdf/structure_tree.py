"""Build the structure tree of a tagged PDF from the marks of its pages.

Letters of the same shape have the same tree except for object numbers, so the tree is built once as a template.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate, count
from typing import NamedTuple

from secretariat.pdf.accessibility_tags import (
    CONTINUE_PARAGRAPH,
    HEADING,
    KEEP_ALL,
    LIST,
    UP,
    FigureTag,
    LinkTag,
    P,
    StructureMark,
    StructureMarks,
    flatten_marks,
)

_ATTRIBUTES = {LIST: "/A<</O/List/ListNumbering/Decimal>>", HEADING: "/A<</O/Table/Scope/Column>>"}

# Private-use characters from here on stand for the leading digits of object numbers, which vary by letter.
_HUNDREDS = 0xE000

# Limited because viewers unpack a whole object stream to read one object.
MAX_OBJECTS_PER_STREAM = 1000

# Fixed numbers of the objects that all pages and elements refer to.
PAGES = 2
STRUCTURE = 3
DOCUMENT = 4
RESOURCES = 5
OWN_STREAM = 0  # stands for the number of a stream that its page shares with no other


class PageShape(NamedTuple):
    """Describe a page without its text: the number of each shared stream or ``OWN_STREAM``, and its marks."""

    streams: tuple[int, ...]
    marks: tuple[StructureMark | StructureMarks | None, ...]


class _MarkedContent(NamedTuple):
    """Locate a marked-content sequence by the index of its page and its id (MCID) on that page."""

    page: int
    mcid: int


class _StructureElement:
    """Hold an element under construction."""

    __slots__ = ("inside", "kids", "kind", "number")

    def __init__(self, kind: str | FigureTag | LinkTag, inside: _StructureElement | None = None) -> None:
        self.kind = kind
        self.inside = inside
        self.kids: list[_StructureElement | _MarkedContent] = []
        self.number = 0
        if inside is not None:
            inside.kids.append(self)

    def iter_pages(self) -> Iterator[int]:
        """Yield the page of each marked content that this element holds directly."""
        return (kid.page for kid in self.kids if isinstance(kid, _MarkedContent))


class SectionTemplate:
    """Hold the PDF objects common to sections of one shape: pages, parent arrays and structure elements.

    The last two digits of each object number are fixed; the leading digits are filled in for each section.
    """

    def __init__(self, pages: Sequence[PageShape]) -> None:
        self.own_stream_count = sum(page.streams.count(OWN_STREAM) for page in pages)
        elements, parents = _build_tree(pages)

        # The objects are numbered in this order: own streams, pages, their parent arrays, elements, link annotations.
        self.hundreds = (self.own_stream_count + 2 * len(pages) + 2 * len(elements)) // 100 + 1
        self._pages = range(self.own_stream_count, self.own_stream_count + len(pages))
        for number, element in enumerate(elements, start=self.own_stream_count + 2 * len(pages)):
            element.number = number
        self.page_count = len(pages)

        links = [element for element in elements if isinstance(element.kind, LinkTag)]
        # Each link has an annotation object, numbered after the elements.
        self.links = dict(zip(count(elements[-1].number + 1), [link.number for link in links]))
        self._annotations = {element: annotation for annotation, element in self.links.items()}

        self.objects = [
            *self._serialize_pages(pages, links),
            *(f"[{' '.join([_ref(element.number) for element in page_parents])}]" for page_parents in parents),
            *(self._serialize_element(element) for element in elements),
            *(_serialize_link_annotation(link.kind, self._annotations[link.number]) for link in links),
        ]
        self.root = elements[0].number
        self._streams_by_length: dict[int, list[tuple[int, list[int], str]]] = {}

    def get_object_streams(self, length: int) -> list[tuple[int, list[int], str]]:
        """Group the objects into object streams, for object numbers with ``length`` leading digits.

        Each stream is (first number, offsets of the objects and of the end, text for ``fill_object_numbers``).
        """
        streams = self._streams_by_length.get(length)
        if streams is None:
            streams = self._streams_by_length[length] = []
            for start in range(0, len(self.objects), MAX_OBJECTS_PER_STREAM):
                texts = self.objects[start : start + MAX_OBJECTS_PER_STREAM]
                offsets = list(accumulate((_compute_filled_length(text, length) + 1 for text in texts), initial=0))
                streams.append((self.own_stream_count + start, offsets, "\n".join(texts) + "\n"))
        return streams

    def _serialize_pages(self, pages: Sequence[PageShape], links: Sequence[_StructureElement]) -> list[str]:
        annotation_refs = [""] * len(pages)
        for annotation, link in zip(self.links, links, strict=True):
            annotation_refs[next(link.iter_pages())] += f"{_ref(annotation)} "

        texts = []
        own_streams = iter(range(self.own_stream_count))
        for number, shape, refs in zip(self._pages, pages, annotation_refs, strict=True):
            contents = " ".join(
                [_ref(next(own_streams)) if stream == OWN_STREAM else f"{stream} 0 R" for stream in shape.streams]
            )
            annotations = f"/Annots[{refs}]" if refs else ""
            texts.append(
                f"<</Type/Page/Parent {PAGES} 0 R/Resources {RESOURCES} 0 R"
                f"/Tabs/S/StructParents {format_template_number(number)}/Contents[{contents}]{annotations}>>"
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

        page = next(element.iter_pages(), None)
        kids = []
        for kid in element.kids:
            if isinstance(kid, _StructureElement):
                kids.append(_ref(kid.number))
            elif kid.page == page:
                kids.append(str(kid.mcid))
            else:
                kids.append(f"<</Type/MCR/Pg {_ref(self._pages[kid.page])}/MCID {kid.mcid}>>")
        if element.number in self._annotations:
            kids.append(f"<</Type/OBJR/Obj {_ref(self._annotations[element.number])}>>")

        parent_ref = _ref(element.inside.number) if element.inside else f"{DOCUMENT} 0 R"
        page_entry = "" if page is None else f"/Pg {_ref(self._pages[page])}"
        children = kids[0] if len(kids) == 1 else f"[{' '.join(kids)}]"
        return f"<<{type_entries}/P {parent_ref}{page_entry}/K {children}>>"


class PdfSection(NamedTuple):
    """Hold one letter's pages: their template, their own streams and the numbers of their shared streams."""

    template: SectionTemplate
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
    stack = [root]  # the open elements

    def open_element(kind: str | FigureTag | LinkTag) -> None:
        stack.append(_StructureElement(kind, stack[-1]))
        elements.append(stack[-1])

    for page, shape in enumerate(pages):
        page_parents: list[_StructureElement] = []
        for mark in flatten_marks(shape.marks):
            if mark is None:
                if len(stack) == 1:  # content outside any element starts a paragraph
                    open_element(P)
                stack[-1].kids.append(_MarkedContent(page, len(page_parents)))
                page_parents.append(stack[-1])
            elif mark is CONTINUE_PARAGRAPH:
                if stack[-1].kind != P or not page_parents:
                    del stack[1:]
            else:
                if mark.keep != KEEP_ALL:
                    del stack[mark.keep + 1 :]
                for kind in mark.begins:
                    if kind == UP:
                        stack.pop()
                    else:
                        open_element(kind)
        parents.append(page_parents)
    return elements, parents
