"""What minutes say of a vote between versions or by mentions: the texts, each round, what is retained."""

from __future__ import annotations

from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import capitalised, clauses, votes_text
from secretariat.meetings.voting.phrases.proposals import (
    counts_line,
    each_version,
    letters_text,
    mention_of,
    mention_steps,
    others_text,
    proposal_name,
    share_of,
)
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.majority import Tally, Verdict
from secretariat.meetings.voting.rules.questions import Question, Stage
from secretariat.meetings.voting.rules.words import Way
from secretariat.meetings.writing.rules.numbers import ordinal


def proposal_blocks(question: Question) -> list[str]:
    """Each text in full, under its letter."""
    return [
        _("**{proposal}**: {text}", proposal=proposal_name(question.way, letter), text=question.text_of(letter))
        for letter in question.letters
    ]


def stage_title(stage: Stage) -> str:
    """« Deuxième tour », « Vote final sur la version B »."""
    if stage.is_final:
        return _("Final vote on version {letter}", letter=stage.letters)
    return _("{rank} round", rank=capitalised(ordinal(stage.number)))


def mentions_rule(question: Question) -> str:
    """How mentions decide, and what a missing one counts for."""
    missing = (
        _("a ballot on which a mention is missing is null")
        if question.missing_is_null
        else _("a missing mention counts as “{mention}”", mention=question.mentions[-1])
    )
    return clauses((_("each proposal is given a mention, and the best majority mention wins"), missing)) + "."


def mentions_table(stage: Stage, tally: Tally, figures: Figures | None = None) -> str:
    """The votes of each proposal by mention, with the majority mention of the ``figures``."""
    ranking = figures.ranking if figures is not None else None
    titles = [_("Proposal"), *stage.question.mentions, *([_("Majority mention")] if ranking else [])]
    rows = [titles, ["---", *["---:"] * len(stage.question.mentions), *([":---:"] if ranking else [])]]
    for letter in ranking.order if ranking else stage.letters:
        mention = [mention_of(stage, ranking, letter)] if ranking else []
        rows.append([letter, *map(str, stage.profile(tally, letter)), *mention])
    return "\n".join(f"| {' | '.join(cells)} |" for cells in rows)


def count_blocks(stage: Stage, figures: Figures) -> list[str]:
    """What the result rests on: the votes of each college, and by mentions the table and the computation."""
    blocks = []
    for each in figures.by_college:
        college = capitalised(_("college {name}, weight {weight}", name=each.college, weight=each.weight))
        said = _("{college}: {counts}", college=college, counts=counts_line(stage, each.tally))
        is_judged = stage.way is Way.MENTIONS and each.tally.expressed
        blocks += [f"{said}.", mentions_table(stage, each.tally)] if is_judged else [f"- {said}"]
    if stage.way is Way.MENTIONS and figures.tally.expressed:
        counted = _("**{title}**: {counts}.", title=_("Count"), counts=counts_line(stage, figures.tally))
        blocks += [counted, mentions_table(stage, figures.tally, figures), " ".join(mention_steps(stage, figures))]
    return blocks


def ranking_sentence(stage: Stage, figures: Figures, of_chair: str) -> str:
    """« La version B est **retenue** par 38 voix, contre 9 pour A et 5 pour C ; 4 abstentions. »."""
    ranking, tally = figures.ranking, figures.tally
    assert ranking is not None
    said = []
    if ranking.retained and ranking.level:
        by = _("the lot")
        if figures.verdict is Verdict.CASTING_FOR:
            by = _("the casting vote {of_chair}", of_chair=of_chair)
        said.append(_("{letters} being equal, {by} decides.", letters=letters_text(ranking.level), by=by))
    if stage.way is Way.MENTIONS:
        if not ranking.retained:
            return _("Nobody having judged the proposals, none is retained: this resolution is **rejected**.")
        mention = mention_of(stage, ranking, ranking.retained)
        said.append(
            _(
                "Proposal {letter} obtains the mention “{mention}”. It is **retained**.",
                letter=ranking.retained,
                mention=mention,
            )
        )
        return " ".join(said)
    if figures.by_college and tally.expressed:
        shares = [_("{count} for {letter}", count=share_of(ranking, each), letter=each) for each in ranking.order]
        said.append(_("Weighed by college, the votes cast make {shares}.", shares=enumeration(shares)))
    if ranking.retained:
        retained = _(
            "Version {letter} is **retained** by {votes}, against {others}",
            letter=ranking.retained,
            votes=votes_text(tally.of(ranking.retained)),
            others=each_version(tally, ranking.order[1:]),
        )
        return " ".join((*said, clauses((retained, others_text(tally))) + "."))
    counts = counts_line(stage, tally)
    if figures.needed and tally.expressed:
        said.append(
            ngettext(
                "No version obtains the one vote required ({counts}).",
                "No version obtains the {count} votes required ({counts}).",
                figures.needed,
                counts=counts,
            )
        )
    else:
        said.append(_("No version obtains the majority required ({counts}).", counts=counts))
    if ranking.staying:
        staying = letters_text(each for each in ranking.order if each in ranking.staying)
        return " ".join((*said, _("Another round is held between {letters}.", letters=staying)))
    return " ".join((*said, _("None is retained: this resolution is **rejected**.")))
