"""Define the ``slips`` subcommands, for cheque deposit slips."""

from __future__ import annotations

from argparse import Namespace
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_saved, echo_table
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.dues.cli.payments import find_payment_by_number, parse_on_option
from secretariat.features.ledger.cli import find_by_name
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.dues.rows.deposits import DepositSlipRow


def add_deposit_slip_commands(commands: Subparsers) -> None:
    """Register the ``slips`` subcommands."""
    deposit_slips = add_command_group(commands, "slips", _("manage cheque deposit slips"))
    add_command(deposit_slips, "list", list_deposit_slips, _("list the slips, newest first"), has_json=True)

    make_parser = add_command(
        deposit_slips,
        "make",
        create_deposit_slip,
        _("create a deposit slip (default: all pending cheques)"),
        has_json=True,
    )
    make_parser.add_argument("numbers", nargs="*", metavar="PAI-…")
    make_parser.add_argument("--on", metavar=_("DATE"), default="")
    make_parser.add_argument("--account", metavar=_("NAME"), default="")

    print_parser = add_command(
        deposit_slips, "print", write_deposit_slip_pdf, _("print both copies of a slip"), has_json=True
    )
    undo_parser = add_command(
        deposit_slips, "undo", record_slip_cancellation, _("cancel a deposit slip"), has_json=True
    )
    for parser in (print_parser, undo_parser):
        parser.add_argument("number", metavar="REM-…")
    print_parser.add_argument("target", metavar="TARGET.pdf")


def list_deposit_slips(context: CommandContext, arguments: Namespace) -> None:
    """Print the deposit slips and the total of the cheques still to deposit."""
    rows = context.app.dues.deposit_slips()
    waiting = context.app.dues.undeposited_cheques()
    if arguments.json:
        echo_json_rows(rows, "number deposited_on account cheques=cheque_count total cancelled_on matched=is_matched")
        return

    echo_table(
        (_("Slip"), _("Date"), _("Cheques"), pgettext("payment", "Amount"), _("State")),
        [
            (
                row.number,
                format_short_date(row.deposited_on),
                row.cheque_count,
                format_money(row.total, waiting.currency),
                _format_state(row),
            )
            for row in rows
        ],
    )

    if waiting.ids:
        echo(
            ngettext(
                "{count} cheque to deposit: {total}.",
                "{count} cheques to deposit: {total}.",
                len(waiting.ids),
                total=format_money(waiting.total, waiting.currency),
            )
        )


def create_deposit_slip(context: CommandContext, arguments: Namespace) -> None:
    """Put the given cheques, or all undeposited ones, on a new deposit slip."""
    app = context.app
    on = parse_on_option(app, arguments.on)
    waiting = app.dues.undeposited_cheques(on)
    payment_ids = [find_payment_by_number(app, number).id for number in arguments.numbers]
    account_id = find_by_name(app.ledger.accounts(), arguments.account).id if arguments.account else None
    deposit_slip = app.dues.create_deposit_slip(payment_ids or waiting.ids, account_id, on)

    if arguments.json:
        echo_json({"number": deposit_slip.number, "cheques": deposit_slip.cheque_count, "total": deposit_slip.total})
    else:
        echo(
            _(
                "Slip {number} of {total} created",
                number=deposit_slip.number,
                total=format_money(deposit_slip.total, waiting.currency),
            )
        )


def write_deposit_slip_pdf(context: CommandContext, arguments: Namespace) -> None:
    """Write the two copies of a deposit slip as a PDF."""
    app = context.app
    target = check_document_path(arguments.target, ending=".pdf")
    app.dues.write_deposit_slip(_find_deposit_slip(app, arguments.number).id, target, app.association.logo())
    echo_saved(target, as_json=arguments.json)


def record_slip_cancellation(context: CommandContext, arguments: Namespace) -> None:
    """Cancel a deposit slip, so that its cheques can be deposited again."""
    context.app.dues.undo_deposit_slip(_find_deposit_slip(context.app, arguments.number).id)
    if arguments.json:
        echo_json(
            {"number": arguments.number, "cancelled_on": _find_deposit_slip(context.app, arguments.number).cancelled_on}
        )
    else:
        echo(_("Slip {number} cancelled", number=arguments.number))


def _find_deposit_slip(app: Application, number: str) -> DepositSlipRow:
    deposit_slip = next((row for row in app.dues.deposit_slips() if row.number == number), None)
    if deposit_slip is None:
        raise NotFoundError(N_("No slip has the number “{number}”. See “slips list”."), number=number)
    return deposit_slip


def _format_state(row: DepositSlipRow) -> str:
    if row.cancelled_on:
        return pgettext("slip", "Undone")
    if row.is_matched:
        return pgettext("slip", "Credited")
    return ""
