"""Define the ``payments`` subcommands."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from datetime import date
from typing import TYPE_CHECKING

from secretariat.cli.arguments import parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.money import get_currency, parse_amount
from secretariat.features.dues.cli.dues import find_due_by_reference
from secretariat.features.dues.commands import (
    AllocatePaymentCredit,
    CancelPayment,
    EditPayment,
    GiveCredit,
    RecordChequeDeposit,
    RefundCredit,
)
from secretariat.features.dues.rows.payment_lines import list_payment_lines
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.settlement import split_payment
from secretariat.features.dues.text.payment_phrases import describe_payment_parts
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, PaymentReversal
from secretariat.features.members.cli import find_member_id
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application

_JSON_KEYS = (
    "number paid_on member=member_number name amount method cheque_number bank reference dues=allocated_to credit "
    "kept_until slip=deposit_slip cancelled_on cancel_reason ending received gift means=means_name "
    "payer=payer_name"
)


def add_commands(commands: Subparsers) -> None:
    """Register the ``payments`` subcommands."""
    payments = add_command_group(commands, "payments", _("manage payments received"))
    add_command(payments, "list", list_payments, _("list the payments, newest first"), has_json=True)
    share_parser = add_command(payments, "share", allocate_payment, _("allocate the rest of a payment to dues"))
    assign_parser = add_command(payments, "assign", assign_payment, _("move a payment to another member"))
    edit_parser = add_command(payments, "edit", edit_payment, _("correct a payment, even if deposited or matched"))
    _add_edit_options(edit_parser)
    bank_parser = add_command(payments, "bank", record_cheque_deposit, _("mark a cheque as deposited, without a slip"))
    cancel_parser = add_command(payments, "cancel", cancel_payment, _("cancel a payment: its dues are owed again"))
    refund_parser = add_command(
        payments, "refund", record_credit_refund, _("record the refund of a credit by transfer")
    )
    give_parser = add_command(payments, "give", give_credit, _("turn the credit of a payment into a gift"))

    # The payment's number is added first, so that it precedes the other positional arguments.
    for parser in (share_parser, assign_parser, edit_parser, bank_parser, cancel_parser, refund_parser, give_parser):
        parser.add_argument("number", metavar="PAI-…")
        parser.add_argument("--json", action="store_true")

    share_parser.add_argument("references", nargs="+", metavar="COT-…")
    assign_parser.add_argument("member", metavar=_("MEMBER"))
    cancel_parser.add_argument("--reason", required=True, metavar="TEXT")
    cancel_parser.add_argument(
        "--ending", choices=[ending.value for ending in PaymentReversal], help=_("unless it was a mistake")
    )
    cancel_parser.add_argument("--fee", default="", metavar=_("AMOUNT"), help=_("what the bank charged if it bounced"))
    refund_parser.add_argument("amount", metavar=_("AMOUNT"))
    for parser in (bank_parser, cancel_parser, refund_parser, give_parser):
        parser.add_argument("--on", metavar=_("DATE"), default="")


def _add_edit_options(parser: ArgumentParser) -> None:
    parser.add_argument("--amount", metavar=_("AMOUNT"))
    parser.add_argument("--date", metavar=_("DATE"))
    parser.add_argument("--payer", metavar=_("NAME"), help=_("the name on the cheque or the transfer"))
    parser.add_argument("--member", metavar=_("MEMBER"))
    parser.add_argument(
        "--year", type=parse_year_argument, metavar="Y", help=_("the year in which the season paid starts")
    )
    parser.add_argument("--method", choices=[method.value for method in PaymentMethod])
    parser.add_argument("--cheque", metavar=_("NUMBER"), help=_("the cheque number"))


def list_payments(context: CommandContext, arguments: Namespace) -> None:
    """Print the payments, newest first, with the dues that they settle."""
    rows = context.app.dues.payments()
    currency_code = context.app.association.detail().currency
    if arguments.json:
        echo_json_rows(rows, _JSON_KEYS)
        return

    echo_table(
        (_("Receipt number"), _("Date"), _("Member"), _("Amount"), _("Allocated to")),
        [
            (
                row.number,
                format_short_date(row.paid_on),
                row.name,
                format_money(row.amount, currency_code),
                _("Cancelled") if row.cancelled_on else _format_parts(row, currency_code),
            )
            for row in list_payment_lines(rows)
        ],
    )


def allocate_payment(context: CommandContext, arguments: Namespace) -> None:
    """Allocate a payment's remaining credit to the given dues, oldest first."""
    from secretariat.features.dues.queries.other_debts import build_charge  # « --help » must not load the database

    app = context.app
    row = find_payment_by_number(context.app, arguments.number)

    # A reference names either a debt that is not a due, such as a place or a sale, or a due.
    others = {debt.reference: debt for debt in app.dues.other_debts() if debt.reference in arguments.references}
    debtor_ids = {find_due_by_reference(app, text).party_id for text in arguments.references if text not in others}
    dues = [due for party_id in debtor_ids for due in app.dues.payment_draft(party_id).dues]
    charges = [due.charge for due in dues if due.reference in arguments.references]

    parts = split_payment(row.credit, [*charges, *map(build_charge, others.values())]).parts
    app.dues.allocate_payment_credit(AllocatePaymentCredit(id=row.id, version=row.version, allocation=parts))
    _echo_payment(app, arguments.number, as_json=arguments.json)


