"""« Corriger dans la séance » for figures other than for and against: rounds, versions, mentions, a roll call."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from secretariat.base.i18n import _
from secretariat.meetings.phrases import capitalised
from secretariat.meetings.voting.commands import RecordRound
from secretariat.meetings.voting.phrases.proposals import proposal_name
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.questions import Stage, mention_box
from secretariat.meetings.voting.rules.words import Choice, Way
from secretariat.meetings.writing.commands import CorrectCall, CorrectEarlierRound, CorrectVote
from secretariat.meetings.writing.rules.checker import is_for_or_against
from secretariat.meetings.writing.rules.facts import ElectionFact, ResolutionFact, RoundFact
from secretariat.meetings.writing.rules.proposals import stage_title
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.meetings.minutes_facts import Here
from secretariat.ui.meetings.minutes_votes import ask_mandates, ask_vote, called
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.values import CountEdit

Correction = tuple[str, Callable[[Here], object]]
"""The words that offer it, and what asks for it."""

_ASIDE = (Choice.ABSTENTION, Choice.BLANK, Choice.NULL)
_HIGHEST = 620


def of_resolution(fact: ResolutionFact) -> Iterator[Correction]:
    """How the figures of a resolution are put right; those of a file that came after the sitting are the file's."""
    count = _("Count of the vote")
    if fact.tally is not None and fact.instant is None:
        return
    for stage, _figures in fact.rounds[: fact.stage.number - 1]:
        yield f"{count} · {stage_title(stage)}", partial(ask_proposals, fact=fact, number=stage.number)
    last = f"{count} · {stage_title(fact.stage)}" if fact.stage.number > 1 else count
    if fact.called:
        yield _("Answer to the roll call"), partial(ask_call, fact=fact)
    elif fact.tally is not None and fact.stage.boxes:
        yield last, partial(ask_proposals, fact=fact, number=fact.stage.number)
    elif fact.tally is not None or is_for_or_against(fact):
        yield last, partial(ask_vote, fact=fact)
    if fact.election is not None:
        yield from of_election(fact.election)


def of_election(fact: ElectionFact) -> Iterator[Correction]:
    """How the rounds of an election, and the mandates that it gave, are put right."""
    for each in fact.rounds:
        said = _("Count of round {number}", number=each.number) if fact.rounds[1:] else _("Count of the vote")
        yield said, partial(ask_round, election=fact, fact=each)
    if fact.elected:
        yield _("End of the mandates"), partial(ask_mandates, election_id=fact.id, ends_on=fact.mandate_ends_on)


def _count() -> CountEdit:
    return CountEdit(least=0, figures=6)


def ask_round(here: Here, election: ElectionFact, fact: RoundFact) -> FactDialog:
    """The ballots of a closed round and the votes of each candidate, those cast in advance included."""
    height = min(290 + (70 if fact.is_approved else 35) * len(fact.candidates), _HIGHEST)
    dialog = here.dialog(_("Count of round {number}", number=fact.number), election.title, height)
    form = dialog.form
    papers = {"ballot_count": _("Ballots in the box"), "blank_count": _("Blank"), "null_count": _("Null")}
    values = {key: getattr(fact, key) for key in papers}
    for key, name in papers.items():
        form.add(key, name, _count(), 4)
    for each in sorted(fact.candidates, key=lambda each: -each.votes):
        name = each.person if fact.is_approved else each.who.text
        form.add(f"yes_{each.id}", _("Yes to {name}", name=name) if fact.is_approved else name, _count(), 6)
        values[f"yes_{each.id}"] = each.votes
        if fact.is_approved:
            form.add(f"no_{each.id}", _("No to {name}", name=name), _count(), 6)
            values[f"no_{each.id}"] = each.against

    def make(typed: dict[str, Any]) -> RecordRound:
        return RecordRound(
            round_id=fact.id,
            ballot_count=typed["ballot_count"] or 0,
            blank_count=typed["blank_count"] or 0,
            null_count=typed["null_count"] or 0,
            votes={each.id: typed[f"yes_{each.id}"] or 0 for each in fact.candidates},
            against={each.id: no for each in fact.candidates if (no := typed.get(f"no_{each.id}"))},
        )

    call = here.context.opened.writing.correct_round
    return dialog.ask(here.name("round", fact.id), values, make, call, "ballot_count")


