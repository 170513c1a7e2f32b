"""Remember the values last imported for each member, so that importing them again keeps manual edits.

This covers contacts, domains, additional addresses and the state; the journal covers the record's own fields. Only
hashes are stored, never names.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any
from zlib import crc32

from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.understanding.contact_builder import list_contacts
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, CONTACT_FACTS

CONTACT_VALUE_KEYS = tuple(
    key.rpartition(".")[2] for key in BY_KEY if key.startswith("contact.1.") and not key.endswith("name")
)
"""Importable fields of a contact, other than the name."""

_HASHED_KEYS = frozenset(("state", "domains", "addresses"))


def hash_imported_value(*fact: object) -> str:
    """Return a short hash of the normalized parts, to recognize the same value in a later import."""
    return f"{crc32(normalize(' '.join(map(str, fact))).encode()):08x}"


class ImportedValues:
    """The hashes of what the ``last`` imports gave for each member, and of what the ``new`` one does, by reference."""

    def __init__(self, last: Mapping[int, str]) -> None:
        self.last = last
        self.new: dict[int, list[str]] = defaultdict(list)

    def has(self, ref: int, *fact: object) -> bool:
        """Return whether an earlier import gave this value."""
        return hash_imported_value(*fact) in self.last.get(ref, "")

    def record(self, ref: int, *fact: object) -> bool:
        """Keep the hash of a line's value for the next import, and return whether the last ones did not have it."""
        self.new[ref].append(hash_imported_value(*fact))
        return not self.has(ref, *fact)


def hash_draft_values(draft: MemberImportDraft) -> str:
    """Return the space-separated hashes of a line's tracked values and warnings; empty for most simple lists."""
    if not draft.warnings and _HASHED_KEYS.isdisjoint(draft.values) and not list_contacts(draft.values):
        return ""
    hashes = [hash_imported_value(*fact) for fact in _iter_tracked_values(draft.values)]
    hashes += [hash_imported_value(warning) for warning in draft.warnings]
    return " ".join(hashes)


def _iter_tracked_values(values: Mapping[str, Any]) -> Iterator[tuple[object, ...]]:
    """Yield the parts to hash of each tracked value: what it belongs to, then the value."""
    keys = ("state", *CONTACT_FACTS) if values.get("contacts") else ("state",)
    for key in keys:
        if values.get(key):
            yield key, values[key]

    for tag in values.get("domains", ()):
        yield "domains", tag

    for address in values.get("addresses", ()):
        for name in ADDRESS_FACTS:
            yield address.kind, name, getattr(address, name)

    for contact in list_contacts(values):
        yield (contact.name,)
        for key in CONTACT_VALUE_KEYS:
            if value := getattr(contact, key):
                yield contact.name, key, value
