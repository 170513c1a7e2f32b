"""Find which documents of a grant dossier are available in the database, without rendering any."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import normalize
from secretariat.features.association.queries import load_association, load_statute_text, load_year_starting_in
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.queries.officers import load_officers
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.models import Funder, GrantFile
from secretariat.features.grants.queries.grant_detail import load_accounts_votes
from secretariat.features.grants.queries.grants import load_activity_season, load_grants
from secretariat.features.grants.queries.overview import compute_grant_year_total
from secretariat.features.grants.rows import DossierDocumentRow, GrantDetail, GrantDossier, YearActivitySummary
from secretariat.features.grants.rules import (
    DOCUMENTS_BY_STEP,
    FORM_NUMBER_KEYS,
    QUESTIONS,
    STORY_KEY,
    DocumentReadiness,
    GrantDocumentKind,
    GrantStepKind,
    build_variance_key,
    get_cerfa_number,
)
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingDocument
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import guess_subject
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.reports.queries.report_periods import find_association_year

ActivityLoader = Callable[[Session, int], YearActivitySummary]
_AUDITOR_KEYWORDS = ("commissaire", "auditor")
_REUSABLE_KINDS = (GrantDocumentKind.ACCOUNTS, GrantDocumentKind.AUDITOR, GrantDocumentKind.BUDGET)
_MAX_BUDGET_AGE = timedelta(days=400)  # an older budget belongs to another year
_DOCUMENT_KIND_BY_SUBJECT = {
    AgendaSubject.ACCOUNTS: GrantDocumentKind.ACCOUNTS,
    AgendaSubject.BUDGET: GrantDocumentKind.BUDGET,
}


class _MeetingFile(NamedTuple):
    name: str
    digest: str
    held_on: date


class _Voucher(NamedTuple):
    expense_id: int | None
    name: str
    digest: str


def load_grant_dossier(
    session: Session, grant_detail: GrantDetail, step: GrantStepKind, load_activity: ActivityLoader
) -> GrantDossier:
    """Load the document checklist of a grant application or financial report.

    ``load_activity`` returns the activity report figures of the season that starts in a year.
    """
    finder = _DossierDocumentFinder(session, grant_detail, step, load_activity)

    # The user may have set, for this funder, which documents are required.
    requirements = session.get_one(Funder, grant_detail.row.funder_id).papers.get(step.value, {})
    documents = (
        replace(document, is_wanted=requirements.get(document.kind.value, document.is_wanted))
        for document in finder.iter_documents()
    )

    return GrantDossier(
        detail=grant_detail,
        step=step,
        documents=tuple(documents),
        story=finder.story,
        year=finder.year,
        representative=finder.representative,
        remark=finder.build_remark(),
    )


def get_dossier_form_number(grant_detail: GrantDetail, step: GrantStepKind) -> str:
    """Return the Cerfa form number of a step: the one entered by the user, else the built-in one."""
    return grant_detail.answers.get(FORM_NUMBER_KEYS[step]) or get_cerfa_number(step, grant_detail.row.today)


class _DossierDocumentFinder:
    """Locate each document of a dossier. A file attached to the grant overrides any other source."""

    def __init__(
        self, session: Session, grant_detail: GrantDetail, step: GrantStepKind, load_activity: ActivityLoader
    ) -> None:
        self._session = session
        self._grant_detail = grant_detail
        self._step = step
        self._today = grant_detail.row.today
        self._is_request = step is GrantStepKind.REQUEST
        self._association = load_association(session)
        self._officers = load_officers(session, self._today)

        # The activity report is that of a season, and the accounts those of a financial year.
        self._years = grant_detail.row.financial_years
        if self._is_request:
            self.year = find_association_year(session, self._today) - 1
            self._accounts_year = self._years.find_previous(self._years.find(self._today))
        else:
            self.year = load_activity_season(session, grant_detail.row)
            self._accounts_year = self._years.find(grant_detail.row.closed_on)

        # An application gives the latest approved accounts, and a report those of the grant's last year.
        self._all_accounts_votes = load_accounts_votes(session)
        if self._is_request:
            self._accounts_vote = next((vote for vote in self._all_accounts_votes if vote.is_approved), None)
        else:
            self._accounts_vote = grant_detail.vote

        # A draft that the user has not edited is written again from the current figures.
        self._activity = load_activity(session, self.year)
        self.story = grant_detail.edited_story or grants_text.draft_grant_narrative(grant_detail, self._activity)

        self._representative_name = ""
        self.representative = ""
        if self._officers:
            highest = self._officers[0]
            self._representative_name = f"{highest.first_name} {highest.last_name}".strip()
            self.representative = ", ".join((self._representative_name, *highest.functions[:1]))

    def iter_documents(self) -> Iterator[DossierDocumentRow]:
        """Yield a checklist row for each document that applies to the dossier's step."""
        for document_kind in DOCUMENTS_BY_STEP[self._step]:
            attached = [
                file for file in self._grant_detail.files if file.step is self._step and file.paper is document_kind
            ]
            row = self._find_document(document_kind)

            if document_kind is GrantDocumentKind.VOUCHERS and (attached or self._grant_detail.receipts):
                yield _build_attached_vouchers_row(self._grant_detail)
            elif attached:
                yield DossierDocumentRow(
                    kind=document_kind,
                    title=row.title if row else _(document_kind.label),
                    readiness=DocumentReadiness.READY,
                    detail=", ".join(file.name for file in attached),
                    files=tuple((file.name, file.digest) for file in attached),
                )
            elif row is not None:
                is_reusable = self._is_request and row.readiness is DocumentReadiness.MISSING
                yield self._reuse_earlier_file(row) if is_reusable else row

    def _find_document(self, document_kind: GrantDocumentKind) -> DossierDocumentRow | None:
        """Return the row of a document as it is without an attached file, or None if it is then left out."""
        builders: dict[GrantDocumentKind, Callable[[], DossierDocumentRow | None]] = {
            GrantDocumentKind.FORM: self._build_form_row,
            GrantDocumentKind.STATUTES: self._build_statutes_row,
            GrantDocumentKind.OFFICERS: self._build_officers_row,
            GrantDocumentKind.ACCOUNTS: self._build_accounts_row,
            GrantDocumentKind.AUDITOR: self._build_auditor_row,
            GrantDocumentKind.ACTIVITY: self._build_activity_row,
            GrantDocumentKind.BUDGET: self._build_budget_row,
            GrantDocumentKind.BANK: self._build_bank_row,
            GrantDocumentKind.POWER: self._build_power_row,
            GrantDocumentKind.CONVENTION: self._build_convention_row,
            GrantDocumentKind.VOUCHERS: self._build_vouchers_row,
            GrantDocumentKind.STORY: self._build_story_row,
            GrantDocumentKind.OTHER: lambda: None,
        }
        return builders[document_kind]()

    def _reuse_earlier_file(self, row: DossierDocumentRow) -> DossierDocumentRow:
        """Reuse a document attached to another application this year, unless accounts were voted since."""
        if row.kind not in _REUSABLE_KINDS:
            return row

        since = self._years.find_start(self._today)
        if self._accounts_vote is not None and row.kind in (GrantDocumentKind.ACCOUNTS, GrantDocumentKind.AUDITOR):
            since = max(since, self._accounts_vote.held_on)

        query = select(GrantFile).filter_by(step=GrantStepKind.REQUEST, paper=row.kind)
        file = self._session.scalar(query.where(GrantFile.added_on >= since).order_by(GrantFile.id.desc()).limit(1))
        if file is None:
            return row

        return replace(
            row,
            readiness=DocumentReadiness.READY,
            files=((file.name, file.digest),),
            detail=_("{name}, from another application", name=file.name),
        )

    def build_remark(self) -> str:
        """Return a note that newer accounts are about to be voted on, or an empty string."""
        approved = self._accounts_vote
        if not self._is_request or approved is None:
            return ""

        newest = self._all_accounts_votes[0]  # The latest financial year comes first.
        if newest.is_approved:
            return ""

        return _(
            "The {year} accounts will replace those of {before} once approved, on {day}.",
            year=newest.label,
            before=approved.label,
            day=grants_text.format_grant_date(newest.held_on, self._today),
        )

    def _collect_form_answers(self) -> dict[str, object]:
        """Return what the form needs, by label; a value that is empty or zero is missing."""
        grant_detail = self._grant_detail
        answers: dict[str, object] = {
            _(question.label): grant_detail.answers.get(question.key)
            for question in QUESTIONS[self._step]
            if question.is_needed
        }
        answers |= {
            _("SIRET or RIDET, in the settings"): self._association.siret or self._association.ridet,
            _("Registered office, in the settings"): self._association.city,
            _("Legal representative, in “Officers and board”"): self._representative_name,
            _("Expenses of the action"): grant_detail.planned if self._is_request else grant_detail.actual_cost,
        }

        if not self._is_request:
            for line in grant_detail.lines_to_explain:
                explanation = grant_detail.answers.get(build_variance_key(line.id))
                answers[_("Variance of “{label}”", label=line.label)] = explanation
        elif grant_detail.planned:
            for line in grant_detail.lines:
                if not line.planned:
                    answers[_("Planned amount for “{label}”, in the budget", label=line.label)] = ""
        return answers

    def _build_form_row(self) -> DossierDocumentRow:
        answers = self._collect_form_answers()
        missing = tuple(label for label, answer in answers.items() if not answer)

        detail = _(
            "cerfa {number}, {count} answers of {all}",
            number=get_dossier_form_number(self._grant_detail, self._step),
            count=len(answers) - len(missing),
            all=len(answers),
        )
        title = _("Grant application") if self._is_request else _("Grant financial report")
        return _build_row(
            GrantDocumentKind.FORM,
            detail,
            DocumentReadiness.TO_COMPLETE if missing else DocumentReadiness.READY,
            title,
            lacks=missing,
        )

    def _build_statutes_row(self) -> DossierDocumentRow:
        if (text := load_statute_text(self._session, self._today)) is None:
            return _build_row(GrantDocumentKind.STATUTES, _("add the PDF in the settings"), DocumentReadiness.MISSING)

        detail = _("Settings, in force since {day}", day=locale_formatting.format_date(text.effective_on))
        if text.effective_on == SINCE_ALWAYS:
            detail = _("Settings")
        return _build_row(
            GrantDocumentKind.STATUTES, detail, DocumentReadiness.READY, files=((text.file_name, text.digest),)
        )

    def _build_officers_row(self) -> DossierDocumentRow:
        if not self._officers:
            return _build_row(
                GrantDocumentKind.OFFICERS, _("enter the mandates in “Officers and board”"), DocumentReadiness.MISSING
            )
        detail = ngettext(
            "Officers and board, {count} person", "Officers and board, {count} people", len(self._officers)
        )
        return _build_row(GrantDocumentKind.OFFICERS, detail, DocumentReadiness.READY)

    def _find_assembly_document(self, document_kind: GrantDocumentKind, title: str = "") -> DossierDocumentRow:
        """Return the row of a document that is expected among those of the assembly that votes on the accounts."""
        vote = self._accounts_vote
        if vote is None:
            detail = _("no assembly has approved the accounts yet")
            return _build_row(document_kind, detail, DocumentReadiness.MISSING, title)

        day = grants_text.format_grant_date(vote.held_on, self._today)
        if not vote.is_approved:
            return _build_row(document_kind, _("at the assembly of {day}", day=day), DocumentReadiness.AWAITED, title)

        found = _load_meeting_files(self._session, document_kind, Meeting.id == vote.meeting_id)
        if not found:
            detail = _("not among the documents of the assembly of {day}", day=day)
            return _build_row(document_kind, detail, DocumentReadiness.MISSING, title)

        files = tuple(dict.fromkeys((file.name, file.digest) for file in found))  # each file once
        return _build_row(document_kind, _("Assembly of {day}", day=day), DocumentReadiness.READY, title, files=files)

    def _build_accounts_row(self) -> DossierDocumentRow:
        year = self._accounts_vote.label if self._accounts_vote else self._accounts_year.label
        return self._find_assembly_document(GrantDocumentKind.ACCOUNTS, _("Approved accounts of {year}", year=year))

    def _build_auditor_row(self) -> DossierDocumentRow | None:
        """Return the row of the auditor's report, which is wanted if it exists or the year's grants require one.

        If it is not wanted, an application still lists it, and a financial report leaves it out.
        """
        period = self._years.get(self._accounts_vote.year) if self._accounts_vote else self._accounts_year
        total = compute_grant_year_total(self._session, load_grants(self._session, self._today), period)

        row = self._find_assembly_document(GrantDocumentKind.AUDITOR)
        if row.readiness is DocumentReadiness.READY or total.needs_auditor:
            return row
        return replace(row, is_wanted=False) if self._is_request else None

    def _build_activity_row(self) -> DossierDocumentRow:
        title = _("Activity report of {year}", year=self._activity.label)
        readiness = DocumentReadiness.READY if self._activity.is_frozen else DocumentReadiness.TO_FREEZE
        detail = _("from the activity report")
        ends_on = load_year_starting_in(self._session, self.year).ends_on

        # The report of a season that is still running would cover only part of it.
        if not self._activity.is_frozen and self._today < ends_on:
            detail = _("the whole year, after {day}", day=grants_text.format_grant_date(ends_on, self._today))
        return _build_row(GrantDocumentKind.ACTIVITY, detail, readiness, title)

    def _build_budget_row(self) -> DossierDocumentRow:
        budgets = _load_meeting_files(
            self._session,
            GrantDocumentKind.BUDGET,
            Meeting.held_on.between(self._today - _MAX_BUDGET_AGE, self._today),
            Meeting.state != MeetingState.CANCELLED,
            Meeting.kind != MeetingKind.COMMISSION,
        )
        if not budgets:
            return _build_row(
                GrantDocumentKind.BUDGET, _("not among any meeting’s documents"), DocumentReadiness.MISSING
            )

        latest = max(budgets, key=lambda file: (file.held_on, file.name, file.digest))
        return _build_row(
            GrantDocumentKind.BUDGET,
            _("Meeting of {day}", day=locale_formatting.format_date(latest.held_on)),
            DocumentReadiness.READY,
            files=((latest.name, latest.digest),),
        )

    def _build_bank_row(self) -> DossierDocumentRow:
        if not self._association.iban:
            return _build_row(GrantDocumentKind.BANK, _("enter the IBAN in the settings"), DocumentReadiness.MISSING)
        return _build_row(
            GrantDocumentKind.BANK,
            _("Settings, IBAN ending in {end}", end=self._association.iban[-4:]),
            DocumentReadiness.READY,
        )

    def _build_power_row(self) -> DossierDocumentRow | None:
        """Return the row of the power to sign, if somebody else than the legal representative signs."""
        signer = self._grant_detail.answers.get("signer", "")
        signer_name, _comma, _function = signer.partition(",")  # typed as « name, function »
        if not signer or is_same_name(signer_name, self._representative_name):
            return None
        return _build_row(GrantDocumentKind.POWER, _("In the name of {name}", name=signer), DocumentReadiness.TO_SIGN)

    def _build_convention_row(self) -> DossierDocumentRow:
        row = self._grant_detail.row
        is_wanted = row.needs_convention or row.step(GrantStepKind.CONVENTION).done_on is not None
        return _build_row(
            GrantDocumentKind.CONVENTION, _("add the file"), DocumentReadiness.MISSING, is_wanted=is_wanted
        )

    def _build_vouchers_row(self) -> DossierDocumentRow:
        return _build_row(
            GrantDocumentKind.VOUCHERS,
            _("invoices and pay slips"),
            DocumentReadiness.MISSING,
            _("Expense receipts"),
        )

    def _build_story_row(self) -> DossierDocumentRow:
        grant_detail = self._grant_detail
        if not grant_detail.answers.get(STORY_KEY):
            return _build_row(GrantDocumentKind.STORY, _("suggested from the figures"), DocumentReadiness.TO_READ)
        if grant_detail.is_story_outdated:
            detail = _("the expenses have changed since it was written")
            return _build_row(GrantDocumentKind.STORY, detail, DocumentReadiness.TO_READ)

        unexplained = tuple(
            line.label
            for line in grant_detail.lines_to_explain
            if not grant_detail.answers.get(build_variance_key(line.id))
        )
        if unexplained:
            detail = _("variance to explain: {lines}", lines=", ".join(unexplained))
            return _build_row(GrantDocumentKind.STORY, detail, DocumentReadiness.TO_COMPLETE, lacks=unexplained)
        return _build_row(GrantDocumentKind.STORY, _("reviewed"), DocumentReadiness.READY)


