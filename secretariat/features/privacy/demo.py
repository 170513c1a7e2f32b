"""Create a demo request for access to personal data."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

from secretariat.application import Application
from secretariat.demo.context import DemoContext
from secretariat.features.privacy import FEATURE
from secretariat.features.privacy.commands import SaveDataRequest
from secretariat.features.privacy.rules.data_rights import DataSubjectRight
from secretariat.hookspecs.demo import DEMO_STEPS


def create_demo_privacy_request(app: Application, person: Any, today: date) -> None:
    """Record a personal data access request that was answered in time."""
    app.privacy.save_request(
        SaveDataRequest(
            person_id=person.person_id,
            name=person.name,
            kind=DataSubjectRight.ACCESS,
            received_on=today - timedelta(days=60),
            identity="A écrit de son adresse habituelle",
            answered_on=today - timedelta(days=52),
            answer="Copie remise en main propre",
        )
    )


@DEMO_STEPS.implement(FEATURE, order=85)
def _create_demo_request(demo: DemoContext) -> None:
    create_demo_privacy_request(demo.app, demo.people[-1], demo.today)
