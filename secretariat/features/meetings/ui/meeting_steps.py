"""Work out the progress steps that are shown above a meeting."""

from __future__ import annotations

import enum
from typing import NamedTuple

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_short_day_month,
)
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import (
    HELD_MEETING_STATES,
    MINUTES_LABELS,
    AttendanceStatus,
    MinutesState,
)
from secretariat.ui.widgets.progress_stepper import ProgressStep, StepState


class _Progress(enum.Enum):
    TO_DO = enum.auto()
    DONE = enum.auto()
    SKIPPED = enum.auto()


def _done_if(is_done: bool) -> _Progress:
    return _Progress.DONE if is_done else _Progress.TO_DO


class _Step(NamedTuple):
    key: MeetingStep
    name: str
    detail: str
    progress: _Progress


def build_meeting_steps(meeting: MeetingDetail, *, is_club: bool = False) -> tuple[ProgressStep, ...]:
    """Build the progress steps of a meeting, without those that its rules do not call for.

    Skipped steps are not marked as done. A club reaches attendance through the main button.
    """
    left_out = _find_steps_left_out(meeting, is_club=is_club)
    steps = [step for step in _list_all_steps(meeting) if step.key not in left_out]

    next_step = next((step for step in steps if step.progress is _Progress.TO_DO), None)
    return tuple(
        ProgressStep(
            key=step.key, name=step.name, detail=step.detail, state=_get_step_state(step, is_next=step is next_step)
        )
        for step in steps
    )


def _list_all_steps(meeting: MeetingDetail) -> list[_Step]:
    is_held = meeting.state in HELD_MEETING_STATES or meeting.is_past
    is_begun = is_held or (meeting.held_on == meeting.today and meeting.has_attendance)

    is_ready = is_held or (bool(meeting.agenda) and not meeting.gaps)
    items = ngettext("{count} item", "{count} items", len(meeting.agenda)) if is_ready else _("to complete")

    skips_convocation = is_held and meeting.convened_on is None
    convocation = _build_convocation_step(meeting, is_skipped=skips_convocation)

    has_proxies = bool(meeting.presences.get(AttendanceStatus.REPRESENTED))
    if meeting.totals is not None:
        has_proxies = meeting.totals.represented > 0
    skips_proxies = skips_convocation or (is_held and not has_proxies)
    due_on = _("until {date}", date=format_short_day_month(meeting.proxies_due_on)) if meeting.proxies_due_on else ""

    held_on = _("on {date}", date=format_short_day_month(meeting.held_on))
    minutes_label = _(MINUTES_LABELS[meeting.minutes_state]) if is_begun else _("afterwards")

    return [
        _Step(MeetingStep.PREPARE, _("Prepare"), items, _done_if(is_ready)),
        convocation,
        _Step(MeetingStep.PROXIES, _("Proxies"), due_on, _Progress.SKIPPED if skips_proxies else _done_if(is_begun)),
        _Step(MeetingStep.ATTEND, _("Sign in"), held_on, _done_if(is_begun and meeting.has_attendance)),
        _Step(
            MeetingStep.MINUTES,
            _(meeting.minutes_kind.label),
            minutes_label,
            _done_if(meeting.minutes_state is MinutesState.SEALED),
        ),
    ]


def _build_convocation_step(meeting: MeetingDetail, *, is_skipped: bool) -> _Step:
    if not is_skipped:
        is_convened = meeting.convened_on is not None and not (meeting.to_send_count or meeting.unconvened)
        status = _format_convocation_status(meeting, is_convened)
        return _Step(MeetingStep.CONVENE, _("Convene"), status, _done_if(is_convened))

    if meeting.to_send_count:
        status = _("to confirm")
    elif meeting.postponements:
        status = _("for the date of {date}", date=format_short_day_month(meeting.postponements[-1].planned_on))
    else:
        status = pgettext("convocation", "not recorded")
    return _Step(MeetingStep.CONVENE, _("Convene"), status, _Progress.SKIPPED)


def _find_steps_left_out(meeting: MeetingDetail, *, is_club: bool) -> set[MeetingStep]:
    left_out = set()
    if not meeting.shows_proxies:
        left_out.add(MeetingStep.PROXIES)
    if meeting.is_informal or (is_club and not meeting.is_typed_up):
        left_out.add(MeetingStep.ATTEND)
    if meeting.is_typed_up and not (meeting.postponements and meeting.mailings):
        left_out |= {MeetingStep.PREPARE, MeetingStep.CONVENE, MeetingStep.PROXIES}
    return left_out


def _get_step_state(step: _Step, *, is_next: bool) -> StepState:
    if step.progress is _Progress.DONE:
        return "done"
    if is_next:
        return "current"
    return "later"


def _format_convocation_status(meeting: MeetingDetail, is_convened: bool) -> str:
    if is_convened:
        return _("on {date}", date=format_short_day_month(meeting.convened_on)) if meeting.convened_on else ""
    if meeting.sending_id:
        return _("sending under way")
    if meeting.to_send_count:
        return ngettext("{count} to send", "{count} to send", meeting.to_send_count)
    if meeting.unconvened:
        return _("{count} more", count=len(meeting.unconvened))
    if not meeting.shows_deadline:
        return _("optional")
    if meeting.sending.is_late:
        return _("late")
    if meeting.sending.days_left == 0:
        return _("today at the latest")
    return _("until {date}", date=format_short_day_month(meeting.sending.last_on))
