"""The blanks of the questions: what each offers, its words, and how statutes write it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from typing import Any

from secretariat.base.formats import fraction_words
from secretariat.base.i18n import N_, _, ngettext
from secretariat.meetings.statutes.rules import UNSAID, Blank, Value
from secretariat.meetings.writing.rules.numbers import the_fraction
from secretariat.meetings.writing.rules.people import of

_LETTERS = {
    1: "une?|une? seule?", 2: "deux", 3: "trois", 4: "quatre", 5: "cinq", 6: "six", 7: "sept", 8: "huit", 9: "neuf",
    10: "dix", 11: "onze", 12: "douze", 13: "treize", 14: "quatorze", 15: "quinze", 16: "seize", 18: "dix.huit",
    20: "vingt", 21: "vingt.et.un", 24: "vingt.quatre", 25: "vingt.cinq", 30: "trente", 45: "quarante.cinq",
    60: "soixante", 100: "cent", 200: "deux.cents?",
}  # fmt: skip
_SHARES = {
    "1/20": r"vingtieme|(?:5|cinq) ?(?:%|pour cent)",
    "1/10": r"dixieme|(?:10|dix) ?(?:%|pour cent)",
    "1/5": r"cinquieme|20 ?%",
    "1/4": r"quart|25 ?%",
    "1/3": "tiers",
    "1/2": r"moitie|50 ?%",
    "3/5": r"trois.cinquiemes|60 ?%",
    "2/3": "deux.tiers",
    "3/4": r"trois.quarts|75 ?%",
}
_USUAL_SHARES = ("1/20", "1/10", "1/5", "1/4", "1/3", "1/2")
_DAYS = (*range(1, 61), 90)
_PEOPLE = (*range(1, 101), *range(105, 501, 5), 1000)


def choice(names: str, options: Mapping[Any, tuple[str, str]]) -> Blank:
    """A blank with a few values, the usual one first, each with its words and its cue; ``names`` are spaced."""
    known = {value if isinstance(value, tuple) else (value,): said for value, said in options.items()}
    return Blank(
        names=tuple(names.split()),
        options=tuple(known),
        usual=next(iter(known)),
        is_closed=True,
        word=lambda value: _(known[value][0]),
        cue=lambda value: known[value][1],
    )


def _open(
    names: str, options: Iterable[Value], usual: Value, word: Callable[..., str], cue: Callable[..., str]
) -> Blank:
    return Blank(
        names=tuple(names.split()),
        options=tuple(options),
        usual=usual,
        word=lambda value: word(*value),
        cue=lambda value: cue(*value),
    )


def _number(count: Any, unit: str = "") -> str:
    """« 15 », « quinze », « quinze (15) », before a unit; nothing for what is no number."""
    if not isinstance(count, int) or not count:
        return ""
    return rf"(?:{count}|{_LETTERS.get(count, count)})(?: \([\w -]+\))?" + (f" {unit}" if unit else "")


def _days_cue(count: Any) -> str:
    """« vingt et un jours », « trois semaines »."""
    cue = _number(count, "jours?")
    return f"(?:{cue}|{_number(count // 7, 'semaines?')})" if cue and not count % 7 else cue


def _share_cue(share: str | None) -> str:
    if share not in _SHARES:
        return ""
    return rf"(?:(?:les?|la|une?|du|des|aux?) )?(?:{_SHARES[share]}|{share})"


def _the(share: str) -> str:
    return the_fraction(Fraction(share))


def _days(count: int) -> str:
    return ngettext("{count} day", "{count} days", count)


def _months(count: int) -> str:
    return ngettext("{count} month", "{count} months", count)


def delay(names: str, usual: int) -> Blank:
    """Days or months: the rules of both."""
    return _open(
        names,
        (*((days, 0) for days in _DAYS), *((0, months) for months in (1, 2, 3))),
        (usual, 0),
        lambda days, months: _months(months) if months else _days(days),
        lambda days, months: _number(months, "mois") if months else _days_cue(days),
    )


def days(name: str, usual: int) -> Blank:
    return _open(name, ((each,) for each in _DAYS), (usual,), _days, _days_cue)


def months(name: str) -> Blank:
    def cue(count: int) -> str:
        return _number(count, "mois") + ("" if count % 12 else "|" + _number(count // 12, "(?:ans?|annees?)"))

    return _open(name, ((each,) for each in (*range(1, 25), 36, 48, 60)), (6,), _months, cue)


AGE = _open(
    "standing_age",
    ((each,) for each in range(12, 26)),
    (18,),
    lambda count: ngettext("{count} year", "{count} years", count),
    lambda _count: "",
)
WITHIN = _open("held_within_months", ((each,) for each in range(1, 13)), (6,), _months, lambda _count: "")


def bound(name: str, usual: int | None) -> Blank:
    """A least or a greatest number of people."""
    options = ((each,) for each in (None, *_PEOPLE))
    return _open(name, options, (usual,), lambda count: _("none") if count is None else str(count), lambda _count: "")


def _quorum_word(share: str | None, is_strict: bool, is_plus_one: bool) -> str:
    if share is None:
        return _("whatever the number present")
    if is_plus_one:
        return _("half plus one")
    if is_strict:
        return _("more than {fraction}", fraction=fraction_words(Fraction(share)))
    return _("at least {fraction}", fraction=_the(share))


def _quorum_cue(share: str | None, is_strict: bool, is_plus_one: bool) -> str:
    if share is None:
        return "quel que soit le nombre|sans (?:condition de )?quorum|aucun quorum|pas de quorum"
    if is_plus_one:
        return r"(?:la )?moitie(?: des \w+(?: \w+)?)? plus une?"
    return "plus de la moitie" if is_strict else f"{_share_cue(share)}(?: au moins)?"


NO_QUORUM = (None, False, False)
_QUORUMS = (
    NO_QUORUM,
    *((share, False, False) for share in _USUAL_SHARES),
    ("1/2", True, False),
    ("1/2", True, True),
    *((share, False, False) for share in ("3/5", "2/3", "3/4")),
)


def quorum(usual: str) -> Blank:
    return _open("quorum quorum_is_strict quorum_plus_one", _QUORUMS, (usual, False, False), _quorum_word, _quorum_cue)


def share(names: str, usual: str) -> Blank:
    """A share of the members, or half of them plus one."""
    options = ((each, is_plus_one) for each, is_strict, is_plus_one in _QUORUMS if each and is_strict == is_plus_one)
    return _open(
        names,
        options,
        (usual, False),
        lambda each, is_plus_one: _("half plus one") if is_plus_one else _the(each),
        lambda *_value: "",
    )


def _majority_word(share: str | None, is_strict: bool) -> str:
    if share is None:
        return _("a simple majority")
    if Fraction(share) == 1:
        return _("unanimity")
    if is_strict and share == "1/2":
        return _("a majority")
    if is_strict:
        return _("more than {fraction}", fraction=fraction_words(Fraction(share)))
    return _("a majority {of_share}", of_share=of(_the(share)))


MORE_FOR = "plus de (?:voix |votes )?pour que de (?:voix |votes )?contre"


def _majority_cue(share: str | None, is_strict: bool) -> str:
    if share is None:
        return f"majorite (?:simple|relative)|{MORE_FOR}"
    if share == "1/1":
        return "unanimite"
    return "majorite(?: absolue)?" if is_strict else f"(?:majorite )?{_share_cue(share)}"


SIMPLE = (None, True)
_MAJORITIES = (("1/2", True), *((each, False) for each in ("3/5", "2/3", "3/4", "1/1", "1/4")))


def majority(names: str, usual: Value, *, may_be_simple: bool = True) -> Blank:
    return _open(names, (SIMPLE, *_MAJORITIES) if may_be_simple else _MAJORITIES, usual, _majority_word, _majority_cue)


def majority_base(name: str) -> Blank:
    return choice(
        name,
        {
            "expressed": (N_("votes cast"), "(?:suffrages|votes|voix) (?:valablement )?exprimee?s"),
            "present_and_represented": (
                N_("members present or represented"),
                "(?:presents|participants) (?:ou|et) representes",
            ),
            "present": (N_("members present"), "membres presents"),
            "voters": (N_("voters, abstentions included"), "votants"),
            "ballots": (N_("ballots, blank and null ones included"), ""),
            "roll": (N_("members on the roll"), "inscrits"),
            "consent": (N_("voters, with less than this share against"), ""),
        },
    )


def _gap_word(gap: int, within: int | None) -> str:
    if within:
        return _("within {days}", days=_days(within))
    return _("{days} later at least", days=_days(gap)) if gap else _("with no time set")


GAP = _open(
    "second_gap_days second_within_days",
    ((0, None), *((each, None) for each in _DAYS), *((0, each) for each in _DAYS)),
    (15, None),
    _gap_word,
    lambda gap, within: f"dans (?:les|un delai de) {_days_cue(within)}" if within else _days_cue(gap),
)


def _second_word(is_free: bool, share: str | None) -> str:
    if is_free:
        return _("whatever the number present")
    return _("with the same quorum") if share is None else _("with {share} of the members", share=_the(share))


SECOND = _open(
    "second_without_quorum second_quorum",
    ((True, None), *((False, each) for each in (*_USUAL_SHARES, None))),
    (True, None),
    _second_word,
    lambda is_free, each: _quorum_cue(None, False, False) if is_free else _share_cue(each),
)
PROXIES = _open(
    "max_proxies",
    ((each,) for each in (*range(1, 21), None)),
    (2,),
    lambda count: _("without limit") if count is None else ngettext("{count} proxy", "{count} proxies", count),
    lambda count: _number(count, "(?:pouvoirs?|procurations?|mandats?)"),
)


def _askers_word(count: int | None, share: str | None) -> str:
    if share is not None:
        return _("{of_share} of those present", of_share=of(_the(share)))
    return _("of nobody") if count is None else ngettext("of one member", "of {count} members", count)


ASKING = "demand|oppos|exig|reclam|requ[ei]|souhait"
BUT_ELECTIONS = r",? (?:excepte|sauf|hormis|a l'exception)\w* (?:(?:pour|de|des|les) |l')*(?:elections?|elire)"


def _askers_cue(count: int | None, share: str | None) -> str:
    return _number(count, "(?:des )?membres?") or _share_cue(share) or rf"a mains? levees?(?=\.|{BUT_ELECTIONS})"


NOBODY = (None, None)
ASKERS = _open(
    "secret_if_asked_by secret_if_asked_share",
    (*((each, None) for each in range(1, 11)), *((None, each) for each in (*_USUAL_SHARES, None))),
    (1, None),
    _askers_word,
    _askers_cue,
)
PROPOSERS = _open(
    "agenda_share",
    ((each,) for each in (None, *_USUAL_SHARES)),
    (None,),
    lambda each: _("any member") if each is None else _("{share} of the members", share=_the(each)),
    lambda _each: "",
)
UNTIL = _open(
    "agenda_days",
    ((each,) for each in range(31)),
    (7,),
    lambda count: _("until {days} before", days=_days(count)) if count else _("with no time set"),
    lambda _count: "",
)
BOARD_NOTICE = _open(
    "notice_days",
    ((each,) for each in (UNSAID, *range(1, 31))),
    (8,),
    lambda count: _("with no time set") if count is UNSAID else _("{days} after it is convened", days=_days(count)),
    _days_cue,
)


def _seats_cue(count: int | None, ways: str) -> str:
    return ways.format(_number(count)) if count else ""


LEAST = _open(
    "min_seats",
    ((each,) for each in (None, *range(1, 61))),
    (3,),
    lambda n: ngettext("{count} member at least", "{count} members at least", n) if n else _("some members"),
    lambda count: _seats_cue(count, "(?<=de ){0}(?= a )|{0}(?: membres)? au moins|au moins {0}"),
)
MOST = _open(
    "seats",
    ((each,) for each in (None, *range(1, 61))),
    (None,),
    lambda count: _("{count} at most", count=count) if count else _("with no maximum"),
    lambda count: _seats_cue(count, "(?<= a ){0}|{0}(?: membres)? au plus|au plus {0}"),
)


def _term_word(count: int | None) -> str:
    if not count:
        return _("for no set time")
    length = _months(count) if count % 12 else ngettext("{count} year", "{count} years", count // 12)
    return _("for {length}", length=length)


TERM = _open(
    "term_months",
    ((each,) for each in (12, 24, 36, 48, 60, 72, None)),
    (36,),
    _term_word,
    lambda count: _number(count // 12, "(?:ans?|annees?)") if count else "",
)
_LOTS = {2: N_("by halves"), 3: N_("by thirds"), 4: N_("by quarters"), None: N_("all at once")}
LOTS = _open(
    "lots",
    ((each,) for each in (None, 2, 3, 4)),
    (None,),
    lambda count: _(_LOTS[count]) if count in _LOTS else _("in {count} lots", count=count),
    lambda count: {2: "par moitie", 3: "par tiers", 4: "par quart"}.get(count, ""),
)
CLAUSE = Blank(names=("own_clause",), options=(), usual=("",), word=lambda value: str(value[0]))
