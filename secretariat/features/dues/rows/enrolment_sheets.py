"""Define what the paper « Fiche d'inscription » is made from."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rules.classes import Schedule
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.reductions import Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.members.rules.extra_fields import ExtraField, SheetUse
from secretariat.features.members.rules.family_mail import FamilyMail
from secretariat.features.members.rules.sizes import SizeMeasure


class SheetAudience(enum.StrEnum):
    """The sets of sheets that can be printed."""

    BLANK_PERSON = enum.auto()
    BLANK_ORGANISATION = enum.auto()
    CHOSEN = enum.auto()
    TO_RENEW = enum.auto()
    EVERYBODY = enum.auto()


class SheetCustomField(Struct, frozen=True, kw_only=True):
    """A custom field that is no required paper. ``use`` is None if the sheet leaves it out."""

    id: int
    definition: ExtraField
    use: SheetUse | None


class SheetRate(Struct, frozen=True, kw_only=True):
    """A rate, or one of its brackets."""

    name: str
    line: ScaleLineRow
    measure: SizeMeasure = SizeMeasure.HEADCOUNT
    is_per_household: bool
    is_honorary: bool


class SheetActivity(Struct, frozen=True, kw_only=True):
    """A class or a supplement that the season offers."""

    id: int
    name: str
    price: Decimal
    is_supplement: bool
    schedule: Schedule


class SheetOffer(Struct, frozen=True, kw_only=True):
    """What all the sheets of a season have in common.

    Attributes:
        means: Names of the association's other means of payment, such as Pass'Sport.
        asks_guardians: Whether a person whose age is unknown may be a minor.
        has_tenders: Whether the association sends calls for tenders.
        own_text: Printed above the signature, such as the rules of the club.
    """

    association: AssociationDetail
    logo: bytes | None
    season: MembershipPeriod
    rates: tuple[SheetRate, ...]
    activities: tuple[SheetActivity, ...]
    family_discount: FamilyDiscount | None
    reductions: tuple[Reduction, ...]
    late_joining: LateJoining
    fields: tuple[SheetCustomField, ...]
    papers: tuple[ExtraField, ...]
    means: tuple[str, ...]
    asks_guardians: bool
    has_tenders: bool
    own_text: str


class SheetContact(Struct, frozen=True, kw_only=True):
    """A name with the contact details of that party's own record, never those borrowed from a relative."""

    party_id: int = 0
    name: str = ""
    first_name: str = ""
    last_name: str = ""
    function: str = ""
    street: str = ""
    postcode: str = ""
    city: str = ""
    phones: tuple[str, ...] = ()
    email: str = ""


class SheetMember(Struct, frozen=True, kw_only=True):
    """What prefills one member's sheet.

    Attributes:
        reader: The guardian of a minor, or the contact addressed at an organisation.
        has_guardians: Whether she is a minor today; None if that is not known.
        is_minor_in_season: Likewise on the season's first day, which decides her required papers.
        registry_number: An organisation's SIRET or RIDET, formatted.
        values: Her custom values, by field name.
    """

    own: SheetContact
    reader: SheetContact | None = None
    family: FamilyMail | None = None
    is_organisation: bool = False
    number: str = ""
    born_on: date | None = None
    has_guardians: bool | None = None
    is_minor_in_season: bool | None = None
    legal_form: str = ""
    registry_number: str = ""
    website: str = ""
    headcount: int | None = None
    turnover: int | None = None
    category_id: int | None = None
    activity_ids: frozenset[int] = frozenset()
    values: Mapping[str, Any] | None = None


class SheetsDraft(Struct, frozen=True, kw_only=True):
    """What the dialog of sheets offers. ``season_labels`` are by starting year, and the members are sorted by name."""

    offer: SheetOffer
    season_labels: Mapping[int, str]
    members: Mapping[SheetAudience, tuple[SheetMember, ...]]
