"""Define the command that shows, prints or sends a statement of account."""

from __future__ import annotations

from argparse import Namespace
from typing import TYPE_CHECKING, Any

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.dues.cli.letters import deliver_letters, format_exclusion_reason
from secretariat.features.dues.text.statement_phrases import (
    format_balance,
    format_section_lines,
    format_section_total,
    list_balance_notes,
    list_statement_titles,
)
from secretariat.features.members.cli import find_member_id
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.dues.rows.account_statements import AccountStatement
    from secretariat.features.mail.correspondence import Correspondence


def add_statement_command(dues: Subparsers) -> None:
    """Register ``dues statement``."""
    text = _("show, print or send the account of a member and her family")
    parser = add_command(dues, "statement", show_statement, text, has_json=True)
    parser.add_argument("member", metavar=_("MEMBER"))
    parser.add_argument("target", metavar="TARGET.pdf", nargs="?", default="")
    parser.add_argument("--alone", action="store_true", help=_("without the family"))
    parser.add_argument("--send", action="store_true", help=_("queue the e-mails and print the other letters"))


def show_statement(context: CommandContext, arguments: Namespace) -> None:
    """Show a statement; with a PDF's name or ``--send``, print or send it instead."""
    # « --help » must not load the database.
    from secretariat.features.dues.service.account_statements import AccountStatementService

    service = context.app.service(AccountStatementService)
    party_id = find_member_id(context.app, arguments.member)
    with_family = not arguments.alone
    statement = service.statement(party_id, with_family=with_family)

    report = []
    if arguments.send:
        report = _send(context, service.prepare_letter(party_id, with_family=with_family), arguments)
    elif arguments.target:
        target = check_document_path(arguments.target, ending=".pdf")
        service.write_pdf(party_id, target, with_family=with_family)
        report = [ngettext("{count} letter: {file}", "{count} letters: {file}", 1, file=target)]

    if arguments.json:
        echo_json(_serialize_statement(statement))
    elif report:
        echo("\n".join(report))
    else:
        _echo_statement(statement)


def _send(context: CommandContext, letters: Correspondence, arguments: Namespace) -> list[str]:
    """Queue or print the letter, and return the lines that report it. Raises ``UserError`` if it has no reader."""
    letters = letters.without_bounced_addresses(context.app.outbox.bounced_addresses())
    (addressee,) = letters.addressees
    if addressee.exclusion_reason is not None:
        reason = format_exclusion_reason(addressee)
        raise UserError(N_("No letter for {name} ({reason})"), name=addressee.name, reason=reason)
    return deliver_letters(context, letters, [addressee], arguments)


def _echo_statement(statement: AccountStatement) -> None:
    currency = statement.currency
    echo(format_list(list(statement.names.values())))
    for section in statement.sections:
        echo(f"\n{section.title}")
        rows = [*format_section_lines(section, currency), format_section_total(section, currency)]
        echo_table(list_statement_titles(), rows)
    echo("\n".join(("", format_balance(statement.balance, currency), *list_balance_notes(statement))))


def _serialize_statement(statement: AccountStatement) -> dict[str, Any]:
    seasons = []
    for section in statement.sections:
        lines = [
            {"on": line.on, "label": line.label, "asked": line.asked, "paid": line.paid, "refunded": line.refunded}
            for line in section.lines
        ]
        seasons.append({"year": section.year, "balance": section.balance, "lines": lines})

    return {
        "names": list(statement.names.values()),
        "on": statement.on,
        "balance": statement.balance,
        "credit": statement.credit,
        "held": statement.held,
        "seasons": seasons,
    }
