"""Define what is printed on membership cards: the association's part, its design, and each member's part."""

from __future__ import annotations

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.structs import Struct
from secretariat.features.association.rows import CardDesign
from secretariat.pdf.styles import ACCENT

MAX_LINE_LENGTH = 70
MAX_BACK_LENGTH = 600


class CardSides(TextChoices):
    """The sides that one pass through the printer prints, for cards that have a back."""

    FRONTS = "fronts", N_("Fronts first; I will turn the sheets over")
    BACKS = "backs", N_("Backs, on the sheets that I turned over")
    BOTH = "both", N_("Both, on a two-sided printer")


class CardStyle(Struct, frozen=True, kw_only=True):
    """The choices that all cards share. Cards have a back only if it has a text."""

    design: CardDesign = CardDesign.PLAIN
    picture: bytes | None = None  # the background of the design ``PICTURE``
    line: str = ""
    back_text: str = ""
    has_code: bool = True


class CardIssuer(Struct, frozen=True, kw_only=True):
    """Hold the association's details for its cards. Without a ``logo`` (PNG or JPEG), initials are drawn."""

    name: str
    tagline: str = ""
    logo: bytes | None = None
    accent: str = ACCENT
    is_demonstration: bool = False
    style: CardStyle = CardStyle()


class MembershipCard(Struct, frozen=True, kw_only=True):
    """Hold one card's translated texts; ``token`` is the text of its QR code, and ``photo`` a portrait."""

    name: str
    holder: str
    number: str
    group_label: str
    group: str
    year_label: str
    valid_until_text: str
    token: str
    details: tuple[str, ...] = ()
    photo: bytes | None = None
