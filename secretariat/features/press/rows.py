"""Define the read-only rows of press contacts, releases and coverage."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime

from secretariat.features.press.rules import ContactKind


@dataclass(frozen=True, slots=True, kw_only=True)
class PressContactRow:
    """Hold a press contact; ``is_stale`` if ``last_on`` (exchange or article) is over 3 years ago."""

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
    def display_name(self) -> str:
        """Return the person's name, or the medium for a newsroom."""
        return self.name or self.medium


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseRow:
    """Hold a press release; ``embargo_at`` is in the association's time zone.

    ``sent`` counts the recipients reached, first on ``sent_on``; ``waiting`` counts those still queued.
    """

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


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverageRow:
    """Hold an article or broadcast; ``release`` is the title of the related press release."""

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


@dataclass(frozen=True, slots=True, kw_only=True)
class PressFigures:
    """Hold the key figures on a date; ``events`` counts those held so far in the season that ``year`` names."""

    on: date
    year: str
    members: int
    jobs: int = 0
    areas: int = 0
    events: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseDefaults:
    """Hold the initial texts of a new release: key figures, « about » paragraph and press contact."""

    figures: str
    about: str
    contact: str
