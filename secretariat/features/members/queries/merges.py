"""Follow a merged party to the party that absorbed it, or leave it out."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from sqlalchemy import Select, bindparam, select
from sqlalchemy.orm import Session

from secretariat.features.members.models import (
    PartyMerge,
)

_ABSORBED = select(PartyMerge.__table__.c.id).where(PartyMerge.__table__.c.absorbed_id == bindparam("id"))


def select_absorbed_ids() -> Select[Any]:
    """Build a SELECT of the ids of parties merged into another one, which lists and searches hide."""
    return select(PartyMerge.__table__.c.absorbed_id).correlate(None)


def resolve_merged_party_id(session: Session, party_id: int) -> int:
    """Return the id of the party into which this one was merged, or else its own id."""
    return session.scalar(select(PartyMerge.kept_id).where(PartyMerge.absorbed_id == party_id)) or party_id


def is_absorbed(session: Session, party_ids: Iterable[int]) -> bool:
    """Return whether any of a few parties was merged into another. Fast enough to call before each e-mail."""
    return any(session.connection().execute(_ABSORBED, {"id": party_id}).first() for party_id in party_ids)


def load_ids_with_absorbed(session: Session, party_id: int) -> list[int]:
    """Return a party's id and the ids of the parties merged into it, which past meetings still reference."""
    return [party_id, *session.scalars(select(PartyMerge.absorbed_id).where(PartyMerge.kept_id == party_id))]


def load_merge_survivors(session: Session) -> dict[int, int]:
    """Map the id of each merged party to the id of the party that absorbed it."""
    return dict(session.execute(select(PartyMerge.absorbed_id, PartyMerge.kept_id)).all())
