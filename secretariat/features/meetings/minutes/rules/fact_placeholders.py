"""Store minutes as typed text with a ``{{key}}`` reference in place of each fact (decision 049).

A reworded fact is still one paragraph: its reference, a digest of the text then proposed, and the user's wording with
each line quoted. No quoted line means that the user removed the text::

    {{vote 12}}
    {{3fa85f64}}
    > The accounts are approved.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, time
from itertools import pairwise

from secretariat.core.locale_formatting import format_time
from secretariat.features.meetings.minutes.rules.paragraphs import join_paragraphs, split_paragraphs
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, MinutesPosition, split_annexes

_REFERENCE = re.compile(rf"^\{{\{{((?:{'|'.join(MinutesEntryKind)})(?: \w+)*)\}}\}}$", re.MULTILINE)
_REWORDING = re.compile(r"\n\{\{([0-9a-f]{8})\}\}((?:\n>.*)*)")
_HEADINGS = (MinutesEntryKind.OPENING, MinutesEntryKind.ITEM, MinutesEntryKind.END)
_HEADING_WEIGHT = 1_000
_SECTION_STARTS = (
    MinutesEntryKind.PART,
    MinutesEntryKind.ITEM,
    MinutesEntryKind.DECISIONS,
    MinutesEntryKind.END,
    MinutesEntryKind.ANNEXES,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedField:
    """Hold a value as an entry prints it, with the ``key`` of the form field that corrects it."""

    key: str
    text: str
    is_name: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesEntry:
    """Hold one fact written as Markdown ``blocks``, with its local time ``at`` for the margin.

    ``item_id`` and ``item`` identify its agenda item. ``fact`` is the source data, used for corrections.
    If the user reworded it, ``proposed`` holds the generated blocks, and ``is_outdated`` tells that they changed since.
    An entry that ``is_movable`` has no place of its own: it stays where the user put it.
    """

    key: str
    blocks: tuple[str, ...]
    at: time | None = None
    instant: datetime | None = None
    item_id: int | None = None
    item: str = ""
    fact: object = None
    proposed: tuple[str, ...] | None = None
    is_outdated: bool = False
    is_movable: bool = False
    fields: tuple[PrintedField, ...] = ()  # in the order of the text

    @property
    def kind(self) -> MinutesEntryKind:
        return MinutesEntryKind(self.key.split()[0])

    @property
    def printed_paragraphs(self) -> list[str]:
        """Return the entry's paragraphs for the final text, preceded by its time."""
        hour = [f"[{format_time(self.at)}]"] if self.at is not None and self.blocks else []
        return [*hour, *(part for block in self.blocks for part in split_paragraphs(block))]


def format_fact_reference(key: str) -> str:
    """Format the placeholder paragraph, ``{{key}}``, that stands for a fact in the minutes."""
    return f"{{{{{key}}}}}"


def parse_fact_reference(paragraph: str) -> str:
    """Return the key of a ``{{key}}`` paragraph, reworded or not; empty for a typed paragraph."""
    match = _REFERENCE.match(paragraph)
    return match[1] if match and (match[0] == paragraph or _REWORDING.fullmatch(paragraph, match.end())) else ""


def format_rewording(entry: MinutesEntry, paragraphs: Sequence[str]) -> str:
    """Format the stored paragraph of a fact that the user worded as ``paragraphs``; none removes its text."""
    lines = [f"> {line}" if line else ">" for line in join_paragraphs(paragraphs).split("\n")[:-1]]
    digest = _compute_digest(entry.proposed or entry.blocks)
    return "\n".join((format_fact_reference(entry.key), format_fact_reference(digest), *lines))


def _compute_digest(blocks: Sequence[str]) -> str:
    return hashlib.sha256(join_paragraphs(blocks).encode()).hexdigest()[:8]


def _parse_rewording(paragraph: str) -> tuple[str, list[str]] | None:
    """Return (digest, the user's paragraphs) of a reworded fact; None for any other paragraph."""
    match = _REWORDING.search(paragraph) if parse_fact_reference(paragraph) else None
    return (match[1], split_paragraphs(re.sub(r"\n> ?", "\n", match[2]))) if match else None


def parse_rewordings(body: str) -> dict[str, list[str]]:
    """Return the user's paragraphs for each reworded fact of a draft, by key."""
    return {
        parse_fact_reference(part): rewording[1]
        for part in split_paragraphs(body)
        if (rewording := _parse_rewording(part))
    }


