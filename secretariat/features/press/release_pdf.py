"""Write a press release on the letterhead, shrinking the text to fit one page if possible."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial

from secretariat.core.i18n import _
from secretariat.pdf.accessibility_tags import CHAPTER, TITLE
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, PlacedBox, Strip, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import paginate_document, write_block_pages
from secretariat.pdf.styles import HAIRLINE, INK_SOFT, MARGIN, TEXT_WIDTH, WARNING
from secretariat.pdf.writer import create_pdf

_SIZES = (11.0, 10.0, 9.5)


@dataclass(frozen=True, slots=True, kw_only=True)
class PressReleaseContent:
    """Hold a release's content in print order. ``notes`` are (title, text) pairs: boilerplate and press contact."""

    dateline: str
    embargo: str
    title: str
    lead: tuple[str, ...]
    paragraphs: tuple[str, ...]
    quote: str
    quoted: str
    notes: tuple[tuple[str, str], ...]


def write_release(target: Target, head: Letterhead, release: PressReleaseContent) -> int:
    """Write the press release as a PDF and return its page count. Raises ``PdfWriteError``."""
    with create_pdf(target, title=release.title, author=head.name) as pdf:
        tries = ([Block(tuple(_lay_out_release(release, head.accent, size)))] for size in _SIZES)
        return write_block_pages(
            pdf, head, release.title, min(tries, key=lambda blocks: len(paginate_document(pdf, blocks)))
        )


def _lay_out_release(release: PressReleaseContent, accent: str, size: float) -> list[Strip]:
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
        strips += [strip._replace(boxes=(PlacedBox(MARGIN, 0.0, 1.0, strip.height, fill=accent),)) for strip in lines]
    if release.notes:
        strips.append(Strip(8.0, boxes=(PlacedBox(MARGIN, 7.0, TEXT_WIDTH, 0.3, fill=HAIRLINE),), keeps_with_next=True))
    for title, text in release.notes:
        strips += [gap(3.0), *paragraph(title, size=9.5, face=Face.BOLD, keeps_with_next=True, mark=CHAPTER)]
        strips += paragraph(text, size=9.5, pitch=4.7)
    return strips
