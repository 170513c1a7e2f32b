"""Save a member import in the caller's write unit: new members in bulk, changes one by one."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from operator import itemgetter
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import group_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.member_comparison import MemberImportUpdate
from secretariat.features.members.commands import EditMember, NewAddress, NewContact
from secretariat.features.members.models import Category, College, Contact, Membership, Party
from secretariat.features.members.mutations.bulk_insert import DEFAULTS, assign_member_numbers, insert_member_columns
from secretariat.features.members.mutations.edit_member import (
    edit_party,
    load_latest_membership,
    set_headcount,
    set_roles,
    update_party_names,
)
from secretariat.features.members.mutations.find_or_create_persons import (
    build_contact_values,
    build_person_key,
    build_person_values,
    find_existing_persons,
)
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import AddressKind

_MEMBERS_PER_STEP = 5_000  # inserted between two updates of the progress
_EDITABLE_FIELDS = frozenset((*PARTY_FACTS, *MEMBERSHIP_FACTS, "domains"))


@dataclass(slots=True)
class ImportGroupIds:
    """Hold the ids of the categories and colleges of an import, by normalized name."""

    categories: dict[str, int]
    colleges: dict[str, int]
    default_category: int

    @classmethod
    def load_or_create(cls, unit: WriteUnit, lines: Iterable[Mapping[str, Any]]) -> ImportGroupIds:
        """Load the category and college ids, creating those that the imported lines name but do not exist."""
        categories = _load_categories(unit.session)
        colleges = {group_key(row.name): row.id for row in unit.session.query(College)}
        all_lines = list(lines)

        category_ids = {key: row.id for key, row in categories.items()}
        for key, name in _collect_group_names(all_lines, "category").items():
            if key not in category_ids:
                category_ids[key] = unit.add(Category(name=name, position=len(category_ids))).id

        for key, name in _collect_group_names(all_lines, "college").items():
            if key not in colleges:
                colleges[key] = unit.add(College(name=name, position=len(colleges))).id

        default = _find_default_category_id(categories.values()) or next(iter(category_ids.values()), None)
        if default is None:
            default = unit.add(Category(name=_("Member"), position=0)).id
        return cls(category_ids, colleges, default)


def _collect_group_names(lines: Sequence[Mapping[str, Any]], field_key: str) -> dict[str, str]:
    """Return the first spelling of each name that the lines give for a field, by normalized name."""
    names: dict[str, str] = {}
    for name in dict.fromkeys([values[field_key] for values in lines if field_key in values]):
        if name:
            names.setdefault(group_key(name), name)
    return names


def _load_categories(session: Session) -> dict[str, Category]:
    return {group_key(row.name): row for row in session.query(Category).order_by(Category.position, Category.id)}


def _find_default_category_id(categories: Iterable[Category]) -> int | None:
    """Return the id of the first non-honorary category, used when a line names no category."""
    return next((row.id for row in categories if not row.is_honorary), None)


def build_category_finder(session: Session) -> Callable[[str], tuple[int, str]]:
    """Return a function that maps a cell's text to the ``(id, name)`` of a new member's category.

    The id is 0 for a category that does not exist yet. An empty cell gives the default category.
    """
    categories = _load_categories(session)
    default_id = _find_default_category_id(categories.values())
    by_key = {key: (row.id, row.name) for key, row in categories.items()}

    # Without a default category, an empty cell gives the first one.
    default = next(iter(by_key.values()), (0, ""))
    for row in categories.values():
        if row.id == default_id:
            default = (row.id, row.name)
    by_key[""] = default
    return lambda name: by_key.get(group_key(name), (0, name))


def find_new_categories(session: Session, created: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the sorted names of the categories that the imported members would create.

    The list is empty if the association has no category yet.
    """
    names = dict.fromkeys(values["category"] for values in created if values.get("category"))
    if not names:
        return []
    existing_keys = {group_key(name) for name in session.scalars(select(Category.name))}
    if not existing_keys:
        return []

    wanted = {group_key(name): name for name in reversed(names)}  # the first spelling wins
    return sorted(name for key, name in wanted.items() if key not in existing_keys)


def insert_imported_members(
    unit: WriteUnit, drafts: Sequence[MemberImportDraft], groups: ImportGroupIds, today: date, progress: Progress
) -> list[int]:
    """Insert the drafted members and return their ids in the same order.

    Raises ``OperationCancelledError`` if the user cancels.
    """
    ids: list[int] = []
    numbers = assign_member_numbers(unit, [draft.values.get("number", "") for draft in drafts])
    for start in range(0, len(drafts), _MEMBERS_PER_STEP):
        progress.update(start, len(drafts), _("Saving the members"))
        part = slice(start, start + _MEMBERS_PER_STEP)
        columns = _build_column_values(drafts[part], groups)
        ids += insert_member_columns(unit, columns | {"number": numbers[part]}, today)
    progress.update(len(drafts), len(drafts), _("Saving the members"))
    return ids


