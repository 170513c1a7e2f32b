"""Undo a merge, restoring the absorbed record and its rows."""

from __future__ import annotations

from secretariat.db.partial_revert import delete_inserted_rows, get_model_class, restore_row
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Due, Payment
from secretariat.features.members.models import Party
from secretariat.features.merge.mutations.merge_records import reassign_due_or_payment
from secretariat.features.merge.queries import load_merge
from secretariat.features.merge.queries.unmerge_preview import RevertibleMerge


def unmerge_records(unit: WriteUnit, merge_id: int) -> tuple[str, str]:
    """Revert the changes of a merge that are still current; return (absorbed name, kept name).

    Raises ``CannotUnmergeError`` or ``NotFoundError``.
    """
    session = unit.session
    merge = load_merge(session, merge_id)
    merged, open_on = RevertibleMerge(session, merge), load_first_unlocked_date(session)
    if merged.obstacle:
        raise merged.obstacle
    for change in (row_change for row_change in reversed(merged.row_changes) if row_change.operation != "insert"):
        row = session.get(get_model_class(change.table), change.first_id)
        if not isinstance(row, Due | Payment) or "party_id" not in change.after:
            restore_row(unit, change)
        elif row.party_id == change.after["party_id"]:  # its period may have been locked since the merge
            reassign_due_or_payment(unit, row, change.before["party_id"], open_on)
            if isinstance(row, Due):
                row.membership_id = change.before["membership_id"]
            session.flush()
    delete_inserted_rows(unit, [row_change for row_change in merged.row_changes if row_change.operation == "insert"])
    return merge.name, unit.get(Party, merge.kept_id).name
