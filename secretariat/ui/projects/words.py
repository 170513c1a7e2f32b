"""What the page says of a project: its state, its steps, the one thing to do next, its columns."""

from __future__ import annotations

import enum
from datetime import date

from secretariat.base.formats import day_month, short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.text import search_key
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.projects import phrases
from secretariat.projects.rows import OpinionRow, ProjectRow
from secretariat.projects.rules import RAPPORTEURS, Opinion, Stage
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.steps import Step, StepState


class Ask(enum.StrEnum):
    """What may be asked of the project that is shown; the value is the words of its button."""

    EDIT = N_("Edit the file")
    ADMIT = N_("The file is admissible")
    RAPPORTEURS = N_("Name the rapporteurs")
    MARKS = N_("Type the marks")
    SCHEDULE = N_("Put it to the committee")
    OPINION = N_("Write the opinion")
    MEETING = N_("Show the meeting")
    SITTING = N_("Go to the sitting")
    NOTIFY = N_("Notify")
    MAILING = N_("See the mailing")
    NEWS = N_("Note some news")
    AGAIN = N_("Present it again")
    RESUME = N_("Take up again")


_OPINIONS = {
    Opinion.LABELLED: ("ok", "done"),
    Opinion.RESERVES: ("ok", "part"),
    Opinion.ADJOURNED: ("warn", "wait"),
    Opinion.REFUSED: ("neutral", "none"),
}
_GROUPS = {
    Stage.TO_NOTIFY: (0, N_("To notify")),
    Stage.RECEIVED: (1, N_("Being examined")),
    Stage.REVIEW: (1, N_("Being examined")),
    Stage.READY: (1, N_("Being examined")),
    Stage.SCHEDULED: (2, N_("On the agenda")),
    Stage.FOLLOWED: (3, N_("Labelled projects")),
    Stage.CLOSED: (4, N_("Projects that are closed")),
}


def group_of(project: ProjectRow) -> tuple[int, str]:
    rank, title = _GROUPS[project.stage]
    return rank, _(title)


def key_of(project: ProjectRow) -> str:
    """What a project is found by."""
    number = (project.label.number or "") if project.label is not None else ""
    return search_key(project.title, project.carrier, project.call_title, number, *project.partners)


def opinion_look(opinion: Opinion) -> tuple[str, str, str]:
    """The words, the tone and the sign of its pill."""
    return _(opinion.label), *_OPINIONS[opinion]


def state_look(project: ProjectRow) -> tuple[str, str, str]:
    """The same of a project."""
    stage, current, said = project.stage, project.current, phrases.state_text(project)
    if stage is Stage.CLOSED:
        return said, "neutral", "none"
    if stage is Stage.TO_NOTIFY:
        return said, "bad", "act"
    if stage in (Stage.FOLLOWED, Stage.READY) and current is not None and current.opinion is not None:
        return opinion_look(current.opinion)
    return said, "info", "wait"


def vote_look(opinion: OpinionRow) -> tuple[str, str, str]:
    """The same of an opinion before its committee."""
    if opinion.is_given and opinion.opinion is not None:
        return opinion_look(opinion.opinion)
    if opinion.is_voted:
        return _("Opinion to confirm"), "warn", "act"
    if opinion.state is ResolutionState.REJECTED:
        return _("Proposal rejected"), "neutral", "none"
    return (_("To be put to the vote"), "info", "wait") if opinion.is_awaited else (_("Not voted"), "neutral", "none")


def next_of(project: ProjectRow, today: date) -> Ask:
    """The one thing to do next."""
    stage, current = project.stage, project.current
    if project.stop is not None:
        return Ask.RESUME
    if stage is Stage.TO_NOTIFY and current is not None:
        return Ask.MAILING if current.is_written else Ask.NOTIFY if current.is_complete else Ask.OPINION
    if stage is Stage.SCHEDULED and current is not None:
        if current.state is ResolutionState.REJECTED:
            return Ask.OPINION
        if current.meeting_state is MeetingState.OPEN:
            return Ask.SITTING
        if project.note is not None:
            return Ask.OPINION if not current.reasons else Ask.SITTING if current.given_on == today else Ask.MEETING
    if stage in (Stage.REVIEW, Stage.SCHEDULED):
        return Ask.MARKS if len(project.reviews) >= RAPPORTEURS else Ask.RAPPORTEURS
    if stage is Stage.READY and current is not None and current.is_voted and project.closes_on < today:
        return Ask.AGAIN  # adjourned, and its call has closed
    return {Stage.RECEIVED: Ask.ADMIT, Stage.READY: Ask.SCHEDULE, Stage.FOLLOWED: Ask.NEWS}.get(stage, Ask.AGAIN)


