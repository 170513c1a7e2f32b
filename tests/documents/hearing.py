"""Reads a PDF as a screen reader does, by its structure, and checks what PDF/UA asks of it."""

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
_INSIDE = {"/LI": "/L", "/Lbl": "/LI", "/LBody": "/LI", "/TR": "/Table", "/TH": "/TR", "/TD": "/TR"}


class Heard(NamedTuple):
    """An element with content of its own: its kind, the kinds around it from outside in, and what is said."""

    kind: str
    around: tuple[str, ...]
    text: str


def _check_archive(data: bytes, reader: pypdf.PdfReader) -> None:
    """What veraPDF once found wrong of PDF/A: resources that pages inherit, streams without the end of a line."""
    assert reader.trailer["/Root"]["/OutputIntents"]
    assert "/Resources" not in reader.trailer["/Root"]["/Pages"]
    assert data.count(b"endstream\nendobj") == data.count(b"\nendstream\nendobj")


def hear(data: bytes) -> list[Heard]:
    """What is said, in order; fails where something is neither said nor an ornament, or said twice."""
    reader = pypdf.PdfReader(io.BytesIO(data))
    root = reader.trailer["/Root"]
    assert root["/MarkInfo"]["/Marked"]
    assert root["/Lang"] == "fr-FR"
    assert root["/ViewerPreferences"]["/DisplayDocTitle"]
    metadata = root["/Metadata"].get_data().decode()
    assert "<pdfuaid:part>1</pdfuaid:part>" in metadata
    assert reader.metadata is not None
    assert reader.metadata.title
    _check_archive(data, reader)
    pages = {page.indirect_reference.idnum: number for number, page in enumerate(reader.pages)}
    marked = [_marked(page) for page in reader.pages]
    numbers = root["/StructTreeRoot"]["/ParentTree"]["/Nums"]
    parents = {int(numbers[at]): numbers[at + 1] for at in range(0, len(numbers), 2)}
    assert sorted(parents) == list(parents)
    said = _said(data)
    found: list[Heard] = []
    seen: set[tuple[int, int]] = set()

    clicks = {click.idnum for page in reader.pages for click in page.get("/Annots", [])}

    def walk(reference: Any, inside: Any, around: tuple[str, ...]) -> None:
        element = reference.get_object()
        kind = str(element["/S"])
        assert element.raw_get("/P") == inside
        assert _INSIDE.get(kind, around[-1] if around else "") == (around[-1] if around else "")
        kids = element.get("/K", [])
        texts = []
        for kid in kids if isinstance(kids, list) else [element.raw_get("/K")]:
            thing = kid.get_object()
            if isinstance(thing, dict) and "/S" in thing:
                walk(kid, reference, (*around, kind))
                continue
            if isinstance(thing, dict) and thing["/Type"] == "/OBJR":
                click = thing["/Obj"]
                assert click["/Contents"]
                assert parents[int(click["/StructParent"])] == reference
                clicks.discard(thing.raw_get("/Obj").idnum)
                continue
            page = (thing if isinstance(thing, dict) else element).raw_get("/Pg")
            place = pages[page.idnum], int(thing["/MCID"] if isinstance(thing, dict) else thing)
            assert place not in seen
            seen.add(place)
            belongs = parents[int(page.get_object()["/StructParents"])].get_object()
            assert belongs[place[1]] == reference
            texts.append(said[place[0]].get(place[1], ""))
        if kind == "/Figure":
            assert element["/Alt"].strip()
            texts = [str(element["/Alt"])]
        if kind == "/Table":
            widths = {len(row.get_object()["/K"]) for row in kids}
            assert len(widths) == 1, "rows of a table have as many cells as its titles"
        if texts:
            found.append(Heard(kind[1:], tuple(each[1:] for each in around), "".join(texts)))

    tree = root.raw_get("/StructTreeRoot")
    walk(tree.get_object().raw_get("/K"), tree, ())
    assert seen == {(page, number) for page, marks in enumerate(marked) for number in marks}
    assert not clicks, "links outside the structure"
    level = 0
    for each in found:
        if each.kind[0] == "H":
            assert int(each.kind[1]) <= level + 1
            level = int(each.kind[1])
    return found


def _marked(page: pypdf.PageObject) -> list[int]:
    """The pieces of marked content of a page; whatever is painted outside them is an ornament."""
    inside: list[str | int] = []
    found: list[int] = []
    stream = ContentStream(page["/Contents"], page.pdf)
    for operands, operator in stream.operations:
        if operator in (b"BMC", b"BDC"):
            assert not inside, "marked content inside marked content"
            if operands[0] == "/Artifact":
                inside.append("ornament")
            else:
                inside.append(int(operands[1]["/MCID"]))
                found.append(int(operands[1]["/MCID"]))
        elif operator == b"EMC":
            inside.pop()
        elif operator in _PAINTING:
            assert inside, (operands, operator)
    assert not inside
    assert len(set(found)) == len(found)
    return found


def _said(data: bytes) -> list[dict[int, str]]:
    """The text of each piece of marked content of each page, as PDFium reads it."""
    document = pypdfium2.PdfDocument(data)
    found = []
    for page in document:
        said: dict[int, str] = {}
        text_page = page.get_textpage()
        for thing in _texts(page):
            number = pdfium.FPDFPageObj_GetMarkedContentID(thing)
            length = pdfium.FPDFTextObj_GetText(thing, text_page, None, 0)
            buffer = ctypes.create_string_buffer(length)
            pdfium.FPDFTextObj_GetText(thing, text_page, ctypes.cast(buffer, ctypes.POINTER(ctypes.c_ushort)), length)
            said[number] = said.get(number, "") + buffer.raw[:-2].decode("utf-16-le")
        found.append(said)
    document.close()
    return found


def _texts(page: pypdfium2.PdfPage) -> Iterator[Any]:
    for rank in range(pdfium.FPDFPage_CountObjects(page)):
        thing = pdfium.FPDFPage_GetObject(page, rank)
        if pdfium.FPDFPageObj_GetType(thing) == pdfium.FPDF_PAGEOBJ_TEXT:
            yield thing
