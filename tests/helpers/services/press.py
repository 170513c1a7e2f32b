"""Add press contacts and press releases."""

from __future__ import annotations

from typing import Any

from secretariat.application import Application
from secretariat.features.press.commands import SavePressContact, SavePressRelease
from secretariat.features.press.service import PressService
from tests.helpers.services.clock import NOON

TODAY = NOON.date()


def contact(app: Application, medium: str, **overrides: Any) -> int:
    return app.service(PressService).save_contact(
        SavePressContact(medium=medium, **{"email": f"desk@{medium.lower()}.example"} | overrides)
    )


def release(app: Application, **overrides: Any) -> int:
    usual = {"title": "Quarante entreprises testent", "lead": "Du 9 au 12 juin.", "dated_on": TODAY}
    return app.service(PressService).save_release(SavePressRelease(**usual | overrides))
