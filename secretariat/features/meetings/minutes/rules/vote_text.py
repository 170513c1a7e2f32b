"""Write the passages of the minutes on resolutions and elections."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_fraction, format_list
from secretariat.core.text_normalization import capitalise_first, is_same_name
from secretariat.features.association.rules import MajorityBase
from secretariat.features.meetings.minutes.rules.markdown_escaping import (
    escape_markdown_lines,
    escape_markdown_paragraphs,
)
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    CandidateFact,
    CollegeFact,
    ElectionFact,
    ItemFact,
    QuorumFact,
    ResolutionFact,
    RoundFact,
)
from secretariat.features.meetings.minutes.rules.movement_text import format_movement_sentences
from secretariat.features.meetings.minutes.rules.number_spelling import (
    format_resolution_ordinal,
    spell_fraction_with_article,
    spell_number,
    spell_ordinal,
)
from secretariat.features.meetings.minutes.rules.paragraphs import add_reason, join_sentences, split_paragraphs
from secretariat.features.meetings.minutes.rules.quorum_text import (
    format_quorum_numbers,
    format_quorum_rule_sentence,
    format_quorum_update,
    format_vote_without_quorum,
)
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.text.meeting_phrases import format_vote_count, join_clauses
from secretariat.features.meetings.text.name_formatting import (
    MAX_NAMES_IN_SENTENCE,
    FormattedName,
    format_name_list,
    is_all_women,
    join_formatted_names,
)
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.meetings.voting.text import (
    RoundSummary,
    format_round_majority,
    format_seats_filled,
    format_tie_break,
)
from secretariat.features.members.rules.members import Gender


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


def build_election_blocks(fact: ElectionFact, heading: str = "") -> list[str]:
    """Write an election as Markdown blocks: seats, candidates, votes per round, winners and their term."""
    blocks = [] if is_same_name(fact.title, heading) else [f"**{fact.title}**"]
    blocks.append(_format_election_introduction(fact))

    for round_ in fact.rounds:
        # After the last round, seats stay vacant.
        reported_round = replace(round_, needs_next=False) if round_ is fact.rounds[-1] else round_
        blocks += build_election_round_blocks(
            reported_round, of_several=len(fact.rounds) > 1, is_secret=bool(fact.is_secret)
        )

    if fact.is_missing:
        blocks.append(_("The result was not entered."))
    elif len(fact.elected) > MAX_NAMES_IN_SENTENCE:
        blocks += _build_winner_list_blocks(fact)
    elif fact.rounds or fact.elected or fact.is_typed_up:
        blocks.append(format_election_winners(fact))
    elif fact.candidates:
        blocks.append(_("This election is not held."))
    return [block for block in blocks if block]


def _format_election_introduction(fact: ElectionFact) -> str:
    """State the seats and the way of voting, and the candidates unless the first round or the result names them all."""
    sentences = []
    if not fact.is_typed_up or fact.seats > len(fact.elected):
        sentences.append(
            ngettext(
                "{body}: one seat is to be filled.",
                "{body}: {count} seats are to be filled.",
                fact.seats,
                body=fact.body,
            )
        )
    if fact.is_secret is not None and (fact.rounds or fact.elected):
        sentences.append(_("The ballot is secret.") if fact.is_secret else _("The vote is open."))

    in_first_round = {candidate.who for candidate in fact.rounds[0].candidates} if fact.rounds else set()
    named_later = in_first_round or set(fact.elected)
    if fact.lists:
        sentences += [
            _("List “{name}”: {names}.", name=name, names=join_formatted_names(people)) for name, people in fact.lists
        ]
    elif not named_later.issuperset(fact.candidates):
        sentences.append(format_candidates_sentence(fact))
    elif not (fact.candidates or fact.elected or fact.is_missing or fact.is_typed_up):
        sentences.append(_("There are no candidates."))
    return join_sentences(*sentences)


def format_candidates_sentence(fact: ElectionFact) -> str:
    """Format the sentence of the minutes that lists an election's candidates."""
    return _(
        "{label}: {names}.",
        label=_format_candidates_label(fact.candidates),
        names=join_formatted_names(fact.candidates),
    )


