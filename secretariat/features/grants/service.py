"""Provide the grants service, with one method per user action."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import date
from decimal import Decimal
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key
from secretariat.db.attachments import (
    MAX_ATTACHMENT_SIZE,
    load_attachment_content,
    read_attachment_file,
    store_attachment,
)
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_association_detail, load_logo
from secretariat.features.committees.queries.officers_and_declarations import load_officers
from secretariat.features.grants import queries
from secretariat.features.grants import queries as grant_details
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveGrant,
    SaveGrantAnswers,
    SaveGrantExpense,
    SaveGrantInstalment,
    SetGrantStepDates,
)
from secretariat.features.grants.models import Expense, ExpenseShare, Funder, Grant, GrantFile, GrantStep
from secretariat.features.grants.mutations import (
    check_amounts,
    check_not_duplicate_instalment,
    copy_expense_shares,
    get_or_create_action,
    get_or_create_funder,
)
from secretariat.features.grants.queries import dossier_readiness, get_grant_row, load_financial_year, load_grants
from secretariat.features.grants.report_figures import load_grant_year_figures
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
    PROPOSED,
    QUESTIONS,
    REVIEWED_COST_KEY,
    STORY_KEY,
    ExpenseCategory,
    GrantDocumentKind,
    GrantStatus,
    GrantStepKind,
)
from secretariat.features.grants.text import draft_grant_narrative
from secretariat.features.members.queries import count_active_members
from secretariat.features.reports.service import render_frozen_report

if TYPE_CHECKING:
    from secretariat.features.grants.documents import DossierPdfWriter


class GrantSettledError(UserError):
    """Raised on changing a grant whose financial report was sent and whose payments were received."""


class GrantServiceBase(BaseService):
    """Provide the grant lookups shared by all grant actions."""

    def _load_row(self, unit: ReadUnit, subsidy_id: int) -> GrantRow:
        return get_grant_row(load_grants(unit.session, self._today(unit)), subsidy_id)

    def _load_editable_row(self, unit: ReadUnit, subsidy_id: int) -> GrantRow:
        if (row := self._load_row(unit, subsidy_id)).standing is GrantStatus.SETTLED:
            raise GrantSettledError(
                N_("This subsidy is settled. To change it, first remove the day of its final account.")
            )
        return row

    @contextmanager
    def _protect_reported_shares(self, unit: ReadUnit, subsidy_id: int) -> Iterator[None]:
        """Raise ``GrantSettledError`` if the block lowers an expense share that another grant has reported."""
        reported = [
            other
            for other in load_grants(unit.session, self._today(unit))
            if other.id != subsidy_id and other.step(GrantStepKind.REPORT).done_on
        ]
        claims_before = [(row, _load_claims(unit, row)) for row in reported]
        yield
        for row, before in claims_before:
            after = _load_claims(unit, row)
            if any(after.get(id_, 0) < claim for id_, claim in before.items()):
                raise GrantSettledError(
                    N_(
                        "The account of “{title}” was sent to {funder} with this share of the expense. To lower it, "
                        "first remove the day of that final account."
                    ),
                    title=row.title,
                    funder=row.funder,
                )


def _load_claims(unit: ReadUnit, row: GrantRow) -> dict[int, Decimal]:
    """Load the unrounded amount charged to a grant's action, by expense id."""
    query = (
        select(Expense.id, Expense.paid, ExpenseShare.percent)
        .join(ExpenseShare)
        .where(ExpenseShare.action_id == row.action_id, Expense.year.between(row.year_from, row.year_to))
    )
    return {id_: paid * percent / 100 for id_, paid, percent in unit.session.execute(query)}


_MAX_LISTED = 3


