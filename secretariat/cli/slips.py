"""Commands on slips: slips list, make, print, undo."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.cli.console import say, say_json, say_rows, say_saved, say_table
from secretariat.cli.context import CommandContext, command, document, group
from secretariat.cli.payments import payment_numbered

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.dues.rows.piles import SlipRow


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    slips = group(commands, "slips", _("the slips that bring cheques to the bank"))
    command(slips, "list", list_slips, _("the slips, the latest first"), has_json=True)
    making = command(slips, "make", make, _("put cheques on a slip: all that wait, unless named"), has_json=True)
    making.add_argument("numbers", nargs="*", metavar="PAI-…")
    printing = command(slips, "print", write, _("write the two copies of a slip"), has_json=True)
    undoing = command(slips, "undo", undo, _("let the cheques of a slip wait again"), has_json=True)
    for each in (printing, undoing):
        each.add_argument("number", metavar="REM-…")
    printing.add_argument("target", metavar="TARGET.pdf")


def list_slips(context: CommandContext, arguments: Any) -> None:
    """``slips list``."""
    rows, waiting = context.app.dues.slips(), context.app.dues.waiting_cheques()
    if arguments.json:
        say_rows(rows, "number deposited_on account cheques=cheque_count total cancelled_on matched=is_matched")
        return
    say_table(
        (_("Slip"), _("Date"), _("Cheques"), pgettext("payment", "Amount"), _("State")),
        [
            (
                row.number,
                short_date(row.deposited_on),
                row.cheque_count,
                money(row.total, waiting.currency),
                _state(row),
            )
            for row in rows
        ],
    )
    if waiting.ids:
        say(
            ngettext(
                "{count} cheque waits for a slip: {total}.",
                "{count} cheques wait for a slip: {total}.",
                len(waiting.ids),
                total=money(waiting.total, waiting.currency),
            )
        )


def make(context: CommandContext, arguments: Any) -> None:
    """``slips make``."""
    app, waiting = context.app, context.app.dues.waiting_cheques()
    slip = app.dues.make_slip([payment_numbered(app, each).id for each in arguments.numbers] or waiting.ids)
    if arguments.json:
        say_json({"number": slip.number, "cheques": slip.cheque_count, "total": slip.total})
    else:
        say(_("Slip {number} of {total} made", number=slip.number, total=money(slip.total, waiting.currency)))


def write(context: CommandContext, arguments: Any) -> None:
    """``slips print``."""
    app, target = context.app, document(arguments.target, ending=".pdf")
    app.dues.write_slip(_slip(app, arguments.number).id, target, app.association.logo())
    say_saved(target, as_json=arguments.json)


def undo(context: CommandContext, arguments: Any) -> None:
    """``slips undo``."""
    context.app.dues.undo_slip(_slip(context.app, arguments.number).id)
    if arguments.json:
        say_json({"number": arguments.number, "cancelled_on": _slip(context.app, arguments.number).cancelled_on})
    else:
        say(_("Slip {number} undone", number=arguments.number))


def _slip(app: Application, number: str) -> SlipRow:
    found = next((row for row in app.dues.slips() if row.number == number), None)
    if found is None:
        raise NotFound(N_("No slip has the number “{number}”: look at “slips list”."), number=number)
    return found


def _state(row: SlipRow) -> str:
    return pgettext("slip", "Undone") if row.cancelled_on else pgettext("slip", "Credited") if row.is_matched else ""
