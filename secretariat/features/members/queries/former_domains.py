"""Load from the journal the domains of competence that parties had on an earlier day."""

from collections import defaultdict
from datetime import UTC, date, datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.journal_reading import load_creation_times, load_deleted_rows
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import PartyDomain
from secretariat.features.members.queries.backdated_changes import DOMAINS_KEY, load_backdating_times

# Converting the extreme dates to a time zone would overflow.
_LONG_AGO = datetime(1000, 1, 1, tzinfo=UTC)
_NEVER = datetime(9000, 1, 1, tzinfo=UTC)


def load_domain_holders(session: Session, day: date) -> dict[int, set[int]]:
    """Load by domain id the parties that had it at the end of a day.

    A change counts from its entry, unless the user dated it back. The domains that a party was first given hold for
    the past.
    """
    table = PartyDomain.metadata.tables[PartyDomain.__tablename__]
    zone = ZoneInfo(load_time_zone(session))
    added_times = load_creation_times(session, table)
    backdated_at = load_backdating_times(session, DOMAINS_KEY, day)

    tags_by_party = defaultdict(list)  # each is (domain id, time added, time removed)
    for id_, party_id, domain_id in session.execute(select(table.c.id, table.c.party_id, table.c.domain_id)):
        tags_by_party[party_id].append((domain_id, added_times.get(id_, _LONG_AGO), _NEVER))
    for id_, (values, deleted_at) in load_deleted_rows(session, table).items():
        if values.get("party_id") and values.get("domain_id"):  # an erasure blanks the journal
            tags_by_party[values["party_id"]].append((values["domain_id"], added_times.get(id_, _LONG_AGO), deleted_at))

    holders = defaultdict(set)
    for party_id, tags in tags_by_party.items():
        days = [(added.astimezone(zone).date(), removed.astimezone(zone).date()) for _id, added, removed in tags]
        counted_on = max(day, min((added_on for added_on, removed_on in days if added_on < removed_on), default=day))
        counted_at = max(datetime.combine(counted_on, time.max, zone), backdated_at.get(party_id, _LONG_AGO))
        for domain_id, added_at, removed_at in tags:
            if added_at <= counted_at < removed_at:
                holders[domain_id].add(party_id)
    return dict(holders)
