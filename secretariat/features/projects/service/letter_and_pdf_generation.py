"""Produce the letters and PDFs of projects, for project leads and the committee."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import select

from secretariat.core.i18n import N_, Reason, _
from secretariat.core.locale_formatting import format_date
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association.queries import load_stationery
from secretariat.features.mail.models import Message
from secretariat.features.mail.queries import PendingMessage
from secretariat.features.mail.rows import Enclosure, build_addressee
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.mail.text.template_engine import TemplateType
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries.committee_members import load_meeting_mandates
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.projects import documents
from secretariat.features.projects.documents.attestation_pdf import write_attestation
from secretariat.features.projects.documents.project_lead_letters import ATTESTATION, ProjectLeadLetters
from secretariat.features.projects.models import Project
from secretariat.features.projects.queries import load_projects
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.service.loading_and_resolution_sync import ProjectStageError, load_project
from secretariat.features.projects.text.letter_templates import NEWS, NOTIFICATION
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.sectioned_summary import write_summary

_NEWS_REQUEST_LEAD = timedelta(days=30)
LetterEligibility = tuple[str, Reason | None, bool]
"""Tuple of (outbox reference, reason to skip the letter or None, whether it may still be sent)."""


class ProjectDocumentActions(LetterServiceBase):
    """Build project letters and PDFs without changing the database."""

    def build_notifications(self, meeting_id: int, project_id: int | None = None) -> ProjectLeadLetters:
        """Build the letters notifying carriers of a meeting's opinions, with label certificates.

        A carrier of several projects gets one letter at a time: for ``project_id``, else for one not yet notified.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            projects = [
                project
                for project in load_projects(unit.session)
                if project.stop is None
                and project.current_opinion
                and project.current_opinion.meeting_id == meeting_id
                and project.current_opinion.is_voted
            ]
            letters = self._build_letters(unit, NOTIFICATION, projects, _assess_notification, project_id)
            has_label = any(project.label for project in projects)
            attestations = (Enclosure(key=ATTESTATION, label=_("Attestation of the label")),) if has_label else ()
            subtitle = _("{meeting} of {date}", meeting=meeting.title, date=format_date(meeting.held_on))
            return replace(
                letters,
                subtitle=subtitle,
                called=f"{letters.title} · {subtitle}",
                enclosures=(*letters.enclosures, *attestations),
            )

    def build_news_requests(self, project_id: int | None = None) -> ProjectLeadLetters:
        """Build the yearly requests for progress reports due within a month, or for one project."""
        with self._store.read() as unit:
            today = self._today(unit)
            projects = [
                project
                for project in load_projects(unit.session, project_id)
                if project.follow_up_on is not None
                and (project_id or project.follow_up_on <= today + _NEWS_REQUEST_LEAD)
            ]
            return self._build_letters(unit, NEWS, projects, _assess_news_request, project_id)

    def print_attestation(self, project_id: int, target: Target) -> None:
        """Write the one-page certificate of a project's label as a PDF.

        Raises ``ProjectStageError`` unless the label is numbered and still valid.
        """
        with self._store.read() as unit:
            row = load_project(unit, project_id)
            if row.label is None or not row.label.number or row.stop is not None:
                raise ProjectStageError(
                    N_("“{title}” has no attestation: it comes with the notification of a label."), title=row.title
                )
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)
        write_attestation(target, documents.build_label_attestation(letter_stationery, row))

    def print_grid(self, project_id: int, target: Target) -> int:
        """Write the committee's score sheet as a PDF, missing marks blank; return the page count."""
        with self._store.read() as unit:
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)
            row = load_project(unit, project_id)
        return write_summary(target, documents.build_score_document(letter_stationery, row))

    def print_undertaking(self, meeting_id: int, target: Target) -> int:
        """Write the confidentiality form that a committee signs (NET-35); return the page count."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)
            all_projects, seats = load_projects(unit.session), load_meeting_mandates(unit.session, meeting)
            projects = [
                project
                for project in all_projects
                if meeting_id in (opinion.meeting_id for opinion in project.opinions)
            ]
            document = documents.build_confidentiality_undertaking(
                letter_stationery, meeting.title, meeting.held_on, projects, seats
            )
        return write_summary(target, document)

    def _build_letters(
        self,
        unit: ReadUnit,
        kind: TemplateType,
        projects: Sequence[ProjectRow],
        assess: Callable[[ProjectRow], LetterEligibility],
        first_id: int | None,
    ) -> ProjectLeadLetters:
        order = sorted(projects, key=lambda project: (project.id == first_id, assess(project)[1] is None))
        by_carrier = {project.carrier_id: project for project in order}
        recipients = load_addressees(unit.session, self._today(unit), party_ids=by_carrier)
        letter_addressees = []
        for party_id, reader in recipients.items():
            reference, skip_reason, is_possible = assess(by_carrier[party_id])
            recipient = build_addressee(reader, detail=by_carrier[party_id].title, exclusion_reason=skip_reason)
            letter_addressees.append(
                replace(recipient, document_number=reference, may_be_included=recipient.may_be_included and is_possible)
            )
        return ProjectLeadLetters(
            **self._load_letter_fields(unit, kind, recipients.values(), attach_letter=kind is NOTIFICATION),
            title=_(kind.label),
            called=_(kind.label),
            about_table=Project.__tablename__,
            detail_title=_("Project"),
            projects=by_carrier,
            addressees=tuple(sorted(letter_addressees, key=lambda entry: entry.sort_key)),
        )


def is_project_letter_stale(message: PendingMessage) -> bool:
    """Return whether a queued letter concerns a project that has since ended or lost its label."""
    session = message.session
    ended = session.scalars(
        select(Project.id).where(Project.carrier_id.in_(message.party_ids), Project.stop.is_not(None))
    )
    rows = [row for project_id in ended.all() for row in load_projects(session, project_id)]
    references = [
        reference
        for row in rows
        if row.current_opinion
        for reference in (row.current_opinion.reference, row.news_reference)
    ]
    query = select(Message.id).where(Message.mailing_id == message.mailing.id, Message.paper.in_(references))
    return session.scalar(query.limit(1)) is not None


def _assess_notification(project: ProjectRow) -> LetterEligibility:
    opinion = project.current_opinion
    assert opinion is not None
    if not opinion.is_complete:
        return opinion.reference, (N_("has an opinion to complete on the page of its project"), {}), False
    if opinion.is_label and not opinion.number:
        return opinion.reference, (N_("has no attestation yet: click “Notify” on the page of its project"), {}), False
    return opinion.reference, _build_already_sent_reason(opinion.notified_on) if opinion.is_written else None, True


def _build_already_sent_reason(sent_on: date | None) -> Reason:
    if sent_on is None:
        return N_("has one still to leave"), {}
    return N_("was sent it on {date}"), {"date": format_date(sent_on)}


def _assess_news_request(project: ProjectRow) -> LetterEligibility:
    return (
        project.news_reference,
        _build_already_sent_reason(project.asked_on) if project.has_news_request else None,
        True,
    )
