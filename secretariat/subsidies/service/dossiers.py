"""The files of a subsidy, the answers of its forms, and the dossier that is made of them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet, logo
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.bodies.reads.officers import officers_on
from secretariat.members.reads import member_count
from secretariat.store.attachments import LARGEST, content_of, keep, read_attached
from secretariat.store.store import Store
from secretariat.store.units import WriteUnit
from secretariat.subsidies.commands import SaveAnswers
from secretariat.subsidies.phrases import proposed_story
from secretariat.subsidies.reads import financial_year, papers, sheets
from secretariat.subsidies.records import Expense, Funder, Subsidy, SubsidyFile
from secretariat.subsidies.rows import Activity
from secretariat.subsidies.rows.papers import Dossier, Piece
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.papers import PAPERS, PROPOSED, READ_AT, SEVERAL, STORY, Paper
from secretariat.subsidies.service.base import SubsidyActions

if TYPE_CHECKING:
    from secretariat.subsidies.printing import Writer

YearFigures = Callable[[Session, int, datetime], tuple[bool, Mapping[str, int]]]
"""Whether the report of a year is frozen, and its figures: ``came``, ``events``, ``participations``."""
FrozenPaper = Callable[[Session, int], tuple[str, bytes] | None]


class DossierActions(SubsidyActions):
    """The report of the year stands above subsidies: its figures and its paper are given."""

    def __init__(self, store: Store, *, figures: YearFigures, frozen_paper: FrozenPaper) -> None:
        super().__init__(store)
        self._figures, self._frozen_paper = figures, frozen_paper

    def _activity(self, session: Session, year: int) -> Activity:
        is_frozen, told = self._figures(session, year, self._store.clock.now())
        return Activity(
            label=financial_year(session, year).label,
            is_frozen=is_frozen,
            members=told["came"],
            events=told["events"],
            participations=told["participations"],
        )

    def dossier(self, subsidy_id: int, step: StepKind | None = None) -> Dossier:
        """The papers of the request or of the final account; by default of the one in hand."""
        with self._store.read() as unit:
            sheet = sheets.sheet(unit.session, subsidy_id, self._today(unit))
            return papers.dossier(unit.session, sheet, step or sheet.row.dossier_step, self._activity)

    def save_answers(self, command: SaveAnswers) -> None:
        """A story that is left as it was proposed goes on following the figures. Raises ``Settled``."""
        with self._store.write("") as unit:
            unit.label(N_("“{title}”: answers recorded"), title=self._open_row(unit, command.subsidy_id).title)
            subsidy = unit.load(Subsidy, command.subsidy_id, command.version)
            answers = {**subsidy.answers, **command.answers}
            if story := command.answers.get(STORY):
                sheet = sheets.sheet(unit.session, subsidy.id, self._today(unit))
                proposed = proposed_story(sheet, self._activity(unit.session, sheet.row.year_to))
                answers[READ_AT] = PROPOSED if story.split() == proposed.split() else f"{sheet.kept:.2f}"
            subsidy.answers = answers

    def want_papers(self, subsidy_id: int, step: StepKind, wishes: Mapping[Paper, bool]) -> None:
        """Remember, for all subsidies of its funder, that it wants these papers or not."""
        with self._store.write("") as unit:
            funder = unit.get(Funder, unit.get(Subsidy, subsidy_id).funder_id)
            unit.label(N_("List of papers of {funder} changed"), funder=funder.name)
            told = {paper.value: is_wanted for paper, is_wanted in wishes.items()}
            funder.papers = {**funder.papers, step.value: funder.papers.get(step.value, {}) | told}

    def keep_files(
        self,
        subsidy_id: int,
        step: StepKind,
        paper: Paper,
        paths: Sequence[Path],
        expense_id: int | None = None,
        progress: Progress | None = None,
    ) -> None:
        """Keep files as a paper of a step, all or none. Raises ``Refusal``, ``EnvironmentFault``, ``Cancelled``."""
        from secretariat.documents.merging import is_pdf, safe_pdf

        files = [(path.name, read_attached(path, progress)) for path in paths]
        for name, content in files:
            if (is_pdf(content) or name.lower().endswith(".pdf")) and not safe_pdf(content):
                raise Refusal(N_("“{name}” is no readable PDF: save it again as a PDF, without a password."), name=name)
        self.keep(subsidy_id, step, paper, files, expense_id)

    def keep(
        self,
        subsidy_id: int,
        step: StepKind,
        paper: Paper,
        files: Sequence[tuple[str, bytes]],
        expense_id: int | None = None,
    ) -> None:
        """The same with names and bytes; what is there already is passed over. Raises ``Refusal``."""
        if paper not in PAPERS[step]:
            raise Refusal(N_("This paper is no part of this dossier: choose another kind."))
        if len(files) > 1 and paper not in SEVERAL:
            raise Refusal(N_("This paper is one file: choose one, or add them as other papers."))
        with self._store.write("") as unit:
            unit.label(N_("“{title}”: files added"), title=self._row(unit, subsidy_id).title)
            if expense_id is not None:
                unit.get(Expense, expense_id)
            if not self._keep(unit, subsidy_id, step, paper, files, expense_id) and files:
                raise Refusal(N_("“{file}” is in this dossier already."), file=files[0][0])

    def _keep(
        self,
        unit: WriteUnit,
        subsidy_id: int,
        step: StepKind,
        paper: Paper,
        files: Sequence[tuple[str, bytes]],
        expense_id: int | None = None,
    ) -> int:
        from mimetypes import guess_type

        held = unit.session.scalars(select(SubsidyFile).filter_by(subsidy_id=subsidy_id, step=step, paper=paper)).all()
        new = {sha256(content).hexdigest(): (name, content) for name, content in files}
        for old in held:
            if new.pop(old.digest, None) is None and paper not in SEVERAL:
                unit.delete(old)
        for name, content in new.values():
            kind = guess_type(name)[0] or "application/octet-stream"
            unit.add(
                SubsidyFile(
                    subsidy_id=subsidy_id,
                    step=step,
                    paper=paper,
                    expense_id=expense_id,
                    name=name,
                    digest=keep(unit.session, content, file_name=name, media_type=kind),
                    added_on=self._today(unit),
                )
            )
        return len(new)

    def file_content(self, file_id: int) -> bytes:
        """The bytes of a file of a subsidy."""
        with self._store.read() as unit:
            return content_of(unit.session, unit.get(SubsidyFile, file_id).digest)

    def remove_file(self, file_id: int) -> None:
        """Raises ``Refusal`` for a dossier that was sent."""
        with self._store.write("") as unit:
            file = unit.get(SubsidyFile, file_id)
            if file.paper is Paper.DOSSIER and self._row(unit, file.subsidy_id).step(file.step).done_on:
                raise Refusal(N_("This dossier was sent: it is kept as it was."))
            unit.label(N_("“{file}” taken off the subsidy"), file=file.name)
            unit.delete(file)

    def _writer(self, session: Session, dossier: Dossier) -> Writer:
        from secretariat.subsidies.printing import Writer

        today = dossier.sheet.row.today
        return Writer(
            dossier,
            association_sheet(session),
            logo(session),
            officers_on(session, today),
            member_count(session, today),
        )

    def gather(self, dossier: Dossier, progress: Progress | None = None) -> tuple[Piece, ...]:
        """The files of all papers that are there, wanted or not: read, or written now. Raises ``Cancelled``."""
        from secretariat.documents.merging import is_pdf, page_count, safe_pdf

        found: list[tuple[Paper, str, bytes, bool]] = []
        with self._store.read() as unit:
            session, writer = unit.session, self._writer(unit.session, dossier)
            for each in (each for each in dossier.papers if each.is_there):
                if each.kept:
                    found += ((each.paper, name, content_of(session, digest), False) for name, digest in each.kept)
                elif each.paper is not Paper.ACTIVITY:
                    found.append((each.paper, each.title, writer.paper(each.paper, each.title), True))
                elif frozen := self._frozen_paper(session, dossier.year):
                    found.append((each.paper, *frozen, False))
        pieces = []
        for at, (paper, name, content, is_own) in enumerate(found):
            if progress is not None:
                progress.update(at, len(found))
            safe = content if is_own else safe_pdf(content) if is_pdf(content) else b""
            pages = page_count(safe) if safe else 0
            pieces.append(Piece(paper=paper, name=name, content=content, shown=safe, pages=pages))
        return tuple(pieces)

    def save_dossier(
        self, subsidy_id: int, target: Path, step: StepKind | None = None, progress: Progress | None = None
    ) -> list[str]:
        """Write the dossier as one PDF or else a ZIP, by the target's ending; the lines of what is left to supply.

        Until its step is dated, a copy stays with the subsidy, 25 MB at most: what was sent is the last one. Nothing is
        sent, and no step is done by it. Raises ``Refusal``, ``EnvironmentFault``, ``Cancelled``.
        """
        from secretariat.subsidies.printing.packing import as_pdf, as_zip

        dossier = self.dossier(subsidy_id, step)
        if not dossier.wanted:
            raise Refusal(N_("Tick one paper at least."))
        pieces = self.gather(dossier, progress)
        if target.suffix.lower() == ".pdf":
            with self._store.read() as unit:
                writer = self._writer(unit.session, dossier)
            content, left = as_pdf(dossier, pieces, writer.left)
        else:
            content, left = as_zip(dossier, pieces)
        with replacing(target) as file:
            file.write_bytes(content)
        row = dossier.sheet.row
        if not self._store.is_read_only and not row.step(dossier.step).done_on and len(content) <= LARGEST:
            with self._store.write(N_("“{title}”: dossier saved"), title=row.title) as unit:
                self._keep(unit, row.id, dossier.step, Paper.DOSSIER, [(target.name, content)])
        return left
