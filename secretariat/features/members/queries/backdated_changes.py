"""Load the changes of an address or of domains that count from an earlier year than their entry.

The journal entry of such a change holds a list under one of the two keys: the ordinal of the day from which it counts,
then the ids of its parties.
"""

import json
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_entry

ADDRESS_KEY = "address_since"
DOMAINS_KEY = "domains_since"


def load_backdating_times(session: Session, key: str, day: date) -> dict[int, datetime]:
    """Load by party id when the last change that the user dated back to a day, or before it, was entered."""
    entry = journal_entry.c
    query = select(entry.at, entry.message_values).where(
        entry.kind == "do", entry.undone_by.is_(None), entry.message_values.contains(f'"{key}": [')
    )
    times: dict[int, datetime] = {}
    for entered_at, values in session.execute(query.order_by(entry.id)):
        since, *party_ids = json.loads(values)[key]
        if date.fromordinal(since) <= day:
            times |= dict.fromkeys(party_ids, entered_at)
    return times
