"""Format amounts, dates, numbers and identifiers in the user's language, with non-breaking spaces."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, time
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from functools import lru_cache

from secretariat.core.i18n import N_, _, get_language, ngettext, retranslatable
from secretariat.core.money import Currency, get_currency, round_half_up

NO_BREAK = "\u00a0"
NARROW = "\u202f"
MINUS = "\u2212"
NOTHING = "—"

_MAX_LISTED_NAMES = 5
_MONTHS = N_("January February March April May June July August September October November December")
_SHORT_MONTHS = N_("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec")
_WEEKDAYS = N_("Monday Tuesday Wednesday Thursday Friday Saturday Sunday")

_FRACTIONS = {
    Fraction(1, 4): N_("one quarter"),
    Fraction(1, 3): N_("one third"),
    Fraction(1, 2): N_("one half"),
    Fraction(2, 3): N_("two thirds"),
    Fraction(3, 4): N_("three quarters"),
    Fraction(1, 5): N_("one fifth"),
    Fraction(1, 10): N_("one tenth"),
    Fraction(1, 20): N_("one twentieth"),
    Fraction(1): N_("the whole"),
}
_FIFTHS = (Fraction(3, 5), Fraction(4, 5))  # majorities, which statutes write as fractions


@retranslatable
def format_money(amount: Decimal | None, currency: Currency | str) -> str:
    """Format an amount, e.g. « 1 250,00 € » or « 57 279 FCFP »; None gives an em dash."""
    if amount is None:
        return NOTHING
    unit = get_currency(currency) if isinstance(currency, str) else currency
    rounded = round_half_up(amount, unit)
    digits = _localize_separators(f"{abs(rounded):,.{unit.decimals}f}")
    sign = MINUS if rounded < 0 else ""

    if get_language() == "en" and unit.code == "EUR":
        return f"{sign}{unit.symbol}{digits}"
    suffix = unit.symbol if get_language() == "fr" else unit.code
    return f"{sign}{digits}{NO_BREAK}{suffix}"


@retranslatable
def format_short_money(amount: Decimal | None, currency: Currency | str) -> str:
    """Format an amount for a narrow column, abbreviating CFP francs as in « 12 500 F »."""
    text = format_money(amount, currency)
    code = currency if isinstance(currency, str) else currency.code
    if amount is None or code != "XPF":
        return text
    number, _space, _symbol = text.rpartition(NO_BREAK)
    return f"{number}{NO_BREAK}F"


@retranslatable
def format_number(value: int | Decimal) -> str:
    """Format a number with thousands separators and up to three decimals, e.g. « 1 234,5 »."""
    digits = f"{abs(value):,}" if isinstance(value, int) else _format_decimal(abs(value), 3)
    sign = MINUS if value < 0 and digits != "0" else ""
    return sign + _localize_separators(digits)


def format_file_size(size: int) -> str:
    """Format a size in bytes using units of 1024, e.g. « 12 ko » or « 2,3 Mo »."""
    if size < 1_000 * 1024:
        return _("{size} kB", size=max(1, round(size / 1024)))
    return _("{size} MB", size=format_number(Decimal(round(size * 10 / 1024**2)) / 10))


@retranslatable
def format_percent(fraction: Fraction | Decimal) -> str:
    """Format a fraction as a percentage rounded half up to one decimal: 0.425 gives « 42,5 % »."""
    hundred = fraction * 100
    value = Decimal(hundred.numerator) / hundred.denominator if isinstance(hundred, Fraction) else hundred
    digits = _format_decimal(abs(value), 1)
    sign = MINUS if value < 0 and digits != "0" else ""
    space = "" if get_language() == "en" else NO_BREAK
    return f"{sign}{_localize_separators(digits)}{space}%"


def format_short_date(date: date) -> str:
    """Format a date as « 28/02/2027 », in every language."""
    return f"{date.day:02d}/{date.month:02d}/{date.year:04d}"


@retranslatable
def format_long_date(date: date) -> str:
    """Format a date with its weekday, e.g. « mardi 1er juin 2027 »."""
    return f"{format_weekday(date)} {format_date(date)}"


@retranslatable
def format_date(date: date) -> str:
    """Format a date with the month's name, e.g. « 17 juin 2027 »."""
    return f"{format_day_month(date)} {date.year}"


