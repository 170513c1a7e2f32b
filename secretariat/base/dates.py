"""Read dates and hours as people type them, and know which days are worked."""

from __future__ import annotations

import calendar
import enum
import re
from collections.abc import Sequence
from datetime import MAXYEAR, MINYEAR, date, datetime, time, timedelta
from functools import lru_cache

from secretariat.base.errors import Refusal
from secretariat.base.geography import Territory
from secretariat.base.i18n import N_, _, language
from secretariat.base.text import fold

# A year outside these is a slip of the finger; counting days and months from it could leave the calendar.
FIRST_DAY, LAST_DAY = date(1800, 1, 1), date(2200, 12, 31)
_YEARS_AHEAD = 20
# Month and day; after Easter Sunday: its Monday, Ascension, Whit Monday.
_HOLIDAYS = ((1, 1), (5, 1), (5, 8), (7, 14), (8, 15), (11, 1), (11, 11), (12, 25))
_AFTER_EASTER = (1, 39, 50)


class Tense(enum.Enum):
    """What a typed day speaks of: it decides on the year, or the century, that was left out, and on what cannot be.

    Each value tells how many days ahead a day without its year, and one with a two-digit year, may lie, and how many
    years back a whole date may. A fortnight is left on the wrong side: « 20/12 » typed on the 18th for a payment is
    questioned, not taken for last year's.
    """

    PAST = (14, 14, 90)
    """A payment, a signature: a day that is still to come is refused."""
    ORIGIN = (14, 14, 400)
    """A birth, the founding of a company, an admission: the same, but it may be of another century."""
    COMING = (365 - 14, 20 * 365, 90)
    """An event, a term, a meeting; a whole date that has passed is taken."""
    EITHER = (182, 5 * 365, 90)
    """The day from which something holds: the nearest one."""
    ENTRY = (182, 5 * 365, 400)
    """The day on which a member joined or a rule was adopted: the same, but it may be as old as the association."""

    @property
    def is_past(self) -> bool:
        """Whether a day that is still to come is refused."""
        return self in (Tense.PAST, Tense.ORIGIN)


class WrongDate(Refusal):
    """What was typed is not a day of the calendar."""


class WrongTime(Refusal):
    """What was typed is not an hour of the day."""


_NAMED_DAYS = {
    "hier": -1,
    "yesterday": -1,
    "aujourd'hui": 0,
    "aujourdhui": 0,
    "today": 0,
    "demain": 1,
    "tomorrow": 1,
}

_MONTH_NAMES = (
    ("janvier", "january"),
    ("fevrier", "february"),
    ("mars", "march"),
    ("avril", "april"),
    ("mai", "may"),
    ("juin", "june"),
    ("juillet", "july"),
    ("aout", "august"),
    ("septembre", "september"),
    ("octobre", "october"),
    ("novembre", "november"),
    ("decembre", "december"),
)

_WEEKDAY_NAMES = (
    ("lundi", "monday"),
    ("mardi", "tuesday"),
    ("mercredi", "wednesday"),
    ("jeudi", "thursday"),
    ("vendredi", "friday"),
    ("samedi", "saturday"),
    ("dimanche", "sunday"),
)

_USUAL = re.compile(r"(\d\d)/(\d\d)/(\d{4})", re.ASCII)
_ISO = re.compile(r"(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})", re.ASCII)
_NUMERIC = re.compile(r"(\d{1,2})[-/. ](\d{1,2})(?:[-/. ](\d{4}|\d{2}))?", re.ASCII)
_COMPACT = re.compile(r"(\d{2})(\d{2})(\d{4}|\d{2})?", re.ASCII)
_WEEKDAY_BEFORE = re.compile(r"(?:le )?([a-z]{2,})\.?[ ,]+(?=\d)", re.ASCII)
_WEEKDAY_ALONE = re.compile(r"(?:ce )?([a-z]{5,})(?: (prochain|dernier))?", re.ASCII)
_WORDED = re.compile(
    r"(?:[a-z]+\.?[ ,]+)?(\d{1,2})(?: ?er|st|nd|rd|th)?[ /-]*([a-z]{3,})\.?,?(?:[ /-]*(\d{4}|\d{2}))?", re.ASCII
)
_HOUR_BEHIND = re.compile(r"(?:[ t]+| a )\d{1,2}[:h]\d{2}(?::\d{2}(?:\.\d+)?)?(?:z|[+-]\d\d:?\d\d)?$", re.ASCII)


