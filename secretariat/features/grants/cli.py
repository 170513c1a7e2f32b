"""Define the ``grants`` commands."""

from argparse import Namespace

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo
from secretariat.core.i18n import _
from secretariat.features.ledger.cli import echo_report_tables, find_id_by_words
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    grants = add_command_group(commands, "grants", _("the statements of grants"))
    statement = add_command(grants, "statement", print_statement, _("show a grant’s statement for its funder"))
    statement.add_argument("grant", metavar="TEXT", help=_("words of the grant’s purpose, year or funder"))
    statement.add_argument("--pdf", metavar=_("FILE"))
    statement.add_argument("--xlsx", metavar=_("FILE"))


def print_statement(context: CommandContext, arguments: Namespace) -> None:
    from secretariat.features.grants.service import GrantsService
    from secretariat.features.grants.statement import build_statement_tables, list_statement_notes

    service = context.app.service(GrantsService)
    grant_id = find_id_by_words(context.app.ledger.grant_names(), arguments.grant)
    if arguments.pdf:
        service.write_statement_pdf(grant_id, check_document_path(arguments.pdf, ending=".pdf"))
    if arguments.xlsx:
        service.write_statement_workbook(grant_id, check_document_path(arguments.xlsx, ending=".xlsx"))

    statement = service.statement(grant_id)
    for line in (statement.title, *list_statement_notes(statement)):
        echo(line)
    echo_report_tables(build_statement_tables(statement), statement.grant.currency.code)
