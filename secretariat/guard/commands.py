"""What may be asked of the guard."""

from __future__ import annotations

from dataclasses import dataclass, fields

from secretariat.base.fields import FieldCheck
from secretariat.guard.rules import Limits


@dataclass(frozen=True, slots=True, kw_only=True)
class SetLimits:
    """The fields of ``Limits``, for every assembly. Raises ``Invalid``."""

    group_percent: int | None
    newcomers_percent: int | None
    days: int | None
    sponsored: int | None
    proxies: int | None
    over: Limits | None = None  # as they were shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        for each in fields(Limits):
            check.between(each.name, 1, 730 if each.name == "days" else 100, is_required=True)
        check.finish()
