"""Declare the letters about events: their samples, and the checks made before they are sent."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import EventRoute, Route
from secretariat.features.events import FEATURE
from secretariat.features.events.letter_templates import CHANGE, INVITATION, REGISTRATION, REMINDER, THANKS
from secretariat.features.events.queries.stale_messages import (
    has_place_price_changed,
    has_standing_changed,
    is_event_message_stale,
    is_registration_cancelled,
)
from secretariat.features.mail.composer_hookspecs import MAX_SAMPLE_RECORDS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS, StaleChecks
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.rules.recipient_ids import is_stand_in_id
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType

if TYPE_CHECKING:
    from secretariat.application import Application


def _iter_samples(app: Application, template: TemplateType) -> Iterator[Correspondence]:
    """Yield sample letters about the events of this season that are nearest to now."""
    events = app.events.year_rows(app.association.period().year)
    nearest = sorted(events, key=lambda row: abs(row.starts_at - app.clock.now()))
    for row in nearest[:MAX_SAMPLE_RECORDS]:
        yield app.event_letters.prepare_mailing(row.id, template.name)


def _find_field_route(field: MergeField, text: Correspondence, party_id: int) -> Route | None:
    """Return the route to the event if the field is filled in there, as are all those of a guest."""
    is_guest = is_stand_in_id(party_id)
    if field.origin is MergeFieldOrigin.EVENT or is_guest:
        return EventRoute(text.about_id or 0)
    return None


_declare = partial(LetterTemplate, group=N_("Events"), iter_samples=_iter_samples, find_field_route=_find_field_route)
_EVENT_CHECKS: StaleChecks = {is_event_message_stale: StaleReason.EVENT}
_REGISTRATION_CHECKS: StaleChecks = {
    **_EVENT_CHECKS,
    is_registration_cancelled: StaleReason.PLACE,
    has_standing_changed: StaleReason.STANDING,
}
KINDS = (
    _declare(template=INVITATION, stale_checks={**MEMBERS_ONLY, **_EVENT_CHECKS}),
    _declare(template=REGISTRATION, stale_checks={**_REGISTRATION_CHECKS, has_place_price_changed: StaleReason.PRICE}),
    _declare(template=REMINDER, stale_checks=_REGISTRATION_CHECKS),
    _declare(template=CHANGE, stale_checks=_REGISTRATION_CHECKS),
    _declare(template=THANKS),
)
MAILING_KINDS.add(FEATURE, KINDS, order=30)
