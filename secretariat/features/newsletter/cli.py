"""Define the weekly newsletter commands: mail letter show, send, tender add."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, add_command_group, check_document_path
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_short_date, format_time
from secretariat.features.mail.cli import send_letters, warn_of_missing_sender_details
from secretariat.features.members.rules.members import Channel
from secretariat.features.newsletter.commands import SaveTender

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.newsletter.service import NewsletterService


def add_commands(commands: Any) -> None:
    """Register the ``letter`` subcommands under ``mail``."""
    mail = add_command_group(commands, "mail", _("e-mails and letters"))
    letter = add_command_group(mail, "letter", _("the newsletter"))
    show_parser = add_command(
        letter, "show", show_newsletter, _("show the newsletter and its number of recipients"), has_json=True
    )
    send_parser = add_command(letter, "send", send_newsletter, _("send this week’s newsletter"), has_json=True)
    send_parser.add_argument("target", metavar="TARGET.pdf", nargs="?", default="", help=_("print the letters to post"))
    send_parser.add_argument("--dry-run", action="store_true", help=_("list the recipients without sending anything"))
    for parser in (show_parser, send_parser):
        parser.add_argument("--week", default="", metavar=_("DATE"), help=_("any day of another week"))
    tender = add_command_group(letter, "tender", _("the calls for tenders announced"))
    add_parser = add_command(
        tender, "add", add_tender, _("announce a call for tenders to the members in its fields"), has_json=True
    )
    add_parser.add_argument("title", metavar=_("TITLE"))
    add_parser.add_argument("--link", default="", metavar=_("ADDRESS"))
    add_parser.add_argument("--until", default="", metavar=_("DATE"), help=_("the deadline for replies"))
    add_parser.add_argument("--domain", action="append", default=[], metavar=_("DOMAIN"))


def show_newsletter(context: CommandContext, arguments: Any) -> None:
    """Print a week's newsletter: its state, reader counts, dates and calls for tenders."""
    issue = _get_service(context.app).issue(_parse_week(context, arguments))
    if arguments.json:
        echo_json(issue)
        return
    echo(_("{title}: {state}", title=issue.subject, state=_(issue.state.label)))
    readers = ngettext("{count} recipient", "{count} recipients", issue.reader_count)
    opt_outs = ngettext("{count} unsubscribed", "{count} unsubscribed", issue.refusing_count)
    echo(f"{readers}, {opt_outs}")
    if issue.chosen_dates:
        echo_table(
            (_("Date"), _("Hour"), _("Title")),
            [(format_short_date(entry.on), format_time(entry.at), entry.title) for entry in issue.chosen_dates],
        )
    if issue.tenders:
        echo_table(
            (_("Until"), _("Call for tenders"), _("Domains"), _("Recipients")),
            [
                (
                    format_short_date(tender.answer_by) if tender.answer_by else "",
                    tender.title,
                    _("Everybody") if tender.is_for_all else format_list(tender.domains),
                    tender.reader_count,
                )
                for tender in issue.tenders
            ],
        )


def send_newsletter(context: CommandContext, arguments: Any) -> None:
    """Queue a week's newsletter by e-mail or print it, according to each reader's channel.

    Uses this workstation's first mail account, or writes drafts if there is none.
    """
    app = context.app
    letters = (
        _get_service(app)
        .letters(_parse_week(context, arguments))
        .without_bounced_addresses(app.outbox.bounced_addresses())
    )
    recipients = [addressee for addressee in letters.addressees if addressee.exclusion_reason is None]
    postal_count = sum(addressee.channel is not Channel.EMAIL for addressee in recipients)
    warn_of_missing_sender_details(letters)
    if not arguments.dry_run:
        if postal_count and not arguments.target:
            raise UserError(N_("Enter the name of the PDF, or use --dry-run to list the recipients."))
        target = check_document_path(arguments.target, ending=".pdf") if arguments.target else None
        message = send_letters(
            app, letters, recipients, [attachment.name for attachment in letters.attached_files], target
        )
    if arguments.json:
        echo_json(
            [
                {
                    "number": addressee.number,
                    "name": addressee.name,
                    "person": addressee.person,
                    "channel": addressee.channel,
                    "email": addressee.email,
                    "version": letters.format_variant_name(addressee),
                }
                for addressee in recipients
            ]
        )
    elif arguments.dry_run:
        echo_table(
            (_("No."), _("Name"), ""),
            [(addressee.number, addressee.name, letters.format_variant_name(addressee)) for addressee in recipients],
        )
    else:
        echo(message)
        if postal_count:
            echo(ngettext("{count} letter: {file}", "{count} letters: {file}", postal_count, file=arguments.target))


def add_tender(context: CommandContext, arguments: Any) -> None:
    """Add a call for tenders to the newsletter and print how many readers it concerns."""
    newsletter = _get_service(context.app)
    until = parse_date(arguments.until, DateTense.COMING, context.app.today) if arguments.until else None
    tender_id = newsletter.save_tender(
        SaveTender(title=arguments.title, link=arguments.link, answer_by=until, domains=tuple(arguments.domain))
    )
    readers = newsletter.list_tender_readers(tender_id)
    if arguments.json:
        echo_json({"id": tender_id, "readers": [reader.name for reader in readers]})
    else:
        echo(ngettext("{count} recipient", "{count} recipients", len(readers)))


def _parse_week(context: CommandContext, arguments: Any) -> Any:
    return parse_date(arguments.week, DateTense.EITHER, context.app.today) if arguments.week else None


def _get_service(app: Application) -> NewsletterService:
    from secretariat.features.newsletter.service import NewsletterService  # --help must not load the database

    return app.service(NewsletterService)
