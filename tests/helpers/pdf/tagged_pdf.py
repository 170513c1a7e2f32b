"""Read a PDF by its structure tree, like a screen reader, and check PDF/UA requirements."""

from __future__ import annotations

import ctypes
import io
from collections.abc import Iterator
from typing import Any, NamedTuple

import pypdf
import pypdfium2
import pypdfium2.raw as pdfium
from pypdf.generic import ContentStream

_PAINTING = {
    b"Tj",
    b"TJ",
    b"'",
    b'"',
    b"S",
    b"s",
    b"f",
    b"F",
    b"f*",
    b"B",
    b"B*",
    b"b",
    b"b*",
    b"Do",
    b"sh",
    b"INLINE IMAGE",
}
_REQUIRED_PARENT = {"/LI": "/L", "/Lbl": "/LI", "/LBody": "/LI", "/TR": "/Table", "/TH": "/TR", "/TD": "/TR"}


class TaggedElement(NamedTuple):
    """Hold a structure element's tag, its ancestors' tags (outermost first) and its text."""

    kind: str
    around: tuple[str, ...]
    text: str


def _check_pdf_a(data: bytes, reader: pypdf.PdfReader) -> None:
    """Check PDF/A faults that veraPDF once reported: inherited resources, streams without a final newline."""
    assert reader.trailer["/Root"]["/OutputIntents"]
    assert "/Resources" not in reader.trailer["/Root"]["/Pages"]
    assert data.count(b"endstream\nendobj") == data.count(b"\nendstream\nendobj")


def _check_catalogue(reader: pypdf.PdfReader) -> None:
    """Check that the document declares its tags, its language, its title and PDF/UA."""
    root = reader.trailer["/Root"]
    assert root["/MarkInfo"]["/Marked"]
    assert root["/Lang"] == "fr-FR"
    assert root["/ViewerPreferences"]["/DisplayDocTitle"]
    metadata = root["/Metadata"].get_data().decode()
    assert "<pdfuaid:part>1</pdfuaid:part>" in metadata
    assert reader.metadata is not None
    assert reader.metadata.title


def _check_heading_levels(elements: list[TaggedElement]) -> None:
    """Check that no heading skips a level."""
    previous_level = 0
    for element in elements:
        if element.kind.startswith("H"):
            level = int(element.kind[1])
            assert level <= previous_level + 1
            previous_level = level


class _StructureWalker:
    """Collect the elements of a structure tree, checking each against its parent and its page."""

    def __init__(self, data: bytes, reader: pypdf.PdfReader) -> None:
        self.elements: list[TaggedElement] = []
        self.seen_content: set[tuple[int, int]] = set()  # (page number, marked-content id)
        self.unseen_annotation_ids = {link.idnum for page in reader.pages for link in page.get("/Annots", [])}
        self._page_numbers = {page.indirect_reference.idnum: number for number, page in enumerate(reader.pages)}
        self._page_texts = _read_marked_texts(data)

        # The parent tree is a flat list of keys and values, which must be sorted by key.
        numbers = reader.trailer["/Root"]["/StructTreeRoot"]["/ParentTree"]["/Nums"]
        self._parents = {int(numbers[index]): numbers[index + 1] for index in range(0, len(numbers), 2)}
        assert sorted(self._parents) == list(self._parents)

    def walk(self, reference: Any, parent: Any, around: tuple[str, ...]) -> None:
        element = reference.get_object()
        kind = str(element["/S"])
        assert element.raw_get("/P") == parent
        if kind in _REQUIRED_PARENT:
            assert around[-1:] == (_REQUIRED_PARENT[kind],)

        kids = element.get("/K", [])
        texts = []
        for kid in kids if isinstance(kids, list) else [element.raw_get("/K")]:
            child = kid.get_object()
            if not isinstance(child, dict):
                texts.append(self._read_content(reference, element.raw_get("/Pg"), int(child)))
            elif "/S" in child:
                self.walk(kid, reference, (*around, kind))
            elif child["/Type"] == "/OBJR":
                self._check_annotation(reference, child)
            else:
                texts.append(self._read_content(reference, child.raw_get("/Pg"), int(child["/MCID"])))

        if kind == "/Figure":
            assert element["/Alt"].strip()
            texts = [str(element["/Alt"])]
        if kind == "/Table":
            widths = {len(row.get_object()["/K"]) for row in kids}
            assert len(widths) == 1, "rows of a table have as many cells as its titles"
        if texts:
            self.elements.append(TaggedElement(kind[1:], tuple(tag[1:] for tag in around), "".join(texts)))

    def _check_annotation(self, parent: Any, object_reference: Any) -> None:
        annotation = object_reference["/Obj"]
        assert annotation["/Contents"]
        assert self._parents[int(annotation["/StructParent"])] == parent
        self.unseen_annotation_ids.discard(object_reference.raw_get("/Obj").idnum)

    def _read_content(self, parent: Any, page: Any, content_id: int) -> str:
        """Return the text of marked content, checking that it belongs to ``parent`` alone."""
        page_number = self._page_numbers[page.idnum]
        assert (page_number, content_id) not in self.seen_content
        self.seen_content.add((page_number, content_id))

        page_parents = self._parents[int(page.get_object()["/StructParents"])].get_object()
        assert page_parents[content_id] == parent
        return self._page_texts[page_number].get(content_id, "")


