"""Explain the effect of each statute rule for its current value."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Any, NamedTuple

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.features.association.rules import (
    MAJORITY_BASE_LABELS,
    NOTICE_MODE_LABELS,
    BlankProxyPolicy,
    ConveningOrgan,
    EmptyCollegePolicy,
    HolderDeparturePolicy,
    NoticeMode,
    ParameterType,
    QuorumBase,
    StatuteParameterSpec,
    Statutes,
    TieBreak,
    VotingRightsCutoff,
    compute_quorum_threshold,
)

QUORUM_FRACTIONS = tuple(Fraction(*pair) for pair in ((1, 10), (1, 5), (1, 4), (1, 3), (1, 2), (2, 3), (3, 4)))
_COMPUTED = (
    "quorum",
    "quorum_is_strict",
    "quorum_base",
    "notice_days",
    "notice_mode",
    "proxies_allowed",
    "max_proxies",
    "second_gap_days",
    "majority",
    "majority_is_strict",
    "majority_base",
    "admissions_watch",
    "proxies_watch",
)


def format_statute_value(parameter: StatuteParameterSpec, value: Any) -> str:
    """Format the value of a rule: « 15 », « oui », « un quart », « jours francs »."""
    if parameter.type is ParameterType.YES_NO:
        return _("yes") if value else _("no")
    if value is None:
        return _("none") if parameter.type is ParameterType.FRACTION else _("no limit")
    if parameter.type is ParameterType.FRACTION:
        return locale_formatting.format_fraction(Fraction(value))
    if parameter.type is ParameterType.WORD:
        return _(parameter.words[value])
    return str(value)


def has_explanation(parameter: StatuteParameterSpec) -> bool:
    """Return whether a rule has its own explanation. Other rules appear only in the questionnaire."""
    return any(
        parameter.name in names for names in (_COMPUTED, BOOLEAN_EXPLANATIONS, CHOICE_EXPLANATIONS, COUNT_EXPLAINERS)
    )


class RollSize(NamedTuple):
    """Hold the numbers of members with which the effect of a rule is illustrated."""

    members: int
    up_to_date: int


def explain_statute_rule(parameter: StatuteParameterSpec, statutes: Statutes, counts: RollSize) -> str:
    """Explain a rule with today's figures and its article: « Un quart au moins, soit 45 (art. 12) »."""
    text = _explain(parameter, statutes, counts)
    article = statutes.articles.get(parameter.name, "")
    return f"{text} ({article})" if article else text


def _explain(parameter: StatuteParameterSpec, statutes: Statutes, counts: RollSize) -> str:
    name = parameter.name
    if name in ("quorum", "quorum_is_strict", "quorum_base"):
        return explain_quorum_rule(statutes, counts)
    if name in ("notice_days", "notice_mode"):
        days = statutes.notice_days
        text = ngettext(
            "Convocations are sent at least {count} day before the meeting",
            "Convocations are sent at least {count} days before the meeting",
            days,
        )
        if statutes.notice_mode is NoticeMode.CLEAR:
            return _("{said}, neither the day of sending nor the day of the meeting being counted", said=text)
        return f"{text} ({_(NOTICE_MODE_LABELS[statutes.notice_mode]).lower()})"
    if name == "requires_up_to_date" and statutes.requires_up_to_date:
        return ngettext(
            "Only members up to date with their dues vote ({count} today)",
            "Only members up to date with their dues vote ({count} today)",
            counts.up_to_date,
        )
    if name in ("proxies_allowed", "max_proxies"):
        if not statutes.proxies_allowed:
            return _("Nobody may vote on behalf of another member")
        if statutes.max_proxies is None:
            return _("A person may hold any number of proxies")
        return ngettext(
            "A person holds {count} proxy at most", "A person holds {count} proxies at most", statutes.max_proxies
        )
    if name == "second_gap_days":
        return ngettext(
            "A second meeting is held {count} day later at the earliest",
            "A second meeting is held {count} days later at the earliest",
            statutes.second_gap_days,
        )
    value = getattr(statutes, name)
    if name in ("majority", "majority_is_strict", "majority_base"):
        base = _(MAJORITY_BASE_LABELS[statutes.majority_base])
        return f"{explain_majority_rule(statutes)} ({base[:1].lower()}{base[1:]})"
    if name in ("admissions_watch", "proxies_watch"):
        return explain_warning_threshold(name, value, counts)
    if name in BOOLEAN_EXPLANATIONS:
        return _(BOOLEAN_EXPLANATIONS[name][0 if value else 1])
    if name in CHOICE_EXPLANATIONS:
        return _(CHOICE_EXPLANATIONS[name][value])
    return COUNT_EXPLAINERS[name](value)


