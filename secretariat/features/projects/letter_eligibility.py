"""Decide which letters to the leaders of projects are to be sent."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from secretariat.core.i18n import N_, Reason
from secretariat.core.locale_formatting import format_date
from secretariat.features.mail.models import Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.projects.models import Project
from secretariat.features.projects.queries import load_projects
from secretariat.features.projects.rows import ProjectRow


class LetterEligibility(NamedTuple):
    """Say whether to send the letter with an outbox ``reference``. A skipped letter may be sent if ``is_possible``."""

    reference: str
    skip_reason: Reason | None = None
    is_possible: bool = True


def is_decided_at(project: ProjectRow, meeting_id: int) -> bool:
    """Return whether a project that is not stopped got its current opinion by a vote of this meeting."""
    opinion = project.current_opinion
    return project.stop is None and opinion is not None and opinion.meeting_id == meeting_id and opinion.is_voted


def is_project_letter_stale(message: PendingMessage) -> bool:
    """Return whether a queued letter concerns a project that has since ended or lost its label."""
    session = message.session
    ended = session.scalars(
        select(Project.id).where(Project.carrier_id.in_(message.party_ids), Project.stop.is_not(None))
    )
    rows: list[ProjectRow] = []
    for project_id in ended.all():
        rows += load_projects(session, project_id)

    references = [row.current_opinion.reference for row in rows if row.current_opinion]
    references += [row.news_reference for row in rows if row.labelled_on]
    query = select(Message.id).where(Message.mailing_id == message.mailing.id, Message.paper.in_(references))
    return session.scalar(query.limit(1)) is not None


def assess_notification(project: ProjectRow) -> LetterEligibility:
    """Say whether the letter that notifies a project's opinion is to be sent."""
    opinion = project.current_opinion
    assert opinion is not None
    if not opinion.is_complete:
        message = N_("has an opinion to complete on the page of its project")
        return LetterEligibility(opinion.reference, (message, {}), is_possible=False)
    if opinion.is_label and not opinion.number:
        message = N_("has no certificate yet: click “Send the opinion” on the project’s page")
        return LetterEligibility(opinion.reference, (message, {}), is_possible=False)
    if opinion.is_written:
        return LetterEligibility(opinion.reference, _build_already_sent_reason(opinion.notified_on))
    return LetterEligibility(opinion.reference)


def _build_already_sent_reason(sent_on: date | None) -> Reason:
    if sent_on is None:
        return N_("already has one waiting to be sent"), {}
    return N_("was sent it on {date}"), {"date": format_date(sent_on)}


def assess_news_request(project: ProjectRow) -> LetterEligibility:
    """Say whether a project's next request for news is to be sent."""
    if project.has_news_request:
        return LetterEligibility(project.news_reference, _build_already_sent_reason(project.asked_on))
    return LetterEligibility(project.news_reference)
