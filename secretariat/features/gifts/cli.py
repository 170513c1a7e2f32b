"""Define the commands on gifts: gifts list, receipts, declaration."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.arguments import parse_financial_year_argument
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_table
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.gifts.rows import GiftBook
from secretariat.features.gifts.rules import NOT_IN_NEW_CALEDONIA, TaxReceiptError
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the ``gifts`` subcommands."""
    gifts = add_command_group(commands, "gifts", _("gifts and tax receipts"))
    for name, run, text in (
        ("list", list_gifts, _("the gifts of a year, with their total")),
        ("receipts", list_receipts, _("the tax receipts for the gifts of a year")),
        ("declaration", show_declaration, _("the figures to declare; by default those of the last closed year")),
    ):
        parser = add_command(gifts, name, run, text, has_json=True)
        parser.add_argument("--year", type=parse_financial_year_argument, metavar="Y")


def _load_book(context: CommandContext, year: int | None) -> GiftBook:
    """Load the gifts of the financial year whose key is ``year``, by default the current one."""
    from secretariat.features.gifts.service import GiftsService  # « --help » must not load the database

    return context.app.service(GiftsService).book(year)


def list_gifts(context: CommandContext, arguments: Namespace) -> None:
    book = _load_book(context, arguments.year)
    if arguments.json:
        gifts = [
            {
                "id": gift.id,
                "on": gift.given_on,
                "donor": gift.name,
                "amount": gift.amount,
                "method": gift.method,
                "receipt": gift.receipt_numbers,
            }
            for gift in reversed(book.gifts)
        ]
        echo_json({"gifts": gifts, "total": book.total})
        return

    lines = [
        (format_short_date(gift.given_on), gift.name, format_money(gift.amount, book.currency), gift.receipt_numbers)
        for gift in reversed(book.gifts)
    ]
    total = (_("Total"), "", format_money(book.total, book.currency), "")
    echo_table((_("Date"), _("Donor"), _("Amount"), _("Tax receipt")), [*lines, total])


def list_receipts(context: CommandContext, arguments: Namespace) -> None:
    from secretariat.features.gifts.text import format_receipt_state

    book = _load_book(context, arguments.year)
    if arguments.json:
        echo_json_rows(book.receipts[::-1], "number issued_on donor=donor.name amount cancelled_on must_be_cancelled")
        return

    echo_table(
        (_("No."), _("Date"), _("Donor"), _("Amount"), ""),
        [
            (
                row.number,
                format_short_date(row.issued_on),
                row.donor.name,
                format_money(row.amount, book.currency),
                format_receipt_state(row),
            )
            for row in reversed(book.receipts)
        ],
    )


def show_declaration(context: CommandContext, arguments: Namespace) -> None:
    """Print the number and total of a financial year's receipts, and the deadline to declare them.

    Raises ``TaxReceiptError`` in New Caledonia, where these tax receipts do not apply.
    """
    from secretariat.features.gifts.text import format_declaration, format_declaration_deadline

    years = context.app.association.financial_years()
    book = _load_book(context, arguments.year or years.find_previous(years.find(context.app.today)).key)
    if book.entitlement is None:
        raise TaxReceiptError(NOT_IN_NEW_CALEDONIA)

    row = book.declaration
    if arguments.json:
        figures = {"count": row.count, "total": row.total, "deadline": row.deadline, "is_declared": row.is_declared}
        echo_json({"year": row.period.starts_on.year} | figures)
    else:
        echo(f"{row.period.label} · {format_declaration(row)}\n{format_declaration_deadline(row)}")
