"""Restore a meeting that was cancelled by mistake (docs/design/meetings.md#convocations)."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_shortened_names
from secretariat.db.history_row import HistoryRow
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import (
    QUEUED_STATES,
    UNDELIVERED_STATES,
    UNSENT_STATES,
    MessageState,
    StaleReason,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.last_cancellation import (
    find_last_cancellation,
    load_earlier_mailing_ids,
    load_former_message_states,
)
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.service.convocation_sending import withdraw_message
from secretariat.features.meetings.service.lifecycle import MeetingStateError
from secretariat.features.meetings.text.letter_templates import CANCELLATION

_MAX_NAMES = 6

# A draft or a printed letter may have left although nobody confirmed it, so it is not among these.
_UNREAD_STATES = QUEUED_STATES | UNDELIVERED_STATES | {MessageState.WITHDRAWN}


def reverse_cancellation(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Give a cancelled meeting its former state and its unsent convocations, and stop its cancellation notices.

    Raises ``MeetingStateError`` if it is not cancelled, or is a second meeting that another has replaced.
    """
    _check_restorable(unit, meeting)
    is_coming = not meeting.is_past_on(today)
    _stop_cancellation_notices(unit, meeting, is_coming=is_coming)

    cancellation = find_last_cancellation(unit.session, meeting.id)
    if cancellation is None:
        meeting.state = MeetingState.CONVENED if meeting.convened_on else MeetingState.DRAFT
        return

    former_state, _cancelled = cancellation.changed["state"]
    meeting.state = MeetingState(former_state)
    _restore_convocations(unit, cancellation, is_coming=is_coming)


def _check_restorable(unit: WriteUnit, meeting: Meeting) -> None:
    if meeting.state is not MeetingState.CANCELLED:
        raise MeetingStateError(N_("“{title}” is not cancelled."), title=meeting.title)
    if meeting.first_meeting_id is None:
        return

    replacements = select(Meeting.reference).where(
        Meeting.first_meeting_id == meeting.first_meeting_id, Meeting.state != MeetingState.CANCELLED
    )
    if reference := unit.session.scalar(replacements):
        raise MeetingStateError(
            N_("Another second meeting was called since ({reference}). Cancel that one first."), reference=reference
        )


def _stop_cancellation_notices(unit: WriteUnit, meeting: Meeting, *, is_coming: bool) -> None:
    """Withdraw the cancellation notices that have not left, and name those who may have read one."""
    query = (
        select(Message)
        .join(Mailing)
        .where(Mailing.kind == CANCELLATION.name, Mailing.about_table == Meeting.__tablename__)
        .where(Mailing.about_id == meeting.id, Mailing.id.not_in(load_earlier_mailing_ids(unit.session, meeting.id)))
        .order_by(Message.id)
        .with_for_update(of=Message)
    )
    messages = unit.session.scalars(query).all()

    told_names = [message.name for message in messages if message.state not in _UNREAD_STATES]
    if told_names and is_coming:
        unit.notices.append(
            _(
                "Tell these people that the meeting takes place, if they received its cancellation: {names}",
                names=format_shortened_names(told_names, _MAX_NAMES),
            )
        )

    for message in messages:
        if message.state in UNSENT_STATES:
            withdraw_message(unit, message)


def _restore_convocations(unit: WriteUnit, cancellation: HistoryRow, *, is_coming: bool) -> None:
    """Put back in the outbox the convocations that a cancellation withdrew."""
    former_states = load_former_message_states(unit.session, cancellation)

    # Erasing a person clears the reason, so nothing is sent to her.
    query = select(Message).where(
        Message.id.in_(former_states), Message.state == MessageState.WITHDRAWN, Message.reply == StaleReason.MEETING
    )
    messages = unit.session.scalars(query.with_for_update()).all()
    for message in messages:
        message.state = former_states[message.id]
        message.state_at = unit.now
        message.reply = ""

    if is_coming and any(message.state in QUEUED_STATES for message in messages):
        unit.notices.append(_("The convocations that were waiting will now be sent."))
