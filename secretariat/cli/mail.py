"""Commands on what is written to people: mail list, show, send, post, again, report, refusals, account."""

from __future__ import annotations

import getpass
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.databases import read_chosen
from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import EnvironmentFault, Refusal
from secretariat.base.formats import enumeration, short_date, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.servers import keep_password
from secretariat.cli import newsletter
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, command, document, group, whole_number
from secretariat.mailing.rows import MailingRow, MessageRow
from secretariat.mailing.rules import MessageState

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.newsletter.rows import EndedConsent

_LARGEST_REPORT = 10_000_000


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    mail = group(commands, "mail", _("what is written to people"))
    listing = command(mail, "list", list_mailings, _("what was written, the latest first"), has_json=True)
    listing.add_argument("--search", default="", metavar="TEXT", help=_("a title or a reader"))
    showing = command(mail, "show", show_mailing, _("who was written to, and what became of it"), has_json=True)
    sending = command(mail, "send", send, _("send the e-mails that are due"), has_json=True)
    sending.add_argument("--dry-run", action="store_true", help=_("only tell what would leave"))
    posting = command(mail, "post", post, _("note that letters were posted, or drafts sent"))
    posting.add_argument("--on", default="", metavar=_("DATE"), help=_("the day on which they left, instead of today"))
    again = command(mail, "again", send_again, _("write again to those whose address was corrected"), has_json=True)
    again.add_argument("--dry-run", action="store_true", help=_("only tell to whom"))
    again.add_argument("--letters", default="", metavar="TARGET.pdf", help=_("print those that go by post"))
    for each in (showing, posting, again):
        each.add_argument("mailing", metavar=_("NUMBER"), type=whole_number)
    report = command(mail, "report", read_report, _("read a failure report, or who wants no more letters"))
    report.add_argument("file", metavar="REPORT.eml")
    newsletter.add_commands(mail)
    command(mail, "refusals", read_refusals, _("read the failure reports in the mailbox"), has_json=True)
    account = command(mail, "account", try_address, _("try an address to send from, and keep it"))
    account.add_argument("address", metavar=_("ADDRESS"))
    account.add_argument("--name", default="", help=_("the name that readers see"))
    account.add_argument("--server", default="", help=_("the outgoing server, where it is not found"))
    account.add_argument("--refusals", action="store_true", help=_("have the failure reports read in this mailbox"))


def list_mailings(context: CommandContext, arguments: Any) -> None:
    """``mail list``."""
    rows = context.app.outbox.mailings(arguments.search)
    if arguments.json:
        say_rows(rows, "id kind title sender created_at created_by held_until is_paused reader_count emails letters")
        return
    zone = context.app.zone
    say_table(
        ("n°", _("Date"), _("Title"), _("Readers"), _("State")),
        [
            (row.id, short_date(row.created_at.astimezone(zone).date()), row.title, row.reader_count, _standing(row))
            for row in rows
        ],
    )


def _standing(row: MailingRow) -> str:
    """How many messages stand in each state, in the order of what becomes of them."""
    counts = {state: row.emails.get(state, 0) + row.letters.get(state, 0) for state in MessageState}
    return ", ".join(f"{_(state.label).lower()} {count}" for state, count in counts.items() if count)


def show_mailing(context: CommandContext, arguments: Any) -> None:
    """``mail show``."""
    rows = context.app.outbox.messages(context.app.outbox.mailing(arguments.mailing).id)
    if arguments.json:
        say_rows(
            rows,
            "id party_id name channel address subject state state_at attempts next_at reply trouble sent_on "
            "returned_on return_reason present_address is_ready",
        )
        return
    zone = context.app.zone

    def at(row: MessageRow) -> str:
        local = row.state_at.astimezone(zone)
        return f"{short_date(local.date())} {time_text(local.time())}"

    say_table(
        (_("Reader"), _("Address"), _("State"), _("Since"), ""),
        [
            (
                row.name,
                ", ".join(row.address.splitlines()),
                _(row.state.label),
                at(row),
                _(row.trouble.label) if row.trouble else "",
            )
            for row in rows
        ],
    )


def send(context: CommandContext, arguments: Any) -> None:
    """``mail send``."""
    app = context.app
    if arguments.dry_run:
        waiting = [row for row in app.outbox.mailings() if row.emails.get(MessageState.WAITING) and not row.is_paused]
        if arguments.json:
            say_json([{"id": row.id, "waiting": row.emails[MessageState.WAITING]} for row in waiting])
            return
        for row in waiting:
            count = row.emails[MessageState.WAITING]
            say(
                ngettext(
                    "{title}: {count} e-mail would leave",
                    "{title}: {count} e-mails would leave",
                    count,
                    title=row.title,
                )
            )
        return
    _ask_passwords(app)
    made = app.deliver(ConsoleProgress())
    if arguments.json:
        say_json({"sent": made.sent, "until": made.until, "halt": made.halt, "said": made.said})
    else:
        say(ngettext("{count} e-mail sent", "{count} e-mails sent", made.sent))
    if made.halt is not None:
        raise EnvironmentFault(N_("The others wait here: {reason}"), reason=f"{_(made.halt.label)} {made.said}".strip())


