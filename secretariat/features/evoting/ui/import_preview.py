"""Show what a vote import would do: its banner, its results and its quorum."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple
from zoneinfo import ZoneInfo

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_list, format_short_day_month, format_time
from secretariat.core.tones import ForegroundColour, Tone
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.ballot_lines import (
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
    format_ballot_status,
)
from secretariat.features.evoting.rules.column_meanings import COLUMN_KEY_PREFIX
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.rules.polls import Poll, build_against_key, is_against_key
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.ui.shared.vote_text import (
    build_quorum_segments,
    format_quorum_margin,
    format_tally,
    translate_reason,
)
from secretariat.features.meetings.voting.advance_vote_text import format_vote_import_summary
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import AGAINST, FOR, VoteImportSummary
from secretariat.features.meetings.voting.rules.result_snapshots import VoteDecision
from secretariat.features.meetings.voting.text import format_turnout
from secretariat.formats.table_types import VoteFile
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
    Pill,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_bar import ResultStrip

_MAX_NAMES = 3
_MAX_MAPPINGS_SHOWN = 8
_CONFIRMATION_QUESTIONS = {
    VoteImportBlocker.ELSEWHERE: N_("Is this file from another meeting?"),
    VoteImportBlocker.ROUND: N_("Is this file from an earlier round?"),
    VoteImportBlocker.ROOM: N_("Does this file hold the votes of those present?"),
    VoteImportBlocker.ROLL: N_("Is this file only a list of members?"),
}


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


def format_file_summary(file: VoteFile, preview: VoteImportPreview) -> str:
    """Describe a vote file, e.g. « Google Forms reconnu · 74 lignes »."""
    parts = [_("{tool} file recognised", tool=file.tool)] if file.tool else []
    if file is not preview.table:
        return " · ".join((*parts, _("questions") if file.questions else _("totals without names")))
    if preview.needs_totals and not parts:
        parts.append(_("List of voters recognised"))
    return " · ".join((*parts, ngettext("{count} line", "{count} lines", len(file.rows))))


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


def format_poll_names(polls: Sequence[Poll]) -> str:
    """Join the names of the first three polls, with an ellipsis if there are more."""
    return format_list(_truncate([poll.name for poll in polls], _MAX_NAMES))


def _truncate(texts: list[str], limit: int) -> list[str]:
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
    has_totals = any(box.total_counts for box in preview.boxes) or preview.table is None
    return _("Record the totals") if has_totals else _("Record who voted")


def build_poll_title_label(poll: Poll) -> ElidedLabel:
    return ElidedLabel(poll.title if poll.number is None else f"{poll.number}  {poll.title}", "medium")


def may_show_result(box: BallotBox) -> bool:
    """Return whether a poll's result may be shown: not before the room starts voting (AG-31)."""
    return box.is_final or box.poll.is_running


class ResultCard(CardPanel):
    """Show the result of each poll covered by a vote file."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12), spacing=8)
        self.turnout = label("", "small")
        self._polls = column(spacing=8)
        self.add(row(label(_("Result"), "sub"), None, self.turnout), self._polls)

    def show_preview(self, preview: VoteImportPreview) -> None:
        """Show each poll's provisional result, or why it is hidden or not imported."""
        self.turnout.setText(format_turnout(preview.voter_count, preview.votes) if preview.voter_count else "")
        clear_layout(self._polls)

        boxes = [box for box in preview.boxes if box.total_counts]
        is_quorate = preview.quorum is None or preview.quorum.is_reached
        for index, box in enumerate(filter(may_show_result, boxes)):
            if index:
                self._polls.addWidget(divider_line())
            is_held_back = box.poll in preview.uncertain_polls
            self._polls.addWidget(_build_poll_result(box, is_held_back=is_held_back, is_quorate=is_quorate))

        hidden = [box.poll.name for box in boxes if not may_show_result(box)]
        if hidden or not boxes:
            message = (
                _("The result is hidden until the vote in the meeting.") if hidden else _("No vote is counted yet.")
            )
            if 0 < len(hidden) < len(boxes):
                message = _("{name}: {reason}", name=format_list(hidden), reason=message)
            self._polls.addWidget(label(message, "small", wrap=True))

        for poll in preview.barred:
            message = _("{name} is not imported: {reason}.", name=poll.name, reason=_(poll.blocked_reason))
            self._polls.addWidget(label(message, "small", tone="warn", wrap=True))
        show_added_widgets(self._polls)


