"""What is asked of minutes (AG-34, AG-38), what they still lack of it, and where each thing is put right."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import date_text, time_text
from secretariat.base.i18n import N_, _
from secretariat.base.text import fold
from secretariat.meetings.phrases import capitalised
from secretariat.meetings.rules import Reason
from secretariat.meetings.voting.rules.words import ResolutionState, VoteMethod
from secretariat.meetings.writing.rules.entries import Entry, Told, key_of
from secretariat.meetings.writing.rules.facts import ElectionFact, ItemFact, MeetingFacts, ResolutionFact
from secretariat.meetings.writing.rules.minutes import follows_facts, plain_text
from secretariat.meetings.writing.rules.numbers import resolution_name
from secretariat.meetings.writing.rules.opening import BY_MOUTH, CHANNELS, convocation_sentence
from secretariat.meetings.writing.rules.votes import resolution_blocks

_VOTED = (ResolutionState.ADOPTED, ResolutionState.REJECTED)
_TO_VOTE = (ResolutionState.PENDING, ResolutionState.OPEN)
_CONVENED_ON = re.compile(r"\b(convo|conven)\w+[^.]*\d")  # a sentence about the convocation with a day in it


class Goal(enum.Enum):
    """Where a thing is put right."""

    TEXT = enum.auto()
    OPENING = enum.auto()  # officers, place and hours
    CONVOCATION = enum.auto()  # its day and its way
    RESOLUTION = enum.auto()
    VOTE = enum.auto()
    MANDATES = enum.auto()
    SITTING = enum.auto()
    ATTENDANCE = enum.auto()
    ASSOCIATION = enum.auto()
    PERSON = enum.auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Check:
    """One thing that is asked; without one that ``is_required`` minutes are not signed.

    ``key`` is the entry that it concerns, ``subject_id`` the resolution, election or record, ``person_id`` who is
    to be completed on that record; ``usual`` the text or the day that may be taken at once.
    """

    reason: Reason
    is_met: bool
    goal: Goal
    key: str = Told.OPENING.value
    is_required: bool = True
    place: str = ""
    subject_id: int = 0
    person_id: int | None = None
    usual: str | date | None = None

    @property
    def text(self) -> str:
        return capitalised(_(self.reason[0], **self.reason[1]))


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """What the file knows beside the facts: the standard text by resolution; by election the day on which mandates
    usually end, and those elected, as (record, name, person), of whom the prefecture would not be told all."""

    usual_texts: Mapping[int, str] = field(default_factory=dict)
    usual_ends: Mapping[int, date] = field(default_factory=dict)
    undeclared: Mapping[int, tuple[tuple[int, str, int], ...]] = field(default_factory=dict)
    unfit: Mapping[int, tuple[tuple[int, str, str], ...]] = field(default_factory=dict)
    """By election, record and name of those elected against whom the statutes say something, and what."""


def missing(facts: MeetingFacts, body: str) -> tuple[Reason, ...]:
    """What the meeting or the kept text of its minutes lacks of AG-34, in its order; empty when nothing does."""
    return tuple(each.reason for each in checks(facts, body) if not each.is_met)


def checks(
    facts: MeetingFacts, body: str, known: Known | None = None, entries: Sequence[Entry] | None = None
) -> tuple[Check, ...]:
    """All that is asked, met or not; with what is ``known`` also what follows an election.

    A plain text may say in its own words what was not recorded: of it only the text and who signs are required.
    """
    text, is_woven = _plain(plain_text(facts, body, entries)), follows_facts(facts, body)
    found = list(_of_meeting(facts, text))
    if known is not None and facts.last_sending_on is not None:
        found += _of_notice(facts, text, facts.last_sending_on)
    for item in () if facts.has_failed else facts.all_items:
        for resolution in item.resolutions:
            found += _of_resolution(resolution, item, facts, "" if is_woven else text, known or Known())
            if known is not None and resolution.election is not None and resolution.state is ResolutionState.ADOPTED:
                found += _of_elected(resolution.election, item, facts, known, key_of(Told.VOTE, resolution.id))
        for election in item.elections:
            found += _of_election(election, item, facts, known)
    is_closed = facts.closed_at is not None
    found.append(_check(N_("the hour of the closing"), is_closed, Goal.OPENING, key=Told.END.value, place=_("Closing")))
    if not is_woven:
        found += _of_text(facts, text) if text else ()
        found = [replace(each, is_required=each.reason[0] in _SIGNING) for each in found]
    return (*found, _check(N_("the text of the minutes"), text, Goal.TEXT))


_SIGNING = (N_("who chaired"), N_("who kept the minutes"))


def _check(message: str, found: object, goal: Goal, *, key: str = Told.OPENING.value, place: str = "") -> Check:
    return Check(reason=(message, {}), is_met=bool(found), goal=goal, key=key, place=place)


def _of_meeting(facts: MeetingFacts, text: str) -> Iterator[Check]:
    opening, settings = _("Opening"), _("in the settings of the association")
    yield _check(N_("the name of the association"), facts.association, Goal.ASSOCIATION, place=settings)
    yield _check(N_("the address of the seat"), facts.seat, Goal.ASSOCIATION, place=settings)
    yield _check(N_("the place of the meeting"), facts.place or facts.is_remote_possible, Goal.OPENING, place=opening)
    # A meeting may be called by word of mouth, and nothing of that is recorded afterwards: it is written.
    is_dated = facts.convened_on or _CONVENED_ON.search(text)
    yield _check(N_("the day on which the convocation was sent"), is_dated, Goal.CONVOCATION, place=opening)
    has_way = facts.channels or any(_plain(_(way)) in text for way in (*CHANNELS.values(), BY_MOUTH))
    yield _check(N_("how the convocation was sent"), has_way, Goal.CONVOCATION, place=opening)
    has_agenda = facts.agenda or re.search(_plain(_("Agenda")) + " ?:", text)
    yield _check(N_("the agenda"), has_agenda, Goal.TEXT, place=_("to write: “Agenda: …”"))
    yield _check(_SIGNING[0], facts.chair, Goal.OPENING, place=opening)
    yield _check(_SIGNING[1], facts.secretary, Goal.OPENING, place=opening)
    there = _("in the attendance list")
    yield _check(N_("who attended"), facts.attendance.is_recorded, Goal.ATTENDANCE, place=there)
    if facts.attendance.is_recorded:
        yield _check(N_("the quorum at the opening"), facts.quorum, Goal.ATTENDANCE, place=there)


def _of_notice(facts: MeetingFacts, text: str, last_on: date) -> Iterator[Check]:
    """A convocation that left too late, as recorded or as written; it may be what happened, so it bars nothing."""
    late = (last_on + timedelta(days=each + 1) for each in range((facts.held_on - last_on).days))
    written = (day for day in late for way in (*CHANNELS, None) if _plain(convocation_sentence(day, way)) in text)
    sent_on = min(facts.convened_on, default=None) or next(written, None)
    if sent_on is not None and sent_on > last_on:
        said = _("sent on {date}; the last day was {last}", date=date_text(sent_on), last=date_text(last_on))
        yield replace(_check(N_("the notice of the statutes"), False, Goal.TEXT, place=said), is_required=False)


def _place(item: ItemFact, *more: str) -> str:
    return " · ".join((_("item {number}", number=item.number) if item.number else item.title, *more))


def is_for_or_against(fact: ResolutionFact) -> bool:
    """Whether a resolution is a text that is adopted or not; proposals and a list say themselves what is voted."""
    return not fact.stage.question.letters and fact.election is None


def _of_resolution(
    fact: ResolutionFact, item: ItemFact, facts: MeetingFacts, typed: str, known: Known
) -> Iterator[Check]:
    values = {"number": fact.number}
    asked = Check(
        reason=(N_("the result of resolution {number}"), values),
        is_met=fact.state not in _TO_VOTE,
        goal=Goal.VOTE,
        key=key_of(Told.VOTE, fact.id),
        place=_place(item),
        subject_id=fact.id,
        # What a sitting left was not put to the vote, and the minutes say so; without a sitting nobody knows.
        is_required=fact.state is ResolutionState.OPEN or facts.opened_at is None,
    )
    if fact.state in (*_VOTED, *_TO_VOTE) and is_for_or_against(fact):
        yield replace(
            asked,
            reason=(N_("the text of resolution {number}"), values),
            goal=Goal.RESOLUTION,
            is_met=bool(fact.text.strip()) or (bool(typed) and _is_written(fact, typed)),
            is_required=fact.state in _VOTED,
            usual=known.usual_texts.get(fact.id),
        )
    yield replace(asked, place=_place(item, _("not put to the vote? To be confirmed")))
    if fact.state in _VOTED and fact.quorum is not None and not fact.quorum.is_reached:
        yield _without_quorum(asked, item, (N_("the quorum at the vote on resolution {number}"), values))
    is_open = fact.state in _VOTED and fact.method is not VoteMethod.SECRET  # in a box, only those who came to it count
    if is_open and fact.tally is not None and fact.tally.total < fact.vote_count and not fact.explanation:
        reason = N_("the votes not counted on resolution {number}"), values
        yield replace(asked, reason=reason, is_met=False, is_required=False)


def _without_quorum(asked: Check, item: ItemFact, reason: Reason) -> Check:
    """Only a correction leaves a vote so; it may be what happened, so the minutes can be signed."""
    place = _place(item, _("check the arrivals and departures before it"))
    return replace(asked, reason=reason, is_met=False, is_required=False, goal=Goal.TEXT, place=place)


def _of_election(fact: ElectionFact, item: ItemFact, facts: MeetingFacts, known: Known | None) -> Iterator[Check]:
    if not fact.rounds:
        if known is not None and fact.candidates and facts.opened_at is not None:  # its votes may yet come in a file
            yield Check(
                reason=(N_("the result of the election “{title}”"), {"title": fact.title}),
                is_met=False,
                goal=Goal.SITTING,
                key=key_of(Told.ELECTION, fact.id),
                place=_place(item),
                subject_id=fact.id,
                is_required=False,
            )
        return
    asked = Check(
        reason=(N_("the end of the election “{title}”, which was voted"), {"title": fact.title}),
        is_met=fact.is_ended,
        goal=Goal.SITTING,
        key=key_of(Told.ELECTION, fact.id),
        place=_place(item),
        subject_id=fact.id,
    )
    yield asked
    if not all(each.has_quorum for each in fact.rounds):
        yield _without_quorum(asked, item, (N_("the quorum at the election “{title}”"), {"title": fact.title}))
    if known is not None:
        yield from _of_elected(fact, item, facts, known, asked.key)


def _of_elected(fact: ElectionFact, item: ItemFact, facts: MeetingFacts, known: Known, key: str) -> Iterator[Check]:
    """What follows an election, however it was voted; ``key`` is the entry that tells it."""
    advised = Check(
        reason=(N_("the tellers of the election"), {}),
        is_met=bool(facts.tellers),
        goal=Goal.OPENING,
        key=key,
        place=_place(item, _("two names")),
        subject_id=fact.id,
        is_required=False,
    )
    if fact.is_secret:
        yield advised
    for record_id, name, reasons in known.unfit.get(fact.id, ()):
        yield replace(
            advised,
            reason=(N_("the right of {name} to be elected"), {"name": name}),
            is_met=False,
            goal=Goal.PERSON,
            subject_id=record_id,
            place=_place(item, reasons),
        )
    if fact.elected:
        usual = known.usual_ends.get(fact.id)
        yield replace(
            advised,
            reason=(N_("the end of the mandates"), {}),
            is_met=fact.mandate_ends_on is not None,
            usual=usual,
            goal=Goal.MANDATES,
            place=_place(item, _("{date}, to be confirmed", date=date_text(usual))) if usual else _place(item),
        )
        people = known.undeclared.get(fact.id, ())
        names = _("{name} and {count} more", name=people[0][1], count=len(people) - 1) if len(people) > 1 else ""
        yield replace(
            advised,
            reason=(N_("profession, address and nationality of those elected"), {}),
            is_met=not people,
            goal=Goal.PERSON,
            subject_id=people[0][0] if people else 0,
            person_id=people[0][2] if people else None,
            place=_place(item, names or people[0][1]) if people else _place(item),
        )


def _of_text(facts: MeetingFacts, text: str) -> Iterator[Check]:
    """What was recorded and is not in a plain text."""
    found: list[Reason] = []
    for item in () if facts.has_failed else facts.all_items:
        for each in item.resolutions:
            values = {"number": each.number}
            lines = [_plain(line) for line in each.text.splitlines() if line.strip()]
            if lines and not all(line in text for line in lines):
                found.append((N_("in the text: resolution {number} in full"), values))
            elif each.state in _VOTED and not _tells_result(each, text):
                found.append((N_("in the text: the result of resolution {number}"), values))
    if facts.closed_at is not None and _plain(time_text(facts.closed_at)) not in text:
        found.append((N_("in the text: the hour of the closing"), {}))
    if facts.kind in ASSEMBLIES and facts.chair is not None and _plain(facts.chair.text) not in text:
        found.append((N_("in the text: who chaired"), {}))
    return (Check(reason=reason, is_met=False, goal=Goal.TEXT) for reason in found)


def _is_written(fact: ResolutionFact, text: str) -> bool:
    """Whether somebody typed the text of a resolution into the minutes, between its heading and how it was voted."""
    heading, after = map(_plain, resolution_blocks(fact)[:2])
    _before, found, rest = text.partition(heading)
    return bool(found) and not rest.lstrip().startswith(after)


def _tells_result(fact: ResolutionFact, text: str) -> bool:
    """Whether the number of votes for stands in the text after the resolution's name."""
    if fact.tally is None:
        return True
    start = text.find(_plain(resolution_name(fact.number)))
    after = text[start if start >= 0 else 0 :]
    return str(fact.tally.for_count) in after or fact.tally.for_count <= 1


def _plain(text: str) -> str:
    """A text to look into: folded, on one line, without the marks of Markdown, which editors write differently."""
    return " ".join(fold(text.replace("\\", "").replace("*", "").replace("_", " ")).split())
