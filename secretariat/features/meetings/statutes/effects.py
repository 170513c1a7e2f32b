"""Compute and word the effects of the statutes on an assembly."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NO_BREAK, format_list, format_long_date
from secretariat.features.association.rules import BlankProxyPolicy, Statutes, Territory, compute_quorum_threshold
from secretariat.features.meetings.planning.rules.deadlines import compute_earliest_second_meeting
from secretariat.features.meetings.rules.convocation import compute_convocation_deadline
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from secretariat.features.meetings.statutes.rows import StatuteEffect
from secretariat.features.meetings.statutes.rules.fill_in_blank_sentences import BLANK_PROXY, CONVENER
from secretariat.features.meetings.statutes.rules.question_blanks import SECRET_BALLOT_REQUESTERS
from secretariat.features.meetings.text.majorities import format_majority
from secretariat.features.meetings.text.meeting_phrases import join_clauses
from secretariat.features.meetings.text.notice_periods import append_safety_day, format_notice_period
from secretariat.features.meetings.text.quorum import format_quorum_bounds, format_quorum_share

# Any other effect has the key of its question.
_QUESTION_BY_EFFECT = {"proxies": "cap", "extraordinary": "extraordinary_quorum", "board": "board_meeting"}


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesScenario:
    """Hold an assembly's ordinary and extraordinary rules and rolls, and the board's rules and size."""

    held_on: date
    territory: Territory
    ordinary: Statutes
    extraordinary: Statutes
    board: Statutes
    roll: Sequence[RollEntry]
    extraordinary_roll: Sequence[RollEntry]
    board_count: int


def compute_statute_effects(scenario: StatutesScenario) -> dict[str, StatuteEffect]:
    """Compute the notice, quorums, majorities and other effects of the statutes, by effect key."""
    extra = scenario.extraordinary
    second = scenario.ordinary if scenario.ordinary.quorum else scenario.extraordinary

    effects = (
        _describe_convener(scenario),
        _mark_always_shown(_describe_notice(scenario)),
        _mark_always_shown(_describe_voters(scenario)),
        _mark_always_shown(_describe_quorum("quorum", _("Quorum"), scenario.roll, scenario.ordinary)),
        _describe_second_meeting(scenario, second),
        _mark_always_shown(_describe_proxies(scenario.ordinary)),
        _mark_always_shown(_describe_majority("majority", _("A decision is taken"), scenario.ordinary)),
        _describe_secret_ballot(scenario.ordinary),
        _describe_advance_voting(scenario.ordinary),
        _describe_quorum(
            "extraordinary", _("Quorum of the extraordinary assembly"), scenario.extraordinary_roll, extra
        ),
        _describe_majority("change", _("The statutes are changed"), extra),
        _describe_board_quorum(scenario),
        _describe_vacancy(scenario.board),
    )
    return {effect.key: effect for effect in effects}


def _mark_always_shown(effect: StatuteEffect) -> StatuteEffect:
    return replace(effect, is_shown_always=True)


def _build_effect(key: str, title: str, value: str, detail: str, rules: Statutes, *names: str) -> StatuteEffect:
    """Build an effect, citing the article of the first named rule that has one."""
    article = next((rules.articles[name] for name in names if name in rules.articles), "")
    if detail and article:
        detail = f"{detail}{NO_BREAK}({article})"
    elif article:
        detail = article

    question = _QUESTION_BY_EFFECT.get(key, key)
    return StatuteEffect(
        key=key, title=title, value=value, detail=detail, question=question, is_law=not rules.specifies(*names)
    )


def _describe_convener(scenario: StatutesScenario) -> StatuteEffect:
    rules = scenario.ordinary
    request_rules = next((statutes for statutes in (rules, scenario.extraordinary) if statutes.request_share), None)

    detail = ""
    if request_rules is not None and request_rules.request_share is not None:
        members = compute_quorum_figures(scenario.roll, rules).member_count
        count = compute_quorum_threshold(members, request_rules.request_share, request_rules.request_plus_one)
        detail = ngettext("{count} member may demand an assembly", "{count} members may demand an assembly", count)

    convener = CONVENER.blanks["organ"].format_value((rules.convening_organ,))
    return _build_effect("convener", _("Convened by"), convener, detail, rules, "convening_organ")


def _describe_notice(scenario: StatutesScenario) -> StatuteEffect:
    limit = compute_convocation_deadline(scenario.held_on, scenario.ordinary, scenario.territory, scenario.held_on)
    detail = _("{notice} before", notice=format_notice_period(limit))
    if limit.is_advised:
        detail = _("{text} (recommended)", text=detail)
    else:
        detail = append_safety_day(detail, limit.is_cautious)
    return _build_effect(
        "notice",
        _("Sending deadline"),
        _format_day_without_year(limit.last_on),
        detail,
        scenario.ordinary,
        "notice_days",
    )


def _describe_voters(scenario: StatutesScenario) -> StatuteEffect:
    figures = compute_quorum_figures(scenario.roll, scenario.ordinary)
    detail = ""
    if figures.without_vote_count:
        detail = ngettext(
            "of {all} ({count} cannot vote)",
            "of {all} ({count} cannot vote)",
            figures.without_vote_count,
            all=figures.member_count,
        )
    if figures.vote_count != figures.voter_count:
        detail = join_clauses((detail, ngettext("{count} vote", "{count} votes", figures.vote_count)))

    value = ngettext("{count} member", "{count} members", figures.voter_count)
    names = (
        "requires_up_to_date",
        "voting_seniority_months",
        "organisations_vote",
        "requires_attendance",
        "voting_age",
    )
    return _build_effect("voters", _("Eligible voters"), value, detail, scenario.ordinary, *names)


def _describe_quorum(key: str, title: str, roll: Sequence[RollEntry], rules: Statutes) -> StatuteEffect:
    figures = compute_quorum_figures(roll, rules)
    if figures.threshold is None or figures.fraction is None:
        return _build_effect(key, title, _("no quorum"), "", rules, "quorum")

    count = figures.threshold
    if figures.counts_votes:
        value = ngettext("{count} vote", "{count} votes", count)
    else:
        value = ngettext("{count} member", "{count} members", count)

    detail = _("{share}, of {count}", share=format_quorum_share(figures), count=figures.base)
    is_fractional = figures.base * figures.fraction % 1 != 0
    if bounds := format_quorum_bounds(figures.floor, figures.cap):
        detail += bounds
    elif is_fractional and not figures.is_strict:
        detail += ", " + _("rounded up")

    return replace(
        _build_effect(key, title, value, detail, rules, "quorum"), share=min(1, count / max(figures.base, 1))
    )


def _describe_second_meeting(scenario: StatutesScenario, rules: Statutes) -> StatuteEffect:
    quorum = _describe_quorum("second", "", scenario.roll, rules.for_second_meeting())
    if rules.second_gap_days:
        detail = _(
            "from {day} on", day=_format_day_without_year(compute_earliest_second_meeting(scenario.held_on, rules))
        )
    else:
        detail = ""
    return _build_effect("second", _("Second assembly"), quorum.value, detail, rules, "second_without_quorum")


def _describe_proxies(rules: Statutes) -> StatuteEffect:
    if not rules.proxies_allowed:
        return _build_effect("proxies", _("Proxies"), _("none"), "", rules, "proxies_allowed")
    count = rules.max_proxies
    value = _("without limit") if count is None else _("{count} at most", count=count)
    allows_blank = rules.blank_proxies is not BlankProxyPolicy.VOID
    blank_rule = BLANK_PROXY.blanks["what"].format_value((rules.blank_proxies,))
    detail = _("blank proxy: {what}", what=blank_rule) if allows_blank else ""
    return _build_effect("proxies", _("Proxies"), value, detail, rules, "max_proxies")


def _describe_majority(key: str, title: str, rules: Statutes) -> StatuteEffect:
    detail = _("the president breaks a tie") if rules.casting_vote else ""
    return _build_effect(key, title, _("with {majority}", majority=format_majority(rules)), detail, rules, "majority")


def _describe_board_quorum(scenario: StatutesScenario) -> StatuteEffect:
    rules = scenario.board
    title = _("Quorum of the board")
    if rules.quorum is None or not scenario.board_count:
        value = _("no quorum") if rules.quorum is None else _("no members entered yet")
        return _build_effect("board", title, value, "", rules, "quorum")

    count = compute_quorum_threshold(scenario.board_count, rules.quorum, rules.quorum_is_strict)
    value = ngettext("{count} member", "{count} members", count)
    return _build_effect("board", title, value, _("of {count} in office", count=scenario.board_count), rules, "quorum")


def _describe_secret_ballot(rules: Statutes) -> StatuteEffect:
    count = rules.secret_if_asked_by
    share = rules.secret_if_asked_share
    if not count and not share:  # No article of the statutes applies.
        return _build_effect("secret", _("Secret ballot"), _("as the chair decides"), "", rules)
    value = _(
        "at the request {who}",
        who=SECRET_BALLOT_REQUESTERS.format_value((count, None if share is None else str(share))),
    )
    return _build_effect("secret", _("Secret ballot"), value, "", rules, "secret_if_asked_by", "secret_if_asked_share")


def _describe_advance_voting(rules: Statutes) -> StatuteEffect:
    methods = []
    if rules.electronic_vote_allowed:
        methods.append(_("online"))
    if rules.postal_vote_allowed:
        methods.append(_("by correspondence"))

    names = ("electronic_vote_allowed", "postal_vote_allowed")
    value = format_list(methods) or _("not provided for")
    return _build_effect("advance", _("Voting before the meeting"), value, "", rules, *names)


def _describe_vacancy(rules: Statutes) -> StatuteEffect:
    value = _("filled by the board") if rules.co_option_allowed else _("stays vacant until the assembly")
    return _build_effect("vacancy", _("Vacant seat"), value, "", rules, "co_option_allowed")


def _format_day_without_year(day: date) -> str:
    return format_long_date(day).removesuffix(f" {day.year}")
