"""The rules that hold for one meeting, and how they are found for a day."""

from __future__ import annotations

import enum
import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, fields, replace
from datetime import date
from fractions import Fraction
from functools import lru_cache
from typing import Any, Protocol, TypeVar

from secretariat.association.rules.days import quorum_threshold
from secretariat.association.rules.parameters import PARAMETER_OF, PARAMETERS
from secretariat.association.rules.words import (
    ASSEMBLIES,
    BlankProxies,
    ConveningOrgan,
    EmptyCollege,
    HolderLeaves,
    MajorityBase,
    MeetingKind,
    NoticeMode,
    QuorumBase,
    ReferenceDay,
    TieBreak,
)
from secretariat.base.dates import add_months

_BARE_ARTICLE = re.compile(r"\d|[IVXL]+\b")


def article_name(typed: str) -> str:
    """« art. 12 » for « 12 »: whoever is asked for the article types its number; other wordings as they were typed."""
    article = typed.strip()
    return f"art.\u00a0{article}" if _BARE_ARTICLE.match(article) else article


@dataclass(frozen=True, slots=True, kw_only=True)
class Statutes:
    """The rules that hold for one meeting; ``articles`` gives the article of a rule by the rule's name.

    ``max_proxies`` None means as many as one likes (AG-15); ``quorum`` None means that there is none (AG-19).
    A majority is ``majority`` of ``majority_base``, « more than » it when strict (AG-24). ``unsaid`` names the rules
    that the association did not record: their values are those of the law (decision 046).
    """

    notice_days: int = 15
    notice_months: int = 0
    notice_mode: NoticeMode = NoticeMode.CLEAR
    notice_by_email: bool = True
    convening_organ: ConveningOrgan = ConveningOrgan.PRESIDENT
    request_share: Fraction | None = None
    request_plus_one: bool = False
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
    requires_up_to_date: bool = False
    reference_day: ReferenceDay = ReferenceDay.MEETING
    voting_seniority_months: int = 0
    organisations_vote: bool = True
    requires_attendance: bool = False
    one_vote_each: bool = False
    votes_by_college: bool = False
    empty_college: EmptyCollege = EmptyCollege.LOST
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
    proxies_allowed: bool = True
    max_proxies: int | None = None
    president_is_capped: bool = True
    proxies_members_only: bool = False
    proxies_carry_over: bool = False
    proxies_pass_on: bool = False
    blank_proxies: BlankProxies = BlankProxies.VOID
    holder_leaves: HolderLeaves = HolderLeaves.SUSPEND
    majority_base: MajorityBase = MajorityBase.EXPRESSED
    majority: Fraction | None = Fraction(1, 2)
    majority_is_strict: bool = True
    dissolution_majority: Fraction | None = None
    dissolution_majority_is_strict: bool = False
    dissolution_majority_base: MajorityBase = MajorityBase.EXPRESSED
    statutes_reserved: bool = False
    dissolution_reserved: bool = False
    casting_vote: bool = False
    secret_if_asked_by: int | None = None
    secret_if_asked_share: Fraction | None = None
    statutes_vote_secret: bool = False
    minutes_approved: bool = True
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
    remote_allowed: bool = False
    electronic_vote_allowed: bool = False
    postal_vote_allowed: bool = False
    advance_for_elections_only: bool = False
    advance_vote_prevails: bool = True
    admissions_by_board: bool = False
    seats_per_organisation: int | None = None
    seats_per_group: int | None = None
    days_to_pay: int = 30
    admissions_watch: Fraction | None = Fraction(1, 10)
    proxies_watch: Fraction | None = Fraction(1, 20)
    articles: Mapping[str, str] = field(default_factory=dict)
    unsaid: frozenset[str] = frozenset()

    def says(self, *names: str) -> bool:
        """Whether the association recorded one of these rules; only then may a paper give it as theirs."""
        return not self.unsaid.issuperset(names)

    @property
    def says_clear_days(self) -> bool:
        return self.notice_mode is NoticeMode.CLEAR and self.says("notice_mode")

    @property
    def counts_cautiously(self) -> bool:
        """Days of which nothing is said are counted as clear ones, and never called so."""
        return self.notice_mode is NoticeMode.CLEAR and not self.says("notice_mode")

    @property
    def says_majority(self) -> bool:
        return self.says("majority", "majority_base", "majority_is_strict")

    def notice_before(self, held_on: date) -> int:
        """The days of notice of a meeting, months being those of the calendar."""
        return _days_before(held_on, self.notice_days, self.notice_months)

    def candidacies_before(self, held_on: date) -> int:
        """How many days before a meeting candidacies close; none where they are taken until the vote."""
        return _days_before(held_on, self.candidacies_days, self.candidacies_months)

    def lets_connect(self, *, has_link: bool) -> bool:
        """Whether somebody comes in by video: silent statutes shut nobody out of a meeting convened with a link."""
        return self.remote_allowed or (has_link and not self.says("remote_allowed"))

    def askers_of_secrecy(self, present: int) -> int | None:
        """How many of those present impose a secret ballot; None where nobody does (AG-26)."""
        share = self.secret_if_asked_share
        return self.secret_if_asked_by if share is None else max(1, quorum_threshold(present, share, is_strict=False))

    def on_second_call(self) -> Statutes:
        """The rules of a second meeting: no quorum or a reduced one where they say so, else the same (AG-11)."""
        if not self.second_without_quorum and self.second_quorum is None:
            return self
        reduced = None if self.second_without_quorum else self.second_quorum
        rules = self._with_quorum(reduced, False, "second_quorum")
        return replace(
            rules,
            quorum_floor=self.second_quorum_floor,
            quorum_cap=self.second_quorum_cap,
            statutes_quorum=None,
            dissolution_quorum=None,
        )

    def to_change_statutes(self) -> Statutes:
        """The rules of a vote that changes the statutes."""
        if self.statutes_quorum is None:
            return self
        return self._with_quorum(self.statutes_quorum, self.statutes_quorum_plus_one, "statutes_quorum")

    def to_dissolve(self) -> Statutes:
        """The rules of a vote that dissolves the association or merges it."""
        rules = self
        if self.dissolution_quorum is not None:
            rules = self._with_quorum(self.dissolution_quorum, self.dissolution_quorum_plus_one, "dissolution_quorum")
        if self.dissolution_majority is None:
            return rules
        return replace(
            rules._taking("majority", "dissolution_majority"),
            majority=self.dissolution_majority,
            majority_is_strict=self.dissolution_majority_is_strict,
            majority_base=self.dissolution_majority_base,
        )

    def _with_quorum(self, share: Fraction | None, is_plus_one: bool, source: str) -> Statutes:
        return replace(
            self._taking("quorum", source),
            quorum=share,
            quorum_is_strict=is_plus_one,
            quorum_plus_one=is_plus_one,
            quorum_floor=None,
            quorum_cap=None,
        )

    def _taking(self, name: str, source: str) -> Statutes:
        """With the article of another rule for one that it replaces."""
        articles = {**self.articles, name: self.articles.get(source, "")}
        return replace(self, articles=_articles(articles), unsaid=self.unsaid - {name})

    def to_json(self) -> dict[str, Any]:
        """Plain values, as a meeting keeps them from its convocation on."""
        plain: dict[str, Any] = {each.name: getattr(self, each.name) for each in fields(self)}
        plain["articles"], plain["unsaid"] = dict(self.articles), sorted(self.unsaid)
        return {
            name: str(value) if isinstance(value, (enum.StrEnum, Fraction)) else value for name, value in plain.items()
        }

    @classmethod
    def from_json(cls, plain: Mapping[str, Any]) -> Statutes:
        """The rules that :meth:`to_json` wrote; of a rule that it did not know yet, nothing was said."""
        return cls._from_text(json.dumps(plain))

    @classmethod
    @lru_cache(32)
    def _from_text(cls, text: str) -> Statutes:
        """A sitting reads its rules again at each arrival and each vote."""
        plain = json.loads(text)
        values = {name: PARAMETER_OF[name].restore(value) for name, value in plain.items() if name in PARAMETER_OF}
        unsaid = frozenset(plain.get("unsaid", ())) | (PARAMETER_OF.keys() - values.keys())
        return cls(**values, articles=_articles(plain.get("articles", {})), unsaid=unsaid)


