"""Merge two people's concurrent edits of a text without losing either."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

_MIN_SIMILARITY = 0.5


@dataclass(frozen=True, slots=True, kw_only=True)
class ParagraphConflict:
    """Hold both versions of a paragraph changed on both sides; the text has ``theirs`` before ``mine``."""

    theirs: str
    mine: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TextMergeResult:
    """Hold a merged text and its conflicts."""

    text: str
    conflicts: tuple[ParagraphConflict, ...] = ()


def merge_texts(before: str, mine: str, theirs: str) -> TextMergeResult:
    """Merge two edited versions of ``before``, paragraph by paragraph.

    A one-sided change or removal is applied; a change wins over a removal. Additions at the same position appear once
    if equal, else ``theirs`` before ``mine``.
    """
    if theirs in (before, mine):
        return TextMergeResult(text=mine)
    if mine == before:
        return TextMergeResult(text=theirs)
    base = split_paragraphs(before)
    own, own_new = _diff_paragraphs(base, split_paragraphs(mine))
    other, other_new = _diff_paragraphs(base, split_paragraphs(theirs))
    merged: list[str] = []
    conflicts: list[ParagraphConflict] = []
    for index in range(len(base) + 1):
        merged += _merge_insertions(other_new.get(index, []), own_new.get(index, []))
        if index == len(base):
            break
        old, new, others = base[index], own.get(index, ""), other.get(index, "")
        if _normalize_spaces(others) in (_normalize_spaces(old), _normalize_spaces(new)):
            merged.append(new)
        elif _normalize_spaces(new) == _normalize_spaces(old):
            merged.append(others)
        else:
            merged += [others, new]
            conflicts += [ParagraphConflict(theirs=others, mine=new)] if others and new else []
    return TextMergeResult(text=join_paragraphs(merged), conflicts=tuple(conflicts))


def split_paragraphs(text: str) -> list[str]:
    """Split a text at blank lines."""
    return [part.strip("\n") for part in text.replace("\r\n", "\n").split("\n\n") if part.strip()]


def join_paragraphs(parts: Iterable[str]) -> str:
    """Join the non-empty paragraphs with blank lines and a final newline."""
    text = "\n\n".join(filter(None, parts))
    return f"{text}\n" if text else ""


def _diff_paragraphs(base: list[str], text: list[str]) -> tuple[dict[int, str], dict[int, list[str]]]:
    """Return two dicts by index in ``base``: each kept paragraph's new text, and insertions before it."""
    became: dict[int, str] = {}
    added: dict[int, list[str]] = {}
    for _kind, start, stop, first, last in _build_matcher(base, text).get_opcodes():
        waiting = first
        for old, new in _pair_paragraphs(base[start:stop], text[first:last]):
            added.setdefault(start + old, []).extend(text[waiting : first + new])
            became[start + old], waiting = text[first + new], first + new + 1
        added.setdefault(stop, []).extend(text[waiting:last])
    return became, added


def _pair_paragraphs(old: list[str], new: list[str]) -> Iterator[tuple[int, int]]:
    """Yield (old index, new index) pairs: by position if the counts are equal, else by similarity."""
    if len(old) == len(new):
        yield from zip(range(len(old)), range(len(new)), strict=True)
        return
    since = 0
    for index, part in enumerate(old):
        likeness, back = max(
            ((_compute_similarity(part, new[to]), -to) for to in range(since, len(new))), default=(0.0, 0)
        )
        if likeness >= _MIN_SIMILARITY:
            yield index, -back
            since = 1 - back


def _compute_similarity(some: str, other: str) -> float:
    if other.startswith(some):  # The paragraph was only extended.
        return 1.0
    return SequenceMatcher(None, some.split(), other.split(), autojunk=False).ratio()


def _merge_insertions(others: list[str], new: list[str]) -> list[str]:
    merged: list[str] = []
    for kind, start, stop, from_new, to_new in _build_matcher(others, new).get_opcodes():
        merged += others[start:stop] if kind == "equal" else [*others[start:stop], *new[from_new:to_new]]
    return merged


def _normalize_spaces(part: str) -> str:
    return " ".join(part.split())


def _build_matcher(some: list[str], others: list[str]) -> SequenceMatcher[str]:
    return SequenceMatcher(
        None, list(map(_normalize_spaces, some)), list(map(_normalize_spaces, others)), autojunk=False
    )
