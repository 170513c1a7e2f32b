"""Register what the committees feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.committees import FEATURE
from secretariat.hookspecs.database import MODELS, NOTICES

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.committees import models

    return [models]


@NOTICES.implement(FEATURE, order=40)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.committees.departure_notices import build_mandate_notices

    yield from build_mandate_notices(unit)
