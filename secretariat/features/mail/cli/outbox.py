"""Register the ``mail`` commands, and run those that work on the outbox."""

from __future__ import annotations

import getpass
import sys
from argparse import Namespace
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_document_path, parse_positive_int
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.credentials import save_password
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date, format_time
from secretariat.core.lock_preserving_file_reads import read_user_file
from secretariat.core.roles import Permission
from secretariat.features.mail.cli.account import add_account_command
from secretariat.features.mail.rows import MailingRow, MessageRow
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES, MessageState, SendingHaltReason
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application

_MAX_REPORT_BYTES = 10_000_000


def add_commands(commands: Subparsers) -> None:
    """Register the ``mail`` subcommands."""
    mail = add_command_group(commands, "mail", _("e-mails and letters"))
    list_parser = add_command(mail, "list", list_mailings, _("list the mailings, newest first"), has_json=True)
    list_parser.add_argument("--search", default="", metavar="TEXT", help=_("a title or a recipient"))

    show_parser = add_command(
        mail, "show", show_mailing, _("the recipients of a mailing and the status of each message"), has_json=True
    )

    send_parser = add_command(mail, "send", send_queued_mail, _("send the e-mails that are due"), has_json=True)
    send_parser.add_argument("--dry-run", action="store_true", help=_("list the e-mails without sending them"))

    post_parser = add_command(mail, "post", mark_as_sent, _("mark letters as posted, or drafts as sent"))
    post_parser.add_argument("--on", default="", metavar=_("DATE"), help=_("the date of sending (default: today)"))
    post_parser.add_argument("--letters", action="store_true", help=_("the letters were posted"))
    post_parser.add_argument("--drafts", action="store_true", help=_("the drafts were sent"))

    resend_parser = add_command(mail, "again", send_again, _("resend the undelivered messages"), has_json=True)
    resend_parser.add_argument("--dry-run", action="store_true", help=_("list the recipients without sending anything"))
    resend_parser.add_argument("--letters", default="", metavar="TARGET.pdf", help=_("print the letters to post"))

    forget_parser = add_command(mail, "forget", forget_refusals, _("dismiss the bounces of a mailing"))
    release_parser = add_command(mail, "release", release_mailing, _("let this computer send e-mails that are held"))
    release_parser.add_argument("--yes", action="store_true", help=_("accept the risk that the command describes"))

    for parser in (show_parser, release_parser, post_parser, resend_parser, forget_parser):
        parser.add_argument("mailing", metavar=_("NUMBER"), type=parse_positive_int)

    report = add_command(mail, "report", read_report, _("read a bounce or a request to unsubscribe"))
    report.add_argument("file", metavar="REPORT.eml")
    add_command(mail, "refusals", read_bounces, _("look for bounces in the mailbox"), has_json=True)
    add_account_command(mail)


def list_mailings(context: CommandContext, arguments: Namespace) -> None:
    """Print the mailings, newest first."""
    rows = context.app.outbox.mailings(arguments.search)
    if arguments.json:
        echo_json_rows(
            rows, "id kind title sender created_at created_by held_until is_paused reader_count emails letters"
        )
        return

    zone = context.app.zone
    echo_table(
        ("n°", _("Date"), _("Title"), _("Recipients"), _("State")),
        [
            (
                row.id,
                format_short_date(row.created_at.astimezone(zone).date()),
                row.title,
                row.reader_count,
                _format_state_counts(row),
            )
            for row in rows
        ],
    )


def _format_state_counts(row: MailingRow) -> str:
    """Format the number of messages in each state, in life-cycle order."""
    counts = {state: row.emails.get(state, 0) + row.letters.get(state, 0) for state in MessageState}
    return ", ".join(f"{_(state.label).lower()} {count}" for state, count in counts.items() if count)


def show_mailing(context: CommandContext, arguments: Namespace) -> None:
    """Print a mailing's recipients and the delivery state of each message."""
    rows = context.app.outbox.messages(context.app.outbox.mailing(arguments.mailing).id)
    if arguments.json:
        echo_json_rows(
            rows,
            "id party_id name channel address subject state state_at attempts next_at reply trouble sent_on "
            "returned_on return_reason present_address is_ready",
        )
        return

    zone = context.app.zone

    def format_state_time(row: MessageRow) -> str:
        local = row.state_at.astimezone(zone)
        return f"{format_short_date(local.date())} {format_time(local.time())}"

    echo_table(
        (_("Recipient"), _("Address"), _("State"), _("Since"), "", ""),
        [
            (
                row.name,
                ", ".join(row.address.splitlines()),
                _(row.state.label),
                format_state_time(row),
                _(row.trouble.label) if row.trouble else "",
                row.reply if row.trouble else "",
            )
            for row in rows
        ],
    )


