"""Define the commands that print or send letters about dues: calls, reminders and receipts."""

from __future__ import annotations

from argparse import Namespace
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.cli.arguments import check_document_path, parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.features.mail.cli.letters import send_letters, warn_of_missing_sender_details
from secretariat.features.members.cli import find_member_ids
from secretariat.features.members.rules.members import Channel
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.features.mail.rows import Addressee


def add_letter_commands(commands: Subparsers) -> None:
    """Register the ``calls``, ``reminders`` and ``receipts`` commands."""
    calls = add_command(commands, "calls", write_calls, _("create the dues requests of a year"), has_json=True)
    reminders = add_command(commands, "reminders", write_reminders, _("remind those who are late"), has_json=True)
    reminders.add_argument("--other", action="store_true", help=_("for places and sales instead of dues"))
    reminders.add_argument("--notice", action="store_true", help=_("send formal notices to members who were reminded"))
    receipts = add_command(commands, "receipts", write_receipts, _("create payment receipts"), has_json=True)
    receipts.add_argument("--certificate", action="store_true", help=_("certify that the dues of the year are paid"))

    for parser in (calls, receipts):
        parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    for parser in (calls, reminders, receipts):
        parser.add_argument("target", metavar="TARGET.pdf", nargs="?", default="")
        parser.add_argument("--member", action="append", default=[], metavar=_("NUMBER"), help=_("only this member"))
        parser.add_argument("--dry-run", action="store_true", help=_("list the recipients without sending anything"))
        parser.add_argument("--send", action="store_true", help=_("queue the e-mails and print the other letters"))


def write_calls(context: CommandContext, arguments: Namespace) -> None:
    """Print or send the letters that call for a season's dues."""
    year = arguments.year or context.app.association.period().year
    _print_or_send(context, context.app.dues_letters.prepare_calls(year), arguments)


def write_reminders(context: CommandContext, arguments: Namespace) -> None:
    """Print or send reminders, or formal notices, to members whose dues are late.

    Raises ``UserError`` if ``--notice`` is given with ``--other``.
    """
    if arguments.notice and arguments.other:
        raise UserError(N_("A formal notice is for dues only."))

    service = context.app.dues_letters
    if arguments.other:
        _print_or_send(context, service.prepare_payment_reminders(), arguments)
    elif arguments.notice:
        _print_or_send(context, service.prepare_formal_notices(), arguments)
    else:
        _print_or_send(context, service.prepare_reminders(), arguments)


def write_receipts(context: CommandContext, arguments: Namespace) -> None:
    """Print or send receipts for a season's payments, or certificates that the dues are paid."""
    app = context.app
    period = app.association.period(date(arguments.year, 12, 31) if arguments.year else None)
    is_duplicate = not (arguments.send or arguments.dry_run)  # a receipt printed without sending is a duplicate

    if arguments.certificate:
        party_ids = find_member_ids(app, arguments.member)
        letters = app.dues_letters.prepare_certificates(period.year, party_ids, again=is_duplicate)
        _print_or_send(context, letters, arguments)
        return

    payments = [row.id for row in app.dues.payments() if period.starts_on <= row.paid_on <= period.ends_on]
    _print_or_send(context, app.dues_letters.prepare_receipts(payments, again=is_duplicate), arguments)


def _print_or_send(context: CommandContext, letters: Correspondence, arguments: Namespace) -> None:
    """Print or send the letters, and report each excluded addressee with the reason.

    Raises ``NotFoundError`` if a ``--member`` has no letter, and ``UserError`` if every addressee is excluded or the
    PDF has no name.
    """
    letters = letters.without_bounced_addresses(context.app.outbox.bounced_addresses())
    requested = _select_addressees(letters, set(arguments.member))
    recipients = [addressee for addressee in requested if addressee.exclusion_reason is None]
    warn_of_missing_sender_details(letters)

    report: list[str] = []
    if not arguments.dry_run:
        if requested and not recipients:
            raise UserError(
                N_("No letter for {name} ({reason})"),
                name=requested[0].name,
                reason=format_exclusion_reason(requested[0]),
            )
        report = deliver_letters(context, letters, recipients, arguments)

    if arguments.json:
        echo_json([_serialize_addressee(addressee) for addressee in requested])
        return

    if arguments.dry_run:
        rows = [(addressee.number, addressee.name, addressee.detail) for addressee in recipients]
        echo_table((_("No."), _("Name"), letters.detail_title), rows)
    for line in report:
        echo(line)
    for addressee in requested:
        if addressee.exclusion_reason is not None:
            echo_error(
                _("No letter for {name} ({reason})", name=addressee.name, reason=format_exclusion_reason(addressee))
            )


def _select_addressees(letters: Correspondence, numbers: set[str]) -> list[Addressee]:
    """Return the addressees with these member numbers, or all of them if no number is given."""
    from secretariat.features.dues.documents.letters import DebtLetters

    if isinstance(letters, DebtLetters):  # a household's letter goes to the member who holds its due
        holder_numbers = {}
        for debtor in letters.debtors.values():
            for due in debtor.dues:
                for member in due.covered:
                    holder_numbers[member.number] = due.number
        numbers = {holder_numbers.get(number, number) for number in numbers}

    selected = [addressee for addressee in letters.addressees if not numbers or addressee.number in numbers]
    if unknown := numbers - {addressee.number for addressee in selected}:
        raise NotFoundError(N_("There is no letter to send to member “{number}”."), number=min(unknown))
    return selected


def deliver_letters(
    context: CommandContext, letters: Correspondence, recipients: list[Addressee], arguments: Namespace
) -> list[str]:
    """Write the PDF and, with ``--send``, queue the e-mails. Return the lines that report what was done."""
    email_count = sum(addressee.channel is Channel.EMAIL for addressee in recipients) if arguments.send else 0
    printed_count = len(recipients) - email_count
    if printed_count and not arguments.target:
        raise UserError(N_("Enter the name of the PDF, or use --dry-run to list the recipients."))
    target = check_document_path(arguments.target, ending=".pdf") if arguments.target else None

    report = []
    if arguments.send:
        keys = [enclosure.key for enclosure in letters.enclosures if enclosure.is_selected]
        message = send_letters(context.app, letters, recipients, keys, target)
        if email_count:
            report.append(message)
    elif target is not None:
        letters.write_pages(target, recipients, (), ConsoleProgress())

    if printed_count:
        report.append(ngettext("{count} letter: {file}", "{count} letters: {file}", printed_count, file=target))
    return report


def _serialize_addressee(addressee: Addressee) -> dict[str, Any]:
    return {
        "number": addressee.number,
        "name": addressee.name,
        "person": addressee.person,
        "channel": addressee.channel,
        "email": addressee.email,
        "owes": addressee.detail,
        "left_out": format_exclusion_reason(addressee),
    }


def format_exclusion_reason(addressee: Addressee) -> str:
    """Return the translated reason why an addressee is left out, or an empty string."""
    if addressee.exclusion_reason is None:
        return ""
    message, values = addressee.exclusion_reason
    return _(message, **values)
