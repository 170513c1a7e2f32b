"""Register what the newsletter feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.newsletter import FEATURE
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.newsletter import models

    return [models]


@DEMO_STEPS.implement(FEATURE, order=88)
def _create_demo_newsletter(demo: DemoContext) -> None:
    from secretariat.features.newsletter.demo import create_demo_tenders, send_last_newsletter

    domains = {domain for member in demo.members for domain in member.domains}
    create_demo_tenders(demo.app, demo.profile, demo.today, domains)
    if demo.is_full:
        send_last_newsletter(demo.app, demo.today)
