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
            "Convocations leave at least {count} day before the meeting",
            "Convocations leave at least {count} days before the meeting",
            days,
        )
        if statutes.notice_mode is NoticeMode.CLEAR:
            return _("{said}, neither the day of sending nor the day of the meeting being counted", said=text)
        return f"{text} ({_(NOTICE_MODE_LABELS[statutes.notice_mode]).lower()})"
    if name == "requires_up_to_date" and statutes.requires_up_to_date:
        return ngettext(
            "Only members up to date vote: {count} today",
            "Only members up to date vote: {count} today",
            counts.up_to_date,
        )
    if name in ("proxies_allowed", "max_proxies"):
        if not statutes.proxies_allowed:
            return _("Nobody votes for somebody else")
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
        return _("No quorum: the meeting decides whoever is present")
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
        N_("When the quorum fails, the second meeting decides whatever the number present"),
        N_("The second meeting needs the same quorum as the first"),
    ),
    "requires_up_to_date": (
        N_("Only members up to date with their dues vote"),
        N_("All members vote, whatever their dues"),
    ),
    "votes_by_college": (
        N_("Each college is counted apart, then weighed: the weights are in Categories and colleges"),
        N_("All votes are counted together"),
    ),
    "quorum_counts_represented": (
        N_("A member represented by a proxy counts for the quorum"),
        N_("Only those who take part themselves count for the quorum"),
    ),
    "quorum_counts_remote": (
        N_("Members connected by video count for the quorum"),
        N_("Only those in the room count for the quorum, with the members represented if the rule above says so"),
    ),
    "quorum_counts_advance": (
        N_("Who voted online or by post, on one vote at least, counts for the quorum of the whole meeting"),
        N_("A vote cast in advance is counted in the vote, never in the quorum"),
    ),
    "president_is_capped": (
        N_("The president holds no more proxies than anybody else"),
        N_("The president may hold any number of proxies"),
    ),
    "proxies_members_only": (
        N_("A proxy given to somebody who is not a member is refused"),
        N_("A member may be represented by somebody who is not one"),
    ),
    "proxies_pass_on": (
        N_("A holder who is represented passes the proxies on, where they allow it"),
        N_("A holder must be present: a proxy given to somebody represented does not count"),
    ),
    "casting_vote": (
        N_("On a tie, the side that the chair voted for wins"),
        N_("On a tie, the proposal is not adopted"),
    ),
    "elections_are_secret": (
        N_("Persons are elected by secret ballot: only who voted is kept, never for whom"),
        N_("Persons may be elected by show of hands"),
    ),
    "minutes_approved": (
        N_("Signed minutes wait for the next meeting to approve them, then they are sealed"),
        N_("Minutes are sealed as soon as they are signed"),
    ),
    "candidates_approved": (
        N_("A candidate needs more yes than no; the best placed take the seats"),
        N_("Voters choose names among the candidates"),
    ),
    "first_round_is_absolute": (
        N_("More than half of the votes cast elects at the first round, the most votes at the second"),
        N_("The most votes elect at the first round"),
    ),
    "candidates_up_to_date": (
        N_("Unpaid dues bar a candidacy, and are shown on the board page"),
        N_("Dues do not bar a candidacy"),
    ),
    "barred_candidates_refused": (
        N_("A candidacy that is late, or that seniority or earlier mandates bar, is refused when it is typed"),
        N_("A candidacy against the rules is shown with the reason: the meeting decides"),
    ),
    "remote_allowed": (
        N_("A member may take part by video: connection and disconnection are noted"),
        N_("Members take part in the room only"),
    ),
    "electronic_vote_allowed": (
        N_("The result file of an electronic vote may be taken in"),
        N_("No electronic vote is taken in"),
    ),
    "postal_vote_allowed": (
        N_("Votes received by post are counted"),
        N_("Votes received by post are not counted"),
    ),
    "advance_vote_prevails": (
        N_("Who voted in advance has voted: a proxy of the same member falls"),
        N_("A proxy prevails over a vote cast in advance"),
    ),
    "admissions_by_board": (
        N_("An active member needs the decision of the board and its day, or has no vote"),
        N_("Whoever joins is a member at once"),
    ),
}
CHOICE_EXPLANATIONS: Mapping[str, Mapping[Any, str]] = {
    "convening_organ": {
        ConveningOrgan.PRESIDENT: N_("The president convenes and signs the convocations"),
        ConveningOrgan.SECRETARY: N_("The secretary convenes"),
        ConveningOrgan.BUREAU: N_("The bureau convenes"),
        ConveningOrgan.BOARD: N_("The board convenes"),
        ConveningOrgan.MEMBERS: N_("Members may ask for a meeting themselves"),
    },
    "reference_day": {
        VotingRightsCutoff.CONVOCATION: N_("Who has paid by the day of the convocation votes"),
        VotingRightsCutoff.MEETING: N_("Who has paid by the day of the meeting votes"),
        VotingRightsCutoff.MONTH_BEFORE: N_("Who has paid more than a month before the meeting votes"),
        VotingRightsCutoff.FIXED: N_("Who has paid by the day chosen for the meeting votes"),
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
        HolderDeparturePolicy.SUSPEND: N_("When a holder leaves, the proxies held count again on the return"),
        HolderDeparturePolicy.PASS_ON: N_("When a holder leaves, the desk may give the proxies to somebody present"),
    },
    "tie_break": {
        TieBreak.OLDEST: N_("With as many votes, the oldest candidate is elected"),
        TieBreak.LONGEST_MEMBER: N_("With as many votes, the longest-standing member is elected"),
        TieBreak.LOT: N_("With as many votes, lots are drawn"),
    },
}


def documents_days(days: int) -> str:
    """Return a sentence on how many days before a meeting its documents must be available."""
    return ngettext(
        "The documents are at the members’ disposal {count} day before the meeting",
        "The documents are at the members’ disposal {count} days before the meeting",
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
        "Proxies reach the association {count} day before the meeting",
        "Proxies reach the association {count} days before the meeting",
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
        return _("A person may be elected again without a limit")
    return ngettext(
        "A person holds {count} mandate in a row at most: more are shown on the board page",
        "A person holds {count} mandates in a row at most: more are shown on the board page",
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
        "An organisation holds {count} seat at most: another one is refused",
        "An organisation holds {count} seats at most: another one is refused",
        count,
    )


def seats_per_group(count: int | None) -> str:
    """Return a sentence on how many board seats one group of companies may hold."""
    if count is None:
        return _("Companies of one group may hold any number of seats")
    return ngettext(
        "All companies of a group hold {count} seat at most: another one is refused",
        "All companies of a group hold {count} seats at most: another one is refused",
        count,
    )


def days_to_pay(days: int) -> str:
    """Return a sentence on how many days a member has to pay after a formal notice."""
    return ngettext(
        "A member who is given formal notice has {count} day to pay before the board may strike him off",
        "A member who is given formal notice has {count} days to pay before the board may strike him off",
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
        return _("No warning is given")
    least = max(1, compute_quorum_threshold(counts.up_to_date, share, is_strict=False))
    if name == "admissions_watch":
        return ngettext(
            "A warning is given from {count} voter who joined in the last three months",
            "A warning is given from {count} voters who joined in the last three months",
            least,
        )
    return ngettext(
        "A warning is given from {count} vote by proxy in one hand",
        "A warning is given from {count} votes by proxy in one hand",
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