def apply_rewordings(body: str, entries: Sequence[MinutesEntry]) -> tuple[MinutesEntry, ...]:
    """Return the generated entries with the wording that the user gave them in ``body``."""
    rewordings = {parse_fact_reference(part): _parse_rewording(part) for part in reversed(split_paragraphs(body))}
    reworded = list(entries)
    for index, entry in enumerate(reworded):
        if rewording := rewordings.get(entry.key):
            digest, blocks = rewording
            is_outdated = digest != _compute_digest(entry.blocks)
            reworded[index] = replace(entry, blocks=tuple(blocks), proposed=entry.blocks, is_outdated=is_outdated)
    return tuple(reworded)


def replace_fact_paragraph(body: str, key: str, paragraph: str) -> str:
    """Store ``paragraph``, a plain reference or a rewording, in place of the fact with this key."""
    return join_paragraphs(paragraph if parse_fact_reference(part) == key else part for part in split_paragraphs(body))


def has_references(body: str) -> bool:
    """Return whether minutes contain fact references; older drafts and signed minutes do not."""
    return _REFERENCE.search(body) is not None


def strip_fact_references(body: str) -> str:
    """Remove the ``{{key}}`` references from minutes, leaving the typed text."""
    return _REFERENCE.sub("", _REWORDING.sub(r"\2", body))


