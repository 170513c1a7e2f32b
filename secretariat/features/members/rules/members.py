"""Define the vocabulary of members: kinds, states, roles, channels, consents and genders, with their small rules.

The rules for a party's name, number and département follow the enums.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction
from functools import lru_cache

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices, _, get_choice_labels, pgettext
from secretariat.core.member_kind import MemberKind
from secretariat.core.postcode_lookup import find_departement, find_province
from secretariat.core.text_normalization import normalize, sort_name

NUMBER_SERIES = "member"
_DEFAULT_NUMBER_WIDTH = 4
_NEW_CALEDONIA_POSTCODE_PREFIX = "988"
_FRENCH_COUNTRY_CODES = frozenset(("", "FR", "GP", "MQ", "GF", "RE", "YT", "PM", "BL", "MF", "NC", "PF", "WF", "TF"))
_SOLE_TRADER = re.compile(r"ei(rl)?$|entrepr\w+ individuel|(micro|auto).?entrepr|profession liberale")


class PartyKind(TextChoices):
    ORGANISATION = "organisation", N_("Organisation")
    PERSON = "person", N_("Person")


def is_sole_trader(legal_form: str) -> bool:
    """Return whether a legal form is a one-person business, whose data are personal data (GDPR-5)."""
    return bool(legal_form) and _SOLE_TRADER.match(normalize(legal_form)) is not None


class State(TextChoices):
    """Enumerate the states of a membership (COT-10). The dues status is computed, never stored."""

    PROSPECT = "prospect", N_("Prospect")
    CANDIDATE = "candidate", N_("Candidate")
    WAITING = "waiting", N_("Waiting list")  # a newcomer whose classes are all full
    ACTIVE = "active", N_("Active")
    SUSPENDED = "suspended", N_("Suspended")
    RESIGNED = "resigned", N_("Resigned")
    STRUCK_OFF = "struck_off", N_("Struck off")
    EXCLUDED = "excluded", N_("Excluded")
    DISSOLVED = "dissolved", N_("Dissolved")
    DECEASED = "deceased", N_("Deceased")


ENDED = frozenset({State.RESIGNED, State.STRUCK_OFF, State.EXCLUDED, State.DISSOLVED, State.DECEASED})

AWAITING_ADMISSION = frozenset({State.PROSPECT, State.CANDIDATE, State.WAITING})

# States that only an organ of the association can decide, with a reason (COT-9).
DECIDED = frozenset({State.STRUCK_OFF, State.EXCLUDED})

_CEASED = (State.DISSOLVED, State.DECEASED)

# Allowed transitions. An ended membership stays ended: a returning member gets a new period.
TRANSITIONS: Mapping[State, frozenset[State]] = {
    State.PROSPECT: frozenset({State.CANDIDATE, State.ACTIVE, State.RESIGNED, *_CEASED}),
    State.CANDIDATE: frozenset({State.PROSPECT, State.ACTIVE, State.RESIGNED, *_CEASED}),
    State.WAITING: frozenset({State.ACTIVE, State.RESIGNED, *_CEASED}),
    State.ACTIVE: frozenset({State.SUSPENDED}) | ENDED,
    State.SUSPENDED: frozenset({State.ACTIVE}) | ENDED,
    **dict.fromkeys(ENDED, frozenset()),
}


def get_category_title(member_kind: MemberKind) -> str:
    """Return the translated word for a category, which an association of persons knows as a rate."""
    return _("Category") if member_kind.has_organisations else pgettext("member", "Rate")


def adapt_state_to_kind(kind: PartyKind, state: State) -> State:
    """Turn deceased or dissolved into the one that fits the party kind. Other states are unchanged."""
    if state not in _CEASED:
        return state
    return State.DECEASED if kind is PartyKind.PERSON else State.DISSOLVED


def list_next_states(kind: PartyKind, state: State) -> tuple[State, ...]:
    """Return the states to which a membership may move, in life cycle order."""
    return tuple(
        target for target in State if target in TRANSITIONS[state] and adapt_state_to_kind(kind, target) is target
    )


class ContactRoleKind(TextChoices):
    """Enumerate the roles of a contact in an organisation."""

    REPRESENTATIVE = "representative", N_("Representative")  # titulaire
    ALTERNATE = "alternate", N_("Alternate")  # suppléant
    INVOICING = "invoicing", N_("Invoicing")
    CONVOCATIONS = "convocations", N_("Convocations")
    COMMUNICATION = "communication", N_("Communication")


class AddressKind(enum.StrEnum):
    """Enumerate the addresses other than the main one, which is stored on the party itself."""

    POSTAL = "postal"
    BILLING = "billing"


class Channel(TextChoices):
    """Enumerate the channels by which mail reaches a member."""

    EMAIL = "email", N_("E-mail")
    PAPER = "paper", N_("Paper")
    REGISTERED = "registered", N_("Registered letter")
    HAND = "hand", N_("Handed over")

    @property
    def is_posted(self) -> bool:
        """Return whether the channel needs a postal address."""
        return self in (Channel.PAPER, Channel.REGISTERED)


class Purpose(TextChoices):
    """Enumerate consent purposes. Members get the newsletter and calls for tenders until they opt out."""

    NEWSLETTER = "newsletter", N_("Newsletter")
    TENDERS = "tenders", N_("Calls for tenders")
    PUBLICATION = "publication", N_("Publication of name and logo")
    IMAGE = "image", N_("Image rights")


DEFAULT_CONSENT_TEXTS = {
    Purpose.NEWSLETTER: N_("Agrees to receive the newsletter"),
    Purpose.TENDERS: N_("Agrees to receive the calls for tenders"),
    Purpose.PUBLICATION: N_("Agrees to have name and logo published"),
    Purpose.IMAGE: N_("Agrees to appear on the photographs that the association publishes"),
}
"""Text stored with a consent, unless another text was used to ask for it."""


class Gender(enum.Enum):
    """Enumerate the grammatical genders used for agreement. An organisation takes the masculine."""

    WOMAN = "woman"
    MAN = "man"
    NONE = "none"


_WOMEN = frozenset({"madame", "mme", "mme.", "mademoiselle", "mlle", "mrs", "ms"})
_MEN = frozenset({"monsieur", "m", "m.", "mr"})
_SEX_TITLES = frozenset({"sexe", "genre", "sex", "gender"})
_GENDER_BY_SEX = {
    **dict.fromkeys(("f", "femme", "feminin", "fille", "female"), Gender.WOMAN),
    **dict.fromkeys(("m", "h", "g", "homme", "masculin", "garcon", "male"), Gender.MAN),
}


def read_sex_field(custom_values: Mapping[str, object]) -> Gender | None:
    """Read the « Sexe » among a record's custom values by title; None if it is missing or not understood."""
    for title, value in custom_values.items():
        # HelloAsso puts « Champ additionnel: » before the title.
        if normalize(title.rpartition(":")[2].strip()) in _SEX_TITLES:
            return _GENDER_BY_SEX.get(normalize(str(value)))
    return None


