"""Derive a project's status pill, workflow steps, next action and list columns."""

from __future__ import annotations

import enum
from datetime import date

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date, format_short_day_month
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import search_key
from secretariat.core.tones import Tone
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import OpinionRow, ProjectRow
from secretariat.features.projects.rules import RAPPORTEUR_COUNT, Opinion, ProjectStage
from secretariat.ui.widgets.progress_stepper import ProgressStep, StepState
from secretariat.ui.widgets.table_column import TableColumn


class ProjectPageAction(enum.StrEnum):
    """Action on the displayed project; the value is its button label."""

    EDIT = N_("Edit the application")
    ADMIT = N_("Mark as admissible")
    RAPPORTEURS = N_("Appoint the rapporteurs")
    MARKS = N_("Enter the scores")
    SCHEDULE = N_("Submit to the committee")
    OPINION = N_("Write the opinion")
    MEETING = N_("Show the meeting")
    SITTING = N_("Go to the live meeting")
    NOTIFY = N_("Send the opinion")
    MAILING = N_("See the mailing")
    NEWS = N_("Add an update")
    AGAIN = N_("Submit again")
    RESUME = N_("Take up again")

    @property
    def permission(self) -> Permission | None:
        return None if self in (ProjectPageAction.MEETING, ProjectPageAction.MAILING) else Permission.SECRETARIAT


_OPINION_STYLES: dict[Opinion, tuple[Tone, str]] = {
    Opinion.LABELLED: ("ok", "done"),
    Opinion.RESERVES: ("ok", "part"),
    Opinion.ADJOURNED: ("warn", "wait"),
    Opinion.REFUSED: ("neutral", "none"),
}
_GROUPS = {
    ProjectStage.TO_NOTIFY: (0, N_("Opinion to send")),
    ProjectStage.RECEIVED: (1, N_("Being examined")),
    ProjectStage.REVIEW: (1, N_("Being examined")),
    ProjectStage.READY: (1, N_("Being examined")),
    ProjectStage.SCHEDULED: (2, N_("On the agenda")),
    ProjectStage.FOLLOWED: (3, N_("Labelled projects")),
    ProjectStage.CLOSED: (4, N_("Closed projects")),
}


def get_project_group(project: ProjectRow) -> tuple[int, str]:
    """Return the (sort rank, title) of the list group for a project's stage."""
    rank, title = _GROUPS[project.stage]
    return rank, _(title)


def build_project_search_key(project: ProjectRow) -> str:
    """Build a project's search key from its title, carrier, call, label number and partners."""
    number = (project.label.number or "") if project.label is not None else ""
    return search_key(project.title, project.carrier, project.call_title, number, *project.partners)


def get_opinion_pill(opinion: Opinion) -> tuple[str, Tone, str]:
    """Return the (text, tone, symbol) of an opinion's pill."""
    return _(opinion.label), *_OPINION_STYLES[opinion]


def get_project_state_pill(project: ProjectRow) -> tuple[str, Tone, str]:
    """Return the (text, tone, symbol) of a project's status pill."""
    stage = project.stage
    current = project.current_opinion
    text = projects_text.format_project_state(project)
    if stage is ProjectStage.CLOSED:
        return text, "neutral", "none"
    if stage is ProjectStage.TO_NOTIFY:
        return text, "bad", "act"
    if project.granted_on is not None:
        return get_opinion_pill(Opinion.LABELLED)
    if stage in (ProjectStage.FOLLOWED, ProjectStage.READY) and current is not None and current.opinion is not None:
        return get_opinion_pill(current.opinion)
    return text, "info", "wait"


def get_opinion_vote_pill(opinion: OpinionRow) -> tuple[str, Tone, str]:
    """Return the (text, tone, symbol) of the pill for the vote on an opinion."""
    if opinion.is_given and opinion.opinion is not None:
        return get_opinion_pill(opinion.opinion)
    if opinion.is_voted:
        return _("Opinion to confirm"), "warn", "act"
    if opinion.state is ResolutionState.REJECTED:
        return _("Proposal rejected"), "neutral", "none"
    return (_("To be put to the vote"), "info", "wait") if opinion.is_awaited else (_("Not voted"), "neutral", "none")


def choose_next_project_action(project: ProjectRow, today: date) -> ProjectPageAction:
    """Return the next workflow action for a project, as offered by the main button."""
    stage = project.stage
    current = project.current_opinion
    if project.stop is not None:
        return ProjectPageAction.RESUME
    if stage is ProjectStage.TO_NOTIFY and current is not None:
        if current.is_written:
            return ProjectPageAction.MAILING
        if current.is_complete:
            return ProjectPageAction.NOTIFY
        return ProjectPageAction.OPINION
    if stage is ProjectStage.SCHEDULED and current is not None:
        if current.state is ResolutionState.REJECTED:
            return ProjectPageAction.OPINION
        if current.meeting_state is MeetingState.OPEN:
            return ProjectPageAction.SITTING
        if project.note is not None:
            if not current.reasons:
                return ProjectPageAction.OPINION
            if current.given_on == today:
                return ProjectPageAction.SITTING
            return ProjectPageAction.MEETING
    if stage in (ProjectStage.REVIEW, ProjectStage.SCHEDULED):
        return ProjectPageAction.MARKS if len(project.reviews) >= RAPPORTEUR_COUNT else ProjectPageAction.RAPPORTEURS
    if (
        stage is ProjectStage.READY
        and current is not None
        and current.is_voted
        and (project.closes_on or today) < today
    ):
        return ProjectPageAction.AGAIN  # adjourned, and its call has closed
    return {
        ProjectStage.RECEIVED: ProjectPageAction.ADMIT,
        ProjectStage.READY: ProjectPageAction.SCHEDULE,
        ProjectStage.FOLLOWED: ProjectPageAction.NEWS,
    }.get(stage, ProjectPageAction.AGAIN)


