"""Amounts written out in words, as cheques and slips bear them."""

from __future__ import annotations

from decimal import Decimal

from secretariat.base.i18n import language
from secretariat.base.money import Currency

_FRENCH = "zéro un deux trois quatre cinq six sept huit neuf dix onze douze treize quatorze quinze seize"
_FRENCH_TENS = "dix vingt trente quarante cinquante soixante"
_ENGLISH = (
    "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen"
    " eighteen nineteen"
)
_ENGLISH_TENS = "twenty thirty forty fifty sixty seventy eighty ninety"
_MILLION = 10**6


def money_in_words(amount: Decimal, currency: Currency) -> str:
    """« huit cent trente-cinq euros et cinquante centimes » (TV-COT-05), for an amount that is not negative."""
    whole, cents = divmod(int(amount * 100), 100)
    is_euro = currency.code == "EUR"
    if language() == "fr":
        unit = ("euro{s}" if is_euro else "franc{s} CFP").format(s="s" * (whole > 1))
        of = ("d’" if is_euro else "de ") if whole and not whole % _MILLION else ""
        said = f"{_french(whole)} {of}{unit}"
        return f"{said} et {_french(cents)} centime{'s' * (cents > 1)}" if cents else said
    said = f"{_english(whole)} {'euro' if is_euro else 'CFP franc'}{'s' * (whole != 1)}"
    return f"{said} and {_english(cents)} cent{'s' * (cents > 1)}" if cents else said


def _french(number: int, *, ends: bool = True) -> str:
    """The traditional spelling; « cents » and « vingts » keep their s where the number ``ends`` with them."""
    for size, word in ((1_000 * _MILLION, "milliard"), (_MILLION, "million"), (1_000, "mille"), (100, "cent")):
        count, rest = divmod(number, size)
        if count:
            is_noun = size >= _MILLION
            head = f"{_french(count, ends=is_noun)} " if count > 1 or is_noun else ""
            is_plural = count > 1 and (is_noun or (size == 100 and ends and not rest))
            return head + word + "s" * is_plural + (f" {_french(rest, ends=ends)}" if rest else "")
    if number <= 16:
        return _FRENCH.split()[number]
    if number >= 80:
        return f"quatre-vingt-{_french(number - 80)}" if number > 80 else "quatre-vingt" + "s" * ends
    tens = min(number // 10, 6)
    word, rest = _FRENCH_TENS.split()[tens - 1], number - tens * 10
    return f"{word}{' et ' if rest in (1, 11) else '-'}{_french(rest)}" if rest else word


def _english(number: int) -> str:
    for size, word in ((1_000 * _MILLION, "billion"), (_MILLION, "million"), (1_000, "thousand"), (100, "hundred")):
        count, rest = divmod(number, size)
        if count:
            return f"{_english(count)} {word}" + (f" {_english(rest)}" if rest else "")
    if number < 20:
        return _ENGLISH.split()[number]
    tens, rest = divmod(number, 10)
    return _ENGLISH_TENS.split()[tens - 2] + (f"-{_english(rest)}" if rest else "")
