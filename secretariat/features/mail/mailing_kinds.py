"""Declare the general letters to members as kinds of mailing."""

from __future__ import annotations

from secretariat.features.mail import FEATURE
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.templates import declare_member_letter
from secretariat.features.mail.text.member_templates import (
    CERTIFICATE,
    LETTER,
    WELCOME,
)

MEMBER_LETTERS = (
    declare_member_letter(template=LETTER),
    declare_member_letter(template=WELCOME, stale_checks=MEMBERS_ONLY),
    declare_member_letter(template=CERTIFICATE, stale_checks=MEMBERS_ONLY),
)
MAILING_KINDS.add(FEATURE, MEMBER_LETTERS, order=50)
