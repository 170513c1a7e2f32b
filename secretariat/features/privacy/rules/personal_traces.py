"""Find and replace traces of a person in text: names, e-mails, phones, streets, accounts.

Only letters and digits are compared, so « DUPONT, Anne » matches « anne.dupont », and « 06 12 34 56 78 » matches «
0612345678 ». A trace shared with somebody else is replaced only in the person's own rows.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize, split_words
from secretariat.features.members.rules.name_parsing import split_full_name

_WORD = re.compile(r"[^\W_]+")
_MAX_GAP = 4  # characters between two words of one trace, e.g. « ) » or a line wrap
_MIN_VALUE_LENGTH = 6
_CIVILITIES = ("m", "mr", "mme", "mlle", "monsieur", "madame", "mademoiselle")
_FRENCH_PHONE = re.compile(r"\+(?:33|262|590|594|596)(\d{9})|\+687(\d{6})")
_EMAIL_START = re.compile(r"[\w.+-]*$")
_EMAIL_END = re.compile(r"[\w.+-]*@[\w-]+(?:\.[\w-]+)+")
_CONTEXT_LENGTH = 70


class TraceKind(enum.Enum):
    """Kind of trace, which determines where it matches and what replaces it."""

    VALUE = "value"  # an address, a number
    NAME = "name"
    POLITE = "polite"  # « Mme Dupont », « A. Dupont »: two words, the last with a capital
    # first or last name alone: may be a common word, so matches only in rows related to the person
    HALF = "half"


class PersonalDataTrace(NamedTuple):
    """Hold one trace of a person to look for in texts."""

    key: str
    form: TraceKind
    text: str


class TraceMatch(NamedTuple):
    """Locate, between two offsets of a text, a trace of the person whose id is ``key``."""

    start: int
    end: int
    key: int
    form: TraceKind


def compute_trace_key(text: str) -> str:
    """Reduce a text to its letters and digits, without case or accents."""
    return "".join(split_words(text))


def iter_name_traces(name: str, first_name: str = "", last_name: str = "") -> Iterator[PersonalDataTrace]:
    """Yield the spellings of a name to search for; ``name`` is split if no last name is given."""
    if not last_name:
        _civility, first_name, last_name, _behind = split_full_name(name)
    first = compute_trace_key(first_name)
    last = compute_trace_key(last_name)
    if first and last:
        yield from (PersonalDataTrace(key, TraceKind.NAME, name) for key in (first + last, last + first))
        if (turned := "".join(reversed(split_words(last_name)))) != last:  # « Martin Durand », « Durand Martin »
            yield from (PersonalDataTrace(key, TraceKind.NAME, name) for key in (first + turned, turned + first))
    if len(last) > 1:
        yield from (
            PersonalDataTrace(before + last, TraceKind.POLITE, name) for before in (*_CIVILITIES, first[:1]) if before
        )
    yield from (PersonalDataTrace(half, TraceKind.HALF, name) for half in (first, last) if len(half) > 1)


def iter_value_traces(value: str) -> Iterator[PersonalDataTrace]:
    """Yield the search keys of an e-mail, account, street or phone (national forms included)."""
    keys = [compute_trace_key(value)]
    if dialled := _FRENCH_PHONE.fullmatch(value):
        prefix = keys[0].removesuffix(dialled[1] or dialled[2])
        keys += ["0" + dialled[1], f"{prefix}0{dialled[1]}"] if dialled[1] else [dialled[2]]
        keys.append("00" + keys[0])
    yield from (PersonalDataTrace(key, TraceKind.VALUE, value) for key in keys if len(key) >= _MIN_VALUE_LENGTH)


def iter_address_traces(street: str, postcode: str, city: str) -> Iterator[PersonalDataTrace]:
    """Yield the search keys of a postal address.

    A street without a number may be a whole hamlet, so it matches only together with its town.
    """
    if street:
        yield from iter_value_traces(f"{street}, {postcode} {city}") if city else ()
        yield from iter_value_traces(street) if re.search(r"\d", street) else ()


@dataclass(slots=True)
class _TraceEntry:
    form: TraceKind
    text: str
    keys: set[int]
    is_shared: bool = False


class TraceMatcher:
    """Find and replace the identifiers of several people, each known by an integer key."""

    def __init__(self) -> None:
        self._entries: dict[str, _TraceEntry] = {}
        self._prefixes: set[str] = set()

    def add(self, key: int, traces: Iterator[PersonalDataTrace]) -> None:
        """Register traces to search for as belonging to the person ``key``."""
        for trace in traces:
            self._get_or_add_entry(trace).keys.add(key)

    def mark_shared(self, traces: Iterator[PersonalDataTrace]) -> None:
        """Protect other people's identifiers from replacement.

        Covers identical traces, and longer ones such as « Marie-Jean Martin » or « Martin & Fils ».
        """
        for trace in traces:
            if trace.key in self._entries:
                self._entries[trace.key].is_shared = True
            elif trace.form in (TraceKind.NAME, TraceKind.VALUE) and self.has_candidate(trace.text):
                self._get_or_add_entry(trace).is_shared = True

    def has_candidate(self, text: str) -> bool:
        """Return whether a text contains any registered name part or value, whoever it refers to."""
        return any(self._iter_spans(split_words(text)))

    def list_shared(self, form: TraceKind) -> tuple[str, ...]:
        """Return the people's names or values of this kind that somebody else also has."""
        texts = (
            entry.text for entry in self._entries.values() if entry.form is form and entry.keys and entry.is_shared
        )
        return tuple(sorted(set(texts)))

    def find_matches(self, text: str, owner_id: int | None = None, related: Collection[int] = ()) -> list[TraceMatch]:
        """Return the spans of a text that identify one of the people.

        Args:
            owner_id: Person who owns the row; even shared traces of that person match.
            related: People whose organisation the text is about; an unshared first or last name is enough for them.
        """
        is_close = owner_id is not None or bool(related)
        if not any(
            is_close or candidate.form is not TraceKind.HALF
            for _start, _end, candidate in self._iter_spans(split_words(text))
        ):
            return []
        matches = []
        parts = list(_WORD.finditer(text))
        next_free = 0
        for start, end, entry in self._iter_spans([_normalize_word(part[0]) for part in parts]):
            is_ordinary_word = (
                entry.form is TraceKind.HALF and owner_id not in entry.keys and entry.keys.isdisjoint(related)
            )
            if start < next_free or is_ordinary_word or not _is_plausible_match(parts[start:end], entry.form):
                continue
            next_free = end
            if owner_id in entry.keys or (entry.keys and not entry.is_shared):
                key = owner_id if owner_id is not None and owner_id in entry.keys else min(entry.keys)
                matches.append(
                    _extend_match(text, TraceMatch(parts[start].start(), parts[end - 1].end(), key, entry.form))
                )
        return matches

    def redact(
        self, value: Any, pseudonyms: Mapping[int, str], owner_id: int | None = None, related: Collection[int] = ()
    ) -> Any:
        """Return a text or nested value with names replaced by pseudonyms and other traces erased."""
        return _map_strings(value, lambda text: self._redact_text(text, pseudonyms, owner_id, related))

    def excerpt(self, text: str) -> str:
        """Return the text around the first match, or an empty string."""
        hit = next(iter(self.find_matches(text)), None)
        if hit is None:
            return ""
        before = text[: hit.start].rpartition("\n")[2]
        after = text[hit.end :].partition("\n")[0]
        before = "… " + before[-_CONTEXT_LENGTH:].partition(" ")[2] if len(before) > _CONTEXT_LENGTH else before
        after = after[:_CONTEXT_LENGTH].rpartition(" ")[0] + " …" if len(after) > _CONTEXT_LENGTH else after
        return " ".join(f"{before}{text[hit.start : hit.end]}{after}".split())

    def _redact_text(
        self, text: str, pseudonyms: Mapping[int, str], owner_id: int | None, related: Collection[int]
    ) -> str:
        parts = []
        end = 0
        for hit in self.find_matches(text, owner_id, related):
            if hit.start < end:  # inside an e-mail address that was already erased
                continue
            if hit.form is TraceKind.VALUE and hit.end - hit.start == len(text):
                return ""
            parts += [text[end : hit.start], _("[erased]") if hit.form is TraceKind.VALUE else pseudonyms[hit.key]]
            end = hit.end
        return "".join((*parts, text[end:]))

    def _get_or_add_entry(self, trace: PersonalDataTrace) -> _TraceEntry:
        self._prefixes.update(trace.key[:length] for length in range(1, len(trace.key) + 1))
        entry = self._entries.setdefault(trace.key, _TraceEntry(trace.form, trace.text, set()))
        if entry.form in (TraceKind.HALF, TraceKind.POLITE) and trace.form is TraceKind.NAME:
            entry.form = trace.form
        return entry

    def _iter_spans(self, parts: Sequence[str]) -> Iterator[tuple[int, int, _TraceEntry]]:
        """Yield (start, end, entry) for word runs that spell a trace, left to right, longest first."""
        for start in [start for start, part in enumerate(parts) if part in self._prefixes]:
            spans = []
            spelt = ""
            end = start
            while end < len(parts) and (spelt := spelt + parts[end]) in self._prefixes:
                end += 1
                if spelt in self._entries:
                    spans.append((start, end, self._entries[spelt]))
            yield from reversed(spans)


