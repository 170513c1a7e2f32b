"""What a list said of each member the last time: saying it again changes nothing, whatever was done to it by hand.

It serves what is no field of the record itself, of which the journal tells the corrections: contacts, domains, other
addresses, the state. Only marks are kept, which name nobody.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import starmap
from typing import Any
from zlib import crc32

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.text import fold
from secretariat.members.records import ImportMapping
from secretariat.members.rules.facts import ADDRESS_FACTS
from secretariat.members.transfer.assembly import REACHED
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.fields import BY_KEY

SAID = "said"
"""Under which a layout remembers the marks, as one text by party id."""

OF_CONTACT = tuple(
    key.rpartition(".")[2] for key in BY_KEY if key.startswith("contact.1.") and not key.endswith("name")
)
"""What a list may say of a contact, beside the name."""

_MARKED = frozenset(("state", "domains", "addresses", "contacts"))


def mark(*fact: object) -> str:
    """What finds the same words in a later list."""
    return f"{crc32(fold(' '.join(map(str, fact))).encode()):08x}"


def marks_of(draft: Draft) -> str:
    """The marks of all that a line says, and of what was remarked on it; empty for most plain lists."""
    if not draft.warnings and _MARKED.isdisjoint(draft.values):
        return ""
    return " ".join((*starmap(mark, _facts(draft.values)), *map(mark, draft.warnings)))


def _facts(values: Mapping[str, Any]) -> Iterator[tuple[object, ...]]:
    for key in ("state", *(REACHED if values.get("contacts") else ())):
        if values.get(key):
            yield key, values[key]
    yield from (("domains", tag) for tag in values.get("domains", ()))
    for address in values.get("addresses", ()):
        yield from ((address.kind, name, getattr(address, name)) for name in ADDRESS_FACTS)
    for contact in values.get("contacts", ()):
        yield (contact.name,)
        yield from ((contact.name, key, value) for key in OF_CONTACT if (value := getattr(contact, key)))


def said_before(session: Session) -> dict[int, str]:
    """The marks of what the latest list of each layout said, by party."""
    found: dict[int, str] = defaultdict(str)
    for fields in session.scalars(select(ImportMapping.fields)):
        for party_id, marks in fields.get(SAID, {}).items():
            found[int(party_id)] += f" {marks}"
    return found
