"""What the association carries over the years: projects, subsidies, objectives with their actions, pledges."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.i18n import _
from secretariat.directory.places import Objectives, OneProject, Place, Pledges, Subsidies
from secretariat.members.records import Party
from secretariat.objectives.records import Action, Objective
from secretariat.pledges.records import Edition, Pledge
from secretariat.projects.records import Project
from secretariat.search.reads.people import joined
from secretariat.search.rows import Passage, Source
from secretariat.search.rules import Group
from secretariat.subsidies.reads import subsidies


def _work(place: Place, title: str, sort: str, of: str = "", text: str = "", facts: str = "") -> Passage:
    detail = joined(sort, of)
    return Passage(Group.WORKS, place, Source(title, detail), title, text, detail, facts=facts, about=detail)


def works(session: Session, _now: datetime, today: date) -> Iterator[Passage]:
    """Each by its title and what it says; a project also by its carrier, a subsidy by its funder."""
    projects = select(Project.id, Project.title, Project.summary, Project.call_title, Party.name)
    for id_, title, summary, call, carrier in session.execute(
        projects.join(Party, Party.id == Project.carrier_id).order_by(Project.id.desc())
    ):
        yield _work(OneProject(id_), title, _("Project"), carrier, summary, joined(carrier, call))
    for row in subsidies(session, today):
        facts = joined(row.funder, row.reference)
        yield _work(Subsidies(row.id), row.title, _("Subsidy of a funder"), row.funder, facts=facts)
    aims: dict[int | None, str] = {}
    for id_, title, details in session.execute(select(Objective.id, Objective.title, Objective.details)):
        aims[id_] = title
        yield _work(Objectives(objective_id=id_), title, _("Objective"), text=details)
    actions = select(Action.id, Action.name, Action.objective_id, Action.standing).order_by(Action.id.desc())
    for id_, name, aim_id, standing in session.execute(actions):
        yield _work(Objectives(action_id=id_), name, _("Action"), aims.get(aim_id, ""), standing)
    texts = dict(session.execute(select(Edition.pledge_id, Edition.text).order_by(Edition.number)).all())
    for id_, title, kind in session.execute(select(Pledge.id, Pledge.title, Pledge.kind)):
        yield _work(Pledges(id_), title, _(kind.label), text=texts.get(id_, ""))
