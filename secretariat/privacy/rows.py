"""What the screens, the commands and the papers about personal data show."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.base.i18n import Reason, _
from secretariat.base.text import search_key
from secretariat.members.rows import ConsentRow
from secretariat.privacy.rules import Right, Tie, answer_by

if TYPE_CHECKING:
    from secretariat.privacy.rules.traces import Traces


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonRow:
    """Somebody whom the file knows; ``id`` is that of his record, and below zero for who has none.

    ``party_ids`` are all his records, absorbed and deleted ones too, ``registration_ids`` the places that he took
    without one. He was what ``tie`` says until ``since``, and is kept ``until`` a day; all three are empty while he
    ``is`` something still. An ``obstacle`` keeps him from being made anonymous.
    """

    id: int
    name: str
    sort_key: str
    email: str = ""
    has_left_email: bool = False  # it is that of a post that he left: it tells who he is, and reaches somebody else
    number: str = ""
    organisation: str = ""
    party_ids: frozenset[int] = frozenset()
    registration_ids: frozenset[int] = frozenset()
    other_rows: frozenset[tuple[str, int]] = frozenset()  # by table and id: what is his without naming a record
    is_still: str = ""
    tie: Tie | None = None
    since: date | None = None
    until: date | None = None
    reprieve: str | None = None  # why he is kept longer, where he is
    obstacle: Reason | None = None
    other_obstacles: tuple[Reason, ...] = ()
    is_officer: bool = False  # he was: his name is kept

    @property
    def search_key(self) -> str:
        return search_key(self.name, self.email, self.number, self.organisation)

    @property
    def standing(self) -> str:
        """« Adhérent », « Ancien contact »."""
        return _(self.tie.label) if self.tie else _(self.is_still) if self.is_still else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestRow:
    """One line of the register; ``person_id`` is empty for somebody whom the file does not know, or no longer."""

    id: int
    version: int
    person_id: int | None = None
    name: str
    email: str
    kind: Right
    received_on: date
    identity: str
    is_extended: bool
    answered_on: date | None
    answer: str

    @property
    def due_on(self) -> date:
        return answer_by(self.received_on, is_extended=self.is_extended)


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """What one table holds of somebody: ``rows`` as they are read under ``titles``, ``data`` as they are stored."""

    key: str
    title: str
    titles: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    data: tuple[Mapping[str, Any], ...] = ()

    def said(self, row: tuple[str, ...], start: int = 0) -> list[str]:
        """The cells of a row that hold something, from one on, each behind its title."""
        cells = zip(self.titles[start:], row[start:], strict=True)
        return [_("{title}: {state}", title=title, state=cell) for title, cell in cells if cell]


@dataclass(frozen=True, slots=True, kw_only=True)
class Dossier:
    """Everything that is held on somebody on a day."""

    person: PersonRow
    on: date
    parts: tuple[Part, ...]
    consents: tuple[ConsentRow, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ErasurePlan:
    """What making these people anonymous would do, in sentences; nothing is done while there are ``obstacles``.

    ``erased`` counts their rows by title. ``documents`` are those of others that name them, and cannot be rewritten.
    """

    people: tuple[PersonRow, ...]
    obstacles: tuple[str, ...] = ()
    erased: Mapping[str, int] = field(default_factory=dict)
    mention_count: int = 0
    by_law: tuple[str, ...] = ()
    shared: tuple[str, ...] = ()
    documents: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Erased:
    """What the people are called now, and the ``traces`` that told them, for what lies outside the file.

    It ``is_wiped`` unless the free room of the database is still to be cleaned.
    """

    names: tuple[str, ...]
    traces: Traces
    is_wiped: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Waiting:
    """What the first page says: the requests to answer, and how many people are on the list of the year."""

    requests: tuple[RequestRow, ...] = ()
    lapsed_count: int = 0
