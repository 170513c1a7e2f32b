"""Test that every character of a text reaches the page, whichever font or subset holds it."""

from __future__ import annotations

import io

import pytest

from secretariat.pdf.writer import PdfWriter
from tests.helpers.pdf.pdf_samples import texts

pytestmark = pytest.mark.quick

ALPHABETS = [
    chr(code) for first, last in ((0xC0, 0x17F), (0x391, 0x3A1), (0x410, 0x44F)) for code in range(first, last)
]


def _page_with(lines: list[str]) -> str:
    file = io.BytesIO()
    with PdfWriter(file, title="Essai", author="Arvenne Numérique", invariant=True) as document:
        canvas = document.new_canvas()
        for rank, line in enumerate(lines):
            canvas.draw_text(20, 20 + rank * 8, line)
        document.add_page(canvas)
    return texts(file.getvalue())[0]


def test_more_characters_than_one_font_subset_holds_are_all_printed() -> None:
    lines = ["".join(ALPHABETS[start : start + 40]) for start in range(0, len(ALPHABETS), 40)]
    assert _page_with(lines * 2).splitlines() == lines * 2


def test_parentheses_and_backslashes_are_printed() -> None:
    line = "Parenthèses (a(b), \\n et \\) ensemble"
    assert _page_with([line]).strip() == line


def test_unbreakable_and_ordinary_spaces_both_separate_printed_words() -> None:
    assert _page_with(["n°\u00a012 n° 12"]).split() == ["n°", "12", "n°", "12"]
