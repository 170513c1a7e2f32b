"""Test where a word that is wider than the line is split."""

import pytest

from secretariat.pdf.text_wrapping import break_lines


@pytest.mark.parametrize("width_mm", [60, 90, 120])
def test_a_web_address_is_split_after_a_slash(width_mm: int) -> None:
    address = "https://www.helloasso.com/associations/les-petits-judokas/adhesions/saison-2026-2027"
    lines = ["".join(text for _face, text in line) for line in break_lines(address, 9.0, width_mm)]
    assert "".join(lines) == address
    assert {line[-1] for line in lines[:-1]} == {"/"}
