"""What minutes say of an election, round by round (AG-27)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.base.formats import date_text, enumeration
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.meetings.phrases import capitalised
from secretariat.meetings.voting.phrases import Computation, majority_sentence, seats_sentence, tie_sentence
from secretariat.meetings.writing.rules.facts import CandidateFact, ElectionFact, RoundFact
from secretariat.meetings.writing.rules.movements import movement_sentences
from secretariat.meetings.writing.rules.numbers import in_letters, ordinal
from secretariat.meetings.writing.rules.people import Named, is_all_women, listed


def election_blocks(fact: ElectionFact, level: str = "###") -> list[str]:
    """An election as Markdown blocks: seats, candidates, a table of votes a round, who is elected until when."""
    blocks = [f"{level} {fact.title}"]
    seats = ngettext(
        "{body}: one seat is to be filled.", "{body}: {count} seats are to be filled.", fact.seats, body=fact.body
    )
    ballot = _("The ballot is secret.") if fact.is_secret else _("The vote is open.")
    blocks.append(f"{seats} {ballot}")
    if fact.lists:
        blocks += [_("List “{name}”: {names}.", name=name, names=listed(people)) for name, people in fact.lists]
    elif fact.candidates:
        blocks.append(candidates_sentence(fact))
    else:
        blocks.append(_("Nobody stands."))
    for each in fact.rounds:
        held = replace(each, needs_next=False) if each is fact.rounds[-1] else each  # its seats stay vacant
        blocks += round_blocks(held, of_several=len(fact.rounds) > 1, is_secret=fact.is_secret)
    if fact.rounds:
        blocks.append(elected_sentence(fact))
    elif fact.candidates:
        blocks.append(_("This election is not put to the vote."))
    return blocks


def candidates_sentence(fact: ElectionFact) -> str:
    """« Candidats : … »."""
    return _("{label}: {names}.", label=_candidates(fact.candidates), names=listed(fact.candidates))


def together_sentence(fact: ElectionFact, counts: str) -> str:
    """« Les quatre candidats sont **élus** ensemble par 53 voix pour, 1 contre et 2 abstentions. », of two or more."""
    values = {"count": in_letters(len(fact.elected)), "counts": counts}
    if is_all_women(fact.elected):
        said = pgettext("women", "The {count} candidates are **elected** together by {counts}.", **values)
    else:
        said = pgettext("men", "The {count} candidates are **elected** together by {counts}.", **values)
    return " ".join((said, *_seats(fact)))


def round_blocks(fact: RoundFact, *, of_several: bool = True, is_secret: bool = True) -> list[str]:
    """One round: what came out of the box, the majority, the votes of each candidate, seats and ties."""
    blocks = []
    moved = movement_sentences(fact.movements)
    if moved:
        blocks.append(" ".join(moved))
    title = _("{rank} round", rank=capitalised(ordinal(fact.number))) if of_several else _("Count")
    expressed = ngettext("{count} vote cast", "{count} votes cast", fact.expressed)
    # Raised hands leave no ballots.
    box = (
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
    found = Computation(
        is_absolute=fact.is_absolute,
        needed=fact.needed or 0,
        filled=fact.filled,
        seats=fact.seats or 0,
        needs_next=fact.needs_next,
        preferred=tuple(each.text for each in fact.tie_broken),
        tie_break=fact.tie_break,
        is_approved=fact.is_approved,
    )
    blocks.append(f"{box} {majority_sentence(found)}" if fact.needed is not None else box)
    blocks.append(" ".join(fact.online))
    blocks.append(_votes(fact))
    decided = (seats_sentence(found) if fact.seats is not None else "", tie_sentence(found))
    blocks.append(" ".join(each for each in decided if each))
    blocks.append(" ".join(_departures(fact)))
    return [block for block in blocks if block]


def _votes(fact: RoundFact) -> str:
    """The votes of each candidate in a table, or that there were none."""
    if not fact.ballot_count:
        return _("Nobody took part in the vote.")
    if not fact.candidates:
        return _("No candidate received a vote.")
    counts = (_("Yes"), _("No")) if fact.is_approved else (_("Votes"),)
    titles = (_("Candidate"), *counts, _("Result"))
    rows = [f"| {' | '.join(titles)} |", f"|---|{'---:|' * len(counts)}:---:|"]
    rows += [
        f"| {each.who.text} | {each.votes} | {f'{each.against} | ' if fact.is_approved else ''}{_result(each)} |"
        for each in sorted(fact.candidates, key=lambda each: (not each.is_elected, -each.votes))
    ]
    return "\n".join(rows)


def _candidates(people: Sequence[Named]) -> str:
    if is_all_women(people):
        return pgettext("woman", "Candidate") if len(people) == 1 else pgettext("women", "Candidates")
    return pgettext("man", "Candidate") if len(people) == 1 else pgettext("men", "Candidates")


def _result(candidate: CandidateFact) -> str:
    if candidate.is_elected:
        return participle_elected((candidate.who,))
    return pgettext("woman", "not elected") if is_all_women((candidate.who,)) else pgettext("man", "not elected")


def participle_elected(people: Sequence[Named]) -> str:
    """« élu », « élue », « élus », « élues »."""
    if is_all_women(people):
        return pgettext("woman", "elected") if len(people) == 1 else pgettext("women", "elected")
    return pgettext("man", "elected") if len(people) == 1 else pgettext("men", "elected")


def _departures(fact: RoundFact) -> list[str]:
    """Who gave a seat back after the round, and who stands no longer."""
    found = [
        _("{name}, {elected}, declines the seat.", name=each.text, elected=participle_elected((each,)))
        for each in fact.declined
    ]
    if fact.withdrawn:
        names = listed(fact.withdrawn)
        found.append(ngettext("{names} withdraws.", "{names} withdraw.", len(fact.withdrawn), names=names))
    return found


def elected_sentence(fact: ElectionFact) -> str:
    """Who is elected, with their yes and no where each was approved, until when, and the seats left."""
    count, elected = len(fact.elected), participle_elected(fact.elected)
    approved = [
        _("{name} ({yes} yes, {no} no)", name=each.person or each.who.text, yes=each.votes, no=each.against)
        for round_ in fact.rounds
        for each in sorted(round_.candidates, key=lambda each: -each.votes)
        if round_.is_approved and each.is_elected and each.who in fact.elected
    ]
    said = []
    if approved:
        said.append(
            ngettext(
                "Is **{elected}**: {names}.",
                "Are **{elected}**: {names}.",
                count,
                elected=elected,
                names=enumeration(approved),
            )
        )
    elif fact.elected:
        said.append(
            ngettext(
                "{names} is **{elected}**.",
                "{names} are **{elected}**.",
                count,
                names=listed(fact.elected),
                elected=elected,
            )
        )
    elif not any(each.declined for each in fact.rounds):
        said.append(_("Nobody is elected."))
    return " ".join((*said, *_seats(fact)))


def _seats(fact: ElectionFact) -> list[str]:
    count, texts = len(fact.elected), []
    if count and fact.mandate_ends_on is not None:
        until = date_text(fact.mandate_ends_on)
        texts.append(ngettext("The mandate ends on {date}.", "The mandates end on {date}.", count, date=until))
    if fact.seats > count:
        texts.append(ngettext("One seat remains vacant.", "{count} seats remain vacant.", fact.seats - count))
    return texts
