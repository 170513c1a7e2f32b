"""Write the passages of the minutes on resolutions: their text, and how and by whom they were voted."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK, format_fraction, format_list
from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import MajorityBase
from secretariat.features.meetings.minutes.rules.election_text import format_candidates_sentence
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_lines
from secretariat.features.meetings.minutes.rules.meeting_facts import CollegeFact, ItemFact, ResolutionFact
from secretariat.features.meetings.minutes.rules.movement_text import format_movement_sentences
from secretariat.features.meetings.minutes.rules.number_spelling import (
    format_resolution_ordinal,
    spell_fraction_with_article,
)
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.minutes.rules.quorum_text import format_quorum_update, format_vote_without_quorum
from secretariat.features.meetings.minutes.rules.resolution_result_text import (
    append_explanation,
    format_resolution_result,
    format_vote_counts,
)
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteProcedure
from secretariat.features.meetings.text.meeting_phrases import join_clauses
from secretariat.features.meetings.text.name_formatting import FormattedName, join_formatted_names

_WAYS: Mapping[VoteProcedure, str] = {
    VoteProcedure.SHOW_OF_HANDS: N_("by a show of hands"),
    VoteProcedure.ROLL_CALL: N_("by a roll call"),
    VoteProcedure.PAPER: N_("on voting papers"),
    VoteProcedure.SECRET: N_("by a secret ballot"),
    VoteProcedure.ELECTRONIC: N_("by electronic means"),
}
_BASES: Mapping[MajorityBase, str] = {
    MajorityBase.EXPRESSED: N_("of the votes cast"),
    MajorityBase.BALLOTS: N_("of the votes cast, blank and spoilt ones included"),
    MajorityBase.VOTERS: N_("of those who take part in the vote"),
    MajorityBase.PRESENT_AND_REPRESENTED: N_("of those present or represented"),
    MajorityBase.PRESENT: N_("of those present"),
    MajorityBase.ROLL: N_("of all who are on the roll"),
    MajorityBase.CONSENT: N_("of those who take part in the vote, with less than this share against"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteContext:
    """Hold what the minutes say elsewhere, so that the account of a vote does not repeat it.

    ``heading`` is the title of the agenda item. ``way``, ``rule`` and ``voters`` are stated once for all resolutions.
    """

    chair: FormattedName | None = None
    heading: str = ""
    way: str = ""
    rule: str = ""
    voters: str = ""
    is_only_resolution: bool = False
    is_item_late: bool = False


def _has_majority_of_its_own(fact: ResolutionFact, items: Sequence[ItemFact]) -> bool:
    """Return whether a resolution's majority, stated above all ``items``, would seem to govern matters it does not."""
    if fact.part is AssemblyPart.EXTRAORDINARY and len({item.part for item in items}) > 1:
        return True
    is_qualified = fact.fraction is not None and fact.fraction > Fraction(1, 2)
    return is_qualified and any(item.elections for item in items)


def find_usual_rules(resolutions: Sequence[ResolutionFact], items: Sequence[ItemFact] = ()) -> VoteContext:
    """Return the way of voting, the majority rule and the voters that several of a meeting's resolutions share.

    No way is usual if that of one vote is unknown, since it would then be stated for that vote too. ``items`` is the
    whole agenda: the majority of its extraordinary part is never usual, nor a qualified one beside an election.
    """

    def find_shared(texts: list[str]) -> str:
        if not texts or not all(texts):
            return ""
        text, count = Counter(texts).most_common(1)[0]
        return text if count > 1 else ""

    voted = [fact for fact in resolutions if fact.is_voted]
    stated_voters = [_format_voters(fact) for fact in voted if not _result_implies_voters(fact)]
    rule = find_shared([_format_rule(fact) for fact in voted])
    if all(_has_majority_of_its_own(fact, items) for fact in voted if _format_rule(fact) == rule):
        rule = ""

    return VoteContext(
        voters=find_shared(stated_voters) if all(map(_format_voters, voted)) else "",
        way=find_shared([_format_way(fact) for fact in voted]),
        rule=rule,
        is_only_resolution=len(resolutions) == 1,
    )


