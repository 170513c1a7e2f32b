"""What the counts of a resolution decide, in any way of voting, by head or by college."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from fractions import Fraction
from math import lcm

from secretariat.association.rules import EmptyCollege
from secretariat.base.i18n import N_
from secretariat.meetings.rules import Reason
from secretariat.meetings.voting.rules.colleges import decide_by_college
from secretariat.meetings.voting.rules.figures import Counted, Decision, Ranking, college_decision, decision_of
from secretariat.meetings.voting.rules.majority import Bases, MajorityRule, Tally, Verdict, decide
from secretariat.meetings.voting.rules.mentions import ranked
from secretariat.meetings.voting.rules.questions import Stage
from secretariat.meetings.voting.rules.words import Choice, Way

TOO_MANY_IN_FILE = N_(
    "Votes that came in a file: {counted}, of which {present} may still count. Take the file in again with “Replace”."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Scales:
    """How votes are weighed: by a rule over its bases, or by college where there are ``weights``."""

    rule: MajorityRule
    bases: Bases = field(default_factory=Bases)
    weights: Mapping[str, Fraction] | None = None
    empty: EmptyCollege = EmptyCollege.LOST


def by_college(counted: Iterable[Counted]) -> dict[str, Tally]:
    found: dict[str, Tally] = {}
    for each in counted:
        found[each.college] = found.get(each.college, Tally()) + each.tally
    return found


def decided(
    stage: Stage, counted: Iterable[Counted], scales: Scales, casting: Choice | None = None, settled: str = ""
) -> Decision:
    """What counts decide; raises ``WrongWeights`` for colleges without weights.

    ``casting`` is the chair's choice in a tie of for and against; ``settled`` the letter that the chair or a lot
    preferred among equal proposals, which is passed over when it is not one of them.
    """
    tallies = by_college(counted)
    if stage.way is Way.FOR_AGAINST:
        return _for_or_against(tallies, scales, casting)
    profiles = _profiles(stage, tallies, scales.weights)
    if stage.way is Way.VERSIONS:
        return _between_versions(stage, tallies, profiles, scales, settled)
    return _by_mentions(tallies, profiles, scales, settled)


def uneven(stage: Stage, counted: Iterable[Counted]) -> Reason | None:
    """Why mentions cannot be compared yet: each ballot judges every proposal, so that their sums are equal."""
    for each in counted if stage.way is Way.MENTIONS else ():
        for letter in stage.letters:
            missing = each.tally.expressed - sum(stage.profile(each.tally, letter))
            if missing == 1:
                return N_("Proposal {letter}: one vote is missing."), {"letter": letter}
            if missing:
                return N_("Proposal {letter}: {missing} votes are missing."), {"letter": letter, "missing": missing}
    return None


def _for_or_against(tallies: Mapping[str, Tally], scales: Scales, casting: Choice | None) -> Decision:
    if scales.weights is not None:
        return college_decision(decide_by_college(tallies, scales.weights, scales.rule, scales.empty, casting))
    return decision_of(decide(sum(tallies.values(), Tally()), scales.rule, scales.bases, casting))


def _profiles(
    stage: Stage, tallies: Mapping[str, Tally], weights: Mapping[str, Fraction] | None
) -> dict[str, tuple[int, ...]]:
    """The votes of each proposal; by college in whole parts, each college bringing its weight of them."""
    whole = sum(tallies.values(), Tally())
    if weights is not None:
        worth = {name: Fraction(weights.get(name, 0), each.expressed) for name, each in tallies.items() if each.boxes}
        parts = lcm(*(each.denominator for each in worth.values()))
        whole = Tally(
            boxes={
                box: sum(int(each * parts) * tallies[name].boxes.get(box, 0) for name, each in worth.items())
                for box in stage.boxes
            }
        )
    return {letter: stage.profile(whole, letter) for letter in stage.letters}


def _alone(letter: str, tallies: Mapping[str, Tally]) -> dict[str, Tally]:
    """One proposal before all others, so that the rule of a resolution applies to it."""
    found = {}
    for college, tally in tallies.items():
        own = tally.boxes.get(letter, 0)
        found[college] = replace(tally, boxes={}, for_count=own, against_count=tally.expressed - own)
    return found


def _as_counted(decision: Decision, tallies: Mapping[str, Tally]) -> Decision:
    """The colleges with the tallies that they really brought."""
    colleges = tuple(replace(each, tally=tallies.get(each.college, Tally())) for each in decision.by_college)
    return replace(decision, by_college=colleges)


def _between_versions(
    stage: Stage, tallies: Mapping[str, Tally], profiles: Mapping[str, tuple[int, ...]], scales: Scales, settled: str
) -> Decision:
    """The version that reaches the majority of the resolution; else another round between the first two.

    Whoever has as many votes as the second goes on with it. When no further round can narrow the choice, nothing is
    retained; but where a final vote follows, that one asks for the majority, and the first version goes to it.
    """
    order = "".join(sorted(profiles, key=profiles.__getitem__, reverse=True))
    level = "".join(letter for letter in order if profiles[letter] == profiles[order[0]])
    staying = "".join(letter for letter in stage.letters if profiles[letter] >= profiles[order[1]])
    is_last = len(order) == 2 or (stage.number > 1 and staying == stage.letters)
    rule = replace(scales.rule, has_casting_vote=scales.rule.has_casting_vote and is_last and len(level) > 1)
    if is_last and stage.question.has_final_vote:
        rule = replace(rule, fraction=None)
    is_settled = rule.has_casting_vote and settled in tuple(level)
    first = settled if is_settled else order[0]
    found = _for_or_against(_alone(first, tallies), replace(scales, rule=rule), Choice.FOR if is_settled else None)
    retained = first if found.is_adopted else ""
    if retained:
        staying = retained if stage.question.has_final_vote else ""
    elif is_last or found.verdict is Verdict.NOBODY:
        staying = ""
    ranking = Ranking(
        profiles=profiles,
        order=first + order.replace(first, ""),
        retained=retained,
        level=level if len(level) > 1 and any(profiles[first]) else "",
        staying=staying,
    )
    return replace(_as_counted(found, tallies), ranking=ranking, is_tie=bool(ranking.level))


def _by_mentions(
    tallies: Mapping[str, Tally], profiles: Mapping[str, tuple[int, ...]], scales: Scales, settled: str
) -> Decision:
    """The best majority mention; between perfect equals the chair's casting vote, or else a lot."""
    colleges = _as_counted(_for_or_against(_alone("", tallies), scales, None), tallies).by_college
    sums = {sum(each) for each in profiles.values()}
    is_whole = len(sums) == 1 and 0 not in sums
    order = ranked(profiles) if is_whole else "".join(profiles)
    level = "".join(letter for letter in order if is_whole and profiles[letter] == profiles[order[0]])
    retained = level if len(level) == 1 else settled if settled in tuple(level) else ""
    verdict = Verdict.REACHED if retained else Verdict.TIE if level else Verdict.NOBODY
    if retained and len(level) > 1 and scales.rule.has_casting_vote:
        verdict = Verdict.CASTING_FOR
    return Decision(
        is_adopted=bool(retained),
        verdict=verdict,
        base_count=sum(tallies.values(), Tally()).expressed,
        needed=0,
        score=None,
        is_tie=len(level) > 1,
        is_unanimous=False,
        awaits_casting=bool(level) and not retained,
        by_college=tuple(replace(each, share="") for each in colleges),
        ranking=Ranking(
            profiles=profiles,
            order=retained + "".join(letter for letter in order if letter != retained),
            retained=retained,
            level=level if len(level) > 1 else "",
        ),
    )
