"""Format the texts about a vote file and its lines for the e-voting dialog."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from itertools import takewhile

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_short_day_month, format_time
from secretariat.features.evoting.rules.ballot_parsing_and_validity import (
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
    format_ballot_status,
)
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportPreview
from secretariat.features.meetings.text import format_vote_count
from secretariat.features.meetings.ui.shared.vote_text import translate_reason
from secretariat.features.meetings.voting.rules.imported_ballots import AGAINST, FOR
from secretariat.formats.table_types import VoteFile

FILTERS = {
    "all": (N_("All lines of votes"), frozenset(BallotStatus)),
    "counted": (N_("Counted"), frozenset({BallotStatus.COUNTED})),
    "waiting": (N_("To be settled"), frozenset(UNRESOLVED_BALLOT_STATUSES)),
    "twice": (N_("Answered twice"), frozenset({BallotStatus.REPLACED})),
    "no_right": (N_("Without the right to vote"), frozenset({BallotStatus.NO_RIGHT})),
    "aside": (N_("Not counted"), frozenset({BallotStatus.ASIDE})),
}


def build_line_headings(preview: VoteImportPreview) -> dict[int, str]:
    """Map each line id of a vote file to its status group's heading, including the group's size."""
    cache: dict[str, str] = {}
    titles = {}
    for line in preview.lines:
        kind = f"{line.status}{line.reasons}"
        titles[line.id] = cache[kind] = cache.get(kind) or _format_heading(line, preview)
    counts = Counter(titles.values())
    return {id_: f"{title} · {counts[title]}" for id_, title in titles.items()}


def _format_heading(line: BallotLine, preview: VoteImportPreview) -> str:
    return _("Voted") if line.status is BallotStatus.COUNTED and preview.needs_totals else format_ballot_status(line)


def format_voter_name(line: BallotLine, import_context: VoteImportContext) -> str:
    """Return the name of a line's voter, a likely name with a question mark, or « Unknown »."""
    if line.party_id is not None:
        return import_context.electors[line.party_id].name
    return (
        _("Unknown")
        if line.likely_party_id is None
        else _("{name}?", name=import_context.electors[line.likely_party_id].name)
    )


def format_vote_time(line: BallotLine, cell: str, *, with_day: bool) -> str:
    """Format the time of a line's vote, or return the raw cell if it was not parsed."""
    if line.at is None:
        return cell
    hour = format_time(line.at.time())
    return f"{format_short_day_month(line.at.date(), line.at.date())} {hour}" if with_day else hour


def strip_common_prefix(headers: Sequence[str]) -> list[str]:
    """Replace the leading words common to all headers with an ellipsis: « …rapport moral ? »."""
    split = [header.split() for header in headers]
    shared = sum(1 for _words in takewhile(lambda words: len(set(words)) == 1, zip(*split, strict=False)))
    if shared < 1 or any(len(tokens) <= shared for tokens in split):
        return list(headers)
    return ["…" + " ".join(tokens[shared:]) for tokens in split]


def format_answer_cell(line: BallotLine, column_index: int, import_context: VoteImportContext) -> tuple[str, str, str]:
    """Return the (text, icon, tone) of a parsed answer; a secret answer is masked."""
    ticks, poll = line.ticks.get(column_index), import_context.polls_by_key.get(line.poll_keys.get(column_index, ""))
    if ticks is None:
        return line.cells[column_index], "alert", "warn"
    if poll is None or not line.cells[column_index]:
        return line.cells[column_index], "", "text2"
    if poll.is_secret:
        return _("Secret"), "lock", "text2"
    text = ", ".join(poll.count_labels[key].rpartition(" · ")[2] for key in ticks) or line.cells[column_index]
    is_against = ticks == (AGAINST,) or any(key.startswith("-") for key in ticks)
    sign = "x" if is_against else "check" if ticks == (FOR,) or set(ticks) - poll.neutral_choices.keys() else "minus"
    if line.status not in (BallotStatus.COUNTED, *UNRESOLVED_BALLOT_STATUSES) or sign == "minus":
        return text, sign, "text2"
    return text, sign, "bad" if is_against else "text"