def build_usual_rule_blocks(resolutions: Sequence[ResolutionFact], items: Sequence[ItemFact] = ()) -> list[str]:
    """State once how the resolutions were voted, by which majority and with how many votes, if they share these."""
    usual = find_usual_rules(resolutions, items)
    voted = [fact for fact in resolutions if fact.is_voted]

    way = ""
    if usual.way and all(_format_way(fact) == usual.way for fact in voted):
        way = _("The resolutions are voted {way}.", way=usual.way)
    elif usual.way:
        way = _("Unless stated otherwise, the resolutions are voted {way}.", way=usual.way)

    rule = usual.rule
    if rule and any(_format_rule(fact) != rule for fact in voted):
        rule = _("Unless stated otherwise, {rule}", rule=rule[0].lower() + rule[1:])

    voters = usual.voters[:1].lower() + usual.voters[1:]
    if voters and all(_format_voters(fact) == usual.voters for fact in voted):
        voters = _("For each resolution, {sentence}", sentence=voters)
    elif voters:
        voters = _("Unless stated otherwise, {rule}", rule=voters)

    return [join_sentences(way, rule, voters)] if way or rule or voters else []


def build_resolution_blocks(fact: ResolutionFact, context: VoteContext | None = None) -> list[str]:
    """Write a resolution as Markdown blocks: its name and full text, then the result in one paragraph."""
    context = context or VoteContext()
    name = _("Resolution") if context.is_only_resolution else capitalise_first(format_resolution_ordinal(fact.number))
    if fact.title and not is_same_name(fact.title, context.heading):
        name = _("{resolution}: {title}", resolution=name, title=fact.title.strip())

    heading = f"**{name.rstrip('.')}.**"
    text = build_resolution_text_blocks(fact)
    # The text goes on the heading's line, unless it starts with a list or with a heading of its own.
    if text and not text[0].startswith(("- ", "**")):
        blocks = [join_sentences(heading, text[0]), *text[1:]]
    else:
        blocks = [heading, *text]

    # The result names a sole winner, but only counts those who are elected together.
    if fact.election is not None and (len(fact.election.candidates) > 1 or not fact.election.elected):
        blocks.append(format_candidates_sentence(fact.election))

    remarks = _list_remarks_before_vote(fact, context)
    if fact.is_voted:
        remarks += _describe_non_voters(fact)
    blocks.append(join_sentences(*remarks))

    blocks += _build_result_blocks(fact, context)
    return [block for block in blocks if block]


def _build_result_blocks(fact: ResolutionFact, context: VoteContext) -> list[str]:
    """Write a resolution's result, with its way of voting and majority where they are not the usual ones."""
    way = _format_way(fact)
    rule = _format_rule(fact)
    rules = join_sentences(
        _("Vote {way}.", way=way) if way and way != context.way else "", rule if rule != context.rule else ""
    )

    result = format_resolution_result(fact, context.chair)
    if not fact.is_voted:
        return [result]

    rules = join_sentences(rules, *_describe_voters(fact, context.voters))
    if not fact.colleges:
        return [join_sentences(result, rules)]
    colleges = [f"- {_format_college_result(college, fact.empty_boxes)}" for college in fact.colleges]
    return [rules, *colleges, result]


def _list_remarks_before_vote(fact: ResolutionFact, context: VoteContext) -> list[str]:
    remarks = []
    if fact.is_late and context.is_item_late:
        remarks.append(append_explanation(fact.late_reason, "").strip())
    elif fact.is_late:
        added = _("This resolution was added to the agenda after the convocations had been sent.")
        remarks.append(append_explanation(fact.late_reason, added))
    elif fact.late_reason:
        remarks.append(append_explanation(fact.late_reason, _("This resolution was not on the agenda.")))

    remarks += format_movement_sentences(fact.movements)
    if fact.is_voted and fact.quorum is not None and not fact.quorum.is_reached:
        remarks.append(format_vote_without_quorum(fact.quorum))
    elif fact.has_new_quorum and fact.quorum is not None:
        remarks.append(format_quorum_update(fact.quorum, has_new_rule=fact.has_new_quorum_rule))
    return remarks


def build_resolution_text_blocks(fact: ResolutionFact) -> list[str]:
    """Write a resolution's full text; if it was amended, the original and then the voted version."""
    if not fact.presented_text:
        return escape_markdown_lines(fact.text)
    if fact.amended_by:
        changed = _("**Text changed in the meeting**, as proposed by {name}:", name=fact.amended_by)
    else:
        changed = _("**Text changed in the meeting**:")
    return [
        _("**Text presented**:"),
        *escape_markdown_lines(fact.presented_text),
        changed,
        *escape_markdown_lines(fact.text),
    ]


