"""Record in a PDF which pages start a sheet of paper, and arrange pages on two-sided sheets.

Pages count from 1. The list travels in the file, so a saved, stored or enclosed document prints like a new one.

See docs/design/mail.md#printing.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterable, Sequence

_KEY = b"/SecretariatFrontPages"
_TWO_SIDED = b"/Duplex/DuplexFlipLongEdge"
_PAGE_ARRAY = re.compile(rb"\s*\[(?P<numbers>[\d\s]*)\]")
_PAGE_NUMBER = re.compile(rb"\b[1-9]\d{0,6}\b")


def prefers_one_sided(front_pages: Sequence[int], page_count: int) -> bool:
    """Return whether to propose one-sided printing. Only one continuous document follows the printer's default."""
    return len(front_pages) > 1 or page_count == 1


def asks_for_two_sides(content: bytes) -> bool:
    """Return whether a PDF of this program is made for a two-sided printer, like cards with their backs."""
    return _TWO_SIDED + _KEY in content


def format_viewer_preferences(front_pages: Sequence[int], page_count: int, *, is_two_sided: bool = False) -> bytes:
    """Return the PDF catalog entry that holds the front pages, with the standard print settings for other programs."""
    duplex = b"/Duplex/Simplex" if prefers_one_sided(front_pages, page_count) else b""
    if is_two_sided:
        duplex = _TWO_SIDED
    numbers = b" ".join([b"%d" % page for page in front_pages])
    return b"/ViewerPreferences<</DisplayDocTitle true/PrintScaling/None%b%b[%b]>>" % (duplex, _KEY, numbers)


def read_front_pages(content: bytes, page_count: int) -> list[int]:
    """Return the pages that start a sheet, in order; only page 1 for a PDF from another program.

    The bytes are searched rather than parsed, so an external file needs no sandbox.
    """
    pages = {1}
    # The document's own catalog comes after any PDF that it embeds.
    position = content.rfind(_KEY)
    if position >= 0 and (array := _PAGE_ARRAY.match(content, position + len(_KEY))):
        numbers = map(int, _PAGE_NUMBER.findall(array["numbers"]))
        pages.update(number for number in numbers if number <= page_count)
    return sorted(pages)


def arrange_two_sided(pages: Iterable[int], front_pages: Sequence[int]) -> list[int | None]:
    """Return the page to print on each side, front then back, with None for a blank back between two documents.

    ``pages`` may skip some, even the first page of a document.
    """
    sides: list[int | None] = []
    previous_document = 0
    for page in pages:
        document = bisect_right(front_pages, page)
        if document != previous_document and len(sides) % 2:
            sides.append(None)
        sides.append(page)
        previous_document = document
    return sides
