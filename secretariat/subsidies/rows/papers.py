"""What is shown of a dossier."""

from __future__ import annotations

from dataclasses import dataclass, replace

from secretariat.subsidies.rows import SubsidySheet
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.papers import Paper, Readiness


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperRow:
    """One paper of a dossier: where it comes from, and what it ``lacks``.

    ``kept`` are the names and digests of its files; the program writes one that has none, unless it is not there.
    """

    paper: Paper
    title: str
    detail: str
    readiness: Readiness
    is_wanted: bool = True
    lacks: tuple[str, ...] = ()
    kept: tuple[tuple[str, str], ...] = ()

    @property
    def id(self) -> Paper:
        return self.paper

    @property
    def is_there(self) -> bool:
        return self.readiness not in (Readiness.MISSING, Readiness.AWAITED, Readiness.TO_FREEZE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Dossier:
    """The papers of a step. ``story`` is the one that was read, else the one proposed; ``year`` that of the report."""

    sheet: SubsidySheet
    step: StepKind
    papers: tuple[PaperRow, ...]
    story: str
    year: int
    representative: str
    remark: str

    @property
    def wanted(self) -> tuple[PaperRow, ...]:
        return tuple(each for each in self.papers if each.is_wanted)

    @property
    def substance(self) -> Dossier:
        """Itself without the copy that saving it leaves: the same as long as its papers are."""
        files = tuple(each for each in self.sheet.files if each.paper is not Paper.DOSSIER)
        return replace(self, sheet=replace(self.sheet, files=files))


@dataclass(frozen=True, slots=True, kw_only=True)
class Piece:
    """One file of a dossier. ``shown`` is its PDF as the program may show it, empty for any other file."""

    paper: Paper
    name: str
    content: bytes
    shown: bytes
    pages: int
