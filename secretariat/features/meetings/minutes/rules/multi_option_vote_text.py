"""Write the minutes' account of a vote between versions or by majority judgment."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.number_spelling import spell_ordinal
from secretariat.features.meetings.text import format_vote_count, join_clauses
from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteQuestion, VoteStage
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.text.multi_option_vote_results import (
    explain_majority_judgment,
    format_majority_grade,
    format_proposal_counts,
    format_proposal_letters,
    format_proposal_name,
    format_unexpressed_votes,
    format_version_share,
    format_votes_by_version,
)


def build_proposal_blocks(question: VoteQuestion) -> list[str]:
    """Write each proposal's letter and full text as a Markdown block."""
    return [
        _(
            "**{proposal}**: {text}",
            proposal=format_proposal_name(question.way, letter),
            text=question.get_proposal_text(letter),
        )
        for letter in question.letters
    ]


def format_stage_title(stage: VoteStage) -> str:
    """Format the title of a voting round, e.g. « Deuxième tour » or « Vote final sur la version B »."""
    if stage.is_final:
        return _("Final vote on version {letter}", letter=stage.letters)
    return _("{rank} round", rank=capitalise_first(spell_ordinal(stage.number)))


def format_majority_judgment_rule(question: VoteQuestion) -> str:
    """Explain how majority judgment decides and how a missing grade is counted."""
    missing = (
        _("a ballot on which a mention is missing is null")
        if question.missing_is_null
        else _("a missing mention counts as “{mention}”", mention=question.mentions[-1])
    )
    return join_clauses((_("each proposal is given a mention, and the best majority mention wins"), missing)) + "."


def format_grades_table(stage: VoteStage, tally: VoteTally, figures: VoteFigures | None = None) -> str:
    """Format a Markdown table of each proposal's votes by grade, with its median grade if ``figures``."""
    ranking = figures.ranking if figures is not None else None
    titles = [_("Proposal"), *stage.question.mentions, *([_("Majority mention")] if ranking else [])]
    rows = [titles, ["---", *["---:"] * len(stage.question.mentions), *([":---:"] if ranking else [])]]
    for letter in ranking.order if ranking else stage.letters:
        mention = [format_majority_grade(stage, ranking, letter)] if ranking else []
        rows.append([letter, *map(str, stage.get_profile(tally, letter)), *mention])
    return "\n".join(f"| {' | '.join(cells)} |" for cells in rows)


def build_proposal_count_blocks(stage: VoteStage, figures: VoteFigures) -> list[str]:
    """Write a round's counts by college and, for majority judgment, the grades table and reasoning."""
    blocks = []
    for result in figures.by_college:
        college = capitalise_first(_("college {name}, weight {weight}", name=result.college, weight=result.weight))
        summary = _("{college}: {counts}", college=college, counts=format_proposal_counts(stage, result.tally))
        is_judged = stage.voting_method is VotingMethod.MENTIONS and result.tally.expressed
        blocks += [f"{summary}.", format_grades_table(stage, result.tally)] if is_judged else [f"- {summary}"]
    if stage.voting_method is VotingMethod.MENTIONS and figures.tally.expressed:
        counted = _("**{title}**: {counts}.", title=_("Count"), counts=format_proposal_counts(stage, figures.tally))
        blocks += [
            counted,
            format_grades_table(stage, figures.tally, figures),
            " ".join(explain_majority_judgment(stage, figures)),
        ]
    return blocks


def format_proposal_result(stage: VoteStage, figures: VoteFigures, chair_phrase: str) -> str:
    """Format the result of a round between proposals: the winner, a further round or a rejection."""
    ranking, tally = figures.ranking, figures.tally
    assert ranking is not None
    sentences = []
    if ranking.retained and ranking.level:
        by = _("the lot")
        if figures.verdict is Verdict.CASTING_FOR:
            by = _("the casting vote {of_chair}", of_chair=chair_phrase)
        sentences.append(
            _("{letters} being equal, {by} decides.", letters=format_proposal_letters(ranking.level), by=by)
        )
    if stage.voting_method is VotingMethod.MENTIONS:
        if not ranking.retained:
            return _("Nobody having judged the proposals, none is retained: this resolution is **rejected**.")
        mention = format_majority_grade(stage, ranking, ranking.retained)
        sentences.append(
            _(
                "Proposal {letter} obtains the mention “{mention}”. It is **retained**.",
                letter=ranking.retained,
                mention=mention,
            )
        )
        return " ".join(sentences)
    if figures.by_college and tally.expressed:
        shares = [
            _("{count} for {letter}", count=format_version_share(ranking, letter), letter=letter)
            for letter in ranking.order
        ]
        sentences.append(_("Weighed by college, the votes cast make {shares}.", shares=format_list(shares)))
    if ranking.retained:
        retained = _(
            "Version {letter} is **retained** by {votes}, against {others}",
            letter=ranking.retained,
            votes=format_vote_count(tally.get_votes(ranking.retained)),
            others=format_votes_by_version(tally, ranking.order[1:]),
        )
        return " ".join((*sentences, join_clauses((retained, format_unexpressed_votes(tally))) + "."))
    counts = format_proposal_counts(stage, tally)
    if figures.needed and tally.expressed:
        sentences.append(
            ngettext(
                "No version obtains the one vote required ({counts}).",
                "No version obtains the {count} votes required ({counts}).",
                figures.needed,
                counts=counts,
            )
        )
    else:
        sentences.append(_("No version obtains the majority required ({counts}).", counts=counts))
    if ranking.staying:
        staying = format_proposal_letters(letter for letter in ranking.order if letter in ranking.staying)
        return " ".join((*sentences, _("Another round is held between {letters}.", letters=staying)))
    return " ".join((*sentences, _("None is retained: this resolution is **rejected**.")))
