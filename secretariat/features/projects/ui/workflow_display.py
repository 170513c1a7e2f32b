"""Derive a project's status pill, workflow steps and next action."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_day_month
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import OpinionRow, ProjectRow
from secretariat.features.projects.rules import RAPPORTEUR_COUNT, Opinion, ProjectStage
from secretariat.ui.widgets.progress_stepper import ProgressStep, StepState


class ProjectPageAction(enum.StrEnum):
    """List the actions on the displayed project. Each value is the label of its button."""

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


class ProjectPillStyle(NamedTuple):
    text: str
    tone: Tone
    sign: str


class _StepSpec(NamedTuple):
    action: ProjectPageAction
    name: str
    is_done: bool
    detail: str


_OPINION_STYLES: dict[Opinion, tuple[Tone, str]] = {
    Opinion.LABELLED: ("ok", "done"),
    Opinion.RESERVES: ("ok", "part"),
    Opinion.ADJOURNED: ("warn", "wait"),
    Opinion.REFUSED: ("neutral", "none"),
}


def get_opinion_pill(opinion: Opinion) -> ProjectPillStyle:
    tone, sign = _OPINION_STYLES[opinion]
    return ProjectPillStyle(_(opinion.label), tone, sign)


def get_project_state_pill(project: ProjectRow) -> ProjectPillStyle:
    stage = project.stage
    opinion = project.current_opinion
    text = projects_text.format_project_state(project)
    if stage is ProjectStage.CLOSED:
        return ProjectPillStyle(text, "neutral", "none")
    if stage is ProjectStage.TO_NOTIFY:
        return ProjectPillStyle(text, "bad", "act")
    if project.granted_on is not None:
        return get_opinion_pill(Opinion.LABELLED)
    if stage in (ProjectStage.FOLLOWED, ProjectStage.READY) and opinion is not None and opinion.opinion is not None:
        return get_opinion_pill(opinion.opinion)
    return ProjectPillStyle(text, "info", "wait")


def get_opinion_vote_pill(opinion: OpinionRow) -> ProjectPillStyle:
    """Return the pill that shows the state of the vote on an opinion."""
    if opinion.is_given and opinion.opinion is not None:
        return get_opinion_pill(opinion.opinion)
    if opinion.is_voted:
        return ProjectPillStyle(_("Opinion to confirm"), "warn", "act")
    if opinion.state is ResolutionState.REJECTED:
        return ProjectPillStyle(_("Proposal rejected"), "neutral", "none")
    if opinion.is_awaited:
        return ProjectPillStyle(_("To be put to the vote"), "info", "wait")
    return ProjectPillStyle(_("Not voted"), "neutral", "none")


def choose_next_project_action(project: ProjectRow, today: date) -> ProjectPageAction:
    """Return the next workflow action for a project, as offered by the main button."""
    stage = project.stage
    opinion = project.current_opinion
    if project.stop is not None:
        return ProjectPageAction.RESUME

    if stage is ProjectStage.TO_NOTIFY and opinion is not None:
        if opinion.is_written:
            return ProjectPageAction.MAILING
        if opinion.is_complete:
            return ProjectPageAction.NOTIFY
        return ProjectPageAction.OPINION

    if stage is ProjectStage.SCHEDULED and opinion is not None:
        if opinion.state is ResolutionState.REJECTED:
            return ProjectPageAction.OPINION
        if opinion.meeting_state is MeetingState.OPEN:
            return ProjectPageAction.SITTING
        if project.note is not None:
            if not opinion.reasons:
                return ProjectPageAction.OPINION
            if opinion.given_on == today:
                return ProjectPageAction.SITTING
            return ProjectPageAction.MEETING

    if stage in (ProjectStage.REVIEW, ProjectStage.SCHEDULED):
        return ProjectPageAction.MARKS if len(project.reviews) >= RAPPORTEUR_COUNT else ProjectPageAction.RAPPORTEURS

    is_adjourned = stage is ProjectStage.READY and opinion is not None and opinion.is_voted
    if is_adjourned and project.closes_on is not None and project.closes_on < today:
        return ProjectPageAction.AGAIN
    return {
        ProjectStage.RECEIVED: ProjectPageAction.ADMIT,
        ProjectStage.READY: ProjectPageAction.SCHEDULE,
        ProjectStage.FOLLOWED: ProjectPageAction.NEWS,
    }.get(stage, ProjectPageAction.AGAIN)


def build_project_steps(project: ProjectRow, today: date) -> list[ProgressStep]:
    """Build the workflow steps of a project (NET-32), each keyed by the name of its action."""
    submitted = None if project.stage is ProjectStage.READY else project.current_opinion
    voted = submitted if submitted is not None and submitted.is_voted else None

    news_on = project.follow_up_on
    is_followed_up = bool(project.follow_ups) and news_on is None
    follow_up = _StepSpec(ProjectPageAction.NEWS, _("Follow-up"), is_followed_up, _format_deadline(news_on, today))

    preparation = [
        _build_file_step(project, today),
        _build_rapporteurs_step(project),
        _build_scoring_step(project, today),
        _build_committee_step(project, submitted, today),
    ]

    if project.granted_on is None:
        specs = [*preparation, _build_opinion_step(project, voted, today), follow_up]
    else:
        detail = _format_done_date(project.granted_on, today)
        specs = [_StepSpec(ProjectPageAction.EDIT, _(Opinion.LABELLED.label), is_done=True, detail=detail), follow_up]

    # A committee may vote without waiting for the grid. The steps that it skipped are then not the current one.
    first = len(preparation) if voted else 0
    return _build_progress_steps(specs, first, project.stage)


def _format_done_date(day: date, today: date) -> str:
    return _("on {date}", date=format_short_day_month(day, today))


def _format_deadline(day: date | None, today: date) -> str:
    return _("until {date}", date=format_short_day_month(day, today)) if day else ""


def _build_file_step(project: ProjectRow, today: date) -> _StepSpec:
    if project.admitted_on:
        detail = _format_done_date(project.admitted_on, today)
    else:
        detail = _format_deadline(project.days.file_on if project.days else None, today)
    return _StepSpec(ProjectPageAction.EDIT, _("Project file"), project.admitted_on is not None, detail)


def _build_rapporteurs_step(project: ProjectRow) -> _StepSpec:
    count = len(project.reviews)
    detail = ngettext("{count} appointed", "{count} appointed", count) if count else _("to be appointed")
    return _StepSpec(ProjectPageAction.RAPPORTEURS, _("Rapporteurs"), count >= RAPPORTEUR_COUNT, detail)


def _build_scoring_step(project: ProjectRow, today: date) -> _StepSpec:
    score = project.note
    if score is None:
        detail = _format_deadline(project.days.review_on if project.days else None, today)
    else:
        detail = projects_text.format_score_out_of_five(score)
    return _StepSpec(ProjectPageAction.MARKS, _("Scoring"), score is not None, detail)


def _build_committee_step(project: ProjectRow, submitted: OpinionRow | None, today: date) -> _StepSpec:
    if submitted is None:
        detail = _format_deadline(project.days.committee_on if project.days else None, today)
        return _StepSpec(ProjectPageAction.SCHEDULE, _("Committee"), is_done=False, detail=detail)

    detail = _format_done_date(submitted.given_on, today)
    return _StepSpec(ProjectPageAction.MEETING, _("Committee"), submitted.is_voted, detail)


def _build_opinion_step(project: ProjectRow, voted: OpinionRow | None, today: date) -> _StepSpec:
    if voted is None:
        return _StepSpec(ProjectPageAction.OPINION, _("Opinion"), is_done=False, detail="")

    if voted.notified_on:
        detail = _format_done_date(voted.notified_on, today)
    elif voted.is_written:
        detail = _("queued for sending")
    else:
        detail = _format_deadline(project.closes_on, today)
    action = ProjectPageAction.NOTIFY if voted.is_complete else ProjectPageAction.OPINION
    return _StepSpec(action, _("Opinion"), voted.notified_on is not None, detail)


def _build_progress_steps(specs: Sequence[_StepSpec], first: int, stage: ProjectStage) -> list[ProgressStep]:
    """Give each step its state; the current one is the earliest unfinished step from index ``first`` on."""
    unfinished = (rank for rank, spec in enumerate(specs) if rank >= first and not spec.is_done)
    current_index = None if stage is ProjectStage.CLOSED else next(unfinished, None)

    steps = []
    for rank, spec in enumerate(specs):
        state: StepState
        if spec.is_done:
            state = "done"
        elif rank == current_index:
            state = "current"
        else:
            state = "later"
        detail = spec.detail if spec.is_done or current_index is not None else ""
        steps.append(ProgressStep(key=spec.action.name, name=spec.name, detail=detail, state=state))
    return steps