def collect_strings(value: Any) -> list[str]:
    """Return all non-empty strings in nested dicts, lists and tuples, dict keys included."""
    strings = []
    queue = [value]
    for item in queue:
        if isinstance(item, str):
            strings += [item] if item else []
        elif isinstance(item, dict):
            queue += (*item, *item.values())
        elif isinstance(item, (list, tuple)):
            queue += item
    return strings


def _map_strings(value: Any, change: Callable[[str], str]) -> Any:
    if isinstance(value, dict):
        return {change(key): _map_strings(item, change) for key, item in value.items()}
    if isinstance(value, list):
        return [_map_strings(item, change) for item in value]
    return change(value) if type(value) is str else value


@lru_cache(maxsize=4096)
def _normalize_word(word: str) -> str:
    return "".join(_WORD.findall(normalize(word)))


def _is_plausible_match(parts: Sequence[re.Match[str]], form: TraceKind) -> bool:
    """Return whether case and punctuation fit a trace, unlike « Jean, petit déjeuner » or « A Paris »."""
    text = parts[0].string
    gaps = [text[left.end() : right.start()] for left, right in pairwise(parts)]
    if any(len(gap) > _MAX_GAP for gap in gaps):
        return False
    first = parts[0][0]
    last = parts[-1][0]
    if form is TraceKind.POLITE:
        is_initial = len(first) == 1 and first != "M"
        return bool(gaps) and last[0].isupper() and (not is_initial or (first.isupper() and gaps[0][0] == "."))
    if form is TraceKind.HALF:
        return last[0].isupper()
    return form is TraceKind.VALUE or not (last.islower() and any(re.match(r"[,.;:]\s", gap) for gap in gaps))


def _extend_match(text: str, hit: TraceMatch) -> TraceMatch:
    """Extend a match to a phone number's « + », or to the whole e-mail address around a name."""
    if hit.form is TraceKind.VALUE:
        return hit._replace(start=hit.start - (text[hit.start - 1 : hit.start] == "+"))
    behind = _EMAIL_END.match(text, hit.end)
    before = _EMAIL_START.search(text, max(0, hit.start - _CONTEXT_LENGTH), hit.start)
    return TraceMatch(before.start(), behind.end(), hit.key, TraceKind.VALUE) if behind and before else hit