def format_slate_elected(fact: ElectionFact, counts: str) -> str:
    """Format the sentence stating that two or more candidates are elected together by ``counts``."""
    values = {"count": spell_number(len(fact.elected)), "counts": counts}
    if is_all_women(fact.elected):
        sentence = pgettext("women", "The {count} candidates are **elected** together by {counts}.", **values)
    else:
        sentence = pgettext("men", "The {count} candidates are **elected** together by {counts}.", **values)
    return " ".join((sentence, *_describe_term_and_vacancies(fact)))


def build_election_round_blocks(fact: RoundFact, *, of_several: bool = True, is_secret: bool = True) -> list[str]:
    """Write an election round as Markdown blocks: ballots, majority, votes, seats and ties."""
    blocks = []
    if movements := format_movement_sentences(fact.movements):
        blocks.append(" ".join(movements))
    if not fact.has_quorum:
        blocks.append(add_reason(_("The vote is held without a quorum."), fact.no_quorum_reason))

    if fact.is_typed_up:
        return [*blocks, *_build_typed_up_round_blocks(fact, is_secret=is_secret)]

    count_line = _format_round_counts(fact, of_several=of_several, is_secret=is_secret)
    summary = RoundSummary(
        is_absolute=fact.is_absolute,
        needed=fact.needed or 0,
        filled=fact.filled,
        seats=fact.seats or 0,
        needs_next=fact.needs_next,
        preferred=tuple(candidate.text for candidate in fact.tie_broken),
        tie_break=fact.tie_break,
        is_approved=fact.is_approved,
    )

    blocks.append(f"{count_line} {format_round_majority(summary)}" if fact.needed is not None else count_line)
    blocks.append(" ".join(fact.online))
    blocks.append(_format_votes_table(fact))
    seats_filled = format_seats_filled(summary) if fact.seats is not None else ""
    blocks.append(join_sentences(seats_filled, format_tie_break(summary)))
    blocks.append(" ".join(_describe_withdrawals(fact)))
    return [block for block in blocks if block]


def _build_typed_up_round_blocks(fact: RoundFact, *, is_secret: bool) -> list[str]:
    """Write the figures that were entered for a round; a count of zero is unknown."""
    counts = []
    if fact.ballot_count:
        counts.append(ngettext("{count} person voting", "{count} people voting", fact.ballot_count))
    if fact.blank_count:
        counts.append(ngettext("{count} blank", "{count} blank", fact.blank_count))
    if fact.null_count:
        counts.append(ngettext("{count} spoilt", "{count} spoilt", fact.null_count))

    blocks = []
    if counts:
        title = _("Count") if is_secret else _("Vote")
        blocks.append(_("**{title}**: {counts}.", title=title, counts=", ".join(counts)))
    if fact.candidates:
        blocks.append(_format_votes_table(fact))
    return blocks


def _format_round_counts(fact: RoundFact, *, of_several: bool, is_secret: bool) -> str:
    title = _("{rank} round", rank=capitalise_first(spell_ordinal(fact.number))) if of_several else _("Count")
    expressed = ngettext("{count} vote cast", "{count} votes cast", fact.expressed)
    if not is_secret:  # A show of hands has no ballots.
        return _("**{title}**: {counts}.", title=title, counts=expressed)

    return _(
        "**{title}**: {ballots}, {blank}, {null}, {expressed}.",
        title=title,
        ballots=ngettext("{count} ballot", "{count} ballots", fact.ballot_count),
        blank=ngettext("{count} blank", "{count} blank", fact.blank_count),
        null=ngettext("{count} spoilt", "{count} spoilt", fact.null_count),
        expressed=expressed,
    )


def _format_votes_table(fact: RoundFact) -> str:
    """Format the candidates' votes as a Markdown table, or state that there were none."""
    if not fact.ballot_count and not fact.is_typed_up:
        return _("Nobody took part in the vote.")
    if not fact.candidates:
        return _("No candidate received a vote.")

    counts = (_("Yes"), _("No")) if fact.is_approved else (_("Votes"),)
    titles = (_("Candidate"), *counts, _("Result"))
    rows = [f"| {' | '.join(titles)} |", f"|---|{'---:|' * len(counts)}:---:|"]
    for candidate in sorted(fact.candidates, key=lambda candidate: (not candidate.is_elected, -candidate.votes)):
        votes = f"{candidate.votes} | {candidate.against}" if fact.is_approved else str(candidate.votes)
        rows.append(f"| {candidate.who.text} | {votes} | {_format_result(candidate)} |")
    return "\n".join(rows)


