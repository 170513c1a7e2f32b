"""Declare the hooks through which higher features inform dues."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.store import Store
    from secretariat.db.unit_of_work import ReadUnit
    from secretariat.features.mail.rows import Enclosure

PROBABLE_PAYMENTS: Hook[Callable[[Session], Mapping[int, date]]] = Hook()
"""Return by party id the date of money that probably pays the member's dues, to hold back reminders."""

NEXT_VOTES: Hook[Callable[[Session, date], date | None]] = Hook()
"""Return the first date after the given one on which only paid-up members may vote, for reminders to mention."""

CALL_ENCLOSURES: Hook[Callable[[Store, ReadUnit, int, Collection[int]], Iterable[Enclosure]]] = Hook()
"""Return what may be enclosed with the call for a year's dues to the parties with these ids."""

DEBTOR_EMAILS: Hook[Callable[[Session], Mapping[int, str]]] = Hook()
"""Return by receivable id the e-mail address of a debtor who is not in the directory."""
