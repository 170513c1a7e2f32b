"""Commands on the letter of the week: mail letter show, send, tender add."""

from __future__ import annotations

from typing import Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration, short_date, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import say, say_json, say_table
from secretariat.cli.context import CommandContext, command, document, group
from secretariat.cli.letters import send_letters
from secretariat.members.rules import Channel
from secretariat.newsletter.commands import SaveTender


def add_commands(mail: Any) -> None:
    """Declare the commands of this module, below ``mail``."""
    letter = group(mail, "letter", _("the letter of the week"))
    showing = command(letter, "show", show, _("what the letter says, and to how many"), has_json=True)
    sending = command(letter, "send", send, _("give the letter of the week to the outbox"), has_json=True)
    sending.add_argument("target", metavar="TARGET.pdf", nargs="?", default="", help=_("print those that go by post"))
    sending.add_argument("--dry-run", action="store_true", help=_("only tell to whom"))
    for each in (showing, sending):
        each.add_argument("--week", default="", metavar=_("DATE"), help=_("any day of another week"))
    tender = group(letter, "tender", _("the calls for tenders that it tells"))
    adding = command(tender, "add", add_tender, _("tell one to the members of its domains"), has_json=True)
    adding.add_argument("title", metavar=_("TITLE"))
    adding.add_argument("--link", default="", metavar=_("ADDRESS"))
    adding.add_argument("--until", default="", metavar=_("DATE"), help=_("the last day to answer"))
    adding.add_argument("--domain", action="append", default=[], metavar=_("DOMAIN"))


def show(context: CommandContext, arguments: Any) -> None:
    """``mail letter show``."""
    issue = context.app.newsletter.issue(_week(context, arguments))
    if arguments.json:
        say_json(issue)
        return
    say(_("{title}: {state}", title=issue.subject, state=_(issue.state.label)))
    readers = ngettext("{count} reader", "{count} readers", issue.reader_count)
    refusing = ngettext("{count} no longer wants it", "{count} no longer want it", issue.refusing_count)
    say(f"{readers}, {refusing}")
    if issue.chosen_dates:
        say_table(
            (_("Date"), _("Hour"), _("Title")),
            [(short_date(each.on), time_text(each.at), each.title) for each in issue.chosen_dates],
        )
    if issue.tenders:
        say_table(
            (_("Until"), _("Call for tenders"), _("Domains"), _("Readers")),
            [
                (
                    short_date(each.answer_by) if each.answer_by else "",
                    each.title,
                    enumeration(each.domains),
                    each.reader_count,
                )
                for each in issue.tenders
            ],
        )


def send(context: CommandContext, arguments: Any) -> None:
    """``mail letter send``: each by his own way, from the first address of this seat; without any, as drafts."""
    app = context.app
    letters = app.newsletter.letters(_week(context, arguments)).avoiding(app.outbox.refused_addresses())
    chosen = [each for each in letters.addressees if each.aside is None]
    on_paper = sum(each.channel is not Channel.EMAIL for each in chosen)
    if not arguments.dry_run:
        if on_paper and not arguments.target:
            raise Refusal(N_("Name the PDF to write, or ask with --dry-run who would get a letter."))
        target = document(arguments.target, ending=".pdf") if arguments.target else None
        said = send_letters(app, letters, chosen, [each.name for each in letters.joined], target)
    if arguments.json:
        say_json(
            [
                {
                    "number": each.number,
                    "name": each.name,
                    "person": each.person,
                    "channel": each.channel,
                    "email": each.email,
                    "version": letters.version(each),
                }
                for each in chosen
            ]
        )
    elif arguments.dry_run:
        say_table((_("No."), _("Name"), ""), [(each.number, each.name, letters.version(each)) for each in chosen])
    else:
        say(said)
        if on_paper:
            say(ngettext("{count} letter: {file}", "{count} letters: {file}", on_paper, file=arguments.target))


def add_tender(context: CommandContext, arguments: Any) -> None:
    """``mail letter tender add``."""
    letter = context.app.newsletter
    until = parse_date(arguments.until, Tense.COMING, context.app.today) if arguments.until else None
    made = letter.save_tender(
        SaveTender(title=arguments.title, link=arguments.link, answer_by=until, domains=tuple(arguments.domain))
    )
    readers = letter.readers_of(made)
    if arguments.json:
        say_json({"id": made, "readers": [each.name for each in readers]})
    else:
        say(ngettext("{count} reader", "{count} readers", len(readers)))


def _week(context: CommandContext, arguments: Any) -> Any:
    return parse_date(arguments.week, Tense.EITHER, context.app.today) if arguments.week else None
