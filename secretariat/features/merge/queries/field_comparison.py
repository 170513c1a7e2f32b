"""Compare two member records field by field, treating related columns as one field."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_number
from secretariat.core.text_normalization import name_key
from secretariat.db.change_journal import load_journal_history
from secretariat.features.members.importing.existing_member_values import format_field_value
from secretariat.features.members.importing.importable_fields import BILLING, BY_KEY, POSTAL
from secretariat.features.members.models import Category, College, Headcount, Party
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules import AddressKind, PartyKind
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions_and_defaults import (
    ADDRESS_FACTS,
    CONTACT_DETAIL,
    PARTY_FACTS,
    PartyFacts,
    list_fields_tagged,
)
from secretariat.features.merge.rows import FieldComparison
from secretariat.features.merge.rules import ComparedValue, is_preferred_value

NAME, ADDRESS, EXTRA = Party.name.key, "address", "extra."
HEADCOUNT, CATEGORY, COLLEGE = (kind.__tablename__ for kind in (Headcount, Category, College))

_COLUMN_GROUPS = {
    NAME: tuple(column.key for column in (Party.name, Party.first_name, Party.last_name)),
    ADDRESS: (
        *(fact for fact in ADDRESS_FACTS if fact in PARTY_FACTS and fact != NAME),
        *(column.key for column in (Party.departement, Party.is_departement_manual)),
    ),
    Party.ape.key: (Party.ape.key, Party.ape_version.key),
}
_HANDLED_SEPARATELY = {column for names in _COLUMN_GROUPS.values() for column in names} | {
    Party.notes.key,
    Party.extra.key,
}
COLUMNS_BY_FIELD = _COLUMN_GROUPS | {name: (name,) for name in PARTY_FACTS if name not in _HANDLED_SEPARATELY}
"""The party columns of each compared field. Notes are not compared: both are kept."""

_TITLES = {ADDRESS: N_("Address"), AddressKind.POSTAL: POSTAL, AddressKind.BILLING: BILLING}
_HISTORY_LIMIT = 500


def compare_fields(
    session: Session, kept: MemberDetail, absorbed: MemberDetail
) -> tuple[tuple[FieldComparison, ...], tuple[FieldComparison, ...]]:
    """Compare two records and return (differing fields, identical fields).

    Differing fields that are filled in both records come first.
    """
    kept_values, absorbed_values = (
        dict(_iter_field_values(session, *both)) for both in ((kept, absorbed), (absorbed, kept))
    )
    differing, same = [], []
    for key in kept_values | absorbed_values:
        kept_value, absorbed_value = (
            values.get(key, ComparedValue(text="")) for values in (kept_values, absorbed_values)
        )
        source = absorbed if is_preferred_value(absorbed_value, kept_value) else kept
        comparison = FieldComparison(
            key=key, title=_get_field_title(key, kept.kind), kept=kept_value, absorbed=absorbed_value, source=source.id
        )
        if _get_comparison_key(key, kept_value) != _get_comparison_key(key, absorbed_value):
            differing.append(comparison)
        elif kept_value.text:
            same.append(comparison)
    return tuple(sorted(differing, key=lambda field: not (field.kept.text and field.absorbed.text))), tuple(same)


def _get_comparison_key(key: str, value: ComparedValue) -> str:
    """Return the text to compare, ignoring an address's punctuation and a headcount's date."""
    return name_key(value.text + value.note) if key in _TITLES else value.text


def _get_field_title(key: str, kind: PartyKind) -> str:
    if key == NAME:
        return _("Name") if kind is PartyKind.PERSON else _("Legal name")
    if key.startswith(EXTRA):
        return get_extra_title(key.removeprefix(EXTRA))
    return _(_TITLES[key]) if key in _TITLES else BY_KEY[key.removesuffix("_id")].label


def _iter_field_values(
    session: Session, detail: MemberDetail, duplicate: MemberDetail
) -> Iterator[tuple[str, ComparedValue]]:
    entries = [
        entry
        for entry in load_journal_history(session, table=Party.__tablename__, row_id=detail.id, limit=_HISTORY_LIMIT)
        if entry.kind == "do" and not entry.is_undone
    ]

    def find_last_entry_id(*columns: str) -> int:
        """Return the id of the last journal entry that wrote one of the columns, else of the oldest."""
        return next(
            (entry.id for entry in entries if entry.changed.keys() & {*columns}), entries[-1].id if entries else 0
        )

    for key, columns in COLUMNS_BY_FIELD.items():
        yield key, replace(_build_field_value(key, detail, duplicate), recency=find_last_entry_id(*columns))
        if key == NAME:
            yield HEADCOUNT, _build_headcount_value(detail)
    for address in detail.addresses:
        yield (
            address.kind.value,
            replace(_build_address_value(address, address.name, address.attention), recency=find_last_entry_id()),
        )
    if (membership := detail.membership) is not None:  # no recency, so that the kept record's values win
        yield CATEGORY, ComparedValue(text=membership.category)
        yield COLLEGE, ComparedValue(text=membership.college)
    for name, value in detail.extra.items():
        if value is not None and value != "":
            yield (
                f"{EXTRA}{name}",
                ComparedValue(text=format_extra_value(value), recency=find_last_entry_id(Party.extra.key)),
            )


def _build_field_value(key: str, detail: MemberDetail, duplicate: MemberDetail) -> ComparedValue:
    if key == ADDRESS:
        return _build_address_value(detail)
    value = getattr(detail, key)
    if key == Party.parent_id.key:
        return ComparedValue(text="" if value == duplicate.id else detail.parent)
    text = detail.name if key == NAME else format_field_value(key, value)
    if text and value == getattr(PartyFacts(), key):
        return ComparedValue(text=text, note=_("what a new record has"), is_weak=True)
    for contact in (
        (*detail.contacts, *duplicate.contacts) if text and key in list_fields_tagged(CONTACT_DETAIL) else ()
    ):
        if value.lower() in (getattr(contact, attribute).lower() for attribute in list_fields_tagged(CONTACT_DETAIL)):
            return ComparedValue(text=text, note=_("belongs to {name}", name=contact.name), is_weak=True)
    return ComparedValue(text=text)


def _build_headcount_value(detail: MemberDetail) -> ComparedValue:
    if not detail.headcounts:
        return ComparedValue(text="")
    latest = detail.headcounts[0]
    note = _("counted on {date}", date=format_date(latest.counted_on))
    text = ngettext("{count} employee", "{count} employees", latest.count, shown=format_number(latest.count))
    return ComparedValue(text=text, note=note, recency=latest.counted_on.toordinal())


def _build_address_value(address: Any, *prefixes: str) -> ComparedValue:
    """Build an address value; an incomplete one is weak and loses to a complete one."""
    street = ", ".join(filter(None, (*prefixes, address.building, address.street, address.locality)))
    town = " ".join(filter(None, (address.postcode, address.city, "" if address.country == "FR" else address.country)))
    return ComparedValue(text=street or town, note=town if street else "", is_weak=not (street and town))
