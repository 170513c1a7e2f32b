"""Manage a grant's files and form answers, and assemble them into a dossier."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.db.attachments import (
    MAX_ATTACHMENT_SIZE,
    load_attachment_content,
    read_attachment_file,
    store_attachment,
)
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_association_detail, load_logo
from secretariat.features.committees.queries.officers_and_declarations import load_officers
from secretariat.features.grants.commands import SaveGrantAnswers
from secretariat.features.grants.models import Expense, Funder, Grant, GrantFile
from secretariat.features.grants.queries import dossier_readiness, grant_details, load_financial_year
from secretariat.features.grants.report_figures import load_grant_year_figures
from secretariat.features.grants.rows import YearActivitySummary
from secretariat.features.grants.rows.dossier import DossierFile, GrantDossier
from secretariat.features.grants.rules import GrantStepKind
from secretariat.features.grants.rules.dossier_documents_and_questions import (
    DOCUMENTS_BY_STEP,
    MULTI_FILE_KINDS,
    PROPOSED,
    REVIEWED_COST_KEY,
    STORY_KEY,
    GrantDocumentKind,
)
from secretariat.features.grants.service.base_service import GrantServiceBase
from secretariat.features.grants.text import draft_grant_narrative
from secretariat.features.members.queries import count_active_members
from secretariat.features.reports.service import render_frozen_report

if TYPE_CHECKING:
    from secretariat.features.grants.documents import DossierPdfWriter


class GrantDossierActions(GrantServiceBase):
    """Manage grant dossiers."""

    def _load_activity(self, session: Session, year: int) -> YearActivitySummary:
        is_frozen, counts = load_grant_year_figures(session, year, self._store.clock.now())
        return YearActivitySummary(
            label=load_financial_year(session, year).label,
            is_frozen=is_frozen,
            members=counts["came"],
            events=counts["events"],
            participations=counts["participations"],
        )

    def dossier(self, subsidy_id: int, step: GrantStepKind | None = None) -> GrantDossier:
        """Load the document checklist of a grant's application or report; by default the current one."""
        with self._store.read() as unit:
            detail = grant_details.load_grant_detail(unit.session, subsidy_id, self._today(unit))
            return dossier_readiness.load_grant_dossier(
                unit.session, detail, step or detail.row.dossier_step, self._load_activity
            )

    def save_answers(self, command: SaveGrantAnswers) -> None:
        """Save the form answers of a grant. Raises ``GrantSettledError``.

        A narrative left as drafted keeps being regenerated from the figures.
        """
        with self._store.write("") as unit:
            unit.label(N_("“{title}”: answers recorded"), title=self._load_editable_row(unit, command.subsidy_id).title)
            grant = unit.load(Grant, command.subsidy_id, command.version)
            answers = {**grant.answers, **command.answers}
            if story := command.answers.get(STORY_KEY):
                detail = grant_details.load_grant_detail(unit.session, grant.id, self._today(unit))
                proposed = draft_grant_narrative(detail, self._load_activity(unit.session, detail.row.year_to))
                answers[REVIEWED_COST_KEY] = (
                    PROPOSED if story.split() == proposed.split() else f"{detail.actual_cost:.2f}"
                )
            grant.answers = answers

    def set_required_documents(
        self, subsidy_id: int, step: GrantStepKind, requirements: Mapping[GrantDocumentKind, bool]
    ) -> None:
        """Save which documents the funder requires for a step. Applies to all of that funder's grants."""
        with self._store.write("") as unit:
            funder = unit.get(Funder, unit.get(Grant, subsidy_id).funder_id)
            unit.label(N_("List of papers of {funder} changed"), funder=funder.name)
            stored = {document_kind.value: is_wanted for document_kind, is_wanted in requirements.items()}
            funder.papers = {**funder.papers, step.value: funder.papers.get(step.value, {}) | stored}

    def attach_files(
        self,
        subsidy_id: int,
        step: GrantStepKind,
        document_kind: GrantDocumentKind,
        paths: Sequence[Path],
        expense_id: int | None = None,
        progress: Progress | None = None,
    ) -> None:
        """Read files from disk and attach all or none of them to a grant's dossier.

        Raises ``UserError`` or ``InfrastructureError``, and can be cancelled.
        """
        from secretariat.pdf.merge_and_sanitize import is_pdf, sanitize_pdf

        files = [(path.name, read_attachment_file(path, progress)) for path in paths]
        for name, content in files:
            if (is_pdf(content) or name.lower().endswith(".pdf")) and not sanitize_pdf(content):
                raise UserError(
                    N_("“{name}” is no readable PDF: save it again as a PDF, without a password."), name=name
                )
        self.attach_contents(subsidy_id, step, document_kind, files, expense_id)

    def attach_contents(
        self,
        subsidy_id: int,
        step: GrantStepKind,
        document_kind: GrantDocumentKind,
        files: Sequence[tuple[str, bytes]],
        expense_id: int | None = None,
    ) -> None:
        """Attach (name, content) pairs to a grant's dossier, skipping those already attached.

        Raises ``UserError`` if none is new or they do not fit the document kind.
        """
        if document_kind not in DOCUMENTS_BY_STEP[step]:
            raise UserError(N_("This paper is no part of this dossier: choose another kind."))
        if len(files) > 1 and document_kind not in MULTI_FILE_KINDS:
            raise UserError(N_("This paper is one file: choose one, or add them as other papers."))
        with self._store.write("") as unit:
            unit.label(N_("“{title}”: files added"), title=self._load_row(unit, subsidy_id).title)
            if expense_id is not None:
                unit.get(Expense, expense_id)
            if not self._store_files(unit, subsidy_id, step, document_kind, files, expense_id) and files:
                raise UserError(N_("“{file}” is in this dossier already."), file=files[0][0])

    def _store_files(
        self,
        unit: WriteUnit,
        subsidy_id: int,
        step: GrantStepKind,
        document_kind: GrantDocumentKind,
        files: Sequence[tuple[str, bytes]],
        expense_id: int | None = None,
    ) -> int:
        from mimetypes import guess_type

        existing = unit.session.scalars(
            select(GrantFile).filter_by(subsidy_id=subsidy_id, step=step, paper=document_kind)
        ).all()
        new = {sha256(content).hexdigest(): (name, content) for name, content in files}
        for old in existing:
            if new.pop(old.digest, None) is None and document_kind not in MULTI_FILE_KINDS:
                unit.delete(old)
        for name, content in new.values():
            media_type = guess_type(name)[0] or "application/octet-stream"
            unit.add(
                GrantFile(
                    subsidy_id=subsidy_id,
                    step=step,
                    paper=document_kind,
                    expense_id=expense_id,
                    name=name,
                    digest=store_attachment(unit.session, content, file_name=name, media_type=media_type),
                    added_on=self._today(unit),
                )
            )
        return len(new)

    def file_content(self, file_id: int) -> bytes:
        """Return the content of a file attached to a grant."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(GrantFile, file_id).digest)

    def remove_file(self, file_id: int) -> None:
        """Remove a file from a grant. Raises ``UserError`` for the copy of a dossier that was sent."""
        with self._store.write("") as unit:
            file = unit.get(GrantFile, file_id)
            if (
                file.paper is GrantDocumentKind.DOSSIER
                and self._load_row(unit, file.subsidy_id).step(file.step).done_on
            ):
                raise UserError(N_("This dossier was sent: it is kept as it was."))
            unit.label(N_("“{file}” taken off the subsidy"), file=file.name)
            unit.delete(file)

    def _build_writer(self, session: Session, dossier: GrantDossier) -> DossierPdfWriter:
        from secretariat.features.grants.documents import DossierPdfWriter

        today = dossier.detail.row.today
        return DossierPdfWriter(
            dossier,
            load_association_detail(session),
            load_logo(session),
            load_officers(session, today),
            count_active_members(session, today),
        )

    def collect_dossier_files(self, dossier: GrantDossier, progress: Progress | None = None) -> tuple[DossierFile, ...]:
        """Load or generate the files of all available documents of a dossier, required or not.

        Can be cancelled through ``progress``.
        """
        from secretariat.pdf.merge_and_sanitize import count_pdf_pages, is_pdf, sanitize_pdf

        sources: list[tuple[GrantDocumentKind, str, bytes, bool]] = []
        with self._store.read() as unit:
            session, writer = unit.session, self._build_writer(unit.session, dossier)
            for document in (candidate for candidate in dossier.documents if candidate.is_available):
                if document.files:
                    sources += (
                        (document.kind, name, load_attachment_content(session, digest), False)
                        for name, digest in document.files
                    )
                elif document.kind is not GrantDocumentKind.ACTIVITY:
                    sources.append(
                        (document.kind, document.title, writer.render_document(document.kind, document.title), True)
                    )
                elif frozen := render_frozen_report(session, dossier.year):
                    sources.append((document.kind, *frozen, False))
        files = []
        for index, (document_kind, name, content, is_generated) in enumerate(sources):
            if progress is not None:
                progress.update(index, len(sources))
            safe = content if is_generated else sanitize_pdf(content) if is_pdf(content) else b""
            pages = count_pdf_pages(safe) if safe else 0
            files.append(DossierFile(kind=document_kind, name=name, content=content, preview_pdf=safe, pages=pages))
        return tuple(files)

    def save_dossier(
        self, subsidy_id: int, target: Path, step: GrantStepKind | None = None, progress: Progress | None = None
    ) -> list[str]:
        """Write a dossier as a PDF or ZIP, by the target's suffix, and return the items still to supply.

        Until the step is marked as sent, the latest copy (25 MB at most) is archived with the grant. Sends nothing and
        completes no step. Raises ``UserError`` or ``InfrastructureError``, and can be cancelled.
        """
        from secretariat.features.grants.documents.dossier_bundle import build_dossier_pdf, build_dossier_zip

        dossier = self.dossier(subsidy_id, step)
        if not dossier.required_documents:
            raise UserError(N_("Tick one paper at least."))
        files = self.collect_dossier_files(dossier, progress)
        if target.suffix.lower() == ".pdf":
            with self._store.read() as unit:
                writer = self._build_writer(unit.session, dossier)
            content, pending = build_dossier_pdf(dossier, files, writer.render_checklist)
        else:
            content, pending = build_dossier_zip(dossier, files)
        with write_atomically(target) as file:
            file.write_bytes(content)
        row = dossier.detail.row
        if not self._store.is_read_only and not row.step(dossier.step).done_on and len(content) <= MAX_ATTACHMENT_SIZE:
            with self._store.write(N_("“{title}”: dossier saved"), title=row.title) as unit:
                self._store_files(unit, row.id, dossier.step, GrantDocumentKind.DOSSIER, [(target.name, content)])
        return pending
