"""An older version in hand: what this window changed itself since is followed, what anybody else changed is refused."""

from __future__ import annotations

from collections.abc import Container
from typing import TYPE_CHECKING, Any, TypeVar

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.errors import StaleRecord
from secretariat.store.journal import journal_change, unpack

if TYPE_CHECKING:
    from secretariat.store.base import Record

T = TypeVar("T")


def refuse_overtaken(over: T | None, now: T) -> None:
    """For what has no one version: raise ``StaleRecord`` unless what a form was typed ``over`` still stands."""
    if over is not None and over != now:
        raise StaleRecord


def changed_since(session: Session, row: Record, version: int, own: Container[int]) -> dict[str, Any]:
    """The columns that this window's own actions changed since ``version``, with their plain values at that time.

    ``own`` holds the journal entries that this window wrote. Raises ``StaleRecord`` when anybody else had a part.
    """
    change = journal_change
    steps = row.version - version
    if steps < 0:
        raise StaleRecord
    found = session.execute(
        select(change.c.entry_id, change.c.before)
        .where(
            change.c.table_name == row.__tablename__,
            change.c.first_id == row.id,
            change.c.operation == "update",
        )
        .order_by(change.c.id.desc())
        .limit(steps)
    ).all()
    if len(found) < steps or any(each.entry_id not in own for each in found):
        raise StaleRecord
    shown: dict[str, Any] = {}
    for each in found:  # the latest first: what stood at the oldest of them is what was in hand
        shown |= unpack(each.before) or {}
    return shown
