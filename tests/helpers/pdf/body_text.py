"""Read the text of a PDF without its headers and footers."""

from __future__ import annotations

import pypdfium2
import pypdfium2.raw as pdfium


def extract_body_text(pdf: bytes) -> str:
    """Return the text on one line, so that a sentence is found even when it continues on the next page."""
    words = []
    with pypdfium2.PdfDocument(pdf) as document:
        for page in document:
            for item in list(page.get_objects(max_depth=1)):
                if _is_header_or_footer(item):
                    page.remove_obj(item)
            words += page.get_textpage().get_text_bounded().split()
    return " ".join(words)


def _is_header_or_footer(item: pypdfium2.PdfObject) -> bool:
    """Return whether the PDF marks an object as a pagination artifact, the only kind of mark that has a subtype."""
    marks = (pdfium.FPDFPageObj_GetMark(item, rank) for rank in range(pdfium.FPDFPageObj_CountMarks(item)))
    return any(pdfium.FPDFPageObjMark_GetParamValueType(mark, b"Subtype") for mark in marks)
