"""Load the members of the last season whom the lists imported for this one do not name."""

from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.members.models import ImportMapping
from secretariat.features.members.queries.season_members import load_common_season, load_members_on

LISTED_IDS_KEY = "listed"
"""Key under which a saved layout stores the party ids that its files named, by first year of their season."""


def load_unlisted_ids(session: Session, today: date) -> frozenset[int]:
    """Load the ids of last season's members who are still recorded as members but are on no list of this season.

    Empty unless these lists name most of them: a shorter list is that of a class or of the newcomers.
    """
    starts_on = load_common_season(session, today).starts_on
    listed_ids: set[int] = set()
    for fields in session.scalars(select(ImportMapping.fields)):
        listed_ids.update(fields.get(LISTED_IDS_KEY, {}).get(str(starts_on.year), ()))
    if not listed_ids:
        return frozenset()

    former = load_members_on(session, starts_on - timedelta(days=1))
    former_ids = {party_id for party_id, member in former.items() if member.is_member}
    unlisted_ids = former_ids - listed_ids
    if len(unlisted_ids) * 2 >= len(former_ids):
        return frozenset()
    members = load_members_on(session, today, unlisted_ids)
    return frozenset(party_id for party_id, member in members.items() if member.is_member and not member.is_enrolled)