def _build_row(
    kind: GrantDocumentKind,
    detail: str,
    readiness: DocumentReadiness,
    title: str = "",
    *,
    is_wanted: bool = True,
    lacks: tuple[str, ...] = (),
    files: tuple[tuple[str, str], ...] = (),
) -> DossierDocumentRow:
    """Build a checklist row, whose title is by default the label of its kind."""
    return DossierDocumentRow(
        kind=kind,
        title=title or _(kind.label),
        detail=detail,
        readiness=readiness,
        is_wanted=is_wanted,
        lacks=lacks,
        files=files,
    )


def _build_attached_vouchers_row(grant_detail: GrantDetail) -> DossierDocumentRow:
    """Build the row of expense receipts, numbered like the expense table; unassigned ones come last."""
    numbers: dict[int | None, int] = {cost.id: cost.number for cost in grant_detail.costs}
    unassigned_number = len(numbers) + 1

    def get_number(voucher: _Voucher) -> int:
        return numbers.get(voucher.expense_id, unassigned_number)

    vouchers = [_Voucher(expense_id, name, digest) for expense_id, (name, digest) in grant_detail.receipts.items()]
    for file in grant_detail.files:
        if file.paper is GrantDocumentKind.VOUCHERS:
            vouchers.append(_Voucher(file.expense_id, file.name, file.digest))
    vouchers.sort(key=get_number)

    # An unassigned receipt may be that of any expense, so nothing is then reported as missing.
    expense_ids = {voucher.expense_id for voucher in vouchers}
    are_all_assigned = expense_ids <= numbers.keys()
    missing: tuple[str, ...] = ()
    if are_all_assigned:
        missing = tuple(
            cost.label for cost in grant_detail.costs if cost.action_share.charged and cost.id not in expense_ids
        )

    return _build_row(
        GrantDocumentKind.VOUCHERS,
        _("missing for: {lines}", lines=", ".join(missing)) if missing else _("invoices and pay slips"),
        DocumentReadiness.TO_COMPLETE if missing else DocumentReadiness.READY,
        ngettext("{count} expense receipt", "{count} expense receipts", len(vouchers)),
        files=tuple((f"{get_number(voucher):02}-{voucher.name}", voucher.digest) for voucher in vouchers),
        lacks=missing,
    )


def _load_meeting_files(
    session: Session, document_kind: GrantDocumentKind, *conditions: ColumnElement[bool]
) -> list[_MeetingFile]:
    """Load the meetings' documents, then their annexes, whose title suggests a kind of document; latest first."""
    files = []
    for model in (MeetingDocument, Annex):
        query = select(model.title, model.file_name, model.digest, Meeting.held_on).join(Meeting)
        query = query.where(model.digest.is_not(None), *conditions).order_by(Meeting.held_on.desc(), model.id)
        for title, name, digest, held_on in session.execute(query):
            if _guess_document_kind(title) is document_kind:
                files.append(_MeetingFile(name, digest or "", held_on))
    return files


def _guess_document_kind(title: str) -> GrantDocumentKind | None:
    if any(keyword in normalize(title) for keyword in _AUDITOR_KEYWORDS):
        return GrantDocumentKind.AUDITOR
    return _DOCUMENT_KIND_BY_SUBJECT.get(guess_subject(title))