class ExpenseActions(GrantServiceBase):
    """Manage expenses. Each is recorded once for all actions, so that double claims can be detected."""

    def save_expense(self, command: SaveGrantExpense) -> int:
        """Create or update an expense with all its shares, and return its id.

        Raises ``ValidationError`` or ``GrantSettledError``.
        """
        with (
            self._store.write(N_("Expense “{label}” recorded"), label=command.label) as unit,
            self._protect_reported_shares(unit, command.subsidy_id),
        ):
            row, session = self._load_editable_row(unit, command.subsidy_id), unit.session
            check_amounts(unit, command, "paid", "planned")
            if not row.year_from <= command.year <= row.year_to:
                raise ValidationError(
                    {"year": UserError(N_("This subsidy is for {years}: choose that."), years=row.years)}
                )
            for id_, label in session.execute(select(Expense.id, Expense.label).filter_by(year=command.year)).all():
                if id_ != command.id and name_key(label) == name_key(command.label):
                    message = N_("“{label}” is there already for this year: give this action a share of that expense.")
                    raise ValidationError({"label": UserError(message, label=label)})
            percents = {
                row.action_id
                if name_key(name) == name_key(row.action)
                else get_or_create_action(unit, name).id: percent
                for name, percent in command.shares
            }
            if row.action_id not in percents:
                raise ValidationError({"shares": UserError(N_("Give “{action}” its share."), action=row.action)})
            expense = unit.save(Expense, command.id, command, paid=command.paid or Decimal(0))
            existing_shares = {
                existing.action_id: existing
                for existing in session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id))
            }
            for action_id, percent in percents.items():
                share = existing_shares.pop(action_id, None) or ExpenseShare(expense_id=expense.id, action_id=action_id)
                share.percent = percent
                if action_id == row.action_id:
                    share.planned = command.planned
                unit.add(share)
            for share in existing_shares.values():
                unit.delete(share)
            if command.id is not None:
                unit.touch(expense)
            return expense.id

    def import_expenses(self, subsidy_id: int, file: Path, progress: Progress | None = None) -> int:
        """Import all or none of the expenses in a spreadsheet, and return their number.

        An existing expense keeps its shares and takes the new amounts, which the notice lists. The grant's action gets
        the unallocated percentage; an expense fully allocated to others is unchanged. Raises ``UserError`` or
        ``InfrastructureError``, and can be cancelled.
        """
        from secretariat.features.grants.expense_import import parse_expense_table
        from secretariat.formats.sandboxed_readers import open_table

        table = open_table(file, progress=progress)
        with (
            self._store.write(N_("Expenses taken from “{file}”: check their shares"), file=file.name) as unit,
            self._protect_reported_shares(unit, subsidy_id),
        ):
            row, session = self._load_editable_row(unit, subsidy_id), unit.session
            lines = parse_expense_table(table.headers, [table_row.cells for table_row in table.rows], row, table.title)
            existing = {(name_key(record.label), record.year): record for record in session.scalars(select(Expense))}
            fully_allocated, replaced = [], []
            for line in lines:
                new = Expense(
                    label=line.label, year=line.year, nature=line.nature or ExpenseCategory.OTHER, paid=Decimal(0)
                )
                expense = existing.get((name_key(line.label), line.year)) or unit.add(new)
                shares = session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id)).all()
                own = next((share for share in shares if share.action_id == row.action_id), None)
                if own is None and (free := 100 - sum(share.percent for share in shares)) > 0:
                    own = unit.add(ExpenseShare(expense_id=expense.id, action_id=row.action_id, percent=free))
                if own is None:
                    fully_allocated.append(expense.label)
                    continue
                for message, old, amount in (
                    (N_("{label} (paid: {old} → {new})"), expense.paid, line.paid),
                    (N_("{label} (planned: {old} → {new})"), own.planned, line.planned),
                ):
                    if old and amount not in (None, old):
                        replaced.append(
                            _(
                                message,
                                label=expense.label,
                                old=format_money(old, row.currency),
                                new=format_money(amount, row.currency),
                            )
                        )
                expense.paid = expense.paid if line.paid is None else line.paid
                own.planned = own.planned if line.planned is None else line.planned
            _label_import(unit, file, fully_allocated, replaced)
            return len(lines)

    def remove_expense(self, subsidy_id: int, expense_id: int) -> None:
        """Remove an expense from a grant's action, and delete it if no other action has a share."""
        with self._store.write("") as unit, self._protect_reported_shares(unit, subsidy_id):
            row, expense = self._load_editable_row(unit, subsidy_id), unit.get(Expense, expense_id)
            unit.label(N_("Expense “{label}” taken off “{title}”"), label=expense.label, title=row.title)
            shares = unit.session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id)).all()
            is_last = all(expense_share.action_id == row.action_id for expense_share in shares)
            for file in unit.session.scalars(select(GrantFile).filter_by(expense_id=expense.id)).all():
                if is_last or file.subsidy_id == row.id:
                    file.expense_id = None
            for share in (expense_share for expense_share in shares if expense_share.action_id == row.action_id):
                unit.delete(share)
            (unit.delete if is_last else unit.touch)(expense)

    def copy_last_year_expenses(self, subsidy_id: int) -> None:
        """Copy last year's expenses to a grant, with their shares and budget but nothing paid.

        Raises ``UserError`` if there is none to copy.
        """
        with self._store.write(N_("Expenses of the year before taken over")) as unit:
            row = self._load_editable_row(unit, subsidy_id)
            if not copy_expense_shares(unit, unit.get(Grant, row.id), row.year_from - 1):
                raise UserError(N_("There is no expense of the year before left to take over."))


