"""Declare the mailing of a press release: its samples, and the checks made before it is sent."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from secretariat.core.routes import Route
from secretariat.features.mail.composer_hookspecs import MAX_SAMPLE_RECORDS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType
from secretariat.features.press import FEATURE
from secretariat.features.press.queries import has_release_changed, is_release_unwanted
from secretariat.features.press.routes import CONTACTS_PART, PressRoute
from secretariat.features.press.service import PressService
from secretariat.features.press.text import RELEASE

if TYPE_CHECKING:
    from secretariat.application import Application


def _iter_samples(app: Application, _template: TemplateType) -> Iterator[Correspondence]:
    """Yield the letters of the latest releases, as samples of the template."""
    from secretariat.features.press.letters import PressDocumentsService

    for release in app.service(PressService).releases()[:MAX_SAMPLE_RECORDS]:
        yield app.service(PressDocumentsService).build_letters(release.id)


def _find_field_route(field: MergeField, _text: Correspondence, _party_id: int) -> Route:
    """Return the list in which the value of a merge field is edited."""
    return PressRoute() if field.origin is MergeFieldOrigin.PRESS else PressRoute(CONTACTS_PART)


KINDS = (
    LetterTemplate(
        template=RELEASE,
        group=FEATURE.title,
        iter_samples=_iter_samples,
        find_field_route=_find_field_route,
        stale_checks={has_release_changed: StaleReason.TEXT, is_release_unwanted: StaleReason.RELEASE},
    ),
)
MAILING_KINDS.add(FEATURE, KINDS, order=80)
