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


def read_tagged_elements(data: bytes) -> list[TaggedElement]:
    """Return the elements in reading order; fail if content is tagged twice, or is neither tagged nor an artifact."""
    reader = pypdf.PdfReader(io.BytesIO(data))
    root = reader.trailer["/Root"]
    assert root["/MarkInfo"]["/Marked"]
    assert root["/Lang"] == "fr-FR"
    assert root["/ViewerPreferences"]["/DisplayDocTitle"]
    metadata = root["/Metadata"].get_data().decode()
    assert "<pdfuaid:part>1</pdfuaid:part>" in metadata
    assert reader.metadata is not None
    assert reader.metadata.title
    _check_pdf_a(data, reader)
    pages = {page.indirect_reference.idnum: number for number, page in enumerate(reader.pages)}
    marked = [_read_marked_content_ids(page) for page in reader.pages]
    numbers = root["/StructTreeRoot"]["/ParentTree"]["/Nums"]
    parents = {int(numbers[index]): numbers[index + 1] for index in range(0, len(numbers), 2)}
    assert sorted(parents) == list(parents)
    page_texts = _read_marked_texts(data)
    elements: list[TaggedElement] = []
    seen: set[tuple[int, int]] = set()

    annotation_ids = {click.idnum for page in reader.pages for click in page.get("/Annots", [])}

    def walk(reference: Any, parent: Any, around: tuple[str, ...]) -> None:
        element = reference.get_object()
        kind = str(element["/S"])
        assert element.raw_get("/P") == parent
        assert _REQUIRED_PARENT.get(kind, around[-1] if around else "") == (around[-1] if around else "")
        kids = element.get("/K", [])
        texts = []
        for kid in kids if isinstance(kids, list) else [element.raw_get("/K")]:
            pdf_object = kid.get_object()
            if isinstance(pdf_object, dict) and "/S" in pdf_object:
                walk(kid, reference, (*around, kind))
                continue
            if isinstance(pdf_object, dict) and pdf_object["/Type"] == "/OBJR":
                annotation = pdf_object["/Obj"]
                assert annotation["/Contents"]
                assert parents[int(annotation["/StructParent"])] == reference
                annotation_ids.discard(pdf_object.raw_get("/Obj").idnum)
                continue
            page = (pdf_object if isinstance(pdf_object, dict) else element).raw_get("/Pg")
            content_key = pages[page.idnum], int(pdf_object["/MCID"] if isinstance(pdf_object, dict) else pdf_object)
            assert content_key not in seen
            seen.add(content_key)
            page_parents = parents[int(page.get_object()["/StructParents"])].get_object()
            assert page_parents[content_key[1]] == reference
            texts.append(page_texts[content_key[0]].get(content_key[1], ""))
        if kind == "/Figure":
            assert element["/Alt"].strip()
            texts = [str(element["/Alt"])]
        if kind == "/Table":
            widths = {len(row.get_object()["/K"]) for row in kids}
            assert len(widths) == 1, "rows of a table have as many cells as its titles"
        if texts:
            elements.append(TaggedElement(kind[1:], tuple(tag[1:] for tag in around), "".join(texts)))

    tree = root.raw_get("/StructTreeRoot")
    walk(tree.get_object().raw_get("/K"), tree, ())
    assert seen == {(page, number) for page, marks in enumerate(marked) for number in marks}
    assert not annotation_ids, "links outside the structure"
    level = 0
    for tagged in elements:
        if tagged.kind[0] == "H":
            assert int(tagged.kind[1]) <= level + 1
            level = int(tagged.kind[1])
    return elements


def _read_marked_content_ids(page: pypdf.PageObject) -> list[int]:
    """Return a page's marked-content ids, checking that everything else painted is an artifact."""
    inside: list[str | int] = []
    content_ids: list[int] = []
    stream = ContentStream(page["/Contents"], page.pdf)
    for operands, operator in stream.operations:
        if operator in (b"BMC", b"BDC"):
            assert not inside, "marked content inside marked content"
            if operands[0] == "/Artifact":
                inside.append("ornament")
            else:
                inside.append(int(operands[1]["/MCID"]))
                content_ids.append(int(operands[1]["/MCID"]))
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
