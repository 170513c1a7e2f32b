"""Change the date of a meeting, by the same rules from its form and from its minutes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import find_year_errors
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import StatuteParameter, StatuteText
from secretariat.features.association.queries import load_statutes_on
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.proxies.mutations import changing_attendance
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot, load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
    has_results,
    load_attendance_records,
    load_meeting_statutes,
    load_resolutions,
    load_roll_record,
)
from secretariat.features.meetings.queries.proxies import compute_proxy_deadline, load_proxy_records
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.presence import MODE_BY_ATTENDANCE
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.service.date_change import propagate_date_change, update_reference
from secretariat.features.meetings.service.frozen_roll import offer_roll_update
from secretariat.features.meetings.service.postponement import record_postponement_if_announced
from secretariat.features.meetings.text.meeting_phrases import format_default_meeting_title
from secretariat.features.meetings.voting.queries.resolutions import build_majority_rule, get_resolution_rule
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.service.resolution_records import set_majority_rule


@contextmanager
def changing_date(unit: WriteUnit, meeting: Meeting, today: date, *, is_correction: bool = False) -> Iterator[None]:
    """Let the block change ``meeting.held_on``, then update all that depends on it.

    ``is_correction`` means that the user says the former date was a mistake. Raises ``ValidationError`` on ``held_on``.
    """
    former_on = meeting.held_on
    former_rules = _load_statutory_majorities(unit, meeting)
    former_deadlines = _get_deadlines(meeting)
    timely_proxies = _load_timely_proxies(unit, meeting)

    yield
    if meeting.held_on == former_on:
        return
    if error := _find_date_error(unit, meeting, former_on, today):
        raise ValidationError({"held_on": error})

    if former_on <= today < meeting.held_on:
        _clear_attendance(unit, meeting, former_on)
    is_postponed = record_postponement_if_announced(unit, meeting, former_on, today, is_correction=is_correction)
    _update_title(meeting, former_on)

    if meeting.held_on > today:
        propagate_date_change(unit, meeting, former_on)
        offer_roll_update(unit, meeting, today)
        return

    # On leaving this block, the proxies and the typed-up votes are judged again.
    with changing_attendance(unit, meeting, today):
        if not is_postponed:  # Otherwise the convocations bear the reference.
            update_reference(unit, meeting)
        _move_deadlines(meeting, former_on, former_deadlines)
        propagate_date_change(unit, meeting, former_on)
        _update_statutes(unit, meeting, former_on)
        _update_majorities(unit, meeting, former_rules)
        _keep_proxies_timely(unit, meeting, timely_proxies)

        roll = load_roll_record(unit.session, meeting.id)
        if roll is not None and roll.reference_on == former_on:
            roll.reference_on = meeting.held_on
        offer_roll_update(unit, meeting, today)


def _find_date_error(unit: WriteUnit, meeting: Meeting, former_on: date, today: date) -> UserError | None:
    held_on = meeting.held_on
    has_votes = has_results(unit.session, meeting.id)
    if former_on <= today < held_on and has_votes:
        return UserError(N_("This meeting has votes. Enter the day on which it took place."))
    if meeting.convened_on is not None and held_on < meeting.convened_on:
        message = N_("The convocation was sent on {date}. Choose a later date, or correct the convocation first.")
        return UserError(message, date=format_date(meeting.convened_on))

    first_on = find_failed_quorum_date(unit.session, meeting)
    second_meetings = load_records_by(unit.session, Meeting.first_meeting_id, meeting.id)
    if (first_on and held_on < first_on) or any(second.held_on < held_on for second in second_meetings):
        return UserError(N_("The second meeting would come before the first. Check both dates."))
    return find_year_errors(held_on=held_on).get("held_on")


def _update_title(meeting: Meeting, former_on: date) -> None:
    if meeting.title == format_default_meeting_title(meeting.kind, former_on):
        meeting.title = format_default_meeting_title(meeting.kind, meeting.held_on)
        return

    # A year alone may be that of the accounts, so only a whole date is replaced.
    for format_day in (format_date, format_short_date):
        pattern = r"\s".join(format_day(former_on).split())
        meeting.title = re.sub(rf"\b{pattern}\b", format_day(meeting.held_on), meeting.title)


def _clear_attendance(unit: WriteUnit, meeting: Meeting, former_on: date) -> None:
    """Ask, then delete the attendance of the day that is given up. The proxies are kept."""
    rows = load_attendance_records(unit.session, meeting.id)
    if meeting.totals is None and not any(row.presence in MODE_BY_ATTENDANCE for row in rows):
        return

    question = ActionQuestion(
        title=_("Clear the attendance of {date}?", date=format_date(former_on)),
        text=_(
            "It does not count for the new date. If the quorum was missed, keep the date and call a second meeting."
        ),
        proposed=_("Clear and move the meeting"),
        alternative=_("Keep the date"),
        needs_consent=True,
    )
    if chooses_alternative(question):
        raise ValidationError({"held_on": UserError(N_("The former date and its attendance are kept."))})

    meeting.totals = None
    meeting.went_ahead = False
    meeting.counts_video = None

    for row in rows:
        unit.delete(row)


def _get_deadlines(meeting: Meeting) -> dict[str, date | None]:
    """Return the dates that are set relative to the day of the meeting, by attribute name."""
    columns = (Meeting.proxies_due_on, Meeting.candidacies_due_on, Meeting.roll_on)
    return {column.key: getattr(meeting, column.key) for column in columns}


def _move_deadlines(meeting: Meeting, former_on: date, former_deadlines: dict[str, date | None]) -> None:
    """Move the dates that were set on the day of the meeting, or would now fall after it, unless just retyped."""
    for name, day in _get_deadlines(meeting).items():
        if day is None or day != former_deadlines[name]:
            continue
        if day == former_on or day > meeting.held_on:
            setattr(meeting, name, day + (meeting.held_on - former_on))


def _load_timely_proxies(unit: WriteUnit, meeting: Meeting) -> list[Proxy]:
    deadline = compute_proxy_deadline(meeting, load_meeting_statutes(unit.session, meeting))
    proxies = load_proxy_records(unit.session, meeting.id)
    return [proxy for proxy in proxies if deadline is None or proxy.received_at <= deadline]


def _keep_proxies_timely(unit: WriteUnit, meeting: Meeting, proxies: list[Proxy]) -> None:
    # A proxy typed after the meeting is dated at the deadline, and must not become late with it.
    if deadline := compute_proxy_deadline(meeting, load_meeting_statutes(unit.session, meeting)):
        for proxy in proxies:
            if not proxy.is_given_in_session:
                proxy.received_at = min(proxy.received_at, deadline)


def _update_majorities(unit: WriteUnit, meeting: Meeting, former_rules: dict[Resolution, MajorityRule]) -> None:
    """Give the new statutory majority to the votes that followed the former one. Any other is kept."""
    for resolution, rule in _load_statutory_majorities(unit, meeting).items():
        if get_resolution_rule(resolution) == former_rules[resolution]:
            set_majority_rule(resolution, rule)


def _update_statutes(unit: WriteUnit, meeting: Meeting, former_on: date) -> None:
    """Move the statutes that the meeting adopted, or else apply to it those in force on its new date."""
    session = unit.session
    votes = load_resolutions(session, meeting.id)
    if any(vote.subject is AgendaSubject.STATUTES and vote.state is ResolutionState.ADOPTED for vote in votes):
        for column in (StatuteParameter.effective_on, StatuteText.effective_on):
            if not load_records_by(session, column, meeting.held_on):
                for record in load_records_by(session, column, former_on):
                    record.effective_on = meeting.held_on
        return

    if meeting.statutes is None:
        return
    if load_statutes_on(session, meeting.kind, former_on) != load_statutes_on(session, meeting.kind, meeting.held_on):
        meeting.statutes = None  # Otherwise the new snapshot would be a copy of the stored one.
        meeting.statutes = build_statutes_snapshot(session, meeting)


def _load_statutory_majorities(unit: WriteUnit, meeting: Meeting) -> dict[Resolution, MajorityRule]:
    """Load the majority that the statutes set for each vote."""
    return {
        vote: build_majority_rule(load_statutes_for_subject(unit.session, meeting, vote.part, vote.subject))
        for vote in load_resolutions(unit.session, meeting.id)
    }
