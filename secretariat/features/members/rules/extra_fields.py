"""Parse and format the values of ``Party.extra``: built-in fields, custom fields and imported columns.

Each value is stored as plain JSON under its field's name.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import Any

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices, _, get_choice_labels, pgettext
from secretariat.core.locale_formatting import NOTHING, format_list, format_number, format_short_date
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, collapse_spaces, normalize
from secretariat.features.association.rules import MembershipPeriod

_ISO_DATE = re.compile(r"\d{4}-\d\d-\d\d")
_SEASON_ANSWER = re.compile(r"(?:(?:oui|yes) )?\(?(?P<year>20\d\d)(?: ?[-/] ?20\d\d)?\)?", re.IGNORECASE)
_NUMBER = re.compile(r"[+-]?\d{1,15}(\.\d{1,6})?")
# What lists of papers say instead of yes and no.
_PAPER_ANSWERS = {"ok": "oui", "recu": "oui", "fourni": "oui", "manque": "non", "manquant": "non", "a fournir": "non"}
# The titles of the built-in fields.
_TITLES = {"sponsor": N_("Sponsor"), "second_email": N_("Second e-mail")}


class ExtraKind(TextChoices):
    """Enumerate the value types of a custom field."""

    TEXT = "text", N_("Text")
    NUMBER = "number", N_("Quantity")
    DATE = "date", N_("Date")
    YES_NO = "yes_no", N_("Yes or no")
    CHOICE = "choice", N_("Choice in a list")
    MEMBER = "member", N_("Another member")


EXTRA_KIND_LABELS = get_choice_labels(ExtraKind)


PAPER_KINDS = (ExtraKind.DATE, ExtraKind.YES_NO)
"""Types of field that can be a required paper."""


class PaperValidity(TextChoices):
    """Enumerate how long a required paper stays valid."""

    PERMANENT = "permanent", N_("Yes, valid for good")
    SEASON = "season", N_("Yes, valid for one season")
    YEARS = "years", N_("Yes, valid for some years")


class PaperAudience(TextChoices):
    """Enumerate the members to whom a required paper can be limited."""

    MINORS = "minors", N_("Minors only")
    ADULTS = "adults", N_("Adults only")


class SheetUse(StrEnum):
    """The ways in which the paper enrolment sheet asks for a custom field."""

    BLANK = "blank"
    PREFILLED = "prefilled"


class InvalidExtraValueError(UserError):
    """Raised when a text cannot be parsed as the field's type."""


class ExtraField(Struct, frozen=True, kw_only=True):
    """Describe a field stored in ``Party.extra``. ``name`` is its key, and its title unless it is built in.

    Attributes:
        validity: None unless the field is a required paper.
        validity_years: Set only with ``PaperValidity.YEARS``.
        audience: None if everybody has to hand the paper in.
        season: The season that a plain « oui » stands for, if the field ``has_season_answers``.
    """

    name: str
    kind: ExtraKind = ExtraKind.TEXT
    choices: tuple[str, ...] = ()
    tense: DateTense = DateTense.ENTRY
    validity: PaperValidity | None = None
    validity_years: int | None = None
    audience: PaperAudience | None = None
    season: MembershipPeriod | None = None

    @property
    def has_season_answers(self) -> bool:
        """Return whether a yes expires, and is therefore stored with its season: « Oui (2026-2027) »."""
        return self.kind is ExtraKind.YES_NO and self.validity in (PaperValidity.SEASON, PaperValidity.YEARS)

    @property
    def title(self) -> str:
        return get_extra_title(self.name)

    def parse(self, text: str, today: date) -> Any:
        """Parse a text into the field's JSON value, or None if it is empty. Raises ``UserError`` if invalid."""
        text = collapse_spaces(text)
        if not text:
            return None

        match self.kind:
            case ExtraKind.NUMBER:
                return _parse_number(text)
            case ExtraKind.DATE:
                return parse_date(text, self.tense, today).isoformat()
            case ExtraKind.YES_NO:
                return self._parse_answer(text)
            case ExtraKind.CHOICE:
                return self._parse_choice(text)
        return text

    def list_answers(self) -> tuple[bool | str, ...]:
        """List the values to offer for a yes/no field: a yes for this season, the next and the earlier ones."""
        if self.season is None or not self.has_season_answers:
            return True, False

        year = self.season.year
        next_year = year + 1  # papers are also handed in ahead, for the coming season
        earlier_years = [year - age for age in range(1, (self.validity_years or 1) + 1)]
        yes_answers = [_format_season_answer(self.season, other) for other in (year, next_year, *earlier_years)]
        return (*yes_answers, False)

    def _parse_choice(self, text: str) -> str:
        for choice in self.choices:
            if normalize(choice) == normalize(text):
                return choice
        raise InvalidExtraValueError(N_("Choose one of {choices}."), choices=format_list(self.choices))

    def _parse_answer(self, text: str) -> bool | str:
        answer = _PAPER_ANSWERS.get(normalize(text), normalize(text))
        if answer in NO_WORDS:
            return False

        year = read_answer_year(text)
        if self.season is not None and self.has_season_answers and (year or answer in YES_WORDS):
            return _format_season_answer(self.season, year or self.season.year)
        is_season_yes = year is not None and text[0].isalpha()  # « Oui (2026) », but not a bare year
        if answer in YES_WORDS or is_season_yes:
            return True
        raise InvalidExtraValueError(N_("“{text}” is neither yes nor no."), text=text)