def parse_date(text: str, tense: Tense, today: date, *, is_whole: bool = False) -> date:
    """The day typed: ``5/11/26``, ``05112026``, ``0511``, ``2026-11-05``, ``5 nov 26``, ``hier``, ``lundi``.

    The day comes before the month; ``tense`` gives the year, or the century, that was not typed, and refuses a day
    that is to come where it has to be past, and a year that is a slip (1926, 2062). A day of the week before it
    has to be its own; an hour behind it, as exports write it, is left out. ``is_whole`` refuses what only the day of
    typing completes: a day without its year, ``hier``. Raises ``WrongDate``.
    """
    day = _read(text, tense, today, is_whole=is_whole)
    if tense.is_past and day > today:
        raise WrongDate(N_("{day} is still to come: type a day that has passed."), day=_shown(day))
    if day < add_months(today, -12 * tense.value[2]):
        raise WrongDate(N_("{day} is more than 90 years ago: check the year."), day=_shown(day))
    if tense is not Tense.COMING:
        refuse_far(day, today)
    elif day > add_months(today, 12 * _YEARS_AHEAD):
        raise WrongDate(N_("{day} is more than 20 years away: check the year."), day=_shown(day))
    return day


def _read(text: str, tense: Tense, today: date, *, is_whole: bool) -> date:
    if _USUAL.fullmatch(text):
        return _iso_day(text)
    typed = fold(text)
    if not typed:
        raise WrongDate(N_("Type a date, for example 05/11/2026."))
    if typed in _NAMED_DAYS and not is_whole:
        return today + timedelta(days=_NAMED_DAYS[typed])
    alone = _WEEKDAY_ALONE.fullmatch(typed) if not is_whole else None
    if alone and (named := _index(alone[1], _WEEKDAY_NAMES)) is not None:
        return _day_named(named, alone[2], tense, today)
    typed = _HOUR_BEHIND.sub("", typed)
    before = _WEEKDAY_BEFORE.match(typed)
    weekday = _index(before[1], _WEEKDAY_NAMES) if before else None
    if before and weekday is not None:
        day = _read(typed[before.end() :], tense, today, is_whole=is_whole)
        if day.weekday() != weekday:
            raise _wrong_weekday(day, weekday)
        return day
    found = _ISO.fullmatch(typed)
    if found:
        return _day(int(found[1]), int(found[2]), int(found[3]), text)
    found = _NUMERIC.fullmatch(typed) or _COMPACT.fullmatch(typed)
    if found:
        _check_year(found[3], is_whole, text)
        return _day(_year(found[3], int(found[2]), int(found[1]), tense, today), int(found[2]), int(found[1]), text)
    found = _WORDED.fullmatch(typed)
    month = _index(found[2], _MONTH_NAMES) if found else None
    if found is None or month is None:
        raise WrongDate(N_("“{text}” is not a date: type for example 05/11/2026."), text=text)
    _check_year(found[3], is_whole, text)
    return _day(_year(found[3], month + 1, int(found[1]), tense, today), month + 1, int(found[1]), text)


def _day_named(weekday: int, side: str | None, tense: Tense, today: date) -> date:
    """« lundi » alone is today or the nearest on the side of its tense; « prochain » and « dernier » are not today."""
    ahead, back = (weekday - today.weekday()) % 7, (today.weekday() - weekday) % 7
    if side:
        return today + timedelta(days=(ahead or 7) if side == "prochain" else -(back or 7))
    is_ahead = tense is Tense.COMING or (not tense.is_past and ahead < back)
    return today + timedelta(days=ahead if is_ahead else -back)


