"""Imports: reads a file, says what each line would do, and does it as one action that one undo takes back."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

from sqlalchemy import select

from secretariat.association.reads import time_zone
from secretariat.base.collector import collector_paused
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.interchange.foreign import open_file
from secretariat.members.reads.own_fields import extra_fields
from secretariat.members.records import ImportMapping
from secretariat.members.rules.refusals import TicketList
from secretariat.members.transfer import mapping as mappings
from secretariat.members.transfer.cards import cards_table
from secretariat.members.transfer.mapping import Mapping, signature_of
from secretariat.members.transfer.orders import joining
from secretariat.members.transfer.recognising import MERGED
from secretariat.members.transfer.rows import (
    Choice,
    ImportMembers,
    ImportReport,
    Source,
)
from secretariat.members.transfer.said import SAID
from secretariat.members.transfer.work import DuesReader, Work
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit, WriteUnit

_FILES = 60  # of one layout, that are known when they come again


class ImportsService:
    """Reads files of members and imports them: all of a file or nothing, as one step."""

    def __init__(self, store: Store, *, dues: DuesReader, are_of_tickets: Callable[[Sequence[str]], bool]) -> None:
        self._store = store
        self._dues, self._are_of_tickets = dues, are_of_tickets

    @collector_paused()
    def read_source(
        self,
        path: Path | bytes,
        *,
        encoding: str | None = None,
        delimiter: str | None = None,
        sheet: str | None = None,
        has_header: bool | None = None,
        payers: tuple[str, ...] = (),
        progress: Progress | None = None,
    ) -> Source:
        """Open a file of any known format, or copied cells, with the mapping used last time for its headers or another.

        With ``payers`` it is a list of orders, of which only the people of these e-mail addresses are read.
        Raises ``UnreadableFile``, ``TicketList``, ``EnvironmentFault`` and ``Cancelled``.
        """
        file = open_file(
            path,
            takes_cards=True,
            encoding=encoding,
            delimiter=delimiter,
            sheet=sheet,
            has_header=has_header,
            progress=progress,
        )
        table, digest = file.table or cards_table(file.cards), file.digest
        if not payers and self._are_of_tickets(table.headers):
            said = N_("This file holds tickets, not members: its place is Events, or “secretariat events import”.")
            raise TicketList(said)
        with self._store.read() as unit:
            own = tuple(each.title for each in extra_fields(unit.session))
            mapping = mappings.automatic(table, own)
            row = unit.session.execute(
                select(ImportMapping.fields, ImportMapping.source_digest).where(
                    ImportMapping.signature == signature_of(table, mapping)
                )
            ).first()
        if row is not None and len(row.fields.get("keys", ())) == len(table.headers):
            keys = mappings.remembered(row.fields["keys"], row.fields.get("told", row.fields["keys"]), mapping)
            owns = {int(at): name for at, name in row.fields.get("own", {}).items() if name in own}
            is_remembered = keys != mapping.keys or bool(owns)
            records_dues = row.fields.get("records_dues")
            mapping = Mapping(keys=keys, is_remembered=is_remembered, records_dues=records_dues, own=owns)
        was_imported = row is not None and digest in (row.source_digest, *row.fields.get("digests", ()))
        name = path.name if isinstance(path, Path) else _("Copied cells")
        source = Source(
            file_name=name, digest=digest, table=table, mapping=mapping, was_imported=was_imported, own_fields=own
        )
        return joining(source, payers) if payers else source

    @collector_paused()
    def prepare(
        self,
        source: Source,
        mapping: Mapping | None = None,
        choices: Dictionary[int, Choice] | None = None,
        progress: Progress | None = None,
        takes_doubtful: bool = True,
    ) -> ImportReport:
        """What each line would do; nothing is written. Raises ``Cancelled``, ``NothingToRead``."""
        with self._store.read() as unit:
            mapping = mapping or source.mapping
            work = Work(unit, self._today(unit), source, mapping, choices or {}, progress, self._dues, takes_doubtful)
            return work.report(is_written=False)

    @collector_paused()
    def run(self, command: ImportMembers, progress: Progress | None = None) -> ImportReport:
        """Import: the members are compared anew, then written together. Raises ``Cancelled``: nothing is written."""
        progress = progress or Progress()
        with self._store.write(N_("Members imported from “{file}”"), file=command.source.file_name) as unit:
            today = self._today(unit)
            work = Work(
                unit,
                today,
                command.source,
                command.mapping,
                command.choices,
                progress,
                self._dues,
                command.takes_doubtful,
            )
            report = work.report(is_written=True)
            if report.to_create or report.to_change or any(work.merged.values()):
                work.write(unit)
                _remember(unit, command, work)
                _label(unit, report, work.payments)
            progress.update(1, 1)
        return replace(report, notes=(*report.notes, *work.notes))

    @collector_paused()
    def import_file(
        self,
        path: Path,
        mapping_overrides: Dictionary[str, str] | None = None,
        dry_run: bool = False,
        progress: Progress | None = None,
        sheet: str | None = None,
        records_dues: bool | None = None,
        takes_doubtful: bool = True,
    ) -> ImportReport:
        """Read a file and import it, or only say what it would do; doubtful lines are new members, or left out."""
        source = self.read_source(path, sheet=sheet, progress=progress)
        mapping = mappings.overridden(source.table, source.mapping, mapping_overrides or {})
        if records_dues is not None:
            mapping = replace(mapping, records_dues=records_dues)
        if dry_run:
            return self.prepare(source, mapping, None, progress, takes_doubtful=takes_doubtful)
        return self.run(ImportMembers(source=source, mapping=mapping, takes_doubtful=takes_doubtful), progress)

    def _today(self, unit: ReadUnit) -> date:
        return self._store.clock.today(time_zone(unit.session))


def _label(unit: WriteUnit, report: ImportReport, payments: int) -> None:
    created, changed, file = report.to_create, report.to_change, report.file_name
    if payments:
        unit.label(
            N_("List “{file}” imported – new: {created}, changed: {changed}, payments: {payments}"),
            file=file,
            created=created,
            changed=changed,
            payments=payments,
        )
    elif created and changed:
        unit.label(
            N_("{count} members imported and {changed} changed from “{file}”"),
            count=created,
            changed=changed,
            file=file,
        )
    elif created == 1:
        unit.label(N_("One member imported from “{file}”"), file=file)
    elif created:
        unit.label(N_("{count} members imported from “{file}”"), count=created, file=file)
    elif changed == 1:
        unit.label(N_("One member changed from “{file}”"), file=file)
    else:
        unit.label(N_("{count} members changed from “{file}”"), count=changed, file=file)


def _remember(unit: WriteUnit, command: ImportMembers, work: Work) -> None:
    """Keep how the columns were told, for the next file of the same layout, which file it was, what it said."""
    source = command.source
    told = mappings.automatic(source.table, source.own_fields)
    name = signature_of(source.table, told)
    row = unit.session.query(ImportMapping).filter_by(signature=name).first()
    fields: dict[str, Any] = {"keys": list(command.mapping.keys), "told": list(told.keys)}
    fields["records_dues"] = command.mapping.records_dues
    fields["own"] = {str(at): name for at, name in command.mapping.own.items()}
    fields[MERGED] = (row.fields.get(MERGED, {}) if row else {}) | work.merged
    fields[SAID] = (row.fields.get(SAID, {}) if row else {}) | work.said
    fields["digests"] = [row.source_digest, *row.fields.get("digests", ())][:_FILES] if row else []
    if row is None:
        unit.add(ImportMapping(signature=name, fields=fields, source_digest=source.digest))
    else:
        row.fields, row.source_digest = fields, source.digest
