"""Find the persons who are one family, and the adult who answers for a minor (docs/design/members.md#families)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.date_arithmetic import add_months
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key, split_words
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_younger_than

_MAX_FAMILY_SIZE = 8
_MAX_FAMILY_NAMES = 3  # more names share the address of a residence, or the e-mail of whoever registered them
_MIN_PARENT_AGE = 16
_ABBREVIATIONS = {
    "all": "allee",
    "av": "avenue",
    "ave": "avenue",
    "bd": "boulevard",
    "bld": "boulevard",
    "ch": "chemin",
    "che": "chemin",
    "imp": "impasse",
    "pl": "place",
    "r": "rue",
    "rte": "route",
    "sq": "square",
    "st": "saint",
    "ste": "sainte",
    "res": "residence",
}
_ARTICLES = frozenset(("d", "de", "des", "du", "l", "la", "le", "les"))


class Place(NamedTuple):
    """Hold the words of a street and of a town, the same for two spellings of an address. Each is empty if unknown."""

    street: tuple[str, ...] = ()
    town: tuple[str, ...] = ()

    def may_be_in_town_of(self, other: Place) -> bool:
        return not self.town or not other.town or self.town == other.town


def build_place(street: str, city: str) -> Place:
    return Place(tuple(_split_street(street)), tuple(_split_street(city)))


class Resident(Struct, frozen=True, kw_only=True):
    """Hold what shows with whom a person lives. ``ref`` is her party id, or another number if she is not saved."""

    ref: int
    name: str
    first_name: str = ""
    last_name: str = ""
    street: str = ""
    building: str = ""
    postcode: str = ""
    city: str = ""
    email: str = ""
    phone: str = ""
    mobile: str = ""
    born_on: date | None = None
    household_rate: str = ""
    """Key of the person's rate if it is owed once by a household."""

    @property
    def contact_details(self) -> set[str]:
        """Return the e-mail address, in lower case, and the phone numbers."""
        return {self.email.lower(), self.phone, self.mobile} - {""}


class PersonGroups:
    """Join persons, given by their references, into disjoint groups."""

    def __init__(self, groups: Iterable[Iterable[int]] = ()) -> None:
        self._groups: dict[int, frozenset[int]] = {}
        for refs in groups:
            self.join(refs)

    def join(self, refs: Iterable[int]) -> None:
        group = frozenset[int]().union(*map(self.get, refs))
        self._groups |= dict.fromkeys(group, group)

    def get(self, ref: int) -> frozenset[int]:
        """Return a person's group, which holds at least that person."""
        return self._groups.get(ref) or frozenset((ref,))

    def list_groups(self) -> list[frozenset[int]]:
        """Return the groups of several persons."""
        return [group for group in dict.fromkeys(self._groups.values()) if len(group) > 1]


def iter_family_links(
    residents: Sequence[Resident], guardian_refs: Mapping[int, int], today: date
) -> Iterator[list[int]]:
    """Yield the references of persons who are one family, the surest first. ``PersonGroups`` joins those that overlap.

    ``residents`` are the members and their guardians. ``guardian_refs`` gives each child's guardian.
    """
    by_ref = {person.ref: person for person in residents}
    wards = {ref: guardian for ref, guardian in guardian_refs.items() if ref in by_ref and guardian in by_ref}
    yield from ([guardian, ref] for ref, guardian in wards.items())

    # A child who lives away from her guardian would make one family of her separated parents.
    away_refs = {ref for ref, guardian in wards.items() if _live_apart((by_ref[ref], by_ref[guardian]))}
    residents = [person for person in residents if person.ref not in away_refs]

    child_refs = {person.ref for person in residents if is_younger_than(AGE_OF_MAJORITY, person.born_on, today)}
    child_refs.update(wards)
    for group in (*_iter_housemates(residents), *_iter_parents_children(residents, child_refs)):
        if 1 < len(group) <= _MAX_FAMILY_SIZE and len(set(map(_get_family_key, group))) <= _MAX_FAMILY_NAMES:
            yield [person.ref for person in group]


