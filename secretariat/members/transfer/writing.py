"""Writes what an import decided: new members in bulk, changes one by one, all in the caller's write unit."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from operator import itemgetter
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import Territory
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.base.text import bare, fold, group_key
from secretariat.members.changes.editing import edit_party, present_membership, set_headcount, set_roles
from secretariat.members.changes.insertion import DEFAULTS, insert_lines, numbered
from secretariat.members.changes.names import call
from secretariat.members.changes.persons import contact_row, known_persons, person_key, person_row
from secretariat.members.changes.states import move_state
from secretariat.members.commands import EditMember, NewAddress, NewContact
from secretariat.members.reads import absorbed
from secretariat.members.reads.own_fields import extra_fields
from secretariat.members.records import Category, College, Contact, Membership, OwnField, Party
from secretariat.members.rules import AddressKind
from secretariat.members.rules.facts import ADDRESS_FACTS, MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.members.transfer.change import Change
from secretariat.members.transfer.drafts import Draft
from secretariat.store.units import WriteUnit

_CHUNK, _CHUNK_ASIDE = 5_000, 250
_EDITED = frozenset((*PARTY_FACTS, *MEMBERSHIP_FACTS, "domains"))


@dataclass(slots=True)
class Groups:
    """The categories, colleges and groups that the lines name, by folded name; new ones are made on the way."""

    categories: dict[str, int]
    colleges: dict[str, int]
    parents: dict[str, int]
    default_category: int

    @classmethod
    def of(cls, unit: WriteUnit, lines: Iterable[Mapping[str, Any]]) -> Groups:
        categories = _categories(unit.session)
        colleges = {group_key(row.name): row.id for row in unit.session.query(College)}
        wanted: dict[str, dict[str, str]] = {"category": {}, "college": {}, "parent": {}}
        told = list(lines)
        for key, names in wanted.items():
            for name in dict.fromkeys([values[key] for values in told if key in values]):
                if name:
                    names.setdefault(group_key(name), name)
        ids = {folded: row.id for folded, row in categories.items()}
        for folded, name in wanted["category"].items():
            if folded not in ids:
                ids[folded] = unit.add(Category(name=name, position=len(ids))).id
        for folded, name in wanted["college"].items():
            if folded not in colleges:
                colleges[folded] = unit.add(College(name=name, position=len(colleges))).id
        default = _usual(categories.values()) or next(iter(ids.values()), None)
        if default is None:
            default = unit.add(Category(name=_("Member"), position=0)).id
        return cls(ids, colleges, {}, default)


def _categories(session: Session) -> dict[str, Category]:
    return {group_key(row.name): row for row in session.query(Category).order_by(Category.position, Category.id)}


def _usual(categories: Iterable[Category]) -> int | None:
    """The category of a member whose line names none."""
    return next((row.id for row in categories if not row.is_honorary), None)


def category_finder(session: Session) -> Callable[[str], tuple[int, str]]:
    """What gives the id and the name of the category that a new member gets from a cell; 0 for one still to be made."""
    categories = _categories(session)
    usual = _usual(categories.values())
    known = {key: (row.id, row.name) for key, row in categories.items()}
    known[""] = next((each for each in known.values() if each[0] == usual), next(iter(known.values()), (0, "")))
    return lambda name: known.get(group_key(name), (0, name))


def new_categories(session: Session, created: Sequence[Mapping[str, Any]]) -> list[str]:
    """The categories that the members of a list bring along, beside those that the association has."""
    names = dict.fromkeys(values["category"] for values in created if values.get("category"))
    known = set(map(group_key, session.scalars(select(Category.name)))) if names else ()
    wanted = {group_key(name): name for name in reversed(names)} if known else {}
    return sorted(name for key, name in wanted.items() if key not in known)


def add_own_fields(unit: WriteUnit, names: Iterable[str]) -> None:
    """Make the fields of the association's own that columns were said to fill, where it has none of that name."""
    there = {fold(each.title) for each in extra_fields(unit.session)}
    for name in names:
        if fold(name) not in there:
            there.add(fold(name))
            unit.add(OwnField(name=name, position=len(there)))


def create(unit: WriteUnit, drafts: Sequence[Draft], groups: Groups, today: date, progress: Progress) -> list[int]:
    """Insert the members of these lines; their ids in the same order. Raises ``Cancelled``."""
    ids: list[int] = []
    numbers = numbered(unit, [draft.values.get("number", "") for draft in drafts])
    chunk = _CHUNK_ASIDE if drafts and drafts[0].is_aside else _CHUNK
    for start in range(0, len(drafts), chunk):
        progress.update(start, len(drafts), _("Writing the members"))
        part = slice(start, start + chunk)
        columns = _columns([each.whole() for each in drafts[part]], groups)
        ids += insert_lines(unit, columns | {"number": numbers[part]}, today)
    progress.update(len(drafts), len(drafts), _("Writing the members"))
    return ids


