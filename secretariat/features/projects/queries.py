"""Load labelled projects, their opinions, the label's rules and the committee's meetings."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.statement_cache import Query
from secretariat.features.association.queries import load_territory
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.mail.queries.messages import load_messages_by_document
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Recusal, Resolution
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.members.models import Party
from secretariat.features.projects.models import Examination, FollowUp, LabelRules, Project, ProjectPartner, Review
from secretariat.features.projects.rows import (
    AidRow,
    CommitteeMeetingChoice,
    ExaminedProjectRow,
    FollowUpRow,
    LabelRulesRow,
    OpinionRow,
    ProjectRow,
    ReviewRow,
)
from secretariat.features.projects.rules import ProjectLeadTimes, ScoringGrid, compute_project_deadlines


def load_open_committee_meetings(session: Session) -> tuple[CommitteeMeetingChoice, ...]:
    """Load the committee meetings that have not ended, earliest first."""
    query = select(Meeting).where(
        Meeting.kind == MeetingKind.COMMISSION, Meeting.state.not_in(sorted(ENDED_MEETING_STATES))
    )
    return tuple(
        copy_fields(CommitteeMeetingChoice, meeting) for meeting in session.scalars(query.order_by(Meeting.held_on))
    )


def find_last_committee_id(session: Session) -> int | None:
    """Return the id of the committee that a project was last submitted to, or None."""
    query = (
        select(Meeting.body_id)
        .join(Resolution, Resolution.meeting_id == Meeting.id)
        .join(Examination, Examination.resolution_id == Resolution.id)
    )
    return session.scalar(query.order_by(Examination.id.desc()).limit(1))


def load_label_rules_record(session: Session) -> LabelRules | None:
    return session.scalar(select(LabelRules).order_by(LabelRules.id.desc()).limit(1))


def load_label_rules(session: Session) -> LabelRulesRow:
    """Load the association's labelling rules, or the defaults."""
    if (rules := load_label_rules_record(session)) is None:
        return LabelRulesRow(grid=ScoringGrid.from_json(None), delays=ProjectLeadTimes())
    return copy_fields(
        LabelRulesRow, rules, grid=ScoringGrid.from_json(rules.grid), delays=copy_fields(ProjectLeadTimes, rules)
    )


def load_opinions(session: Session, *conditions: ColumnElement[bool]) -> tuple[OpinionRow, ...]:
    """Load the matching opinions whose resolution still exists, in order of submission."""
    query = (
        select(Examination, Resolution, Meeting, Committee.name, Project.title, Party.id, Party.name)
        .select_from(Examination)
        .join(Resolution, Resolution.id == Examination.resolution_id)
        .join(Meeting, Meeting.id == Resolution.meeting_id)
        .join(Committee, Committee.id == Meeting.body_id)
        .join(Project, Project.id == Examination.project_id)
        .join(Party, Party.id == Project.carrier_id)
    )
    results = session.execute(query.where(*conditions).order_by(Examination.id)).all()
    if not results:
        return ()

    recused = _load_recusals(session)
    references = [f"{result.Meeting.reference}-{result.Resolution.number}" for result in results]
    sent = load_messages_by_document(session, references, max(result.Meeting.held_on for result in results))

    opinions = []
    for result, reference in zip(results, references, strict=True):
        examination, vote, meeting, body, title, carrier_id, carrier = result
        letter = sent.get(reference)
        opinion = OpinionRow(
            id=examination.id,
            version=examination.version,
            project_id=examination.project_id,
            title=title,
            carrier_id=carrier_id,
            carrier=carrier,
            meeting_id=meeting.id,
            meeting=meeting.title,
            meeting_state=meeting.state,
            body=body,
            given_on=meeting.held_on,
            resolution_id=examination.resolution_id,
            reference=reference,
            state=vote.state,
            figures=VoteFigures.from_json(vote.figures) if vote.figures and not vote.result_text else None,
            recused=tuple(recused.get(vote.id, ())),
            opinion=examination.opinion,
            reasons=examination.reasons,
            advice=examination.advice,
            voted_text=vote.text,
            is_amended=vote.text.split() != examination.text.split(),
            number=examination.number,
            issued_on=examination.issued_on,
            mailing_id=letter.mailing_id if letter else None,
            notified_on=letter.sent_on if letter else None,
        )
        opinions.append(opinion)
    return tuple(opinions)


def _load_recusals(session: Session) -> dict[int, list[tuple[str, str]]]:
    """Load the ``(name, reason)`` of each person recused from a vote on a project, by resolution id."""
    query = (
        select(Recusal.resolution_id, Party.name, Recusal.reason)
        .join(Party, Party.id == Recusal.party_id)
        .where(Recusal.resolution_id.in_(select(Examination.resolution_id)))
        .order_by(Party.sort_key)
    )
    recusals = defaultdict(list)
    for resolution_id, name, reason in session.execute(query):
        recusals[resolution_id].append((name, reason))
    return recusals


def load_examined_between(session: Session, first_on: date, last_on: date) -> tuple[ExaminedProjectRow, ...]:
    """Load the last outcome of each project examined between two dates inclusive; noted labels come last."""
    opinions = load_opinions(session, Meeting.held_on.between(first_on, last_on))
    rows = {opinion.project_id: copy_fields(ExaminedProjectRow, opinion) for opinion in opinions if opinion.is_given}

    query = select(Project, Party.name).join(Party, Party.id == Project.carrier_id)
    for project, carrier in session.execute(
        query.where(Project.granted_on.between(first_on, last_on)).order_by(Project.granted_on, Project.id)
    ):
        rows[project.id] = copy_fields(
            ExaminedProjectRow,
            project,
            project_id=project.id,
            carrier=carrier,
            given_on=project.granted_on,
            is_label=True,
        )
    return tuple(rows.values())