def _days_before(held_on: date, days: int, months: int) -> int:
    return (held_on - add_months(held_on, -months)).days if months else days


class DatedParameter(Protocol):
    """What :func:`resolve` reads of a stored parameter."""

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


def in_force(parameters: Iterable[_Dated], kind: MeetingKind, on: date) -> dict[str, _Dated]:
    """By name, the latest of what was recorded for one kind of meeting by a day, silences included."""
    ours = (each for each in parameters if each.meeting_kind == kind and each.effective_on <= on)
    return {each.name: each for each in sorted(ours, key=lambda each: each.effective_on)}


def resolve(parameters: Iterable[DatedParameter], kind: MeetingKind, on: date) -> Statutes:
    """The rules for a kind of meeting as they stood on a day.

    For each rule the latest one in force counts. What the statutes do not say of an extraordinary or mixed assembly
    is taken from the ordinary one; what they do not say at all, from the law.
    """
    recorded = tuple(parameters)
    found: dict[str, DatedParameter] = {}
    for layer in dict.fromkeys((MeetingKind.ORDINARY if kind in ASSEMBLIES else kind, kind)):
        said = {name: each for name, each in in_force(recorded, layer, on).items() if not each.is_silent}
        found = {name: each for name, each in found.items() if PARAMETER_OF[name].goes_with not in said}
        found |= {name: each for name, each in said.items() if name in PARAMETER_OF}
    values = {
        each.name: each.restore(found[each.name].value) if each.name in found else each.default_for(kind)
        for each in PARAMETERS
    }
    if "remote_allowed" in found and "quorum_counts_remote" not in found:  # who may take part by video is present
        values["quorum_counts_remote"] = values["remote_allowed"]
    articles = _articles({name: each.article for name, each in found.items()})
    return Statutes(**values, articles=articles, unsaid=frozenset(values.keys() - found.keys()))


def _articles(typed: Mapping[str, str]) -> dict[str, str]:
    return {name: article_name(each) for name, each in typed.items() if each.strip()}
