"""The words of members, and what may become of a membership."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable, Mapping
from fractions import Fraction
from functools import lru_cache

from secretariat.base.errors import Refusal
from secretariat.base.geography import departement, province
from secretariat.base.i18n import N_, Labelled, _, labels
from secretariat.base.text import fold, sort_name


class PartyKind(Labelled):
    ORGANISATION = "organisation", N_("Organisation")
    PERSON = "person", N_("Person")


_SOLE_TRADER = re.compile(r"ei(rl)?$|entrepr\w+ individuel|(micro|auto).?entrepr|profession liberale")


def is_sole_trader(legal_form: str) -> bool:
    """Whether a firm is one person, whose data are those of the firm (GDPR-5)."""
    return bool(legal_form) and _SOLE_TRADER.match(fold(legal_form)) is not None


class State(Labelled):
    """The life cycle of a membership (COT-10); standing is computed from dues, never stored."""

    PROSPECT = "prospect", N_("Prospect")
    CANDIDATE = "candidate", N_("Candidate")
    ACTIVE = "active", N_("Active")
    SUSPENDED = "suspended", N_("Suspended")
    RESIGNED = "resigned", N_("Resigned")
    STRUCK_OFF = "struck_off", N_("Struck off")
    EXCLUDED = "excluded", N_("Excluded")
    DISSOLVED = "dissolved", N_("Dissolved")
    DECEASED = "deceased", N_("Deceased")


ENDED = frozenset({State.RESIGNED, State.STRUCK_OFF, State.EXCLUDED, State.DISSOLVED, State.DECEASED})

# States that only an organ of the association can decide, with a reason (COT-9).
DECIDED = frozenset({State.STRUCK_OFF, State.EXCLUDED})

_GONE = (State.DISSOLVED, State.DECEASED)

# What each state may become. A membership that ended stays ended: who comes back gets a new period.
TRANSITIONS: Mapping[State, frozenset[State]] = {
    State.PROSPECT: frozenset({State.CANDIDATE, State.ACTIVE, State.RESIGNED, *_GONE}),
    State.CANDIDATE: frozenset({State.PROSPECT, State.ACTIVE, State.RESIGNED, *_GONE}),
    State.ACTIVE: frozenset({State.SUSPENDED}) | ENDED,
    State.SUSPENDED: frozenset({State.ACTIVE}) | ENDED,
    **dict.fromkeys(ENDED, frozenset()),
}


def said_of(kind: PartyKind, state: State) -> State:
    """A person dies and an organisation is dissolved, whichever of the two words was taken."""
    if state not in _GONE:
        return state
    return State.DECEASED if kind is PartyKind.PERSON else State.DISSOLVED


def next_states(kind: PartyKind, state: State) -> tuple[State, ...]:
    """What a membership may become, in the order of the life cycle."""
    return tuple(each for each in State if each in TRANSITIONS[state] and said_of(kind, each) is each)


class Role(Labelled):
    """What a contact is for in an organisation."""

    REPRESENTATIVE = "representative", N_("Representative")  # titulaire
    ALTERNATE = "alternate", N_("Alternate")  # suppléant
    INVOICING = "invoicing", N_("Invoicing")
    CONVOCATIONS = "convocations", N_("Convocations")
    COMMUNICATION = "communication", N_("Communication")


class AddressKind(enum.StrEnum):
    """Addresses beside the seat, which stands on the party itself."""

    POSTAL = "postal"
    BILLING = "billing"


class Channel(Labelled):
    """How a member is written to."""

    EMAIL = "email", N_("E-mail")
    PAPER = "paper", N_("Paper")
    REGISTERED = "registered", N_("Registered letter")
    HAND = "hand", N_("Handed over")

    @property
    def is_posted(self) -> bool:
        """Whether it needs a postal address."""
        return self in (Channel.PAPER, Channel.REGISTERED)


class Purpose(Labelled):
    """What somebody agrees to; members get the letter and its calls for tenders until they say no."""

    NEWSLETTER = "newsletter", N_("Newsletter")
    TENDERS = "tenders", N_("Calls for tenders")
    PUBLICATION = "publication", N_("Publication of name and logo")
    IMAGE = "image", N_("Photographs")


AGREEMENTS = {
    Purpose.NEWSLETTER: N_("Agrees to receive the newsletter"),
    Purpose.TENDERS: N_("Agrees to receive the calls for tenders"),
    Purpose.PUBLICATION: N_("Agrees to have name and logo published"),
    Purpose.IMAGE: N_("Agrees to appear on the photographs of the site, the networks and the report"),
}
"""The words that are kept with a consent, unless it was asked in others."""


class Gender(enum.Enum):
    """What adjectives and participles agree with; an organisation agrees as a man does."""

    WOMAN = "woman"
    MAN = "man"
    NONE = "none"


_WOMEN = frozenset({"madame", "mme", "mme.", "mademoiselle", "mlle", "mrs", "ms"})
_MEN = frozenset({"monsieur", "m", "m.", "mr"})


def call_of(civility: str) -> str:
    """How a letter calls somebody: « Madame », « Monsieur », or both."""
    return {Gender.WOMAN: _("Madam"), Gender.MAN: _("Sir"), Gender.NONE: _("Madam, Sir")}[gender_of(civility)]


def gender_of(civility: str) -> Gender:
    """From the civility typed on a sheet; none when it says nothing."""
    word = civility.strip().casefold()
    return Gender.WOMAN if word in _WOMEN else Gender.MAN if word in _MEN else Gender.NONE


PARTY_KIND_LABELS = labels(PartyKind)
STATE_LABELS = labels(State)
ROLE_LABELS = labels(Role)
CHANNEL_LABELS = labels(Channel)

NUMBER_SERIES = "member"


def number_width(known: Iterable[str] = ()) -> int:
    """How many figures numbers from the counter have, like the ``known`` ones: « 57 » after « 56 », else « 0057 »."""
    numbers = [each for each in known if each.isdecimal()]
    padded = [each for each in numbers if each.startswith("0")]
    width = max(map(len, padded), default=0 if numbers else 4)
    plain = sum(len(each) < width for each in numbers if not each.startswith("0"))
    return width if len(padded) >= plain else 0


def party_name(kind: PartyKind, name: str, first_name: str, last_name: str) -> str:
    """The name a party is shown by: its own, or « Claire Aubert » for a person."""
    if kind is PartyKind.PERSON and (first_name or last_name):
        return f"{first_name} {last_name}".strip()
    return name


def party_sort_key(kind: PartyKind, name: str, first_name: str, last_name: str) -> str:
    """The folded key of lists: without legal form, the family name first (domain 13.5)."""
    if kind is PartyKind.PERSON and last_name:
        return fold(f"{last_name} {first_name}")
    return sort_name(name)


@lru_cache(maxsize=16_384)
def exact_share(text: str) -> Fraction:
    """The share typed as « 3/5 », « 60 % » or « 0,6 », never rounded; more than 0, at most 1. Raises ``Refusal``."""
    typed = "".join(text.split()).replace(",", ".")
    try:
        share = Fraction(typed.removesuffix("%")) / (100 if typed.endswith("%") else 1)
    except (ValueError, ZeroDivisionError):
        share = Fraction(0)
    if not 0 < share <= 1:
        raise Refusal(N_("Type a share of the whole, for example 3/5 or 60 %."))
    return share


_FRENCH = frozenset(("", "FR", "GP", "MQ", "GF", "RE", "YT", "PM", "BL", "MF", "NC", "PF", "WF", "TF"))


def division(postcode: str, city: str, country: str) -> str:
    """The département code of an address, the province in New Caledonia (DEP-1…3).

    Nothing when it cannot be told, and abroad, where postcodes look like ours.
    """
    if country not in _FRENCH:
        return ""
    if postcode.startswith("988"):
        return province(postcode, city) or ""
    return departement(postcode, city) or ""
