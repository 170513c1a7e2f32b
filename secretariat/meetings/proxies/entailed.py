"""What an action means for those who were convened, and for the pouvoirs that came in."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import func, or_, select

from secretariat.base.i18n import _, ngettext
from secretariat.mailing.records import Message
from secretariat.mailing.rules import BY_A_PERSON
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.reads.convocations import convocations
from secretariat.meetings.records import Meeting, Roll
from secretariat.meetings.rules import MeetingState
from secretariat.members.entailed import who_leaves
from secretariat.members.rules import State
from secretariat.store.units import WriteUnit


def meetings_entailed(unit: WriteUnit) -> Iterator[str]:
    """Convocations that say something else, and pouvoirs that fall with a member who leaves."""
    moved = {id_ for id_, (before, _after) in unit.changed(Meeting, *Meeting.announced()).items() if before}
    moved |= {
        id_
        for id_, (_before, after) in unit.changed(Meeting, "state").items()
        if after["state"] == MeetingState.CANCELLED
    }
    if any(unit.get(Meeting, each).convened_on is not None or _has_told(unit, each) for each in moved):
        yield _("The convocations that left do not say so: tell those who were convened.")
    if unit.changed(Message, "state") and moved:
        yield _("Convocations that had not left yet are held back: they would say what is no longer so.")
    made = (convocations(each, Message.id).where(Message.state.in_(BY_A_PERSON)).limit(1) for each in moved)
    if any(map(unit.session.scalar, made)):
        yield _("The convocations that were printed or prepared as drafts do not say so: make them again.")
    leaving = who_leaves(unit, State.SUSPENDED)
    if leaving is None:
        return
    query = (
        select(func.count())
        .select_from(Proxy)
        .join(Meeting, Meeting.id == Proxy.meeting_id)
        .outerjoin(Roll, Roll.meeting_id == Meeting.id)
        .where(
            Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED)),
            Meeting.held_on >= leaving.on,
            Roll.id.is_(None),  # who is on a frozen roll stays on it
            Proxy.withdrawn_at.is_(None),
            or_(Proxy.giver_id.in_(leaving.members), Proxy.holder_id.in_(leaving.members)),
        )
    )
    if count := unit.session.scalar(query):
        yield ngettext(
            "{count} proxy for a coming meeting no longer counts: see “Proxies”.",
            "{count} proxies for coming meetings no longer count: see “Proxies”.",
            count,
        )


def _has_told(unit: WriteUnit, meeting_id: int) -> bool:
    told = convocations(meeting_id, Message.id).where(Message.sent_on.is_not(None))
    return unit.session.scalar(told.limit(1)) is not None
