"""Reads what is part of an event itself, and not of its people: its tariffs, its options, its sessions."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.store.base import Base, Record


def parts_of(session: Session, event_id: int) -> list[Record]:
    """The rows of every table that is ``__repeated__`` which name an event, table by table, oldest first."""
    mapped = (mapper.class_ for mapper in Base.registry.mappers)
    kinds = sorted((kind for kind in mapped if getattr(kind, "__repeated__", False)), key=lambda kind: kind.__name__)
    return [
        row for kind in kinds for row in session.scalars(select(kind).filter_by(event_id=event_id).order_by(kind.id))
    ]
