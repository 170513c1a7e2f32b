"""Define the commands that change the association's settings; each validates and normalises its fields."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.field_copying import UNCHANGED, Unchanged, with_optional_fields
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import check_bic, check_iban, check_ridet, check_rna, check_siret
from secretariat.core.member_kind import MemberKind
from secretariat.core.money import get_currency
from secretariat.core.phone_validation import check_phone
from secretariat.core.postcode_lookup import check_postcode
from secretariat.core.structs import Struct, set_frozen_field
from secretariat.core.web_link_validation import check_web_link
from secretariat.features.association.rules import (
    PARAMETERS_BY_NAME,
    MeetingKind,
    MembershipYearKind,
    ParameterType,
    StatuteParameterSpec,
    Territory,
)
from secretariat.features.association.rules.statute_parameters import get_storage_kind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS


class CreateAssociation(Struct, frozen=True, kw_only=True):
    """Create the file's single association. Raises ``ValidationError`` for invalid fields."""

    name: str
    territory: Territory = Territory.METROPOLE
    currency: str = "EUR"
    time_zone: str = "Europe/Paris"
    member_kind: MemberKind = MemberKind.BOTH
    year_kind: MembershipYearKind = MembershipYearKind.CIVIL
    year_start_month: int = 1
    accounts_start_month: int | None = None  # by default the financial years are the seasons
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
    enrolment_url: str = ""
    enrolment_url_year: int | None = None
    departements: tuple[str, ...] = ()
    is_demonstration: bool = False
    dues_taxation: str | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse_choice("territory", Territory)
        _check_identity(check, self.territory)
        check.check_range("accounts_start_month", 1, 12)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
