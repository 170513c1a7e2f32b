"""``events import``: the participants of a ticket site, of a spreadsheet or of a text."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, money
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import complain, say, say_json, say_table
from secretariat.cli.context import CommandContext, command, whole_number

if TYPE_CHECKING:
    from secretariat.events.rules.lists.steps import Step


def add_command(events: Any) -> None:
    """Declare the command below ``events``."""
    taking = command(events, "import", import_people, _("register the people of a file or of a text"), has_json=True)
    taking.add_argument("event", type=whole_number, metavar="NUMBER", help=_("the event, as “events list” numbers it"))
    source = taking.add_mutually_exclusive_group(required=True)
    whence = _("from HelloAsso, Eventbrite, a form, a spreadsheet")
    source.add_argument("source", nargs="?", metavar="FILE", help=whence)
    source.add_argument("--text", help=_("names and e-mails, as they would be pasted"))
    taking.add_argument("--dry-run", action="store_true", help=_("say what would be made, and make nothing"))


def import_people(context: CommandContext, arguments: Any) -> None:
    """``events import``; nobody can be asked, so lines that are to be chosen are left out, and told."""
    from secretariat.events.commands.tickets import TakeList
    from secretariat.events.phrases import doubt_text
    from secretariat.events.rules.lists import words
    from secretariat.events.rules.lists.planning import plan
    from secretariat.events.rules.lists.steps import Answers, Deed

    tickets = context.app.tickets
    file = tickets.open_list(Path(arguments.source)) if arguments.source else None
    if file is not None and not file.is_told:
        raise Refusal(N_("No column of “{file}” says who comes: call one “Name” or “E-mail”."), file=file.name)
    asked = TakeList(event_id=arguments.event, file=file, text=arguments.text or "")
    sheet = tickets.examine(asked)
    if not sheet.ground.lines:
        raise Refusal(N_("Nobody is named in this list: one name a line is enough."))
    if doubt := doubt_text(sheet):
        complain(doubt)
    taken = None if arguments.dry_run else tickets.take_list(asked)
    planned, promoted = (taken.plan, taken.promoted) if taken else (plan(sheet.ground, Answers()), ())
    if arguments.json:
        lines = [_plain(step) for step in planned.steps]
        say_json({"lines": lines, "promoted": [each.name for each in promoted], "is_dry_run": arguments.dry_run})
        return
    say_table(
        (_("Person"), _("Organisation"), _("Recognised by"), _("Price"), _("What will be done")),
        [
            (
                step.name,
                words.firm_text(step),
                words.by_text(step),
                money(step.seat.price, sheet.currency) if step.seat and step.seat.price else "",
                words.deed_text(step, sheet.currency)
                + ("" if step.is_ticked == step.can_tick else f" ({_left_out()})"),
            )
            for step in planned.steps
        ],
    )
    if since := planned.unchanged_since:
        say(_("Nothing new since {day}", day=date_text(since)))
    elif taken is not None:
        say(ngettext("{count} line recorded.", "{count} lines recorded.", len(planned.ticked)))
    if count := planned.count(Deed.CHOOSE):
        say(ngettext("{count} line to choose is not imported.", "{count} lines to choose are not imported.", count))
    if promoted:
        names = ", ".join(each.name for each in promoted)
        say(ngettext("The place goes to {names}", "The places go to {names}", len(promoted), names=names))


def _left_out() -> str:
    return _("to be ticked in the window")


def _plain(step: Step) -> dict[str, Any]:
    who, seat = step.who, step.seat
    return {
        "line": step.line.number or None,
        "name": step.name,
        "person_id": who and who.person_id,
        "organisation": who.organisation_name if who else step.line.organisation,
        "recognised_by": step.by,
        "deed": step.deed,
        "is_done": step.is_ticked,
        "price": seat and seat.price,
        "paid": seat and seat.paid,
    }
