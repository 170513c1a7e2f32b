"""What may be asked of the guard."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.fields import FieldCheck


@dataclass(frozen=True, slots=True, kw_only=True)
class SetLimits:
    """The fields of ``Limits``, for every assembly. Raises ``Invalid``."""

    group_percent: int | None
    newcomers_percent: int | None
    days: int | None
    sponsored: int | None
    proxies: int | None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        for field in ("group_percent", "newcomers_percent", "sponsored", "proxies"):
            check.between(field, 1, 100, is_required=True)
        check.between("days", 1, 730, is_required=True)
        check.finish()
