"""A line of a list on its way to a member."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from copy import copy
from operator import getitem
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.spool import Spool
from secretariat.base.text import bare_folded, fold, name_keys
from secretariat.members.rules import STATE_LABELS, PartyKind, State, said_of
from secretariat.members.rules.facts import PERSON_FACTS
from secretariat.members.transfer.fields import BY_KEY, KEPT_AS_EXTRA

BULK = ("notes", KEPT_AS_EXTRA)
"""The values that may be of any length, and by which nobody is recognised."""

NO_NAMES = ("", "0")  # a formula that was never calculated is 0


class Draft:
    """One line on its way: ``values`` by field, what was kept aside, why it may be refused, and in a few words what was
    ``done`` with a line that is nobody of its own."""

    __slots__ = (
        "_aside",
        "done",
        "folded_name",
        "has_left",
        "is_ordered",
        "kept",
        "kind",
        "line",
        "match_key",
        "may_be_member",
        "name",
        "reasons",
        "section",
        "values",
        "warnings",
    )

    def __init__(self, line: int, values: dict[str, Any]) -> None:
        self.line = line
        self.values = values
        self._aside: tuple[Spool[dict[str, Any]], int] | None = None
        self.kind = PartyKind.ORGANISATION
        self.warnings: tuple[str, ...] = ()
        self.reasons: tuple[str, ...] = ()
        self.kept: tuple[str, ...] = ()
        self.done = self.section = self.name = self.folded_name = self.match_key = ""
        self.has_left = False
        """Whether a past day of leaving, no word, makes the state: it serves new members only."""
        self.may_be_member = False
        """Whether a line that is refused would make a member if the user said so."""
        self.is_ordered = False
        """Whether the day of joining is that of an order: a renewal has one too."""

    def warn(self, key: str, cell: str, refusal: Refusal) -> None:
        """What a cell says cannot stand in its field: it goes to the notes, and the report tells it."""
        field = BY_KEY[key].label
        self.tell(_("{field}: {reason} Kept in the notes.", field=field, reason=str(refusal)))
        self.keep(key, cell)

    def tell(self, warning: str) -> None:
        """Something to know of a line that is imported all the same."""
        self.warnings += (warning,)

    def keep(self, key: str, cell: str) -> None:
        """Keep a cell in the notes, under the title of its field."""
        note = _("{field}: {value}", field=BY_KEY[key].label, value=" ".join(cell.split()))
        if note not in self.kept:
            self.kept += (note,)

    def refuse(self, reason: str) -> None:
        self.reasons += (reason,)

    def call(self, name: str) -> None:
        """Give the member its name, and what it is recognised by."""
        self.name, self.folded_name = name, fold(name)
        self.match_key = bare_folded(self.folded_name)

    def speak_of(self, above: Draft) -> None:
        """Name another contact of the organisation of an earlier line, as lists do that write it once."""
        self.reasons = ()
        self.call(above.name)

    def become_person(self) -> None:
        """Make a member of the contact whom a line names without an organisation."""
        contacts = self.values.pop("contacts", ())
        if contacts:
            told = {name: value for name in PERSON_FACTS if (value := getattr(contacts[0], name))}
            self.values |= {"first_name": "", **told}
            self.values.pop("name", None)
            if contacts[0].function:
                self.values.setdefault("extra", {})[BY_KEY["function"].label] = contacts[0].function
            self.kind, self.reasons, self.may_be_member = PartyKind.PERSON, (), False
            self.call(contacts[0].name)

    def come_in_as(self, state: State | None) -> str:
        """Give a state that no column says, for a new member only; what it is called, empty when nothing changes."""
        if state is None or "state" in self.values:
            return ""
        state = self.values["state"] = said_of(self.kind, state)
        self.has_left = True
        return _(STATE_LABELS[state])

    def turn(self) -> None:
        """Take the first name for the family's, as the record of this person has them."""
        first, last = self.values["last_name"], self.values["first_name"]
        self.values |= {"first_name": first, "last_name": last}
        self.call(f"{first} {last}")

    def set_aside(self, spool: Spool[dict[str, Any]]) -> None:
        """Leave what is ``BULK`` on the disk: from then on only :meth:`whole` and :meth:`opened` have it."""
        self._aside = self._aside or (spool, len(spool))
        spool[self._aside[1]] = {key: self.values.pop(key) for key in BULK if key in self.values}

    @property
    def is_aside(self) -> bool:
        return self._aside is not None

    def whole(self) -> Draft:
        """This line with all its values, to be looked at."""
        if self._aside is None:
            return self
        made = copy(self)
        made.values, made._aside = self.values | getitem(*self._aside), None
        return made

    @contextmanager
    def opened(self) -> Iterator[dict[str, Any]]:
        """All the values of this line, to be changed."""
        if self._aside is not None:
            self.values |= getitem(*self._aside)
        yield self.values
        if self._aside is not None:
            self.set_aside(self._aside[0])


def call_all(drafts: Sequence[Draft]) -> None:
    """Give the lines that have a name what they are recognised by."""
    named = [draft for draft in drafts if draft.name not in NO_NAMES]
    for draft, keys in zip(named, name_keys([draft.name for draft in named]), strict=True):
        draft.folded_name, draft.match_key = keys
