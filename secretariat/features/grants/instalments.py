"""Find, check and fill in the advances and the balance of a grant."""

from __future__ import annotations

from datetime import timedelta
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.grants.checks import build_field_error, check_step_date
from secretariat.features.grants.commands import SaveGrantInstalment
from secretariat.features.grants.models import GrantStep
from secretariat.features.grants.mutations import add_notice
from secretariat.features.grants.queries.overview import load_unlinked_income
from secretariat.features.grants.rows import GrantRow, GrantStepRow
from secretariat.features.grants.rules import ZERO, GrantStepKind


def find_instalment(row: GrantRow, step_id: int | None, transaction_id: int | None) -> GrantStepRow:
    """Return a grant's payment by its step or its transaction, else an empty one."""
    for instalment in row.instalments:
        if step_id and instalment.id == step_id:
            return instalment
        if not step_id and transaction_id and instalment.transaction_id == transaction_id:
            return instalment
    return GrantStepRow(kind=GrantStepKind.ADVANCE)


def check_instalment(
    unit: WriteUnit, row: GrantRow, command: SaveGrantInstalment, existing: GrantStepRow, left: Decimal
) -> None:
    """Raise ``UserError`` unless ``command`` may replace ``existing`` while ``left`` is still to receive."""
    unlinked_ids = {income.id for income in load_unlinked_income(unit.session)}
    allowed_ids = {existing.transaction_id} if existing.transaction_id else {None, *unlinked_ids}
    if command.id != existing.id or command.transaction_id not in allowed_ids:
        raise UserError(N_("This payment no longer exists. Open the grant again."))

    balance = row.step(GrantStepKind.BALANCE)
    if command.kind is GrantStepKind.BALANCE and balance in row.instalments and balance is not existing:
        raise build_field_error("kind", N_("A final payment already exists. Edit it, or record an advance."))

    if command.transaction_id is None:
        check_step_date(row, command.done_on, GrantStepKind.DECISION)
    elif command.done_on is None:
        raise build_field_error("done_on", N_("Enter the date received, or delete this payment."))
    else:
        check_step_date(row, command.done_on, None)

    if (command.amount or ZERO) > left:
        message = N_("Only {left} remains to be received. Correct this payment or the amount granted.")
        raise build_field_error("amount", message, left=format_money(left, row.currency))

    open_on = load_first_unlocked_date(unit.session)
    if command.done_on and command.done_on != existing.done_on and command.done_on < open_on:
        message = N_("The accounts are locked until {until}. Enter {first} or a later date.")
        until = format_short_date(open_on - timedelta(days=1))
        first = format_short_date(open_on)
        raise build_field_error("done_on", message, until=until, first=first)


def choose_given_up_with_notice(
    unit: WriteUnit, row: GrantRow, kind: GrantStepKind, existing: GrantStepRow, rest: Decimal
) -> Decimal:
    """Return how much of ``rest``, which a payment leaves unpaid, is no longer awaited, and tell the user."""
    if kind is not GrantStepKind.BALANCE:
        return ZERO if existing.kind is GrantStepKind.BALANCE else min(row.given_up, rest)

    advances = [advance for advance in row.advances if advance is not existing]
    is_final = bool(advances) and all(advance.done_on for advance in advances)
    if rest:
        if is_final:
            message = N_(
                "The remaining {amount} is no longer expected. If it will be paid, record this payment as an advance."
            )
        else:
            message = N_("{amount} is still expected. Record the advance, or correct the amount granted.")
        add_notice(unit, _(message, amount=format_money(rest, row.currency)))
    return rest if is_final else ZERO


def fill_instalment_step(unit: WriteUnit, command: SaveGrantInstalment) -> GrantStep:
    """Give the command's values to the instalment's step, or to a new one, and return it for the caller to add."""
    step = GrantStep() if command.id is None else unit.edit(GrantStep, command.id, command.version)
    step.subsidy_id = command.subsidy_id
    step.kind = command.kind
    step.due_on = command.due_on
    step.done_on = command.done_on
    step.amount = command.amount
    return step
