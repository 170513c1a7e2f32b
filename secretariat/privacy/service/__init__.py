"""What is held on people, for how long, and what they asked."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from pathlib import Path

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.base.text import squeeze
from secretariat.privacy import reads
from secretariat.privacy.commands import SaveRequest, SaveYears
from secretariat.privacy.reads.waiting import waiting
from secretariat.privacy.records import DataRequest, Reprieve, Retention
from secretariat.privacy.rows import Dossier, Erased, ErasurePlan, PersonRow, Waiting
from secretariat.privacy.rules import years_after
from secretariat.store.following import refuse_overtaken


class PrivacyService(Actions):
    """People are named by the ``id`` of their :class:`PersonRow`. What the first page does not ask is loaded later."""

    requests = reading(reads.requests)
    years = reading(reads.years_kept)

    def waiting(self) -> Waiting:
        """The requests to answer, and how many are on the list of this year."""
        with self._store.read() as unit:
            return waiting(unit.session, self._today(unit))

    def people(self) -> tuple[PersonRow, ...]:
        """Every person whom the file knows, by name: members, contacts, guests, deleted records."""
        from secretariat.privacy.reads.people import people

        with self._store.read() as unit:
            return people(unit.session, self._today(unit))

    def lapsed(self, by: date | None = None) -> tuple[PersonRow, ...]:
        """Those whose time is over today, or will be before a day; the longest over first."""
        with self._store.read() as unit:
            day = by or self._today(unit)
        found = ((each.until, each) for each in self.people() if each.until is not None and each.until < day)
        return tuple(each for _until, each in sorted(found, key=lambda pair: pair[0]))

    def dossier(self, person_id: int) -> Dossier:
        """Everything that is held on a person, or on an organisation. Raises ``NotFound``."""
        from secretariat.privacy.service.answers import chosen, dossier_of

        with self._store.read() as unit:
            today = self._today(unit)
            return dossier_of(unit.session, chosen(unit.session, [person_id], today)[0], today)

    def write_dossier(self, person_id: int, target: Path) -> None:
        """Write it as a PDF, or as data where the name ends in ``.json``. Raises ``NotFound``, ``CannotWrite``."""
        from secretariat.privacy.service.answers import write_answer

        with self._store.read() as unit:
            write_answer(unit.session, person_id, target, self._today(unit), self._store.person)

    def plan_erasure(self, person_ids: Collection[int], progress: Progress | None = None) -> ErasurePlan:
        """What :meth:`anonymise` would erase, what would stay, and what stands in its way. Raises ``NotFound``."""
        from secretariat.privacy.service.erasing import plan

        with self._store.read() as unit:
            return plan(unit.session, person_ids, self._today(unit), progress or Progress())

    def anonymise(
        self, person_ids: Collection[int], *, with_documents: bool = False, progress: Progress | None = None
    ) -> Erased:
        """Erase for good what tells these people, in tables, files and history; all or none of them (GDPR-5).

        The documents of others that name them go only ``with_documents``. Raises ``NotFound`` and ``StillTied``.
        """
        from secretariat.privacy.service.erasing import anonymise

        with self._store.write("") as unit:
            names, traces = anonymise(unit, person_ids, self._today(unit), with_documents, progress or Progress())
        return Erased(names=names, traces=traces, is_wiped=self.wipe())

    def wipe(self) -> bool:
        """Take what was erased off the disk too; false when that is to be tried again."""
        from secretariat.store.wiping import wipe_file, wipe_server

        file = self._store.file
        return wipe_server(self._store.engine) if file is None else wipe_file(file)

    def keep_longer(self, person_ids: Collection[int], reason: str = "") -> None:
        """Take people off the list for a year from today. Raises ``NotFound``."""
        from secretariat.privacy.service.answers import chosen

        with self._store.write("") as unit:
            today = self._today(unit)
            found, until = chosen(unit.session, person_ids, today), years_after(today, 1)
            if len(found) == 1:
                unit.label(N_("{name} kept until {date}"), name=found[0].name, date=date_text(until))
            else:
                unit.label(N_("{count} people kept until {date}"), count=len(found), date=date_text(until))
            for each in found:
                who = {"party_id": each.id} if each.id > 0 else {"name": each.name, "email": each.email}
                unit.add(Reprieve(until=until, reason=squeeze(reason), **who))

    def save_years(self, command: SaveYears) -> None:
        """Choose for how long people are kept."""
        with self._store.write(N_("Times of keeping changed")) as unit:
            kept = reads.years_kept(unit.session)
            refuse_overtaken(command.over, kept)
            rows = {row.tie: row for row in unit.session.scalars(select(Retention))}
            for tie, years in command.years.items():
                if years is not None and years != kept[tie]:
                    row = rows.get(tie) or Retention(tie=tie)
                    row.years = years
                    unit.add(row)

    def save_request(self, command: SaveRequest) -> int:
        """Enter a request in the register, or change it; its id. Raises ``Invalid`` and ``StaleRecord``."""
        said = N_("Request of {name} changed") if command.id else N_("Request of {name} noted")
        with self._store.write(said, name=command.name) as unit:
            today, later = self._today(unit), Refusal(N_("This day is still to come."))
            days = {"received_on": command.received_on, "answered_on": command.answered_on}
            if wrong := {field: later for field, day in days.items() if day is not None and day > today}:
                raise Invalid(wrong)
            party_id = command.person_id if (command.person_id or 0) > 0 else None
            return unit.save(DataRequest, command.id, command, party_id=party_id).id

    def remove_request(self, request_id: int) -> None:
        """Take out of the register what was entered by mistake."""
        with self._store.write("") as unit:
            row = unit.load(DataRequest, request_id)
            unit.label(N_("Request of {name} removed"), name=row.name)
            unit.delete(row)
