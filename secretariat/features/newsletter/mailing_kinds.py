"""Declare the newsletter as a kind of mailing."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from secretariat.features.events.routes import EventsRoute
from secretariat.features.mail.composer_hookspecs import LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.text.template_types import MergeFieldOrigin, TemplateType
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.audience import is_newsletter_opted_out
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.text import NEWSLETTER

if TYPE_CHECKING:
    from secretariat.application import Application

_FIELD_ROUTES = {MergeFieldOrigin.EVENT: EventsRoute(), MergeFieldOrigin.TENDERS: NewsletterRoute()}


def _iter_samples(app: Application, _template: TemplateType) -> Iterator[Correspondence]:
    """Yield today's letters, which a preview of the template shows even if they have nothing to announce."""
    yield replace(app.service(NewsletterService).build_letters(), default_body="")


KINDS = (
    LetterTemplate(
        template=NEWSLETTER,
        group=FEATURE.title,
        iter_samples=_iter_samples,
        find_field_route=lambda field, _text, _party_id: _FIELD_ROUTES.get(field.origin) if field.origin else None,
        stale_checks={**MEMBERS_ONLY, is_newsletter_opted_out: StaleReason.CONSENT},
        can_unsubscribe=True,
    ),
)
MAILING_KINDS.add(FEATURE, KINDS, order=100)
