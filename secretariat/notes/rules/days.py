"""The day for which a sentence wants something done: « jeudi », « le 12 », « dans deux semaines »."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.base.dates import Tense, WrongDate, add_months, is_working_day, parse_date

_WEEKDAY = r"(?:lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche|(?:mon|tues|wednes|thurs|fri|satur|sun)day)"
_MONTH = (
    r"(?:janv(?:ier)?|fevr?(?:ier)?|mars|avr(?:il)?|mai|juin|juil(?:let)?|aout|sept(?:embre)?|oct(?:obre)?"
    r"|nov(?:embre)?|dec(?:embre)?)\b"
)
_COUNTS = {
    "un": 1,
    "une": 1,
    "deux": 2,
    "trois": 3,
    "quatre": 4,
    "cinq": 5,
    "six": 6,
    "sept": 7,
    "dix": 10,
    "huit": 8,
    "quinze": 15,
    "a": 1,
    "one": 1,
    "two": 2,
    "three": 3,
}
_UNIT = "jours?|semaines?|mois|ans?|days?|weeks?|months?"
_WEEKS = {"huit": 7, "quinze": 14}  # « dans huit jours » is the same day of next week
_BEFORE = r"(?:(?:avant|pour|d'ici(?: a)?|des|vers|a partir d[eu]|au plus tard|on|by) )?"
_AFTER = r"(?: (?:au plus tard|sans faute))?"
# « le plan du salon du 25 juin »: that is the day of the fair.
_OF_SOMETHING = re.compile(rf"\b(?:du|de|au|d'|depuis|of)\s*(?:l[ae] )?(?:{_WEEKDAY} )?$")
# « la facture envoyée le 3/11 »: that is when it left; but « le reçu » is a paper, and « demain » has not passed.
_HAPPENED = re.compile(
    r"(?<!\ble )(?<!\bles )(?<!\bun )(?<!\bson )(?<!\bla )(?<!\bdes )\b(?:envoye|recu|emis|remis|transmis|paye|verse"
    r"|encaisse|depose|signe|date|echu|etabli|rencontre|venu|vu|paru|publie|adopte|decede)e?s? $"
)
_MAY_BE_PAST = re.compile(rf"(?:le )?\d|(?:le )?{_WEEKDAY}(?! prochain| de la)|en ")
# Figures without « le » that go on with others, or are a share, an hour, an amount, the number of something.
_COUNTED = re.compile(
    r"(?:\w[/.,-]|\bn° ?|\b(?:a|vers|des|les|aux|une?|no|numero|article|art\.?|page|point|version|salle|note|lot"
    r"|payer|rembourser|facturer) )$"
)
_NO_DAY = r"\b(?![/.,-]\d| ?(?:h\b|h\d|m²|m2|%|€|euros?\b))"
# « le 06 12 34 56 78 », « le 12 rue du Port », « le 1er trimestre »; then « le 1/3 des membres ».
_NO_NUMBER = (
    r"(?!\d+ \d+\b(?! ?h|:)|\d+,? (?:bis|ter|rue|avenue|av|boulevard|bd|chemin|allee|impasse|route|quai|place)\b"
    r"|1er (?:trimestre|semestre|etage|tour|versement|acompte|prix|adjoint)\b)"
)
_NO_SHARE = r"(?!(?:1/[234]|2/3|3/[45]|4/5) (?:des?|du|d'|journee|tarif)\b(?! \d))"
_FIGURES = r"\d\d?(?:[/.-]\d\d?[/.-](?:20)?\d\d|/\d\d?|\.\d\d)"


@dataclass(frozen=True, slots=True)
class SaidDay:
    """A day, and where its words begin and end in the text."""

    day: date
    start: int
    end: int


def day_in(plain: str, today: date) -> SaidDay | None:
    """The first day to come that a text, without capitals or accents, names for itself.

    A day that does not exist, has passed or is not the day of the week said names nothing.
    """
    found = [(each, read) for pattern, read in _WAYS for each in pattern.finditer(plain)]
    end = 0
    for said, read in sorted(found, key=lambda pair: (pair[0].start(), -pair[0].end())):
        is_part, end = said.start() < end, max(end, said.end())
        if is_part or _is_of_something(plain[: said.start()], said[0]):
            continue
        with suppress(WrongDate):
            if (day := read(said, today)) is not None and day >= today:
                return SaidDay(day, *said.span())
    return None


def _is_of_something(before: str, said: str) -> bool:
    return bool(_OF_SOMETHING.search(before) or (_HAPPENED.search(before) and _MAY_BE_PAST.match(said)))


def _figures(said: re.Match[str], today: date) -> date | None:
    """Without « le » or a day of the week, « 1/2 » and « 3.10 » are numbers."""
    is_number = re.fullmatch(r"\d/\d|\d\.\d\d|24/7", said[1]) or _COUNTED.search(said.string[: said.start(1)])
    return None if is_number else _typed(said, today)


def _typed(said: re.Match[str], today: date) -> date:
    return parse_date(said[1], Tense.COMING, today)


def _weekday(said: re.Match[str], today: date) -> date | None:
    """On a Thursday « jeudi » is that of next week."""
    side = said[2] or ""
    if side in (" dernier", " passe"):
        return None
    if "semaine" in side:
        return parse_date(said[1], Tense.COMING, _monday(said, today))
    return parse_date(f"{said[1]} prochain", Tense.COMING, today)


def _of_month(said: re.Match[str], today: date) -> date | None:
    """« le 12 », « jeudi 12 »: the next time that a month has it."""
    days = (today + timedelta(days=ahead) for ahead in range(93))
    day = next((each for each in days if each.day == int(said[2])), None)
    return day if day is None or not said[1] or parse_date(said[1], Tense.COMING, day) == day else None


def _later(said: re.Match[str], today: date) -> date:
    count, unit = _COUNTS.get(said[1]) or int(said[1]), said[2]
    if unit.startswith(("jour", "day")):
        return today + timedelta(days=_WEEKS.get(said[1], count))
    if unit.startswith(("semaine", "week")):
        return today + timedelta(weeks=count)
    return add_months(today, count if unit.startswith("mo") else 12 * count)


def _monday(_said: re.Match[str], today: date) -> date:
    return today + timedelta(days=7 - today.weekday())


def _in_month(said: re.Match[str], today: date) -> date:
    first = parse_date(f"1 {said[2]} {today.year}", Tense.COMING, today)
    first = add_months(first, 12 * (first.month < today.month))
    last = add_months(first, 1) - timedelta(days=1)
    day = {"fin": last, "mi": first.replace(day=15)}.get(said[1], first)
    return max(today, _at_work(day, -1 if said[1] == "fin" else 1))


def _next_month(_said: re.Match[str], today: date) -> date:
    return _at_work(add_months(today.replace(day=1), 1), 1)


def _end_of_month(_said: re.Match[str], today: date) -> date:
    return max(today, _at_work(add_months(today.replace(day=1), 1) - timedelta(days=1), -1))


def _at_work(day: date, step: int) -> date:
    """Who names no very day means one on which the office works: the next one, or the one before."""
    while not is_working_day(day):
        day += timedelta(days=step)
    return day


_READINGS: tuple[tuple[str, Callable[[re.Match[str], date], date | None]], ...] = (
    (r"(aujourd'hui|demain|today|tomorrow)", _typed),
    (r"apres[- ]demain", lambda _said, today: today + timedelta(days=2)),
    (r"(?:ce matin|ce soir|cet apres[- ]midi|tout a l'heure)", lambda _said, today: today),
    (rf"(?:le )?((?:{_WEEKDAY} )?\d\d?(?:er)? {_MONTH}(?: 20\d\d)?)", _typed),
    (rf"(?:le |(?={_WEEKDAY})){_NO_SHARE}((?:{_WEEKDAY} )?{_FIGURES}){_NO_DAY}", _typed),
    (rf"({_FIGURES}){_NO_DAY}", _figures),
    (rf"(?:(?:le )?({_WEEKDAY}) |le {_NO_NUMBER})(\d\d?)(?:er)?{_NO_DAY}", _of_month),
    (rf"(?:ce |next )?({_WEEKDAY})( prochain| dernier| passe| de la semaine prochaine)?", _weekday),
    (rf"(?:dans|ds|sous|d'ici|in) (\d\d?|{'|'.join(_COUNTS)}) ({_UNIT})", _later),
    (r"(?:(?:en )?debut de |la )?semaine prochaine|next week", _monday),
    (r"(?:en |la )?fin de (?:la )?semaine", lambda _said, today: today + timedelta(days=(4 - today.weekday()) % 7)),
    (r"le mois prochain", _next_month),
    (r"(?:en |a la |la )?fin d[eu] mois", _end_of_month),
    (rf"(?:a la |la )?(en|debut|courant|mi|fin)[- ]({_MONTH})", _in_month),
)
_WAYS = tuple((re.compile(rf"\b{_BEFORE}(?:{words})\b{_AFTER}"), read) for words, read in _READINGS)