def sync_fact_references(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Return the minutes with one reference per entry, in order, keeping all typed text.

    Typed text stays after the fact that it followed. If that fact was removed or moved, the text stays in place under
    its item; new facts come after it. A fact keeps its rewording; a second one, left by a merge, becomes typed text.
    """
    parts = split_paragraphs(body)
    keys = [parse_fact_reference(part) for part in parts]
    placed_keys = {
        entry.key
        for entry in entries
        if entry.kind is MinutesEntryKind.ANNEX or (entry.is_movable and entry.key in keys)
    }
    ranks = {entry.key: rank for rank, entry in enumerate(entries) if entry.key not in placed_keys}
    anchors = _select_anchors([(index, ranks[key]) for index, key in enumerate(keys) if key in ranks], entries)
    typed_after: dict[int, list[str]] = {}
    reworded: dict[str, str] = {}
    rank = -1
    for index, (part, key) in enumerate(zip(parts, keys, strict=True)):
        rank = anchors.get(index, rank)
        if not key or key in placed_keys:
            placed_keys.discard(key)
            reworded[key] = part
            typed_after.setdefault(rank, []).append(part)
        elif (rewording := _parse_rewording(part)) and reworded.setdefault(key, part) != part:
            typed_after.setdefault(rank, []).extend(rewording[1])
    output = typed_after.get(-1, [])
    for key, rank in ranks.items():
        output += [reworded.get(key, format_fact_reference(key)), *typed_after.get(rank, ())]
    return join_paragraphs(output)


def _select_anchors(references: Sequence[tuple[int, int]], entries: Sequence[MinutesEntry]) -> dict[int, int]:
    """Select the most (position, rank) references that can stay in place, favouring headings."""
    if all(before[1] < after[1] for before, after in pairwise(references)):
        return dict(references)
    best: list[tuple[int, tuple[tuple[int, int], ...]]] = []
    for index, rank in references:
        weight, chain = max((candidate for candidate in best if candidate[1][-1][1] < rank), default=(0, ()))
        best.append((weight + (_HEADING_WEIGHT if entries[rank].kind in _HEADINGS else 1), (*chain, (index, rank))))
    return dict(max(best)[1])


def split_sections(body: str) -> list[list[str]]:
    """Split a draft into lists of paragraphs. Each agenda item starts one, and so does what follows the agenda."""
    sections: list[list[str]] = []
    for paragraph in split_paragraphs(body):
        kind = parse_fact_reference(paragraph).partition(" ")[0]
        if kind in _SECTION_STARTS or not sections:
            sections.append([])
        sections[-1].append(paragraph)
    return sections


def reorder_sections(body: str, keys: Sequence[str]) -> str:
    """Put the sections whose headings have these keys in that order, each with the text typed under it."""
    sections = split_sections(body)
    slots = [index for index, section in enumerate(sections) if parse_fact_reference(section[0]) in keys]
    moved = sorted(
        (sections[index] for index in slots), key=lambda section: keys.index(parse_fact_reference(section[0]))
    )
    for index, section in zip(slots, moved, strict=True):
        sections[index] = section
    return join_paragraphs(paragraph for section in sections for paragraph in section)


def find_position_after(before: Sequence[str]) -> MinutesPosition | None:
    """Return the position that follows the given paragraphs, ignoring empty ones; None before any fact."""
    for count, part in enumerate(filter(None, reversed(before))):
        if (key := parse_fact_reference(part)) and not key.startswith(f"{MinutesEntryKind.ANNEX} "):
            return MinutesPosition(key=key, count=count)
    return None


def insert_fact_reference(body: str, entries: Sequence[MinutesEntry], key: str, spot: MinutesPosition) -> str:
    """Synchronise the minutes' references and put a new fact at ``spot``, if its time allows that."""
    parts = split_paragraphs(sync_fact_references(body, entries))
    new_reference = format_fact_reference(key)
    keys = [parse_fact_reference(part) for part in parts]
    if spot.key not in keys:
        return join_paragraphs(parts)
    if new_reference in parts and spot.key != key and any(entry.is_movable for entry in entries if entry.key == key):
        parts.remove(new_reference)
        keys.remove(key)
        parts.insert(keys.index(spot.key) + 1 + spot.count, new_reference)
        return join_paragraphs(parts)
    start = keys.index(spot.key) + 1
    stop = next(
        (index for index in range(start, len(parts)) if find_position_after(parts[index : index + 1])), len(parts)
    )
    if key.startswith(f"{MinutesEntryKind.ANNEX} ") or parts[stop : stop + 1] == [new_reference]:
        parts = [part for part in parts if part != new_reference]
        parts.insert(min(start + spot.count, stop), new_reference)
    return join_paragraphs(parts)


def expand_fact_references(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Replace each reference in the minutes with its entry's text, for printing and signing."""
    body = sync_fact_references(body, entries)
    entries_by_key = {entry.key: entry for entry in apply_rewordings(body, entries)}
    output: list[str] = []
    for part in split_paragraphs(body):
        entry = entries_by_key.get(parse_fact_reference(part))
        output += entry.printed_paragraphs if entry else [part]
    return join_paragraphs(output)


def add_signing_line(text: str, line: str) -> str:
    """Put « Fait à…, le… » at the end of printed minutes, before their annexes, unless the user typed one."""
    main, annexes = split_annexes(text)
    if re.search(r"^[*_]*(Fait (à|le)|Done (in|on)) ", main, re.MULTILINE):
        return text
    return f"{main.rstrip()}\n\n{line}\n{annexes}"


def remove_signing_line(text: str) -> str:
    """Remove the « Fait à…, le… » that ends finished minutes, so that their next version bears its own date."""
    main, annexes = split_annexes(text)
    return re.sub(r"\n(Fait (à|le)|Done (in|on)) .*\n*\Z", "", main) + annexes


def restore_fact_references(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Replace each passage that matches an entry verbatim, time included, with the entry's reference."""
    parts = split_paragraphs(body)
    search_from = 0
    for entry in entries:
        printed = entry.printed_paragraphs
        start = next(
            _iter_match_positions(parts, printed, 0 if entry.kind is MinutesEntryKind.ANNEX else search_from), None
        )
        if start is not None:
            parts[start : start + len(printed)] = [format_fact_reference(entry.key)]
            search_from = search_from if entry.kind is MinutesEntryKind.ANNEX else start + 1
    return join_paragraphs(parts)


def _iter_match_positions(parts: list[str], wanted: list[str], since: int) -> Iterator[int]:
    return (index for index in range(since, len(parts)) if parts[index : index + len(wanted)] == wanted)


def convert_to_linked_minutes(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Convert a free-text draft into minutes with fact references.

    Paragraphs that repeat a fact are replaced by its reference; the others are kept after it.
    """
    owners: dict[str, list[str]] = {}
    for entry in entries:
        for part in entry.printed_paragraphs:
            owners.setdefault(_normalize_paragraph(part), []).append(entry.key)
    output = [format_fact_reference(entries[0].key)]
    for part in split_paragraphs(body):
        keys = owners.get(_normalize_paragraph(part))
        if not keys:
            output.append(part)
        elif len(keys) == 1 and format_fact_reference(keys[0]) not in output:
            output.append(format_fact_reference(keys[0]))
    return sync_fact_references(join_paragraphs(output), entries)


def _normalize_paragraph(paragraph: str) -> str:
    return " ".join(paragraph.replace("\\", "").split())
