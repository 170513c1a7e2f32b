"""Write a numbered one-page attestation: statement, facts, terms and signatories."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.pdf.accessibility_tags import TITLE
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import write_block_pages
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import INK_SOFT, MARGIN, TEXT_WIDTH
from secretariat.pdf.writer import create_pdf

_INSET = 8.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Attestation:
    """Hold an attestation's content. ``facts`` are (title, text) pairs; the first is its subject, printed larger."""

    letterhead: Letterhead
    title: str
    number: str
    statement: str
    facts: tuple[tuple[str, str], ...]
    terms: tuple[str, ...]
    place_and_date: str
    signatories: tuple[DocumentSignatory, ...]


def write_attestation(target: Target, attestation: Attestation) -> int:
    """Write the attestation as a PDF and return its page count. Raises ``PdfWriteError``."""
    head, title = attestation.letterhead, f"{attestation.title} · {attestation.number}"
    strips = [
        *paragraph(attestation.title, size=22.0, pitch=14.0, face=Face.BOLD, mark=TITLE),
        *paragraph(attestation.number, size=14.0, pitch=7.0, face=Face.SEMIBOLD, fill=head.accent),
        gap(8.0),
        *paragraph(attestation.statement, size=11.0, pitch=5.6),
        gap(6.0),
    ]
    x, wide = MARGIN + _INSET, TEXT_WIDTH - 2 * _INSET
    for rank, (name, text) in enumerate(attestation.facts):
        size = 11.0 if rank else 16.0
        strips += paragraph(name, x=x, wide=wide, size=8.5, pitch=4.4, fill=INK_SOFT, keeps_with_next=True)
        strips += [*paragraph(text, x=x, wide=wide, size=size, pitch=size * 0.48, face=Face.SEMIBOLD), gap(3.5)]
    strips.append(gap(3.0))
    for text in attestation.terms:
        strips += [*paragraph(text, size=9.5, pitch=4.8), gap(1.5)]
    with create_pdf(target, title=title, author=head.name) as pdf:
        strips += [gap(6.0), *paragraph(attestation.place_and_date, x=120.0, wide=70.0, keeps_with_next=True)]
        strips += build_signature_strips(pdf, attestation.signatories, signing_height=18.0)
        return write_block_pages(pdf, head, title, (Block(tuple(strips)),))
