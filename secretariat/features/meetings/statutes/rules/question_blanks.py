"""Define the blanks of the interview: options, labels and patterns that find them in statutes.

Each blank follows the functions that word it and that find it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from typing import Any

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_fraction
from secretariat.features.meetings.minutes.rules.number_spelling import spell_fraction_with_article
from secretariat.features.meetings.statutes.rules.interview import UNSPECIFIED, BlankValue, SentenceBlank
from secretariat.features.meetings.text.name_formatting import prefix_with_of

_NUMBER_PATTERNS = {
    1: "une?|une? seule?", 2: "deux", 3: "trois", 4: "quatre", 5: "cinq", 6: "six", 7: "sept", 8: "huit", 9: "neuf",
    10: "dix", 11: "onze", 12: "douze", 13: "treize", 14: "quatorze", 15: "quinze", 16: "seize", 18: "dix.huit",
    20: "vingt", 21: "vingt.et.un", 24: "vingt.quatre", 25: "vingt.cinq", 30: "trente", 45: "quarante.cinq",
    60: "soixante", 100: "cent", 200: "deux.cents?",
}  # fmt: skip
_SHARE_PATTERNS = {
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


def build_choice_blank(names: str, options: Mapping[Any, tuple[str, str]]) -> SentenceBlank:
    """Build a blank from ``{value: (label, pattern)}``, default first; ``names`` is space-separated."""
    labels = {}
    patterns = {}
    for option, (label, pattern) in options.items():
        value = option if isinstance(option, tuple) else (option,)
        labels[value] = label
        patterns[value] = pattern

    return SentenceBlank(
        names=tuple(names.split()),
        options=tuple(labels),
        default=next(iter(labels)),
        is_closed=True,
        format_value=lambda value: _(labels[value]),
        cue=lambda value: patterns[value],
    )


def _list_options(values: Iterable[object]) -> list[BlankValue]:
    """List the options of a blank that sets a single rule."""
    return [(value,) for value in values]


def _build_open_blank(
    names: str,
    options: Iterable[BlankValue],
    default: BlankValue,
    format_value: Callable[..., str],
    cue: Callable[..., str] = lambda *_value: "",
) -> SentenceBlank:
    """Build a blank whose functions take one argument per rule. Without ``cue``, it is not searched in statutes."""
    return SentenceBlank(
        names=tuple(names.split()),
        options=tuple(options),
        default=default,
        format_value=lambda value: format_value(*value),
        cue=lambda value: cue(*value),
    )


def _build_number_pattern(count: object, unit: str = "") -> str:
    """Build a pattern for « 15 », « quinze » or « quinze (15) » and a unit; empty for a non-number."""
    if not isinstance(count, int) or not count:
        return ""
    words = _NUMBER_PATTERNS.get(count, count)
    pattern = rf"(?:{count}|{words})(?: \([\w -]+\))?"
    return f"{pattern} {unit}" if unit else pattern


def _build_days_pattern(count: object) -> str:
    """Build a pattern for a period in days or weeks: « vingt et un jours », « trois semaines »."""
    if not isinstance(count, int) or not count:
        return ""
    in_days = _build_number_pattern(count, "jours?")
    if count % 7:
        return in_days
    in_weeks = _build_number_pattern(count // 7, "semaines?")
    return f"(?:{in_days}|{in_weeks})"


def _build_share_pattern(share: str | None) -> str:
    if share not in _SHARE_PATTERNS:
        return ""
    return rf"(?:(?:les?|la|une?|du|des|aux?) )?(?:{_SHARE_PATTERNS[share]}|{share})"


def _format_share(share: str) -> str:
    return spell_fraction_with_article(Fraction(share))


def _format_days(count: int) -> str:
    return ngettext("{count} day", "{count} days", count)


def _format_months(count: int) -> str:
    return ngettext("{count} month", "{count} months", count)


def _format_years(count: int) -> str:
    return ngettext("{count} year", "{count} years", count)


def build_delay_blank(names: str, default: int) -> SentenceBlank:
    """Build a blank for a period in days or months; ``names`` holds the two rule names."""
    return _build_open_blank(
        names,
        (*((days, 0) for days in _DAYS), *((0, months) for months in (1, 2, 3))),
        (default, 0),
        lambda days, months: _format_months(months) if months else _format_days(days),
        lambda days, months: _build_number_pattern(months, "mois") if months else _build_days_pattern(days),
    )


def build_days_blank(name: str, default: int) -> SentenceBlank:
    """Build a sentence blank that sets a rule to a number of days."""
    return _build_open_blank(name, _list_options(_DAYS), (default,), _format_days, _build_days_pattern)


def build_months_blank(name: str) -> SentenceBlank:
    """Build a sentence blank that sets a rule to a number of months."""

    def cue(count: int) -> str:
        in_months = _build_number_pattern(count, "mois")
        if count % 12:
            return in_months
        return in_months + "|" + _build_number_pattern(count // 12, "(?:ans?|annees?)")

    return _build_open_blank(name, _list_options((*range(1, 25), 36, 48, 60)), (6,), _format_months, cue)


AGE = _build_open_blank("standing_age", _list_options(range(12, 26)), (18,), _format_years)
VOTING_AGE = _build_open_blank("voting_age", _list_options(range(19)), (16,), _format_years)
HELD_WITHIN = _build_open_blank("held_within_months", _list_options(range(1, 13)), (6,), _format_months)


def build_bound_blank(name: str, default: int | None) -> SentenceBlank:
    """Build a sentence blank for a minimum or maximum number of people."""
    options = _list_options((None, *_PEOPLE))
    return _build_open_blank(name, options, (default,), lambda count: _("none") if count is None else str(count))


def _format_quorum(share: str | None, is_strict: bool, is_plus_one: bool) -> str:
    if share is None:
        return _("whatever the number present")
    if is_plus_one:
        return _("half plus one")
    if is_strict:
        return _("more than {fraction}", fraction=format_fraction(Fraction(share)))
    return _("at least {fraction}", fraction=_format_share(share))


def _build_quorum_pattern(share: str | None, is_strict: bool, is_plus_one: bool) -> str:
    if share is None:
        return "quel que soit le nombre|sans (?:condition de )?quorum|aucun quorum|pas de quorum"
    if is_plus_one:
        return r"(?:(?:la )?moitie|50 ?%)(?: (?:des|de ses)(?: \w+){1,8}?)?,? ?\(?(?:plus |\+ ?)(?:une?|1)"
    return "plus de (?:la moitie|50 ?%)" if is_strict else f"{_build_share_pattern(share)}(?: au moins)?"


# A quorum is (share, whether it must be exceeded, whether it is worded « plus one »).
NO_QUORUM = (None, False, False)
_QUORUMS = (
    NO_QUORUM,
    *((share, False, False) for share in _USUAL_SHARES),
    ("1/2", True, False),
    ("1/2", True, True),
    *((share, False, False) for share in ("3/5", "2/3", "3/4")),
)


def build_quorum_blank(default: str) -> SentenceBlank:
    """Build the sentence blank for a quorum, with a default fraction such as ``"1/4"``."""
    return _build_open_blank(
        "quorum quorum_is_strict quorum_plus_one",
        _QUORUMS,
        (default, False, False),
        _format_quorum,
        _build_quorum_pattern,
    )


def build_share_blank(names: str, default: str) -> SentenceBlank:
    """Build a sentence blank for a fraction of the members, or half of them plus one."""
    # These are the shares of a quorum, except none and « more than half ».
    options = (
        (option, is_plus_one) for option, is_strict, is_plus_one in _QUORUMS if option and is_strict == is_plus_one
    )
    return _build_open_blank(
        names,
        options,
        (default, False),
        lambda option, is_plus_one: _("half plus one") if is_plus_one else _format_share(option),
    )


def _format_majority(share: str | None, is_strict: bool) -> str:
    if share is None:
        return _("a simple majority")
    if Fraction(share) == 1:
        return _("unanimity")
    if is_strict and share == "1/2":
        return _("a majority")
    if is_strict:
        return _("more than {fraction}", fraction=format_fraction(Fraction(share)))
    return _("a majority {of_share}", of_share=prefix_with_of(_format_share(share)))


MORE_FOR_PATTERN = "plus de (?:voix |votes )?pour que de (?:voix |votes )?contre"


def _build_majority_pattern(share: str | None, is_strict: bool) -> str:
    if share is None:
        return f"majorite (?:simple|relative)|{MORE_FOR_PATTERN}"
    if share == "1/1":
        return "unanimite"
    if is_strict:
        return "majorite(?: absolue)?"
    return f"(?:majorite (?:qualifiee )?(?:de )?)?{_build_share_pattern(share)}"


# A majority is (share, whether it must be exceeded).
SIMPLE_MAJORITY = (None, True)
_MAJORITIES = (("1/2", True), *((option, False) for option in ("3/5", "2/3", "3/4", "1/1", "1/4")))


def build_majority_blank(names: str, default: BlankValue, *, may_be_simple: bool = True) -> SentenceBlank:
    """Build the sentence blank for the majority that a decision requires."""
    return _build_open_blank(
        names,
        (SIMPLE_MAJORITY, *_MAJORITIES) if may_be_simple else _MAJORITIES,
        default,
        _format_majority,
        _build_majority_pattern,
    )


def build_majority_base_blank(name: str) -> SentenceBlank:
    """Build the sentence blank for the base of a majority, such as votes cast or members present."""
    return build_choice_blank(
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
            "consent": (N_("voters, if the votes against stay below this share"), ""),
        },
    )


def _format_second_delay(gap: int, within: int | None) -> str:
    if within:
        return _("within {days}", days=_format_days(within))
    return _("at least {days} later", days=_format_days(gap)) if gap else _("with no set time limit")


def _build_second_delay_pattern(gap: int, within: int | None) -> str:
    if within:
        return f"dans (?:les|un delai de) {_build_days_pattern(within)}"
    return _build_days_pattern(gap)


SECOND_MEETING_DELAY = _build_open_blank(
    "second_gap_days second_within_days",
    ((0, None), *((option, None) for option in _DAYS), *((0, option) for option in _DAYS)),
    (15, None),
    _format_second_delay,
    _build_second_delay_pattern,
)


def _format_second_quorum(is_free: bool, share: str | None) -> str:
    if is_free:
        return _("whatever the number present")
    return _("with the same quorum") if share is None else _("with {share} of the members", share=_format_share(share))


SECOND_MEETING_QUORUM = _build_open_blank(
    "second_without_quorum second_quorum",
    ((True, None), *((False, option) for option in (*_USUAL_SHARES, None))),
    (True, None),
    _format_second_quorum,
    lambda is_free, share: _build_quorum_pattern(*NO_QUORUM) if is_free else _build_share_pattern(share),
)
PROXIES = _build_open_blank(
    "max_proxies",
    _list_options((*range(1, 21), None)),
    (2,),
    lambda count: _("without limit") if count is None else ngettext("{count} proxy", "{count} proxies", count),
    lambda count: _build_number_pattern(count, "(?:pouvoirs?|procurations?|mandats?)"),
)


def _format_committee_proxies(is_allowed: bool, count: int | None) -> str:
    if not is_allowed:
        return _("no proxy")
    return _("any number of proxies") if count is None else ngettext("{count} proxy", "{count} proxies", count)


COMMITTEE_PROXIES = _build_open_blank(
    "proxies_allowed max_proxies",
    (*((True, count) for count in (1, 2, 3, None)), (False, UNSPECIFIED)),
    (True, 1),
    _format_committee_proxies,
)


def _format_requesters(count: int | None, share: str | None) -> str:
    if share is not None:
        return _("{of_share} of those present", of_share=prefix_with_of(_format_share(share)))
    return _("of the assembly itself") if count is None else ngettext("of one member", "of {count} members", count)


REQUEST_PATTERN = "demand|oppos|exig|reclam|requ[ei]|souhait"
EXCEPT_ELECTIONS_PATTERN = (
    r",? (?:excepte|sauf|hormis|a l'exception)\w* (?:(?:pour|de|des|les) |l')*(?:elections?|elire)"
)


def _build_requesters_pattern(count: int | None, share: str | None) -> str:
    return (
        _build_number_pattern(count, "(?:des )?membres?")
        or _build_share_pattern(share)
        or rf"a mains? levees?(?=\.|{EXCEPT_ELECTIONS_PATTERN})"
    )


NO_REQUESTERS = (None, None)
SECRET_BALLOT_REQUESTERS = _build_open_blank(
    "secret_if_asked_by secret_if_asked_share",
    (*((option, None) for option in range(1, 11)), *((None, option) for option in (*_USUAL_SHARES, None))),
    (1, None),
    _format_requesters,
    _build_requesters_pattern,
)
PROPOSERS = _build_open_blank(
    "agenda_share",
    _list_options((None, *_USUAL_SHARES)),
    (None,),
    lambda option: _("any member") if option is None else _("{share} of the members", share=_format_share(option)),
)
AGENDA_DEADLINE = _build_open_blank(
    "agenda_days",
    _list_options(range(31)),
    (7,),
    lambda count: _("until {days} before", days=_format_days(count)) if count else _("with no set time limit"),
)


def _format_board_notice(count: Any) -> str:
    if count is UNSPECIFIED:
        return _("with no set time limit")
    return _("{days} after it is convened", days=_format_days(count))


BOARD_NOTICE = _build_open_blank(
    "notice_days",
    _list_options((UNSPECIFIED, *range(1, 31))),
    (8,),
    _format_board_notice,
    _build_days_pattern,
)


def _build_seats_pattern(count: int | None, pattern: str) -> str:
    return pattern.format(_build_number_pattern(count)) if count else ""


MIN_SEATS = _build_open_blank(
    "min_seats",
    _list_options((None, *range(1, 61))),
    (3,),
    lambda n: ngettext("{count} member at least", "{count} members at least", n) if n else _("some members"),
    lambda count: _build_seats_pattern(count, "(?<=de ){0}(?= a )|{0}(?: membres)? au moins|au moins {0}"),
)
MAX_SEATS = _build_open_blank(
    "seats",
    _list_options((None, *range(1, 61))),
    (None,),
    lambda count: _("{count} at most", count=count) if count else _("with no maximum"),
    lambda count: _build_seats_pattern(count, "(?<= a ){0}|{0}(?: membres)? au plus|au plus {0}"),
)


def _format_term(count: int | None) -> str:
    if not count:
        return _("for no fixed term")
    length = _format_months(count) if count % 12 else _format_years(count // 12)
    return _("for {length}", length=length)


TERM = _build_open_blank(
    "term_months",
    _list_options((12, 24, 36, 48, 60, 72, None)),
    (36,),
    _format_term,
    lambda count: _build_number_pattern(count // 12, "(?:ans?|annees?)") if count else "",
)
_LOTS = {2: N_("by halves"), 3: N_("by thirds"), 4: N_("by quarters"), None: N_("all at once")}
LOTS = _build_open_blank(
    "lots",
    _list_options((None, 2, 3, 4)),
    (None,),
    lambda count: _(_LOTS[count]) if count in _LOTS else _("in {count} groups", count=count),
    lambda count: {2: "par moitie", 3: "par tiers", 4: "par quart"}.get(count, ""),
)
CLAUSE = SentenceBlank(names=("own_clause",), options=(), default=("",), format_value=lambda value: str(value[0]))