def ask_proposals(here: Here, fact: ResolutionFact, number: int) -> FactDialog:
    """The votes of each version or mention in one round; of the last, those of the room only."""
    (stage, figures), writing = fact.rounds[number - 1], here.context.opened.writing
    is_last, said = number == fact.stage.number, called(fact)
    tallies = {each.college: each.tally for each in figures.by_college} or {"": figures.tally}
    if is_last and fact.advance_count:
        said = _("{resolution} · without the votes cast in advance, which stay", resolution=said)
        tallies = dict.fromkeys(tallies, Tally()) if figures.by_college else {"": fact.in_room or Tally()}
    rows = len(tallies) * (2 * len(stage.letters) + 1 if stage.way is Way.MENTIONS else len(stage.letters) // 3 + 2)
    dialog = here.dialog(_("Count of the vote"), said, min(200 + 70 * rows, _HIGHEST))
    boxes, values = tuple(_boxes(stage)), {}
    for rank, (college, tally) in enumerate(tallies.items()):
        if college:
            dialog.form.section(college, rule=False)
        for at, (box, name, span) in enumerate(boxes):
            dialog.form.add(f"box_{rank}_{at}", name, _count(), span)
            values[f"box_{rank}_{at}"] = tally.of(box)

    def make(typed: dict[str, Any]) -> CorrectVote | CorrectEarlierRound:
        def tally(rank: int) -> Tally:
            own = (Tally().plus(each[0], typed[f"box_{rank}_{at}"] or 0) for at, each in enumerate(boxes))
            return sum(own, Tally())

        counts = tuple(Counted(college=college, tally=tally(rank)) for rank, college in enumerate(tallies))
        if is_last:
            return CorrectVote(meeting_id=here.meeting_id, resolution_id=fact.id, at=figures.at, counts=counts)
        return CorrectEarlierRound(resolution_id=fact.id, number=number, counts=counts)

    call: Callable[[Any], object] = writing.correct_vote if is_last else writing.correct_earlier_round
    return dialog.ask(here.name(f"proposals{number}", fact.id), values, make, call, "box_0_0")


def _boxes(stage: Stage) -> Iterator[tuple[Choice | str, str, int]]:
    """Each box with its name and its share of a line of twelve: the five mentions of a proposal fill two lines."""
    for letter in stage.letters:
        if stage.way is Way.MENTIONS:
            for rank, word in enumerate(stage.question.mentions):
                yield mention_box(letter, rank), f"{letter} · {word}", 4 if rank < 3 else 6
        else:
            yield letter, proposal_name(stage.way, letter), 6 if len(stage.letters) in (2, 4) else 4
    yield from ((each, capitalised(_(each.label)), 4) for each in _ASIDE)


def ask_call(here: Here, fact: ResolutionFact) -> FactDialog:
    """What one voter answered."""
    dialog = here.dialog(_("Answer to the roll call"), called(fact), 280)
    answers = {party_id: choice.value for party_id, _who, choice in fact.called}
    who = ComboField([(party_id, f"{who.text} · {_(choice.label)}") for party_id, who, choice in fact.called])
    answer = ComboField([(each.value, capitalised(_(each.label))) for each in tuple(Choice)[:3]])
    dialog.form.add("party_id", _("Who"), who, 8)
    dialog.form.add("choice", _("Answered"), answer, 4)
    who.activated.connect(lambda _at: answer.set_value(answers[who.value()]))

    def make(typed: dict[str, Any]) -> CorrectCall:
        return CorrectCall(resolution_id=fact.id, party_id=typed["party_id"], choice=Choice(typed["choice"]))

    first = fact.called[0][0]
    values, call = {"party_id": first, "choice": answers[first]}, here.context.opened.writing.correct_call
    return dialog.ask(here.name("call", fact.id), values, make, call, "party_id")
