"""A printed list of what a screen shows: its columns, its rows, nothing cut."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.progress import Progress
from secretariat.documents.blocks import Block
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.styles import MARGIN, PANEL
from secretariat.documents.tables import Align, Column, TableShape, roomy, shaded
from secretariat.documents.target import Target

__all__ = ["Align", "Column", "Listing", "write_listing"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Listing:
    """What to print; cells are formatted texts, one per column. ``notes`` stand under the title."""

    letterhead: Letterhead
    title: str
    columns: tuple[Column, ...]
    rows: Sequence[Sequence[str]]
    notes: tuple[str, ...] = ()
    is_landscape: bool = False


def write_listing(
    target: Target, listing: Listing, *, progress: Progress | None = None, invariant: bool = False
) -> int:
    """Write the list and return its number of pages; raises ``CannotWrite`` and ``Cancelled``."""
    head, is_wide = listing.letterhead, listing.is_landscape
    with new_paper(target, title=listing.title, author=head.name, invariant=invariant, is_landscape=is_wide) as paper:
        page = paper.ink()
        wide = page.width - 2 * MARGIN
        columns = roomy(listing.columns, listing.rows, wide=wide)
        shape = TableShape(columns, wide=wide, tallest=page.height - 80)
        header = shaded(shape.header(columns), left=MARGIN, wide=wide, fill=PANEL)
        rows = tuple(strip for cells in listing.rows for strip in shape.row(cells))
        blocks = (Block(tuple(heading_strips(listing.title, listing.notes, wide=wide))), Block(rows, header=header))
        return write_stacked(paper, head, listing.title, blocks, progress=progress)
