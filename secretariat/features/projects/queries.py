"""Load labelled projects, the label's rules, the committee's meetings and its conflicts of interest."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.association.queries import load_territory
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.queries.mandates import load_unended_mandate_ids
from secretariat.features.mail.queries import load_messages_by_document
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Recusal, Resolution
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.company_groups import load_company_groups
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


def load_conflicted_people(session: Session, project: Project, on: date) -> dict[int, tuple[str, bool]]:
    """Load the people who are, or belong to, a project's carrier, its partners or a company of their groups on a date.

    Returns {person id: (name of the carrier or partner, whether it is the carrier)}.
    """
    partners = select(ProjectPartner.party_id).where(ProjectPartner.project_id == project.id)
    is_party = (Party.id == project.carrier_id) | Party.id.in_(partners)
    names = dict(session.execute(select(Party.id, Party.name).where(is_party)).all())
    groups = load_company_groups(session)

    # The carrier comes last, so that a link to it wins.
    conflicts = {}
    for party_id in sorted(names, key=lambda id_: (id_ == project.carrier_id, id_)):
        company_ids = {party_id, *(id_ for id_, group in groups.items() if group == groups.get(party_id))}
        for person_id in load_company_people(session, company_ids, on):
            conflicts[person_id] = (names[party_id], party_id == project.carrier_id)
    return conflicts


def load_company_people(session: Session, company_ids: set[int], on: date) -> set[int]:
    """Load the ids of those who work or sit for some parties on a date, and of these parties, which may be persons."""
    working = select(Contact.person_id).where(
        Contact.organisation_id.in_(company_ids), Contact.until.is_(None) | (Contact.until >= on)
    )
    seated = select(Mandate.person_id).where(
        Mandate.organisation_id.in_(company_ids), Mandate.id.in_(load_unended_mandate_ids(session, on))
    )
    return {*company_ids, *session.scalars(working.union(seated))}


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


def load_opinions(session: Session, *conditions: Any) -> tuple[OpinionRow, ...]:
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
    recused = defaultdict(list)
    recusals = select(Recusal.resolution_id, Party.name, Recusal.reason).join(Party, Party.id == Recusal.party_id)
    recusals = recusals.where(Recusal.resolution_id.in_(select(Examination.resolution_id)))
    for resolution_id, name, reason in session.execute(recusals.order_by(Party.sort_key)):
        recused[resolution_id].append((name, reason))
    references = [f"{meeting.reference}-{vote.number}" for _examination, vote, meeting, *_names in results]
    sent = load_messages_by_document(session, references, max(result[2].held_on for result in results))
    return tuple(
        OpinionRow(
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
            recused=tuple(recused[vote.id]),
            opinion=examination.opinion,
            reasons=examination.reasons,
            advice=examination.advice,
            voted_text=vote.text,
            is_amended=vote.text.split() != examination.text.split(),
            number=examination.number,
            issued_on=examination.issued_on,
            mailing_id=sent[reference].mailing_id if reference in sent else None,
            notified_on=sent[reference].sent_on if reference in sent else None,
        )
        for (examination, vote, meeting, body, title, carrier_id, carrier), reference in zip(
            results, references, strict=True
        )
    )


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

    def filter_by_project(column: Any) -> tuple[Any, ...]:
        return () if project_id is None else (column == project_id,)

    query = (
        select(Project, Party.name).join(Party, Party.id == Project.carrier_id).where(*filter_by_project(Project.id))
    )
    results = session.execute(
        query.order_by(func.coalesce(Project.closes_on, Project.received_on).desc(), Project.id)
    ).all()
    if not results:
        return ()
    partners, reviews, opinions, follow_ups = (defaultdict[int, list[Any]](list) for _index in range(4))
    partner_query = select(ProjectPartner, Party.name).outerjoin(Party, Party.id == ProjectPartner.party_id)
    for partner, name in session.execute(
        partner_query.where(*filter_by_project(ProjectPartner.project_id)).order_by(ProjectPartner.id)
    ):
        partners[partner.project_id].append((partner.party_id, name or partner.name))
    review_query = (
        select(Review, Party.name)
        .join(Party, Party.id == Review.person_id)
        .where(*filter_by_project(Review.project_id))
    )
    for review, name in session.execute(review_query.order_by(Review.id)):
        reviews[review.project_id].append(copy_fields(ReviewRow, review, name=name, marks=tuple(review.marks or ())))
    for opinion in load_opinions(session, *filter_by_project(Project.id)):
        opinions[opinion.project_id].append(opinion)
    for follow_up in session.scalars(
        select(FollowUp).where(*filter_by_project(FollowUp.project_id)).order_by(FollowUp.noted_on, FollowUp.id)
    ):
        follow_ups[follow_up.project_id].append(copy_fields(FollowUpRow, follow_up))
    rules = load_label_rules(session)
    home_territory = load_territory(session)

    def build_row(project: Project, carrier: str) -> ProjectRow:
        held_on = next(
            (latest.given_on for latest in opinions[project.id][-1:] if latest.is_awaited or latest.is_voted), None
        )
        deadlines = None
        if project.closes_on is not None:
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

    rows = [build_row(project, carrier) for project, carrier in results]
    sent = load_messages_by_document(
        session,
        [project_row.news_reference for project_row in rows if project_row.labelled_on],
        rows[0].closes_on or rows[0].received_on,
    )
    projects = []
    for project_row in rows:
        if request := sent.get(project_row.news_reference):
            projects.append(replace(project_row, has_news_request=True, asked_on=request.sent_on))
        else:
            projects.append(project_row)
    return tuple(projects)