def _format_candidates_label(people: Sequence[FormattedName]) -> str:
    if is_all_women(people):
        return pgettext("woman", "Candidate") if len(people) == 1 else pgettext("women", "Candidates")
    return pgettext("man", "Candidate") if len(people) == 1 else pgettext("men", "Candidates")


def _format_result(candidate: CandidateFact) -> str:
    if candidate.is_elected:
        return inflect_elected((candidate.who,))
    if candidate.who.gender is Gender.NONE:
        return pgettext("any gender", "not elected")
    return pgettext("woman", "not elected") if is_all_women((candidate.who,)) else pgettext("man", "not elected")


def inflect_elected(people: Sequence[FormattedName]) -> str:
    """Return the word « élu » inflected for the gender and number of the people."""
    if is_all_women(people):
        return pgettext("woman", "elected") if len(people) == 1 else pgettext("women", "elected")
    if len(people) == 1 and people[0].gender is Gender.NONE:
        return pgettext("any gender", "elected")
    return pgettext("man", "elected") if len(people) == 1 else pgettext("men", "elected")


def _describe_withdrawals(fact: RoundFact) -> list[str]:
    """Describe the seats declined and the candidacies withdrawn after a round."""
    sentences = [
        _("{name}, {elected}, declines the seat.", name=candidate.text, elected=inflect_elected((candidate,)))
        for candidate in fact.declined
    ]
    if fact.withdrawn:
        names = join_formatted_names(fact.withdrawn)
        sentences.append(ngettext("{names} withdraws.", "{names} withdraw.", len(fact.withdrawn), names=names))
    return sentences


def _format_elected(fact: ElectionFact) -> str:
    elected = f"**{inflect_elected(fact.elected)}**"
    if fact.is_typed_up and fact.elected_to:  # Otherwise the sentence about the seats names the body.
        elected += f" {fact.elected_to}"
    return elected


def _build_winner_list_blocks(fact: ElectionFact) -> list[str]:
    """Write the winners of a large election as a list, then their term, then who leaves."""
    if fact.statement:
        winners = escape_markdown_paragraphs(fact.statement)
    else:
        introduction = _("Are {elected}", elected=_format_elected(fact))
        if fact.is_unanimous:
            introduction += " " + _("unanimously")
        winners = format_name_list(introduction, (person.text for person in fact.elected))

    term = _describe_term_and_vacancies(replace(fact, departures=""))
    return [*split_paragraphs(winners), join_sentences(*term), fact.departures]


def format_election_winners(fact: ElectionFact) -> str:
    """Format an election's winners with any yes/no counts, the end of their term and the vacant seats."""
    winners = escape_markdown_paragraphs(fact.statement) if fact.statement else _format_winners_sentence(fact)
    return join_sentences(winners, *_describe_term_and_vacancies(fact))


def _format_winners_sentence(fact: ElectionFact) -> str:
    """State who is elected; empty if the only winners declined their seats."""
    if not fact.elected:
        return "" if any(round_.declined for round_ in fact.rounds) else _("Nobody is elected.")

    count = len(fact.elected)
    elected = _format_elected(fact)
    if approved := _list_approved_winners(fact):
        names = format_list(approved)
        return ngettext("Is {elected}: {names}.", "Are {elected}: {names}.", count, elected=elected, names=names)

    names = join_formatted_names(fact.elected)
    if fact.is_unanimous:
        return ngettext(
            "{names} is {elected} unanimously.",
            "{names} are {elected} unanimously.",
            count,
            names=names,
            elected=elected,
        )
    return ngettext("{names} is {elected}.", "{names} are {elected}.", count, names=names, elected=elected)