def _build_column_values(drafts: Sequence[MemberImportDraft], groups: ImportGroupIds) -> dict[str, list[Any]]:
    """Return the values of new members as one list for each database column."""
    lines = [draft.values for draft in drafts]
    present_keys = set[str]().union(*lines)

    columns: dict[str, list[Any]] = {}
    for name in present_keys & DEFAULTS.keys():
        try:
            columns[name] = list(map(itemgetter(name), lines))
        except KeyError:
            columns[name] = [values.get(name, DEFAULTS[name]) for values in lines]

    columns["kind"] = [draft.kind for draft in drafts]
    columns["folded_name"] = [draft.folded_name for draft in drafts]
    columns["match_key"] = [draft.match_key for draft in drafts]

    columns["category_id"] = [groups.default_category] * len(lines)
    if "category" in present_keys:
        columns["category_id"] = [
            groups.categories[group_key(values["category"])] if values.get("category") else groups.default_category
            for values in lines
        ]
    if "college" in present_keys:
        columns["college_id"] = [
            groups.colleges[group_key(values["college"])] if values.get("college") else None for values in lines
        ]
    return columns


def apply_member_change(
    unit: WriteUnit, change: MemberImportUpdate, groups: ImportGroupIds, territory: Territory, today: date
) -> None:
    """Apply an imported change to one existing member and its contacts.

    Raises ``ValidationError``, or an error if the member number is taken or the record was changed meanwhile.
    """
    current = change.current
    values = change.values

    edited_values = {key: value for key, value in values.items() if key in _EDITABLE_FIELDS}
    if "category" in values:
        edited_values["category_id"] = groups.categories[group_key(values["category"])]
    if "college" in values:
        edited_values["college_id"] = groups.colleges[group_key(values["college"])]
    if "postcode" in edited_values:
        edited_values.setdefault("country", values.get("country") or current.values.get("country") or "FR")
    if any(key.startswith(("postal.", "billing.")) for key in values):
        edited_values["addresses"] = tuple(_iter_addresses({**current.values, **values}))

    if edited_values:
        edit_party(
            unit, EditMember(party_id=current.party_id, version=current.version, territory=territory, **edited_values)
        )

    if "headcount" in values:
        set_headcount(unit, current.party_id, values["headcount"], values["headcount_on"])
    if "state" in values:
        membership: Membership = load_latest_membership(unit, current.party_id)
        change_membership_state(unit, membership, values["state"], values["state_since"], "", _("Import"), today=today)

    for contact in change.new_contacts:
        _add_contact(unit, current.party_id, contact, len(current.contacts), today)

    for row, edits in change.contacts:
        _edit_contact(unit, row.id, row.person_id, edits, today)


def _edit_contact(unit: WriteUnit, contact_id: int, person_id: int, edits: Mapping[str, Any], today: date) -> None:
    """Write each edited field to the contact or to its person, whichever has it."""
    contact = unit.get(Contact, contact_id)
    person = unit.get(Party, person_id)
    for key, value in edits.items():
        if key == "roles":
            set_roles(unit, contact, value, today)
        elif hasattr(Contact, key):
            setattr(contact, key, value)
        else:
            setattr(person, key, value)

    update_party_names(person)
    unit.session.flush()


def _iter_addresses(values: Mapping[str, Any]) -> Iterable[NewAddress]:
    for kind in AddressKind:
        address_values = {name: values.get(f"{kind.value}.{name}") or "" for name in ADDRESS_FACTS}
        address_values["country"] = address_values["country"] or "FR"
        if any(value for name, value in address_values.items() if name != "country"):
            yield NewAddress(kind=kind, **address_values)


def _add_contact(unit: WriteUnit, party_id: int, contact: NewContact, position: int, today: date) -> None:
    person_ids = find_existing_persons(unit, [contact])
    person_id = person_ids.get(build_person_key(contact)) if contact.email else None
    if person_id is None:
        row = build_person_values(0, contact)
        del row["id"]
        person_id = unit.add(Party(**row)).id

    added = unit.add(Contact(**build_contact_values(party_id, person_id, contact, position, contact.since or today)))
    set_roles(unit, added, contact.roles, contact.since or today)