def send_queued_mail(context: CommandContext, arguments: Namespace) -> None:
    """Send the queued e-mails that are due; with ``--dry-run``, only count those waiting.

    Raises ``InfrastructureError`` after the report if sending stopped or an e-mail was not accepted.
    """
    app = context.app
    if arguments.dry_run:
        _echo_waiting_emails(app, as_json=arguments.json)
        return

    app.store.check_permission(Permission.COMMON)  # sending is upkeep, which no role hinders once it has begun
    _ask_passwords(app)
    result = app.deliver(ConsoleProgress())

    if arguments.json:
        report = {"sent": result.sent, "until": result.until, "halt": result.halt, "said": result.halt_detail}
        echo_json(report | {"undelivered": [asdict(email) for email in result.undelivered]})
    else:
        echo(ngettext("{count} e-mail sent", "{count} e-mails sent", result.sent))
        for email in result.undelivered:
            reason = email.reply or _("Connection lost while sending")
            echo(_("{name}: {reason}", name=f"{email.name} <{email.address}>", reason=reason))
    _echo_holds(app)

    if result.halt is SendingHaltReason.SIGN_IN:
        echo_error(_("To sign in with Microsoft again, run “mail account {address}”.", address=result.halt_detail))
    if result.halt is not None:
        raise InfrastructureError(
            N_("The other e-mails remain in the outbox: {reason}"),
            reason=". ".join(filter(None, (_(result.halt.label), result.halt_detail))),
        )
    if result.undelivered:
        raise InfrastructureError(N_("E-mails that the server did not accept: {count}."), count=len(result.undelivered))


def _echo_waiting_emails(app: Application, *, as_json: bool) -> None:
    """Print how many e-mails each mailing would send."""
    _echo_holds(app)
    active = [row for row in app.outbox.mailings() if not (row.is_paused or row.hold)]
    waiting = [row for row in active if row.emails.get(MessageState.WAITING)]
    if as_json:
        echo_json([{"id": row.id, "waiting": row.emails[MessageState.WAITING]} for row in waiting])
        return

    for row in waiting:
        echo(
            ngettext(
                "{title}: {count} e-mail would be sent",
                "{title}: {count} e-mails would be sent",
                row.emails[MessageState.WAITING],
                title=row.title,
            )
        )


def _echo_holds(app: Application) -> None:
    for row in app.outbox.mailings():
        if row.hold is not None:
            echo_error(_("{name}: {reason}", name=row.title, reason=_(row.hold.label)))
            echo_error(_("To send them from this computer, run “mail release {number}”.", number=str(row.id)))


def release_mailing(context: CommandContext, arguments: Namespace) -> None:
    """Print the risk of sending a mailing's held e-mails and, with ``--yes``, queue them on this computer.

    Raises ``UserError`` if the mailing is held and ``--yes`` is missing.
    """
    app = context.app
    if hold := app.outbox.mailing(arguments.mailing).hold:
        echo_error(f"{_(hold.label)}. {hold.format_risk(app.today)}")
        if not arguments.yes:
            raise UserError(N_("Add --yes to send them from this computer."))

    echo(format_queued_count(app.outbox.release(arguments.mailing)))


def format_queued_count(count: int) -> str:
    waiting = ngettext("{count} e-mail in the outbox", "{count} e-mails in the outbox", count)
    return _("{waiting}: “mail send” sends what is due.", waiting=waiting)


def _ask_passwords(app: Application) -> None:
    """Prompt for the mail passwords missing from the keyring. Does nothing without a terminal."""
    if not sys.stdin.isatty():
        return
    for account in app.list_usable_mail_accounts():
        if not account.uses_microsoft and not account.has_credentials:
            save_password(account.keyring_key, getpass.getpass(_("Password of {address}: ", address=account.address)))


