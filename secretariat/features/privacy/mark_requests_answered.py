"""Update the register of GDPR requests when mail is sent."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_same_name
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.kinds import ACCESS_ANSWER_KIND
from secretariat.features.mail.rules.message_states import SENT_STATES
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.rules.data_rights import DataSubjectRight


def mark_access_requests_answered(unit: WriteUnit, mailing: Mailing) -> None:
    """Mark open access requests as answered on the date this mailing actually sent their data."""
    if mailing.kind != ACCESS_ANSWER_KIND:
        return

    session = unit.session
    today = unit.now.astimezone(ZoneInfo(load_time_zone(session))).date()
    sent = session.scalars(
        select(Message).where(Message.mailing_id == mailing.id, Message.state.in_(SENT_STATES))
    ).all()
    waiting = select(DataRequest).where(DataRequest.kind == DataSubjectRight.ACCESS, DataRequest.answered_on.is_(None))

    for request in session.scalars(waiting).all():
        for message in sent:
            if _is_sent_to_requester(message, request):
                request.answered_on = max(message.sent_on or today, request.received_on)
                request.answer = request.answer or _("Copy of the data sent")


def _is_sent_to_requester(message: Message, request: DataRequest) -> bool:
    if request.party_id:
        return message.party_id == request.party_id
    return is_same_name(request.name, message.name)
