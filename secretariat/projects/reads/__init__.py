"""Projects as rows, with what their committees said of them."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import territory
from secretariat.base.fields import made_from
from secretariat.bodies.records import Body
from secretariat.mailing.reads import bearing
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting.records import Recusal, Resolution
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.members.records import Party
from secretariat.projects.records import Examination, FollowUp, LabelRules, Project, ProjectPartner, Review
from secretariat.projects.rows import AidRow, FollowUpRow, OpinionRow, ProjectRow, ReviewRow, RulesRow
from secretariat.projects.rules import Delays, counted_back
from secretariat.projects.rules.grid import Grid


def rules_record(session: Session) -> LabelRules | None:
    return session.scalar(select(LabelRules).order_by(LabelRules.id.desc()).limit(1))


def rules_row(session: Session) -> RulesRow:
    """The association's own rules, else the usual ones."""
    if (rules := rules_record(session)) is None:
        return RulesRow(grid=Grid.from_json(None), delays=Delays())
    return made_from(RulesRow, rules, grid=Grid.from_json(rules.grid), delays=made_from(Delays, rules))


def opinion_rows(session: Session, *conditions: Any) -> tuple[OpinionRow, ...]:
    """The opinions whose resolutions exist, in the order in which they were put."""
    query = (
        select(Examination, Resolution, Meeting, Body.name, Project.title, Party.id, Party.name)
        .select_from(Examination)
        .join(Resolution, Resolution.id == Examination.resolution_id)
        .join(Meeting, Meeting.id == Resolution.meeting_id)
        .join(Body, Body.id == Meeting.body_id)
        .join(Project, Project.id == Examination.project_id)
        .join(Party, Party.id == Project.carrier_id)
    )
    found = session.execute(query.where(*conditions).order_by(Examination.id)).all()
    if not found:
        return ()
    aside = defaultdict(list)
    recusals = select(Recusal.resolution_id, Party.name, Recusal.reason).join(Party, Party.id == Recusal.party_id)
    recusals = recusals.where(Recusal.resolution_id.in_(select(Examination.resolution_id)))
    for resolution_id, name, reason in session.execute(recusals.order_by(Party.sort_key)):
        aside[resolution_id].append((name, reason))
    references = [f"{meeting.reference}-{vote.number}" for _put, vote, meeting, *_names in found]
    sent = bearing(session, references, max(each[2].held_on for each in found))
    return tuple(
        made_from(
            OpinionRow,
            put,
            title=title,
            carrier_id=carrier_id,
            carrier=carrier,
            meeting_id=meeting.id,
            meeting=meeting.title,
            meeting_state=meeting.state,
            body=body,
            given_on=meeting.held_on,
            reference=reference,
            state=vote.state,
            figures=Figures.from_json(vote.figures) if vote.figures else None,
            recused=tuple(aside[vote.id]),
            voted_text=vote.text,
            is_amended=vote.text.split() != put.text.split(),
            mailing_id=sent[reference].mailing_id if reference in sent else None,
            notified_on=sent[reference].sent_on if reference in sent else None,
        )
        for (put, vote, meeting, body, title, carrier_id, carrier), reference in zip(found, references, strict=True)
    )


def opinions_between(session: Session, first_on: date, last_on: date) -> tuple[OpinionRow, ...]:
    """The projects presented in a period, both ends included: each once, with the last opinion given on it then."""
    given = (each for each in opinion_rows(session, Meeting.held_on.between(first_on, last_on)) if each.is_given)
    return tuple({each.project_id: each for each in given}.values())


def aids_between(session: Session, first_on: date, last_on: date) -> tuple[AidRow, ...]:
    """What funders notified to labelled projects in a period, both ends included."""
    query = select(Project, Party.name).join(Party, Party.id == Project.carrier_id)
    found = session.execute(query.where(Project.aid_on.between(first_on, last_on)).order_by(Project.aid_on, Project.id))
    return tuple(made_from(AidRow, project, carrier=carrier) for project, carrier in found)


def project_rows(session: Session, project_id: int | None = None) -> tuple[ProjectRow, ...]:
    """All projects, or one; the latest closing first."""

    def only(column: Any) -> tuple[Any, ...]:
        return () if project_id is None else (column == project_id,)

    query = select(Project, Party.name).join(Party, Party.id == Project.carrier_id).where(*only(Project.id))
    found = session.execute(query.order_by(Project.closes_on.desc(), Project.id)).all()
    if not found:
        return ()
    partners, reviews, opinions, news = (defaultdict[int, list[Any]](list) for _each in range(4))
    beside = select(ProjectPartner, Party.name).outerjoin(Party, Party.id == ProjectPartner.party_id)
    for partner, name in session.execute(beside.where(*only(ProjectPartner.project_id)).order_by(ProjectPartner.id)):
        partners[partner.project_id].append((partner.party_id, name or partner.name))
    read = select(Review, Party.name).join(Party, Party.id == Review.person_id).where(*only(Review.project_id))
    for review, name in session.execute(read.order_by(Review.id)):
        reviews[review.project_id].append(made_from(ReviewRow, review, name=name, marks=tuple(review.marks or ())))
    for opinion in opinion_rows(session, *only(Project.id)):
        opinions[opinion.project_id].append(opinion)
    for each in session.scalars(
        select(FollowUp).where(*only(FollowUp.project_id)).order_by(FollowUp.noted_on, FollowUp.id)
    ):
        news[each.project_id].append(made_from(FollowUpRow, each))
    rules, where = rules_row(session), territory(session)

    def row(project: Project, carrier: str) -> ProjectRow:
        held_on = next((each.given_on for each in opinions[project.id][-1:] if each.is_awaited or each.is_voted), None)
        return made_from(
            ProjectRow,
            project,
            carrier=carrier,
            reviews=tuple(reviews[project.id]),
            partners=tuple(name for party_id, name in partners[project.id] if party_id != project.carrier_id),
            opinions=tuple(opinions[project.id]),
            follow_ups=tuple(news[project.id]),
            grid=rules.grid if project.grid is None else Grid.from_json(project.grid),
            days=counted_back(project.closes_on, rules.delays, where, held_on),
        )

    rows = [row(project, carrier) for project, carrier in found]
    sent = bearing(session, [each.news_reference for each in rows if each.label], rows[0].closes_on)
    return tuple(
        replace(each, is_asked=True, asked_on=asked.sent_on) if (asked := sent.get(each.news_reference)) else each
        for each in rows
    )
