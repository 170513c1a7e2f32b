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
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, time
from itertools import pairwise
from typing import NamedTuple

from secretariat.core.locale_formatting import format_time
from secretariat.features.meetings.minutes.rules.paragraphs import join_paragraphs, split_paragraphs
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, MinutesPosition

# Matches a line such as "{{vote 12}}". The key is a kind of entry, followed by any words that identify the fact.
_ANY_KIND = "|".join(MinutesEntryKind)
_REFERENCE = re.compile(r"^\{\{(?P<key>(?:" + _ANY_KIND + r")(?: \w+)*)\}\}$", re.MULTILINE)

# Matches what follows the reference of a reworded fact: the line of the digest, then the quoted lines.
_REWORDING = re.compile(r"\n\{\{(?P<digest>[0-9a-f]{8})\}\}(?P<quoted>(?:\n>.*)*)")

_HEADINGS = (MinutesEntryKind.OPENING, MinutesEntryKind.ITEM, MinutesEntryKind.END)
_HEADING_WEIGHT = 1_000  # any other fact weighs 1, so facts move rather than their heading
_SECTION_STARTS = (
    MinutesEntryKind.PART,
    MinutesEntryKind.ITEM,
    MinutesEntryKind.DECISIONS,
    MinutesEntryKind.END,
    MinutesEntryKind.ANNEXES,
)
_BEFORE_FIRST_ENTRY = -1


class _Rewording(NamedTuple):
    """Hold the user's paragraphs for a fact, and the digest of the text that was proposed then."""

    digest: str
    paragraphs: list[str]


class _Reference(NamedTuple):
    """Locate a reference by its ``position`` among the paragraphs, and the ``rank`` of its entry."""

    position: int
    rank: int


class _Chain(NamedTuple):
    """Hold references whose ranks increase, with the sum of their weights."""

    weight: int
    references: tuple[_Reference, ...]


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
    if match is None:
        return ""
    is_whole_paragraph = match.end() == len(paragraph) or _REWORDING.fullmatch(paragraph, match.end())
    return match["key"] if is_whole_paragraph else ""


def format_rewording(entry: MinutesEntry, paragraphs: Sequence[str]) -> str:
    """Format the stored paragraph of a fact that the user worded as ``paragraphs``; none removes its text."""
    # Every line ends with a newline, so the last piece of the split is empty and is not a line.
    lines = join_paragraphs(paragraphs).split("\n")[:-1]
    quoted_lines = [f"> {line}" if line else ">" for line in lines]
    digest = _compute_digest(entry.proposed or entry.blocks)
    return "\n".join((format_fact_reference(entry.key), format_fact_reference(digest), *quoted_lines))


def _compute_digest(blocks: Sequence[str]) -> str:
    return hashlib.sha256(join_paragraphs(blocks).encode()).hexdigest()[:8]


def _parse_rewording(paragraph: str) -> _Rewording | None:
    """Parse a reworded fact; return None for any other paragraph."""
    match = _REWORDING.search(paragraph) if parse_fact_reference(paragraph) else None
    if match is None:
        return None
    unquoted = re.sub(r"\n> ?", "\n", match["quoted"])
    return _Rewording(match["digest"], split_paragraphs(unquoted))


def apply_rewordings(body: str, entries: Sequence[MinutesEntry]) -> tuple[MinutesEntry, ...]:
    """Return the generated entries with the wording that the user gave them in ``body``."""
    # Reversed, so that the first paragraph wins if a key appears twice.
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
    """Return whether minutes contain fact references; free texts and finished minutes do not."""
    return _REFERENCE.search(body) is not None


def strip_fact_references(body: str) -> str:
    """Remove the ``{{key}}`` references from minutes, leaving the typed text."""
    return _REFERENCE.sub("", _REWORDING.sub(r"\g<quoted>", body))