def _list_approved_winners(fact: ElectionFact) -> list[str]:
    """List the winners of yes/no rounds with their counts, those with most votes first in each round."""
    winners = []
    for round_ in fact.rounds:
        if not round_.is_approved:
            continue
        for candidate in sorted(round_.candidates, key=lambda candidate: -candidate.votes):
            if candidate.is_elected and candidate.who in fact.elected:
                name = candidate.person or candidate.who.text
                winners.append(_("{name} ({yes} yes, {no} no)", name=name, yes=candidate.votes, no=candidate.against))
    return winners


def _describe_term_and_vacancies(fact: ElectionFact) -> list[str]:
    count = len(fact.elected)
    texts = []
    if count and fact.is_accepted and not fact.is_typed_up:
        texts.append(ngettext("This person accepts the mandate.", "These people accept their mandates.", count))
    if count and fact.mandate_ends_on is not None:
        until = format_date(fact.mandate_ends_on)
        texts.append(ngettext("The mandate ends on {date}.", "The mandates end on {date}.", count, date=until))
    if fact.remarks:
        texts.append(fact.remarks)
    if fact.departures:
        texts.append(fact.departures)
    if fact.seats > count:
        texts.append(ngettext("One seat remains vacant.", "{count} seats remain vacant.", fact.seats - count))
    return texts


_WAYS: Mapping[VoteProcedure, str] = {
    VoteProcedure.SHOW_OF_HANDS: N_("by a show of hands"),
    VoteProcedure.ROLL_CALL: N_("by a roll call"),
    VoteProcedure.PAPER: N_("on voting papers"),
    VoteProcedure.SECRET: N_("by a secret ballot"),
    VoteProcedure.ELECTRONIC: N_("by electronic means"),
}
_VOTED = (ResolutionState.ADOPTED, ResolutionState.REJECTED)
_BASES: Mapping[MajorityBase, str] = {
    MajorityBase.EXPRESSED: N_("of the votes cast"),
    MajorityBase.BALLOTS: N_("of the votes cast, blank and spoilt ones included"),
    MajorityBase.VOTERS: N_("of those who take part in the vote"),
    MajorityBase.PRESENT_AND_REPRESENTED: N_("of those present or represented"),
    MajorityBase.PRESENT: N_("of those present"),
    MajorityBase.ROLL: N_("of all who are on the roll"),
    MajorityBase.CONSENT: N_("of those who take part in the vote, with less than this share against"),
}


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

    voted = [fact for fact in resolutions if fact.state in _VOTED]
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
    voted = [fact for fact in resolutions if fact.state in _VOTED]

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
    if fact.state in _VOTED:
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

    is_voted = fact.state in _VOTED
    if fact.result_text:
        return [rules if is_voted else "", *escape_markdown_lines(fact.result_text)]
    result = format_resolution_result(fact, context.chair)
    if not is_voted:
        return [result]

    rules = join_sentences(rules, *_describe_voters(fact, context.voters))
    if not fact.colleges:
        return [join_sentences(result, rules)]
    colleges = [f"- {_format_college_result(college, fact.empty_boxes)}" for college in fact.colleges]
    return [rules, *colleges, result]


def _list_remarks_before_vote(fact: ResolutionFact, context: VoteContext) -> list[str]:
    remarks = []
    if fact.is_late and context.is_item_late:
        remarks.append(_append_explanation(fact.late_reason, "").strip())
    elif fact.is_late:
        added = _("This resolution was added to the agenda after the convocations had been sent.")
        remarks.append(_append_explanation(fact.late_reason, added))
    elif fact.late_reason:
        remarks.append(_append_explanation(fact.late_reason, _("This resolution was not on the agenda.")))

    remarks += format_movement_sentences(fact.movements)
    if fact.state in _VOTED and fact.quorum is not None and not fact.quorum.is_reached:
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
    if fact.is_rule_assumed or fact.result_text:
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
    if not fact.vote_count or fact.is_typed_up or fact.result_text:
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


def _lacks_votes_for(tally: VoteTally, empty_boxes: Sequence[BallotChoice]) -> bool:
    """Return whether a tally has figures although nobody entered the votes in favour."""
    return BallotChoice.FOR in empty_boxes and not tally.for_count and bool(tally.total)


