"""Each line of a file of votes: whose it is, what it says, whether it counts and else why not."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.base.i18n import N_, _
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.rules import Reason
from secretariat.meetings.voting.rules.elections import max_names
from secretariat.meetings.voting.rules.online.columns import WHO, Columns, Role, tells_the_end
from secretariat.meetings.voting.rules.online.hours import instants
from secretariat.meetings.voting.rules.online.polls import BLANK, NULL, Ground, Poll
from secretariat.meetings.voting.rules.online.words import Ask, Translator, target_of, targets, topic_of


class Standing(enum.IntEnum):
    """What becomes of a line, in the order in which lines are shown; the first three wait for the user."""

    UNKNOWN = enum.auto()
    WEIGHT = enum.auto()
    UNCLEAR = enum.auto()
    NO_RIGHT = enum.auto()
    ASIDE = enum.auto()
    REPLACED = enum.auto()
    COUNTED = enum.auto()
    ABSENT = enum.auto()


WAITING = (Standing.UNKNOWN, Standing.WEIGHT, Standing.UNCLEAR)
SET_ASIDE = 0
"""In the place of a party: the line is not to be counted."""


@dataclass(slots=True, kw_only=True)
class Line:
    """One line, ``id`` being its number in the file; ``who`` is what it says of its voter.

    ``alike`` is who an unknown voter may be; ``reasons`` say why it is not counted; ``ticks`` are by column, None
    where a cell is not understood, ``about`` their polls, and ``ballots`` by poll.
    ``votes`` are the voter's with the pouvoirs held.
    """

    id: int
    cells: tuple[str, ...]
    who: str = ""
    at: datetime | None = None
    standing: Standing = Standing.COUNTED
    reasons: tuple[Reason, ...] = ()
    party_id: int | None = None
    alike: int | None = None
    topic: str = ""
    is_carried: bool = False
    ticks: dict[int, tuple[str, ...] | None] = field(default_factory=dict)
    about: dict[int, str] = field(default_factory=dict)
    ballots: dict[str, list[str]] = field(default_factory=dict)
    votes: int = 0
    written_votes: str = ""

    def leave_out(self, reason: str, standing: Standing = Standing.ASIDE) -> None:
        self.standing, self.reasons = standing, ((reason, {}),)


class Topics:
    """Which vote the title in a cell is about; ``asks`` gathers those that do not tell, ``used`` those told."""

    def __init__(self, ground: Ground, meanings: Mapping[str, str]) -> None:
        self._ground, self._meanings = ground, dict(meanings)
        self._options = dict(targets(ground.polls)) | {Role.UNREAD.value: _(Role.UNREAD.label)}
        self._known: dict[str, str | None] = {}
        self.asks: dict[str, Ask] = {}
        self.used: dict[str, str] = {}

    def suppose_order(self, texts: Sequence[str]) -> None:
        """As many questions as there are votes are in their order, for who has each of their answers confirmed."""
        polls = self._ground.open_polls
        if len(texts) == len(polls):
            for text, poll in zip(texts, polls, strict=True):
                self._meanings.setdefault(f"topic|{text}", poll.key)

    def target(self, text: str) -> str | None:
        """Empty for what is no vote of the meeting, None as long as that is not known."""
        if text not in self._known:
            key, found = f"topic|{text}", target_of(text, self._ground.polls)
            said = self._meanings.get(key)
            if said is not None and said in self._options:
                self.used[text] = self._options[said]
            else:
                said = found.value if found and found.is_sure else None
            if said is None:
                proposal = found.value if found and not found.is_rank else None
                self.asks[key] = Ask(key=key, text=text or "—", options=tuple(self._options.items()), proposal=proposal)
            self._known[text] = said
        return self._known[text]


def read_lines(
    file: VoteFile, columns: Columns, ground: Ground, people: Mapping[int, int], words: Translator, topics: Topics
) -> list[Line]:
    """Whose each line is and what it says; ``people`` are those whom the user named, by line."""
    meeting = ground.sitting.meeting
    hour = next(iter(columns.of(Role.TIME)), None)
    cells = tuple(row.cells[hour] for row in file.rows) if hour is not None else ()
    zone = ZoneInfo(meeting.time_zone)
    today = ground.sitting.now.astimezone(zone).date()
    hours = instants(cells, meeting.held_on, today, zone) or [None] * len(file.rows)
    needs_hour = hour is not None and (not columns.has_choices or tells_the_end(file.headers[hour]))
    places = {role: columns.of(role) for role in Role}
    nothing: dict[Role, list[str]] = {role: [] for role in Role}
    used = [(role, own) for role, own in places.items() if own and role is not Role.UNREAD]
    votes, has_choices = columns.votes, columns.has_choices
    lines = []
    for row, at in zip(file.rows, hours, strict=True):
        line = Line(id=row.line, cells=row.cells, at=at)
        said = nothing | {role: [row.cells[place] for place in own] for role, own in used}
        line.written_votes = next(iter(said[Role.WEIGHT]), "")
        about: dict[int, str | None] = dict(votes)
        if said[Role.TOPIC]:
            title = topic_of(file.headers[places[Role.TOPIC][0]], said[Role.TOPIC][0])
            about |= dict.fromkeys(places[Role.ANSWER], topic := topics.target(title))
            line.topic = topic or title
        _tick(line, about, ground, words)
        _name(line, said, ground, people.get(line.id))
        took_part = [words.says_yes(cell) for cell in said[Role.VOTED]]
        is_empty = not any(line.ballots.values()) and None not in line.ticks.values()
        if people.get(line.id) == SET_ASIDE:
            line.leave_out(N_("set aside by you"))
        elif (took_part and not any(took_part) and None not in took_part) or (has_choices and is_empty):
            line.standing = Standing.ABSENT
            if "" in about.values():
                line.leave_out(N_("about another question"))
        elif (needs_hour and not said[Role.TIME][0] and not took_part) or any(map(words.says_yes, said[Role.DRAFT])):
            line.leave_out(N_("answer never finished"), Standing.ASIDE if has_choices else Standing.ABSENT)
        elif line.standing is Standing.COUNTED and (None in took_part or None in line.ticks.values()):
            line.standing = Standing.UNCLEAR
        lines.append(line)
    return lines


def _tick(line: Line, about: Mapping[int, str | None], ground: Ground, words: Translator) -> None:
    for at, target in about.items():
        if not target:
            line.ticks[at] = None if target is None else ()
            continue
        key, _colon, subject = target.partition(":")
        poll, line.about[at] = ground.by_key[key], key
        line.ticks[at] = ticks = words.keys(poll, subject, line.cells[at])
        is_refusal = poll.seats is not None and bool(subject) and ticks == () and bool(line.cells[at])
        line.ballots.setdefault(key, []).extend((BLANK,) if is_refusal else ticks or ())


def _name(line: Line, said: Mapping[Role, Sequence[str]], ground: Ground, named: int | None) -> None:
    """By number, then e-mail, then name; a number and an e-mail of two people, or a likeness, is asked.

    So is a number beside a name and an e-mail of which nothing is its member's: other associations have it too.
    """
    find = ground.people.find
    texts = [cell for role in WHO for cell in said[role] if cell]
    line.who = next((cell for role in (Role.EMAIL, Role.NAME, Role.NUMBER) for cell in said[role] if cell), "")
    sure = {find(cell) for cell in (*said[Role.NUMBER], *said[Role.EMAIL])} - {None}
    whole = find(" ".join(said[Role.NAME]))
    found = sure or {whole} - {None} or {find(cell) for cell in said[Role.NAME]} - {None}
    told = [cell for cell in (*said[Role.NAME], *said[Role.EMAIL]) if cell]
    if sure and any(said[Role.NAME]) and any(said[Role.EMAIL]) and sure.isdisjoint((whole, *map(find, told))):
        found = sure.intersection(ground.people.alike(told)) if len(sure) == 1 else sure
    line.party_id = named if named in ground.electors else next(iter(found)) if len(found) == 1 else None
    if line.party_id is None:
        alike = ground.people.alike(texts)
        line.standing, line.alike = Standing.UNKNOWN, alike[0] if len(alike) == 1 else None
    elif giver := next(filter(None, said[Role.GIVER]), ""):
        if ground.holders.get(find(giver) or 0) == line.party_id:
            line.party_id, line.is_carried = find(giver), True
        else:
            line.leave_out(N_("no such proxy is recorded"))


def judge(lines: Sequence[Line], ground: Ground, cast: Mapping[str, Iterable[int]], kept: Iterable[int]) -> None:
    """Leave out who has no vote, and all answers of a voter but the last; ``cast`` voted already, by poll.

    The lines ``kept`` count with the votes of the roll, whatever the file says.
    """
    latest: dict[tuple[int, str], Line] = {}
    for line in lines:
        if line.party_id is None or line.standing not in (Standing.COUNTED, Standing.UNCLEAR):
            continue
        elector = ground.electors[line.party_id]
        if not elector.may_vote:
            line.standing, line.reasons = Standing.NO_RIGHT, elector.reasons
        elif line.party_id in ground.holders and not (line.is_carried or ground.sitting.statutes.advance_vote_prevails):
            line.leave_out(N_("represented, and the statutes let the proxy prevail"))
        else:
            before = latest.setdefault((line.party_id, line.topic), line)
            if before is not line:
                is_older = bool(line.at and before.at and line.at < before.at)
                (line if is_older else before).standing = Standing.REPLACED
                latest[line.party_id, line.topic] = before if is_older else line
    held, confirmed = givers_of(ground, {party_id for party_id, _topic in latest}), set(kept)
    voted = {key: set(parties) for key, parties in cast.items()}
    for (party_id, _topic), line in latest.items():
        own = ground.electors[party_id].votes
        line.votes = own + sum(ground.electors[giver].votes for giver in held.get(party_id, ()))
        about = [key for key, ticks in line.ballots.items() if ticks] if line.ballots else voted
        polls = [ground.by_key[key] for key in about]
        reasons = [_barred(poll, party_id, voted.get(poll.key, set()), ground) for poll in polls]
        if reasons and all(reasons):
            line.leave_out(reasons[0])
        elif line.standing is Standing.COUNTED and line.id not in confirmed:
            is_agreed = line.written_votes.lstrip("0") in (str(own), str(line.votes)) or not line.written_votes
            line.standing = Standing.COUNTED if is_agreed else Standing.WEIGHT


def lines_of_one(lines: Sequence[Line], line: Line) -> list[int]:
    """A line and, where each vote has its own, those of the same voter on the other questions."""
    same = [each for each in lines if each.who == line.who and each.standing is line.standing]
    is_one = line.who and len({each.topic for each in same}) == len(same)
    return [each.id for each in same] if is_one else [line.id]


def givers_of(ground: Ground, voters: Iterable[int]) -> dict[int, list[int]]:
    """By holder, those whose pouvoir stands when these people vote themselves (AG-18)."""
    found: dict[int, list[int]] = defaultdict(list)
    for giver in ground.holders.keys() - set(voters):
        found[ground.holders[giver]].append(giver)
    return found


def _barred(poll: Poll, party_id: int, voted: set[int], ground: Ground) -> str:
    if not poll.is_open:
        return poll.bar
    if party_id in voted and party_id in poll.carried:
        return N_("voted by proxy in an earlier file: replace that one by the whole file")
    if party_id in voted:
        return N_("has voted already")
    if party_id in poll.recused:
        return N_("takes no part in this vote")
    return "" if poll.colleges == ("",) or ground.electors[party_id].college in poll.colleges else _NO_COLLEGE


_NO_COLLEGE = N_("in no college that votes")


def may_cast(poll: Poll, party_id: int, voted: set[int], ground: Ground) -> bool:
    """Whether the votes of somebody with a vote may still go into the box of a poll."""
    return not _barred(poll, party_id, voted, ground)


def ballot_of(poll: Poll, ticks: Iterable[str]) -> tuple[str, ...]:
    """Under which keys one ballot is counted; with more ticks than it may bear it is null (AG-27)."""
    ticked = set(ticks)
    chosen = sorted(ticked - poll.others.keys())
    if not chosen:
        return (NULL if len(ticked) > 1 else ticked.pop(),)
    if poll.is_by_approval:
        return tuple(chosen)
    if poll.is_by_mentions and poll.stage is not None:
        missing = [letter for letter in poll.subjects if ticked.isdisjoint(poll.grades(letter))]
        if missing and poll.stage.question.missing_is_null:
            return (NULL,)
        return (*chosen, *(list(poll.grades(letter))[-1] for letter in missing))
    if poll.seats is not None:
        return tuple(chosen) if len(chosen) <= max_names(poll.seats.kind, poll.seats.seats) else (NULL,)
    return tuple(chosen) if len(ticked) == 1 else (NULL,)
