"""Register what the objectives feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.objectives import FEATURE
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.objectives import models

    return [models]


@DEMO_STEPS.implement(FEATURE, order=82)
def _create_demo_objectives(demo: DemoContext) -> None:
    from secretariat.features.objectives.demo import create_demo_objectives

    create_demo_objectives(demo.app, demo.board.people, demo.today)
