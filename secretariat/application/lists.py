"""Lists of members that speak of dues too: what compares them with the dues is only loaded where a column may."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from sqlalchemy.orm import Session

from secretariat.interchange.tables import Table
from secretariat.members.transfer.fields import KEPT_AS_EXTRA

if TYPE_CHECKING:
    from secretariat.dues.service.lists import ListedDues


def listed_dues(session: Session, table: Table, keys: Sequence[str], today: date) -> ListedDues | None:
    """The dues that a list may speak of in a column without a field of its own; ``keys`` are those of its columns."""
    if KEPT_AS_EXTRA not in keys:
        return None
    from secretariat.dues.service.lists import ListedDues

    return ListedDues(session, table, keys, today)
