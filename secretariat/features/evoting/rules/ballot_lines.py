"""Parse each line of a vote file into a voter and choices, and decide whether the line counts."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.core.i18n import N_, Reason, _
from secretariat.features.evoting.rules.column_detection import (
    IDENTITY_ROLES,
    VoteColumnMapping,
    VoteColumnRole,
    is_submission_time_header,
)
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext
from secretariat.features.evoting.rules.value_matching import (
    MappingPrompt,
    VoteAnswerParser,
    build_topic_title,
    list_poll_targets,
    match_poll_title,
    parse_vote_timestamps,
)
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.voting.rules.election_winners import get_max_names_per_ballot
from secretariat.features.meetings.voting.rules.imported_ballots import BLANK, NULL
from secretariat.formats.table_types import VoteFile


class BallotStatus(enum.IntEnum):
    """List the statuses of a vote file's line in display order. The first three need the user's input."""

    UNKNOWN = enum.auto()
    WEIGHT = enum.auto()
    UNCLEAR = enum.auto()
    NO_RIGHT = enum.auto()
    ASIDE = enum.auto()
    REPLACED = enum.auto()
    COUNTED = enum.auto()
    ABSENT = enum.auto()


UNRESOLVED_BALLOT_STATUSES = (BallotStatus.UNKNOWN, BallotStatus.WEIGHT, BallotStatus.UNCLEAR)
SET_ASIDE = 0
"""Pseudo party id that excludes a line from the count."""


@dataclass(slots=True, kw_only=True)
class BallotLine:
    """Hold one line of a vote file; ``id`` is its line number and ``who`` the text naming its voter.

    ``likely_party_id`` is a guess for an unknown voter. ``reasons`` explain an exclusion. By column, ``ticks`` holds
    the parsed answers (None if not understood) and ``poll_keys`` the polls; ``ballots`` holds the answers by poll.
    ``votes`` includes the voter's proxies.
    """

    id: int
    cells: tuple[str, ...]
    who: str = ""
    at: datetime | None = None
    status: BallotStatus = BallotStatus.COUNTED
    reasons: tuple[Reason, ...] = ()
    party_id: int | None = None
    likely_party_id: int | None = None
    topic: str = ""
    is_by_proxy: bool = False
    ticks: dict[int, tuple[str, ...] | None] = field(default_factory=dict)
    poll_keys: dict[int, str] = field(default_factory=dict)
    ballots: dict[str, list[str]] = field(default_factory=dict)
    votes: int = 0
    written_votes: str = ""

    def exclude(self, reason: str, status: BallotStatus = BallotStatus.ASIDE) -> None:
        """Exclude the line from the count, with an untranslated reason."""
        self.status = status
        self.reasons = ((reason, {}),)


class PollTitleResolver:
    """Match question titles to polls.

    ``prompts`` collects the ambiguous titles and ``used`` those resolved by the user's mapping.
    """

    def __init__(self, context: VoteImportContext, meanings: Mapping[str, str]) -> None:
        self._context = context
        self._meanings = dict(meanings)
        self._options = dict(list_poll_targets(context.polls)) | {
            VoteColumnRole.UNREAD.value: _(VoteColumnRole.UNREAD.label)
        }
        self._cache: dict[str, str | None] = {}
        self.prompts: dict[str, MappingPrompt] = {}
        self.used: dict[str, str] = {}

    def assume_poll_order(self, texts: Sequence[str]) -> None:
        """Map question titles to the open polls by position, if their numbers are equal.

        Meant for results whose answers the user confirms one by one.
        """
        polls = self._context.open_polls
        if len(texts) == len(polls):
            for text, poll in zip(texts, polls, strict=True):
                self._meanings.setdefault(f"topic|{text}", poll.key)

    def resolve_title(self, text: str) -> str | None:
        """Return the key of the poll that a title refers to; empty if it is ignored, None if unknown."""
        if text not in self._cache:
            key = f"topic|{text}"
            match = match_poll_title(text, self._context.polls)
            meaning = self._meanings.get(key)
            if meaning is not None and meaning in self._options:
                self.used[text] = self._options[meaning]
            else:
                meaning = match.value if match and match.is_sure else None
            if meaning is None:
                proposal = match.value if match and not match.is_rank else None
                self.prompts[key] = MappingPrompt(
                    key=key, text=text or "—", options=tuple(self._options.items()), proposal=proposal
                )
            self._cache[text] = meaning
        return self._cache[text]


def parse_ballot_lines(
    file: VoteFile,
    columns: VoteColumnMapping,
    context: VoteImportContext,
    people: Mapping[int, int],
    parser: VoteAnswerParser,
    topics: PollTitleResolver,
) -> list[BallotLine]:
    """Parse the voter, time and choices of each line of a vote file.

    ``people`` maps line numbers to the party ids assigned by the user.
    """
    meeting = context.live_meeting.meeting
    time_column = next(iter(columns.get_indexes(VoteColumnRole.TIME)), None)
    cells = tuple(row.cells[time_column] for row in file.rows) if time_column is not None else ()
    zone = ZoneInfo(meeting.time_zone)
    today = context.live_meeting.now.astimezone(zone).date()
    timestamps = parse_vote_timestamps(cells, meeting.held_on, today, zone) or [None] * len(file.rows)
    needs_time = time_column is not None and (
        not columns.has_choices or is_submission_time_header(file.headers[time_column])
    )
    indexes_by_role = {role: columns.get_indexes(role) for role in VoteColumnRole}
    empty_cells: dict[VoteColumnRole, list[str]] = {role: [] for role in VoteColumnRole}
    used = [
        (role, indexes) for role, indexes in indexes_by_role.items() if indexes and role is not VoteColumnRole.UNREAD
    ]
    votes = columns.vote_columns
    has_choices = columns.has_choices
    lines = []
    for row, at in zip(file.rows, timestamps, strict=True):
        line = BallotLine(id=row.line, cells=row.cells, at=at)
        cells_by_role = empty_cells | {role: [row.cells[index] for index in indexes] for role, indexes in used}
        line.written_votes = next(iter(cells_by_role[VoteColumnRole.WEIGHT]), "")
        column_targets: dict[int, str | None] = dict(votes)
        if cells_by_role[VoteColumnRole.TOPIC]:
            title = build_topic_title(
                file.headers[indexes_by_role[VoteColumnRole.TOPIC][0]], cells_by_role[VoteColumnRole.TOPIC][0]
            )
            topic = topics.resolve_title(title)
            column_targets |= dict.fromkeys(indexes_by_role[VoteColumnRole.ANSWER], topic)
            line.topic = topic or title
        _parse_answers(line, column_targets, context, parser)
        _identify_voter(line, cells_by_role, context, people.get(line.id))
        is_untimed = needs_time and not cells_by_role[VoteColumnRole.TIME][0]
        _set_participation_status(
            line,
            cells_by_role,
            parser,
            is_set_aside=people.get(line.id) == SET_ASIDE,
            is_untimed=is_untimed,
            is_off_topic="" in column_targets.values(),
            has_choices=has_choices,
        )
        lines.append(line)
    return lines


def _set_participation_status(
    line: BallotLine,
    cells_by_role: Mapping[VoteColumnRole, list[str]],
    parser: VoteAnswerParser,
    *,
    is_set_aside: bool,
    is_untimed: bool,
    is_off_topic: bool,
    has_choices: bool,
) -> None:
    took_part = [parser.parse_yes_no(cell) for cell in cells_by_role[VoteColumnRole.VOTED]]
    is_empty = not any(line.ballots.values()) and None not in line.ticks.values()
    if is_set_aside:
        line.exclude(N_("ignored at your request"))
    elif (took_part and not any(took_part) and None not in took_part) or (has_choices and is_empty):
        line.status = BallotStatus.ABSENT
        if is_off_topic:
            line.exclude(N_("about another question"))
    elif (is_untimed and not took_part) or any(map(parser.parse_yes_no, cells_by_role[VoteColumnRole.DRAFT])):
        line.exclude(N_("incomplete answer"), BallotStatus.ASIDE if has_choices else BallotStatus.ABSENT)
    elif line.status is BallotStatus.COUNTED and (None in took_part or None in line.ticks.values()):
        line.status = BallotStatus.UNCLEAR


def _parse_answers(
    line: BallotLine, column_targets: Mapping[int, str | None], context: VoteImportContext, parser: VoteAnswerParser
) -> None:
    for index, target in column_targets.items():
        if not target:
            line.ticks[index] = None if target is None else ()
            continue
        key, _colon, subject = target.partition(":")
        poll = context.polls_by_key[key]
        line.poll_keys[index] = key
        line.ticks[index] = ticks = parser.parse_cell(poll, subject, line.cells[index])
        is_unticked_candidate = poll.seats is not None and bool(subject) and ticks == () and bool(line.cells[index])
        line.ballots.setdefault(key, []).extend((BLANK,) if is_unticked_candidate else ticks or ())


def _identify_voter(
    line: BallotLine,
    cells_by_role: Mapping[VoteColumnRole, Sequence[str]],
    context: VoteImportContext,
    assigned_id: int | None,
) -> None:
    """Identify a line's voter by number, then e-mail, then name; conflicts and near matches stay unknown.

    So does a number whose member matches neither the name nor the e-mail given, since other associations use the same
    numbers.
    """
    find = context.people.find
    texts = [cell for role in IDENTITY_ROLES for cell in cells_by_role[role] if cell]
    line.who = next(
        (
            cell
            for role in (VoteColumnRole.EMAIL, VoteColumnRole.NAME, VoteColumnRole.NUMBER)
            for cell in cells_by_role[role]
            if cell
        ),
        "",
    )
    exact_ids = {
        find(cell) for cell in (*cells_by_role[VoteColumnRole.NUMBER], *cells_by_role[VoteColumnRole.EMAIL])
    } - {None}
    full_name_id = find(" ".join(cells_by_role[VoteColumnRole.NAME]))
    party_ids = (
        exact_ids or {full_name_id} - {None} or {find(cell) for cell in cells_by_role[VoteColumnRole.NAME]} - {None}
    )
    names_and_emails = [
        cell for cell in (*cells_by_role[VoteColumnRole.NAME], *cells_by_role[VoteColumnRole.EMAIL]) if cell
    ]
    if (
        exact_ids
        and any(cells_by_role[VoteColumnRole.NAME])
        and any(cells_by_role[VoteColumnRole.EMAIL])
        and exact_ids.isdisjoint((full_name_id, *map(find, names_and_emails)))
    ):
        party_ids = (
            exact_ids.intersection(context.people.find_similar(names_and_emails)) if len(exact_ids) == 1 else exact_ids
        )
    if assigned_id in context.electors:
        line.party_id = assigned_id
    elif len(party_ids) == 1:
        line.party_id = next(iter(party_ids))
    else:
        line.party_id = None
    if line.party_id is None:
        similar_ids = context.people.find_similar(texts)
        line.status = BallotStatus.UNKNOWN
        line.likely_party_id = similar_ids[0] if len(similar_ids) == 1 else None
    elif giver := next(filter(None, cells_by_role[VoteColumnRole.GIVER]), ""):
        if context.holders.get(find(giver) or 0) == line.party_id:
            line.party_id = find(giver)
            line.is_by_proxy = True
        else:
            line.exclude(N_("no such proxy is recorded"))


def assign_line_statuses(
    lines: Sequence[BallotLine],
    context: VoteImportContext,
    cast: Mapping[str, Iterable[int]],
    confirmed_line_ids: Iterable[int],
) -> None:
    """Set each line's status and votes, excluding ineligible voters and all but a voter's last response.

    Args:
        cast: Ids of the parties that already voted, by poll key.
        confirmed_line_ids: Lines that count with the roll's votes, whatever weight the file gives.
    """
    latest: dict[tuple[int, str], BallotLine] = {}
    for line in lines:
        if line.party_id is None or line.status not in (BallotStatus.COUNTED, BallotStatus.UNCLEAR):
            continue
        elector = context.electors[line.party_id]
        if not elector.may_vote:
            line.status = BallotStatus.NO_RIGHT
            line.reasons = elector.reasons
        elif line.party_id in context.holders and not (
            line.is_by_proxy or context.live_meeting.statutes.advance_vote_prevails
        ):
            line.exclude(N_("gave a proxy, which takes priority under the statutes"))
        else:
            before = latest.setdefault((line.party_id, line.topic), line)
            if before is not line:
                is_older = bool(line.at and before.at and line.at < before.at)
                (line if is_older else before).status = BallotStatus.REPLACED
                latest[line.party_id, line.topic] = before if is_older else line
    givers_by_holder = group_givers_by_holder(context, {party_id for party_id, _topic in latest})
    confirmed = set(confirmed_line_ids)
    voted = {key: set(parties) for key, parties in cast.items()}
    for (party_id, _topic), line in latest.items():
        own_votes = context.electors[party_id].votes
        line.votes = own_votes + sum(context.electors[giver].votes for giver in givers_by_holder.get(party_id, ()))
        poll_keys = [key for key, ticks in line.ballots.items() if ticks] if line.ballots else voted
        polls = [context.polls_by_key[key] for key in poll_keys]
        reasons = [_find_exclusion_reason(poll, party_id, voted.get(poll.key, set()), context) for poll in polls]
        if reasons and all(reasons):
            line.exclude(reasons[0])
        elif line.status is BallotStatus.COUNTED and line.id not in confirmed:
            is_agreed = line.written_votes.lstrip("0") in (str(own_votes), str(line.votes)) or not line.written_votes
            line.status = BallotStatus.COUNTED if is_agreed else BallotStatus.WEIGHT


def find_same_voter_line_ids(lines: Sequence[BallotLine], line: BallotLine) -> list[int]:
    """Return the ids of a voter's lines if the file has one per question, else only the given line's id."""
    same = [other for other in lines if other.who == line.who and other.status is line.status]
    is_one = line.who and len({other.topic for other in same}) == len(same)
    return [other.id for other in same] if is_one else [line.id]


def group_givers_by_holder(context: VoteImportContext, voters: Iterable[int]) -> dict[int, list[int]]:
    """Map each proxy holder to the givers represented, except ``voters``, who vote themselves (AG-18)."""
    givers: dict[int, list[int]] = defaultdict(list)
    for giver in context.holders.keys() - set(voters):
        givers[context.holders[giver]].append(giver)
    return givers


def _find_exclusion_reason(poll: Poll, party_id: int, voted: set[int], context: VoteImportContext) -> str:
    if not poll.is_open:
        return poll.blocked_reason
    if party_id in voted and party_id in poll.carried:
        return N_("voted by proxy in an earlier import (replace it with the complete file)")
    if party_id in voted:
        return N_("has already voted")
    if party_id in poll.recused:
        return N_("takes no part in this vote")
    return "" if poll.colleges == ("",) or context.electors[party_id].college in poll.colleges else _NO_COLLEGE


_NO_COLLEGE = N_("not in any voting college")


def may_cast(poll: Poll, party_id: int, voted: set[int], context: VoteImportContext) -> bool:
    """Return whether an entitled voter's votes can still be added to a poll."""
    return not _find_exclusion_reason(poll, party_id, voted, context)


