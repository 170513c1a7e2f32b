"""What labelled projects and the actions of objectives leave to be done."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date

from secretariat.base import formats
from secretariat.base.i18n import N_, _, ngettext
from secretariat.directory.agenda import Facts, TodayLine, Urgency
from secretariat.directory.places import AskingNews, Objectives, OneProject
from secretariat.projects.rows import ProjectRow
from secretariat.projects.rules import Stage

_AHEAD_DAYS, _URGENT_DAYS = 7, 2
_TO_DO = {
    Stage.RECEIVED: N_("Check the file of “{title}”"),
    Stage.REVIEW: N_("Get the marks of “{title}”"),
    Stage.READY: N_("Put “{title}” to the committee"),
    Stage.SCHEDULED: N_("Get the marks of “{title}”"),
}


def project_lines(facts: Facts) -> Iterable[TodayLine]:
    """A file a week before its day and until its call closes; an opinion until it is notified; news once due."""
    today, voted, silent = facts.today, defaultdict(list), []
    for project in facts.projects:
        stage, due_on = project.stage, project.due_on
        if stage is Stage.TO_NOTIFY and project.current is not None:
            voted[project.current.meeting_id].append(project)
        elif stage is Stage.FOLLOWED and due_on is not None and due_on <= today and not project.is_asked:
            silent.append(project)
        elif stage in _TO_DO and due_on is not None and (due_on - today).days <= _AHEAD_DAYS:
            is_ready = stage is Stage.SCHEDULED and project.note is not None
            if today <= project.closes_on and not is_ready:
                yield _line(project, _(_TO_DO[stage], title=project.title), project.carrier, due_on, today)
    for projects in voted.values():
        first = min(projects, key=lambda each: each.closes_on)
        title = ngettext(
            "Notify {count} opinion of the committee", "Notify {count} opinions of the committee", len(projects)
        )
        yield _line(first, title, _first_of([each.title for each in projects]), first.closes_on, today)
    if silent:
        yield TodayLine(
            key="project-news",
            urgency=Urgency.WEEK,
            icon="mail",
            tone="info",
            title=ngettext("Ask for news of {count} project", "Ask for news of {count} projects", len(silent)),
            detail=_first_of([each.title for each in silent]),
            verb=_("Write"),
            place=AskingNews(),
        )
    if late := facts.late_actions:
        yield TodayLine(
            key="late-actions",
            urgency=Urgency.WEEK,
            icon="compass",
            tone="warn",
            title=ngettext("{count} action is late", "{count} actions are late", len(late)),
            detail=_first_of([each.name for each in late]),
            verb=_("See"),
            place=Objectives(only_late=True),
        )


def _first_of(titles: Sequence[str]) -> str:
    """Titles are long: the line holds one."""
    return _("{name} and {count} more", name=titles[0], count=len(titles) - 1) if titles[1:] else titles[0]


def _line(project: ProjectRow, title: str, detail: str, due_on: date, today: date) -> TodayLine:
    left, day = (due_on - today).days, formats.day_month(due_on, today)
    return TodayLine(
        key=f"project:{project.id}",
        urgency=Urgency.TODAY if left <= _URGENT_DAYS else Urgency.WEEK,
        icon="tag",
        tone="bad" if left < 0 else "warn",
        title=title,
        detail=detail,
        is_late=left < 0,
        when=_("too late since {day}", day=day) if left < 0 else _("until {date}", date=day),
        verb=_("Open"),
        place=OneProject(project.id),
    )
