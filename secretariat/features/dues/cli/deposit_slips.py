"""Define the cheque deposit slip commands: slips list, make, print, undo."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, add_command_group, check_document_path
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_saved, echo_table
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.dues.cli.payments import find_payment_by_number

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.dues.rows.deposit_slips_and_batches import DepositSlipRow


def add_commands(commands: Any) -> None:
    """Register the ``slips`` subcommands."""
    deposit_slips = add_command_group(commands, "slips", _("the slips that bring cheques to the bank"))
    add_command(deposit_slips, "list", list_deposit_slips, _("the slips, the latest first"), has_json=True)
    make_parser = add_command(
        deposit_slips,
        "make",
        create_deposit_slip,
        _("put cheques on a slip: all that wait, unless named"),
        has_json=True,
    )
    make_parser.add_argument("numbers", nargs="*", metavar="PAI-…")
    print_parser = add_command(
        deposit_slips, "print", print_deposit_slip, _("write the two copies of a slip"), has_json=True
    )
    undo_parser = add_command(
        deposit_slips, "undo", cancel_deposit_slip, _("let the cheques of a slip wait again"), has_json=True
    )
    for parser in (print_parser, undo_parser):
        parser.add_argument("number", metavar="REM-…")
    print_parser.add_argument("target", metavar="TARGET.pdf")


def list_deposit_slips(context: CommandContext, arguments: Any) -> None:
    """Print the deposit slips and the total of the cheques still to deposit."""
    rows, waiting = context.app.dues.deposit_slips(), context.app.dues.undeposited_cheques()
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
                "{count} cheque waits for a slip: {total}.",
                "{count} cheques wait for a slip: {total}.",
                len(waiting.ids),
                total=format_money(waiting.total, waiting.currency),
            )
        )


def create_deposit_slip(context: CommandContext, arguments: Any) -> None:
    """Put the given cheques, or all undeposited ones, on a new deposit slip."""
    app, waiting = context.app, context.app.dues.undeposited_cheques()
    deposit_slip = app.dues.create_deposit_slip(
        [find_payment_by_number(app, number).id for number in arguments.numbers] or waiting.ids
    )
    if arguments.json:
        echo_json({"number": deposit_slip.number, "cheques": deposit_slip.cheque_count, "total": deposit_slip.total})
    else:
        echo(
            _(
                "Slip {number} of {total} made",
                number=deposit_slip.number,
                total=format_money(deposit_slip.total, waiting.currency),
            )
        )


def print_deposit_slip(context: CommandContext, arguments: Any) -> None:
    """Write the two copies of a deposit slip as a PDF."""
    app, target = context.app, check_document_path(arguments.target, ending=".pdf")
    app.dues.write_deposit_slip(_find_deposit_slip(app, arguments.number).id, target, app.association.logo())
    echo_saved(target, as_json=arguments.json)


def cancel_deposit_slip(context: CommandContext, arguments: Any) -> None:
    """Cancel a deposit slip, so that its cheques can be deposited again."""
    context.app.dues.undo_deposit_slip(_find_deposit_slip(context.app, arguments.number).id)
    if arguments.json:
        echo_json(
            {"number": arguments.number, "cancelled_on": _find_deposit_slip(context.app, arguments.number).cancelled_on}
        )
    else:
        echo(_("Slip {number} undone", number=arguments.number))


def _find_deposit_slip(app: Application, number: str) -> DepositSlipRow:
    deposit_slip = next((row for row in app.dues.deposit_slips() if row.number == number), None)
    if deposit_slip is None:
        raise NotFoundError(N_("No slip has the number “{number}”: look at “slips list”."), number=number)
    return deposit_slip


def _format_state(row: DepositSlipRow) -> str:
    return pgettext("slip", "Undone") if row.cancelled_on else pgettext("slip", "Credited") if row.is_matched else ""
