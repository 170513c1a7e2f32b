"""Minutes from beginning to end, in the order of the clock: one entry for each fact (AG-34)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.association.rules import MeetingKind
from secretariat.base.formats import date_text, enumeration
from secretariat.base.i18n import N_, _, pgettext
from secretariat.meetings.rules import Part
from secretariat.meetings.rules.subjects import own_words
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing.rules.elections import election_blocks
from secretariat.meetings.writing.rules.entries import Entry, Told, has_references, key_of, spelled_out
from secretariat.meetings.writing.rules.facts import (
    DecisionFact,
    ElectionFact,
    ItemFact,
    MeetingFacts,
    MovementFact,
    NoteFact,
    ResolutionFact,
)
from secretariat.meetings.writing.rules.movements import movement_sentence
from secretariat.meetings.writing.rules.opening import (
    agenda_blocks,
    attendance_blocks,
    closing_blocks,
    heading,
    opening_blocks,
    pause_sentence,
)
from secretariat.meetings.writing.rules.plain import inline, literal_lines, literal_text
from secretariat.meetings.writing.rules.typed import as_typed
from secretariat.meetings.writing.rules.votes import resolution_blocks

_PARTS = {Part.ORDINARY: N_("Ordinary part"), Part.EXTRAORDINARY: N_("Extraordinary part")}
_VOTES = (Told.VOTE, Told.ELECTION)
_OF_ITEM = (*_VOTES, Told.NOTE)


def follows_facts(facts: MeetingFacts, body: str) -> bool:
    """Whether a kept text is woven with the facts: it refers to them, or nothing was typed yet about a sitting."""
    return has_references(body) or (bool(facts.opened_at or facts.online) and not body.strip())


def plain_text(facts: MeetingFacts, body: str, entries: Sequence[Entry] | None = None) -> str:
    """A kept text as it is printed and signed; one that is plain already stays as it is."""
    return spelled_out(body, entries or minutes_entries(facts)) if follows_facts(facts, body) else body


def minutes_entries(facts: MeetingFacts) -> tuple[Entry, ...]:
    """Everything that was recorded, each fact at its hour and under its item; every key once."""
    typed = as_typed(replace(facts, items=(), loose=None, notes=(), last_movements=()))
    made = [
        Entry(key=Told.OPENING.value, blocks=tuple(opening_blocks(typed))),
        Entry(key=Told.AGENDA.value, blocks=tuple(agenda_blocks(typed))),
        Entry(key=Told.ATTENDANCE.value, blocks=tuple(attendance_blocks(typed)), at=facts.opened_at),
    ]
    if facts.has_failed:
        made += map(_note, facts.notes)
    else:
        course, last = _course(facts)
        made += course
        if facts.decisions:
            made.append(Entry(key=Told.DECISIONS.value, blocks=tuple(decision_blocks(typed.decisions))))
        made += [Entry(key=Told.CLOSING.value, blocks=(heading(_("Closing")),)), *last]
    closing = closing_blocks(typed, is_done=_is_done(facts))
    made.append(Entry(key=Told.END.value, blocks=tuple(closing), at=facts.closed_at))
    made += _annexes(facts)
    zone, seen = ZoneInfo(facts.time_zone), Counter[str]()
    found = []
    for each in made:
        seen[each.key] += 1
        key = each.key if seen[each.key] == 1 else f"{each.key} {seen[each.key]}"
        at = each.instant.astimezone(zone).time().replace(second=0, microsecond=0) if each.instant else each.at
        found.append(replace(each, key=key, at=at))
    return tuple(each for each in found if each.blocks)


def _is_done(facts: MeetingFacts) -> bool:
    """Whether nothing was left that was to be voted."""
    left = (ResolutionState.PENDING, ResolutionState.OPEN, ResolutionState.NOT_PUT)
    if facts.has_failed or any(each.candidates and not each.rounds for it in facts.all_items for each in it.elections):
        return False
    return not any(each.state in left for item in facts.all_items for each in item.resolutions)


def _course(facts: MeetingFacts) -> tuple[list[Entry], list[Entry]]:
    """The items as they were dealt with, and who came or left after the last vote.

    An item of which no hour is known keeps its place in the agenda; one that was taken up again has a second heading.
    """
    items = facts.all_items
    own = [list(_of_item(item, facts)) for item in items]
    others = [*map(_note, facts.notes), *map(_movement, facts.last_movements)]
    others += [
        Entry(key=key_of(Told.PAUSE, each.id), blocks=(pause_sentence(each),), instant=each.instant, fact=each)
        for each in facts.pauses
    ]
    timed: list[tuple[datetime, int | None, Entry]] = [(each.instant, None, each) for each in others if each.instant]
    for rank, entries in enumerate(own):
        timed += [(each.instant, rank if each.told in _OF_ITEM else None, each) for each in entries if each.instant]
    timed.sort(key=lambda each: (each[0], each[2].told in _VOTES, each[2].told is Told.NOTE))
    left = Counter(rank for _at, rank, _entry in timed)
    course = _Course(facts, own, untimed={rank for rank in range(len(items)) if not left[rank]})
    course.made += [each for each in others if each.told is Told.NOTE and not each.instant]
    waiting: list[Entry] = []
    for _at, place, entry in timed:
        waiting.append(entry)
        if place is not None or entry.told is Told.NOTE:
            course.go_to(place)
            course.add(waiting)
            waiting = []
            left[place] -= 1
            if place is not None and not left[place]:
                course.finish(place)
    course.pass_untimed(len(items))
    return course.made, [*waiting, *(each for each in others if each.told is not Told.NOTE and not each.instant)]


class _Course:
    """Writes the heading of each item as it is come to; items are known by their rank."""

    def __init__(self, facts: MeetingFacts, own: list[list[Entry]], untimed: set[int]) -> None:
        self._facts, self._own, self._untimed = facts, own, untimed
        self._begun: list[int] = []
        self._part: Part | None = None
        self.made: list[Entry] = []

    def go_to(self, rank: int | None) -> None:
        if rank is not None and self._begun[-1:] != [rank]:
            self.pass_untimed(rank)
            self._begin(rank)

    def pass_untimed(self, until: int) -> None:
        """The items without an hour that stand before one in the agenda, but behind none that is still to come."""
        for rank in range(until):
            if rank in self._begun:
                continue
            if rank not in self._untimed:
                return
            self._begin(rank)
            self.finish(rank)

    def add(self, entries: Sequence[Entry]) -> None:
        item = self._facts.all_items[self._begun[-1]] if self._begun else None
        self.made += [replace(each, item_id=item.id or None, item=item.title) if item else each for each in entries]

    def finish(self, rank: int) -> None:
        """What was not reached of an item."""
        self.add([each for each in self._own[rank] if each.told is not Told.NOTE and not each.instant])

    def _begin(self, rank: int) -> None:
        item, is_again = self._facts.all_items[rank], rank in self._begun
        self._begun.append(rank)
        if self._facts.kind is MeetingKind.MIXED and item.number and item.part is not self._part:
            self._part = item.part
            self.made.append(Entry(key=key_of(Told.PART, item.part.value), blocks=(heading(_(_PARTS[item.part]), 1),)))
        self.add([Entry(key=key_of(Told.ITEM, item.id), blocks=_item_blocks(item, is_again), fact=item)])
        if not is_again:
            self.add([each for each in self._own[rank] if each.told is Told.NOTE and not each.instant])


def _item_blocks(item: ItemFact, is_again: bool) -> tuple[str, ...]:
    title = f"{item.number}. {inline(item.title)}" if item.number else inline(item.title)
    if is_again:
        return (heading(_("{title} (continued)", title=title)),)
    blocks = [heading(title)]
    if item.presenter:
        blocks.append(_presenters(item.presenter))
    if item.is_late:
        blocks.append(_late(item))
    return (*blocks, *literal_lines(own_words(item.details)))


def _of_item(item: ItemFact, facts: MeetingFacts) -> Iterator[Entry]:
    """Notes and votes of an item; who came or left before a vote is told apart from it."""
    yield from map(_note, item.notes)
    for resolution in item.resolutions:
        yield from map(_movement, resolution.movements)
        yield _vote(replace(resolution, movements=()), facts)
    for election in item.elections:
        if election.rounds:
            first, *later = election.rounds
            yield from map(_movement, first.movements)
            election = replace(election, rounds=(replace(first, movements=()), *later))
        yield _election(election)


def _vote(fact: ResolutionFact, facts: MeetingFacts) -> Entry:
    blocks = resolution_blocks(as_typed(fact), fact.chair or facts.chair)
    return Entry(key=key_of(Told.VOTE, fact.id), blocks=tuple(blocks), instant=fact.instant, fact=fact)


def _election(fact: ElectionFact) -> Entry:
    blocks = election_blocks(as_typed(fact))
    return Entry(key=key_of(Told.ELECTION, fact.id), blocks=tuple(blocks), instant=fact.instant, fact=fact)


def _note(fact: NoteFact) -> Entry:
    return Entry(key=key_of(Told.NOTE, fact.id), blocks=(literal_text(fact.text),), instant=fact.instant, fact=fact)


def _movement(fact: MovementFact) -> Entry:
    blocks = (movement_sentence(as_typed(fact)),)
    return Entry(key=fact.key or Told.MOVEMENT.value, blocks=blocks, at=fact.at, instant=fact.instant, fact=fact)


def _annexes(facts: MeetingFacts) -> list[Entry]:
    """Each annex as it is named in the text, and their list."""
    if not facts.annexes:
        return []
    names = [_("Annex {number}: {title}", number=each.number, title=inline(each.title)) for each in facts.annexes]
    return [
        *(
            Entry(key=key_of(Told.ANNEX, each.id), blocks=(f"{name}.",), fact=each)
            for each, name in zip(facts.annexes, names, strict=True)
        ),
        Entry(key=Told.ANNEXES.value, blocks=(heading(_("Annexes")), "\n".join(f"- {name}" for name in names))),
    ]


def _late(item: ItemFact) -> str:
    """Why an item may not have been voted: it was not announced, or not in time (AG-10)."""
    said = _("This item was added to the agenda after the convocations had been sent.")
    if item.told_on is None or item.last_sending_on is None:
        return said
    corrected = _(
        "A corrected convocation announced it on {date}, after {last}, the last day of sending of the statutes.",
        date=date_text(item.told_on),
        last=date_text(item.last_sending_on),
    )
    return f"{said} {corrected}"


def decision_blocks(decisions: tuple[DecisionFact, ...]) -> list[str]:
    """What is to be done, by whom and when, in a table."""
    titles = (_("No."), _("Decision"), _("In charge"), pgettext("decision", "Due"))
    rows = [
        f"| {' | '.join(titles)} |",
        "|---|---|---|---|",
    ]
    rows += [
        f"| {each.reference} | {each.text} | {each.responsible} | {date_text(each.due_on) if each.due_on else ''} |"
        for each in decisions
    ]
    return [heading(_("Decisions")), "\n".join(rows)]


def _presenters(names: str) -> str:
    """Several where « et » joins names: « Commission Emploi et formation » is one."""
    first, _and, last = names.partition(enumeration(("", "")))
    if first[:1].isupper() and last[:1].isupper():
        return pgettext("several", "Presented by: {name}.", name=inline(names))
    return _("Presented by: {name}.", name=inline(names))
