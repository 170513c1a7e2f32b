"""Follow convocations through the outbox (AG-9), and mark their meeting as convened once they have left."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime

from sqlalchemy import bindparam, select

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import N_, Reason
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot
from secretariat.features.meetings.queries.convocation_send_log import (
    CONVOCATION,
    load_unsent_convocations,
    select_current_convocations,
)
from secretariat.features.meetings.queries.meeting_detail import compute_convocation_digest, load_meeting_detail
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_postponement_records,
)
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES, MeetingState, MinutesState
from secretariat.features.meetings.service_base import check_meeting_editable
from secretariat.features.meetings.text.letter_templates import CANCELLATION
from secretariat.features.meetings.text.meeting_phrases import format_convocation_gaps

_MEETING = Meeting.__table__.c

_STATE_QUERY = select(_MEETING.state, _MEETING.held_on).where(_MEETING.id == bindparam("id"))


class ConvocationIncompleteError(UserError):
    """The convocation lacks mandatory information (AG-6)."""


class ConvocationChangedError(StaleRecordError):
    """The meeting or its agenda changed after the convocations were prepared."""

    def __init__(self) -> None:
        super().__init__(
            N_(
                "The convocations were not saved, because the meeting changed while they were being prepared. Create "
                "them again."
            )
        )


def check_convocation_mailing(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """Validate a convocation mailing as it enters the outbox; ``stamp`` is the digest of its draft.

    Raises ``MeetingEndedError``, ``ConvocationIncompleteError`` or ``ConvocationChangedError``.
    """
    if mailing.kind != CONVOCATION or mailing.about_id is None:
        return
    meeting = unit.get(Meeting, mailing.about_id)
    check_meeting_editable(meeting)

    detail = load_meeting_detail(unit.session, meeting, mailing.created_at.date())
    if detail.gaps:
        raise ConvocationIncompleteError(
            N_("The convocation is missing {what}. Add this information, then try again."),
            what=LazyGapsText(detail.gaps),
        )
    if compute_convocation_digest(detail) != stamp:
        raise ConvocationChangedError


def is_convocation_stale(outgoing: PendingMessage) -> bool:
    """Return whether a message convenes to a meeting that is over or moved, or cancels one that is maintained."""
    meeting_id = outgoing.mailing.about_id
    meeting = outgoing.session.connection().execute(_STATE_QUERY, {"id": meeting_id}).first()
    if meeting_id is None or meeting is None:
        return False
    if outgoing.mailing.kind == CANCELLATION.name:
        return meeting.state is not MeetingState.CANCELLED

    for postponement in load_postponement_records(outgoing.session, meeting_id):
        if postponement.last_mailing_id is not None and outgoing.mailing.id <= postponement.last_mailing_id:
            return True
    return meeting.state in ENDED_MEETING_STATES or meeting.held_on < outgoing.at.date()


def withdraw_convocations(unit: WriteUnit, meeting: Meeting, states: Collection[MessageState]) -> None:
    """Withdraw the convocations in the given states after a meeting was changed or cancelled."""
    query = (
        select_current_convocations(meeting.id, Message).where(Message.state.in_(states)).with_for_update(of=Message)
    )
    for message in unit.session.scalars(query).all():
        withdraw_message(unit, message)


def withdraw_message(unit: WriteUnit, message: Message) -> None:
    """Withdraw a message that a change to its meeting has made untrue."""
    message.state = MessageState.WITHDRAWN
    message.state_at = unit.now
    message.reply = StaleReason.MEETING


def on_convocations_sent(unit: WriteUnit, mailing: Mailing) -> None:
    """Mark a meeting as convened, at the last sending date, once none of its convocations is unsent.

    Never raises a user error, because a mail server has already accepted the messages.
    """
    if mailing.kind != CONVOCATION:
        return
    meeting = unit.session.get(Meeting, mailing.about_id)
    if meeting is None:
        return

    unit.session.flush()
    is_draft = meeting.state is MeetingState.DRAFT and meeting.minutes_state is not MinutesState.SEALED
    if not is_draft or load_unsent_convocations(unit.session, meeting.id):
        return

    sent = unit.session.execute(select_current_convocations(meeting.id, Mailing.created_at, Message.sent_on)).all()
    if sent:  # All of them may have been withdrawn.
        mark_convened(unit, meeting, max(row.sent_on for row in sent), issued_at=min(row.created_at for row in sent))


def mark_convened(unit: WriteUnit, meeting: Meeting, on: date, *, issued_at: datetime) -> None:
    """Mark a meeting as convened, freeze its statutes and flag items added after ``issued_at`` (AG-10)."""
    if load_postponement_records(unit.session, meeting.id):
        # The convocation to the new date announces everything that was added since the first one.
        for item in load_agenda_records(unit.session, meeting.id):
            item.is_late = False
        for resolution in load_records_by(unit.session, Resolution.meeting_id, meeting.id):
            if resolution.agenda_item_id is not None:
                resolution.is_late = False
    flag_late_items(unit, meeting, issued_at)

    meeting.statutes = build_statutes_snapshot(unit.session, meeting)
    meeting.state = MeetingState.CONVENED
    meeting.convened_on = on


def flag_late_items(unit: WriteUnit, meeting: Meeting, issued_at: datetime) -> None:
    """Flag the agenda items that were added after the convocations were written."""
    items = load_agenda_records(unit.session, meeting.id)
    created_at = load_insertion_times(unit.session, MeetingAgendaItem.__tablename__, [item.id for item in items])
    for item in items:
        if item.id in created_at and created_at[item.id] > issued_at:
            item.is_late = True


class LazyGapsText:
    """Format the information missing from a convocation only when the message is displayed."""

    def __init__(self, gaps: tuple[Reason, ...]) -> None:
        self._gaps = gaps

    def __str__(self) -> str:
        return format_convocation_gaps(self._gaps)

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)
