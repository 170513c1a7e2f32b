"""Spell numbers as the minutes give them."""

from __future__ import annotations

from fractions import Fraction

from secretariat.core.i18n import _, get_language
from secretariat.core.locale_formatting import NO_BREAK, format_fraction

_UNITS = (
    "zéro",
    "un",
    "deux",
    "trois",
    "quatre",
    "cinq",
    "six",
    "sept",
    "huit",
    "neuf",
    "dix",
    "onze",
    "douze",
    "treize",
    "quatorze",
    "quinze",
    "seize",
    "dix-sept",
    "dix-huit",
    "dix-neuf",
)
_TENS = {20: "vingt", 30: "trente", 40: "quarante", 50: "cinquante", 60: "soixante", 80: "quatre-vingt"}
_ORDINALS = (
    "première",
    "deuxième",
    "troisième",
    "quatrième",
    "cinquième",
    "sixième",
    "septième",
    "huitième",
    "neuvième",
    "dixième",
    "onzième",
    "douzième",
    "treizième",
    "quatorzième",
    "quinzième",
    "seizième",
    "dix-septième",
    "dix-huitième",
    "dix-neuvième",
    "vingtième",
)


def spell_number(number: int) -> str:
    """Spell out a number up to 999 999 in French; otherwise, or in English, use digits."""
    if get_language() != "fr" or not 0 <= number < 1_000_000:
        return str(number)
    thousands, rest = divmod(number, 1000)
    words = []
    if thousands:
        words += [*([_spell_hundreds(thousands, is_final=False)] if thousands > 1 else []), "mille"]
    if rest or not thousands:
        words.append(_spell_hundreds(rest, is_final=True))
    return " ".join(words)


def _spell_hundreds(number: int, *, is_final: bool) -> str:
    """Spell out a number below 1 000; « cent » and « quatre-vingt » take an s only at the very end."""
    hundreds, rest = divmod(number, 100)
    words = []
    if hundreds:
        many = "cents" if hundreds > 1 and not rest and is_final else "cent"
        words.append(f"{_UNITS[hundreds]} {many}" if hundreds > 1 else "cent")
    if rest or not hundreds:
        words.append(_spell_tens(rest, is_final=is_final))
    return " ".join(words)


def _spell_tens(number: int, *, is_final: bool) -> str:
    if number < 20:
        return _UNITS[number]
    ten = number // 10 * 10
    if ten in (70, 90):
        ten -= 10
    unit = number - ten
    if not unit:
        return "quatre-vingts" if ten == 80 and is_final else _TENS[ten]
    joint = " et " if unit in (1, 11) and ten != 80 else "-"
    return f"{_TENS[ten]}{joint}{_UNITS[unit]}"


def format_resolution_ordinal(number: int) -> str:
    """Name a resolution by number: « première résolution » up to 20, then « résolution n° 21 » (AG-33)."""
    if get_language() == "fr" and 1 <= number <= len(_ORDINALS):
        return f"{_ORDINALS[number - 1]} résolution"
    return _("resolution no. {number}", number=number).replace(f" {number}", f"{NO_BREAK}{number}")


def spell_ordinal(number: int) -> str:
    """Spell out a masculine ordinal such as « premier » or « deuxième », as used for rounds."""
    if get_language() == "fr":
        if number == 1:
            return "premier"
        if number <= len(_ORDINALS):
            return _ORDINALS[number - 1]
        return f"{number}e"
    return {1: "first", 2: "second", 3: "third"}.get(number, f"{number}th")


def spell_fraction_with_article(fraction: Fraction) -> str:
    """Spell out a fraction with its French article, e.g. « les deux tiers »; unusual ones stay « 3/5 »."""
    words = format_fraction(fraction)
    if get_language() != "fr" or not words[0].isalpha() or words.startswith(("la ", "le ")):
        return words
    return f"le {words.removeprefix('un ')}" if words.startswith("un ") else f"les {words}"
