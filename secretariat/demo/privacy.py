"""A request about personal data, which was answered in time."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

from secretariat.privacy.commands import SaveRequest
from secretariat.privacy.rules import Right


def save_request(services: Any, person: Any, today: date) -> None:
    """The first line of the register."""
    services.privacy.save_request(
        SaveRequest(
            person_id=person.person_id,
            name=person.name,
            kind=Right.ACCESS,
            received_on=today - timedelta(days=60),
            identity="A écrit de son adresse habituelle",
            answered_on=today - timedelta(days=52),
            answer="Copie remise en main propre",
        )
    )
