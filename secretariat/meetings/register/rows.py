"""What screens and papers receive about signed minutes and their register."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime

from secretariat.association.rules import MeetingKind
from secretariat.base.i18n import _, ngettext
from secretariat.bodies.rules.terms import Deadline
from secretariat.meetings.register.rules import BrokenLink, SealKind, next_step
from secretariat.meetings.register.rules.witnesses import quoted_mark
from secretariat.meetings.rules import MeetingState, MinutesState


@dataclass(frozen=True, slots=True, kw_only=True)
class SealRow:
    """One line of the register; fingerprints and the digest of the PDF are 64 hexadecimal digits.

    ``printed`` is the fingerprint at the foot of its pages: that of the signature, or formerly that of the seal.
    """

    id: int
    number: int
    kind: SealKind
    meeting_id: int
    reference: str
    title: str
    held_on: date
    sealed_at: datetime
    previous: str
    fingerprint: str
    printed: str
    pdf_digest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperRow:
    """Archived minutes or an erratum, with the ``fingerprint`` that its pages bear under that ``name``.

    ``number`` is its place in the register, once it is sealed.
    """

    kind: SealKind
    reference: str
    name: str
    signed_on: date
    fingerprint: str
    pdf_digest: str
    number: int | None

    @property
    def mark(self) -> str:
        """The line with which another paper quotes it."""
        return quoted_mark(self.name, self.fingerprint)


@dataclass(frozen=True, slots=True, kw_only=True)
class LaterMeeting:
    """The meeting that approved minutes, or is to; ``position`` is that of the item of its agenda which does."""

    id: int
    kind: MeetingKind
    title: str
    held_on: date
    state: MeetingState
    position: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class ApprovalRow:
    """Where the minutes of a meeting stand, with the day of each step; the minutes are the first of ``papers``."""

    meeting_id: int
    state: MinutesState
    asks_approval: bool
    signed_on: date | None
    approved_on: date | None
    approving: LaterMeeting | None
    papers: tuple[PaperRow, ...]
    seals: tuple[SealRow, ...]

    @property
    def next_step(self) -> MinutesState | None:
        return next_step(self.state, asks_approval=self.asks_approval)


@dataclass(frozen=True, slots=True, kw_only=True)
class Afterwards:
    """What is left to do once the minutes of a meeting are signed.

    ``deadline`` is that of the declaration (AG-38), None when nothing is to be declared. ``amending`` are the numbers
    of the adopted resolutions that change the statutes; ``articles`` those whose rule is still the one of before, or
    one empty text when the resolutions name none.
    """

    signers: tuple[tuple[str, str], ...]  # name and role
    incoming_count: int
    has_other_officers: bool
    amending: tuple[int, ...]
    articles: tuple[str, ...]
    deadline: Deadline | None
    declared_on: date | None
    reader_count: int
    sent_count: int
    has_votes: bool
    mandate_count: int
    open_decision_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Pack:
    """What the prefecture and the bank are given: ``files`` by their names, and sentences on what it ``lacks``."""

    name: str
    files: tuple[tuple[str, bytes], ...]
    lacks: tuple[str, ...]
    has_statutes: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Testimony:
    """What one witness outside the file says of it, in one sentence: a paper, a typed fingerprint, this seat."""

    agrees: bool
    text: str
    is_seat: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Verification:
    """Whether the file agrees with itself (``broken`` is None), and with each witness; ``count`` papers are in it."""

    count: int
    broken: BrokenLink | None
    testimonies: tuple[Testimony, ...]

    @property
    def faults(self) -> tuple[str, ...]:
        """What does not agree, a sentence each."""
        outside = (each.text for each in self.testimonies if not each.agrees)
        return (*((str(self.broken),) if self.broken else ()), *outside)

    @property
    def has_paper(self) -> bool:
        return any(not each.is_seat for each in self.testimonies)

    @property
    def verdict(self) -> str:
        """The first fault; else no more than what was seen."""
        if self.faults:
            return self.faults[0]
        return ngettext(
            "The file agrees with itself: {count} signed paper verified.",
            "The file agrees with itself: {count} signed papers verified.",
            self.count,
        )

    @property
    def meaning(self) -> str:
        """What that proves, or what to do about it."""
        if self.broken is not None:
            return _("Keep this file and its backups as they are, and compare with the printed register.")
        if self.faults:
            return _(
                "Unless a sign was mistyped or the paper is another association’s, minutes were written again since, "
                "or this file is an older copy. Keep the paper, this file and its backups as they are."
            )
        if self.has_paper:
            return _("All that was signed before that paper left is as it was; of later minutes it says nothing.")
        return _(
            "Whoever holds the file could have written all of it again. The proof is a paper that left before: "
            "compare with signed minutes, a convocation, an extract or an e-mail that a member kept."
        )
