"""Write names and spell numbers as the minutes give them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from fractions import Fraction

from secretariat.core.i18n import _, get_language
from secretariat.core.locale_formatting import NO_BREAK, format_fraction, format_list
from secretariat.core.text_normalization import prefix_with_elision
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.members.rules import Gender, infer_gender


@dataclass(frozen=True, slots=True, kw_only=True)
class FormattedName:
    """Hold a name with its civility (« Mme Claire Aubert ») and the gender to agree with."""

    text: str
    gender: Gender = Gender.NONE
    office: str = field(default="", compare=False)  # « trésorière »; set for signers and the attendees of a board
    organisation: str = field(default="", compare=False)

    @property
    def member_text(self) -> str:
        """Return the name without a representative, for when any of an organisation's contacts may have acted."""
        return self.organisation or self.text

    @property
    def text_with_office(self) -> str:
        return f"{self.text} ({self.office})" if self.office else self.text


def build_formatted_name(name: str, civility: str = "", organisation: str = "") -> FormattedName:
    """Format a name with its civility and any organisation: « Abeille Data (Mme Claire Aubert) »."""
    gender = infer_gender(civility)
    person = f"{_format_civility(gender)}{name}" if name else ""
    if organisation and person:
        return FormattedName(text=f"{organisation} ({person})")
    return FormattedName(text=person or organisation, gender=gender if person else Gender.NONE)


def _format_civility(gender: Gender) -> str:
    if gender is Gender.NONE:
        return ""
    return (_("Mrs") if gender is Gender.WOMAN else _("Mr")) + NO_BREAK


def is_all_women(people: Iterable[FormattedName]) -> bool:
    """Return whether a list is non-empty and has only women, and so takes feminine agreement."""
    genders = [person.gender for person in people]
    return bool(genders) and all(gender is Gender.WOMAN for gender in genders)


def join_formatted_names(people: Sequence[FormattedName]) -> str:
    """Join names into a phrase such as « M. A, Mme B et M. C »."""
    return format_list([person.text for person in people])


def prefix_with_of(text: str) -> str:
    """Prefix a text with « of », or the contracted French « de »: « du président », « d’Abeille Data »."""
    if get_language() != "fr":
        return _("of {name}", name=text)
    return prefix_with_elision("de", text)


def prefix_with_to(text: str) -> str:
    """Prefix a French text with the contracted « à » (« au quart »); leave English unchanged."""
    if get_language() != "fr" or not text:
        return text
    lowered = text.casefold()
    for article, contracted in (("le ", "au "), ("les ", "aux ")):
        if lowered.startswith(article):
            return contracted + text[len(article) :]
    return f"à {text}"


def format_deciding_committee(kind: MeetingKind, body: str) -> str:
    """Name the group that decides, with its article: « l’assemblée », « le conseil d’administration »…"""
    if kind in ASSEMBLIES:
        return _("the assembly")
    if kind is MeetingKind.BOARD:
        return _("the board of directors")
    if kind is MeetingKind.BUREAU:
        return _("the executive committee")
    return _("the group “{name}”", name=body) if body else _("the commission")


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
    """Spell out a number up to 999 999 in French (TV-LET-01); otherwise, or in English, use digits."""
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
        return "premier" if number == 1 else _ORDINALS[number - 1] if number <= len(_ORDINALS) else f"{number}e"
    return {1: "first", 2: "second", 3: "third"}.get(number, f"{number}th")


def spell_fraction_with_article(fraction: Fraction) -> str:
    """Spell out a fraction with its French article, e.g. « les deux tiers »; unusual ones stay « 3/5 »."""
    words = format_fraction(fraction)
    if get_language() != "fr" or not words[0].isalpha() or words.startswith(("la ", "le ")):
        return words
    return f"le {words.removeprefix('un ')}" if words.startswith("un ") else f"les {words}"
