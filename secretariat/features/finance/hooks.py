"""Register what the finance feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.features.finance import FEATURE
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.people import PERSONAL_DATA

if TYPE_CHECKING:
    from secretariat.db.personal_data import PersonalDataSpec


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.finance import models

    return [models]


@PERSONAL_DATA.implement(FEATURE, order=45)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.finance.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS
