"""Load the values that were typed on members' records, which an import must not silently overwrite."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.models import (
    Category,
    College,
    Contact,
    Headcount,
    Membership,
    Party,
)
from secretariat.features.members.mutations.bulk_insert import ADDED_BY_HAND, PROSPECT_ADDED
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, PARTY_FACTS
from secretariat.features.members.rules.name_parsing import FullName


class ManualEdits(NamedTuple):
    """Hold the manual edits of one field, oldest first: the values replaced and the values typed."""

    replaced: list[Any]
    typed: list[Any]


ManualEditsByParty = Mapping[int, Mapping[str, ManualEdits]]

_GROUP_MODELS: dict[str, type[Category | College | Party]] = {
    "category_id": Category,
    "college_id": College,
    Party.parent_id.key: Party,
}


def load_manual_edits(session: Session) -> ManualEditsByParty:
    """Load from the journal the edits made by hand rather than by imports, by party id and field."""
    edits: dict[int, dict[str, ManualEdits]] = defaultdict(lambda: defaultdict(lambda: ManualEdits([], [])))
    entry = journal_entry.c
    change = journal_change.c
    is_import = entry.message_values.contains('"file"')  # the label of an import names its file
    is_typed = (entry.kind == "do") & entry.undone_by.is_(None) & ~is_import

    for kind, owner in (
        (Party, Party.id),
        (Membership, Membership.party_id),
        (Headcount, Headcount.party_id),
        (Contact, Contact.person_id),
    ):
        operations = ("update", "insert") if kind is Headcount else ("update",)  # a new count replaces the last
        query = (
            select(owner, change.before, change.after)
            .join(journal_change, (change.table_name == kind.__tablename__) & (change.first_id == kind.id))
            .join(journal_entry, entry.id == change.entry_id)
            .where(change.operation.in_(operations), is_typed)
            .order_by(entry.id)
        )
        for party_id, before, after in session.execute(query).all():
            for name, value in _iter_field_values(session, before):
                edits[party_id][name].replaced.append(value)
            for name, value in _iter_field_values(session, after):
                edits[party_id][name].typed.append(value)

    for party_id, name, value in _iter_form_entered_values(session):
        edits[party_id].setdefault(name, ManualEdits([None], [value]))
    return edits


def _iter_field_values(session: Session, snapshot: bytes | None) -> Iterator[tuple[str, Any]]:
    """Yield ``(field, value)`` for a packed row of the journal, with a group's name in place of its id."""
    for name, value in (unpack_row_values(snapshot) or {}).items():
        if name in _GROUP_MODELS and value:
            value = getattr(session.get(_GROUP_MODELS[name], value), "name", value)
        yield name.removesuffix("_id"), value


def _iter_form_entered_values(session: Session) -> Iterator[tuple[int, str, Any]]:
    """Yield ``(party id, field, value)`` for members created in the form.

    Only addresses, identifiers and headcounts that have not changed since are included.
    """
    entry = journal_entry.c
    change = journal_change.c
    joined = journal_change.join(journal_entry, entry.id == change.entry_id)
    by_hand = entry.message.in_((ADDED_BY_HAND, PROSPECT_ADDED))
    created_ids = select(change.first_id).select_from(joined).where(by_hand, entry.kind == "do")
    of_party = change.table_name == Party.__tablename__
    parties = created_ids.where(of_party)

    later = select(change.first_id, change.after).where(of_party, change.operation == "update")
    changed = set()
    for id_, after in session.execute(later.where(change.first_id.in_(parties))):
        changed |= {(id_, name) for name in unpack_row_values(after) or ()}

    checked = (key for key in PARTY_FACTS if key in BY_KEY and BY_KEY[key].shape and key not in FullName._fields)
    names = [key for key in dict.fromkeys((*checked, *ADDRESS_FACTS)) if key != "country" and key in PARTY_FACTS]
    columns = select(Party.id, *(getattr(Party, name) for name in names))
    for id_, *values in session.execute(columns.where(Party.id.in_(parties))):
        for name, value in zip(names, values, strict=True):
            if value and (id_, name) not in changed:
                yield id_, name, value

    headcount_ids = created_ids.where(change.table_name == Headcount.__tablename__)
    counted = Headcount.id.in_(headcount_ids) & (Headcount.version == 1)  # never edited
    for id_, count in session.execute(select(Headcount.party_id, Headcount.count).where(counted)):
        yield id_, Headcount.count.key, count