def format_civility_salutation(civility: str) -> str:
    """Return the letter salutation for a civility: « Madame », « Monsieur », or both if unknown."""
    return {Gender.WOMAN: _("Madam"), Gender.MAN: _("Sir"), Gender.NONE: _("Madam, Sir")}[infer_gender(civility)]


def infer_gender(civility: str) -> Gender:
    """Infer the grammatical gender from a civility such as « Mme »; ``Gender.NONE`` if unknown."""
    normalized = civility.strip().casefold()
    if normalized in _WOMEN:
        return Gender.WOMAN
    if normalized in _MEN:
        return Gender.MAN
    return Gender.NONE


PARTY_KIND_LABELS = get_choice_labels(PartyKind)
STATE_LABELS = get_choice_labels(State)
ROLE_LABELS = get_choice_labels(ContactRoleKind)
CHANNEL_LABELS = get_choice_labels(Channel)


def compute_number_width(existing: Iterable[str] = ()) -> int:
    """Return the zero-padded width of new member numbers, imitating the existing ones.

    The width is 0 if most are unpadded (« 57 » after « 56 ») and 4 if there are none.
    """
    numbers = [number for number in existing if number.isdecimal()]
    padded = [number for number in numbers if number.startswith("0")]
    width = max(map(len, padded), default=0 if numbers else _DEFAULT_NUMBER_WIDTH)
    unpadded_count = sum(len(number) < width for number in numbers if not number.startswith("0"))
    return width if len(padded) >= unpadded_count else 0


def format_party_name(kind: PartyKind, name: str, first_name: str, last_name: str) -> str:
    """Return a party's display name: first and family name for a person, else ``name``."""
    if kind is PartyKind.PERSON and (first_name or last_name):
        return f"{first_name} {last_name}".strip()
    return name


def build_party_sort_key(kind: PartyKind, name: str, first_name: str, last_name: str) -> str:
    """Return a party's normalized sort key: without legal form, family name first."""
    if kind is PartyKind.PERSON and last_name:
        return normalize(f"{last_name} {first_name}")
    return sort_name(name)


@lru_cache(maxsize=16_384)
def parse_exact_share(text: str) -> Fraction:
    """Parse « 3/5 », « 60 % » or « 0,6 » as an exact fraction. Raises ``UserError`` unless 0 < share <= 1."""
    typed = "".join(text.split()).replace(",", ".")
    share: Fraction | None
    try:
        share = Fraction(typed.removesuffix("%"))
        if typed.endswith("%"):
            share /= 100
    except (ValueError, ZeroDivisionError):
        share = None
    if share is None or not 0 < share <= 1:
        raise UserError(N_("Enter a fraction or a percentage, for example 3/5 or 60 %."))
    return share


def find_departement_or_province(postcode: str, city: str, country: str) -> str:
    """Return the département code of an address, or its province in New Caledonia (DEP-1 to DEP-3).

    Return an empty string if it is unknown, and for foreign addresses, whose postcodes can look French.
    """
    if country not in _FRENCH_COUNTRY_CODES:
        return ""
    if postcode.startswith(_NEW_CALEDONIA_POSTCODE_PREFIX):
        return find_province(postcode, city) or ""
    return find_departement(postcode, city) or ""


def was_member_before(day: date, state: State, state_since: date | None) -> bool:
    """Return whether a membership was already running before a date, which then cannot be its joining date."""
    return state in (State.ACTIVE, State.SUSPENDED) and state_since is not None and state_since < day


PSEUDONYM = N_("Anonymous person no. {number}")


def format_pseudonym(number: int) -> str:
    """Return the name given to an anonymised person (GDPR-5)."""
    return _(PSEUDONYM, number=number)
