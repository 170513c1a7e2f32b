"""Read the items kept from an earlier version."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session, aliased

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import normalize
from secretariat.features.kept_items.models import KeptItem
from secretariat.features.kept_items.rows import KeptItemRow
from secretariat.features.members.models import Party
from secretariat.hookspecs.people import ExternalPerson


def has_kept_items(session: Session) -> bool:
    return session.scalar(select(KeptItem.id).limit(1)) is not None


def load_kept_items(session: Session) -> list[KeptItemRow]:
    """Load the items by area, with the current names of the people concerned."""
    person = aliased(Party)
    query = (
        select(KeptItem, Party.name, person.name)
        .outerjoin(Party, Party.id == KeptItem.party_id)
        .outerjoin(person, person.id == KeptItem.person_id)
    )
    rows = []
    for item, *names in session.execute(query):
        people = dict.fromkeys(filter(None, (*names, item.person_name)))
        rows.append(copy_fields(KeptItemRow, item, people=", ".join(people)))
    return sorted(rows, key=lambda row: (normalize(row.area), row.id))


def iter_people_without_record(session: Session) -> Iterator[ExternalPerson]:
    """Yield the people whom an item only names, so that they can be erased even if nothing else knows them."""
    query = select(KeptItem.id, KeptItem.person_name, KeptItem.dated_on).where(KeptItem.person_name != "")
    for item_id, name, dated_on in session.execute(query.order_by(KeptItem.id)):
        yield ExternalPerson(KeptItem.__tablename__, item_id, name, "", dated_on or date.min)
