"""A press release on the paper of the association, on one page where a size of type allows it."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial

from secretariat.base.i18n import _
from secretariat.documents.blocks import Block, PlacedBox, Strip, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.stacked import laid_out, write_stacked
from secretariat.documents.structure import CHAPTER, TITLE
from secretariat.documents.styles import HAIRLINE, INK_SOFT, MARGIN, TEXT_WIDTH, WARNING
from secretariat.documents.target import Target

_SIZES = (11.0, 10.0, 9.5)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleasePaper:
    """From top to bottom; ``notes`` are titled paragraphs below a rule: who the association is, and who answers."""

    dateline: str
    embargo: str
    title: str
    lead: tuple[str, ...]
    paragraphs: tuple[str, ...]
    quote: str
    quoted: str
    notes: tuple[tuple[str, str], ...]


def write_release(target: Target, head: Letterhead, release: ReleasePaper) -> int:
    """Write it; how many pages. Raises ``CannotWrite``."""
    with new_paper(target, title=release.title, author=head.name) as paper:
        tries = ([Block(tuple(_strips(release, head.accent, size)))] for size in _SIZES)
        return write_stacked(paper, head, release.title, min(tries, key=lambda blocks: len(laid_out(paper, blocks))))


def _strips(release: ReleasePaper, accent: str, size: float) -> list[Strip]:
    pitch = size / 2
    strips = paragraph(" · ".join((_("Press release"), release.dateline)), size=10.0, face=Face.SEMIBOLD, fill=accent)
    if release.embargo:
        strips += [gap(1.0), *paragraph(release.embargo, size=10.0, face=Face.BOLD, fill=WARNING)]
    strips += [gap(5.0), *paragraph(release.title, size=19.0, pitch=8.6, face=Face.BOLD, mark=TITLE), gap(2.0)]
    for face, texts in ((Face.SEMIBOLD, release.lead), (Face.REGULAR, release.paragraphs)):
        for text in texts:
            strips += [gap(3.0), *paragraph(text, size=size, pitch=pitch, face=face)]
    if release.quote:
        inset = partial(paragraph, x=MARGIN + 6.0, wide=TEXT_WIDTH - 12.0)
        lines = inset(release.quote, size=size, pitch=pitch, face=Face.ITALIC)
        lines += inset(release.quoted, size=9.5, pitch=5.4, fill=INK_SOFT)
        strips.append(gap(5.0))
        strips += [each._replace(boxes=(PlacedBox(MARGIN, 0.0, 1.0, each.height, fill=accent),)) for each in lines]
    if release.notes:
        strips.append(Strip(8.0, boxes=(PlacedBox(MARGIN, 7.0, TEXT_WIDTH, 0.3, fill=HAIRLINE),), keeps_with_next=True))
    for title, text in release.notes:
        strips += [gap(3.0), *paragraph(title, size=9.5, face=Face.BOLD, keeps_with_next=True, mark=CHAPTER)]
        strips += paragraph(text, size=9.5, pitch=4.7)
    return strips