def read_tagged_elements(data: bytes) -> list[TaggedElement]:
    """Return the elements in reading order; fail if content is tagged twice, or is neither tagged nor an artifact."""
    reader = pypdf.PdfReader(io.BytesIO(data))
    _check_catalogue(reader)
    _check_pdf_a(data, reader)

    marked_content = set()
    for page_number, page in enumerate(reader.pages):
        marked_content |= {(page_number, content_id) for content_id in _read_marked_content_ids(page)}

    walker = _StructureWalker(data, reader)
    tree = reader.trailer["/Root"].raw_get("/StructTreeRoot")
    walker.walk(tree.get_object().raw_get("/K"), tree, ())

    assert walker.seen_content == marked_content
    assert not walker.unseen_annotation_ids, "links outside the structure"
    _check_heading_levels(walker.elements)
    return walker.elements


def _read_marked_content_ids(page: pypdf.PageObject) -> list[int]:
    """Return a page's marked-content ids, checking that everything else painted is an artifact."""
    inside: list[str | int] = []
    content_ids: list[int] = []
    stream = ContentStream(page["/Contents"], page.pdf)

    for operands, operator in stream.operations:
        if operator in (b"BMC", b"BDC"):
            assert not inside, "marked content inside marked content"
            if operands[0] == "/Artifact":
                inside.append("artifact")
            else:
                _tag, properties = operands
                inside.append(int(properties["/MCID"]))
                content_ids.append(int(properties["/MCID"]))
        elif operator == b"EMC":
            inside.pop()
        elif operator in _PAINTING:
            assert inside, (operands, operator)

    assert not inside
    assert len(set(content_ids)) == len(content_ids)
    return content_ids


def _read_marked_texts(data: bytes) -> list[dict[int, str]]:
    """Return ``{marked-content id: text}`` for each page, as read by PDFium."""
    document = pypdfium2.PdfDocument(data)
    page_texts = []
    for page in document:
        texts: dict[int, str] = {}
        text_page = page.get_textpage()
        for pdf_object in _iter_text_objects(page):
            number = pdfium.FPDFPageObj_GetMarkedContentID(pdf_object)
            length = pdfium.FPDFTextObj_GetText(pdf_object, text_page, None, 0)
            buffer = ctypes.create_string_buffer(length)
            pdfium.FPDFTextObj_GetText(
                pdf_object, text_page, ctypes.cast(buffer, ctypes.POINTER(ctypes.c_ushort)), length
            )
            texts[number] = texts.get(number, "") + buffer.raw[:-2].decode("utf-16-le")
        page_texts.append(texts)
    document.close()
    return page_texts


def _iter_text_objects(page: pypdfium2.PdfPage) -> Iterator[Any]:
    for rank in range(pdfium.FPDFPage_CountObjects(page)):
        pdf_object = pdfium.FPDFPage_GetObject(page, rank)
        if pdfium.FPDFPageObj_GetType(pdf_object) == pdfium.FPDF_PAGEOBJ_TEXT:
            yield pdf_object