def nearest_day(day: date) -> date:
    """The day itself, or the first or the last one that may be recorded."""
    return min(max(day, FIRST_DAY), LAST_DAY)


def wrong_years(**days: date | None) -> dict[str, Refusal]:
    """The refusals, by field, of days whose year is a slip of the finger."""
    return {name: _wrong_year(day) for name, day in days.items() if day is not None and day != nearest_day(day)}


def parse_time(text: str) -> time:
    """The hour typed: ``18h30``, ``18:30``, ``18 h``, ``1830``, ``9``. Raises ``WrongTime``."""
    typed = fold(text).replace(" ", "")
    if typed in {"midi", "noon"}:
        return time(12)
    if typed in {"minuit", "midnight"}:
        return time(0)
    found = re.fullmatch(r"(\d{1,2})(?:(?:h|:|\.|heures?)(\d{2})?(?:min|mn|:00)?)?", typed, re.ASCII) or re.fullmatch(
        r"(\d{1,2})(\d{2})", typed, re.ASCII
    )
    if not found or int(found[1]) > 23 or int(found[2] or 0) > 59:
        raise WrongTime(N_("“{text}” is not a time: type for example 18:30."), text=text)
    return time(int(found[1]), int(found[2] or 0))


def refuse_far(day: date, today: date) -> None:
    """Nobody joins, leaves or begins in more than two years: the year is a slip. Raises ``WrongDate``."""
    if day > add_months(today, 24):
        raise WrongDate(N_("{date} is more than two years away: check the year."), date=_shown(day))


def next_hour(day: date, starts: time, ends: time) -> datetime:
    """When what begins on a day at an hour ends: the next time that the clock shows ``ends``, maybe after midnight."""
    return datetime.combine(day if ends > starts else day + timedelta(days=1), ends)


def nearest_hour(hour: time, near: datetime) -> datetime:
    """When the clock of an instant showed an hour, within half a day of it; the instant itself in its own minute."""
    if (hour.hour, hour.minute) == (near.hour, near.minute):
        return near
    days = (near.date() + timedelta(days=step) for step in (0, 1, -1))
    return min((datetime.combine(day, hour, near.tzinfo) for day in days), key=lambda each: abs(each - near))


@lru_cache(maxsize=256)
def add_months(date: date, n: int) -> date:
    """The same day ``n`` months later (or earlier), or the last day of that month when it is shorter.

    What would lie beyond the calendar is in its first or its last year.
    """
    years, month = divmod(date.month - 1 + n, 12)
    year = min(max(date.year + years, MINYEAR), MAXYEAR)
    return date.replace(year=year, month=month + 1, day=min(date.day, calendar.monthrange(year, month + 1)[1]))


@lru_cache(maxsize=64)
def holidays_of(territory: Territory, year: int) -> frozenset[date]:
    """The public holidays of a year, without those of Alsace-Moselle; 24 September too in New Caledonia (TV-JF-01)."""
    fixed = (*_HOLIDAYS, (9, 24)) if territory == "caledonie" else _HOLIDAYS
    sunday = _easter(year)
    return frozenset((*(date(year, *day) for day in fixed), *(sunday + timedelta(days=n) for n in _AFTER_EASTER)))


def local_holidays(postcode: str, year: int) -> dict[date, str]:
    """The two holidays that Alsace and Moselle have beside the others, with their names; none for another postcode."""
    if len(postcode) != 5 or postcode[:2] not in ("57", "67", "68"):
        return {}
    return {_easter(year) - timedelta(days=2): _("Good Friday"), date(year, 12, 26): _("Saint Stephen's Day")}


