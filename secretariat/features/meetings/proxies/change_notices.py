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
from secretariat.features.members.queries.departures import find_departures
from secretariat.features.members.rules.members import State


def build_meetings_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about outdated convocations, and proxies invalidated by a member's departure."""
    yield from _iter_convocation_notices(unit)
    yield from _iter_proxy_notices(unit)


def _iter_convocation_notices(unit: WriteUnit) -> Iterator[str]:
    announced_changes = unit.find_changed_rows(Meeting, *Meeting.list_announced_columns())
    changed_ids = {meeting_id for meeting_id, (before, _after) in announced_changes.items() if before}
    for meeting_id, (_before, after) in unit.find_changed_rows(Meeting, "state").items():
        if after["state"] == MeetingState.CANCELLED:
            changed_ids.add(meeting_id)

    # A new date is either a postponement, which has its own notice, or the date that was announced.
    moved_ids = unit.find_changed_rows(Meeting, "held_on").keys()
    if any(_was_convened(unit, meeting_id) for meeting_id in changed_ids - moved_ids):
        yield _("The convocations already sent do not show this change. Tell the people who received them.")

    if unit.find_changed_rows(Message, "state") and changed_ids:
        yield _("The remaining convocations will not be sent, because they are out of date.")
    if any(_has_prepared_convocations(unit, meeting_id) for meeting_id in changed_ids):
        yield _("The convocations already printed or saved as drafts do not show this change. Create them again.")


def _iter_proxy_notices(unit: WriteUnit) -> Iterator[str]:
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


def _was_convened(unit: WriteUnit, meeting_id: int) -> bool:
    if unit.get(Meeting, meeting_id).convened_on is not None:
        return True
    query = select_current_convocations(meeting_id, Message.id).where(Message.sent_on.is_not(None))
    return unit.session.scalar(query.limit(1)) is not None


def _has_prepared_convocations(unit: WriteUnit, meeting_id: int) -> bool:
    query = select_current_convocations(meeting_id, Message.id).where(Message.state.in_(MANUAL_SEND_STATES))
    return unit.session.scalar(query.limit(1)) is not None