def assign_payment(context: CommandContext, arguments: Namespace) -> None:
    """Attribute a payment to the given member."""
    app = context.app
    row = find_payment_by_number(context.app, arguments.number)
    party_id = find_member_id(app, arguments.member)
    app.dues.edit_payment(EditPayment(id=row.id, version=row.version, party_id=party_id))
    _echo_payment(app, arguments.number, as_json=arguments.json)


def edit_payment(context: CommandContext, arguments: Namespace) -> None:
    """Correct the given values of a payment, and leave the others."""
    app = context.app
    row = find_payment_by_number(app, arguments.number)
    currency = get_currency(app.association.detail().currency)
    command = EditPayment(
        id=row.id,
        version=row.version,
        amount=parse_amount(arguments.amount, currency) if arguments.amount else None,
        paid_on=parse_date(arguments.date, DateTense.PAST, app.today) if arguments.date else None,
        method=arguments.method or (PaymentMethod.CHEQUE if arguments.cheque else None),
        cheque_number=arguments.cheque,
        payer_name=arguments.payer,
        party_id=find_member_id(app, arguments.member) if arguments.member else None,
        year=arguments.year,
    )

    # A locked payment is replaced by one with another number.
    (corrected,) = app.dues.payments(ids=[app.dues.edit_payment(command)])
    _echo_payment(app, corrected.number, as_json=arguments.json)


def record_cheque_deposit(context: CommandContext, arguments: Namespace) -> None:
    """Record that a cheque was deposited without a deposit slip from this program."""
    app = context.app
    row = find_payment_by_number(context.app, arguments.number)
    banked_on = parse_on_option(app, arguments.on)
    app.dues.mark_cheque_deposited(RecordChequeDeposit(id=row.id, version=row.version, banked_on=banked_on))
    _echo_payment(app, arguments.number, as_json=arguments.json)


def cancel_payment(context: CommandContext, arguments: Namespace) -> None:
    """Cancel a payment, so that its dues are owed again."""
    app = context.app
    row = find_payment_by_number(context.app, arguments.number)
    ended_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None
    fee = parse_amount(arguments.fee, get_currency(app.association.detail().currency)) if arguments.fee else ZERO

    command = CancelPayment(
        id=row.id,
        version=row.version,
        reason=arguments.reason,
        ended_on=ended_on,
        ending=PaymentReversal(arguments.ending) if arguments.ending else None,
        fee=fee,
    )
    app.dues.cancel_payment(command)
    message = _("Payment {number} cancelled", number=row.number)
    _echo_payment(app, arguments.number, as_json=arguments.json, message=message)


def record_credit_refund(context: CommandContext, arguments: Namespace) -> None:
    """Record that part or all of a payment's credit was refunded."""
    app = context.app
    row = find_payment_by_number(context.app, arguments.number)
    refunded_on = parse_on_option(app, arguments.on)
    amount = parse_amount(arguments.amount, get_currency(app.association.detail().currency))
    app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=amount, refunded_on=refunded_on))
    _echo_payment(app, arguments.number, as_json=arguments.json)


def give_credit(context: CommandContext, arguments: Namespace) -> None:
    """Turn all of a payment's credit into a gift. Raises ``NotFoundError`` if it has no credit."""
    app = context.app
    row = find_payment_by_number(context.app, arguments.number)
    if not row.credit:
        raise NotFoundError(N_("Payment {number} is already fully used."), number=row.number)
    given_on = parse_on_option(app, arguments.on)
    app.dues.give_credit(GiveCredit(id=row.id, version=row.version, amount=row.credit, given_on=given_on))
    _echo_payment(app, arguments.number, as_json=arguments.json)


def parse_on_option(app: Application, text: str) -> date:
    """Parse the value of an ``--on`` option, which is today if empty."""
    return parse_date(text, DateTense.PAST, app.today) if text else app.today


def _format_parts(row: PaymentRow, currency_code: str) -> str:
    if row.refunded_payment_id is not None:
        return join_details(pgettext("payment", "Refund"), row.allocated_to)
    return ", ".join(describe_payment_parts(row, currency_code, with_references=True))


def find_payment_by_number(app: Application, number: str) -> PaymentRow:
    """Return the payment with this number. Raises ``NotFoundError`` if there is none."""
    payment = next((row for row in app.dues.payments() if row.number == number), None)
    if payment is None:
        raise NotFoundError(N_("No payment has the number “{number}”. See “payments list”."), number=number)
    return payment


def _echo_payment(app: Application, number: str, *, as_json: bool, message: str = "") -> None:
    """Print the payment's current allocation, or ``message`` if given."""
    row = find_payment_by_number(app, number)
    currency_code = app.association.detail().currency
    if as_json:
        echo_json_rows([row], _JSON_KEYS)
    elif message:
        echo(message)
    else:
        echo(
            _(
                "{number} is allocated to {references}. Credit left: {credit}.",
                number=row.number,
                references=_format_parts(row, currency_code) or "—",
                credit=format_money(row.credit, currency_code),
            )
        )