def format_vote_counts(
    tally: VoteTally, *, is_in_brackets: bool = False, empty_boxes: Sequence[BallotChoice] = ()
) -> str:
    """Format a tally, e.g. « 57 voix pour, 40 contre et 12 abstentions (5 blancs, 2 nuls) ».

    Zero counts are omitted, except votes in favour that were entered. With ``is_in_brackets``, blank and null votes
    follow a semicolon.
    """
    parts = [ngettext("one vote for", "{count} votes for", tally.for_count) if tally.for_count else _("no vote for")]
    if _lacks_votes_for(tally, empty_boxes):
        against = ngettext("one vote against", "{count} votes against", tally.against_count)
        parts = [against] if tally.against_count else []
    elif tally.against_count:
        parts.append(ngettext("one against", "{count} against", tally.against_count))
    if tally.abstention_count:
        parts.append(format_abstentions(tally.abstention_count))

    blank_and_null = []
    if tally.blank_count:
        blank_and_null.append(ngettext("one blank", "{count} blank", tally.blank_count))
    if tally.null_count:
        blank_and_null.append(ngettext("one spoilt", "{count} spoilt", tally.null_count))

    if not parts:
        return ", ".join(blank_and_null)
    text = format_list(parts)
    if is_in_brackets:
        return join_clauses((text, ", ".join(blank_and_null)))
    return f"{text} ({', '.join(blank_and_null)})" if blank_and_null else text


def format_abstentions(count: int) -> str:
    """Format a number of abstentions, e.g. « une abstention » or « 12 abstentions »."""
    return ngettext("one abstention", "{count} abstentions", count)


def format_resolution_result(fact: ResolutionFact, chair: FormattedName | None = None) -> str:
    """Format the minutes' sentence stating that a resolution was adopted, rejected, withdrawn or skipped."""
    if fact.is_missing:
        return _("The result was not entered.")
    return _append_explanation(fact.explanation, _format_outcome(fact, chair))


def _format_outcome(fact: ResolutionFact, chair: FormattedName | None) -> str:
    if fact.state is ResolutionState.ADOPTED:
        if fact.election is not None:
            return _format_adopted_slate(fact, fact.election, chair)
        return _format_adopted(fact, chair)
    if fact.state is ResolutionState.REJECTED:
        return _format_rejected(fact, chair)
    if fact.state is ResolutionState.WITHDRAWN:
        return _("This resolution is withdrawn; it is not put to the vote.")
    if fact.quorum is not None and not fact.quorum.is_reached:
        return _format_no_quorum(fact.quorum, has_new_rule=fact.has_new_quorum_rule)
    return _("This resolution is not put to the vote.")


def _format_adopted_slate(fact: ResolutionFact, election: ElectionFact, chair: FormattedName | None) -> str:
    """State that several candidates are elected together, or else give the resolution's result, then the winners."""
    tally = fact.tally
    is_plain_win = len(election.elected) > 1 and not fact.colleges and fact.verdict is Verdict.REACHED
    if is_plain_win and tally is not None and not _lacks_votes_for(tally, fact.empty_boxes):
        return format_slate_elected(election, format_vote_counts(tally))
    return f"{_format_adopted(fact, chair)} {format_election_winners(election)}"


def _format_no_quorum(quorum: QuorumFact, *, has_new_rule: bool) -> str:
    """State that a resolution was not voted for lack of a quorum, with the rule if it changed."""
    figures = format_quorum_numbers(quorum)
    if not has_new_rule:
        return _(
            "As the quorum is no longer reached ({figures}), this resolution is not put to the vote.", figures=figures
        )
    failed = _("As the quorum is not reached ({figures}), this resolution is not put to the vote.", figures=figures)
    return join_sentences(format_quorum_rule_sentence(quorum), failed)


def _append_explanation(explanation: str, sentence: str) -> str:
    text = capitalise_first(explanation.strip())
    if not text:
        return sentence
    return f"{sentence} {text}" if text.endswith((".", "!", "?", "…")) else f"{sentence} {text}."