# Built-in fields stored in Party.extra.
SPONSOR = ExtraField(name="sponsor")
SECOND_EMAIL = ExtraField(name="second_email")
PROGRAM_FIELDS = (SPONSOR, SECOND_EMAIL)


def _parse_number(text: str) -> int | float:
    plain = "".join(text.split()).replace(",", ".")
    if not _NUMBER.fullmatch(plain):
        raise InvalidExtraValueError(N_("“{text}” is not a number: type for example 12 or 3,5."), text=text)
    return float(plain) if "." in plain else int(plain)


def read_answer_year(value: object) -> int | None:
    """Return the starting year of the season in « Oui (2026-2027) » or « 2026-2027 »; None for any other value."""
    match = _SEASON_ANSWER.fullmatch(str(value))
    return int(match["year"]) if match else None


def count_seasons_between(before: object, after: object) -> int:
    """Return by how many seasons a stored « Oui (2026-2027) » follows another; 0 if either is another kind of value."""
    first = read_answer_year(before)
    second = read_answer_year(after)
    if first is None or second is None or not str(after).startswith("Oui"):
        return 0
    return second - first


def _format_season_answer(known: MembershipPeriod, year: int) -> str:
    # This text is stored, so it does not follow the language of the screens.
    if known.starts_on.year == known.ends_on.year:
        return f"Oui ({year})"
    return f"Oui ({year}-{year + 1})"


def get_extra_title(name: str) -> str:
    """Return the translated title of a built-in extra field, or the name itself for any other field."""
    return _(_TITLES[name]) if name in _TITLES else name


def convert_extra_to_cell(value: Any) -> str | int | Decimal | date | None:
    """Convert an extra field's JSON value to a spreadsheet value: a number, a date or a text."""
    if isinstance(value, bool):
        return pgettext("answer", "Yes") if value else pgettext("answer", "No")
    if isinstance(value, str) and _ISO_DATE.fullmatch(value):
        with suppress(ValueError):
            return date.fromisoformat(value)
    if isinstance(value, float | Decimal):
        return Decimal(str(value))
    return value if value is None or isinstance(value, int) else str(value)


def format_extra_value(value: Any) -> str:
    """Format an extra field's value for display."""
    cell = convert_extra_to_cell(value)
    if isinstance(cell, date):
        return format_short_date(cell)
    if isinstance(cell, int | Decimal):
        return format_number(cell)
    return cell or NOTHING


def parse_extra_values(
    values: Mapping[str, Any], fields: Sequence[ExtraField], today: date
) -> tuple[dict[str, Any], list[str]]:
    """Parse imported values with the extra fields whose titles match their headers.

    Return ``(values by field name, warnings)``. A value that cannot be parsed is kept as written, with a warning.
    """
    fields_by_title = {normalize(definition.title): definition for definition in fields}
    parsed: dict[str, Any] = {}
    warnings: list[str] = []
    for title, text in values.items():
        field = fields_by_title.get(normalize(title))
        if field is None:
            parsed[title] = text
            continue

        try:
            parsed[field.name] = field.parse(str(text), today)
        except UserError as error:
            parsed[field.name] = text
            warnings.append(_("{field}: {reason}", field=title, reason=str(error)))
    return parsed, warnings
