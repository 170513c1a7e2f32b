"""What tells a person in any text, however it is spelt: names, e-mail addresses, telephones, streets, accounts.

A trace is compared by its letters and figures alone, so that « DUPONT, Anne » and « anne.dupont » are one, and
« 06 12 34 56 78 » and « 0612345678 » too. What somebody else bears as well is left alone, but in the person's own rows.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

from secretariat.base.i18n import _
from secretariat.base.text import fold, words
from secretariat.members.rules.names import split_full_name

_WORD = re.compile(r"[^\W_]+")
_BETWEEN = 4  # signs between two words of one trace: « ) », a line that was wrapped
_SHORTEST = 6
_CIVILITIES = ("m", "mr", "mme", "mlle", "monsieur", "madame", "mademoiselle")
_DIALLED = re.compile(r"\+(?:33|262|590|594|596)(\d{9})|\+687(\d{6})")
_BEFORE, _BEHIND = re.compile(r"[\w.+-]*$"), re.compile(r"[\w.+-]*@[\w-]+(?:\.[\w-]+)+")
_AROUND = 70


class Form(enum.Enum):
    """What a trace is, which tells where it counts and what takes its place."""

    VALUE = "value"  # an address, a number
    NAME = "name"
    POLITE = "polite"  # « Mme Dupont », « A. Dupont »: two words, the last with a capital
    HALF = "half"  # one of the two names: it may be any word, so it counts only close to the person


class Trace(NamedTuple):
    key: str
    form: Form
    said: str


class Hit(NamedTuple):
    """A trace of the person of ``key`` between two places of a text."""

    start: int
    end: int
    key: int
    form: Form


def key_of(text: str) -> str:
    """The letters and figures of a text, folded."""
    return "".join(words(text))


def name_traces(name: str, first_name: str = "", last_name: str = "") -> Iterator[Trace]:
    """The ways in which a name is written; its two parts are found in it where they are not given."""
    if not last_name:
        _civility, first_name, last_name, _behind = split_full_name(name)
    first, last = key_of(first_name), key_of(last_name)
    if first and last:
        yield from (Trace(key, Form.NAME, name) for key in (first + last, last + first))
    if len(last) > 1:
        yield from (Trace(before + last, Form.POLITE, name) for before in (*_CIVILITIES, first[:1]) if before)
    yield from (Trace(half, Form.HALF, name) for half in (first, last) if len(half) > 1)


def value_traces(value: str) -> Iterator[Trace]:
    """An e-mail address, an account, a street; a telephone also as it is dialled at home."""
    keys = [key_of(value)]
    if dialled := _DIALLED.fullmatch(value):
        prefix = keys[0].removesuffix(dialled[1] or dialled[2])
        keys += ["0" + dialled[1], f"{prefix}0{dialled[1]}"] if dialled[1] else [dialled[2]]
        keys.append("00" + keys[0])
    yield from (Trace(key, Form.VALUE, value) for key in keys if len(key) >= _SHORTEST)


def place_traces(street: str, postcode: str, city: str) -> Iterator[Trace]:
    """A home; a street without a number is a hamlet where others live, and counts with its town only."""
    if street:
        yield from value_traces(f"{street}, {postcode} {city}") if city else ()
        yield from value_traces(street) if re.search(r"\d", street) else ()


@dataclass(slots=True)
class _Borne:
    form: Form
    said: str
    keys: set[int]
    is_shared: bool = False


class Traces:
    """Finds the traces of some people, each known by a key, and puts something else in their place."""

    def __init__(self) -> None:
        self._borne: dict[str, _Borne] = {}
        self._beginnings: set[str] = set()

    def add(self, key: int, traces: Iterator[Trace]) -> None:
        """These are of one of the people."""
        for trace in traces:
            self._of(trace).keys.add(key)

    def spare(self, traces: Iterator[Trace]) -> None:
        """These are somebody else's, and stay: the same, or longer ones as « Marie-Jean Martin », « Martin & Fils »."""
        for trace in traces:
            if trace.key in self._borne:
                self._borne[trace.key].is_shared = True
            elif trace.form in (Form.NAME, Form.VALUE) and self.touches(trace.said):
                self._of(trace).is_shared = True

    def touches(self, text: str) -> bool:
        """Whether any part of a name or any value of the people stands in a text, whoever it means there."""
        return any(self._spans(words(text)))

    def shared(self, form: Form) -> tuple[str, ...]:
        """Those of the people's names, or values, that somebody else bears too."""
        found = (each.said for each in self._borne.values() if each.form is form and each.keys and each.is_shared)
        return tuple(sorted(set(found)))

    def hits(self, text: str, own: int | None = None, near: Collection[int] = ()) -> list[Hit]:
        """Where a text tells one of the people; ``own`` is the one whose row it stands in. It was noted of the firm of
        those who are ``near``: half a name that nobody else bears is theirs."""
        is_close = own is not None or bool(near)
        if not any(is_close or each.form is not Form.HALF for _at, _end, each in self._spans(words(text))):
            return []
        found, parts, free = [], list(_WORD.finditer(text)), 0
        for at, end, borne in self._spans([_key(part[0]) for part in parts]):
            is_word = borne.form is Form.HALF and own not in borne.keys and borne.keys.isdisjoint(near)
            if at < free or is_word or not _fits(parts[at:end], borne.form):
                continue
            free = end
            if own in borne.keys or (borne.keys and not borne.is_shared):
                key = own if own is not None and own in borne.keys else min(borne.keys)
                found.append(_whole(text, Hit(parts[at].start(), parts[end - 1].end(), key, borne.form)))
        return found

    def replaced(
        self, value: Any, called: Mapping[int, str], own: int | None = None, near: Collection[int] = ()
    ) -> Any:
        """A text, or a structure of texts, with what each person is ``called`` for a name and nothing for the rest."""
        return _each_text(value, lambda text: self._replaced(text, called, own, near))

    def excerpt(self, text: str) -> str:
        """The words around the first trace in a text."""
        hit = next(iter(self.hits(text)), None)
        if hit is None:
            return ""
        before, after = text[: hit.start].rpartition("\n")[2], text[hit.end :].partition("\n")[0]
        before = "… " + before[-_AROUND:].partition(" ")[2] if len(before) > _AROUND else before
        after = after[:_AROUND].rpartition(" ")[0] + " …" if len(after) > _AROUND else after
        return " ".join(f"{before}{text[hit.start : hit.end]}{after}".split())

    def _replaced(self, text: str, called: Mapping[int, str], own: int | None, near: Collection[int]) -> str:
        parts, end = [], 0
        for hit in self.hits(text, own, near):
            if hit.start < end:  # within an e-mail address that went whole
                continue
            if hit.form is Form.VALUE and hit.end - hit.start == len(text):
                return ""
            parts += [text[end : hit.start], _("[erased]") if hit.form is Form.VALUE else called[hit.key]]
            end = hit.end
        return "".join((*parts, text[end:]))

    def _of(self, trace: Trace) -> _Borne:
        self._beginnings.update(trace.key[:length] for length in range(1, len(trace.key) + 1))
        borne = self._borne.setdefault(trace.key, _Borne(trace.form, trace.said, set()))
        if borne.form in (Form.HALF, Form.POLITE) and trace.form is Form.NAME:
            borne.form = trace.form
        return borne

    def _spans(self, parts: Sequence[str]) -> Iterator[tuple[int, int, _Borne]]:
        """The runs of words that spell a trace, from the left, and the longest first."""
        for at in [at for at, part in enumerate(parts) if part in self._beginnings]:
            found, spelt, end = [], "", at
            while end < len(parts) and (spelt := spelt + parts[end]) in self._beginnings:
                end += 1
                if spelt in self._borne:
                    found.append((at, end, self._borne[spelt]))
            yield from reversed(found)


