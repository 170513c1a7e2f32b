"""Declare the hooks through which features give records and documents to the global search (Ctrl+K)."""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable
from datetime import date, datetime
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.locale_formatting import format_long_date, join_details
from secretariat.core.registry import Hook
from secretariat.core.routes import Route

if TYPE_CHECKING:
    from sqlalchemy.orm import Session


class SearchGroup(TextChoices):
    """List the categories of search results, in default order."""

    PHONES = "phones", N_("This number")
    ACTIONS = "actions", N_("Actions")
    PEOPLE = "people", N_("Members, contacts")
    DECISIONS = "decisions", N_("Decisions")
    MINUTES = "minutes", N_("Minutes of meetings")
    OCCASIONS = "occasions", N_("Events and meetings")
    WORKS = "works", N_("Activities and objectives")
    NOTES = "notes", N_("Notes")
    PAYMENTS = "payments", N_("Payments")
    TRANSACTIONS = "transactions", N_("Transactions")
    DOCUMENTS = "documents", N_("Documents")


class SearchRank(enum.IntEnum):
    """Order the results that have the same match quality."""

    PRESENT = 0
    FORMER = 1  # a former member or contact, or a guest
    ARCHIVED = 2  # always last, and greyed out


class SearchEntrySource(NamedTuple):
    """Describe the record that an entry belongs to; ``status`` is shown in a pill, green if ``is_final``."""

    title: str
    subtitle: str = ""
    status: str = ""
    is_final: bool = False


class StoredFilePage(NamedTuple):
    """Identify a page of a stored file, counted from 1; 0 means the whole file."""

    digest: str
    name: str
    page: int = 0


class SearchEntry(NamedTuple):
    """Hold one searchable item. It is a tuple because tens of thousands are built and compared.

    Attributes:
        title: Name of the item; empty for a paragraph, which has only ``text``.
        detail: Second line of the result.
        kind: Words for its kind of record, searched with the title but not shown.
        names: Other or former names, searched but not shown, like ``facts``.
        codes: Numbers that match when typed in full.
        about: Context that narrows results but never matches alone.
        phones: Pairs of an international number and its kind.
        heading: Heading above a paragraph; ``before`` and ``after`` are its neighbours.
        state: State of a decision.
    """

    group: SearchGroup
    route: Route
    source: SearchEntrySource
    title: str = ""
    text: str = ""
    detail: str = ""
    day: date | None = None
    names: tuple[str, ...] = ()
    codes: tuple[str, ...] = ()
    facts: str = ""
    about: str = ""
    phones: tuple[tuple[str, str], ...] = ()
    email: str = ""
    heading: str = ""
    before: str = ""
    after: str = ""
    state: str = ""
    file: StoredFilePage | None = None
    rank: SearchRank = SearchRank.PRESENT
    kind: str = ""


def build_note_entry(
    route: Route, owner: str, category: str, text: str, day: date | None = None, author: str = ""
) -> SearchEntry:
    """Build the entry of a free text written about ``owner``."""
    subtitle = join_details(category if owner else "", format_long_date(day) if day else "", author)
    source = SearchEntrySource(owner or category, subtitle)
    detail = join_details(owner, author or category)
    return SearchEntry(
        SearchGroup.NOTES,
        route,
        source,
        text=text.strip(),
        detail=detail,
        day=day,
        about=f"{owner} {category} {author}",
    )


def build_work_entry(
    route: Route, title: str, category: str, owner: str = "", text: str = "", facts: str = "", kind: str = ""
) -> SearchEntry:
    """Build the entry of a titled record that is neither a person nor a date; ``kind`` adds to the category."""
    detail = join_details(category, owner)
    return SearchEntry(
        SearchGroup.WORKS,
        route,
        SearchEntrySource(title, detail),
        title=title,
        text=text,
        detail=detail,
        facts=facts,
        about=detail,
        kind=f"{category} {kind}",
    )


class StoredFile(NamedTuple):
    """Describe a document that users stored; ``route`` opens the record named ``owner``."""

    file: StoredFilePage
    title: str
    route: Route
    owner: str
    day: date


SEARCH_SOURCES: Hook[Callable[[Session, datetime, date], Iterable[SearchEntry]]] = Hook("search")
"""Load entries, given the time and the association's date; it runs again when a table that it read changes.

Sources are indexed by ``order``: those needed during a phone call first, slow ones last.
"""

STORED_FILES: Hook[Callable[[Session], Iterable[StoredFile]]] = Hook("search")
"""List the documents whose title and text are searched."""
