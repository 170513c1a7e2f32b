"""An absorbed record comes back, with what was its own."""

from __future__ import annotations

from secretariat.association.reads import first_open_day
from secretariat.dues.records import Due, Payment
from secretariat.lives.changes.absorbing import rebook
from secretariat.lives.reads import merge_row
from secretariat.lives.reads.separation import Merged
from secretariat.members.records import Party
from secretariat.store.reverting import kind_of, put_back, take_away
from secretariat.store.units import WriteUnit


def separate(unit: WriteUnit, merge_id: int) -> tuple[str, str]:
    """Put back what a merge wrote, as far as it still stands; the names of the absorbed and of the kept record.

    Raises ``CannotSeparate``, ``NotFound``.
    """
    session = unit.session
    merge = merge_row(session, merge_id)
    merged, open_on = Merged(session, merge), first_open_day(session)
    if merged.obstacle:
        raise merged.obstacle
    for image in (each for each in reversed(merged.images) if each.operation != "insert"):
        row = session.get(kind_of(image.table), image.first_id)
        if not isinstance(row, Due | Payment) or "party_id" not in image.after:
            put_back(unit, image)
        elif row.party_id == image.after["party_id"]:  # its day may have been locked since
            rebook(unit, row, image.before["party_id"], open_on)
            if isinstance(row, Due):
                row.membership_id = image.before["membership_id"]
            session.flush()
    take_away(unit, [each for each in merged.images if each.operation == "insert"])
    return merge.name, unit.get(Party, merge.kept_id).name
