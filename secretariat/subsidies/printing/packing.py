"""The pieces of a dossier in one ZIP or one PDF, with the list of what is still to supply."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from io import BytesIO
from pathlib import PurePosixPath
from zipfile import ZIP_DEFLATED, ZipFile

from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.documents.merging import bound
from secretariat.subsidies.phrases.papers import fault_line, left_line, printed_faults
from secretariat.subsidies.rows.papers import Dossier, Piece
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.papers import SEVERAL, Paper, Readiness

_LONGEST_STEM = 50


def _plain(text: str) -> str:
    """What the site of any funder takes for a name."""
    return re.sub(r"[^a-z0-9]+", "-", fold(text))[:_LONGEST_STEM].strip("-")


def dossier_name(dossier: Dossier, ending: str) -> str:
    """« demande-numerique-responsable-2027.zip »."""
    return f"{_stems(dossier)[Paper.FORM]}-{_plain(dossier.sheet.row.title)}{ending}"


def _stems(dossier: Dossier) -> dict[Paper, str]:
    stems = _(
        "request account statutes officers accounts auditor activity budget bank power convention proof story paper"
    ).split()
    del stems[dossier.step is StepKind.REQUEST]
    return dict(zip(Paper, stems, strict=False))


def named_pieces(dossier: Dossier, pieces: Sequence[Piece]) -> dict[str, Piece]:
    """Those that are wanted by their names, « 01-demande.pdf »; a paper that is missing keeps its number."""
    stems, named = _stems(dossier), {}
    for number, paper in enumerate(dossier.wanted, 1):
        for piece in (each for each in pieces if each.paper is paper.paper):
            own, stem = PurePosixPath(piece.name.replace("/", "-")), f"{number:02}-{stems[piece.paper]}"
            stem += f"-{_plain(own.stem)}".rstrip("-") if piece.paper in SEVERAL else ""
            ending = ".pdf" if piece.shown else f".{_plain(own.suffix)}".rstrip(".")
            names = (f"{stem}{f'-{rank}' * (rank > 1)}{ending}" for rank in range(1, len(pieces) + 1))
            named[next(name for name in names if name not in named)] = piece
    return named


def left_to_supply(dossier: Dossier) -> list[str]:
    """A line for each fault of the figures, then for each paper that is wanted and not ready, under its number."""
    papers = (
        f"{number:02} · {left_line(paper)}"
        for number, paper in enumerate(dossier.wanted, 1)
        if paper.readiness is not Readiness.READY
    )
    return [*map(fault_line, printed_faults(dossier)), *papers]


def as_zip(dossier: Dossier, pieces: Sequence[Piece]) -> tuple[bytes, list[str]]:
    """The archive, and the lines of its « 00-a-fournir.txt »; files that were added are in it as they came."""
    made, left = BytesIO(), left_to_supply(dossier)
    with ZipFile(made, "w", ZIP_DEFLATED) as archive:
        if left:
            text = "\r\n".join((" · ".join((_("Still to supply"), dossier.sheet.row.title)), "", *left, ""))
            archive.writestr(_("00-to-supply.txt"), text.encode("utf-8-sig"))
        for name, piece in named_pieces(dossier, pieces).items():
            archive.writestr(name, piece.content)
    return made.getvalue(), left


def as_pdf(
    dossier: Dossier, pieces: Sequence[Piece], first_page: Callable[[Sequence[str]], bytes]
) -> tuple[bytes, list[str]]:
    """One PDF, and the lines of its ``first_page``, which also names the files that are no PDF."""
    made, named = BytesIO(), named_pieces(dossier, pieces).values()
    left = left_to_supply(dossier)
    left += (_("“{name}” is no readable PDF: send it apart.", name=each.name) for each in named if not each.shown)
    bound(made, [*([first_page(left)] if left else []), *(each.shown for each in named if each.shown)])
    return made.getvalue(), left
