"""Repeat, in an older state of the association, an erasure that another version of it has.

No name is kept for this. A person is recognised by the ids of her rows, if both versions have the action that created
them: after a fork, one id may be given to two people.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from functools import cache
from typing import Any

from sqlalchemy import Row, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import document_language
from secretariat.core.progress import Progress
from secretariat.db.backups.erasure_carryover import ERASURE_REPEATER, Repetition
from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.db.erasure_entries import REPEATED_ENTRY, ErasureEntry
from secretariat.db.journal_reading import Values, load_deleted_rows
from secretariat.db.store import Store
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.models import Registration
from secretariat.features.members.models import Erasure, Party, PartyMerge
from secretariat.features.members.rules.members import PSEUDONYM, format_pseudonym
from secretariat.features.privacy import FEATURE
from secretariat.features.privacy.erasure import WITH_DOCUMENTS, WITH_FIRM_DETAILS, erase_scanned_people
from secretariat.features.privacy.queries.data_subjects import load_data_subjects
from secretariat.features.privacy.queries.rows_mentioning_people import (
    SPECS_BY_TABLE,
    PersonalDataScan,
    load_rows_by_column,
)
from secretariat.features.privacy.rows import DataSubjectRow

_KEY_COLUMNS = (journal_entry.c.id, journal_entry.c.at, journal_entry.c.seat)


@ERASURE_REPEATER.implement(FEATURE)
def repeat_erasure(store: Store, source: Session, entry: ErasureEntry) -> Repetition:
    """Erase from a store the people whom a journal entry of ``source`` erased, whatever their dealings were then."""
    inserted = select(journal_change.c.first_id).filter_by(entry_id=entry.key.id, table_name=Erasure.__tablename__)
    originals = source.scalars(select(Erasure).where(Erasure.id.in_(inserted)).order_by(Erasure.id)).all()
    if not originals:  # lost in a repair
        return Repetition(erased=0, missed=entry.people_count, unsettled=())
    options = json.loads(source.scalars(select(journal_entry.c.message_values).filter_by(id=entry.key.id)).one())
    day = originals[0].erased_on

    with store.write() as unit:
        unit.actor = originals[0].erased_by
        matcher = _ErasedPeopleMatcher(unit.session, source, entry, originals)
        pairs = [(person, matcher.find_erasure(person)) for person in load_data_subjects(unit.session, day)]
        found = sorted(((person, erasure) for person, erasure in pairs if erasure), key=lambda pair: pair[1].id)
        missed = len(set(originals) - {erasure for _person, erasure in found})
        if not found:
            return Repetition(erased=0, missed=missed, unsettled=())

        people = [person for person, _erasure in found]
        with_firm_details = bool(options.get(WITH_FIRM_DETAILS))
        scan = PersonalDataScan(unit.session, people, day, keeping_names=True, with_firm_details=with_firm_details)
        pseudonyms = {person.id: format_pseudonym(_log_again(unit, person, erasure).id) for person, erasure in found}
        erase_scanned_people(unit, scan, pseudonyms, Progress(), with_documents=bool(options.get(WITH_DOCUMENTS)))
        unit.values = {**unit.values, REPEATED_ENTRY: list(entry.origin)}

    unsettled = tuple(pseudonyms[person.id] for person in people if person.obstacles and person.has_record)
    return Repetition(erased=len(originals) - missed, missed=missed, unsettled=unsettled)


def _log_again(unit: WriteUnit, person: DataSubjectRow, original: Erasure) -> Erasure:
    """Copy the log of an erasure, with its number unless this version gave that to somebody else."""
    erasure = Erasure(
        party_id=person.id if person.has_record else None, erased_on=original.erased_on, erased_by=original.erased_by
    )
    if unit.session.get(Erasure, original.id) is None:
        erasure.id = original.id
    return unit.add(erasure)


class _ErasedPeopleMatcher:
    """Find which of the ``erasures`` of one journal entry of ``source`` concerned a person of the older state."""

    def __init__(self, session: Session, source: Session, entry: ErasureEntry, erasures: Sequence[Erasure]) -> None:
        self._session = session
        self._source = source
        self._load_deleted_rows = cache(lambda table: load_deleted_rows(source, SPECS_BY_TABLE[table].table))
        self._absorbed_ids = set(session.scalars(select(PartyMerge.absorbed_id)))

        self._by_party_id = {erasure.party_id: erasure for erasure in erasures if erasure.party_id}
        for merge in source.scalars(select(PartyMerge).where(PartyMerge.kept_id.in_(list(self._by_party_id)))):
            self._by_party_id[merge.absorbed_id] = self._by_party_id[merge.kept_id]

        # The first versions wrote the pseudonym in the language of the screens.
        self._by_pseudonym = {PSEUDONYM.format(number=erasure.id): erasure for erasure in erasures}
        with document_language():
            self._by_pseudonym |= {format_pseudonym(erasure.id): erasure for erasure in erasures}

        self._without_record = [erasure for erasure in erasures if erasure.party_id is None]
        removals = select(journal_change.c.table_name).filter_by(entry_id=entry.key.id, operation="block")
        self._tables_with_removals = set(source.scalars(removals))
        self._unclaimed = list(self._without_record)

    def find_erasure(self, person: DataSubjectRow) -> Erasure | None:
        """Return the erasure of a person, or None unless all the rows that identify her were erased."""
        if person.has_record:
            party_ids = (person.id, *(person.party_ids & self._absorbed_ids))
            rows = [(Party.__tablename__, party_id) for party_id in party_ids]
        else:
            rows = [(Party.__tablename__, party_id) for party_id in person.party_ids]
            rows += [(Registration.__tablename__, row_id) for row_id in person.registration_ids]
            rows += sorted(person.other_rows)

        erasure = None
        for table, row_id in rows:
            erasure = self._find_erasure_of_row(table, row_id, erasure)
            if erasure is None or not self._is_shared(table, row_id):
                return None
        if erasure in self._unclaimed:
            self._unclaimed.remove(erasure)
        return erasure

    def _find_erasure_of_row(self, table: str, row_id: int, of_other_rows: Erasure | None) -> Erasure | None:
        if table == Party.__tablename__ and row_id in self._by_party_id:
            return self._by_party_id[row_id]

        row = load_rows_by_column(self._source, SPECS_BY_TABLE[table].table, [row_id]).get(row_id)
        if row is None and row_id in self._load_deleted_rows(table):
            row, _deleted_at = self._load_deleted_rows(table)[row_id]
        if row is not None:
            return self._find_by_pseudonym(table, row)

        # Only an erasure removes a row without leaving it in the journal. A bulk insert left no values there either.
        if table not in self._tables_with_removals:
            return None
        inserted = select(journal_change.c.after).filter_by(table_name=table, first_id=row_id, operation="insert")
        if values := unpack_row_values(self._source.scalars(inserted).first()):
            return self._find_by_pseudonym(table, values)
        return of_other_rows or next(iter(self._unclaimed or self._without_record), None)

    def _find_by_pseudonym(self, table: str, row: Values) -> Erasure | None:
        names = (row.get(name) for name in SPECS_BY_TABLE[table].text_columns)
        return next(
            (self._by_pseudonym[name] for name in names if type(name) is str and name in self._by_pseudonym), None
        )

    def _is_shared(self, table: str, row_id: int) -> bool:
        """Return whether the source has the action that created a row of the older state."""
        change = journal_change.c
        creations = select(change.entry_id).where(
            change.table_name == table,
            change.first_id <= row_id,
            change.last_id >= row_id,
            change.operation.in_(("insert", "block")),
        )
        first = select(*_KEY_COLUMNS).where(journal_entry.c.id.in_(creations)).order_by(journal_entry.c.id)
        # A row made by an upgrade has no such action: it is shared if the whole history is.
        key = self._session.execute(first.limit(1)).first() or self._load_last_own_key()
        return self._source.execute(select(*_KEY_COLUMNS).filter_by(id=key.id)).first() == key

    def _load_last_own_key(self) -> Row[*tuple[Any, ...]]:
        """Return the key of the older state's last action, other than an erasure that was just repeated."""
        erasures = select(journal_change.c.entry_id).filter_by(table_name=Erasure.__tablename__)
        query = select(*_KEY_COLUMNS).where(journal_entry.c.id.not_in(erasures)).order_by(journal_entry.c.id.desc())
        return self._session.execute(query.limit(1)).one()