def _format_adopted(fact: ResolutionFact, chair: FormattedName | None) -> str:
    tally = fact.tally
    if tally is None:
        return _("Resolution **adopted** unanimously.") if fact.is_unanimous else _("Resolution **adopted**.")

    if _lacks_votes_for(tally, fact.empty_boxes):
        counts = format_vote_counts(tally, is_in_brackets=True, empty_boxes=fact.empty_boxes)
        if fact.is_unanimous:
            return _("Resolution **adopted** unanimously ({votes}).", votes=counts)
        return _("Resolution **adopted** ({counts}).", counts=counts)

    if fact.verdict is Verdict.CASTING_FOR:
        return _(
            "The vote is tied ({counts}). The casting vote {of_chair} decides: this resolution is **adopted**.",
            counts=format_vote_counts(tally, is_in_brackets=True),
            of_chair=format_chair_possessive(chair),
        )
    if fact.colleges and not tally.is_unanimous:
        return _(
            "Resolution **adopted**: weighted by college, the votes for make {score} ({counts}).",
            score=fact.score,
            counts=format_vote_counts(tally, is_in_brackets=True),
        )

    is_complete = not fact.is_partial and (fact.is_typed_up or tally.total >= fact.vote_count)
    if tally.is_unanimous and (is_complete or fact.is_unanimous):
        return _("Resolution **adopted** unanimously ({votes}).", votes=format_vote_count(tally.for_count))
    return _("Resolution **adopted** by {counts}.", counts=format_vote_counts(tally))


def _format_rejected(fact: ResolutionFact, chair: FormattedName | None) -> str:
    tally = fact.tally
    if tally is None:
        return _("Resolution **rejected**.")

    counts = format_vote_counts(tally, is_in_brackets=True, empty_boxes=fact.empty_boxes)
    if _lacks_votes_for(tally, fact.empty_boxes):
        return _("Resolution **rejected**: {counts}.", counts=counts)

    if fact.verdict is Verdict.CASTING_AGAINST:
        return _(
            "The vote is tied ({counts}). The casting vote {of_chair} decides: this resolution is **rejected**.",
            counts=counts,
            of_chair=format_chair_possessive(chair),
        )
    if fact.colleges and fact.verdict is not Verdict.NOBODY:
        return _(
            "Resolution **rejected**: weighted by college, the votes for make {score} ({counts}).",
            score=fact.score,
            counts=counts,
        )
    if fact.verdict is Verdict.TIE:
        return _("The vote is tied ({counts}): this resolution is **rejected**.", counts=counts)
    if fact.verdict is Verdict.NOBODY:
        return _("Nobody voted for or against ({counts}): this resolution is **rejected**.", counts=counts)

    text = _("Resolution **rejected**: {counts}.", counts=format_vote_counts(tally))
    if fact.needed and tally.against_count < tally.for_count < fact.needed:
        needed = ngettext("one vote for was needed", "{count} votes for were needed", fact.needed)
        return " ".join((text, _("The majority required is not reached: {needed}.", needed=needed)))
    return text


def format_chair_possessive(chair: FormattedName | None) -> str:
    """Return the phrase « of the chair » in the chair's gender, e.g. « de la présidente de séance »."""
    if chair is not None and chair.gender is Gender.WOMAN:
        return _("of the chairwoman of the meeting")
    if chair is not None and chair.gender is Gender.NONE:
        return pgettext("any gender", "of the chair of the meeting")
    return _("of the chairman of the meeting")


def format_short_result(fact: ResolutionFact) -> str:
    """Format a resolution's result for a table, e.g. « adoptée à l’unanimité » or « retirée »."""
    if fact.state is ResolutionState.WITHDRAWN:
        return pgettext("resolution", "withdrawn")
    if fact.state not in _VOTED:
        return "" if fact.is_missing else pgettext("resolution", "not put to the vote")

    is_adopted = fact.state is ResolutionState.ADOPTED
    if is_adopted and fact.is_unanimous:
        return pgettext("resolution", "adopted unanimously")
    if fact.tally is None:
        return pgettext("resolution", "adopted") if is_adopted else pgettext("resolution", "rejected")
    if is_adopted and fact.tally.is_unanimous and not fact.is_partial:
        return pgettext("resolution", "adopted unanimously")
    counts = format_vote_counts(fact.tally, is_in_brackets=True, empty_boxes=fact.empty_boxes)
    if is_adopted:
        return pgettext("resolution", "adopted ({counts})", counts=counts)
    return pgettext("resolution", "rejected ({counts})", counts=counts)
