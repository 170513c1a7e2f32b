"""The files of a voting tool held against a meeting: what would be recorded, and what stands in the way."""

from __future__ import annotations

import enum
import hashlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, time

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration, long_date
from secretariat.base.i18n import N_, _
from secretariat.interchange.shapes import VoteFile
from secretariat.interchange.tables import signature
from secretariat.meetings.rules import Reason
from secretariat.meetings.sitting.rules import QuorumNow
from secretariat.meetings.voting.rules.elections import RoundOutcome
from secretariat.meetings.voting.rules.electorate import ADVANCE, ways_in_advance
from secretariat.meetings.voting.rules.online.boxes import Box, fill, put
from secretariat.meetings.voting.rules.online.columns import WHO, Columns, Role, find_columns
from secretariat.meetings.voting.rules.online.lines import WAITING, Line, Standing, Topics, givers_of, judge, read_lines
from secretariat.meetings.voting.rules.online.polls import AGAINST, BALLOTS, FOR, Ground, Poll, Taken
from secretariat.meetings.voting.rules.online.totals import Total, counts_of, disagreement, result_totals, table_totals
from secretariat.meetings.voting.rules.online.words import Ask, Translator
from secretariat.meetings.voting.rules.words import CountedAs

_FAR_DAYS = 92  # votes are cast within some weeks of their meeting
NOT_PROVIDED = {
    CountedAs.ELECTRONIC: N_("The statutes do not provide for electronic voting: such votes cannot be taken."),
    CountedAs.POSTAL: N_("The statutes do not provide for voting by post: such votes cannot be taken."),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """What the user said of the files.

    ``meanings`` answer each ``Ask`` by its key, and take the place of what is remembered when it ``forgets``.
    ``people`` name the voter of a line, or set it aside; ``totals`` are typed, by poll, college and key. ``in_hand``
    is the key of the vote being held. It ``replaces`` what came by the same channel for the same votes;
    ``is_confirmed`` takes a file that seems to be of another meeting.
    """

    meanings: Mapping[str, str] = field(default_factory=dict)
    people: Mapping[int, int] = field(default_factory=dict)
    totals: Mapping[str, Mapping[str, Mapping[str, int]]] = field(default_factory=dict)
    counted_as: CountedAs = CountedAs.ELECTRONIC
    in_hand: str = ""
    replaces: bool = False
    forgets: bool = False
    is_confirmed: bool = False

    def __post_init__(self) -> None:
        if self.counted_as not in ADVANCE:
            raise ValueError("only votes cast in advance come from a file")


class Hitch(enum.Enum):
    """Why nothing can be recorded yet, by where it is put right."""

    STATUTES = enum.auto()
    FILE = enum.auto()
    COLUMNS = enum.auto()
    ASKS = enum.auto()
    ELSEWHERE = enum.auto()
    ROUND = enum.auto()
    ROOM = enum.auto()
    ROLL = enum.auto()
    LINES = enum.auto()
    TOTALS = enum.auto()


@dataclass(slots=True, kw_only=True)
class Reading:
    """What files bring: ``table`` is the one that names people, ``result`` the one that gives totals.

    ``boxes`` are those of the open polls that it is about, the others being ``barred``; ``swayed`` may be decided
    otherwise by lines that wait.
    ``fallen`` voted themselves although they gave a pouvoir. ``earlier`` files were taken for the same polls.
    ``translated`` are the words that were read as the user said. ``obstacle`` says the ``hitch``.
    """

    table: VoteFile | None = None
    result: VoteFile | None = None
    layout: str = ""
    meanings: Mapping[str, str] = field(default_factory=dict)
    columns: Columns = field(default_factory=lambda: Columns(meanings=()))
    lines: Sequence[Line] = ()
    asks: Sequence[Ask] = ()
    translated: Mapping[str, str] = field(default_factory=dict)
    boxes: Sequence[Box] = ()
    barred: Sequence[Poll] = ()
    swayed: Sequence[Poll] = ()
    fallen: Sequence[int] = ()
    earlier: Sequence[Taken] = ()
    replaces: bool = False
    voter_count: int = 0
    votes: int = 0
    quorum: QuorumNow | None = None
    hitch: Hitch | None = None
    obstacle: Reason | None = None

    @property
    def takes_totals(self) -> bool:
        """Whether no line says how somebody voted."""
        return not self.columns.has_choices and not self.columns.asks

    @property
    def waiting(self) -> list[Line]:
        return [line for line in self.lines if line.standing in WAITING]

    @property
    def filled(self) -> list[Box]:
        """The boxes that are recorded: those with counts, or without any count all, for who voted."""
        return [box for box in self.boxes if box.whole] or [box for box in self.boxes if box.voters]

    @property
    def replaced(self) -> list[Box]:
        """The boxes whose polls lose what came before; totals after their list take its place in every vote."""
        boxes = self.boxes if self.replaces else ()
        return [box for box in boxes if box in self.filled or (self.table is None and not box.poll.counted)]

    @property
    def aside_count(self) -> int:
        """The answers that are not counted."""
        return sum(line.standing not in (Standing.COUNTED, Standing.ABSENT) for line in self.lines)

    @property
    def hours(self) -> tuple[datetime | None, datetime | None]:
        """Of the first answer and of the last."""
        known = [line.at for line in self.lines if line.at and line.standing is not Standing.ABSENT]
        return min(known, default=None), max(known, default=None)

    def told(self, counted_as: CountedAs, now: datetime) -> Taken:
        """What is told of it once it is taken in; totals that follow their list tell what that one did."""
        first_at, last_at = self.hours
        before = self.earlier[-1] if self.table is None and self.voter_count else None
        return Taken(
            id=0,
            taken_at=now,
            counted_as=counted_as,
            file_name="",
            voter_count=self.voter_count,
            votes=self.votes,
            first_at=before.first_at if before else first_at,
            last_at=before.last_at if before else last_at,
            aside_count=before.aside_count if before else self.aside_count,
            polls=frozenset(),
            waiting={},
        )

    def stop(self, hitch: Hitch, message: str, **values: object) -> None:
        """Note what stands in the way, unless something else does."""
        if self.hitch is None:
            self.hitch, self.obstacle = hitch, (message, values)


def sort_of(file: VoteFile) -> str:
    """« people », « totals » or « questions »: one file of each sort goes with the others."""
    return "questions" if file.questions else "totals" if file.results or table_totals(file) else "people"


def examine(ground: Ground, files: Sequence[VoteFile], answers: Answers) -> Reading:
    """Read files of one vote; of two of the same sort the last one counts."""
    sorts = {sort_of(file): file for file in files}
    found = Reading(table=sorts.get("people"), result=sorts.get("totals"), replaces=answers.replaces)
    first = found.table or found.result
    found.layout = signature(first.headers) if first is not None and any(first.headers) else ""
    # What was said of one result that names nothing is not true of the next.
    is_unnamed = found.result is not None and bool(found.result.results) and "questions" not in sorts
    remembered = {} if answers.forgets else ground.remembered.get(found.layout, {})
    remembered = {key: said for key, said in remembered.items() if not (is_unnamed and is_of_result(key))}
    found.meanings = {**remembered, **answers.meanings}
    words, topics = Translator(found.meanings), Topics(ground, found.meanings)
    if answers.counted_as not in ways_in_advance(ground.sitting.statutes):
        found.stop(Hitch.STATUTES, NOT_PROVIDED[answers.counted_as])
    if not ground.open_polls:
        found.stop(Hitch.FILE, N_("No vote of this meeting waits for votes."))
    if first is None:
        found.stop(Hitch.FILE, N_("This file tells the questions only: drop the file of the result too."))
    if found.table is not None:
        found.columns = find_columns(found.table, ground, found.meanings, answers.in_hand)
        found.lines = read_lines(found.table, found.columns, ground, answers.people, words, topics)
        if not found.columns.of(*WHO):
            found.stop(Hitch.COLUMNS, N_("No column tells who votes. Choose it above the columns."))
    totals = _totals(found, sorts.get("questions"))
    if not answers.forgets and all(each.shown for each in totals):
        topics.suppose_order(list(dict.fromkeys(each.topic for each in totals)))
    given = counts_of(totals, ground, words, topics)
    found.asks = (*found.columns.asks, *topics.asks.values(), *sorted(words.asks.values(), key=lambda ask: ask.key))
    found.translated = topics.used | words.used
    if found.asks:
        found.stop(Hitch.ASKS, N_("Say what “{text}” means."), text=found.asks[0].text)
    _fill(found, ground, answers, given)
    _count_voters(found, ground)
    _doubt(found, ground, answers)
    _weigh_waiting(found, ground)
    if found.takes_totals:
        _check_totals(found, ground)
    if not found.filled:
        found.stop(Hitch.FILE, N_("No line of this file is counted."))
    if ground.is_after and found.hitch is None:
        _ask_ties(found, ground)
    return found


def keeps_original(reading: Reading, ground: Ground) -> bool:
    """Whether the file itself may be attached: no cell of it, read or not, can tell a secret choice (AG-31)."""
    if reading.table is None or not ground.has_secret:
        return True
    return reading.takes_totals and all(reading.columns.meanings)


def is_of_result(key: str) -> bool:
    """Whether what the user said under a key is about questions and answers, not about the list of voters."""
    return key.startswith(("topic|", "word|")) and not key.startswith("word|tick|")


def tie_key(poll: Poll | None) -> str:
    """Under which the user says how a tie is broken; without a poll, what all such keys begin with."""
    return f"tie|{poll.key if poll else ''}"


def _ask_ties(found: Reading, ground: Ground) -> None:
    """After the sitting there is no other place to break a tie."""
    for box in found.filled:
        outcome, poll = box.outcome(), box.poll
        if isinstance(outcome, RoundOutcome):
            options = {"lot": _("Draw lots")} if outcome.tie else {}
        elif outcome is None or not outcome.awaits_casting:
            continue
        elif outcome.ranking is not None:
            options = {letter: f"{letter}. {poll.subjects[letter]}" for letter in outcome.ranking.level}
        else:
            chair_id = ground.sitting.chair_id
            is_untold = chair_id in box.voters and chair_id not in box.choices
            options = {key: _("The chair votes: {choice}", choice=poll.boxes[key]) for key in (FOR, AGAINST)}
            options = options if is_untold else {}
        if options and found.meanings.get(tie_key(poll)) not in options:
            text = _("Tie in “{name}”", name=poll.name)
            found.asks = (*found.asks, Ask(key=tie_key(poll), text=text, options=tuple(options.items())))
            found.stop(Hitch.ASKS, N_("Say how the tie in “{name}” is broken."), name=poll.name)


def _totals(found: Reading, asked: VoteFile | None) -> list[Total]:
    if found.result is None or not found.takes_totals:
        return []
    totals = table_totals(found.result) or result_totals(found.result.results, asked.questions if asked else ())
    if totals is None:
        found.stop(Hitch.FILE, N_("The result does not answer these questions: the two files are of two votes."))
    return totals or []


def _fill(found: Reading, ground: Ground, answers: Answers, given: Mapping[str, Counter[str]]) -> None:
    polls = _select_polls(found, ground, given)
    found.earlier = _find_earlier_imports(ground, answers.counted_as, set(given) or {poll.key for poll in polls})
    listed_voters = {party_id: cast_by for earlier in found.earlier for party_id, cast_by in earlier.waiting.items()}
    found.replaces = answers.replaces or (found.table is None and bool(listed_voters))
    replaced = answers.counted_as if found.replaces else None
    voted = {poll.key: {party_id for party_id, way in poll.cast.items() if way is not replaced} for poll in polls}
    judge(found.lines, ground, voted, (line for line, party_id in answers.people.items() if party_id))
    boxes = [fill(poll, found.lines, ground, voted[poll.key], has_choices=not found.takes_totals) for poll in polls]
    for box in boxes:
        if found.table is None:  # totals without a list belong to the voters of an earlier import
            for party_id in listed_voters.keys() & box.poll.cast.keys():
                put(box, party_id, listed_voters[party_id], ground)
        if found.takes_totals:
            _apply_totals(box, answers, given)
        is_room_count = found.table is None and not box.voters
        _keep_earlier_counts(box, replaced, is_room_count=is_room_count)
        box.is_final = _is_count_final(box, ground, voted[box.poll.key], is_room_count=is_room_count)
    found.boxes = boxes


def _select_polls(reading: Reading, context: Ground, file_totals: Mapping[str, Counter[str]]) -> list[Poll]:
    """Return the open polls that the files may fill, and note on ``reading`` those that they name but are not open."""
    ballot_keys = {key for line in reading.lines for key in line.ballots}
    reading.barred = [poll for poll in context.polls if not poll.is_open and poll.key in {*ballot_keys, *file_totals}]
    return [poll for poll in context.open_polls if reading.takes_totals or poll.key in ballot_keys]


def _find_earlier_imports(context: Ground, counted_as: CountedAs, poll_keys: set[str]) -> list[Taken]:
    """Return the earlier imports, by the same way of voting, into any of these polls."""
    return [earlier for earlier in context.taken if earlier.counted_as is counted_as and earlier.polls & poll_keys]


def _apply_totals(box: Box, answers: Answers, file_totals: Mapping[str, Counter[str]]) -> None:
    """Set the counts of a box to the totals that the user typed or, in a poll without colleges, to the file's."""
    poll = box.poll
    default_totals = {"": file_totals[poll.key]} if poll.key in file_totals and poll.colleges == ("",) else {}
    for college, counts in answers.totals.get(poll.key, default_totals).items():
        positive_counts = +Counter({key: votes for key, votes in counts.items() if key in poll.boxes})
        if positive_counts:
            box.counts[college] = positive_counts + Counter({BALLOTS: box.votes[college]} if poll.seats else {})


def _keep_earlier_counts(box: Box, replaced: CountedAs | None, *, is_room_count: bool) -> None:
    """Copy into a box the recorded counts that stay; a count of the room keeps only the votes cast in advance."""
    kept = ADVANCE if is_room_count else set(CountedAs)
    box.before = tuple(
        count for count in box.poll.counted if count.counted_as in kept and count.counted_as is not replaced
    )


def _is_count_final(box: Box, context: Ground, earlier_voters: set[int], *, is_room_count: bool) -> bool:
    """Return whether the import completes a poll; it never completes an election that has earlier voters."""
    poll = box.poll
    remaining_voters = context.moment.voters() - box.voters.keys() - earlier_voters - poll.recused
    is_over = poll.is_online_only or context.is_after or (context.is_past and not context.is_sitting)
    is_complete = is_over or (context.is_sitting and (is_room_count or not remaining_voters))
    return is_complete and not (poll.seats is not None and earlier_voters)


def _count_voters(found: Reading, ground: Ground) -> None:
    cast = {party_id: by for box in found.filled for party_id, by in box.voters.items()}
    found.voter_count = len(set(cast.values()))
    found.votes = sum(ground.electors[party_id].votes for party_id in cast)
    found.fallen = sorted(party_id for party_id, by in cast.items() if party_id == by and party_id in ground.holders)
    sitting = ground.sitting
    counts_carried = sitting.statutes.quorum_counts_represented
    more = {party_id for party_id, by in cast.items() if party_id == by or counts_carried}
    before = sitting.advance
    if found.replaces:
        before = frozenset(each for poll in ground.polls if poll not in _polls(found) for each in poll.cast) & before
    found.quorum = replace(sitting, advance=before | more).moment().quorum


def _polls(found: Reading) -> list[Poll]:
    return [box.poll for box in found.filled]


def _doubt(found: Reading, ground: Ground, answers: Answers) -> None:
    """A file that may be of another meeting, round or group of voters is taken on the user's word only."""
    if answers.is_confirmed:
        return
    for file in filter(None, (found.table, found.result)):
        if title := ground.elsewhere.get(hashlib.sha256(file.content).hexdigest()):
            found.stop(Hitch.ELSEWHERE, N_("This file was taken for “{title}” already."), title=title)
    last = found.hours[1]
    if last is not None and abs((last.date() - ground.sitting.meeting.held_on).days) > _FAR_DAYS:
        said = N_("The last of these votes is of {date}, far from the day of this meeting.")
        found.stop(Hitch.ELSEWHERE, said, date=long_date(last.date()))
    if _may_be_roll(found, ground):
        found.stop(Hitch.ROLL, N_("Nothing in it says that they voted. They would be counted as having voted."))
    for box in found.filled:
        poll = box.poll
        is_of_room = found.table is None and not box.voters and ground.is_sitting and poll.seats is None
        if is_of_room and not found.replaces and any(way in ADVANCE for way in poll.cast.values()):
            said = N_("“{name}” holds votes cast in advance already: these totals would be added as those of the room.")
            found.stop(Hitch.ROOM, said, name=poll.name)
        if poll.round > 1:
            said = N_("These votes would be counted in round {number} of “{name}”.")
            found.stop(Hitch.ROUND, said, number=poll.round, name=poll.name)


def _may_be_roll(found: Reading, ground: Ground) -> bool:
    """Whether a list names most of the electors, without a choice, a tick, an hour or totals to bear it out."""
    has_hours = any(line.at and line.at.time() != time.min for line in found.lines)
    has_totals = found.result is not None or any(box.whole for box in found.boxes)
    is_bare = found.takes_totals and not (has_hours or has_totals or found.columns.of(Role.VOTED))
    named = {line.party_id for line in found.lines if line.party_id and line.standing is not Standing.ABSENT}
    return is_bare and 2 * len(named) > len(ground.moment.electors)


def _weigh_waiting(found: Reading, ground: Ground) -> None:
    """Lines that wait are left out if they can change nothing; whoever is unknown may hold as many votes as any."""
    waiting = found.waiting
    if not waiting:
        return
    counted = {line.party_id for line in found.lines if line.standing is Standing.COUNTED and line.party_id}
    held = givers_of(ground, counted)
    most = max(
        (
            each.votes + sum(ground.electors[giver].votes for giver in held.get(party_id, ()))
            for party_id, each in ground.moment.electors.items()
            if party_id not in counted
        ),
        default=1,
    )
    is_quorate = found.quorum is None or found.quorum.is_reached or not ground.sitting.statutes.quorum_counts_advance
    swayed = []
    for box in found.boxes:
        about = [line for line in waiting if not line.topic or box.poll.key in line.ballots or not line.ballots]
        votes = sum(line.votes or most for line in about)
        if votes and (found.takes_totals or not (box.is_final and is_quorate) or box.may_change(votes)):
            swayed.append(box.poll)
    found.swayed = swayed
    if swayed:
        said = N_("Settle the lines that wait: they may change {names}.")
        found.stop(Hitch.LINES, said, names=enumeration([poll.name for poll in swayed]))


def _check_totals(found: Reading, ground: Ground) -> None:
    """Totals are those of the voters of the list; without a list, those of who is in the sitting."""
    counted = [box for box in found.boxes if box.whole]
    if not counted and (ground.is_after or (found.result is not None and found.boxes)):
        found.stop(Hitch.TOTALS, N_("Type the totals of the vote."))
    for box in counted:
        if not box.voters and (found.table is not None or not ground.is_sitting or box.poll.seats is not None):
            found.stop(Hitch.FILE, N_("Totals do not tell who voted: drop the list of those who voted too."))
        for college in dict.fromkeys((*box.poll.colleges, *box.counts)):
            reason = disagreement(
                box.poll, box.counts.get(college, {}), votes_in(box, college, ground), is_at_most=not box.voters
            )
            if reason is not None:
                name = " · ".join(filter(None, (box.poll.name, college)))
                found.stop(Hitch.TOTALS, N_("{name}: {reason}"), name=name, reason=Refusal(reason[0], **reason[1]))


def votes_in(box: Box, college: str, ground: Ground) -> int:
    """The votes that the totals of a college share: those of its voters, or else of who is in the sitting."""
    if box.voters:
        return box.votes[college]
    there = (ground.electors[each] for each in ground.moment.voters() - box.poll.recused - box.poll.cast.keys())
    return sum(each.votes for each in there if box.poll.colleges == ("",) or each.college == college)
