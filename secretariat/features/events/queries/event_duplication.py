"""Load the records that are copied with an event: its tariffs, options and sessions."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.model_base import Base, Record


def load_event_child_records(session: Session, event_id: int) -> list[Record]:
    """Load an event's rows from every table marked ``__repeated__``, table by table, oldest first."""
    mapped = (mapper.class_ for mapper in Base.registry.mappers)
    kinds = sorted((kind for kind in mapped if getattr(kind, "__repeated__", False)), key=lambda kind: kind.__name__)
    return [
        row for kind in kinds for row in session.scalars(select(kind).filter_by(event_id=event_id).order_by(kind.id))
    ]
