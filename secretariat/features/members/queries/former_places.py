"""Load from the journal where those who have moved, and former guardians, lived on an earlier day."""

from datetime import date, datetime, time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import load_insertion_times
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import iter_updates_since, load_deleted_rows
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import Guardianship, Party
from secretariat.features.members.queries.backdated_changes import ADDRESS_KEY, load_backdating_times


class FormerPlace(NamedTuple):
    """Hold the parts of a main address that tell a move from a correction, and those that figures count."""

    street: str
    postcode: str
    city: str
    departement: str


def load_former_places(session: Session, day: date) -> dict[int, FormerPlace]:
    """Load by party id the addresses, at the end of a day, of those who have moved to another town since.

    A move counts from its entry, unless the user dated it back. A town that was only filled in or corrected holds for
    the past.
    """
    since = _load_end_of_day(session, day)
    updates = []
    backdated_at = load_backdating_times(session, ADDRESS_KEY, day)
    for party_id, replaced, changed_at in iter_updates_since(session, Party.__tablename__, since):
        if party_id in backdated_at and changed_at <= backdated_at[party_id]:
            continue
        if values := {name: replaced[name] or "" for name in FormerPlace._fields if name in replaced}:
            updates.append((party_id, values))

    places = {}
    query = select(Party.id, Party.street, Party.postcode, Party.city, Party.departement)
    for chunk in chunk_ids({party_id for party_id, values in updates if values.keys() & {"city", "departement"}}):
        for party_id, street, postcode, city, departement in session.execute(query.where(Party.id.in_(chunk))):
            places[party_id] = FormerPlace(street, postcode, city, departement)

    # Going back from today, the last move found is the first one after the day.
    former_places = {}
    for party_id, values in reversed(updates):
        if party_id not in places:
            continue
        after = places[party_id]
        before = after._replace(**values)
        if is_move(before, after):
            former_places[party_id] = before
        places[party_id] = before
    return former_places


def load_former_guardian_towns(session: Session, day: date) -> dict[int, str]:
    """Load by child the town of her guardian at the end of a day, if that guardian was replaced or removed since.

    Like a move, a change counts from its entry, unless the user dated it back. The town is empty if it is not known.
    """
    guardian_ids = _load_former_guardian_ids(session, day)
    if not guardian_ids:
        return {}

    # A guardian to whom nothing else refers is deleted when she is replaced.
    deleted = load_deleted_rows(session, Party.metadata.tables[Party.__tablename__])
    former_places = load_former_places(session, day)

    towns = {}
    for child_id, guardian_id in guardian_ids.items():
        if guardian_id in former_places:
            towns[child_id] = former_places[guardian_id].city
        elif guardian_id in deleted:
            values, _deleted_at = deleted[guardian_id]
            towns[child_id] = values.get("city") or ""
        elif guardian := session.get(Party, guardian_id):
            towns[child_id] = guardian.city
    return towns


def _load_former_guardian_ids(session: Session, day: date) -> dict[int, int]:
    """Load by child the guardian whom she had at the end of a day, if that link was changed or deleted since."""
    since = _load_end_of_day(session, day)
    backdated_at = load_backdating_times(session, ADDRESS_KEY, day)

    def is_later(child_id: int, changed_at: datetime) -> bool:
        return child_id not in backdated_at or changed_at > backdated_at[child_id]

    table = Guardianship.metadata.tables[Guardianship.__tablename__]
    child_ids = dict(session.execute(select(Guardianship.id, Guardianship.minor_id)).all())  # by link
    guardian_ids = {}  # by link
    for link_id, (values, deleted_at) in load_deleted_rows(session, table).items():
        if deleted_at >= since and values.get("minor_id") and values.get("guardian_id"):
            child_ids[link_id] = values["minor_id"]
            if is_later(values["minor_id"], deleted_at):
                guardian_ids[link_id] = values["guardian_id"]

    # Going back from today, the last guardian found is the one of that instant.
    for link_id, replaced, changed_at in reversed(list(iter_updates_since(session, table.name, since))):
        if link_id in child_ids and replaced.get("guardian_id") and is_later(child_ids[link_id], changed_at):
            guardian_ids[link_id] = replaced["guardian_id"]

    inserted_at = load_insertion_times(session, table.name, guardian_ids)
    later_ids = {link_id for link_id, at in inserted_at.items() if at >= since}
    return {child_ids[link_id]: guardian_ids[link_id] for link_id in guardian_ids.keys() - later_ids}


def _load_end_of_day(session: Session, day: date) -> datetime:
    return datetime.combine(day + timedelta(days=1), time.min, ZoneInfo(load_time_zone(session)))


def is_move(before: FormerPlace, after: FormerPlace) -> bool:
    """Return whether the town or département changed with the street or, where there was none, with the postcode."""
    if before.city in ("", after.city) and before.departement in ("", after.departement):
        return False
    if before.street:
        return before.street != after.street
    return before.postcode not in ("", after.postcode)
