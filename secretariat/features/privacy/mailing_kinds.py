"""Declare the answer to an access request as a kind of mailing."""

from __future__ import annotations

from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.templates import declare_member_letter
from secretariat.features.mail.text.member_templates import DATA_ANSWER
from secretariat.features.privacy import FEATURE
from secretariat.features.privacy.mark_requests_answered import mark_access_requests_answered

KINDS = (declare_member_letter(template=DATA_ANSWER, on_sent=mark_access_requests_answered),)
MAILING_KINDS.add(FEATURE, KINDS, order=60)