def _easter(year: int) -> date:
    """Easter Sunday, as Butcher reckons it."""
    century, golden = year // 100, year % 19
    moon = (19 * golden + century - century // 4 - (century - (century + 8) // 25 + 1) // 3 + 15) % 30
    week = (32 + 2 * (century % 4) + 2 * (year % 100 // 4) - moon - year % 4) % 7
    month, day = divmod(moon + week - 7 * ((golden + 11 * moon + 22 * week) // 451) + 114, 31)
    return date(year, month, day + 1)


def holiday_name(date: date, territory: Territory = "metropole") -> str:
    """« Ascension » for a public holiday, in the user's language; empty for any other day."""
    if date not in holidays_of(territory, date.year):
        return ""
    return _holiday_names(territory, date.year, language()).get(date, "")


@lru_cache(maxsize=64)
def _holiday_names(territory: Territory, year: int, code: str) -> dict[date, str]:
    import holidays

    subdivision = "NC" if territory == "caledonie" else None
    return dict(holidays.France(years=year, subdiv=subdivision, language="fr" if code == "fr" else "en_US"))


def is_working_day(date: date, territory: Territory = "metropole") -> bool:
    """Neither a Saturday, a Sunday nor a public holiday: the days on which a legal delay may end."""
    return date.weekday() < 5 and date not in holidays_of(territory, date.year)


def previous_working_day(date: date, territory: Territory = "metropole") -> date:
    """The day itself when it is worked, otherwise the last working day before it."""
    while not is_working_day(date, territory):
        date -= timedelta(days=1)
    return date


def next_working_day(date: date, territory: Territory = "metropole") -> date:
    """The day itself when it is worked, otherwise the first working day after it."""
    while not is_working_day(date, territory):
        date += timedelta(days=1)
    return date


def _check_year(digits: str | None, is_whole: bool, typed: str) -> None:
    if is_whole and digits is None:
        raise WrongDate(N_("“{text}” has no year: type for example 05/11/2026."), text=typed)


def _year(digits: str | None, month: int, day: int, tense: Tense, today: date) -> int:
    """The year of a day and a month: the latest that ends with these digits and is not too far ahead."""
    if digits is not None and len(digits) == 4:
        return int(digits)
    without_year, two_digits, _years_back = tense.value
    last = today + timedelta(days=without_year if digits is None else two_digits)
    year = last.year if (month, day) <= (last.month, last.day) else last.year - 1
    return year if digits is None else year - (year - int(digits)) % 100


def _index(name: str, known: Sequence[tuple[str, str]]) -> int | None:
    """Which month or day of the week a name or its beginning is, from 0; None when it may be several."""
    found = [at for at, names in enumerate(known) if any(each.startswith(name) for each in names)]
    return found[0] if len(found) == 1 else None


def _wrong_weekday(day: date, typed: int) -> WrongDate:
    from secretariat.base.formats import date_text, weekday

    return WrongDate(
        N_("{date} is a {weekday}, not a {typed}: check the date."),
        date=date_text(day),
        weekday=weekday(day),
        typed=weekday(date(2024, 1, 1 + typed)),  # a Monday
    )


def _iso_day(typed: str) -> date:
    try:
        day = date.fromisoformat(f"{typed[6:]}-{typed[3:5]}-{typed[:2]}")
    except ValueError:
        return _day(int(typed[6:]), int(typed[3:5]), int(typed[:2]), typed)
    return _checked(day)


def _day(year: int, month: int, day: int, typed: str) -> date:
    try:
        found = date(year, month, day)
    except ValueError:
        raise WrongDate(
            N_("“{text}” does not exist in the calendar: check the day and the month."), text=typed
        ) from None
    return _checked(found)


def _checked(day: date) -> date:
    if FIRST_DAY <= day <= LAST_DAY:
        return day
    raise _wrong_year(day)


def _shown(day: date) -> str:
    return f"{day.day:02}/{day.month:02}/{day.year}"


def _wrong_year(day: date) -> WrongDate:
    return WrongDate(N_("The year {year} cannot be right: type one from 1800 to 2200."), year=f"{day.year:04}")
