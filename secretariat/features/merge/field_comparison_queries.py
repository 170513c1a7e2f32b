"""Compare the fields of two records, and propose the value to keep for each."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import name_key
from secretariat.db.change_journal import load_journal_history
from secretariat.features.association.queries import has_automatic_dues, load_currency
from secretariat.features.members.fields.importable_fields import BILLING, BY_KEY, POSTAL
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.models import Category, College, Party
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.rows import AddressRow, MemberDetail
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions import (
    CONTACT_FACTS,
    MAIN_ADDRESS_FACTS,
    PARTY_FACTS,
    PartyFacts,
)
from secretariat.features.members.rules.members import AddressKind, PartyKind
from secretariat.features.members.rules.required_papers import rank_paper
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.merge.queries import find_duplicate_dues
from secretariat.features.merge.rows import FieldComparison
from secretariat.features.merge.rules import ComparedValue, is_preferred_value

# The keys of the compared fields that are not a plain column. That of a custom field is ``EXTRA``, then its name.
NAME = Party.name.key
ADDRESS = "address"
EXTRA = "extra."
CATEGORY = Category.__tablename__
COLLEGE = College.__tablename__

_COLUMN_GROUPS = {
    NAME: tuple(column.key for column in (Party.name, Party.first_name, Party.last_name)),
    ADDRESS: (
        *MAIN_ADDRESS_FACTS,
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

_ADDRESS_TITLES = {ADDRESS: N_("Address"), AddressKind.POSTAL: POSTAL, AddressKind.BILLING: BILLING}
_HISTORY_LIMIT = 500


def compare_fields(
    session: Session, today: date, kept: MemberDetail, absorbed: MemberDetail
) -> tuple[tuple[FieldComparison, ...], tuple[FieldComparison, ...]]:
    """Compare two records and return (differing fields, identical fields).

    Differing fields that are filled in both records come first.
    """
    kept_values = dict(_iter_field_values(session, today, kept, absorbed))
    absorbed_values = dict(_iter_field_values(session, today, absorbed, kept))

    differing = []
    same = []
    for key in kept_values | absorbed_values:
        kept_value = kept_values.get(key, ComparedValue(text=""))
        absorbed_value = absorbed_values.get(key, ComparedValue(text=""))
        source = absorbed if is_preferred_value(absorbed_value, kept_value) else kept
        if key == CATEGORY and _keeps_absorbed_due(session, kept.id, absorbed.id):
            source = absorbed

        comparison = FieldComparison(
            key=key, title=_get_field_title(key, kept.kind), kept=kept_value, absorbed=absorbed_value, source=source.id
        )
        if _get_comparison_key(key, kept_value) != _get_comparison_key(key, absorbed_value):
            differing.append(comparison)
        elif kept_value.text:
            same.append(comparison)

    differing.sort(key=lambda field: not (field.kept.text and field.absorbed.text))
    return tuple(differing), tuple(same)


def _keeps_absorbed_due(session: Session, kept_id: int, absorbed_id: int) -> bool:
    """Return whether a club is proposed the absorbed record's due, and so its rate, for the last shared season."""
    duplicates = find_duplicate_dues(session, kept_id, absorbed_id) if has_automatic_dues(session) else ()
    if not duplicates:
        return False

    latest = duplicates[0]
    _kept_due, absorbed_due = latest.calls
    return latest.staying == absorbed_due.id


def _get_comparison_key(key: str, value: ComparedValue) -> str:
    """Return the text to compare, ignoring an address's punctuation and a headcount's date."""
    return name_key(value.text + value.note) if key in _ADDRESS_TITLES else value.text


def _get_field_title(key: str, kind: PartyKind) -> str:
    if key == NAME:
        return _("Name") if kind is PartyKind.PERSON else _("Legal name")
    if key.startswith(EXTRA):
        return get_extra_title(key.removeprefix(EXTRA))
    return _(_ADDRESS_TITLES[key]) if key in _ADDRESS_TITLES else BY_KEY[key.removesuffix("_id")].label


def _iter_field_values(
    session: Session, today: date, detail: MemberDetail, duplicate: MemberDetail
) -> Iterator[tuple[str, ComparedValue]]:
    """Yield the key and the value of each compared field of ``detail``, which is compared with ``duplicate``."""
    entries = [
        entry
        for entry in load_journal_history(session, table=Party.__tablename__, row_id=detail.id, limit=_HISTORY_LIMIT)
        if entry.kind == "do" and not entry.is_undone
    ]

    def find_last_entry_id(*columns: str) -> int:
        """Return the id of the last journal entry that wrote one of the columns, else of the oldest."""
        for entry in entries:
            if not entry.changed.keys().isdisjoint(columns):
                return entry.id
        return entries[-1].id if entries else 0

    for key, columns in COLUMNS_BY_FIELD.items():
        yield key, replace(_build_field_value(key, detail, duplicate), recency=find_last_entry_id(*columns))
        if key == NAME:
            yield from ((measure.value, _build_size_value(session, detail, measure)) for measure in SizeMeasure)
    for address in detail.addresses:
        address_value = _build_address_value(address, address.name, address.attention)
        yield address.kind.value, replace(address_value, recency=find_last_entry_id())
    if (membership := detail.membership) is not None:  # no recency, so that the kept record's values win
        yield CATEGORY, ComparedValue(text=membership.category)
        yield COLLEGE, ComparedValue(text=membership.college)

    paper_names = {field.name for field in load_extra_fields(session) if field.validity is not None}
    for name, value in detail.extra.items():
        if value is not None and value != "":
            recency = rank_paper(value, today) if name in paper_names else find_last_entry_id(Party.extra.key)
            yield f"{EXTRA}{name}", ComparedValue(text=format_extra_value(value), recency=recency)


def _build_field_value(key: str, detail: MemberDetail, duplicate: MemberDetail) -> ComparedValue:
    if key == ADDRESS:
        return _build_address_value(detail)

    value = getattr(detail, key)
    if key == Party.parent_id.key:
        return ComparedValue(text="" if value == duplicate.id else detail.parent)

    text = detail.name if key == NAME else format_field_value(key, value)
    if text and value == getattr(PartyFacts(), key):
        return ComparedValue(text=text, note=_("default value"), is_weak=True)
    if not text or key not in CONTACT_FACTS:
        return ComparedValue(text=text)

    # An organisation's e-mail address or phone is weak if it is in fact a contact's.
    for contact in (*detail.contacts, *duplicate.contacts):
        if value.lower() in (getattr(contact, attribute).lower() for attribute in CONTACT_FACTS):
            return ComparedValue(text=text, note=_("belongs to {name}", name=contact.name), is_weak=True)
    return ComparedValue(text=text)


def _build_size_value(session: Session, detail: MemberDetail, measure: SizeMeasure) -> ComparedValue:
    latest = detail.get_latest_size(measure)
    if latest is None:
        return ComparedValue(text="")
    note = _("counted on {date}", date=format_date(latest.counted_on))
    text = measure.format_size(latest.count, load_currency(session))
    return ComparedValue(text=text, note=note, recency=latest.counted_on.toordinal())


def _build_address_value(address: MemberDetail | AddressRow, *prefixes: str) -> ComparedValue:
    """Build an address value; an incomplete one is weak and loses to a complete one."""
    street = ", ".join(filter(None, (*prefixes, address.building, address.street, address.locality)))
    town = " ".join(filter(None, (address.postcode, address.city, "" if address.country == "FR" else address.country)))
    return ComparedValue(text=street or town, note=town if street else "", is_weak=not (street and town))
