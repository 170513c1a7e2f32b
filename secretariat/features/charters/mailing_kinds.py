"""Declare the letters about charters: their samples, and the checks made before they are sent."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.routes import Route
from secretariat.features.charters import FEATURE
from secretariat.features.charters.correspondence import CharterLetters
from secretariat.features.charters.queries import (
    has_answered_signature_request,
    has_signature_lapsed,
    is_edition_outdated,
)
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import CERTIFICATE, REQUEST
from secretariat.features.mail.composer_hookspecs import MAX_SAMPLE_RECORDS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.rules.recipient_ids import is_stand_in_id
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType

if TYPE_CHECKING:
    from secretariat.application import Application


def _iter_samples(app: Application, template: TemplateType) -> Iterator[Correspondence]:
    from secretariat.features.charters.letters import CharterDocumentsService

    documents = app.service(CharterDocumentsService)
    build_letters = documents.build_requests if template is REQUEST else documents.build_certificates
    yield from (build_letters(charter.id) for charter in app.service(ChartersService).charters()[:MAX_SAMPLE_RECORDS])


def _find_field_route(field: MergeField, text: Correspondence, party_id: int) -> Route | None:
    if field.origin is not MergeFieldOrigin.PLEDGE and not is_stand_in_id(party_id):
        return None
    return ChartersRoute(text.detail.charter.id, party_id) if isinstance(text, CharterLetters) else ChartersRoute()


_declare = partial(LetterTemplate, group=FEATURE.title, iter_samples=_iter_samples, find_field_route=_find_field_route)
KINDS = (
    _declare(
        template=REQUEST,
        stale_checks={
            is_edition_outdated: StaleReason.TEXT,
            has_answered_signature_request: StaleReason.ANSWERED,
            **MEMBERS_ONLY,
        },
    ),
    _declare(template=CERTIFICATE, stale_checks={has_signature_lapsed: StaleReason.SIGNATURE}),
)
MAILING_KINDS.add(FEATURE, KINDS, order=70)
