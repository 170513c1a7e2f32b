"""Define the blanks with which rules of the statutes are entered: the rules that each one sets, and its choices."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from typing import Any

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_fraction
from secretariat.core.structs import Struct
from secretariat.features.association.rules import PARAMETERS_BY_NAME, MeetingKind
from secretariat.features.meetings.minutes.rules.number_spelling import spell_fraction_with_article
from secretariat.features.meetings.text.name_formatting import prefix_with_of

UNSPECIFIED: Any = ...
"""The value of a rule that the statutes leave to the law."""
BlankValue = tuple[Any, ...]
"""The content of a blank: one stored value for each of its rules."""


class Blank(Struct, frozen=True):
    """Describe a choice that sets the rules ``names``. ``format_value`` takes one argument per rule."""

    names: tuple[str, ...]
    options: tuple[BlankValue, ...]
    format_value: Callable[..., str]
    is_closed: bool = False  # Only the listed options can be formatted.

    def to_rule_values(self, value: BlankValue) -> dict[str, Any]:
        return {name: part for name, part in zip(self.names, value, strict=True) if part is not UNSPECIFIED}

    def find_value(self, rule_values: Mapping[str, Any], kind: MeetingKind) -> BlankValue:
        """Return the value that shows these recorded rules, with the legal default for those that are missing."""
        recorded = tuple(rule_values.get(name, UNSPECIFIED) for name in self.names)
        if recorded in self.options:
            return recorded

        value = tuple(rule_values[name] if name in rule_values else _get_default(name, kind) for name in self.names)
        if value in self.options or not self.is_closed:
            return value
        return next(option for option in self.options if option[0] == value[0])


def _get_default(name: str, kind: MeetingKind) -> int | str | None:
    """Return the default of a rule as it would be stored."""
    default = PARAMETERS_BY_NAME[name].default_for(kind) if name in PARAMETERS_BY_NAME else None
    return default if default is None or isinstance(default, int) else str(default)


def _build_blank(names: str, options: Iterable[Any], format_value: Callable[..., str]) -> Blank:
    return Blank(tuple(names.split()), tuple(map(_to_blank_value, options)), format_value)


def _build_choice(names: str, labels: Mapping[Any, str]) -> Blank:
    by_value = {_to_blank_value(option): label for option, label in labels.items()}
    return Blank(tuple(names.split()), tuple(by_value), lambda *value: _(by_value[value]), is_closed=True)


def _to_blank_value(option: Any) -> BlankValue:
    return option if isinstance(option, tuple) else (option,)


def _format_share(share: str) -> str:
    return spell_fraction_with_article(Fraction(share))


def _format_days(count: int) -> str:
    return ngettext("{count} day", "{count} days", count)


def _format_months(count: int) -> str:
    return ngettext("{count} month", "{count} months", count)


def _format_quorum(share: str | None, is_strict: bool, is_plus_one: bool) -> str:
    if share is None:
        return _("whatever the number present")
    if is_plus_one:
        return _("half plus one")
    if is_strict:
        return _("more than {fraction}", fraction=format_fraction(Fraction(share)))
    return _("at least {fraction}", fraction=_format_share(share))


def _format_share_of_members(share: str, is_plus_one: bool) -> str:
    return _("{share} of the members", share=_("half plus one") if is_plus_one else _format_share(share))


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


def _format_proxy_limit(count: int | None) -> str:
    return _("any number of proxies") if count is None else ngettext("{count} proxy", "{count} proxies", count)


def _format_second_delay(gap: int, within: int | None) -> str:
    if within:
        return _("within {days}", days=_format_days(within))
    return _("at least {days} later", days=_format_days(gap)) if gap else _("with no set time limit")


def _format_second_quorum(is_free: bool, share: str | None) -> str:
    if is_free:
        return _("whatever the number present")
    return _("with the same quorum") if share is None else _("with {share} of the members", share=_format_share(share))


def _format_term(months: int | None) -> str:
    if not months:
        return _("for no fixed term")
    if months % 12:
        return _("for {length}", length=_format_months(months))
    return _("for {length}", length=ngettext("{count} year", "{count} years", months // 12))


def _format_lots(count: int | None) -> str:
    labels = {None: _("all at once"), 2: _("by halves"), 3: _("by thirds"), 4: _("by quarters")}
    return labels.get(count) or _("in {count} groups", count=count)


NO_QUORUM = (None, False, False)
SIMPLE_MAJORITY = (None, True)
NO_PROXIES = (False, UNSPECIFIED)

_DAYS = (*range(1, 61), 90)
_USUAL_SHARES = ("1/20", "1/10", "1/5", "1/4", "1/3", "1/2", "3/5", "2/3", "3/4")
_PERCENTAGES = (str(Fraction(percent, 100)) for percent in range(1, 100))
_RARE_SHARES = ("1/8", "1/7", "1/6", *(share for share in _PERCENTAGES if share not in _USUAL_SHARES))
SHARES = (*_USUAL_SHARES, *_RARE_SHARES)
_SPECIAL_QUORUMS = (
    *((share, False) for share in _USUAL_SHARES),
    ("1/2", True),
    *((share, False) for share in _RARE_SHARES),
)
_MAJORITIES = (
    ("1/2", True),
    *((share, False) for share in ("3/5", "2/3", "3/4", "1/1", "1/4")),
    *((share, False) for share in _RARE_SHARES if Fraction(share) > Fraction(1, 2)),
)
_MAJORITY_BASES = {
    "expressed": N_("votes cast"),
    "present_and_represented": N_("members present or represented"),
    "present": N_("members present"),
    "voters": N_("voters, abstentions included"),
    "ballots": N_("ballots, blank and null ones included"),
    "roll": N_("members on the roll"),
    "consent": N_("voters, if the votes against stay below this share"),
}
_ASSEMBLY_KINDS = {True: N_("at an extraordinary assembly"), False: N_("at any assembly")}
_PERMISSIONS = {True: N_("is allowed"), False: N_("is not allowed")}

NOTICE_DELAY = _build_blank(
    "notice_days notice_months",
    (*((days, 0) for days in _DAYS), *((0, months) for months in (1, 2, 3))),
    lambda days, months: _format_months(months) if months else _format_days(days),
)
NOTICE_MODE = _build_choice(
    "notice_mode",
    {UNSPECIFIED: N_("with no further detail"), "clear": N_("in clear days"), "calendar": N_("in calendar days")},
)
VOTERS = _build_choice(
    "requires_up_to_date", {True: N_("the members whose dues are paid"), False: N_("all the members")}
)
DUES_DAY = _build_choice(
    "reference_day",
    {
        UNSPECIFIED: N_("with no further detail"),
        "meeting": N_("on the day of the assembly"),
        "convocation": N_("on the day of the convocation"),
        "month_before": N_("more than a month before"),
        "fixed": N_("on a day chosen for each assembly"),
    },
)
QUORUM = _build_blank(
    "quorum quorum_is_strict quorum_plus_one",
    (
        NO_QUORUM,
        *((share, False, False) for share in _USUAL_SHARES),
        ("1/2", True, False),
        ("1/2", True, True),
        *((share, False, False) for share in _RARE_SHARES),
    ),
    _format_quorum,
)
QUORUM_BASE = _build_choice(
    "quorum_base",
    {"roll": N_("members"), "roll_up_to_date": N_("members up to date"), "votes": N_("votes of the roll")},
)
QUORUM_PRESENCE = _build_choice(
    "quorum_counts_represented", {True: N_("present or represented"), False: N_("present in person")}
)
PROXY_HOLDER = _build_choice(
    "proxies_allowed proxies_members_only",
    {
        (True, True): N_("another member"),
        (True, False): N_("anyone they choose"),
        NO_PROXIES: N_("nobody (proxies are not allowed)"),
    },
)
PROXY_LIMIT = _build_blank("max_proxies", (*range(1, 21), None), _format_proxy_limit)
MAJORITY = _build_blank("majority majority_is_strict", (SIMPLE_MAJORITY, *_MAJORITIES), _format_majority)
MAJORITY_BASE = _build_choice("majority_base", _MAJORITY_BASES)
HAS_BOARD = _build_choice("has_board", {True: N_("The board is elected"), False: N_("There is no board")})
TERM = _build_blank("term_months", (12, 24, 36, 48, 60, 72, None), _format_term)
LOTS = _build_blank("lots", (None, 2, 3, 4), _format_lots)

AMENDING_ASSEMBLY = _build_choice("statutes_reserved", _ASSEMBLY_KINDS)
AMENDMENT_QUORUM = _build_blank("statutes_quorum statutes_quorum_plus_one", _SPECIAL_QUORUMS, _format_share_of_members)
DISSOLVING_ASSEMBLY = _build_choice("dissolution_reserved", _ASSEMBLY_KINDS)
DISSOLUTION_QUORUM = _build_blank(
    "dissolution_quorum dissolution_quorum_plus_one", _SPECIAL_QUORUMS, _format_share_of_members
)
DISSOLUTION_MAJORITY = _build_blank(
    "dissolution_majority dissolution_majority_is_strict", _MAJORITIES, _format_majority
)
DISSOLUTION_MAJORITY_BASE = _build_choice("dissolution_majority_base", _MAJORITY_BASES)
SECOND_DELAY = _build_blank(
    "second_gap_days second_within_days",
    ((0, None), *((days, None) for days in _DAYS), *((0, days) for days in _DAYS)),
    _format_second_delay,
)
SECOND_QUORUM = _build_blank(
    "second_without_quorum second_quorum",
    ((True, None), *((False, share) for share in (None, *SHARES))),
    _format_second_quorum,
)
VIDEO = _build_choice(
    "remote_allowed quorum_counts_remote",
    {
        (True, True): N_("count as present"),
        (True, False): N_("vote, and do not count for the quorum"),
        (False, False): N_("may not attend"),
    },
)
ONLINE_VOTING = _build_choice("electronic_vote_allowed", _PERMISSIONS)
POSTAL_VOTING = _build_choice("postal_vote_allowed", _PERMISSIONS)
ONLINE_QUORUM = _build_choice(
    "quorum_counts_advance", {True: N_("count for the quorum"), False: N_("do not count for the quorum")}
)
CASTING_VOTE = _build_choice("casting_vote", {True: N_("decides"), False: N_("does not break the tie")})
