"""Refuse an undo or a redo that would leave dues inconsistent."""

from __future__ import annotations

from sqlalchemy import and_, select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.statement_cache import alias
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import (
    ActivityPrice,
    Due,
    Enrolment,
    EnrolmentActivity,
    Scale,
    ScaleLine,
    ScaleReduction,
)
from secretariat.features.members.models import (
    Party,
)

_PRICE_TABLES = frozenset(kind.__tablename__ for kind in (Scale, ScaleLine, ScaleReduction, ActivityPrice))


def check_no_duplicate_due(unit: WriteUnit) -> None:
    """Raise ``UserError`` if undo or redo restores the due of a member who has since been called again."""
    if unit.kind == "do":
        return
    changed = unit.find_changed_rows(Due, "cancelled_on")
    restored_ids = {id_ for id_, (_before, after) in changed.items() if after["cancelled_on"] is None}
    if not restored_ids:
        return

    other = alias(Due, "other")
    same = (other.party_id == Due.party_id, other.campaign_id == Due.campaign_id, other.id != Due.id)
    query = select(Due.id, Party.name, other.reference).select_from(Due).join(Party, Party.id == Due.party_id)
    query = query.join(other, and_(*same)).where(Due.cancelled_on.is_(None), other.cancelled_on.is_(None))

    for id_, name, reference in unit.session.execute(query.where(Due.id.between(min(restored_ids), max(restored_ids)))):
        if id_ in restored_ids:
            raise UserError(
                N_("{name} already has another due for that year ({reference}). Cancel it first."),
                name=name,
                reference=reference,
            )


def check_prices_unused_since(unit: WriteUnit) -> None:
    """Raise ``UserError`` if undo or redo changes prices with which somebody has been enrolled since.

    Both only replay rows, so that enrolment's due would keep a price that no longer exists.
    """
    if not unit.undoes or not any(change.table in _PRICE_TABLES for change in unit.row_changes):
        return

    entry = journal_entry.c
    later_enrolments = (
        select(entry.id)
        .join(journal_change, journal_change.c.entry_id == entry.id)
        .where(entry.id > unit.undoes, entry.kind == "do", entry.undone_by.is_(None))
        .where(journal_change.c.table_name.in_((Enrolment.__tablename__, EnrolmentActivity.__tablename__)))
    )
    if unit.session.scalar(later_enrolments.limit(1)) is not None:
        raise UserError(N_("Enrolments were recorded after this change of prices. Correct the prices in “Dues”."))
