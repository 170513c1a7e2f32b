"""Give the home page the meetings to prepare, hold and write up, and the figures of the next assembly."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.routes import CommitteesRoute, MeetingsRoute
from secretariat.core.structs import Struct
from secretariat.core.tones import OptionalTone
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rules import ASSEMBLIES, Territory
from secretariat.features.committees.queries.declarations import load_declarations
from secretariat.features.committees.rows import DeclarationRow
from secretariat.features.committees.rules import compute_declaration_deadline
from secretariat.features.meetings import FEATURE
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.planning.queries import load_upcoming_plans
from secretariat.features.meetings.planning.rows import MeetingPlan
from secretariat.features.meetings.planning.rules.deadlines import DeadlineStatus, MeetingDeadline, PlanningStep
from secretariat.features.meetings.planning.text import format_deadline_rule, format_deadline_status
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meeting_detail import load_meeting_detail
from secretariat.features.meetings.queries.meeting_list import load_meeting_rows
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.queries.members_to_convene import count_remaining_recipients
from secretariat.features.meetings.queries.quorum import load_expected_quorum
from secretariat.features.meetings.routes import ConveneMeetingRoute, MeetingRoute, MeetingStep
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules.states import MeetingState, MinutesKind, MinutesState
from secretariat.features.meetings.statutes.queries import load_amendment_dates
from secretariat.features.meetings.text.notice_periods import format_notice_period
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    UPCOMING_DATES,
    ChartShare,
    KeyFigure,
    ShareChart,
    TodoItem,
    UpcomingDate,
    Urgency,
)

if TYPE_CHECKING:
    from secretariat.application import Application


_SOON_DAYS = 2
_DEADLINE_AHEAD_DAYS = 7
_CONVOCATION_AHEAD_DAYS = 60
_MAX_MEETINGS_TO_CONVENE = 6
_CONVOCATION_WEEK_DAYS = 7
_RECENT_MINUTES_DAYS = 31
_MAX_MINUTES_AGE = timedelta(days=365)
_UPCOMING_STATES = (MeetingState.DRAFT, MeetingState.CONVENED)
_DECLARATION_URGENT = timedelta(days=14)
_MAX_OVERDUE = timedelta(days=92)  # older statutes may have been entered for the record, without their meeting
_ICON_AND_TITLE_BY_STEP = {
    PlanningStep.DOCUMENTS: ("file", lambda title: _("Complete the documents: {title}", title=title)),
    PlanningStep.CANDIDACIES: ("usercheck", lambda title: _("Close the candidacies: {title}", title=title)),
    PlanningStep.PROXIES: ("sign", lambda title: _("Collect the proxies: {title}", title=title)),
}


def load_meeting_todos(app: Application, today: date) -> list[TodoItem]:
    """Load the to-do items for today's meetings and the convocations to send."""
    with app.store.read() as unit:
        meetings = load_meeting_rows(unit.session, today)
        todos = list(iter_todays_meeting_todos(meetings, today))
        for row in list_meetings_to_convene(meetings):
            meeting = unit.get(Meeting, row.id)
            count = row.unconvened_count or count_remaining_recipients(unit.session, meeting)
            if todo := build_convocation_todo(load_meeting_detail(unit.session, meeting, today), count, today):
                todos.append(todo)
    return todos


def list_meetings_to_convene(meetings: tuple[MeetingRow, ...]) -> list[MeetingRow]:
    """Return the nearest meetings (six at most) for which somebody is still to be convened."""
    waiting = [meeting for meeting in meetings if meeting.shows_deadline and _awaits_convocation(meeting)]
    return sorted(waiting, key=lambda meeting: meeting.held_on)[:_MAX_MEETINGS_TO_CONVENE]


def _awaits_convocation(meeting: MeetingRow) -> bool:
    is_upcoming_draft = meeting.state is MeetingState.DRAFT and not meeting.is_past
    return bool(meeting.unconvened_count) or is_upcoming_draft


def _format_place(meeting: MeetingRow) -> str:
    if meeting.place:
        return meeting.place
    return _("by video") if meeting.has_video else ""


