"""Provide the grants service, with one method per user action."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.grants import queries
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveGrant,
    SaveGrantInstalment,
    SetGrantStepDates,
)
from secretariat.features.grants.models import Grant, GrantFile, GrantStep
from secretariat.features.grants.mutations import (
    check_amounts,
    check_not_duplicate_instalment,
    copy_expense_shares,
    get_or_create_action,
    get_or_create_funder,
)
from secretariat.features.grants.queries import grant_details
from secretariat.features.grants.rows import GrantDeadline, GrantDetail, GrantRow, GrantsOverview, GrantStepRow
from secretariat.features.grants.rules import AHEAD_DAYS, GrantStepKind
from secretariat.features.grants.rules.dossier_documents_and_questions import QUESTIONS
from secretariat.features.grants.service.dossier_files_and_answers import GrantDossierActions
from secretariat.features.grants.service.expenses import ExpenseActions


class GrantsService(GrantDossierActions, ExpenseActions):
    """Manage grants from application to final payment.

    Every action may fail because a record was deleted or changed by another user.
    """

    received_in = query_method(queries.load_received_instalments)

    def overview(self) -> GrantsOverview:
        """Load all grants with the yearly totals, unlinked bank lines, and names of funders and actions."""
        with self._store.read() as unit:
            return queries.load_grants_overview(unit.session, self._today(unit))

    def detail(self, subsidy_id: int) -> GrantDetail:
        """Load one grant with its expenses, files and answers."""
        with self._store.read() as unit:
            return grant_details.load_grant_detail(unit.session, subsidy_id, self._today(unit))

    def deadlines(self, days: int = AHEAD_DAYS) -> tuple[GrantDeadline, ...]:
        """Load the grant deadlines that are overdue or due within ``days``."""
        with self._store.read() as unit:
            return queries.load_grant_deadlines(unit.session, self._today(unit), days)

    def save_grant(self, command: SaveGrant) -> int:
        """Create or update a grant application and return its id.

        Raises ``ValidationError`` or ``GrantSettledError``.
        """
        with self._store.write("") as unit:
            check_amounts(unit, command, "asked")
            if command.id is not None:
                self._load_editable_row(unit, command.id)
            saved = unit.save(
                Grant,
                command.id,
                command,
                funder_id=get_or_create_funder(unit, command.funder).id,
                action_id=get_or_create_action(unit, command.action).id,
                year_to=command.year_to or command.year_from,
            )
            unit.label(N_("Subsidy “{title}” recorded"), title=self._load_row(unit, saved.id).title)
            return saved.id

    def renew_grant(self, subsidy_id: int) -> int:
        """Copy a grant application, with its answers and expense shares, to the following years.

        Returns the id of the new grant.
        """
        with self._store.write("") as unit:
            old = unit.get(Grant, subsidy_id)
            identity = {"funder_id": old.funder_id, "action_id": old.action_id, "year_from": old.year_to + 1}
            if unit.session.scalar(select(Grant.id).filter_by(**identity).limit(1)):
                raise UserError(
                    N_("This request is there already for {year}: open it in the list."), year=str(old.year_to + 1)
                )
            question_keys = {question.key for question in QUESTIONS[GrantStepKind.REQUEST] if not question.is_lasting}
            new = unit.add(
                Grant(
                    **identity,
                    year_to=2 * old.year_to + 1 - old.year_from,
                    aid=old.aid,
                    asked=old.asked,
                    answers={key: text for key, text in old.answers.items() if key in question_keys},
                )
            )
            copy_expense_shares(unit, new, old.year_to)
            unit.label(N_("Subsidy “{title}” recorded"), title=self._load_row(unit, new.id).title)
            return new.id

    def remove_grant(self, subsidy_id: int) -> None:
        """Delete a grant with its steps and files, keeping the expenses.

        Raises ``UserError`` if a payment was received.
        """
        with self._store.write("") as unit:
            row = self._load_row(unit, subsidy_id)
            if row.received:
                raise UserError(N_("Money came for this subsidy: remove its payments first."))
            unit.label(N_("Subsidy “{title}” deleted"), title=row.title)
            for kind in (GrantStep, GrantFile):
                for record in unit.session.scalars(select(kind).filter_by(subsidy_id=row.id)).all():
                    unit.delete(record)
            unit.delete(unit.get(Grant, row.id))

    def set_step_dates(self, command: SetGrantStepDates) -> None:
        """Set the due and sending dates of the application or the financial report.

        Clearing the sending date reopens the step. Raises ``ValidationError``.
        """
        with self._store.write("") as unit:
            row = self._load_row(unit, command.subsidy_id)
            if command.kind is GrantStepKind.REPORT:
                _check_granted(row)
            self._save_step_dates(unit, row, command.kind, command)

    def record_decision(self, command: RecordGrantDecision) -> None:
        """Record the funder's decision on a grant. Raises ``ValidationError`` or ``GrantSettledError``."""
        with self._store.write("") as unit:
            row = self._load_row(unit, command.subsidy_id)
            if row.granted:
                self._load_editable_row(unit, row.id)
            if not command.granted and (row.instalments or row.step(GrantStepKind.REPORT).done_on):
                raise _build_field_error(
                    "granted", N_("Payments or an account were noted for this subsidy: remove them first.")
                )
            check_amounts(unit, command, "granted")
            if command.granted and command.granted != row.granted and command.granted < row.received:
                raise _build_field_error(
                    "granted",
                    N_("{amount} came already: correct this amount, or the payments first."),
                    amount=format_money(row.received, row.currency),
                )
            grant = self._save_step_dates(unit, row, GrantStepKind.DECISION, command)
            grant.granted, grant.refusal = command.granted, command.refusal

    def record_agreement(self, command: RecordGrantAgreement) -> None:
        """Record the dates and terms of a grant agreement. Raises ``ValidationError`` or ``GrantSettledError``."""
        with self._store.write("") as unit:
            row = self._load_editable_row(unit, command.subsidy_id)
            if command.done_on:
                _check_granted(row)
            check_amounts(unit, command, "volunteering")
            grant = self._save_step_dates(unit, row, GrantStepKind.CONVENTION, command)
            grant.reference, grant.volunteering = command.reference, command.volunteering
            grant.cap_percent, grant.gap_percent = command.cap_percent, command.gap_percent

    def _save_step_dates(
        self,
        unit: WriteUnit,
        row: GrantRow,
        kind: GrantStepKind,
        command: SetGrantStepDates | RecordGrantDecision | RecordGrantAgreement,
    ) -> Grant:
        grant = unit.load(Grant, row.id, command.version)
        previous_step = GrantStepKind.REQUEST if kind is GrantStepKind.DECISION else GrantStepKind.DECISION
        _check_step_date(row, command.done_on, None if kind is GrantStepKind.REQUEST else previous_step)
        step_id = row.step(kind).id
        step = unit.get(GrantStep, step_id) if step_id else GrantStep(subsidy_id=row.id, kind=kind)
        step.due_on, step.done_on = command.due_on, command.done_on
        unit.add(step)
        unit.touch(grant)
        unit.label(N_("“{title}”: step “{step}” recorded"), title=row.title, step=_(kind.label))
        return grant

    def save_instalment(self, command: SaveGrantInstalment) -> int:
        """Save an expected or received grant payment and return the id of its step.

        Raises ``ValidationError``, or ``UserError`` if it looks like a duplicate or nothing is granted yet.
        """
        with self._store.write("") as unit:
            grant = unit.get(Grant, command.subsidy_id)
            unit.touch(grant)  # locks the grant against concurrent payments
            row = self._load_row(unit, grant.id)
            _check_granted(row)
            check_amounts(unit, command, "amount")
            existing = next((instalment for instalment in row.instalments if instalment.id == command.id), None)
            others = [instalment for instalment in row.instalments if instalment is not existing]
            if command.id is not None and existing is None:
                raise UserError(N_("This payment is no longer there: look at the subsidy again."))
            if command.kind is GrantStepKind.BALANCE and any(instalment.kind is command.kind for instalment in others):
                raise _build_field_error(
                    "kind", N_("There is a last payment already: change that one, or note an advance.")
                )
            amount, done_on = command.amount, command.done_on
            if command.line_id is None:
                _check_step_date(row, done_on, GrantStepKind.DECISION)
            else:
                available_ids = {unlinked.id for unlinked in queries.load_unlinked_grant_lines(unit.session)} | {
                    existing.line_id if existing else None
                }
                if command.line_id not in available_ids:
                    raise _build_field_error(
                        "line_id", N_("This line is no grant, or pays something else: choose another.")
                    )
                line = queries.load_grant_bank_lines(unit.session)[command.line_id]
                amount, done_on = line.amount, line.on
            assert amount is not None
            remaining = row.amount - sum(instalment.amount or 0 for instalment in others if instalment.done_on)
            if amount > remaining:
                raise _build_field_error(
                    "amount" if command.line_id is None else "line_id",
                    N_("Only {left} are left to receive: correct this, or the amount granted."),
                    left=format_money(remaining, row.currency),
                )
            if not command.is_another:
                check_not_duplicate_instalment(
                    row,
                    GrantStepRow(
                        id=command.id, kind=command.kind, amount=amount, done_on=done_on, line_id=command.line_id
                    ),
                )
            unit.label(
                N_("“{title}”: payment of {amount} recorded"),
                title=row.title,
                amount=format_money(amount, row.currency),
            )
            typed_on = None if command.line_id else done_on
            step = unit.save(GrantStep, command.id, command, amount=amount, done_on=typed_on)
            if command.kind is GrantStepKind.BALANCE:
                unit.session.info["given_up"] = row.amount - self._load_row(unit, grant.id).funding, row.currency
            return step.id

    def remove_instalment(self, step_id: int) -> None:
        """Delete a grant payment. Its bank line stays categorised as a grant."""
        with self._store.write("") as unit:
            step = unit.get(GrantStep, step_id)
            unit.label(N_("“{title}”: payment removed"), title=self._load_row(unit, step.subsidy_id).title)
            unit.delete(step)


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


def _check_granted(row: GrantRow) -> None:
    if not row.granted:
        raise UserError(N_("Nothing is granted yet: first note the decision of the funder."))


def _check_step_date(row: GrantRow, done_on: date | None, after: GrantStepKind | None) -> None:
    if done_on is not None and done_on > row.today:
        raise _build_field_error("done_on", N_("This day is still to come: type it as the day that is expected."))
    if done_on and after and (earliest := row.step(after).done_on) and done_on < earliest:
        raise _build_field_error(
            "done_on",
            N_("This is before the step “{step}”, of {day}: correct one of the two days."),
            step=_(after.label),
            day=format_short_date(earliest),
        )