def _build_poll_result(box: BallotBox, *, is_held_back: bool, is_quorate: bool) -> QWidget:
    awaits_room = not box.is_final
    box = replace(box, is_final=box.is_final and is_quorate)
    pill = Pill(small=True)
    outcome = box.compute_outcome()

    parts: list[LayoutItem] = []
    if is_held_back or outcome is None:
        parts.append(label(_("The result will appear once all lines are checked."), "small", tone="warn", wrap=True))
    elif isinstance(outcome, RoundOutcome):
        parts += _build_election_result(box, outcome)
    else:
        parts += _build_resolution_result(box, outcome)
        if box.is_final and not box.poll.is_election and not outcome.awaits_casting:
            if outcome.is_adopted:
                pill.set_state(_("Adopted"), "ok", "done")
            else:
                pill.set_state(_("Rejected"), "bad", "none")

    if not awaits_room and not is_quorate:
        pill.set_state(_("Without the quorum"), "warn", "act")
    if awaits_room and not is_held_back:
        parts.append(label(_("The votes of the room are still to be added."), "small", wrap=True))
    return wrap_layout(column(row(build_poll_title_label(box.poll), pill), *parts, spacing=4))


def _build_resolution_result(box: BallotBox, outcome: VoteDecision) -> list[LayoutItem]:
    tally = sum((count.tally for count in box.before), VoteTally.from_json(box.total_counts))
    counts = format_tally(tally)
    parts = [
        BarPart(value=tally.for_count, token="ok_fill"),
        BarPart(value=tally.against_count, token="bad_fill"),
        BarPart(value=tally.total - tally.expressed, token="border_strong"),
    ]

    needed = outcome.needed if box.is_final else 0
    bar = StackBar(parts, total=max(tally.total, needed), mark=needed or None, thickness=8, sentence=counts)
    required = ngettext("{count} required", "{count} required", needed) if needed else ""
    return [bar, row((label(counts, "small", wrap=True), 1), label(required, "small"))]


def _build_election_result(box: BallotBox, outcome: RoundOutcome) -> list[LayoutItem]:
    counts = box.total_counts
    names = box.poll.subjects
    lines: list[LayoutItem] = []
    for key in sorted(names, key=lambda key: -counts[key]):
        votes = format_vote_count(counts[key])
        if box.poll.is_by_approval:
            votes = _("{yes} yes, {no} no", yes=counts[key], no=counts[build_against_key(key)])
        pill = Pill(_("Has a seat") if box.is_final and int(key) in outcome.elected else "", "ok", "done", small=True)
        lines.append(row(ElidedLabel(names[key], "small"), pill, label(votes, "small")))

    neutral_counts = [f"{word} {counts[key]}" for key, word in box.poll.neutral_choices.items() if counts[key]]
    if neutral_counts:
        lines.append(label(" · ".join(neutral_counts), "small"))
    return lines


class EvotingQuorumCard(CardPanel):
    """Show the quorum including the file's voters, and the proxies cancelled by their givers' votes."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12), spacing=6)
        self.pill = Pill(small=True)
        self.article = label("", "small")
        self.bar = StackBar(thickness=8)
        self.text = label("", "small", wrap=True)
        self.cancelled_proxies_label = label("", "small", wrap=True)
        self.add(
            row(label(_("Quorum"), "sub"), self.pill, None, self.article),
            self.bar,
            self.text,
            self.cancelled_proxies_label,
        )

    def show_preview(self, preview: VoteImportPreview, import_context: VoteImportContext) -> None:
        """Show the quorum and the cancelled proxies that the import would result in."""
        quorum = preview.quorum
        statutes = import_context.live_meeting.statutes
        assert quorum is not None
        has_quorum = quorum.threshold is not None

        if not has_quorum:
            self.pill.set_state("")
        elif quorum.is_reached:
            self.pill.set_state(_("Reached"), "ok", "done")
        else:
            self.pill.set_state(_("Not reached"), "warn", "act")
        self.article.setText(statutes.articles.get("quorum", ""))

        message = _(
            "{counted} of {base}, {needed} required.", counted=quorum.counted, base=quorum.base, needed=quorum.threshold
        )
        if has_quorum and not statutes.quorum_counts_advance:
            message += " " + _("Your statutes do not count these votes for the quorum.")
        self.text.setText(message if has_quorum else format_quorum_margin(quorum))
        parts = build_quorum_segments(quorum)
        self.bar.set_parts(parts, total=max(quorum.base, 1), mark=quorum.threshold, sentence=message)
        self.bar.setVisible(has_quorum)

        names = [import_context.electors[party_id].name for party_id in preview.overridden_proxy_givers]
        self.cancelled_proxies_label.setText(
            ngettext(
                "{count} proxy is cancelled because {names} voted.",
                "{count} proxies are cancelled because {names} voted.",
                len(names),
                names=", ".join(_truncate(names, _MAX_NAMES)),
            )
        )
        self.cancelled_proxies_label.setVisible(bool(names))


class MinutesCard(CardPanel):
    """Show the sentence that the import adds to the minutes."""

    def __init__(self) -> None:
        super().__init__(_("In the minutes"), margins=(16, 12), spacing=6)
        self.text = label("", "small", wrap=True)
        self.add(self.text)

    def show_preview(
        self, preview: VoteImportPreview, import_context: VoteImportContext, counted_as: VoteChannel
    ) -> None:
        """Show the minutes' sentence about the import; hide the card if there are no voters."""
        meeting = import_context.live_meeting.meeting
        summary = preview.build_summary(counted_as, import_context.live_meeting.now)
        sentence = format_vote_import_summary(
            summary, meeting.held_on, ZoneInfo(meeting.time_zone), import_context.live_meeting.closed_at
        )
        self.text.setText(_("“{text}”", text=sentence))
        self.setVisible(bool(preview.voter_count))


