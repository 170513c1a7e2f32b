"""Commands on payments: payments list, share, assign, bank, cancel, refund."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import NotFound
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.money import currency, parse_amount
from secretariat.cli.console import say, say_rows, say_table
from secretariat.cli.context import CommandContext, command, group
from secretariat.cli.dues import due_called, member_numbered
from secretariat.dues.commands import AssignPayment, BankCheque, CancelPayment, RefundCredit, SharePayment
from secretariat.dues.rows import PaymentRow
from secretariat.dues.rules import Ending, allocate

if TYPE_CHECKING:
    from secretariat.application import Application

_KEYS = (
    "number paid_on member=member_number name amount method cheque_number bank reference dues=allocated_to credit "
    "kept_until slip cancelled_on cancel_reason ending received"
)


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    payments = group(commands, "payments", _("money received, and where it went"))
    command(payments, "list", list_payments, _("the payments, the latest first"), has_json=True)
    sharing = command(payments, "share", share, _("give what a payment has left to dues, of any member"))
    assigning = command(payments, "assign", assign, _("put a payment under the member whose it is"))
    banking = command(payments, "bank", bank, _("note that a cheque went to the bank without a slip of ours"))
    cancelling = command(payments, "cancel", cancel, _("cancel a payment: its dues are owed again"))
    refunding = command(payments, "refund", refund, _("note that credit of a payment was paid back by transfer"))
    for each in (sharing, assigning, banking, cancelling, refunding):
        each.add_argument("number", metavar="PAI-…")
        each.add_argument("--json", action="store_true")
    sharing.add_argument("references", nargs="+", metavar="COT-…")
    assigning.add_argument("member", metavar=_("MEMBER"))
    cancelling.add_argument("--reason", required=True, metavar="TEXT")
    cancelling.add_argument("--ending", choices=[each.value for each in Ending], help=_("unless it was a mistake"))
    refunding.add_argument("amount", metavar=_("AMOUNT"))
    for each in (banking, cancelling, refunding):
        each.add_argument("--on", metavar=_("DATE"), default="")


def list_payments(context: CommandContext, arguments: Any) -> None:
    """``payments list``."""
    rows, code = context.app.dues.payments(), context.app.association.sheet().currency
    if arguments.json:
        say_rows(rows, _KEYS)
        return
    fates = (_("Cancelled") if row.cancelled_on else row.allocated_to for row in rows)
    say_table(
        (_("Receipt n°"), _("Date"), _("Member"), _("Amount"), _("Allocated to")),
        [(row.number, short_date(row.paid_on), row.name, money(row.amount, code), next(fates)) for row in rows],
    )


def share(context: CommandContext, arguments: Any) -> None:
    """``payments share``: the oldest of these dues are paid first."""
    app, row = context.app, payment_numbered(context.app, arguments.number)
    owing = {due_called(app, reference).party_id for reference in arguments.references}
    dues = [due for party_id in owing for due in app.dues.payment_draft(party_id).dues]
    charges = [due.charge for due in dues if due.reference in arguments.references]
    parts = allocate(row.credit, charges).parts
    app.dues.share_payment(SharePayment(id=row.id, version=row.version, allocation=parts))
    _say(app, arguments)


def assign(context: CommandContext, arguments: Any) -> None:
    """``payments assign``."""
    app, row = context.app, payment_numbered(context.app, arguments.number)
    party_id = member_numbered(app, arguments.member)
    app.dues.assign_payment(AssignPayment(id=row.id, version=row.version, party_id=party_id))
    _say(app, arguments)


def bank(context: CommandContext, arguments: Any) -> None:
    """``payments bank``."""
    app, row = context.app, payment_numbered(context.app, arguments.number)
    on = parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else app.today
    app.dues.bank_cheque(BankCheque(id=row.id, version=row.version, banked_on=on))
    _say(app, arguments)


def cancel(context: CommandContext, arguments: Any) -> None:
    """``payments cancel``."""
    app, row = context.app, payment_numbered(context.app, arguments.number)
    on = parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else None
    told = {"reason": arguments.reason, "ended_on": on, "ending": arguments.ending and Ending(arguments.ending)}
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, **told))
    _say(app, arguments, _("Payment {number} cancelled", number=row.number))


def refund(context: CommandContext, arguments: Any) -> None:
    """``payments refund``."""
    app, row = context.app, payment_numbered(context.app, arguments.number)
    on = parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else app.today
    amount = parse_amount(arguments.amount, currency(app.association.sheet().currency))
    app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=amount, refunded_on=on))
    _say(app, arguments)


def payment_numbered(app: Application, number: str) -> PaymentRow:
    """The payment of a number. Raises ``NotFound``."""
    found = next((row for row in app.dues.payments() if row.number == number), None)
    if found is None:
        raise NotFound(N_("No payment has the number “{number}”: look at “payments list”."), number=number)
    return found


def _say(app: Application, arguments: Any, done: str = "") -> None:
    """The payment as it now is: where it went, unless something else was ``done``."""
    row, code = payment_numbered(app, arguments.number), app.association.sheet().currency
    if arguments.json:
        say_rows([row], _KEYS)
        return
    say(
        done
        or _(
            "{number} went to {references}; {credit} kept as credit.",
            number=row.number,
            references=row.allocated_to or "—",
            credit=money(row.credit, code),
        )
    )
