"""Load the values that were typed on members' records, which an import must not silently overwrite."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from sqlalchemy import Row, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import from_journal_value, journal_change, journal_entry, unpack_row_values
from secretariat.db.model_base import Record
from secretariat.features.member_import.hookspecs import ACTION_SEASONS
from secretariat.features.member_import.understanding.known_records import ManualEdits, ManualEditsByParty
from secretariat.features.member_import.understanding.member_changes import ListSeason
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.models import (
    SIZE_MODELS,
    Category,
    College,
    Contact,
    DatedSize,
    Headcount,
    Membership,
    Party,
    Turnover,
)
from secretariat.features.members.mutations.bulk_insert import ADDED_BY_HAND, PROSPECT_ADDED
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, PARTY_FACTS
from secretariat.features.members.rules.name_parsing import FullName

_GROUP_MODELS: dict[str, type[Category | College | Party]] = {
    "category_id": Category,
    "college_id": College,
    Party.parent_id.key: Party,
}


def load_manual_edits(session: Session, season: ListSeason) -> ManualEditsByParty:
    """Load from the journal the edits made by hand rather than by imports, by party id and field.

    A rate belongs to a season, so its edits for other seasons than the list's are left out.
    """
    edits: dict[int, dict[str, ManualEdits]] = defaultdict(lambda: defaultdict(lambda: ManualEdits([], [])))
    entry = journal_entry.c
    change = journal_change.c
    is_import = entry.message_values.contains('"file"')  # the label of an import names its file
    is_typed = (entry.kind == "do") & entry.undone_by.is_(None) & ~is_import

    for kind, owner in (
        (Party, Party.id),
        (Membership, Membership.party_id),
        (Headcount, Headcount.party_id),
        (Turnover, Turnover.party_id),
        (Contact, Contact.person_id),
    ):
        operations = (
            ("update", "insert") if issubclass(kind, DatedSize) else ("update",)
        )  # a new count replaces the last
        query = (
            select(owner.label("party_id"), change.before, change.after, change.entry_id, entry.at)
            .join(journal_change, (change.table_name == kind.__tablename__) & (change.first_id == kind.id))
            .join(journal_entry, entry.id == change.entry_id)
            .where(change.operation.in_(operations), is_typed)
            .order_by(entry.id)
        )
        rows = session.execute(query).all()
        past_rates = _find_rates_of_other_seasons(session, rows, season) if kind is Membership else set()
        for party_id, before, after, entry_id, _at in rows:
            skipped = "category" if (entry_id, party_id) in past_rates else ""
            for name, value in _iter_field_values(session, kind, before, skipped):
                edits[party_id][name].replaced.append(value)
            for name, value in _iter_field_values(session, kind, after, skipped):
                edits[party_id][name].typed.append(value)

    for party_id, name, value in _iter_form_entered_values(session):
        edits[party_id].setdefault(name, ManualEdits([None], [value]))
    return edits


def _find_rates_of_other_seasons(
    session: Session, rows: Sequence[Row[*tuple[Any, ...]]], season: ListSeason
) -> set[tuple[int, int]]:
    """Return ``(journal entry id, party id)`` for the edits of a rate that say nothing of the list's season."""
    rows = [row for row in rows if "category_id" in (unpack_row_values(row.after) or {})]
    years: dict[int, int] = {}
    for load in ACTION_SEASONS.all():
        years.update(load(session, {row.entry_id for row in rows}))

    others = set()
    for row in rows:
        # An edit that changed no enrolment is for the season in which it was made.
        year = years.get(row.entry_id, row.at.year - (row.at.month < season.starts_on.month))
        # The list would also replace the record's rate, unless a later enrolment holds that.
        is_kept = row.party_id in season.later_enrolled_ids
        if year < season.starts_on.year or (year > season.starts_on.year and is_kept):
            others.add((row.entry_id, row.party_id))
    return others


def _iter_field_values(
    session: Session, kind: type[Record], snapshot: bytes | None, skipped: str
) -> Iterator[tuple[str, Any]]:
    """Yield ``(field, value)`` for a packed row of the journal, with a group's name in place of its id."""
    for name, value in (unpack_row_values(snapshot) or {}).items():
        key = f"{kind.__tablename__}.{name}" if issubclass(kind, DatedSize) else name.removesuffix("_id")
        if name in _GROUP_MODELS and value:
            value = getattr(session.get(_GROUP_MODELS[name], value), "name", value)
        elif name in kind.__table__.c:
            value = from_journal_value(kind.__table__.c[name], value)
        if key != skipped:
            yield key, value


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

    for model in SIZE_MODELS.values():
        size_ids = created_ids.where(change.table_name == model.__tablename__)
        counted = model.id.in_(size_ids) & (model.version == 1)  # never edited
        for id_, count in session.execute(select(model.party_id, model.count).where(counted)):
            yield id_, f"{model.__tablename__}.count", count
