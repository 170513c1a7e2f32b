"""The directory reads only: members joined with what the other features know of them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from pathlib import Path
from typing import TypeVar

from secretariat.association.actions import Actions
from secretariat.base.progress import Progress
from secretariat.directory import reads, transfer
from secretariat.directory.reads import sheets
from secretariat.directory.reads.history import changes_of
from secretariat.directory.reads.votes import assembly_votes
from secretariat.directory.rows import AssemblyVotes, DirectoryCounts, MemberRow, MemberSheet, WholeRecord
from secretariat.directory.transfer import ExportColumn

R = TypeVar("R")


class DirectoryService(Actions):
    """Lists members, shows one whole, and counts them; days default to today."""

    def rows(self, on: date | None = None, *, archived: bool = False) -> tuple[MemberRow, ...]:
        """Every member as of a day, by name; those put away when ``archived``."""
        with self._store.read() as unit:
            return reads.member_rows(unit.session, on or self._today(unit), archived=archived)

    def sheet(self, party_id: int, on: date | None = None) -> MemberSheet:
        """Everything of one member. Raises ``NotFound``."""
        with self._store.read() as unit:
            return sheets.member_sheet(unit.session, party_id, on or self._today(unit))

    def record(self, party_id: int) -> WholeRecord:
        """The same today, with its tasks and its journal. Raises ``NotFound``."""
        from secretariat.directory.reads.whole_record import whole_record

        with self._store.read() as unit:
            return whole_record(unit.session, party_id, self._today(unit))

    def changes(self, entry_ids: Sequence[int]) -> dict[int, list[str]]:
        """What actions of the history changed of members and persons, by entry: « Ville : Niort → Poitiers »."""
        with self._store.read() as unit:
            return changes_of(unit.session, list(entry_ids))

    def counts(self, on: date | None = None) -> DirectoryCounts:
        """The key figures: members with an active membership, jobs they represent, départements."""
        with self._store.read() as unit:
            return reads.counts(unit.session, on or self._today(unit))

    def assembly_votes(self) -> AssemblyVotes:
        """What general meetings vote, and when the next one is."""
        with self._store.read() as unit:
            return assembly_votes(unit.session, self._today(unit))

    def export_members(
        self, target: Path, search: str = "", progress: Progress | None = None, only: Collection[int] | None = None
    ) -> transfer.Exported:
        """Write whole records, which import takes back, or contact cards (.vcf): of all, or ``only`` of some."""
        with self._store.read() as unit:
            return transfer.export_members(
                unit.session, target, self._today(unit), search=search, progress=progress, only=only
            )

    def export_rows(
        self,
        target: Path,
        columns: Sequence[ExportColumn[R]],
        rows: Sequence[R],
        title: str = "",
        progress: Progress | None = None,
    ) -> int:
        """Write what the screen shows: these columns of these rows in this order; how many rows."""
        return transfer.export_rows(target, columns, rows, title=title, progress=progress)