def explain_quorum_rule(statutes: Statutes, counts: RollSize) -> str:
    """Explain the quorum with today's member count: « Un quart au moins, soit 45 sur 178 »."""
    if statutes.quorum is None:
        return _("There is no quorum: the meeting may decide however many are present")
    base = counts.up_to_date if statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE else counts.members
    needed = compute_quorum_threshold(base, statutes.quorum, statutes.quorum_is_strict)
    fraction_text = locale_formatting.format_fraction(statutes.quorum)
    fraction_text = fraction_text[:1].upper() + fraction_text[1:]
    if statutes.quorum_is_strict:
        return _(
            "More than {fraction}, that is {count} of {base}", fraction=fraction_text.lower(), count=needed, base=base
        )
    return _("{fraction} at least, that is {count} of {base}", fraction=fraction_text, count=needed, base=base)


# By rule name: (explanation if true, explanation if false).
BOOLEAN_EXPLANATIONS: Mapping[str, tuple[str, str]] = {
    "second_without_quorum": (
        N_("If the quorum is not reached, the second meeting may decide however many are present"),
        N_("The second meeting needs the same quorum as the first"),
    ),
    "requires_up_to_date": (
        N_("Only members up to date with their dues vote"),
        N_("All members vote, even if their dues are unpaid"),
    ),
    "votes_by_college": (
        N_("Votes are counted by college, using the weights set in “Categories and colleges”"),
        N_("All votes are counted together"),
    ),
    "quorum_counts_represented": (
        N_("A member represented by a proxy counts for the quorum"),
        N_("Members represented by a proxy do not count towards the quorum"),
    ),
    "quorum_counts_remote": (
        N_("Members connected by video count for the quorum"),
        N_("Members attending by video do not count towards the quorum"),
    ),
    "quorum_counts_advance": (
        N_("A member who voted at least once online or by post counts towards the quorum of the whole meeting"),
        N_("A vote cast in advance counts in the result, but not towards the quorum"),
    ),
    "president_is_capped": (
        N_("The limit on proxies also applies to the president"),
        N_("The president may hold any number of proxies"),
    ),
    "proxies_members_only": (
        N_("A proxy given to somebody who is not a member is refused"),
        N_("A member may be represented by a non-member"),
    ),
    "proxies_pass_on": (
        N_("An absent holder may pass proxies on, if the proxies allow it"),
        N_("A proxy counts only if its holder is present"),
    ),
    "casting_vote": (
        N_("On a tie, the side that the chair voted for wins"),
        N_("On a tie, the proposal is not adopted"),
    ),
    "elections_are_secret": (
        N_("Elections are by secret ballot, and only the list of voters is kept"),
        N_("Persons may be elected by show of hands"),
    ),
    "minutes_approved": (
        N_("Signed minutes are sealed after the next meeting approves them"),
        N_("Minutes are sealed as soon as they are signed"),
    ),
    "candidates_approved": (
        N_("The best-placed candidates are elected if they have more yes than no votes"),
        N_("Voters choose names among the candidates"),
    ),
    "first_round_is_absolute": (
        N_("An absolute majority is needed in the first round, and the most votes in the second"),
        N_("The candidates with the most votes are elected in the first round"),
    ),
    "candidates_up_to_date": (
        N_("A member with unpaid dues cannot be a candidate"),
        N_("A member may be a candidate even with unpaid dues"),
    ),
    "barred_candidates_refused": (
        N_("A candidacy that breaks the rules (deadline, seniority, number of terms) is refused"),
        N_("A candidacy that breaks the rules is flagged, and the meeting decides"),
    ),
    "remote_allowed": (
        N_("Members may attend by video, and their connection times are recorded"),
        N_("Members must attend in person"),
    ),
    "electronic_vote_allowed": (
        N_("The results of an electronic vote may be imported"),
        N_("Electronic voting is not allowed"),
    ),
    "postal_vote_allowed": (
        N_("Votes received by post are counted"),
        N_("Votes received by post are not counted"),
    ),
    "advance_vote_prevails": (
        N_("If a member voted in advance, their proxy is cancelled"),
        N_("A proxy prevails over a vote cast in advance"),
    ),
    "admissions_by_board": (
        N_("A member votes only if the date of their admission by the board is recorded"),
        N_("A new member is admitted as soon as they join"),
    ),
}
CHOICE_EXPLANATIONS: Mapping[str, Mapping[Any, str]] = {
    "convening_organ": {
        ConveningOrgan.PRESIDENT: N_("The president convenes and signs the convocations"),
        ConveningOrgan.SECRETARY: N_("The secretary convenes the meeting"),
        ConveningOrgan.BUREAU: N_("The bureau convenes the meeting"),
        ConveningOrgan.BOARD: N_("The board convenes the meeting"),
        ConveningOrgan.MEMBERS: N_("Members may ask for a meeting themselves"),
    },
    "reference_day": {
        VotingRightsCutoff.CONVOCATION: N_("To vote, members must have paid by the day of the convocation"),
        VotingRightsCutoff.MEETING: N_("To vote, members must have paid by the day of the meeting"),
        VotingRightsCutoff.MONTH_BEFORE: N_("To vote, members must have paid more than a month before the meeting"),
        VotingRightsCutoff.FIXED: N_("To vote, members must have paid by the date set for each meeting"),
    },
    "empty_college": {
        EmptyCollegePolicy.LOST: N_("The weight of a college in which nobody voted is lost"),
        EmptyCollegePolicy.REDISTRIBUTED: N_("The weight of a college in which nobody voted goes to the others"),
    },
    "blank_proxies": {
        BlankProxyPolicy.VOID: N_("A proxy without a holder is not counted"),
        BlankProxyPolicy.TO_PRESIDENT: N_("A proxy without a holder goes to the president"),
        BlankProxyPolicy.SHARED: N_("Proxies without a holder are shared among those present"),
    },
    "holder_leaves": {
        HolderDeparturePolicy.LAPSE: N_("When a holder leaves, the proxies held no longer count"),
        HolderDeparturePolicy.SUSPEND: N_("When a holder leaves, their proxies count again when they return"),
        HolderDeparturePolicy.PASS_ON: N_("When a holder leaves, their proxies may be given to someone else present"),
    },
    "tie_break": {
        TieBreak.OLDEST: N_("In case of a tie, the oldest candidate is elected"),
        TieBreak.LONGEST_MEMBER: N_("In case of a tie, the longest-standing member is elected"),
        TieBreak.LOT: N_("In case of a tie, lots are drawn"),
    },
}


