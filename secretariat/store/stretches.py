"""A text that is kept at each pause: the entry of the journal takes the place of the one just before it."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from secretariat.store.journal import Image, entry_images, journal_change, journal_entry

_STRETCH = timedelta(minutes=5)  # at most so much typing is undone at once


def take_over(session: Session, image: Image, *, message: str, seat: str, now: datetime) -> None:
    """Let an update begin where the last entry began, and remove that one: when it is the same action of the same seat
    on the same row, within the same five minutes of the clock, and nobody did anything since."""
    last = session.execute(select(journal_entry).order_by(journal_entry.c.id.desc()).limit(1)).first()
    if last is None or (last.message, last.seat, last.kind, last.is_undoable) != (message, seat, "do", True):
        return
    if _stretch(last.at) != _stretch(now):
        return
    former = entry_images(session, last.id)
    if [(each.table, each.first_id, each.operation) for each in former] != [(image.table, image.first_id, "update")]:
        return
    image.before, image.after = image.before | former[0].before, former[0].after | image.after
    session.execute(delete(journal_change).where(journal_change.c.entry_id == last.id))
    session.execute(delete(journal_entry).where(journal_entry.c.id == last.id))


def _stretch(at: datetime) -> float:
    return at.timestamp() // _STRETCH.total_seconds()
