"""Record that a meeting was moved after its date was announced (docs/design/meetings.md#convocations)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import func

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES, QUEUED_STATES, UNSENT_STATES
from secretariat.features.meetings.models.meetings import Meeting, Postponement
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot
from secretariat.features.meetings.queries.convocation_send_log import (
    load_unsent_convocations,
    select_all_convocations,
    select_current_convocations,
)
from secretariat.features.meetings.queries.meetings import load_postponement_records, load_postponement_rows
from secretariat.features.meetings.rules.convocation import PostponementRow
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.service.convocation_sending import flag_late_items, withdraw_convocations


def record_postponement_if_announced(
    unit: WriteUnit, meeting: Meeting, former_on: date, today: date, *, is_correction: bool
) -> bool:
    """Record a postponement if the members were told ``former_on``, and return whether they were.

    A meeting that was not held is then to be convened again. Returning to the last announced date before anything
    else was sent cancels that postponement instead. With ``is_correction``, only the outbox counts as announcing.

    Raises ``ValidationError`` if the user chooses to keep the announced date.
    """
    session = unit.session
    last_sent_on = session.scalar(select_current_convocations(meeting.id, func.max(Message.sent_on)))
    unsent = load_unsent_convocations(session, meeting.id)
    unsent_states = {message.state for message in unsent}
    may_have_left = meeting.convened_on is not None or bool(unsent_states.difference(QUEUED_STATES))

    was_announced = last_sent_on is not None
    if was_announced and is_correction:
        _confirm_other_day(meeting, former_on)
    elif not was_announced and may_have_left and not is_correction:
        was_announced = _ask_whether_announced(meeting, unsent, former_on, today)

    # Marking these as sent later would convene the meeting with letters that give another day.
    withdraw_convocations(unit, meeting, UNSENT_STATES)
    if unsent_states & MANUAL_SEND_STATES and not is_correction:
        unit.notices.append(
            _("The convocations already printed or saved as drafts do not show this change. Create them again.")
        )

    if was_announced:
        _postpone(unit, meeting, former_on, meeting.convened_on or last_sent_on, today)
    else:
        _cancel_reverted_postponement(unit, meeting)
    return was_announced


def _confirm_other_day(meeting: Meeting, former_on: date) -> None:
    question = ActionQuestion(
        title=_("Did the meeting take place on {date}?", date=format_date(meeting.held_on)),
        text=_("The convocations were sent for {date}. The minutes will give both dates.", date=format_date(former_on)),
        proposed=_("Yes, the meeting is moved"),
        alternative=_("Keep the date"),
    )
    if chooses_alternative(question):
        raise ValidationError({"held_on": UserError(N_("The date given in the convocations is kept."))})


def _ask_whether_announced(meeting: Meeting, unsent: Sequence[Message], former_on: date, today: date) -> bool:
    """Ask what the outbox cannot tell: whether a convocation gave the former date."""
    title = _("Were the members convened for {date}?", date=format_date(former_on))
    text = _("If so, the meeting needs a convocation for its new date, and the minutes give both dates.")
    moved = _("Yes, the meeting is moved")
    mistaken = _("No, only correct the date")

    if meeting.convened_on is not None and meeting.held_on >= today:
        return not chooses_alternative(ActionQuestion(title=title, text=text, proposed=moved, alternative=mistaken))

    # Letters printed on an earlier day were probably posted, although nobody confirmed it.
    zone = ZoneInfo(meeting.time_zone)
    has_probably_left = any(
        message.state in MANUAL_SEND_STATES and message.state_at.astimezone(zone).date() < today for message in unsent
    )
    question = ActionQuestion(
        title=title, text=text, proposed=mistaken, alternative=moved, highlights_alternative=has_probably_left
    )
    return chooses_alternative(question)


def _postpone(unit: WriteUnit, meeting: Meeting, former_on: date, convened_on: date | None, today: date) -> None:
    unit.add(
        Postponement(
            meeting_id=meeting.id,
            planned_on=former_on,
            convened_on=convened_on,
            convocation_channel=meeting.convocation_channel,
            last_mailing_id=unit.session.scalar(select_all_convocations(meeting.id, func.max(Mailing.id))),
        )
    )
    if meeting.state is MeetingState.CONVENED:
        meeting.state = MeetingState.DRAFT
    meeting.convened_on = None
    meeting.convocation_channel = ""

    if meeting.state is MeetingState.DRAFT and meeting.held_on >= today:
        unit.notices.append(_("The members have not been told the new date yet."))
        if meeting.proxies_due_on or meeting.candidacies_due_on:
            unit.notices.append(_("Check the deadlines for proxies and candidacies."))


def _cancel_reverted_postponement(unit: WriteUnit, meeting: Meeting) -> None:
    """Delete the last postponement if the meeting is back on the date given up, whose convocation counts again."""
    records = load_postponement_records(unit.session, meeting.id)
    if not records or records[-1].planned_on != meeting.held_on:
        return

    last = records[-1]
    meeting.convened_on = last.convened_on
    meeting.convocation_channel = last.convocation_channel
    if meeting.state is MeetingState.DRAFT and last.convened_on is not None:
        meeting.state = MeetingState.CONVENED
        meeting.statutes = build_statutes_snapshot(unit.session, meeting)
        recorded_at = load_insertion_times(unit.session, Postponement.__tablename__, [last.id])
        flag_late_items(unit, meeting, recorded_at.get(last.id, unit.now))
    unit.delete(last)


def replace_postponements(
    unit: WriteUnit, meeting: Meeting, rows: Sequence[PostponementRow], sent_on: date | None, today: date
) -> None:
    """Store the former dates of a meeting as typed afterwards; ``sent_on`` is the day of the final convocation.

    Raises ``UserError`` if the dates contradict each other or the outbox.
    """
    _check_dates(rows, meeting.held_on, sent_on or today)
    if tuple(rows) == load_postponement_rows(unit.session, meeting):
        return

    unmatched_records = load_postponement_records(unit.session, meeting.id)
    for row in rows:
        record = Postponement(meeting_id=meeting.id, planned_on=row.planned_on, convened_on=row.convened_on)
        if known := next((other for other in unmatched_records if other.planned_on == row.planned_on), None):
            record.convocation_channel = known.convocation_channel
            record.last_mailing_id = known.last_mailing_id
            unmatched_records.remove(known)
            unit.delete(known)
        unit.add(record)

    for record in unmatched_records:
        if record.last_mailing_id is not None:
            raise UserError(
                N_("Convocations were sent for {date}. Keep this date among the former dates."),
                date=format_date(record.planned_on),
            )
        unit.delete(record)


def _check_dates(rows: Sequence[PostponementRow], held_on: date, last_sent_on: date) -> None:
    next_planned_on = held_on
    next_sent_on = last_sent_on
    for row in reversed(rows):
        if row.planned_on == next_planned_on:
            raise UserError(N_("The former date is the same as the new one. Correct it, or leave it empty."))
        if row.convened_on is not None and row.convened_on > min(row.planned_on, next_sent_on):
            raise UserError(
                N_("The convocation for {date} must precede that day and the next convocation. Check the dates."),
                date=format_date(row.planned_on),
            )
        next_planned_on = row.planned_on
        next_sent_on = row.convened_on or next_sent_on
