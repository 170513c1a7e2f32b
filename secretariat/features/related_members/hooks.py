"""Register what the related members feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.related_members import FEATURE
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.related_members import models

    return [models]


@DEMO_STEPS.implement(FEATURE, order=80)
def _link_demo_subsidiaries(demo: DemoContext) -> None:
    from secretariat.features.related_members.demo import link_demo_subsidiaries

    link_demo_subsidiaries(demo.app, demo.profile, {person.organisation_id for person in demo.board.people})
