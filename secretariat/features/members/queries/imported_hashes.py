"""Load the hashes by which an import remembers the values that it gave to each member."""

from collections import defaultdict

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.members.models import ImportMapping

IMPORTED_HASHES_KEY = "said"
"""Key under which a saved layout stores the hashes, as one string per party id."""


def load_imported_hashes(session: Session) -> dict[int, str]:
    """Load the hashes of the values last imported with each file layout, by party id."""
    hashes: dict[int, str] = defaultdict(str)
    for fields in session.scalars(select(ImportMapping.fields)):
        for party_id, marks in fields.get(IMPORTED_HASHES_KEY, {}).items():
            hashes[int(party_id)] += f" {marks}"
    return hashes