def build_ballot_keys(poll: Poll, ticks: Iterable[str]) -> tuple[str, ...]:
    """Convert a voter's ticks to the answer keys to count; too many ticks make the ballot null (AG-27)."""
    ticked = set(ticks)
    chosen = sorted(ticked - poll.neutral_choices.keys())
    if not chosen:
        return (NULL if len(ticked) > 1 else ticked.pop(),)
    if poll.is_by_approval:
        return tuple(chosen)
    if poll.seats is not None:
        return tuple(chosen) if len(chosen) <= get_max_names_per_ballot(poll.seats.kind, poll.seats.seats) else (NULL,)
    return tuple(chosen) if len(ticked) == 1 else (NULL,)


_HEADINGS = {
    BallotStatus.UNKNOWN: N_("To identify: voters not recognised"),
    BallotStatus.WEIGHT: N_("To check: number of votes differs from the roll"),
    BallotStatus.UNCLEAR: N_("To check: answers not recognised"),
    BallotStatus.REPLACED: N_("Replaced by a later vote of the same person"),
    BallotStatus.COUNTED: N_("Counted"),
    BallotStatus.ABSENT: N_("Did not vote"),
}


def format_ballot_status(line: BallotLine) -> str:
    """Format the status of a vote file's line, with the reason if it is not counted."""
    if line.status in _HEADINGS:
        return _(_HEADINGS[line.status])
    return _("Not counted: {reason}", reason=format_reasons(line.reasons) or _("no voting right on the roll"))
