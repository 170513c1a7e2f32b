"""Define the commands of the related members report."""

from __future__ import annotations

from dataclasses import dataclass, fields

from secretariat.core.field_validation import FieldValidator
from secretariat.features.related_members.rules import RelatedMembersLimits

_MAX_DAYS = 730
_MAX_PERCENT_OR_COUNT = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class SetRelatedMembersLimits:
    """Set the report's thresholds for all assemblies. Raises ``ValidationError``."""

    group_percent: int | None
    newcomers_percent: int | None
    days: int | None
    sponsored: int | None
    proxies: int | None
    over: RelatedMembersLimits | None = None  # the limits that the user saw when editing

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        for limit_field in fields(RelatedMembersLimits):
            maximum = _MAX_DAYS if limit_field.name == "days" else _MAX_PERCENT_OR_COUNT
            check.check_range(limit_field.name, 1, maximum, is_required=True)
        check.finish()
