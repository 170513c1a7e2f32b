"""Resolve the statute rules in force for a kind of meeting on a date."""

from __future__ import annotations

import enum
import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import fields, replace
from datetime import date
from fractions import Fraction
from functools import lru_cache
from typing import Any, Protocol, TypeVar

import msgspec

from secretariat.core.date_arithmetic import add_months
from secretariat.core.structs import Struct
from secretariat.features.association.rules.enums import (
    ASSEMBLIES,
    BlankProxyPolicy,
    ConveningOrgan,
    EmptyCollegePolicy,
    HolderDeparturePolicy,
    MajorityBase,
    MeetingKind,
    NoticeMode,
    QuorumBase,
    TieBreak,
    VotingRightsCutoff,
)
from secretariat.features.association.rules.statute_parameters import PARAMETERS, PARAMETERS_BY_NAME, get_storage_kind

SINCE_ALWAYS = date(1901, 7, 1)
"""The start of the first statutes and first mandates: only a change has a real date. It is never shown."""

_ARTICLE_NUMBER = re.compile(r"\d|[IVXL]+\b")


def prefix_article_number(text: str) -> str:
    """Prefix an article number with « art. »; return any other text stripped but unchanged."""
    article = text.strip()
    return f"art.\u00a0{article}" if _ARTICLE_NUMBER.match(article) else article


