"""Manage committees, mandates and the declarations of officers to the prefecture."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date
from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import store_attachment
from secretariat.db.errors import UndoDependencyError
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService, query_method, today_query_method
from secretariat.features.association.rows import SigningOffice
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.association.service import build_image_attachment
from secretariat.features.association.signers import USUAL_SIGNERS, load_signers, select_signers
from secretariat.features.committees import documents
from secretariat.features.committees.board_changes import move_change, prepare_correction, save_board
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.commands import (
    EndMandate,
    RecordDeclaration,
    SaveBoard,
    SaveCommittee,
    SaveMandate,
)
from secretariat.features.committees.departed_officers import settle_before_certifying
from secretariat.features.committees.documents import write_officers
from secretariat.features.committees.hookspecs import COMMITTEE_WARNINGS
from secretariat.features.committees.mandate_checks import check_mandate_allowed, load_predecessor, resolve_planned_end
from secretariat.features.committees.models import Committee, Declaration, Mandate, Signature
from secretariat.features.committees.mutations import (
    CommitteeNameTakenError,
    add_person_by_name,
)
from secretariat.features.committees.queries import composition, officers
from secretariat.features.committees.queries.board import load_board_lines, load_board_mandates
from secretariat.features.committees.queries.declarations import (
    find_declaration,
    load_change_to_declare,
    load_declarations,
)
from secretariat.features.committees.queries.mandates import (
    find_committee_by_kind,
    find_committee_by_name,
    find_next_assembly_date,
    has_mandates,
    is_mandate_replaced,
    load_committee_mandates,
    load_committee_rows,
    load_mandate_rows,
)
from secretariat.features.committees.queries.officer_proposals import propose_officers
from secretariat.features.committees.queries.person_choices import load_organisation_names, load_person_choices
from secretariat.features.committees.rows import (
    BoardChoices,
    CommitteeDetail,
    CommitteeRow,
    DeclarationRow,
    MandateRow,
    OfficerRow,
)
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    CommitteeKind,
    MandateOrigin,
    list_held_offices,
)
from secretariat.features.committees.signer_naming import get_or_add_signature
from secretariat.features.members.models import Party
from secretariat.pdf.image_reduction import SIGNATURE_LIMITS


class CommitteeInUseError(UserError):
    """Raised when deleting a committee or mandate that other records refer to."""


class NotCoOptedError(UserError):
    """Raised when ratifying a mandate that is not a co-option."""


class MandateDateOrderError(UserError):
    """Raised when a mandate would end or be ratified before it starts."""


class CommitteesService(BaseService):
    """Provide one method per action on committees, mandates and declarations."""

    person_choices = today_query_method(load_person_choices)
    board_lines = query_method(load_board_lines)

    def committees(self, on: date | None = None) -> tuple[CommitteeRow, ...]:
        """Return all committees, with the number of people in office on a date (default: today)."""
        with self._store.read() as unit:
            return load_committee_rows(unit.session, on or self._today(unit))

    def has_officers(self) -> bool:
        """Return whether a mandate in the board or the bureau is recorded, even a past one."""
        return any(mandate.committee_kind in GOVERNING_KINDS for mandate in self.mandates())

    def mandates(self, committee_id: int | None = None, on: date | None = None) -> tuple[MandateRow, ...]:
        """Return the mandates of one committee or of all, past ones included.

        ``is_sitting`` is evaluated on the date ``on`` (default: today).
        """
        with self._store.read() as unit:
            return load_mandate_rows(unit.session, on or self._today(unit), committee_id)

    def save_committee(self, command: SaveCommittee) -> int:
        """Add or update a committee and return its id. Raises ``CommitteeNameTakenError``."""
        name = collapse_spaces(command.name)
        label = N_("Committee “{name}” created") if command.committee_id is None else N_("Committee “{name}” saved")
        with self._store.write(label, name=name) as unit:
            existing = find_committee_by_name(unit.session, name)
            if existing is not None and existing.id != command.committee_id:
                raise CommitteeNameTakenError(
                    N_("A committee named “{name}” already exists. Choose another name."), name=name
                )
            return unit.save(Committee, command.committee_id, command, skipped=("committee_id",)).id

    def remove_committee(self, committee_id: int, version: int | None = None) -> None:
        """Delete an unused committee. Raises ``CommitteeInUseError`` if records refer to it."""
        with self._store.write() as unit:
            committee = unit.load(Committee, committee_id, version)
            unit.label(N_("Committee “{name}” deleted"), name=committee.name)
            if has_mandates(unit.session, committee_id):
                raise CommitteeInUseError(
                    N_("“{name}” has mandates and cannot be deleted. End its mandates instead."), name=committee.name
                )

            name = committee.name  # read before the deletion, for the error
            try:
                unit.delete(committee)
            except UndoDependencyError as error:
                raise CommitteeInUseError(
                    N_(
                        "“{name}” cannot be deleted: it is used by a meeting, an event, an election, a decision or "
                        "volunteer hours."
                    ),
                    name=name,
                ) from error

    def save_mandate(self, command: SaveMandate) -> int:
        """Add or correct a mandate and return its id. Asks whether a corrected date is that of a whole change.

        Raises ``OverlappingMandateError``, ``CoOptionForbiddenError``, ``SeatLimitExceededError``,
        ``InvalidPredecessorError``, or ``UserError`` if the correction contradicts an election or another officer.
        """
        assert command.starts_on is not None
        with self._store.write() as unit:
            if command.person_id is None:
                person = add_person_by_name(unit, command.new_person)
                command = replace(command, person_id=person.id)
            else:
                person = unit.get(Party, command.person_id)

            committee = unit.get(Committee, command.committee_id)
            unit.label(N_("Mandate of {person} ({body}) recorded"), person=person.name, body=committee.name)
            end_on = resolve_planned_end(unit, committee, command, load_predecessor(unit, command))
            if committee.kind in GOVERNING_KINDS and command.mandate_id is not None:
                command = prepare_correction(unit, unit.get(Mandate, command.mandate_id), command)
                end_on = command.planned_end_on
            check_mandate_allowed(unit, committee, command, end_on, person.name)
            return unit.save(
                Mandate, command.mandate_id, command, planned_end_on=end_on, skipped=("new_person", "mandate_id")
            ).id

    def board_choices(self, on: date, kind: CommitteeKind, commission_id: int | None = None) -> BoardChoices:
        """Return what the form of the board needs, when it is opened on a date for a kind of committee."""
        with self._store.read() as unit:
            mandates = load_board_mandates(unit.session, on, commission_id)
            is_undated = commission_id is None and all(row.starts_on == SINCE_ALWAYS for row in mandates)
            # The one name that a first letter asks for is no bureau yet.
            is_new = is_undated and len(mandates) <= 1
            lacks_board = kind is CommitteeKind.BOARD and all(row.committee_kind is not kind for row in mandates)
            board = find_committee_by_kind(unit.session, CommitteeKind.BOARD)
            return BoardChoices(
                people=load_person_choices(unit.session, on, [row.person_id for row in mandates]),
                lines=load_board_lines(unit.session, on, commission_id),
                proposed=tuple(
                    BoardLine(person=person_id, seat=Seat.BUREAU, offices=list_held_offices(office, ""))
                    for office, person_id in (propose_officers(unit.session) if is_new else ())
                ),
                organisations=load_organisation_names(unit.session),
                includes_officers=board is None or board.includes_officers,
                is_first_entry=is_new or (is_undated and lacks_board),
            )

    def save_board(self, command: SaveBoard) -> None:
        """Record who enters, leaves or changes office.

        Raises ``UserError`` if that contradicts the statutes or an election of the same day.
        """
        with self._store.write(N_("Officers recorded")) as unit:
            save_board(unit, command)

    def move_change(self, former_day: date, day: date) -> None:
        """Correct the date of a change of officers, for its arrivals, its departures and its declaration.

        Raises ``UserError`` for an election, or if a mandate would end before it starts.
        """
        with self._store.write(N_("Date of the change of officers corrected")) as unit:
            move_change(unit, former_day, day)

    def set_signature(self, person_id: int, image: bytes | None) -> None:
        """Store a person's signature image, or remove it if ``image`` is None. Raises ``InvalidImageError``."""
        attachment = build_image_attachment("signature", image, SIGNATURE_LIMITS)
        with self._store.write(N_("Signature changed")) as unit:
            former = get_or_add_signature(unit, person_id)
            signature = Signature(**Signature.column_values(former))
            signature.digest = None if attachment is None else store_attachment(unit.session, **attachment)
            unit.delete(former)
            unit.add(signature)

    def set_usual_signer(self, signer: SigningOffice | int, is_usual: bool) -> None:
        """Say whether an office, or the person with an id, signs unless somebody else is chosen."""
        with self._store.write(N_("Signatory recorded")) as unit:
            if isinstance(signer, int):
                get_or_add_signature(unit, signer).is_usual = is_usual
                return

            association = association_queries.load_association(unit.session)
            others = [office for office in association.signing_offices if office != signer]
            association.signing_offices = [*others, signer.value] if is_usual else others

    def remove_signer(self, person_id: int) -> None:
        """Stop offering somebody who signs without an office, and delete her signature image."""
        with self._store.write(N_("Signatory removed")) as unit:
            unit.delete(get_or_add_signature(unit, person_id))

    def set_missing_start_dates(self, committee_id: int, starts_on: date) -> None:
        """Give a start date to a committee's mandates that have none, except those that ended before it.

        Raises ``MandateDateOrderError`` if they all ended before it.
        """
        with self._store.write() as unit:
            unit.label(N_("Start dates in “{name}” recorded"), name=unit.get(Committee, committee_id).name)
            undated = [
                row for row in load_committee_mandates(unit.session, committee_id) if row.starts_on == SINCE_ALWAYS
            ]
            running = [
                row for row in undated if starts_on <= min(row.planned_end_on or date.max, row.ended_on or date.max)
            ]
            if undated and not running:
                raise MandateDateOrderError(N_("The mandate ends before it starts. Check both dates."))

            for mandate in running:
                mandate.starts_on = starts_on

    def end_mandate(self, command: EndMandate) -> None:
        """Record a mandate's actual end date and the reason.

        Raises ``MandateDateOrderError`` if that date is before the mandate's start.
        """
        with self._store.write() as unit:
            mandate = unit.load(Mandate, command.mandate_id, command.version)
            person = unit.get(Party, mandate.person_id)
            unit.label(
                N_("Mandate of {person} ended on {date}"), person=person.name, date=format_short_date(command.ended_on)
            )

            if command.ended_on < mandate.starts_on:
                raise MandateDateOrderError(N_("The mandate ends before it starts. Check both dates."))
            mandate.ended_on = command.ended_on
            mandate.end_reason = collapse_spaces(command.reason)

    def ratify(self, mandate_id: int, on: date, version: int | None = None) -> None:
        """Record the date on which the assembly ratified a co-option (CA-4).

        Raises ``NotCoOptedError`` for any other mandate, and ``MandateDateOrderError`` if ``on`` is before its start.
        """
        with self._store.write() as unit:
            mandate = unit.load(Mandate, mandate_id, version)
            person = unit.get(Party, mandate.person_id)
            unit.label(N_("Co-option of {person} ratified"), person=person.name)

            if mandate.origin is not MandateOrigin.CO_OPTED:
                raise NotCoOptedError(N_("{person} was not co-opted: there is nothing to ratify."), person=person.name)
            if on < mandate.starts_on:
                raise MandateDateOrderError(
                    N_("The ratification is dated before the start of the mandate. Check both dates.")
                )

            mandate.ratified_on = on

    def remove_mandate(self, mandate_id: int, version: int | None = None) -> None:
        """Delete a mandate entered by mistake; real mandates should be ended instead.

        Raises ``CommitteeInUseError`` if somebody took over the seat, or if an election refers to the mandate.
        """
        with self._store.write() as unit:
            mandate = unit.load(Mandate, mandate_id, version)
            person = unit.get(Party, mandate.person_id)
            unit.label(N_("Mandate of {person} removed"), person=person.name)

            if is_mandate_replaced(unit.session, mandate_id):
                raise CommitteeInUseError(
                    N_("This mandate cannot be deleted, because somebody took over the seat of {person}."),
                    person=person.name,
                )

            message = N_(
                "{person} was elected at a meeting. If this is a mistake, correct the election in its minutes."
            )
            unit.delete(mandate, while_used=CommitteeInUseError(message, person=person.name))

    def committee_details(self, on: date | None = None, assembly_on: date | None = None) -> tuple[CommitteeDetail, ...]:
        """Return each committee's members, vacancies and warnings on a date (default: today).

        ``assembly_on`` is the date of the next general assembly, if known.
        """
        with self._store.read() as unit:
            return composition.load_committee_details(unit.session, on or self._today(unit), assembly_on)

    def overview(self) -> tuple[CommitteeDetail, ...]:
        """Return today's details of each committee, with the next assembly and the warnings that meetings know of."""
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            assembly_on = find_next_assembly_date(session, today)

            warnings = defaultdict(list)
            for load_warnings in COMMITTEE_WARNINGS.all():
                for committee_id, warning in load_warnings(session, today):
                    warnings[committee_id].append(warning)

            return tuple(
                replace(detail, warnings=(*detail.warnings, *warnings[detail.committee.id]))
                for detail in composition.load_committee_details(session, today, assembly_on)
            )

    def officers(self, on: date | None = None) -> tuple[OfficerRow, ...]:
        """Return the officers at the end of a date (default: today), with the details for the prefecture."""
        with self._store.read() as unit:
            return officers.load_officers(unit.session, on or self._today(unit))

    def declarations(self, on: date | None = None) -> tuple[DeclarationRow, ...]:
        """Return the declared and undeclared changes of officers, latest first."""
        with self._store.read() as unit:
            territory = association_queries.load_association_detail(unit.session).territory
            return load_declarations(unit.session, territory, on or self._today(unit))

    def record_declaration(self, command: RecordDeclaration) -> int:
        """Save the date and receipt of a declaration to the prefecture, and return its id."""
        with self._store.write(N_("Declaration of the officers recorded")) as unit:
            row = find_declaration(unit.session, command.changed_on)
            row = row or Declaration(changed_on=command.changed_on)
            row.declared_on = command.declared_on
            row.receipt = collapse_spaces(command.receipt)
            return unit.add(row).id

    @document_language()
    def print_officers(
        self,
        target: Path,
        changed_on: date,
        progress: Progress | None = None,
        *,
        signer: str = USUAL_SIGNERS,
        invariant: bool = False,
    ) -> int:
        """Write the PDF list of officers after a change, for the prefecture; return the number of pages.

        It first asks whether those who left the association stay. Raises ``UserError`` if nobody can be asked, and
        ``PdfWriteError`` if the file cannot be written.
        """
        settle_before_certifying(self._store, changed_on)
        with self._store.read() as unit:
            association = association_queries.load_association_detail(unit.session)
            logo = association_queries.load_logo(unit.session)
            signers = select_signers(load_signers(unit.session, changed_on), signer)
            change = load_change_to_declare(unit.session, changed_on, self._today(unit))

        document = documents.build_officers_list(association, logo, change, signers)
        return write_officers(target, document, progress=progress, invariant=invariant)
