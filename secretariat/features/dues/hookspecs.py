"""Declare the hooks through which higher features inform dues."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.unit_of_work import WriteUnit


PROBABLE_PAYMENTS: Hook[Callable[[Session], Mapping[int, date]]] = Hook()
"""Return by party id the date of money that probably pays the member's dues, to hold back reminders."""

UNMATCHED_DEPOSITS: Hook[Callable[[Session, date], Iterable[date]]] = Hook()
"""Return the dates, from the given one on, of the cheque deposits that a statement shows and nothing explains yet."""

NEXT_VOTES: Hook[Callable[[Session, date], date | None]] = Hook()
"""Return the first date after the given one on which only paid-up members may vote, for reminders to mention."""

ACTIVITY_SUCCESSIONS: Hook[Callable[[WriteUnit, int, int, date], None]] = Hook()
"""Give what was meant for the activity with the first id to the one with the second, from a date on."""

DEBTOR_EMAILS: Hook[Callable[[Session], Mapping[int, str]]] = Hook()
"""Return by receivable id the e-mail address of a debtor who is not in the directory."""
