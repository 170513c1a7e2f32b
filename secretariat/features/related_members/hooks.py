"""Register what the related members feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType

from secretariat.features.related_members import FEATURE
from secretariat.hookspecs.database import MODELS


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.related_members import models

    return [models]