def _label_import(unit: WriteUnit, file: Path, fully_allocated: list[str], replaced: list[str]) -> None:
    """Label an import with the amounts replaced and the expenses skipped.

    Raises ``UserError`` if the import changed nothing.
    """
    unit.session.flush()
    labels, amounts = (
        ", ".join(names[:_MAX_LISTED]) + "…" * (len(names) > _MAX_LISTED) for names in (fully_allocated, replaced)
    )
    if replaced and fully_allocated:
        message = N_("Amounts replaced ({count}): {amounts}. Left out, as other actions have them in full: {labels}")
        unit.label(message, count=len(replaced), amounts=amounts, labels=labels)
    elif replaced:
        unit.label(N_("Expenses taken, amounts replaced ({count}): {amounts}"), count=len(replaced), amounts=amounts)
    elif fully_allocated and unit.row_changes:
        unit.label(N_("Expenses taken, but for what other actions have in full: {labels}"), labels=labels)
    elif fully_allocated:
        raise UserError(N_("Other actions have all of {labels}: take a share by “+ Expense”."), labels=labels)
    elif not unit.row_changes:
        raise UserError(N_("The expenses of “{file}” are there already: nothing was changed."), file=file.name)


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
        from secretariat.features.grants.documents import build_dossier_pdf, build_dossier_zip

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


