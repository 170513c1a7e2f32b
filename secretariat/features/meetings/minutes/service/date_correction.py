"""Correct the date of a meeting that took place. Unlike a postponement, this leaves no trace of the wrong date."""

from __future__ import annotations

import re
from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import find_year_errors
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import StatuteParameter, StatuteText
from secretariat.features.association.queries import load_statutes_on
from secretariat.features.meetings.minutes.rows import can_correct_date
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.proxies.mutations import changing_attendance, is_listed
from secretariat.features.meetings.proxies.queries import compute_proxy_deadline, load_proxy_records
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot, load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
    load_meeting_detail,
    load_meeting_statutes,
    load_roll_record,
)
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.service.date_change import propagate_date_change, update_reference
from secretariat.features.meetings.service.meetings import format_default_meeting_title
from secretariat.features.meetings.service.postponement import cancel_reverted_postponement
from secretariat.features.meetings.service.roll import refresh_roll
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    get_resolution_rule,
    load_resolutions,
)
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.service.resolution_setup import set_majority_rule


def correct_meeting_date(unit: WriteUnit, meeting: Meeting, held_on: date, today: date) -> None:
    """Change the date of a past meeting and all that depends on it. Raises ``ValidationError`` on ``held_on``."""
    former_on = meeting.held_on
    if held_on == former_on:
        return
    if error := _find_date_error(unit, meeting, held_on, today):
        raise ValidationError({"held_on": error})

    session = unit.session
    former_rules = _load_statutory_majorities(unit, meeting)
    deadline = compute_proxy_deadline(meeting, load_meeting_statutes(session, meeting))
    proxies = load_proxy_records(session, meeting.id)
    timely_proxies = [proxy for proxy in proxies if deadline is None or proxy.received_at <= deadline]

    # On leaving this block, the proxies and the typed-up votes are judged again.
    with changing_attendance(unit, meeting, today):
        meeting.held_on = held_on
        cancel_reverted_postponement(unit, meeting)
        _update_title(meeting, former_on)
        _move_deadlines(meeting, former_on)
        update_reference(unit, meeting)
        propagate_date_change(unit, meeting, former_on)

        _update_statutes(unit, meeting, former_on)
        for resolution, rule in _load_statutory_majorities(unit, meeting).items():
            if get_resolution_rule(resolution) == former_rules[resolution]:
                set_majority_rule(resolution, rule)

        # A proxy typed after the meeting is dated at the deadline, and must not become late with it.
        if deadline := compute_proxy_deadline(meeting, load_meeting_statutes(session, meeting)):
            for proxy in timely_proxies:
                if not proxy.is_given_in_session:
                    proxy.received_at = min(proxy.received_at, deadline)

        # A meeting run live keeps the voters whom it checked in.
        roll = load_roll_record(session, meeting.id)
        if roll is not None and roll.reference_on == former_on:
            roll.reference_on = held_on
        refresh_roll(unit, meeting, today)


def _find_date_error(unit: WriteUnit, meeting: Meeting, held_on: date, today: date) -> UserError | None:
    if not can_correct_date(load_meeting_detail(unit.session, meeting, today)):
        return UserError(N_("To change the date, choose “Edit the meeting” on the meeting’s page."))
    if held_on > today:
        return UserError(N_("This date is in the future. Enter the day on which the meeting took place."))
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


def _move_deadlines(meeting: Meeting, former_on: date) -> None:
    """Move the dates that were set on the day of the meeting, or that would now fall after it."""
    for column in (Meeting.proxies_due_on, Meeting.candidacies_due_on, Meeting.roll_on):
        day = getattr(meeting, column.key)
        if day is not None and (day == former_on or day > meeting.held_on):
            setattr(meeting, column.key, day + (meeting.held_on - former_on))


def _update_statutes(unit: WriteUnit, meeting: Meeting, former_on: date) -> None:
    """Move the statutes that the meeting adopted, or else apply to it those in force on its new date."""
    session = unit.session
    if any(vote.subject is AgendaSubject.STATUTES for vote in load_resolutions(session, meeting.id)):
        for column in (StatuteParameter.effective_on, StatuteText.effective_on):
            if not load_records_by(session, column, meeting.held_on):
                for record in load_records_by(session, column, former_on):
                    record.effective_on = meeting.held_on
        return

    if meeting.statutes is None or not is_listed(unit, meeting):
        return
    if load_statutes_on(session, meeting.kind, former_on) != load_statutes_on(session, meeting.kind, meeting.held_on):
        meeting.statutes = None
        meeting.statutes = build_statutes_snapshot(session, meeting)


def _load_statutory_majorities(unit: WriteUnit, meeting: Meeting) -> dict[Resolution, MajorityRule]:
    """Load the majority that the statutes set for each vote that was not proclaimed live."""
    return {
        vote: build_majority_rule(load_statutes_for_subject(unit.session, meeting, vote.part, vote.subject))
        for vote in load_resolutions(unit.session, meeting.id)
        if not vote.is_recorded_live
    }