def iter_todays_meeting_todos(meetings: Iterable[MeetingRow], today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for each meeting to be held today, which leads to its attendance list or its minutes."""
    for meeting in meetings:
        if meeting.held_on != today or meeting.is_past or meeting.state not in _UPCOMING_STATES:
            continue

        if meeting.kind in ASSEMBLIES and meeting.minutes_state is MinutesState.NONE:
            title = _("Sign in: {title}")
            route = MeetingRoute(meeting.id, MeetingStep.ATTEND)
        else:
            is_short = meeting.minutes_kind is MinutesKind.SHORT
            title = _("Write the notes: {title}") if is_short else _("Write the minutes: {title}")
            route = MeetingRoute(meeting.id, MeetingStep.MINUTES)

        yield TodoItem(
            key=f"meeting:{meeting.id}",
            urgency=Urgency.TODAY,
            icon="vote",
            tone="info",
            title=title.format(title=meeting.title),
            detail=_format_place(meeting),
            when=locale_formatting.format_time(meeting.starts),
            verb=_("Open"),
            route=route,
        )


def build_convocation_todo(meeting: MeetingDetail, count: int, today: date) -> TodoItem | None:
    """Return the to-do item for convening ``count`` members, or None if the meeting is past, far ahead or informal."""
    days_left = meeting.sending.days_left
    if days_left > _CONVOCATION_AHEAD_DAYS or meeting.held_on < today or not meeting.shows_deadline:
        return None

    when, urgency = _describe_sending_deadline(meeting)
    notice = _format_notice(meeting)
    recipients_text = ngettext("{count} member to convene", "{count} members to convene", count)
    is_late = urgency is Urgency.URGENT
    return TodoItem(
        key=f"convene:{meeting.id}",
        urgency=urgency,
        icon="send",
        tone="bad" if is_late else "warn",
        title=_("Convene: {title}", title=meeting.title),
        detail=join_details(recipients_text, notice),
        when=when,
        is_late=is_late,
        verb=_("Convene"),
        route=ConveneMeetingRoute(meeting.id),
    )


def _describe_sending_deadline(meeting: MeetingDetail) -> tuple[str, Urgency]:
    """Return the text that says when the convocations must leave, and how urgent they are."""
    sending = meeting.sending
    if sending.days_left < 0 and sending.is_advised:
        return _("as soon as possible"), Urgency.URGENT
    if sending.days_left < 0:
        return _("too late since {day}", day=locale_formatting.format_short_day_month(sending.last_on)), Urgency.URGENT
    if sending.days_left == 0:
        return _("last day"), Urgency.URGENT

    when = _("until {date}", date=locale_formatting.format_short_day_month(sending.last_on))
    if sending.days_left <= _SOON_DAYS:
        return when, Urgency.URGENT
    if sending.days_left <= _CONVOCATION_WEEK_DAYS:
        return when, Urgency.TODAY
    return when, Urgency.UPCOMING


def _format_notice(meeting: MeetingDetail) -> str:
    sending = meeting.sending
    if sending.is_advised:
        return _("{text} (recommended)", text=format_notice_period(sending))
    if sending.months:
        return format_notice_period(sending)
    if sending.is_clear:
        return ngettext("{count} clear day", "{count} clear days", sending.notice_days)
    return ngettext("{count} day’s notice", "{count} days’ notice", sending.notice_days)


def iter_preparation_todos(plans: Iterable[MeetingPlan]) -> Iterator[TodoItem]:
    """Yield to-do items for meeting deadlines that are missed or within a week.

    Sending the convocations has its own item.
    """
    for plan in plans:
        for deadline in plan.deadlines:
            if deadline.step in _ICON_AND_TITLE_BY_STEP and not deadline.is_advisory and _is_due(deadline):
                yield _build_deadline_todo(plan, deadline)


def _is_due(deadline: MeetingDeadline) -> bool:
    if deadline.status is DeadlineStatus.COMING:
        return deadline.days_left <= _DEADLINE_AHEAD_DAYS
    return deadline.status in (DeadlineStatus.LATE, DeadlineStatus.TODAY)


def _build_deadline_todo(plan: MeetingPlan, deadline: MeetingDeadline) -> TodoItem:
    icon, format_title = _ICON_AND_TITLE_BY_STEP[deadline.step]
    counts = {PlanningStep.CANDIDACIES: plan.candidate_count, PlanningStep.PROXIES: plan.proxy_count}
    count = counts.get(deadline.step)
    received = ngettext("{count} received", "{count} received", count) if count is not None else ""

    is_late = deadline.status is DeadlineStatus.LATE
    if is_late:
        urgency = Urgency.URGENT
    elif deadline.days_left <= _SOON_DAYS:
        urgency = Urgency.TODAY
    else:
        urgency = Urgency.UPCOMING

    return TodoItem(
        key=f"{deadline.step.value}:{plan.meeting_id}",
        urgency=urgency,
        icon=icon,
        tone="bad" if is_late else "warn",
        title=format_title(plan.title),
        detail=join_details(received, format_deadline_rule(deadline, plan.held_on)),
        when=format_deadline_status(deadline),
        is_late=is_late,
        verb=_("Open"),
        route=MeetingRoute(plan.meeting_id),
    )


def iter_minutes_todos(meetings: Iterable[MeetingRow], today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for each meeting of the last year whose minutes are not finished."""
    steps = {
        MinutesState.NONE: (_("Write the minutes: {title}"), _("Not started yet"), _("Write")),
        MinutesState.DRAFT: (_("Finish the minutes: {title}"), _("A draft is saved"), _("Continue")),
    }
    oldest = today - _MAX_MINUTES_AGE

    for meeting in meetings:
        is_moved = meeting.is_postponed and meeting.state is MeetingState.DRAFT
        was_convened = is_moved or meeting.state is MeetingState.CONVENED
        is_over = meeting.state is MeetingState.CLOSED or (meeting.is_past and was_convened)
        is_started = meeting.minutes_state is MinutesState.DRAFT
        is_over |= is_started and meeting.is_past and meeting.state is MeetingState.DRAFT
        if not is_over or meeting.minutes_state not in steps or meeting.held_on < oldest:
            continue

        title, reason, verb = steps[meeting.minutes_state]
        if meeting.minutes_kind is MinutesKind.SHORT:
            title = _("Finish the notes: {title}") if is_started else _("Write the notes: {title}")

        days = (today - meeting.held_on).days
        yield TodoItem(
            key=f"minutes:{meeting.id}",
            urgency=Urgency.TODAY if days <= _RECENT_MINUTES_DAYS else Urgency.UPCOMING,
            icon="sign",
            tone="warn",
            title=title.format(title=meeting.title),
            detail=join_details(
                reason,
                _("meeting of {day}", day=locale_formatting.format_short_day_month(meeting.held_on, today)),
            ),
            verb=verb,
            route=MeetingRoute(meeting.id, MeetingStep.MINUTES),
        )


class PendingDeclaration(Struct, frozen=True, kw_only=True):
    """Hold a change not yet declared to the prefecture, and its deadline."""

    changed_on: date
    due_on: date
    is_late: bool
    has_officers: bool
    has_statutes: bool


def find_pending_declaration(
    declarations: Iterable[DeclarationRow], amended_on: Iterable[date], territory: Territory, today: date
) -> PendingDeclaration | None:
    """Return the oldest undeclared change of officers or statutes, or None.

    A declaration also covers all earlier changes. A change of officers stays pending until it is marked as declared.
    """
    rows = tuple(declarations)
    amended = set(amended_on)
    declared_until = max((row.changed_on for row in rows if row.declared_on is not None), default=date.min)
    officer_change_dates = {row.changed_on for row in rows}

    recent = {day for day in amended if today <= compute_declaration_deadline(day, territory).rolled + _MAX_OVERDUE}
    undeclared = {day for day in officer_change_dates | recent if declared_until < day <= today}
    if not undeclared:
        return None

    changed_on = min(undeclared)
    deadline = compute_declaration_deadline(changed_on, territory)
    return PendingDeclaration(
        changed_on=changed_on,
        due_on=deadline.target,
        is_late=deadline.rolled < today,
        has_officers=changed_on in officer_change_dates,
        has_statutes=changed_on in amended,
    )


def load_prefecture_todos(app: Application, today: date) -> Iterator[TodoItem]:
    """Yield the to-do item for a pending declaration; it opens the meeting's minutes, or else the committees."""
    with app.store.read() as unit:
        amended_on = load_amendment_dates(unit.session)
        territory = load_association_detail(unit.session).territory
        declarations = load_declarations(unit.session, territory, today)
    due = find_pending_declaration(declarations, amended_on, territory, today)
    if due is None:
        return

    same_day_meetings = (row for row in app.store.query(load_meeting_rows, today) if row.held_on == due.changed_on)
    meeting = next(
        (row for row in same_day_meetings if due.has_statutes or row.minutes_state is MinutesState.SEALED), None
    )

    if due.has_officers and due.has_statutes:
        change_text = _("New statutes and change of officers")
    elif due.has_officers:
        change_text = _("Change of officers")
    else:
        change_text = _("New statutes")

    day = locale_formatting.format_short_day_month(due.due_on, today)
    yield TodoItem(
        key="prefecture",
        urgency=Urgency.URGENT if due.due_on - today <= _DECLARATION_URGENT else Urgency.UPCOMING,
        icon="bank",
        tone="bad" if due.is_late else "warn",
        title=_("Declare to the prefecture"),
        detail=_("{what} of {date}", what=change_text, date=locale_formatting.format_date(due.changed_on)),
        when=_("since {day}", day=day) if due.is_late else _("by {date}", date=day),
        is_late=due.is_late,
        verb=_("Prepare"),
        route=CommitteesRoute() if meeting is None else MeetingRoute(meeting.id, MeetingStep.MINUTES),
    )


def iter_meeting_dates(meetings: Iterable[MeetingRow], today: date) -> Iterator[UpcomingDate]:
    """Yield the meetings planned after today."""
    for meeting in meetings:
        if meeting.held_on > today and meeting.state in _UPCOMING_STATES:
            yield UpcomingDate(
                on=meeting.held_on,
                starts=meeting.starts,
                title=meeting.title,
                detail=join_details(
                    locale_formatting.format_time(meeting.starts),
                    _format_place(meeting),
                    "" if meeting.agenda_count else _("agenda to be completed"),
                ),
                tone="plum",
                route=MeetingRoute(meeting.id),
            )


def _find_next_assembly(meetings: Iterable[MeetingRow]) -> MeetingRow | None:
    """Return the nearest general assembly that is not over, or None."""
    coming = [
        meeting
        for meeting in meetings
        if meeting.kind in ASSEMBLIES and not meeting.is_past and meeting.state in _UPCOMING_STATES
    ]
    return min(coming, key=lambda meeting: meeting.held_on, default=None)


def format_expected_quorum(counted: int, needed: int) -> str:
    """Compare the votes announced before the meeting with the quorum."""
    required = ngettext("{count} required", "{count} required", needed)
    return ngettext(
        "Quorum: {count} expected, {required}", "Quorum: {count} expected, {required}", counted, required=required
    )


def format_counted_quorum(counted: int, needed: int) -> str:
    """Compare the votes counted at the check-in with the quorum."""
    return ngettext(
        "Quorum: {count} counted, {needed} required",
        "Quorum: {count} counted, {needed} required",
        counted,
        needed=needed,
    )


def load_assembly_figure(app: Application, today: date) -> KeyFigure:
    """Load the countdown to the next general assembly and its quorum: as announced, then as checked in."""
    assembly = _find_next_assembly(app.store.query(load_meeting_rows, today))
    if assembly is None:
        return KeyFigure(
            title=_("Next general assembly"),
            figure=locale_formatting.NOTHING,
            sentence=_("No general assembly planned"),
            chart=ShareChart(total=1, description=_("No general assembly planned")),
            route=MeetingsRoute(),
        )

    with app.store.read() as unit:
        meeting = unit.get(Meeting, assembly.id)
        roll = load_roll_detail(unit.session, meeting, load_meeting_statutes(unit.session, meeting), today)
        quorum = load_expected_quorum(unit.session, meeting, roll, today)
    present_count = quorum.room + (quorum.remote if quorum.counts_remote else 0)
    proxy_weight = quorum.represented if quorum.counts_represented else 0
    counted = quorum.counted
    needed = quorum.threshold

    if needed is None:
        sentence = ngettext("{count} voter", "{count} voters", roll.quorum.voter_count)
    elif assembly.held_on == today and present_count:
        sentence = format_counted_quorum(counted, needed)
    else:
        sentence = format_expected_quorum(counted, needed)

    days_left = (assembly.held_on - today).days
    shares = (
        ChartShare(
            value=present_count, token="info_fill", text=ngettext("{count} present", "{count} present", present_count)
        ),
        ChartShare(
            value=proxy_weight, token="plum_fill", text=ngettext("{count} proxy", "{count} proxies", proxy_weight)
        ),
    )
    total = max(quorum.base, 1)

    if needed is None:
        tone: OptionalTone = ""
    elif counted >= needed:
        tone = "ok"
    else:
        tone = "warn"

    return KeyFigure(
        title=_("General assembly of {day}", day=locale_formatting.format_short_day_month(assembly.held_on)),
        figure=ngettext("{count} day to go", "{count} days to go", days_left) if days_left else _("Today"),
        sentence=sentence,
        tone=tone,
        chart=ShareChart(shares=shares, total=total, mark=needed, description=sentence),
        route=MeetingRoute(assembly.id),
    )


@TODO_ITEMS.implement(FEATURE, order=10)
def _load_meeting_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return load_meeting_todos(app, now.date())


# A source of its own, so that an enrolment, which changes who is to be convened, does not reload the plans.
@TODO_ITEMS.implement(FEATURE, order=11)
def _load_preparation_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_preparation_todos(app.store.query(load_upcoming_plans, now.date()))


@TODO_ITEMS.implement(FEATURE, order=50)
def _load_minutes_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_minutes_todos(app.store.query(load_meeting_rows, now.date()), now.date())


@TODO_ITEMS.implement(FEATURE, order=53)
def _load_prefecture_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return load_prefecture_todos(app, now.date())


@UPCOMING_DATES.implement(FEATURE, order=10)
def _load_meeting_dates(app: Application, now: datetime) -> Iterable[UpcomingDate]:
    return iter_meeting_dates(app.store.query(load_meeting_rows, now.date()), now.date())