def _columns(drafts: Sequence[Draft], groups: Groups) -> dict[str, list[Any]]:
    lines = [draft.values for draft in drafts]
    found = set[str]().union(*lines)
    columns: dict[str, list[Any]] = {}
    for name in found & DEFAULTS.keys():
        try:
            columns[name] = list(map(itemgetter(name), lines))
        except KeyError:
            columns[name] = [values.get(name, DEFAULTS[name]) for values in lines]
    columns["kind"] = [draft.kind for draft in drafts]
    columns["folded_name"] = [draft.folded_name for draft in drafts]
    columns["match_key"] = [draft.match_key for draft in drafts]
    columns["category_id"] = [groups.default_category] * len(lines)
    if "category" in found:
        columns["category_id"] = [
            groups.categories[group_key(values["category"])] if values.get("category") else groups.default_category
            for values in lines
        ]
    if "college" in found:
        columns["college_id"] = [
            groups.colleges[group_key(values["college"])] if values.get("college") else None for values in lines
        ]
    return columns


def tie_to_groups(unit: WriteUnit, named: Sequence[tuple[int, str]]) -> list[str]:
    """Put members under the groups that they name; the names that nobody has, to be told."""
    if not named:
        return []
    wanted = {bare(name) for _id, name in named}
    known: dict[str, list[int]] = {}
    for row in unit.session.query(Party.id, Party.folded_name).filter(Party.id.not_in(absorbed())):
        if row.folded_name in wanted:
            known.setdefault(row.folded_name, []).append(row.id)
    unknown = []
    for party_id, name in named:
        parents = [each for each in known.get(bare(name), ()) if each != party_id]
        if parents:
            unit.get(Party, party_id).parent_id = parents[0]
        else:
            unknown.append(name)
    return unknown


def apply(unit: WriteUnit, change: Change, groups: Groups, territory: Territory, today: date) -> None:
    """Change one member. Raises ``Invalid``, ``NumberTaken``, ``StaleRecord``."""
    current, values = change.current, change.values
    given = {key: value for key, value in values.items() if key in _EDITED}
    if "category" in values:
        given["category_id"] = groups.categories[group_key(values["category"])]
    if "college" in values:
        given["college_id"] = groups.colleges[group_key(values["college"])]
    if "postcode" in given:
        given.setdefault("country", values.get("country") or current.values.get("country") or "FR")
    if any(key.startswith(("postal.", "billing.")) for key in values):
        given["addresses"] = tuple(_addresses({**current.values, **values}))
    if given:
        edit_party(unit, EditMember(party_id=current.party_id, version=current.version, territory=territory, **given))
    if "headcount" in values:
        set_headcount(unit, current.party_id, values["headcount"], values["headcount_on"])
    if "state" in values:
        membership: Membership = present_membership(unit, current.party_id)
        move_state(unit, membership, values["state"], values["state_since"], "", _("Import"), today=today)
    for contact in change.new_contacts:
        _add_contact(unit, current.party_id, contact, len(current.contacts), today)
    for row, edits in change.contacts:
        contact_record = unit.get(Contact, row.id)
        person = unit.get(Party, row.person_id)
        for key, value in edits.items():
            if key == "roles":
                set_roles(unit, contact_record, value, today)
            else:
                setattr(contact_record if hasattr(Contact, key) else person, key, value)
        call(person)
        unit.session.flush()


def _addresses(values: Mapping[str, Any]) -> Iterable[NewAddress]:
    for kind in AddressKind:
        given = {name: values.get(f"{kind.value}.{name}") or "" for name in ADDRESS_FACTS}
        given["country"] = given["country"] or "FR"
        if any(value for name, value in given.items() if name != "country"):
            yield NewAddress(kind=kind, **given)


def _add_contact(unit: WriteUnit, party_id: int, contact: NewContact, position: int, today: date) -> None:
    found = known_persons(unit, [contact])
    person_id = found.get(person_key(contact)) if contact.email else None
    if person_id is None:
        row = person_row(0, contact)
        del row["id"]
        person_id = unit.add(Party(**row)).id
    added = unit.add(Contact(**contact_row(party_id, person_id, contact, position, contact.since or today)))
    set_roles(unit, added, contact.roles, contact.since or today)
