"""One page that attests something under a number: a statement, its facts, its terms, who signs."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.documents.blocks import Block, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.signatures import Signatory, signature_strips
from secretariat.documents.stacked import write_stacked
from secretariat.documents.structure import TITLE
from secretariat.documents.styles import INK_SOFT, MARGIN, TEXT_WIDTH
from secretariat.documents.target import Target

_INSET = 8.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Attestation:
    """``facts`` are titles with their texts; the first one is what is attested, and stands out."""

    letterhead: Letterhead
    title: str
    number: str
    statement: str
    facts: tuple[tuple[str, str], ...]
    terms: tuple[str, ...]
    place_and_date: str
    signatories: tuple[Signatory, ...]


def write_attestation(target: Target, attestation: Attestation) -> int:
    """Write it and return its number of pages; raises ``CannotWrite``."""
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
    with new_paper(target, title=title, author=head.name) as paper:
        strips += [gap(6.0), *paragraph(attestation.place_and_date, x=120.0, wide=70.0, keeps_with_next=True)]
        strips += signature_strips(paper, attestation.signatories, room=18.0)
        return write_stacked(paper, head, title, (Block(tuple(strips)),))