def load_aids_between(session: Session, first_on: date, last_on: date) -> tuple[AidRow, ...]:
    """Load the funding notified to labelled projects between two dates inclusive."""
    query = select(Project, Party.name).join(Party, Party.id == Project.carrier_id)
    results = session.execute(
        query.where(Project.aid_on.between(first_on, last_on)).order_by(Project.aid_on, Project.id)
    )

    rows = []
    for project, carrier in results:
        assert project.aid_on is not None
        assert project.aid is not None  # ``SaveFollowUp`` refuses a date without an amount
        rows.append(AidRow(id=project.id, title=project.title, carrier=carrier, aid_on=project.aid_on, aid=project.aid))
    return tuple(rows)


def load_projects(session: Session, project_id: int | None = None) -> tuple[ProjectRow, ...]:
    """Load all projects, or only one, latest closing date first."""
    query = _filter_by_project(
        select(Project, Party.name).join(Party, Party.id == Project.carrier_id), Project.id, project_id
    )
    query = query.order_by(func.coalesce(Project.closes_on, Project.received_on).desc(), Project.id)
    results = session.execute(query).all()
    if not results:
        return ()

    partners = _load_partners(session, project_id)
    reviews = _load_reviews(session, project_id)
    opinions = _load_opinions_by_project(session, project_id)
    follow_ups = _load_follow_ups(session, project_id)
    rules = load_label_rules(session)
    home_territory = load_territory(session)

    def build_row(project: Project, carrier: str) -> ProjectRow:
        deadlines = None
        if project.closes_on is not None:
            held_on = _find_meeting_date(opinions[project.id])
            deadlines = compute_project_deadlines(project.closes_on, rules.delays, home_territory, held_on)

        return ProjectRow(
            id=project.id,
            version=project.version,
            title=project.title,
            summary=project.summary,
            carrier_id=project.carrier_id,
            carrier=carrier,
            reviews=tuple(reviews[project.id]),
            partners=tuple(name for party_id, name in partners[project.id] if party_id != project.carrier_id),
            call_title=project.call_title,
            closes_on=project.closes_on,
            granted_on=project.granted_on,
            budget=project.budget,
            asked=project.asked,
            received_on=project.received_on,
            admitted_on=project.admitted_on,
            opinions=tuple(opinions[project.id]),
            follow_ups=tuple(follow_ups[project.id]),
            aid=project.aid,
            aid_on=project.aid_on,
            stop=project.stop,
            stopped_on=project.stopped_on,
            stop_reason=project.stop_reason,
            grid=rules.grid if project.grid is None else ScoringGrid.from_json(project.grid),
            days=deadlines,
        )

    return _add_news_requests(session, [build_row(project, carrier) for project, carrier in results])


def _filter_by_project(query: Query, column: InstrumentedAttribute[int], project_id: int | None) -> Query:
    return query if project_id is None else query.where(column == project_id)


def _load_partners(session: Session, project_id: int | None) -> defaultdict[int, list[tuple[int | None, str]]]:
    """Load the ``(party id, name)`` of the partners, by project id. An outsider has no party id."""
    query = select(ProjectPartner, Party.name).outerjoin(Party, Party.id == ProjectPartner.party_id)
    query = _filter_by_project(query, ProjectPartner.project_id, project_id)
    partners = defaultdict(list)
    for partner, name in session.execute(query.order_by(ProjectPartner.id)):
        partners[partner.project_id].append((partner.party_id, name or partner.name))
    return partners


def _load_reviews(session: Session, project_id: int | None) -> defaultdict[int, list[ReviewRow]]:
    query = select(Review, Party.name).join(Party, Party.id == Review.person_id)
    query = _filter_by_project(query, Review.project_id, project_id)
    reviews = defaultdict(list)
    for review, name in session.execute(query.order_by(Review.id)):
        reviews[review.project_id].append(copy_fields(ReviewRow, review, name=name, marks=tuple(review.marks or ())))
    return reviews


def _load_opinions_by_project(session: Session, project_id: int | None) -> defaultdict[int, list[OpinionRow]]:
    conditions = [] if project_id is None else [Project.id == project_id]
    opinions = defaultdict(list)
    for opinion in load_opinions(session, *conditions):
        opinions[opinion.project_id].append(opinion)
    return opinions


def _load_follow_ups(session: Session, project_id: int | None) -> defaultdict[int, list[FollowUpRow]]:
    query = _filter_by_project(select(FollowUp), FollowUp.project_id, project_id)
    follow_ups = defaultdict(list)
    for follow_up in session.scalars(query.order_by(FollowUp.noted_on, FollowUp.id)):
        follow_ups[follow_up.project_id].append(copy_fields(FollowUpRow, follow_up))
    return follow_ups


def _find_meeting_date(opinions: Sequence[OpinionRow]) -> date | None:
    """Return the date of the meeting of a project's last opinion, if that opinion was adopted or still may be."""
    if not opinions:
        return None
    last = opinions[-1]
    return last.given_on if last.is_awaited or last.is_voted else None


def _add_news_requests(session: Session, projects: Sequence[ProjectRow]) -> tuple[ProjectRow, ...]:
    """Return the projects, marking those whose next request for news is already written."""
    references = [project.news_reference for project in projects if project.labelled_on]
    sent = load_messages_by_document(session, references, projects[0].closes_on or projects[0].received_on)

    rows = []
    for project in projects:
        if request := sent.get(project.news_reference):
            rows.append(replace(project, has_news_request=True, asked_on=request.sent_on))
        else:
            rows.append(project)
    return tuple(rows)
