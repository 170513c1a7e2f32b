"""The « certificat de réalisation »: what whoever funds a training asks for, one for each trainee."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.progress import Progress
from secretariat.documents.blocks import Block, Strip, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import Paper, new_paper
from secretariat.documents.signatures import Signatory, signature_strips
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.styles import INK_SOFT, MARGIN, PANEL, TEXT_WIDTH
from secretariat.documents.tables import Column, TableShape, shaded
from secretariat.documents.target import Target

__all__ = ["Certificate", "Certificates", "Column", "write_certificates"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificate:
    """What is certified of one trainee: ``facts`` are ``(label, value)``, ``half_days`` rows of formatted cells."""

    facts: Sequence[tuple[str, str]]
    half_days: Sequence[Sequence[str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificates:
    """The certificates of one training, with what all of them say: ``opening`` before the facts, ``undertaking`` and
    ``dated`` before the signature; ``columns`` are those of the half-days."""

    letterhead: Letterhead
    title: str
    opening: str
    columns: tuple[Column, ...]
    undertaking: str
    dated: str
    signatory: Signatory
    each: Sequence[Certificate]


def write_certificates(target: Target, document: Certificates, *, progress: Progress | None = None) -> int:
    """Write each certificate from a page of its own; the number of pages. Raises ``CannotWrite`` and ``Cancelled``."""
    with new_paper(target, title=document.title, author=document.letterhead.name) as paper:
        for done, certificate in enumerate(document.each, start=1):
            write_stacked(paper, document.letterhead, document.title, _blocks(paper, document, certificate))
            paper.end_section()
            if progress is not None:
                progress.update(done, len(document.each))
        return paper.page_count


def _blocks(paper: Paper, document: Certificates, certificate: Certificate) -> tuple[Block, ...]:
    facts: list[Strip] = []
    for label, value in certificate.facts:
        facts += paragraph(label, size=9.0, pitch=4.6, fill=INK_SOFT, keeps_with_next=True)
        facts += [*paragraph(value, size=11.5, pitch=5.6, face=Face.SEMIBOLD), gap(2.2)]
    shape = TableShape(document.columns, size=9.0, pitch=4.4)
    header = shaded(shape.header(document.columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
    ending = (
        gap(6.0),
        *paragraph(document.undertaking, size=8.5, pitch=4.2, fill=INK_SOFT, keeps_with_next=True),
        gap(5.0),
        *paragraph(document.dated, keeps_with_next=True),
        *signature_strips(paper, (document.signatory,), room=22.0),
    )
    return (
        Block((*heading_strips(document.title, wide=TEXT_WIDTH), *paragraph(document.opening), gap(4.0), *facts)),
        Block((gap(2.0),)),
        Block(tuple(strip for cells in certificate.half_days for strip in shape.row(cells)), header=header),
        Block(ending),
    )
