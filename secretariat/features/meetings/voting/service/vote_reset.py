"""Discard a resolution's votes when its ballot changes."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.voting.queries.resolutions import (
    load_ballot_marks,
    load_count_records,
    load_counts,
    load_named_votes,
)

ALREADY_COUNTED_MESSAGE = N_("Votes are already counted. To make this change, the vote must start again.")
IMPORTED_OPENLY_MESSAGE = N_("This vote cannot become secret because a vote file was already imported.")


class VotesAlreadyCountedError(UserError):
    """Raised when a change would discard votes already cast."""


def has_cast_votes(unit: WriteUnit, resolution_id: int) -> bool:
    """Return whether a resolution has any count, named vote or « has voted » mark."""
    session = unit.session
    return bool(
        any(count.tally.total for count in load_counts(session, resolution_id))
        or load_named_votes(session, resolution_id)
        or load_ballot_marks(session, resolution_id=resolution_id)
    )


def clear_resolution_votes(unit: WriteUnit, resolution: Resolution) -> None:
    """Delete a resolution's counts, named votes and « has voted » marks."""
    rows: list[Record] = [
        *load_count_records(unit.session, resolution.id),
        *load_named_votes(unit.session, resolution.id).values(),
        *load_ballot_marks(unit.session, resolution_id=resolution.id).values(),
    ]
    for row in rows:
        unit.delete(row)