@with_optional_fields(CreateAssociation, exclude=("is_demonstration", "accounts_start_month", "dues_taxation"))
class UpdateAssociation:
    """Change the given fields; ``territory`` determines how phone numbers and identifiers are parsed."""

    version: int
    territory: Territory
    window_side: str | Unchanged = UNCHANGED
    reminder_after_days: int | Unchanged = UNCHANGED
    reminder_every_days: int | Unchanged = UNCHANGED
    reminder_count: int | Unchanged = UNCHANGED

    # The decorator adds fields that the type checker cannot see.
    if TYPE_CHECKING:

        def __init__(self, **values: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse_choice("territory", Territory)
        _check_identity(check, self.territory)
        if self.window_side not in {UNCHANGED, "left", "right"}:
            check.add_error("window_side", N_("The window of an envelope is on the left or on the right."))

        check.check_range("reminder_after_days", 1, 365, is_required=True)
        check.check_range("reminder_every_days", 15, 365, is_required=True)
        check.check_range("reminder_count", 1, 3, is_required=True)
        check.finish()


class NameSigner(Struct, frozen=True, kw_only=True):
    """Let a person sign under a title on a date (default: today). She is a party id, or the name of somebody to add."""

    person: int | str
    title: str
    on: date | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("title")
        check.require("person")
        check.require("title")
        check.finish()


class CompleteSender(Struct, frozen=True, kw_only=True):
    """Give the association the details or signatory that its papers lack; empty fields change nothing."""

    territory: Territory = Territory.METROPOLE
    street: str = ""
    postcode: str = ""
    city: str = ""
    email: str = ""
    iban: str = ""
    siret: str = ""
    ridet: str = ""
    signer: NameSigner | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.parse("postcode", lambda text: check_postcode(text, self.territory.value))
        check.parse("email", check_email)
        check.parse("iban", check_iban)
        check.parse("siret", check_siret)
        check.parse("ridet", check_ridet)
        check.finish()


class SetStatute(Struct, frozen=True, kw_only=True):
    """Record a rule of the statutes with its effective date and article.

    Depending on the parameter, ``value`` is an int, a bool, a choice, ``"1/4"`` or a ``Fraction``, or None.
    ``is_silent`` records instead that the statutes do not cover the rule.
    """

    meeting_kind: MeetingKind
    name: str
    value: Any
    effective_on: date = SINCE_ALWAYS
    article: str = ""
    is_silent: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("article")
        check.parse_choice("meeting_kind", MeetingKind)

        parameter = PARAMETERS_BY_NAME.get(self.name)
        if parameter is None or self.meeting_kind not in parameter.kinds:
            check.add_error("name", N_("The statutes have no such rule for this kind of meeting."))
        elif not self.is_silent:
            try:
                set_frozen_field(self, "value", normalize_statute_value(parameter, self.value))
            except UserError as error:
                check.add_error("value", error.message, **error.values)

        check.finish()
        set_frozen_field(self, "meeting_kind", get_storage_kind(self.meeting_kind, self.name))


@dataclass(frozen=True, slots=True, kw_only=True)
class SetTemplate:
    """Change the body and subject of a letter template; an empty value restores the default.

    ``previous`` is the ``(subject, body)`` at the start of editing, so that a concurrent change is not overwritten.
    """

    name: str
    body: str
    subject: str = ""
    previous: tuple[str, str] | None = None


def _check_identity(check: FieldValidator, territory: Territory) -> None:
    check.collapse_all_spaces("purpose")
    check.require("name", N_("Enter the association’s name."))

    check.parse("currency", lambda code: get_currency(code).code)
    check.require("currency")
    check.parse("time_zone", _parse_time_zone)
    check.require("time_zone")

    check.parse_choice("member_kind", MemberKind)
    check.parse_choice("year_kind", MembershipYearKind)
    check.check_range("year_start_month", 1, 12)

    check.parse("postcode", lambda text: check_postcode(text, territory.value))
    check.parse("rna", _parse_rna)
    check.parse("siret", check_siret)
    check.parse("ridet", check_ridet)
    check.parse("email", check_email)

    postcode = getattr(check.request, "postcode", "")
    known_postcode = postcode if isinstance(postcode, str) else ""  # an update may leave it ``UNCHANGED``
    check.parse("phone", lambda text: check_phone(text, territory.value, known_postcode))

    check.parse("iban", check_iban)
    check.parse("bic", check_bic)
    check.parse("enrolment_url", check_web_link)


def _parse_rna(text: str) -> str:
    number, _warning = check_rna(text)
    return number


def _parse_time_zone(name: str) -> str:
    try:
        return ZoneInfo(name).key
    except (KeyError, ValueError, OSError):
        raise UserError(N_("The time zone “{name}” does not exist: choose one of the list."), name=name) from None


def normalize_statute_value(parameter: StatuteParameterSpec, value: Any) -> Any:
    """Convert the value of a statute rule to its stored form. Raises ``UserError`` if it is invalid."""
    kind = parameter.type
    if kind is ParameterType.YES_NO:
        if not isinstance(value, bool):
            raise UserError(N_("Answer with yes or no."))
        return value

    if kind in (ParameterType.COUNT, ParameterType.LIMIT):
        if value is None and kind is ParameterType.LIMIT:
            return None
        if not isinstance(value, int) or isinstance(value, bool) or not 0 <= value <= parameter.most:
            raise UserError(N_("Type a number between {low} and {high}."), low=0, high=parameter.most)
        return value

    if kind is ParameterType.WORD and value not in list(parameter.words):
        raise UserError(N_("Choose one of the listed values."))
    if kind in (ParameterType.WORD, ParameterType.TEXT):
        return " ".join(str(value).split())
    return _normalize_fraction(value)


def _normalize_fraction(value: Any) -> str | None:
    if value is None or value == "":
        return None

    fraction = None
    if isinstance(value, str | Fraction):
        with suppress(ValueError, ZeroDivisionError):
            fraction = Fraction(value)
    if fraction is None or not 0 < fraction <= 1:
        raise UserError(N_("Type a fraction, for example 1/4."))
    return f"{fraction.numerator}/{fraction.denominator}"
