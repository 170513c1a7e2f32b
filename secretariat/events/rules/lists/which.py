"""Which event a file of tickets is for: the one whose title or day it names."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.base.text import words
from secretariat.events.rules.lists.columns import Held, header_key
from secretariat.interchange.shapes import Table

_SHORTEST = 3
_DAY = 2  # words of a title that its day is worth


def said_of_event(file_name: str, table: Table, held: Sequence[Held]) -> str:
    """The words by which a file may name its event: its own name, its title, and the columns that do."""
    naming = [
        at for at, each in enumerate(held) if each is Held.EVENT or header_key(table.headers[at]) == "event start date"
    ]
    cells = [table.first_filled[at].cells[at] for at in naming if at in table.first_filled]
    return " ".join(words(" ".join((file_name, table.title, *cells))))


def likeness(said: str, title: str, day: date) -> int:
    """How many telling words of a title stand among those that were ``said``; its day counts for two."""
    shared = _telling(title) & set(said.split())
    return len(shared) + _DAY * any(day.strftime(way) in said for way in ("%Y %m %d", "%d %m %Y", "%Y%m%d"))


def names(said: str, title: str) -> bool:
    """Whether most of a title was ``said``. A day alone names nothing: it may be that of the export."""
    telling = _telling(title)
    return 2 * len(telling & set(said.split())) > len(telling)


def _telling(title: str) -> set[str]:
    return {word for word in words(title) if len(word) >= _SHORTEST}
