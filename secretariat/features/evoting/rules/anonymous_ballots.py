"""Add up a table that has one ballot per line and names nobody, so that it can serve as a result file."""

from __future__ import annotations

from collections import Counter, defaultdict

from secretariat.features.evoting.rules.ballot_lines import BallotStatus
from secretariat.features.evoting.rules.column_detection import detect_vote_columns
from secretariat.features.evoting.rules.column_meanings import (
    IDENTITY_ROLES,
    VoteColumnMapping,
    VoteColumnRole,
    build_column_key,
)
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.line_counting import build_ballot_keys
from secretariat.features.evoting.rules.line_parsing import parse_ballot_lines
from secretariat.features.evoting.rules.poll_titles import PollTitleResolver
from secretariat.features.evoting.rules.totals import parse_table_totals
from secretariat.features.evoting.rules.value_matching import VoteAnswerParser
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_types import VoteFile

_RESPONSE_WORDS = frozenset({"reponse", "response", "submission", "soumission", "bulletin"})


def has_anonymous_ballots(file: VoteFile, context: VoteImportContext) -> bool:
    """Return whether a table holds choices, and no column that the user could designate as the voters."""
    columns = detect_vote_columns(file, context, {})
    may_have_choices = columns.has_choices or bool(columns.prompts)
    if columns.get_indexes(*IDENTITY_ROLES) or not may_have_choices or parse_table_totals(file):
        return False

    others = columns.get_indexes(VoteColumnRole.UNREAD)
    if columns.get_indexes(VoteColumnRole.TIME):  # A log of responses numbers its lines.
        ranks = [str(rank) for rank in range(1, len(file.rows) + 1)]
        others = [index for index in others if [row.cells[index] for row in file.rows] != ranks]
    return not any(_may_name_voters(file, index, context) for index in others)


def _may_name_voters(file: VoteFile, index: int, context: VoteImportContext) -> bool:
    cells = {row.cells[index] for row in file.rows} - {""}
    is_constant = len(cells) == 1 < len(file.rows)
    if is_constant or _RESPONSE_WORDS.intersection(split_header_words(file.headers[index])):
        return False
    return any(context.people.find(cell) is not None or context.people.find_similar([cell]) for cell in cells)


def count_anonymous_ballots(
    file: VoteFile, context: VoteImportContext, parser: VoteAnswerParser, topics: PollTitleResolver
) -> dict[str, Counter[str]]:
    """Count the ballots by poll key and answer key. Each has one vote, unless a column gives its weight."""
    columns = detect_vote_columns(file, context, {})
    unclear = {prompt.key: prompt.text for prompt in columns.prompts}
    meanings = list(columns.meanings)
    for index in range(len(meanings)):
        if title := unclear.get(build_column_key(index)):
            meanings[index] = topics.resolve_title(title) or ""

    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for line in parse_ballot_lines(file, VoteColumnMapping(meanings=tuple(meanings)), context, {}, parser, topics):
        # An anonymous ballot has an unknown voter. Any other status marks a draft or an empty line.
        if line.status is not BallotStatus.UNKNOWN:
            continue

        votes = int(line.written_votes) if line.written_votes.isdecimal() else 1
        for key, ticks in line.ballots.items():
            if ticks:
                counts[key].update(dict.fromkeys(build_ballot_keys(context.polls_by_key[key], ticks), votes))
    return dict(counts)
