"""Describe an import of votes as a whole: its file, what blocks it and what it records."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple
from zoneinfo import ZoneInfo

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_list
from secretariat.core.tones import OptionalTone
from secretariat.features.evoting.rules.import_analysis import may_store_original_file
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportPreview
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.ui.shared.vote_text import (
    translate_reason,
)
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary
from secretariat.formats.table_types import VoteFile

MAX_NAMES_SHOWN = 3


def format_file_summary(file: VoteFile, preview: VoteImportPreview) -> str:
    """Describe a vote file, e.g. « Google Forms reconnu · 74 lignes »."""
    parts = [_("{tool} file recognised", tool=file.tool)] if file.tool else []
    if file is not preview.table:
        return " · ".join((*parts, _("questions") if file.questions else _("totals without names")))
    if preview.needs_totals and not parts:
        parts.append(_("List of voters recognised"))
    return " · ".join((*parts, ngettext("{count} line", "{count} lines", len(file.rows))))


def format_poll_names(polls: Sequence[Poll]) -> str:
    """Join the names of the first three polls, with an ellipsis if there are more."""
    return format_list(truncate_list([poll.name for poll in polls], MAX_NAMES_SHOWN))


def truncate_list(texts: list[str], limit: int) -> list[str]:
    """Keep the first ``limit`` texts, followed by an ellipsis if there are more."""
    if len(texts) > limit:
        return [*texts[:limit], "…"]
    return texts


def format_unresolved_impact(preview: VoteImportPreview) -> str:
    """Describe whether the unresolved lines of a vote file could change a result."""
    count = len(preview.unresolved_lines)
    if not preview.uncertain_polls:
        return ngettext("This line changes no result.", "These {count} lines change no result.", count)
    if not any(box.is_final for box in preview.boxes if box.poll in preview.uncertain_polls):
        return _("Voting is not over. Each line may change the result.")

    names = format_poll_names(preview.uncertain_polls)
    return ngettext(
        "This line may change the result of: {names}.",
        "These {count} lines may change the result of: {names}.",
        count,
        names=names,
    )


def format_import_blocker(preview: VoteImportPreview) -> str:
    """Describe the problem to fix before the votes can be imported; empty if there is none."""
    if preview.blocker is VoteImportBlocker.LINES:
        return ngettext("{count} line to check first", "{count} lines to check first", len(preview.unresolved_lines))
    return translate_reason(preview.obstacle) if preview.obstacle is not None else ""


def format_import_button_label(preview: VoteImportPreview | None) -> str:
    """Return the label of the button that records the votes, the totals or the voter list."""
    if preview is None or (not preview.needs_totals and not preview.voter_count):
        return _("Record the votes")
    if not preview.needs_totals:
        return ngettext("Record {count} vote", "Record {count} votes", preview.voter_count)
    has_totals = any(box.total_counts for box in preview.boxes) or not preview.has_voter_list
    return _("Record the totals") if has_totals else _("Record who voted")


def format_earlier_import(summary: VoteImportSummary, import_context: VoteImportContext) -> str:
    """Describe an earlier vote import, e.g. « Déjà relevé le 16 novembre : 69 votes »."""
    day = format_day_month(summary.taken_at.astimezone(ZoneInfo(import_context.live_meeting.meeting.time_zone)))
    if summary.voter_count:
        what = ngettext("{count} vote cast online", "{count} votes cast online", summary.voter_count)
    else:
        what = _("totals without names")
    return _("Already imported on {day}: {what}", day=day, what=what)


class Footnote(NamedTuple):
    icon: str
    text: str
    tone: OptionalTone = ""


def build_import_footnote(
    preview: VoteImportPreview, import_context: VoteImportContext, *, is_narrow: bool
) -> Footnote:
    """Build the footer's note on secrecy or, failing that, on what recording the votes does."""
    secret = [box for box in preview.boxes_to_record or preview.boxes if box.poll.is_secret]
    if any(len(set(box.voters.values())) == 1 for box in secret):
        text = _("This file has only one voter. The totals would reveal their choice in a secret ballot.")
        return Footnote("alert", text)
    if secret:
        return Footnote("lock", _("The ballot is secret. Only the totals and the list of voters are kept."))

    if is_narrow and preview.quorum is not None and preview.quorum.threshold is not None:
        quorum = _("quorum reached") if preview.quorum.is_reached else _("quorum not reached")
        text = f"{format_vote_count(preview.votes)} · {quorum}"
    elif import_context.is_meeting_closed:
        text = _("The meeting is closed. These results will be declared as soon as they are saved (Ctrl+Z to undo).")
    elif import_context.is_past and not import_context.is_in_session:
        text = _("Results are declared during the meeting. If it is not run live, mark the meeting as held first.")
    elif may_store_original_file(preview, import_context):
        text = _("The file will be attached to the meeting.")
    else:
        text = _("The list of voters will be attached to the meeting.")
    return Footnote("info", text)
