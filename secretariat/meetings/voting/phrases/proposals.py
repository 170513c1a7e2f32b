"""How a vote between versions or by mentions was decided, in the words of the window, the minutes and the commands."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from secretariat.base.formats import enumeration, percent
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import clauses, votes_text
from secretariat.meetings.voting.rules.figures import Decision, Figures, Ranking
from secretariat.meetings.voting.rules.majority import Tally, Verdict
from secretariat.meetings.voting.rules.mentions import majority_mention, parting, ranked
from secretariat.meetings.voting.rules.questions import Stage
from secretariat.meetings.voting.rules.words import Way

Told = Decision | Figures
"""What counts would decide, or did."""


def proposal_name(way: Way, letter: str) -> str:
    """« Version B », « Proposition A »."""
    return _("Proposal {letter}", letter=letter) if way is Way.MENTIONS else _("Version {letter}", letter=letter)


def letters_text(letters: Iterable[str]) -> str:
    """« B, C et D »."""
    return enumeration(list(letters))


def way_text(stage: Stage) -> str:
    """« Pour ou contre », « Entre 3 versions », « Par mentions »."""
    if stage.way is Way.VERSIONS:
        return _("Between {count} versions", count=len(stage.letters))
    if stage.is_final:
        return _("For or against version {letter}", letter=stage.letters)
    return _(stage.way.label)


def mention_of(stage: Stage, ranking: Ranking, letter: str) -> str:
    """The word of the majority mention of a proposal; empty without a vote."""
    profile = ranking.profiles[letter]
    return stage.question.mentions[majority_mention(profile)] if any(profile) else ""


def outcome_title(stage: Stage, told: Told) -> str:
    """« Version B retenue », « Aucune version n’a 35 voix », « A et B sont à égalité parfaite »."""
    ranking = told.ranking
    if ranking is None:
        return _("Resolution adopted") if told.is_adopted else _("Resolution rejected")
    if ranking.retained:
        return _("{proposal} retained", proposal=proposal_name(stage.way, ranking.retained))
    if stage.way is Way.MENTIONS:
        if ranking.level:
            return _("{letters} are perfectly equal", letters=letters_text(ranking.level))
        return _("No proposal is retained")
    if ranking.level and not ranking.staying:
        return _("{letters} have as many votes", letters=letters_text(ranking.level))
    if told.needed and told.verdict is not Verdict.NOBODY:
        return _("No version has {votes}", votes=votes_text(told.needed))
    return _("No version has the majority")


def others_text(tally: Tally) -> str:
    """« 4 abstentions, 1 blanc »: the votes that are not cast; empty without any."""
    said = (
        (ngettext("{count} abstention", "{count} abstentions", tally.abstention_count), tally.abstention_count),
        (ngettext("{count} blank", "{count} blank", tally.blank_count), tally.blank_count),
        (ngettext("{count} null", "{count} null", tally.null_count), tally.null_count),
    )
    return ", ".join(text for text, count in said if count)


def each_version(tally: Tally, letters: Iterable[str]) -> str:
    """« 9 pour A et 5 pour C »."""
    return enumeration([_("{count} for {letter}", count=tally.of(each), letter=each) for each in letters])


def counts_line(stage: Stage, tally: Tally) -> str:
    """« 9 pour A, 38 pour B et 5 pour C ; 4 abstentions »; by mentions how many votes judged."""
    if stage.way is Way.MENTIONS:
        return clauses((ngettext("{count} vote cast", "{count} votes cast", tally.expressed), others_text(tally)))
    return clauses((each_version(tally, stage.letters), others_text(tally)))


def share_of(ranking: Ranking, letter: str) -> str:
    """« 62,5 % »: what a version has of the votes weighed by college."""
    return percent(Fraction(sum(ranking.profiles[letter]), max(1, sum(map(sum, ranking.profiles.values())))))


def mention_steps(stage: Stage, told: Told) -> tuple[str, ...]:
    """How the best judged proposal was found, a sentence a step; empty until all have the same votes."""
    ranking = told.ranking
    if ranking is None or told.verdict is Verdict.NOBODY:
        return ()
    profiles, words = ranking.profiles, stage.question.mentions
    first, second = ranking.order[0], ranking.order[1]
    best, whole = majority_mention(profiles[first]), sum(profiles[first])
    ahead = [letter for letter in ranking.order if majority_mention(profiles[letter]) == best]

    def figure(votes: int) -> str:
        return percent(Fraction(votes, whole)) if told.by_college else str(votes)

    reached = enumeration([figure(sum(profiles[letter][: best + 1])) for letter in ahead])
    base = _("of the votes weighed by college") if told.by_college else _("out of {count}", count=whole)
    judged = _("“{mention}” or better", mention=words[best]) if best else _("“{mention}”", mention=words[best])
    steps = [
        _(
            "More than half of the votes judge {letters} {judged}: {reached} {base}.",
            letters=letters_text(ahead),
            judged=judged,
            reached=reached,
            base=base,
        )
    ]
    found = parting(profiles[first], profiles[second])
    if found is None:
        return (*steps, _("{letters} have the same votes for each mention.", letters=letters_text(ranking.level)))
    if len(ahead) == 1:
        return (*steps, _("No other proposal reaches this mention."))
    if found.is_below:
        mention = found.first
        said = _(
            "Between equals the least criticised wins. Votes below “{mention}”: {own} for {first}, {other} for"
            " {second}."
        )
        own, other = (sum(profiles[letter][mention + 1 :]) for letter in (first, second))
    else:
        mention = found.second
        said = _(
            "Between equals the best supported wins. Votes above “{mention}”: {own} for {first}, {other} for {second}."
        )
        own, other = (sum(profiles[letter][:mention]) for letter in (first, second))
    values = {"mention": words[mention], "own": figure(own), "other": figure(other), "first": first, "second": second}
    return (*steps, said.format(**values))


def other_ranking(told: Told) -> str:
    """What Belenios would show of the same mentions, where that is another order; else empty."""
    if told.ranking is None or told.verdict is Verdict.NOBODY:
        return ""
    theirs = ranked(told.ranking.profiles, takes_higher=True)
    if theirs == ranked(told.ranking.profiles):
        return ""
    return _(
        "Belenios, which takes the higher of the two mentions in the middle, ranks them {letters}.",
        letters=", ".join(theirs),
    )


def short_outcome(stage: Stage, told: Told) -> str:
    """« version B retenue », for a list or a table."""
    title = outcome_title(stage, told)
    is_said = told.ranking is None or bool(told.ranking.retained)
    return title[:1].lower() + title[1:] if is_said else _("no text retained")
