"""Write the minutes' account of an election, round by round (AG-27)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.arrival_departure_text import format_movement_sentences
from secretariat.features.meetings.minutes.rules.meeting_facts import CandidateFact, ElectionFact, RoundFact
from secretariat.features.meetings.minutes.rules.name_formatting import (
    FormattedName,
    is_all_women,
    join_formatted_names,
)
from secretariat.features.meetings.minutes.rules.number_spelling import spell_number, spell_ordinal
from secretariat.features.meetings.voting.text import (
    RoundSummary,
    format_round_majority,
    format_seats_filled,
    format_tie_break,
)


def build_election_blocks(fact: ElectionFact, level: str = "###") -> list[str]:
    """Write an election as Markdown blocks: seats, candidates, votes per round, winners and their term."""
    blocks = [f"{level} {fact.title}"]
    seats = ngettext(
        "{body}: one seat is to be filled.", "{body}: {count} seats are to be filled.", fact.seats, body=fact.body
    )
    ballot = _("The ballot is secret.") if fact.is_secret else _("The vote is open.")
    blocks.append(f"{seats} {ballot}")
    if fact.lists:
        blocks += [
            _("List “{name}”: {names}.", name=name, names=join_formatted_names(people)) for name, people in fact.lists
        ]
    elif fact.candidates:
        blocks.append(format_candidates_sentence(fact))
    else:
        blocks.append(_("Nobody stands."))
    for round_ in fact.rounds:
        reported_round = (
            replace(round_, needs_next=False) if round_ is fact.rounds[-1] else round_
        )  # Seats stay vacant.
        blocks += build_election_round_blocks(reported_round, of_several=len(fact.rounds) > 1, is_secret=fact.is_secret)
    if fact.rounds:
        blocks.append(format_election_winners(fact))
    elif fact.candidates:
        blocks.append(_("This election is not put to the vote."))
    return blocks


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
    moved = format_movement_sentences(fact.movements)
    if moved:
        blocks.append(" ".join(moved))
    title = _("{rank} round", rank=capitalise_first(spell_ordinal(fact.number))) if of_several else _("Count")
    expressed = ngettext("{count} vote cast", "{count} votes cast", fact.expressed)
    # A show of hands has no ballots.
    count_line = (
        _("**{title}**: {counts}.", title=title, counts=expressed)
        if not is_secret
        else _(
            "**{title}**: {ballots}, {blank}, {null}, {expressed}.",
            title=title,
            ballots=ngettext("{count} ballot", "{count} ballots", fact.ballot_count),
            blank=ngettext("{count} blank", "{count} blank", fact.blank_count),
            null=ngettext("{count} null", "{count} null", fact.null_count),
            expressed=expressed,
        )
    )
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
    decided = (format_seats_filled(summary) if fact.seats is not None else "", format_tie_break(summary))
    blocks.append(" ".join(sentence for sentence in decided if sentence))
    blocks.append(" ".join(_describe_withdrawals(fact)))
    return [block for block in blocks if block]


def _format_votes_table(fact: RoundFact) -> str:
    """Format the candidates' votes as a Markdown table, or state that there were none."""
    if not fact.ballot_count:
        return _("Nobody took part in the vote.")
    if not fact.candidates:
        return _("No candidate received a vote.")
    counts = (_("Yes"), _("No")) if fact.is_approved else (_("Votes"),)
    titles = (_("Candidate"), *counts, _("Result"))
    rows = [f"| {' | '.join(titles)} |", f"|---|{'---:|' * len(counts)}:---:|"]
    rows += [
        f"| {candidate.who.text} | {candidate.votes} | "
        f"{f'{candidate.against} | ' if fact.is_approved else ''}{_format_result(candidate)} |"
        for candidate in sorted(fact.candidates, key=lambda candidate: (not candidate.is_elected, -candidate.votes))
    ]
    return "\n".join(rows)


def _format_candidates_label(people: Sequence[FormattedName]) -> str:
    if is_all_women(people):
        return pgettext("woman", "Candidate") if len(people) == 1 else pgettext("women", "Candidates")
    return pgettext("man", "Candidate") if len(people) == 1 else pgettext("men", "Candidates")


def _format_result(candidate: CandidateFact) -> str:
    if candidate.is_elected:
        return inflect_elected((candidate.who,))
    return pgettext("woman", "not elected") if is_all_women((candidate.who,)) else pgettext("man", "not elected")


def inflect_elected(people: Sequence[FormattedName]) -> str:
    """Return the word « élu » inflected for the gender and number of the people."""
    if is_all_women(people):
        return pgettext("woman", "elected") if len(people) == 1 else pgettext("women", "elected")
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


def format_election_winners(fact: ElectionFact) -> str:
    """Format an election's winners with any yes/no counts, the end of their term and the vacant seats."""
    count, elected = len(fact.elected), inflect_elected(fact.elected)
    approved = [
        _(
            "{name} ({yes} yes, {no} no)",
            name=candidate.person or candidate.who.text,
            yes=candidate.votes,
            no=candidate.against,
        )
        for round_ in fact.rounds
        for candidate in sorted(round_.candidates, key=lambda candidate: -candidate.votes)
        if round_.is_approved and candidate.is_elected and candidate.who in fact.elected
    ]
    sentences = []
    if approved:
        sentences.append(
            ngettext(
                "Is **{elected}**: {names}.",
                "Are **{elected}**: {names}.",
                count,
                elected=elected,
                names=format_list(approved),
            )
        )
    elif fact.elected:
        sentences.append(
            ngettext(
                "{names} is **{elected}**.",
                "{names} are **{elected}**.",
                count,
                names=join_formatted_names(fact.elected),
                elected=elected,
            )
        )
    elif not any(round_.declined for round_ in fact.rounds):
        sentences.append(_("Nobody is elected."))
    return " ".join((*sentences, *_describe_term_and_vacancies(fact)))


def _describe_term_and_vacancies(fact: ElectionFact) -> list[str]:
    count, texts = len(fact.elected), []
    if count and fact.mandate_ends_on is not None:
        until = format_date(fact.mandate_ends_on)
        texts.append(ngettext("The mandate ends on {date}.", "The mandates end on {date}.", count, date=until))
    if fact.seats > count:
        texts.append(ngettext("One seat remains vacant.", "{count} seats remain vacant.", fact.seats - count))
    return texts
