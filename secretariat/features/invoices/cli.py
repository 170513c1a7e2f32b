"""Define the invoice commands: invoices list, issue, credit, lower, print."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_document_path, parse_financial_year_argument
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import ConsoleProgress, echo_error, echo_json_rows, echo_saved, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import get_currency, parse_amount
from secretariat.features.dues.cli.dues import find_due_by_reference
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, LowerInvoice
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.invoices.service import InvoicesService
    from secretariat.features.ledger.rows.invoices import InvoiceRow


def add_commands(commands: Subparsers) -> None:
    """Register the ``invoices`` subcommands."""
    invoices = add_command_group(commands, "invoices", _("invoices and credit notes"))
    list_parser = add_command(
        invoices, "list", list_invoices, _("all of them, in the order of their issue"), has_json=True
    )
    list_parser.add_argument("--year", type=parse_financial_year_argument, metavar="Y")

    issue_parser = add_command(
        invoices, "issue", issue_invoices, _("invoice dues, places or sales, dated today"), has_json=True
    )
    issue_parser.add_argument("references", nargs="+", metavar="COT-…")
    issue_parser.add_argument(
        "--tax",
        choices=[taxation.value for taxation in Taxation],
        help=_("by default, that of the prices or of the last invoice"),
    )
    issue_parser.add_argument("--order", metavar="TEXT", help=_("Order number"))

    credit_parser = add_command(
        invoices, "credit", credit_invoice, _("cancel an invoice by a credit note"), has_json=True
    )
    credit_parser.add_argument("--reason", required=True, metavar="TEXT")
    credit_parser.add_argument("--cancel-debt", action="store_true", help=_("the amount is no longer owed"))

    lower_parser = add_command(
        invoices, "lower", lower_invoice, _("lower an invoice by a partial credit note"), has_json=True
    )
    lower_parser.add_argument("--reason", required=True, metavar="TEXT")
    lower_parser.add_argument("--amount", metavar=_("AMOUNT"), help=_("Tax included, if any."))
    lower_parser.add_argument("--place", metavar="BIL-…", help=_("the place to credit, in full without an amount"))

    print_parser = add_command(
        invoices, "print", print_invoice, _("write an invoice or a credit note as a PDF"), has_json=True
    )
    for parser in (credit_parser, lower_parser, print_parser):
        parser.add_argument("number", metavar="FAC-…")
    print_parser.add_argument("target", metavar="TARGET.pdf")
    print_parser.add_argument(
        "--updated", action="store_true", help=_("with the payments received since it was issued")
    )


def list_invoices(context: CommandContext, arguments: Namespace) -> None:
    """Print the invoices and credit notes, optionally of one financial year."""
    rows = _get_service(context.app).invoices().rows
    years = context.app.association.financial_years()
    if arguments.year:
        rows = tuple(row for row in rows if years.find(row.issued_on) == years.get(arguments.year))
    _echo_invoices(context.app, [row.id for row in rows], arguments)


def issue_invoices(context: CommandContext, arguments: Namespace) -> None:
    """Issue invoices for the given receivables. One that is already invoiced keeps its invoice.

    Raises ``UserError`` if no tax is given and no earlier invoice suggests one.
    """
    from secretariat.features.invoices.text import format_undeliverable_invoice_warning

    app = context.app
    service = _get_service(app)
    references = zip(arguments.references, service.find_receivable_ids(arguments.references), strict=True)
    due_ids = tuple(id_ or find_due_by_reference(app, text).id for text, id_ in references)

    debts = service.debts(due_ids)
    book = service.invoices([debt.party_id for debt in debts])
    taxation = arguments.tax or book.propose_taxation(debts)
    if taxation is None:
        raise UserError(N_("Say with --tax which tax applies: your accountant knows."))
    if not (book.seller.iban or book.rows):
        echo_error(_("The association’s IBAN is missing. Without it, invoices offer only payment by cheque."))

    command = IssueInvoices(due_ids=due_ids, taxation=Taxation(taxation), order_reference=arguments.order)
    _echo_invoices(app, service.issue_invoices(command), arguments)
    if warning := format_undeliverable_invoice_warning(debts, book, command.taxation):
        echo_error(warning)


def credit_invoice(context: CommandContext, arguments: Namespace) -> None:
    """Cancel an invoice with a credit note."""
    command = CreditInvoice(
        id=_find_invoice(context.app, arguments.number).id,
        reason=arguments.reason,
        is_still_owed=not arguments.cancel_debt,
    )
    _echo_invoices(context.app, (_get_service(context.app).credit_invoice(command),), arguments)


def lower_invoice(context: CommandContext, arguments: Namespace) -> None:
    """Lower an invoice by a sum or by one of its places."""
    app = context.app
    service = _get_service(app)
    place_id = service.find_receivable_ids([arguments.place])[0] if arguments.place else None
    if arguments.place and place_id is None:
        raise NotFoundError(N_("This place is not on the invoice {number}."), number=arguments.number)

    currency = get_currency(app.association.detail().currency)
    command = LowerInvoice(
        id=_find_invoice(app, arguments.number).id,
        reason=arguments.reason,
        amount=parse_amount(arguments.amount, currency) if arguments.amount else None,
        receivable_id=place_id,
    )
    _echo_invoices(app, (service.lower_invoice(command),), arguments)


def print_invoice(context: CommandContext, arguments: Namespace) -> None:
    """Write an invoice or a credit note as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    invoice = _find_invoice(context.app, arguments.number)
    _get_service(context.app).write_invoice(invoice.id, target, ConsoleProgress(), is_updated=arguments.updated)
    echo_saved(target, as_json=arguments.json)


def _find_invoice(app: Application, number: str) -> InvoiceRow:
    invoice = next((row for row in _get_service(app).invoices().rows if row.number == number.strip().upper()), None)
    if invoice is None:
        raise NotFoundError(N_("No invoice has the number “{number}”. See “invoices list”."), number=number)
    return invoice


def _echo_invoices(app: Application, ids: Sequence[int], arguments: Namespace) -> None:
    book = _get_service(app).invoices()
    wanted_ids = set(ids)
    rows = [row for row in book.rows if row.id in wanted_ids]

    if arguments.json:
        echo_json_rows(
            rows,
            "number issued_on due_on name taxation net tax total order=order_reference cancels cancelled_by reason "
            "lowers",
        )
        return

    echo_table(
        (pgettext("books", "Voucher"), _("Date"), _("Member"), _("Total"), pgettext("books", "Cancels")),
        [
            (
                row.number,
                format_short_date(row.issued_on),
                row.name,
                format_money(-row.total if row.is_credit_note else row.total, book.currency),
                row.credited_invoice,
            )
            for row in rows
        ],
    )


def _get_service(app: Application) -> InvoicesService:
    from secretariat.features.invoices.service import InvoicesService  # --help must not load the database

    return app.service(InvoicesService)
