"""Find the passages of minutes that versions 1.0 and 1.1 finished, and stored only as one text.

The patterns match the French that those versions wrote. They must not follow later changes of wording.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import takewhile
from typing import Any

from secretariat.features.meetings.minutes.documents.quotable_minutes import (
    QuotableMinutes,
    VotePassage,
    quote_attendance,
)
from secretariat.features.meetings.minutes.rules.fact_placeholders import parse_rewordings
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_block
from secretariat.features.meetings.minutes.rules.number_spelling import format_resolution_ordinal
from secretariat.features.meetings.minutes.rules.paragraphs import split_paragraphs
from secretariat.pdf.markdown_layout import MARGIN_TIME_PATTERN

_HEADING = re.compile(r"#+ (?:(?P<position>\d+)\\?\. )?(?P<title>.*)")
_ATTENDANCE = re.compile(r"on compte|quorum|^Au total|^Sur seconde convocation|^- \*\*Présent", re.IGNORECASE)
_RULES = re.compile(r"Sauf mention contraire|Les résolutions sont votées|Majorité requise|Pour chaque résolution")
_RESOLUTION = re.compile(r"\*\*([\w-]+ r|R)ésolution\b")
_RESULT = re.compile(r"\*\*(adoptée|rejetée|retenue)\*\*|\*\*élue?s\*\* ensemble|pas mise aux voix")
_ELECTION = re.compile(r"\b(ré)?él(it|ue?s?)\b|à pourvoir|quitte(nt)? (ses|leurs) fonctions")
_NOT_A_VOTE = re.compile(r"Fait (à|le) |La séance(, suspendue| est levée| est suspendue)|Annexe \d|Présenté par")


@dataclass
class _Section:
    """Hold the generated paragraphs under a heading; ``position`` is the number of its agenda item."""

    position: int | None = None
    heading: str = ""
    paragraphs: list[str] = field(default_factory=list)


def add_legacy_passages(minutes: QuotableMinutes, sealed: Mapping[str, Any], draft: str) -> QuotableMinutes:
    """Return the minutes with the passages found in their text.

    ``sealed`` is the snapshot of the meeting by table name. ``draft`` is the text with its references, if known.
    """
    typed = {
        *split_paragraphs(draft),
        *(escape_markdown_block(note["text"]) for note in sealed.get("sitting_note", ())),
    }
    sections = _split_sections(minutes.document.body, typed)
    reworded = parse_rewordings(draft or sealed["minutes"].get("rewordings", ""))

    votes = []
    resolutions = sorted(sealed.get("resolution", ()), key=lambda row: row["number"])
    names = {row["id"]: _build_name_pattern(row["number"], len(resolutions)) for row in resolutions}
    for row in resolutions:
        heading, paragraphs = _take_resolution(sections, names[row["id"]], reworded.get(f"vote {row['id']}", []))
        text = "\n\n".join(paragraphs)
        votes.append(VotePassage(number=row["number"], title=row["title"], heading=heading or row["title"], text=text))

    # What is left of an item's section, once its resolutions are taken out, is its elections.
    for position, title in _list_election_items(sealed).items():
        heading, paragraphs = _take_election(sections, position)
        votes.append(VotePassage(number=None, title=title, heading=heading or title, text="\n\n".join(paragraphs)))

    votes.sort(key=lambda vote: minutes.document.body.find(vote.text.partition("\n")[0]))

    opening = [part for section in sections if section.position is None for part in section.paragraphs]
    attendance = reworded.get("attendance", [part for part in opening if _ATTENDANCE.search(part)])
    rules = reworded.get("rules", [part for part in opening if _RULES.match(part) and part not in attendance])
    return replace(minutes, attendance=quote_attendance(attendance), rules="\n\n".join(rules), votes=tuple(votes))


def _split_sections(body: str, typed: set[str]) -> list[_Section]:
    sections = [_Section()]
    for paragraph in split_paragraphs(body):
        if paragraph in typed or MARGIN_TIME_PATTERN.fullmatch(paragraph) or _NOT_A_VOTE.match(paragraph):
            continue
        if heading := _HEADING.fullmatch(paragraph):
            position = int(heading["position"]) if heading["position"] else None
            unescaped_title = re.sub(r"\\(.)", r"\1", heading["title"])
            sections.append(_Section(position, unescaped_title))
        else:
            sections[-1].paragraphs.append(paragraph)
    return sections


def _build_name_pattern(number: int, count: int) -> re.Pattern[str]:
    """Build the pattern of the bold words that open a resolution. A meeting's only resolution has no number."""
    name = re.escape(format_resolution_ordinal(number))
    if count == 1:
        name += "|résolution"
    return re.compile(rf"\*\*({name})\b", re.IGNORECASE)


def _take_resolution(sections: Sequence[_Section], name: re.Pattern[str], wording: list[str]) -> tuple[str, list[str]]:
    """Remove a resolution from its section and return (heading, paragraphs). ``wording`` is the user's, if any."""
    for section in sections:
        for start, paragraph in enumerate(section.paragraphs):
            if paragraph in wording[:1] or name.match(paragraph):
                end = start + (len(wording) or _measure_resolution(section.paragraphs[start:]))
                paragraphs = section.paragraphs[start:end]
                del section.paragraphs[start:end]
                return section.heading, wording or paragraphs
    return "", wording


def _measure_resolution(paragraphs: Sequence[str]) -> int:
    """Count the paragraphs of the first resolution: up to its last result, since it may have had several rounds."""
    before_next = [paragraphs[0], *takewhile(lambda part: not _RESOLUTION.match(part), paragraphs[1:])]
    result_positions = [position for position, part in enumerate(before_next, start=1) if _RESULT.search(part)]
    return max(result_positions, default=len(before_next))


def _list_election_items(sealed: Mapping[str, Any]) -> dict[int | None, str]:
    """Return the title of an election for each agenda position that had one; None stands for no item."""
    positions = {item["id"]: item["position"] for item in sealed.get("agenda_item", ())}
    counted_ids = {row["election_id"] for row in sealed.get("election_round", ())}
    held_elections = [row for row in sealed.get("election", ()) if row.get("stated") or row["id"] in counted_ids]
    return {
        positions.get(row.get("agenda_item_id")): row.get("title", "Élection du bureau")
        for row in (*held_elections, *sealed.get("office_election", ()))
    }


def _take_election(sections: Sequence[_Section], position: int | None) -> tuple[str, list[str]]:
    """Remove the elections of an agenda item from its sections and return (heading, paragraphs)."""
    heading = ""
    paragraphs = []
    for section in sections:
        matches = [index for index, part in enumerate(section.paragraphs) if _ELECTION.search(part)]
        if section.position != position or not matches:
            continue

        # Without an agenda, an election follows the attendance under no heading.
        start = 0 if section.heading else matches[0]
        heading = heading or section.heading
        paragraphs += section.paragraphs[start : matches[-1] + 1]
        del section.paragraphs[start : matches[-1] + 1]
    return heading, paragraphs
