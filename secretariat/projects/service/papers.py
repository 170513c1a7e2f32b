"""What is written to carriers, and what is printed for them and for the committee."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import select

from secretariat.association.reads import stationery
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, Reason, _
from secretariat.documents.label_attestation import write_attestation
from secretariat.documents.summary import write_summary
from secretariat.documents.target import Target
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.mailing.reads import Leaving
from secretariat.mailing.records import Message
from secretariat.mailing.rows import Enclosure, addressee
from secretariat.mailing.service.written import WritingActions
from secretariat.meetings.reads.seats import seats_at
from secretariat.meetings.records import Meeting
from secretariat.members.reads.readers import readers
from secretariat.projects import printing
from secretariat.projects.phrases.wordings import NEWS, NOTIFICATION
from secretariat.projects.printing.letters import ATTESTATION, CarrierLetters
from secretariat.projects.reads import project_rows
from secretariat.projects.records import Project
from secretariat.projects.rows import ProjectRow
from secretariat.projects.service.base import ProjectStep, row_of
from secretariat.store.units import ReadUnit

_AHEAD = timedelta(days=30)
Judged = tuple[str, Reason | None, bool]
"""The name of a letter among what was sent, why it is set aside, and whether it may be written all the same."""


class PaperActions(WritingActions):
    """Nothing is recorded here."""

    def notifications(self, meeting_id: int, project_id: int | None = None) -> CarrierLetters:
        """The opinions that a meeting gave, each to its carrier, a label with its attestation.

        A carrier of several projects is written to about one at a time: ``project_id``, else one not yet notified.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            projects = [
                each
                for each in project_rows(unit.session)
                if each.stop is None
                and each.current
                and each.current.meeting_id == meeting_id
                and each.current.is_voted
            ]
            made = self._letters(unit, NOTIFICATION, projects, _judge_opinion, project_id)
            has_label = any(each.label for each in projects)
            joined = (Enclosure(key=ATTESTATION, label=_("Attestation of the label")),) if has_label else ()
            subtitle = _("{meeting} of {date}", meeting=meeting.title, date=date_text(meeting.held_on))
            return replace(
                made, subtitle=subtitle, called=f"{made.title} · {subtitle}", enclosures=(*made.enclosures, *joined)
            )

    def news_requests(self, project_id: int | None = None) -> CarrierLetters:
        """The yearly request to the carriers whose news are due within a month, or to the one of a project."""
        with self._store.read() as unit:
            today = self._today(unit)
            projects = [
                each
                for each in project_rows(unit.session, project_id)
                if each.follow_up_on is not None and (project_id or each.follow_up_on <= today + _AHEAD)
            ]
            return self._letters(unit, NEWS, projects, _judge_news, project_id)

    def print_attestation(self, project_id: int, target: Target) -> None:
        """One page, fit to be joined to the request. Raises ``ProjectStep`` without a numbered label that stands."""
        with self._store.read() as unit:
            row = row_of(unit, project_id)
            if row.label is None or not row.label.number or row.stop is not None:
                raise ProjectStep(
                    N_("“{title}” has no attestation: it comes with the notification of a label."), title=row.title
                )
            paper = stationery(unit.session, self._today(unit), self._store.person)
        write_attestation(target, printing.attestation(paper, row))

    def print_grid(self, project_id: int, target: Target) -> int:
        """The file and its grid for the committee alone, to fill in where marks are missing; the number of pages."""
        with self._store.read() as unit:
            paper = stationery(unit.session, self._today(unit), self._store.person)
            row = row_of(unit, project_id)
        return write_summary(target, printing.grid_paper(paper, row))

    def print_undertaking(self, meeting_id: int, target: Target) -> int:
        """The undertaking of confidentiality that those who sit sign (NET-35); the number of pages."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            paper = stationery(unit.session, self._today(unit), self._store.person)
            every, seats = project_rows(unit.session), seats_at(unit.session, meeting)
            projects = [each for each in every if meeting_id in (put.meeting_id for put in each.opinions)]
            made = printing.undertaking(paper, meeting.title, meeting.held_on, projects, seats)
        return write_summary(target, made)

    def _letters(
        self,
        unit: ReadUnit,
        kind: WordingKind,
        projects: Sequence[ProjectRow],
        judge: Callable[[ProjectRow], Judged],
        first_id: int | None,
    ) -> CarrierLetters:
        order = sorted(projects, key=lambda each: (each.id == first_id, judge(each)[1] is None))
        theirs = {each.carrier_id: each for each in order}
        found = readers(unit.session, self._today(unit), party_ids=theirs)
        listed = []
        for party_id, reader in found.items():
            paper, aside, is_possible = judge(theirs[party_id])
            made = addressee(reader, detail=theirs[party_id].title, aside=aside)
            listed.append(replace(made, paper=paper, may_be_included=made.may_be_included and is_possible))
        return CarrierLetters(
            **self._frame(unit, kind, found.values(), is_paper=kind is NOTIFICATION),
            title=_(kind.label),
            called=_(kind.label),
            about_table=Project.__tablename__,
            detail_title=_("Project"),
            projects=theirs,
            addressees=tuple(sorted(listed, key=lambda each: each.sort_key)),
        )


def project_is_moot(it: Leaving) -> bool:
    """Whether it writes of a project that was ended since, or whose label was withdrawn."""
    session = it.session
    ended = session.scalars(select(Project.id).where(Project.carrier_id.in_(it.party_ids), Project.stop.is_not(None)))
    rows = [row for each in ended.all() for row in project_rows(session, each)]
    papers = [paper for row in rows if row.current for paper in (row.current.reference, row.news_reference)]
    written = select(Message.id).where(Message.mailing_id == it.mailing.id, Message.paper.in_(papers))
    return session.scalar(written.limit(1)) is not None


def _judge_opinion(project: ProjectRow) -> Judged:
    given = project.current
    assert given is not None
    if not given.is_complete:
        return given.reference, (N_("has an opinion to complete on the page of its project"), {}), False
    if given.is_label and not given.number:
        return given.reference, (N_("has no attestation yet: click “Notify” on the page of its project"), {}), False
    return given.reference, _had(given.notified_on) if given.is_written else None, True


def _had(sent_on: date | None) -> Reason:
    if sent_on is None:
        return N_("has one still to leave"), {}
    return N_("was sent it on {date}"), {"date": date_text(sent_on)}


def _judge_news(project: ProjectRow) -> Judged:
    return project.news_reference, _had(project.asked_on) if project.is_asked else None, True
