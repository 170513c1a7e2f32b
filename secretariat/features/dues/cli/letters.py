"""Define the commands for dues letters: calls, reminders, receipts. The rules are the same as in the window."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, check_document_path, parse_year_argument
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.features.mail.cli import send_letters
from secretariat.features.members.rules import Channel

if TYPE_CHECKING:
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.features.mail.rows import Addressee


def add_commands(commands: Any) -> None:
    """Register the ``calls``, ``reminders`` and ``receipts`` commands."""
    calls = add_command(commands, "calls", write_calls, _("write the calls for the dues of a year"), has_json=True)
    reminders = add_command(commands, "reminders", write_reminders, _("remind those who are late"), has_json=True)
    reminders.add_argument("--notice", action="store_true", help=_("give formal notice to who had the reminders"))
    receipts = add_command(commands, "receipts", write_receipts, _("write receipts of payments"), has_json=True)
    receipts.add_argument("--certificate", action="store_true", help=_("certify that the dues of the year are paid"))
    for parser in (calls, receipts):
        parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    for parser in (calls, reminders, receipts):
        parser.add_argument("target", metavar="TARGET.pdf", nargs="?", default="")
        parser.add_argument("--member", action="append", default=[], metavar=_("NUMBER"), help=_("only this member"))
        parser.add_argument("--dry-run", action="store_true", help=_("only tell to whom"))
        parser.add_argument("--send", action="store_true", help=_("give the e-mails to the outbox, print the others"))


def write_calls(context: CommandContext, arguments: Any) -> None:
    """Print or send the letters that call for a year's dues."""
    _print_or_send(context, context.app.dues_letters.prepare_calls(arguments.year or context.app.today.year), arguments)


def write_reminders(context: CommandContext, arguments: Any) -> None:
    """Print or send reminders, or formal notices, to members whose dues are late."""
    letters = context.app.dues_letters
    _print_or_send(
        context, letters.prepare_formal_notices() if arguments.notice else letters.prepare_reminders(), arguments
    )


def write_receipts(context: CommandContext, arguments: Any) -> None:
    """Print or send receipts for a year's payments, or certificates that the dues are paid."""
    app, year = context.app, arguments.year or context.app.today.year
    is_duplicate = not (arguments.send or arguments.dry_run)  # a receipt printed without sending is a duplicate
    if arguments.certificate:
        _print_or_send(context, app.dues_letters.prepare_certificates(year, again=is_duplicate), arguments)
        return
    payments = [row.id for row in app.dues.payments() if row.paid_on.year == year]
    _print_or_send(context, app.dues_letters.prepare_receipts(payments, again=is_duplicate), arguments)


def _print_or_send(context: CommandContext, letters: Correspondence, arguments: Any) -> None:
    """Print or send the letters, and report each excluded addressee with the reason."""
    letters = letters.without_bounced_addresses(context.app.outbox.bounced_addresses())
    requested = [
        addressee for addressee in letters.addressees if not arguments.member or addressee.number in arguments.member
    ]
    if unknown := set(arguments.member) - {addressee.number for addressee in requested}:
        raise NotFoundError(N_("There is nothing to write to the member “{number}” about."), number=min(unknown))
    recipients = [addressee for addressee in requested if addressee.exclusion_reason is None]
    if not arguments.dry_run:
        if requested and not recipients:
            raise UserError(
                N_("Not written to: {name} ({reason})"),
                name=requested[0].name,
                reason=_format_exclusion_reason(requested[0]),
            )
        emails = [addressee for addressee in recipients if arguments.send and addressee.channel is Channel.EMAIL]
        if not arguments.target and len(emails) < len(recipients):
            raise UserError(N_("Name the PDF to write, or ask with --dry-run who would get a letter."))
        target = check_document_path(arguments.target, ending=".pdf") if arguments.target else None
        if arguments.send:
            keys = [enclosure.key for enclosure in letters.enclosures if enclosure.is_selected]
            message = send_letters(context.app, letters, recipients, keys, target)
        elif target is not None:
            letters.write_pages(target, recipients, (), ConsoleProgress())
    if arguments.json:
        echo_json([_serialize_addressee(addressee) for addressee in requested])
        return
    if arguments.dry_run:
        rows = [(addressee.number, addressee.name, addressee.detail) for addressee in recipients]
        echo_table((_("No."), _("Name"), letters.detail_title), rows)
    else:
        if emails:
            echo(message)
        if len(emails) < len(recipients):
            count = len(recipients) - len(emails)
            echo(ngettext("{count} letter: {file}", "{count} letters: {file}", count, file=target))
    for addressee in requested:
        if addressee.exclusion_reason is not None:
            echo_error(
                _("Not written to: {name} ({reason})", name=addressee.name, reason=_format_exclusion_reason(addressee))
            )


def _serialize_addressee(addressee: Addressee) -> dict[str, Any]:
    return {
        "number": addressee.number,
        "name": addressee.name,
        "person": addressee.person,
        "channel": addressee.channel,
        "email": addressee.email,
        "owes": addressee.detail,
        "left_out": _format_exclusion_reason(addressee),
    }


def _format_exclusion_reason(addressee: Addressee) -> str:
    """Return the translated reason why an addressee is left out, or an empty string."""
    if addressee.exclusion_reason is None:
        return ""
    message, values = addressee.exclusion_reason
    return _(message, **values)
