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
    VoteColumnMapping,
    VoteColumnRole,
    is_submission_time_header,
)
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext, VoterLookup
from secretariat.features.evoting.rules.value_matching import (
    MappingPrompt,
    VoteAnswerParser,
    build_topic_title,
    list_poll_targets,
    match_poll_title,
    parse_poll_target,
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
TOPIC_KEY_PREFIX = "topic|"  # of the keys under which the user’s mappings of question titles are stored
SET_ASIDE = 0
"""Pseudo party id that excludes a line from the count."""


_NO_COLLEGE = N_("not in any voting college")
_HEADINGS = {
    BallotStatus.UNKNOWN: N_("To identify: voters not recognised"),
    BallotStatus.WEIGHT: N_("To check: number of votes differs from the roll"),
    BallotStatus.UNCLEAR: N_("To check: answers not recognised"),
    BallotStatus.REPLACED: N_("Replaced by a later vote of the same person"),
    BallotStatus.COUNTED: N_("Counted"),
    BallotStatus.ABSENT: N_("Did not vote"),
}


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
                self._meanings.setdefault(f"{TOPIC_KEY_PREFIX}{text}", poll.key)

    def resolve_title(self, text: str) -> str | None:
        """Return the key of the poll that a title refers to; empty if it is ignored, None if unknown."""
        if text not in self._cache:
            self._cache[text] = self._match_title(text)
        return self._cache[text]

    def _match_title(self, text: str) -> str | None:
        key = f"{TOPIC_KEY_PREFIX}{text}"
        meaning = self._meanings.get(key)
        if meaning is not None and meaning in self._options:
            self.used[text] = self._options[meaning]
            return meaning

        match = match_poll_title(text, self._context.polls)
        if match and match.is_sure:
            return match.value

        proposal = match.value if match and not match.is_rank else None
        self.prompts[key] = MappingPrompt(
            key=key, text=text or "—", options=tuple(self._options.items()), proposal=proposal
        )
        return None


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
    time_column = next(iter(columns.get_indexes(VoteColumnRole.TIME)), None)
    timestamps = _parse_line_times(file, time_column, context)
    has_choices = columns.has_choices
    needs_time = time_column is not None and (not has_choices or is_submission_time_header(file.headers[time_column]))

    indexes_by_role = {role: columns.get_indexes(role) for role in VoteColumnRole}
    empty_cells: dict[VoteColumnRole, list[str]] = {role: [] for role in VoteColumnRole}
    read_columns = [
        (role, indexes) for role, indexes in indexes_by_role.items() if indexes and role is not VoteColumnRole.UNREAD
    ]
    vote_columns = columns.vote_columns

    lines = []
    for row, timestamp in zip(file.rows, timestamps, strict=True):
        line = BallotLine(id=row.line, cells=row.cells, at=timestamp)
        cells_by_role = empty_cells | {role: [row.cells[index] for index in indexes] for role, indexes in read_columns}
        line.written_votes = next(iter(cells_by_role[VoteColumnRole.WEIGHT]), "")

        # In a file with one line per voter and poll, the question's cell says which poll the answer is for.
        column_targets: dict[int, str | None] = dict(vote_columns)
        if topic_indexes := indexes_by_role[VoteColumnRole.TOPIC]:
            title = build_topic_title(file.headers[topic_indexes[0]], row.cells[topic_indexes[0]])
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


def _parse_line_times(file: VoteFile, time_column: int | None, context: VoteImportContext) -> Sequence[datetime | None]:
    """Return the time of each line, or None where it is unknown."""
    meeting = context.live_meeting.meeting
    zone = ZoneInfo(meeting.time_zone)
    today = context.live_meeting.now.astimezone(zone).date()
    cells = tuple(row.cells[time_column] for row in file.rows) if time_column is not None else ()
    return parse_vote_timestamps(cells, meeting.held_on, today, zone) or [None] * len(file.rows)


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
    """Mark a line that is set aside, holds no vote, is incomplete or has an answer that is not understood."""
    took_part = [parser.parse_yes_no(cell) for cell in cells_by_role[VoteColumnRole.VOTED]]
    is_marked_absent = bool(took_part) and not any(took_part) and None not in took_part
    is_empty = not any(line.ballots.values()) and None not in line.ticks.values()

    if is_set_aside:
        line.exclude(N_("ignored at your request"))
    elif is_marked_absent or (has_choices and is_empty):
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
    """Fill in a line's answers. A column's target is None if its poll is unknown, and empty if it is ignored."""
    for index, target in column_targets.items():
        if not target:
            line.ticks[index] = None if target is None else ()
            continue

        key, subject = parse_poll_target(target)
        poll = context.polls_by_key[key]
        ticks = parser.parse_cell(poll, subject, line.cells[index])
        line.poll_keys[index] = key
        line.ticks[index] = ticks

        ballot = line.ballots.setdefault(key, [])
        is_unticked_candidate = poll.seats is not None and bool(subject) and ticks == () and bool(line.cells[index])
        if is_unticked_candidate:
            ballot.append(BLANK)
        elif ticks:
            ballot.extend(ticks)


def _identify_voter(
    line: BallotLine,
    cells_by_role: Mapping[VoteColumnRole, Sequence[str]],
    context: VoteImportContext,
    assigned_id: int | None,
) -> None:
    """Set a line's voter, who is the proxy giver if the line is on somebody's behalf, or mark the voter as unknown."""
    numbers = cells_by_role[VoteColumnRole.NUMBER]
    emails = cells_by_role[VoteColumnRole.EMAIL]
    names = cells_by_role[VoteColumnRole.NAME]
    line.who = next(filter(None, (*emails, *names, *numbers)), "")

    if assigned_id in context.electors:
        line.party_id = assigned_id
    else:
        party_ids = _match_party_ids(context.people, numbers=numbers, emails=emails, names=names)
        line.party_id = party_ids.pop() if len(party_ids) == 1 else None

    if line.party_id is None:
        similar_ids = context.people.find_similar(filter(None, (*numbers, *emails, *names)))
        line.status = BallotStatus.UNKNOWN
        line.likely_party_id = similar_ids[0] if len(similar_ids) == 1 else None
        return

    giver = next(filter(None, cells_by_role[VoteColumnRole.GIVER]), "")
    if not giver:
        return
    giver_id = context.people.find(giver)
    if giver_id is not None and context.holders.get(giver_id) == line.party_id:
        line.party_id = giver_id
        line.is_by_proxy = True
    else:
        line.exclude(N_("no such proxy is recorded"))


def _match_party_ids(
    people: VoterLookup, *, numbers: Sequence[str], emails: Sequence[str], names: Sequence[str]
) -> set[int]:
    """Return the parties that a line names: by number or e-mail, otherwise by name. Several mean a conflict."""
    exact_ids = _find_party_ids(people, (*numbers, *emails))
    full_name_id = people.find(" ".join(names))
    if not exact_ids:
        return _find_party_ids(people, names) if full_name_id is None else {full_name_id}
    if len(exact_ids) > 1 or not (any(names) and any(emails)):
        return exact_ids

    # Other associations use the same numbers, so the member must also match the name or the e-mail given.
    names_and_emails = [cell for cell in (*names, *emails) if cell]
    if full_name_id in exact_ids or exact_ids & _find_party_ids(people, names_and_emails):
        return exact_ids
    return exact_ids.intersection(people.find_similar(names_and_emails))


def _find_party_ids(people: VoterLookup, cells: Iterable[str]) -> set[int]:
    return {party_id for party_id in map(people.find, cells) if party_id is not None}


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
    latest = _select_latest_lines(lines, context)
    givers_by_holder = group_givers_by_holder(context, {party_id for party_id, _topic in latest})
    confirmed = set(confirmed_line_ids)
    voted = {key: set(parties) for key, parties in cast.items()}

    for (party_id, _topic), line in latest.items():
        own_votes = context.electors[party_id].votes
        line.votes = own_votes + sum(context.electors[giver].votes for giver in givers_by_holder.get(party_id, ()))

        # A line without choices only says that the voter took part, so it concerns every poll in ``cast``.
        poll_keys = [key for key, ticks in line.ballots.items() if ticks] if line.ballots else voted
        polls = [context.polls_by_key[key] for key in poll_keys]
        reasons = [_find_exclusion_reason(poll, party_id, voted.get(poll.key, set()), context) for poll in polls]
        if reasons and all(reasons):
            line.exclude(reasons[0])
        elif line.status is BallotStatus.COUNTED and line.id not in confirmed:
            is_agreed = line.written_votes.lstrip("0") in (str(own_votes), str(line.votes)) or not line.written_votes
            line.status = BallotStatus.COUNTED if is_agreed else BallotStatus.WEIGHT


def _select_latest_lines(lines: Sequence[BallotLine], context: VoteImportContext) -> dict[tuple[int, str], BallotLine]:
    """Return each entitled voter's last line by party id and topic, and mark the voters' other lines as not counted."""
    latest: dict[tuple[int, str], BallotLine] = {}
    for line in lines:
        if line.party_id is None or line.status not in (BallotStatus.COUNTED, BallotStatus.UNCLEAR):
            continue

        elector = context.electors[line.party_id]
        if not elector.may_vote:
            line.status = BallotStatus.NO_RIGHT
            line.reasons = elector.reasons
            continue

        overrides_proxy = line.is_by_proxy or context.live_meeting.statutes.advance_vote_prevails
        if line.party_id in context.holders and not overrides_proxy:
            line.exclude(N_("gave a proxy, which takes priority under the statutes"))
            continue

        previous = latest.setdefault((line.party_id, line.topic), line)
        if previous is line:
            continue
        if line.at and previous.at and line.at < previous.at:
            line.status = BallotStatus.REPLACED
        else:
            previous.status = BallotStatus.REPLACED
            latest[line.party_id, line.topic] = line
    return latest


def find_same_voter_line_ids(lines: Sequence[BallotLine], line: BallotLine) -> list[int]:
    """Return the ids of a voter's lines if the file has one per question, else only the given line's id."""
    same = [other for other in lines if other.who == line.who and other.status is line.status]
    is_one_voter = line.who and len({other.topic for other in same}) == len(same)
    return [other.id for other in same] if is_one_voter else [line.id]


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
    if poll.colleges != ("",) and context.electors[party_id].college not in poll.colleges:
        return _NO_COLLEGE
    return ""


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


def format_ballot_status(line: BallotLine) -> str:
    """Format the status of a vote file's line, with the reason if it is not counted."""
    if line.status in _HEADINGS:
        return _(_HEADINGS[line.status])
    return _("Not counted: {reason}", reason=format_reasons(line.reasons) or _("no voting right on the roll"))