def documents_days(days: int) -> str:
    """Return a sentence on how many days before a meeting its documents must be available."""
    return ngettext(
        "Documents are available to members {count} day before the meeting",
        "Documents are available to members {count} days before the meeting",
        days,
    )


def candidacies_days(days: int) -> str:
    """Return a sentence on how many days before a meeting candidacies close."""
    return ngettext(
        "Candidacies close {count} day before the meeting", "Candidacies close {count} days before the meeting", days
    )


def proxies_days(days: int) -> str:
    """Return a sentence on how many days before a meeting proxies must arrive."""
    if not days:
        return _("Proxies are accepted until the meeting opens")
    return ngettext(
        "Proxies must be received {count} day before the meeting",
        "Proxies must be received {count} days before the meeting",
        days,
    )


def voting_seniority_months(months: int) -> str:
    """Return a sentence on the months of membership needed to vote."""
    if not months:
        return _("A member votes from the first day")
    return ngettext(
        "A member votes after {count} month of membership", "A member votes after {count} months of membership", months
    )


def standing_seniority_months(months: int) -> str:
    """Return a sentence on the months of membership needed to stand for election."""
    if not months:
        return _("A member may stand from the first day")
    return ngettext(
        "A member may stand after {count} month of membership",
        "A member may stand after {count} months of membership",
        months,
    )