def format_file_summary(file: VoteFile, preview: VoteImportPreview) -> str:
    """Describe a vote file, e.g. « Google Forms reconnu · 74 lignes »."""
    parts = [_("{tool} recognised", tool=file.tool)] if file.tool else []
    if file is not preview.table:
        return " · ".join((*parts, _("questions") if file.questions else _("totals without names")))
    if preview.needs_totals and not parts:
        parts.append(_("List of voters recognised"))
    return " · ".join((*parts, ngettext("{count} line", "{count} lines", len(file.rows))))


def build_line_prompt(
    line: BallotLine, preview: VoteImportPreview, import_context: VoteImportContext
) -> tuple[str, str, str]:
    """Return the (question, detail, confirm button label) for a line that is not counted."""
    voter_label = line.who or _("Line {number}", number=line.id)
    if line.status is BallotStatus.UNKNOWN and line.likely_party_id is not None:
        elector = import_context.electors[line.likely_party_id]
        name = elector.name
        if elector.representative and elector.representative != name:
            name = _("{person}, of {member}", person=elector.representative, member=name)
        has_voted = any(other.party_id == line.likely_party_id for other in preview.lines)
        hint = _("A like name, but one that has a line already.") if has_voted else _("A like name, and no vote yet.")
        return (
            _("Is {who} {name}?", who=voter_label, name=name),
            f"{hint} {format_unresolved_impact(preview)}",
            _("That is them"),
        )
    if line.status is BallotStatus.UNKNOWN:
        return (
            _("{who} is nobody on the roll, or more than one.", who=voter_label),
            format_unresolved_impact(preview),
            "",
        )
    name = format_voter_name(line, import_context)
    if line.status is BallotStatus.WEIGHT:
        text = _(
            "The file gives {name} a weight of {written}, the roll {votes}.",
            name=name,
            written=line.written_votes,
            votes=format_vote_count(line.votes),
        )
        return text, format_unresolved_impact(preview), _("Count {votes}", votes=format_vote_count(line.votes))
    if line.status is BallotStatus.REPLACED:
        return _("{name} answered more than once.", name=name), _("The last answer counts."), _("Count this one")
    return name if line.party_id else voter_label, _format_heading(line, preview), ""


def format_poll_names(polls: Sequence[Poll]) -> str:
    """Join the names of the first three polls, with an ellipsis if there are more."""
    return format_list([poll.name for poll in polls[:3]] + ["…"] * (len(polls) > 3))


def format_unresolved_impact(preview: VoteImportPreview) -> str:
    """Describe whether the unresolved lines of a vote file could change a result."""
    count = len(preview.unresolved_lines)
    if not preview.uncertain_polls:
        return ngettext("This line changes no result.", "These {count} lines change no result.", count)
    if not any(box.is_final for box in preview.boxes if box.poll in preview.uncertain_polls):
        return _("Others may still vote: each line counts.")
    names = format_poll_names(preview.uncertain_polls)
    return ngettext("This line may change: {names}.", "These {count} lines may change: {names}.", count, names=names)


def format_import_blocker(preview: VoteImportPreview) -> str:
    """Describe the problem to fix before the votes can be imported; empty if there is none."""
    if preview.blocker is VoteImportBlocker.LINES:
        return ngettext("{count} line to settle first", "{count} lines to settle first", len(preview.unresolved_lines))
    return translate_reason(preview.obstacle) if preview.obstacle is not None else ""


def format_import_button_label(preview: VoteImportPreview | None) -> str:
    """Return the label of the button that records the votes, the totals or the voter list."""
    if preview is None or (not preview.needs_totals and not preview.voter_count):
        return _("Record the votes")
    if not preview.needs_totals:
        return ngettext("Record {count} vote", "Record {count} votes", preview.voter_count)
    has_totals = any(box.total_counts for box in preview.boxes) or preview.table is None
    return _("Record the totals") if has_totals else _("Record who voted")