class Statutes(Struct, frozen=True, kw_only=True):
    """Hold the statute rules that apply to one meeting; ``articles`` maps rule names to articles.

    ``max_proxies`` None means no limit (AG-15); ``quorum`` None means no quorum (AG-19). A vote needs the fraction
    ``majority`` of ``majority_base``, or more than that if strict (AG-24). ``unsaid`` names the rules that the
    association did not record, which take their legal defaults (docs/design/meetings.md#statutes).
    """

    # Convening
    notice_days: int = 15
    notice_months: int = 0
    notice_mode: NoticeMode = NoticeMode.CLEAR
    notice_by_email: bool = True
    convening_organ: ConveningOrgan = ConveningOrgan.PRESIDENT
    agenda_share: Fraction | None = None
    agenda_days: int = 0
    agenda_binds: bool = True
    held_within_months: int | None = None
    second_gap_days: int = 0
    second_within_days: int | None = None
    second_without_quorum: bool = False
    documents_days: int = 15
    candidacies_days: int = 0
    candidacies_months: int = 0
    proxies_days: int = 0
    own_clause: str = ""

    # Voting rights
    requires_up_to_date: bool = False
    reference_day: VotingRightsCutoff = VotingRightsCutoff.MEETING
    voting_seniority_months: int = 0
    organisations_vote: bool = True
    voting_age: int = 16
    guardian_votes: bool = True
    requires_attendance: bool = False
    one_vote_each: bool = False
    votes_by_college: bool = False
    empty_college: EmptyCollegePolicy = EmptyCollegePolicy.LOST

    # Quorum
    quorum: Fraction | None = None
    quorum_is_strict: bool = False
    quorum_plus_one: bool = False
    quorum_floor: int | None = None
    quorum_cap: int | None = None
    quorum_floor_halved: bool = False
    quorum_base: QuorumBase = QuorumBase.ROLL
    quorum_counts_represented: bool = True
    quorum_counts_remote: bool = False
    quorum_counts_advance: bool = False
    second_quorum: Fraction | None = None
    second_quorum_floor: int | None = None
    second_quorum_cap: int | None = None
    statutes_quorum: Fraction | None = None
    statutes_quorum_plus_one: bool = False
    dissolution_quorum: Fraction | None = None
    dissolution_quorum_plus_one: bool = False

    # Proxies
    proxies_allowed: bool = True
    max_proxies: int | None = None
    president_is_capped: bool = True
    proxies_members_only: bool = False
    proxies_carry_over: bool = True
    proxies_pass_on: bool = False
    blank_proxies: BlankProxyPolicy = BlankProxyPolicy.VOID
    holder_leaves: HolderDeparturePolicy = HolderDeparturePolicy.SUSPEND

    # Votes and majorities
    majority_base: MajorityBase = MajorityBase.EXPRESSED
    majority: Fraction | None = Fraction(1, 2)
    majority_is_strict: bool = True
    dissolution_majority: Fraction | None = None
    dissolution_majority_is_strict: bool = False
    dissolution_majority_base: MajorityBase = MajorityBase.EXPRESSED
    statutes_reserved: bool = False
    dissolution_reserved: bool = False
    casting_vote: bool = False
    statutes_vote_secret: bool = False
    minutes_approved: bool = False

    # Elections
    elections_are_secret: bool = False
    candidates_approved: bool = False
    first_round_is_absolute: bool = False
    tie_break: TieBreak = TieBreak.LOT
    candidates_up_to_date: bool = False
    standing_seniority_months: int = 0
    standing_age: int = 0
    max_successive_mandates: int | None = None
    barred_candidates_refused: bool = False
    has_board: bool = True
    co_option_allowed: bool = False
    absences_limit: int | None = None

    # Taking part at a distance
    remote_allowed: bool = False
    electronic_vote_allowed: bool = False
    postal_vote_allowed: bool = False
    advance_for_elections_only: bool = False
    advance_vote_prevails: bool = True

    # Risk warnings
    admissions_by_board: bool = False
    seats_per_organisation: int | None = None
    seats_per_group: int | None = None
    days_to_pay: int = 30

    articles: Mapping[str, str] = msgspec.field(default_factory=dict)
    unsaid: frozenset[str] = frozenset()

    def specifies(self, *names: str) -> bool:
        """Return whether the association recorded any of these rules; only then may documents cite it."""
        return not self.unsaid.issuperset(names)

    def with_blank_proxies(self, practice: BlankProxyPolicy | None) -> Statutes:
        """Return these rules completed by the association's practice for blank proxies, if they set none."""
        if practice is None or self.specifies("blank_proxies"):
            return self
        return replace(self, blank_proxies=practice, unsaid=self.unsaid - {"blank_proxies"})

    @property
    def sets_quorum(self) -> bool:
        return self.quorum is not None

    @property
    def sets_proxies(self) -> bool:
        """Return whether the statutes themselves provide for proxies; the default is not a rule."""
        return self.proxies_allowed and self.specifies("proxies_allowed", "max_proxies")

    @property
    def sets_notice(self) -> bool:
        """Return whether the statutes set a notice for the convocation; the advised one is not a rule."""
        return self.specifies("notice_days", "notice_months")

    def leaves_informal(self, kind: MeetingKind) -> bool:
        """Return whether these are the rules of a bureau, board or commission with no quorum, proxies or notice."""
        return kind not in ASSEMBLIES and not (self.sets_quorum or self.sets_proxies or self.sets_notice)

    @property
    def specifies_clear_days(self) -> bool:
        return self.notice_mode is NoticeMode.CLEAR and self.specifies("notice_mode")

    @property
    def assumes_clear_days(self) -> bool:
        """Return whether notice is counted in clear days only because the statutes are silent.

        Documents must not call them clear days in that case.
        """
        return self.notice_mode is NoticeMode.CLEAR and not self.specifies("notice_mode")

    @property
    def specifies_majority(self) -> bool:
        return self.specifies("majority", "majority_base", "majority_is_strict")

    def compute_notice_days(self, held_on: date) -> int:
        """Return the days of notice for a meeting on this date, converting calendar months to days."""
        return _days_before(held_on, self.notice_days, self.notice_months)

    def compute_candidacy_closing_days(self, held_on: date) -> int:
        """Return how many days before a meeting candidacies close; 0 if they stay open until the vote."""
        return _days_before(held_on, self.candidacies_days, self.candidacies_months)

    @property
    def allows_remote(self) -> bool:
        """Return whether attending by video is allowed; silent statutes do not forbid it."""
        return self.remote_allowed or not self.specifies("remote_allowed")

    @property
    def keeps_proxies(self) -> bool:
        """Return whether proxies hold at a second assembly, as their form says unless the statutes forbid it."""
        return self.proxies_carry_over or not self.specifies("proxies_carry_over")

    def for_second_meeting(self) -> Statutes:
        """Return the rules for a second meeting, with the quorum reduced or removed if so provided (AG-11)."""
        if not self.second_without_quorum and self.second_quorum is None:
            return self

        reduced = None if self.second_without_quorum else self.second_quorum
        rules = self._with_quorum(reduced, is_plus_one=False, source="second_quorum")
        return replace(
            rules,
            quorum_floor=self.second_quorum_floor,
            quorum_cap=self.second_quorum_cap,
            statutes_quorum=None,
            dissolution_quorum=None,
        )

    def for_statute_amendment(self) -> Statutes:
        """Return the rules for a vote that amends the statutes."""
        if self.statutes_quorum is None:
            return self
        return self._with_quorum(
            self.statutes_quorum, is_plus_one=self.statutes_quorum_plus_one, source="statutes_quorum"
        )

    def for_dissolution(self) -> Statutes:
        """Return the rules for a vote that dissolves or merges the association."""
        rules = self
        if self.dissolution_quorum is not None:
            rules = self._with_quorum(
                self.dissolution_quorum, is_plus_one=self.dissolution_quorum_plus_one, source="dissolution_quorum"
            )

        if self.dissolution_majority is None:
            return rules
        return replace(
            rules._with_article_of("majority", "dissolution_majority"),
            majority=self.dissolution_majority,
            majority_is_strict=self.dissolution_majority_is_strict,
            majority_base=self.dissolution_majority_base,
        )

    def _with_quorum(self, share: Fraction | None, *, is_plus_one: bool, source: str) -> Statutes:
        """Return a copy with another quorum, without floor or cap, which cites the article of the rule ``source``."""
        return replace(
            self._with_article_of("quorum", source),
            quorum=share,
            quorum_is_strict=is_plus_one,
            quorum_plus_one=is_plus_one,
            quorum_floor=None,
            quorum_cap=None,
        )

    def _with_article_of(self, name: str, source: str) -> Statutes:
        """Return a copy in which the rule ``name`` is specified and cites the article of the rule ``source``."""
        articles = {**self.articles, name: self.articles.get(source, "")}
        return replace(self, articles=_format_articles(articles), unsaid=self.unsaid - {name})

    def to_json(self) -> dict[str, Any]:
        """Return the rules as JSON-compatible values, as stored with a meeting once it is convened."""
        plain: dict[str, Any] = {
            statute_field.name: getattr(self, statute_field.name) for statute_field in fields(self)
        }
        plain["articles"] = dict(self.articles)
        plain["unsaid"] = sorted(self.unsaid)
        return {
            name: str(value) if isinstance(value, (enum.StrEnum, Fraction)) else value for name, value in plain.items()
        }

    @classmethod
    def from_json(cls, plain: Mapping[str, Any]) -> Statutes:
        """Rebuild the rules from :meth:`to_json` output; missing rules count as unspecified."""
        return cls._from_text(json.dumps(plain))

    @classmethod
    @lru_cache(32)
    def _from_text(cls, text: str) -> Statutes:
        """Parse the rules from JSON; cached because the attendance list reloads them at each arrival and vote."""
        plain = json.loads(text)
        values = {
            name: PARAMETERS_BY_NAME[name].deserialize(value)
            for name, value in plain.items()
            if name in PARAMETERS_BY_NAME
        }
        unsaid = frozenset(plain.get("unsaid", ())) | (PARAMETERS_BY_NAME.keys() - values.keys())
        return cls(**values, articles=_format_articles(plain.get("articles", {})), unsaid=unsaid)


