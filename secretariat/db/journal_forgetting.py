"""Remove from the journal former values that must stay secret."""

from collections.abc import Collection

from sqlalchemy import select, update

from secretariat.db.change_journal import journal_change, journal_entry, pack_row_values, unpack_row_values
from secretariat.db.journal_reading import Values
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit


def forget_former_values(unit: WriteUnit, kind: type[Record], ids: Collection[int], columns: Collection[str]) -> None:
    """Remove some columns of rows from the journal. Neither this action nor those that wrote them can be undone."""

    def drop_columns(values: Values | None) -> Values | None:
        return values and {name: value for name, value in values.items() if name not in columns}

    unit.session.flush()
    unit.is_undoable = False
    for own in unit.row_changes:
        if own.table == kind.__tablename__ and own.first_id in ids:
            own.before = drop_columns(own.before)

    change = journal_change.c
    query = select(journal_change).where(change.table_name == kind.__tablename__, change.first_id.in_(ids))
    for row in unit.session.execute(query).all():
        former = {"before": unpack_row_values(row.before), "after": unpack_row_values(row.after)}
        kept = {side: drop_columns(values) for side, values in former.items()}
        if kept != former:
            packed = {side: pack_row_values(values) for side, values in kept.items()}
            unit.session.execute(update(journal_change).where(change.id == row.id).values(packed))
            unit.session.execute(update(journal_entry).filter_by(id=row.entry_id).values(is_undoable=False))
