"""Define the read-only association data used by screens, documents and other features."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.member_kind import MemberKind
from secretariat.core.name_matching import NameChoice
from secretariat.core.postal_addresses import PostalAddress
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MeetingKind, MembershipYearKind, Territory
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.pdf.styles import ACCENT


class AssociationDetail(Struct, frozen=True, kw_only=True):
    """Hold the association's identity and settings.

    ``card_key`` signs membership cards (CARD-2) and is never displayed. ``account_holder`` is the name on the bank
    account, empty if it is the association's name.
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
    enrolment_url: str
    member_kind: MemberKind
    year_kind: MembershipYearKind
    year_start_month: int
    card_key: str
    departements: tuple[str, ...]
    is_demonstration: bool
    window_side: str
    reminder_after_days: int
    reminder_every_days: int
    reminder_count: int
    financial_year_starts: tuple[str, ...] = ()
    colour: str = ACCENT
    enrolment_url_year: int | None = None

    def get_enrolment_url(self, year: int) -> str:
        """Return the link for enrolling or paying in the season that starts in ``year``; empty if it has none."""
        return self.enrolment_url if self.enrolment_url_year in (None, year) else ""

    @property
    def financial_years(self) -> FinancialYears:
        return FinancialYears.from_settings(self.year_kind, self.year_start_month, self.financial_year_starts)

    @property
    def address(self) -> PostalAddress:
        return copy_fields(PostalAddress, self, defaulted=("attention", "building"))

    @property
    def has_address(self) -> bool:
        """Return whether the postal address is complete enough to print on a document."""
        return bool(self.city and (self.street or self.locality))


class PaperLook(Struct, frozen=True, kw_only=True):
    """The colour and the logo with which a paper was issued."""

    colour: str
    logo_digest: str | None


class LogoAndColour(Struct, frozen=True, kw_only=True):
    """The association's logo and colour, with the colours that the logo proposes."""

    logo: bytes | None
    colour: str
    logo_colours: tuple[str, ...]


class CardDesign(TextChoices):
    """The designs of membership cards."""

    PLAIN = "plain", N_("Classic")
    BAND = "band", N_("Band of colour")
    PICTURE = "picture", N_("Your picture")


class SigningOffice(TextChoices):
    """List the offices that sign, whoever holds them."""

    PRESIDENT = "president", N_("President")
    SECRETARY = "secretary", N_("Secretary")
    TREASURER = "treasurer", N_("Treasurer")


class SignerRow(Struct, frozen=True, kw_only=True):
    """Describe somebody who may sign on a date, with the title to print and her own signature image.

    ``person_id`` is None for the user who writes. ``is_usual`` means that she signs unless another is chosen.
    """

    name: str
    title: str = ""
    person_id: int | None = None
    offices: frozenset[SigningOffice] = frozenset()
    is_officer: bool = False
    is_usual: bool = False
    signature: bytes | None = None
    signature_digest: str | None = None

    @property
    def key(self) -> str:
        """Return the choice that names this very person."""
        return f"person:{self.person_id}"


class SignerQuestion(Struct, frozen=True, kw_only=True):
    """Hold what the form shows when nobody signs.

    ``title`` is empty unless an office that nobody ever held is asked for by name. ``is_vacant`` means that the office
    has had a holder. ``proposed_id`` is somebody who signed for an office before the officers were entered.
    """

    people: tuple[NameChoice[int], ...]
    signers: tuple[SignerRow, ...]
    office: SigningOffice
    title: str
    is_vacant: bool
    proposed_id: int | None


class Stationery(Struct, frozen=True, kw_only=True):
    """Hold the sender and date of a letter; ``actor`` is the person who handles the matter."""

    association: AssociationDetail
    logo: bytes | None
    signers: tuple[SignerRow, ...]  # everybody who may sign on that date
    on: date
    actor: str
    pictures: Mapping[str, bytes]  # those of the templates, by name


class StatuteRow(Struct, frozen=True, kw_only=True):
    """Describe one dated statute rule; ``value`` is in stored form (``"1/4"`` for a fraction)."""

    id: int
    version: int
    meeting_kind: MeetingKind
    name: str
    value: Any
    article: str
    effective_on: date
    is_silent: bool = False
