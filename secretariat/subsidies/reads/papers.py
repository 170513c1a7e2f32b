"""Which papers of a dossier the file holds, and where; nothing is printed here."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row, statute_text
from secretariat.association.rules import MeetingKind
from secretariat.base import formats
from secretariat.base.i18n import _, ngettext
from secretariat.base.text import fold, is_same_name
from secretariat.bodies.reads.officers import officers_on
from secretariat.meetings.records import Annex, Meeting, MeetingDocument
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.rules.subjects import Subject, subject_of
from secretariat.subsidies import phrases
from secretariat.subsidies.reads import financial_year, subsidies, year_holding, year_total
from secretariat.subsidies.reads.sheets import accounts_votes
from secretariat.subsidies.records import Funder, SubsidyFile
from secretariat.subsidies.rows import Activity, SubsidySheet
from secretariat.subsidies.rows.papers import Dossier, PaperRow
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.papers import (
    GAP,
    PAPERS,
    PROPOSED,
    QUESTIONS,
    READ_AT,
    STORY,
    Paper,
    Readiness,
    form_number,
)

ActivityOf = Callable[[Session, int], Activity]
_AUDITOR_WORDS = ("commissaire", "auditor")
_COMMON = (Paper.ACCOUNTS, Paper.AUDITOR, Paper.BUDGET)
_BUDGET_DAYS = 400  # an older one is that of another year


def dossier(session: Session, sheet: SubsidySheet, step: StepKind, activity_of: ActivityOf) -> Dossier:
    """The papers of a request or of a final account; ``activity_of`` gives the report of a year."""
    found = _Finding(session, sheet, step, activity_of)
    wishes = session.get_one(Funder, sheet.row.funder_id).papers.get(step.value, {})
    papers = (replace(each, is_wanted=wishes.get(each.paper.value, each.is_wanted)) for each in found.papers())
    return Dossier(
        sheet=sheet,
        step=step,
        papers=tuple(papers),
        story=found.story,
        year=found.year,
        representative=found.representative,
        remark=found.remark(),
    )


def form_of(sheet: SubsidySheet, step: StepKind) -> str:
    """The number of the cerfa of a step: the one that was typed, else the one that the program knows."""
    return sheet.answers.get(f"{step.value}_form") or form_number(step, sheet.row.today)


class _Finding:
    """One method for each paper, under its name; a file that was added to the subsidy takes the place of any."""

    def __init__(self, session: Session, sheet: SubsidySheet, step: StepKind, activity_of: ActivityOf) -> None:
        self._session, self._sheet, self._step, self._today = session, sheet, step, sheet.row.today
        self._is_request = step is StepKind.REQUEST
        self._association, self._officers = association_row(session), officers_on(session, self._today)
        self.year = year_holding(session, self._today).year - 1 if self._is_request else sheet.row.year_to
        self._votes = accounts_votes(session)
        self._vote = next((each for each in self._votes if each.is_approved), None) if self._is_request else sheet.vote
        self._activity = activity_of(session, self.year)
        own = "" if sheet.answers.get(READ_AT) == PROPOSED else sheet.answers.get(STORY)
        self.story = own or phrases.proposed_story(sheet, self._activity)
        first = self._officers[0] if self._officers else None
        self._first = f"{first.first_name} {first.last_name}".strip() if first else ""
        self.representative = ", ".join((self._first, *first.functions[:1])) if first else ""

    def papers(self) -> Iterator[PaperRow]:
        for paper in PAPERS[self._step]:
            own = [each for each in self._sheet.files if each.step is self._step and each.paper is paper]
            row: PaperRow | None = getattr(self, f"_{paper.value}_paper")()
            if paper is Paper.VOUCHERS and own:
                yield self._vouchers()
            elif own:
                yield PaperRow(
                    paper=paper,
                    title=row.title if row else _(paper.label),
                    readiness=Readiness.READY,
                    detail=", ".join(each.name for each in own),
                    kept=tuple((each.name, each.digest) for each in own),
                )
            elif row is not None:
                yield self._given_before(row) if self._is_request and row.readiness is Readiness.MISSING else row

    def _given_before(self, row: PaperRow) -> PaperRow:
        """A paper of the association is given once: that of another request of this year, if no vote came since."""
        if row.paper not in _COMMON:
            return row
        since = year_holding(self._session, self._today).starts_on
        if self._vote is not None and row.paper in (Paper.ACCOUNTS, Paper.AUDITOR):
            since = max(since, self._vote.held_on)
        query = select(SubsidyFile).filter_by(step=StepKind.REQUEST, paper=row.paper)
        file = self._session.scalar(query.where(SubsidyFile.added_on >= since).order_by(SubsidyFile.id.desc()).limit(1))
        if file is None:
            return row
        return replace(
            row,
            readiness=Readiness.READY,
            kept=((file.name, file.digest),),
            detail=_("{name}, taken from another request", name=file.name),
        )

    def remark(self) -> str:
        """That newer accounts are about to be voted."""
        coming = self._votes[0] if self._votes else None
        if not self._is_request or coming is None or coming.is_approved or self._vote is None:
            return ""
        return _(
            "The accounts of {year} will replace those of {before} once they are voted, on {day}.",
            year=coming.label,
            before=self._vote.label,
            day=phrases.day_text(coming.held_on, self._today),
        )

    def _row(self, paper: Paper, detail: str, readiness: Readiness, title: str = "", **more: Any) -> PaperRow:
        return PaperRow(paper=paper, title=title or _(paper.label), detail=detail, readiness=readiness, **more)

    def _form_paper(self) -> PaperRow:
        sheet, association = self._sheet, self._association
        given = {_(each.label): sheet.answers.get(each.key) for each in QUESTIONS[self._step] if each.is_needed}
        given |= {
            _("SIRET or RIDET, in the settings"): association.siret or association.ridet,
            _("Seat, in the settings"): association.city,
            _("Legal representative, in the bodies"): self._first,
            _("Expenses of the action"): "yes" if (sheet.planned if self._is_request else sheet.kept) else "",
        }
        for each in sheet.costs if self._is_request and sheet.planned else ():
            if not each.own.planned:
                given[_("Forecast of “{label}”, in the expenses", label=each.label)] = ""
        for each in () if self._is_request else sheet.gaps:
            given[_("Gap of “{label}”", label=each.label)] = sheet.answers.get(f"{GAP}{each.id}")
        lacks = tuple(label for label, answer in given.items() if not answer)
        detail = _(
            "cerfa {number}, {count} answers of {all}",
            number=form_of(sheet, self._step),
            count=len(given) - len(lacks),
            all=len(given),
        )
        title = _("Request for a subsidy") if self._is_request else _("Financial account of the subsidy")
        return self._row(Paper.FORM, detail, Readiness.TO_COMPLETE if lacks else Readiness.READY, title, lacks=lacks)

    def _statutes_paper(self) -> PaperRow:
        if (text := statute_text(self._session, self._today)) is None:
            return self._row(Paper.STATUTES, _("give their PDF in the settings"), Readiness.MISSING)
        detail = _("Settings, in force since {day}", day=formats.date_text(text.effective_on))
        return self._row(Paper.STATUTES, detail, Readiness.READY, kept=((text.file_name, text.digest),))

    def _officers_paper(self) -> PaperRow:
        if not self._officers:
            return self._row(Paper.OFFICERS, _("note the mandates in the bodies"), Readiness.MISSING)
        detail = ngettext("Bodies, {count} person", "Bodies, {count} persons", len(self._officers))
        return self._row(Paper.OFFICERS, detail, Readiness.READY)

    def _documents(self, *conditions: Any) -> Iterator[tuple[str, tuple[str, str], date]]:
        """Title, file and day of the documents and annexes of meetings, the latest meeting first."""
        for kind in (MeetingDocument, Annex):
            query = select(kind.title, kind.file_name, kind.digest, Meeting.held_on).join(Meeting)
            query = query.where(kind.digest.is_not(None), *conditions).order_by(Meeting.held_on.desc(), kind.id)
            for title, name, digest, day in self._session.execute(query):
                yield title, (name, digest or ""), day

    def _of_assembly(self, paper: Paper, title: str, **more: Any) -> PaperRow:
        if (vote := self._vote) is None:
            return self._row(paper, _("no assembly has voted them yet"), Readiness.MISSING, title, **more)
        day = phrases.day_text(vote.held_on, self._today)
        if not vote.is_approved:
            return self._row(paper, _("at the assembly of {day}", day=day), Readiness.AWAITED, title, **more)
        kept = tuple(
            dict.fromkeys(
                file
                for name, file, _day in self._documents(Meeting.id == vote.meeting_id)
                if _paper_called(name) is paper
            )
        )
        if not kept:
            detail = _("not among the documents of the assembly of {day}", day=day)
            return self._row(paper, detail, Readiness.MISSING, title, **more)
        return self._row(paper, _("Assembly of {day}", day=day), Readiness.READY, title, kept=kept)

    def _accounts_paper(self) -> PaperRow:
        year = self._vote.label if self._vote else financial_year(self._session, self.year).label
        return self._of_assembly(Paper.ACCOUNTS, _("Approved accounts of {year}", year=year))

    def _auditor_paper(self) -> PaperRow | None:
        """Asked for where the money of that year passed the threshold; given wherever there is one."""
        year = year_total(
            self._session, subsidies(self._session, self._today), self._vote.year if self._vote else self.year
        )
        row = self._of_assembly(Paper.AUDITOR, "", is_wanted=year.needs_auditor)
        return row if self._is_request or row.is_wanted else None

    def _activity_paper(self) -> PaperRow:
        title = _("Activity report of {year}", year=self._activity.label)
        readiness = Readiness.READY if self._activity.is_frozen else Readiness.TO_FREEZE
        detail, ends_on = _("from the report of the year"), financial_year(self._session, self.year).ends_on
        if not self._activity.is_frozen and self._today < ends_on:  # a part of the year, even frozen, does not do
            detail = _("the whole year, after {day}", day=phrases.day_text(ends_on, self._today))
        return self._row(Paper.ACTIVITY, detail, readiness, title)

    def _budget_paper(self) -> PaperRow:
        since = date.fromordinal(self._today.toordinal() - _BUDGET_DAYS)
        held = (
            Meeting.held_on.between(since, self._today),
            Meeting.state != MeetingState.CANCELLED,
            Meeting.kind != MeetingKind.COMMISSION,
        )
        found = [(day, file) for title, file, day in self._documents(*held) if _paper_called(title) is Paper.BUDGET]
        if not found:
            return self._row(Paper.BUDGET, _("no meeting has it among its documents"), Readiness.MISSING)
        day, file = max(found)
        return self._row(Paper.BUDGET, _("Meeting of {day}", day=formats.date_text(day)), Readiness.READY, kept=(file,))

    def _bank_paper(self) -> PaperRow:
        if not self._association.iban:
            return self._row(Paper.BANK, _("give the IBAN in the settings"), Readiness.MISSING)
        return self._row(
            Paper.BANK, _("Settings, IBAN ending in {end}", end=self._association.iban[-4:]), Readiness.READY
        )

    def _power_paper(self) -> PaperRow | None:
        signer = self._sheet.answers.get("signer", "")
        if not signer or is_same_name(signer.partition(",")[0], self._first):
            return None
        return self._row(Paper.POWER, _("In the name of {name}", name=signer), Readiness.TO_SIGN)

    def _convention_paper(self) -> PaperRow:
        row = self._sheet.row
        is_wanted = row.needs_convention or row.step(StepKind.CONVENTION).done_on is not None
        return self._row(Paper.CONVENTION, _("add its file"), Readiness.MISSING, is_wanted=is_wanted)

    def _vouchers_paper(self) -> PaperRow:
        return self._row(Paper.VOUCHERS, _("invoices and pay slips"), Readiness.MISSING, _("Proofs of the expenses"))

    def _vouchers(self) -> PaperRow:
        """Numbered as the lines of the table; those of no line come last."""
        numbers = {each.id: each.number for each in self._sheet.costs}
        files = [each for each in self._sheet.files if each.paper is Paper.VOUCHERS]
        files.sort(key=lambda each: numbers.get(each.expense_id or 0, len(numbers) + 1))
        named = {each.expense_id for each in files}
        bare = [each.label for each in self._sheet.costs if each.own.kept and each.id not in named]
        lacks = tuple(bare) if named <= numbers.keys() else ()
        kept = tuple(
            (f"{numbers.get(each.expense_id or 0, len(numbers) + 1):02}-{each.name}", each.digest) for each in files
        )
        return self._row(
            Paper.VOUCHERS,
            _("none for: {lines}", lines=", ".join(lacks)) if lacks else _("invoices and pay slips"),
            Readiness.TO_COMPLETE if lacks else Readiness.READY,
            ngettext("{count} proof of an expense", "{count} proofs of expenses", len(files)),
            kept=kept,
            lacks=lacks,
        )

    def _story_paper(self) -> PaperRow:
        sheet = self._sheet
        if not sheet.answers.get(STORY):
            return self._row(Paper.STORY, _("proposed from the figures"), Readiness.TO_READ)
        if sheet.answers.get(READ_AT, PROPOSED) not in (PROPOSED, f"{sheet.kept:.2f}"):
            return self._row(Paper.STORY, _("the expenses have changed since"), Readiness.TO_READ)
        if lacks := tuple(each.label for each in sheet.gaps if not sheet.answers.get(f"{GAP}{each.id}")):
            detail = _("gap to explain: {lines}", lines=", ".join(lacks))
            return self._row(Paper.STORY, detail, Readiness.TO_COMPLETE, lacks=lacks)
        return self._row(Paper.STORY, _("read over"), Readiness.READY)

    def _other_paper(self) -> None:
        return None


def _paper_called(title: str) -> Paper | None:
    if any(word in fold(title) for word in _AUDITOR_WORDS):
        return Paper.AUDITOR
    return {Subject.ACCOUNTS: Paper.ACCOUNTS, Subject.BUDGET: Paper.BUDGET}.get(subject_of(title))
