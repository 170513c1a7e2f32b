"""What may be asked of the association's settings; each request checks and spells its own fields."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from secretariat.association.rules import PARAMETER_OF, MeetingKind, Parameter, ParameterType, Territory, YearKind
from secretariat.base.errors import Refusal
from secretariat.base.fields import KEPT, FieldCheck, Kept, changing
from secretariat.base.geography import check_postcode
from secretariat.base.i18n import N_
from secretariat.base.identifiers import (
    check_bic,
    check_email,
    check_iban,
    check_phone,
    check_ridet,
    check_rna,
    check_siret,
)
from secretariat.base.money import currency


@dataclass(frozen=True, slots=True, kw_only=True)
class CreateAssociation:
    """Found the file's one association. Raises ``Invalid``."""

    name: str
    territory: Territory = Territory.METROPOLE
    currency: str = "EUR"
    time_zone: str = "Europe/Paris"
    year_kind: YearKind = YearKind.CIVIL
    year_start_month: int = 1
    short_name: str = ""
    tagline: str = ""
    purpose: str = ""
    street: str = ""
    locality: str = ""
    postcode: str = ""
    city: str = ""
    country: str = "FR"
    rna: str = ""
    siret: str = ""
    ridet: str = ""
    email: str = ""
    phone: str = ""
    website: str = ""
    iban: str = ""
    bic: str = ""
    account_holder: str = ""
    departements: tuple[str, ...] = ()
    is_demonstration: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.word("territory", Territory)
        _check_identity(check, self.territory)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
@changing(CreateAssociation, but=("is_demonstration",))
class UpdateAssociation:
    """Change the fields that are given; ``territory`` is the one that phones and identifiers are read in."""

    version: int
    territory: Territory
    letters_on_recto: bool | Kept = KEPT
    window_side: str | Kept = KEPT
    reminder_after_days: int | Kept = KEPT
    reminder_every_days: int | Kept = KEPT
    reminder_count: int | Kept = KEPT

    if TYPE_CHECKING:

        def __init__(self, **given: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.word("territory", Territory)
        _check_identity(check, self.territory)
        if self.window_side not in {KEPT, "left", "right"}:
            check.refuse("window_side", N_("The window of an envelope is on the left or on the right."))
        check.between("reminder_after_days", 1, 365, is_required=True)
        check.between("reminder_every_days", 15, 365, is_required=True)  # nobody is written to again sooner
        check.between("reminder_count", 1, 3, is_required=True)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveSignatory:
    """Add a signatory, or change the one of ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    title: str
    position: int = 0
    is_default: bool = True

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name", "title")
        check.require("name")
        check.require("title")
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetStatute:
    """Record a rule of the statutes from a day on, with its article.

    ``value`` is what the parameter holds: an int, a bool, a word, ``"1/4"`` or a ``Fraction``, None where it may be.
    ``is_silent`` records instead that the statutes do not speak of it.
    """

    meeting_kind: MeetingKind
    name: str
    value: Any
    effective_on: date
    article: str = ""
    is_silent: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("article")
        check.word("meeting_kind", MeetingKind)
        parameter = PARAMETER_OF.get(self.name)
        if parameter is None or self.meeting_kind not in parameter.kinds:
            check.refuse("name", N_("The statutes have no such rule for this kind of meeting."))
        elif not self.is_silent:
            try:
                object.__setattr__(self, "value", plain_value(parameter, self.value))
            except Refusal as refusal:
                check.refuse("value", refusal.message, **refusal.values)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetWording:
    """Change the text of a letter and its subject; what is empty is as it was delivered.

    ``over`` are the subject and the text that were in force when the typing began: no others are replaced.
    """

    name: str
    body: str
    subject: str = ""
    over: tuple[str, str] | None = None


def _check_identity(check: FieldCheck, territory: Territory) -> None:
    request = check.request
    check.squeeze_all("purpose")
    check.require("name", N_("An association needs a name."))
    check.read("currency", lambda code: currency(code).code)
    check.require("currency")
    check.read("time_zone", _zone)
    check.require("time_zone")
    check.word("year_kind", YearKind)
    check.between("year_start_month", 1, 12)
    check.read("postcode", lambda text: check_postcode(text, territory.value))
    check.read("rna", lambda text: check_rna(text)[0])
    check.read("siret", check_siret)
    check.read("ridet", check_ridet)
    check.read("email", check_email)
    postcode = getattr(request, "postcode", "")
    check.read("phone", lambda text: check_phone(text, territory.value, postcode if isinstance(postcode, str) else ""))
    check.read("iban", check_iban)
    check.read("bic", check_bic)


def _zone(name: str) -> str:
    try:
        return ZoneInfo(name).key
    except (KeyError, ValueError, OSError):
        raise Refusal(N_("The time zone “{name}” does not exist: choose one of the list."), name=name) from None


def plain_value(parameter: Parameter, value: Any) -> Any:
    """The value of a rule as it is stored. Raises ``Refusal``."""
    kind = parameter.type
    if kind is ParameterType.YES_NO:
        if not isinstance(value, bool):
            raise Refusal(N_("Answer with yes or no."))
        return value
    if kind in (ParameterType.COUNT, ParameterType.LIMIT):
        if value is None and kind is ParameterType.LIMIT:
            return None
        if not isinstance(value, int) or isinstance(value, bool) or not 0 <= value <= parameter.most:
            raise Refusal(N_("Type a number between {low} and {high}."), low=0, high=parameter.most)
        return value
    if kind is ParameterType.WORD and value not in list(parameter.words):
        raise Refusal(N_("Choose one of the listed values."))
    if kind in (ParameterType.WORD, ParameterType.TEXT):
        return " ".join(str(value).split())
    if value is None or value == "":
        return None
    try:
        fraction = Fraction(value) if isinstance(value, (str, Fraction)) else None
    except (ValueError, ZeroDivisionError):
        fraction = None
    if fraction is None or not 0 < fraction <= 1:
        raise Refusal(N_("Type a fraction, for example 1/4."))
    return f"{fraction.numerator}/{fraction.denominator}"
