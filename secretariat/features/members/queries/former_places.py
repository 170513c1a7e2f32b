"""Load from the journal where those who have moved lived on an earlier day."""

from datetime import date, datetime, time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import iter_updates_since
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import Party


class FormerPlace(NamedTuple):
    """Hold the parts of a main address that tell a move from a correction, and those that figures count."""

    street: str
    postcode: str
    city: str
    departement: str


def load_former_places(session: Session, day: date) -> dict[int, FormerPlace]:
    """Load by party id the addresses, at the end of a day, of those who have moved to another town since.

    A move counts from the day on which it was entered. A town that was only filled in or corrected holds for the past.
    """
    since = datetime.combine(day + timedelta(days=1), time.min, ZoneInfo(load_time_zone(session)))
    updates = []
    for party_id, replaced in iter_updates_since(session, Party.__tablename__, since):
        if values := {name: replaced[name] or "" for name in FormerPlace._fields if name in replaced}:
            updates.append((party_id, values))

    places = {}
    query = select(Party.id, Party.street, Party.postcode, Party.city, Party.departement)
    for chunk in chunk_ids({party_id for party_id, values in updates if "city" in values}):
        for party_id, street, postcode, city, departement in session.execute(query.where(Party.id.in_(chunk))):
            places[party_id] = FormerPlace(street, postcode, city, departement)

    # Going back from today, the last move found is the first one after the day.
    former_places = {}
    for party_id, values in reversed(updates):
        if party_id not in places:
            continue
        after = places[party_id]
        before = after._replace(**values)
        if _is_move(before, after):
            former_places[party_id] = before
        places[party_id] = before
    return former_places


def _is_move(before: FormerPlace, after: FormerPlace) -> bool:
    """Return whether the town changed together with the street or, where there was none, with the postcode."""
    if before.city in ("", after.city):
        return False
    if before.street:
        return before.street != after.street
    return before.postcode not in ("", after.postcode)
