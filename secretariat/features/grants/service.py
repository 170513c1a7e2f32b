"""Provide the grants service, with one method per user action."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import check_amount
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.db.attachments import (
    MAX_ATTACHMENT_SIZE,
    load_attachment_content,
    read_attachment_file,
    store_attachment,
)
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_association_detail, load_logo, load_year_starting_in
from secretariat.features.committees.queries.officers import load_officers
from secretariat.features.grants.awards import give_up, set_award
from secretariat.features.grants.checks import build_field_error, check_grant_year, check_granted, check_step_date
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveActionBudget,
    SaveGrant,
    SaveGrantAnswers,
    SaveGrantInstalment,
    SetGrantStepDates,
    ShareExpenses,
)
from secretariat.features.grants.expense_shares import load_claims, resolve_shares, set_shares
from secretariat.features.grants.instalments import (
    check_instalment,
    choose_given_up_with_notice,
    fill_instalment_step,
    find_instalment,
)
from secretariat.features.grants.models import ExpenseShare, Funder, Grant, GrantFile, GrantStep
from secretariat.features.grants.mutations import check_amounts, copy_budget, save_grant_record, set_budget
from secretariat.features.grants.payments import check_changeable, record_grant_payment
from secretariat.features.grants.queries import book, dossier_readiness
from secretariat.features.grants.queries.activity_figures import load_grant_year_figures
from secretariat.features.grants.queries.grant_detail import load_grant_detail
from secretariat.features.grants.queries.grants import (
    get_grant_row,
    load_activity_season,
    load_grant_deadlines,
    load_grants,
)
from secretariat.features.grants.queries.overview import load_grants_overview
from secretariat.features.grants.rows import (
    DossierFile,
    GrantDeadline,
    GrantDetail,
    GrantDossier,
    GrantRow,
    GrantsOverview,
    GrantStepRow,
    YearActivitySummary,
)
from secretariat.features.grants.rules import (
    AHEAD_DAYS,
    DOCUMENTS_BY_STEP,
    MULTI_FILE_KINDS,
    QUESTIONS,
    REVIEWED_COST_KEY,
    STORY_KEY,
    UNEDITED_DRAFT,
    ZERO,
    AidType,
    GrantDocumentKind,
    GrantStatus,
    GrantStepKind,
    format_reviewed_cost,
)
from secretariat.features.grants.text import draft_grant_narrative
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.mutations import delete_transaction
from secretariat.features.ledger.recording import withdraw_transaction
from secretariat.features.members.queries.members import count_active_members
from secretariat.features.reports.printing import render_frozen_report

if TYPE_CHECKING:
    from secretariat.features.grants.documents import DossierPdfWriter
    from secretariat.importing.proposal import ColumnProposal, PointedColumns

N_("Expense “{label}” recorded")  # stays translated for the history of older files

# The step that must be dated no later than each other one.
_PREVIOUS_STEPS = {
    GrantStepKind.DECISION: GrantStepKind.REQUEST,
    GrantStepKind.CONVENTION: GrantStepKind.DECISION,
    GrantStepKind.REPORT: GrantStepKind.DECISION,
}


class GrantSettledError(UserError):
    """Raised on changing a grant whose financial report was sent and whose payments were received."""


class GrantServiceBase(BaseService):
    """Provide the grant lookups shared by all grant actions."""

    def _load_row(self, unit: ReadUnit, subsidy_id: int) -> GrantRow:
        return get_grant_row(load_grants(unit.session, self._today(unit)), subsidy_id)

    def _load_editable_row(self, unit: ReadUnit, subsidy_id: int) -> GrantRow:
        row = self._load_row(unit, subsidy_id)
        if row.standing is GrantStatus.SETTLED:
            raise GrantSettledError(N_("This grant is closed. To edit it, first clear the date its report was sent."))
        return row

    @contextmanager
    def _protect_reported_shares(self, unit: ReadUnit, subsidy_id: int) -> Iterator[None]:
        """Raise ``GrantSettledError`` if the block lowers an expense share that another grant has reported."""
        reported = [
            other
            for other in load_grants(unit.session, self._today(unit))
            if other.id != subsidy_id and other.step(GrantStepKind.REPORT).done_on
        ]
        claims_before = [(row, load_claims(unit, row)) for row in reported]

        yield

        for row, before in claims_before:
            after = load_claims(unit, row)
            if any(after.get(id_, 0) < claim for id_, claim in before.items()):
                raise GrantSettledError(
                    N_(
                        "This share of the expense is in the report on “{title}” sent to {funder}. To reduce it, "
                        "first clear the date that report was sent."
                    ),
                    title=row.title,
                    funder=row.funder,
                )


class ExpenseActions(GrantServiceBase):
    """Manage an action's budget and its shares of the ledger's expenses, in which double claims can be detected."""

    def save_budget(self, command: SaveActionBudget) -> None:
        """Set the budget of a grant's action for a financial year.

        Raises ``ValidationError`` or ``GrantSettledError``.
        """
        with self._store.write() as unit:
            row = self._load_editable_row(unit, command.subsidy_id)
            unit.label(N_("“{title}”: budget recorded"), title=row.title)
            check_grant_year(row, command.year)

            for category_id, amount in command.amounts.items():
                try:
                    check_amount(amount or ZERO, row.currency)
                except UserError as error:
                    raise ValidationError({str(category_id): error}) from error

            unit.touch(unit.load(Grant, row.id, command.version))
            set_budget(unit, row.action_id, command.year, command.amounts)

    def copy_last_year_budget(self, subsidy_id: int) -> None:
        """Copy last year's budget of a grant's action. Raises ``UserError`` if there is nothing to copy."""
        with self._store.write(N_("Previous year’s budget copied")) as unit:
            row = self._load_editable_row(unit, subsidy_id)
            has_copied = copy_budget(unit, unit.get(Grant, row.id))
            if not has_copied:
                raise UserError(N_("There is nothing left to copy from the previous year’s budget."))

    def share_expenses(self, command: ShareExpenses) -> None:
        """Charge expenses of the ledger to actions. This is allowed in a locked period, since no account changes.

        Raises ``UserError``, ``ValidationError`` or ``GrantSettledError``.
        """
        with self._store.write() as unit, self._protect_reported_shares(unit, command.subsidy_id):
            row = self._load_editable_row(unit, command.subsidy_id)
            unit.label(N_("“{title}”: expenses recorded"), title=row.title)
            charged, others = book.load_costs(unit.session, row)
            years = {cost.id: cost.year for cost in (*charged, *others)}

            if not command.expense_ids:
                raise UserError(N_("Tick at least one expense."))
            if not years.keys() >= set(command.expense_ids):
                raise UserError(N_("This expense is no longer in {years}. Check the list again."), years=row.years)

            percents = resolve_shares(unit, row, command.shares)
            for expense_id in command.expense_ids:
                unit.touch(unit.load(Transaction, expense_id, command.version))
                set_shares(unit, expense_id, years[expense_id], percents, replaces=command.replaces)

    def remove_expense(self, subsidy_id: int, expense_id: int) -> None:
        """Take an expense off a grant's action; its transaction stays in the ledger. Raises ``GrantSettledError``."""
        with self._store.write() as unit, self._protect_reported_shares(unit, subsidy_id):
            row = self._load_editable_row(unit, subsidy_id)
            session = unit.session
            unit.label(N_("“{title}”: expense removed"), title=row.title)

            for file in session.scalars(select(GrantFile).filter_by(expense_id=expense_id, subsidy_id=row.id)).all():
                file.expense_id = None

            shares = select(ExpenseShare).filter_by(expense_id=expense_id, action_id=row.action_id)
            for share in session.scalars(shares).all():
                unit.delete(share)
            unit.touch(unit.get(Transaction, expense_id))

    def propose_expense_columns(self, file: Path, progress: Progress | None = None) -> ColumnProposal:
        """Read a spreadsheet of expenses, and return its columns for review. Raises ``UnreadableFileError``."""
        from secretariat.features.grants.expense_import import propose_expense_columns
        from secretariat.formats.sandboxed_readers import open_table

        table = open_table(file, progress=progress)
        return propose_expense_columns(table.headers, [table_row.cells for table_row in table.rows])

    def import_expenses(
        self,
        subsidy_id: int,
        file: Path,
        progress: Progress | None = None,
        account_id: int | None = None,
        pointed: PointedColumns | None = None,
    ) -> int:
        """Import all or none of the expenses in a spreadsheet, and return their number.

        A line that is not in the ledger is paid from ``account_id``, by default the bank. The grant's action gets the
        percentage that other actions leave, and the planned amounts as its budget. Raises ``UserError`` or
        ``InfrastructureError``, and can be cancelled.
        """
        from secretariat.features.grants.expense_charging import charge_imported_expenses
        from secretariat.features.grants.expense_import import parse_expense_table
        from secretariat.formats.sandboxed_readers import open_table

        table = open_table(file, progress=progress)
        with (
            self._store.write(N_("Expenses imported from “{file}”. Check their shares."), file=file.name) as unit,
            self._protect_reported_shares(unit, subsidy_id),
        ):
            row = self._load_editable_row(unit, subsidy_id)
            cells = [table_row.cells for table_row in table.rows]
            lines = parse_expense_table(table.headers, cells, row, table.title, pointed)
            charge_imported_expenses(unit, row, lines, account_id, file)
            return len(lines)