def mark_as_sent(context: CommandContext, arguments: Namespace) -> None:
    """Record that a mailing's letters were posted or its drafts were sent.

    Raises ``UserError`` if both kinds are waiting and none is named, or if the named kind is not waiting.
    """
    app = context.app
    sent_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None
    waiting = {row.state for row in app.outbox.messages(arguments.mailing)} & MANUAL_SEND_STATES
    if len(waiting) > 1 and not (arguments.letters or arguments.drafts):
        raise UserError(N_("This mailing has letters and drafts. Add --letters, --drafts or both to say which left."))

    state = None
    if arguments.letters != arguments.drafts:
        state = MessageState.PRINTED if arguments.letters else MessageState.DRAFTED
        if waiting and state not in waiting:
            raise UserError(N_("No message of this kind is waiting. “mail show” lists the others."))

    count = app.outbox.mark_sent(arguments.mailing, on=sent_on, state=state)
    echo(ngettext("{count} message marked as sent", "{count} messages marked as sent", count))


def send_again(context: CommandContext, arguments: Namespace) -> None:
    """Queue again the messages of a mailing that are ready to be resent or, if none is, the refused e-mails."""
    outbox = context.app.outbox
    rows = outbox.messages(arguments.mailing)
    ready = [row for row in rows if row.is_ready] or [row for row in rows if row.is_resendable_refusal]

    if not arguments.dry_run:
        outbox.resend([row.id for row in ready], held_s=0)
    if arguments.letters and not arguments.dry_run:
        from secretariat.features.mail.letter_reprinting import print_resent_letters

        print_resent_letters(context.app, arguments.mailing, check_document_path(arguments.letters, ending=".pdf"))

    if arguments.json:
        echo_json_rows(ready, "party_id name address=present_address")
        return
    for row in ready:
        echo(_("{name}: {address}", name=row.name, address=row.present_address))
    for row in outbox.messages(arguments.mailing):
        if row.state is MessageState.UNCERTAIN:
            echo_error(_("The message to {name} may already have been sent, so it is not resent.", name=row.name))


def forget_refusals(context: CommandContext, arguments: Namespace) -> None:
    """Forget the refusals of a mailing, so that their addresses are used again."""
    count = context.app.outbox.forget_refusals(arguments.mailing)
    echo(ngettext("{count} bounce dismissed", "{count} bounces dismissed", count))


def read_report(context: CommandContext, arguments: Namespace) -> None:
    """Process an .eml file that holds a bounce or an unsubscribe request.

    Raises ``UserError`` if the file cannot be read, or is not about an e-mail sent from here.
    """
    try:
        content = read_user_file(Path(arguments.file), _MAX_REPORT_BYTES)
    except OSError as error:
        raise UserError(N_("“{name}” cannot be read: {reason}"), name=arguments.file, reason=error.strerror) from error

    row = context.app.outbox.import_bounce_report(content)
    if row is None and (notice := context.app.outbox.import_unsubscribe_reply(content)):
        echo(notice)
        return
    if row is None:
        raise UserError(N_("This report is not about an e-mail sent by Secrétariat."))
    _echo_bounce_reason(row)


def _echo_bounce_reason(row: MessageRow) -> None:
    echo(_("{name}: {reason}", name=row.name, reason=_(row.trouble.label) if row.trouble else row.reply))


def read_bounces(context: CommandContext, arguments: Namespace) -> None:
    """Fetch bounces and unsubscribe requests from the mailboxes and print them.

    Raises ``UserError`` if bounce detection is off, and ``InfrastructureError`` after the report if a mailbox could not
    be read.
    """
    app = context.app
    app.store.check_permission(Permission.COMMON)
    if not any(account.incoming for account in app.list_usable_mail_accounts()):
        raise UserError(N_("Bounce detection is off. Turn it on with “mail account ADDRESS --refusals”."))

    _ask_passwords(app)
    app.store.date_guard.check()
    result = app.mail_reader.read(ConsoleProgress())

    if arguments.json:
        echo_json_rows(result.messages, "id mailing_id party_id name address reply trouble")
    else:
        for row in result.messages:
            _echo_bounce_reason(row)
        for notice in result.opt_outs:
            echo(notice)
        echo(ngettext("{count} e-mail bounced", "{count} e-mails bounced", len(result.messages)))

    if result.errors:
        address, trouble = next(iter(result.errors.items()))
        raise InfrastructureError(N_("{name}: {reason}"), name=address, reason=trouble)
