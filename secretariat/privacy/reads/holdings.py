"""How a table is declared: whose its rows are, what becomes of each column, and what the law keeps of it."""

from __future__ import annotations

import enum
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from sqlalchemy import Column, String, Table
from sqlalchemy.orm import InstrumentedAttribute
from sqlalchemy.types import TypeDecorator

from secretariat.members.records import Party
from secretariat.store.base import Record
from secretariat.store.types import Word

Attribute = InstrumentedAttribute[Any]


class Fate(enum.Enum):
    """What anonymising does to a column of the person's own rows."""

    ERASED = "erased"
    NAMED = "named"  # takes the pseudonym
    STAYS = "stays"  # but for the traces in it, as every text of the file


class Law(enum.Enum):
    """Why rows are not changed, whoever they name."""

    MEETING = "meeting"  # those of a meeting that was held
    VOUCHER = "voucher"  # for ten years
    STATUTES = "statutes"  # what the association itself is


@dataclass(frozen=True, slots=True)
class Fact:
    """A column, of the table or of one that it names; with a ``label`` it stands on the paper.

    One that ``tells`` is looked for in all other texts.
    """

    attribute: Attribute
    label: str
    fate: Fate
    tells: bool = False

    @property
    def column(self) -> Column[Any]:
        return column_of(self.attribute)


def erased(attribute: Attribute, label: str = "", *, tells: bool = False) -> Fact:
    return Fact(attribute, label, Fate.ERASED, tells)


def named(attribute: Attribute, label: str = "", *, tells: bool = False) -> Fact:
    return Fact(attribute, label, Fate.NAMED, tells)


def stays(attribute: Attribute, label: str = "") -> Fact:
    return Fact(attribute, label, Fate.STAYS)


@dataclass(frozen=True, eq=False)
class Holding:
    """One table. Its texts are searched for traces, unless a ``law`` keeps them.

    A row is somebody's when one of the columns ``whose`` names him or a row of his (a column of another table: when a
    row of his there names it), or when he is told in a column that it is ``known_by``. Links ``beside`` show a row on
    the paper of who they name, and do not make it his. His rows are removed when it ``goes``. A row is a voucher from
    the day in ``dated``; ``file`` names its attachment.
    """

    kind: type[Record]
    title: str
    facts: tuple[Fact, ...] = ()
    whose: tuple[Attribute, ...] = ()
    known_by: tuple[Attribute, ...] = ()
    beside: tuple[Attribute, ...] = ()
    goes: bool = False
    law: Law | None = None
    dated: Attribute | None = None
    file: Attribute | None = None

    @property
    def table(self) -> Table:
        return self.kind.__table__  # type: ignore[return-value]

    @property
    def name(self) -> str:
        return self.table.name

    @property
    def has_owners(self) -> bool:
        return self.kind is Party or bool(self.whose or self.known_by)

    @cached_property
    def texts(self) -> tuple[str, ...]:
        """The columns that can hold words."""
        return tuple(each.name for each in self.table.columns if holds_words(each))

    @cached_property
    def fates(self) -> Mapping[str, Fact]:
        """Its own columns that are declared, by name."""
        return {each.column.name: each for each in self.facts if each.column.table is self.table}

    def names(self, fate: Fate) -> Iterator[str]:
        """The columns that meet a fate."""
        return (name for name, fact in self.fates.items() if fact.fate is fate)


def column_of(attribute: Attribute) -> Column[Any]:
    found: Column[Any] = attribute.property.columns[0]
    return found


def holds_words(column: Column[Any]) -> bool:
    """Whether somebody can be told in a column: a text or a structure, not the word of a closed list."""
    kind = column.type
    return not isinstance(kind, Word) and isinstance(kind.impl if isinstance(kind, TypeDecorator) else kind, String)


def blank(column: Column[Any]) -> Any:
    """What a column holds once it is erased."""
    default: Any = column.default
    if column.nullable:
        return None
    return "" if default is None else default.arg(None) if default.is_callable else default.arg
