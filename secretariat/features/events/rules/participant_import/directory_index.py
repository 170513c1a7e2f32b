"""Index the directory's people and organisations in memory, to match imported participants."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.core.text_normalization import (
    list_name_rotations,
    name_key,
    parse_search_terms,
    sort_name,
    split_words,
)

_MIN_SIMILARITY = 88
_MIN_SUBSTRING_LENGTH = 4


class IndexedPerson(NamedTuple):
    """Hold a person of the directory, once per organisation represented; preferred e-mail first."""

    id: int
    name: str
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False


class IndexedFirm(NamedTuple):
    """An organisation of the directory, member or not."""

    id: int
    name: str
    short_name: str = ""
    email: str = ""
    former_names: tuple[str, ...] = ()


def build_firm_key(name: str) -> str:
    """Build the comparison key of an organisation name: no accents, legal form, « & » or « et »."""
    return "".join(word for word in parse_search_terms(sort_name(name).replace("&", " ")))


def may_be_same_firm(name: str, other_name: str) -> bool:
    """Return whether two names may denote the same organisation; True if either is empty.

    Example: « Cobalt » and « Cobalt Sécurité SAS ».
    """
    short, long = sorted((build_firm_key(name), build_firm_key(other_name)), key=len)
    return short in ("", long) or (len(short) >= _MIN_SUBSTRING_LENGTH and short in long)


def are_names_similar(name: str, other_name: str) -> bool:
    """Return whether two names differ by no more than a typo."""
    from rapidfuzz import fuzz

    return fuzz.token_sort_ratio(" ".join(split_words(name)), " ".join(split_words(other_name))) >= _MIN_SIMILARITY


class DirectoryIndex:
    """Look up people and organisations by name or e-mail in constant time."""

    def __init__(self, people: Iterable[IndexedPerson] = (), firms: Iterable[IndexedFirm] = ()) -> None:
        self._people_by_name: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        self._people_by_email: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        self._by_word: defaultdict[str, dict[str, str]] = defaultdict(dict)
        self._firms: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_former_name: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_email: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        for person in people:
            self._people_by_name[name_key(person.name)].append(person)
            for email in {address.lower() for address in person.emails}:
                self._people_by_email[email].append(person)
            parts = split_words(person.name)
            for word in parts:
                self._by_word[word][person.name] = " ".join(sorted(parts))
        for firm in firms:
            for key in {build_firm_key(firm.name), build_firm_key(firm.short_name)} - {""}:
                self._firms[key].append(firm)
            for key in {*map(build_firm_key, firm.former_names)} - {""}:
                self._firms_by_former_name[key].append(firm)
            self._firms_by_email[firm.email.lower()].append(firm)

    def find_by_name(self, name: str) -> list[IndexedPerson]:
        """Return the people with this name, whichever of its parts comes first."""
        return [
            person
            for key in dict.fromkeys((name_key(name), *list_name_rotations(name)))
            for person in self._people_by_name.get(key, ())
        ]

    def find_by_similar_name(self, name: str) -> list[IndexedPerson]:
        """Return the people whose name differs by a typo and shares at least one exact word."""
        from rapidfuzz import fuzz, process

        parts = split_words(name)
        typed = " ".join(sorted(parts))
        matches_per_word = (
            process.extract(typed, self._by_word[word], scorer=fuzz.ratio, score_cutoff=_MIN_SIMILARITY, limit=3)
            for word in parts
            if word in self._by_word
        )
        names = dict.fromkeys(
            name_key(matched_name) for matches in matches_per_word for _key, _score, matched_name in matches
        )
        return [person for key in names for person in self._people_by_name[key]]

    def find_by_email(self, email: str) -> Sequence[IndexedPerson]:
        """Return the people who have this e-mail address."""
        return self._people_by_email.get(email.lower(), ())

    def find_firm(self, name: str) -> IndexedFirm | None:
        """Return the organisation with this name, or else this former name; None if absent or ambiguous."""
        key = build_firm_key(name) if name else ""
        return _single_or_none(self._firms.get(key) or self._firms_by_former_name.get(key, []))

    def find_firm_by_email(self, email: str) -> IndexedFirm | None:
        """Return the only organisation that has this address or is named like its domain, or None."""
        domain = email.lower().partition("@")[2].rpartition(".")[0]
        return (
            (_single_or_none(self._firms_by_email.get(email.lower(), ())) or self.find_firm(domain)) if email else None
        )


def _single_or_none(firms: Sequence[IndexedFirm]) -> IndexedFirm | None:
    return firms[0] if len(firms) == 1 else None
