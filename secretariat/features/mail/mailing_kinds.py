"""Declare the general letters to members as kinds of mailing."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail import FEATURE
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.templates import declare_member_letter
from secretariat.features.mail.text.member_templates import (
    CERTIFICATE,
    LETTER,
    MISSING_PAPERS,
    WELCOME,
)
from secretariat.features.members.queries.required_papers import load_missing_papers


def _has_all_papers(message: PendingMessage) -> bool:
    today = message.at.astimezone(ZoneInfo(load_time_zone(message.session))).date()
    return not message.has_guest and not load_missing_papers(message.session, today, message.party_ids)


MEMBER_LETTERS = (
    declare_member_letter(template=LETTER),
    declare_member_letter(template=WELCOME, stale_checks=MEMBERS_ONLY),
    declare_member_letter(template=CERTIFICATE, stale_checks=MEMBERS_ONLY),
    declare_member_letter(template=MISSING_PAPERS, stale_checks={**MEMBERS_ONLY, _has_all_papers: StaleReason.PAPERS}),
)
MAILING_KINDS.add(FEATURE, MEMBER_LETTERS, order=50)
