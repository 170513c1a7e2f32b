"""Parse each line of a vote file into a voter, a time and choices."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.core.i18n import N_
from secretariat.features.evoting.rules.ballot_lines import SET_ASIDE, BallotLine, BallotStatus
from secretariat.features.evoting.rules.column_detection import is_submission_time_header
from secretariat.features.evoting.rules.column_meanings import VoteColumnMapping, VoteColumnRole
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.poll_matching import build_topic_title, parse_poll_target
from secretariat.features.evoting.rules.poll_titles import IGNORED_TARGET, PollTitleResolver
from secretariat.features.evoting.rules.timestamps import parse_vote_timestamps
from secretariat.features.evoting.rules.value_matching import VoteAnswerParser
from secretariat.features.evoting.rules.voter_lookup import VoterLookup
from secretariat.features.meetings.voting.rules.imported_ballots import BLANK
from secretariat.formats.table_types import VoteFile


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
            is_off_topic=IGNORED_TARGET in column_targets.values(),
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
    """Fill in a line's answers. A column's target is None if its poll is unknown."""
    for index, target in column_targets.items():
        if target is None:
            line.ticks[index] = None
            continue
        if target == IGNORED_TARGET:
            line.ticks[index] = ()
            continue

        key, subject = parse_poll_target(target)
        poll = context.polls_by_key[key]
        ticks = parser.parse_cell(poll, subject, line.cells[index])
        line.poll_keys[index] = key
        line.ticks[index] = ticks

        ballot = line.ballots.setdefault(key, [])
        is_unticked_candidate = poll.is_election and bool(subject) and ticks == () and bool(line.cells[index])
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
