"""Define the command that shows and changes the waiting lists of classes."""

from argparse import Namespace

from secretariat.cli.arguments import parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_json_rows, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.members.cli import find_member_id
from secretariat.hookspecs.cli import Subparsers


def add_waiting_command(dues: Subparsers) -> None:
    """Register ``dues waiting``."""
    waiting = add_command(dues, "waiting", edit_waiting_lists, _("show or change the waiting lists"), has_json=True)
    waiting.add_argument("name", nargs="?", metavar=_("CLASS"))
    change = waiting.add_mutually_exclusive_group()
    change.add_argument("--add", metavar=_("MEMBER"), help=_("put a member on the list of this class"))
    change.add_argument("--remove", metavar=_("MEMBER"), help=_("take a member off the list of this class"))
    waiting.add_argument("--year", type=parse_year_argument, metavar="Y")


def edit_waiting_lists(context: CommandContext, arguments: Namespace) -> None:
    """Add or remove a member if asked, then print the list of a class, or all lists. Raises ``UserError``."""
    app = context.app
    activity_id = _find_class_id(context, arguments.name, arguments.year) if arguments.name else None
    if member := arguments.add or arguments.remove:
        if activity_id is None:
            raise UserError(N_("Give the name of the class."))
        party_id = find_member_id(app, member)
        wait_ids = {(row.party_id, row.activity_id): row.id for row in app.dues.waiting_pupils(arguments.year)}
        if arguments.add:
            app.dues.add_to_waiting_list(party_id, activity_id, arguments.year)
        elif (party_id, activity_id) in wait_ids:
            app.dues.remove_from_waiting_list(wait_ids[party_id, activity_id])
        else:
            raise NotFoundError(N_("{name} is not on this waiting list."), name=member)

    rows = [row for row in app.dues.waiting_pupils(arguments.year) if activity_id in (None, row.activity_id)]
    if arguments.json:
        echo_json_rows(rows, "class=class_name rank name since")
    elif rows:
        lines = [(row.class_name, str(row.rank), row.name, format_short_date(row.since)) for row in rows]
        echo_table((_("Activity"), _("No."), _("Name"), _("Waiting since")), lines)
    else:
        echo(_("Nobody is waiting."))


def _find_class_id(context: CommandContext, name: str, year: int | None) -> int:
    for activity in context.app.dues.activities(year):
        if normalize(activity.name) == normalize(name) and activity.activity_id and not activity.is_supplement:
            return activity.activity_id
    raise NotFoundError(N_("There is no class named “{name}”. Check its spelling."), name=name)
