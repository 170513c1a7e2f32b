"""Write the « certificat de réalisation » that funders require for each trainee."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.core.progress import Progress
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, Strip, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import INK_SOFT, MARGIN, PANEL, TEXT_WIDTH
from secretariat.pdf.table_layout import PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.writer import PdfWriter, create_pdf

__all__ = ["TraineeCertificate", "TrainingCertificates", "PdfColumn", "write_certificates"]


@dataclass(frozen=True, slots=True, kw_only=True)
class TraineeCertificate:
    """Hold one trainee's data: ``facts`` are (label, value) pairs, ``half_days`` rows of formatted cells."""

    facts: Sequence[tuple[str, str]]
    half_days: Sequence[Sequence[str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class TrainingCertificates:
    """Hold a training's certificates and their common texts.

    ``opening`` precedes the facts; ``undertaking`` and ``dated`` precede the signature. ``columns`` describe the table
    of half-days.
    """

    letterhead: Letterhead
    title: str
    opening: str
    columns: tuple[PdfColumn, ...]
    undertaking: str
    dated: str
    signatory: DocumentSignatory
    certificates: Sequence[TraineeCertificate]


def write_certificates(target: Target, document: TrainingCertificates, *, progress: Progress | None = None) -> int:
    """Write the training certificates as one PDF, each on a new page, and return the page count.

    Raises ``PdfWriteError``; can be cancelled through ``progress``.
    """
    with create_pdf(target, title=document.title, author=document.letterhead.name) as pdf:
        for done, certificate in enumerate(document.certificates, start=1):
            write_block_pages(pdf, document.letterhead, document.title, _build_blocks(pdf, document, certificate))
            pdf.end_section()
            if progress is not None:
                progress.update(done, len(document.certificates))
        return pdf.page_count


def _build_blocks(pdf: PdfWriter, document: TrainingCertificates, certificate: TraineeCertificate) -> tuple[Block, ...]:
    facts: list[Strip] = []
    for label, value in certificate.facts:
        facts += paragraph(label, size=9.0, pitch=4.6, fill=INK_SOFT, keeps_with_next=True)
        facts += [*paragraph(value, size=11.5, pitch=5.6, face=Face.SEMIBOLD), gap(2.2)]
    shape = PdfTableLayout(document.columns, size=9.0, pitch=4.4)
    header = add_background(shape.build_header(document.columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
    ending = (
        gap(6.0),
        *paragraph(document.undertaking, size=8.5, pitch=4.2, fill=INK_SOFT, keeps_with_next=True),
        gap(5.0),
        *paragraph(document.dated, keeps_with_next=True),
        *build_signature_strips(pdf, (document.signatory,), signing_height=22.0),
    )
    return (
        Block((*build_heading_strips(document.title, wide=TEXT_WIDTH), *paragraph(document.opening), gap(4.0), *facts)),
        Block((gap(2.0),)),
        Block(tuple(strip for cells in certificate.half_days for strip in shape.build_row(cells)), header=header),
        Block(ending),
    )
