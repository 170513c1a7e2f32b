"""Add press contacts and write to them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from secretariat.application import Application
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.press.commands import SavePressContact
from secretariat.features.press.letters import PressLettersService
from secretariat.features.press.service import PressService
from tests.helpers.services.clock import NOON

TODAY = NOON.date()


def contact(app: Application, medium: str, **overrides: Any) -> int:
    return app.service(PressService).save_contact(
        SavePressContact(medium=medium, **{"email": f"desk@{medium.lower()}.example"} | overrides)
    )


def write_message(app: Application, contact_id: int | None = None) -> Correspondence:
    letters = app.service(PressLettersService).build_letters(() if contact_id is None else [contact_id])
    return replace(letters.with_body("{{ greeting }}\n\nLe forum a lieu le 9 juin."), subject="Notre forum")