def _iter_housemates(residents: Sequence[Resident]) -> Iterator[list[Resident]]:
    """Yield those who share an address and a name. A contact detail or a household rate stands for one of the two."""
    for neighbours in _group_by(residents, _build_address_key):
        yield from _group_by(neighbours, _get_family_key)
        yield from _group_by_contact_detail(neighbours)

        # Two couples of one building have the same rate.
        for group in _group_by(neighbours, _get_household_rate):
            if len(_group_by(group, _get_family_key)) < 2:
                yield group

    # A spouse's address is often left blank, and some lists have no addresses.
    for namesakes in _group_by(residents, _get_family_key):
        groups = _group_by_contact_detail(namesakes) + _group_by(namesakes, _get_household_rate)
        yield from (group for group in groups if not _live_apart(group))


def _iter_parents_children(residents: Sequence[Resident], child_refs: set[int]) -> Iterator[list[Resident]]:
    """Yield the children who have the same parent's e-mail address or phone, with that parent if she lives there."""
    for group in _group_by_contact_detail(residents):
        if children := [person for person in group if person.ref in child_refs]:
            yield children if _live_apart(group) else group


def find_guardian(minor: Resident, household: Iterable[Resident], today: date) -> Resident | None:
    """Return the only adult of a minor's household, or else an adult who has the minor's e-mail address."""
    adults = [person for person in household if _may_be_parent(person, minor, today)]
    if len(adults) == 1:
        return adults[0]

    sharers = [person for person in adults if minor.email and person.email.lower() == minor.email.lower()]
    owners = (person for person in sharers if name_key(person.first_name) in name_key(minor.email))
    return next(owners, sharers[0] if sharers else None)


def is_same_street(first: Resident, second: Resident) -> bool:
    """Return whether two persons have the same number and street, however spelt, and not in two different towns."""
    if not first.street or _split_street(first.street) != _split_street(second.street):
        return False
    if first.postcode and second.postcode:
        return first.postcode == second.postcode
    return not first.city or not second.city or name_key(first.city) == name_key(second.city)


def _may_be_parent(person: Resident, minor: Resident, today: date) -> bool:
    if is_younger_than(AGE_OF_MAJORITY, person.born_on, today):
        return False
    if person.born_on and minor.born_on:  # an elder brother is no guardian
        return minor.born_on >= add_months(person.born_on, 12 * _MIN_PARENT_AGE)
    return True


def _group_by(residents: Iterable[Resident], get_key: Callable[[Resident], Hashable]) -> list[list[Resident]]:
    """Return the groups of several persons who have the same non-empty key."""
    groups: dict[Hashable, list[Resident]] = defaultdict(list)
    for person in residents:
        if key := get_key(person):
            groups[key].append(person)
    return [group for group in groups.values() if len(group) > 1]


def _group_by_contact_detail(residents: Iterable[Resident]) -> list[list[Resident]]:
    """Return the groups of several persons who have the same e-mail address or phone."""
    groups: dict[str, list[Resident]] = defaultdict(list)
    for person in residents:
        for detail in sorted(person.contact_details):
            groups[detail].append(person)
    return [group for group in groups.values() if len(group) > 1]


def _live_apart(persons: Iterable[Resident]) -> bool:
    housed = [person for person in persons if person.street]
    return not all(is_same_street(housed[0], person) for person in housed[1:])


def _get_family_key(person: Resident) -> str:
    return name_key(person.last_name)


def _get_household_rate(person: Resident) -> str:
    return person.household_rate


def _build_address_key(person: Resident) -> tuple[str, ...]:
    """Return the same key for two spellings of an address; empty without a street."""
    if not person.street.strip():
        return ()
    return (*_split_street(f"{person.street} {person.building}"), person.postcode or name_key(person.city))


def _split_street(street: str) -> list[str]:
    return [_ABBREVIATIONS.get(word, word) for word in split_words(street) if word not in _ARTICLES]
