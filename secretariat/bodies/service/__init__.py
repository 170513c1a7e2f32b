"""Bodies and their mandates: who sits, with which function, from when to when; what to look at and to declare."""

from __future__ import annotations

from datetime import date, timedelta
from pathlib import Path

from secretariat.association import reads as association_reads
from secretariat.association.actions import reading
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.base.text import squeeze
from secretariat.bodies import printing, reads
from secretariat.bodies.commands import EndMandate, RecordDeclaration, SaveBody, SaveMandate
from secretariat.bodies.reads import board, officers
from secretariat.bodies.records import Body, Declaration, Mandate
from secretariat.bodies.rows import BodyRow, BodySheet, DeclarationRow, MandateRow, OfficerRow
from secretariat.bodies.rules import Origin
from secretariat.bodies.service.hours import HoursActions
from secretariat.bodies.service.seats import end_of, predecessor_of, refuse_seat
from secretariat.documents.officers import write_officers
from secretariat.members.records import Party
from secretariat.store.faults import StillUsed


class BodyNameTaken(Refusal):
    """Two bodies would have the same name."""


class BodyInUse(Refusal):
    """The body has mandates or meetings."""


class NotCoOpted(Refusal):
    """Only a co-option waits for the assembly."""


class EndBeforeStart(Refusal):
    """A mandate would end before it starts."""


