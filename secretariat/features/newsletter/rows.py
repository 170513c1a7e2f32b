"""Define the read-only data shown on the newsletter page."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date, datetime, time

from secretariat.features.members.rules.members import Purpose
from secretariat.features.newsletter.rules import BlockKind, IssueState

NEW_TENDER_ID = 0
"""Id of a ``TenderRow`` that only prefills the form, and is not saved yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockRow:
    """Describe one block of an issue. A block that is not ``is_on`` is omitted but not deleted.

    ``id`` comes from ``rules.get_block_row_id``. ``is_last_weeks`` is true if the block is unedited since the previous
    issue. ``typed_by`` names the user who is editing it on another workstation.
    """

    id: int
    kind: BlockKind
    is_on: bool = True
    text: str = ""
    file_name: str = ""
    digest: str | None = None
    is_last_weeks: bool = False
    typed_by: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewsletterProgrammeLine:
    """Describe an event or a meeting of the programme.

    A meeting that is not ``is_for_all`` is announced only to the parties it convenes. ``key`` identifies the line among
    events and meetings alike, and is stored when the line is unticked.
    """

    key: str
    on: date
    at: time | None
    title: str
    is_chosen: bool = True
    is_for_all: bool = True
    event_id: int | None = field(default=None, repr=False)
    meeting_id: int | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class TenderRow:
    """Describe a call for tenders, with the number of readers in its competence domains."""

    id: int
    version: int | None = None
    title: str
    link: str = ""
    answer_by: date | None = None
    domains: tuple[str, ...] = ()
    is_for_all: bool = False  # not when its domains have been deleted
    reader_count: int = 0

    @property
    def is_saved(self) -> bool:
        return self.id != NEW_TENDER_ID


@dataclass(frozen=True, slots=True, kw_only=True)
class Newcomer:
    """Describe a member who joined since the last issue and consented to publication."""

    party_id: int
    name: str
    city: str
    domains: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueDetail:
    """Hold the content of a weekly issue, which follows the data until it is sent.

    ``dropped`` lists the titles removed automatically because they were cancelled since the last issue. If the
    programme is empty, ``next_on`` is the first date after it. Dates and times are in the association's time zone.
    """

    week: date
    subject: str
    state: IssueState
    sent_at: datetime | None = None
    mailing_id: int | None = None
    unsent_count: int = 0  # messages of that mailing that are still queued, drafts or unposted letters
    blocks: tuple[BlockRow, ...] = ()
    dates: tuple[NewsletterProgrammeLine, ...] = ()
    tenders: tuple[TenderRow, ...] = ()
    newcomers: tuple[Newcomer, ...] = ()
    reader_count: int = 0
    refusing_count: int = 0
    without_domains_count: int = 0
    next_on: date | None = None
    dropped: tuple[str, ...] = ()

    @property
    def number(self) -> int:
        """Return the ISO week number of the issue."""
        return self.week.isocalendar().week

    @property
    def chosen_dates(self) -> tuple[NewsletterProgrammeLine, ...]:
        """Return the programme lines that were not unticked."""
        return tuple(line for line in self.dates if line.is_chosen)


@dataclass(frozen=True, slots=True, kw_only=True)
class EndedConsent:
    """Describe who unsubscribed from the newsletter or from calls for tenders, and on which date."""

    party_ids: tuple[int, ...]
    names: tuple[str, ...]
    purpose: Purpose
    on: date