def format_earlier_import(summary: VoteImportSummary, import_context: VoteImportContext) -> str:
    """Describe an earlier vote import, e.g. « Déjà relevé le 16 novembre : 69 votes »."""
    day = format_day_month(summary.taken_at.astimezone(ZoneInfo(import_context.live_meeting.meeting.time_zone)))
    if summary.voter_count:
        what = ngettext("{count} vote cast online", "{count} votes cast online", summary.voter_count)
    else:
        what = _("totals without names")
    return _("Already imported on {day}: {what}", day=day, what=what)


def _format_replacement_note(preview: VoteImportPreview, import_context: VoteImportContext) -> str:
    """State that the file replaces an earlier import, except for the polls that it does not cover."""
    untouched_keys: set[str] = set()
    for summary in preview.earlier:
        untouched_keys |= summary.polls
    untouched_keys -= {box.poll.key for box in preview.replacing_boxes}

    if untouched_polls := [poll for poll in import_context.polls if poll.key in untouched_keys]:
        return _(
            "This file replaces the earlier import, except for: {names}.", names=format_poll_names(untouched_polls)
        )
    return _("This file replaces the earlier import.")


class VoteImportBanner(ResultStrip):
    """Show a message whose button emits ``options_chosen`` with ``VoteImportOptions`` field values.

    ``has_question`` is true if the user must respond before importing.
    """

    options_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("is_needed", True)
        self._button_options: dict[str, object] = {}
        self.has_question = False
        self.action = button("", compact=True, on=lambda: self.options_chosen.emit(self._button_options))
        self.action.setAutoDefault(True)
        self.add_action(self.action)

    def show_error(self, text: str) -> None:
        self._show_message("bad", text)

    def show_preview(
        self, preview: VoteImportPreview, import_context: VoteImportContext, answers: VoteImportOptions
    ) -> None:
        """Show the most important warning or note about a vote import."""
        obstacle = translate_reason(preview.obstacle) if preview.obstacle else ""
        warnings = " ".join(preview.table.warnings) if preview.table is not None else ""

        if preview.blocker in _CONFIRMATION_QUESTIONS:
            self._show_message(
                "warn",
                _(_CONFIRMATION_QUESTIONS[preview.blocker]),
                obstacle,
                _("This is the right file"),
                is_confirmed=True,
            )
        elif preview.blocker in (VoteImportBlocker.STATUTES, VoteImportBlocker.COLUMNS):
            self._show_message("warn", obstacle)
        elif preview.earlier and answers.replaces:
            self._show_message(
                "info",
                format_earlier_import(preview.earlier[-1], import_context),
                _format_replacement_note(preview, import_context),
                _("Add without replacing"),
                replaces=False,
            )
        elif preview.earlier and not preview.replaces and (preview.table is not None or not answers.is_confirmed):
            self._show_message(
                "info",
                format_earlier_import(preview.earlier[-1], import_context),
                _("Only the new voters in this file will be added."),
                _("Replace"),
                replaces=True,
            )
        elif preview.blocker is VoteImportBlocker.FILE:
            self._show_message("warn", obstacle)
        elif warnings:
            self._show_message("warn", warnings)
        elif preview.translated:
            self._show_mappings(preview)
        elif preview.needs_totals and preview.table is not None:
            detail = _("Enter the totals, or add the result file.")
            self._show_message("info", _("This list has the voters, but not their votes"), detail)
        elif preview.needs_totals and not preview.voter_count:
            self._show_message("info", _("Without a list of voters, these totals count as the votes of those present."))
        else:
            self._show_message("info", "")

        is_all_known = bool(preview.earlier) and not preview.replaces and preview.blocker is VoteImportBlocker.FILE
        self.has_question = bool(self._button_options) and (preview.blocker in _CONFIRMATION_QUESTIONS or is_all_known)

    def _show_mappings(self, preview: VoteImportPreview) -> None:
        """Show how unknown values were read, with a button that forgets all mappings but those of the columns."""
        mappings = [f"{word} = {meaning}" for word, meaning in preview.translated.items()]
        text = " · ".join(_truncate(mappings, _MAX_MAPPINGS_SHOWN))
        columns = {key: meaning for key, meaning in preview.meanings.items() if key.startswith(COLUMN_KEY_PREFIX)}
        self._show_message("neutral", text, verb=_("Change"), forgets=True, meanings=columns)

    def _show_message(self, tone: Tone, text: str, detail: str = "", verb: str = "", **options: object) -> None:
        self._button_options = options
        self.action.setText(verb)
        self.action.setVisible(bool(verb))
        self.set_result(tone, text, detail)
