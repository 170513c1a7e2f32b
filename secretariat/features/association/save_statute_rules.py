"""Save statute rules inside a unit of work, on behalf of several features."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy import select

from secretariat.core.field_copying import copy_fields
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.models import StatuteParameter


def save_statute_rules(unit: WriteUnit, rules: Iterable[SetStatute]) -> None:
    """Save statute rules, overwriting any with the same meeting kind, name and effective date."""
    rows = unit.session.scalars(select(StatuteParameter))
    existing = {(row.meeting_kind, row.name, row.effective_on): row for row in rows}

    for rule in rules:
        key = rule.meeting_kind, rule.name, rule.effective_on
        if key in existing:
            existing[key].value = rule.value
            existing[key].article = rule.article
            existing[key].is_silent = rule.is_silent
        else:
            existing[key] = unit.add(copy_fields(StatuteParameter, rule))
