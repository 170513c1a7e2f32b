"""What follows for the register of requests from what other features do."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.association.reads import time_zone
from secretariat.base.i18n import _
from secretariat.base.text import is_same_name
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import REACHED
from secretariat.privacy.records import DataRequest
from secretariat.privacy.rules import ANSWER, Right
from secretariat.store.units import WriteUnit


def answers_left(unit: WriteUnit, mailing: Mailing) -> None:
    """A request for a copy is answered on the day on which the copy left: written is not sent."""
    if mailing.kind != ANSWER:
        return
    session = unit.session
    today = unit.now.astimezone(ZoneInfo(time_zone(session))).date()
    sent = session.scalars(select(Message).where(Message.mailing_id == mailing.id, Message.state.in_(REACHED))).all()
    waiting = select(DataRequest).where(DataRequest.kind == Right.ACCESS, DataRequest.answered_on.is_(None))
    for request in session.scalars(waiting).all():
        for each in sent:
            if each.party_id == request.party_id if request.party_id else is_same_name(request.name, each.name):
                request.answered_on = max(each.sent_on or today, request.received_on)
                request.answer = request.answer or _("Copy of the data sent")