def sync_fact_references(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Return the minutes with one reference per entry, in order, keeping all typed text.

    Typed text stays after the fact that it followed. If that fact was removed or moved, the text stays in place under
    its item; new facts come after it. A fact keeps its rewording; a second one, left by a merge, becomes typed text.
    """
    parts = split_paragraphs(body)
    keys = [parse_fact_reference(part) for part in parts]

    # These entries stay where the user put them, like typed text.
    placed_keys = {
        entry.key
        for entry in entries
        if entry.kind is MinutesEntryKind.ANNEX or (entry.is_movable and entry.key in keys)
    }
    ranks = {entry.key: rank for rank, entry in enumerate(entries) if entry.key not in placed_keys}
    references = [_Reference(index, ranks[key]) for index, key in enumerate(keys) if key in ranks]
    anchors = _select_anchors(references, entries)

    fact_paragraphs = _select_fact_paragraphs(parts, keys, placed_keys)

    # Attach each paragraph that does not move to the last anchor before it.
    paragraphs_after: dict[int, list[str]] = defaultdict(list)
    anchor_rank = _BEFORE_FIRST_ENTRY
    for position, (part, key) in enumerate(zip(parts, keys, strict=True)):
        anchor_rank = anchors.get(position, anchor_rank)
        is_typed_text = not key
        is_placed_fact = key in placed_keys and position == keys.index(key)  # only its first mention
        rewording = _parse_rewording(part)
        if is_typed_text or is_placed_fact:
            paragraphs_after[anchor_rank].append(part)
        elif rewording and part != fact_paragraphs[key]:
            # The fact already has another wording, so this one becomes typed text.
            paragraphs_after[anchor_rank].extend(rewording.paragraphs)

    output = list(paragraphs_after[_BEFORE_FIRST_ENTRY])
    for key, rank in ranks.items():
        output.append(fact_paragraphs.get(key, format_fact_reference(key)))
        output.extend(paragraphs_after[rank])
    return join_paragraphs(output)


def _select_fact_paragraphs(parts: Sequence[str], keys: Sequence[str], placed_keys: set[str]) -> dict[str, str]:
    """Return by key the paragraph to keep: the first mention of a placed fact, the first rewording of any other."""
    fact_paragraphs: dict[str, str] = {}
    for part, key in zip(parts, keys, strict=True):
        if key in placed_keys or _parse_rewording(part):
            fact_paragraphs.setdefault(key, part)
    return fact_paragraphs


def _select_anchors(references: Sequence[_Reference], entries: Sequence[MinutesEntry]) -> dict[int, int]:
    """Select the most references that can stay in place, favouring headings, and return their ranks by position."""
    if all(before.rank < after.rank for before, after in pairwise(references)):
        return {reference.position: reference.rank for reference in references}

    # For each reference, find the heaviest chain that ends with it.
    chains: list[_Chain] = []
    for reference in references:
        extendable = [chain for chain in chains if chain.references[-1].rank < reference.rank]
        heaviest = _find_heaviest_chain(extendable)
        weight = _HEADING_WEIGHT if entries[reference.rank].kind in _HEADINGS else 1
        chains.append(_Chain(weight=heaviest.weight + weight, references=(*heaviest.references, reference)))
    return {reference.position: reference.rank for reference in _find_heaviest_chain(chains).references}


def _find_heaviest_chain(chains: Sequence[_Chain]) -> _Chain:
    """Return the heaviest chain, or an empty one. On a tie, the chain whose references come later wins."""
    return max(
        chains,
        key=lambda chain: (chain.weight, [reference.position for reference in chain.references]),
        default=_Chain(weight=0, references=()),
    )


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
        key = parse_fact_reference(part)
        if key and not _is_annex_key(key):
            return MinutesPosition(key=key, count=count)
    return None


def _is_annex_key(key: str) -> bool:
    return key.startswith(f"{MinutesEntryKind.ANNEX} ")


def insert_fact_reference(body: str, entries: Sequence[MinutesEntry], key: str, spot: MinutesPosition) -> str:
    """Synchronise the minutes' references and put a new fact at ``spot``, if its time allows that."""
    parts = split_paragraphs(sync_fact_references(body, entries))
    if not any(parse_fact_reference(part) == spot.key for part in parts):
        return join_paragraphs(parts)

    is_movable = any(entry.is_movable for entry in entries if entry.key == key)
    if is_movable and format_fact_reference(key) in parts and spot.key != key:
        return join_paragraphs(_move_freely(parts, key, spot))
    return join_paragraphs(_move_within_typed_text(parts, key, spot))


def _move_freely(parts: list[str], key: str, spot: MinutesPosition) -> list[str]:
    """Return the paragraphs with the reference of a movable fact at ``spot``, whichever facts it passes."""
    reference = format_fact_reference(key)
    moved = list(parts)
    moved.remove(reference)
    moved.insert(_find_index_after_fact(moved, spot.key) + spot.count, reference)
    return moved


def _move_within_typed_text(parts: list[str], key: str, spot: MinutesPosition) -> list[str]:
    """Return the paragraphs with a reference moved into the typed text that follows the fact at ``spot``.

    Facts keep their order, so only the next fact or an annex moves.
    """
    reference = format_fact_reference(key)
    text_start = _find_index_after_fact(parts, spot.key)
    text_end = text_start
    while text_end < len(parts) and _is_typed_text_or_annex(parts[text_end]):
        text_end += 1

    is_next_fact = text_end < len(parts) and parts[text_end] == reference
    if not is_next_fact and not _is_annex_key(key):
        return parts

    moved = [part for part in parts if part != reference]
    moved.insert(min(text_start + spot.count, text_end), reference)
    return moved


def _find_index_after_fact(parts: Sequence[str], key: str) -> int:
    return [parse_fact_reference(part) for part in parts].index(key) + 1


def _is_typed_text_or_annex(paragraph: str) -> bool:
    key = parse_fact_reference(paragraph)
    return not key or _is_annex_key(key)


def expand_fact_references(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Replace each reference in the minutes with its entry's text, for printing and signing."""
    body = sync_fact_references(body, entries)
    entries_by_key = {entry.key: entry for entry in apply_rewordings(body, entries)}
    output: list[str] = []
    for part in split_paragraphs(body):
        entry = entries_by_key.get(parse_fact_reference(part))
        output += entry.printed_paragraphs if entry else [part]
    return join_paragraphs(output)


def restore_fact_references(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Replace each passage that matches an entry verbatim, time included, with the entry's reference."""
    parts = split_paragraphs(body)
    search_from = 0
    for entry in entries:
        printed = entry.printed_paragraphs
        is_annex = entry.kind is MinutesEntryKind.ANNEX  # It may be mentioned anywhere.
        start = _find_passage(parts, printed, 0 if is_annex else search_from)
        if start is None:
            continue

        parts[start : start + len(printed)] = [format_fact_reference(entry.key)]
        if not is_annex:
            search_from = start + 1
    return join_paragraphs(parts)


def _find_passage(parts: list[str], wanted: list[str], since: int) -> int | None:
    for index in range(since, len(parts)):
        if parts[index : index + len(wanted)] == wanted:
            return index
    return None


def convert_to_linked_minutes(body: str, entries: Sequence[MinutesEntry]) -> str:
    """Convert a free-text draft into minutes with fact references.

    Paragraphs that repeat a fact are replaced by its reference; the others are kept after it.
    """
    keys_by_paragraph: dict[str, list[str]] = {}
    for entry in entries:
        for part in entry.printed_paragraphs:
            keys_by_paragraph.setdefault(_normalize_paragraph(part), []).append(entry.key)

    output = [format_fact_reference(entries[0].key)]
    for part in split_paragraphs(body):
        keys = keys_by_paragraph.get(_normalize_paragraph(part))
        if not keys:
            output.append(part)
        elif len(keys) == 1 and format_fact_reference(keys[0]) not in output:
            output.append(format_fact_reference(keys[0]))
    return sync_fact_references(join_paragraphs(output), entries)


def _normalize_paragraph(paragraph: str) -> str:
    return " ".join(paragraph.replace("\\", "").split())