def _format_way(fact: ResolutionFact) -> str:
    """Format the way of voting, e.g. « à main levée »; empty if nobody entered it."""
    if fact.is_remote and fact.method is VoteProcedure.SHOW_OF_HANDS:
        return pgettext("way of voting", "remotely")
    return _(_WAYS[fact.method]) if fact.method else ""


def _format_rule(fact: ResolutionFact) -> str:
    """Format the sentence giving the majority that a resolution needs; empty if nobody entered one."""
    if fact.is_rule_assumed:
        return ""
    article = f"{NO_BREAK}({fact.article})" if fact.article else ""
    return capitalise_first(
        _("majority required: {rule}{article}.", rule=format_required_majority(fact), article=article)
    )


def format_required_majority(fact: ResolutionFact) -> str:
    """Format the majority that a resolution needs, e.g. « deux tiers au moins des votants »."""
    if fact.fraction is None:
        return _("more votes for than against")
    base = _(_BASES[fact.base])
    if fact.colleges:
        base = _("of the votes weighted by college")
    if fact.fraction == 1:
        return _("unanimity {base}", base=base)
    if fact.is_strict:
        return _("more than {fraction} {base}", fraction=spell_fraction_with_article(fact.fraction), base=base)
    return _("at least {fraction} {base}", fraction=format_fraction(fact.fraction), base=base)


def _describe_voters(fact: ResolutionFact, usual: str) -> list[str]:
    """State how many votes could be cast, unless the result or the ``usual`` sentence already says so."""
    sentences = []
    voters = _format_voters(fact)
    if voters != usual and (usual or not _result_implies_voters(fact)):
        sentences.append(voters)
    if voters and fact.advance_count and fact.unamended_count:
        sentences.append(
            ngettext(
                "One vote was cast before the meeting, on the text presented.",
                "{count} votes were cast before the meeting, on the text presented.",
                fact.unamended_count,
            )
        )
    return sentences


def _result_implies_voters(fact: ResolutionFact) -> bool:
    return fact.tally is not None and fact.tally.total == fact.vote_count and not fact.advance_count


def _format_voters(fact: ResolutionFact) -> str:
    """Format the sentence giving the votes that could be cast; empty if they were not counted live."""
    if not fact.vote_count or fact.is_typed_up:
        return ""

    if fact.advance_count:
        votes = ngettext("One vote can be cast", "{count} votes can be cast", fact.vote_count)
        parts = []
        if live_votes := fact.vote_count - fact.advance_count:
            parts.append(ngettext("one in the meeting", "{count} in the meeting", live_votes))
        if online := fact.advance_count - fact.postal_count:
            parts.append(ngettext("one cast online", "{count} cast online", online))
        if fact.postal_count:
            parts.append(ngettext("one cast by post", "{count} cast by post", fact.postal_count))
        return _("{votes}: {parts}.", votes=votes, parts=format_list(parts))

    if fact.present_count in (0, fact.vote_count):
        return ngettext("One vote can be cast.", "{count} votes can be cast.", fact.vote_count)
    return ngettext(
        "One vote can be cast, held by {people}.",
        "{count} votes can be cast, held by {people}.",
        fact.vote_count,
        people=ngettext("one member present", "{count} members present", fact.present_count),
    )


def _describe_non_voters(fact: ResolutionFact) -> list[str]:
    """Name the recused voters and those that did not vote."""
    sentences = []
    for voter, reason in fact.recused:
        if reason:
            sentences.append(
                _("{name} takes no part in the debate or the vote ({reason}).", name=voter.text, reason=reason)
            )
        else:
            sentences.append(_("{name} takes no part in the debate or the vote.", name=voter.text))

    if fact.not_voting:
        sentences.append(
            ngettext(
                "{names} took no part in the vote.",
                "{names} took no part in the vote.",
                len(fact.not_voting),
                names=join_formatted_names(fact.not_voting),
            )
        )
    return [" ".join(sentences)] if sentences else []


def _format_college_result(fact: CollegeFact, empty_boxes: Sequence[BallotChoice]) -> str:
    label = _("college {name}, weight {weight}", name=fact.college, weight=fact.weight) if fact.weight else fact.college
    counts = pgettext("college", "no vote")
    if fact.tally.total:
        counts = format_vote_counts(fact.tally, is_in_brackets=True, empty_boxes=empty_boxes)
    if fact.is_lost and fact.tally.total:
        counts = join_clauses((counts, _("with no vote cast, this college is not counted")))
    elif fact.is_lost:
        counts = join_clauses((counts, _("this college is not counted")))
    return _("{college}: {counts}", college=capitalise_first(label), counts=counts)