def secret_if_asked_by(count: int | None) -> str:
    """Return a sentence on how many people can demand a secret ballot."""
    if count is None:
        return _("Nobody can impose a secret ballot")
    return ngettext(
        "A secret ballot is held when {count} person asks for it",
        "A secret ballot is held when {count} persons ask for it",
        count,
    )


def max_successive_mandates(count: int | None) -> str:
    """Return a sentence on the limit of consecutive mandates."""
    if count is None:
        return _("A person may be re-elected any number of times")
    return ngettext(
        "A person may serve at most {count} consecutive term",
        "A person may serve at most {count} consecutive terms",
        count,
    )


def absences_limit(count: int | None) -> str:
    """Return a sentence on how many unexcused absences forfeit a board seat."""
    if count is None:
        return _("Absences never cost a seat")
    return ngettext(
        "A seat is lost after {count} absence without excuse",
        "A seat is lost after {count} absences without excuse",
        count,
    )


def seats_per_organisation(count: int | None) -> str:
    """Return a sentence on how many board seats one organisation may hold."""
    if count is None:
        return _("An organisation may hold any number of seats")
    return ngettext(
        "An organisation may hold at most {count} seat",
        "An organisation may hold at most {count} seats",
        count,
    )


def seats_per_group(count: int | None) -> str:
    """Return a sentence on how many board seats one group of companies may hold."""
    if count is None:
        return _("Companies of one group may hold any number of seats")
    return ngettext(
        "The companies of a group may hold at most {count} seat in total",
        "The companies of a group may hold at most {count} seats in total",
        count,
    )


def days_to_pay(days: int) -> str:
    """Return a sentence on how many days a member has to pay after a formal notice."""
    return ngettext(
        "After a formal notice, a member has {count} day to pay before they may be struck off",
        "After a formal notice, a member has {count} days to pay before they may be struck off",
        days,
    )


# Each function must have the name of the statute rule that it explains.
COUNT_EXPLAINERS: Mapping[str, Callable[[Any], str]] = {
    explain.__name__: explain
    for explain in (
        documents_days,
        candidacies_days,
        proxies_days,
        voting_seniority_months,
        standing_seniority_months,
        secret_if_asked_by,
        max_successive_mandates,
        absences_limit,
        seats_per_organisation,
        seats_per_group,
        days_to_pay,
    )
}


def explain_warning_threshold(name: str, share: Fraction | None, counts: RollSize) -> str:
    """Explain from how many new voters or proxies a warning is given, with today's member count."""
    if share is None:
        return _("No warning is shown")
    least = max(1, compute_quorum_threshold(counts.up_to_date, share, is_strict=False))
    if name == "admissions_watch":
        return ngettext(
            "A warning is shown if at least {count} voter joined in the last three months",
            "A warning is shown if at least {count} voters joined in the last three months",
            least,
        )
    return ngettext(
        "A warning is shown if one person holds at least {count} vote by proxy",
        "A warning is shown if one person holds at least {count} votes by proxy",
        least,
    )


def explain_majority_rule(statutes: Statutes) -> str:
    """Explain the required majority as a number of votes out of a hundred."""
    if statutes.majority is None:
        return _("The proposal with the most votes is adopted")
    least = compute_quorum_threshold(100, statutes.majority, statutes.majority_is_strict)
    return ngettext(
        "A proposal is adopted from {count} vote in favour out of a hundred",
        "A proposal is adopted from {count} votes in favour out of a hundred",
        least,
    )
