"""Lay out each meeting fact for the minutes editor: its text lines and the card or icon around them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from difflib import SequenceMatcher
from typing import NamedTuple, TypeGuard

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.rich_text import (
    MarkdownLine,
    MarkdownRun,
    MarkdownTable,
    Runs,
    parse_markdown,
)
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.attendance_text import format_quorum_numbers, format_quorum_update
from secretariat.features.meetings.minutes.rules.completeness_checks import is_for_or_against
from secretariat.features.meetings.minutes.rules.concurrent_edit_merge import split_paragraphs
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntry, MinutesEntryKind
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_fact
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AwaitedFact,
    ElectionFact,
    MovementFact,
    MovementFactKind,
    ResolutionFact,
)
from secretariat.features.meetings.minutes.rules.names_and_numbers import prefix_with_of
from secretariat.features.meetings.minutes.rules.vote_text import (
    build_resolution_text_blocks,
    format_voting_rule_sentence,
)
from secretariat.features.meetings.voting.rules.enums import BallotChoice, ResolutionState
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.widgets.rich_text_blocks import INVISIBLE_TONE, RichLineStyle

CARD_PADDING = 18
_LABEL_WIDTH = 72
_PILLS = {ResolutionState.ADOPTED: ("ok", "done"), ResolutionState.REJECTED: ("bad", "none")}
_VOTED = tuple(_PILLS)
_ICONS = {
    MinutesEntryKind.PAUSE: "pause",
    MinutesEntryKind.ANNEX: "file",
    MinutesEntryKind.PROXY: "sign",
    MinutesEntryKind.OFFICERS: "usercheck",
    MinutesEntryKind.ROLL: "usercheck",
}

StyledLines = list[tuple[MarkdownLine | MarkdownTable, RichLineStyle]]


class FactLayout(NamedTuple):
    """Hold the text lines of a fact and its decoration.

    A sentence may have an ``icon``. A card has a ``tone``, a ``pill`` after the first ``title`` characters, and
    right-aligned remarks in its ``head`` and ``foot``; ``foot`` is None if there is no footer.
    """

    lines: StyledLines
    icon: tuple[str, str] | None = None
    tone: str = ""
    pill: PillSpec | None = None
    title: int = 0
    head: str = ""
    foot: str | None = None


def build_fact_layout(entry: MinutesEntry) -> FactLayout:
    """Build the lines and decoration with which the minutes editor displays a fact."""
    fact, key = entry.fact, entry.key
    if is_result_missing(fact):
        return _build_empty_boxes_card(entry, fact)
    if isinstance(fact, ResolutionFact):
        return _build_resolution_card(entry, fact)
    if isinstance(fact, ElectionFact):
        inside = _build_card_style(key)
        lines: StyledLines = [
            (MarkdownLine((MarkdownRun(fact.title, is_bold=True),)), inside),
            *_parse_blocks(entry.blocks[1:], inside),
        ]
        return FactLayout(_add_padding(lines), tone="ok" if fact.elected else "neutral")
    icon = (_ICONS[entry.kind], "text2") if entry.kind in _ICONS else None
    if isinstance(fact, MovementFact) and icon is None:
        icon = (
            ("door", "text2")
            if fact.moved is MovementFactKind.LEFT
            else ("video", "info")
            if fact.is_remote
            else ("user", "ok")
        )
    return FactLayout(
        _parse_blocks(entry.blocks, RichLineStyle(key, colour="text2", left=24) if icon else RichLineStyle(key)),
        icon=icon,
    )


def is_result_missing(fact: object) -> TypeGuard[AwaitedFact | ResolutionFact | ElectionFact]:
    """Return whether a fact is a vote or an election that waits for its result to be typed up."""
    return isinstance(fact, AwaitedFact) or (isinstance(fact, (ResolutionFact, ElectionFact)) and fact.is_missing)


def _build_empty_boxes_card(entry: MinutesEntry, fact: AwaitedFact | ResolutionFact | ElectionFact) -> FactLayout:
    inside, box = _build_card_style(entry.key), "[      ]".replace(" ", "\u00a0")
    election = fact.election if isinstance(fact, ResolutionFact) else fact if isinstance(fact, ElectionFact) else None
    is_election = election is not None or (isinstance(fact, AwaitedFact) and fact.is_election)
    if is_election:
        names = [candidate.text for candidate in election.candidates] if election else []
        labels = names or [_("Candidates"), _("Votes")]
    else:
        labels = [capitalise_first(_(choice.label)) for choice in tuple(BallotChoice)[:3]]
    title = _("Election") if is_election else _("Vote")
    pill = PillSpec(text=_("Click to enter the result"), tone="warn", sign="act")
    heading = MarkdownLine((MarkdownRun(title, is_bold=True), MarkdownRun(f" {pill.text}", tone=INVISIBLE_TONE)))
    boxes = "    ".join(f"{label}\u00a0{box}" for label in (*labels, _("Unanimously")))
    lines: StyledLines = [(heading, inside._replace(bottom=8))]
    if fact.title != entry.item:
        lines.append((MarkdownLine((MarkdownRun(fact.title),)), inside))
    lines.append((MarkdownLine((MarkdownRun(boxes),)), inside._replace(colour="text2")))
    return FactLayout(_add_padding(lines), None, "neutral", pill, len(title))


def _parse_blocks(blocks: Iterable[str], style: RichLineStyle) -> StyledLines:
    parts = [part for block in blocks for paragraph in split_paragraphs(block) for part in parse_markdown(paragraph)]
    is_item = [isinstance(part, MarkdownLine) and part.number is not None for part in parts]
    return [
        (part, style._replace(bottom=0) if is_item[index : index + 2] == [True, True] else style)
        for index, part in enumerate(parts)
    ]


def _build_card_style(key: str) -> RichLineStyle:
    return RichLineStyle(key, left=CARD_PADDING, right=14, bottom=3)


def _add_padding(lines: StyledLines) -> StyledLines:
    lines[0] = lines[0][0], lines[0][1]._replace(top=22)
    lines[-1] = lines[-1][0], lines[-1][1]._replace(bottom=22)
    return lines


def _build_resolution_card(entry: MinutesEntry, fact: ResolutionFact) -> FactLayout:
    inside = _build_card_style(entry.key)
    small = inside._replace(step="small", colour="text2")
    tone, sign = _PILLS.get(fact.state, ("neutral", "none"))
    is_pending = fact.state is ResolutionState.PENDING
    pill = PillSpec(
        text=capitalise_first(_((ResolutionState.NOT_PUT if is_pending else fact.state).label)), tone=tone, sign=sign
    )
    title = _("Resolution {number}", number=fact.number)
    lines: StyledLines = [
        (MarkdownLine((MarkdownRun(title, is_bold=True), MarkdownRun(f" {pill.text}", tone=INVISIBLE_TONE))), inside)
    ]
    if fact.title and fact.title != entry.item:
        lines.append((MarkdownLine((MarkdownRun(fact.title),)), inside._replace(step="bodym")))
    typed = escape_fact(fact)
    text = build_resolution_text_blocks(typed)
    if fact.presented_text:
        before, after = diff_words(fact.presented_text, fact.text)
        for name, runs in ((_("Presented"), before), (pgettext("text", "Voted"), after)):
            lines.append(
                (
                    MarkdownLine((MarkdownRun(f"{name}\t", tone="text2"), *runs)),
                    inside._replace(hangs=_LABEL_WIDTH, bottom=6),
                )
            )
    elif text:
        lines += _parse_blocks(text, inside)
    elif fact.state in _VOTED and is_for_or_against(fact) and not fact.is_typed_up:
        lines.append((MarkdownLine((MarkdownRun(_("The text put to the vote is missing.")),)), small))
    remarks = [block for block in entry.blocks[1:] if block not in text]
    head = ""
    if fact.presented_text:
        name = fact.amended_by
        head = (
            _("changed in the sitting, proposal {of_name}", of_name=prefix_with_of(name))
            if name
            else _("changed in the sitting")
        )
    if fact.tally is None or fact.is_typed_up or not _is_simple_result(fact, fact.tally):
        return FactLayout(_add_padding(lines + _parse_blocks(remarks, small)), None, tone, pill, len(title), head)
    # The footer shows in figures what the printed minutes state in sentences.
    quorum_sentence = format_quorum_update(typed.quorum) if typed.quorum is not None and typed.quorum.is_reached else ""
    rule = format_voting_rule_sentence(typed)
    # Advance votes count in the figures but not in the quorum beside them, so keep their sentence.
    remaining = (
        remark.removeprefix(rule).strip()
        for remark in remarks[:-1]
        if fact.advance_count or not remark.startswith(rule)
    )
    lines += _parse_blocks((remark for remark in remaining if remark != quorum_sentence), small)
    lines.append((MarkdownLine(tuple(_iter_tally_runs(fact.tally))), inside._replace(top=16)))
    has_quorum = fact.quorum is not None and fact.quorum.threshold is not None
    foot = (
        format_quorum_numbers(fact.quorum)
        if fact.quorum is not None and has_quorum
        else ngettext("{count} vote could be cast", "{count} votes could be cast", fact.vote_count)
    )
    return FactLayout(_add_padding(lines), None, tone, pill, len(title), head, foot)


def _is_simple_result(fact: ResolutionFact, tally: VoteTally) -> bool:
    """Return whether the for, against and abstention counts fully describe a result."""
    is_clear = fact.verdict is Verdict.REACHED or (
        fact.verdict is Verdict.NOT_REACHED and tally.for_count < tally.against_count
    )
    return is_clear and not (fact.colleges or fact.explanation or tally.boxes)


def _iter_tally_runs(tally: VoteTally) -> Iterator[MarkdownRun]:
    counts = [
        (tally.for_count, pgettext("count", "for")),
        (tally.against_count, pgettext("count", "against")),
        (tally.abstention_count, ngettext("abstention", "abstentions", tally.abstention_count)),
    ]
    counts += [(tally.blank_count, ngettext("blank vote", "blank votes", tally.blank_count))] * bool(tally.blank_count)
    counts += [(tally.null_count, ngettext("null vote", "null votes", tally.null_count))] * bool(tally.null_count)
    for index, (count, name) in enumerate(counts):
        yield from (MarkdownRun(" · " if index else ""), MarkdownRun(str(count), is_bold=True), MarkdownRun(f" {name}"))


def diff_words(before: str, after: str) -> tuple[Runs, Runs]:
    """Compare two texts word by word and return the runs of each: removed words struck, added words bold."""
    old, new = (" \u2028 ".join(text.splitlines()).split(" ") for text in (before, after))
    struck: list[MarkdownRun] = []
    strong: list[MarkdownRun] = []
    for kind, start, stop, first, last in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        is_same = kind == "equal"
        if start < stop:
            struck += [
                MarkdownRun(_join_words(old[start:stop]), tone="" if is_same else "bad"),
                MarkdownRun(_get_separator(old, stop)),
            ]
        if first < last:
            strong += [
                MarkdownRun(_join_words(new[first:last]), not is_same, tone="" if is_same else "ok"),
                MarkdownRun(_get_separator(new, last)),
            ]
    return tuple(struck), tuple(strong)


def _join_words(words: list[str]) -> str:
    return " ".join(words).replace("\u2028 ", "\u2028")


def _get_separator(words: list[str], index: int) -> str:
    return " " if index < len(words) and words[index - 1] != "\u2028" else ""
