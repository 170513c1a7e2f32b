"""Declare a message to the press as a kind of mailing."""

from __future__ import annotations

from secretariat.features.mail.composer_hookspecs import LetterTemplate
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.press import FEATURE
from secretariat.features.press.correspondence import PRESS_MESSAGE
from secretariat.features.press.letters import PressLettersService
from secretariat.features.press.queries import has_contact_opted_out
from secretariat.features.press.routes import PressRoute

KINDS = (
    LetterTemplate(
        template=PRESS_MESSAGE,
        group=FEATURE.title,
        iter_samples=lambda app, _template: [app.service(PressLettersService).build_letters()],
        find_field_route=lambda _field, _text, _party_id: PressRoute(),
        stale_checks={has_contact_opted_out: StaleReason.RELEASE},
    ),
)
MAILING_KINDS.add(FEATURE, KINDS, order=80)
