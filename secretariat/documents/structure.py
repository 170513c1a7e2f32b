"""What a paper says to those who hear it: its elements in reading order (PDF/UA).

Each page tells, while it is drawn, which elements begin where. The tree of a whole paper, or of one letter among
thousands, is made from that; letters of one shape have the same tree but for the numbers of its objects, so it is
made once and stamped.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate, count
from typing import NamedTuple

from secretariat.documents.styles import MM

P, H1, H2, H3 = "P", "H1", "H2", "H3"
BULLETS = "L/A<</O/List/ListNumbering/Disc>>"
PLAIN_LIST = "L/A<</O/List/ListNumbering/None>>"
LIST, ITEM, LABEL, BODY = "L", "LI", "Lbl", "LBody"
TABLE, ROW, HEADING, CELL = "Table", "TR", "TH", "TD"
UP = ""
"""Among the elements that begin: the one just begun is left."""
_ATTRIBUTES = {LIST: "/A<</O/List/ListNumbering/Decimal>>", HEADING: "/A<</O/Table/Scope/Column>>"}
# These signs stand for the first digits of each hundred of numbers, which differ from letter to letter.
_HUNDREDS = 0xE000
# Readers open a whole packet of small objects for one of them.
MOST_PACKED = 1000


class Figure(NamedTuple):
    """A picture that is told by ``alternative``; ``box`` is its left, bottom, right and top in points."""

    alternative: str
    box: tuple[float, float, float, float]


class Link(NamedTuple):
    """Words that open an address, as does a click on their ``box``."""

    address: str
    box: tuple[float, float, float, float]


class _Mark(NamedTuple):
    keep: int
    begins: tuple[str | Figure | Link, ...]


class Mark(_Mark):
    """Elements that begin, one in another, inside the first ``keep`` of those open before; −1 keeps all.

    Told apart by identity, so that pages are fast to compare.
    """

    __slots__ = ()
    __hash__ = object.__hash__
    __eq__ = object.__eq__

    def moved(self, dx: float, dy: float) -> Mark:
        """The same when the drawing is moved by points."""
        if all(isinstance(each, str) for each in self.begins):
            return self
        begins = []
        for each in self.begins:
            if not isinstance(each, str):
                left, bottom, right, top = each.box
                each = each._replace(box=(left + dx, bottom + dy, right + dx, top + dy))
            begins.append(each)
        return Mark(self.keep, tuple(begins))


PARAGRAPH = Mark(0, (P,))
# The items of a list that has labels: the first one, the following ones, what stands beside the label and under it.
FIRST_ITEM, NEXT_ITEM = Mark(0, (LIST, ITEM, LABEL)), Mark(1, (ITEM, LABEL))
ITEM_BODY, ITEM_PARAGRAPH = Mark(2, (BODY,)), Mark(3, (P,))
# Items without labels.
FIRST_CHOICE, NEXT_CHOICE = Mark(0, (PLAIN_LIST, ITEM, BODY)), Mark(1, (ITEM, BODY))
# The first cell of a row, and the others: of titles, which begin the table, and of texts.
HEADINGS = Mark(0, (TABLE, ROW, HEADING)), Mark(2, (HEADING,))
CELLS = Mark(1, (ROW, CELL)), Mark(2, (CELL,))
TITLE, CHAPTER, PART = Mark(0, (H1,)), Mark(0, (H2,)), Mark(0, (H3,))


GO_ON = Mark(0, ())
"""What follows is told with the paragraph before, or begins one."""


def picture_mark(alternative: str, left: float, bottom: float, wide: float, high: float = 0.0) -> Mark:
    """A picture told by a text; lengths in mm from the bottom left corner of the page, a square without ``high``."""
    box = (left * MM, bottom * MM, (left + wide) * MM, (bottom + (high or wide)) * MM)
    return Mark(0, (Figure(alternative, box),))


class Marks(tuple[Mark | None, ...]):
    """The marks of a page in reading order; None is a piece of marked content. Told apart by identity."""

    __slots__ = ()
    __hash__ = object.__hash__
    __eq__ = object.__eq__


class PageShape(NamedTuple):
    """A page but for its words: the numbers of the shared streams, 0 for its own, and the marks of both."""

    streams: tuple[int, ...]
    marks: tuple[Mark | Marks | None, ...]


class _Element:
    """An element being made; its pieces of content are ``(page, number)``."""

    __slots__ = ("inside", "kids", "kind", "number")

    def __init__(self, kind: str | Figure | Link, inside: _Element | None = None) -> None:
        self.kind = kind
        self.inside = inside
        self.kids: list[_Element | tuple[int, int]] = []
        self.number = 0
        if inside is not None:
            inside.kids.append(self)


class Stamp:
    """The objects of pages of one shape: their own streams, the pages, what each piece belongs to, the elements.

    The last two digits of their numbers are the same for all pages of this shape; the first ones come later.
    """

    def __init__(self, pages: Sequence[PageShape]) -> None:
        self.own = sum(page.streams.count(0) for page in pages)
        elements, parents = _tree(pages)
        self.hundreds = (self.own + 2 * len(pages) + 2 * len(elements)) // 100 + 1
        self._pages = range(self.own, self.own + len(pages))
        for number, element in enumerate(elements, start=self.own + 2 * len(pages)):
            element.number = number
        self.page_count = len(pages)
        links = [element for element in elements if isinstance(element.kind, Link)]
        # Each link has an object to click on behind the elements.
        self.links = dict(zip(count(elements[-1].number + 1), [link.number for link in links]))
        self._clicks = {element: click for click, element in self.links.items()}
        self.objects = [
            *self._page_texts(pages, links),
            *(f"[{' '.join([_ref(element.number) for element in each])}]" for each in parents),
            *(self._element_text(element) for element in elements),
            *(_click_text(link.kind, self._clicks[link.number]) for link in links),
        ]
        self.root = elements[0].number
        self._packets: dict[int, list[tuple[int, list[int], str]]] = {}

    def packets(self, length: int) -> list[tuple[int, list[int], str]]:
        """The objects to pack together when the first digits of numbers are so many, for :func:`filled`.

        Each packet is its first number, where each object begins and the last one ends, and its text.
        """
        found = self._packets.get(length)
        if found is None:
            found = self._packets[length] = []
            for start in range(0, len(self.objects), MOST_PACKED):
                texts = self.objects[start : start + MOST_PACKED]
                places = list(accumulate((_length(text, length) + 1 for text in texts), initial=0))
                found.append((self.own + start, places, "\n".join(texts) + "\n"))
        return found

    def _page_texts(self, pages: Sequence[PageShape], links: Sequence[_Element]) -> list[str]:
        found = []
        clicks = [""] * len(pages)
        for click, link in zip(self.links, links, strict=True):
            page = next(kid[0] for kid in link.kids if not isinstance(kid, _Element))
            clicks[page] += f"{_ref(click)} "
        own = iter(range(self.own))
        for number, shape, here in zip(self._pages, pages, clicks, strict=True):
            contents = " ".join([f"{stream} 0 R" if stream else _ref(next(own)) for stream in shape.streams])
            found.append(
                f"<</Type/Page/Parent {PAGES} 0 R/Resources {RESOURCES} 0 R/Tabs/S/StructParents {name(number)}"
                f"/Contents[{contents}]{f'/Annots[{here}]' if here else ''}>>"
            )
        return found

    def _element_text(self, element: _Element) -> str:
        """The element, with the page of its first piece of content."""
        kind = element.kind
        if isinstance(kind, Link):
            told = "/S/Link"
        elif isinstance(kind, Figure):
            box = " ".join(f"{edge:.0f}" for edge in kind.box)
            told = f"/S/Figure/Alt{spelled(kind.alternative)}/A<</O/Layout/BBox[{box}]>>"
        else:
            told = f"/S/{kind}{_ATTRIBUTES.get(kind, '')}"
        page = next((kid[0] for kid in element.kids if not isinstance(kid, _Element)), None)
        kids = []
        for kid in element.kids:
            if isinstance(kid, _Element):
                kids.append(_ref(kid.number))
            elif kid[0] == page:
                kids.append(str(kid[1]))
            else:
                kids.append(f"<</Type/MCR/Pg {_ref(self._pages[kid[0]])}/MCID {kid[1]}>>")
        if element.number in self._clicks:
            kids.append(f"<</Type/OBJR/Obj {_ref(self._clicks[element.number])}>>")
        inside = _ref(element.inside.number) if element.inside else f"{DOCUMENT} 0 R"
        where = "" if page is None else f"/Pg {_ref(self._pages[page])}"
        what = kids[0] if len(kids) == 1 else f"[{' '.join(kids)}]"
        return f"<<{told}/P {inside}{where}/K {what}>>"


PAGES, STRUCTURE, DOCUMENT, RESOURCES = 2, 3, 4, 5
"""The numbers of the objects that all pages and elements know."""


class Whole(NamedTuple):
    """The pages of one letter: their shape, the streams of their own, and the numbers of those that they share."""

    stamp: Stamp
    own: Sequence[bytes]
    shown: frozenset[int]


def _click_text(link: str | Figure | Link, number: int) -> str:
    assert isinstance(link, Link)
    place = " ".join(f"{edge:.2f}" for edge in link.box)
    return (
        f"<</Type/Annot/Subtype/Link/F 4/Rect[{place}]/Border[0 0 0]/StructParent {name(number)}"
        f"/Contents{spelled(link.address)}/A<</S/URI/URI({link.address})>>>>"
    )


def name(number: int) -> str:
    """The number of an object of a stamp, its first digits still open."""
    return f"{chr(_HUNDREDS + number // 100)}{number % 100:02d}"


def _ref(number: int) -> str:
    return f"{name(number)} 0 R"


def _length(text: str, digits: int) -> int:
    """The length that a text will have."""
    return len(text) + (digits - 1) * (len(text) - len(text.encode("ascii", "ignore")))


def filled(text: str, digits: Sequence[str]) -> str:
    """A text of a stamp with the first digits of each hundred of its numbers."""
    if len(digits) > 8:
        return text.translate(dict(enumerate(digits, start=_HUNDREDS)))
    for rank, each in enumerate(digits, start=_HUNDREDS):
        text = text.replace(chr(rank), each)
    return text


def spelled(text: str) -> str:
    """A text as a string of the file, whatever its signs."""
    if text.isascii() and not set(text) & set("()\\"):
        return f"({text})"
    return f"<FEFF{text.encode('utf-16-be').hex().upper()}>"


def _tree(pages: Sequence[PageShape]) -> tuple[list[_Element], list[list[_Element]]]:
    """The elements, each after the one that holds it, and for each page those that its pieces of content belong to."""
    root = _Element("Sect")
    elements, parents = [root], []
    inside = [root]
    for page, shape in enumerate(pages):
        found: list[_Element] = []
        for mark in flat(shape.marks):
            if mark is None:
                if len(inside) == 1:
                    inside.append(_Element(P, root))
                    elements.append(inside[-1])
                inside[-1].kids.append((page, len(found)))
                found.append(inside[-1])
                continue
            if mark is GO_ON:
                if inside[-1].kind != P or not found:
                    del inside[1:]
                continue
            if mark.keep >= 0:
                del inside[mark.keep + 1 :]
            for kind in mark.begins:
                if kind == UP:
                    inside.pop()
                    continue
                inside.append(_Element(kind, inside[-1]))
                elements.append(inside[-1])
        parents.append(found)
    return elements, parents


def flat(marks: Sequence[Mark | Marks | None]) -> list[Mark | None]:
    """The marks of a page with those of its shared parts among them."""
    return [each for mark in marks for each in (mark if isinstance(mark, Marks) else (mark,))]
