"""Commands that write to members about their dues: calls, reminders, receipts; the rules are those of the window."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.paths import free_file, safe_file_name
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document
from secretariat.members.rules import Channel

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.mailing.printing import Correspondence
    from secretariat.mailing.rows import Addressee


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    calls = command(commands, "calls", write_calls, _("write the calls for the dues of a year"), has_json=True)
    reminders = command(commands, "reminders", write_reminders, _("remind those who are late"), has_json=True)
    reminders.add_argument("--notice", action="store_true", help=_("give formal notice to who had the reminders"))
    receipts = command(commands, "receipts", write_receipts, _("write receipts of payments"), has_json=True)
    receipts.add_argument("--certificate", action="store_true", help=_("certify that the dues of the year are paid"))
    for each in (calls, receipts):
        each.add_argument("--year", type=calendar_year, metavar="Y")
    for each in (calls, reminders, receipts):
        each.add_argument("target", metavar="TARGET.pdf", nargs="?", default="")
        each.add_argument("--member", action="append", default=[], metavar=_("NUMBER"), help=_("only this member"))
        each.add_argument("--dry-run", action="store_true", help=_("only tell to whom"))
        each.add_argument("--send", action="store_true", help=_("give the e-mails to the outbox, print the others"))


def write_calls(context: CommandContext, arguments: Any) -> None:
    """``calls``."""
    _write(context, context.app.dues_letters.calls(arguments.year or context.app.today.year), arguments)


def write_reminders(context: CommandContext, arguments: Any) -> None:
    """``reminders``."""
    letters = context.app.dues_letters
    _write(context, letters.notices() if arguments.notice else letters.reminders(), arguments)


def write_receipts(context: CommandContext, arguments: Any) -> None:
    """``receipts``: of the payments received in a year."""
    app, year = context.app, arguments.year or context.app.today.year
    again = not (arguments.send or arguments.dry_run)  # what is only printed is a duplicate
    if arguments.certificate:
        _write(context, app.dues_letters.certificates(year, again=again), arguments)
        return
    payments = [row.id for row in app.dues.payments() if row.paid_on.year == year]
    _write(context, app.dues_letters.receipts(payments, again=again), arguments)


def _write(context: CommandContext, letters: Correspondence, arguments: Any) -> None:
    """Print or send the letters of those who get one, and tell who is left out and why."""
    letters = letters.avoiding(context.app.outbox.refused_addresses())
    asked = [each for each in letters.addressees if not arguments.member or each.number in arguments.member]
    if unknown := set(arguments.member) - {each.number for each in asked}:
        raise NotFound(N_("There is nothing to write to the member “{number}” about."), number=min(unknown))
    chosen = [each for each in asked if each.aside is None]
    if not arguments.dry_run:
        if asked and not chosen:
            raise Refusal(N_("Not written to: {name} ({reason})"), name=asked[0].name, reason=_reason(asked[0]))
        emails = [each for each in chosen if arguments.send and each.channel is Channel.EMAIL]
        if not arguments.target and len(emails) < len(chosen):
            raise Refusal(N_("Name the PDF to write, or ask with --dry-run who would get a letter."))
        target = document(arguments.target, ending=".pdf") if arguments.target else None
        if arguments.send:
            keys = [each.key for each in letters.enclosures if each.is_on]
            said = send_letters(context.app, letters, chosen, keys, target)
        elif target is not None:
            letters.write_pages(target, chosen, (), ConsoleProgress())
    if arguments.json:
        say_json([_told(each) for each in asked])
        return
    if arguments.dry_run:
        rows = [(each.number, each.name, each.detail) for each in chosen]
        say_table((_("No."), _("Name"), letters.detail_title), rows)
    else:
        if emails:
            say(said)
        if len(emails) < len(chosen):
            count = len(chosen) - len(emails)
            say(ngettext("{count} letter: {file}", "{count} letters: {file}", count, file=target))
    for each in asked:
        if each.aside is not None:
            complain(_("Not written to: {name} ({reason})", name=each.name, reason=_reason(each)))


def send_letters(
    app: Application, letters: Correspondence, chosen: Sequence[Addressee], keys: Sequence[str], target: Path | None
) -> str:
    """Each by his own way, from the first address of this seat; the sentence that says where the e-mails are.

    Without an address they are drafts, in a folder beside the letters or in the working folder.
    """
    sender = next((account.address for account in app.accounts()), "")
    ways = {each.party_id: (each.channel,) for each in chosen}
    count = sum(each.channel is Channel.EMAIL for each in chosen)
    pages = target if count < len(chosen) else None
    mailing_id = app.write_out(
        letters, ways, enclosures=keys, sender=sender, letters_to=pages, held_s=0, progress=ConsoleProgress()
    )
    if sender or not count:
        waiting = ngettext("{count} e-mail in the outbox", "{count} e-mails in the outbox", count)
        return _("{waiting}: “mail send” sends what is due.", waiting=waiting)
    folder = free_file((target.parent if target else Path.cwd()) / safe_file_name(letters.known_as))
    app.write_drafts(mailing_id, folder)
    return ngettext(
        "{count} e-mail to send with your mail program: {folder}",
        "{count} e-mails to send with your mail program: {folder}",
        count,
        folder=folder,
    )


def _told(addressee: Addressee) -> dict[str, Any]:
    return {
        "number": addressee.number,
        "name": addressee.name,
        "person": addressee.person,
        "channel": addressee.channel,
        "email": addressee.email,
        "owes": addressee.detail,
        "left_out": _reason(addressee),
    }


def _reason(addressee: Addressee) -> str:
    """Why somebody is left out, in words; nothing for who gets his letter."""
    if addressee.aside is None:
        return ""
    message, values = addressee.aside
    return _(message, **values)
