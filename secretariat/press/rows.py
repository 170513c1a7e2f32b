"""What is shown of the press."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime

from secretariat.press.rules import ContactKind


@dataclass(frozen=True, slots=True, kw_only=True)
class PressContactRow:
    """A contact; ``last_on`` is the last exchange or article, ``is_stale`` when that is three years ago."""

    id: int
    version: int
    kind: ContactKind
    name: str
    medium: str
    area: str
    rhythm: str
    subjects: str
    email: str
    phone: str
    accepts_embargo: bool
    heard_on: date
    refused_on: date | None
    last_on: date
    is_stale: bool

    @property
    def called(self) -> str:
        """The person, else the newsroom."""
        return self.name or self.medium


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseRow:
    """A release; ``embargo_at`` is in the association's zone. It reached ``sent`` readers, first on ``sent_on``, and
    is on its way to ``waiting`` others."""

    id: int
    version: int
    title: str
    dated_on: date
    embargo_at: datetime | None
    lead: str
    text: str
    quote: str
    quoted: str
    is_quote_approved: bool
    about: str
    contact: str
    is_embargoed: bool = False
    sent: int = 0
    waiting: int = 0
    sent_on: date | None = None
    coverage: int = 0

    @property
    def name(self) -> str:
        """What a list looks it up by."""
        return self.title


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverageRow:
    """One article or broadcast; ``release`` is the title of the release that it follows."""

    id: int
    version: int
    release_id: int | None
    release: str
    medium: str
    published_on: date
    title: str
    link: str
    author: str
    note: str
    dispatch: str

    @property
    def name(self) -> str:
        """What a list looks it up by."""
        return self.medium


@dataclass(frozen=True, slots=True, kw_only=True)
class Figures:
    """The association in figures on a day; ``events`` are those held until then in the ``year``, as it is called."""

    on: date
    year: str
    members: int
    jobs: int = 0
    areas: int = 0
    events: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseStart:
    """What a new release begins with: a sentence of today's figures, who the association is, and who answers."""

    figures: str
    about: str
    contact: str
