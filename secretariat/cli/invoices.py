"""Commands on invoices: invoices list, issue, credit, print, penalty."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.money import EUR, currency
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_saved, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, group
from secretariat.cli.dues import due_called
from secretariat.dues.commands import CreditInvoice, IssueInvoices
from secretariat.dues.rules.invoices import RECOVERY_FEE, Taxation, late_penalty

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.dues.rows.invoices import InvoiceRow

_RATE = re.compile(r"[0-9]{1,2}([.,][0-9]{1,3})?")


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    invoices = group(commands, "invoices", _("invoices and credit notes"))
    listing = command(invoices, "list", list_invoices, _("all of them, in the order of their issue"), has_json=True)
    listing.add_argument("--year", type=calendar_year, metavar="Y")
    issuing = command(invoices, "issue", issue, _("give dues their invoices, dated today"), has_json=True)
    issuing.add_argument("references", nargs="+", metavar="COT-…")
    issuing.add_argument("--tax", choices=[each.value for each in Taxation], help=_("that of the last one by default"))
    issuing.add_argument("--order", default="", metavar="TEXT", help=_("Member’s order number"))
    crediting = command(invoices, "credit", credit, _("cancel an invoice by a credit note"), has_json=True)
    crediting.add_argument("--reason", required=True, metavar="TEXT")
    printing = command(invoices, "print", print_invoice, _("write an invoice or a credit note as a PDF"))
    charging = command(invoices, "penalty", penalty, _("work out what being late costs today; nothing is recorded"))
    charging.add_argument("--rate", required=True, metavar="R", help=_("the yearly rate, in hundredths"))
    for each in (printing, charging):
        each.add_argument("--json", action="store_true")
    for each in (crediting, printing, charging):
        each.add_argument("number", metavar="FAC-…")
    printing.add_argument("target", metavar="TARGET.pdf")
    printing.add_argument("--updated", action="store_true", help=_("with the payments received since it was issued"))


def list_invoices(context: CommandContext, arguments: Any) -> None:
    """``invoices list``."""
    rows = context.app.dues.invoices().rows
    _say(context.app, [row.id for row in rows if arguments.year in (None, row.issued_on.year)], arguments)


def issue(context: CommandContext, arguments: Any) -> None:
    """``invoices issue``: a due that has its invoice keeps it."""
    from secretariat.dues.phrases.invoices import unaddressed_text

    app = context.app
    dues = [due_called(app, reference) for reference in arguments.references]
    due_ids = tuple(due.id for due in dues)
    taxation = arguments.tax or next((row.taxation for row in reversed(app.dues.invoices().rows)), None)
    if taxation is None:
        raise Refusal(N_("Say with --tax how dues are taxed: your accountant knows."))
    command = IssueInvoices(due_ids=due_ids, taxation=Taxation(taxation), order_reference=arguments.order)
    _say(app, app.dues.issue_invoices(command), arguments)
    if said := unaddressed_text(dues, app.dues.invoices(), command.taxation):
        complain(said)


def credit(context: CommandContext, arguments: Any) -> None:
    """``invoices credit``."""
    command = CreditInvoice(id=_invoice(context.app, arguments.number).id, reason=arguments.reason)
    _say(context.app, (context.app.dues.credit_invoice(command),), arguments)


def print_invoice(context: CommandContext, arguments: Any) -> None:
    """``invoices print``."""
    target = document(arguments.target, ending=".pdf")
    invoice = _invoice(context.app, arguments.number)
    context.app.dues_letters.write_invoice(invoice.id, target, ConsoleProgress(), is_updated=arguments.updated)
    say_saved(target, as_json=arguments.json)


def penalty(context: CommandContext, arguments: Any) -> None:
    """``invoices penalty``: on what is left of an invoice, since its day."""
    app, invoice = context.app, _invoice(context.app, arguments.number)
    if not _RATE.fullmatch(arguments.rate):
        raise Refusal(N_("Type the rate as a number, for example 12.15."))
    (due,) = (each for each in app.dues.dues_of(invoice.party_id) if each.id == invoice.due_id)
    if not (invoice.stands and due.balance > 0 and (days := (app.today - invoice.due_on).days) > 0):
        raise Refusal(N_("Nothing is late of {number}."), number=invoice.number)
    unit = currency(app.dues.invoices().currency)
    amount = late_penalty(due.balance, Decimal(arguments.rate.replace(",", ".")), days, unit)
    if arguments.json:
        say_json({"owed": due.balance, "days": days, "penalty": amount, "fee": RECOVERY_FEE if unit is EUR else None})
        return
    say(
        _(
            "Penalty on {owed} since {day}: {amount}",
            owed=money(due.balance, unit),
            day=short_date(invoice.due_on),
            amount=money(amount, unit),
        )
    )
    if unit is EUR:
        say(_("A professional also owes {amount} for the costs of recovery.", amount=money(RECOVERY_FEE, unit)))


def _invoice(app: Application, number: str) -> InvoiceRow:
    found = next((row for row in app.dues.invoices().rows if row.number == number.strip().upper()), None)
    if found is None:
        raise NotFound(N_("No invoice has the number “{number}”: look at “invoices list”."), number=number)
    return found


def _say(app: Application, ids: Sequence[int], arguments: Any) -> None:
    book, wanted = app.dues.invoices(), set(ids)
    rows = [row for row in book.rows if row.id in wanted]
    if arguments.json:
        say_rows(
            rows,
            "number issued_on due_on name taxation net tax total order=order_reference cancels cancelled_by reason",
        )
        return
    say_table(
        (pgettext("books", "Voucher"), _("Date"), _("Member"), _("Total"), pgettext("books", "Cancels")),
        [
            (
                row.number,
                short_date(row.issued_on),
                row.name,
                money(-row.total if row.cancels else row.total, book.currency),
                row.cancels,
            )
            for row in rows
        ],
    )
