"""Two persons wrote in one text: a third one that loses nothing of either."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

_ALIKE = 0.5


@dataclass(frozen=True, slots=True, kw_only=True)
class Clash:
    """One paragraph that both changed: it stands twice, theirs before mine."""

    theirs: str
    mine: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Joined:
    """The text of both, and where they have to choose."""

    text: str
    clashes: tuple[Clash, ...] = ()


def joined(before: str, mine: str, theirs: str) -> Joined:
    """Both versions of what began as ``before``, paragraph by paragraph.

    What only one of them changed or removed is taken; what one removed and the other changed stays; what both added
    at one place stands once where it is the same, and else theirs before mine.
    """
    if theirs in (before, mine):
        return Joined(text=mine)
    if mine == before:
        return Joined(text=theirs)
    base = paragraphs(before)
    own, own_new = _changes(base, paragraphs(mine))
    other, other_new = _changes(base, paragraphs(theirs))
    made: list[str] = []
    clashes: list[Clash] = []
    for at in range(len(base) + 1):
        made += _both(other_new.get(at, []), own_new.get(at, []))
        if at == len(base):
            break
        old, new, others = base[at], own.get(at, ""), other.get(at, "")
        if _words(others) in (_words(old), _words(new)):
            made.append(new)
        elif _words(new) == _words(old):
            made.append(others)
        else:
            made += [others, new]
            clashes += [Clash(theirs=others, mine=new)] if others and new else []
    return Joined(text=text_of(made), clashes=tuple(clashes))


def paragraphs(text: str) -> list[str]:
    """What stands between the empty lines of a text."""
    return [part.strip("\n") for part in text.replace("\r\n", "\n").split("\n\n") if part.strip()]


def text_of(parts: Iterable[str]) -> str:
    """Paragraphs as one text."""
    text = "\n\n".join(filter(None, parts))
    return f"{text}\n" if text else ""


def _changes(base: list[str], text: list[str]) -> tuple[dict[int, str], dict[int, list[str]]]:
    """By place in ``base``: what each paragraph that is left became, and what was added before it."""
    became: dict[int, str] = {}
    added: dict[int, list[str]] = {}
    for _kind, start, stop, first, last in _matcher(base, text).get_opcodes():
        waiting = first
        for old, new in _pairs(base[start:stop], text[first:last]):
            added.setdefault(start + old, []).extend(text[waiting : first + new])
            became[start + old], waiting = text[first + new], first + new + 1
        added.setdefault(stop, []).extend(text[waiting:last])
    return became, added


def _pairs(old: list[str], new: list[str]) -> Iterator[tuple[int, int]]:
    """Which paragraph became which: by their places where they are as many, else by their words."""
    if len(old) == len(new):
        yield from zip(range(len(old)), range(len(new)), strict=True)
        return
    since = 0
    for at, part in enumerate(old):
        likeness, back = max(((_likeness(part, new[to]), -to) for to in range(since, len(new))), default=(0.0, 0))
        if likeness >= _ALIKE:
            yield at, -back
            since = 1 - back


def _likeness(some: str, other: str) -> float:
    if other.startswith(some):  # somebody went on typing
        return 1.0
    return SequenceMatcher(None, some.split(), other.split(), autojunk=False).ratio()


def _both(others: list[str], new: list[str]) -> list[str]:
    made: list[str] = []
    for kind, start, stop, from_new, to_new in _matcher(others, new).get_opcodes():
        made += others[start:stop] if kind == "equal" else [*others[start:stop], *new[from_new:to_new]]
    return made


def _words(part: str) -> str:
    return " ".join(part.split())


def _matcher(some: list[str], others: list[str]) -> SequenceMatcher[str]:
    return SequenceMatcher(None, list(map(_words, some)), list(map(_words, others)), autojunk=False)