def _ask_passwords(app: Application) -> None:
    """Have those typed that no keyring keeps; a script, which nobody can ask, is told what waits."""
    for account in app.accounts() if sys.stdin.isatty() else ():
        if not account.has_password:
            keep_password(account.place, getpass.getpass(_("Password of {address}: ", address=account.address)))


def post(context: CommandContext, arguments: Any) -> None:
    """``mail post``."""
    app = context.app
    on = parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else None
    count = app.outbox.record_left(arguments.mailing, on=on)
    say(ngettext("{count} message noted as sent", "{count} messages noted as sent", count))


def send_again(context: CommandContext, arguments: Any) -> None:
    """``mail again``: to those whose message is ready to leave once more."""
    outbox = context.app.outbox
    ready = [row for row in outbox.messages(arguments.mailing) if row.is_ready]
    if not arguments.dry_run:
        outbox.send_again([row.id for row in ready], held_s=0)
    if arguments.letters and not arguments.dry_run:
        context.app.print_again(arguments.mailing, document(arguments.letters, ending=".pdf"))
    if arguments.json:
        say_rows(ready, "party_id name address=present_address")
        return
    for row in ready:
        say(_("{name}: {address}", name=row.name, address=row.present_address))
    for row in outbox.messages(arguments.mailing):
        if row.state is MessageState.UNCERTAIN:
            complain(_("Uncertain, not sent again by itself: {name}", name=row.name))


def read_report(context: CommandContext, arguments: Any) -> None:
    """``mail report``."""
    try:
        content = read_chosen(Path(arguments.file), _LARGEST_REPORT)
    except OSError as error:
        raise Refusal(N_("“{name}” cannot be read: {reason}"), name=arguments.file, reason=error.strerror) from error
    row = context.app.outbox.take_report(content)
    if row is None and (ended := context.app.newsletter.take_answer(content)) is not None:
        _say_ended(ended)
        return
    if row is None:
        raise Refusal(N_("This report speaks of no message that was sent from here."))
    _say_why(row)


def _say_ended(ended: EndedConsent) -> None:
    from secretariat.newsletter.phrases import ENDED

    say(_(ENDED[ended.purpose], name=enumeration(ended.names)))


def _say_why(row: MessageRow) -> None:
    say(_("{name}: {reason}", name=row.name, reason=_(row.trouble.label) if row.trouble else row.reply))


def read_refusals(context: CommandContext, arguments: Any) -> None:
    """``mail refusals``."""
    app = context.app
    if not any(account.incoming for account in app.accounts()):
        raise Refusal(N_("No mailbox may be read: “mail account ADDRESS --refusals” allows it."))
    _ask_passwords(app)
    found = app.mail_reader.read(ConsoleProgress())
    if arguments.json:
        say_rows(found.messages, "id mailing_id party_id name address reply trouble")
    else:
        for row in found.messages:
            _say_why(row)
        for ended in found.ended:
            _say_ended(ended)
        say(ngettext("{count} e-mail came back", "{count} e-mails came back", len(found.messages)))
    for address, trouble in found.troubles.items():
        raise EnvironmentFault(N_("{name}: {reason}"), name=address, reason=trouble)


def try_address(context: CommandContext, arguments: Any) -> None:
    """``mail account``."""
    from secretariat.mailing.accounts import Account, Step, keep_account, provider_of, try_account

    address, host = arguments.address, provider_of(arguments.address)
    server = arguments.server or (host.server if host else "")
    if not server:
        raise Refusal(N_("Nobody knows the outgoing server of this address: give it after --server."))
    account = Account(address=address, name=arguments.name, server=server)
    if host is not None and host.server == server:
        account = Account(
            address=address,
            name=arguments.name,
            server=server,
            port=host.port,
            encryption=host.encryption,
            username=host.username_of(address),
        )
    prompt = _("Password of this mailbox: ")
    password = getpass.getpass(prompt) if sys.stdin.isatty() else sys.stdin.readline().rstrip("\n")

    def step(done: Step, detail: str) -> None:
        say(" ".join(filter(None, (_(done.label), detail))))

    account = try_account(account, password, step, reads_refusals=arguments.refusals)
    if not keep_account(context.settings, account, password):
        complain(_("This computer has no keyring: the password is asked for again at the next start."))
