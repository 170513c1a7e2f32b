"""Load from the journal the départements that the association covered on an earlier day."""

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.db.journal_reading import iter_former_values, load_creation_times
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_association


def load_covered_departements(session: Session, day: date) -> Sequence[str]:
    """Load the codes of the départements covered at the end of a day; none if the association named none.

    A change counts from the day on which it was entered. The list first filled in holds for the past, as it stood at
    the end of that day.
    """
    association = load_association(session)
    zone = ZoneInfo(association.time_zone)
    table = Association.metadata.tables[Association.__tablename__]
    changes: list[tuple[date, Sequence[str]]] = [
        (changed_at.astimezone(zone).date(), replaced["departements"] or ())
        for _id, replaced, changed_at in iter_former_values(session, table, [association.id])
        if "departements" in replaced
    ]
    if not changes:
        return association.departements

    filled_on, first_codes = changes[0]
    if first_codes:
        created_at = load_creation_times(session, table).get(association.id)
        filled_on = created_at.astimezone(zone).date() if created_at else date.min
    later = (codes for changed_on, codes in changes if changed_on > max(day, filled_on))
    return next(later, association.departements)
