"""Create the custom fields for the values written on records, so that every value can be shown and edited."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import CustomField
from secretariat.features.members.rules.extra_fields import PROGRAM_FIELDS, ExtraKind, PaperValidity


def declare_custom_fields(
    unit: WriteUnit, names: Iterable[str], kind: ExtraKind = ExtraKind.TEXT, validity: PaperValidity | None = None
) -> None:
    """Create a custom field, after the existing ones, for each key of ``Party.extra`` in ``names`` that has none."""
    built_in = {field.name for field in PROGRAM_FIELDS}
    wanted = [name for name in dict.fromkeys(names) if name not in built_in]
    if not wanted:
        return

    positions = dict(unit.session.execute(select(CustomField.name, CustomField.position)).all())
    missing = [name for name in wanted if name not in positions]
    for position, name in enumerate(missing, start=max(positions.values(), default=0) + 1):
        unit.add(CustomField(name=name, kind=kind, validity=validity, position=position))
