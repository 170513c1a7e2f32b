"""Whom the file knows when a list comes in, as plain values that are found by a look-up."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.base.text import bare, name_turns, search_words, sort_name, words

_NEAR = 88
_SHORTEST = 4


class Person(NamedTuple):
    """A person of the directory, once for each organisation that they speak for; ``emails`` begin with the best."""

    id: int
    name: str
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False


class Firm(NamedTuple):
    """An organisation of the directory, member or not."""

    id: int
    name: str
    short_name: str = ""
    email: str = ""
    former_names: tuple[str, ...] = ()


def firm_key(name: str) -> str:
    """What an organisation is compared by: without accents, legal form, « & » and « et »."""
    return "".join(word for word in search_words(sort_name(name).replace("&", " ")))


def may_be_one_firm(one: str, other: str) -> bool:
    """Whether two texts may name the same organisation: « Cobalt » and « Cobalt Sécurité SAS »; or one names none."""
    short, long = sorted((firm_key(one), firm_key(other)), key=len)
    return short in ("", long) or (len(short) >= _SHORTEST and short in long)


def is_near(one: str, other: str) -> bool:
    """Whether two names differ by a slip at most."""
    from rapidfuzz import fuzz

    return fuzz.token_sort_ratio(" ".join(words(one)), " ".join(words(other))) >= _NEAR


class Directory:
    """Finds people and organisations in a time that does not grow with their number."""

    def __init__(self, people: Iterable[Person] = (), firms: Iterable[Firm] = ()) -> None:
        self._named: defaultdict[str, list[Person]] = defaultdict(list)
        self._at: defaultdict[str, list[Person]] = defaultdict(list)
        self._by_word: defaultdict[str, dict[str, str]] = defaultdict(dict)
        self._firms: defaultdict[str, list[Firm]] = defaultdict(list)
        self._once: defaultdict[str, list[Firm]] = defaultdict(list)
        self._firms_at: defaultdict[str, list[Firm]] = defaultdict(list)
        for person in people:
            self._named[bare(person.name)].append(person)
            for email in {each.lower() for each in person.emails}:
                self._at[email].append(person)
            parts = words(person.name)
            for word in parts:
                self._by_word[word][person.name] = " ".join(sorted(parts))
        for firm in firms:
            for key in {firm_key(firm.name), firm_key(firm.short_name)} - {""}:
                self._firms[key].append(firm)
            for key in {*map(firm_key, firm.former_names)} - {""}:
                self._once[key].append(firm)
            self._firms_at[firm.email.lower()].append(firm)

    def named(self, name: str) -> list[Person]:
        """Who bears a name, whichever of its parts comes first."""
        return [person for key in dict.fromkeys((bare(name), *name_turns(name))) for person in self._named.get(key, ())]

    def nearly_named(self, name: str) -> list[Person]:
        """Who bears a name that differs by a slip, one of its words being right."""
        from rapidfuzz import fuzz, process

        parts = words(name)
        typed = " ".join(sorted(parts))
        found = (
            process.extract(typed, self._by_word[word], scorer=fuzz.ratio, score_cutoff=_NEAR, limit=3)
            for word in parts
            if word in self._by_word
        )
        names = dict.fromkeys(bare(written) for each in found for _key, _score, written in each)
        return [person for key in names for person in self._named[key]]

    def at(self, email: str) -> Sequence[Person]:
        """Who is written to at an address."""
        return self._at.get(email.lower(), ())

    def firm(self, name: str) -> Firm | None:
        """The one organisation of this name, else the one that bore it; None when two do."""
        key = firm_key(name) if name else ""
        return _only(self._firms.get(key) or self._once.get(key, []))

    def firm_at(self, email: str) -> Firm | None:
        """The one organisation whose address this is, or whose name its domain spells."""
        domain = email.lower().partition("@")[2].rpartition(".")[0]
        return (_only(self._firms_at.get(email.lower(), ())) or self.firm(domain)) if email else None


def _only(firms: Sequence[Firm]) -> Firm | None:
    return firms[0] if len(firms) == 1 else None
