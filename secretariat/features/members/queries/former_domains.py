"""Load from the journal the domains of competence that parties had on an earlier day."""

from collections import defaultdict
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.journal_reading import load_creation_times, load_deleted_rows
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import PartyDomain


def load_domain_holders(session: Session, day: date) -> dict[int, set[int]]:
    """Load by domain id the parties that had it at the end of a day.

    A change counts from the day on which it was entered. The domains that a party was first given hold for the past.
    """
    table = PartyDomain.metadata.tables[PartyDomain.__tablename__]
    zone = ZoneInfo(load_time_zone(session))
    added_days = {id_: at.astimezone(zone).date() for id_, at in load_creation_times(session, table).items()}

    tags_by_party = defaultdict(list)  # each is (domain id, day added, day removed)
    for id_, party_id, domain_id in session.execute(select(table.c.id, table.c.party_id, table.c.domain_id)):
        tags_by_party[party_id].append((domain_id, added_days.get(id_, date.min), date.max))
    for id_, (values, deleted_at) in load_deleted_rows(session, table).items():
        if values.get("party_id") and values.get("domain_id"):  # an erasure blanks the journal
            removed_on = deleted_at.astimezone(zone).date()
            tags_by_party[values["party_id"]].append((values["domain_id"], added_days.get(id_, date.min), removed_on))

    holders = defaultdict(set)
    for party_id, tags in tags_by_party.items():
        lasting_days = [added_on for _domain_id, added_on, removed_on in tags if added_on < removed_on]
        counted_on = max(day, min(lasting_days, default=day))
        for domain_id, added_on, removed_on in tags:
            if added_on <= counted_on < removed_on:
                holders[domain_id].add(party_id)
    return dict(holders)
