"""Describe the lines of a vote file: their groups, their cells and the questions about them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_day_month, format_time
from secretariat.core.tones import ForegroundColour
from secretariat.features.evoting.rules.ballot_lines import (
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
    format_ballot_status,
)
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.evoting.rules.polls import Poll, is_against_key
from secretariat.features.evoting.ui.import_texts import (
    format_unresolved_impact,
)
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.voting.rules.imported_ballots import AGAINST, FOR


class BallotLineFilter(NamedTuple):
    title: str
    statuses: frozenset[BallotStatus]


FILTERS = {
    "all": BallotLineFilter(N_("All lines of votes"), frozenset(BallotStatus)),
    "counted": BallotLineFilter(N_("Counted"), frozenset({BallotStatus.COUNTED})),
    "waiting": BallotLineFilter(N_("To be checked"), frozenset(UNRESOLVED_BALLOT_STATUSES)),
    "twice": BallotLineFilter(N_("Answered twice"), frozenset({BallotStatus.REPLACED})),
    "no_right": BallotLineFilter(N_("Without the right to vote"), frozenset({BallotStatus.NO_RIGHT})),
    "aside": BallotLineFilter(N_("Not counted"), frozenset({BallotStatus.ASIDE})),
}


class BallotCellStyle(NamedTuple):
    text: str
    icon: str
    tone: ForegroundColour


class BallotLinePrompt(NamedTuple):
    """Hold the question about a line. ``verb`` labels the confirm button, if there is one."""

    text: str
    detail: str
    verb: str = ""


def build_line_headings(preview: VoteImportPreview) -> dict[int, str]:
    """Map each line id of a vote file to its status group's heading, including the group's size."""
    title_by_group: dict[str, str] = {}
    titles = {}
    for line in preview.lines:
        group = f"{line.status}{line.reasons}"  # Reasons hold dicts, so they cannot be keys themselves.
        if group not in title_by_group:
            title_by_group[group] = _format_heading(line, preview)
        titles[line.id] = title_by_group[group]

    counts = Counter(titles.values())
    return {line_id: f"{title} · {counts[title]}" for line_id, title in titles.items()}


def _format_heading(line: BallotLine, preview: VoteImportPreview) -> str:
    return _("Voted") if line.status is BallotStatus.COUNTED and preview.needs_totals else format_ballot_status(line)


def format_voter_name(line: BallotLine, import_context: VoteImportContext) -> str:
    """Return the name of a line's voter, a likely name with a question mark, or « Unknown »."""
    if line.party_id is not None:
        return import_context.electors[line.party_id].name
    if line.likely_party_id is None:
        return _("Unknown")
    return _("{name}?", name=import_context.electors[line.likely_party_id].name)


def format_vote_time(line: BallotLine, cell: str, *, with_day: bool) -> str:
    """Format the time of a line's vote, or return the raw cell if it was not parsed."""
    if line.at is None:
        return cell
    hour = format_time(line.at.time())
    return f"{format_short_day_month(line.at.date(), line.at.date())} {hour}" if with_day else hour


def strip_common_prefix(headers: Sequence[str]) -> list[str]:
    """Replace the leading words common to all headers with an ellipsis: « …rapport moral ? »."""
    words_by_header = [header.split() for header in headers]
    shared_count = 0
    for words in zip(*words_by_header, strict=False):
        if len(set(words)) > 1:
            break
        shared_count += 1

    if not shared_count or any(len(words) <= shared_count for words in words_by_header):
        return list(headers)
    return ["…" + " ".join(words[shared_count:]) for words in words_by_header]


def format_answer_cell(line: BallotLine, column_index: int, import_context: VoteImportContext) -> BallotCellStyle:
    """Return how to show a parsed answer; a secret answer is masked."""
    cell = line.cells[column_index]
    ticks = line.ticks.get(column_index)
    poll = import_context.polls_by_key.get(line.poll_keys.get(column_index, ""))
    if ticks is None:
        return BallotCellStyle(cell, "alert", "warn")
    if poll is None or not cell:
        return BallotCellStyle(cell, "", "text2")
    if poll.is_secret:
        return BallotCellStyle(_("Secret"), "lock", "text2")

    text = ", ".join(_get_short_answer_label(poll, key) for key in ticks) or cell
    may_count = line.status in (BallotStatus.COUNTED, *UNRESOLVED_BALLOT_STATUSES)
    if ticks == (AGAINST,) or any(is_against_key(key) for key in ticks):
        return BallotCellStyle(text, "x", "bad" if may_count else "text2")
    if ticks == (FOR,) or set(ticks) - poll.neutral_choices.keys():
        return BallotCellStyle(text, "check", "text" if may_count else "text2")
    return BallotCellStyle(text, "minus", "text2")


def _get_short_answer_label(poll: Poll, key: str) -> str:
    """Return an answer's label, without the candidate's name that precedes a yes or a no."""
    _name, _separator, answer = poll.count_labels[key].rpartition(" · ")
    return answer


def build_line_prompt(
    line: BallotLine, preview: VoteImportPreview, import_context: VoteImportContext
) -> BallotLinePrompt:
    """Build the question about a line that is not counted."""
    voter_label = line.who or _("Line {number}", number=line.id)
    if line.status is BallotStatus.UNKNOWN and line.likely_party_id is not None:
        return _build_likely_voter_prompt(voter_label, import_context.electors[line.likely_party_id], preview)
    if line.status is BallotStatus.UNKNOWN:
        text = _("{who} is not on the roll, or matches several voters.", who=voter_label)
        return BallotLinePrompt(text, format_unresolved_impact(preview))

    name = format_voter_name(line, import_context)
    if line.status is BallotStatus.WEIGHT:
        votes = format_vote_count(line.votes)
        text = _(
            "The votes of {name} differ: {written} in the file, {votes} on the roll.",
            name=name,
            written=line.written_votes,
            votes=votes,
        )
        return BallotLinePrompt(text, format_unresolved_impact(preview), _("Count {votes}", votes=votes))

    if line.status is BallotStatus.REPLACED:
        text = _("{name} answered more than once.", name=name)
        return BallotLinePrompt(text, _("The last answer counts."), _("Count this answer"))
    return BallotLinePrompt(name if line.party_id else voter_label, _format_heading(line, preview))


def _build_likely_voter_prompt(voter_label: str, elector: Elector, preview: VoteImportPreview) -> BallotLinePrompt:
    name = elector.name
    if elector.representative and elector.representative != name:
        name = _("{person}, of {member}", person=elector.representative, member=name)

    if any(line.party_id == elector.party_id for line in preview.lines):
        hint = _("The name is similar, but this voter is already on another line.")
    else:
        hint = _("The name is similar and this voter has not voted yet.")

    return BallotLinePrompt(
        _("Are {who} and {name} the same person?", who=voter_label, name=name),
        f"{hint} {format_unresolved_impact(preview)}",
        _("Yes, the same person"),
    )