@retranslatable
def format_day_month(date: date) -> str:
    """Format a date without its year, e.g. « 17 juin »."""
    return f"{_format_day(date)} {_get_name(_MONTHS, date.month - 1)}"


@retranslatable
def format_short_day_month(date: date, today: date | None = None) -> str:
    """Format a date with an abbreviated month, adding the year if it differs from that of ``today``.

    For example, « 12 mars » or « 18 nov. 26 ».
    """
    text = f"{_format_day(date)}{NO_BREAK}{_get_name(_SHORT_MONTHS, date.month - 1)}"
    return text if today is None or today.year == date.year else f"{text}{NO_BREAK}{date.year % 100:02d}"


def format_short_month(month: int) -> str:
    """Return the abbreviated name of a month from 1 to 12, such as « sept. »."""
    return _get_name(_SHORT_MONTHS, month - 1)


def format_year_containing(day: date, start_month: int) -> str:
    """Name the year that contains a day and begins in ``start_month``: « 2026 » or « 2026-2027 »."""
    first = day.year - 1 if day.month < start_month else day.year
    return str(first) if start_month == 1 else f"{first}-{first + 1}"


@retranslatable
def format_month_year(date: date) -> str:
    """Format a date's month and year, e.g. « juin 2027 »."""
    return f"{_get_name(_MONTHS, date.month - 1)} {date.year}"


@lru_cache
def _translate_names(message: str, _language: str) -> tuple[str, ...]:
    """Translate a list of names into the current language; ``_language`` only keys the cache."""
    return tuple(_(message).split())


def _get_name(message: str, index: int) -> str:
    """Return one name from a translated, space-separated list."""
    return _translate_names(message, get_language())[index]


@retranslatable
def format_weekday(date: date) -> str:
    """Return the translated name of a date's weekday."""
    return format_weekday_number(date.weekday())


@retranslatable
def format_weekday_number(weekday: int) -> str:
    """Return the translated name of a weekday, which is 0 for Monday."""
    return _get_name(_WEEKDAYS, weekday)


@retranslatable
def format_time(time: time | None) -> str:
    """Format a time as « 18 h 30 » or « 10 h », or as « 18:30 » in English; empty if it is unknown."""
    if time is None:
        return ""
    if get_language() == "en":
        return f"{time.hour:02d}:{time.minute:02d}"
    hour = f"{time.hour}{NO_BREAK}h"
    return f"{hour}{NO_BREAK}{time.minute:02d}" if time.minute else hour


@retranslatable
def format_time_range(start: time, end: time | None) -> str:
    """Format a time range, e.g. « 8 h 30 – 10 h »; only the start if ``end`` is None."""
    return f"{format_time(start)} – {format_time(end)}" if end else format_time(start)


def format_date_and_time(date: date, time: time | None) -> str:
    """Format a date and time in full, e.g. « jeudi 17 juin 2027 à 18 h 30 »; only the date if ``time`` is None."""
    if time is None:
        return format_long_date(date)
    return _("{date} at {time}", date=format_long_date(date), time=format_time(time))


@retranslatable
def format_shortened_names(names: Sequence[str], limit: int) -> str:
    """Join at most ``limit`` names, with an ellipsis if there are more."""
    shown = ", ".join(names[:limit])
    return f"{shown}…" if len(names) > limit else shown


def format_list(items: Sequence[str]) -> str:
    """Join items with commas and a final « and », e.g. « a, b et c »."""
    if len(items) < 2:
        return "".join(items)
    return _("{first} and {last}", first=", ".join(items[:-1]), last=items[-1])


@retranslatable
def format_first_few_names(names: Sequence[str]) -> str:
    """Join up to five names into a phrase, ending with an ellipsis if there are more."""
    return format_list(names) if len(names) <= _MAX_LISTED_NAMES else f"{', '.join(names[:_MAX_LISTED_NAMES])}…"


