"""Warn when a change affects the convocations or proxies of a meeting."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import func, or_, select

from secretariat.core.i18n import _, ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES
from secretariat.features.meetings.models.meetings import Meeting, Roll
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.commit_hooks import find_departures
from secretariat.features.members.rules.members import State


def build_meetings_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about outdated convocations, and proxies invalidated by a member's departure."""
    changed_ids = {
        id_
        for id_, (before, _after) in unit.find_changed_rows(Meeting, *Meeting.list_announced_columns()).items()
        if before
    }
    # A new date is either a postponement, which has its own notice, or the date that was announced.
    moved_ids = unit.find_changed_rows(Meeting, "held_on").keys()
    changed_ids |= {
        id_
        for id_, (_before, after) in unit.find_changed_rows(Meeting, "state").items()
        if after["state"] == MeetingState.CANCELLED
    }
    if any(
        unit.get(Meeting, meeting_id).convened_on is not None or _has_sent_convocations(unit, meeting_id)
        for meeting_id in changed_ids - moved_ids
    ):
        yield _("The convocations already sent do not show this change. Tell the people who received them.")
    if unit.find_changed_rows(Message, "state") and changed_ids:
        yield _("The remaining convocations will not be sent, because they are out of date.")
    prepared_queries = (
        select_current_convocations(meeting_id, Message.id).where(Message.state.in_(MANUAL_SEND_STATES)).limit(1)
        for meeting_id in changed_ids
    )
    if any(map(unit.session.scalar, prepared_queries)):
        yield _("The convocations already printed or saved as drafts do not show this change. Create them again.")
    departures = find_departures(unit, State.SUSPENDED)
    if departures is None:
        return
    query = (
        select(func.count())
        .select_from(Proxy)
        .join(Meeting, Meeting.id == Proxy.meeting_id)
        .outerjoin(Roll, Roll.meeting_id == Meeting.id)
        .where(
            Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED)),
            Meeting.held_on >= departures.on,
            Roll.id.is_(None),  # Members stay on a frozen roll.
            Proxy.withdrawn_at.is_(None),
            or_(Proxy.giver_id.in_(departures.members), Proxy.holder_id.in_(departures.members)),
        )
    )
    if count := unit.session.scalar(query):
        yield ngettext(
            "{count} proxy for an upcoming meeting is no longer valid. Check the “Proxies” page.",
            "{count} proxies for upcoming meetings are no longer valid. Check the “Proxies” page.",
            count,
        )


def _has_sent_convocations(unit: WriteUnit, meeting_id: int) -> bool:
    query = select_current_convocations(meeting_id, Message.id).where(Message.sent_on.is_not(None))
    return unit.session.scalar(query.limit(1)) is not None
