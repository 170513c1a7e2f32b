"""Provide the grants service, with one method per user action."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key
from secretariat.db.attachments import load_attachment_content, store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.paper_files import read_paper_file
from secretariat.features.association.queries import (
    load_association_detail,
    load_currency,
    load_first_unlocked_date,
    load_logo,
    load_today,
)
from secretariat.features.grants import payments, queries
from secretariat.features.grants.awards import load_grant_receivables, set_award, set_given_up
from secretariat.features.grants.commands import CorrectGrantPayment, SaveGrant
from secretariat.features.grants.models import Funder, Grant, GrantFile
from secretariat.features.grants.queries import load_grant
from secretariat.features.grants.rows import GrantDeadline, GrantPaymentRow, GrantRow
from secretariat.features.grants.rules import NEAR_DAYS, AidType
from secretariat.features.grants.statement import (
    GrantStatement,
    build_statement_tables,
    list_statement_notes,
    load_grant_statement,
)
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.rules.kinds import ZERO

if TYPE_CHECKING:
    from secretariat.pdf.atomic_file_output import Target

_HAS_PAYMENTS = N_("Payments were received for this grant. Delete them first.")


class GrantsService(BaseService):
    """The actions on grants. A new payment is recorded like any other money received, against the grant's receivable.

    Every action may fail because a record was deleted or changed by another user, or because a period is locked.
    """

    grants = query_method(queries.load_grants)
    grant = query_method(queries.load_grant)
    payments = query_method(queries.load_grant_payments)

    def count_near_deadlines(self) -> int:
        """Count the deadlines that are overdue or near."""
        with self._store.read() as unit:
            return len(queries.load_grant_deadlines(unit.session, self._today(unit) + timedelta(days=NEAR_DAYS)))

    def statement(self, grant_id: int) -> GrantStatement:
        """Load a grant's statement as of today. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return load_grant_statement(unit.session, grant_id, self._today(unit))

    @document_language()
    def write_statement_pdf(self, grant_id: int, target: Target) -> int:
        """Write a grant's statement under the association's letterhead, and return the page count."""
        from secretariat.features.association.letterhead_data import build_letterhead
        from secretariat.features.ledger.report_documents import write_tables_pdf

        with self._store.read() as unit:
            letterhead = build_letterhead(load_association_detail(unit.session), load_logo(unit.session))
        statement = self.statement(grant_id)
        notes = list_statement_notes(statement)
        tables = build_statement_tables(statement)
        return write_tables_pdf(target, statement.title, notes, tables, statement.grant.currency.code, letterhead)

    @document_language()
    def write_statement_workbook(self, grant_id: int, target: Path) -> None:
        from secretariat.features.ledger.report_documents import write_tables_workbook

        statement = self.statement(grant_id)
        notes = [statement.title, *list_statement_notes(statement)]
        tables = build_statement_tables(statement)
        write_tables_workbook(target, _("Financial statement"), notes, tables, statement.grant.currency.code)

    def save_grant(self, command: SaveGrant) -> int:
        """Create or update a grant, with what its funder owes in the ledger, and return its id.

        Raises ``ValidationError``.
        """
        with self._store.write() as unit:
            _check_amounts_and_dates(unit, command)
            if command.id is not None:
                stored = load_grant(unit.session, command.id)
                _check_covers_payments(stored, command)
                _check_years_can_change(unit, stored, command)

            is_in_kind = command.aid is AidType.IN_KIND
            grant = unit.save(
                Grant,
                command.id,
                command,
                funder_id=_get_or_create_funder(unit, command.funder).id,
                year_to=command.year_to or command.year_from,
                granted_in_kind=command.granted if is_in_kind else None,
                note=command.note.strip(),
                skipped=("funder", "granted"),
            )

            row = load_grant(unit.session, grant.id)
            owed = ZERO if is_in_kind else command.granted or ZERO
            set_award(unit, row, owed)
            if command.id is not None and row.granted != command.granted:
                unit.touch(grant)  # the amount is in the ledger, and a colleague's open form must not write it back
            unit.label(N_("Grant “{title}” saved"), title=row.title)
            return grant.id

    def remove_grant(self, grant_id: int) -> None:
        """Delete a grant with its files and what the funder owed. Raises ``UserError`` if a payment was received."""
        with self._store.write() as unit:
            row = load_grant(unit.session, grant_id)
            if row.received:
                raise UserError(_HAS_PAYMENTS)

            unit.label(N_("Grant “{title}” deleted"), title=row.title)
            set_award(unit, row, ZERO)
            for file in row.files:
                unit.delete(unit.get(GrantFile, file.id))
            unit.delete(unit.get(Grant, row.id))

    def complete_deadline(self, grant_id: int, deadline: GrantDeadline) -> None:
        """Note that a grant's report was sent today, or clear its other task."""
        with self._store.write(N_("Done: {task}"), task=deadline.task) as unit:
            grant = unit.get(Grant, grant_id)
            if deadline.is_report:
                grant.reported_on = self._today(unit)
            else:
                grant.task = ""
                grant.task_due_on = None

    def give_up_remainder(self, grant_id: int, given_up_on: date) -> int:
        """Stop awaiting what is unpaid of a grant, from a date or from the first open day; return the grant's id.

        Raises ``UserError`` if nothing is awaited or a part was already given up outside the locked periods, or
        ``ValidationError`` for a date that cannot be.
        """
        with self._store.write() as unit:
            row = load_grant(unit.session, grant_id)
            if not row.awaited:
                raise UserError(N_("There is nothing left to pay."))
            if row.given_up_on is not None and row.given_up_on >= load_first_unlocked_date(unit.session):
                # All that is given up in open periods has one date, so the earlier part would change year.
                message = N_("A part was already given up on {date}. Choose “Await the remainder again” first.")
                raise UserError(message, date=format_short_date(row.given_up_on))
            if not (row.decided_on or date.min) <= given_up_on <= self._today(unit):
                message = N_("This amount dates from {date}. Enter a date between then and today.")
                since = format_short_date(row.decided_on or self._today(unit))
                raise ValidationError({"given_up_on": UserError(message, date=since)})

            amount = format_money(row.awaited, row.currency)
            unit.label(N_("“{title}”: {amount} no longer awaited"), title=row.title, amount=amount)
            set_given_up(unit, row.id, row.given_up + row.awaited, announce_correction_date(unit, given_up_on))
            unit.touch(unit.get(Grant, row.id))
            return row.id

    def await_remainder(self, grant_id: int) -> None:
        """Await again what was given up of a grant, as if it never had been, or from the first open day."""
        with self._store.write() as unit:
            row = load_grant(unit.session, grant_id)
            if row.given_up_on is None:
                return

            amount = format_money(row.given_up, row.currency)
            unit.label(N_("“{title}”: {amount} awaited again"), title=row.title, amount=amount)
            set_given_up(unit, row.id, ZERO, announce_correction_date(unit, row.given_up_on))
            unit.touch(unit.get(Grant, row.id))

    def correct_payment(self, command: CorrectGrantPayment) -> int:
        """Change the amount, date or grant of a payment, and return the id of its new row. Raises ``UserError``."""
        with self._store.write() as unit:
            amount = format_money(command.amount, load_currency(unit.session))
            unit.label(N_("Grant payment of {amount} corrected"), amount=amount)
            payments.correct_payment(unit, command)

            key = (command.transaction_id, command.grant_id)
            rows = queries.load_grant_income(unit.session)
            return next((row.id for row in rows if (row.transaction_id, row.grant_id) == key), 0)

    def remove_payment(self, payment: GrantPaymentRow) -> None:
        """Take a payment out of the ledger. Raises ``UserError``."""
        amount = format_money(payment.amount, payment.currency)
        with self._store.write(N_("Grant payment of {amount} deleted"), amount=amount) as unit:
            payments.withdraw_payment(unit, payment.transaction_id, payment.grant_id)

    def attach_files(self, grant_id: int, paths: Sequence[Path], progress: Progress | None = None) -> None:
        """Read files from disk and attach all or none of them to a grant.

        Raises ``UserError`` or ``InfrastructureError``, and can be cancelled.
        """
        self.attach_contents(grant_id, [(path.name, read_paper_file(path, progress)) for path in paths])

    def attach_contents(self, grant_id: int, files: Sequence[tuple[str, bytes]]) -> None:
        """Attach (name, content) pairs to a grant, skipping those that it has. Raises ``UserError`` if none is new."""
        with self._store.write() as unit:
            row = load_grant(unit.session, grant_id)
            unit.label(N_("“{title}”: files added"), title=row.title)

            names = {}
            for name, content in files:
                digest = store_attachment(unit.session, content, file_name=name, media_type=guess_media_type(name))
                names[digest] = name
            known_digests = {file.digest for file in row.files}
            if names and names.keys() <= known_digests:
                raise UserError(N_("“{file}” is already attached to this grant."), file=next(iter(names.values())))

            for digest, name in names.items():
                if digest not in known_digests:
                    unit.add(GrantFile(grant_id=row.id, name=name, digest=digest, added_on=self._today(unit)))

    def file_content(self, file_id: int) -> bytes:
        """Return the content of a file attached to a grant."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(GrantFile, file_id).digest)

    def remove_file(self, file_id: int) -> None:
        """Remove a file from a grant."""
        with self._store.write() as unit:
            file = unit.get(GrantFile, file_id)
            unit.label(N_("“{file}” removed from the grant"), file=file.name)
            unit.delete(file)


def _get_or_create_funder(unit: WriteUnit, name: str) -> Funder:
    """Return the funder with a name, whatever its case and accents; create it if it is missing."""
    for funder in unit.session.scalars(select(Funder).order_by(Funder.id)).all():
        if name_key(funder.name) == name_key(name):
            return funder
    return unit.add(Funder(name=name))


def _check_amounts_and_dates(unit: WriteUnit, command: SaveGrant) -> None:
    """Raise ``ValidationError`` for an amount that does not suit the currency, or a fact dated in the future."""
    check_field_amount(unit, "asked", command.asked or ZERO)
    check_field_amount(unit, "granted", command.granted or ZERO)

    for field, day in (("decided_on", command.decided_on), ("reported_on", command.reported_on)):
        if day is not None and day > load_today(unit):
            raise ValidationError({field: UserError(N_("This date is in the future. Check it."))})


def _check_years_can_change(unit: WriteUnit, row: GrantRow, command: SaveGrant) -> None:
    """Raise ``ValidationError`` if the years change although the ledger has locked what each one is owed."""
    if (command.year_from, command.year_to or command.year_from) == (row.year_from, row.year_to):
        return

    open_on = load_first_unlocked_date(unit.session)
    if any(receivable.called_on < open_on for receivable in load_grant_receivables(unit, row.id)):
        message = N_("The funder’s answer is in a locked period. Unlock it before you change the years.")
        raise ValidationError({"year_from": UserError(message)})


def _check_covers_payments(row: GrantRow, command: SaveGrant) -> None:
    """Raise ``ValidationError`` if a change would leave less money granted than was received."""
    if row.received and command.aid is AidType.IN_KIND:
        raise ValidationError({"aid": UserError(_HAS_PAYMENTS)})

    if command.granted != row.granted and (command.granted or ZERO) < row.received:
        message = N_("You already received {amount}. Correct this amount, or correct the payments first.")
        raise ValidationError({"granted": UserError(message, amount=format_money(row.received, row.currency))})