class BodiesService(HoursActions):
    """One method per action on bodies, mandates, declarations and hours."""

    person_choices = reading(reads.person_choices)
    officers_change = reading(officers.officers_change)

    def bodies(self, on: date | None = None) -> tuple[BodyRow, ...]:
        """Every body, with how many persons sit on a day (today by default)."""
        with self._store.read() as unit:
            return reads.body_rows(unit.session, on or self._today(unit))

    def mandates(self, body_id: int | None = None, on: date | None = None) -> tuple[MandateRow, ...]:
        """Mandates of one body or of all, past ones included; ``is_sitting`` is judged on the day (today)."""
        with self._store.read() as unit:
            return reads.mandate_rows(unit.session, on or self._today(unit), body_id)

    def save_body(self, command: SaveBody) -> int:
        """Add or change a body; its id. Raises :class:`BodyNameTaken`."""
        name = squeeze(command.name)
        with self._store.write(N_("Body “{name}” recorded"), name=name) as unit:
            same = reads.body_by_name(unit.session, name)
            if same is not None and same.id != command.body_id:
                raise BodyNameTaken(N_("There is already a body named “{name}”: choose another name."), name=name)
            return unit.save(Body, command.body_id, command).id

    def remove_body(self, body_id: int, version: int | None = None) -> None:
        """Remove a body that was never used; raises :class:`BodyInUse`."""
        with self._store.write("") as unit:
            body = unit.load(Body, body_id, version)
            unit.label(N_("Body “{name}” removed"), name=body.name)
            if reads.has_mandates(unit.session, body_id):
                raise BodyInUse(
                    N_("“{name}” has mandates: it is kept for the record. End its mandates instead."), name=body.name
                )
            name = body.name
            try:
                unit.delete(body)
            except StillUsed as error:
                raise BodyInUse(
                    N_(
                        "“{name}” is used by a meeting, an event, an election, a decision or volunteer hours: "
                        "it is kept for the record."
                    ),
                    name=name,
                ) from error

    def save_mandate(self, command: SaveMandate) -> int:
        """Add or change a mandate; its id.

        Raises :class:`AlreadySits`, :class:`CoOptionForbidden`, :class:`TooManySeats`, :class:`WrongPredecessor`.
        """
        assert command.person_id is not None
        assert command.starts_on is not None
        with self._store.write("") as unit:
            person = unit.get(Party, command.person_id)
            body = unit.get(Body, command.body_id)
            unit.label(N_("Mandate of {person} ({body}) recorded"), person=person.name, body=body.name)
            end_on = end_of(unit, body, command, predecessor_of(unit, command))
            refuse_seat(unit, body, command, end_on, person.name)
            return unit.save(Mandate, command.mandate_id, command, planned_end_on=end_on).id

    def end_mandate(self, command: EndMandate) -> None:
        """Record when a mandate really ended, and why."""
        with self._store.write("") as unit:
            mandate = unit.load(Mandate, command.mandate_id, command.version)
            person = unit.get(Party, mandate.person_id)
            unit.label(N_("Mandate of {person} ended on {date}"), person=person.name, date=short_date(command.ended_on))
            if command.ended_on < mandate.starts_on:
                raise EndBeforeStart(N_("The mandate would end before it starts: check the two dates."))
            mandate.ended_on = command.ended_on
            mandate.end_reason = squeeze(command.reason)

    def ratify(self, mandate_id: int, on: date, version: int | None = None) -> None:
        """Record that the assembly ratified a co-option on a day (CA-4). Raises :class:`NotCoOpted`."""
        with self._store.write("") as unit:
            mandate = unit.load(Mandate, mandate_id, version)
            person = unit.get(Party, mandate.person_id)
            unit.label(N_("Co-option of {person} ratified"), person=person.name)
            if mandate.origin is not Origin.CO_OPTED:
                raise NotCoOpted(N_("{person} was not co-opted: there is nothing to ratify."), person=person.name)
            if on < mandate.starts_on:
                raise EndBeforeStart(N_("The mandate would be ratified before it starts: check the two dates."))
            mandate.ratified_on = on

    def remove_mandate(self, mandate_id: int, version: int | None = None) -> None:
        """Remove a mandate that was typed by mistake; a real one is ended instead."""
        with self._store.write("") as unit:
            mandate = unit.load(Mandate, mandate_id, version)
            person = unit.get(Party, mandate.person_id)
            unit.label(N_("Mandate of {person} removed"), person=person.name)
            if reads.is_replaced(unit.session, mandate_id):
                raise BodyInUse(
                    N_("Somebody took the seat of {person} over: the mandate is kept for the record."),
                    person=person.name,
                )
            used = N_("{person} was elected in a sitting: the mandate is kept for the record. End it instead.")
            unit.delete(mandate, while_used=BodyInUse(used, person=person.name))

    def board(self, on: date | None = None, assembly_on: date | None = None) -> tuple[BodySheet, ...]:
        """Every body on a day (today) with what to look at; ``assembly_on``: the next assembly, where one is known."""
        with self._store.read() as unit:
            return board.board_sheets(unit.session, on or self._today(unit), assembly_on)

    def officers(self, on: date | None = None) -> tuple[OfficerRow, ...]:
        """The persons in charge at the end of a day (today), as the prefecture asks for them."""
        with self._store.read() as unit:
            return officers.officers_on(unit.session, on or self._today(unit))

    def declarations(self, on: date | None = None) -> tuple[DeclarationRow, ...]:
        """The changes of officers to declare, and those declared, latest first."""
        with self._store.read() as unit:
            territory = association_reads.association_sheet(unit.session).territory
            return officers.declarations(unit.session, territory, on or self._today(unit))

    def record_declaration(self, command: RecordDeclaration) -> int:
        """Record when a change was declared, with the receipt; its id."""
        with self._store.write(N_("Declaration of the officers recorded")) as unit:
            row = officers.declaration_record(unit.session, command.changed_on)
            row = row or Declaration(changed_on=command.changed_on)
            row.declared_on, row.receipt = command.declared_on, squeeze(command.receipt)
            return unit.add(row).id

    def print_officers(
        self, target: Path, changed_on: date, progress: Progress | None = None, *, invariant: bool = False
    ) -> int:
        """Print the list of officers after a change, for the prefecture; the number of pages."""
        with self._store.read() as unit:
            association = association_reads.association_sheet(unit.session)
            logo = association_reads.logo(unit.session)
            signatories = association_reads.signatories(unit.session)
            change = officers.officers_change(unit.session, changed_on - timedelta(days=1), changed_on)
        document = printing.officers_list(association, logo, change, signatories)
        return write_officers(target, document, progress=progress, invariant=invariant)