def steps_of(project: ProjectRow, today: date) -> list[Step]:
    """The path of NET-32; the key of a step is the name of what a click on it asks."""
    current, days, note = project.current, project.days, project.note
    voted = current if current is not None and current.is_voted and project.stage is not Stage.READY else None
    put = current if current is not None and project.stage is not Stage.READY else None

    def on(day: date) -> str:
        return _("on {date}", date=day_month(day, today))

    def before(day: date) -> str:
        return _("until {date}", date=day_month(day, today))

    count, news = len(project.reviews), project.follow_up_on
    told = (
        (
            Ask.EDIT,
            _("Project file"),
            project.admitted_on is not None,
            on(project.admitted_on) if project.admitted_on else before(days.file_on),
        ),
        (
            Ask.RAPPORTEURS,
            _("Rapporteurs"),
            count >= RAPPORTEURS,
            ngettext("{count} named", "{count} named", count) if count else _("to be named"),
        ),
        (Ask.MARKS, _("Grid"), note is not None, before(days.review_on) if note is None else phrases.out_of_five(note)),
        (
            Ask.MEETING if put else Ask.SCHEDULE,
            _("Committee"),
            voted is not None,
            on(put.given_on) if put else before(days.committee_on),
        ),
        (
            Ask.NOTIFY if voted and voted.is_complete else Ask.OPINION,
            _("Opinion"),
            bool(voted and voted.notified_on),
            ""
            if voted is None
            else on(voted.notified_on)
            if voted.notified_on
            else _("still to leave")
            if voted.is_written
            else before(project.closes_on),
        ),
        (Ask.NEWS, _("Follow-up"), bool(project.follow_ups) and news is None, before(news) if news else ""),
    )
    first = 4 if voted else 0  # a committee may vote without waiting for the grid
    waiting = (rank for rank, (_ask, _name, is_done, _detail) in enumerate(told) if rank >= first and not is_done)
    now = None if project.stage is Stage.CLOSED else next(waiting, None)
    steps = []
    for rank, (ask, name, is_done, detail) in enumerate(told):
        state: StepState = "done" if is_done else "current" if rank == now else "later"
        steps.append(Step(key=ask.name, name=name, detail=detail if is_done or now is not None else "", state=state))
    return steps


def list_column() -> Column:
    """The one column of the list at the left."""
    return Column(
        key="title",
        title=lambda: _("Project"),
        kind="two_lines",
        width=160,
        stretch=1,
        second=lambda row: f"{phrases.state_text(row)} · {row.carrier}",
        tip=lambda row: f"{row.title}\n{row.carrier}",
        written=_written(),
    )


def _written() -> tuple[Column, ...]:
    """What an export of the list holds; never the marks, which stay with the committee."""
    return (
        Column(key="title", title=lambda: _("Project"), width=220),
        Column(key="carrier", title=lambda: _("Carrier"), width=160),
        Column(key="partners", title=lambda: _("Partners"), text=lambda row: ", ".join(row.partners), width=180),
        Column(key="call_title", title=lambda: _("Call for projects"), width=160),
        Column(
            key="closes_on",
            title=lambda: _("Closing day of the call"),
            width=90,
            text=lambda row: short_date(row.closes_on),
            value=lambda row: row.closes_on,
        ),
        Column(key="state", title=lambda: _("State"), text=phrases.state_text, width=130),
        Column(key="number", title=lambda: _("Number"), text=lambda row: (row.label and row.label.number) or ""),
    )