def texts_in(value: Any) -> list[str]:
    """Every text of a structure that is not empty, its keys too."""
    found, waiting = [], [value]
    for each in waiting:
        if isinstance(each, str):
            found += [each] if each else []
        elif isinstance(each, dict):
            waiting += (*each, *each.values())
        elif isinstance(each, (list, tuple)):
            waiting += each
    return found


def _each_text(value: Any, change: Callable[[str], str]) -> Any:
    if isinstance(value, dict):
        return {change(key): _each_text(each, change) for key, each in value.items()}
    if isinstance(value, list):
        return [_each_text(each, change) for each in value]
    return change(value) if type(value) is str else value


@lru_cache(maxsize=4096)
def _key(word: str) -> str:
    return "".join(_WORD.findall(fold(word)))


def _fits(parts: Sequence[re.Match[str]], form: Form) -> bool:
    """Whether words that spell a trace are one: « Jean, petit déjeuner » and « A Paris » name nobody."""
    text = parts[0].string
    gaps = [text[one.end() : other.start()] for one, other in pairwise(parts)]
    if any(len(gap) > _BETWEEN for gap in gaps):
        return False
    first, last = parts[0][0], parts[-1][0]
    if form is Form.POLITE:
        is_initial = len(first) == 1 and first != "M"
        return bool(gaps) and last[0].isupper() and (not is_initial or (first.isupper() and gaps[0][0] == "."))
    if form is Form.HALF:
        return last[0].isupper()
    return form is Form.VALUE or not (last.islower() and any(re.match(r"[,.;:]\s", gap) for gap in gaps))


def _whole(text: str, hit: Hit) -> Hit:
    """With the sign before a telephone; a name in an e-mail address is the whole address."""
    if hit.form is Form.VALUE:
        return hit._replace(start=hit.start - (text[hit.start - 1 : hit.start] == "+"))
    behind = _BEHIND.match(text, hit.end)
    before = _BEFORE.search(text, max(0, hit.start - _AROUND), hit.start)
    return Hit(before.start(), behind.end(), hit.key, Form.VALUE) if behind and before else hit
