"""Define the payment commands: payments list, share, assign, bank, cancel, refund."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json_rows, echo_table
from secretariat.core.date_parsing_and_holidays import DateTense, parse_date
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import get_currency, parse_amount
from secretariat.features.dues.cli.dues import find_due_by_reference
from secretariat.features.dues.commands import (
    AllocatePaymentCredit,
    AssignPayment,
    CancelPayment,
    RecordChequeDeposit,
    RefundCredit,
)
from secretariat.features.dues.rows import PaymentRow
from secretariat.features.dues.rules import PaymentReversal, split_payment
from secretariat.features.members.cli import find_member_id

if TYPE_CHECKING:
    from secretariat.application import Application

_JSON_KEYS = (
    "number paid_on member=member_number name amount method cheque_number bank reference dues=allocated_to credit "
    "kept_until slip=deposit_slip cancelled_on cancel_reason ending received"
)


def add_commands(commands: Any) -> None:
    """Register the ``payments`` subcommands."""
    payments = add_command_group(commands, "payments", _("money received, and where it went"))
    add_command(payments, "list", list_payments, _("the payments, the latest first"), has_json=True)
    share_parser = add_command(
        payments, "share", allocate_payment, _("give what a payment has left to dues, of any member")
    )
    assign_parser = add_command(payments, "assign", assign_payment, _("put a payment under the member whose it is"))
    bank_parser = add_command(
        payments, "bank", record_cheque_deposit, _("note that a cheque went to the bank without a slip of ours")
    )
    cancel_parser = add_command(payments, "cancel", cancel_payment, _("cancel a payment: its dues are owed again"))
    refund_parser = add_command(
        payments, "refund", refund_credit, _("note that credit of a payment was paid back by transfer")
    )
    for parser in (share_parser, assign_parser, bank_parser, cancel_parser, refund_parser):
        parser.add_argument("number", metavar="PAI-…")
        parser.add_argument("--json", action="store_true")
    share_parser.add_argument("references", nargs="+", metavar="COT-…")
    assign_parser.add_argument("member", metavar=_("MEMBER"))
    cancel_parser.add_argument("--reason", required=True, metavar="TEXT")
    cancel_parser.add_argument(
        "--ending", choices=[ending.value for ending in PaymentReversal], help=_("unless it was a mistake")
    )
    refund_parser.add_argument("amount", metavar=_("AMOUNT"))
    for parser in (bank_parser, cancel_parser, refund_parser):
        parser.add_argument("--on", metavar=_("DATE"), default="")


def list_payments(context: CommandContext, arguments: Any) -> None:
    """Print the payments, newest first, with the dues that they settle."""
    rows, currency_code = context.app.dues.payments(), context.app.association.detail().currency
    if arguments.json:
        echo_json_rows(rows, _JSON_KEYS)
        return
    allocation_texts = (_("Cancelled") if row.cancelled_on else row.allocated_to for row in rows)
    echo_table(
        (_("Receipt n°"), _("Date"), _("Member"), _("Amount"), _("Allocated to")),
        [
            (
                row.number,
                format_short_date(row.paid_on),
                row.name,
                format_money(row.amount, currency_code),
                next(allocation_texts),
            )
            for row in rows
        ],
    )


def allocate_payment(context: CommandContext, arguments: Any) -> None:
    """Allocate a payment's remaining credit to the given dues, oldest first."""
    app, row = context.app, find_payment_by_number(context.app, arguments.number)
    debtor_ids = {find_due_by_reference(app, reference).party_id for reference in arguments.references}
    dues = [due for party_id in debtor_ids for due in app.dues.payment_draft(party_id).dues]
    charges = [due.charge for due in dues if due.reference in arguments.references]
    parts = split_payment(row.credit, charges).parts
    app.dues.allocate_payment_credit(AllocatePaymentCredit(id=row.id, version=row.version, allocation=parts))
    _echo_payment(app, arguments)


def assign_payment(context: CommandContext, arguments: Any) -> None:
    """Attribute a payment to the given member."""
    app, row = context.app, find_payment_by_number(context.app, arguments.number)
    party_id = find_member_id(app, arguments.member)
    app.dues.assign_payment(AssignPayment(id=row.id, version=row.version, party_id=party_id))
    _echo_payment(app, arguments)


def record_cheque_deposit(context: CommandContext, arguments: Any) -> None:
    """Record that a cheque was deposited without a deposit slip from this program."""
    app, row = context.app, find_payment_by_number(context.app, arguments.number)
    banked_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else app.today
    app.dues.mark_cheque_deposited(RecordChequeDeposit(id=row.id, version=row.version, banked_on=banked_on))
    _echo_payment(app, arguments)


def cancel_payment(context: CommandContext, arguments: Any) -> None:
    """Cancel a payment, so that its dues are owed again."""
    app, row = context.app, find_payment_by_number(context.app, arguments.number)
    ended_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None
    fields = {
        "reason": arguments.reason,
        "ended_on": ended_on,
        "ending": arguments.ending and PaymentReversal(arguments.ending),
    }
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, **fields))
    _echo_payment(app, arguments, _("Payment {number} cancelled", number=row.number))


def refund_credit(context: CommandContext, arguments: Any) -> None:
    """Record that part or all of a payment's credit was refunded."""
    app, row = context.app, find_payment_by_number(context.app, arguments.number)
    refunded_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else app.today
    amount = parse_amount(arguments.amount, get_currency(app.association.detail().currency))
    app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=amount, refunded_on=refunded_on))
    _echo_payment(app, arguments)


def find_payment_by_number(app: Application, number: str) -> PaymentRow:
    """Return the payment with this number, or raise a not-found error."""
    payment = next((row for row in app.dues.payments() if row.number == number), None)
    if payment is None:
        raise NotFoundError(N_("No payment has the number “{number}”: look at “payments list”."), number=number)
    return payment


def _echo_payment(app: Application, arguments: Any, message: str = "") -> None:
    """Print the payment's current allocation, or ``message`` if given."""
    row, currency_code = find_payment_by_number(app, arguments.number), app.association.detail().currency
    if arguments.json:
        echo_json_rows([row], _JSON_KEYS)
        return
    echo(
        message
        or _(
            "{number} went to {references}; {credit} kept as credit.",
            number=row.number,
            references=row.allocated_to or "—",
            credit=format_money(row.credit, currency_code),
        )
    )
