"""What a record keeps beside its columns: two fields of the program, those of the association's own, and what lists
brought. Each value is kept by the name of its field, as plain JSON."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.formats import NOTHING, enumeration, number, short_date
from secretariat.base.i18n import N_, Labelled, _, labels, pgettext
from secretariat.base.text import fold, squeeze

_DAY = re.compile(r"\d{4}-\d\d-\d\d")
_NUMBER = re.compile(r"[+-]?\d{1,15}(\.\d{1,6})?")
_YES = frozenset(("oui", "o", "yes", "y", "x", "1", "vrai", "true"))
_NO = frozenset(("non", "n", "no", "0", "faux", "false"))


class ExtraKind(Labelled):
    """What a field of the association's own holds."""

    TEXT = "text", N_("Text")
    NUMBER = "number", N_("Quantity")
    DATE = "date", N_("Date")
    YES_NO = "yes_no", N_("Yes or no")
    CHOICE = "choice", N_("Choice in a list")
    MEMBER = "member", N_("Another member")


EXTRA_KIND_LABELS = labels(ExtraKind)


class Unreadable(Refusal):
    """A text is not what the field holds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtraField:
    """A field beside the columns: ``name`` is the key of its values, and its title unless the program has a word."""

    name: str
    kind: ExtraKind = ExtraKind.TEXT
    choices: tuple[str, ...] = ()
    tense: Tense = Tense.ENTRY

    @property
    def title(self) -> str:
        return extra_title(self.name)

    def read(self, text: str, today: date) -> Any:
        """The value of a text, None when it is empty. Raises ``Refusal``."""
        text = squeeze(text)
        if not text:
            return None
        match self.kind:
            case ExtraKind.NUMBER:
                plain = "".join(text.split()).replace(",", ".")
                if not _NUMBER.fullmatch(plain):
                    raise Unreadable(N_("“{text}” is not a number: type for example 12 or 3,5."), text=text)
                return float(plain) if "." in plain else int(plain)
            case ExtraKind.DATE:
                return parse_date(text, self.tense, today).isoformat()
            case ExtraKind.YES_NO:
                if (word := fold(text)) not in _YES | _NO:
                    raise Unreadable(N_("“{text}” is neither yes nor no."), text=text)
                return word in _YES
            case ExtraKind.CHOICE:
                found = next((each for each in self.choices if fold(each) == fold(text)), None)
                if found is None:
                    raise Unreadable(N_("Choose one of {choices}."), choices=enumeration(self.choices))
                return found
        return text


# The fields that the program itself keeps there.
PROGRAM_FIELDS = (
    ExtraField(name="sponsor"),
    ExtraField(name="charter_signed_on", kind=ExtraKind.DATE, tense=Tense.PAST),
)
_TITLES = {"sponsor": N_("Sponsor"), "charter_signed_on": N_("Charter signed on")}


def extra_title(name: str) -> str:
    """What a field is called; a list's header and a field of one's own stay as they were written."""
    return _(_TITLES[name]) if name in _TITLES else name


def extra_value(value: Any) -> str | int | Decimal | date | None:
    """A value as a sheet holds it: a number, a day, else its words."""
    if isinstance(value, bool):
        return pgettext("answer", "Yes") if value else pgettext("answer", "No")
    if isinstance(value, str) and _DAY.fullmatch(value):
        with suppress(ValueError):
            return date.fromisoformat(value)
    if isinstance(value, float | Decimal):
        return Decimal(str(value))
    return value if value is None or isinstance(value, int) else str(value)


def extra_text(value: Any) -> str:
    """A value as it is read."""
    said = extra_value(value)
    if isinstance(said, date):
        return short_date(said)
    return number(said) if isinstance(said, int | Decimal) else said or NOTHING


def typed_extra(
    values: Mapping[str, Any], fields: Sequence[ExtraField], today: date
) -> tuple[dict[str, Any], list[str]]:
    """What a list brought under its own headers, read by the fields that are called so; what cannot be read stays as it
    was written, and is told."""
    known = {fold(each.title): each for each in fields}
    found: dict[str, Any] = {}
    told: list[str] = []
    for title, text in values.items():
        field = known.get(fold(title))
        try:
            found[field.name if field else title] = field.read(str(text), today) if field else text
        except Refusal as refusal:
            found[field.name if field else title] = text
            told.append(_("{field}: {reason}", field=title, reason=str(refusal)))
    return found, told