_StepSpec = tuple[ProjectPageAction, str, bool, str]
"""The action, name, completion and detail of a workflow step."""


def build_project_steps(project: ProjectRow, today: date) -> list[ProgressStep]:
    """Build the workflow steps of a project (NET-32), each keyed by the name of its action."""
    days = project.days
    score = project.note
    submitted = None if project.stage is ProjectStage.READY else project.current_opinion
    voted = submitted if submitted is not None and submitted.is_voted else None

    def format_date(day: date) -> str:
        return _("on {date}", date=format_short_day_month(day, today))

    def format_deadline(day: date | None) -> str:
        return _("until {date}", date=format_short_day_month(day, today)) if day else ""

    count = len(project.reviews)
    news = project.follow_up_on
    if project.admitted_on:
        file_detail = format_date(project.admitted_on)
    else:
        file_detail = format_deadline(days.file_on if days else None)
    if score is None:
        score_detail = format_deadline(days.review_on if days else None)
    else:
        score_detail = projects_text.format_score_out_of_five(score)
    if submitted:
        committee_detail = format_date(submitted.given_on)
    else:
        committee_detail = format_deadline(days.committee_on if days else None)
    if voted is None:
        opinion_detail = ""
    elif voted.notified_on:
        opinion_detail = format_date(voted.notified_on)
    elif voted.is_written:
        opinion_detail = _("queued for sending")
    else:
        opinion_detail = format_deadline(project.closes_on)
    step_specs: tuple[_StepSpec, ...] = (
        (
            ProjectPageAction.EDIT,
            _("Project file"),
            project.admitted_on is not None,
            file_detail,
        ),
        (
            ProjectPageAction.RAPPORTEURS,
            _("Rapporteurs"),
            count >= RAPPORTEUR_COUNT,
            ngettext("{count} appointed", "{count} appointed", count) if count else _("to be appointed"),
        ),
        (
            ProjectPageAction.MARKS,
            _("Scoring"),
            score is not None,
            score_detail,
        ),
        (
            ProjectPageAction.MEETING if submitted else ProjectPageAction.SCHEDULE,
            _("Committee"),
            voted is not None,
            committee_detail,
        ),
        (
            ProjectPageAction.NOTIFY if voted and voted.is_complete else ProjectPageAction.OPINION,
            _("Opinion"),
            bool(voted and voted.notified_on),
            opinion_detail,
        ),
        (
            ProjectPageAction.NEWS,
            _("Follow-up"),
            bool(project.follow_ups) and news is None,
            format_deadline(news),
        ),
    )
    first = 4 if voted else 0  # a committee may vote without waiting for the grid
    if project.granted_on is not None:
        granted = (ProjectPageAction.EDIT, _(Opinion.LABELLED.label), True, format_date(project.granted_on))
        step_specs = (granted, step_specs[-1])
    return _build_progress_steps(step_specs, first, project.stage)


def _build_progress_steps(step_specs: tuple[_StepSpec, ...], first: int, stage: ProjectStage) -> list[ProgressStep]:
    """Give each step its state; the current one is the earliest unfinished step from index ``first`` on."""
    unfinished = (
        rank for rank, (_ask, _name, is_done, _detail) in enumerate(step_specs) if rank >= first and not is_done
    )
    current_index = None if stage is ProjectStage.CLOSED else next(unfinished, None)
    steps = []
    for rank, (action, name, is_done, detail) in enumerate(step_specs):
        state: StepState
        if is_done:
            state = "done"
        elif rank == current_index:
            state = "current"
        else:
            state = "later"
        steps.append(
            ProgressStep(
                key=action.name, name=name, detail=detail if is_done or current_index is not None else "", state=state
            )
        )
    return steps


def build_project_list_column() -> TableColumn:
    """Build the single two-line column of the project list."""
    return TableColumn(
        key="title",
        title=lambda: _("Project"),
        kind="two_lines",
        width=160,
        stretch=1,
        second=lambda row: f"{projects_text.format_project_state(row)} · {row.carrier}",
        tip=lambda row: f"{row.title}\n{row.carrier}",
        export_columns=_build_export_columns(),
    )


def _build_export_columns() -> tuple[TableColumn, ...]:
    """Build the export columns, without the marks, which are confidential to the committee."""
    return (
        TableColumn(key="title", title=lambda: _("Project"), width=220),
        TableColumn(key="carrier", title=lambda: _("Project leader"), width=160),
        TableColumn(key="partners", title=lambda: _("Partners"), text=lambda row: ", ".join(row.partners), width=180),
        TableColumn(key="call_title", title=lambda: _("Call for projects"), width=160),
        TableColumn(
            key="closes_on",
            title=lambda: _("Call closing date"),
            width=90,
            text=lambda row: format_short_date(row.closes_on) if row.closes_on else "",
            value=lambda row: row.closes_on,
        ),
        TableColumn(key="state", title=lambda: _("State"), text=projects_text.format_project_state, width=130),
        TableColumn(key="number", title=lambda: _("Number"), text=lambda row: (row.label and row.label.number) or ""),
    )
