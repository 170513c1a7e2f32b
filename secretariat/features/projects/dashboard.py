"""Give the home page the projects to review, notify and follow up."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.features.projects import FEATURE
from secretariat.features.projects.routes import ProjectRoute, RequestProjectNewsRoute
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import ProjectStage
from secretariat.features.projects.service import ProjectsService
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem, Urgency

_AHEAD_DAYS = 7
_URGENT_DAYS = 2
_TITLE_BY_STAGE = {
    ProjectStage.RECEIVED: N_("Check the application for “{title}”"),
    ProjectStage.REVIEW: N_("Get the scores for “{title}”"),
    ProjectStage.READY: N_("Submit “{title}” to the committee"),
    ProjectStage.SCHEDULED: N_("Get the scores for “{title}”"),
}


def iter_project_todos(all_projects: Iterable[ProjectRow], today: date) -> Iterator[TodoItem]:
    """Yield to-do items for project reviews, opinions to notify and follow-ups.

    A review appears from a week before its deadline until the call for projects closes.
    """
    to_notify = defaultdict(list)
    to_follow_up = []
    for project in all_projects:
        stage = project.stage
        due_on = project.due_on
        if stage is ProjectStage.TO_NOTIFY and project.current_opinion is not None:
            to_notify[project.current_opinion.meeting_id].append(project)
        elif stage is ProjectStage.FOLLOWED and due_on is not None and due_on <= today and not project.has_news_request:
            to_follow_up.append(project)
        elif due_on is not None and _needs_review_todo(project, due_on, today):
            title = _(_TITLE_BY_STAGE[stage], title=project.title)
            yield _build_project_todo(project, title, project.carrier, due_on, today)

    for projects in to_notify.values():
        first = min(projects, key=lambda row: row.closes_on or date.max)
        title = ngettext("Send {count} committee opinion", "Send {count} committee opinions", len(projects))
        detail = _summarize_titles([row.title for row in projects])
        yield _build_project_todo(first, title, detail, first.closes_on or today, today)

    if to_follow_up:
        yield _build_news_todo(to_follow_up)


def _build_news_todo(projects: Sequence[ProjectRow]) -> TodoItem:
    return TodoItem(
        key="project-news",
        urgency=Urgency.WEEK,
        icon="mail",
        tone="info",
        title=ngettext("Request an update on {count} project", "Request an update on {count} projects", len(projects)),
        detail=_summarize_titles([row.title for row in projects]),
        verb=_("Write"),
        route=RequestProjectNewsRoute(),
    )


def _needs_review_todo(project: ProjectRow, due_on: date, today: date) -> bool:
    if project.stage not in _TITLE_BY_STAGE or (due_on - today).days > _AHEAD_DAYS:
        return False
    is_ready = project.stage is ProjectStage.SCHEDULED and project.note is not None
    return not is_ready and today <= (project.closes_on or date.max)


def _summarize_titles(titles: Sequence[str]) -> str:
    """Return the first title and the count of the others, because only one title fits on the line."""
    if len(titles) == 1:
        return titles[0]
    return _("{name} and {count} more", name=titles[0], count=len(titles) - 1)


def _build_project_todo(project: ProjectRow, title: str, detail: str, due_on: date, today: date) -> TodoItem:
    days_left = (due_on - today).days
    day = locale_formatting.format_short_day_month(due_on, today)
    return TodoItem(
        key=f"project:{project.id}",
        urgency=Urgency.TODAY if days_left <= _URGENT_DAYS else Urgency.WEEK,
        icon="tag",
        tone="bad" if days_left < 0 else "warn",
        title=title,
        detail=detail,
        is_late=days_left < 0,
        when=_("too late since {day}", day=day) if days_left < 0 else _("until {date}", date=day),
        verb=_("Open"),
        route=ProjectRoute(project.id),
    )


@TODO_ITEMS.implement(FEATURE, order=51)
def _load_project_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_project_todos(app.service(ProjectsService).projects(), now.date())
