"""What actions of several features write of the association."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy import select

from secretariat.association.commands import SetStatute
from secretariat.association.records import StatuteParameter
from secretariat.base.fields import made_from
from secretariat.store.units import WriteUnit


def record_rules(unit: WriteUnit, rules: Iterable[SetStatute]) -> None:
    """Record rules, each from its day on; the same rule of the same day is corrected."""
    rows = unit.session.scalars(select(StatuteParameter))
    known = {(row.meeting_kind, row.name, row.effective_on): row for row in rows}
    for rule in rules:
        key = rule.meeting_kind, rule.name, rule.effective_on
        if key in known:
            known[key].value, known[key].article, known[key].is_silent = rule.value, rule.article, rule.is_silent
        else:
            known[key] = unit.add(made_from(StatuteParameter, rule))
