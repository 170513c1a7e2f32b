"""Insert whole members, one or a hundred thousand, with few statements and as one journaled step."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import MISSING, fields
from datetime import date
from functools import cache
from itertools import compress
from typing import Any

from secretariat.base.i18n import N_
from secretariat.base.text import fold, sort_folded
from secretariat.members.changes.persons import Persons, contact_row
from secretariat.members.commands import NewMember
from secretariat.members.reads import following_number, latest_numbers
from secretariat.members.records import (
    Category,
    CompetenceDomain,
    Consent,
    Contact,
    ContactRole,
    Headcount,
    Membership,
    MembershipState,
    Party,
    PartyAddress,
    PartyDomain,
    PartyName,
)
from secretariat.members.rules import (
    ENDED,
    NUMBER_SERIES,
    PartyKind,
    Role,
    State,
    division,
    number_width,
    party_name,
    party_sort_key,
)
from secretariat.members.rules.facts import PARTY_FACTS
from secretariat.members.rules.refusals import NoCategory, NumberTaken, TwoRepresentatives
from secretariat.store.units import WriteUnit

ADDED_BY_HAND, PROSPECT_ADDED = N_("Member {name} added"), N_("Prospect {name} added")
"""What the journal calls the making of one member in the form."""

_CHUNK = 500
# What a new member holds in each field that nothing fills.
DEFAULTS: dict[str, Any] = {
    each.name: each.default_factory() if each.default_factory is not MISSING else each.default
    for each in fields(NewMember)
}

Row = dict[str, Any]
Columns = dict[str, list[Any]]


def insert_members(unit: WriteUnit, members: Sequence[NewMember], today: date) -> list[int]:
    """The ids of the parties, in the order given. Raises ``NumberTaken``, ``NoCategory``, ``TwoRepresentatives``.

    ``today`` dates the headcounts, roles and states that bring no date.
    """
    if not members:
        return []
    columns = {name: [getattr(member, name) for member in members] for name in DEFAULTS}
    return _insert_members(unit, columns | {"number": numbered(unit, columns["number"])}, today)


def insert_lines(unit: WriteUnit, given: Columns, today: date) -> list[int]:
    """The same for members given by column, under the names of the fields of ``NewMember``; others hold the default.

    ``category_id`` must be there, and ``number`` by :func:`numbered`; ``folded_name`` and ``match_key``, the bare name,
    may be, where names are folded.
    """
    count = len(given["category_id"])
    if not count:
        return []
    # Fields with one default share one list.
    empty = {id(default): [default] * count for default in DEFAULTS.values()}
    return _insert_members(unit, {name: empty[id(default)] for name, default in DEFAULTS.items()} | given, today)


def _insert_members(unit: WriteUnit, columns: Columns, today: date) -> list[int]:
    _check_categories(unit, columns)
    numbers, contacts = columns["number"], columns["contacts"]
    persons = Persons(unit, [contact for each in contacts for contact in each])
    party_ids = unit.allot_ids(Party, len(numbers) + persons.count)
    ours = party_ids[: len(numbers)]
    persons.allot(party_ids[len(numbers) :])
    unit.insert_by_column(Party, {"id": ours, **_party_columns(columns)})
    unit.insert_rows(Party, persons.rows())
    _insert_parts(unit, PartyAddress, ours, columns["addresses"])
    _insert_headcounts(unit, ours, columns, today)
    if any(columns["domains"]):
        _insert_domains(unit, ours, columns["domains"])
    _insert_memberships(unit, ours, columns, today)
    if any(contacts):
        _insert_contacts(unit, ours, columns, persons)
    _insert_parts(unit, Consent, ours, columns["consents"])
    if any(columns["former_names"]):
        of_each = zip(ours, columns["former_names"], strict=True)
        unit.insert_rows(PartyName, [{"party_id": id_, "name": name} for id_, names in of_each for name in names])
    return ours


def domain_ids(unit: WriteUnit, names: Iterable[str]) -> dict[str, int]:
    """The ids of domains of competence by folded name; those that are new are created, in alphabetical order."""
    wanted = {fold(name): " ".join(name.split()) for name in names if name.strip()}
    if not wanted:
        return {}
    known = {row.folded_name: row.id for row in unit.session.query(CompetenceDomain.id, CompetenceDomain.folded_name)}
    missing = sorted(folded for folded in wanted if folded not in known)
    ids = unit.insert_rows(CompetenceDomain, [{"name": wanted[folded], "folded_name": folded} for folded in missing])
    return known | dict(zip(missing, ids, strict=True))


def check_number(unit: WriteUnit, number: str, party_id: int) -> None:
    """Raises ``NumberTaken`` when another party holds the number."""
    taken = unit.session.query(Membership.id).filter(Membership.number == number, Membership.party_id != party_id)
    if taken.first() is not None:
        raise _taken(number)


def _check_categories(unit: WriteUnit, columns: Columns) -> None:
    known = {row.id for row in unit.session.query(Category.id)}
    if not set(columns["category_id"]) <= known:
        raise NoCategory(N_("Choose the member’s category. Add one first when the list is empty."))


def numbered(unit: WriteUnit, numbers: Sequence[str]) -> list[str]:
    """The numbers of new members, the next free ones in the place of empty ones. Raises ``NumberTaken``.

    Looking for the free ones reads all members: those of a long list are numbered at once.
    """
    supplied = [number for number in numbers if number]
    if supplied:
        number, times = Counter(supplied).most_common(1)[0]
        if times > 1:
            raise _taken(number)
        for start in range(0, len(supplied), _CHUNK):
            chunk = supplied[start : start + _CHUNK]
            found = unit.session.query(Membership.number).filter(Membership.number.in_(chunk)).first()
            if found is not None:
                raise _taken(found.number)
    wanted = len(numbers) - len(supplied)
    first = 0
    if wanted:
        counted = unit.take_number(NUMBER_SERIES)
        first = following_number(unit.session, counted, supplied)
        unit.lend_numbers(NUMBER_SERIES, counted, first + wanted - 1)
    width = number_width([*supplied, *latest_numbers(unit.session)]) if wanted else 0
    following = iter([str(number).zfill(width) for number in range(first, first + wanted)])
    return [number or next(following) for number in numbers]


def _taken(number: str) -> NumberTaken:
    return NumberTaken(N_("The number {number} is taken by another member. Choose another one."), number=number)


def _party_columns(columns: Columns) -> Columns:
    found = {name: columns[name] for name in ("kind", *PARTY_FACTS)}
    kinds, firsts, lasts = columns["kind"], columns["first_name"], columns["last_name"]
    names = columns["name"]
    has_persons = PartyKind.PERSON in kinds
    if has_persons:
        names = [party_name(*each) for each in zip(kinds, names, firsts, lasts, strict=True)]
    folded = columns.get("folded_name") or [fold(name) for name in names]
    computed = list(map(cache(division), columns["postcode"], columns["city"], columns["country"]))
    given = columns["departement"]
    if has_persons:
        sort_keys = [party_sort_key(*each) for each in zip(kinds, names, firsts, lasts, strict=True)]
    else:
        sort_keys = list(map(sort_folded, names, folded))
    return found | {
        "name": names,
        "sort_key": sort_keys,
        "folded_name": columns.get("match_key") or folded,
        "departement": [typed or place for typed, place in zip(given, computed, strict=True)],
        "is_departement_manual": [bool(typed) and typed != place for typed, place in zip(given, computed, strict=True)],
        "extra": list(map(dict, columns["extra"])),
    }


def _insert_parts(unit: WriteUnit, kind: type[Any], ours: Sequence[int], parts: Sequence[Sequence[object]]) -> None:
    """What belongs to single members: their other addresses, their consents."""
    if any(parts):
        of_each = zip(ours, parts, strict=True)
        unit.insert_rows(kind, [kind.told_by(part) | {"party_id": id_} for id_, found in of_each for part in found])


def _insert_headcounts(unit: WriteUnit, ours: Sequence[int], columns: Columns, today: date) -> None:
    counted = [count is not None for count in columns["headcount"]]
    if party_ids := list(compress(ours, counted)):
        counts = list(compress(columns["headcount"], counted))
        days = [on or today for on in compress(columns["headcount_on"], counted)]
        ids = unit.allot_ids(Headcount, len(party_ids))
        unit.insert_by_column(Headcount, {"id": ids, "party_id": party_ids, "counted_on": days, "count": counts})


def _insert_memberships(unit: WriteUnit, ours: list[int], columns: Columns, today: date) -> None:
    states, joined, left = columns["state"], columns["joined_on"], columns["left_on"]
    ended = [state in ENDED for state in states]
    since = [
        given or (last if has_ended else first) or today
        for given, has_ended, first, last in zip(columns["state_since"], ended, joined, left, strict=True)
    ]
    ids = unit.allot_ids(Membership, len(ours))
    unit.insert_by_column(
        Membership,
        {
            "id": ids,
            "party_id": ours,
            "number": columns["number"],
            "category_id": columns["category_id"],
            "college_id": columns["college_id"],
            "joined_on": joined,
            "left_on": [
                last or (day if has_ended else None) for last, has_ended, day in zip(left, ended, since, strict=True)
            ],
            "admitted_by": columns["admitted_by"],
            "admitted_on": columns["admitted_on"],
            "state": states,
            "state_since": since,
        },
    )
    deciders = columns["admitted_by"]
    # Those who have left were active before.
    before = [at for at in compress(range(len(ids)), ended) if joined[at]]
    unit.insert_by_column(
        MembershipState,
        {
            "id": unit.allot_ids(MembershipState, len(before) + len(ids)),
            "membership_id": [ids[at] for at in before] + ids,
            "state": [State.ACTIVE] * len(before) + states,
            "since": [joined[at] for at in before] + since,
            "decided_by": [deciders[at] for at in before]
            + ["" if has_ended else who for has_ended, who in zip(ended, deciders, strict=True)],
        },
    )


def _insert_domains(unit: WriteUnit, ours: Sequence[int], domains: Sequence[tuple[str, ...]]) -> None:
    ids = domain_ids(unit, (name for names in domains for name in names))
    rows = [
        {"party_id": id_, "domain_id": domain_id}
        for id_, names in zip(ours, domains, strict=True)
        if names
        for domain_id in sorted({ids[fold(name)] for name in names if name.strip()})
    ]
    unit.insert_rows(PartyDomain, rows)


def _insert_contacts(unit: WriteUnit, ours: Sequence[int], columns: Columns, persons: Persons) -> None:
    contacts: list[Row] = []
    roles: list[tuple[int, Row]] = []
    for id_, name, joined_on, found in zip(
        ours, columns["name"], columns["joined_on"], columns["contacts"], strict=True
    ):
        if sum(Role.REPRESENTATIVE in contact.roles for contact in found) > 1:
            raise TwoRepresentatives(
                N_("“{name}” has one representative at a time: keep one and make the other the alternate."), name=name
            )
        for position, contact in enumerate(found):
            since = contact.since or joined_on  # the day of an import is not the day on which somebody came
            roles += [(len(contacts), {"role": role, "since": since}) for role in contact.roles]
            contacts.append(contact_row(id_, persons.id_of(contact), contact, position, since))
    contact_ids = unit.insert_rows(Contact, contacts)
    unit.insert_rows(ContactRole, [{"contact_id": contact_ids[index], **row} for index, row in roles])
