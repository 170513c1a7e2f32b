"""Declare the newsletter as a kind of mailing."""

from __future__ import annotations

from secretariat.features.mail.hookspecs import MAILING_KINDS, MailingKind
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.audience import is_newsletter_opted_out
from secretariat.features.newsletter.issues import on_newsletter_queued
from secretariat.features.newsletter.text import NEWSLETTER

KINDS = (
    MailingKind(
        name=NEWSLETTER.name,
        stale_checks={**MEMBERS_ONLY, is_newsletter_opted_out: StaleReason.CONSENT},
        on_queued=on_newsletter_queued,
        can_unsubscribe=True,
    ),
)
MAILING_KINDS.add(FEATURE, KINDS, order=100)