def _days_before(held_on: date, days: int, months: int) -> int:
    return (held_on - add_months(held_on, -months)).days if months else days


class DatedParameter(Protocol):
    """Describe the attributes of a stored rule that :func:`resolve_statutes` needs."""

    @property
    def meeting_kind(self) -> MeetingKind: ...
    @property
    def name(self) -> str: ...
    @property
    def value(self) -> Any: ...
    @property
    def article(self) -> str: ...
    @property
    def effective_on(self) -> date: ...
    @property
    def is_silent(self) -> bool: ...


_Dated = TypeVar("_Dated", bound=DatedParameter)


def select_rules_in_force(parameters: Iterable[_Dated], kind: MeetingKind, on: date) -> dict[str, _Dated]:
    """Return, by name, the latest rule effective on a date for a meeting kind, silent rules included."""
    applicable = (
        rule
        for rule in parameters
        if rule.meeting_kind == get_storage_kind(kind, rule.name) and rule.effective_on <= on
    )
    return {rule.name: rule for rule in sorted(applicable, key=lambda rule: rule.effective_on)}


def resolve_statutes(parameters: Iterable[DatedParameter], kind: MeetingKind, on: date) -> Statutes:
    """Return the statute rules in force on a date for a kind of meeting.

    The latest version of each rule wins. Extraordinary and mixed assemblies inherit unspecified rules from the ordinary
    one; all other unspecified rules take their legal defaults.
    """
    recorded = tuple(parameters)
    layers = [kind]
    if kind in ASSEMBLIES and kind != MeetingKind.ORDINARY:
        layers.insert(0, MeetingKind.ORDINARY)

    rules: dict[str, DatedParameter] = {}
    for layer in layers:
        in_force = select_rules_in_force(recorded, layer, on)
        specified = {name: rule for name, rule in in_force.items() if not rule.is_silent}
        # An inherited qualifier is dropped when this layer redefines its main rule.
        rules = {name: rule for name, rule in rules.items() if PARAMETERS_BY_NAME[name].goes_with not in specified}
        rules |= {name: rule for name, rule in specified.items() if name in PARAMETERS_BY_NAME}

    values = {
        spec.name: spec.deserialize(rules[spec.name].value) if spec.name in rules else spec.default_for(kind)
        for spec in PARAMETERS
    }
    # Where the statutes allow video and say no more, those who attend by video count for the quorum.
    if "remote_allowed" in rules and "quorum_counts_remote" not in rules:
        values["quorum_counts_remote"] = values["remote_allowed"]

    articles = _format_articles({name: rule.article for name, rule in rules.items()})
    return Statutes(**values, articles=articles, unsaid=frozenset(values.keys() - rules.keys()))


def _format_articles(articles: Mapping[str, str]) -> dict[str, str]:
    return {name: prefix_article_number(article) for name, article in articles.items() if article.strip()}
