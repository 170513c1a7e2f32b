"""Find which documents of a grant dossier are available in the database, without rendering any."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.text_normalization import is_same_name, normalize
from secretariat.features.association.queries import load_association, load_statute_text, load_year_starting_in
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.queries.officers import load_officers
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.models import Funder, GrantFile
from secretariat.features.grants.queries.grants import (
    compute_grant_year_total,
    load_accounts_votes,
    load_activity_season,
    load_grants,
)
from secretariat.features.grants.rows import DossierDocumentRow, GrantDetail, GrantDossier, YearActivitySummary
from secretariat.features.grants.rules import (
    DOCUMENTS_BY_STEP,
    GAP_KEY_PREFIX,
    PROPOSED,
    QUESTIONS,
    REVIEWED_COST_KEY,
    STORY_KEY,
    DocumentReadiness,
    GrantDocumentKind,
    GrantStepKind,
    get_cerfa_number,
)
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingDocument
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, guess_subject
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.reports.queries.report_versions import find_association_year

ActivityLoader = Callable[[Session, int], YearActivitySummary]
_AUDITOR_KEYWORDS = ("commissaire", "auditor")
_REUSABLE_KINDS = (GrantDocumentKind.ACCOUNTS, GrantDocumentKind.AUDITOR, GrantDocumentKind.BUDGET)
_MAX_BUDGET_AGE_DAYS = 400  # an older budget belongs to another year


def load_grant_dossier(
    session: Session, grant_detail: GrantDetail, step: GrantStepKind, load_activity: ActivityLoader
) -> GrantDossier:
    """Load the document checklist of a grant application or financial report.

    ``load_activity`` returns the activity report figures of a year.
    """
    finder = _DossierDocumentFinder(session, grant_detail, step, load_activity)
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
    return grant_detail.answers.get(f"{step.value}_form") or get_cerfa_number(step, grant_detail.row.today)


class _DossierDocumentFinder:
    """Locate each document of a dossier. A file attached to the grant overrides any other source.

    The ``_build_<kind>_row`` methods are looked up by name from the document kind.
    """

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

        self._votes = load_accounts_votes(session)
        self._vote = (
            next((vote for vote in self._votes if vote.is_approved), None) if self._is_request else grant_detail.vote
        )
        self._activity = load_activity(session, self.year)
        custom_story = (
            "" if grant_detail.answers.get(REVIEWED_COST_KEY) == PROPOSED else grant_detail.answers.get(STORY_KEY)
        )
        self.story = custom_story or grants_text.draft_grant_narrative(grant_detail, self._activity)
        first = self._officers[0] if self._officers else None
        self._representative_name = f"{first.first_name} {first.last_name}".strip() if first else ""
        self.representative = ", ".join((self._representative_name, *first.functions[:1])) if first else ""

    def iter_documents(self) -> Iterator[DossierDocumentRow]:
        """Yield a checklist row for each document that applies to the dossier's step."""
        for document_kind in DOCUMENTS_BY_STEP[self._step]:
            attached = [
                file for file in self._grant_detail.files if file.step is self._step and file.paper is document_kind
            ]
            row: DossierDocumentRow | None = getattr(self, f"_build_{document_kind.value}_row")()
            if document_kind is GrantDocumentKind.VOUCHERS and (attached or self._grant_detail.receipts):
                yield self._describe_vouchers()
            elif attached:
                yield DossierDocumentRow(
                    kind=document_kind,
                    title=row.title if row else _(document_kind.label),
                    readiness=DocumentReadiness.READY,
                    detail=", ".join(file.name for file in attached),
                    files=tuple((file.name, file.digest) for file in attached),
                )
            elif row is not None:
                if self._is_request and row.readiness is DocumentReadiness.MISSING:
                    yield self._reuse_earlier_file(row)
                else:
                    yield row

    def _reuse_earlier_file(self, row: DossierDocumentRow) -> DossierDocumentRow:
        """Reuse a document attached to another application this year, unless accounts were voted since."""
        if row.kind not in _REUSABLE_KINDS:
            return row
        since = self._years.find_start(self._today)
        if self._vote is not None and row.kind in (GrantDocumentKind.ACCOUNTS, GrantDocumentKind.AUDITOR):
            since = max(since, self._vote.held_on)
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
        coming = self._votes[0] if self._votes else None
        if not self._is_request or coming is None or coming.is_approved or self._vote is None:
            return ""
        return _(
            "The {year} accounts will replace those of {before} once approved, on {day}.",
            year=coming.label,
            before=self._vote.label,
            day=grants_text.format_grant_date(coming.held_on, self._today),
        )

    def _build_row(
        self, document_kind: GrantDocumentKind, detail: str, readiness: DocumentReadiness, title: str = "", **more: Any
    ) -> DossierDocumentRow:
        return DossierDocumentRow(
            kind=document_kind, title=title or _(document_kind.label), detail=detail, readiness=readiness, **more
        )

    def _build_form_row(self) -> DossierDocumentRow:
        grant_detail = self._grant_detail
        association = self._association
        answers = {
            _(question.label): grant_detail.answers.get(question.key)
            for question in QUESTIONS[self._step]
            if question.is_needed
        }
        cost = grant_detail.planned if self._is_request else grant_detail.actual_cost
        answers |= {
            _("SIRET or RIDET, in the settings"): association.siret or association.ridet,
            _("Registered office, in the settings"): association.city,
            _("Legal representative, in “Officers and board”"): self._representative_name,
            _("Expenses of the action"): "yes" if cost else "",
        }
        if self._is_request and grant_detail.planned:
            for line in grant_detail.lines:
                if not line.planned:
                    answers[_("Planned amount for “{label}”, in the budget", label=line.label)] = ""
        if not self._is_request:
            for line in grant_detail.lines_to_explain:
                answers[_("Variance of “{label}”", label=line.label)] = grant_detail.answers.get(
                    f"{GAP_KEY_PREFIX}{line.id}"
                )
        missing = tuple(label for label, answer in answers.items() if not answer)
        detail = _(
            "cerfa {number}, {count} answers of {all}",
            number=get_dossier_form_number(grant_detail, self._step),
            count=len(answers) - len(missing),
            all=len(answers),
        )
        title = _("Grant application") if self._is_request else _("Grant financial report")
        return self._build_row(
            GrantDocumentKind.FORM,
            detail,
            DocumentReadiness.TO_COMPLETE if missing else DocumentReadiness.READY,
            title,
            lacks=missing,
        )

    def _build_statutes_row(self) -> DossierDocumentRow:
        if (text := load_statute_text(self._session, self._today)) is None:
            return self._build_row(
                GrantDocumentKind.STATUTES, _("add the PDF in the settings"), DocumentReadiness.MISSING
            )
        detail = _("Settings, in force since {day}", day=locale_formatting.format_date(text.effective_on))
        if text.effective_on == SINCE_ALWAYS:
            detail = _("Settings")
        return self._build_row(
            GrantDocumentKind.STATUTES, detail, DocumentReadiness.READY, files=((text.file_name, text.digest),)
        )

    def _build_officers_row(self) -> DossierDocumentRow:
        if not self._officers:
            return self._build_row(
                GrantDocumentKind.OFFICERS, _("enter the mandates in “Officers and board”"), DocumentReadiness.MISSING
            )
        detail = ngettext(
            "Officers and board, {count} person", "Officers and board, {count} people", len(self._officers)
        )
        return self._build_row(GrantDocumentKind.OFFICERS, detail, DocumentReadiness.READY)

    def _iter_meeting_documents(self, *conditions: Any) -> Iterator[tuple[str, tuple[str, str], date]]:
        """Yield (title, (file name, digest), date) for meeting documents, then annexes, latest first."""
        for kind in (MeetingDocument, Annex):
            query = select(kind.title, kind.file_name, kind.digest, Meeting.held_on).join(Meeting)
            query = query.where(kind.digest.is_not(None), *conditions).order_by(Meeting.held_on.desc(), kind.id)
            for title, name, digest, day in self._session.execute(query):
                yield title, (name, digest or ""), day

    def _find_assembly_document(self, document_kind: GrantDocumentKind, title: str, **more: Any) -> DossierDocumentRow:
        if (vote := self._vote) is None:
            return self._build_row(
                document_kind, _("no assembly has approved the accounts yet"), DocumentReadiness.MISSING, title, **more
            )
        day = grants_text.format_grant_date(vote.held_on, self._today)
        if not vote.is_approved:
            return self._build_row(
                document_kind, _("at the assembly of {day}", day=day), DocumentReadiness.AWAITED, title, **more
            )
        files = tuple(
            dict.fromkeys(
                file
                for name, file, _day in self._iter_meeting_documents(Meeting.id == vote.meeting_id)
                if _guess_document_kind(name) is document_kind
            )
        )
        if not files:
            detail = _("not among the documents of the assembly of {day}", day=day)
            return self._build_row(document_kind, detail, DocumentReadiness.MISSING, title, **more)
        return self._build_row(
            document_kind, _("Assembly of {day}", day=day), DocumentReadiness.READY, title, files=files
        )

    def _build_accounts_row(self) -> DossierDocumentRow:
        year = self._vote.label if self._vote else self._accounts_year.label
        return self._find_assembly_document(GrantDocumentKind.ACCOUNTS, _("Approved accounts of {year}", year=year))

    def _build_auditor_row(self) -> DossierDocumentRow | None:
        """Return the row of the auditor's report, required if that year's grants exceed the threshold.

        An existing report is always included.
        """
        period = self._years.get(self._vote.year) if self._vote else self._accounts_year
        year = compute_grant_year_total(self._session, load_grants(self._session, self._today), period)
        row = self._find_assembly_document(GrantDocumentKind.AUDITOR, "", is_wanted=year.needs_auditor)
        return row if self._is_request or row.is_wanted else None

    def _build_activity_row(self) -> DossierDocumentRow:
        title = _("Activity report of {year}", year=self._activity.label)
        readiness = DocumentReadiness.READY if self._activity.is_frozen else DocumentReadiness.TO_FREEZE
        detail = _("from the activity report")
        ends_on = load_year_starting_in(self._session, self.year).ends_on
        # a partial year is not enough, even frozen
        if not self._activity.is_frozen and self._today < ends_on:
            detail = _("the whole year, after {day}", day=grants_text.format_grant_date(ends_on, self._today))
        return self._build_row(GrantDocumentKind.ACTIVITY, detail, readiness, title)

    def _build_budget_row(self) -> DossierDocumentRow:
        since = date.fromordinal(self._today.toordinal() - _MAX_BUDGET_AGE_DAYS)
        conditions = (
            Meeting.held_on.between(since, self._today),
            Meeting.state != MeetingState.CANCELLED,
            Meeting.kind != MeetingKind.COMMISSION,
        )
        budgets = [
            (day, file)
            for title, file, day in self._iter_meeting_documents(*conditions)
            if _guess_document_kind(title) is GrantDocumentKind.BUDGET
        ]
        if not budgets:
            return self._build_row(
                GrantDocumentKind.BUDGET, _("not among any meeting’s documents"), DocumentReadiness.MISSING
            )
        day, file = max(budgets)
        return self._build_row(
            GrantDocumentKind.BUDGET,
            _("Meeting of {day}", day=locale_formatting.format_date(day)),
            DocumentReadiness.READY,
            files=(file,),
        )

    def _build_bank_row(self) -> DossierDocumentRow:
        if not self._association.iban:
            return self._build_row(
                GrantDocumentKind.BANK, _("enter the IBAN in the settings"), DocumentReadiness.MISSING
            )
        return self._build_row(
            GrantDocumentKind.BANK,
            _("Settings, IBAN ending in {end}", end=self._association.iban[-4:]),
            DocumentReadiness.READY,
        )

    def _build_power_row(self) -> DossierDocumentRow | None:
        signer = self._grant_detail.answers.get("signer", "")
        if not signer or is_same_name(signer.partition(",")[0], self._representative_name):
            return None
        return self._build_row(
            GrantDocumentKind.POWER, _("In the name of {name}", name=signer), DocumentReadiness.TO_SIGN
        )

    def _build_convention_row(self) -> DossierDocumentRow:
        row = self._grant_detail.row
        is_wanted = row.needs_convention or row.step(GrantStepKind.CONVENTION).done_on is not None
        return self._build_row(
            GrantDocumentKind.CONVENTION, _("add the file"), DocumentReadiness.MISSING, is_wanted=is_wanted
        )

    def _build_vouchers_row(self) -> DossierDocumentRow:
        return self._build_row(
            GrantDocumentKind.VOUCHERS,
            _("invoices and pay slips"),
            DocumentReadiness.MISSING,
            _("Expense receipts"),
        )

    def _describe_vouchers(self) -> DossierDocumentRow:
        """Build the row of expense receipts, numbered like the expense table; unassigned ones come last."""
        numbers = {cost.id: cost.number for cost in self._grant_detail.costs}
        files: list[tuple[int | None, str, str]] = [(id_, *file) for id_, file in self._grant_detail.receipts.items()]
        files += (
            (file.expense_id, file.name, file.digest)
            for file in self._grant_detail.files
            if file.paper is GrantDocumentKind.VOUCHERS
        )
        files.sort(key=lambda file: numbers.get(file[0] or 0, len(numbers) + 1))
        expense_ids = {id_ for id_, _name, _digest in files}
        without_voucher = [
            cost.label for cost in self._grant_detail.costs if cost.own.kept and cost.id not in expense_ids
        ]
        missing = tuple(without_voucher) if expense_ids <= numbers.keys() else ()
        numbered_files = tuple(
            (f"{numbers.get(id_ or 0, len(numbers) + 1):02}-{name}", digest) for id_, name, digest in files
        )
        return self._build_row(
            GrantDocumentKind.VOUCHERS,
            _("missing for: {lines}", lines=", ".join(missing)) if missing else _("invoices and pay slips"),
            DocumentReadiness.TO_COMPLETE if missing else DocumentReadiness.READY,
            ngettext("{count} expense receipt", "{count} expense receipts", len(files)),
            files=numbered_files,
            lacks=missing,
        )

    def _build_story_row(self) -> DossierDocumentRow:
        grant_detail = self._grant_detail
        if not grant_detail.answers.get(STORY_KEY):
            return self._build_row(GrantDocumentKind.STORY, _("suggested from the figures"), DocumentReadiness.TO_READ)
        if grant_detail.answers.get(REVIEWED_COST_KEY, PROPOSED) not in (PROPOSED, f"{grant_detail.actual_cost:.2f}"):
            return self._build_row(
                GrantDocumentKind.STORY, _("the expenses have changed since it was written"), DocumentReadiness.TO_READ
            )
        if unexplained := tuple(
            line.label
            for line in grant_detail.lines_to_explain
            if not grant_detail.answers.get(f"{GAP_KEY_PREFIX}{line.id}")
        ):
            detail = _("variance to explain: {lines}", lines=", ".join(unexplained))
            return self._build_row(GrantDocumentKind.STORY, detail, DocumentReadiness.TO_COMPLETE, lacks=unexplained)
        return self._build_row(GrantDocumentKind.STORY, _("reviewed"), DocumentReadiness.READY)

    def _build_other_row(self) -> None:
        return None


def _guess_document_kind(title: str) -> GrantDocumentKind | None:
    if any(keyword in normalize(title) for keyword in _AUDITOR_KEYWORDS):
        return GrantDocumentKind.AUDITOR
    return {AgendaSubject.ACCOUNTS: GrantDocumentKind.ACCOUNTS, AgendaSubject.BUDGET: GrantDocumentKind.BUDGET}.get(
        guess_subject(title)
    )
