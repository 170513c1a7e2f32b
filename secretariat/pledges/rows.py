"""What is shown of pledges."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from secretariat.pledges.rules import TO_ASK, WARNED_AT, Commitment, Means, PledgeKind


@dataclass(frozen=True, slots=True, kw_only=True)
class EditionRow:
    """One version of a text; ``digest`` tells that a document is kept with it."""

    id: int
    version: int
    number: int
    dated_on: date
    adopted_by: str
    text: str
    digest: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class PledgeRow:
    """A text with its editions, the oldest first."""

    id: int
    version: int
    kind: PledgeKind
    title: str
    is_open: bool
    editions: tuple[EditionRow, ...]

    @property
    def edition(self) -> EditionRow:
        """The one in force."""
        return self.editions[-1]


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatureRow:
    """One signature; ``number`` is that of its edition."""

    id: int
    version: int
    number: int
    party_id: int | None
    name: str
    is_person: bool
    email: str
    signer: str
    capacity: str
    signed_on: date
    means: Means
    is_public: bool
    is_signer_public: bool
    has_consented: bool
    withdrawn_on: date | None
    digest: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatoryLine:
    """A member, or anybody else who signed, with his ``signatures``, the one that counts first.

    ``id`` is the party's, or below zero without a record. One who left a text for members only is not ``is_counted``.
    ``representative`` and ``function`` are who would sign; ``asked_on`` is when the edition in force was last sent.
    """

    id: int
    name: str
    sort_key: str
    commitment: Commitment
    signatures: tuple[SignatureRow, ...] = ()
    number: str = ""
    city: str = ""
    website: str = ""
    is_member: bool = False
    is_person: bool = False
    is_counted: bool = True
    representative: str = ""
    function: str = ""
    asked_on: date | None = None
    leaving_in: int | None = None  # the mailing of a request of which nobody said yet that it left

    @property
    def is_leaving(self) -> bool:
        return self.leaving_in is not None

    @property
    def signature(self) -> SignatureRow | None:
        """The one that counts."""
        return self.signatures[0] if self.signatures else None

    @property
    def is_signatory(self) -> bool:
        return self.is_counted and self.commitment is Commitment.SIGNED

    @property
    def is_to_ask(self) -> bool:
        return self.is_counted and self.commitment in TO_ASK

    @property
    def is_published(self) -> bool:
        return self.is_signatory and self.signatures[0].is_public


@dataclass(frozen=True, slots=True, kw_only=True)
class PledgeSheet:
    """A text as it stands on a day: every member and every other signatory, by name without the legal form."""

    pledge: PledgeRow
    on: date
    lines: tuple[SignatoryLine, ...]

    def members(self, commitments: Collection[Commitment] = tuple(Commitment)) -> int:
        """How many members stand so."""
        return sum(each.is_member and each.commitment in commitments for each in self.lines)

    @property
    def signatories(self) -> tuple[SignatoryLine, ...]:
        return tuple(each for each in self.lines if each.is_signatory)

    @property
    def to_ask(self) -> tuple[SignatoryLine, ...]:
        return tuple(each for each in self.lines if each.is_to_ask)

    @property
    def published(self) -> tuple[SignatoryLine, ...]:
        """The signatories who gave their leave (NET-43)."""
        return tuple(each for each in self.lines if each.is_published)


@dataclass(frozen=True, slots=True, kw_only=True)
class SignedRow:
    """An organisation whose signature of the text of that ``title`` holds; without a record it has no ``party_id``."""

    pledge_id: int
    title: str
    kind: PledgeKind
    party_id: int | None
    name: str
    signed_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class ApproachRow:
    """An official whom a manifesto was taken to."""

    id: int
    version: int
    pledge_id: int
    made_on: date
    made_by: str
    official: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Lobbying:
    """All approaches, the latest first; ``person`` made the most in twelve months, ``count`` of them (NET-44)."""

    rows: tuple[ApproachRow, ...]
    person: str
    count: int
    limit: int
    declare_by: date

    @property
    def is_near(self) -> bool:
        return self.count >= WARNED_AT

    @property
    def is_over(self) -> bool:
        return self.count > self.limit