class GrantsService(GrantDossierActions, ExpenseActions):
    """Manage grants from application to final payment.

    Every action may fail because a record was deleted or changed by another user.
    """

    received_in = query_method(queries.load_received_instalments)

    def overview(self) -> GrantsOverview:
        """Load all grants with the yearly totals, unlinked bank lines, and names of funders and actions."""
        with self._store.read() as unit:
            return queries.load_grants_overview(unit.session, self._today(unit))

    def detail(self, subsidy_id: int) -> GrantDetail:
        """Load one grant with its expenses, files and answers."""
        with self._store.read() as unit:
            return grant_details.load_grant_detail(unit.session, subsidy_id, self._today(unit))

    def deadlines(self, days: int = AHEAD_DAYS) -> tuple[GrantDeadline, ...]:
        """Load the grant deadlines that are overdue or due within ``days``."""
        with self._store.read() as unit:
            return queries.load_grant_deadlines(unit.session, self._today(unit), days)

    def save_grant(self, command: SaveGrant) -> int:
        """Create or update a grant application and return its id.

        Raises ``ValidationError`` or ``GrantSettledError``.
        """
        with self._store.write("") as unit:
            check_amounts(unit, command, "asked")
            if command.id is not None:
                self._load_editable_row(unit, command.id)
            saved = unit.save(
                Grant,
                command.id,
                command,
                funder_id=get_or_create_funder(unit, command.funder).id,
                action_id=get_or_create_action(unit, command.action).id,
                year_to=command.year_to or command.year_from,
            )
            unit.label(N_("Subsidy “{title}” recorded"), title=self._load_row(unit, saved.id).title)
            return saved.id

    def renew_grant(self, subsidy_id: int) -> int:
        """Copy a grant application, with its answers and expense shares, to the following years.

        Returns the id of the new grant.
        """
        with self._store.write("") as unit:
            old = unit.get(Grant, subsidy_id)
            identity = {"funder_id": old.funder_id, "action_id": old.action_id, "year_from": old.year_to + 1}
            if unit.session.scalar(select(Grant.id).filter_by(**identity).limit(1)):
                raise UserError(
                    N_("This request is there already for {year}: open it in the list."), year=str(old.year_to + 1)
                )
            question_keys = {question.key for question in QUESTIONS[GrantStepKind.REQUEST] if not question.is_lasting}
            new = unit.add(
                Grant(
                    **identity,
                    year_to=2 * old.year_to + 1 - old.year_from,
                    aid=old.aid,
                    asked=old.asked,
                    answers={key: text for key, text in old.answers.items() if key in question_keys},
                )
            )
            copy_expense_shares(unit, new, old.year_to)
            unit.label(N_("Subsidy “{title}” recorded"), title=self._load_row(unit, new.id).title)
            return new.id

    def remove_grant(self, subsidy_id: int) -> None:
        """Delete a grant with its steps and files, keeping the expenses.

        Raises ``UserError`` if a payment was received.
        """
        with self._store.write("") as unit:
            row = self._load_row(unit, subsidy_id)
            if row.received:
                raise UserError(N_("Money came for this subsidy: remove its payments first."))
            unit.label(N_("Subsidy “{title}” deleted"), title=row.title)
            for kind in (GrantStep, GrantFile):
                for record in unit.session.scalars(select(kind).filter_by(subsidy_id=row.id)).all():
                    unit.delete(record)
            unit.delete(unit.get(Grant, row.id))

    def set_step_dates(self, command: SetGrantStepDates) -> None:
        """Set the due and sending dates of the application or the financial report.

        Clearing the sending date reopens the step. Raises ``ValidationError``.
        """
        with self._store.write("") as unit:
            row = self._load_row(unit, command.subsidy_id)
            if command.kind is GrantStepKind.REPORT:
                _check_granted(row)
            self._save_step_dates(unit, row, command.kind, command)

    def record_decision(self, command: RecordGrantDecision) -> None:
        """Record the funder's decision on a grant. Raises ``ValidationError`` or ``GrantSettledError``."""
        with self._store.write("") as unit:
            row = self._load_row(unit, command.subsidy_id)
            if row.granted:
                self._load_editable_row(unit, row.id)
            if not command.granted and (row.instalments or row.step(GrantStepKind.REPORT).done_on):
                raise _build_field_error(
                    "granted", N_("Payments or an account were noted for this subsidy: remove them first.")
                )
            check_amounts(unit, command, "granted")
            if command.granted and command.granted != row.granted and command.granted < row.received:
                raise _build_field_error(
                    "granted",
                    N_("{amount} came already: correct this amount, or the payments first."),
                    amount=format_money(row.received, row.currency),
                )
            grant = self._save_step_dates(unit, row, GrantStepKind.DECISION, command)
            grant.granted, grant.refusal = command.granted, command.refusal

    def record_agreement(self, command: RecordGrantAgreement) -> None:
        """Record the dates and terms of a grant agreement. Raises ``ValidationError`` or ``GrantSettledError``."""
        with self._store.write("") as unit:
            row = self._load_editable_row(unit, command.subsidy_id)
            if command.done_on:
                _check_granted(row)
            check_amounts(unit, command, "volunteering")
            grant = self._save_step_dates(unit, row, GrantStepKind.CONVENTION, command)
            grant.reference, grant.volunteering = command.reference, command.volunteering
            grant.cap_percent, grant.gap_percent = command.cap_percent, command.gap_percent

    def _save_step_dates(
        self,
        unit: WriteUnit,
        row: GrantRow,
        kind: GrantStepKind,
        command: SetGrantStepDates | RecordGrantDecision | RecordGrantAgreement,
    ) -> Grant:
        grant = unit.load(Grant, row.id, command.version)
        previous_step = GrantStepKind.REQUEST if kind is GrantStepKind.DECISION else GrantStepKind.DECISION
        _check_step_date(row, command.done_on, None if kind is GrantStepKind.REQUEST else previous_step)
        step_id = row.step(kind).id
        step = unit.get(GrantStep, step_id) if step_id else GrantStep(subsidy_id=row.id, kind=kind)
        step.due_on, step.done_on = command.due_on, command.done_on
        unit.add(step)
        unit.touch(grant)
        unit.label(N_("“{title}”: step “{step}” recorded"), title=row.title, step=_(kind.label))
        return grant

    def save_instalment(self, command: SaveGrantInstalment) -> int:
        """Save an expected or received grant payment and return the id of its step.

        Raises ``ValidationError``, or ``UserError`` if it looks like a duplicate or nothing is granted yet.
        """
        with self._store.write("") as unit:
            grant = unit.get(Grant, command.subsidy_id)
            unit.touch(grant)  # locks the grant against concurrent payments
            row = self._load_row(unit, grant.id)
            _check_granted(row)
            check_amounts(unit, command, "amount")
            existing = next((instalment for instalment in row.instalments if instalment.id == command.id), None)
            others = [instalment for instalment in row.instalments if instalment is not existing]
            if command.id is not None and existing is None:
                raise UserError(N_("This payment is no longer there: look at the subsidy again."))
            if command.kind is GrantStepKind.BALANCE and any(instalment.kind is command.kind for instalment in others):
                raise _build_field_error(
                    "kind", N_("There is a last payment already: change that one, or note an advance.")
                )
            amount, done_on = command.amount, command.done_on
            _check_step_date(row, done_on, GrantStepKind.DECISION)
            assert amount is not None
            remaining = row.amount - sum(instalment.amount or 0 for instalment in others if instalment.done_on)
            if amount > remaining:
                raise _build_field_error(
                    "amount" if command.line_id is None else "line_id",
                    N_("Only {left} are left to receive: correct this, or the amount granted."),
                    left=format_money(remaining, row.currency),
                )
            if not command.is_another:
                check_not_duplicate_instalment(
                    row,
                    GrantStepRow(id=command.id, kind=command.kind, amount=amount, done_on=done_on),
                )
            unit.label(
                N_("“{title}”: payment of {amount} recorded"),
                title=row.title,
                amount=format_money(amount, row.currency),
            )
            typed_on = None if command.line_id else done_on
            step = unit.save(GrantStep, command.id, command, amount=amount, done_on=typed_on)
            if command.kind is GrantStepKind.BALANCE:
                unit.session.info["given_up"] = row.amount - self._load_row(unit, grant.id).funding, row.currency
            return step.id

    def remove_instalment(self, step_id: int) -> None:
        """Delete a grant payment. Its bank line stays categorised as a grant."""
        with self._store.write("") as unit:
            step = unit.get(GrantStep, step_id)
            unit.label(N_("“{title}”: payment removed"), title=self._load_row(unit, step.subsidy_id).title)
            unit.delete(step)


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


def _check_granted(row: GrantRow) -> None:
    if not row.granted:
        raise UserError(N_("Nothing is granted yet: first note the decision of the funder."))


def _check_step_date(row: GrantRow, done_on: date | None, after: GrantStepKind | None) -> None:
    if done_on is not None and done_on > row.today:
        raise _build_field_error("done_on", N_("This day is still to come: type it as the day that is expected."))
    if done_on and after and (earliest := row.step(after).done_on) and done_on < earliest:
        raise _build_field_error(
            "done_on",
            N_("This is before the step “{step}”, of {day}: correct one of the two days."),
            step=_(after.label),
            day=format_short_date(earliest),
        )
