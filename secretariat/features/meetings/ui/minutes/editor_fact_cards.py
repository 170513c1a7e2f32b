"""Lay out each meeting fact for the minutes editor: its text lines and the card or icon around them."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple, TypeGuard

from secretariat.core.i18n import _
from secretariat.core.rich_text import MarkdownLine, MarkdownRun, MarkdownTable, parse_markdown
from secretariat.core.text_normalization import capitalise_first
from secretariat.core.tones import OptionalTone, Tone
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntry
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AwaitedFact,
    ElectionFact,
    MovementFact,
    MovementFactKind,
    ResolutionFact,
)
from secretariat.features.meetings.minutes.rules.paragraphs import split_paragraphs
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.ui.shared.vote_text import MAIN_CHOICES
from secretariat.ui.widgets.rich_text_blocks import RichLineStyle

_TONES: dict[ResolutionState, Tone] = {ResolutionState.ADOPTED: "ok", ResolutionState.REJECTED: "bad"}
_ICONS = {
    MinutesEntryKind.PAUSE: "pause",
    MinutesEntryKind.ANNEX: "file",
    MinutesEntryKind.PROXY: "sign",
    MinutesEntryKind.OFFICERS: "usercheck",
    MinutesEntryKind.ROLL: "usercheck",
}
_CARD_PADDING = 22

StyledLines = list[tuple[MarkdownLine | MarkdownTable, RichLineStyle]]


class FactLayout(NamedTuple):
    """Hold the lines of a fact, as they are printed, with the ``icon`` of a sentence or the ``tone`` of a card."""

    lines: StyledLines
    icon: tuple[str, str] | None = None
    tone: OptionalTone = ""


def build_fact_layout(entry: MinutesEntry) -> FactLayout:
    """Build the lines and decoration with which the minutes editor displays a fact."""
    fact = entry.fact
    key = entry.key
    if is_result_missing(fact):
        return _build_empty_boxes_card(entry, fact)

    if isinstance(fact, ResolutionFact | ElectionFact):
        lines = _parse_blocks(entry.blocks, RichLineStyle(key, left=18, right=14, bottom=3))
        return FactLayout(_add_padding(lines), tone=_get_result_tone(fact))

    icon = _get_icon(entry)
    style = RichLineStyle(key, colour="text2", left=24) if icon else RichLineStyle(key)
    return FactLayout(_parse_blocks(entry.blocks, style), icon=icon)


def _get_result_tone(fact: ResolutionFact | ElectionFact) -> Tone:
    if isinstance(fact, ResolutionFact):
        return _TONES.get(fact.state, "neutral")
    return "ok" if fact.elected else "neutral"


def _get_icon(entry: MinutesEntry) -> tuple[str, str] | None:
    """Return the name and the colour token of the icon shown before a fact's sentence, if it has one."""
    if entry.kind in _ICONS:
        return _ICONS[entry.kind], "text2"
    if not isinstance(entry.fact, MovementFact):
        return None
    if entry.fact.moved is MovementFactKind.LEFT:
        return "door", "text2"
    return ("video", "info") if entry.fact.is_remote else ("user", "ok")


def is_result_missing(fact: object) -> TypeGuard[AwaitedFact | ResolutionFact | ElectionFact]:
    """Return whether a fact is a vote or an election that waits for its result to be typed up."""
    return isinstance(fact, AwaitedFact) or (isinstance(fact, (ResolutionFact, ElectionFact)) and fact.is_missing)


def _build_empty_boxes_card(entry: MinutesEntry, fact: AwaitedFact | ResolutionFact | ElectionFact) -> FactLayout:
    inside = RichLineStyle(entry.key, left=18, right=14, bottom=3)
    box = "[      ]".replace(" ", "\u00a0")

    if isinstance(fact, ResolutionFact):
        election = fact.election
    elif isinstance(fact, ElectionFact):
        election = fact
    else:
        election = None
    is_election = election is not None or (isinstance(fact, AwaitedFact) and fact.is_election)
    if is_election:
        names = [candidate.text for candidate in election.candidates] if election else []
        labels = names or [_("Candidates"), _("Votes")]
    else:
        labels = [capitalise_first(_(choice.label)) for choice in MAIN_CHOICES]

    title = _("Election") if is_election else _("Vote")
    heading = MarkdownLine(
        (MarkdownRun(title, is_bold=True), MarkdownRun(" · " + _("Click to enter the result"), tone="warn"))
    )
    boxes = "    ".join(f"{label}\u00a0{box}" for label in (*labels, _("Unanimously")))

    lines: StyledLines = [(heading, inside._replace(bottom=8))]
    if fact.title != entry.item:
        lines.append((MarkdownLine((MarkdownRun(fact.title),)), inside))
    lines.append((MarkdownLine((MarkdownRun(boxes),)), inside._replace(colour="text2")))
    return FactLayout(_add_padding(lines), tone="neutral")


def _parse_blocks(blocks: Iterable[str], style: RichLineStyle) -> StyledLines:
    parts: list[MarkdownLine | MarkdownTable] = []
    for block in blocks:
        for paragraph in split_paragraphs(block):
            parts += parse_markdown(paragraph)
    if not parts:  # A removed text keeps a line, from which it can be restored.
        parts = [MarkdownLine(())]

    # There is no space between two items of a list.
    lines: StyledLines = []
    for part, next_part in zip(parts, [*parts[1:], None], strict=True):
        is_inside_list = _is_list_item(part) and _is_list_item(next_part)
        lines.append((part, style._replace(bottom=0) if is_inside_list else style))
    return lines


def _is_list_item(part: MarkdownLine | MarkdownTable | None) -> bool:
    return isinstance(part, MarkdownLine) and part.number is not None


def _add_padding(lines: StyledLines) -> StyledLines:
    """Return the lines with the margins of a card above the first and below the last."""
    padded = list(lines)
    first, first_style = padded[0]
    padded[0] = first, first_style._replace(top=_CARD_PADDING)
    last, last_style = padded[-1]
    padded[-1] = last, last_style._replace(bottom=_CARD_PADDING)
    return padded