class _DossierSource(NamedTuple):
    kind: GrantDocumentKind
    name: str
    content: bytes
    is_generated: bool = False


class GrantDossierActions(GrantServiceBase):
    """Manage grant dossiers."""

    def _load_activity(self, session: Session, year: int) -> YearActivitySummary:
        is_frozen, counts = load_grant_year_figures(session, year, self._store.clock.now())
        return YearActivitySummary(
            label=load_year_starting_in(session, year).label,
            is_frozen=is_frozen,
            members=counts["came"],
            events=counts["events"],
            participations=counts["participations"],
        )

    def dossier(self, subsidy_id: int, step: GrantStepKind | None = None) -> GrantDossier:
        """Load the document checklist of a grant's application or report; by default the current one.

        Raises ``NotFoundError`` for an unknown grant.
        """
        with self._store.read() as unit:
            detail = load_grant_detail(unit.session, subsidy_id, self._today(unit))
            return dossier_readiness.load_grant_dossier(
                unit.session, detail, step or detail.row.dossier_step, self._load_activity
            )

    def save_answers(self, command: SaveGrantAnswers) -> None:
        """Save the form answers of a grant. Raises ``GrantSettledError``.

        A narrative left as drafted keeps being regenerated from the figures.
        """
        with self._store.write() as unit:
            unit.label(N_("“{title}”: answers recorded"), title=self._load_editable_row(unit, command.subsidy_id).title)
            grant = unit.load(Grant, command.subsidy_id, command.version)
            answers = {**grant.answers, **command.answers}

            if story := command.answers.get(STORY_KEY):
                detail = load_grant_detail(unit.session, grant.id, self._today(unit))
                season = load_activity_season(unit.session, detail.row)
                proposed = draft_grant_narrative(detail, self._load_activity(unit.session, season))
                is_unedited = story.split() == proposed.split()
                answers[REVIEWED_COST_KEY] = UNEDITED_DRAFT if is_unedited else format_reviewed_cost(detail.actual_cost)
            grant.answers = answers

    def set_required_documents(
        self, subsidy_id: int, step: GrantStepKind, requirements: Mapping[GrantDocumentKind, bool]
    ) -> None:
        """Save which documents the funder requires for a step. Applies to all of that funder's grants."""
        with self._store.write() as unit:
            funder = unit.get(Funder, unit.get(Grant, subsidy_id).funder_id)
            unit.label(N_("List of documents for {funder} changed"), funder=funder.name)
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
        from secretariat.pdf.enclosures import is_pdf, sanitize_pdf

        files = [(path.name, read_attachment_file(path, progress)) for path in paths]
        for name, content in files:
            if (is_pdf(content) or name.lower().endswith(".pdf")) and not sanitize_pdf(content):
                raise UserError(
                    N_("“{name}” is not a readable PDF. Save it again as a PDF, without a password."), name=name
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
            raise UserError(N_("This type of document is not part of this grant file. Choose another type."))
        if len(files) > 1 and document_kind not in MULTI_FILE_KINDS:
            raise UserError(N_("This document takes a single file. Choose one, or add them as “Other document”."))

        with self._store.write() as unit:
            unit.label(N_("“{title}”: files added"), title=self._load_row(unit, subsidy_id).title)
            if expense_id is not None:
                unit.get(Transaction, expense_id)  # fails if it has been deleted

            new_count = self._store_files(unit, subsidy_id, step, document_kind, files, expense_id)
            if files and not new_count:
                first_name, _content = files[0]
                raise UserError(N_("“{file}” is already in this grant file."), file=first_name)

    def _store_files(
        self,
        unit: WriteUnit,
        subsidy_id: int,
        step: GrantStepKind,
        document_kind: GrantDocumentKind,
        files: Sequence[tuple[str, bytes]],
        expense_id: int | None = None,
    ) -> int:
        """Store the files that are new, and return their number. For a kind with one file, they replace the old one."""
        existing = unit.session.scalars(
            select(GrantFile).filter_by(subsidy_id=subsidy_id, step=step, paper=document_kind)
        ).all()
        new = {sha256(content).hexdigest(): (name, content) for name, content in files}

        for old in existing:
            if old.digest in new:
                del new[old.digest]
            elif document_kind not in MULTI_FILE_KINDS:
                unit.delete(old)

        for name, content in new.values():
            media_type = guess_media_type(name)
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
        with self._store.write() as unit:
            file = unit.get(GrantFile, file_id)
            is_saved_copy = file.paper is GrantDocumentKind.DOSSIER
            if is_saved_copy and self._load_row(unit, file.subsidy_id).step(file.step).done_on:
                raise UserError(N_("This grant file was sent and can no longer be changed."))
            unit.label(N_("“{file}” removed from the grant"), file=file.name)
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

    @document_language()
    def collect_dossier_files(self, dossier: GrantDossier, progress: Progress | None = None) -> tuple[DossierFile, ...]:
        """Load or generate the files of all available documents of a dossier, required or not.

        Can be cancelled through ``progress``.
        """
        from secretariat.pdf.enclosures import count_pdf_pages, is_pdf, sanitize_pdf

        with self._store.read() as unit:
            sources = list(self._iter_sources(unit.session, dossier))

        files = []
        for index, (document_kind, name, content, is_generated) in enumerate(sources):
            if progress is not None:
                progress.update(index, len(sources))

            if is_generated:
                safe = content
            elif is_pdf(content):
                safe = sanitize_pdf(content)
            else:
                safe = b""

            pages = count_pdf_pages(safe) if safe else 0
            files.append(DossierFile(kind=document_kind, name=name, content=content, preview_pdf=safe, pages=pages))
        return tuple(files)

    def _iter_sources(self, session: Session, dossier: GrantDossier) -> Iterator[_DossierSource]:
        writer = self._build_writer(session, dossier)
        for document in dossier.documents:
            if not document.is_available:
                continue

            if document.files:
                for name, digest in document.files:
                    yield _DossierSource(document.kind, name, load_attachment_content(session, digest))
            elif document.kind is not GrantDocumentKind.ACTIVITY:
                content = writer.render_document(document.kind, document.title)
                yield _DossierSource(document.kind, document.title, content, is_generated=True)
            elif frozen := render_frozen_report(session, dossier.year):
                yield _DossierSource(document.kind, *frozen)

    @document_language()
    def save_dossier(
        self, subsidy_id: int, target: Path, step: GrantStepKind | None = None, progress: Progress | None = None
    ) -> list[str]:
        """Write a dossier as a PDF or ZIP, by the target's suffix, and return the items still to supply.

        Until the step is marked as sent, the latest copy (25 MB at most) is archived with the grant. Sends nothing and
        completes no step. Raises ``UserError`` or ``InfrastructureError``, and can be cancelled.
        """
        from secretariat.features.grants.dossier_files import build_dossier_zip, build_grant_dossier_pdf

        dossier = self.dossier(subsidy_id, step)
        if not dossier.required_documents:
            raise UserError(N_("Tick at least one document."))

        files = self.collect_dossier_files(dossier, progress)
        if target.suffix.lower() == ".pdf":
            with self._store.read() as unit:
                writer = self._build_writer(unit.session, dossier)
            content, pending = build_grant_dossier_pdf(dossier, files, writer.render_checklist)
        else:
            content, pending = build_dossier_zip(dossier, files)
        write_untrusted_file(target, content)

        row = dossier.detail.row
        is_sent = row.step(dossier.step).done_on
        if self._store.can_write(Permission.MONEY) and not is_sent and len(content) <= MAX_ATTACHMENT_SIZE:
            with self._store.write(N_("“{title}”: grant file saved"), title=row.title) as unit:
                self._store_files(unit, row.id, dossier.step, GrantDocumentKind.DOSSIER, [(target.name, content)])
        return pending


class GrantsService(GrantDossierActions, ExpenseActions):
    """Manage grants from application to final payment.

    Every action may fail because a record was deleted or changed by another user.
    """

    def overview(self) -> GrantsOverview:
        """Load all grants with the yearly totals, and what their forms offer."""
        with self._store.read() as unit:
            return load_grants_overview(unit.session, self._today(unit))

    def detail(self, subsidy_id: int) -> GrantDetail:
        """Load one grant with its expenses, files and answers. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return load_grant_detail(unit.session, subsidy_id, self._today(unit))

    def deadlines(self, days: int = AHEAD_DAYS) -> tuple[GrantDeadline, ...]:
        """Load the grant deadlines that are overdue or due within ``days``."""
        with self._store.read() as unit:
            return load_grant_deadlines(unit.session, self._today(unit), days)

    def save_grant(self, command: SaveGrant) -> int:
        """Create or update a grant application and return its id.

        Raises ``ValidationError`` or ``GrantSettledError``.
        """
        with self._store.write() as unit:
            check_amounts(unit, command, "asked")
            before = None if command.id is None else self._load_editable_row(unit, command.id)
            if before and before.received and (before.aid is AidType.IN_KIND) != (command.aid is AidType.IN_KIND):
                raise build_field_error("aid", N_("Payments were received for this grant. Delete them first."))

            saved = save_grant_record(unit, command)
            row = self._load_row(unit, saved.id)
            set_award(unit, row, row.granted)
            unit.label(N_("Grant “{title}” saved"), title=row.title)
            return saved.id

    def renew_grant(self, subsidy_id: int) -> int:
        """Copy a grant application, with its answers and its budget, to the following years.

        Returns the id of the new grant. Raises ``UserError`` if that application already exists.
        """
        with self._store.write() as unit:
            old = unit.get(Grant, subsidy_id)
            next_year = self._load_row(unit, subsidy_id).next_year
            identity = {"funder_id": old.funder_id, "action_id": old.action_id, "year_from": next_year}
            if unit.session.scalar(select(Grant.id).filter_by(**identity).limit(1)):
                raise UserError(
                    N_("This application already exists for {year}. Open it from the list."), year=str(next_year)
                )

            question_keys = {question.key for question in QUESTIONS[GrantStepKind.REQUEST] if not question.is_lasting}
            new = unit.add(
                Grant(
                    **identity,
                    year_to=next_year + old.year_to - old.year_from,
                    aid=old.aid,
                    asked=old.asked,
                    answers={key: text for key, text in old.answers.items() if key in question_keys},
                )
            )
            copy_budget(unit, new)
            unit.label(N_("Grant “{title}” saved"), title=self._load_row(unit, new.id).title)
            return new.id

    def remove_grant(self, subsidy_id: int) -> None:
        """Delete a grant with its steps and files, and what the funder owed; the expenses stay in the ledger.

        Raises ``UserError`` if a payment was received.
        """
        with self._store.write() as unit:
            row = self._load_row(unit, subsidy_id)
            if row.received:
                raise UserError(N_("Payments were received for this grant. Delete them first."))
            unit.label(N_("Grant “{title}” deleted"), title=row.title)
            set_award(unit, row, None)
            for kind in (GrantStep, GrantFile):
                for record in unit.session.scalars(select(kind).filter_by(subsidy_id=row.id)).all():
                    unit.delete(record)
            unit.delete(unit.get(Grant, row.id))

    def set_step_dates(self, command: SetGrantStepDates) -> None:
        """Set the due and sending dates of the application or the financial report.

        Clearing the sending date reopens the step. Raises ``ValidationError``, or ``UserError`` for the report of a
        grant for which nothing is granted yet.
        """
        with self._store.write() as unit:
            row = self._load_row(unit, command.subsidy_id)
            if command.kind is GrantStepKind.REPORT:
                check_granted(row)
            self._save_step_dates(unit, row, command.kind, command)

    def record_decision(self, command: RecordGrantDecision) -> None:
        """Record the funder's decision on a grant. Raises ``ValidationError`` or ``GrantSettledError``."""
        with self._store.write() as unit:
            row = self._load_row(unit, command.subsidy_id)
            if row.granted:
                self._load_editable_row(unit, row.id)  # only to refuse a settled grant

            if not command.granted and (row.instalments or row.step(GrantStepKind.REPORT).done_on):
                raise build_field_error("granted", N_("This grant has payments or a report. Delete them first."))
            check_amounts(unit, command, "granted")
            if command.granted and command.granted != row.granted and command.granted < row.received:
                raise build_field_error(
                    "granted",
                    N_("You already received {amount}. Correct this amount, or correct the payments first."),
                    amount=format_money(row.received, row.currency),
                )

            grant = self._save_step_dates(unit, row, GrantStepKind.DECISION, command)
            grant.refusal = command.refusal
            set_award(unit, self._load_row(unit, row.id), command.granted)

    def record_agreement(self, command: RecordGrantAgreement) -> None:
        """Record the dates and terms of a grant agreement. Raises ``ValidationError`` or ``GrantSettledError``."""
        with self._store.write() as unit:
            row = self._load_editable_row(unit, command.subsidy_id)
            if command.done_on:
                check_granted(row)
            check_amounts(unit, command, "volunteering")
            grant = self._save_step_dates(unit, row, GrantStepKind.CONVENTION, command)
            grant.reference = command.reference
            grant.volunteering = command.volunteering
            grant.cap_percent = command.cap_percent
            grant.gap_percent = command.gap_percent

    def _save_step_dates(
        self,
        unit: WriteUnit,
        row: GrantRow,
        kind: GrantStepKind,
        command: SetGrantStepDates | RecordGrantDecision | RecordGrantAgreement,
    ) -> Grant:
        grant = unit.load(Grant, row.id, command.version)
        check_step_date(row, command.done_on, _PREVIOUS_STEPS.get(kind))

        step_id = row.step(kind).id
        step = unit.get(GrantStep, step_id) if step_id else GrantStep(subsidy_id=row.id, kind=kind)
        step.due_on = command.due_on
        step.done_on = command.done_on
        unit.add(step)
        unit.touch(grant)
        unit.label(N_("“{title}”: step “{step}” recorded"), title=row.title, step=_(kind.label))
        return grant

    def save_instalment(self, command: SaveGrantInstalment) -> None:
        """Plan a grant payment, or record it in the ledger once it has a date of receipt.

        A balance below what is left gives up the rest, if every advance came. Raises ``ValidationError``, or
        ``UserError`` if it looks like a duplicate or nothing is granted yet.
        """
        with self._store.write() as unit:
            # Touching locks the grant against concurrent payments.
            unit.touch(unit.load(Grant, command.subsidy_id, command.grant_version))
            row = self._load_row(unit, command.subsidy_id)
            amount = command.amount or ZERO
            on = command.done_on

            check_granted(row)
            check_amounts(unit, command, "amount")
            existing = find_instalment(row, command.id, command.transaction_id)
            others = [instalment for instalment in row.instalments if instalment is not existing]
            left = row.amount - sum(instalment.amount or 0 for instalment in others if instalment.done_on)
            check_instalment(unit, row, command, existing, left)

            message = N_("“{title}”: payment of {amount} recorded")
            unit.label(message, title=row.title, amount=format_money(amount, row.currency))
            last_id = unit.session.scalar(select(func.max(Transaction.id))) or 0  # see ``GrantStep``

            if row.aid is AidType.IN_KIND:
                unit.add(fill_instalment_step(unit, command))
                return

            if on is not None:
                # What is no longer given up is restored first, so that the payment can settle it.
                given_up = choose_given_up_with_notice(unit, row, command.kind, existing, left - amount)
                give_up(unit, row, min(row.given_up, given_up), on)
                transaction_id = record_grant_payment(
                    unit, row, command.transaction_id, command.account_id, amount, on, is_another=command.is_another
                )
                give_up(unit, row, given_up, on)

                last_id = transaction_id - 1  # so that this transaction counts as the step's payment
                if command.kind is GrantStepKind.BALANCE and given_up < left - amount:
                    return  # not the last payment after all, so no planned balance is done

            # An advance that is received without having been planned needs no step.
            if on is None or command.id or command.due_on or command.kind is GrantStepKind.BALANCE:
                step = fill_instalment_step(unit, command)
                step.done_on = None
                step.last_transaction_id = last_id
                unit.add(step)

    def complete_instalment(self, subsidy_id: int, step: GrantStepRow, payment_id: int) -> None:
        """Take a payment that was just recorded as the awaited ``step``, even if its amount is not the planned one.

        A short balance gives up the rest, as in :meth:`save_instalment`.
        """
        with self._store.write() as unit:
            row = self._load_row(unit, subsidy_id)
            received = find_instalment(row, None, payment_id)
            if received.done_on is None or not row.awaited:
                return

            unit.label(N_("“{title}”: expected amount changed"), title=row.title)
            if step.kind is GrantStepKind.BALANCE:
                give_up(
                    unit,
                    row,
                    choose_given_up_with_notice(unit, row, step.kind, received, row.awaited),
                    received.done_on,
                )
            elif step.id is not None and received.id is None:
                unit.get(GrantStep, step.id).amount = received.amount

    def remove_instalment(self, subsidy_id: int, step: GrantStepRow) -> None:
        """Delete a planned payment, or a received one with its transaction. Raises ``UserError``."""
        with self._store.write() as unit:
            row = self._load_row(unit, subsidy_id)
            unit.label(N_("“{title}”: payment removed"), title=row.title)
            if step.id is not None:
                unit.delete(unit.get(GrantStep, step.id))

            if step.transaction_id is not None:
                transaction = unit.get(Transaction, step.transaction_id)
                check_changeable(unit, transaction, is_shared=transaction.amount != step.amount)
                if transaction.number:
                    withdraw_transaction(unit, {"id": transaction.id})
                else:
                    delete_transaction(unit, transaction)
                if step.kind is GrantStepKind.BALANCE:
                    give_up(unit, row, ZERO, transaction.paid_on)
