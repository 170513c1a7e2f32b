"""Minutes as they are kept: what was typed, and between it a reference in the place of each fact (decision 049)."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, time
from itertools import pairwise

from secretariat.base.formats import time_text
from secretariat.meetings.writing.rules.joining import paragraphs, text_of


class Told(enum.StrEnum):
    """What an entry tells; the first word of its key."""

    OPENING = "opening"
    AGENDA = "agenda"
    ATTENDANCE = "attendance"
    PART = "part"
    ITEM = "item"
    NOTE = "note"
    MOVEMENT = "movement"
    PROXY = "proxy"
    OFFICERS = "officers"
    PAUSE = "pause"
    VOTE = "vote"
    ELECTION = "election"
    DECISIONS = "decisions"
    CLOSING = "closing"
    END = "end"
    ANNEX = "annex"  # stands where it was put, and nowhere by itself
    ANNEXES = "annexes"


_REFERENCE = re.compile(rf"^\{{\{{((?:{'|'.join(Told)})(?: \w+)*)\}}\}}$", re.MULTILINE)
_HEADINGS = (Told.OPENING, Told.ITEM, Told.CLOSING)
_HEAVY = 1_000


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """One fact in its sentences: ``blocks`` of Markdown, the local hour ``at`` in the margin.

    ``item_id`` and ``item`` name the item under which it stands;
    ``fact`` is what it was written from, for who corrects it.
    """

    key: str
    blocks: tuple[str, ...]
    at: time | None = None
    instant: datetime | None = None
    item_id: int | None = None
    item: str = ""
    fact: object = None

    @property
    def told(self) -> Told:
        return Told(self.key.split()[0])

    @property
    def printed(self) -> list[str]:
        """Its paragraphs in the plain text, behind its hour."""
        hour = [f"[{time_text(self.at)}]"] if self.at is not None else []
        return [*hour, *(part for block in self.blocks for part in paragraphs(block))]


@dataclass(frozen=True, slots=True, kw_only=True)
class Spot:
    """A place in a text: so many paragraphs behind the fact with this key."""

    key: str
    count: int


def key_of(told: Told, *numbers: object) -> str:
    """« vote 12 »."""
    return " ".join(map(str, (told.value, *numbers)))


def reference(key: str) -> str:
    """The paragraph that stands for a fact."""
    return f"{{{{{key}}}}}"


def referred(paragraph: str) -> str:
    """The key that a paragraph refers to; empty for one that was typed."""
    found = _REFERENCE.fullmatch(paragraph)
    return found[1] if found else ""


def has_references(body: str) -> bool:
    """Whether facts stand in a text; older drafts and signed minutes are plain."""
    return _REFERENCE.search(body) is not None


def typed_only(body: str) -> str:
    """A text without its references."""
    return _REFERENCE.sub("", body)


def woven(body: str, entries: Sequence[Entry]) -> str:
    """A text with one reference to each entry, in their order; nothing that was typed is lost.

    What was typed stays behind the fact that it followed. Where that fact is gone or took another hour, it stays where
    it was, under its item; a fact that is new comes behind it.
    """
    ranks = {each.key: rank for rank, each in enumerate(entries) if each.told is not Told.ANNEX}
    loose = {each.key for each in entries if each.told is Told.ANNEX}
    parts = paragraphs(body)
    keys = [referred(part) for part in parts]
    held = _in_order([(at, ranks[key]) for at, key in enumerate(keys) if key in ranks], entries)
    behind: dict[int, list[str]] = {}
    rank = -1
    for at, (part, key) in enumerate(zip(parts, keys, strict=True)):
        rank = held.get(at, rank)
        if not key or key in loose:
            loose.discard(key)
            behind.setdefault(rank, []).append(part)
    made = behind.get(-1, [])
    for key, rank in ranks.items():
        made += [reference(key), *behind.get(rank, ())]
    return text_of(made)


def _in_order(found: Sequence[tuple[int, int]], entries: Sequence[Entry]) -> dict[int, int]:
    """Of references by place and rank, as many as can stay where they are, headings before all."""
    if all(before[1] < after[1] for before, after in pairwise(found)):
        return dict(found)
    best: list[tuple[int, tuple[tuple[int, int], ...]]] = []
    for at, rank in found:
        weight, chain = max((each for each in best if each[1][-1][1] < rank), default=(0, ()))
        best.append((weight + (_HEAVY if entries[rank].told in _HEADINGS else 1), (*chain, (at, rank))))
    return dict(max(best)[1])


def spot_at(before: Sequence[str]) -> Spot | None:
    """The place behind these paragraphs, of which the empty ones do not count."""
    for count, part in enumerate(filter(None, reversed(before))):
        if (key := referred(part)) and not key.startswith(f"{Told.ANNEX} "):
            return Spot(key=key, count=count)
    return None


def placed(body: str, entries: Sequence[Entry], key: str, spot: Spot) -> str:
    """A text woven with a new fact, which stands at a place among what was typed where its hour allows it."""
    parts, own = paragraphs(woven(body, entries)), reference(key)
    if reference(spot.key) not in parts:
        return text_of(parts)
    start = parts.index(reference(spot.key)) + 1
    stop = next((at for at in range(start, len(parts)) if spot_at(parts[at : at + 1])), len(parts))
    if key.startswith(f"{Told.ANNEX} ") or parts[stop : stop + 1] == [own]:
        parts = [part for part in parts if part != own]
        parts.insert(min(start + spot.count, stop), own)
    return text_of(parts)


def spelled_out(body: str, entries: Sequence[Entry]) -> str:
    """A text with the sentences of each fact in the place of its reference: what is printed and signed."""
    known = {each.key: each for each in entries}
    made: list[str] = []
    for part in paragraphs(woven(body, entries)):
        made += known[key].printed if (key := referred(part)) else [part]
    return text_of(made)


def recognised(body: str, entries: Sequence[Entry]) -> str:
    """A plain text with a reference wherever it says a fact word for word, hour included; the rest as it is."""
    parts = paragraphs(body)
    at = 0
    for each in entries:
        printed = each.printed
        start = next(_places(parts, printed, 0 if each.told is Told.ANNEX else at), None)
        if start is not None:
            parts[start : start + len(printed)] = [reference(each.key)]
            at = at if each.told is Told.ANNEX else start + 1
    return text_of(parts)


def _places(parts: list[str], wanted: list[str], since: int) -> Iterator[int]:
    return (at for at in range(since, len(parts)) if parts[at : at + len(wanted)] == wanted)


def taken_over(body: str, entries: Sequence[Entry]) -> str:
    """A plain draft that follows the facts from now on: what repeats one gives way to it, the rest stays behind it."""
    owners: dict[str, list[str]] = {}
    for each in entries:
        for part in each.printed:
            owners.setdefault(_words(part), []).append(each.key)
    made = [reference(entries[0].key)]
    for part in paragraphs(body):
        keys = owners.get(_words(part))
        if not keys:
            made.append(part)
        elif len(keys) == 1 and reference(keys[0]) not in made:
            made.append(reference(keys[0]))
    return woven(text_of(made), entries)


def _words(paragraph: str) -> str:
    return " ".join(paragraph.replace("\\", "").split())