def format_phone(e164: str) -> str:
    """Format an E.164 number in its French, overseas or Caledonian form, otherwise internationally."""
    if e164.startswith("+33") and len(e164) == 12:  # mainland France
        return _group_digits("0" + e164[3:], 2, 2, 2, 2, 2)
    if e164.startswith("+687") and len(e164) == 10:  # New Caledonia
        return _group_digits(e164[4:], 2, 2, 2, space=".")
    if e164[:4] in {"+262", "+590", "+594", "+596"} and len(e164) == 13:  # overseas départements
        return _group_digits("0" + e164[4:], 4, 2, 2, 2)
    if e164[:4] in {"+508", "+681"} and len(e164) == 10:  # Saint-Pierre-et-Miquelon, Wallis-et-Futuna
        return _group_digits(e164, 4, 2, 2, 2)
    if e164.startswith("+689") and len(e164) == 12:  # French Polynesia
        return _group_digits(e164, 4, 2, 2, 2, 2)
    return _format_foreign_phone(e164)


def format_siret(text: str) -> str:
    """Format a SIRET as « 812 345 678 00011 »; a text of another length is returned unchanged."""
    return _group_digits(text, 3, 3, 3, 5, space=NARROW) if len(text) == 14 else text


def format_ridet(text: str) -> str:
    """Format a ten-digit RIDET as « 0 123 456.001 » (ID-5)."""
    return f"{_group_digits(text[:7], 1, 3, 3, space=NARROW)}.{text[7:]}" if len(text) == 10 else text


def format_ape(text: str) -> str:
    """Format an APE activity code: ``6201Z`` gives « 62.01Z » (ID-3)."""
    return f"{text[:2]}.{text[2:]}" if len(text) == 5 else text


def format_iban(text: str) -> str:
    """Format an IBAN in groups of four characters."""
    return NO_BREAK.join(text[start : start + 4] for start in range(0, len(text), 4))


def format_fraction(fraction: Fraction) -> str:
    """Spell out a common fraction, e.g. « deux tiers »; write any other like « 30 % » or « 3/5 »."""
    if label := _FRACTIONS.get(fraction):
        return _(label)
    # Nobody would recognise 30 % in « 3/10 ».
    return format_percent(fraction) if 100 % fraction.denominator == 0 and fraction not in _FIFTHS else str(fraction)


def _format_day(date: date) -> str:
    # Locale data write « 1 juin »: French says « 1er » for the first day only.
    return "1er" if date.day == 1 and get_language() == "fr" else str(date.day)


def _format_decimal(value: Decimal, decimals: int) -> str:
    digits = f"{value.quantize(Decimal(1).scaleb(-decimals), rounding=ROUND_HALF_UP):,f}"
    return digits.rstrip("0").rstrip(".") if "." in digits else digits


def _localize_separators(digits: str) -> str:
    if get_language() == "en":
        return digits
    return digits.replace(",", NARROW).replace(".", ",")


def _group_digits(digits: str, *sizes: int, space: str = NO_BREAK) -> str:
    parts = []
    start = 0
    for size in sizes:
        parts.append(digits[start : start + size])
        start += size
    return space.join(parts)


def _format_foreign_phone(e164: str) -> str:
    import phonenumbers

    try:
        parsed = phonenumbers.parse(e164, None)
    except phonenumbers.NumberParseException:
        return e164
    return phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.INTERNATIONAL).replace(" ", NO_BREAK)


def format_duration(minutes: int) -> str:
    """Format minutes as hours and minutes, e.g. « 2 h 30 »."""
    hours, rest = divmod(minutes, 60)
    text = f"{format_number(hours)}{NO_BREAK}h"
    return f"{text}{NO_BREAK}{rest:02d}" if rest else text


@retranslatable
def format_month_number(month: int) -> str:
    """Return the name of a month from 1 to 12, such as « septembre »."""
    return format_month_year(date(2000, month, 1)).rsplit(" ", 1)[0]


def format_hours(minutes: int) -> str:
    """Format minutes for a sentence: « 46 heures » for whole hours, otherwise like « 2 h 30 »."""
    if minutes % 60:
        return format_duration(minutes)
    return ngettext("{figure} hour", "{figure} hours", minutes // 60, figure=format_number(minutes // 60))


@retranslatable
def join_details(*parts: str | None) -> str:
    """Join the non-empty parts with « · »."""
    return " · ".join(filter(None, parts))


@retranslatable
def join_texts(*texts: str | None, separator: str = " ") -> str:
    """Join the non-empty texts. Unlike an f-string, the result can be translated again."""
    return separator.join(filter(None, texts))
