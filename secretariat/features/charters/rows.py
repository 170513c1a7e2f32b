"""Define the read-only rows of charters and signatures."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from secretariat.features.charters.rules import (
    LOBBYING_WARNING_COUNT,
    STATUSES_TO_ASK,
    CharterKind,
    SignatureStatus,
    SigningMethod,
)
from secretariat.features.mail.rules.recipient_ids import is_stand_in_id


@dataclass(frozen=True, slots=True, kw_only=True)
class EditionRow:
    """Hold a version of a charter; ``digest`` is set if a document is attached."""

    id: int
    version: int
    number: int
    dated_on: date
    adopted_by: str
    text: str
    digest: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CharterRow:
    """Hold a charter with its editions, oldest first."""

    id: int
    version: int
    kind: CharterKind
    title: str
    is_open: bool
    editions: tuple[EditionRow, ...]

    @property
    def edition(self) -> EditionRow:
        """Return the edition in force."""
        return self.editions[-1]


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatureRow:
    """Hold a signature; ``number`` is the number of the signed edition."""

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
    means: SigningMethod
    is_public: bool
    is_signer_public: bool
    has_consented: bool
    withdrawn_on: date | None
    digest: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatoryLine:
    """Hold the status of a member or outside signatory, with the latest signature first.

    ``id`` is the party id, or a stand-in id for an outsider. ``is_counted`` is False for a former member if the charter
    is for members only. ``representative`` and ``function`` describe the expected signer; ``asked_on`` is when the
    current edition was last sent.
    """

    id: int
    name: str
    sort_key: str
    commitment: SignatureStatus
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
    pending_mailing_id: int | None = None  # mailing of a request to sign that is not yet confirmed as sent

    @property
    def is_outsider(self) -> bool:
        """Return whether the signatory has no record and is known only by their signatures."""
        return is_stand_in_id(self.id)

    @property
    def party_id(self) -> int | None:
        return None if self.is_outsider else self.id

    @property
    def has_pending_request(self) -> bool:
        return self.pending_mailing_id is not None

    @property
    def signature(self) -> SignatureRow | None:
        """Return the latest signature, which determines the status, or None."""
        return self.latest_signature if self.signatures else None

    @property
    def latest_signature(self) -> SignatureRow:
        """Return ``signature`` for a line that is known to have one: that of a signatory or of an outsider."""
        return self.signatures[0]

    @property
    def is_signatory(self) -> bool:
        return self.is_counted and self.commitment is SignatureStatus.SIGNED

    @property
    def can_sign(self) -> bool:
        """Return whether a signature of the current edition can be recorded, even after a withdrawal."""
        return self.is_counted and not self.is_signatory

    @property
    def is_to_ask(self) -> bool:
        """Return whether this signatory should be asked to sign the current edition."""
        return self.is_counted and self.commitment in STATUSES_TO_ASK

    @property
    def is_published(self) -> bool:
        return self.is_signatory and self.latest_signature.is_public


@dataclass(frozen=True, slots=True, kw_only=True)
class CharterDetail:
    """Hold a charter on a date, with all members and signatories sorted by name without legal form."""

    charter: CharterRow
    on: date
    lines: tuple[SignatoryLine, ...]

    def count_members(self, commitments: Collection[SignatureStatus] = tuple(SignatureStatus)) -> int:
        """Count the members whose signature status is one of ``commitments``."""
        return sum(line.is_member and line.commitment in commitments for line in self.lines)

    @property
    def signatories(self) -> tuple[SignatoryLine, ...]:
        return tuple(line for line in self.lines if line.is_signatory)

    @property
    def to_ask(self) -> tuple[SignatoryLine, ...]:
        """Return the lines of those who should be asked to sign the current edition."""
        return tuple(line for line in self.lines if line.is_to_ask)

    @property
    def published(self) -> tuple[SignatoryLine, ...]:
        """Return the signatories who agreed to be published (NET-43)."""
        return tuple(line for line in self.lines if line.is_published)


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatoryOrganisationRow:
    """Hold an organisation's valid signature of a charter; ``party_id`` is None for an outsider."""

    pledge_id: int
    title: str
    kind: CharterKind
    party_id: int | None
    name: str
    signed_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class ApproachRow:
    """Hold one presentation of a manifesto to a public official."""

    id: int
    version: int
    pledge_id: int
    made_on: date
    made_by: str
    official: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LobbyingSummary:
    """Hold all approaches, newest first; ``person`` made the most (``count``) in 12 months (NET-44)."""

    rows: tuple[ApproachRow, ...]
    person: str
    count: int
    limit: int
    declare_by: date

    @property
    def is_near_limit(self) -> bool:
        return self.count >= LOBBYING_WARNING_COUNT

    @property
    def is_over_limit(self) -> bool:
        return self.count > self.limit
