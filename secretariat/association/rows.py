"""What screens, papers and other features read of the association."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.association.rules import MeetingKind, Territory, YearKind
from secretariat.base.addresses import PostalAddress
from secretariat.base.fields import made_from


@dataclass(frozen=True, slots=True, kw_only=True)
class AssociationSheet:
    """The identity and settings of the association; ``card_key`` signs its cards (CARD-2) and is never shown.

    ``account_holder`` is the name that the bank knows the account by, empty where it is that of the association.
    """

    version: int
    name: str
    short_name: str
    tagline: str
    purpose: str
    street: str
    locality: str
    postcode: str
    city: str
    country: str
    rna: str
    siret: str
    ridet: str
    email: str
    phone: str
    website: str
    logo_digest: str | None
    territory: Territory
    currency: str
    time_zone: str
    iban: str
    bic: str
    account_holder: str
    year_kind: YearKind
    year_start_month: int
    card_key: str
    departements: tuple[str, ...]
    is_demonstration: bool
    letters_on_recto: bool
    window_side: str
    reminder_after_days: int
    reminder_every_days: int
    reminder_count: int

    @property
    def address(self) -> PostalAddress:
        return made_from(PostalAddress, self)


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatoryRow:
    """Who signs, in the order of signing; ``signature`` is the image or nothing."""

    id: int
    version: int
    name: str
    title: str
    position: int
    is_default: bool
    signature: bytes | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Stationery:
    """Who writes a letter, and when; ``actor`` is the person who handles the matter."""

    association: AssociationSheet
    logo: bytes | None
    signatories: tuple[SignatoryRow, ...]
    on: date
    actor: str


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteRow:
    """One dated rule as it was recorded; ``value`` is plain (``"1/4"`` for a fraction)."""

    id: int
    version: int
    meeting_kind: MeetingKind
    name: str
    value: Any
    article: str
    effective_on: date
    is_silent: bool = False
